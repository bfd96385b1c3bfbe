//! The totals and entries of a preview or report.

use catalogue_files::{self as file, Catalogue, Issue, ReadError, Severity};
use products_client::Product;
use products_client::imports::{FieldChange, ImportFailure, ImportLine, ImportSummary, LineKind, SamplePrice};

use super::images::Download;

const SAMPLE_PRICES: usize = 5;
const CATEGORY_PATHS: usize = 100;

/// The totals so far, and the entries that are not stored yet.
#[derive(Debug, Clone)]
pub struct Report {
    pub summary: ImportSummary,
    pub lines: Vec<(LineKind, ImportLine)>,
}

impl Report {
    /// Continues from these totals.
    pub fn after(summary: ImportSummary) -> Report {
        Report { summary, lines: Vec::new() }
    }

    /// The report of a file before any product is processed.
    pub fn of_file(catalogue: &Catalogue) -> Report {
        let total: usize = catalogue.products.iter().map(|product| product.variants.len()).sum();
        Report::after(ImportSummary {
            format: catalogue.format.name().to_owned(),
            encoding: catalogue.encoding.clone(),
            headings: catalogue.headings.clone(),
            unused_columns: catalogue.unused_columns.clone(),
            total: u32::try_from(total).unwrap_or(u32::MAX),
            ..ImportSummary::default()
        })
    }

    /// Adds an issue that the reader found.
    pub fn issue(&mut self, issue: Issue) {
        let kind = match issue.severity {
            Severity::Notice => LineKind::Notice,
            Severity::Skipped => LineKind::Skipped,
            Severity::Refused => LineKind::Refused,
        };
        self.add(kind, ImportLine { line: issue.line, message: Some(issue.message), ..ImportLine::default() });
    }

    /// Adds a row that is left out.
    pub fn refused(&mut self, row: &file::Variant, reason: String) {
        self.summary.processed += 1;
        self.add(LineKind::Refused, message(row.line, &row.sku, reason));
    }

    /// Adds a notice about a row that is imported.
    pub fn notice(&mut self, line: u32, variant: &Product, notice: String) {
        self.add(LineKind::Notice, message(line, &variant.sku, notice));
    }

    /// Adds a new variant.
    pub fn created(&mut self, line: u32, variant: &Product) {
        self.accepted(line, variant);
        self.add(LineKind::Created, entry(line, variant, Vec::new()));
    }

    /// Adds an existing variant.
    pub fn matched(&mut self, line: u32, variant: &Product, changes: Vec<FieldChange>) {
        self.accepted(line, variant);
        if changes.is_empty() {
            self.summary.unchanged += 1;
        } else {
            self.add(LineKind::Changed, entry(line, variant, changes));
        }
    }

    /// Adds a new category.
    pub fn category(&mut self, path: String) {
        self.summary.created_categories += 1;
        if self.summary.category_paths.len() < CATEGORY_PATHS {
            self.summary.category_paths.push(path);
        }
    }

    /// Adds an image that could not be downloaded.
    pub fn image_failed(&mut self, download: &Download, reason: &str) {
        let message = format!("The image {} was not downloaded: {reason}.", download.url);
        self.add(
            LineKind::ImageFailed,
            ImportLine { line: download.line, message: Some(message), ..Default::default() },
        );
    }

    fn accepted(&mut self, line: u32, variant: &Product) {
        self.summary.processed += 1;
        self.summary.drafts += u32::from(variant.draft);
        let samples = &mut self.summary.sample_prices;
        if samples.len() < SAMPLE_PRICES && samples.iter().all(|sample| sample.price != variant.price) {
            samples.push(SamplePrice { line, name: variant.name.clone(), price: variant.price });
        }
    }

    fn add(&mut self, kind: LineKind, line: ImportLine) {
        *match kind {
            LineKind::Created => &mut self.summary.created,
            LineKind::Changed => &mut self.summary.changed,
            LineKind::Skipped => &mut self.summary.skipped,
            LineKind::Refused => &mut self.summary.refused,
            LineKind::Notice => &mut self.summary.notices,
            LineKind::ImageFailed => &mut self.summary.images_failed,
        } += 1;
        self.lines.push((kind, line));
    }
}

fn message(line: u32, sku: &str, message: String) -> ImportLine {
    ImportLine { line, sku: Some(sku.to_owned()), message: Some(message), ..ImportLine::default() }
}

fn entry(line: u32, variant: &Product, changes: Vec<FieldChange>) -> ImportLine {
    let (sku, name) = (Some(variant.sku.clone()), Some(variant.name.clone()));
    ImportLine { line, sku, name, price: Some(variant.price), changes, message: None }
}

/// The failure of an import whose file cannot be read.
pub fn unreadable(error: ReadError) -> ImportFailure {
    let ReadError { code, message, unknown_headings, headings, .. } = error;
    ImportFailure { code: code.as_str().to_owned(), message, headings, unknown_headings }
}

/// The failure of an import that the worker gave up.
pub fn aborted() -> ImportFailure {
    let message = "The import stopped because of an error on the server; see its log. Products that were already \
                   imported stay. Import the file again to continue.";
    ImportFailure { code: "ABORTED".to_owned(), message: message.to_owned(), ..ImportFailure::default() }
}
