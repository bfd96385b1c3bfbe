//! Prints a summary of a product file: `inspect FILE [--products] [--currency EUR] [--map 'Heading=Standard heading']`.
//!
//! With `--products` it prints every product instead, without line numbers, so that two files can be compared.
//! For a file of another kind it always prints every record.
//! Exits with 1 if the file or one of its rows is refused.

use std::collections::BTreeMap;
use std::error::Error;
use std::process::ExitCode;

use catalogue_files::{Catalogue, Contents, Issue, Product, ReadOptions, RecordFile, Severity, StockPolicy, Variant};
use domain::Currency;
use rust_decimal::Decimal;

fn main() -> ExitCode {
    run().unwrap_or_else(|error| {
        eprintln!("{error}");
        ExitCode::FAILURE
    })
}

fn run() -> Result<ExitCode, Box<dyn Error>> {
    let mut options = ReadOptions::new(Currency::EUR, chrono::Utc::now().date_naive());
    let mut print: fn(&Catalogue) = print_summary;
    let mut path = None;
    let mut arguments = std::env::args_os().skip(1);
    while let Some(argument) = arguments.next() {
        let mut value = || arguments.next().and_then(|value| value.into_string().ok()).ok_or("a value is missing");
        match argument.to_str() {
            Some("--products") => print = print_products,
            Some("--currency") => options.currency = value()?.parse()?,
            Some("--map") => {
                let pair = value()?;
                let (heading, standard) = pair.rsplit_once('=').ok_or("--map needs 'Heading=Standard heading'")?;
                options.heading_map.push((heading.to_owned(), standard.to_owned()));
            }
            _ => path = Some(argument),
        }
    }
    let issues = match catalogue_files::open(std::fs::read(path.ok_or("name a CSV or xlsx file")?)?, &options)? {
        Contents::Products(catalogue) => {
            print(&catalogue);
            catalogue.issues
        }
        Contents::Records(file) => print_records(&file),
    };
    let refusals: Vec<_> = issues.iter().filter(|issue| issue.severity == Severity::Refused).collect();
    refusals.iter().for_each(|issue| eprintln!("Line {}: {}", issue.line, issue.message));
    Ok(if refusals.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn print_summary(catalogue: &Catalogue) {
    let variants = || catalogue.products.iter().flat_map(|product| &product.variants);
    let is_draft = |variant: &Variant| variant.draft == Some(true);
    let with_policy = |policy| variants().filter(|variant| variant.stock_policy == Some(policy)).count();
    println!("format: {}", catalogue.format);
    println!("encoding: {}", catalogue.encoding);
    println!("rows: {}", catalogue.rows);
    println!("products: {}", catalogue.products.len());
    println!("drafts: {}", catalogue.products.iter().filter(|product| product.variants.iter().all(is_draft)).count());
    println!("variants: {}", variants().count());
    println!("published variants: {}", variants().filter(|variant| !is_draft(variant)).count());
    println!("variants on sale: {}", variants().filter(|variant| variant.compare_at_price.value().is_some()).count());
    println!("untracked variants: {}", with_policy(StockPolicy::Untracked));
    println!("backorder variants: {}", with_policy(StockPolicy::Backorder));
    println!("generated SKUs: {}", variants().filter(|variant| variant.sku_generated).count());
    println!("price sum: {}", variants().filter_map(|v| v.price).map(|price| price.decimal()).sum::<Decimal>());
    println!("stock sum: {}", variants().filter_map(|variant| variant.stock).map(u64::from).sum::<u64>());
    println!("unused columns: {}", catalogue.unused_columns.join("; "));

    let mut by_code = BTreeMap::new();
    for issue in &catalogue.issues {
        by_code.entry(issue.code.as_str()).or_insert((0, issue)).0 += 1;
    }
    for (code, (count, first)) in by_code {
        println!("{count} x {code}, first on line {} ({:?}): {}", first.line, first.severity, first.message);
    }
}

fn print_products(catalogue: &Catalogue) {
    for product in &catalogue.products {
        println!("{:?}", Product { line: 0, variants: Vec::new(), ..product.clone() });
        product.variants.iter().for_each(|variant| println!("  {:?}", Variant { line: 0, ..variant.clone() }));
    }
}

fn print_records(file: &RecordFile) -> Vec<Issue> {
    let mut issues = file.issues.clone();
    for entry in file.entries() {
        if let Some(record) = entry.record {
            println!("{record:?}");
        }
        issues.extend(entry.issues);
    }
    for issue in issues.iter().filter(|issue| issue.severity != Severity::Refused) {
        eprintln!("Line {} ({:?}): {}", issue.line, issue.severity, issue.message);
    }
    issues
}
