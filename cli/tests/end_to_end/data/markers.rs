//! Puts a marker into every text that can name a customer, erases the customer and lets all retention periods pass. A dump
//! then has the markers only where `docs/operators/personal-data.md` says that they stay.

mod inputs;
mod journey;

use std::collections::BTreeSet;
use std::process::Command;
use std::time::Duration;

use axum::{Json, Router};
use database::lifecycle::{Erased, Exported, Personal};
use inputs::Markers;
use nix::sys::signal::Signal;
use serde_json::json;
use service::Role;
use testkit::{MailServer, connect, eventually};

use super::lifecycles::declared;
use crate::support::drafts::eur;
use crate::support::{Shop, oracle};

const SOON: Duration = Duration::from_secs(30);
const PAGE: &str = include_str!("../../../../docs/operators/personal-data.md");
/// The start of a row in the manual's table "After an erasure", and a part of the names of the inputs that it covers.
const STAYING: [(&str, &str); 6] = [
    ("Name and addresses", "Address."),
    ("Line metadata", ".metadata"),
    ("Private metadata", ".privateMetadata"),
    ("The name of a custom item", "DraftOrderItem.name"),
    ("The reason for a stock", "Stock.reason"),
    ("The note of a gift card", "CreateGiftCard.note"),
];
/// Moves every time back by two years, and that in every UUIDv7 by more.
pub const YEARS_PASS: &str = "SET session_replication_role = replica;
    DO $$ DECLARE change text; BEGIN
        FOR change IN SELECT format('UPDATE %s SET %s', c.oid::regclass, string_agg(format(CASE atttypid
                WHEN 'uuid'::regtype THEN $s$%1$I = regexp_replace(%1$I::text, '^...(?=.{11}7)', '017')::uuid$s$
                ELSE $s$%1$I = %1$I - interval '2 years'$s$ END, attname), ', '))
            FROM pg_class c JOIN pg_attribute ON attrelid = c.oid AND atttypid IN ('uuid'::regtype, 'timestamptz'::regtype)
            WHERE relkind IN ('r', 'p') AND NOT relispartition AND attgenerated = '' AND relnamespace <> 'pg_catalog'::regnamespace
            GROUP BY c.oid
        LOOP EXECUTE change; END LOOP;
    END $$";
/// An idle cart's retention period starts once it is marked as abandoned.
const ABANDONED_LONG_AGO: &str =
    "UPDATE cart.carts SET abandoned_at = created_at, updated_at = created_at WHERE status = 'abandoned'";

/// A marker in a dump.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Hit {
    table: String,
    column: String,
    input: String,
}

impl Hit {
    fn is_documented(&self) -> bool {
        STAYING.iter().any(|(row, inputs)| self.input.contains(inputs) && tables_in(row).contains(&self.table.as_str()))
    }
}

fn tables_in(row: &str) -> Vec<&'static str> {
    let line = PAGE.lines().find(|line| line.starts_with(&format!("| {row}"))).expect("a row in the manual");
    line.split('`').skip(1).step_by(2).collect()
}

/// Searches the output of `pg_dump` for both databases.
fn search_dump(shop: &Shop, markers: &Markers) -> BTreeSet<Hit> {
    let mut hits = BTreeSet::new();
    for url in [shop.setting("DATABASE_URL"), shop.analytics_url()] {
        let mut command = Command::new("pg_dump");
        command.args(["--data-only", "--load-via-partition-root", url]).env("PGOPTIONS", "-c bytea_output=escape");
        let dump = command.output().expect("run pg_dump");
        assert!(dump.status.success(), "{}", String::from_utf8_lossy(&dump.stderr));
        for block in String::from_utf8_lossy(&dump.stdout).split("\nCOPY ").skip(1) {
            let (head, rows) = block.split_once(") FROM stdin;\n").expect("a COPY statement");
            let (table, columns) = head.split_once(" (").expect("a list of columns");
            let table = table.replace("public.", "analytics.");
            for (column, value) in rows.lines().flat_map(|row| columns.split(", ").zip(row.split('\t'))) {
                let hit = |input| Hit { table: table.clone(), column: column.replace('"', ""), input };
                hits.extend(markers.inputs_in(value).into_iter().map(hit));
            }
        }
    }
    hits
}

fn expect_none<'a>(problem: &str, hits: impl Iterator<Item = &'a Hit>) -> Result<(), String> {
    let lines = Vec::from_iter(hits.map(|hit| format!("{} in {}.{}", hit.input, hit.table, hit.column)));
    if lines.is_empty() { Ok(()) } else { Err(format!("{problem}: {}", lines.join(", "))) }
}

