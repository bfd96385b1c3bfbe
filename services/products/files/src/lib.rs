//! Product files: reads the exports of Shopify, WooCommerce, Vendure, Medusa and Prost into one model, and writes
//! Prost's own export. No database, network or async code. `docs/import-formats.md` describes the formats.
//!
//! Reading has four stages: the `tables` crate turns bytes into cells, `columns` gives the cells their meaning, a module in
//! `formats` turns rows into products with the parsers in `values`, and `assemble` enforces the rules that span rows.

mod assemble;
mod columns;
mod error;
mod formats;
pub mod html;
mod issue;
pub mod limits;
mod model;
mod options;
mod sheet;
pub mod slug;
mod values;
mod write;

pub use assemble::generated_sku;
pub use columns::standard_headings;
pub use error::{ErrorCode, ReadError};
pub use issue::{Issue, IssueCode, Severity};
pub use model::{
    Assumed, Catalogue, CategoryPath, Field, Format, NetContent, OptionValue, Product, Source, StockPolicy, Unit,
    UnknownUnit, Variant,
};
pub use options::{DecimalSeparator, ReadOptions};
pub use values::price::read_amount;
pub use values::text::is_number_like;
pub use write::Writer;

/// Reads a CSV or xlsx file. This can take seconds, so call it from a blocking thread.
pub fn read(bytes: &[u8], options: &ReadOptions) -> Result<Catalogue, ReadError> {
    let report = issue::Report::default();
    let mut catalogue = read_rows(bytes, options, &report)?;
    assemble::make_unique(&mut catalogue.products, &report);
    assemble::use_plain_spaces(&mut catalogue.products);
    Ok(Catalogue { issues: report.into_issues(), ..catalogue })
}

/// The stages that need the table, which is freed afterwards.
fn read_rows(bytes: &[u8], options: &ReadOptions, report: &issue::Report) -> Result<Catalogue, ReadError> {
    let vocabulary = columns::Vocabulary::new(options);
    let table = tables::Table::read(bytes, options.encoding.as_deref(), &|text| vocabulary.knows(text))?;
    for notice in &table.notices {
        report.notice(notice.line, notice.kind.into(), notice.message.as_str());
    }
    let sheet = sheet::Sheet::new(&table, &vocabulary, options, report)?;
    let products = formats::read(&sheet)?;
    Ok(Catalogue {
        format: sheet.layout.format,
        encoding: table.encoding.to_owned(),
        rows: sheet.row_count,
        unused_columns: sheet.unused_columns(),
        headings: sheet.layout.headings,
        products,
        issues: Vec::new(),
    })
}
