//! Shopify: rows with the same handle are one product. The first has the product's cells, and each can add a variant,
//! an image or both.

use catalogue_values::slug;

use super::group::{self, Group, Membership, OptionNames};
use crate::columns::Column;
use crate::issue::{Rejection, quoted};
use crate::sheet::{Row, Sheet};
use crate::values::tax::Tax;
use crate::values::{self, description, images, list, presentation, price, quantity, text};
use crate::{CategoryPath, Field, IssueCode, OptionValue, Product, Variant, assemble};

/// Product-level values that apply to its variants.
struct Shared {
    draft: Option<bool>,
    option_names: Option<OptionNames>,
}

pub(super) fn read(sheet: &Sheet) -> Vec<Product> {
    let can_group = sheet.has(Column::Handle) || sheet.has(Column::Name);
    let membership = |row: Row<'_>| {
        let continues = can_group && row.peek(Column::Name).is_none();
        Membership::by(row, Column::Handle).unwrap_or(if continues { Membership::Previous } else { Membership::New })
    };
    let read = |group: Group<'_>| {
        let variant_rows: Vec<Row<'_>> = group.rows.iter().copied().filter(|&row| is_variant(row)).collect();
        let mut product = assemble::product(group.first(), &variant_rows, || product(&group), variant)?;
        remove_default_option(&mut product);
        Some(product)
    };
    report_markets(sheet);
    group::groups(sheet, membership).into_iter().filter_map(read).collect()
}

/// The columns of a market name neither its currency nor its countries, which a price list needs.
fn report_markets(sheet: &Sheet) {
    for (position, heading) in sheet.layout.headings.iter().enumerate() {
        let Some((kind, market)) = heading.split_once('/').map(|(kind, market)| (kind.trim(), market.trim())) else {
            continue;
        };
        let cells = || sheet.rows().filter_map(|row| row.texts().find(|(at, _)| *at == position));
        let (column, market) = (quoted(heading), quoted(market));
        let (count, problem) = if values::is_any(kind, &["price", "compare at price", "compare-at price"]) {
            let fix = "Create a price list for the market, and import a file with the columns SKU and Price into it";
            (cells().count(), format!("names no currency, so these prices for {market} are not imported. {fix}"))
        } else if values::is_any(kind, &["included"]) {
            let excluded = cells().filter(|(_, text)| values::parse_flag(text) == Some(false));
            (excluded.count(), format!("excludes products from {market}. Prost sells them wherever you ship"))
        } else {
            continue;
        };
        if count > 0 {
            let message = format!("Column {column} {problem}. Rows affected: {count}.");
            sheet.report.notice(sheet.heading_line(), IssueCode::CheckPrices, message);
        }
    }
}

/// A row whose cells have shifted counts too, so that it is refused.
fn is_variant(row: Row<'_>) -> bool {
    row.peek(Column::Price).or(row.peek(Column::Sku)).is_some()
        || group::has_option_value(row)
        || row.check_width().is_err()
}

fn product(group: &Group<'_>) -> Result<(Product, Shared), Rejection> {
    let (text_row, first) = (group.source(Column::Description), group.first());
    let (description, description_html) = description::from_html(text_row, text_row.field(Column::Description));
    let images = first.peek(Column::Name).and_then(|_| gallery(group));
    // Shopify allows characters such as `_` and `™`. The old URL leads to the product.
    let changed = first.get(Column::Handle).map(|handle| text::composed(handle).to_lowercase());
    let changed = changed.filter(|handle| !slug::is_valid(handle));
    let product = Product {
        handle: text::handle(first),
        permalink: changed.map(|handle| format!("/products/{handle}")),
        name: text::short(group.source(Column::Name), Column::Name),
        description,
        description_html,
        brand: text::short_field(group.source(Column::Brand), Column::Brand),
        tags: list::tags_column(group.source(Column::Tags)),
        categories: categories(group),
        image_alts: images.as_ref().and_then(|_| presentation::alts_of_rows(first, &group.rows)),
        images,
        ..Product::default()
    };
    let is_published = values::flag(group.source(Column::Published), Column::Published, &[])?;
    let is_active =
        group.source(Column::Status).get(Column::Status).map(|status| values::is_any(status, &["active", "unlisted"]));
    let draft = is_published.or(is_active).map(|_| is_published == Some(false) || is_active == Some(false));
    let product = if product.name.is_some() { product } else { group::without_clearing(product) };
    Ok((product, Shared { draft, option_names: group.option_names() }))
}

/// Shopify's standard category, then the merchant's product type and collection.
fn categories(group: &Group<'_>) -> Option<Vec<CategoryPath>> {
    let first = group.first();
    let columns = [Column::Category, Column::Categories, Column::ProductType, Column::Collection];
    let paths = columns.into_iter().filter_map(|column| {
        let row = group.source(column);
        row.get(column).filter(|&path| path != "Uncategorized").map(|path| list::path(row, path))
    });
    columns.iter().any(|&column| first.sheet.has(column)).then(|| list::categories(first, paths))
}

fn gallery<'a>(group: &Group<'a>) -> Option<Vec<String>> {
    let first = group.first();
    if !first.sheet.has(Column::Images) {
        return None;
    }
    let position = |row: Row<'_>| row.get(Column::ImagePosition)?.split(['.', ',']).next()?.parse::<u32>().ok();
    let image = |&row: &Row<'a>| Some((row.get(Column::Images)?, row, position(row).unwrap_or(u32::MAX)));
    let mut addresses: Vec<_> = group.rows.iter().filter_map(image).collect();
    addresses.sort_by_key(|&(.., position)| position);
    images::gallery(first, addresses.into_iter().map(|(address, row, _)| (row, address)))
}

fn variant(row: Row<'_>, shared: &Shared) -> Result<Variant, Rejection> {
    let (price, compare_at_price) = price::read(row, row.sheet.options.currency)?;
    let allows_backorders = values::flag(row, Column::Backorders, &[("continue", true), ("deny", false)])?;
    // The cell names the service that counts the stock.
    let (stock_policy, assumed) = match row.field(Column::TrackStock) {
        Field::Empty => super::assumed_untracked(allows_backorders),
        tracker => super::stock_policy(tracker.value().map(|_| true), allows_backorders),
    };
    let tax = Tax::read(row);
    Ok(Variant {
        options: shared.option_names.as_ref().map(|names| names.options(row)),
        sku: text::sku(row)?,
        price,
        compare_at_price,
        stock: quantity::stock(row)?,
        stock_policy,
        assumed,
        draft: shared.draft,
        weight_grams: quantity::weight(row),
        barcode: text::barcode(row, Column::Barcode),
        image: images::single(row, row.field(Column::VariantImage)),
        net_content: quantity::net_content(row),
        tax_class: tax.class(),
        marked_taxable: tax.is_marked_taxable(),
        requires_shipping: values::requires_shipping(row),
        ..Variant::default()
    })
}

/// A product without options has the option "Title", with "Default Title" or its own name as the value.
fn remove_default_option(product: &mut Product) {
    if let [Variant { options: Some(options), .. }] = product.variants.as_mut_slice()
        && let [OptionValue { name, value }] = options.as_slice()
        && (value == "Default Title" || (name == "Title" && Some(value) == product.name.as_ref()))
    {
        options.clear();
    }
}
