use cart_client::shipping::ShippingTerms;
use catalogue_files::{Contents, ReadOptions};
use chrono::{NaiveDate, TimeDelta};
use domain::Money;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::*;
use crate::settings::model::plain_method;
use crate::settings::tax_rates::label;
use crate::settings::zones::{give_names, shown};

/// An order in cents. A place is `GB` or `CA-BC`. Each tax has its rate in thousandths of a percent.
#[derive(Debug, Clone)]
struct Order {
    place: &'static str,
    lines: Vec<i64>,
    method: &'static str,
    shipping: i64,
    has_address: bool,
    taxes: Vec<(&'static str, i64)>,
    taxes_shipping: bool,
    tax_included: bool,
    states_taxes: bool,
    source: &'static str,
    postal_code: &'static str,
    code: &'static str,
    currency: &'static str,
}

fn order(place: &'static str, goods: i64, method: &'static str, shipping: i64) -> Order {
    let (lines, taxes) = (vec![goods], Vec::new());
    let (has_address, taxes_shipping, tax_included, states_taxes) = (true, true, false, true);
    let (source, postal_code, code, currency) = ("web", "", "", "EUR");
    Order {
        place,
        lines,
        method,
        shipping,
        has_address,
        taxes,
        taxes_shipping,
        tax_included,
        states_taxes,
        source,
        postal_code,
        code,
        currency,
    }
}

/// Orders of 11.00, 15.00 and so on.
fn several(count: i64, place: &'static str, method: &'static str, shipping: i64) -> Vec<Order> {
    (0..count).map(|at| order(place, 1100 + 400 * at, method, shipping)).collect()
}

/// Orders of `lowest`, 3.00 more and so on.
fn from(lowest: i64, count: i64, place: &'static str, method: &'static str, shipping: i64) -> Vec<Order> {
    (0..count).map(|at| order(place, lowest + 300 * at, method, shipping)).collect()
}

fn taxed(place: &'static str, taxes: &[(&'static str, i64)]) -> Order {
    Order { lines: vec![1010, 1210, 3010], taxes: taxes.to_vec(), ..order(place, 0, "Standard", 990) }
}

fn with(orders: Vec<Order>, change: impl Fn(&mut Order)) -> Vec<Order> {
    orders
        .into_iter()
        .map(|mut order| {
            change(&mut order);
            order
        })
        .collect()
}

/// Standard costs 5.00, and is free from 50.00.
fn standard() -> Vec<Order> {
    [several(10, "US", "Standard", 500), from(5200, 6, "US", "Standard", 0)].concat()
}

fn pickup(place: &'static str) -> Order {
    Order { has_address: false, ..order(place, 2000, "Old Town shop", 0) }
}

impl Order {
    /// Its rows in Shopify's export, which rounds each tax for each line.
    fn rows(&self, number: usize, placed_at: impl std::fmt::Display) -> String {
        let amount = |cents: i64| Decimal::new(cents, 2);
        let included: i64 = self.taxes.iter().map(|(_, rate)| rate).filter(|_| self.tax_included).sum();
        let bases = Vec::from_iter(self.lines.iter().copied().chain(self.taxes_shipping.then_some(self.shipping)));
        let tax_at = |rate: i64| bases.iter().map(|base| (2 * base * rate / (100_000 + included) + 1) / 2).sum::<i64>();
        let tax: i64 = self.taxes.iter().map(|(_, rate)| tax_at(*rate)).sum();
        let total = self.lines.iter().sum::<i64>() + self.shipping + if self.tax_included { 0 } else { tax };
        let [first, second] = [0, 1].map(|at| match self.taxes.get(at).filter(|_| self.states_taxes) {
            Some(&(name, rate)) => format!("{name} {}%,{}", Decimal::new(rate, 3).normalize(), amount(tax_at(rate))),
            None => ",".to_owned(),
        });
        let (country, region) = self.place.split_once('-').unwrap_or((self.place, ""));
        let billing = format!("{country},{region}");
        let (address, method) = (if self.has_address { billing.as_str() } else { "," }, self.method);
        let [shipping, tax, total] = [self.shipping, tax, total].map(amount);
        let cells = format!("paid,{shipping},{tax},{total},{method},{billing},{address},{first},{second}");
        let cells = [&cells, self.source, self.postal_code, self.code, self.currency].join(",");
        let row = |(at, price): (usize, &i64)| {
            let cells = if at == 0 { cells.clone() } else { ",".repeat(16) };
            format!("#{number},{placed_at},1,Item {at},{},{cells}\n", amount(*price))
        };
        self.lines.iter().enumerate().map(row).collect()
    }
}

