//! Tests of the pure rules: prices, their history, terms and files.

use std::sync::Arc;

use chrono::{DateTime, TimeDelta, Utc};
use domain::{CategoryId, Currency, CustomerGroupId, Market, Money, PriceListId, ProductId};
use products_client::price_lists::PriceListTerms;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};
use service::Error;
use uuid::Uuid;

use super::book::{Book, List, Selection};
use super::file::PriceFile;
use super::history::{FixedPrice, History, lowest_prior_price};
use super::resolve::{self, Facts, Resolved};
use super::terms;

const EUR: Currency = Currency::EUR;
const TRADE: CustomerGroupId = CustomerGroupId(Uuid::max());

fn day(number: i64) -> DateTime<Utc> {
    DateTime::UNIX_EPOCH + TimeDelta::days(number)
}

fn euros(amount: &str) -> Money {
    Money::parse(amount, EUR).unwrap()
}

fn terms_of(mut fields: Value) -> Result<PriceListTerms, Error> {
    fields["name"] = json!("List");
    fields.as_object_mut().unwrap().entry("currency_code").or_insert(json!("EUR"));
    terms::merge(None, &serde_json::from_value(fields).unwrap(), EUR)
}

/// A variant that costs 10 EUR, and lists since day 0.
struct Shop {
    facts: Facts,
    history: History,
    lists: Vec<List>,
}

impl Shop {
    /// The key `fixed` gives the variant a fixed price in a list.
    fn new(lists: Value) -> Shop {
        let facts =
            Facts { base: euros("10"), compare_at: None, fixed: vec![], categories: vec![], is_gift_card: false };
        let mut shop = Shop { facts, history: History::default(), lists: vec![] };
        for (nth, mut fields) in (0..).zip(lists.as_array().unwrap().clone()) {
            let id = PriceListId(Uuid::from_u128(nth));
            if let Some(Value::String(amount)) = fields.as_object_mut().unwrap().remove("fixed") {
                let price = FixedPrice { list_id: id, amount: amount.parse().unwrap(), since: day(0), until: None };
                shop.facts.fixed.push((id, price.amount.0));
                shop.history.fixed.push(price);
            }
            shop.lists.push(List { id, revision: 1, terms: terms_of(fields).unwrap(), since: day(0), until: None });
        }
        shop
    }

    fn shopper(&self, country: &str, today: i64) -> Selection {
        let (book, now) = (Arc::new(Book::new(1, self.lists.clone())), day(today));
        let market = Market { country_code: Some(country.to_owned()), currency: None };
        let currency = book.currency(&market, EUR, now);
        Selection { currency, country: market.country_code, group: None, now, book }
    }

    fn price(&self, shopper: &Selection, quantity: u32) -> Resolved {
        resolve::price(&self.facts, &shopper.running(), shopper.currency, quantity)
    }

    fn label(&self, country: &str, today: i64) -> String {
        let Resolved { price, compare_at_price } = self.price(&self.shopper(country, today), 1);
        format!("{price}{}", compare_at_price.map(|higher| format!(", was {}", higher.amount())).unwrap_or_default())
    }

    fn lowest_prior(&self, today: i64) -> Option<Money> {
        let shopper = self.shopper("DE", today);
        lowest_prior_price(&shopper, &self.facts, &self.history, self.price(&shopper, 1).price)
    }
}

#[test]
fn lowest_sale_applies_from_its_start_until_its_end() {
    let mut shop = Shop::new(json!([
        {"percent_off": "20", "starts_at": day(2), "ends_at": day(4)},
        {"fixed": "9", "starts_at": day(3), "ends_at": day(5)},
        {"fixed": "11", "ends_at": day(9)},
        {"percent_off": "50", "category_ids": [CategoryId::new()]},
    ]));
    let labels = [1, 2, 3, 4, 5].map(|today| shop.label("DE", today));
    assert_eq!(labels, ["10.00 EUR", "8.00 EUR, was 10.00", "8.00 EUR, was 10.00", "9.00 EUR, was 10.00", "10.00 EUR"]);
    shop.facts.is_gift_card = true;
    assert_eq!(shop.label("DE", 3), "10.00 EUR");
}

#[test]
fn most_specific_list_sets_the_regular_price_of_a_market() {
    let shop = Shop::new(json!([
        {"currency_code": "CHF", "country_codes": ["li"], "fixed": "15"},
        {"currency_code": "CHF", "country_codes": ["CH", "LI"], "exchange_rate": "0.9372", "round_to": "0.05"},
        {"currency_code": "CHF", "percent_off": "20", "starts_at": day(2)},
        {"currency_code": "GBP", "country_codes": ["GB"]},
        {"currency_code": "JPY", "country_codes": ["JP"], "exchange_rate": "161.25"},
        {"country_codes": ["AT"], "fixed": "12"},
    ]));
    let labels = ["CH", "LI", "GB", "JP", "AT", "DE"].map(|country| shop.label(country, 1));
    assert_eq!(labels, ["9.35 CHF", "15.00 CHF", "10.00 EUR", "1613 JPY", "12.00 EUR", "10.00 EUR"]);
    assert_eq!([shop.label("LI", 2), shop.label("DE", 2)], ["12.00 CHF, was 15.00", "10.00 EUR"]);
}

