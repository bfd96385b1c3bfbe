//! Number formats.

use catalogue_files::Severity::{Notice, Refused};
use catalogue_files::{IssueCode, ReadOptions};
use catalogue_values::number::DecimalSeparator;

use crate::import_files::support::*;

fn file(prices: &[&str]) -> String {
    let rows = prices.iter().enumerate().map(|(index, price)| format!("{index}\tMug\t{price}\n"));
    format!("sku\tname\tprice\n{}", rows.collect::<String>())
}

fn amounts(prices: &[&str], options: &ReadOptions) -> Vec<String> {
    variants(&read_with(file(prices), options)).iter().map(|variant| variant.price.expect("a price").amount()).collect()
}

#[test]
fn common_formats_are_read() {
    for price in [
        "1299.5",
        "1299,50",
        "1,299.50",
        "1.299,50 €",
        "€1,299.50",
        "EUR 1 299,5",
        "1\u{a0}299,50",
        "1'299.50",
        "1.2995E+3",
        "１２９９.５０",
        "1299.5000000000002",
    ] {
        assert_eq!(amounts(&[price], &options()), ["1299.50"], "{price}");
    }
    assert_eq!(amounts(&["12,-", ".5", "0,350", "1,23,456.00"], &options()), ["12.00", "0.50", "0.35", "123456.00"]);
    assert_eq!(
        summary(&read(fixture("formatted-numbers.csv"))),
        ["Shed A-1 1299.00 x2", "Mug A-2 12.50 x4", "Hose A-3 24.00 x15", "Peg A-4 0.35 x1"]
    );
}

#[test]
fn anything_else_refuses_the_row() {
    let too_long = "9".repeat(40);
    for price in
        ["free", "-5", "5-6", "1.2.3", "12 50", "ca. 5", "$5", "5 USD", "0.125", "100000000.01", "1e99", &too_long]
    {
        assert_eq!(issues(&read(file(&[price])), Refused), [(2, IssueCode::InvalidValue)], "{price}");
    }
}

#[test]
fn raised_and_circled_digits_are_not_read_as_plain_ones() {
    for price in ["12⁹⁹", "12.50¹", "①", "1₂", "1ᵉ2"] {
        assert_eq!(issues(&read(file(&[price])), Refused), [(2, IssueCode::InvalidValue)], "{price}");
    }
}

#[test]
fn the_column_or_an_option_decides_an_ambiguous_number() {
    assert_eq!(amounts(&["1.250", "4,50"], &options())[0], "1250.00");
    assert_eq!(amounts(&["1.250", "4.50"], &options())[0], "1.25");
    let comma = ReadOptions { decimal_separator: Some(DecimalSeparator::Comma), ..options() };
    assert_eq!(amounts(&["1.250"], &comma), ["1250.00"]);
    let dinar = ReadOptions { currency: "KWD".parse().unwrap(), ..options() };
    assert_eq!(amounts(&["1.250"], &dinar), ["1.250"]);
    assert_eq!(summary(&read("sku;name;price;stock\nA;Mug;4,50;2.500\n")), ["Mug A 4.50 x2500"]);

    assert_eq!(summary(&read("sku;stock\nA;2,500\n")), ["A x2500"]);
    assert_eq!(issues(&read("sku;stock\nA;2,000\n"), Refused), [(2, IssueCode::AmbiguousNumber)]);

    for prices in [&["1.250", "5"][..], &["1.250", "4.50", "4,50"]] {
        let catalogue = read(file(prices));
        assert_eq!(issues(&catalogue, Refused), [(2, IssueCode::AmbiguousNumber)]);
        assert!(catalogue.issues.iter().any(|issue| issue.message.contains("\"1.250\"")));
    }
}

#[test]
fn other_shops_prices_are_rounded_with_a_notice() {
    let catalogue = read("Type,SKU,Name,Regular price\nsimple,A,Mug,8.403361\n");
    assert_eq!(summary(&catalogue), ["Mug A 8.40"]);
    assert_eq!(issues(&catalogue, Notice), [(1, IssueCode::NoStockColumn), (2, IssueCode::PriceRounded)]);
}
