//! The totals and entries of a preview or report.

use catalogue_files::{self as file, Catalogue, Issue, RecordFile, Severity};
use domain::Money;
use products_client::Product;
use products_client::imports::{FieldChange, ImportLine, ImportSummary, LineKind, RecordKind, SamplePrice};
use service::imports::{Effect, Outcome};
use sha2::{Digest, Sha256};

use super::records::{self, Row};

const SAMPLE_PRICES: usize = 5;
const CATEGORY_PATHS: usize = 100;

/// A record's result, for the move report.
#[derive(Debug, Clone)]
pub struct RecordResult {
    /// See [`key`].
    pub key: i64,
    pub line: u32,
    /// Why the record is left out.
    pub reason: Option<String>,
    pub source_total: Option<Money>,
    pub shop_total: Option<Money>,
}

/// Identifies a record across files by its label, which may be an email address and is therefore not stored.
pub fn key(kind: RecordKind, label: &str) -> i64 {
    let hash = Sha256::digest(format!("{} {label}", kind.as_str()));
    i64::from_be_bytes(std::array::from_fn(|index| hash[index]))
}

/// The totals so far, and the entries that are not stored yet.
#[derive(Debug, Clone)]
pub struct Report {
    pub summary: ImportSummary,
    pub lines: Vec<(LineKind, ImportLine)>,
    pub results: Vec<RecordResult>,
}

