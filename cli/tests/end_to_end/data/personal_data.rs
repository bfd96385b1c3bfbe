//! Personal data: stored exactly where `docs/operators/personal-data.md` says, and gone once the account is closed.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::{Value, json};
use testkit::connect;
use tokio_postgres::Client as Postgres;
use uuid::Uuid;

use crate::support::after_sale::one_unit;
use crate::support::{Shop, Transport, client, oracle};
use service::Role;

const SOON: Duration = Duration::from_secs(30);
const EMAIL: &str = "grace.brewster@example.org";
/// Part of the address that the test client sends.
const STREET: &str = "Analytical Way";
const CANCEL_REASON: &str = "call my sister Ada instead";
const COMMENT: &str = "my neighbour Charles opened it";
const NOTE: &str = "leave it with Mrs Babbage";
const SAVED_STREET: &str = "7 Compiler Close";
const PARCEL: &str = "00340434161094042557";

/// The documented places of one kind of data: rows of the table whose second column names it.
fn documented(kind: &str) -> BTreeSet<String> {
    let text = include_str!("../../../../docs/operators/personal-data.md");
    let rows = text.lines().filter(|line| line.starts_with("| `"));
    let cells = rows.map(|row| row.split('|').map(str::trim).collect::<Vec<_>>());
    cells.filter(|cells| cells[2].contains(kind)).map(|cells| cells[1].trim_matches('`').to_owned()).collect()
}

/// Every table of a database that has a row with this text in it.
async fn tables_containing(database: &Postgres, text: &str) -> BTreeSet<String> {
    let tables = "SELECT n.nspname::text AS schema, c.relname::text AS name FROM pg_class c
                  JOIN pg_namespace n ON n.oid = c.relnamespace
                  WHERE c.relkind = 'r' AND n.nspname NOT IN ('pg_catalog', 'information_schema')";
    let mut found = BTreeSet::new();
    for row in database.query(tables, &[]).await.expect("list the tables") {
        let (schema, name): (String, String) = (row.get("schema"), row.get("name"));
        let sql = format!("SELECT EXISTS (SELECT 1 FROM {schema}.{name} t WHERE t::text ILIKE $1) AS found");
        let row = database.query_one(&sql, &[&format!("%{text}%")]).await.expect("search a table");
        if row.get("found") {
            let name = if name.starts_with("events_2") || name == "events_default" { "events" } else { &name };
            found.insert(format!("{schema}.{name}"));
        }
    }
    found
}

async fn everywhere(shop: &Shop, text: &str) -> BTreeSet<String> {
    let mut found = tables_containing(&shop.database.owner().await, text).await;
    let analytics = connect(shop.analytics_url()).await;
    found.extend(
        tables_containing(&analytics, text).await.into_iter().map(|table| table.replace("public.", "analytics.")),
    );
    found
}

