//! A customer and staff who use every text field. The fields that an input leaves out get markers.

use serde_json::{Value, json};
use testkit::eventually;
use uuid::Uuid;

use super::{Markers, SOON};
use crate::support::after_sale::one_unit;
use crate::support::app::App;
use crate::support::app::carrier::Pause;
use crate::support::drafts::eur;
use crate::support::{Client, Shop, imported};

/// A client whose inputs are marked.
struct Marking<'a> {
    client: Client,
    markers: &'a Markers,
}

impl Marking<'_> {
    /// Runs a mutation, and returns the value of the one selected field.
    async fn get(&self, mutation: &str, selection: &str, mut input: Value) -> Value {
        self.markers.fill(mutation, &mut input);
        // The key makes the service store its response.
        input["idempotencyKey"] = json!(Uuid::new_v4());
        select(Box::pin(self.client.mutate(mutation, selection, input)).await, selection)
    }

    async fn send(&self, mutation: &str, input: Value) {
        self.get(mutation, "", input).await;
    }

    /// Waits until an order has the selected field, and returns it.
    async fn of_order(&self, id: &Value, selection: &str) -> Value {
        let query = format!("{{ order(id: {id}) {{ {selection} }} }}");
        eventually(SOON, || async {
            let found = select(self.client.graphql(&query, json!({})).await["order"].take(), selection);
            if found.is_null() { Err(query.clone()) } else { Ok(found) }
        })
        .await
    }

    async fn wait_for(&self, order: &Value, status: &str) {
        self.client.order_in(order.as_str().expect("an id"), &[status], SOON).await;
    }
}

/// Follows a selection such as `items { id }`, and takes the last entry of each list.
fn select(value: Value, selection: &str) -> Value {
    selection.split([' ', '{', '}']).filter(|field| !field.is_empty()).fold(value, |mut value, field| {
        match value[field].take() {
            Value::Array(mut items) => items.pop().unwrap_or_default(),
            other => other,
        }
    })
}

fn address() -> Value {
    json!({"postalCode": "1010", "countryCode": "AT"})
}

struct Journey<'a> {
    admin: Marking<'a>,
    shopper: Marking<'a>,
    email: String,
    product: String,
}

/// Returns the ids of the customer, who has nothing open, and of an order that they paid by card.
pub async fn run(shop: &Shop, admin: &Client, markers: &Markers) -> (Value, Value) {
    let zone = json!({"countryCode": "AT", "shipping": eur("0"), "taxPercent": "20", "taxIncluded": true});
    admin.mutate("SetDestination", "", zone).await;
    admin.turn_invoices_on().await;
    let settings = json!({"withdrawalForm": true, "notificationEmails": ["staff@shop.test"], "reverseCharge": true,
        "bankTransfer": {"enabled": true, "instructions": "Pay to our account"}});
    admin.mutate("UpdateShop", "", settings).await;
    let product = admin.create_product("Assam", "12.00", 50).await;
    let (admin, email) = (Marking { client: admin.clone(), markers }, format!("{}@example.com", markers.of("email")));
    let customer =
        admin.get("CreateCustomer", "customer { id }", json!({"email": email, "addresses": [address()]})).await;
    admin.send("UpdateCustomerMetadata", json!({"id": customer})).await;
    let account = json!({"email": email, "password": "correct horse"});
    let token = Marking { client: shop.client(), markers }.get("RegisterUser", "token", account).await;
    let shopper = Marking { client: shop.client().with_token(token.as_str().expect("a token")), markers };

    let journey = Journey { admin, shopper, email, product };
    Box::pin(journey.keep_records(shop, &customer)).await;
    let order = Box::pin(journey.buy_and_ship()).await;
    Box::pin(journey.review(&order)).await;
    Box::pin(journey.return_and_refund(&order)).await;
    Box::pin(journey.order_by_phone()).await;
    Box::pin(journey.use_gift_cards()).await;
    journey.cart().await;
    (customer, order)
}

