//! CSV writer for Prost's own format.

use catalogue_values::number::{DecimalSeparator, escape_code};
use domain::{FieldType, MetadataChange, Money};
use rust_decimal::Decimal;
use shop_settings::FieldDefinition;
use spreadsheets::{BYTE_ORDER_MARK, CsvWriter};

use crate::columns::fields::heading;
use crate::values::selling::UNLISTED_DRAFT;
use crate::values::{images, list, metadata, presentation};
use crate::{CategoryPath, Field, Product, Variant};

const COLUMNS: usize = 52;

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
    "cost",
    "min_order_quantity",
    "max_order_quantity",
    "quantity_step",
    "related",
    "inputs",
    "shipping_class",
    "low_stock_threshold",
    "components",
    "tariff_code",
    "origin_country",
    "final_sale",
];

/// Writes the start of a file: the byte order mark and the headings.
pub fn write_headings(fields: &[FieldDefinition], separator: DecimalSeparator) -> String {
    let mut file = writer(separator);
    file.texts(HEADINGS).texts(fields.iter().map(heading)).end_row();
    format!("{BYTE_ORDER_MARK}{}", file.finish())
}

/// Writes one row per variant. Only the first has the product's own cells, apart from the slug.
///
/// The file has every column, so a value that is not stated is written as an empty cell. Give each product its slug.
pub fn write_product(product: &Product, fields: &[FieldDefinition], separator: DecimalSeparator) -> String {
    let slug_only = Product { handle: product.handle.clone(), unlisted: product.unlisted, ..Product::default() };
    let mut file = writer(separator);
    for (product, variant) in std::iter::once(product).chain(std::iter::repeat(&slug_only)).zip(&product.variants) {
        let mut variant = variant.clone();
        let values: Vec<_> =
            fields.iter().map(|field| cell(take_value(&mut variant.metadata, field, separator))).collect();
        file.texts(row(product, &variant, separator)).texts(values).end_row();
    }
    file.finish()
}

/// Moves a field's value out of the metadata, unless it would be read back differently from a column of its own.
fn take_value(
    metadata: &mut Vec<MetadataChange>,
    field: &FieldDefinition,
    separator: DecimalSeparator,
) -> Option<String> {
    let is_plain = |value: &str| !value.is_empty() && value.trim() == value && !value.contains('\r');
    let fits = |value: &str| is_plain(value) && field.kind.check(&field.limits, value).is_ok();
    let index = metadata.iter().position(|entry| entry.key == field.key && entry.value.as_deref().is_some_and(fits))?;
    let value = metadata.remove(index).value?;
    Some(if field.kind == FieldType::Number {
        value.replace('.', &separator.as_char().to_string())
    } else {
        escape_code(&value)
    })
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
    let statuses = if product.unlisted == Some(true) { ["unlisted", UNLISTED_DRAFT] } else { ["active", "draft"] };
    let net_content = variant.net_content.value();
    [
        escape_code(&variant.sku),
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
        cell(variant.draft.map(|draft| statuses[usize::from(draft)])),
        amount(variant.compare_at_price.value()),
        cell(variant.stock_policy.map(|policy| policy.as_str())),
        join(categories.map(|more| path(more, &['>', ','])), ", "),
        field(&product.brand),
        join(product.tags.iter().flatten().map(|tag| list::escape(tag, &[','])), ", "),
        field(&product.description_html),
        field(&variant.weight_grams),
        cell(variant.barcode.value().map(|barcode| escape_code(barcode))),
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
        amount(variant.cost.value()),
        field(&product.quantity[0]),
        field(&product.quantity[1]),
        field(&product.quantity[2]),
        cell(product.related.as_ref().map(|slugs| slugs.join(", "))),
        cell(product.inputs.as_ref().filter(|inputs| !inputs.is_empty()).map(|inputs| serde_json::json!(inputs))),
        field(&variant.shipping_class),
        field(&variant.low_stock_threshold),
        cell(variant.components.value().map(|components| serde_json::json!(components))),
        cell(variant.tariff_code.value().map(|code| escape_code(code))),
        field(&variant.origin_country),
        cell(variant.final_sale),
    ]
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
