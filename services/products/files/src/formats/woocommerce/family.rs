//! Row types, and the links from variations to their parents.

use std::collections::{HashMap, HashSet};

use crate::IssueCode;
use crate::columns::Column;
use crate::issue::{Rejection, quoted};
use crate::sheet::{Row, Sheet};
use crate::values::is_any;

/// The rows of one product.
pub(super) enum Family<'a> {
    Simple(Row<'a>),
    Variable(Row<'a>, Vec<Row<'a>>),
    /// A variation whose parent is not in the file. It can only update an existing variant.
    Orphan(Row<'a>),
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum RowType {
    Simple,
    Variable,
    Variation,
    /// Grouped, external, or a plugin's type.
    Unsupported,
}

/// Whether a cell has one of WooCommerce's own types.
pub(crate) fn is_type(cell: &str) -> bool {
    type_word(cell).is_some_and(|word| is_any(word, &["simple", "variable", "variation", "grouped", "external"]))
}

/// The type in a cell such as `simple, downloadable, virtual`.
fn type_word(cell: &str) -> Option<&str> {
    cell.split(',').map(str::trim).find(|word| !is_any(word, &["", "virtual", "downloadable"]))
}

/// The ways in which a `Parent` cell can refer to a row.
fn references(row: Row<'_>) -> impl Iterator<Item = String> {
    row.peek(Column::Sku).map(str::to_owned).into_iter().chain(row.peek(Column::Id).map(|id| format!("id:{id}")))
}

/// A row without a type gets one from its links.
fn row_type(row: Row<'_>, parents: &HashSet<&str>) -> RowType {
    match row.get(Column::RowType).and_then(type_word) {
        Some(word) if is_any(word, &["simple"]) => RowType::Simple,
        Some(word) if is_any(word, &["variable"]) => RowType::Variable,
        Some(word) if is_any(word, &["variation"]) => RowType::Variation,
        Some(_) => RowType::Unsupported,
        None if row.peek(Column::Parent).is_some() => RowType::Variation,
        None if references(row).any(|reference| parents.contains(reference.as_str())) => RowType::Variable,
        None => RowType::Simple,
    }
}

/// Groups the rows, and rejects those that belong to no product.
pub(super) fn families<'a>(sheet: &'a Sheet<'a>) -> Vec<Family<'a>> {
    let parents: HashSet<&str> = sheet.rows().filter_map(|row| row.peek(Column::Parent)).collect();
    let rows: Vec<(Row<'a>, RowType)> = sheet.rows().map(|row| (row, row_type(row, &parents))).collect();

    let mut indexes: HashMap<String, usize> = HashMap::new();
    for (index, &(row, row_type)) in rows.iter().enumerate().filter(|(_, row)| row.1 != RowType::Variation) {
        for reference in references(row).filter(|reference| parents.contains(reference.as_str())) {
            let known = indexes.entry(reference).or_insert(index);
            if row_type == RowType::Variable && rows[*known].1 != RowType::Variable {
                *known = index;
            }
        }
    }
    let parent_index = |row: Row<'_>| row.get(Column::Parent).and_then(|parent| indexes.get(parent)).copied();

    let mut variations: HashMap<usize, Vec<Row<'a>>> = HashMap::new();
    for &(row, _) in rows.iter().filter(|(_, row_type)| *row_type == RowType::Variation) {
        match parent_index(row) {
            Some(index) if rows[index].1 == RowType::Variable => variations.entry(index).or_default().push(row),
            Some(index) => {
                let message = format!("The parent, line {}, is not a variable product.", rows[index].0.line());
                row.reject(Rejection::skipped(IssueCode::UnsupportedType, message));
            }
            None => {}
        }
    }

    let family = |(index, &(row, row_type)): (usize, &(Row<'a>, RowType))| match row_type {
        RowType::Simple => Some(Family::Simple(row)),
        RowType::Variable => Some(Family::Variable(row, variations.remove(&index).unwrap_or_default())),
        RowType::Variation if parent_index(row).is_some() => None,
        RowType::Variation => orphan(row),
        RowType::Unsupported => {
            let word = quoted(row.get(Column::RowType).unwrap_or_default());
            let message = format!("Products of the type {word} are not imported, only simple and variable ones.");
            row.reject(row.check_width().err().unwrap_or(Rejection::skipped(IssueCode::UnsupportedType, message)));
            None
        }
    };
    rows.iter().enumerate().filter_map(family).collect()
}

fn orphan(row: Row<'_>) -> Option<Family<'_>> {
    let cause = match row.get(Column::Parent) {
        Some(parent) => format!("The variation's parent {} is not in the file.", quoted(parent)),
        None => "The variation names no parent in a column \"Parent\".".to_owned(),
    };
    if row.peek(Column::Sku).is_none() {
        row.reject(Rejection::refused(IssueCode::MissingParent, format!("{cause} Export it with its product.")));
        return None;
    }
    row.notice(IssueCode::MissingParent, format!("{cause} The row can only update a variant with its SKU."));
    Some(Family::Orphan(row))
}