/// Reads the orders from an export. They come oldest first, this many hours apart.
fn sales(hours: i64, orders: &[Order]) -> Vec<PastSale> {
    let mut file =
        "Name,Created at,Lineitem quantity,Lineitem name,Lineitem price,Financial Status,Shipping,Taxes,Total,\
        Shipping Method,Billing Country,Billing Province,Shipping Country,Shipping Province,\
        Tax 1 Name,Tax 1 Value,Tax 2 Name,Tax 2 Value,Source,Shipping Zip,Discount Code,Currency\n"
            .to_owned();
    let start = NaiveDate::from_ymd_opt(2024, 1, 1).unwrap();
    for (at, order) in orders.iter().enumerate().rev() {
        file += &order.rows(at, start.and_hms_opt(12, 0, 0).unwrap() + TimeDelta::hours(hours * at as i64));
    }
    let Ok(Contents::Records(file)) = catalogue_files::open(file.into_bytes(), &ReadOptions::new(Currency::EUR, start))
    else {
        panic!("not a file of orders")
    };
    file.entries().map(|entry| entry.sale.unwrap_or_else(|| panic!("{:?}", entry.issues))).collect()
}

fn proposed_at(hours: i64, home: &str, orders: &[Order]) -> Settings {
    propose(sales(hours, orders), &[], &Seller { country_code: Some(home.to_owned()), ..Seller::default() })
}

fn proposed(home: &str, orders: &[Order]) -> Settings {
    proposed_at(1, home, orders)
}

/// The zones as the preview shows them, without the currency and the usual tax mode.
fn zones(settings: &Settings) -> Vec<String> {
    let text = |zone| shown(zone).replace(" EUR", "").replace(". Tax is added", "");
    settings.tariff.as_ref().unwrap().zones.iter().map(text).collect()
}

fn rates(settings: &Settings) -> Vec<String> {
    let text = |rate: &cart_client::taxes::SetTaxRate| {
        let place = Vec::from_iter(rate.country_code.iter().chain(&rate.region_code).cloned()).join("-");
        let (priority, name) = (rate.priority.unwrap(), rate.name.as_deref().unwrap_or("?"));
        let scope = if rate.taxes_shipping == Some(false) { " on goods" } else { "" };
        format!("{place} {priority} {name} {}{scope}", rate.percent)
    };
    settings.tariff.as_ref().unwrap().rates.iter().map(|rule| text(&rule.rate)).collect()
}

#[track_caller]
fn assert_says(settings: &Settings, expected: &str) {
    let labelled = settings.left_out.iter().map(|(label, text)| (label, text)).chain(&settings.evidence);
    let all = Vec::from_iter(labelled.map(|(label, text)| format!("{label}: {text}")).chain(settings.notices.clone()));
    assert!(all.iter().any(|text| text.contains(expected)), "{expected} is not in {all:#?}");
}

#[test]
fn a_few_free_orders_are_no_threshold() {
    for free in [&[1600][..], &[9000], &[1600, 2000, 3000], &[1200, 1600, 2000, 9000, 9100]] {
        let mut orders = several(10, "GB", "Standard", 400);
        orders.extend(free.iter().map(|&goods| order("GB", goods, "Standard", 0)));
        let settings = proposed("GB", &orders);
        assert_eq!(zones(&settings), ["GB: Standard 4.00"]);
        let count = share(free.len(), orders.len());
        assert_says(&settings, &format!("Free shipping with Standard to United Kingdom: {count} paid nothing"));
        assert_says(&settings, &format!("Standard: these terms explain {}", share(10, orders.len())));
    }
}

#[test]
fn a_threshold_stays_near_the_orders_that_show_it() {
    let with = |free: [i64; 3]| {
        let free = free.map(|goods| order("GB", goods, "Standard", 0));
        zones(&proposed("GB", &[several(10, "GB", "Standard", 400), free.to_vec()].concat()))
    };
    assert_eq!(with([1600, 5200, 7000]), ["GB: Standard 4.00, free over 50.00"]);
    assert_eq!(with([18_000, 19_000, 25_000]), ["GB: Standard 4.00, free over 175.00"]);
}

