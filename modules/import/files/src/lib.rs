//! Product files: reads the exports of Shopify, WooCommerce, Vendure, Medusa and Prost into one model, and writes
//! Prost's own export. No database, network or async code. `docs/merchants/import-formats.md` describes the formats.
//!
//! Reading has four stages: the `tables` crate turns bytes into cells, `columns` gives the cells their meaning, a module in
//! `formats` turns rows into products with the parsers in `values`, and `assemble` enforces the rules that span rows.
//! A shop's other exports, such as customers and orders, share the first two stages and are read in `records`.

mod assemble;
mod columns;
mod error;
mod formats;
mod issue;
mod model;
mod options;
mod records;
mod sheet;
mod values;
mod write;

pub use assemble::{distinct_slug, generated_sku};
pub use catalogue_values::number::is_number_like;
pub use columns::standard_headings;
pub use error::{ErrorCode, ReadError};
pub use issue::{Issue, IssueCode, Severity};
pub use model::{
    Assumed, Catalogue, Category, CategoryPath, Component, Field, Format, NetContent, OptionValue, Product, Sale,
    Source, StockPolicy, Unit, UnknownUnit, Variant,
};
pub use model::{Origin, SourceRow};
pub use options::ReadOptions;
pub use records::sale::{PastSale, PastSaleLine, PastTax};
pub use records::translations::{TranslatedObject, TranslatedText};
pub use records::{Entry, Kind, Record, RecordFile, Redirect, Review, StockCount, StockLevel};
pub use write::{write_headings, write_product};

/// The contents of a file of any kind.
#[derive(Debug)]
pub enum Contents {
    /// A product file.
    Products(Catalogue),
    /// A file of another [`Kind`].
    Records(Box<RecordFile>),
}

/// Reads a CSV, xlsx or zip file of any kind. This can take seconds, so call it from a blocking thread.
pub fn open(bytes: Vec<u8>, options: &ReadOptions) -> Result<Contents, ReadError> {
    let sheet = sheet::Sheet::read(&bytes, options)?;
    drop(bytes);
    Ok(match sheet.layout.kind {
        Some(kind) => Contents::Records(Box::new(records::open(kind, sheet)?)),
        None => Contents::Products(catalogue(sheet)?),
    })
}

/// Like [`open`], for a file that must hold products.
pub fn read(bytes: &[u8], options: &ReadOptions) -> Result<Catalogue, ReadError> {
    let sheet = sheet::Sheet::read(bytes, options)?;
    match sheet.layout.kind {
        Some(kind) => {
            Err(ReadError::new(ErrorCode::UnknownFormat, format!("The file has {}, not products.", kind.as_str())))
        }
        None => catalogue(sheet),
    }
}

fn catalogue(sheet: sheet::Sheet) -> Result<Catalogue, ReadError> {
    let mut products = formats::read(&sheet)?;
    let is_woocommerce = sheet.layout.format == Format::WooCommerce;
    let described = is_woocommerce.then(|| formats::woocommerce::origin::describe(&sheet, &mut products));
    let (mut attributes, origin) = described.unwrap_or_default();
    attributes.retain(|field| sheet.layout.fields.iter().all(|column| column.field.key != field.key));
    let (names, linked_options) = (sheet.product_names(), values::labels::linked_options(&sheet));
    let (unused_columns, encoding) = (sheet.unused_columns(), sheet.table.encoding.to_owned());
    drop(sheet.table);
    assemble::make_unique(&mut products, &sheet.report);
    values::labels::apply(&mut products, &linked_options);
    assemble::use_plain_spaces(&mut products);
    let named = |issue: Issue| Issue { product: names.get(&issue.line).cloned(), ..issue };
    let mut catalogue = Catalogue {
        format: sheet.layout.format,
        encoding,
        rows: sheet.row_count,
        unused_columns,
        headings: sheet.layout.headings,
        fields: sheet
            .layout
            .fields
            .into_iter()
            .filter(|column| !column.is_private)
            .map(|column| column.field)
            .chain(attributes)
            .collect(),
        products,
        categories: Vec::new(),
        origin: Box::new(origin),
        issues: sheet.report.take().into_iter().map(named).collect(),
    };
    formats::woocommerce::origin::mark_refused(&mut catalogue);
    Ok(catalogue)
}
