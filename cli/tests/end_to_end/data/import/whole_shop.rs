//! Moving a whole shop with `prost import`.

use std::process::Stdio;

use serde_json::{Value, json};
use service::Role;
use testkit::{MailServer, connect, eventually};
use uuid::Uuid;

use super::{SOON, variants};
use crate::support::shop::is_ready;
use crate::support::{Shop, Transport, oracle};

const EXPORTS: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../services/products/import/files/tests/files/fixtures/shop");

const PRODUCTS: &str = "\
Handle,Title,Option1 Name,Option1 Value,Variant SKU,Variant Inventory Tracker,Variant Price
cap,Cap,Size,S,CAP-S,shopify,10.00
cap,,,L,CAP-L,shopify,12.00
";

/// Stops the job after orders has committed the second batch, and before the job records that.
const STALL: &str = "SELECT pg_advisory_lock(46);
    CREATE FUNCTION catalog.stall() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_advisory_xact_lock(46); RETURN NEW; END';
    CREATE TRIGGER stall BEFORE UPDATE ON catalog.imports FOR EACH ROW WHEN (NEW.position > 500) EXECUTE FUNCTION catalog.stall()";

/// Webhooks and reports follow from events, and only the catalogue may have any.
const EVENTS: &str = "SELECT count(*) FROM events_archive WHERE event_type !~* '^(product|inventory|stock)'";

const SIDE_EFFECTS: &str = "SELECT (SELECT count(*) FROM orders.orders) + (SELECT count(*) FROM orders.sales)
    + (SELECT count(*) FROM orders.invoices) + (SELECT count(*) FROM payments.payments)
    + (SELECT count(*) FROM orders.mails) + (SELECT count(*) FROM users.mails)";

/// Imports three batches of orders, and kills every process that takes part during the second.
async fn import_with_a_kill(shop: &mut Shop, path: &str) {
    let mut file =
        "Name,Email,Financial Status,Total,Created at,Lineitem quantity,Lineitem name,Lineitem price\n".to_owned();
    file.extend((0..1001).map(|n| format!("K{n},buyer{}@example.com,paid,1,2023-01-01,1,Cap,1\n", n % 7)));
    std::fs::write(path, file).expect("write the file");
    let owner = shop.database.owner().await;
    let wait_for = async |rows: &str| {
        eventually(SOON, || async {
            let count = oracle::count(&owner, &format!("SELECT count(*) FROM ({rows}) found")).await;
            if count > 0 { Ok(()) } else { Err(format!("no rows: {rows}")) }
        })
        .await;
    };
    owner.batch_execute(STALL).await.expect("stall the import");
    let mut command = shop.command(&["import", "--yes", path]).stdout(Stdio::null()).spawn().expect("run prost");
    wait_for("SELECT FROM orders.imported_orders OFFSET 500").await;
    command.kill().expect("kill the command");
    command.wait().expect("its end");
    for service in ["products", "orders"] {
        shop.crash(service);
    }
    owner
        .batch_execute("SELECT pg_advisory_unlock(46); UPDATE catalog.imports SET leased_until = now()")
        .await
        .expect("end the lease");
    shop.start("orders");
    is_ready("orders", &shop.url("orders")).await;
    shop.start("products");
    shop.ready().await;
    wait_for("SELECT FROM catalog.imports WHERE status = 'completed' AND summary ->> 'created' = '1001'").await;
}

#[tokio::test]
async fn a_shop_moves_once_despite_a_kill_and_a_second_run() {
    let mut mail = MailServer::start().await;
    let settings = [("SMTP_URL", mail.url()), ("MAIL_FROM", "shop@example.com"), ("SHOP_URL", "https://example.com")];
    let mut shop = Shop::in_processes_with(Transport::Postgres, &settings).await;
    let path = std::env::temp_dir().join(format!("prost-import-{}.csv", Uuid::new_v4())).display().to_string();
    Box::pin(import_with_a_kill(&mut shop, &path)).await;

    std::fs::write(&path, PRODUCTS).unwrap();
    let files = ["orders", "wp_users", "redirects", "inventory", "discounts", "customers"]
        .map(|name| format!("{EXPORTS}/{name}.csv"));
    let mut arguments = vec!["import", "--yes", "--keep-edits"];
    arguments.extend(files.iter().chain([&path]).map(String::as_str));
    shop.run(&arguments);
    let (visitor, admin) = (shop.client(), shop.client().signed_in(Role::Admin));
    let stock = async || variants(&visitor).await.iter().map(|one| one["stockQuantity"].clone()).collect::<Value>();
    assert_eq!(stock().await, json!([1204, 5]));
    assert_eq!(visitor.download("/products/old-cap").await.url().path(), "/products/cap");

    oracle::holds(&shop, 0, SOON).await;
    assert_eq!(oracle::count(&shop.database.owner().await, SIDE_EFFECTS).await, 0);
    assert_eq!(oracle::count(&connect(shop.analytics_url()).await, EVENTS).await, 0);
    visitor.mutate("RequestPasswordReset", "", json!({"email": "buyer0@example.com"})).await;
    assert_eq!(mail.next_email().await.to, ["buyer0@example.com"], "the first email is a requested one");

    let login =
        visitor.mutate("LoginUser", "token", json!({"email": "bob@example.com", "password": "example-password"})).await;
    let bob = visitor.with_token(login["token"].as_str().unwrap());
    let cart = bob.cart_with(variants(&bob).await[1]["id"].as_str().unwrap(), 2).await;
    bob.mutate("ApplyDiscountCode", "", json!({"cartId": cart, "code": "welcome"})).await;
    let order = bob.order_in(&bob.checkout(&cart, "pm_card_visa").await, &["CONFIRMED"], SOON).await;
    assert_eq!(order["total"]["amount"], "21.60");

    let text = shop.run(&arguments);
    std::fs::remove_file(&path).unwrap();
    let is_unchanged =
        |line: &&str| line.starts_with("Imported: 0 ") && line.contains(" 0 changed") && line.contains(" 0 skipped");
    assert_eq!(text.lines().filter(is_unchanged).count(), 7, "{text}");
    assert_eq!(stock().await, json!([1204, 3]));
    let query =
        "{ importedOrderReport { totals { orders total { amount } } } moveReport { kinds { sourceCount shopCount } } }";
    let report = admin.graphql(query, json!({})).await;
    assert_eq!(report["importedOrderReport"]["totals"], json!([{"orders": 1004, "total": {"amount": "2255.50"}}]));
    let kinds = report["moveReport"]["kinds"].as_array().unwrap();
    // Only the product discount is missing, because it arrives disabled.
    let sum = |field: &str| kinds.iter().filter_map(|kind| kind[field].as_u64()).sum::<u64>();
    assert_eq!((kinds.len(), sum("sourceCount"), sum("shopCount")), (7, 1019, 1018), "{report}");
}