#[test]
fn a_threshold_of_one_country_is_not_given_to_another() {
    let free = |place, goods| order(place, goods, "Standard", 0);
    let mut orders = [several(10, "DE", "Standard", 490), several(2, "AT", "Standard", 490)].concat();
    orders.extend([free("DE", 5200), free("DE", 8000), order("BE", 2000, "Standard", 490), free("BE", 9000)]);
    orders.push(free("FR", 9000));
    let settings = proposed("DE", &orders);
    assert_eq!(zones(&settings), ["DE: Standard 4.90, free over 50.00", "AT, BE: Standard 4.90"]);
    assert_says(&settings, "Shipping to France: No order shows");
    assert_says(&settings, "Free shipping with Standard to Belgium: 1 of 2 orders paid nothing");
}

#[test]
fn orders_without_a_shipping_address_show_a_pickup_at_home() {
    let visitor = Order { taxes: vec![("VAT", 20_000)], ..pickup("FR") };
    let settings = proposed("GB", &[several(3, "GB", "Standard", 600), vec![pickup("GB"), visitor]].concat());
    assert_eq!(zones(&settings), ["GB: Standard 6.00; Old Town shop 0.00 (pickup)"]);
    assert!(rates(&settings).iter().all(|rate| !rate.starts_with("FR")));
    assert_says(&settings, "Old Town shop: these terms explain 2 of 2 orders");
    assert_says(&settings, "Enter your shop's address");

    assert_eq!(zones(&proposed("GB", &[pickup("FR"), pickup("GB")])), ["GB: Old Town shop 0.00 (pickup)"]);
}

#[test]
fn rare_and_doubtful_methods_are_listed() {
    for (count, place, method, price) in [
        (1, "GB", "No shipping fee with STAFF40", 0),
        (9, "GB", "Staff rate STAFF40", 100),
        (5, "GB", "Friends", 0),
        (2, "GB", "Letter", 100),
        (1, "GB", "Courier", 3000),
        (6, "GB", "Local Delivery", 200),
        (13, "GB", "Click & Collect", 0),
        (3, "FR", "Free with STAFF40", 0),
        (1, "FR", "Friends", 0),
        (1, "FR", "Friends", 100),
    ] {
        let orders = [several(13, "GB", "Standard", 1200), several(count, place, method, price)].concat();
        let settings = proposed("GB", &orders);
        assert_eq!(zones(&settings), ["GB: Standard 12.00"], "{method}");
        assert_says(&settings, &format!("Shipping method {method} to"));
    }
}

#[test]
fn retired_methods_and_former_prices_are_not_offered() {
    let orders =
        [several(20, "GB", "Economy", 300), several(10, "GB", "Standard", 400), several(4, "GB", "Standard", 500)];
    let settings = proposed_at(5 * 24, "GB", &orders.concat());
    assert_eq!(zones(&settings), ["GB: Standard 5.00"]);
    assert_says(&settings, "20 of 34 orders used it, for 3.00 EUR. It was last used on 2024-04-05.");
}

#[test]
fn the_price_that_most_paid_is_proposed_and_the_others_are_named() {
    let orders = [(7, 650), (2, 1100), (1, 1900)].map(|(count, price)| several(count, "GB", "Standard", price));
    let settings = proposed("GB", &orders.concat());
    assert_eq!(zones(&settings), ["GB: Standard 6.50"]);
    assert_says(
        &settings,
        "Other prices of Standard to United Kingdom: 2 orders paid 11.00 EUR, 1 order paid 19.00 EUR.",
    );
}

#[test]
fn a_carriers_prices_are_covered_for_the_usual_method_and_listed_for_others() {
    let rated = |count: i64, method, lowest: i64| (0..count).map(move |at| order("GB", 2000, method, lowest + 50 * at));
    let settings = proposed("GB", &Vec::from_iter(rated(10, "Parcel", 400).chain(rated(5, "Air", 2000))));
    assert_eq!(zones(&settings), ["GB: Parcel 7.50"]);
    assert_says(
        &settings,
        "Shipping method Air to United Kingdom: 5 of 15 orders used it, for 21.50 EUR. Its prices differ",
    );
}

#[test]
fn a_free_method_of_subscriptions_or_exchanges_is_listed() {
    // Below the threshold, above it, more than all others, and without goods.
    for (lowest, count) in [(2100, 6), (6000, 3), (2100, 30), (0, 3)] {
        let own = with(from(lowest, count, "US", "Club", 0), |it| {
            it.lines[0] = lowest + it.lines[0] % 1500 * lowest.signum()
        });
        for orders in [[standard(), own.clone()], [own.clone(), standard()]] {
            let settings = proposed("US", &orders.concat());
            assert_eq!(zones(&settings), ["US: Standard 5.00, free over 50.00"], "{count} from {lowest}");
            assert_says(&settings, &format!("Shipping method Club to United States: {count} of"));
        }
    }
    let always_free = [several(30, "US", "Ground", 0), several(3, "US", "Exchange", 0)].concat();
    assert_eq!(zones(&proposed("US", &always_free)), ["US: Ground 0.00"]);
}

