//! Worked examples of buy X, get Y.

use super::*;

fn cart(lines: &[(u32, &str)], offer: BuyXGetY) -> Case {
    let free = discount(DiscountTarget::Product, DiscountValue::Percent("100".parse().unwrap()));
    let lines = lines.iter().map(|(quantity, price)| line(*quantity, euros(price), None)).collect();
    Case { discounts: vec![Discount { buy_x_get_y: Some(offer), ..free }], ..Case::of(lines) }
}

fn savings(case: &Case) -> Vec<String> {
    case.price().breakdown.lines.iter().map(|line| line.discount.amount()).collect()
}

#[test]
fn the_cheapest_unit_is_free_and_the_qualifying_lines_share_the_saving() {
    assert_eq!(savings(&cart(&[(1, "10"), (1, "15"), (2, "20")], offer(2, 1))), ["2.00", "0.00", "8.00"]);
}

#[test]
fn the_offer_repeats_up_to_its_limit() {
    assert_eq!(savings(&cart(&[(8, "10")], offer(2, 1))), ["20.00"]);
    assert_eq!(savings(&cart(&[(8, "10")], BuyXGetY { max_per_order: Some(1), ..offer(2, 1) })), ["10.00"]);
    assert_eq!(cart(&[(2, "10")], offer(2, 1)).price().skipped[0].1, Skipped::BelowQuantity(3));
}

#[test]
fn a_unit_that_is_needed_to_qualify_is_not_discounted() {
    let mut case = cart(&[(1, "10"), (3, "30")], offer(1, 1));
    case.discounts[0].buy_x_get_y = Some(BuyXGetY { selection: only(&case.lines[..1]), ..offer(1, 1) });
    assert_eq!(savings(&case), ["3.00", "27.00"]);
    case.lines.remove(0);
    assert_eq!(savings(&case), ["0.00"]);
}

#[test]
fn the_saving_falls_with_the_price_of_the_free_unit() {
    let case = cart(&[(2, "100")], offer(1, 1));
    let half = ProductPrice { product_id: case.lines[0].product_id, unit_price: euros("50"), surcharges: Vec::new() };
    assert_eq!(with_lower_prices(&case.checkout(), &[half]).unwrap().total, euros("50"));
}

/// A teapot of 40.00 that comes with a free cup of 10.00.
fn teapot_and_cups(cups: u32) -> Case {
    let mut case = cart(&[(1, "40"), (cups, "10")], offer(1, 1));
    case.discounts[0].selection = only(&case.lines[1..]);
    case.discounts[0].buy_x_get_y = Some(BuyXGetY { selection: only(&case.lines[..1]), ..offer(1, 1) });
    case
}

#[test]
fn a_free_unit_does_not_lower_a_percentage_off_the_qualifying_product() {
    for (target, priority) in [(DiscountTarget::Product, 0), (DiscountTarget::Product, 1), (DiscountTarget::Order, 0)] {
        let mut case = teapot_and_cups(1);
        let fifth = discount(target, DiscountValue::Percent("20".parse().unwrap()));
        case.discounts.push(Discount { selection: only(&case.lines[..1]), priority, ..fifth });
        assert_eq!(case.price().breakdown.total, euros("32"), "{target:?} {priority}");
        let fallen =
            ProductPrice { product_id: case.lines[0].product_id, unit_price: euros("30"), surcharges: Vec::new() };
        assert_eq!(with_lower_prices(&case.checkout(), &[fallen]).unwrap().total, euros("24"));
    }
}

#[test]
fn two_offers_discount_different_units() {
    for (cups, total) in [(1, "40"), (2, "40"), (3, "50")] {
        let mut case = teapot_and_cups(cups);
        case.discounts.push(Discount { id: DiscountId::new(), ..case.discounts[0].clone() });
        assert_eq!(case.price().breakdown.total, euros(total));
    }
}