impl Journey<'_> {
    async fn keep_records(&self, shop: &Shop, customer: &Value) {
        let Journey { admin, shopper, email, product } = self;
        let account = shopper.get("UpdateProfile", "user { id }", json!({})).await;
        shopper.send("SaveAddress", json!({"address": address()})).await;
        shopper.send("SendContactMessage", json!({"email": email})).await;
        shopper.send("SubscribeToNewsletter", json!({"email": email})).await;
        shopper.send("SubmitWithdrawal", json!({"email": email})).await;
        let listed = "withdrawals { edges { node { id } } }";
        let withdrawal = select(admin.client.graphql(&format!("{{ {listed} }}"), json!({})).await, listed);
        admin.send("CompleteWithdrawal", json!({"id": withdrawal})).await;
        admin.send("UpdateCustomer", json!({"id": customer})).await;
        admin.send("TagCustomers", json!({"customerIds": [customer]})).await;
        admin.send("UpdateCustomerMetadata", json!({"id": account})).await;
        admin.send("AdjustStock", json!({"productId": product, "change": 1})).await;
        admin.send("CountStock", json!({"items": [{"productId": product, "onHand": 60}]})).await;

        let text = admin.markers.of("an import");
        let record = json!({"email": email, "name": text, "phone": text, "note": text, "tags": [text]});
        imported::import_one(shop, "customers", record).await;
        let mut order = imported::order(1, json!({"email": email, "phone": text, "note": text}));
        order["billing_address"]["full_name"] = json!(text);
        imported::import_one(shop, "orders", order).await;
    }

    /// Creates a cart with two lines of one variant.
    async fn cart(&self) -> Value {
        let cart = self.shopper.get("CreateCart", "cart { id }", json!({})).await;
        let line = json!({"cartId": cart, "productId": self.product, "quantity": 4});
        self.shopper.send("AddToCart", line.clone()).await;
        let item = self.shopper.get("AddToCart", "cart { items { id } }", line).await;
        for item in [item, Value::Null] {
            self.admin.send("UpdateCartMetadata", json!({"cartId": cart, "itemId": item})).await;
        }
        cart
    }

    async fn check_out(&self, mut input: Value) -> Value {
        (input["shippingAddress"], input["billingAddress"]) = (address(), address());
        let order = self.shopper.get("Checkout", "order { id }", input).await;
        self.admin.wait_for(&order, "CONFIRMED").await;
        order
    }

    async fn buy_and_ship(&self) -> Value {
        let admin = &self.admin;
        let order = self
            .check_out(json!({"cartId": self.cart().await, "paymentMethod": "pm_card_visa", "vatId": "ATU13585627"}))
            .await;
        admin.send("CorrectOrderAddress", json!({"id": order, "shippingAddress": address()})).await;
        admin.send("AddOrderNote", json!({"orderId": order})).await;
        admin.send("TagOrders", json!({"orderIds": [order]})).await;
        admin.send("UpdateOrderMetadata", json!({"orderId": order})).await;
        let unit = one_unit(&admin.of_order(&order, "items { id }").await);
        admin.send("CancelOrderItems", json!({"orderId": order, "items": unit, "restock": true})).await;
        let added = json!([{"productId": self.product, "quantity": 1, "unitPrice": eur("12.30")}]);
        admin.send("EditOrder", json!({"orderId": order, "remove": unit, "add": added})).await;
        let mut waiver = json!({"orderId": order});
        admin.markers.fill("WaiveOrderBalance", &mut waiver);
        eventually(SOON, || admin.client.try_mutate("WaiveOrderBalance", "", waiver.clone())).await;
        let parcel = json!({"orderId": order, "items": unit, "tracking": {}});
        let parcel = admin.get("CreateFulfillment", "fulfillment { id }", parcel).await;
        admin.send("UpdateFulfillmentTracking", json!({"id": parcel, "tracking": {}})).await;
        Box::pin(self.buy_label(&order, &unit)).await;
        admin.send("ShipOrder", json!({"id": order, "tracking": {}})).await;
        order
    }

    /// Ships a unit with a label. The carrier reports a problem, because a delivery would delete the PDFs.
    async fn buy_label(&self, order: &Value, unit: &Value) {
        let (admin, app, id) = (&self.admin, App::start().await, order.as_str().expect("an id"));
        app.books().carrier.words = admin.markers.of("a label app's reply");
        app.books().carrier.status = Some("problem");
        app.connect(&admin.client, &["LABELS"]).await;
        admin.send("BuyLabels", json!({"orders": [{"orderId": order, "items": unit, "weightGrams": 500}]})).await;
        let label = admin.client.labels_in(id, &["BOUGHT"]).await;
        admin.client.track_until(id, &label, "PROBLEM").await;
        let problems = "orders(view: SHIPPING_PROBLEMS) { edges { node { id } } }";
        let listed = async || admin.client.graphql(&format!("{{ {problems} }}"), json!({})).await["orders"].take();
        assert_eq!(listed().await["edges"], json!([{"node": {"id": order}}]));
        admin.send("DismissLabelProblem", json!({"id": label})).await;
        assert_eq!(listed().await["edges"], json!([]));
        // Only a pending label keeps its request.
        app.books().carrier.pauses.insert(id.to_owned(), Pause::BeforeEffect);
        admin.client.buy_labels(&[&id.to_owned()]).await;
    }

    async fn review(&self, order: &Value) {
        self.admin.client.mutate("UpdateShop", "", json!({"reviews": {"enabled": true}})).await;
        let review = json!({"orderId": order, "productId": self.product, "rating": 2});
        let id = self.shopper.get("CreateReview", "review { id }", review).await;
        for step in ["ReplyToReview", "RejectReview"] {
            self.admin.send(step, json!({"id": id})).await;
        }
    }

    async fn return_and_refund(&self, order: &Value) {
        let unit = one_unit(&self.admin.of_order(order, "items { id }").await);
        for steps in [&["DeclineReturn"][..], &["ApproveReturn", "CloseReturn"]] {
            let request = json!({"orderId": order, "items": unit, "reason": "OTHER"});
            let id = self.shopper.get("RequestReturn", "return { id }", request).await;
            for step in steps {
                self.admin.send(step, json!({"id": id})).await;
            }
        }
        self.admin
            .send("RefundOrderItems", json!({"orderId": order, "items": unit, "destination": "STORE_CREDIT"}))
            .await;
        self.admin.send("UpdateGiftCard", json!({"id": self.admin.of_order(order, "giftCards { id }").await})).await;
    }

    async fn order_by_phone(&self) {
        let admin = &self.admin;
        let mut draft = json!({"email": self.email, "shippingAddress": address(), "discount": {"percent": "10"},
            "items": [{"quantity": 1, "unitPrice": eur("10.00")}]});
        draft["id"] = admin.get("CreateDraftOrder", "draftOrder { id }", draft.clone()).await;
        admin.send("UpdateDraftOrder", draft.clone()).await;
        let order = admin
            .get("CompleteDraftOrder", "order { id }", json!({"id": draft["id"], "paymentMethod": "bank_transfer"}))
            .await;
        let payment = admin.of_order(&order, "payments { id }").await;
        admin.send("MarkOrderPaid", json!({"orderId": order})).await;
        admin.wait_for(&order, "CONFIRMED").await;
        admin.send("ShipOrder", json!({"id": order})).await;
        let refund = async |manner: &str| {
            admin.send("RefundPayment", json!({"paymentId": payment, "amount": eur("1.00"), manner: true})).await;
            admin.of_order(&order, "payments { refunds { id } }").await
        };
        admin
            .send("TakeBackRefund", json!({"paymentId": payment, "refundId": refund("returnedElsewhere").await}))
            .await;
        let due = refund("recordLater").await;
        admin.send("ResolveRefund", json!({"paymentId": payment, "refundId": due, "resolution": "ABANDON"})).await;
    }

    /// Sends the customer two cards, one of which pays for an order that they cancel.
    async fn use_gift_cards(&self) {
        let card = json!({"amount": eur("200.00"), "email": self.email});
        self.admin.send("CreateGiftCard", card.clone()).await;
        let code = self.admin.get("CreateGiftCard", "code", card).await;
        let order = self
            .check_out(json!({"cartId": self.cart().await, "paymentMethod": "gift_card", "giftCardCodes": [code]}))
            .await;
        self.shopper.send("CancelOrder", json!({"id": order})).await;
        self.admin.wait_for(&order, "CANCELLED").await;
    }
}
