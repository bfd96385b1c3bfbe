//! A gift card from its purchase to its emails and its use.

use serde_json::json;
use service::Role;
use testkit::MailServer;

use crate::faults::chaos::mixed::checkout_input;
use crate::support::drafts::eur;
use crate::support::hosted::Pages;
use crate::support::{Client, Shop, Transport, imported, oracle};

/// Returns the text of the next email that contains `wanted`.
async fn email_with(mail: &mut MailServer, wanted: &str) -> String {
    loop {
        let text = mail.next_email().await.text;
        if text.contains(wanted) {
            return text;
        }
    }
}

#[tokio::test]
async fn a_bought_gift_card_is_emailed_pays_an_order_and_can_be_sent_again() {
    let mut mail = MailServer::start().await;
    let settings = [("SMTP_URL", mail.url()), ("MAIL_FROM", "orders@shop.test"), ("SHOP_URL", "https://shop.test")];
    let shop = Shop::in_processes_with(Transport::Postgres, &settings).await;
    let (admin, guest) = (shop.client().signed_in(Role::Admin), shop.client().as_guest("ines@reader.test").await);
    let card = json!({"name": "Gift card", "sku": "GIFT", "price": eur("25.00"), "stockQuantity": 5,
        "taxClass": "prost-gift-card"});
    let card = admin.mutate("CreateProduct", "product { id }", card).await;
    let tea = admin.create_product("Ceylon", "10.00", 9).await;
    let cart = guest.cart_with(&tea, 1).await;
    guest.add(Some(&cart), card["product"]["id"].as_str().expect("an id"), 1).await;
    let purchase = json!({"id": guest.checkout(&cart, "pm_card_visa").await});
    let text = email_with(&mut mail, "Code: ").await;
    assert!(text.contains("Balance: €25.00") && !text.contains("#token="), "{text}");
    let code = text.lines().find_map(|line| line.strip_prefix("Code: ")).expect("a code");

    let cart = json!(guest.cart_with(&tea, 1).await);
    let order = guest.mutate("Checkout", "order { id }", checkout_input(&cart, "none", &[&json!(code)])).await;
    email_with(&mut mail, "Paid with gift card: €10.00").await;
    for (client, expected) in [(&guest, "ORDER_NOT_CANCELLABLE"), (&admin, "GIFT_CARD_SPENT")] {
        let refusal = client.try_mutate("CancelOrder", "", purchase.clone()).await.expect_err("the card was issued");
        assert!(refusal.contains(expected), "{refusal}");
    }

    let cards = admin.graphql("{ giftCards(first: 1) { edges { node { id } } } }", json!({})).await;
    let send = json!({"id": cards["giftCards"]["edges"][0]["node"]["id"], "email": "mira@reader.test"});
    admin.mutate("SendGiftCard", "", send).await;
    assert!(email_with(&mut mail, code).await.contains("Balance: €15.00"));

    guest.mutate("CancelOrder", "", json!({"id": order["order"]["id"]})).await;
    email_with(&mut mail, "goes back to that card").await;

    returning_to_the_cart_frees_the_card_and_the_last_unit(&shop, &guest, code).await;
    let paid = admin.graphql("query($id: ID!) { order(id: $id) { payments { id } } }", purchase).await;
    let refund = json!({"paymentId": paid["order"]["payments"][0]["id"], "amount": eur("3.00"), "reason": "Late"});
    admin.mutate("RefundPayment", "", refund).await;
    loop {
        let text = mail.next_email().await.text;
        assert!(!text.contains("goes back to that card"), "a return to the cart sends no email: {text}");
        if text.contains("We are refunding €3.00") {
            break;
        }
    }
}

async fn returning_to_the_cart_frees_the_card_and_the_last_unit(shop: &Shop, guest: &Client, code: &str) {
    let pot = shop.client().signed_in(Role::Admin).create_product("Teapot", "40.00", 1).await;
    let cart = json!(guest.cart_with(&pot, 1).await);
    for expected in ["CANCELLED", "CONFIRMED"] {
        let placed = guest.mutate("Checkout", "order { id }", checkout_input(&cart, "hosted", &[&json!(code)])).await;
        let id = placed["order"]["id"].as_str().expect("an id");
        let visit = Pages::of(shop).open(guest, id).await.expect("a page");
        if expected == "CONFIRMED" {
            visit.pay().await;
        }
        let returned = guest.mutate("ReturnToCart", "order { status }", json!({"orderId": id})).await;
        assert_eq!(returned["order"]["status"], expected);
    }
}

#[tokio::test]
async fn the_codes_of_imported_cards_are_emailed_on_request_and_once() {
    let mut mail = MailServer::start().await;
    let settings = [("SMTP_URL", mail.url()), ("MAIL_FROM", "orders@shop.test"), ("SHOP_URL", "https://shop.test")];
    let shop = Shop::in_processes_with(Transport::Postgres, &settings).await;
    let (admin, owner) = (shop.client().signed_in(Role::Admin), shop.database.owner().await);
    imported::import_one(&shop, "customers", json!({"email": "ines@reader.test"})).await;
    let user: uuid::Uuid = owner.query_one("SELECT id FROM users.users WHERE is_imported", &[]).await.unwrap().get(0);
    for (id, user) in [("1", Some(user)), ("2", None)] {
        let card = json!({"source_id": id, "last_characters": "a1b2", "balance": imported::euros("25.00"),
            "disabled": false, "expired": false, "user_id": user});
        imported::import_one(&shop, "gift-cards", card).await;
    }
    for (with_email, mails) in [(1, 0), (0, 1), (0, 1)] {
        let found = admin.graphql("{ unsentGiftCards { withEmail withoutEmail } }", json!({})).await;
        assert_eq!(found["unsentGiftCards"], json!({"withEmail": with_email, "withoutEmail": 1}));
        assert_eq!(oracle::count(&owner, "SELECT count(*) FROM orders.mails").await, mails);
        admin.graphql("mutation { sendImportedGiftCards { userErrors { code } } }", json!({})).await;
    }
    let text = email_with(&mut mail, "Code: ").await;
    assert!(text.contains("Balance: €25.00") && text.contains("A1B2"), "{text}");
}
