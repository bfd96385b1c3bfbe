//! Prost's own format: one row per variant. Rows with the same slug are one product, and its first row has the
//! product's cells. Every column but `sku` is optional.

use std::collections::HashMap;

use domain::Currency;

use super::group::{self, Group, Membership, OptionNames};
use crate::columns::Column;
use crate::issue::{Rejection, quoted};
use crate::sheet::{Row, Sheet};
use crate::values::description::{self, Descriptions};
use crate::values::selling::UNLISTED_DRAFT;
use crate::values::tax::Tax;
use crate::values::{self, images, list, price, quantity, text};
use crate::{CategoryPath, Field, IssueCode, Product, StockPolicy, Variant, assemble};

pub(super) fn read(sheet: &Sheet) -> Vec<Product> {
    let literal_names: Vec<String> = (sheet.options.category_names.iter())
        .filter(|name| name.contains(['>', '\\']))
        .map(|name| name.to_lowercase())
        .collect();
    let mut sku_lines = HashMap::new();
    let mut products = Vec::new();
    for group in group::groups(sheet, membership) {
        let variant = |row, names: &Option<OptionNames>| {
            check_sku(row, &mut sku_lines)?;
            variant(row, names.as_ref())
        };
        products.extend(assemble::product(group.first(), &group.rows, || product(&group, &literal_names), variant));
    }
    products
}

/// Without a slug, rows with options are grouped by name, or belong to the row above if their name is empty.
fn membership(row: Row<'_>) -> Membership {
    Membership::by(row, Column::Handle).unwrap_or_else(|| {
        if !group::has_option_value(row) || !row.sheet.has(Column::Name) {
            return Membership::New;
        }
        Membership::by(row, Column::Name).unwrap_or(Membership::Previous)
    })
}

/// The SKU is this format's key. Only a row that describes a new variant can get a generated one: otherwise a line that
/// was pasted twice would create a second product.
fn check_sku<'a>(row: Row<'a>, lines: &mut HashMap<&'a str, u32>) -> Result<(), Rejection> {
    let is_exported = row.peek(Column::Id).is_some();
    let Some(sku) = row.peek(Column::Sku) else {
        if is_exported || (row.peek(Column::Name).is_none() && !group::has_option_value(row)) {
            return Err(Rejection::refused(IssueCode::MissingValue, "The row has no SKU. Add the SKU to update."));
        }
        return Ok(());
    };
    let first = *lines.entry(sku).or_insert(row.line());
    if first != row.line() && (is_exported || !group::has_option_value(row)) {
        let message = format!("Line {first} has the SKU {} too. Remove one row, or change its SKU.", quoted(sku));
        return Err(Rejection::refused(IssueCode::DuplicateVariant, message));
    }
    Ok(())
}

fn product(group: &Group<'_>, literal_names: &[String]) -> Result<(Product, Option<OptionNames>), Rejection> {
    let first = group.first();
    let lacks_first_row = first.field(Column::Name) == Field::Empty;
    if lacks_first_row && !group::has_option_value(first) {
        let message = "The name is empty. Fill it in, or remove the column to keep the shop's names.";
        return Err(Rejection::refused(IssueCode::MissingValue, message));
    }
    let (description, description_html) = descriptions(group);
    let product = Product {
        handle: text::handle(first),
        name: text::short(group.source(Column::Name), Column::Name),
        description,
        description_html,
        brand: text::short_field(group.source(Column::Brand), Column::Brand),
        tags: list::tags_column(group.source(Column::Tags)),
        categories: categories(group, literal_names),
        keeps_more_categories: first.sheet.has(Column::Category) && !first.sheet.has(Column::MoreCategories),
        images: if lacks_first_row { None } else { gallery(group.source(Column::Images)) },
        ..Product::default()
    };
    Ok((if lacks_first_row { group::without_clearing(product) } else { product }, group.option_names()))
}

/// Beside `description_html`, `description` is plain text whatever it contains.
fn descriptions(group: &Group<'_>) -> Descriptions {
    let row = group.source(Column::Description);
    if !row.sheet.has(Column::DescriptionHtml) {
        return match description::from_text(row, row.field(Column::Description)) {
            (text @ Field::Value(_), Field::Empty) => (text, Field::Absent),
            both => both,
        };
    }
    let written = match row.field(Column::Description) {
        Field::Value(text) => description::plain(row, text),
        blank => blank.map(str::to_owned),
    };
    let html_row = group.source(Column::DescriptionHtml);
    let Some(markup) = html_row.get(Column::DescriptionHtml) else { return (written, Field::Empty) };
    let (derived, html) = description::from_markup(html_row, markup);
    if written.value().is_none() {
        return (derived, html);
    }
    if written != derived {
        let message = "The description differs from the text of description_html, which the product page shows. \
                       Change both, or empty one of them.";
        row.notice(IssueCode::DescriptionsDiffer, message);
    }
    (written, html)
}