#[tokio::test]
async fn personal_data_is_stored_as_documented_until_the_account_is_closed() {
    let shop = Shop::on_own_postgres(Transport::Postgres).await;
    log_every_statement(&shop).await;
    let admin = shop.client().signed_in(Role::Admin);
    let product = admin.create_product("Assam", "6.10", 5).await;
    let registered = shop
        .client()
        .graphql(
            "mutation($input: RegisterUserInput!) { registerUser(input: $input) { user { id } token } }",
            json!({"input": {"email": EMAIL, "username": "grace_b", "password": "correct horse",
                             "idempotencyKey": Uuid::new_v4()}}),
        )
        .await;
    let token = registered["registerUser"]["token"].as_str().expect("a token");
    let again = json!({"email": EMAIL, "username": "grace_c", "password": "correct horse"});
    let taken = client::http().post(format!("{}/register", shop.url("users"))).json(&again).send().await;
    assert_eq!(taken.expect("send").status(), 409);
    let shopper = shop.client().with_token(token);
    for (method, end) in [("pm_card_chargeDeclined", "COMPENSATED"), ("pm_card_visa", "CONFIRMED")] {
        let cart = shopper.cart_with(&product, 1).await;
        let placed = shopper.try_checkout(&cart, method, Some(method)).await.expect("checkout");
        let order = placed["order"]["id"].as_str().expect("an order");
        shopper.order_in(order, &[end], SOON).await;
        if end == "CONFIRMED" {
            let cancel = "mutation($input: CancelOrderInput!) { cancelOrder(input: $input) { order { status } } }";
            shopper.graphql(cancel, json!({"input": {"id": order, "reason": CANCEL_REASON}})).await;
            shopper.order_in(order, &["CANCELLED"], SOON).await;
        }
    }
    let sent = order_with_note(&shopper, &product).await;
    shopper
        .mutate("SaveAddress", "", json!({"address": address(SAVED_STREET), "idempotencyKey": Uuid::new_v4()}))
        .await;
    shopper.order_in(&sent, &["CONFIRMED"], SOON).await;
    let ship = "mutation($input: ShipOrderInput!) { shipOrder(input: $input) { userErrors { code } } }";
    let tracking = json!({"carrier": "DHL", "number": PARCEL});
    admin.graphql(ship, json!({"input": {"id": sent, "tracking": tracking, "idempotencyKey": Uuid::new_v4()}})).await;
    let request = json!({"orderId": sent, "items": one_unit(&admin.items_of(&sent).await[0]["id"]), "reason": "OTHER",
                         "comment": COMMENT, "idempotencyKey": Uuid::new_v4()});
    shopper.mutate("RequestReturn", "", request).await;
    admin.invoice(&sent).await;
    withdraw(&admin, &shopper).await;
    let invoice = invoice(&admin, &shopper, &sent).await;
    for (bearer, status) in [(Some(token), 200), (None, 404)] {
        assert_eq!(download(&shop, &invoice, bearer).await, status, "only the buyer gets the invoice");
    }
    oracle::holds(&shop, 0, SOON).await;

    assert_eq!(everywhere(&shop, EMAIL).await, documented("email"), "tables with the email address");
    assert_eq!(everywhere(&shop, STREET).await, documented("postal address"), "tables with the postal address");
    assert_eq!(
        everywhere(&shop, CANCEL_REASON).await,
        documented("wrote when cancelling"),
        "tables with the cancellation reason"
    );
    assert_eq!(everywhere(&shop, PARCEL).await, documented("tracking number"), "tables with the tracking number");
    assert_eq!(everywhere(&shop, NOTE).await, documented("order note"), "tables with the order note");
    assert_eq!(everywhere(&shop, SAVED_STREET).await, documented("address book"), "tables with a saved address");
    let return_texts = &documented("shopper's comment") | &documented("step of a return");
    assert_eq!(everywhere(&shop, COMMENT).await, return_texts, "tables with the comment of a return");
    assert_eq!(everywhere(&shop, "correct horse").await, BTreeSet::new(), "tables with the plain password");
    let id = registered["registerUser"]["user"]["id"].as_str().expect("an id");
    let export = call(&shop, reqwest::Method::GET, &format!("/profile/{id}/export"), token).await;
    assert_eq!(export["user"]["email"], EMAIL);

    call(&shop, reqwest::Method::DELETE, &format!("/profile/{id}"), token).await;
    oracle::holds(&shop, 0, SOON).await;
    // The email address remains for a day in the stored response to the registration's Idempotency-Key.
    // A withdrawal is kept like an order's address.
    let kept = ["orders.withdrawals", "users.idempotency_records"].map(str::to_owned);
    assert_eq!(everywhere(&shop, EMAIL).await, BTreeSet::from(kept));
    assert_eq!(everywhere(&shop, SAVED_STREET).await, BTreeSet::from(["users.idempotency_records".to_owned()]));
    let owner = shop.database.owner().await;
    assert_eq!(oracle::count(&owner, "SELECT count(*) FROM orders.orders").await, 3, "orders are kept");
    assert_eq!(oracle::count(&owner, "SELECT count(*) FROM orders.invoices").await, 1, "invoices are kept");

    let log = shop.postgres.as_ref().expect("a private PostgreSQL").log();
    assert!(log.contains("duration: ") && log.contains("users_email_unique"), "the log lacks the expected lines");
    let leaked =
        log.lines().find(|line| [EMAIL, STREET, CANCEL_REASON, PARCEL, COMMENT].iter().any(|text| line.contains(text)));
    assert_eq!(leaked, None, "PostgreSQL's log");
}

fn address(street: &str) -> Value {
    json!({"fullName": "Grace", "line1": street, "city": "London", "postalCode": "N1 9GU", "countryCode": "GB"})
}

