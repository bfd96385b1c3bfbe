//! Reminders of abandoned checkouts and of new stock, with two replicas of orders.

use std::process::{Child, Stdio};

use database::lifecycle::Restore;
use serde_json::{Value, json};
use testkit::{ReceivedEmail, eventually, reserve_ports};

use super::{Desk, Processes, SOON, assert_refused, get};
use crate::support::drafts::address_of;
use crate::support::oracle::count;

struct Replica(Child);

impl Drop for Replica {
    fn drop(&mut self) {
        drop(self.0.kill().and_then(|()| self.0.wait()));
    }
}

fn after<'a>(email: &'a ReceivedEmail, start: &str) -> &'a str {
    email.text.split_once(start).and_then(|(_, rest)| rest.split_whitespace().next()).expect("a link")
}

impl Desk {
    /// Leaves a checkout with consent, and returns its cart.
    async fn abandon(&self, email: &str) -> Value {
        let public = self.shop.client();
        let line = json!({"productId": self.product, "quantity": 2, "metadata": [{"key": "note", "value": "typed"}]});
        let cart = public.mutate("AddToCart", "cart { id }", line).await["cart"]["id"].take();
        let consent = json!({"cartId": cart, "email": email, "language": "de"});
        // The settings take a moment to reach orders.
        eventually(SOON, || public.try_mutate("SetCheckoutReminder", "", consent.clone())).await;
        cart
    }

    async fn email_about(&mut self, subject: &str) -> ReceivedEmail {
        loop {
            let email = self.mail.next_email().await;
            if email.subject.contains(subject) {
                return email;
            }
        }
    }
}

