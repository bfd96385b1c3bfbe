//! Carts with known prices. Several are cases that other shop systems have priced wrongly.

use DiscountTarget::{Order, Product, Shipping};

use super::*;

fn percent(target: DiscountTarget, percent: &str) -> Discount {
    discount(target, DiscountValue::Percent(percent.parse().unwrap()))
}

fn fixed(target: DiscountTarget, amount: &str) -> Discount {
    discount(target, DiscountValue::Amount(euros(amount)))
}

fn flat(price: &str) -> Option<ShippingMethod> {
    Some(ShippingMethod::flat(euros(price), None))
}

fn amounts<T>(parts: &[T], amount: impl Fn(&T) -> Money) -> Vec<String> {
    parts.iter().map(|part| amount(part).amount()).collect()
}

fn total(case: &Case) -> String {
    case.price().breakdown.total.amount()
}

fn worked_example() -> Case {
    let lines = vec![line(3, euros("9.99"), rate("19")), line(1, euros("12.50"), rate("7"))];
    Case { discounts: vec![percent(Order, "10")], shipping: flat("4.90"), tax_included: true, ..Case::of(lines) }
}

#[test]
fn the_worked_example_costs_43_12() {
    let price = worked_example().price().breakdown;
    assert_eq!(amounts(&price.lines, |line| line.discount), ["3.00", "1.25"]);
    assert_eq!(amounts(&price.shipping_parts, |part| part.gross), ["3.35", "1.55"]);
    assert_eq!(amounts(&price.tax_lines, |line| line.amount), ["4.84", "0.84"]);
    assert_eq!(amounts(&price.lines, |line| line.gross), ["26.97", "11.25"]);
    assert_eq!(amounts(&price.lines, |line| line.tax), ["4.31", "0.74"]);
    assert_eq!([price.subtotal, price.total], [euros("38.22"), euros("43.12")]);
}

#[test]
fn a_discount_is_rounded_once_whatever_the_quantity() {
    let of = |discount| Case { discounts: vec![discount], ..Case::of(vec![line(999, euros("0.15"), None)]) };
    assert_eq!(of(percent(Product, "10")).price().breakdown.discount_total, euros("14.99"));
    assert_eq!(of(fixed(Product, "10")).price().breakdown.discount_total, euros("10"));
    assert_eq!(of(fixed(Order, "10")).price().breakdown.discount_total, euros("10"));
}

#[test]
fn a_quarter_off_19_99_is_14_99() {
    let case = Case { discounts: vec![percent(Product, "25")], ..Case::of(vec![line(1, euros("19.99"), None)]) };
    assert_eq!(total(&case), "14.99");
}

#[test]
fn tax_is_not_rounded_per_unit() {
    assert_eq!(total(&Case::of(vec![line(10, euros("31.86"), rate("20"))])), "382.32");
}

#[test]
fn included_tax_of_79_20_at_19_percent_is_12_65() {
    let price = Case { tax_included: true, ..Case::of(vec![line(1, euros("79.20"), rate("19"))]) }.price().breakdown;
    assert_eq!([price.tax_lines[0].net, price.tax_lines[0].amount], [euros("66.55"), euros("12.65")]);
}

#[test]
fn each_line_records_what_was_paid_for_it() {
    let lines = vec![line(1, euros("100"), rate("10")); 2];
    let shared = Case { discounts: vec![fixed(Order, "20")], ..Case::of(lines) };
    assert_eq!(amounts(&shared.price().breakdown.lines, |line| line.gross), ["99.00", "99.00"]);

    let lines = vec![line(1, euros("100"), rate("10")), line(1, euros("100"), rate("10"))];
    let first = Discount { selection: only(&lines[..1]), ..fixed(Product, "20") };
    let one_sided = Case { discounts: vec![first], ..Case::of(lines) };
    assert_eq!(amounts(&one_sided.price().breakdown.lines, |line| line.gross), ["88.00", "110.00"]);
}

#[test]
fn shipping_is_taxed_by_the_zones_rule() {
    let lines = vec![line(1, euros("10"), rate("7")), line(1, euros("20"), rate("19"))];
    let taxes = |shipping_tax| {
        let case = Case { shipping: flat("6"), shipping_tax, ..Case::of(lines.clone()) };
        amounts(&case.price().breakdown.shipping_parts, |part| part.tax)
    };
    assert_eq!(taxes(ShippingTax::Proportional), ["0.76", "0.14"]);
    assert_eq!(taxes(ShippingTax::HighestRate), ["1.14"]);
    assert_eq!(taxes(ShippingTax::Untaxed), ["0.00"]);
}

