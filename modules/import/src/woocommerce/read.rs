//! Reads a fetched file into the records that uploaded files have too.

use std::collections::{HashMap, HashSet};

use catalogue_files::{
    Contents, Entry, ErrorCode, Format, Issue, IssueCode, Kind, ReadError, ReadOptions, Record, RecordFile, Severity,
};
use domain::Currency;
use products_client::imports::RecordKind;
use serde_json::Value;

use super::file::{self, File};
use super::json::LeftOut;
use super::taxes::Prices;
use super::{Targets, categories, coupons, customers, json, lists, orders, products};
use super::{reviews, zones};

fn complete(bytes: Vec<u8>) -> Result<File, ReadError> {
    let incomplete = "The fetch was not complete. Fetch the records again.";
    File::new(bytes).ok_or_else(|| ReadError::new(ErrorCode::UnsupportedFile, incomplete))
}

/// Reads the content that was fetched from WordPress or Shopify.
#[expect(clippy::disallowed_methods, reason = "reads another company's responses")]
pub fn open_content(bytes: Vec<u8>) -> Result<(Format, crate::content::model::Listing), ReadError> {
    let file = complete(bytes)?;
    let responses = Vec::from_iter(file.list(lists::List::Storefront).flat_map(serde_json::from_value));
    Ok(if responses.is_empty() {
        (Format::WooCommerce, super::content::read(&file))
    } else {
        (Format::Shopify, crate::shopify::read(&responses))
    })
}

