//! Staff's changes to one case's order.

use serde_json::{Value, json};

use super::cases::{Afterwards, Book, Case, Discount, Shipping};
use super::purchase::TOTALS;
use super::store::{Shelf, Store};
use super::{amounts, get, list, minor, sum, tax, until, with};
use crate::support::after_sale::one_unit;

pub struct Order<'a> {
    pub store: &'a Store,
    pub case: Case,
    pub shelf: &'a Shelf,
    pub id: Value,
    pub email: String,
    pub gift_card: Option<Value>,
}

/// Returns the current lines of a product, or all, as an input.
fn units(order: &Value, product: Option<&Value>) -> Value {
    let lines = list(&order["current"]["items"]).iter();
    lines
        .filter(|line| product.is_none_or(|id| line["item"]["productId"] == *id))
        .map(|line| json!({"itemId": line["item"]["id"], "quantity": line["quantity"]}))
        .collect()
}

/// Returns everything that an even change must leave alone: the amounts, the payments and each unit's print.
fn substance(order: &Value) -> Value {
    let each_unit = |line: &Value| {
        vec![line["item"]["metadata"].to_string(); line["quantity"].as_u64().expect("a number") as usize]
    };
    let mut prints: Vec<String> = list(&order["current"]["items"]).iter().flat_map(each_unit).collect();
    prints.sort();
    let moved = [sum(&order["payments"], "captured"), sum(&order["payments"], "refunded")];
    with(order["current"].clone(), json!({"items": prints, "moved": moved, "paymentStatus": order["paymentStatus"]}))
}