#[test]
fn only_the_taxed_share_of_shipping_is_taxed() {
    let lines = vec![line(1, euros("30"), rate("0")), line(1, euros("10"), rate("20"))];
    let price = Case { shipping: flat("8"), ..Case::of(lines) }.price().breakdown;
    assert_eq!(amounts(&price.shipping_parts, |part| part.gross), ["2.40", "6.00"]);
    assert_eq!(price.total, euros("50.40"));
}

#[test]
fn a_rate_can_tax_shipping_less_than_goods() {
    let lines = vec![Line { shipping_rate: rate("6"), ..line(1, euros("100"), rate("8.25")) }];
    let price = Case { shipping: flat("10"), ..Case::of(lines) }.price().breakdown;
    assert_eq!(amounts(&price.tax_lines, |line| line.amount), ["8.25", "0.60"]);
}

#[test]
fn shipping_of_free_goods_is_split_by_quantity() {
    let lines = vec![line(3, euros("1"), rate("19")), line(1, euros("50"), rate("7"))];
    let case =
        Case { discounts: vec![percent(Order, "100")], shipping: flat("4"), tax_included: true, ..Case::of(lines) };
    assert_eq!(amounts(&case.price().breakdown.shipping_parts, |part| part.gross), ["3.00", "1.00"]);
}

#[test]
fn a_tied_remainder_goes_to_the_earlier_line() {
    let case = Case { discounts: vec![fixed(Order, "0.02")], ..Case::of(vec![line(1, euros("1"), None); 3]) };
    assert_eq!(amounts(&case.price().breakdown.lines, |line| line.discount), ["0.01", "0.01", "0.00"]);
}

#[test]
fn discounts_apply_by_target_then_priority_each_on_the_rest() {
    let discounts = vec![percent(Order, "50"), Discount { priority: -1, ..fixed(Order, "10") }, percent(Product, "10")];
    let price = Case { discounts, ..Case::of(vec![line(1, euros("100"), None)]) }.price().breakdown;
    assert_eq!(amounts(&price.discounts, |discount| discount.amount), ["10.00", "10.00", "40.00"]);
}

#[test]
fn a_percentage_applies_before_an_older_fixed_amount() {
    let discounts = vec![fixed(Order, "10"), percent(Order, "50")];
    assert_eq!(total(&Case { discounts, ..Case::of(vec![line(1, euros("100"), None)]) }), "40.00");
}

#[test]
fn excluded_sale_items_get_no_discount_and_meet_no_condition() {
    let lines = [Line { on_sale: true, ..line(1, euros("80"), None) }, line(1, euros("20"), None)];
    let tenth = Discount { exclude_sale_items: true, ..percent(Product, "10") };
    let case = |lines: &[Line], discount| Case { discounts: vec![discount], ..Case::of(lines.to_vec()) };
    assert_eq!(total(&case(&lines, tenth.clone())), "98.00");
    let from = |minimum| Discount { min_subtotal: Some(euros(minimum)), ..tenth.clone() };
    for (case, reason) in [
        (case(&lines[..1], tenth.clone()), Skipped::SaleItems),
        (case(&lines, from("50")), Skipped::SaleItems),
        (case(&lines, from("101")), Skipped::BelowSubtotal(euros("101"))),
        (case(&lines, Discount { buy_x_get_y: Some(offer(1, 1)), ..tenth.clone() }), Skipped::SaleItems),
    ] {
        assert_eq!(case.price().skipped, [(tenth.id, reason)]);
    }
}

#[test]
fn a_minimum_ignores_discounts_with_the_same_target() {
    let from_100 = |discount| Discount { min_subtotal: Some(euros("100")), ..discount };
    let discounts = vec![fixed(Product, "1"), from_100(fixed(Product, "2")), from_100(fixed(Order, "4"))];
    let case = Case { discounts, ..Case::of(vec![line(1, euros("100"), None)]) };
    assert_eq!(total(&case), "97.00");
    assert_eq!(case.price().skipped, [(case.discounts[2].id, Skipped::BelowSubtotal(euros("100")))]);
}