fn categories(group: &Group<'_>, literal_names: &[String]) -> Option<Vec<CategoryPath>> {
    let row = group.source(Column::Category);
    if !row.sheet.has(Column::Category) {
        let row = group.source(Column::Categories);
        return row.sheet.has(Column::Categories).then(|| list::categories(row, list::paths(row, Column::Categories)));
    }
    let main = row.get(Column::Category).map(|cell| {
        if literal_names.contains(&cell.to_lowercase()) { list::top_level(row, cell) } else { list::path(row, cell) }
    });
    let more = list::paths(group.source(Column::MoreCategories), Column::MoreCategories);
    Some(list::categories(row, main.into_iter().chain(more)))
}

fn gallery(row: Row<'_>) -> Option<Vec<String>> {
    let addresses = row.get(Column::Images).unwrap_or_default().split_whitespace().flat_map(images::split);
    row.sheet.has(Column::Images).then(|| images::gallery(row, addresses.map(|address| (row, address)))).flatten()
}

fn variant(row: Row<'_>, option_names: Option<&OptionNames>) -> Result<Variant, Rejection> {
    let currency = row.get(Column::Currency).map(|code| code.to_uppercase().parse::<Currency>()).transpose();
    let currency = currency
        .map_err(|_| values::invalid(row, Column::Currency, "is not a currency. Use an ISO 4217 code such as EUR."))?;
    let (price, compare_at_price) = price::read(row, currency.unwrap_or(row.sheet.options.currency))?;
    let version = row.get(Column::Version).map(|version| version.trim_end_matches(".0").parse()).transpose();
    let version = version
        .map_err(|_| values::invalid(row, Column::Version, "is not a version. Restore it, or empty the cell."))?;
    let tax = Tax::read(row);
    Ok(Variant {
        options: option_names.map(|names| names.options(row)),
        sku: text::sku(row)?,
        price,
        compare_at_price,
        currency,
        stock: quantity::stock(row)?,
        stock_counted: quantity::counted(row, Column::StockCounted)?,
        stock_policy: stock_policy(row)?,
        draft: draft(row),
        weight_grams: quantity::weight(row),
        barcode: text::barcode(row, Column::Barcode),
        image: images::single(row, row.field(Column::VariantImage)),
        net_content: quantity::net_content(row),
        supplier_id: text::short_field(row, Column::SupplierId),
        id: row.get(Column::Id).map(str::to_owned),
        version,
        tax_class: tax.class(),
        shipping_class: text::shipping_class(row),
        marked_taxable: tax.is_marked_taxable(),
        requires_shipping: values::requires_shipping(row),
        final_sale: values::lenient_flag(row, Column::FinalSale),
        ..Variant::default()
    })
}

fn stock_policy(row: Row<'_>) -> Result<Option<StockPolicy>, Rejection> {
    let Some(word) = row.get(Column::StockPolicy) else { return Ok(None) };
    let mut policies = [StockPolicy::Tracked, StockPolicy::Untracked, StockPolicy::Backorder].into_iter();
    let policy = policies.find(|policy| policy.as_str().eq_ignore_ascii_case(word)).map(Some);
    policy.ok_or_else(|| {
        values::invalid(row, Column::StockPolicy, "is not known. Write tracked, untracked or backorder.")
    })
}

/// An unknown word is only a notice, because merchants' own lists can have a `status` column with another purpose.
fn draft(row: Row<'_>) -> Option<bool> {
    let column = if row.sheet.has(Column::Status) { Column::Status } else { Column::Published };
    let word = row.get(column)?;
    let draft =
        if values::is_any(word, &["draft", "archived", "inactive", "private", "unpublished", "-1", UNLISTED_DRAFT]) {
            Some(true)
        } else if values::is_any(word, &["active", "published", "publish", "unlisted"]) {
            Some(false)
        } else {
            values::parse_flag(word).map(|is_published| !is_published)
        };
    if draft.is_none() {
        values::ignore(row, column, "is not a status. Write active, unlisted or draft.");
    }
    draft
}