#[tokio::test]
async fn a_reminder_is_sent_once_and_not_after_a_purchase_unsubscribe_erasure_or_restore() {
    let mut desk = Desk::open(Processes::Separate).await;
    let mut second = desk.shop.command(&["serve", "orders"]);
    second.env("ORDERS_PORT", reserve_ports().start.to_string()).stdout(Stdio::null());
    let mut replica = Replica(second.spawn().unwrap());
    let (public, owner) = (desk.shop.client(), desk.shop.database.owner().await);
    let sold_out = desk.admin.create_product("Sencha", "9.00", 0).await;
    let request = |email: &str| json!({"productId": sold_out, "email": email});
    assert_refused(&public, "RequestStockNotification", request("ines@example.com"), "FORM_UNAVAILABLE").await;
    desk.admin.mutate("UpdateShop", "", json!({"reminders": {"abandonedCheckout": true, "backInStock": true}})).await;

    let cart = desk.abandon("ines@example.com").await;
    for email in ["buyer@example.com", "erased@example.com", "Gone+tag@example.com"] {
        desk.abandon(email).await;
    }
    public.mutate("SetCheckoutReminder", "", json!({"cartId": desk.abandon("withdrawn@example.com").await})).await;
    let guest = desk.shop.client().as_guest("closed@example.com").await;
    let consent = json!({"cartId": guest.cart_with(&desk.product, 1).await, "email": "closed@example.com"});
    guest.mutate("SetCheckoutReminder", "", consent).await;
    assert!(get(&guest, "exportMyData").await.to_string().contains("1 × Assam"));
    guest.mutate("DeleteAccount", "", json!({})).await;
    desk.buy("buyer@example.com", "Bea", "pm_card_visa").await;
    let erased = desk.admin.mutate("CreateCustomer", "customer { id }", json!({"email": "erased@example.com"})).await;
    let export = desk.get(&format!("customerData(id: {})", erased["customer"]["id"])).await;
    assert!(export.to_string().contains("2 × Assam"), "{export}");
    desk.admin.mutate("EraseCustomer", "", erased["customer"].clone()).await;

    for name in ["ines", "ines+again", "gone", "unconfirmed"] {
        public.mutate("RequestStockNotification", "", request(&format!("{name}@example.com"))).await;
    }
    for _ in 0..3 {
        let email = desk.email_about("back-in-stock request").await;
        let url = format!("{}/unsubscribe/{}", desk.shop.url("gateway"), after(&email, "/unsubscribe/"));
        assert_eq!(reqwest::get(&url).await.unwrap().status(), 200, "a GET changes nothing");
        let token = json!({"token": after(&email, "#token=")});
        assert_refused(&public, "RecoverCart", token.clone(), "INVALID_LINK").await;
        if email.to != ["unconfirmed@example.com"] {
            public.mutate("ConfirmStockNotification", "", token).await;
        }
        if email.to == ["gone@example.com"] {
            let click = reqwest::Client::new().post(url).body("List-Unsubscribe=One-Click");
            assert_eq!(click.send().await.unwrap().status(), 200);
        }
    }
    desk.abandon("gone@example.com").await;

    desk.admin.mutate("AdjustStock", "", json!({"productId": sold_out, "change": 1, "reason": "Delivery"})).await;
    let hours_pass = "UPDATE cart.carts SET updated_at = now() - interval '2 hours';
        UPDATE orders.reminders SET ready_at = ready_at - interval '2 hours'";
    owner.batch_execute(hours_pass).await.unwrap();
    let reminder = desk.email_about("Ihr Warenkorb").await;
    assert!(reminder.text.contains("2 × Assam") && !reminder.text.contains("typed"), "{}", reminder.text);
    let open = "SELECT count(*) FROM orders.reminders r LEFT JOIN orders.mails m ON m.id = mail_id
        WHERE stopped IS NULL AND ready_at IS NOT NULL AND sent_at IS NULL";
    eventually(SOON, || async { (count(&owner, open).await == 0).then_some(()).ok_or(open.to_owned()) }).await;
    let sent = "SELECT array_agg(template || ' ' || email ORDER BY template) FROM orders.mails m
        LEFT JOIN orders.reminders ON mail_id = m.id WHERE sent_at IS NOT NULL AND template IN ('back_in_stock', 'checkout_reminder')";
    let sent: Vec<String> = owner.query_one(sent, &[]).await.unwrap().get(0);
    assert_eq!(sent, ["back_in_stock ines@example.com", "checkout_reminder ines@example.com"]);
    assert!(replica.0.try_wait().unwrap().is_none());

    let link = json!({"token": after(&reminder, "/de/reminders/cart#token=")});
    let copy = public.mutate("RecoverCart", "cart { id }", link.clone()).await;
    assert_ne!(copy["cart"]["id"], cart);
    assert_eq!(public.mutate("RecoverCart", "cart { id }", link).await, copy);
    let lines = |id: &Value| format!("cart(id: {id}) {{ items {{ quantity metadata {{ value }} }} }}");
    assert_eq!(get(&public, &lines(&copy["cart"]["id"])).await, get(&public, &lines(&cart)).await);
    let order =
        json!({"cartId": copy["cart"]["id"], "paymentMethod": "pm_card_visa", "shippingAddress": address_of("Ines")});
    desk.shop.client().as_guest("ines@work.example").await.mutate("Checkout", "", order).await;
    let summary = json!({"sent": 1, "recovered": 1, "recoveredTotals": [{"currencyCode": "EUR"}]});
    desk.wait_for("abandonedCheckoutSummary { sent recovered recoveredTotals { currencyCode } }", summary).await;
    desk.abandon("ines+2@example.com").await;
    desk.abandon("restored@example.com").await;
    let statuses = ["SCHEDULED", "LIMITED", "UNSUBSCRIBED", "UNSUBSCRIBED", "RECOVERED"];
    assert_eq!(desk.list("abandonedCheckouts", "status").await, statuses);

    let table = orders::lifecycle::TABLES.iter().find(|table| table.name == "reminders").unwrap();
    let Restore::Kept([requests, rule]) = table.restore else { panic!("no restore rule") };
    let backup = "DELETE FROM suppressions; UPDATE reminders SET stopped = NULL, mail_id = NULL";
    owner
        .batch_execute(&format!("SET search_path = orders; {}; {}; {backup}", requests.save, rule.save))
        .await
        .unwrap();
    owner.batch_execute(rule.merge).await.unwrap();
    assert!(count(&owner, "SELECT count(*) FROM reminders").await > 1, "a new installation keeps all stock requests");
    owner.batch_execute(requests.merge).await.unwrap();
    assert_eq!(count(&owner, "SELECT count(*) FROM suppressions").await, 1);
    let kept: String = owner.query_one("SELECT email FROM reminders", &[]).await.unwrap().get(0);
    assert_eq!(kept, "unconfirmed@example.com", "only the request that still waited");

    for (name, is_accepted) in [("Matcha", true), ("Bancha", true), ("Oolong", false)] {
        let input = json!({"productId": desk.admin.create_product(name, "9.00", 0).await, "email": kept});
        assert_eq!(public.try_mutate("RequestStockNotification", "", input).await.is_ok(), is_accepted, "{name}");
    }
}