impl Report {
    /// Continues from these totals.
    pub fn after(summary: ImportSummary) -> Report {
        Report { summary, lines: Vec::new(), results: Vec::new() }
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

    /// The report of a file of other records before any is processed.
    pub fn of_records(file: &RecordFile) -> Report {
        let (kind, record_kind) = records::kind(file.kind).fields();
        Report::after(ImportSummary {
            kind,
            record_kind,
            format: file.format.name().to_owned(),
            encoding: file.encoding.clone(),
            headings: file.headings.clone(),
            unused_columns: file.unused_columns.clone(),
            total: u32::try_from(file.count()).unwrap_or(u32::MAX),
            unmoderated_reviews: u32::try_from(file.unmoderated_reviews).unwrap_or(u32::MAX),
            ..ImportSummary::default()
        })
    }

    /// Adds a record other than a product. `details` can name its variant and list its changes.
    pub fn record(&mut self, row: &Row, outcome: Outcome, details: ImportLine) {
        self.summary.processed += 1;
        let name = details.name.clone().or(Some(row.label.clone()).filter(|label| !label.is_empty()));
        let changed = ImportLine { line: row.line, name, ..details };
        let entry = ImportLine { changes: Vec::new(), short_order_ids: Vec::new(), ..changed.clone() };
        let result =
            RecordResult { key: row.key, line: row.line, reason: None, source_total: row.total, shop_total: None };
        match outcome.effect {
            Effect::Created => self.add(LineKind::Created, ImportLine { price: row.total, ..entry.clone() }),
            Effect::Changed => self.add(LineKind::Changed, ImportLine { price: row.total, ..changed }),
            Effect::Unchanged => self.summary.unchanged += 1,
            Effect::Skipped | Effect::Refused => {
                let kind = if outcome.effect == Effect::Skipped { LineKind::Skipped } else { LineKind::Refused };
                let reason = Some(outcome.messages.join(" "));
                self.add(kind, ImportLine { message: reason.clone(), ..entry });
                self.results.push(RecordResult { reason, ..result });
                return;
            }
        }
        // A discount that stays disabled for a missing condition has not arrived for shoppers.
        let missing = match &row.record {
            Ok(file::Record::Discount(discount)) if !discount.disabled => discount.unsupported.first(),
            _ => None,
        };
        let reason = missing
            .and_then(|missing| outcome.messages.iter().find(|message| message.contains(missing.as_str())))
            .map(|message| format!("{}: {message}", row.label));
        let of_owner = outcome.messages.into_iter().map(|notice| (row.line, notice));
        for (line, notice) in row.notices.iter().cloned().chain(of_owner) {
            self.add(LineKind::Notice, ImportLine { line, message: Some(notice), ..entry.clone() });
        }
        self.results.push(RecordResult { reason, shop_total: outcome.total, ..result });
        if let Some(total) = outcome.total {
            // Another currency cannot be added, and starts a sum of its own.
            match self.summary.totals.iter().enumerate().find_map(|(index, sum)| Some((index, sum.plus(total).ok()?))) {
                Some((index, sum)) => self.summary.totals[index] = sum,
                None => self.summary.totals.push(total),
            }
        }
    }

    /// Adds a setting, with its values in the shop and in the source.
    pub fn setting(&mut self, label: &str, outcome: Outcome, change: Option<FieldChange>) {
        (self.summary.total, self.summary.processed) = (self.summary.total + 1, self.summary.processed + 1);
        let message = Some(outcome.messages.join(" ")).filter(|message| !message.is_empty());
        let is_left_out = matches!(outcome.effect, Effect::Skipped | Effect::Refused);
        self.result(0, label, message.as_ref().filter(|_| is_left_out).map(|reason| format!("{label}: {reason}")));
        let kind = match outcome.effect {
            Effect::Created => LineKind::Created,
            Effect::Changed => LineKind::Changed,
            Effect::Skipped => LineKind::Skipped,
            Effect::Refused => LineKind::Refused,
            Effect::Unchanged => return self.summary.unchanged += 1,
        };
        let changes = Vec::from_iter(change.filter(|_| !is_left_out));
        self.add(kind, ImportLine { name: Some(label.to_owned()), changes, message, ..ImportLine::default() });
    }

    /// Adds a notice about the whole import.
    pub fn general_notice(&mut self, notice: String) {
        self.add(LineKind::Notice, ImportLine { message: Some(notice), ..ImportLine::default() });
    }

    /// Adds an issue that the reader found.
    pub fn issue(&mut self, issue: Issue) {
        let kind = match issue.severity {
            Severity::Notice => LineKind::Notice,
            Severity::Skipped => LineKind::Skipped,
            Severity::Refused => LineKind::Refused,
        };
        if kind != LineKind::Notice {
            self.result(issue.line, &format!("{} {}", issue.line, issue.message), Some(issue.message.clone()));
        }
        self.add(
            kind,
            ImportLine { line: issue.line, name: issue.product, message: Some(issue.message), ..ImportLine::default() },
        );
    }

    /// Adds a row that is left out.
    pub fn refused(&mut self, row: &file::Variant, reason: String) {
        self.summary.processed += 1;
        self.result(row.line, &row.sku, Some(reason.clone()));
        self.add(LineKind::Refused, message(row.line, &row.sku, reason));
    }

    /// Adds a valid row that is left out.
    pub fn skipped(&mut self, row: &file::Variant, reason: String) {
        self.summary.processed += 1;
        self.result(row.line, &row.sku, Some(reason.clone()));
        self.add(LineKind::Skipped, message(row.line, &row.sku, reason));
    }

    /// Adds a notice about a row that is imported.
    pub fn notice(&mut self, line: u32, variant: &Product, notice: String) {
        self.add(
            LineKind::Notice,
            ImportLine { name: Some(variant.name.clone()), ..message(line, &variant.sku, notice) },
        );
    }

    /// Adds a new variant.
    pub fn created(&mut self, row: &file::Variant, variant: &Product) {
        self.accepted(row, variant);
        self.add(LineKind::Created, entry(row.line, variant, Vec::new()));
    }

    /// Adds an existing variant.
    pub fn matched(&mut self, row: &file::Variant, variant: &Product, changes: Vec<FieldChange>) {
        self.accepted(row, variant);
        if changes.is_empty() {
            self.summary.unchanged += 1;
        } else {
            self.add(LineKind::Changed, entry(row.line, variant, changes));
        }
    }

    /// Adds a variant that the file has no row for, and that is taken off sale.
    pub fn withdrawn(&mut self, line: u32, variant: &Product, change: FieldChange, notice: &str) {
        self.add(LineKind::Changed, entry(line, variant, vec![change]));
        self.notice(line, variant, notice.to_owned());
    }

    /// Adds a new category.
    pub fn category(&mut self, path: String) {
        self.summary.created_categories += 1;
        if self.summary.category_paths.len() < CATEGORY_PATHS {
            self.summary.category_paths.push(path);
        }
    }

    /// Adds an image that could not be downloaded.
    pub fn image_failed(&mut self, line: u32, url: &str, reason: &str) {
        let message = format!("The image {url} was not downloaded: {reason}.");
        self.add(LineKind::ImageFailed, ImportLine { line, message: Some(message), ..Default::default() });
    }

    fn accepted(&mut self, row: &file::Variant, variant: &Product) {
        self.summary.processed += 1;
        self.result(row.line, &row.sku, None);
        self.summary.drafts += u32::from(variant.draft);
        let samples = &mut self.summary.sample_prices;
        if samples.len() < SAMPLE_PRICES && samples.iter().all(|sample| sample.price != variant.price) {
            samples.push(SamplePrice { line: row.line, name: variant.name.clone(), price: variant.price });
        }
    }

    fn result(&mut self, line: u32, label: &str, reason: Option<String>) {
        let key = key(self.summary.records(), label);
        self.results.push(RecordResult { key, line, reason, source_total: None, shop_total: None });
    }

    /// Adds an entry, and counts it.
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
    ImportLine { line, sku, name, price: Some(variant.price), changes, ..ImportLine::default() }
}