#[test]
fn a_channel_with_other_terms_shows_nothing_however_many_orders_it_has() {
    for (method, price) in [("Marketplace", 0), ("Marketplace", 300), ("Standard", 0)] {
        let channel = with(vec![order("US", 2000, method, price); 90], |it| it.source = "4711");
        let settings = proposed("US", &[standard(), channel].concat());
        assert_eq!(zones(&settings), ["US: Standard 5.00, free over 50.00"], "{method}");
        assert_says(&settings, &format!("{method} to United States: 90 of 106 orders"));
    }
    let app = with(standard(), |it| it.source = "4711");
    let settings = proposed("US", &[several(3, "US", "Standard", 500), app].concat());
    assert_eq!(zones(&settings), ["US: Standard 5.00, free over 50.00"]);
}

#[test]
fn codes_and_other_currencies_show_no_terms() {
    let with_code = with(several(60, "US", "Standard", 0), |it| it.code = "SHIPFREE");
    let in_pounds = with(several(5, "US", "Standard", 300), |it| it.currency = "GBP");
    let settings = proposed("US", &[standard(), with_code, in_pounds].concat());
    assert_eq!(zones(&settings), ["US: Standard 5.00, free over 50.00"]);
    assert_says(&settings, "Shipping in GBP: 5 orders used this currency");
}

#[test]
fn a_method_for_one_area_is_listed_or_a_pickup() {
    let to = |postal_code, orders| with(orders, |it| it.postal_code = postal_code);
    let far = ["20095", "50667", "80331"].map(|code| to(code, several(3, "DE", "Standard", 500))).concat();
    let orders = [to("10115", several(30, "DE", "Berlin", 0)), far.clone()].concat();
    let settings = proposed("DE", &orders);
    assert_eq!(zones(&settings), ["DE: Standard 5.00"]);
    assert_says(&settings, "30 of 39 orders used it, for 0.00 EUR. It went to other places");

    // Nobody pays for a delivery that their neighbours get for free.
    let near = [several(6, "DE", "Berlin", 0), several(4, "DE", "Standard", 500)].concat();
    assert_eq!(zones(&proposed("DE", &[to("10115", near), far].concat())), ["DE: Standard 5.00; Berlin 0.00 (pickup)"]);
}

#[test]
fn a_paid_service_beside_a_free_one_is_no_minimum_whatever_its_name() {
    for subtotals in [[5000, 6000, 7000], [3000, 5000, 6000], [20_000, 21_000, 22_000]] {
        let ground = Vec::from_iter((0..12).map(|at| order("US", 4500 + 1000 * at, "Ground", 0)));
        let air = subtotals.map(|goods| order("US", goods, "Blue", 2400)).to_vec();
        for orders in [[ground.clone(), air.clone()], [air.clone(), ground.clone()]] {
            assert_eq!(zones(&proposed("US", &orders.concat())), ["US: Ground 0.00; Blue 24.00"], "{subtotals:?}");
        }
    }
}

#[test]
fn shipping_is_free_for_all_only_if_small_orders_had_it() {
    let orders = [several(10, "GB", "Free", 0), several(4, "GB", "Express", 900)].concat();
    let large = [20_000, 21_000, 30_000].map(|goods| order("US", goods, "Free", 0));
    let settings = proposed("GB", &[orders, large.to_vec()].concat());
    assert_eq!(zones(&settings), ["GB: Free 0.00; Express 9.00", "US: Free 0.00 from 200.00"]);
}

#[test]
fn a_free_method_keeps_its_minimum_although_few_orders_were_below_it() {
    let orders = [several(10, "DE", "Standard", 490), from(5000, 45, "DE", "Free", 0), from(5500, 3, "AT", "Free", 0)];
    let settings = proposed("DE", &orders.concat());
    assert_eq!(zones(&settings), ["DE: Standard 4.90; Free 0.00 from 50.00", "AT: Free 0.00 from 50.00"]);
    assert_says(&settings, "Shipping to Austria below 50.00 EUR");

    let orders = [from(5000, 48, "DE", "Free", 0), from(2000, 2, "DE", "Standard", 495)];
    assert_eq!(zones(&proposed("DE", &orders.concat())), ["DE: Standard 4.95; Free 0.00 from 50.00"]);
}

