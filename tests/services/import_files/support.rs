//! Short ways to read a file and to describe the result.

use catalogue_files::{Catalogue, Field, IssueCode, Product, ReadError, ReadOptions, Severity, Variant};
use chrono::NaiveDate;
use domain::Currency;

pub fn options() -> ReadOptions {
    ReadOptions::new(Currency::EUR, NaiveDate::from_ymd_opt(2026, 12, 25).expect("a date"))
}

pub fn mapping(pairs: &[(&str, &str)]) -> ReadOptions {
    ReadOptions { heading_map: pairs.iter().map(|&(from, to)| (from.into(), to.into())).collect(), ..options() }
}

pub fn fixture(name: &str) -> Vec<u8> {
    std::fs::read(format!("{}/services/import_files/fixtures/{name}", env!("CARGO_MANIFEST_DIR"))).expect("a fixture")
}

#[track_caller]
pub fn read(file: impl AsRef<[u8]>) -> Catalogue {
    read_with(file, &options())
}

#[track_caller]
pub fn read_with(file: impl AsRef<[u8]>, options: &ReadOptions) -> Catalogue {
    catalogue_files::read(file.as_ref(), options).expect("a readable file")
}

#[track_caller]
pub fn error(file: impl AsRef<[u8]>) -> ReadError {
    error_with(file, &options())
}

#[track_caller]
pub fn error_with(file: impl AsRef<[u8]>, options: &ReadOptions) -> ReadError {
    catalogue_files::read(file.as_ref(), options).expect_err("an unreadable file")
}

pub fn variants(catalogue: &Catalogue) -> Vec<&Variant> {
    catalogue.products.iter().flat_map(|product| &product.variants).collect()
}

/// One line per variant, such as `Cap [Size=S] CAP-S 10.00 (was 12.00) x3`. A generated SKU shows as `*`.
pub fn summary(catalogue: &Catalogue) -> Vec<String> {
    let line = |product: &Product, variant: &Variant| {
        let options: Vec<_> = variant.options.iter().flatten().map(|o| format!("{}={}", o.name, o.value)).collect();
        let parts = [
            product.name.clone(),
            (!options.is_empty()).then(|| format!("[{}]", options.join(", "))),
            Some(if variant.sku_generated { "*".to_owned() } else { variant.sku.clone() }),
            variant.price.map(|price| price.amount()),
            variant.compare_at_price.value().map(|price| format!("(was {})", price.amount())),
            variant.sale.value().map(|sale| format!("(sale {})", sale.price.amount())),
            variant.stock.map(|stock| format!("x{stock}")),
            (variant.draft == Some(true)).then(|| "draft".to_owned()),
        ];
        parts.into_iter().flatten().collect::<Vec<_>>().join(" ")
    };
    catalogue.products.iter().flat_map(|product| product.variants.iter().map(move |v| line(product, v))).collect()
}

pub fn issues(catalogue: &Catalogue, severity: Severity) -> Vec<(u32, IssueCode)> {
    let matching = catalogue.issues.iter().filter(|issue| issue.severity == severity);
    matching.map(|issue| (issue.line, issue.code)).collect()
}

pub fn text(value: &str) -> Field<String> {
    Field::Value(value.to_owned())
}

pub fn list(values: &[&str]) -> Option<Vec<String>> {
    Some(values.iter().map(|&value| value.to_owned()).collect())
}

/// The categories, with `/` between the levels.
pub fn categories(product: &Product) -> Vec<String> {
    product.categories.iter().flatten().map(|path| path.join("/")).collect()
}