#[test]
fn fixed_sale_prices_reach_every_currency_that_has_none_of_its_own() {
    let mut shop = Shop::new(json!([
        {"currency_code": "CHF", "country_codes": ["CH"], "fixed": "12", "invoice_rate": "0.94"},
        {"currency_code": "SEK", "country_codes": ["SE"], "exchange_rate": "11"},
        {"currency_code": "GBP", "country_codes": ["GB"], "exchange_rate": "0.9"},
        {"currency_code": "GBP", "fixed": "7", "ends_at": day(2)},
        {"fixed": "5", "ends_at": day(2)},
    ]));
    let labels = ["DE", "CH", "SE", "GB"].map(|country| shop.label(country, 1));
    assert_eq!(labels, ["5.00 EUR, was 10.00", "6.00 CHF, was 12.00", "55.00 SEK, was 110.00", "7.00 GBP, was 9.00"]);
    assert_eq!(shop.shopper("CH", 1).exchange_rate(EUR), "0.94".parse().ok());
    shop.lists[4].terms.all_currencies = false;
    assert_eq!(shop.label("SE", 1), "110.00 SEK");
}

#[test]
fn a_currency_that_some_shopper_gets_without_a_rate_is_reported() {
    let shop = Shop::new(json!([
        {"currency_code": "CHF", "country_codes": ["CH"], "invoice_rate": "0.94"},
        {"currency_code": "CHF", "country_codes": ["LI"]},
        {"currency_code": "SEK", "exchange_rate": "11"},
        {"currency_code": "SEK", "country_codes": ["SE"]},
        {"currency_code": "GBP", "starts_at": day(9), "invoice_rate": "0.9"},
        {"currency_code": "USD", "starts_at": day(9)},
        {"currency_code": "JPY", "ends_at": day(2)},
        {"fixed": "5"},
    ]));
    let book = Arc::new(Book::new(1, shop.lists));
    assert_eq!(Vec::from_iter(book.without_invoice_rate(EUR, day(3))), ["CHF", "USD"]);
    assert!(book.without_invoice_rate("DKK".parse().unwrap(), day(3)).contains("SEK"), "a rate from a former currency");
}

#[test]
fn rounding_keeps_the_advertised_saving_and_adds_little_to_it() {
    for (base, list, expected) in [
        ("3", json!({"percent_off": "20", "price_ending": "0.90"}), "2.40 EUR"),
        ("10", json!({"percent_off": "17", "price_ending": "0.99"}), "7.99 EUR"),
        ("30", json!({"percent_off": "1", "price_ending": "0.90"}), "29.70 EUR"),
        ("10", json!({"percent_off": "99", "price_ending": "0.99"}), "0.10 EUR"),
        ("10", json!({"percent_off": "99", "round_to": "1"}), "0.10 EUR"),
        ("1", json!({"percent_off": "1", "round_to": "0.05"}), "0.95 EUR"),
    ] {
        let mut shop = Shop::new(json!([list]));
        shop.facts.base = euros(base);
        assert_eq!(shop.label("DE", 1), expected);
    }
}

#[test]
fn a_currencys_rounding_applies_to_sale_group_and_tier_prices() {
    for offer in [
        json!({"percent_off": "20", "all_currencies": true, "ends_at": day(2)}),
        json!({"percent_off": "20", "currency_code": "CHF", "customer_group_id": TRADE}),
        json!({"fixed": "399.20", "min_quantity": 2}),
    ] {
        let francs =
            json!({"currency_code": "CHF", "country_codes": ["CH"], "exchange_rate": "0.93998", "round_to": "0.05"});
        let mut shop = Shop::new(json!([francs, offer]));
        shop.facts.base = euros("499");
        let member = Selection { group: Some(TRADE), ..shop.shopper("CH", 1) };
        assert_eq!(shop.price(&member, 2).price.to_string(), "375.20 CHF", "{offer}");
    }
}

#[test]
fn an_ending_does_not_hide_a_compare_at_price() {
    let dollars =
        json!({"currency_code": "USD", "country_codes": ["US"], "exchange_rate": "1", "price_ending": "0.90"});
    let mut shop = Shop::new(json!([dollars]));
    (shop.facts.base, shop.facts.compare_at) = (euros("2.70"), Some(3.into()));
    assert_eq!(shop.label("US", 1), "2.61 USD, was 2.90");
}

