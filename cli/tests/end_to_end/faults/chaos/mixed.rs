//! Random orders with gift cards, pay later, card holds, edits and exchanges.

use rand::RngExt;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom;
use serde_json::{Value, json};

use super::after_sale::mutate;
use crate::support::Client;
use crate::support::after_sale::one_unit;
use crate::support::client::http;
use crate::support::drafts::eur;
use crate::support::hosted::{Pages, persist};

/// A shop with cash on delivery, and gift cards that all shoppers share.
#[derive(Clone)]
pub struct Market {
    admin: Client,
    pages: Pages,
    products: Vec<String>,
    codes: Vec<Value>,
}

pub fn checkout_input(cart: &Value, method: &str, codes: &[&Value]) -> Value {
    let address = json!({"fullName": "Ada Lovelace", "line1": "1 Analytical Way", "city": "London",
                         "postalCode": "N1 9GU", "countryCode": "GB"});
    json!({"cartId": cart, "paymentMethod": method, "giftCardCodes": codes, "shippingAddress": address})
}

impl Market {
    pub async fn open(admin: Client, pages: Pages, products: Vec<String>, cards: usize) -> Market {
        admin.mutate("UpdateShop", "", json!({"cashOnDelivery": {"enabled": true}})).await;
        let mut codes = Vec::new();
        for amount in ["2.01", "4.99", "23.00"].iter().cycle().take(cards) {
            codes.push(admin.mutate("CreateGiftCard", "code", json!({"amount": eur(amount)})).await["code"].take());
        }
        Market { admin, pages, products, codes }
    }

    /// Places an order and takes random steps on it. The shop refuses those that earlier steps rule out.
    pub async fn trade(&self, shopper: &Client, steps: usize, random: &mut SmallRng) -> String {
        let line = json!({"productId": self.products.choose(random), "quantity": 3});
        let cart = mutate(shopper, "AddToCart", "cart { id }", line, random).await["cart"]["id"].take();
        let methods = [
            "pm_card_visa",
            "pm_test_timeout",
            "pm_card_chargeDeclined",
            "cash_on_delivery",
            "cash_on_delivery",
            "hosted",
            "hosted",
        ];
        let (method, cards) = (methods.choose(random).expect("a method"), random.random_range(0..=2));
        let codes: Vec<&Value> = self.codes.sample(random, cards).collect();
        if *method == "hosted" {
            // This also changes the hosted payments of other shoppers, and must not affect open holds.
            let setting = json!({"chargeAtShipping": random.random_bool(0.8)});
            mutate(&self.admin, "UpdateShop", "", setting, random).await;
        }
        let mut placed =
            mutate(shopper, "Checkout", "order { id paymentMethod }", checkout_input(&cart, method, &codes), random)
                .await;
        let has_page = placed["order"]["paymentMethod"] == "hosted";
        // A card may be empty by now.
        if placed["order"].is_null() {
            placed =
                mutate(shopper, "Checkout", "order { id }", checkout_input(&cart, "pm_card_visa", &[]), random).await;
        }
        let id = placed["order"]["id"].as_str().unwrap_or_else(|| panic!("{placed}"));
        if has_page && let Some(visit) = self.pages.open(shopper, id).await {
            visit.pay().await;
            visit.come_back().await;
        }
        for _ in 0..steps {
            let order = self.read_decided(id).await;
            if order["status"] != "CONFIRMED" && order["status"] != "SHIPPED" {
                break;
            }
            Box::pin(self.step(shopper, &order, random)).await;
        }
        id.to_owned()
    }

    async fn read_decided(&self, id: &str) -> Value {
        persist(|| async {
            let query = "query($id: ID!) { order(id: $id) { id status paymentUrl items { id } } }";
            let order = self.admin.try_graphql(query, json!({"id": id})).await?["order"].take();
            let is_open =
                matches!(order["status"].as_str(), None | Some("PENDING" | "CART_VALIDATED" | "INVENTORY_RESERVED"));
            if is_open { Err(order.to_string()) } else { Ok(order) }
        })
        .await
    }

    async fn step(&self, shopper: &Client, order: &Value, random: &mut SmallRng) {
        let (admin, id) = (&self.admin, &order["id"]);
        let unit = one_unit(&order["items"].as_array().and_then(|items| items.choose(random)).expect("an item")["id"]);
        let add = json!([{"productId": self.products.choose(random), "quantity": random.random_range(1..=2)}]);
        let destination = [None, None, Some("GIFT_CARDS_FIRST"), Some("STORE_CREDIT")].choose(random);
        if let Some(path) = order["paymentUrl"].as_str().filter(|_| random.random_bool(0.5)) {
            // Like a shopper, give up if the shop is down.
            let pay = http().post(format!("{}{path}", self.pages.gateway)).form(&[("outcome", "pay")]);
            drop(pay.timeout(std::time::Duration::from_secs(20)).send().await);
        }
        let (name, input) = match random.random_range(0..12_u8) {
            0 => ("EditOrder", json!({"orderId": id, "add": add})),
            1 | 2 => ("EditOrder", json!({"orderId": id, "add": add, "remove": unit})),
            3 => ("EditOrder", json!({"orderId": id, "remove": unit, "destination": destination})),
            4 | 5 => {
                ("RefundOrderItems", json!({"orderId": id, "items": unit, "restock": true, "destination": destination}))
            }
            6 => ("MarkOrderPaid", json!({"orderId": id, "amount": random.random_bool(0.5).then(|| eur("1.50"))})),
            7 => ("CancelOrder", json!({"id": id})),
            8 => ("CapturePayment", json!({"orderId": id})),
            _ => {
                mutate(admin, "CreateFulfillment", "", json!({"orderId": id, "items": unit}), random).await;
                let request = json!({"orderId": id, "items": unit, "reason": "CHANGED_MIND"});
                let returned =
                    mutate(shopper, "RequestReturn", "return { id }", request, random).await["return"]["id"].clone();
                if returned.is_null() {
                    return;
                }
                mutate(admin, "ApproveReturn", "", json!({"id": returned}), random).await;
                mutate(admin, "ReceiveReturn", "", json!({"id": returned, "restock": true}), random).await;
                if random.random_bool(0.7) {
                    ("EditOrder", json!({"orderId": id, "returnId": returned, "add": add}))
                } else {
                    ("RefundReturn", json!({"id": returned, "destination": destination}))
                }
            }
        };
        mutate(admin, name, "", input, random).await;
    }
}
