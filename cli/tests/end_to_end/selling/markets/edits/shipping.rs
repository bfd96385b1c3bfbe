//! The change in shipping that an edit proposes.

use serde_json::{Value, json};

use super::super::address_in;
use super::{Desk, SOON, add, get, text, units};
use crate::support::drafts::eur;

const FIELDS: &str = "shipping { amount } difference { amount }";

impl Desk {
    /// Orders units with a new method, and returns the order and the method's id.
    async fn order_with(&self, product: &str, quantity: i64, mut method: Value) -> (Value, Value) {
        method["name"] = json!("Freight");
        let address = address_in(text(&method["countryCode"]));
        let id =
            self.admin.mutate("CreateShippingMethod", "shippingMethod { id }", method).await["shippingMethod"]["id"]
                .take();
        let cart = add(&self.shopper, &Value::Null, product, quantity).await;
        let input = json!({"cartId": cart["id"], "paymentMethod": "pm_card_visa", "shippingAddress": address, "shippingMethodId": id});
        let order = self.shopper.mutate("Checkout", "order { id }", input).await["order"].take();
        self.shopper.order_in(text(&order["id"]), &["CONFIRMED"], SOON).await;
        (order, id)
    }

    /// Returns the change in shipping and the difference.
    async fn edit_shipping(&self, order: &Value, mut input: Value) -> Value {
        (input["orderId"], input["adjustShipping"]) = (order["id"].clone(), json!(true));
        let done = self.admin.mutate("EditOrder", &format!("edit {{ {FIELDS} }}"), input).await;
        json!([done["edit"]["shipping"]["amount"], done["edit"]["difference"]["amount"]])
    }

    async fn remove_one(&self, order: &Value) -> Value {
        let item =
            get(&self.admin, &format!("order(id: {}) {{ items {{ id }} }}", order["id"])).await["items"][0]["id"]
                .take();
        self.edit_shipping(order, json!({"remove": [{"itemId": item, "quantity": 1}]})).await
    }
}

pub async fn cases(desk: &Desk) {
    let [chair, stool] = desk.variants(["100.00", "100.00"]).await;
    let more = |quantity| json!({"add": [units(&chair, quantity)]});
    let freight = |country| json!({"countryCode": country, "price": eur("5"), "surcharges": {"itemPrice": eur("30")}});
    let (order, method) = desk.order_with(&chair, 2, freight("DE")).await;
    assert_eq!(desk.edit_shipping(&order, more(2)).await, json!(["60.00", "260.00"]));
    assert_eq!(desk.remove_one(&order).await, json!(["-30.00", "-130.00"]));
    desk.admin.mutate("DeleteShippingMethod", "", json!({"id": method})).await;
    assert_eq!(desk.edit_shipping(&order, more(1)).await, json!([null, "100.00"]));
    let entered = json!({"add": [units(&chair, 1)], "shippingChange": eur("12")});
    assert_eq!(desk.edit_shipping(&order, entered).await, json!(["12.00", "112.00"]));
    assert_eq!(desk.edit_shipping(&order, json!({"shippingChange": eur("11.90")})).await, json!(["11.90", "11.90"]));
    let current = desk.read(&order, "current { shippingTotal { amount } }").await;
    assert_eq!(current["current"]["shippingTotal"]["amount"], "118.90");

    let (order, _) = desk.order_with(&stool, 2, freight("AT")).await;
    assert_eq!(desk.edit_shipping(&order, more(2)).await, json!(["71.40", "309.40"]), "60.00 and tax");
    desk.admin.mutate("UpdateProduct", "", json!({"id": stool, "draft": true})).await;
    assert_eq!(desk.remove_one(&order).await, json!(["-35.70", "-154.70"]), "an unpublished product");
    assert_eq!(desk.edit(&order, &[], &[units(&chair, 2)]).await, "238.00", "a client that sends no choice");
    assert_eq!(desk.remove_one(&order).await, json!(["-35.70", "-154.70"]), "after an edit that kept the cost");
    assert_eq!(
        desk.edit_shipping(&order, json!({"add": [units(&chair, 1)], "shippingChange": eur("0")})).await[1],
        "119.00"
    );
    assert_eq!(desk.edit_shipping(&order, more(1)).await, json!(["35.70", "154.70"]), "after a change of zero");

    let limited = json!({"countryCode": "DE", "price": eur("9"), "freeFrom": eur("200"), "maxSubtotal": eur("300")});
    let (order, _) = desk.order_with(&chair, 2, limited).await;
    assert_eq!(desk.remove_one(&order).await, json!(["9.00", "-91.00"]), "below the threshold");
    assert_eq!(desk.edit_shipping(&order, more(1)).await, json!(["-9.00", "91.00"]));
    assert_eq!(desk.edit_shipping(&order, more(2)).await, json!([null, "200.00"]), "beyond the method's limit");
}

pub async fn a_price_set_in_a_draft_outlives_the_draft(desk: &Desk) {
    let ([chair], admin) = (desk.variants(["100.00"]).await, &desk.admin);
    let terms = json!({"items": [units(&chair, 1)], "shippingAddress": address_in("LU"), "shippingPrice": eur("7")});
    let draft = admin.draft("freight@example.com", terms).await;
    let order = admin.complete(&draft, "paid").await;
    admin.order_in(&order, &["CONFIRMED"], SOON).await;
    admin.mutate("DeleteDraftOrder", "", json!({"id": draft})).await;
    assert_eq!(desk.edit_shipping(&json!({"id": order}), json!({"add": [units(&chair, 1)]})).await[0], Value::Null);
}