/// Reads a file for which [`is_fetched`](super::is_fetched) is true. This can take seconds.
pub fn open(bytes: Vec<u8>, options: &ReadOptions, targets: Targets) -> Result<Contents, ReadError> {
    let file = complete(bytes)?;
    let mut notices = Vec::new();
    let shortfall = file.end.total.filter(|&total| total as usize > file.records.len()).map(|total| {
        let (name, count) = (lists::name(file.end.kind), file.records.len());
        let message = format!("WooCommerce has {total} {name}, but sent {count}. Fetch them again to get the rest.");
        Issue { line: 0, severity: Severity::Skipped, code: IssueCode::RowsIgnored, message, product: None }
    });
    if matches!(file.end.kind, RecordKind::Products | RecordKind::Discounts) {
        notices.extend(Prices::check(&file).map_err(|message| ReadError::new(ErrorCode::UnsupportedFile, message))?);
    }
    let mut contents = match file.end.kind {
        RecordKind::Products => {
            let currency = currency(&file, options, &mut notices);
            let mut catalogue = products::read(file, &ReadOptions { currency, ..options.clone() }, &mut notices)?;
            catalogue.issues.extend(issues(0, notices));
            catalogue.issues.sort_by_key(|issue| issue.line);
            Contents::Products(catalogue)
        }
        RecordKind::Customers => {
            records(file, Kind::Customers, notices, Box::new(|record, _| customers::read(record)), Vec::new())
        }
        RecordKind::Orders => records(file, Kind::Orders, notices, Box::new(orders::read), Vec::new()),
        RecordKind::Discounts => {
            let currency = currency(&file, options, &mut notices);
            // Coupons import no descriptions.
            let categories = categories::read(&file, &mut Vec::new());
            let (fetched, prices, free_shipping) =
                (targets.fetched.clone(), Prices::of(&file), zones::free_shipping(&file));
            let reader = coupons::Reader { currency, categories, targets, prices, free_shipping };
            records(
                file,
                Kind::Discounts,
                notices,
                Box::new(move |record, notices| reader.read(record, notices)),
                fetched,
            )
        }
        RecordKind::Reviews => {
            let is_closed = file.records.is_empty() && !file.has(lists::List::Records(RecordKind::Reviews));
            notices.extend(
                is_closed.then(|| "WooCommerce did not send its reviews. A plugin may have closed them.".to_owned()),
            );
            notices.extend(
                (!file.records.is_empty()).then(|| "WooCommerce's API does not send replies to reviews.".to_owned()),
            );
            records(file, Kind::Reviews, notices, Box::new(|record, _| reviews::read(record)), targets.fetched)
        }
        _ => {
            return Err(ReadError::new(
                ErrorCode::UnsupportedFile,
                "These records cannot be fetched from WooCommerce.",
            ));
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

fn records(file: File, kind: Kind, notices: Vec<String>, convert: Convert, fetched: Vec<(String, String)>) -> Contents {
    let ids: Vec<u64> = file.records.keys().copied().collect();
    let (site, withdrawn) = (Some(file.site()), withdrawn(&file, kind, &convert, fetched));
    let count = ids.len() + withdrawn.len();
    let repeated = if kind == Kind::Orders { HashSet::new() } else { repeated(&file, kind) };
    let prices = super::taxes::Prices::of(&file);
    let old_zones = if kind == Kind::Orders { super::sales::old_zones(&file, &prices) } else { Vec::new() };
    let read_entry = move |index: usize| {
        let Some(&id) = ids.get(index) else {
            let label = withdrawn[index - ids.len()].clone();
            return Entry {
                line: 0,
                label,
                record: Some(Record::Withdrawn),
                issues: Vec::new(),
                total: None,
                sale: None,
            };
        };
        let mut notices = Vec::new();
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
        let sale = match &record {
            Some(Record::Order(order)) => super::sales::read(&value, order, &prices, &old_zones),
            _ => None,
        };
        Entry { line, label, record, issues, total: orders::total(&value).ok(), sale }
    };
    Contents::Records(Box::new(RecordFile {
        kind,
        format: Format::WooCommerce,
        site,
        encoding: "UTF-8".to_owned(),
        rows: count as u32,
        headings: Vec::new(),
        unused_columns: Vec::new(),
        issues: issues(0, notices),
        count,
        unmoderated_reviews: 0,
        locations: Vec::new(),
        read_entry: Box::new(read_entry),
    }))
}

/// The labels of the site's earlier records that a complete read shows to be gone, or no longer usable.
fn withdrawn(file: &File, kind: Kind, convert: &Convert, fetched: Vec<(String, String)>) -> Vec<String> {
    if fetched.is_empty() || !file.is_whole() {
        return Vec::new();
    }
    let is_usable = |record: &Value| !matches!(convert(record, &mut Vec::new()), Err(LeftOut::Skipped(_)));
    let records = file.records.values().map(|place| file.record(place)).filter(is_usable);
    let (site, present) = (file.site(), records.map(|it| label(&it, kind).to_lowercase()).collect::<HashSet<_>>());
    fetched
        .into_iter()
        .filter(|(origin, label)| *origin == site && !present.contains(label))
        .map(|(_, label)| label)
        .collect()
}

fn label(record: &Value, kind: Kind) -> String {
    match kind {
        // The move report counts labels, and a plugin can repeat numbers.
        Kind::Orders => match (orders::number(record), json::raw(&record["id"])) {
            (number, id) if number[1..] == id => number,
            (number, id) => format!("{number} (ID {id})"),
        },
        // Two sites can use the same ids.
        Kind::Reviews => format!(
            "review {} of {}",
            json::raw(&record["id"]),
            json::raw(&record["date_created_gmt"]).replace('T', " ")
        ),
        Kind::Customers => json::text(&record["email"]).unwrap_or_default(),
        _ => json::text(&record["code"]).unwrap_or_default(),
    }
}

/// The records whose label another has too. As in WooCommerce, the newest published coupon counts.
fn repeated(file: &File, kind: Kind) -> HashSet<u64> {
    let (mut best, mut repeated) = (HashMap::new(), HashSet::new());
    for (&id, place) in &file.records {
        let record = file.record(place);
        let (label, rank) =
            (label(&record, kind).to_lowercase(), (record["status"] == "publish", record["status"] == "future", id));
        if !label.is_empty()
            && let Some(other) = best.insert(label.clone(), rank)
        {
            best.insert(label, rank.max(other));
            repeated.insert(rank.min(other).2);
        }
    }
    repeated
}
