//! Downloads and gifts, which emails deliver.

use serde_json::{Value, json};
use service::{Permission, Role};
use testkit::{MailServer, ReceivedEmail};

use super::{SOON, VIEW};
use crate::support::Shop;
use crate::support::after_sale::one_unit;
use crate::support::client::Client;

const ADDRESS: &str = "noor@reader.test";
const DOWNLOADS: &str =
    "query($id: ID!) { order(id: $id) { number downloads { url } downloadConsentAt returns { id } } }";

pub struct Buyer {
    admin: Client,
    anonymous: Client,
    guest: Client,
    mail: MailServer,
    book: String,
}

impl Buyer {
    pub async fn of(shop: &Shop, mail: MailServer) -> Buyer {
        let (admin, anonymous) = (shop.client().signed_in(Role::Admin), shop.client());
        let book = admin.create_product("Tea Book", "9.00", 9).await;
        admin.mutate("UpdateProduct", "", json!({"id": book, "requiresShipping": false})).await;
        admin.attach_file(&book, "tea.pdf", b"Boil water").await;
        let settings = json!({"withdrawalForm": true, "bankTransfer": {"enabled": true, "instructions": "IBAN DE02"}});
        admin.mutate("UpdateShop", "", settings).await;
        Buyer { guest: anonymous.as_guest(ADDRESS).await, admin, anonymous, mail, book }
    }

    async fn email(&mut self, subject: &str) -> ReceivedEmail {
        loop {
            let email = self.mail.next_email().await;
            if email.subject.contains(subject) {
                return email;
            }
        }
    }

    /// Returns the path of the file in the next email with downloads, and whether that confirms the consent.
    async fn emailed_download(&mut self) -> (String, bool) {
        let text = self.email("Your downloads").await.text;
        let path = text.lines().find_map(|line| line.strip_prefix("https://shop.test")).expect("a link");
        (path.to_owned(), text.contains("you lose your right of withdrawal"))
    }

    async fn order(&self, id: &str) -> Value {
        self.guest.graphql(DOWNLOADS, json!({"id": id})).await["order"].take()
    }

    pub async fn sends_each_recipient_a_gift(&mut self) {
        let card = json!({"name": "Card", "sku": "CARD", "taxClass": "prost-gift-card", "stockQuantity": 9,
            "price": {"amount": "25.00", "currencyCode": "EUR"}});
        let card = self.admin.mutate("CreateProduct", "product { id group { id } }", card).await["product"].take();
        let inputs = ["recipient_email", "gift_message"].map(|key| json!({"key": key, "label": key, "type": "TEXT"}));
        self.admin.mutate("SetProductInputs", "", json!({"groupId": card["group"]["id"], "inputs": inputs})).await;
        let add = async |cart: &Value, to: &str| {
            let values =
                json!([{"key": "recipient_email", "value": to}, {"key": "gift_message", "value": format!("For {to}")}]);
            let input =
                json!({"cartId": cart["cart"]["id"], "productId": card["id"], "quantity": 1, "metadata": values});
            self.guest.try_mutate("AddToCart", "cart { id }", input).await
        };
        assert!(add(&Value::Null, "ben@").await.expect_err("no address").contains("recipient_email"));
        let cart = add(&Value::Null, "ben@reader.test").await.expect("a cart");
        add(&cart, "eva@reader.test").await.expect("a second line");
        self.guest.checkout(cart["cart"]["id"].as_str().expect("an id"), "pm_card_visa").await;

        let gifts = [self.email("A gift for you").await, self.email("A gift for you").await];
        for to in ["ben@reader.test", "eva@reader.test"] {
            let text = &gifts.iter().find(|gift| gift.to == [to]).expect("an email").text;
            assert!(text.contains(&format!("> For {}", to.replace('.', "[.]"))) && text.contains("25.00"), "{text}");
            assert!(!text.contains("/orders/") && !text.contains("P-1000") && !text.contains(ADDRESS), "{text}");
        }
    }