#[test]
fn a_shared_zone_does_not_undercut_a_countrys_own_terms() {
    let with = |orders: &[Vec<Order>]| zones(&proposed("DE", &orders.concat()));
    let standard = |count, place, price| several(count, place, "Standard", price);
    let orders = [standard(40, "DE", 490), standard(20, "AT", 490), standard(3, "AT", 900)];
    assert_eq!(with(&orders), ["DE: Standard 4.90", "AT: Standard 9.00"]);

    let free = |lowest, count, place| from(lowest, count, place, "Standard", 0);
    let orders = [standard(10, "DE", 490), free(5000, 20, "DE"), standard(3, "AT", 490), free(10_000, 3, "AT")];
    assert_eq!(with(&orders), ["DE: Standard 4.90, free over 50.00", "AT: Standard 4.90, free over 100.00"]);
}

#[test]
fn the_usual_method_keeps_to_its_subtotals_if_all_others_paid_more() {
    for (lowest, expected) in [
        (6000, "GB: Large Letter 2.00; Parcel 6.00"),
        (20_000, "GB: Parcel 6.00; Large Letter 2.00 up to 187.00"),
        (1000, "GB: Parcel 6.00; Large Letter 2.00 from 100.00"),
    ] {
        let orders = [from(10_000, 30, "GB", "Large Letter", 200), from(lowest, 20, "GB", "Parcel", 600)];
        let settings = proposed("GB", &orders.concat());
        assert_eq!(zones(&settings), [expected]);
        if lowest == 6000 {
            assert_says(
                &settings,
                "20 orders paid more than the cheapest method would cost, such as 6.00 EUR for Parcel",
            );
        }
    }
}

#[test]
fn a_threshold_ends_when_large_orders_pay_in_a_row() {
    let standard = |lowest, count, price| from(lowest, count, "DE", "Standard", price);
    let orders = [standard(1000, 10, 490), standard(5000, 20, 0), standard(5500, 4, 490)].concat();
    let settings = proposed("DE", &orders);
    assert_eq!(zones(&settings), ["DE: Standard 4.90"]);
    assert_says(&settings, "Free shipping with Standard to Germany: 20 of 34 orders paid nothing");
    let raised = proposed("DE", &[orders, standard(10_000, 2, 0)].concat());
    assert_eq!(zones(&raised), ["DE: Standard 4.90, free over 100.00"]);
}

#[test]
fn higher_prices_are_listed() {
    for (runs, expected) in [
        ([(10, 1500), (40, 400)], "10 orders paid 15.00"),
        ([(30, 400), (2, 500)], "2 orders paid 5.00"),
        ([(30, 400), (1, 500)], "1 order paid 5.00"),
    ] {
        let orders = runs.map(|(count, price)| several(count, "GB", "Standard", price));
        assert_says(&proposed("GB", &orders.concat()), expected);
    }
}

#[test]
fn a_citys_tax_does_not_name_that_of_its_state() {
    let state = ("Texas State Tax", 6250);
    let mut orders = Vec::from_iter(["Austin", "Dallas", "Waco"].map(|city| taxed("US-TX", &[state, (city, 2000)])));
    for _ in 0..3 {
        let settings = proposed("US", &orders);
        assert_eq!(rates(&settings), ["US-TX 1 Texas State Tax 6.25", "US-TX 2 Local tax 2"]);
        assert_says(&settings, "Texas: local rates vary, and 8.25 %");
        orders.push(taxed("US-TX", &[state]));
    }
}

#[test]
fn a_towns_tax_is_local_however_many_orders_paid_it() {
    let to = |town, rate| taxed("US-WA", &[("Washington State Tax", 6500), (town, rate)]);
    let (elm, others) =
        (to("Elm City Tax", 3000), [to("Oak City Tax", 2000), to("Ash County Tax", 2500), to("Yew", 7000)]);
    for orders in [vec![elm.clone()], vec![elm.clone(); 5], [&[elm.clone(), elm][..], &others].concat()] {
        assert_eq!(rates(&proposed("US", &orders)), ["US-WA 1 Washington State Tax 6.5", "US-WA 2 Local tax 3"]);
    }
    let only_local = proposed("US", &[taxed("US-WA", &[("Elm City Tax", 1000)])]);
    assert_eq!(rates(&only_local), [""; 0]);
    assert_says(&only_local, "Tax of 1 % in Washington: 1 of 1 order paid it");
}

