//! CSV writer for Prost's own format.

use std::io;

use catalogue_values::number::DecimalSeparator;
use events::Money;
use rust_decimal::Decimal;
use tables::needs_apostrophe;

use crate::values::{images, list, metadata, presentation, text};
use crate::{CategoryPath, Field, Product, Variant};

/// Without it, spreadsheets read UTF-8 as their region's legacy encoding.
const BYTE_ORDER_MARK: &str = "\u{feff}";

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

/// Writes products one by one, so that an export needs no more memory than its largest product.
///
/// The file has every column, so a value that is not stated is written as an empty cell. Give each product its slug.
pub struct Writer<W: io::Write> {
    output: W,
    decimal_separator: DecimalSeparator,
}

impl<W: io::Write> Writer<W> {
    /// Writes the byte order mark and the headings. With a decimal comma, cells are separated by semicolons.
    pub fn new(mut output: W, decimal_separator: DecimalSeparator) -> io::Result<Self> {
        output.write_all(BYTE_ORDER_MARK.as_bytes())?;
        let mut writer = Writer { output, decimal_separator };
        writer.write_rows([HEADINGS.map(str::to_owned)])?;
        Ok(writer)
    }

    /// Writes one row per variant. Only the first has the product's own cells, apart from the slug.
    pub fn write(&mut self, product: &Product) -> io::Result<()> {
        let slug_only = Product { handle: product.handle.clone(), ..Product::default() };
        let products = std::iter::once(product).chain(std::iter::repeat(&slug_only));
        let separator = self.decimal_separator;
        self.write_rows(products.zip(&product.variants).map(|(product, variant)| row(product, variant, separator)))
    }

    /// The output, with every row so far. To stream, write to a `Vec<u8>` and take its contents after each batch.
    pub fn get_mut(&mut self) -> &mut W {
        &mut self.output
    }

    /// Returns the output.
    pub fn into_inner(self) -> W {
        self.output
    }

    fn write_rows(&mut self, rows: impl IntoIterator<Item = [String; COLUMNS]>) -> io::Result<()> {
        let delimiter = match self.decimal_separator {
            DecimalSeparator::Point => b',',
            DecimalSeparator::Comma => b';',
        };
        // `csv::Writer` gives no mutable access to its output, so each call has its own.
        let mut csv = csv::WriterBuilder::new().delimiter(delimiter).from_writer(&mut self.output);
        for row in rows {
            csv.write_record(row.map(as_text))?;
        }
        csv.flush()
    }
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

/// Keeps a spreadsheet from running a cell as a formula.
fn as_text(cell: String) -> String {
    let trimmed = cell.trim();
    if needs_apostrophe(trimmed) { format!("'{trimmed}") } else { trimmed.to_owned() }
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
