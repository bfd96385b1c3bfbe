//! The signed links in order emails.

mod digital_goods;
mod reviews;

use std::time::Duration;

use serde_json::{Value, json};
use service::Role;
use testkit::{MailServer, eventually};

use crate::support::after_sale::one_unit;
use crate::support::client::http_without_redirects;
use crate::support::{Shop, Transport};
use crate::surface::World;
use crate::surface::fixtures::Fixtures;

const SOON: Duration = Duration::from_secs(30);
const VIEW: &str = "query($id: ID!, $token: String!) { linkedOrder(id: $id, token: $token) {
    number status items { name } shippingAddress { fullName } } }";

/// Returns the token of the link to `order` in the next email.
async fn next_token(mail: &mut MailServer, order: &str) -> String {
    let (text, link) = (mail.next_email().await.text, format!("https://shop.test/orders/{order}/view#token="));
    text.lines().find_map(|line| line.strip_prefix(&link)).unwrap_or_else(|| panic!("no link in {text}")).to_owned()
}

#[tokio::test]
async fn the_link_in_an_email_shows_a_guest_that_order_and_no_other() {
    let mut mail = MailServer::start().await;
    let settings = [("SMTP_URL", mail.url()), ("MAIL_FROM", "orders@shop.test"), ("SHOP_URL", "https://shop.test")];
    let shop = Shop::in_processes_with(Transport::Postgres, &settings).await;
    let (admin, anonymous) = (shop.client().signed_in(Role::Admin), shop.client());
    let view = async |id: &str, token: &str| {
        anonymous.graphql(VIEW, json!({"id": id, "token": token})).await["linkedOrder"].clone()
    };
    let product = admin.create_product("Ceylon", "12.50", 9).await;
    let guest = anonymous.as_guest("ines@reader.test").await;

    let order = guest.checkout(&guest.cart_with(&product, 1).await, "pm_card_visa").await;
    let confirmed = next_token(&mut mail, &order).await;
    let expected = json!({"number": "P-100001", "status": "CONFIRMED", "items": [{"name": "Ceylon"}],
                          "shippingAddress": {"fullName": "Ada Lovelace"}});
    assert_eq!(view(&order, &confirmed).await, expected);

    let other = guest.checkout(&guest.cart_with(&product, 1).await, "pm_card_chargeDeclined").await;
    let failed = next_token(&mut mail, &other).await;
    assert_eq!(view(&other, &failed).await["status"], "COMPENSATED");
    assert_eq!(view(&other, &confirmed).await, Value::Null);
    assert_eq!(view(&order, "").await, Value::Null);
    anonymous.with_token(&confirmed).try_graphql("{ me { id } }", json!({})).await.expect_err("a link is no login");

    let erase = format!("UPDATE orders.orders SET shipping_address = NULL WHERE id = '{other}'");
    shop.database.owner().await.batch_execute(&erase).await.expect("erase the address");
    let erased = view(&other, &failed).await;
    assert_eq!((&erased["number"], &erased["shippingAddress"]), (&json!("P-100002"), &Value::Null));

    let id = guest.graphql("{ me { id } }", json!({})).await["me"]["id"].clone();
    let correct =
        r#"mutation($id: ID) { updateProfile(input: {id: $id, email: "agnes@reader.test"}) { user { id } } }"#;
    admin.graphql(correct, json!({"id": id})).await;
    assert_eq!(view(&order, &confirmed).await, Value::Null, "it went to the wrong address");
    assert_eq!(mail.next_email().await.to, ["ines@reader.test"], "the previous address is notified");
    admin.graphql("mutation($id: ID!) { shipOrder(input: {id: $id}) { order { id } } }", json!({"id": order})).await;
    let shipped = next_token(&mut mail, &order).await;
    assert_eq!(view(&order, &shipped).await["status"], "SHIPPED");

    let guest = anonymous.as_guest("mira@reader.test").await;
    let order = guest.checkout(&guest.cart_with(&product, 1).await, "pm_card_visa").await;
    let token = next_token(&mut mail, &order).await;
    assert_eq!(view(&order, &token).await["status"], "CONFIRMED");
    guest.graphql("mutation { deleteAccount(input: {}) { userErrors { code } } }", json!({})).await;
    assert_eq!(mail.next_email().await.to, ["mira@reader.test"], "the deletion is confirmed");
    assert_eq!(view(&order, &token).await["status"], "CONFIRMED", "the order is still open");

    let rated = Box::pin(reviews::a_buyer_reviews_a_shipped_product_once(&shop, &mut mail)).await;
    let mut buyer = digital_goods::Buyer::of(&shop, mail).await;
    Box::pin(buyer.sends_each_recipient_a_gift()).await;
    Box::pin(buyer.keeps_codes_when_staff_change_the_address()).await;
    Box::pin(buyer.downloads_from_payment_to_refund()).await;
    Box::pin(buyer.loses_test_downloads_in_a_live_shop()).await;
    reviews::test_reviews_leave_a_live_shop(&anonymous, &rated).await;
}