#[test]
fn a_small_tax_follows_the_others_on_shipping() {
    let to = |rate, shipping| Order {
        shipping,
        taxes_shipping: false,
        ..taxed("US-CA", &[("State Tax", 6000), ("County Tax", rate)])
    };
    for orders in [vec![to(250, 700); 3], vec![to(250, 0), to(250, 0), to(1000, 700)]] {
        assert_eq!(
            rates(&proposed("US", &orders)),
            ["US-CA 1 State Tax 6 on goods", "US-CA 2 Local tax 0.25 on goods"]
        );
    }
    assert_says(&proposed("US", &[to(250, 0)]), "No order shows whether shipping is taxed");
}

#[test]
fn free_orders_that_may_be_pickups_show_no_free_method() {
    let sales = sales(1, &several(3, "GB", "Old Town shop", 0));
    let unsure = Vec::from_iter(sales.iter().map(|sale| sale.number.clone()));
    let settings = propose(sales, &unsure, &Seller::default());
    assert_eq!(zones(&settings), ["GB: No delivery"]);
    assert_says(&settings, "Import your orders again: 3 orders");
}

#[test]
fn an_order_without_shipping_opens_no_zone() {
    let settings = proposed("GB", &[several(3, "GB", "Standard", 600), several(3, "US", "", 0)].concat());
    assert_eq!(zones(&settings), ["GB: Standard 6.00"]);
}

#[test]
fn a_shop_whose_orders_show_no_method_delivers_nothing() {
    for place in ["GB", "FR"] {
        let settings = proposed("GB", &[order(place, 2000, "Friends", 0)]);
        assert_eq!(zones(&settings), ["GB: No delivery"]);
        assert_says(&settings, "Zone United Kingdom: No order shows what delivery there costs");
    }
}

#[test]
fn many_countries_with_equal_terms_are_one_zone() {
    let countries = ["AT", "BE", "DE", "DK", "ES", "FR", "IE", "IT", "LT", "LU", "NL", "PL", "PT", "RO"];
    let settings = proposed("DE", &countries.map(|country| taxed(country, &[("VAT", 20_000)])));
    assert_eq!(zones(&settings), [format!("{}: Standard 9.90", countries.join(", "))]);
    assert_eq!(rates(&settings), countries.map(|country| format!("{country} 1 VAT 20")));
    assert_says(&settings, "Zone Austria and 13 more: Standard: these terms explain 14 of 14 orders");

    let zone = &settings.tariff.unwrap().zones[0];
    let names = [format!("{} and more", "a".repeat(89)), " Two\tlines ".to_owned(), "Two lines".to_owned()];
    let mut zones = names.map(|name| Zone { name, ..zone.clone() });
    give_names(&mut zones);
    assert_eq!(zones.map(|zone| zone.name), ["a".repeat(89).as_str(), "Two lines", "Two lines 2"]);
}

#[test]
fn rounding_does_not_change_a_rate() {
    let manitoba = taxed("CA-MB", &[("GST", 5000)]);
    assert!(manitoba.rows(1, "").contains("GST 5%,3.13"));
    let settings = proposed("CA", std::slice::from_ref(&manitoba));
    assert_eq!(rates(&settings), ["CA 1 GST 5", "CA-MB 1 GST 5"]);
    assert_says(&settings, "Canada MB (standard): The file states this tax for 1 of 1 order");

    let settings = proposed("CA", &[Order { states_taxes: false, ..manitoba }]);
    assert_eq!(rates(&settings), ["CA 1 GST 5", "CA-MB 1 ? 5"]);
    assert_says(&settings, "The file states no rate");
}

#[test]
fn canadas_federal_tax_applies_in_every_province() {
    let ontario = taxed("CA-ON", &[("HST", 13_000)]);
    let settings = proposed("CA", &[taxed("CA-BC", &[("BC PST", 7000), ("GST", 5000)]), ontario.clone()]);
    assert_eq!(rates(&settings), ["CA 1 GST 5", "CA-BC 1 GST 5", "CA-BC 2 BC PST 7", "CA-ON 1 HST 13"]);
    assert_says(&settings, "Nova Scotia");
    assert_eq!(rates(&proposed("CA", &[ontario])), ["CA 1 GST 5", "CA-ON 1 HST 13"]);
    assert_eq!(rates(&proposed("US", &[taxed("CA-ON", &[])])), [""; 0]);
}