#[test]
fn a_skipped_discount_has_a_reason() {
    let (books, other) = (CategoryId::new(), line(9, euros("1"), None));
    let lines = vec![Line { category_ids: vec![books], ..line(2, euros("5"), None) }, other];
    let in_books = Some(Selection { category_ids: [books].into(), ..Selection::default() });
    let dollar = DiscountValue::Amount(Money::parse("1", "USD".parse().unwrap()).unwrap());
    for (discount, reason) in [
        (Discount { selection: in_books, min_quantity: Some(3), ..percent(Product, "5") }, Skipped::BelowQuantity(3)),
        (Discount { selection: only([]), ..percent(Order, "5") }, Skipped::NoEligibleProducts),
        (discount(Order, dollar), Skipped::OtherCurrency),
        (percent(Shipping, "100"), Skipped::NothingToSave),
    ] {
        let id = discount.id;
        assert_eq!(Case { discounts: vec![discount], ..Case::of(lines.clone()) }.price().skipped, [(id, reason)]);
    }
}

#[test]
fn a_discount_that_does_not_combine_applies_alone_if_it_saves_more() {
    for (alone, expected, losers) in [("14.99", "90.00", 1), ("15.00", "90.00", 1), ("15.01", "89.99", 2)] {
        let exclusive = Discount { combinable: false, ..fixed(Order, alone) };
        let discounts = vec![percent(Order, "10"), percent(Shipping, "100"), exclusive];
        let case = Case { discounts, shipping: flat("5"), ..Case::of(vec![line(1, euros("100"), None)]) };
        assert_eq!(total(&case), expected);
        let reasons = Vec::from_iter(case.price().skipped.into_iter().map(|(_, reason)| reason));
        assert_eq!(reasons, vec![Skipped::NotCombinable; losers]);
    }
}

#[test]
fn free_shipping_and_limits_use_the_subtotal_after_discounts() {
    let method =
        ShippingMethod { min_subtotal: Some(euros("50")), ..ShippingMethod::flat(euros("5"), Some(euros("50"))) };
    let mut case = Case { shipping: Some(method), ..Case::of(vec![line(1, euros("50"), None)]) };
    assert_eq!((total(&case).as_str(), case.price().unavailable), ("50.00", None));
    case.discounts.push(fixed(Order, "0.01"));
    assert_eq!(total(&case), "54.99");
    assert_eq!(case.price().unavailable, Some(Unavailable::BelowSubtotal(euros("50"))));
}

#[test]
fn products_that_are_not_shipped_have_no_weight_and_no_shipping_cost() {
    let heavy = |quantity| Line { weight_grams: 500, ..line(quantity, euros("1"), None) };
    let download = Line { requires_shipping: false, ..heavy(9) };
    let shipping = Some(ShippingMethod { max_weight_grams: Some(1000), ..ShippingMethod::flat(euros("5"), None) });
    let of = |lines| Case { shipping: shipping.clone(), ..Case::of(lines) };
    assert_eq!(total(&of(vec![download.clone()])), "9.00");
    assert_eq!(of(vec![heavy(2), download]).price().unavailable, None);
    assert_eq!(of(vec![heavy(3)]).price().unavailable, Some(Unavailable::AboveWeight(1000)));
}

#[test]
fn a_total_beyond_the_range_of_money_is_an_error() {
    let lines = [line(1, Money::from_minor(Money::MAX_MINOR, Currency::EUR).unwrap(), rate("19"))];
    let (currency, shipping_tax) = (Currency::EUR, ShippingTax::Proportional);
    let basket = Basket { currency, lines: &lines, discounts: &[], shipping: None, tax_included: false, shipping_tax };
    assert_eq!(price(&basket), Err(MoneyError::OutOfRange));
}

#[test]
fn reverse_charge_gives_no_automatic_discount_to_a_staff_price_that_equals_the_listed_one() {
    let listed = line(2, euros("120"), rate("20"));
    let lines = vec![Line { priced_by_staff: true, ..listed.clone() }, listed];
    let free_unit = Discount { buy_x_get_y: Some(offer(1, 1)), ..percent(Product, "100") };
    for discount in [percent(Product, "50"), percent(Order, "50"), fixed(Order, "120"), free_unit] {
        let case = Case { discounts: vec![discount], tax_included: true, ..Case::of(lines.clone()) };
        let net = reverse_charge::apply(&case.checkout().lines, case.price().breakdown, reverse_charge::ALL).unwrap();
        assert_eq!(amounts(&net.lines, |line| line.gross), ["200.00", "100.00"]);
    }
}

