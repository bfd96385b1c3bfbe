//! Card holds, from the checkout to the parcel, with the emails and invoices of their orders.

use std::time::Duration;

use serde_json::{Value, json};
use service::Role;
use testkit::{MailServer, eventually};

use crate::support::after_sale::one_unit;
use crate::support::app::App;
use crate::support::hosted::Pages;
use crate::support::{Shop, oracle};

const SOON: Duration = Duration::from_secs(60);

#[tokio::test]
async fn goods_leave_only_after_the_capture_or_a_confirmation() {
    let (mut mail, app) = tokio::join!(MailServer::start(), App::start());
    let settings = [
        ("SMTP_URL", mail.url()),
        ("MAIL_FROM", "orders@shop.test"),
        ("SHOP_URL", "https://shop.test"),
        ("WEBHOOKS_ALLOW_PRIVATE", "true"),
    ];
    let shop = Shop::with_settings(&settings, None).await;
    let (admin, owner) = (shop.client().signed_in(Role::Admin), shop.database.owner().await);
    admin.turn_invoices_on().await;
    admin.mutate("UpdateShop", "", json!({"chargeAtShipping": true})).await;
    app.connect(&admin, &["LABELS"]).await;
    let (tea, shopper) =
        (admin.create_product("Tea", "10.00", 100).await, shop.client().as_guest("ada@reader.test").await);

    let mut orders = Vec::new();
    for _ in 0..6 {
        let order = shopper.checkout(&shopper.cart_with(&tea, 2).await, "hosted").await;
        Pages::of(&shop).open(&shopper, &order).await.expect("a page").pay().await;
        shopper.order_in(&order, &["CONFIRMED"], SOON).await;
        let email = mail.next_email().await;
        assert!(email.text.contains("20.00 is reserved on your card") && !email.text.contains("due"), "{}", email.text);
        assert_eq!(email.attachments, []);
        orders.push(order);
    }
    let [cancelled, lowered, labelled, expired, short, stalled] = &orders[..] else { unreachable!() };
    admin.mutate("UpdateShop", "", json!({"chargeAtShipping": false})).await;

    // Waits for the payment status, the amounts that are paid, held and due, and the number of invoices.
    let reaches = async |id: &str, expected: &str| {
        let query = "query($id: ID!) { order(id: $id) { paymentStatus current { paid { amount } } amountHeld { amount }
            balanceDue { amount } invoices { kind } } }";
        eventually(SOON, || async {
            let it = admin.try_graphql(query, json!({"id": id})).await?["order"].take();
            let [paid, held, due] =
                [&it["current"]["paid"], &it["amountHeld"], &it["balanceDue"]].map(|it| &it["amount"]);
            let invoices = it["invoices"].as_array().map_or(0, Vec::len);
            let found = format!("{} {paid} {held} {due} {invoices}", it["paymentStatus"]).replace('"', "");
            if found == expected { Ok(()) } else { Err(found) }
        })
        .await;
    };
    let refusal = async |name: &str, input: Value| admin.try_mutate(name, "", input).await.expect_err(name);
    let at_provider = async |id: &str, change: &str| {
        let sql = format!("UPDATE payments.test_provider_charges SET {change} WHERE order_id = '{id}'");
        owner.batch_execute(&sql).await.expect("change the ledger");
    };

    reaches(cancelled, "AUTHORIZED 0.00 20.00 0.00 0").await;
    assert!(refusal("IssueInvoice", json!({"orderId": cancelled})).await.contains("ORDER_NOT_INVOICEABLE"));
    let pay = json!({"orderId": cancelled, "paymentMethod": "hosted"});
    assert!(refusal("PayOrderBalance", pay).await.contains("NOTHING_DUE"));
    shopper.mutate("CancelOrder", "", json!({"id": cancelled})).await;
    let email = mail.next_email().await.text;
    assert!(email.contains("Your card was not charged") && !email.contains("refund"), "{email}");
    reaches(cancelled, "VOIDED 0.00 null 0.00 0").await;
    assert!(refusal("CapturePayment", json!({"orderId": cancelled})).await.contains("PAYMENT_NOT_HELD"));

    let unit = one_unit(&admin.items_of(lowered).await[0]["id"]);
    admin.mutate("CancelOrderItems", "", json!({"orderId": lowered, "items": unit})).await;
    at_provider(expired, "status = 'voided'").await;
    at_provider(short, "status = 'captured', amount = 5").await;
    let batch = json!({"orders": ([lowered, expired, short].map(|id| json!({"orderId": id})))});
    let shipped = admin.mutate("ShipOrders", "results { userErrors { code } }", batch).await;
    let codes = [0, 1, 2].map(|order| shipped["results"][order]["userErrors"][0]["code"].as_str());
    assert_eq!(codes, [None, Some("PAYMENT_HOLD_LOST"), Some("PAYMENT_HOLD_LOST")]);
    reaches(lowered, "PAID 10.00 null 0.00 2").await;
    reaches(short, "PARTIALLY_PAID 5.00 null 15.00 1").await;
    reaches(expired, "UNPAID 0.00 null 20.00 1").await;
    assert!(refusal("ShipOrder", json!({"id": expired})).await.contains("PAYMENT_HOLD_LOST"));
    admin.mutate("MarkOrderPaid", "", json!({"orderId": expired})).await;
    admin.mutate("ShipOrder", "", json!({"id": expired})).await;

    let customs = json!({"id": tea, "weightGrams": 100, "tariffCode": "090240", "originCountry": "IN"});
    admin.mutate("UpdateProduct", "", customs).await;
    admin.buy_labels(&[labelled]).await;
    admin.labels_in(labelled, &["BOUGHT"]).await;
    reaches(labelled, "PAID 20.00 null 0.00 1").await;

    let outage = "CREATE FUNCTION payments.fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
        CREATE TRIGGER fail BEFORE UPDATE ON payments.test_provider_charges EXECUTE FUNCTION payments.fail()";
    owner.batch_execute(outage).await.expect("break the provider");
    assert!(refusal("CapturePayment", json!({"orderId": stalled})).await.contains("CAPTURE_UNCONFIRMED"));
    assert!(refusal("ShipOrder", json!({"id": stalled})).await.contains("UNAVAILABLE"));
    admin.mutate("ShipOrder", "", json!({"id": stalled, "shipAnyway": true})).await;
    reaches(stalled, "AUTHORIZED 0.00 20.00 0.00 0").await;
    owner.batch_execute("DROP FUNCTION payments.fail CASCADE").await.expect("repair the provider");
    reaches(stalled, "PAID 20.00 null 0.00 1").await;
    oracle::holds(&shop, 0, SOON).await;
}