#[test]
fn a_reduced_rate_is_listed_and_a_missing_tax_is_named() {
    let (standard, reduced) = (taxed("DE", &[("VAT", 19_000)]), taxed("DE", &[("VAT", 7000)]));
    let orders = [reduced.clone(), standard.clone(), reduced.clone(), standard, reduced, taxed("CH", &[])];
    let settings = proposed("DE", &orders);
    assert_eq!(rates(&settings), ["DE 1 VAT 19"]);
    assert_says(&settings, "Tax of 7 % in Germany: 3 of 5 orders paid it");
    assert_says(&settings, "No tax rate is proposed for Switzerland (1 of 1 order paid none)");
}

#[test]
fn the_rates_of_different_products_do_not_add_up() {
    let file = "Name,Created at,Lineitem quantity,Lineitem name,Lineitem price,Financial Status,Taxes,Total,Shipping Country,\
        Tax 1 Name,Tax 2 Name\n1,2024-05-01,2,Item,100,paid,26,226,DE,Reduced 7%,VAT 19%\n";
    let options = ReadOptions::new(Currency::EUR, NaiveDate::from_ymd_opt(2024, 6, 1).unwrap());
    let Ok(Contents::Records(file)) = catalogue_files::open(file.into(), &options) else { panic!("not orders") };
    assert_eq!(rates(&propose(Vec::from_iter(file.entry(0).sale), &[], &Seller::default())), ["DE 1 VAT 19"]);
}