/// Checks the tables' declarations, and that the customer's copy has the texts of those that are exported.
fn assert_declared_and_exported(hits: &BTreeSet<Hit>, exported: &BTreeSet<String>) {
    // An item's name goes wherever a product's does.
    let is_undeclared = |hit: &&Hit| {
        hit.input != "DraftOrderItem.name"
            && !matches!(declared(&hit.table).data, Personal(all, ..) if all.split(' ').any(|it| it == hit.column))
    };
    // The copy has no private metadata, and only the gift cards that the customer's orders issued.
    let is_missing = |hit: &&Hit| {
        matches!(declared(&hit.table).data, Personal(_, _, Exported(_)))
            && hit.column != "private_metadata"
            && hit.input != "CreateGiftCard.note"
            && !exported.contains(&hit.input)
    };
    let undeclared = expect_none("not declared as personal", hits.iter().filter(is_undeclared));
    assert_eq!([undeclared, expect_none("not in the copy", hits.iter().filter(is_missing))], [Ok(()), Ok(())]);
}

/// Starts a server that is both VIES and a webhook's receiver, and returns its URL.
async fn start_outside(markers: &Markers) -> String {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let url = format!("http://{}", listener.local_addr().expect("an address"));
    let response = Json(json!({"valid": true, "name": markers.of("the name in VIES")}));
    tokio::spawn(async { axum::serve(listener, Router::new().fallback(|_: String| async { response })).await });
    url
}

#[tokio::test]
async fn an_erased_customer_stays_only_where_the_manual_says() {
    let (markers, mut mail) = (Markers::new(), MailServer::start().await);
    let outside = start_outside(&markers).await;
    let settings = [
        ("SMTP_URL", mail.url()),
        ("MAIL_FROM", "orders@shop.test"),
        ("SHOP_URL", "https://shop.test"),
        ("CART_VIES_URL", outside.as_str()),
        ("CART_SWEEP_S", "1"),
        ("WEBHOOKS_ALLOW_PRIVATE", "true"),
    ];
    let mut shop = Shop::with_settings(&settings, None).await;
    // The mail server blocks unless its emails are read.
    tokio::spawn(async move {
        loop {
            drop(tokio::time::timeout(SOON / 2, mail.next_email()).await);
        }
    });
    let owner = shop.database.owner().await;
    let create = "INSERT INTO users.users (id, email, username, password_hash, role)
        VALUES (gen_random_uuid(), 'mara@shop.test', 'mara', '', 'admin') RETURNING id";
    let admin = shop.client().signed_in_as(owner.query_one(create, &[]).await.unwrap().get(0), Role::Admin);
    admin.mutate("CreateWebhook", "", json!({"url": outside, "events": ["order.confirmed", "order.updated"]})).await;
    let (customer, order) = Box::pin(journey::run(&shop, &admin, &markers)).await;
    let customer = json!({"id": customer});
    oracle::holds(&shop, 0, SOON).await;
    let unsent = "SELECT count(*) FROM (TABLE orders.mails UNION ALL TABLE users.mails) m WHERE sent_at IS NULL";
    eventually(SOON, || async { (oracle::count(&owner, unsent).await == 0).then_some(()).ok_or(unsent.to_owned()) })
        .await;

    let copy = admin.graphql("query($id: ID!) { customerData(id: $id) }", customer.clone()).await;
    let hits = search_dump(&shop, &markers);
    assert_declared_and_exported(&hits, &markers.inputs_in(&copy.to_string()));
    for column in ["request", "pdf", "message"] {
        assert!(hits.iter().any(|hit| hit.table == "orders.labels" && hit.column == column), "no marked {column}");
    }

    admin.mutate("EraseCustomer", "", customer).await;
    let is_overdue = |hit: &&Hit| matches!(declared(&hit.table).data, Personal(_, Erased, _)) && !hit.is_documented();
    expect_none("not erased", search_dump(&shop, &markers).iter().filter(is_overdue)).unwrap();
    let notes = oracle::count(&owner, "SELECT count(note) FROM payments.gift_cards").await;
    assert_eq!(notes, 1, "only the card that the customer never used keeps its note");

    let late = json!({"paymentId": order, "amount": eur("1.00"), "reason": markers.of("a refund after the erasure")});
    admin.mutate("RefundPayment", "", late).await;
    oracle::holds(&shop, 0, SOON).await;
    shop.end("all", Signal::SIGTERM);
    for database in [&owner, &connect(shop.analytics_url()).await] {
        database.batch_execute(&[YEARS_PASS; 2].join(";")).await.unwrap();
    }
    shop.start("all");
    shop.ready().await;
    let left = eventually(SOON, || async {
        owner.batch_execute(ABANDONED_LONG_AGO).await.unwrap();
        let hits = search_dump(&shop, &markers);
        expect_none("not expired", hits.iter().filter(|hit| !hit.is_documented()))?;
        Ok::<_, String>(hits)
    })
    .await;
    for (row, inputs) in STAYING {
        let tables = left.iter().filter(|hit| hit.input.contains(inputs)).map(|hit| hit.table.as_str());
        assert_eq!(BTreeSet::from_iter(tables), BTreeSet::from_iter(tables_in(row)), "{row}");
    }
    markers.assert_every_text_is_classified();
}
