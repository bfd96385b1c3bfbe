//! Personal data: stored exactly where `docs/operators/personal-data.md` says, and gone once the customer is erased.

use std::collections::BTreeSet;
use std::time::Duration;

use database::lifecycle::{Erased, Exported, Personal};
use serde_json::{Value, json};
use testkit::connect;
use uuid::Uuid;

use super::lifecycles::{TABLES, declared};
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
const PAGE: &str = include_str!("../../../../docs/operators/personal-data.md");
/// Completes the withdrawal, and adds an old invoice and a use of a discount.
const ERASABLE_ROWS: &str = "UPDATE orders.withdrawals SET done_at = now();
    INSERT INTO orders.invoices SELECT old.* FROM orders.invoices i, jsonb_populate_record(i, jsonb_build_object(
        'id', gen_random_uuid(), 'order_id', gen_random_uuid(), 'series', 'OLD', 'number', 'OLD-1', 'issued_on', '2015-12-31')) old;
    INSERT INTO cart.redemptions (order_id, discount_id, state, user_id, email_hash, currency, discounted, order_total)
        SELECT id, id, 'confirmed', user_id, 'hash', currency, 0, total FROM orders.orders LIMIT 1";

/// The documented places of one kind of data: rows of the table whose second column names it.
fn documented(kind: &str) -> BTreeSet<String> {
    let rows = PAGE.lines().filter(|line| line.starts_with("| `"));
    let cells = rows.map(|row| row.split('|').map(str::trim).collect::<Vec<_>>());
    cells.filter(|cells| cells[2].contains(kind)).map(|cells| cells[1].trim_matches('`').to_owned()).collect()
}

/// Returns every table that contains this text, and checks that it declares those columns as personal.
async fn everywhere(shop: &Shop, text: &str) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    for database in [shop.database.owner().await, connect(shop.analytics_url()).await] {
        for table in database.query(TABLES, &[]).await.expect("list the tables") {
            let name: &str = table.get(0);
            let sql = format!("SELECT c.key FROM {name} t, jsonb_each_text(to_jsonb(t)) c WHERE c.value ILIKE $1");
            for row in database.query(&sql, &[&format!("%{text}%")]).await.expect("search a table") {
                let column: &str = row.get(0);
                let is_declared =
                    matches!(declared(name).data, Personal(all, ..) if all.split(' ').any(|it| it == column));
                assert!(is_declared, "{name}.{column} contains `{text}`, but is not declared as personal");
                found.insert(name.replace("public.", "analytics."));
            }
        }
    }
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
    admin.mutate("UpdateCustomer", "", json!({"id": registered["registerUser"]["user"]["id"], "tags": ["vip"]})).await;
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
    assert_exported_as_declared(&admin, &sent).await;

    call(&shop, reqwest::Method::DELETE, &format!("/profile/{id}"), token).await;
    oracle::holds(&shop, 0, SOON).await;
    // The email address remains for a day in the stored response to the registration's Idempotency-Key.
    // The erasure waits for the open return and withdrawal.
    let kept =
        ["cart.customer_tags", "orders.customers", "orders.withdrawals", "users.idempotency_records", "users.users"]
            .map(str::to_owned);
    assert_eq!(everywhere(&shop, EMAIL).await, BTreeSet::from(kept));
    assert_eq!(everywhere(&shop, SAVED_STREET).await, BTreeSet::from(["users.idempotency_records".to_owned()]));
    let owner = shop.database.owner().await;
    assert_eq!(oracle::count(&owner, "SELECT count(*) FROM orders.orders").await, 3, "orders are kept");
    assert_eq!(oracle::count(&owner, "SELECT count(*) FROM orders.invoices").await, 1, "invoices are kept");
    Box::pin(erase_with_commands(&shop, id)).await;

    let log = shop.postgres.as_ref().expect("a private PostgreSQL").log();
    assert!(log.contains("duration: ") && log.contains("users_email_unique"), "the log lacks the expected lines");
    let leaked =
        log.lines().find(|line| [EMAIL, STREET, CANCEL_REASON, PARCEL, COMMENT].iter().any(|text| line.contains(text)));
    assert_eq!(leaked, None, "PostgreSQL's log");
}

