//! Gift cards that are issued, refunded and spent after a backup.

use serde_json::{Value, json};
use service::Role;
use testkit::eventually;

use super::{SOON, buy};
use crate::support::drafts::{address_of, eur};
use crate::support::{Client, Shop, oracle};

/// Orders from before the backup, each for a product of 10 euros.
pub struct Orders {
    product: String,
    /// The code of a card of 20 euros.
    code: Value,
    /// The card paid one in euros and one in dollars.
    paid_by_card: [String; 2],
    refunded_as_credit: String,
}

async fn issue(admin: &Client) -> Value {
    admin.mutate("CreateGiftCard", "code", json!({"amount": eur("20.00")})).await["code"].take()
}

async fn order(shopper: &Client, product: &str, currency: &str, mut input: Value) -> String {
    let cart =
        eventually(SOON, || shopper.try_mutate("CreateCart", "cart { id }", json!({"currencyCode": currency}))).await;
    input["cartId"] = json!(shopper.add(cart["cart"]["id"].as_str(), product, 1).await);
    input["shippingAddress"] = address_of("Ines");
    let placed = shopper.mutate("Checkout", "order { id }", input).await;
    let order = placed["order"]["id"].as_str().expect("an id");
    shopper.order_in(order, &["CONFIRMED", "DELIVERED"], SOON).await;
    order.to_owned()
}

async fn spend(shop: &Shop, product: &str, code: &Value, currency: &str) -> String {
    let payment = json!({"paymentMethod": "gift_card", "giftCardCodes": [code]});
    order(&shop.client().signed_in(Role::User), product, currency, payment).await
}

/// Sells a gift card, and returns its code.
async fn sell(shop: &Shop, product: &str, currency: &str) -> Value {
    let shopper = shop.client().signed_in(Role::User);
    let id = order(&shopper, product, currency, json!({"paymentMethod": "pm_card_visa"})).await;
    let found = shopper.graphql("query($id: ID!) { order(id: $id) { giftCards { id } } }", json!({"id": id})).await;
    let card = json!({"orderId": id, "giftCardId": found["order"]["giftCards"][0]["id"]});
    shopper.mutate("RevealGiftCard", "code", card).await["code"].take()
}

impl Orders {
    pub async fn place(shop: &Shop, admin: &Client) -> Orders {
        admin.mutate("CreatePriceList", "", json!({"name": "USD", "currencyCode": "USD", "exchangeRate": "2"})).await;
        let (product, code) = (admin.create_product("Sencha", "10.00", 9).await, issue(admin).await);
        Orders {
            paid_by_card: [spend(shop, &product, &code, "EUR").await, spend(shop, &product, &code, "USD").await],
            refunded_as_credit: buy(&shop.client().signed_in(Role::User), &product).await,
            product,
            code,
        }
    }

    async fn refund(&self, shop: &Shop) {
        let (admin, owner) = (shop.client().signed_in(Role::Admin), shop.database.owner().await);
        for order in &self.paid_by_card {
            admin.mutate("CancelOrder", "", json!({"id": order})).await;
            admin.order_in(order, &["CANCELLED"], SOON).await;
        }
        let id = &self.refunded_as_credit;
        let found = admin.graphql("query($id: ID!) { order(id: $id) { items { id } } }", json!({"id": id})).await;
        let items = json!([{"itemId": found["order"]["items"][0]["id"], "quantity": 1}]);
        admin
            .mutate("RefundOrderItems", "", json!({"orderId": id, "items": items, "destination": "STORE_CREDIT"}))
            .await;
        let credits = "SELECT count(*) FROM payments.refunds WHERE provider_ref = 'store credit'";
        eventually(SOON, || async {
            if oracle::count(&owner, credits).await == 1 { Ok(()) } else { Err("no store credit".to_owned()) }
        })
        .await;
    }

    /// Refunds the orders, and spends half of the card again. Returns new cards' codes, each with a currency to pay in.
    pub async fn refund_and_spend(&self, shop: &Shop, admin: &Client) -> [(Value, &'static str); 3] {
        self.refund(shop).await;
        spend(shop, &self.product, &self.code, "USD").await;
        let card = json!({"name": "Gift card", "sku": "GIFT", "price": eur("25.00"), "stockQuantity": 5, "taxClass": "prost-gift-card"});
        let card = admin.mutate("CreateProduct", "product { id }", card).await;
        let card = card["product"]["id"].as_str().expect("an id");
        [(issue(admin).await, "EUR"), (sell(shop, card, "EUR").await, "USD"), (sell(shop, card, "USD").await, "USD")]
    }

    pub async fn assert_credited_once(&self, shop: &Shop, new_codes: &[(Value, &str)]) {
        self.refund(shop).await;
        for (code, currency) in new_codes {
            spend(shop, &self.product, code, currency).await;
        }
        let balances =
            "SELECT string_agg(source || ' ' || trim_scale(balance), ', ' ORDER BY id) FROM payments.gift_cards";
        let row = shop.database.owner().await.query_one(balances, &[]).await.expect("read the cards");
        assert_eq!(row.get::<_, &str>(0), "staff 10, store_credit 10, staff 10, sold 15, sold 30");
    }
}
