//! One email per staff action, with its documents, the current order and the merchant's translated texts.

use serde_json::{Value, json};
use testkit::{MailServer, eventually};

use super::SOON;
use crate::support::{Client, Shop};

struct Desk<'a> {
    admin: &'a Client,
    shopper: &'a Client,
    mail: &'a mut MailServer,
    address: Value,
    mug: String,
}

/// Needs a shop with bank transfer, an automatic 10 % discount, 4.90 for shipping and 20 % added tax. Every email is read,
/// so a further one fails the next step.
pub async fn each_sends_one_email(
    shop: &Shop,
    admin: &Client,
    shopper: &Client,
    mail: &mut MailServer,
    address: Value,
) {
    let seller = json!({"company": "Teahouse", "line1": "Graben 1", "city": "Wien", "countryCode": "AT", "vatId": "ATU12345678"});
    let settings = json!({"seller": seller, "languages": ["en", "fr"], "invoices": {"footer": "Thanks"},
        "returns": {"instructions": "Use the box"}, "cashOnDelivery": {"enabled": true}, "withdrawalForm": true});
    admin.mutate("UpdateShop", "", settings).await;
    admin.mutate("SetTaxRate", "", json!({"countryCode": "AT", "percent": "20", "name": "USt"})).await;
    let list = r#"{ translations(filter: {language: "fr", kind: SHOP}) { edges { node { objectId fields { key original } } } } }"#;
    for edge in admin.graphql(list, json!({})).await["translations"]["edges"].as_array().expect("a list") {
        let french = |field: &Value| json!({"key": field["key"], "text": format!("{} (fr)", text(&field["original"]))});
        let fields: Value = edge["node"]["fields"].as_array().expect("a list").iter().map(french).collect();
        admin
            .mutate("SetTranslation", "", json!({"id": edge["node"]["objectId"], "language": "fr", "fields": fields}))
            .await;
    }
    shop.settings_are_known().await;
    let mut desk = Desk { admin, shopper, mail, address, mug: admin.create_product("Mug", "50.00", 9).await };
    Box::pin(desk.a_french_order_is_paid_and_swapped()).await;
    Box::pin(desk.each_parcel_asks_for_its_own_amount_and_a_return_sends_one_email()).await;
    desk.an_approved_withdrawal_sends_only_the_cancellation().await;
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

fn assert_has(text: &str, parts: &[&str]) {
    parts.iter().for_each(|part| assert!(text.contains(part), "{part} is missing in {text}"));
}

impl Desk<'_> {
    /// Returns the ids of an order for two mugs, and of its line.
    async fn order(&self, method: &str) -> (Value, Value) {
        let cart = self.shopper.cart_with(&self.mug, 2).await;
        let input = json!({"cartId": cart, "paymentMethod": method, "shippingAddress": self.address, "language": "fr"});
        let placed = self.shopper.mutate("Checkout", "order { id items { id } }", input).await;
        (placed["order"]["id"].clone(), placed["order"]["items"][0]["id"].clone())
    }

    async fn read(&self, order: &Value, fields: &str) -> Value {
        self.shopper.graphql(&format!("{{ order(id: {order}) {{ {fields} }} }}"), json!({})).await["order"].take()
    }

    /// Returns the text of the next email, which must have these parts, and documents with these prefixes.
    async fn email(&mut self, documents: &[&str], parts: &[&str]) -> String {
        let email = self.mail.next_email().await;
        let prefixes = email.attachments.iter().filter_map(|(name, _)| name.rsplit('-').nth(2));
        assert_eq!(Vec::from_iter(prefixes), documents, "{}", email.text);
        assert_has(&email.text, parts);
        email.text
    }

    async fn a_french_order_is_paid_and_swapped(&mut self) {
        let (order, line) = self.order("bank_transfer").await;
        self.email(&[], &["IBAN 1"]).await;
        // The orders service learns of settings within a second.
        eventually(SOON, async || {
            let shown = self
                .read(&order, "bankTransfer { instructions } discounts { name } taxLines { name }")
                .await
                .to_string();
            if shown.matches("(fr)").count() == 3 { Ok(()) } else { Err(shown) }
        })
        .await;
        self.admin.mutate("MarkOrderPaid", "", json!({"orderId": order})).await;
        self.email(&["INV"], &["Aktion (fr)", "USt (fr)", "113,88"]).await;

        for (name, notify) in [("Anna", false), ("Ben", true)] {
            let add = json!([{"productId": self.mug, "quantity": 1, "metadata": [{"key": "Gravure", "value": name}]}]);
            let swap = json!({"orderId": order, "add": add, "remove": [{"itemId": line, "quantity": 1}], "notifyCustomer": notify});
            self.admin.mutate("EditOrder", "", swap).await;
        }
        let current = [": Anna)", ": Ben)", "100,00", "18,98", "113,88"];
        let edited = self.email(&["INV", "CN"], &current).await;
        assert!(!edited.to_lowercase().contains("rembours"), "{edited}");
        let documents = self.read(&order, "invoices { xmlUrl }").await;
        let supplement = self.shopper.download(text(&documents["invoices"][1]["xmlUrl"])).await;
        assert_has(&supplement.text().await.expect("XML"), &["Gravure", ": Anna", "Thanks (fr)"]);

        let history =
            self.admin.graphql(&format!("{{ orderHistory(orderId: {order}) {{ text emailId }} }}"), json!({})).await;
        let mut entries = history["orderHistory"].as_array().expect("a list").iter();
        let confirmation = entries.find(|entry| entry["text"] == "order_confirmed").expect("it was sent");
        self.admin.mutate("ResendOrderEmail", "", json!({"orderId": order, "emailId": confirmation["emailId"]})).await;
        assert!(!self.email(&["INV"], &current).await.contains("2 × Mug"));
    }

    async fn each_parcel_asks_for_its_own_amount_and_a_return_sends_one_email(&mut self) {
        let (order, line) = self.order("cash_on_delivery").await;
        self.shopper.order_in(text(&order), &["CONFIRMED"], SOON).await;
        let one = json!([{"itemId": line, "quantity": 1}]);
        for _ in 0..2 {
            self.admin.mutate("CreateFulfillment", "", json!({"orderId": order, "items": one})).await;
        }
        self.email(&["INV"], &["régler 113,88"]).await;
        // Both wait for the confirmation, each with its own retry time, so either may be first.
        let parcels = self.email(&[], &["régler"]).await + &self.email(&[], &["régler"]).await;
        assert_has(&parcels, &["régler 59,88", "régler 54,00"]);
        self.admin.mutate("MarkOrderPaid", "", json!({"orderId": order})).await;

        let request = json!({"orderId": order, "items": one, "reason": "DAMAGED", "notifyCustomer": false});
        let refusal = self.shopper.try_mutate("RequestReturn", "", request.clone()).await.expect_err("only for staff");
        assert_has(&refusal, &["FORBIDDEN"]);
        let id = self.admin.mutate("RequestReturn", "return { id }", request).await["return"]["id"].take();
        self.admin.mutate("ApproveReturn", "", json!({"id": id})).await;
        self.admin.mutate("ReceiveReturn", "", json!({"id": id, "notifyCustomer": false})).await;
        self.admin.mutate("RefundReturn", "", json!({"id": id, "destination": "STORE_CREDIT"})).await;
        self.email(&[], &["Use the box (fr)"]).await;
        self.email(&["CN"], &["54,00", "Code: "]).await;
    }

    async fn an_approved_withdrawal_sends_only_the_cancellation(&mut self) {
        let (order, _) = self.order("pm_card_visa").await;
        self.email(&["INV"], &[]).await;
        let number = self.read(&order, "number").await["number"].take();
        self.shopper
            .mutate("SubmitWithdrawal", "", json!({"name": "Ada", "email": "ada@reader.test", "orderNumber": number}))
            .await;
        let id = self.read(&order, "returns { id }").await["returns"][0]["id"].take();
        self.admin.mutate("ApproveReturn", "", json!({"id": id, "message": "Dommage"})).await;
        // The receipts of the withdrawal and of its return.
        for _ in 0..2 {
            self.email(&[], &[text(&number)]).await;
        }
        self.email(&["CN"], &["annulée", "Dommage", "2 × Mug"]).await;
    }
}
