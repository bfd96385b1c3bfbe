//! Row types, and the links from variations to their parents.

use std::collections::{HashMap, HashSet};

use catalogue_values::{html, limits};

use crate::IssueCode;
use crate::columns::Column;
use crate::issue::{Rejection, quoted};
use crate::sheet::{Row, Sheet};
use crate::values::{is_any, text};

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
pub(super) fn references(row: Row<'_>) -> impl Iterator<Item = String> {
    row.peek(Column::Sku)
        .map(str::to_owned)
        .into_iter()
        .chain(row.peek(Column::Id).map(|id| format!("id:{}", super::whole(id))))
}

pub(super) fn is_variation(row: Row<'_>) -> bool {
    row_type(row, &HashSet::new()) == RowType::Variation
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

/// The rows that one `Parent` value refers to, by their indexes. Several products can share a SKU.
struct Candidates {
    first: usize,
    variable: Vec<usize>,
    /// All rows by their names in lower case.
    by_name: HashMap<String, Vec<usize>>,
}

impl Candidates {
    fn new(first: usize) -> Self {
        Candidates { first, variable: Vec::new(), by_name: HashMap::new() }
    }

    /// Of several parents, the name decides: WooCommerce calls a variation "Palm" or "Palm - 200 cm".
    fn parent_of(&self, variation: Row<'_>, rows: &[(Row<'_>, RowType)]) -> Result<usize, Rejection> {
        let line = |index: usize| rows[index].0.line();
        let name = name_key(variation);
        let mut longest_first = std::iter::once(name.len()).chain(name.rmatch_indices(" - ").map(|(end, _)| end));
        let named = longest_first.find_map(|end| self.by_name.get(&name[..end])).filter(|_| !name.is_empty());
        let (fitting, variable) = named.map_or((self.first, &self.variable), |named| (named[0], named));
        let mut variable = variable.iter().copied().filter(|&index| rows[index].1 == RowType::Variable);
        let (first, second) = match (variable.next(), variable.next()) {
            (None, _) => {
                let message = format!("The parent, line {}, is not a variable product.", line(fitting));
                return Err(Rejection::skipped(IssueCode::UnsupportedType, message));
            }
            (Some(only), None) => return Ok(only),
            (Some(first), Some(second)) => (line(first), line(second)),
        };
        let message = format!(
            "The products on lines {first} and {second} are both {}, and the variation's name does not show which is \
             its parent. Give each product its own SKU.",
            quoted(variation.peek(Column::Parent).unwrap_or_default())
        );
        Err(Rejection::refused(IssueCode::MissingParent, message))
    }
}

fn name_key(row: Row<'_>) -> String {
    let name = row.peek(Column::Name).unwrap_or_default();
    let name = text::cut(name, 2 * limits::TEXT_CHARS).unwrap_or(name);
    text::composed(&html::decode_entities(name)).to_lowercase().replace('–', "-")
}

/// Groups the rows, and rejects those that belong to no product.
pub(super) fn families<'a>(sheet: &'a Sheet) -> Vec<Family<'a>> {
    let parents: HashSet<&str> = sheet.rows().filter_map(|row| row.peek(Column::Parent)).collect();
    let rows: Vec<(Row<'a>, RowType)> = sheet.rows().map(|row| (row, row_type(row, &parents))).collect();

    let mut candidates: HashMap<String, Candidates> = HashMap::new();
    for (index, &(row, row_type)) in rows.iter().enumerate().filter(|(_, row)| row.1 != RowType::Variation) {
        for reference in references(row).filter(|reference| parents.contains(reference.as_str())) {
            let found = candidates.entry(reference).or_insert_with(|| Candidates::new(index));
            found.variable.extend((row_type == RowType::Variable).then_some(index));
            found.by_name.entry(name_key(row)).or_default().push(index);
        }
    }
    let candidates_of = |row: Row<'_>| row.get(Column::Parent).and_then(|parent| candidates.get(parent));

    let mut variations: HashMap<usize, Vec<Row<'a>>> = HashMap::new();
    for &(row, _) in rows.iter().filter(|(_, row_type)| *row_type == RowType::Variation) {
        match candidates_of(row).map(|found| found.parent_of(row, &rows)) {
            Some(Ok(index)) => variations.entry(index).or_default().push(row),
            Some(Err(rejection)) => row.reject(rejection),
            None => {}
        }
    }

    let family = |(index, &(row, row_type)): (usize, &(Row<'a>, RowType))| match row_type {
        RowType::Simple => Some(Family::Simple(row)),
        RowType::Variable => Some(Family::Variable(row, variations.remove(&index).unwrap_or_default())),
        RowType::Variation if candidates_of(row).is_some() => None,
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