/// Compares the keys of the export of an order's customer with those that the tables declare.
async fn assert_exported_as_declared(admin: &client::Client, order: &str) {
    let found =
        admin.graphql("query($id: ID!) { order(id: $id) { customerRecord { id } } }", json!({"id": order})).await;
    let copy =
        admin.graphql("query($id: ID!) { customerData(id: $id) }", found["order"]["customerRecord"].clone()).await;
    let copy: Value = serde_json::from_str(copy["customerData"].as_str().expect("an export")).expect("JSON");
    let keys = [&copy, &copy["purchases"]].into_iter().flat_map(|part| part.as_object().expect("an object").keys());
    // An export has `imported_orders` only if there are any.
    let keys = keys.map(String::as_str).filter(|key| *key != "purchases").chain(["imported_orders"]);
    let declared = prost::declared_tables().into_iter().filter_map(|(_, table)| match table.data {
        Personal(_, _, Exported(key)) => Some(key),
        _ => None,
    });
    assert_eq!(BTreeSet::from_iter(keys), BTreeSet::from_iter(declared));
}

/// Erases the remaining data of a closed account with the commands of the manual.
async fn erase_with_commands(shop: &Shop, user: &str) {
    let (owner, nobody) = (shop.database.owner().await, Uuid::nil().to_string());
    shop.assert_fails(&["erase", "orders", user], "add --yes");
    shop.assert_fails(&["erase", "orders", &nobody, "--yes"], "has no orders");
    shop.assert_fails(&["erase", "discount-uses", user, "--yes"], "has used no discount");
    shop.assert_fails(&["erase", "withdrawals", "nobody@example.org", "--yes"], "no withdrawal has");
    shop.assert_fails(&["erase", "invoices", "--before", "9999-01-01", "--yes"], "not in the future");
    assert!(shop.run(&["erase", "withdrawals", EMAIL, "--yes"]).contains("which stay: 1"));
    owner.batch_execute(ERASABLE_ROWS).await.expect("add rows to erase");

    let erase = |line: &str| {
        let line = line.replace("USER_ID", user).replace("ines@example.com", &EMAIL.to_uppercase());
        shop.run(&Vec::from_iter(line.split(' ').skip(1).chain(["--yes"])))
    };
    let printed: String = PAGE.lines().filter(|line| line.starts_with("prost erase")).map(erase).collect();
    for expected in ["notes deleted: 1\n", "Orders erased: 3\n", "Withdrawals deleted: 1\n", "uses erased: 1\n"] {
        assert!(printed.contains(expected), "{expected}: {printed}");
    }
    assert_eq!(oracle::count(&owner, "SELECT count(*) FROM cart.redemptions WHERE email_hash <> ''").await, 0);
    let (admin, open) =
        (shop.client().signed_in(Role::Admin), owner.query_one("SELECT id FROM orders.returns", &[]).await);
    admin.mutate("DeclineReturn", "", json!({"id": open.expect("a return").get::<_, Uuid>(0), "message": "No"})).await;
    admin.mutate("EraseCustomer", "", json!({"id": user})).await;
    let audited =
        "SELECT count(DISTINCT action) FROM (TABLE orders.operator_acts UNION ALL TABLE cart.operator_acts) acts
        WHERE action LIKE '%.erase%' AND actor LIKE 'shell:%'";
    assert_eq!(oracle::count(&owner, audited).await, 4);
    owner.batch_execute("DELETE FROM orders.invoices").await.expect_err("the newer invoice stays, and is protected");
    for text in [EMAIL, STREET, CANCEL_REASON, COMMENT, NOTE, SAVED_STREET, PARCEL] {
        for table in everywhere(shop, text).await {
            assert!(!matches!(declared(&table).data, Personal(_, Erased, _)), "{table} still contains `{text}`");
        }
    }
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
