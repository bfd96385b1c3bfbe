use domain::{Currency, ProductId};
use proptest::prelude::*;
use proptest::sample::{Index, subsequence};

use super::*;

fn at(minute: i64) -> DateTime<Utc> {
    "2026-03-31T22:00:00Z".parse::<DateTime<Utc>>().unwrap() + chrono::Duration::minutes(minute)
}

fn eur(minor: i64) -> Money {
    Money::from_minor(minor, Currency::EUR).unwrap()
}

fn sale(minor: i64) -> Sale {
    let line = OrderLine {
        product_id: ProductId(uuid::Uuid::nil()),
        line_key: None,
        name: "Espresso".to_owned(),
        sku: None,
        quantity: 2,
        unit_price: eur(minor / 2),
        compare_at_price: None,
        discount: None,
        download: false,
        final_sale: false,
        by_staff: None,
        inputs: Vec::new(),
    };
    Sale { at: at(3), total: eur(minor), lines: vec![line] }
}

fn refund(version: i64, minute: i64, minor: i64) -> OrderChange {
    refund_from(1, version, minute, minor)
}

fn refund_from(source: u128, version: i64, minute: i64, minor: i64) -> OrderChange {
    OrderChange::Refunded {
        source: Uuid::from_u128(source),
        version,
        refund: Refund { at: at(minute), amount: eur(minor) },
    }
}

/// Adds two more units on the next day.
fn edit(minor: i64) -> OrderChange {
    OrderChange::Edited { id: Uuid::nil(), added: Sale { at: at(121), ..sale(minor) } }
}

fn gift_cards(minor: i64) -> OrderChange {
    OrderChange::SellsGiftCards(vec![GiftCardLine {
        product_id: ProductId(Uuid::nil()),
        line_key: None,
        quantity: 2,
        value: eur(minor / 2),
    }])
}

fn unit_refund(id: u128) -> OrderChange {
    let refund = ItemRefund {
        units: vec![(ProductId(Uuid::nil()), 1)],
        amounts: vec![eur(1000)],
        nths: Vec::new(),
        at: at(126),
        reversed: false,
    };
    OrderChange::ItemsRefunded { id: Uuid::from_u128(id), refund }
}

fn reversal(id: u128) -> OrderChange {
    let refund = ItemRefund {
        units: vec![(ProductId(Uuid::nil()), 1)],
        amounts: vec![eur(1000)],
        nths: Vec::new(),
        at: at(128),
        reversed: true,
    };
    OrderChange::ItemsRefunded { id: Uuid::from_u128(id), refund }
}

fn known<F: Facts>(changes: impl IntoIterator<Item = F::Change>) -> F {
    let mut facts = F::default();
    changes.into_iter().for_each(|change| facts.merge(change));
    facts
}

/// Report, dimension, count, quantity and minor units.
fn rows(tally: &Tally) -> Vec<(&'static str, &str, i64, i64, String)> {
    tally
        .rows()
        .map(|(key, of)| {
            (key.report.as_str(), &*key.dimension, of.count, of.quantity, of.amount.normalize().to_string())
        })
        .collect()
}

fn of(report: ReportName, tally: &Tally) -> Vec<(&str, i64, i64, String)> {
    rows(tally)
        .into_iter()
        .filter(|row| row.0 == report.as_str())
        .map(|(_, dimension, count, quantity, amount)| (dimension, count, quantity, amount))
        .collect()
}

/// One possible event history of an order.
fn order_history() -> Vec<OrderChange> {
    vec![
        OrderChange::CheckoutStarted(at(0)),
        OrderChange::StockReserved(at(1)),
        OrderChange::Paid(at(2)),
        OrderChange::Confirmed(sale(2000)),
        OrderChange::Failed { code: "PAYMENT_DECLINED".into() },
        OrderChange::RolledBack(at(5)),
        OrderChange::Cancelled(at(130)),
        OrderChange::Shipped(at(60)),
        OrderChange::Delivered(at(120)),
        refund(3, 90, 500),
        refund(4, 125, 1500),
        refund(4, 126, 2000),
        refund(5, 127, 2000),
        refund(6, 128, -2000),
        refund(7, 129, 2000),
        unit_refund(1),
        unit_refund(2),
        reversal(2),
        OrderChange::Exchanged { edit: Uuid::nil(), refund: Uuid::max() },
        OrderChange::RefundRequested { id: Uuid::max(), amount: eur(1000) },
        edit(3000),
        gift_cards(1000),
        refund_from(2, 3, 91, 700),
    ]
}

