//! Moving a whole shop with `prost import`, and restoring its backup.

use std::process::{Child, Stdio};

use serde_json::{Value, json};
use service::Role;
use testkit::{MailServer, Shopify, connect, eventually};
use uuid::Uuid;

use super::{SOON, variants};
use crate::support::shop::is_ready;
use crate::support::{Shop, Transport, oracle};

const EXPORTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/services/import_files/fixtures/shop");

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

/// A sample of each kind of record that has moved.
const MOVED: &str = r#"{
    products(first: 10, filter: {q: "cap"}, sort: PRICE_ASC) { edges { node { id sku stockQuantity } } }
    categoryBySlug(slug: "summer") { name imageUrl } page(slug: "about") { html } post(blog: "news", slug: "hello") { title }
    customers(q: "ada@example.com") { edges { node { id tags orderCount } } } orders { edges { node { id status } } }
    discounts { edges { node { id usageCount } } } giftCards { edges { node { id balance { amount } } } }
    redirects { edges { node { id } } } importedOrderReport { totals { orders total { amount } } }
    moveReport { kinds { sourceCount shopCount } } moveProof { orderCount sameCount } }"#;

/// Starts to fetch the storefront's content. That mostly waits between requests, so other steps run meanwhile.
fn start_fetch(shop: &Shop, source: &Shopify) -> Child {
    let mut command = shop.command(&["import", "--yes", "--download-images", "--shopify", &source.url]);
    command.stdout(Stdio::piped()).spawn().expect("run prost")
}

fn printed_by(fetch: Child) -> String {
    let output = fetch.wait_with_output().expect("its end");
    assert!(output.status.success(), "{output:?}");
    String::from_utf8_lossy(&output.stdout).into_owned()
}

/// Restores a shop's backup into empty databases, and asserts that the new shop shows the same.
async fn restored(shop: Shop, path: &str) -> Shop {
    let admin = shop.client().signed_in(Role::Admin);
    oracle::holds(&shop, 0, SOON).await;
    let moved = admin.graphql(MOVED, json!({})).await;
    let image = moved["categoryBySlug"]["imageUrl"].as_str().expect("the collection's image");
    let bytes = admin.download(image).await.error_for_status().expect("the image").bytes().await.expect("its bytes");
    shop.run(&["backup", path]);
    drop(shop);

    let mut shop = Shop::stopped(Transport::Postgres).await;
    shop.change_setting("PRODUCTS_IMAGE_HOSTS", Some("any"));
    shop.run(&["restore", path, "--yes"]);
    std::fs::remove_file(path).expect("delete the backup");
    shop.start("all");
    shop.ready().await;
    assert_eq!(shop.client().signed_in(Role::Admin).graphql(MOVED, json!({})).await, moved);
    assert_eq!(shop.client().download(image).await.bytes().await.expect("the image"), bytes);
    assert_eq!(shop.client().download("/products/old-cap").await.url().path(), "/products/cap");
    shop
}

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
async fn a_shop_moves_once_despite_a_kill_a_restore_and_a_second_run() {
    let (mut mail, source) = tokio::join!(MailServer::start(), Shopify::start());
    let settings = [
        ("SMTP_URL", mail.url()),
        ("MAIL_FROM", "shop@example.com"),
        ("SHOP_URL", "https://example.com"),
        ("PRODUCTS_IMAGE_HOSTS", "any"),
    ];
    let mut shop = Shop::in_processes_with(Transport::Postgres, &settings).await;
    let path = std::env::temp_dir().join(format!("prost-import-{}.csv", Uuid::new_v4())).display().to_string();
    Box::pin(import_with_a_kill(&mut shop, &path)).await;

    std::fs::write(&path, PRODUCTS).unwrap();
    let files = ["orders", "wp_users", "redirects", "inventory", "discounts", "customers", "gift_cards"]
        .map(|name| format!("{EXPORTS}/{name}.csv"));
    let mut arguments = vec!["import", "--yes", "--keep-edits"];
    arguments.extend(files.iter().chain([&path]).map(String::as_str));
    shop.run(&arguments);
    let (visitor, fetch) = (shop.client(), start_fetch(&shop, &source));
    let stock = async |shop: &Shop| {
        variants(&shop.client()).await.iter().map(|one| one["stockQuantity"].clone()).collect::<Value>()
    };
    assert_eq!(stock(&shop).await, json!([1204, 5]));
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

    printed_by(fetch);
    let shop = Box::pin(restored(shop, &format!("{path}.zip"))).await;
    let (admin, fetch) = (shop.client().signed_in(Role::Admin), start_fetch(&shop, &source));
    let text = shop.run(&arguments) + &printed_by(fetch);
    std::fs::remove_file(&path).unwrap();
    let is_unchanged =
        |line: &&str| line.starts_with("Imported: 0 ") && line.contains(" 0 changed") && line.contains(" 0 skipped");
    assert_eq!(text.lines().filter(is_unchanged).count(), 8, "{text}");
    assert!(text.contains("Imported: 0 gift cards created, 0 changed, 2 unchanged, 2 skipped"), "{text}");
    assert_eq!(stock(&shop).await, json!([1204, 3]));
    let query =
        "{ importedOrderReport { totals { orders total { amount } } } moveReport { kinds { sourceCount shopCount } } }";
    let report = admin.graphql(query, json!({})).await;
    assert_eq!(report["importedOrderReport"]["totals"], json!([{"orders": 1004, "total": {"amount": "2255.50"}}]));
    let kinds = report["moveReport"]["kinds"].as_array().unwrap();
    // Missing are the product discount, which arrives disabled, and a disabled and an expired gift card.
    let sum = |field: &str| kinds.iter().filter_map(|kind| kind[field].as_u64()).sum::<u64>();
    assert_eq!((kinds.len(), sum("sourceCount"), sum("shopCount")), (9, 1027, 1024), "{report}");
}
