//! Shopify's discounts.

use cart_client::imports::ImportedDiscount;
use domain::{DiscountTarget, Percent};

use super::*;

fn discounts(file: &str) -> Vec<ImportedDiscount> {
    records(file)
        .into_iter()
        .filter_map(|record| if let Record::Discount(one) = record { Some(*one) } else { None })
        .collect()
}

#[test]
fn values_limits_and_both_kinds_of_minimum_are_read() {
    let [welcome, five, ship, caps] = &discounts(&export("discounts"))[..] else { panic!("not four discounts") };
    assert_eq!((welcome.terms.code.as_deref(), welcome.terms.percent), (Some("WELCOME"), "10".parse().ok()));
    assert_eq!((welcome.used, welcome.terms.usage_limit, welcome.terms.per_customer_limit), (7, Some(100), Some(1)));
    assert_eq!([five.terms.amount, five.terms.min_subtotal].map(|money| money.unwrap().minor()), [550, 3000]);
    assert_eq!(five.ends_at.unwrap().to_rfc3339(), "2099-01-31T22:59:59+00:00");
    assert_eq!(
        (ship.terms.target, ship.terms.percent, ship.terms.min_quantity),
        (DiscountTarget::Shipping, Some(Percent::HUNDRED), Some(3))
    );
    let conditions = [welcome, five, ship, caps].map(|one| (one.terms.combinable, one.unsupported.len()));
    assert_eq!(conditions, [(false, 0), (true, 0), (true, 0), (false, 1)]);
}

#[test]
fn a_discount_with_an_unknown_condition_is_never_active() {
    for (from, to) in [
        (".0,", ","),
        ("30.0,1,1,1", "30.0,1.0,1.0,1.0"),
        ("all,all", "prerequisite,all"),
        ("FIVE", "Spring sale"),
        ("Discount Class", "Other"),
        ("Active", "Expired"),
    ] {
        let five = &discounts(&export("discounts").replace(from, to))[1];
        assert!(five.disabled || !five.unsupported.is_empty(), "{to}");
    }
    let file = export("discounts").replace("Amount Off,product", "Buy X Get Y,product");
    assert_eq!(issues(file, Skipped), [(5, IssueCode::UnsupportedType)]);
}

#[test]
fn discounts_with_one_name_all_arrive_and_the_oldest_keeps_it() {
    let file = "Name,Value,Value Type,Discount Class,Start\nPartner offer,-5,percentage,order,2024-03-01\n\
                Partner offer,-10,percentage,order,2024-01-01\nPartner offer,-5,percentage,order,2024-03-01\n";
    let names: Vec<_> = discounts(file).into_iter().filter_map(|one| one.terms.name).collect();
    assert_eq!(names, ["Partner offer (2)", "Partner offer"]);
}
