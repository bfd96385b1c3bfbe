//! Reads a fetched file into the records that uploaded files have too.

use std::collections::{HashMap, HashSet};

use catalogue_files::{
    Contents, Entry, ErrorCode, Format, Issue, IssueCode, Kind, ReadError, ReadOptions, Record, RecordFile, Severity,
};
use events::Currency;
use products_client::woocommerce::WooCommerceKind;
use serde_json::Value;

use super::file::{self, File};
use super::json::LeftOut;
use super::{Targets, categories, coupons, customers, json, orders, products};

/// Reads a file for which [`is_fetched`](super::is_fetched) is true. This can take seconds.
pub fn open(bytes: Vec<u8>, options: &ReadOptions, targets: Targets) -> Result<Contents, ReadError> {
    let incomplete = "The fetch from WooCommerce was not complete. Fetch the records again.";
    let file = File::new(bytes).ok_or_else(|| ReadError::new(ErrorCode::UnsupportedFile, incomplete))?;
    let mut notices = Vec::new();
    let shortfall = file.end.total.filter(|&total| total as usize > file.records.len()).map(|total| {
        let (name, count) = (file.end.kind.name(), file.records.len());
        let message = format!("WooCommerce has {total} {name}, but sent {count}. Fetch them again to get the rest.");
        Issue { line: 0, severity: Severity::Skipped, code: IssueCode::RowsIgnored, message, product: None }
    });
    let mut contents = match file.end.kind {
        WooCommerceKind::Products => {
            let currency = currency(&file, options, &mut notices);
            let mut catalogue = products::read(file, &ReadOptions { currency, ..options.clone() }, &mut notices)?;
            catalogue.issues.extend(issues(0, notices));
            catalogue.issues.sort_by_key(|issue| issue.line);
            Contents::Products(catalogue)
        }
        WooCommerceKind::Customers => {
            records(file, Kind::Customers, notices, Box::new(|record, _| customers::read(record)))
        }
        WooCommerceKind::Orders => records(file, Kind::Orders, notices, Box::new(orders::read)),
        WooCommerceKind::Discounts => {
            let currency = currency(&file, options, &mut notices);
            // Coupons import no descriptions.
            let categories = categories::read(&file, &mut Vec::new());
            let reader = coupons::Reader { currency, categories, targets };
            records(file, Kind::Discounts, notices, Box::new(move |record, notices| reader.read(record, notices)))
        }
    };
    match &mut contents {
        Contents::Products(catalogue) => catalogue.issues.extend(shortfall),
        Contents::Records(records) => records.issues.extend(shortfall),
    }
    Ok(contents)
}

fn currency(file: &File, options: &ReadOptions, notices: &mut Vec<String>) -> Currency {
    let (named, default) =
        (file.settings.get("woocommerce_currency").and_then(|code| code.parse().ok()), options.currency);
    match named {
        None => notices.push(format!("WooCommerce did not name a known currency, so amounts are read as {default}.")),
        Some(named) if named != default => {
            notices.push(format!("Amounts keep WooCommerce's currency, {named}, and not {default}."))
        }
        Some(_) => {}
    }
    named.unwrap_or(default)
}

fn issues(line: u32, notices: Vec<String>) -> Vec<Issue> {
    let notice =
        |message| Issue { line, severity: Severity::Notice, code: IssueCode::CheckValues, message, product: None };
    notices.into_iter().map(notice).collect()
}

/// Converts a record, and adds notices about it.
type Convert = Box<dyn Fn(&Value, &mut Vec<String>) -> Result<Record, LeftOut> + Send + Sync>;

fn records(file: File, kind: Kind, notices: Vec<String>, convert: Convert) -> Contents {
    let ids: Vec<u64> = file.records.keys().copied().collect();
    let count = ids.len();
    let repeated = if kind == Kind::Orders { HashSet::new() } else { repeated(&file, kind) };
    let read_entry = move |index: usize| {
        let (id, mut notices) = (ids[index], Vec::new());
        let (line, value) = (file::line(id), file.record(&file.records[&id]));
        let (label, result) = if repeated.contains(&id) {
            (String::new(), Err(LeftOut::Skipped("Another record has the same code or email address.")))
        } else {
            (label(&value, kind), convert(&value, &mut notices))
        };
        let left_out = |severity, code, message| (None, vec![Issue { line, severity, code, message, product: None }]);
        let (record, issues) = match result {
            Ok(record) => (Some(record), issues(line, notices)),
            Err(LeftOut::Skipped(reason)) => left_out(Severity::Skipped, IssueCode::RowsIgnored, reason.to_owned()),
            Err(LeftOut::Refused(reason)) => left_out(Severity::Refused, IssueCode::InvalidValue, reason),
        };
        Entry { line, label, record, issues, total: orders::total(&value).ok() }
    };
    Contents::Records(Box::new(RecordFile {
        kind,
        format: Format::WooCommerce,
        encoding: "UTF-8".to_owned(),
        rows: count as u32,
        headings: Vec::new(),
        unused_columns: Vec::new(),
        issues: issues(0, notices),
        count,
        read_entry: Box::new(read_entry),
    }))
}

fn label(record: &Value, kind: Kind) -> String {
    match kind {
        // The move report counts labels, and a plugin can repeat numbers.
        Kind::Orders => match (orders::number(record), json::raw(&record["id"])) {
            (number, id) if number[1..] == id => number,
            (number, id) => format!("{number} (ID {id})"),
        },
        Kind::Customers => json::text(&record["email"]).unwrap_or_default(),
        _ => json::text(&record["code"]).unwrap_or_default(),
    }
}

/// The records whose label another has too. As in WooCommerce, the newest published coupon counts.
fn repeated(file: &File, kind: Kind) -> HashSet<u64> {
    let (mut best, mut repeated) = (HashMap::new(), HashSet::new());
    for (&id, place) in &file.records {
        let record = file.record(place);
        let (label, rank) = (label(&record, kind).to_lowercase(), (record["status"] == "publish", id));
        if !label.is_empty()
            && let Some(other) = best.insert(label.clone(), rank)
        {
            best.insert(label, rank.max(other));
            repeated.insert(rank.min(other).1);
        }
    }
    repeated
}
