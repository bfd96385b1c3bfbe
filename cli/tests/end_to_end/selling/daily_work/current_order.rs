use chrono::{Days, Utc};
use serde_json::{Value, json};
use testkit::eventually;

use super::{Desk, Processes, SOON};
use crate::support::after_sale::one_unit;
use crate::support::drafts::eur;

#[tokio::test]
async fn orders_books_and_parcels_follow_the_current_order() {
    let desk = Desk::open(Processes::One).await;
    desk.admin.mutate("UpdateShop", "", json!({"cashOnDelivery": {"enabled": true}})).await;
    let zone = json!({"countryCode": "GB", "shipping": eur("0"), "taxPercent": "20", "taxIncluded": true});
    desk.admin.mutate("SetDestination", "", zone).await;
    Box::pin(even_swaps_change_only_the_items(&desk)).await;
    Box::pin(exchanges_count_by_their_difference(&desk)).await;
    Box::pin(parcels_collect_the_balance_once_and_only_paid_money_is_spent(&desk)).await;
    Box::pin(super::product_rules::check(&desk)).await;
}

async fn even_swaps_change_only_the_items(desk: &Desk) {
    let order = buy(desk, "ada", "397.53", 1, "pm_card_visa").await;
    for _ in 0..3 {
        swap(desk, &order, "397.53").await;
    }
    let fields = "paymentStatus total { amount } current { exchanged items { quantity } removedItems { quantity } }";
    assert_eq!(
        of_order(desk, &order, fields).await,
        json!({"paymentStatus": "PAID", "total": {"amount": "1590.12"},
            "current": {"exchanged": true, "items": [{"quantity": 1}], "removedItems": []}})
    );
    let names = "subtotal adjustment includedTax total paid refunded refundPending";
    assert_eq!(current(desk, &order, names).await, "397.53 0.00 66.26 397.53 397.53 0.00 0.00");
    assert!(!of_order(desk, &order, "timeline { event }").await.to_string().contains("Refund"));

    let amounts = json!([{"itemId": last_line(desk, &order).await, "amount": eur("14.31")}]);
    desk.admin.mutate("RefundOrderItems", "", json!({"orderId": order, "items": [], "amounts": amounts})).await;
    assert_eq!(current(desk, &order, "subtotal adjustment includedTax total").await, "397.53 14.31 63.87 383.22");
}

/// The shop already has an order with three even swaps and a refund.
async fn exchanges_count_by_their_difference(desk: &Desk) {
    for (bought, taken) in [("60", "24"), ("24", "60")] {
        swap(desk, &buy(desk, "ada", bought, 1, "pm_card_visa").await, taken).await;
    }
    let (from, to) = (Utc::now().date_naive() - Days::new(1), Utc::now().date_naive() + Days::new(1));
    let summary =
        format!(r#"salesSummary(from: "{from}", to: "{to}") {{ {} }}"#, amounts("grossSales refunds exchanges"));
    let [gross, refunds, exchanges] = ["431.27", "41.92", "1033.81"].map(|amount| json!({"amount": amount}));
    desk.wait_for(&summary, json!([{"grossSales": gross, "refunds": refunds, "exchanges": exchanges}])).await;

    let file = desk.admin.book_file(&format!("refunds.csv?from={from}&to={to}")).await.text().await.expect("a file");
    let gross_of = |kind: &str| -> i64 {
        file.lines().filter(|row| row.contains(kind)).filter_map(|row| row.rsplit(',').nth(1)).map(cents).sum()
    };
    assert_eq!([",refund,", ",exchange,"].map(gross_of), [-5031, -124_059]);
    eventually(SOON, || async {
        let reports = desk.get("reports { salesPerDay { gross { amount } refunded { amount } } }").await;
        let days = reports["salesPerDay"].as_array().expect("days");
        let sum = |name: &str| days.iter().filter_map(|day| day[name]["amount"].as_str()).map(cents).sum::<i64>();
        if ["gross", "refunded"].map(sum) == [51_753, 5031] { Ok(()) } else { Err(reports.to_string()) }
    })
    .await;
}

async fn parcels_collect_the_balance_once_and_only_paid_money_is_spent(desk: &Desk) {
    let order = &buy(desk, "ben", "40", 4, "cash_on_delivery").await;
    let spent = |amount: &str| {
        let field = r#"customers(q: "ben@example.com") { edges { node { totalSpent { amount } } } }"#;
        desk.wait_for(field, json!({"edges": [{"node": {"totalSpent": [{"amount": amount}]}}]}))
    };
    spent("0.00").await;
    let unit = json!({"orderId": order, "items": one_unit(&last_line(desk, order).await)});
    let ship = || desk.admin.mutate("CreateFulfillment", "fulfillment { id }", unit.clone());
    let lost = ship().await["fulfillment"]["id"].take();
    ship().await;
    assert_eq!(current(desk, order, "paid due amountToCollect").await, "0.00 160.00 80.00");
    desk.admin.mutate("CancelFulfillment", "", json!({"id": lost})).await;
    desk.admin.mutate("MarkOrderPaid", "", json!({"orderId": order, "amount": eur("50")})).await;
    spent("50.00").await;
    ship().await;
    ship().await;
    swap(desk, order, "45").await;
    desk.admin.mutate("CreateFulfillment", "", json!({"orderId": order})).await;
    let parcels = of_order(desk, order, "fulfillments { amountToCollect { amount } }").await;
    let asked = parcels["fulfillments"].as_array().expect("parcels").iter().map(|it| &it["amountToCollect"]["amount"]);
    assert_eq!(json!(Vec::from_iter(asked)), json!([null, "40.00", "30.00", "40.00", "45.00"]));

    let unpaid = buy(desk, "ben", "50", 1, "cash_on_delivery").await;
    desk.admin.mutate("CancelOrder", "", json!({"id": unpaid})).await;
    assert_eq!(current(desk, &unpaid, "total paid refundPending due").await, "0.00 0.00 0.00 0.00");
}

async fn buy(desk: &Desk, name: &str, price: &str, quantity: u32, method: &str) -> String {
    let guest = desk.shop.client().as_guest(&format!("{name}@example.com")).await;
    let product = desk.admin.create_product("Coat", price, quantity).await;
    let order = guest.checkout(&guest.cart_with(&product, quantity).await, method).await;
    guest.order_in(&order, &["CONFIRMED"], SOON).await;
    order
}

/// Replaces a unit of the last line with a new product.
async fn swap(desk: &Desk, order: &str, price: &str) {
    let add = json!([{"productId": desk.admin.create_product("Coat", price, 1).await, "quantity": 1}]);
    let input = json!({"orderId": order, "add": add, "remove": one_unit(&last_line(desk, order).await)});
    desk.admin.mutate("EditOrder", "", input).await;
}

async fn last_line(desk: &Desk, order: &str) -> Value {
    desk.admin.items_of(order).await.pop().expect("a line")["id"].take()
}

async fn of_order(desk: &Desk, order: &str, fields: &str) -> Value {
    desk.get(&format!(r#"order(id: "{order}") {{ {fields} }}"#)).await
}

/// Returns these amounts of the current order, separated by spaces like their names.
async fn current(desk: &Desk, order: &str, names: &str) -> String {
    let found = of_order(desk, order, &format!("current {{ {} }}", amounts(names))).await;
    Vec::from_iter(names.split(' ').filter_map(|name| found["current"][name]["amount"].as_str())).join(" ")
}

fn amounts(names: &str) -> String {
    format!("{names} ").replace(' ', " { amount } ")
}

fn cents(amount: &str) -> i64 {
    amount.replace('.', "").parse().expect("an amount")
}
