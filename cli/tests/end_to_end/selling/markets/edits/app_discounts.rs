//! An app's discounts in carts, drafts, edits and webhooks.

use std::sync::{Arc, Mutex, MutexGuard};

use axum::extract::State;
use axum::http::StatusCode;
use axum::routing::post;
use axum::{Json, Router};
use serde_json::{Value, json};
use testkit::eventually;
use tokio::net::TcpListener;

use super::{Desk, SOON, get, text, units};
use crate::support::Client;
use crate::support::drafts::{draft_input, eur};

const EMAIL: &str = "member@example.com";

#[derive(Default)]
struct Books {
    is_down: bool,
    /// The number in the key of the points.
    redemptions: u32,
    /// The metadata in the last request for a draft's discounts.
    metadata: Value,
    /// The requests for checkout rules, and the webhooks.
    received: Vec<Value>,
}

#[derive(Clone, Default)]
struct App(Arc<Mutex<Books>>);

impl App {
    fn books(&self) -> MutexGuard<'_, Books> {
        self.0.lock().expect("not poisoned")
    }

    /// Waits for an order's webhook, and returns its entry for the points.
    async fn points_in(&self, kind: &str, order: &Value) -> Value {
        eventually(SOON, || async {
            let books = self.books();
            let found = books.received.iter().find(|it| it["type"] == kind && it["data"]["id"] == order["id"]);
            let discounts = found.ok_or_else(|| format!("no {kind}"))?["data"]["appDiscounts"].as_array();
            Ok(discounts.and_then(|all| all.iter().find(|it| it["id"] == "points")).cloned().unwrap_or_default())
        })
        .await
    }
}

/// Takes 10 % off the category Tea and 2.00 off any tea order. The group Club ships free, and a VIP has points for 5.00.
async fn respond(State(app): State<App>, Json(request): Json<Value>) -> Result<Json<Value>, StatusCode> {
    let (mut books, data) = (app.books(), &request["data"]);
    if request["type"] != "discounts.list" {
        books.received.push(request);
        return Ok(Json(json!({"errors": []})));
    }
    if books.is_down {
        return Err(StatusCode::INTERNAL_SERVER_ERROR);
    }
    if data["source"] == "draft" {
        books.metadata = data["metadata"].clone();
    }
    let teas = data["lines"].as_array().expect("lines").iter().filter(|line| line["categories"][0]["name"] == "Tea");
    let cents = |line: &Value| text(&line["total"]["amount"]).replace('.', "").parse::<i64>().expect("a decimal");
    let (ids, tenth) = (Vec::from_iter(teas.clone().map(|line| &line["id"])), teas.map(cents).sum::<i64>() / 10);
    let mut discounts = Vec::new();
    if !ids.is_empty() {
        let amount = eur(&format!("{}.{:02}", tenth / 100, tenth % 100));
        discounts.push(json!({"id": "tea", "name": "Tea week", "amount": amount, "lineIds": ids}));
        discounts.push(json!({"id": "welcome", "name": "Welcome", "amount": eur("2"), "lineIds": ids}));
    }
    if data["customer"]["group"]["name"] == "Club" {
        discounts.push(json!({"id": "club", "name": "Club shipping", "amount": eur("99"), "target": "shipping"}));
    }
    if data["customer"]["tags"] == json!(["VIP"]) {
        let key = format!("member:{}", books.redemptions);
        discounts.push(json!({"id": "points", "name": "Points", "amount": eur("5"), "key": key}));
    }
    Ok(Json(json!({"discounts": discounts})))
}

struct Club<'a> {
    desk: &'a Desk,
    app: App,
    member: Client,
    /// It costs 40.00, and shipping 6.00.
    tea: String,
}