#[tokio::test]
async fn a_link_pays_a_balance_and_reveals_store_credit_but_hides_staff_texts() {
    let world = World::open().await;
    let owner = world.person(Role::User).await;
    let names = json!(["$order", "$link", "$order_item", "$product"]);
    let made = Fixtures::of(&world, "orders", &owner).fill_json(&names).await;
    let [order, token, item, product] = [0, 1, 2, 3].map(|at| &made[at]);
    let (admin, anonymous) = (world.shop.client().signed_in(Role::Admin), world.shop.client());
    let query = "query($id: ID!, $token: String!) { linkedOrder(id: $id, token: $token) { balanceDue { amount }
        currentTotal { amount } giftCards { id transactions { kind } } payments { method refunds { reason } } } }";
    let view_when = async |is_ready: fn(&Value) -> bool| {
        eventually(SOON, || async {
            let view = anonymous.try_graphql(query, json!({"id": order, "token": token})).await?["linkedOrder"].take();
            if is_ready(&view) { Ok(view) } else { Err(view.to_string()) }
        })
        .await
    };

    let edit = json!({"orderId": order, "add": [{"productId": product, "quantity": 1}]});
    admin.mutate("EditOrder", "", edit).await;
    let part = json!({"orderId": order, "amount": {"amount": "1.00", "currencyCode": "EUR"}});
    let marked = admin.mutate("MarkOrderPaid", "order { balanceDue { amount } }", part).await;
    assert_eq!(marked["order"]["balanceDue"]["amount"], "3.20");
    let lists = "{ due: orders(balanceDue: true, view: UNPAID, paymentStatus: PARTIALLY_PAID) { edges { node { id } } }
        others: orders(balanceDue: false) { edges { node { id } } } }";
    let expected = json!({"due": {"edges": [{"node": {"id": order}}]}, "others": {"edges": []}});
    assert_eq!(admin.graphql(lists, json!({})).await, expected);

    let pay = |token: &Value| json!({"orderId": order, "paymentMethod": "hosted", "token": token});
    let refusal = anonymous.try_mutate("PayOrderBalance", "", pay(&json!("wrong"))).await.expect_err("a wrong token");
    assert!(refusal.contains("ORDER_NOT_FOUND"), "{refusal}");
    let page = anonymous.mutate("PayOrderBalance", "paymentUrl", pay(token)).await;
    let url = format!("{}{}", world.shop.url("gateway"), page["paymentUrl"].as_str().expect("a page"));
    http_without_redirects().post(url).form(&[("outcome", "pay")]).send().await.expect("pay");
    let checked = anonymous.mutate("CheckPayment", "order { id }", json!({"orderId": order, "token": token})).await;
    assert_eq!(checked["order"], Value::Null);
    view_when(|view| view["balanceDue"]["amount"] == "0.00").await;
    let history = "query($id: ID!) { orderHistory(orderId: $id) { kind byStaff amount { amount } } }";
    let paid = |amount: &str, by_staff| json!({"kind": "order.pay", "byStaff": by_staff, "amount": {"amount": amount}});
    let other = |kind: &str, by_staff| json!({"kind": kind, "byStaff": by_staff, "amount": null});
    let entries = [
        paid("3.20", false),
        paid("1.00", true),
        other("order.edit", true),
        paid("8.40", false),
        other("order.create", false),
    ];
    eventually(SOON, || async {
        let found = admin.try_graphql(history, json!({"id": order})).await?;
        if found["orderHistory"] == json!(entries) { Ok(()) } else { Err(found.to_string()) }
    })
    .await;

    let refund = json!({"orderId": order, "items": one_unit(item), "reason": "haggler", "destination": "STORE_CREDIT"});
    admin.mutate("RefundOrderItems", "", refund).await;
    let view = view_when(|view| view["giftCards"][0].is_object()).await;
    assert_eq!(view["currentTotal"]["amount"], "8.40");
    assert!(view["giftCards"][0]["transactions"].is_null() && !view.to_string().contains("haggler"), "{view}");
    let reveal = json!({"orderId": order, "giftCardId": view["giftCards"][0]["id"], "token": token});
    let code = anonymous.mutate("RevealGiftCard", "code", reveal).await["code"].take();
    let card = anonymous.mutate("CheckGiftCard", "giftCard { balance { amount } }", json!({"code": code})).await;
    assert_eq!(card["giftCard"]["balance"]["amount"], "4.20");
}
