use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use testkit::eventually;

use super::{Desk, Processes, SOON, assert_refused};
use crate::support::after_sale::one_unit;
use crate::support::drafts::eur;

const EMAIL: &str = "ines@example.com";

#[tokio::test]
async fn orders_are_listed_tagged_and_shipped_from_a_file_once() {
    let desk = Desk::open(Processes::One).await;
    let admin = &desk.admin;
    let paid = desk.buy(EMAIL, "Ines Probst", "pm_card_visa").await;
    let declined = desk.buy(EMAIL, "Ines Probst", "pm_card_chargeDeclined").await;
    let cancelled = desk.buy(EMAIL, "Otto Probst", "pm_card_visa").await;
    admin.mutate("CancelOrder", "", json!({"id": cancelled})).await;
    let returned = Box::pin(admin.sell_and_take_back(&desk.shop.client().as_guest(EMAIL).await, &desk.product)).await;
    let unpaid = admin.complete(&admin.draft(EMAIL, json!({})).await, "hosted").await;
    admin.order_in(&unpaid, &["INVENTORY_RESERVED"], SOON).await;
    let unit = one_unit(&admin.items_of(&paid).await[0]["id"]);
    admin.mutate("CreateFulfillment", "", json!({"orderId": paid, "items": unit})).await;
    admin.mutate("TagOrders", "", json!({"orderIds": [paid, unpaid], "add": ["Gift", "Eilig"]})).await;
    admin.mutate("TagOrders", "", json!({"orderIds": [unpaid], "remove": ["gift"]})).await;
    let many = Vec::from_iter((0..19).map(|number| number.to_string()));
    assert_refused(admin, "TagOrders", json!({"orderIds": [paid], "add": many}), "TOO_MANY_TAGS").await;
    for (filter, ids) in [
        ("view: ALL", vec![&unpaid, &returned, &cancelled, &paid]),
        ("view: TO_SHIP", vec![&paid]),
        ("view: UNPAID", vec![&unpaid]),
        ("view: RETURNS", vec![&returned]),
        ("view: CANCELLED", vec![&cancelled]),
        ("view: FAILED_CHECKOUTS", vec![&declined]),
        ("paymentStatus: PENDING", vec![&unpaid]),
        ("paymentStatus: PAID", vec![&paid]),
        ("paymentStatus: PARTIALLY_REFUNDED", vec![&returned]),
        ("paymentStatus: REFUNDED", vec![&cancelled]),
        ("paymentStatus: REFUND_PENDING", vec![]),
        ("paymentStatus: VOIDED", vec![&declined]),
        ("fulfillmentStatus: UNFULFILLED", vec![&unpaid]),
        ("fulfillmentStatus: PARTIALLY_FULFILLED", vec![&paid]),
        ("fulfillmentStatus: FULFILLED", vec![&returned]),
        ("fulfillmentStatus: NOTHING_TO_SHIP", vec![&cancelled, &declined]),
        (r#"tag: "GIFT""#, vec![&paid]),
        (r#"q: "ines", view: ALL"#, vec![&unpaid, &paid]),
        (r#"q: "probst", first: 1"#, vec![&unpaid]),
    ] {
        let edges = Vec::from_iter(ids.iter().map(|id| json!({"node": {"id": id}})));
        desk.wait_for(&format!("orders({filter}) {{ edges {{ node {{ id }} }} }}"), json!({"edges": edges})).await;
    }

    let file = STANDARD.encode("Order;Tracking\n#p100001;A1\nP-100001;A2\nP-100005;B1\nP-999999;C1\n");
    let preview = format!(r#"trackingFilePreview(contentBase64: "{file}", carrier: "DHL") {{ rows {{ status }} }}"#);
    let rows = |statuses: [&str; 4]| json!({"rows": statuses.map(|status| json!({"status": status}))});
    assert_eq!(desk.get(&preview).await, rows(["READY", "DUPLICATE", "NOT_SHIPPABLE", "UNKNOWN_ORDER"]));
    let shipment = json!({"orderId": paid, "tracking": {"carrier": "DHL", "number": "A1"}});
    admin.mutate("ShipOrders", "", json!({"orders": [shipment]})).await;
    assert_eq!(desk.get(&preview).await, rows(["ALREADY_SHIPPED", "NOT_SHIPPABLE", "NOT_SHIPPABLE", "UNKNOWN_ORDER"]));
}

#[tokio::test]
async fn the_history_names_who_acted_and_keeps_emails_to_send_again() {
    let mut desk = Desk::open(Processes::One).await;
    let admin = desk.admin.clone();
    admin.mutate("UpdateShop", "", json!({"bankTransfer": {"enabled": true, "instructions": "IBAN DE02"}})).await;
    let complete = json!({"id": admin.draft(EMAIL, json!({})).await, "paymentMethod": "bank_transfer"});
    let order = eventually(SOON, || admin.try_mutate("CompleteDraftOrder", "order { id }", complete.clone())).await["order"]["id"].take();
    desk.token_in("How to pay").await;
    eventually(SOON, || admin.try_mutate("MarkOrderPaid", "", json!({"orderId": order}))).await;
    desk.token_in("confirmed").await;
    admin.mutate("AddOrderNote", "", json!({"orderId": order, "text": "Ring twice"})).await;
    admin.mutate("ShipOrder", "", json!({"id": order})).await;
    admin.mutate("RefundPayment", "", json!({"paymentId": order, "amount": eur("1.00"), "reason": "Goodwill"})).await;
    let history = eventually(SOON, || async {
        let found = desk.get(&format!("orderHistory(orderId: {order}) {{ kind actor text emailId }}")).await;
        let text = found.to_string();
        if text.contains("refund.succeeded") && !text.contains("email.pending") { Ok(found) } else { Err(text) }
    })
    .await;
    let entries = history.as_array().unwrap();
    let by_mara =
        Vec::from_iter(entries.iter().rev().filter(|entry| entry["actor"] == "mara").map(|entry| &entry["kind"]));
    assert_eq!(
        by_mara,
        ["draft_order.save", "order.create", "order.pay", "order.add_note", "order.ship", "refund.succeeded"]
    );
    let email_id = |template: &str| &entries.iter().find(|entry| entry["text"] == template).expect(template)["emailId"];
    assert_eq!(*email_id("order_bank_transfer"), Value::Null);

    // As after 30 days.
    desk.shop.database.owner().await.batch_execute("DELETE FROM orders.mails").await.unwrap();
    admin.mutate("ResendOrderEmail", "", json!({"orderId": order, "emailId": email_id("order_confirmed")})).await;
    desk.token_in("confirmed").await;
    assert_refused(&admin, "ResendOrderEmail", json!({"orderId": order, "emailId": order}), "EMAIL_NOT_RESENDABLE")
        .await;
}
