//! The text of the move report.

use domain::Money;
use products_client::imports::{DifferenceCause, MoveDifference, MoveProof, MoveReport, MoveReportKind};

use super::text::{noun, printable};
use crate::operator::counted;
use crate::terminal;

/// The counts and totals as a table, followed by everything that needs attention.
pub fn text(report: &MoveReport) -> String {
    let table = if report.kinds.is_empty() {
        "Nothing has been imported in the last 90 days.\n".to_owned()
    } else {
        terminal::headed(["RECORDS", "SOURCE", "PROST"], report.kinds.iter().flat_map(rows))
    };
    let mut lines: Vec<String> = report.kinds.iter().flat_map(problems).collect();
    let hint = if report.remote_images > 0 { " (--download-images stores them)" } else { "" };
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

/// The orders that would cost something else, by cause. Empty without imported orders.
pub fn proof(proof: &MoveProof) -> String {
    let difference = |it: &MoveDifference| {
        let region = it.region_name.as_deref().map(|name| format!("{name}, ")).unwrap_or_default();
        let name = |code| format!(" to {region}{}", addresses::country(code).map_or(code, |country| country.name));
        let country = it.country_code.as_deref().map(name).unwrap_or_default();
        let amounts = it
            .would_be
            .map(|now| format!("was {}, and would be {}", it.was.amount(), now.amount()))
            .unwrap_or_default();
        let offer =
            it.would_be.map(|now| format!("would be offered delivery for {}", now.amount())).unwrap_or_default();
        let cause = match it.cause {
            DifferenceCause::CheaperMethod => format!("paid {} for shipping, and {offer}", it.was.amount()),
            DifferenceCause::Pickup => format!("collected, and {offer}"),
            DifferenceCause::NotServed => "no zone or shipping method serves them".to_owned(),
            DifferenceCause::Shipping => format!("shipping {amounts}"),
            DifferenceCause::Tax => format!("tax {amounts}"),
            DifferenceCause::Total => format!("the total {amounts}; check whether prices include tax"),
            DifferenceCause::Rounding => format!("the total {amounts}, through rounding"),
        };
        let details = Vec::from_iter([&it.setting, &it.order_number].into_iter().flatten().cloned()).join("; ");
        format!("  {}{country}: {cause} ({details})", counted(it.order_count as usize, "order"))
    };
    let mut lines = vec![
        String::new(),
        format!("{} of the latest {} orders would cost the same.", proof.same_count, proof.order_count),
    ];
    lines.extend(proof.differences.iter().map(difference));
    lines.extend(proof.has_apps.then(|| "Apps for tax and shipping rates were not asked.".to_owned()));
    if proof.order_count == 0 { String::new() } else { printable(&lines) }
}

fn rows(kind: &MoveReportKind) -> Vec<[String; 3]> {
    let money = |sum: Money| format!("{} {}", sum.amount(), sum.currency());
    let mut rows =
        vec![[format!("{}s", noun(kind.records())), kind.source_count.to_string(), kind.shop_count.to_string()]];
    rows.extend(kind.totals.iter().map(|total| ["  total".to_owned(), money(total.source), money(total.shop)]));
    rows
}

fn problems(kind: &MoveReportKind) -> Vec<String> {
    let (name, left_out, mut lines) =
        (kind.records().as_str().replace('_', " "), kind.source_count - kind.shop_count, Vec::new());
    if !kind.is_complete {
        lines.extend([String::new(), format!("An import of {name} has not finished, so its counts are incomplete.")]);
    }
    let left_out = left_out.max(kind.left_out.len() as u32);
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