fn cart_history() -> Vec<CartChange> {
    let filled = |version, minute, minor| CartChange::Filled {
        version,
        addition: Addition { at: at(minute), value: eur(minor) },
    };
    vec![
        filled(1, 0, 100),
        filled(2, 1, 250),
        CartChange::Cleared { version: 3 },
        filled(4, 110, 300),
        filled(5, 125, 700),
        CartChange::CheckedOut { version: 6 },
        CartChange::Reopened { version: 7, at: at(140) },
        CartChange::CheckedOut { version: 8 },
    ]
}

/// A subset of these changes, shuffled and with duplicates.
fn deliveries<C: Clone + std::fmt::Debug + 'static>(history: Vec<C>) -> impl Strategy<Value = (Vec<C>, Vec<C>)> {
    let length = history.len();
    subsequence(history, 0..=length).prop_flat_map(|some| {
        let again = proptest::collection::vec(any::<Index>(), 0..4);
        (Just(some.clone()), again).prop_flat_map(move |(some, again)| {
            let mut all = some.clone();
            if !some.is_empty() {
                all.extend(again.iter().map(|index| some[index.index(some.len())].clone()));
            }
            (Just(some), Just(all).prop_shuffle())
        })
    })
}

/// Returns the table's contents after applying these changes in batches of these sizes.
fn table<F: Facts>(changes: Vec<F::Change>, sizes: &[usize]) -> Tally {
    let (mut table, mut state, mut changes) = (Tally::default(), None, changes.into_iter());
    for size in sizes.iter().copied().chain([usize::MAX]) {
        let mut batch = Tally::default();
        let next = merge::<F>(state.as_deref(), changes.by_ref().take(size).collect(), Tz::UTC, &mut batch).unwrap();
        state = next.or(state);
        table.replace(Tally::default(), batch);
    }
    table
}

proptest! {
    #[test]
    fn order_figures_do_not_depend_on_event_order_or_duplicates(
        (straight, shuffled) in deliveries(order_history()), sizes in proptest::collection::vec(1_usize..4, 0..8)
    ) {
        let (straight, shuffled) = (table::<OrderFacts>(straight, &[]), table::<OrderFacts>(shuffled, &sizes));
        prop_assert_eq!(rows(&straight), rows(&shuffled));
    }

    #[test]
    fn cart_figures_do_not_depend_on_event_order_or_duplicates(
        (straight, shuffled) in deliveries(cart_history()), sizes in proptest::collection::vec(1_usize..4, 0..8)
    ) {
        let (straight, shuffled) = (table::<CartFacts>(straight, &[]), table::<CartFacts>(shuffled, &sizes));
        prop_assert_eq!(rows(&straight), rows(&shuffled));
    }
}

