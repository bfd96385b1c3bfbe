//! Vendure: a row with a name starts a product, and rows without one add variants. `|` separates list items.

use catalogue_values::limits;

use super::group::{self, Group, Membership};
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::{Row, Sheet};
use crate::values::tax::Tax;
use crate::values::{self, description, images, list, price, quantity, text};
use crate::{Field, IssueCode, OptionValue, Product, Variant, assemble};

/// The API's word for the default, which is to track, and the labels of Vendure's console.
const TRACKING: [(&str, bool); 4] =
    [("inherit", true), ("inherit from global settings", true), ("track", true), ("do not track", false)];

pub(super) fn read(sheet: &Sheet) -> Vec<Product> {
    let membership =
        |row: Row<'_>| if row.field(Column::Name) == Field::Empty { Membership::Previous } else { Membership::New };
    let read =
        |Group { rows }| assemble::product(rows[0], &rows, || product(rows[0]), |row, names| variant(row, names));
    group::groups(sheet, membership).into_iter().filter_map(read).collect()
}

fn items(row: Row<'_>, column: Column) -> impl Iterator<Item = &str> {
    row.get(column).into_iter().flat_map(|cell| cell.split('|')).map(str::trim)
}

/// The product and its option names.
fn product(row: Row<'_>) -> Result<(Product, Vec<String>), Rejection> {
    if row.field(Column::Name) == Field::Empty {
        let message = "The row has no name, and there is no product above it. Add the product's name.";
        return Err(Rejection::refused(IssueCode::MissingValue, message));
    }
    let (description, description_html) = description::from_html(row, row.field(Column::Description));
    let assets = items(row, Column::Images).filter(|asset| !asset.is_empty()).map(|asset| (row, asset));
    let mut product = Product {
        handle: text::handle(row),
        name: text::short(row, Column::Name),
        description,
        description_html,
        images: row.sheet.has(Column::Images).then(|| images::gallery(row, assets)).flatten(),
        ..Product::default()
    };
    if row.sheet.has(Column::Facets) {
        apply_facets(&mut product, row);
    }
    Ok((product, texts(row, Column::OptionNames)))
}

/// The facets `category` and `brand` become categories and the brand. The values of all others become tags.
fn apply_facets(product: &mut Product, row: Row<'_>) {
    let (mut categories, mut brand, mut tags) = (Vec::new(), None, Vec::new());
    for facet in items(row, Column::Facets) {
        let (name, value) = facet.split_once(':').unwrap_or(("", facet));
        if values::is_any(name.trim(), &["category"]) {
            categories.push(list::top_level(row, value));
        } else if values::is_any(name.trim(), &["brand"]) && brand.is_none() {
            brand = text::line(row, value, limits::TEXT_CHARS);
        } else {
            tags.push(value);
        }
    }
    product.categories = Some(list::categories(row, categories.into_iter()));
    product.brand = brand.into();
    product.tags = Some(list::tags(row, tags.into_iter()));
}

fn texts(row: Row<'_>, column: Column) -> Vec<String> {
    items(row, column).map(|item| text::line(row, item, limits::TEXT_CHARS).unwrap_or_default()).collect()
}

fn variant(row: Row<'_>, names: &[String]) -> Result<Variant, Rejection> {
    let (price, compare_at_price) = price::read(row, row.sheet.options.currency)?;
    let option = |(index, value)| OptionValue { name: names.get(index).cloned().unwrap_or_default(), value };
    let options = texts(row, Column::OptionValues).into_iter().enumerate().map(option).collect();
    let asset = row.field(Column::VariantImage).map(|assets| assets.split('|').next().unwrap_or_default().trim());
    let (stock_policy, assumed) = super::stock_policy(values::flag(row, Column::TrackStock, &TRACKING)?, None);
    let tax = Tax::read(row);
    Ok(Variant {
        options: row.sheet.has(Column::OptionValues).then_some(options),
        sku: text::sku(row)?,
        price,
        compare_at_price,
        stock: quantity::stock(row)?,
        stock_policy,
        assumed,
        image: images::single(row, asset),
        tax_class: tax.class(),
        marked_taxable: tax.is_marked_taxable(),
        requires_shipping: values::requires_shipping(row),
        ..Variant::default()
    })
}