impl Order<'_> {
    pub async fn read(&self, fields: &str) -> Value {
        get(&self.store.admin, &format!("order(id: {}) {{ {fields} }}", self.id)).await
    }

    /// Returns the order once no money is under way. Staff send back the money that no provider can.
    pub async fn settled(&self) -> Value {
        let fields = format!(
            "status paymentStatus refunds {{ status }} payments {{ id refundDue {{ amount currencyCode }} {} }}
             current {{ {} {} items {{ quantity item {{ id productId metadata {{ value }} }} }} }}",
            amounts("captured refunded"),
            amounts(TOTALS),
            amounts("paid refunded refundPending due held"),
        );
        until(|| async {
            let order = self.read(&fields).await;
            let (current, payments) = (&order["current"], &order["payments"]);
            for payment in list(payments).iter().filter(|payment| !payment["refundDue"].is_null()) {
                let due = &payment["refundDue"];
                let input =
                    json!({"paymentId": payment["id"], "amount": due, "expectedRefundDue": due, "reason": "Sent"});
                self.store.admin.try_mutate("RefundPayment", "", input).await?;
            }
            let is_settled = order["status"] != "CANCELLING"
                && list(&order["refunds"]).iter().all(|refund| refund["status"] == "SUCCEEDED")
                && minor(&current["refundPending"]) == 0
                && minor(&current["paid"]) == sum(payments, "captured")
                && minor(&current["refunded"]) == sum(payments, "refunded");
            if is_settled { Ok(order) } else { Err(format!("the order and its payments differ: {order}")) }
        })
        .await
    }

    /// Does what the case says happens afterwards.
    pub async fn change(&self) {
        let (order, shelf) = (self.settled().await, self.shelf);
        let shirt = one_unit(&units(&order, Some(&shelf.medium))[0]["itemId"]);
        let add = |product: &Value, quantity: u32| json!([{"productId": product, "quantity": quantity}]);
        match self.case.afterwards {
            Afterwards::Parcels => {
                let collected = self.ship(Some(shirt)).await + self.ship(None).await;
                assert_eq!(
                    collected,
                    minor(&order["current"]["due"]),
                    "the parcels collect another amount than is due"
                );
            }
            Afterwards::EvenEdits => {
                let discounts = self.read("current { discounts { target code } }").await;
                assert!(self.edit(json!({"add": add(&shelf.extra_large, 1)})).await > 0);
                assert_eq!(self.read("current { discounts { target code } }").await, discounts, "each is listed once");
                self.edit(json!({"remove": units(&self.settled().await, Some(&shelf.extra_large))})).await;
                assert_eq!(substance(&self.settled().await), substance(&order), "adding and removing a unit");
                assert_eq!(self.edit(json!({"add": add(&shelf.large, 1), "remove": shirt})).await, 0, "a swap");
                assert_eq!(substance(&self.settled().await), substance(&order), "a swap");
            }
            Afterwards::UnevenEdit => {
                let add = [&shelf.extra_large, shelf.edition(self.case.book)]
                    .map(|id| json!({"productId": id, "quantity": 1}));
                let difference = self.edit(json!({"add": add, "remove": shirt})).await;
                assert!(difference > 0);
                assert_eq!(
                    minor(&self.settled().await["current"]["due"]),
                    minor(&order["current"]["due"]) + difference
                );
                let [before, after] = [&order, &self.settled().await].map(|it| minor(&it["current"]["shippingTotal"]));
                match (self.case.shipping, self.case.book, self.case.discount) {
                    (Shipping::FreeOver, ..) => assert!(after == 0 || after == before),
                    (Shipping::ByItemAndClass, Book::Paper, it) if it != Discount::FreeShipping => {
                        assert!(after > before)
                    }
                    (Shipping::ByApp, ..) => {}
                    _ => assert_eq!(after, before, "the shipping cost"),
                }
                for amount in ["7", "-3"] {
                    let change = json!({"amount": amount, "currencyCode": self.case.currency.code()});
                    self.edit(json!({"shippingChange": change})).await;
                }
                let [before, after] = [&order, &self.settled().await].map(|it| tax(&it["current"]));
                assert_eq!(after == 0, before == 0, "an edit taxes an exempt order, or exempts a taxed one");
            }
            Afterwards::Exchange => {
                let before = self.deliver().await;
                let returned = self.receive(units(&before, Some(&shelf.medium))).await;
                assert_eq!(self.edit(json!({"add": add(&shelf.large, 3), "returnId": returned})).await, 0);
                assert_eq!(substance(&self.settled().await), substance(&before), "an exchange");
            }
            Afterwards::Return => {
                self.deliver().await;
                self.store.admin.mutate("RefundReturn", "", json!({"id": self.receive(shirt).await})).await;
                assert!(minor(&self.settled().await["current"]["refunded"]) > 0);
            }
            Afterwards::Cancellation => {
                self.edit(json!({"add": add(&shelf.extra_large, 1), "remove": shirt})).await;
                self.settled().await;
                self.store.admin.mutate("CancelOrder", "", json!({"id": self.id})).await;
            }
        }
    }

    /// Takes back all that is left. Each payment must then be refunded in full.
    pub async fn return_everything(&self) {
        let admin = &self.store.admin;
        if self.case.afterwards != Afterwards::Cancellation {
            let returned = self.receive(units(&self.deliver().await, None)).await;
            admin.mutate("RefundReturn", "", json!({"id": returned, "refundShipping": true})).await;
        }
        let order = self.settled().await;
        assert_eq!(order["current"]["items"], json!([]));
        assert_eq!([minor(&order["current"]["total"]), minor(&order["current"]["due"])], [0, 0], "{order}");
        assert!(list(&order["payments"]).iter().all(|payment| payment["refunded"] == payment["captured"]), "{order}");
        if let Some(id) = &self.gift_card {
            let card = get(admin, &format!("giftCard(id: {id}) {{ {} }}", amounts("amount balance"))).await;
            assert_eq!(card["balance"], card["amount"], "the gift card");
        }
    }

    /// Returns the edit's difference, with the proposed change in shipping.
    async fn edit(&self, input: Value) -> i64 {
        // Shipping that is refunded and charged again has its tax rounded again, so it would not be even to the cent.
        let adjusts = (self.case.shipping, self.case.afterwards) != (Shipping::FreeOver, Afterwards::EvenEdits);
        let input = with(input, json!({"orderId": self.id, "adjustShipping": adjusts}));
        minor(
            &self.store.admin.mutate("EditOrder", "edit { difference { amount } }", input).await["edit"]["difference"],
        )
    }

    /// Ships these units or the rest, and returns the amount that the parcel collects.
    async fn ship(&self, items: Option<Value>) -> i64 {
        let (fields, input) =
            ("fulfillment { amountToCollect { amount } }", json!({"orderId": self.id, "items": items}));
        let amount =
            self.store.admin.mutate("CreateFulfillment", fields, input).await["fulfillment"]["amountToCollect"].take();
        if amount.is_null() { 0 } else { minor(&amount) }
    }

    /// Ships the rest, takes the amount due, and returns the order.
    async fn deliver(&self) -> Value {
        let order = self.settled().await;
        if order["status"] == "CONFIRMED" {
            self.ship(None).await;
        }
        if minor(&order["current"]["due"]) > 0 {
            self.store.admin.mutate("MarkOrderPaid", "", json!({"orderId": self.id})).await;
        }
        self.settled().await
    }

    /// Returns the id of a received return of these units.
    async fn receive(&self, items: Value) -> Value {
        let admin = &self.store.admin;
        let request = json!({"orderId": self.id, "items": items, "reason": "CHANGED_MIND", "notifyCustomer": false});
        let id = admin.mutate("RequestReturn", "return { id }", request).await["return"]["id"].take();
        admin.mutate("ApproveReturn", "", json!({"id": id, "notifyCustomer": false})).await;
        admin.mutate("ReceiveReturn", "", json!({"id": id, "restock": true, "notifyCustomer": false})).await;
        id
    }
}