#[test]
fn a_confirmed_order_is_a_sale() {
    let tally = known::<OrderFacts>(order_history().into_iter().take(4)).figures(Tz::UTC);
    assert_eq!(of(ReportName::SalesPerDay, &tally), [(GROSS, 1, 0, "20".to_owned())]);
    let product = uuid::Uuid::nil().to_string();
    assert_eq!(of(ReportName::TopProducts, &tally), [(product.as_str(), 1, 2, "20".to_owned())]);
    assert_eq!(of(ReportName::SagaOutcomes, &tally), [(r#"["CONFIRMED",null]"#, 1, 180_000, "0".to_owned())]);
}

#[test]
fn an_unconfirmed_order_is_not_a_sale_even_if_charged_and_refunded() {
    let changes = [OrderChange::CheckoutStarted(at(0)), OrderChange::Paid(at(2)), refund(2, 3, 2000)];
    let tally = known::<OrderFacts>(changes).figures(Tz::UTC);
    assert_eq!(of(ReportName::SalesPerDay, &tally), []);
    assert_eq!(of(ReportName::CheckoutFunnel, &tally).len(), 2);
}

#[test]
fn refunds_count_once_and_never_more_than_was_paid() {
    let refunded = |refunds: Vec<OrderChange>| {
        let tally =
            known::<OrderFacts>([OrderChange::Confirmed(sale(2000))].into_iter().chain(refunds)).figures(Tz::UTC);
        let rows = of(ReportName::SalesPerDay, &tally);
        let sum: Decimal =
            rows.iter().filter(|row| row.0 == REFUNDED).map(|row| row.3.parse::<Decimal>().unwrap()).sum();
        (rows.iter().filter(|row| row.0 == REFUNDED).map(|row| row.1).sum::<i64>(), sum.to_string())
    };
    assert_eq!(refunded(vec![refund(2, 4, 500)]), (1, "5".to_owned()));
    assert_eq!(refunded(vec![refund(2, 4, 500), refund(3, 5, 500)]), (2, "10".to_owned()));
    assert_eq!(refunded(vec![refund(2, 4, 2000), refund(2, 5, 2000)]), (1, "20".to_owned()), "a duplicate counts once");
    let repeated_as_a_whole = vec![refund(2, 4, 500), refund(3, 5, 1500), refund(3, 6, 2000), refund(4, 7, 2000)];
    assert_eq!(refunded(repeated_as_a_whole), (2, "20".to_owned()));
}

#[test]
fn a_cancelled_order_is_no_product_sale() {
    let changes = [OrderChange::Confirmed(sale(2000)), OrderChange::Cancelled(at(130))];
    let tally = known::<OrderFacts>(changes).figures(Tz::UTC);
    assert_eq!(of(ReportName::TopProducts, &tally), []);
    assert_eq!(of(ReportName::SagaOutcomes, &tally)[0].0, r#"["CANCELLED",null]"#);
    let days: Vec<_> =
        tally.rows().filter(|(key, _)| key.report == ReportName::SalesPerDay).map(|(k, _)| k.day).collect();
    assert_ne!(days[0], days[1], "the sale and the cancellation each count on their own day");
}

#[test]
fn refunded_units_are_no_product_sales() {
    let sold = |changes: Vec<OrderChange>| {
        let facts = known::<OrderFacts>(changes.into_iter().chain([OrderChange::Confirmed(sale(2000))]));
        let tally = facts.figures(Tz::UTC);
        of(ReportName::TopProducts, &tally).first().map(|row| format!("{} for {}", row.2, row.3))
    };
    assert_eq!(sold(vec![unit_refund(1), unit_refund(1)]).as_deref(), Some("1 for 10"));
    assert_eq!(sold(vec![unit_refund(1), unit_refund(2)]), None);
    assert_eq!(sold(vec![reversal(1), unit_refund(1)]).as_deref(), Some("2 for 20"));
    assert_eq!(sold(vec![refund(2, 4, 500)]).as_deref(), Some("2 for 20"));
    assert_eq!(sold(vec![refund(2, 4, 500), refund(3, 5, 1500)]), None);
    assert_eq!(sold(vec![refund(2, 4, 2000), refund(3, 5, -2000)]).as_deref(), Some("2 for 20"));
}

#[test]
fn product_revenue_is_after_discounts() {
    let mut sale = sale(2000);
    sale.lines[0].discount = Some(eur(250));
    let tally = known::<OrderFacts>([OrderChange::Confirmed(sale)]).figures(Tz::UTC);
    assert_eq!(of(ReportName::TopProducts, &tally)[0].3, "17.5");
}

#[test]
fn a_failed_order_is_reported_with_its_reason() {
    let changes = [OrderChange::Failed { code: "OUT_OF_STOCK".into() }, OrderChange::RolledBack(at(5))];
    let tally = known::<OrderFacts>(changes).figures(Tz::UTC);
    let dimension = of(ReportName::SagaOutcomes, &tally)[0].0.to_owned();
    assert_eq!(outcome_of(&dimension).unwrap(), (Outcome::Compensated, Some("OUT_OF_STOCK".to_owned())));
}

#[test]
fn a_cart_counts_as_abandoned_until_it_is_cleared_or_checked_out() {
    let left = |count: usize| {
        let tally = known::<CartFacts>(cart_history().into_iter().take(count)).figures(Tz::UTC);
        of(ReportName::AbandonedCarts, &tally).first().map(|row| row.3.clone())
    };
    let left: Vec<_> = (0..=8).map(left).collect();
    let left: Vec<_> = left.iter().map(|value| value.as_deref().unwrap_or("-")).collect();
    assert_eq!(left, ["-", "1", "3.5", "-", "3", "10", "-", "10", "-"]);
}

#[test]
fn cart_facts_stay_bounded_and_keep_the_total_after_many_additions() {
    let filled = |version| CartChange::Filled { version, addition: Addition { at: at(version), value: eur(100) } };
    let facts = known::<CartFacts>((1..=1000).map(filled));
    assert!(serde_json::to_string(&facts).unwrap().len() < 20_000);
    assert_eq!(of(ReportName::AbandonedCarts, &facts.figures(Tz::UTC))[0].3, "1000");
    let cleared = known::<CartFacts>((1..=1000).map(filled).chain([CartChange::Cleared { version: 1001 }]));
    assert_eq!(of(ReportName::AbandonedCarts, &cleared.figures(Tz::UTC)), []);
}

#[test]
fn a_sale_counts_on_its_local_day() {
    for (at, zone, day) in [
        ("2026-01-16T04:30:00Z", Tz::UTC, "2026-01-16"),
        ("2026-01-16T04:30:00Z", Tz::America__New_York, "2026-01-15"),
        ("2026-07-16T04:30:00Z", Tz::America__New_York, "2026-07-16"),
        ("2026-01-15T18:29:59Z", Tz::Asia__Kolkata, "2026-01-15"),
        ("2026-01-15T18:30:00Z", Tz::Asia__Kolkata, "2026-01-16"),
    ] {
        let sale = Sale { at: at.parse().unwrap(), ..sale(2000) };
        let tally = known::<OrderFacts>([OrderChange::Confirmed(sale)]).figures(zone);
        let days: Vec<String> = tally.rows().map(|(key, _)| key.day.to_string()).collect();
        assert!(!days.is_empty() && days.iter().all(|counted| counted == day), "{at} in {zone}: {days:?}");
    }
}

fn sales_rows(facts: &OrderFacts) -> Vec<String> {
    let tally = facts.figures(Tz::UTC);
    of(ReportName::SalesPerDay, &tally)
        .iter()
        .map(|(name, count, _, amount)| format!("{count} {name} {amount}"))
        .collect()
}

#[test]
fn an_edit_adds_revenue_on_its_own_day_and_no_order() {
    let mut facts: OrderFacts =
        known([OrderChange::Confirmed(sale(2000)), edit(3000), unit_refund(1), refund(2, 125, 1000)]);
    assert_eq!(sales_rows(&facts), ["1 gross 20", "0 gross 30", "1 refunded 10"]);
    assert_eq!(
        of(ReportName::TopProducts, &facts.figures(Tz::UTC)),
        [(&*Uuid::nil().to_string(), 1, 3, "40".to_owned())]
    );

    facts.merge(refund_from(2, 2, 130, 1000));
    assert!(!facts.refunded_in_full);
    facts.merge(refund_from(3, 2, 130, 3000));
    assert!(facts.refunded_in_full, "payments with equal versions count separately");
}

#[test]
fn sold_gift_cards_and_their_refunds_are_not_revenue() {
    let sold = OrderChange::Confirmed(Sale { total: eur(5000), ..sale(2000) });
    let mut facts: OrderFacts =
        known([sold, gift_cards(2000), refund(2, 10, 500), refund(3, 125, 1000), unit_refund(1)]);
    assert_eq!(sales_rows(&facts), ["1 gross 30", "1 refunded 5"]);
    assert_eq!(of(ReportName::TopProducts, &facts.figures(Tz::UTC)), []);
    facts.merge(refund(4, 200, 3500));
    assert_eq!(sales_rows(&facts), ["1 gross 30", "1 refunded 5", "1 refunded 25"]);
}

#[test]
fn removing_added_units_again_leaves_the_revenue_of_their_product() {
    let units = vec![(ProductId(Uuid::nil()), 2)];
    let refund = ItemRefund { units, amounts: vec![eur(3000)], nths: vec![1], at: at(126), reversed: false };
    let facts: OrderFacts =
        known([OrderChange::Confirmed(sale(2000)), edit(3000), OrderChange::ItemsRefunded { id: Uuid::nil(), refund }]);
    assert_eq!(of(ReportName::TopProducts, &facts.figures(Tz::UTC))[0].3, "20");
}
