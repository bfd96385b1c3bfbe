//! The causes that the proof names.

use cart_client::trials::TrialPrice;
use catalogue_files::PastSale;
use domain::{Currency, Money, ShippingMethodId};
use serde_json::json;
use uuid::Uuid;

use super::model::{adds_up, compare};

fn euros(amount: i64) -> Money {
    Money::from_minor(amount * 100, Currency::EUR).unwrap()
}

/// An untaxed order that was delivered.
fn sale(goods: i64, method: &str, shipping: i64) -> PastSale {
    let line =
        json!({"source_ids": [null, null], "quantity": 1, "unit_price": euros(goods), "requires_shipping": true});
    let sale = json!({"number": "#1", "placed_at": "2024-05-01T10:00:00Z", "place": {"country_code": "DE"},
        "lines": [line], "discount": euros(0), "method": method, "shipping": euros(shipping), "waives_shipping": false,
        "tax": euros(0), "tax_included": false, "total": euros(goods + shipping)});
    serde_json::from_str(&sale.to_string()).unwrap()
}

fn collected(goods: i64, method: &str) -> PastSale {
    PastSale { pickup: true, ..sale(goods, method, 0) }
}

/// A method's name and price, and the subtotal from which it is offered. It is a pickup if its name says so.
type Method = (&'static str, i64, i64);

fn prices(sale: &PastSale, methods: &[Method]) -> Vec<TrialPrice> {
    let goods = sale.lines[0].unit_price.minor() / 100;
    let price = |(id, &(name, shipping, _)): (u128, &Method)| TrialPrice {
        method: Some(name.to_owned()),
        method_id: Some(ShippingMethodId(Uuid::from_u128(id))),
        pickup: name == "Pickup",
        shipping: euros(shipping),
        shipping_tax: euros(0),
        tax: euros(0),
        total: euros(goods + shipping),
        rates: vec![None],
    };
    (1..).zip(methods).filter(|(_, method)| goods >= method.2).map(price).collect()
}

/// Each difference as its count, cause, state and setting.
fn differences(sales: &[PastSale], price: impl Fn(&PastSale) -> Vec<TrialPrice>) -> String {
    let proof = compare(sales, &Vec::from_iter(sales.iter().map(price)));
    assert_eq!(proof.same_count + proof.differences.iter().map(|it| it.order_count).sum::<u32>(), proof.order_count);
    let lines = proof.differences.into_iter().map(|it| {
        let parts = [Some(format!("{} {:?}", it.order_count, it.cause)), it.region_name, it.setting];
        Vec::from_iter(parts.into_iter().flatten()).join(" ")
    });
    Vec::from_iter(lines).join("; ")
}

fn with_methods(sales: &[PastSale], methods: &[Method]) -> String {
    differences(sales, |sale| prices(sale, methods))
}

#[test]
fn a_method_for_one_class_that_is_free_for_other_carts_is_a_difference() {
    let sales = [sale(900, "Freight", 49), sale(20, "Parcel", 5), sale(30, "Parcel", 5)];
    let with_freight = |for_others: &[Method]| {
        differences(&sales, |sale| match sale.method.as_deref() {
            Some("Freight") => prices(sale, &[("Parcel", 5, 0), ("Freight", 49, 0)]),
            _ => prices(sale, for_others),
        })
    };
    assert_eq!(with_freight(&[("Parcel", 5, 0)]), "");
    assert_eq!(with_freight(&[("Parcel", 5, 0), ("Freight", 0, 0)]), "2 CheaperMethod Freight");
}

#[test]
fn a_pickup_that_became_a_delivery_is_a_difference() {
    let mut sales = vec![collected(20, "Old Town"), collected(30, "Old Town")];
    assert_eq!(with_methods(&sales, &[("Pickup", 0, 0)]), "");
    assert_eq!(with_methods(&sales, &[("Shipping", 0, 0)]), "2 Pickup Shipping");
    assert_eq!(with_methods(&sales, &[("Pickup", 0, 0), ("Shipping", 0, 0)]), "2 Pickup Shipping");

    sales.extend([20, 30, 40].map(|goods| sale(goods, "Parcel", 6)));
    assert_eq!(with_methods(&sales, &[("Parcel", 6, 0), ("Pickup", 0, 0)]), "");
    assert_eq!(
        with_methods(&sales, &[("Parcel", 6, 0), ("Old Town", 0, 0)]),
        "3 CheaperMethod Old Town; 2 Pickup Old Town"
    );
    assert_eq!(with_methods(&sales, &[("Pickup", 0, 0)]), "3 NotServed Parcel");
}

#[test]
fn one_order_is_no_evidence_for_a_free_or_cheaper_method() {
    for price in [0, 2] {
        let mut sales = vec![sale(20, "Parcel", 12); 13];
        sales.push(sale(20, "STAFF40", price));
        assert_eq!(with_methods(&sales, &[("Parcel", 12, 0), ("STAFF40", price, 0)]), "13 CheaperMethod STAFF40");
    }
}

#[test]
fn express_orders_are_no_difference_but_a_lower_threshold_is() {
    let mut sales = vec![sale(20, "Parcel", 5), sale(30, "Parcel", 5), sale(25, "Express", 12)];
    sales.extend([sale(51, "Express", 12), sale(90, "Express", 12)]);
    sales.extend([55, 60, 70, 80, 90].map(|goods| sale(goods, "Free", 0)));
    let free_from = |minimum| with_methods(&sales, &[("Parcel", 5, 0), ("Express", 12, 0), ("Free", 0, minimum)]);
    assert_eq!([free_from(50), free_from(16)], ["", "4 CheaperMethod Free"]);
}

#[test]
fn orders_of_a_former_method_are_no_evidence_against_the_present_one() {
    let sales = [vec![sale(20, "Express", 9)], vec![sale(20, "Free", 0); 3], vec![sale(20, "Parcel", 5); 9]].concat();
    assert_eq!(with_methods(&sales, &[("Free", 0, 0), ("Express", 9, 0)]), "9 Shipping Parcel → Free");
}

#[test]
fn a_price_for_other_subtotals_is_no_free_choice() {
    let with = |subtotals: [i64; 3]| {
        let sales = [[20, 25, 30].map(|it| sale(it, "Letter", 2)), subtotals.map(|it| sale(it, "Parcel", 6))];
        with_methods(&sales.concat(), &[("Letter", 2, 0), ("Parcel", 6, 0)])
    };
    assert_eq!([with([40, 50, 60]), with([5, 10, 15])], ["3 CheaperMethod Letter"; 2]);
    assert_eq!(with([25, 50, 60]), "");
}

#[test]
fn a_method_for_subscriptions_is_named_whether_or_not_it_is_offered() {
    let mut sales = Vec::from_iter([21, 24, 27, 30, 33, 36].map(|goods| sale(goods, "Club", 0)));
    sales.extend([25, 35, 45].map(|goods| sale(goods, "Standard", 5)));
    sales.extend([55, 60, 70, 80].map(|goods| sale(goods, "Standard", 0)));
    let with = |more: &[Method]| {
        differences(&sales, |sale| {
            let standard = ("Standard", if sale.goods() < 50.into() { 5 } else { 0 }, 0);
            prices(sale, &[&[standard], more].concat())
        })
    };
    assert_eq!(with(&[]), "6 Shipping Club → Standard");
    assert_eq!(with(&[("Club", 0, 0)]), "3 CheaperMethod Club");
}

#[test]
fn the_old_shops_settings_are_evidence_for_a_method_that_nobody_chose() {
    let stating = |goods, lowest| PastSale { cheapest_delivery: Some(euros(lowest)), ..sale(goods, "Parcel", 5) };
    let sales = [stating(20, 5), stating(130, 0)];
    let free_from = |minimum| with_methods(&sales, &[("Parcel", 5, 0), ("Free", 0, minimum)]);
    assert_eq!([free_from(75), free_from(0)], ["", "1 CheaperMethod Free"]);
}

#[test]
fn tax_is_blamed_by_state_and_the_tax_mode_only_if_it_differs() {
    // 25 % are included in 100 for goods and 10 for shipping.
    let gross = |sale: &PastSale| {
        vec![TrialPrice { shipping_tax: euros(2), tax: euros(22), ..prices(sale, &[("Parcel", 10, 0)]).remove(0) }]
    };
    let to = |state: &str| {
        let place = json!({"country_code": "US", "region_code": state}).to_string();
        PastSale { place: serde_json::from_str(&place).unwrap(), ..sale(100, "Parcel", 10) }
    };
    assert_eq!(differences(&[to("OR"), to("Oregon"), to("MT")], gross), "2 Tax Oregon 0 %; 1 Tax Montana 0 %");
    assert_eq!(with_methods(&[to("OR"), to("MT")], &[("Parcel", 8, 0)]), "2 Shipping Parcel");
    assert_eq!(with_methods(&[to("AK")], &[("Parcel", 8, 0)]), "1 Shipping Alaska Parcel");

    let net = PastSale { tax: euros(27), total: euros(137), ..sale(100, "Parcel", 10) };
    assert!(adds_up(&net));
    assert!(!adds_up(&PastSale { total: euros(117), ..net.clone() }));
    assert_eq!(differences(&[net], gross), "1 Total");
}
