//! The text of the move report.

use events::Money;
use products_client::imports::{MoveReport, MoveReportKind};

use super::text::{noun, printable};
use crate::terminal;

/// The counts and totals as a table, followed by everything that needs attention.
pub fn text(report: &MoveReport) -> String {
    let table = if report.kinds.is_empty() {
        "Nothing has been imported in the last 90 days.\n".to_owned()
    } else {
        terminal::headed(["RECORDS", "SOURCE", "PROST"], report.kinds.iter().flat_map(rows))
    };
    let mut lines: Vec<String> = report.kinds.iter().flat_map(problems).collect();
    let hint = if report.remote_images > 0 { " (--download-images stores those of galleries)" } else { "" };
    lines.extend([
        String::new(),
        format!("Images on other sites: {}{hint}", report.remote_images),
        format!("Old URLs without a target: {}", report.broken_url_count),
    ]);
    lines.extend(report.broken_urls.iter().map(|url| match &url.target {
        Some(target) => format!("  {} -> {target}", url.path),
        None => format!("  {}", url.path),
    }));
    lines.extend(more(report.broken_url_count, report.broken_urls.len()));
    format!("\n{table}{}", printable(&lines))
}

fn rows(kind: &MoveReportKind) -> Vec<[String; 3]> {
    let money = |sum: Money| format!("{} {}", sum.amount(), sum.currency());
    let mut rows = vec![[format!("{}s", noun(kind.kind)), kind.source_count.to_string(), kind.shop_count.to_string()]];
    rows.extend(kind.totals.iter().map(|total| ["  total".to_owned(), money(total.source), money(total.shop)]));
    rows
}

fn problems(kind: &MoveReportKind) -> Vec<String> {
    let (name, left_out, mut lines) = (kind.kind.as_str(), kind.source_count - kind.shop_count, Vec::new());
    if !kind.is_complete {
        lines.extend([String::new(), format!("An import of {name} has not finished, so its counts are incomplete.")]);
    }
    if left_out > 0 {
        lines.extend([String::new(), format!("Left out of the {name} ({left_out}):")]);
        lines.extend(kind.left_out.iter().map(|row| match row.line {
            0 => format!("  {}: {}", row.file_name, row.message),
            line => format!("  {}, line {line}: {}", row.file_name, row.message),
        }));
        lines.extend(more(left_out, kind.left_out.len()));
    }
    lines
}

fn more(count: u32, listed: usize) -> Option<String> {
    (count as usize > listed).then(|| format!("  and {} more", count as usize - listed))
}
