//! CSV writer for Prost's own format.

use catalogue_values::number::DecimalSeparator;
use events::Money;
use rust_decimal::Decimal;
use tables::{BYTE_ORDER_MARK, CsvWriter};

use crate::values::{images, list, metadata, presentation, text};
use crate::{CategoryPath, Field, Product, Variant};

const COLUMNS: usize = 40;

/// The first ten are the columns of files from before variants, in their order.
const HEADINGS: [&str; COLUMNS] = [
    "sku",
    "name",
    "price",
    "currency",
    "stock",
    "category",
    "description",
    "images",
    "id",
    "version",
    "slug",
    "option1_name",
    "option1_value",
    "option2_name",
    "option2_value",
    "option3_name",
    "option3_value",
    "status",
    "compare_at_price",
    "stock_policy",
    "more_categories",
    "brand",
    "tags",
    "description_html",
    "weight_grams",
    "barcode",
    "variant_image",
    "net_content",
    "net_content_unit",
    "supplier_id",
    "tax_class",
    "requires_shipping",
    "manufacturer",
    "safety_information",
    "metadata",
    "private_metadata",
    "seo_title",
    "seo_description",
    "image_alts",
    "swatches",
];

/// Writes the start of a file: the byte order mark and the headings.
pub fn write_headings(separator: DecimalSeparator) -> String {
    let mut file = writer(separator);
    file.texts(HEADINGS).end_row();
    format!("{BYTE_ORDER_MARK}{}", file.finish())
}

/// Writes one row per variant. Only the first has the product's own cells, apart from the slug.
///
/// The file has every column, so a value that is not stated is written as an empty cell. Give each product its slug.
pub fn write_product(product: &Product, separator: DecimalSeparator) -> String {
    let slug_only = Product { handle: product.handle.clone(), ..Product::default() };
    let mut file = writer(separator);
    for (product, variant) in std::iter::once(product).chain(std::iter::repeat(&slug_only)).zip(&product.variants) {
        file.texts(row(product, variant, separator)).end_row();
    }
    file.finish()
}

fn writer(separator: DecimalSeparator) -> CsvWriter {
    CsvWriter::new(match separator {
        DecimalSeparator::Point => b',',
        DecimalSeparator::Comma => b';',
    })
}

fn row(product: &Product, variant: &Variant, separator: DecimalSeparator) -> [String; COLUMNS] {
    let number = |number: Decimal| number.to_string().replace('.', &separator.as_char().to_string());
    let amount = |money: Option<&Money>| cell(money.map(|money| number(money.decimal())));
    let option = |index: usize| variant.options.as_ref().and_then(|options| options.get(index));
    let option_name = |index| cell(option(index).map(|option| &option.name));
    let option_value = |index| cell(option(index).map(|option| &option.value));
    let mut categories = product.categories.iter().flatten();
    let net_content = variant.net_content.value();
    [
        code(&variant.sku),
        cell(product.name.as_ref()),
        amount(variant.price.as_ref()),
        cell(variant.price.map(Money::currency).or(variant.currency)),
        cell(variant.stock),
        cell(categories.next().map(|main| path(main, &['>']))),
        field(&product.description),
        join(product.images.iter().flatten().map(|image| images::escape(image)), " "),
        cell(variant.id.as_ref()),
        cell(variant.version),
        cell(product.handle.as_ref()),
        option_name(0),
        option_value(0),
        option_name(1),
        option_value(1),
        option_name(2),
        option_value(2),
        cell(variant.draft.map(|draft| if draft { "draft" } else { "active" })),
        amount(variant.compare_at_price.value()),
        cell(variant.stock_policy.map(|policy| policy.as_str())),
        join(categories.map(|more| path(more, &['>', ','])), ", "),
        field(&product.brand),
        join(product.tags.iter().flatten().map(|tag| list::escape(tag, &[','])), ", "),
        field(&product.description_html),
        field(&variant.weight_grams),
        cell(variant.barcode.value().map(|barcode| code(barcode))),
        field(&variant.image),
        cell(net_content.map(|content| number(content.amount.normalize()))),
        cell(net_content.map(|content| content.unit.as_str())),
        field(&variant.supplier_id),
        field(&variant.tax_class),
        cell(variant.requires_shipping),
        field(&product.manufacturer),
        field(&product.safety_information),
        metadata::write(&variant.metadata),
        metadata::write(&variant.private_metadata),
        field(&product.seo_title),
        field(&product.seo_description),
        presentation::write(product.image_alts.as_ref()),
        presentation::write(product.swatches.as_ref()),
    ]
}

/// Keeps a spreadsheet from reading a code as a number.
fn code(code: &str) -> String {
    if text::is_number_like(code) { format!("'{code}") } else { code.to_owned() }
}

fn cell(value: Option<impl ToString>) -> String {
    value.map(|value| value.to_string()).unwrap_or_default()
}

fn field(field: &Field<impl std::fmt::Display>) -> String {
    cell(field.value())
}

fn path(path: &CategoryPath, separators: &[char]) -> String {
    join(path.iter().map(|name| list::escape(name, separators)), " > ")
}

fn join(items: impl Iterator<Item = String>, separator: &str) -> String {
    items.collect::<Vec<_>>().join(separator)
}