/// Leaves the shop without the app.
pub async fn cases(desk: &Desk, visitor: Client) {
    let (admin, app) = (&desk.admin, App::default());
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let url = format!("http://{}", listener.local_addr().expect("an address"));
    tokio::spawn(axum::serve(listener, Router::new().route("/", post(respond)).with_state(app.clone())).into_future());
    let input = json!({"name": "Club", "url": url, "capabilities": ["DISCOUNTS", "CHECKOUT_RULES"]});
    let connected = admin.mutate("CreateApp", "app { id }", input).await["app"].take();
    let input = json!({"url": url, "events": ["order.confirmed", "order.failed", "order.cancelled"]});
    let webhook = admin.mutate("CreateWebhook", "webhook { id }", input).await["webhook"].take();
    let zone = json!({"countryCode": "NL", "shipping": eur("6"), "taxPercent": "21", "taxIncluded": true});
    admin.mutate("SetDestination", "", zone).await;
    let category = admin.mutate("CreateCategory", "category { id }", json!({"name": "Tea"})).await["category"].take();
    let [tea] = desk.variants(["40.00"]).await;
    admin.mutate("UpdateProduct", "", json!({"id": tea, "categoryId": category["id"]})).await;

    let input = json!({"email": EMAIL, "username": "member", "password": "a long club password"});
    let account = visitor.mutate("RegisterUser", "token user { id }", input).await;
    let (id, member) = (&account["user"]["id"], visitor.with_token(text(&account["token"])));
    let group = admin.mutate("CreateCustomerGroup", "customerGroup { id }", json!({"name": "Club"})).await;
    admin.mutate("SetCustomerGroup", "", json!({"accountId": id, "groupId": group["customerGroup"]["id"]})).await;
    eventually(SOON, || admin.try_mutate("UpdateCustomer", "", json!({"id": id, "tags": ["VIP"]}))).await;

    let club = Club { desk, app, member, tea };
    club.a_guest_with_the_members_address_gets_no_points(visitor.as_guest(EMAIL).await).await;
    let order = club.a_failed_order_gives_its_key_back().await;
    club.an_edit_extends_a_percentage_and_redeems_nothing(&order).await;
    club.a_draft_claims_its_key_when_it_is_completed(&order).await;
    club.a_discount_that_is_not_combinable_competes().await;
    admin.mutate("DeleteApp", "", connected).await;
    admin.mutate("DeleteWebhook", "", webhook).await;
}

fn address() -> Value {
    json!({"fullName": "Ada", "line1": "Dam 1", "city": "Amsterdam", "postalCode": "1012 JS", "countryCode": "NL"})
}

