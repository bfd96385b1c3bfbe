//! The parts of a file that span products: links between them, and the rows that did not become one.

use std::collections::{HashMap, HashSet};

use catalogue_values::html;

use super::{attributes, family};
use crate::columns::Column;
use crate::issue::quoted;
use crate::sheet::{Row, Sheet};
use crate::values::{self, list, text};
use crate::{Catalogue, IssueCode, Product, Severity, Source, SourceRow};

const MAX_RELATED: usize = 24;

/// Adds the related products, the fields of attributes and the [`Origin`](crate::Origin), except for its refusals.
pub(crate) fn describe(
    sheet: &Sheet,
    products: &mut [Product],
) -> (Vec<shop_settings::FieldDefinition>, crate::Origin) {
    let rows: HashMap<u32, Row<'_>> = sheet.rows().map(|row| (row.line(), row)).collect();
    if sheet.has(Column::Upsells) || sheet.has(Column::CrossSells) {
        relate(&rows, products);
    }
    let imported: HashSet<u32> = products.iter().map(|product| product.line).collect();
    // A list without types is not WooCommerce's own, so its empty prices say nothing.
    let typed = || sheet.rows().filter(|row| row.peek(Column::RowType).is_some());
    let left_out = typed().filter(|row| !imported.contains(&row.line())).filter_map(left_out).collect();
    let source_row = |row: Row<'_>| {
        let name = html::decode_entities(row.peek(Column::Name).unwrap_or_default()).into_owned();
        let sku = row.peek(Column::Sku).map(str::to_owned);
        Some((super::source_id(row)?, SourceRow { line: row.line(), name, sku, is_refused: false }))
    };
    let origin = crate::Origin { rows: typed().filter_map(source_row).collect(), left_out, ..Default::default() };
    (attributes::into_fields(sheet, &rows, products), origin)
}

/// Marks the rows that have a mistake.
pub(crate) fn mark_refused(Catalogue { origin, issues, .. }: &mut Catalogue) {
    let refused: HashSet<u32> =
        issues.iter().filter(|one| one.severity == Severity::Refused).map(|one| one.line).collect();
    origin.rows.values_mut().for_each(|row| row.is_refused = refused.contains(&row.line));
}

/// The product of a row that had a public page.
fn left_out(row: Row<'_>) -> Option<Product> {
    (!family::is_variation(row) && super::is_draft(row) != Some(true)).then(|| Product {
        line: row.line(),
        source: super::source_id(row).map(|id| Source { id, sku: None }),
        name: text::short(row, Column::Name),
        tags: list::tags_column(row),
        brand: super::brand(row),
        categories: Some(list::paths(row, Column::Categories).collect()),
        ..Product::default()
    })
}

/// Up-sells, then cross-sells. A variation stands for its product.
fn relate(rows: &HashMap<u32, Row<'_>>, products: &mut [Product]) {
    let mut targets: HashMap<String, Option<u32>> =
        rows.values().flat_map(|&row| family::references(row)).map(|reference| (reference, None)).collect();
    for product in products.iter().rev() {
        let lines = product.variants.iter().map(|variant| variant.line).chain([product.line]);
        let references = lines.filter_map(|line| rows.get(&line)).flat_map(|&row| family::references(row));
        targets.extend(references.map(|reference| (reference, Some(product.line))));
    }
    for product in products {
        let Some(&row) = rows.get(&product.line).filter(|row| !family::is_variation(**row)) else { continue };
        let cells =
            [Column::Upsells, Column::CrossSells].into_iter().filter_map(|column| Some((column, row.get(column)?)));
        let (mut lines, mut is_known) = (Vec::new(), true);
        for (column, reference) in cells.flat_map(|(column, cell)| list::items(cell).map(move |item| (column, item))) {
            match targets.get(&reference) {
                Some(Some(line)) => lines.extend(Some(*line).filter(|line| *line != product.line)),
                Some(None) => {
                    let message =
                        format!("The related product {} is left out, because it is not imported.", quoted(&reference));
                    row.notice(IssueCode::ValueIgnored, message);
                }
                // Leaving it out would remove the link that a larger file has made.
                None if std::mem::take(&mut is_known) => {
                    values::ignore(row, column, "names a product that is not in the file.")
                }
                None => {}
            }
        }
        let lines = list::distinct(row, lines.into_iter(), |line| *line, MAX_RELATED, "related products");
        product.related = is_known.then(|| lines.into_iter().map(Product::reference_to).collect());
    }
}