/// A place with its taxes, and the rates that they become.
type Taxation = (&'static str, &'static [(&'static str, i64)], &'static [&'static str]);

const PLACES: [Taxation; 6] = [
    ("CA-QC", &[("GST", 5000), ("QST", 9975)], &["CA 1 GST 5", "CA-QC 1 GST 5", "CA-QC 2 QST 9.975"]),
    ("CH", &[("MWST", 8100)], &["CH 1 MWST 8.1"]),
    ("DE", &[("MwSt", 19_000)], &["DE 1 MwSt 19"]),
    ("GB", &[("VAT", 20_000)], &["GB 1 VAT 20"]),
    ("JP", &[], &[]),
    ("US-NJ", &[("State Tax", 6625)], &["US-NJ 1 State Tax 6.625"]),
];

/// The rules of one country, and the subtotals of its orders.
#[derive(Debug, Clone)]
struct Rules {
    price: i64,
    /// The threshold, and the name of the free method.
    free: Option<(i64, &'static str)>,
    express: Option<i64>,
    taxes_shipping: bool,
    subtotals: Vec<i64>,
}

fn rules() -> impl Strategy<Value = Rules> {
    let free = (prop::sample::select(vec![5000_i64, 7500, 10_000]), prop::sample::select(vec!["Standard", "Free"]));
    let subtotals = prop::collection::vec(1000..15_000_i64, 15..30);
    (300..1000_i64, prop::option::of(free), prop::option::of(1500..3000_i64), any::<bool>(), subtotals).prop_map(
        |(price, free, express, taxes_shipping, subtotals)| Rules { price, free, express, taxes_shipping, subtotals },
    )
}

impl Rules {
    fn orders(&self, (place, taxes, _): Taxation, tax_included: bool) -> Vec<Order> {
        let order = |goods: i64, method, shipping| Order {
            lines: vec![goods / 3, goods - goods / 3],
            taxes: taxes.to_vec(),
            taxes_shipping: self.taxes_shipping,
            tax_included,
            ..order(place, goods, method, shipping)
        };
        let usual = |goods: i64| match self.free {
            Some((from, method)) if goods >= from => order(goods, method, 0),
            _ => order(goods, "Standard", self.price),
        };
        // No rule can be found without orders on both sides of its limit.
        let limit = self.free.map_or(6000, |(from, _)| from);
        let near = [-3000, -2000, -1500, -1000, -500, -100, 0, 100, 500, 900, 2000, 4000].map(|by| limit + by);
        let mut orders = Vec::from_iter(self.subtotals.iter().copied().chain(near).map(usual));
        orders
            .extend(self.express.iter().flat_map(|&price| [2000, 6000, 12_000].map(|it| order(it, "Express", price))));
        let [first, second, third] = [0, 1, 2].map(|at| self.subtotals[at]);
        orders.extend([
            order(1000 + first % 900, "Standard", 0),
            order(1000 + second % 900, "Standard", self.price / 2),
            order(limit + 5000, "Standard", self.price),
            order(second, "No shipping fee with STAFF40", 0),
            order(third, "Custom", 100),
            Order { taxes: Vec::new(), ..usual(third) },
        ]);
        orders
    }

    fn methods(&self) -> Vec<ShippingTerms> {
        let money = |cents| Money::from_minor(cents, Currency::EUR).unwrap();
        let from = |name| self.free.filter(|free| free.1 == name).map(|free| money(free.0));
        let standard =
            ShippingTerms { free_from: from("Standard"), ..plain_method(Some("Standard"), money(self.price)) };
        let express = self.express.map(|price| plain_method(Some("Express"), money(price)));
        let free =
            from("Free").map(|from| ShippingTerms { min_subtotal: Some(from), ..plain_method(Some("Free"), money(0)) });
        [standard].into_iter().chain(express).chain(free).collect()
    }
}

/// A shop's places with their rules, whether its prices include tax, and its orders in any sequence.
fn shops() -> impl Strategy<Value = (Vec<(Taxation, Rules)>, bool, Vec<Order>)> {
    let places = prop::sample::subsequence(PLACES.to_vec(), 2..=3);
    (places, prop::collection::vec(rules(), 3), any::<bool>()).prop_flat_map(|(places, rules, tax_included)| {
        let shop = Vec::from_iter(places.into_iter().zip(rules));
        let mut orders = Vec::from_iter(shop.iter().flat_map(|(place, rules)| rules.orders(*place, tax_included)));
        orders.extend([pickup("FR"), pickup("NO")]);
        (Just(shop), Just(tax_included), Just(orders).prop_shuffle())
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 40, rng_seed: RngSeed::Fixed(89), max_shrink_iters: 0, ..ProptestConfig::default() })]

    #[test]
    fn former_terms_and_a_country_of_large_orders_give_nothing_away(now in rules(), other in rules()) {
        let free = now.free.map(|(limit, name)| (limit - 2500, name));
        let former = Rules { price: now.price - 100, free, subtotals: other.subtotals, ..now.clone() };
        let mut orders = [former.orders(PLACES[2], true), now.orders(PLACES[2], true)].concat();
        orders.retain(|order| order.lines[0] > 0);
        orders.extend(now.free.iter().flat_map(|&(limit, name)| from(limit, 3, "AT", name, 0)));
        let settings = proposed("DE", &orders);
        let is_listed = settings.left_out.iter().any(|(label, _)| label == "Other prices of Standard to Germany");
        for method in settings.tariff.as_ref().unwrap().zones.iter().flat_map(|zone| &zone.methods) {
            let is_free = method.price.is_zero();
            prop_assert!(is_free || is_listed || method.price.minor() >= now.price);
            if let Some(limit) = if is_free { method.min_subtotal.or(Some(method.price)) } else { method.free_from } {
                // Within the last 10.00, too few orders paid to show the change.
                prop_assert!(now.free.is_some_and(|free| limit.minor() >= free.0 - 1000), "{:?}", zones(&settings));
            }
        }
    }

    #[test]
    fn a_shops_orders_give_its_rules_back((shop, tax_included, orders) in shops()) {
        let country = |place: &str| place[..2].parse::<Region>().unwrap();
        let home = shop[0].0.0;
        let settings = proposed(&home[..2], &orders);
        let tariff = settings.tariff.as_ref().unwrap();
        let mut expected_rates = Vec::<String>::new();
        for ((place, _, rates), rules) in &shop {
            let zone = tariff.zones.iter().find(|zone| zone.countries.contains(&country(place))).unwrap();
            let free = Money::zero(Currency::EUR);
            let pickup = (*place == home).then(|| ShippingTerms { pickup: true, ..plain_method(Some("Old Town shop"), free) });
            prop_assert_eq!(&zone.methods, &Vec::from_iter(rules.methods().into_iter().chain(pickup)), "{}", place);
            prop_assert_eq!(zone.rate.tax_included, tax_included);
            prop_assert!(settings.evidence.contains_key(&zone.label()));
            let scope = if rules.taxes_shipping { "" } else { " on goods" };
            expected_rates.extend(rates.iter().map(|rate| format!("{rate}{scope}")));
        }
        prop_assert_eq!(tariff.zones.iter().map(|zone| zone.countries.len()).sum::<usize>(), shop.len());
        prop_assert_eq!(rates(&settings), expected_rates);
        prop_assert!(tariff.rates.iter().all(|rule| settings.evidence.contains_key(&label(&rule.rate))));
    }
}
