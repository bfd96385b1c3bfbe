//! Medusa: one row per variant, with the product's cells repeated, and one price column per currency or region.

use std::collections::BTreeSet;

use domain::Currency;

use super::group::{self, Group, Membership, OptionNames};
use crate::columns::{Column, WeightUnit};
use crate::issue::Rejection;
use crate::sheet::{Row, Sheet};
use crate::values::tax::Tax;
use crate::values::{self, description, images, list, price, quantity, text};
use crate::{Assumed, CategoryPath, ErrorCode, Field, IssueCode, OptionValue, Product, ReadError, Variant, assemble};

/// Product-level values that apply to its variants.
struct Shared {
    draft: Option<bool>,
    has_status: bool,
    option_names: Option<OptionNames>,
    /// Whether several variants differ only by their titles.
    uses_titles: bool,
}

/// The meaning and currency of a heading such as `Variant Price EUR` or `Price Europe [EUR]`.
pub(crate) fn price_heading(heading: &str) -> Option<(Column, Currency)> {
    let heading = heading.to_uppercase();
    let rest = heading.strip_prefix("VARIANT ").unwrap_or(&heading).strip_prefix("PRICE ")?;
    match rest.strip_suffix(']').and_then(|rest| rest.rsplit_once('[')) {
        Some((_, code)) => Some((Column::RegionPrice, code.trim().parse().ok()?)),
        None => Some((Column::Price, rest.trim().parse().ok()?)),
    }
}

/// The meaning of a price heading, if it is for this currency.
pub(crate) fn price_column(heading: &str, currency: Currency) -> Option<Column> {
    price_heading(heading).filter(|&(_, named)| named == currency).map(|(column, _)| column)
}

pub(super) fn read(sheet: &Sheet) -> Result<Vec<Product>, ReadError> {
    check_prices(sheet)?;
    let membership = |row: Row<'_>| {
        let mut keys = [Column::Handle, Column::Id, Column::Name].into_iter();
        keys.find_map(|column| Membership::by(row, column)).unwrap_or(Membership::Previous)
    };
    let read = |group: Group<'_>| {
        let mut product = assemble::product(group.first(), &group.rows, || Ok(product(&group)), variant)?;
        if let [Variant { options: Some(options), .. }] = product.variants.as_mut_slice() {
            // Medusa gives this option to a product that has none.
            options.retain(|option| !values::is_any(&option.value, &["default option value"]));
        }
        Some(product)
    };
    Ok(group::groups(sheet, membership).into_iter().filter_map(read).collect())
}

fn check_prices(sheet: &Sheet) -> Result<(), ReadError> {
    let layout = &sheet.layout;
    let positions = [Column::Price, Column::RegionPrice].into_iter().filter_map(|column| layout.positions.get(&column));
    if let Some(position) = positions.copied().find(|&position| sheet.has_data(position)) {
        if layout.headings[position].to_uppercase().starts_with("PRICE ") {
            let message = "Prices are imported as written, but Medusa's older template may have them in cents: 1000 \
                           would be 10.00. Check them before importing.";
            sheet.report.notice(sheet.heading_line(), IssueCode::CheckPrices, message);
        }
        return Ok(());
    }
    let priced = layout.headings.iter().enumerate().filter_map(|(at, heading)| Some((at, price_heading(heading)?.1)));
    let others: BTreeSet<&str> = priced
        .filter(|&(position, currency)| currency != sheet.options.currency && sheet.has_data(position))
        .map(|(_, currency)| currency.code())
        .collect();
    if others.is_empty() {
        return Ok(());
    }
    let (wanted, others) = (sheet.options.currency, Vec::from_iter(others).join(", "));
    let message = format!("The file has no prices in {wanted}. Choose one of its currencies: {others}.");
    let error = ReadError::at(sheet.heading_line(), ErrorCode::CurrencyNotInFile, message);
    Err(ReadError { headings: layout.headings.clone(), ..error })
}