#[test]
fn variant_created_during_a_sale_has_no_prior_price() {
    let mut shop = Shop::new(json!([{"percent_off": "20", "starts_at": day(2)}]));
    assert_eq!(shop.lowest_prior(90), Some(euros("10")));
    shop.history.created_at = day(3);
    assert_eq!(shop.lowest_prior(90), None);
}

#[test]
fn invalid_terms_name_their_field() {
    for (field, fields) in [
        ("country_codes", json!({"country_codes": ["Swiss"]})),
        ("ends_at", json!({"starts_at": day(2), "ends_at": day(2)})),
        ("percent_off", json!({"percent_off": "100"})),
        ("percent_off", json!({"currency_code": "CHF", "percent_off": "5", "exchange_rate": "1"})),
        ("category_ids", json!({"category_ids": [CategoryId::new()]})),
        ("all_currencies", json!({"all_currencies": true})),
        ("exchange_rate", json!({"exchange_rate": "1.1"})),
        ("exchange_rate", json!({"currency_code": "CHF", "exchange_rate": "0"})),
        ("round_to", json!({"round_to": "1"})),
        ("round_to", json!({"percent_off": "5", "round_to": "0"})),
        ("round_to", json!({"percent_off": "5", "round_to": "0.001"})),
        ("price_ending", json!({"percent_off": "5", "price_ending": "9"})),
    ] {
        assert_eq!(terms_of(fields).unwrap_err().fields[0].field, field);
    }
}

#[test]
fn doubtful_rows_of_a_file_are_refused_by_line() {
    let read = |rows: &str| {
        let file = PriceFile::read(format!("SKU,Currency,Price\nA,EUR,\"1.299,50 €\"\n{rows}").as_bytes())?;
        file.changes(&[Some(ProductId::new()), Some(ProductId::new())], EUR)
    };
    assert_eq!(read("").unwrap()[0].amount, "1299.5".parse().ok());
    for row in ["B,,12,50", "B", "B,CHF,1", "B,,1 CHF", "B,,1.299", "B,,-1", "B,,0.001", "B,,free", ",,1"] {
        assert!(read(row).unwrap_err().fields[0].message.starts_with("line 3: "), "{row}");
    }
}

fn any_list() -> impl Strategy<Value = Value> {
    use proptest::option::{of, weighted};
    let conditions = (of(1..90_i64), 1..20_i64, weighted(0.3, 2..6_u32), weighted(0.3, Just(TRADE)));
    (conditions, of(1..60_u32), of(1..15_u32)).prop_map(|((start, days, quantity, group), percent, fixed)| {
        json!({
            "starts_at": start.map(day), "ends_at": start.map(|start| day(start + days)),
            "min_quantity": quantity, "customer_group_id": group,
            "percent_off": percent.map(|it| it.to_string()), "fixed": fixed.map(|it| it.to_string()),
        })
    })
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(45), failure_persistence: None, ..Default::default() })]

    #[test]
    fn tiers_match_prices_and_group_lists_reach_only_members(
        lists in prop::collection::vec(any_list(), 0..8),
        today in 0..100_i64,
        quantity in 1..7_u32,
    ) {
        let mut shop = Shop::new(lists.into());
        let member = Selection { group: Some(TRADE), ..shop.shopper("DE", today) };
        let tiers = resolve::tiers(&shop.facts, &member.running(), EUR);
        let tier = tiers.iter().rfind(|tier| tier.min_quantity <= quantity);
        let advertised = tier.map_or(shop.price(&member, 1).price, |tier| tier.price);
        prop_assert_eq!(shop.price(&member, quantity).price, advertised);

        let public = shop.price(&shop.shopper("DE", today), quantity);
        prop_assert!(advertised.minor() <= public.price.minor());
        shop.lists.retain(|list| list.terms.customer_group_id.is_none());
        prop_assert_eq!(shop.price(&shop.shopper("DE", today), quantity), public);
    }

    #[test]
    fn lowest_prior_price_matches_a_daily_record(
        lists in prop::collection::vec(any_list(), 1..6),
        (raised_on, deleted_on, today) in (1..100_i64, 1..100_i64, 40..100_i64),
    ) {
        let (mut shop, mut record) = (Shop::new(lists.into()), Vec::new());
        for date in 0..=today {
            if date == raised_on {
                shop.history.base.push((std::mem::replace(&mut shop.facts.base, euros("13")), day(date)));
            }
            if date == deleted_on {
                shop.lists[0].until = Some(day(date));
            }
            record.insert(0, shop.price(&shop.shopper("DE", date), 1).price.minor());
        }
        let expected = record.iter().skip_while(|price| **price == record[0]).take(30).min().copied();
        prop_assert_eq!(shop.lowest_prior(today).map(Money::minor), expected);
    }
}