    pub async fn keeps_codes_when_staff_change_the_address(&mut self) {
        let (admin, anonymous) = (self.admin.clone(), self.anonymous.clone());
        let (guest, tea) =
            (anonymous.as_guest("lea@reader.test").await, admin.create_product("Oolong", "6.00", 9).await);
        let order = guest.checkout(&guest.cart_with(&tea, 2).await, "pm_card_visa").await;
        let old_link = self.token_of(&order).await;

        let id = guest.graphql("{ me { id } }", json!({})).await["me"]["id"].take();
        let staff = anonymous.with_scopes(&[Permission::CustomersRead, Permission::CustomersWrite]);
        staff.mutate("UpdateCustomer", "", json!({"id": id, "email": "sam@staff.test"})).await;
        assert_eq!(self.email("address was changed").await.to, ["lea@reader.test"]);
        admin.mutate("ShipOrder", "", json!({"id": order})).await;
        let new_link = self.token_of(&order).await;

        let items = one_unit(&admin.items_of(&order).await[0]["id"]);
        admin
            .mutate("RefundOrderItems", "", json!({"orderId": order, "items": items, "destination": "STORE_CREDIT"}))
            .await;
        assert_eq!(self.email("Your store credit").await.to, ["lea@reader.test"]);
        let query = "query($id: ID!) { order(id: $id) { giftCards { id } } }";
        let card = admin.graphql(query, json!({"id": order})).await["order"]["giftCards"][0]["id"].take();
        let reveal = |token: Option<&str>| json!({"orderId": order, "giftCardId": card, "token": token});
        let refusal =
            anonymous.try_mutate("RevealGiftCard", "", reveal(Some(&new_link))).await.expect_err("a new link");
        assert!(refusal.contains("GIFT_CARD_ADDRESS_CHANGED"), "{refusal}");
        anonymous.mutate("RevealGiftCard", "", reveal(Some(&old_link))).await;
        guest.mutate("RevealGiftCard", "", reveal(None)).await;
        // An account's session is no proof, because staff can reset its password.
        guest.mutate("KeepAccount", "", json!({"password": "a long enough password"})).await;
        let owner = anonymous.signed_in_as(id.as_str().expect("an id").parse().expect("a user id"), Role::User);
        owner.try_mutate("RevealGiftCard", "", reveal(None)).await.expect_err("an account");
    }

    /// Returns the token in the next email that links to this order.
    async fn token_of(&mut self, order: &str) -> String {
        loop {
            if let Some((_, rest)) = self.mail.next_email().await.text.split_once(&format!("{order}/view#token=")) {
                return rest.split_whitespace().next().expect("a token").to_owned();
            }
        }
    }

    pub async fn downloads_from_payment_to_refund(&mut self) {
        let cart = self.guest.cart_with(&self.book, 1).await;
        self.guest.add(Some(&cart), &self.admin.create_product("Mug", "12.00", 9).await, 1).await;
        let id = self.guest.checkout(&cart, "bank_transfer").await;
        self.guest.order_in(&id, &["INVENTORY_RESERVED"], SOON).await;
        let consent = |consent: bool| json!({"orderId": id, "consent": consent});
        self.guest.mutate("SetDownloadConsent", "", consent(true)).await;
        assert_eq!(self.order(&id).await["downloads"], json!([]));
        testkit::eventually(SOON, || self.admin.try_mutate("MarkOrderPaid", "", json!({"orderId": id}))).await;
        let (path, confirms_consent) = self.emailed_download().await;
        assert!(confirms_consent);

        let (admin, guest, anonymous) = (&self.admin, &self.guest, &self.anonymous);
        assert_eq!(anonymous.download(&path).await.text().await.expect("a file"), "Boil water");
        let (_, token) = path.split_once("token=").expect("a token");
        assert_eq!(anonymous.graphql(VIEW, json!({"id": id, "token": token})).await["linkedOrder"], Value::Null);
        guest.try_mutate("SetDownloadConsent", "", consent(false)).await.expect_err("it is paid");
        guest.try_mutate("CancelOrder", "", json!({"id": id})).await.expect_err("the book is delivered");

        let withdrawal = json!({"name": "Noor", "email": ADDRESS, "orderNumber": self.order(&id).await["number"]});
        guest.mutate("SubmitWithdrawal", "", withdrawal).await;
        admin.mutate("ApproveReturn", "", json!({"id": self.order(&id).await["returns"][0]["id"]})).await;
        let query = "query($id: ID!) { order(id: $id) { items { id } current { total { amount } } } }";
        let order = guest.graphql(query, json!({"id": id})).await["order"].take();
        assert_eq!(order["current"]["total"]["amount"], "9.00");
        assert_eq!(anonymous.download(&path).await.status(), 200);

        admin.mutate("RefundOrderItems", "", json!({"orderId": id, "items": one_unit(&order["items"][0]["id"])})).await;
        assert_eq!(anonymous.download(&path).await.status(), 404);
    }

    pub async fn loses_test_downloads_in_a_live_shop(&mut self) {
        let id = self.guest.checkout(&self.guest.cart_with(&self.book, 1).await, "pm_card_visa").await;
        let (path, confirms_consent) = self.emailed_download().await;
        assert!(path.contains(&id) && !confirms_consent, "the earlier order has sent only one email");
        assert_eq!(self.anonymous.download(&path).await.status(), 200);
        self.admin.mutate("UpdateShop", "", json!({"live": true})).await;
        testkit::eventually(SOON, || async {
            let status = self.anonymous.download(&path).await.status();
            if status == 404 { Ok(()) } else { Err(status.to_string()) }
        })
        .await;
        assert_eq!(self.order(&id).await["downloads"], json!([]));
    }
}