fn product(group: &Group<'_>) -> (Product, Shared) {
    let row = group.first();
    let (description, description_html) = description::from_text(row, row.field(Column::Description));
    let product = Product {
        handle: text::handle(row),
        name: text::short(group.source(Column::Name), Column::Name),
        description,
        description_html,
        tags: tags(row),
        categories: categories(row),
        images: gallery(row),
        ..Product::default()
    };
    let is_published = row.get(Column::Status).is_some_and(|status| values::is_any(status, &["published"]));
    let shared = Shared {
        draft: (row.sheet.has(Column::Status) && product.name.is_some()).then_some(!is_published),
        has_status: row.peek(Column::Status).is_some(),
        option_names: group.option_names(),
        uses_titles: group.rows.len() > 1
            && product.name.is_some()
            && !group.rows.iter().any(|&row| group::has_option_value(row)),
    };
    (if product.name.is_some() { product } else { group::without_clearing(product) }, shared)
}

/// The non-empty cells of a repeating column.
fn numbered(row: Row<'_>, column: fn(u16) -> Column) -> impl Iterator<Item = &str> {
    // Some exports have ids such as ptag_01J… instead of names.
    let is_name = move |&number: &u16| row.peek(column(number)).is_some_and(|text| !text.starts_with("ptag_"));
    row.sheet.numbers.iter().copied().filter(is_name).filter_map(move |number| row.get(column(number)))
}

fn tags(row: Row<'_>) -> Option<Vec<String>> {
    list::tags_column(row).or_else(|| Some(list::tags(row, numbered(row, Column::Tag))).filter(|tags| !tags.is_empty()))
}

fn categories(row: Row<'_>) -> Option<Vec<CategoryPath>> {
    let columns = [Column::Collection, Column::ProductType];
    let names = numbered(row, Column::CategoryName).chain(columns.into_iter().filter_map(|column| row.get(column)));
    let is_stated = row.sheet.has_numbered(Column::CategoryName) || columns.iter().any(|&column| row.sheet.has(column));
    is_stated.then(|| list::categories(row, names.map(|name| list::top_level(row, name))))
}

fn gallery(row: Row<'_>) -> Option<Vec<String>> {
    let addresses = row.get(Column::Thumbnail).into_iter().chain(numbered(row, Column::Image));
    let is_stated = row.sheet.has(Column::Thumbnail) || row.sheet.has_numbered(Column::Image);
    is_stated.then(|| images::gallery(row, addresses.map(|address| (row, address)))).flatten()
}

fn variant(row: Row<'_>, shared: &Shared) -> Result<Variant, Rejection> {
    let currency = row.sheet.options.currency;
    let (price, compare_at_price) = price::read(row, currency)?;
    let options = if shared.uses_titles {
        text::short(row, Column::VariantName).map(|value| vec![OptionValue { name: "Variant".to_owned(), value }])
    } else {
        shared.option_names.as_ref().map(|names| names.options(row))
    };
    let weight_grams = match quantity::weight(row) {
        Field::Empty | Field::Absent if row.peek(Column::ProductWeight).is_some() => {
            quantity::weight_in(row, Column::ProductWeight, WeightUnit::Gram)
        }
        weight => weight,
    };
    let barcode_column = [Column::Barcode, Column::Ean, Column::Upc].into_iter().find(|&c| row.peek(c).is_some());
    let is_tracked = values::flag(row, Column::TrackStock, &[])?;
    let (stock_policy, assumed) = super::stock_policy(is_tracked, values::flag(row, Column::Backorders, &[])?);
    let tax = Tax::read(row);
    Ok(Variant {
        options,
        sku: text::sku(row)?,
        price,
        compare_at_price,
        currency: price.map(|_| currency),
        stock: quantity::stock(row)?,
        stock_policy,
        assumed: Assumed { draft: !shared.has_status, ..assumed },
        draft: shared.draft,
        weight_grams,
        barcode: text::barcode(row, barcode_column.unwrap_or(Column::Barcode)),
        tax_class: tax.class(),
        marked_taxable: tax.is_marked_taxable(),
        requires_shipping: values::requires_shipping(row),
        ..Variant::default()
    })
}