async fn quote(shopper: &Client, cart: &str) -> Value {
    let field = format!(r#"cart(id: "{cart}") {{ charges(countryCode: "NL") {{ total {{ amount }} }} }}"#);
    get(shopper, &field).await["charges"]["total"]["amount"].take()
}

impl Club<'_> {
    async fn check_out(&self, cart: &str, method: &str, status: &str) -> Value {
        let input = json!({"cartId": cart, "paymentMethod": method, "shippingAddress": address()});
        let order = self.member.mutate("Checkout", "order { id }", input).await["order"].take();
        self.member.order_in(text(&order["id"]), &[status], SOON).await;
        order
    }

    async fn a_guest_with_the_members_address_gets_no_points(&self, guest: Client) {
        assert_eq!(quote(&guest, &guest.cart_with(&self.tea, 1).await).await, "40.00", "40 - 4 - 2 + 6");
    }

    async fn a_failed_order_gives_its_key_back(&self) -> Value {
        let cart = self.member.cart_with(&self.tea, 1).await;
        assert_eq!(quote(&self.member, &cart).await, "29.00", "40 - 4 - 2 - 5");
        let failed = self.check_out(&cart, "pm_card_chargeDeclined", "COMPENSATED").await;
        assert_eq!(self.app.points_in("order.failed", &failed).await["key"], "member:0");

        self.app.books().is_down = true;
        let input = json!({"cartId": cart, "paymentMethod": "pm_card_visa", "shippingAddress": address()});
        let error = self.member.try_mutate("Checkout", "", input).await.expect_err("refused");
        assert!(error.contains("APP_DISCOUNT_UNAVAILABLE"), "{error}");
        self.app.books().is_down = false;

        let order = self.check_out(&cart, "pm_card_visa", "CONFIRMED").await;
        let points = self.app.points_in("order.confirmed", &order).await;
        assert_eq!([&points["key"], &points["amount"]["amount"]], ["member:0", "5.00"]);
        let names = ["Points", "Tea week", "Welcome", "Club shipping"].map(|name| json!({"name": name}));
        let placed = self.desk.read(&order, "total { amount } discounts { name }").await;
        assert_eq!(placed, json!({"total": {"amount": "29.00"}, "discounts": names}));

        let books = self.app.books();
        let rule = &books.received.iter().find(|it| it["type"] == "checkout.validate").expect("a request")["data"];
        let seen = [
            &rule["customer"]["group"]["name"],
            &rule["customer"]["tags"][0],
            &rule["lines"][0]["categories"][0]["name"],
        ];
        assert_eq!(seen, ["Club", "VIP", "Tea"]);
        order
    }

    async fn an_edit_extends_a_percentage_and_redeems_nothing(&self, order: &Value) {
        self.app.books().is_down = true;
        let input = json!({"orderId": order["id"], "add": [units(&self.tea, 2)]});
        let error = self.desk.admin.try_mutate("EditOrder", "", input).await.expect_err("refused");
        assert!(error.contains("APP_DISCOUNT_UNAVAILABLE"), "{error}");
        self.app.books().is_down = false;
        self.app.books().redemptions = 1;
        assert_eq!(self.desk.edit(order, &[], &[units(&self.tea, 2)]).await, "72.00", "only the 10 %");
        assert_eq!(self.desk.edit(order, &[(1, 2)], &[]).await, "-72.00");
        self.app.books().redemptions = 0;
    }

    async fn a_discount_that_is_not_combinable_competes(&self) {
        let (admin, email) = (&self.desk.admin, "rival@example.com");
        let by_staff = json!({"productId": self.tea, "quantity": 1, "unitPrice": eur("10")});
        let fields = json!({"items": [units(&self.tea, 1), by_staff], "shippingAddress": address(),
            "metadata": [{"key": "club", "value": "gold"}]});
        let input = draft_input(email, fields);
        let saved = admin.mutate("CreateDraftOrder", "draftOrder { prices { total { amount } } }", input).await;
        assert_eq!(saved["draftOrder"]["prices"]["total"]["amount"], "50.00", "40 - 4 - 2 + 10 + 6");
        assert_eq!(self.app.books().metadata, json!({"club": "gold"}));

        let account = get(&self.member, "me { id }").await["id"].take();
        let query = "query($input: OrderTermsInput!, $account: ID) { draftOrderPreview(input: $input, accountId: $account) { userErrors { code } } }";
        let input = json!({"items": [units(&self.tea, 1)], "shippingAddress": address(), "metadata": [{"key": "club", "value": "silver"}]});
        admin.graphql(query, json!({"input": input, "account": account})).await;
        assert_eq!(self.app.books().metadata, json!({"club": "silver"}), "in a preview for an account");

        let rival = self.desk.discount(&[&self.tea], json!({"percent": "12", "combinable": false})).await;
        let input = draft_input(email, json!({"items": [units(&self.tea, 1)], "shippingAddress": address()}));
        let saved = admin.mutate("CreateDraftOrder", "draftOrder { prices { total { amount } } }", input).await;
        assert_eq!(saved["draftOrder"]["prices"]["total"]["amount"], "40.00", "the app's 10 % are of 40.00");
        admin.mutate("UpdateDiscount", "", json!({"id": rival, "disabled": true})).await;

        self.desk.discount(&[&self.tea], json!({"code": "TEA20", "percent": "20", "combinable": false})).await;
        let fields = json!({"items": [units(&self.tea, 1)], "shippingAddress": address(), "discountCodes": ["TEA20"]});
        let order = admin.complete(&admin.draft(email, fields).await, "paid").await;
        assert_eq!(admin.order_in(&order, &["CONFIRMED"], SOON).await["total"]["amount"], "38.00", "40 - 8 + 6");
        assert_eq!(self.desk.edit(&json!({"id": order}), &[], &[units(&self.tea, 1)]).await, "32.00", "only the code");
    }

    async fn a_draft_claims_its_key_when_it_is_completed(&self, holder: &Value) {
        let admin = &self.desk.admin;
        let save = async |total: &str| {
            let input = draft_input(EMAIL, json!({"items": [units(&self.tea, 1)], "shippingAddress": address()}));
            let saved = admin.mutate("CreateDraftOrder", "draftOrder { id prices { total { amount } } }", input).await;
            let (id, price) = (saved["draftOrder"]["id"].clone(), &saved["draftOrder"]["prices"]["total"]["amount"]);
            if price == total { Ok(id) } else { Err(format!("the draft costs {price}")) }
        };
        let assert_refused = async |draft: &Value| {
            let input = json!({"id": draft, "paymentMethod": "paid"});
            let error = admin.try_mutate("CompleteDraftOrder", "", input).await.expect_err("refused");
            assert!(error.contains("DRAFT_ORDER_CHANGED"), "{error}");
        };
        save("34.00").await.expect("an order holds the key");
        admin.mutate("CancelOrder", "", holder.clone()).await;
        assert_eq!(self.app.points_in("order.cancelled", holder).await["currentAmount"]["amount"], "0.00");
        let first = eventually(SOON, || save("29.00")).await;
        let second = save("29.00").await.expect("a saved draft holds nothing");

        self.app.books().redemptions = 1;
        assert_refused(&first).await;
        self.app.books().redemptions = 0;
        let order = admin.complete(&first, "paid").await;
        assert_eq!(admin.order_in(&order, &["CONFIRMED"], SOON).await["total"]["amount"], "29.00");
        assert_refused(&second).await;
    }
}
