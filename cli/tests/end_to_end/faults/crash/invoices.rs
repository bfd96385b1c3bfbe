//! Invoice numbers while the orders process is killed, and the books of a shop that runs in separate processes.

use chrono::{Days, Utc};
use serde_json::json;
use service::Role;
use testkit::eventually;
use tokio_postgres::Client as Postgres;
use uuid::Uuid;

use super::{RECOVERY, retry};
use crate::support::{Client, Shop, Transport, oracle};

const KILLS: usize = 3;
const METHODS: [&str; 5] =
    ["pm_card_visa", "pm_card_chargeDeclined", "pm_card_visa", "pm_card_chargeDeclined", "pm_card_visa"];

/// While the test holds the lock, the worker stops after it has numbered and stored a batch, and before it commits.
const PAUSE: &str = "CREATE FUNCTION public.pause() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN PERFORM pg_advisory_xact_lock_shared(48); RETURN NULL; END $$;
    CREATE TRIGGER pause AFTER INSERT ON orders.invoices EXECUTE FUNCTION public.pause()";
const PAUSED: &str = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND objid = 48 AND NOT granted
    AND database = (SELECT oid FROM pg_database WHERE datname = current_database())";

#[tokio::test]
async fn invoice_numbers_have_no_gaps_after_kills_and_the_books_equal_the_money_kept() {
    let mut shop = Shop::in_processes(Transport::Postgres).await;
    let (admin, owner) = (shop.client().signed_in(Role::Admin), shop.database.owner().await);
    let product = admin.create_product("Darjeeling", "4.20", 50).await;
    admin.turn_invoices_on().await;
    // Once orders has the settings, every confirmed order must get an invoice.
    eventually(RECOVERY, || async {
        let cached = oracle::count(&owner, "SELECT count(*) FROM orders.shop_settings_cache WHERE revision = 1").await;
        if cached == 1 { Ok(()) } else { Err("orders lacks the seller's details".to_owned()) }
    })
    .await;
    owner.batch_execute(PAUSE).await.expect("create the trigger");

    for _ in 0..KILLS {
        owner.batch_execute("SELECT pg_advisory_lock(48)").await.expect("pause the worker");
        for method in METHODS {
            Box::pin(check_out(&shop.client().signed_in(Role::User), &product, method)).await;
        }
        eventually(RECOVERY, || async {
            if oracle::count(&owner, PAUSED).await > 0 { Ok(()) } else { Err("no invoice is being stored".to_owned()) }
        })
        .await;
        shop.crash("orders");
        owner.batch_execute("SELECT pg_advisory_unlock(48)").await.expect("resume the worker");
        shop.start("orders");
        shop.ready().await;
    }
    let shopper = shop.client().signed_in(Role::User);
    let cancelled = Box::pin(check_out(&shopper, &product, "pm_card_visa")).await;
    shopper.order_in(&cancelled, &["CONFIRMED"], RECOVERY).await;
    shopper.mutate("CancelOrder", "", json!({"id": cancelled})).await;
    let returned = Box::pin(admin.sell_and_take_back(&shopper, &product)).await;

    // The oracle checks that each series is numbered from 1 to n.
    oracle::holds(&shop, 0, RECOVERY).await;
    let invoices = oracle::count(&owner, "SELECT count(*) FROM orders.invoices WHERE kind = 'invoice'").await;
    assert_eq!(invoices, 3 * KILLS as i64 + 2, "one invoice per confirmed order");
    Box::pin(assert_downloads(&admin, &shopper, &owner, &returned)).await;
}

async fn check_out(shopper: &Client, product: &str, method: &str) -> String {
    let (cart, key) = (shopper.cart_with(product, 1).await, Uuid::new_v4().to_string());
    retry(|| async {
        let payload = shopper.try_checkout(&cart, method, Some(&key)).await?;
        payload["order"]["id"].as_str().map(str::to_owned).ok_or_else(|| payload.to_string())
    })
    .await
}

async fn assert_downloads(admin: &Client, shopper: &Client, owner: &Postgres, order: &str) {
    let data =
        shopper.graphql("query($id: ID!) { order(id: $id) { invoices { pdfUrl } } }", json!({"id": order})).await;
    let documents = data["order"]["invoices"].as_array().expect("a list");
    assert_eq!(documents.len(), 4, "an invoice and three credit notes: {data}");
    let pdf = body(shopper.download(documents[0]["pdfUrl"].as_str().expect("a URL")).await).await;
    assert!(pdf.starts_with(b"%PDF-"));

    let today = Utc::now().date_naive();
    let period = format!("from={}&to={}", today - Days::new(1), today + Days::new(1));
    let zip = body(admin.book_file(&format!("invoices.zip?{period}")).await).await;
    assert!(zip.windows(pdf.len()).any(|stored| stored == pdf), "the archive has the same PDF, uncompressed");
    // The last 22 bytes are the end of the central directory, which has the number of files.
    let end = &zip[zip.len() - 22..];
    assert!(end.starts_with(b"PK\x05\x06"));
    let files = i64::from(u16::from_le_bytes([end[10], end[11]]));
    assert_eq!(files, oracle::count(owner, "SELECT count(*) FROM orders.invoices").await);

    let mut booked = 0;
    for file in ["orders.csv", "refunds.csv"] {
        let csv = String::from_utf8(body(admin.book_file(&format!("{file}?{period}")).await).await).expect("UTF-8");
        let cents = |row: &str| row.rsplit(',').nth(1)?.replace('.', "").parse::<i64>().ok();
        booked += csv.lines().skip(1).map(cents).sum::<Option<i64>>().unwrap_or_else(|| panic!("{csv}"));
    }
    let kept =
        "SELECT (100 * sum(amount - refunded))::bigint FROM payments.test_provider_charges WHERE status = 'captured'";
    assert_eq!(booked, oracle::count(owner, kept).await, "orders and refunds, in cents");
}

async fn body(response: reqwest::Response) -> Vec<u8> {
    assert_eq!(response.status(), 200, "{}", response.url());
    response.bytes().await.expect("a complete file").to_vec()
}
