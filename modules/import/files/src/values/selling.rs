//! Rules for selling a product: whether it is listed, its quantities, inputs and related products.

use domain::ProductInput;

use super::{ignore, is_any, json_cell, parse_flag};
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::Row;
use crate::{Field, Product};

/// The status of a draft that is unlisted once it is published.
pub(crate) const UNLISTED_DRAFT: &str = "unlisted draft";

/// Adds the rules to a product. `source` finds the row that has the product's cell of a column.
pub(crate) fn read<'a>(product: &mut Product, source: impl Fn(Column) -> Option<Row<'a>>) {
    let cell = |column| source(column)?.get(column);
    let source = |column| source(column).filter(|row| row.sheet.has(column));
    product.unlisted = cell(Column::Visibility).or_else(|| cell(Column::Status)).and_then(|word| {
        let is_unlisted = is_any(word, &["hidden", "unlisted", UNLISTED_DRAFT]);
        (is_unlisted || is_any(word, &["visible", "active", "published"])).then_some(is_unlisted)
    });
    product.quantity = [Column::MinQuantity, Column::MaxQuantity, Column::QuantityStep]
        .map(|column| source(column).map_or(Field::Absent, |row| units(row, column)));
    let is_sold_individually = cell(Column::SoldIndividually).and_then(parse_flag);
    product.allows_several = is_sold_individually == Some(false);
    if is_sold_individually == Some(true) {
        product.quantity = [Field::Empty, Field::Value(1), Field::Empty];
    }
    product.related = source(Column::Related).map(|row| {
        let slugs = row.get(Column::Related).unwrap_or_default().split([',', ';']).map(str::trim);
        slugs.filter(|slug| !slug.is_empty()).map(str::to_lowercase).collect()
    });
}

/// The inputs that shoppers fill in.
pub(crate) fn inputs(row: Row<'_>) -> Result<Vec<ProductInput>, Rejection> {
    json_cell(row, Column::Inputs, r#"[{"key": "name", "label": "Engraving", "type": "text"}]"#)
}

fn units(row: Row<'_>, column: Column) -> Field<u32> {
    let units = row.get(column).map(|text| text.trim_end_matches(".0").parse::<u32>()).transpose();
    units.inspect_err(|_| ignore(row, column, "is not a whole number.")).map_or(Field::Absent, Field::from)
}
