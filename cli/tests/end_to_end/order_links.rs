//! The signed links in order emails.

use serde_json::{Value, json};
use service::Role;
use testkit::MailServer;

use crate::support::{Shop, Transport};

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
    admin.graphql("mutation($id: ID!) { shipOrder(input: {id: $id}) { order { id } } }", json!({"id": order})).await;
    let shipped = next_token(&mut mail, &order).await;
    assert_eq!(view(&order, &shipped).await["status"], "SHIPPED");

    let guest = anonymous.as_guest("mira@reader.test").await;
    let order = guest.checkout(&guest.cart_with(&product, 1).await, "pm_card_visa").await;
    let token = next_token(&mut mail, &order).await;
    assert_eq!(view(&order, &token).await["status"], "CONFIRMED");
    guest.graphql("mutation { deleteAccount(input: {}) { userErrors { code } } }", json!({})).await;
    assert_eq!(view(&order, &token).await, Value::Null);
}