#[test]
fn a_fallen_price_keeps_the_agreed_discounts() {
    let lines = vec![line(1, euros("60"), None), line(1, euros("40"), None)];
    let second = Discount { selection: only(&lines[1..]), ..percent(Product, "10") };
    let discounts = vec![second, Discount { min_subtotal: Some(euros("90")), ..fixed(Order, "5") }];
    let fallen = [ProductPrice { product_id: lines[1].product_id, unit_price: euros("20"), surcharges: Vec::new() }];
    let lowered = with_lower_prices(&Case { discounts, ..Case::of(lines) }.checkout(), &fallen).unwrap();
    assert_eq!(amounts(&breakdown_of(&lowered).unwrap().discounts, |discount| discount.amount), ["2.00", "5.00"]);
    assert_eq!(lowered.total, euros("73"));
}

#[test]
fn a_fallen_price_is_ignored_if_tax_on_shipping_would_raise_the_total() {
    let lines = vec![line(1, euros("0.10"), rate("0")), line(1, euros("0.10"), rate("20"))];
    let fallen = [ProductPrice { product_id: lines[0].product_id, unit_price: euros("0"), surcharges: Vec::new() }];
    let agreed = Case { shipping: flat("10"), ..Case::of(lines) }.checkout();
    assert_eq!(with_lower_prices(&agreed, &fallen).unwrap(), agreed);
}

#[test]
fn the_tax_of_a_checkout_without_a_rate_is_allocated_and_falls_in_proportion() {
    let lines = vec![line(1, euros("30"), rate("10")), line(1, euros("10"), rate("10"))];
    let fallen = [ProductPrice { product_id: lines[0].product_id, unit_price: euros("10"), surcharges: Vec::new() }];
    let old = CartCheckoutInitiated { tax_rate: None, ..Case { shipping: flat("5"), ..Case::of(lines) }.checkout() };
    let price = breakdown_of(&old).unwrap();
    assert_eq!(amounts(&price.lines, |line| line.tax), ["3.00", "1.00"]);
    assert_eq!((price.total, price.tax_lines.len()), (old.total, 0));
    let lowered = with_lower_prices(&old, &fallen).unwrap();
    assert_eq!((lowered.total, lowered.breakdown), (euros("27.50"), None));
}

/// Returns the balances of a case's lines, followed by those of its shipping.
fn balances(case: &Case) -> Vec<refunds::Balance> {
    let price = case.price().breakdown;
    let lines = case.lines.iter().zip(&price.lines).map(|(line, it)| (line.quantity, it.gross, it.tax));
    let parts = lines.chain(price.shipping_parts.iter().map(|it| (0, it.gross, it.tax)));
    let refunded = refunds::Share::zero(Currency::EUR);
    parts
        .map(|(quantity, gross, tax)| refunds::Balance { paid: refunds::Share { quantity, gross, tax }, refunded })
        .collect()
}

fn book(balance: &mut refunds::Balance, share: refunds::Share) -> [String; 2] {
    balance.refunded = refunds::Share::sum(Currency::EUR, [balance.refunded, share]);
    [share.gross.amount(), share.tax.amount()]
}

fn refund(balance: &mut refunds::Balance, quantity: u32) -> [String; 2] {
    let share = balance.units(quantity, Money::zero(Currency::EUR)).unwrap();
    book(balance, share)
}

#[test]
fn three_single_returns_of_the_worked_example_add_up() {
    let mut tea = balances(&worked_example())[0];
    assert_eq!([1, 1, 1].map(|units| refund(&mut tea, units)), [["8.99", "1.44"], ["8.99", "1.43"], ["8.99", "1.44"]]);
    assert_eq!(tea.units(1, Money::zero(Currency::EUR)), None);
}

#[test]
fn a_returned_unit_keeps_its_share_of_the_discount() {
    let case = Case { discounts: vec![fixed(Order, "20")], ..Case::of(vec![line(2, euros("100"), rate("10"))]) };
    assert_eq!(refund(&mut balances(&case)[0], 1), ["99.00", "9.00"]);
}

#[test]
fn a_line_outside_the_discount_is_refunded_in_full() {
    let lines = vec![line(1, euros("30"), None), line(1, euros("20"), None)];
    let discounts = vec![Discount { selection: only([&lines[0]]), ..percent(Product, "50") }];
    let mut parts = balances(&Case { discounts, ..Case::of(lines) });
    assert_eq!([1, 0].map(|at| refund(&mut parts[at], 1)), [["20.00", "0.00"], ["15.00", "0.00"]]);
}

