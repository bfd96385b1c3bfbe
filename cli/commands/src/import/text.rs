//! The text of previews and reports.

use products_client::imports::{FieldChange, ImportFailure, ImportLine, ImportSummary, LineKind, RecordKind};

use crate::error::Error;
use crate::operator::counted;

/// The name of one counted record.
pub fn noun(kind: RecordKind) -> &'static str {
    match kind {
        RecordKind::Products => "variant",
        RecordKind::Inventory => "stock level",
        RecordKind::Redirects => "redirect",
        RecordKind::Customers => "customer",
        RecordKind::Passwords => "password",
        RecordKind::Orders => "order",
        RecordKind::Discounts => "discount",
        RecordKind::Settings => "setting",
        RecordKind::Content => "content item",
        RecordKind::Reviews => "review",
        RecordKind::GiftCards => "gift card",
        RecordKind::Translations => "translation",
    }
}

/// The format, sample prices, new categories and unused columns.
pub fn overview(summary: &ImportSummary) -> String {
    let mut lines = vec![format!("Format: {} ({})", summary.format, summary.encoding)];
    if !summary.sample_prices.is_empty() {
        lines.push("Sample prices (imported as written; tax is set per shipping zone):".to_owned());
    }
    for sample in &summary.sample_prices {
        lines.push(format!(
            "  line {}: {} {}  {}",
            sample.line,
            sample.price.amount(),
            sample.price.currency(),
            sample.name
        ));
    }
    if summary.created_categories > 0 {
        let more = if summary.category_paths.len() < summary.created_categories as usize { ", …" } else { "" };
        lines.push(format!(
            "Categories to create ({}): {}{more}",
            summary.created_categories,
            summary.category_paths.join(", ")
        ));
    }
    if !summary.unused_columns.is_empty() {
        lines.push(format!("Unused columns: {}", summary.unused_columns.join(", ")));
    }
    printable(&lines)
}

/// One section of a preview or report; empty if it has no entries.
pub fn section(kind: LineKind, entries: &[ImportLine], summary: &ImportSummary) -> String {
    let (title, count) = match kind {
        LineKind::Created => ("To create", summary.created),
        LineKind::Changed => ("To change", summary.changed),
        LineKind::Notice => ("Notices", summary.notices),
        LineKind::Skipped => ("Skipped", summary.skipped),
        LineKind::Refused => ("Refused", summary.refused),
        LineKind::ImageFailed => ("Images not downloaded", summary.images_failed),
    };
    if count == 0 {
        return String::new();
    }
    let mut lines = vec![String::new(), format!("{title} ({count}):")];
    lines.extend(entries.iter().map(entry));
    if entries.len() < count as usize {
        lines.push(format!("  and {} more (--all-lines lists them)", count as usize - entries.len()));
    }
    printable(&lines)
}

fn entry(entry: &ImportLine) -> String {
    let change = |FieldChange { field, from, to, location_name }: &FieldChange| match (field.as_str(), location_name) {
        ("setting", _) if from.is_empty() => to.clone(),
        ("setting", _) => format!("\"{from}\" -> \"{to}\""),
        (_, Some(location)) => format!("{field} at {location} \"{from}\" -> \"{to}\""),
        _ => format!("{field} \"{from}\" -> \"{to}\""),
    };
    let details = match entry.price {
        Some(price) if entry.changes.is_empty() => format!("{} {}", price.amount(), price.currency()),
        _ => entry.changes.iter().map(change).collect::<Vec<_>>().join(", "),
    };
    let parts = [entry.sku.as_deref(), entry.name.as_deref(), Some(&details), entry.message.as_deref()];
    let parts: Vec<&str> = parts.into_iter().flatten().filter(|part| !part.is_empty()).collect();
    match entry.line {
        0 => format!("  {}", parts.join("  ")),
        line => format!("  line {line}: {}", parts.join("  ")),
    }
}

/// The last lines of a preview.
pub fn preview_totals(summary: &ImportSummary) -> String {
    let mut lines = vec![String::new(), format!("Preview: {}", totals(summary, "to create", "to change"))];
    lines.extend(
        summary.totals.iter().map(|total| format!("Total of the orders: {} {}.", total.amount(), total.currency())),
    );
    if summary.drafts > 0 {
        lines.push(format!("Drafts, which shoppers do not see: {}.", counted(summary.drafts as usize, "variant")));
    }
    if summary.images > 0 {
        lines.push(format!("Images to download: {}.", summary.images));
    }
    if summary.stock_kept > 0 {
        let variants = counted(summary.stock_kept as usize, "existing variant");
        lines.push(format!("The stock of {variants} stays different from the file's. --reset-stock overwrites it."));
    }
    printable(&lines)
}

/// The last lines of an import.
pub fn report_totals(summary: &ImportSummary) -> String {
    let mut lines = vec![format!("Imported: {}", totals(summary, "created", "changed"))];
    if summary.images > 0 {
        lines.push(format!("Images: {} downloaded, {} failed.", summary.images_downloaded, summary.images_failed));
    }
    printable(&lines)
}

fn totals(summary: &ImportSummary, create: &str, change: &str) -> String {
    let ImportSummary { created_products, created, changed, unchanged, skipped, refused, notices, .. } = *summary;
    let products = match summary.records() {
        RecordKind::Products => format!("{} and ", counted(created_products as usize, "product")),
        _ => String::new(),
    };
    format!(
        "{products}{} {create}, {changed} {change}, {unchanged} unchanged, {skipped} skipped, {refused} refused, {}.",
        counted(created as usize, noun(summary.records())),
        counted(notices as usize, "notice"),
    )
}

/// The error for a file that cannot be imported at all.
pub fn failure(failure: &ImportFailure, standard_headings: &[String]) -> Error {
    let fix = match failure.unknown_headings.as_slice() {
        [] => "docs/merchants/import.md describes the formats and options".to_owned(),
        unknown => format!(
            "Unknown headings: {}\n  Map each with --map 'Heading in file=Standard heading'. Standard headings: {}",
            without_controls(&unknown.join(", ")),
            standard_headings.join(", ")
        ),
    };
    Error::failed(without_controls(&failure.message), fix)
}

/// Joins lines, without their control characters.
pub fn printable(lines: &[String]) -> String {
    lines.iter().map(|line| without_controls(line) + "\n").collect()
}

/// A file's text must neither break lines nor send escape sequences to the terminal.
fn without_controls(text: &str) -> String {
    text.replace(char::is_control, " ")
}
