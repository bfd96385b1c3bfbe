//! WooCommerce: a simple row is a product with one variant, and a variable row is a product whose variants are the
//! variation rows that name it as their parent.

pub(crate) mod attributes;
mod family;
pub(crate) mod origin;
mod shortcodes;
mod stock;

use catalogue_values::{html, limits};

use self::family::Family;
pub(crate) use self::family::is_type;
use crate::columns::Column;
use crate::issue::{Rejection, quoted};
use crate::sheet::{Row, Sheet};
use crate::values::description::{self, Descriptions};
use crate::values::tax::Tax;
use crate::values::{self, images, list, price, quantity, text};
use crate::{Assumed, Field, IssueCode, OptionValue, Product, Source, Variant, assemble};

/// Values of a variable row that apply to its variations.
struct Parent {
    /// `None` if the cell is empty or missing.
    draft: Option<bool>,
    weight_grams: Field<u32>,
    tax: Tax,
    shipping_class: Field<String>,
    stock: stock::ParentStock,
    attribute_names: Vec<String>,
    /// Whether there are several variations and none has an attribute value.
    uses_names: bool,
}

pub(super) fn read(sheet: &Sheet) -> Vec<Product> {
    let families = family::families(sheet);
    let read = |family| match family {
        Family::Simple(row) => assemble::product(row, &[row], || Ok((product(row, &[]), ())), |row, ()| simple(row)),
        Family::Variable(row, variations) => variable(row, &variations),
        Family::Orphan(row) => assemble::product(row, &[row], || Ok((Product::default(), ())), |row, ()| orphan(row)),
    };
    families.into_iter().filter_map(read).collect()
}

/// Some programs write 13 as `13.0`.
fn whole(id: &str) -> &str {
    id.strip_suffix(".0").unwrap_or(id)
}

/// An id of 0 is how hand-made files say that there is none.
fn source_id(row: Row<'_>) -> Option<String> {
    let id = whole(row.get(Column::Id)?);
    (id != "0" && text::cut(id, limits::TEXT_CHARS).is_none()).then(|| id.to_owned())
}

fn product<'a>(row: Row<'a>, variations: &[Row<'a>]) -> Product {
    let sku = std::iter::once(&row).chain(variations).find_map(|row| row.peek(Column::Sku));
    let (description, description_html) = descriptions(row);
    let addresses = images::split(row.get(Column::Images).unwrap_or_default()).map(|address| (row, address));
    let category_column = [Column::Categories, Column::Category].into_iter().find(|&column| row.sheet.has(column));
    Product {
        handle: text::handle(row),
        source: source_id(row).map(|id| Source { id, sku: sku.map(str::to_owned) }),
        name: text::short(row, Column::Name),
        description,
        description_html,
        brand: brand(row),
        tags: list::tags_column(row),
        categories: category_column.map(|column| list::categories(row, list::paths(row, column))),
        images: row.sheet.has(Column::Images).then(|| images::gallery(row, addresses)).flatten(),
        ..Product::default()
    }
}

fn brand(row: Row<'_>) -> Field<String> {
    let brands = row.get(Column::Brand).map(|brands| list::items(brands).collect::<Vec<_>>().join(", "));
    let brand = brands.and_then(|brands| text::line(row, &brands, limits::TEXT_CHARS));
    if row.sheet.has(Column::Brand) { brand.into() } else { Field::Absent }
}

/// The short description, then the long one, as WooCommerce's product page shows them.
fn descriptions(row: Row<'_>) -> Descriptions {
    let [short, long] =
        [Column::ShortDescription, Column::Description].map(|column| row.get(column).map(unescape_lines));
    let text = match (short, long) {
        (Some(short), Some(long)) if !long.starts_with(&short) => format!("{short}\n\n{long}"),
        (_, Some(text)) | (Some(text), None) => text,
        (None, None) => return description::from_html(row, row.field(Column::Description)),
    };
    let text = match shortcodes::remove(&text) {
        Some((kept, first)) => {
            let message = format!("Shortcodes such as {} work only in WordPress, so they are removed.", quoted(first));
            row.notice(IssueCode::ValueIgnored, message);
            kept
        }
        None => text,
    };
    // WordPress embeds a video whose URL is alone on its line.
    let video = |line: &str| html::video_link(line.trim()).filter(|_| !line.trim().contains([' ', '<']));
    let text =
        text.split('\n').map(|line| video(line).unwrap_or_else(|| line.to_owned())).collect::<Vec<_>>().join("\n");
    if html::has_markup(&text) {
        description::from_markup(row, &html::mark_line_breaks(&text))
    } else {
        description::from_html(row, Field::Value(&text))
    }
}

/// The exporter writes LF as `\n` and `\n` as `\\n`. Of CRLF it leaves the CR, which has become a line break here.
fn unescape_lines(text: &str) -> String {
    let parts = text.split("\\\\n").map(|part| part.replace("\n\\n", "\n").replace("\\n", "\n"));
    parts.collect::<Vec<_>>().join("\\n")
}

/// Published is 1 for public, 0 for private, -1 for draft and 2 for pending review.
fn is_draft(row: Row<'_>) -> Option<bool> {
    row.get(Column::Published).map(|published| values::parse_flag(published) != Some(true))
}

fn has_type(row: Row<'_>, wanted: &str) -> Option<bool> {
    row.get(Column::RowType).map(|types| types.split(',').any(|word| values::is_any(word.trim(), &[wanted])))
}