#[test]
fn a_plain_refund_is_split_by_what_is_left_and_lowers_later_returns() {
    let mut parts = balances(&worked_example());
    assert_eq!(refunds::split(euros("43.13"), &parts), None);
    let shares = refunds::split(euros("10"), &parts).unwrap();
    let booked: Vec<_> = parts.iter_mut().zip(shares).map(|(part, share)| book(part, share)).collect();
    assert_eq!(booked, [["6.25", "1.00"], ["2.61", "0.17"], ["0.78", "0.12"], ["0.36", "0.02"]]);
    assert_eq!(refund(&mut parts[0], 3), ["20.72", "3.31"]);
}

/// Returns the rate that these named taxes add up to.
fn taxes(taxes: &[(&str, &str)]) -> Option<AppliedRate> {
    let component = |(name, percent): &(&str, &str)| TaxComponent {
        name: Some((*name).to_owned()),
        percent: percent.parse().unwrap(),
    };
    let components: Vec<TaxComponent> = taxes.iter().map(component).collect();
    let percent = Percent::from_millionths(components.iter().map(|tax| tax.percent.millionths()).sum()).unwrap();
    Some(AppliedRate { components, ..AppliedRate::plain(percent) })
}

fn stated_taxes(case: &Case) -> Vec<String> {
    let stated = |tax: &TaxLine| {
        format!("{} {} of {}", tax.rate.name.as_deref().unwrap(), tax.amount.amount(), tax.net.amount())
    };
    TaxLine::per_tax(&case.price().breakdown.tax_lines).iter().map(stated).collect()
}

#[test]
fn each_tax_is_stated_once_with_all_that_it_applies_to() {
    let (both, federal) = (taxes(&[("GST", "5"), ("PST", "7")]), taxes(&[("GST", "5")]));
    let added = Case::of(vec![line(1, euros("120"), both.clone()), line(1, euros("20"), federal)]);
    assert_eq!(stated_taxes(&added), ["GST 7.00 of 140.00", "PST 8.40 of 120.00"]);
    let included = Case { tax_included: true, ..Case::of(vec![line(1, euros("134.40"), both)]) };
    assert_eq!(stated_taxes(&included), ["GST 6.00 of 120.00", "PST 8.40 of 120.00"]);
}

#[test]
fn added_taxes_are_each_rounded_by_themselves() {
    let case = Case::of(vec![line(1, euros("10.10"), taxes(&[("GST", "5"), ("QST", "9.975")]))]);
    assert_eq!(stated_taxes(&case), ["GST 0.51 of 10.10", "QST 1.01 of 10.10"]);
    assert_eq!(total(&case), "11.62");
}

#[test]
fn the_fourth_decimal_of_a_rate_is_charged_and_kept_in_the_checkout() {
    let case = Case::of(vec![line(1, euros("10000"), rate("8.4375"))]);
    assert_eq!(total(&case), "10843.75");
    assert_eq!(breakdown_of(&case.checkout()).unwrap().lines[0].rate, rate("8.4375"));
}

#[test]
fn only_shipped_goods_set_the_tax_on_shipping() {
    let course = Line { requires_shipping: false, ..line(1, euros("80"), rate("19")) };
    let lines = vec![line(1, euros("20"), rate("7")), course];
    for shipping_tax in [ShippingTax::Proportional, ShippingTax::HighestRate] {
        let case = Case { shipping: flat("4.90"), tax_included: true, shipping_tax, ..Case::of(lines.clone()) };
        assert_eq!(case.price().breakdown.charges.included_tax, euros("14.40"), "{shipping_tax:?}");
    }
}

#[test]
fn a_gift_card_gets_no_discount_and_reaches_no_threshold() {
    let tax_class = Some(GIFT_CARD_TAX_CLASS.to_owned());
    let card = Line { tax_class, requires_shipping: false, ..line(2, euros("50"), None) };
    let lines = vec![line(1, euros("20"), rate("10")), card];
    let fallen = [ProductPrice { product_id: lines[0].product_id, unit_price: euros("10"), surcharges: Vec::new() }];
    let discounts = vec![percent(Order, "50"), Discount { min_subtotal: Some(euros("50")), ..fixed(Order, "5") }];
    let method =
        ShippingMethod { max_subtotal: Some(euros("10")), ..ShippingMethod::flat(euros("5"), Some(euros("50"))) };
    let case = Case { discounts, shipping: Some(method), ..Case::of(lines) };
    let priced = case.price();
    assert_eq!(amounts(&priced.breakdown.lines, |line| line.gross), ["11.00", "100.00"]);
    assert_eq!((priced.breakdown.total, priced.unavailable), (euros("116.50"), None));
    assert_eq!(with_lower_prices(&case.checkout(), &fallen).unwrap().total, euros("111"));
}