/// Places an order with a note and newsletter consent, and returns its id.
async fn order_with_note(shopper: &client::Client, product: &str) -> String {
    let input = json!({"cartId": shopper.cart_with(product, 1).await, "paymentMethod": "pm_card_visa",
                       "shippingAddress": address(STREET), "note": NOTE, "newsletterConsent": true,
                       "idempotencyKey": Uuid::new_v4()});
    let order =
        shopper.mutate("Checkout", "order { id customerNote newsletterConsentAt }", input).await["order"].take();
    assert!(order["customerNote"] == NOTE && order["newsletterConsentAt"].is_string(), "{order}");
    order["id"].as_str().expect("an id").to_owned()
}

/// Makes PostgreSQL log every statement as slow.
async fn log_every_statement(shop: &Shop) {
    let owner = shop.database.owner().await;
    for sql in ["ALTER SYSTEM SET log_min_duration_statement = 0", "SELECT pg_reload_conf()"] {
        owner.batch_execute(sql).await.expect("log every statement");
    }
}

async fn call(shop: &Shop, method: reqwest::Method, path: &str, token: &str) -> Value {
    let request = client::http().request(method, format!("{}{path}", shop.url("users"))).bearer_auth(token);
    let response = request.send().await.expect("send");
    assert!(response.status().is_success(), "{path}: {}", response.status());
    response.json().await.unwrap_or_default() // none for 204
}

/// Sends a withdrawal, and checks that the customer's export has it.
async fn withdraw(admin: &client::Client, shopper: &client::Client) {
    admin.graphql("mutation { updateShop(input: {withdrawalForm: true}) { userErrors { code } } }", json!({})).await;
    let submit = "mutation($input: SubmitWithdrawalInput!) { submitWithdrawal(input: $input) { receipt { emailed } } }";
    testkit::eventually(SOON, || async {
        let input = json!({"name": "Grace", "orderNumber": "P-100001", "email": EMAIL});
        let sent = shopper.graphql(submit, json!({"input": input})).await;
        if sent["submitWithdrawal"]["receipt"].is_object() { Ok(()) } else { Err("the form is off".to_owned()) }
    })
    .await;
    let export = shopper.graphql("{ exportMyData }", json!({})).await;
    let export: Value = serde_json::from_str(export["exportMyData"].as_str().expect("an export")).expect("JSON");
    assert_eq!(export["withdrawals"][0]["email"], EMAIL);
    assert_eq!(export["account"]["user"]["email"], EMAIL);
    assert_eq!(export["account"]["addresses"][0]["address"]["line1"], SAVED_STREET);
    assert_eq!(export["orders"][0]["customer_note"], NOTE);
    assert!(export["orders"][0]["newsletter_consent_at"].is_string());
    assert!(export["orders"][1]["newsletter_consent_at"].is_null());
    assert_eq!(export["orders"].as_array().map(Vec::len), Some(3));
}

/// Turns invoices on, requests one for an order, and returns the path of its PDF.
async fn invoice(admin: &client::Client, shopper: &client::Client, order: &str) -> String {
    let update = "mutation($input: UpdateShopInput!) { updateShop(input: $input) { userErrors { code } } }";
    let seller = json!({"company": "Teahouse", "line1": "Hafenweg 1", "city": "Bremen", "countryCode": "DE",
                        "vatId": "DE123456789"});
    admin.graphql(update, json!({"input": {"seller": seller}})).await;
    let issue = "mutation($input: IssueInvoiceInput!) { issueInvoice(input: $input) { userErrors { code } } }";
    let find = "query($id: ID!) { order(id: $id) { invoices { pdfUrl } } }";
    testkit::eventually(SOON, || async {
        let issued = admin.graphql(issue, json!({"input": {"orderId": order}})).await;
        let found = shopper.graphql(find, json!({"id": order})).await;
        found["order"]["invoices"][0]["pdfUrl"].as_str().map(str::to_owned).ok_or_else(|| issued.to_string())
    })
    .await
}

/// Returns the status of a download from the gateway.
async fn download(shop: &Shop, path: &str, bearer: Option<&str>) -> u16 {
    let mut request = client::http().get(format!("{}{path}", shop.url("gateway")));
    if let Some(token) = bearer {
        request = request.bearer_auth(token);
    }
    request.send().await.expect("send").status().as_u16()
}