/// Applies the status of the product's row. If its cell is empty, a new product is a draft.
fn with_status(variant: Variant, row: Row<'_>, product_draft: Option<bool>) -> Variant {
    let is_own_draft = variant.draft == Some(true);
    Variant {
        draft: row.sheet.has(Column::Published).then(|| is_own_draft || product_draft.unwrap_or(true)),
        assumed: Assumed { draft: product_draft.is_none() && !is_own_draft, ..variant.assumed },
        ..variant
    }
}

fn simple(row: Row<'_>) -> Result<Variant, Rejection> {
    // Without a type column, the row may update a variation, which must keep its options.
    let options = row.sheet.has(Column::RowType).then(Vec::new);
    Ok(Variant { options, ..with_status(variant(row, None)?, row, is_draft(row)) })
}

fn variable<'a>(row: Row<'a>, variations: &[Row<'a>]) -> Option<Product> {
    let read_parent = || {
        let parent = Parent {
            draft: is_draft(row),
            weight_grams: quantity::weight(row),
            tax: Tax::read(row),
            shipping_class: text::shipping_class(row),
            stock: stock::ParentStock::read(row)?,
            attribute_names: attributes(row, |_| None).into_iter().map(|attribute| attribute.name).collect(),
            uses_names: variations.len() > 1 && !variations.iter().any(|&row| super::group::has_option_value(row)),
        };
        Ok((product(row, variations), parent))
    };
    let mut product = assemble::product(row, variations, read_parent, variation)?;
    stock::divide(row, variations, &mut product.variants);
    if let Some(described) = variations.iter().find(|row| row.peek(Column::Description).is_some()) {
        let message = "Descriptions of this product's variations are not imported. They share the product's.";
        described.notice(IssueCode::ValueIgnored, message);
    }
    Some(product)
}

fn variation(row: Row<'_>, parent: &Parent) -> Result<Variant, Rejection> {
    let variant = with_status(variant(row, Some(parent))?, row, parent.draft);
    let options = if parent.uses_names {
        let value = text::short(row, Column::Name).or_else(|| text::short(row, Column::Sku));
        vec![OptionValue { name: "Variant".to_owned(), value: value.unwrap_or_else(|| "Variant".to_owned()) }]
    } else {
        let mut options = attributes(row, |column| row.get(column));
        let names = &parent.attribute_names;
        options.sort_by_key(|option| names.iter().position(|name| *name == option.name).unwrap_or(names.len()));
        options
    };
    let image = match row.field(Column::Images) {
        Field::Value(addresses) => images::split(addresses).next().into(),
        blank => blank.map(str::to_owned),
    };
    Ok(Variant {
        options: Some(options),
        weight_grams: if variant.weight_grams == Field::Empty { parent.weight_grams } else { variant.weight_grams },
        image: images::single(row, image),
        ..variant
    })
}

/// An empty weight is the parent's, which is not in the file.
fn orphan(row: Row<'_>) -> Result<Variant, Rejection> {
    let variant = variant(row, None)?;
    let weight_grams = if variant.weight_grams == Field::Empty { Field::Absent } else { variant.weight_grams };
    Ok(Variant { weight_grams, ..variant })
}

/// The row's named attributes, with the values that `value` reads.
fn attributes<'a>(row: Row<'a>, value: impl Fn(Column) -> Option<&'a str>) -> Vec<OptionValue> {
    let attribute = |&number| {
        let name = text::short(row, Column::OptionName(number))?;
        let value = value(Column::OptionValue(number)).map(list::unescape).unwrap_or_default();
        Some(OptionValue { name, value: text::line(row, &value, limits::TEXT_CHARS).unwrap_or_default() })
    };
    row.sheet.numbers.iter().filter_map(attribute).collect()
}

/// The cells that simple and variation rows have in common.
fn variant(row: Row<'_>, parent: Option<&Parent>) -> Result<Variant, Rejection> {
    let (price, compare_at_price) = price::read(row, row.sheet.options.currency)?;
    let stock = stock::read(row, parent.map(|parent| &parent.stock))?;
    let tax = Tax::read_with_parent(row, parent.map(|parent| &parent.tax));
    Ok(Variant {
        sku: text::sku(row)?,
        price,
        compare_at_price,
        stock: stock.units,
        stock_policy: stock.policy,
        in_stock: stock.in_stock,
        assumed: stock.assumed,
        draft: is_draft(row),
        weight_grams: quantity::weight(row),
        tax_class: tax.class(),
        shipping_class: match (text::shipping_class(row), parent) {
            (Field::Empty, Some(parent)) => parent.shipping_class.clone(),
            // An empty cell of a variation stands for its parent's class.
            (Field::Empty, None) if has_type(row, "variation") == Some(true) => Field::Absent,
            (own, _) => own,
        },
        marked_taxable: tax.is_marked_taxable(),
        requires_shipping: values::requires_shipping(row)
            .or_else(|| has_type(row, "virtual").map(|is_virtual| !is_virtual)),
        barcode: text::barcode(row, Column::Barcode),
        net_content: quantity::net_content(row),
        source_id: source_id(row),
        missing_files: missing_files(row),
        ..Variant::default()
    })
}

/// WooCommerce gives a product's files only to its buyers.
fn missing_files(row: Row<'_>) -> Option<String> {
    has_type(row, "downloadable").filter(|is_downloadable| *is_downloadable)?;
    let names: Vec<&str> =
        row.sheet.numbers.iter().filter_map(|&number| row.get(Column::DownloadName(number))).collect();
    let names = if names.is_empty() { String::new() } else { format!(" ({})", quoted(&names.join(", "))) };
    let message =
        format!("Its download files{names} are protected and cannot be read. Attach them in the product editor.");
    row.notice(IssueCode::ValueIgnored, &message);
    Some(message)
}
