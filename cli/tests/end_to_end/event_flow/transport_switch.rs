//! Switching between PostgreSQL's queues and RabbitMQ strands no message, and dead letters on RabbitMQ count exactly.

use std::time::Duration;

use futures_util::future::join_all;
use nix::sys::signal::Signal;
use serde_json::{Value, json};
use service::Role;
use testkit::{TestBroker, eventually, park_in_rabbit};
use uuid::Uuid;

use crate::support::shop::SERVICES;
use crate::support::{Client, Shop, Transport, oracle};

const SOON: Duration = Duration::from_secs(60);
const PAYMENTS: &str = "queue_id = (SELECT id FROM messaging.queues WHERE name = 'orders.payments.events.queue')";

async fn until_count(shop: &Shop, rows: &str, expected: i64) {
    let (owner, sql) = (shop.database.owner().await, format!("SELECT count(*) FROM {rows}"));
    eventually(SOON, || async {
        let found = oracle::count(&owner, &sql).await;
        if found == expected { Ok(()) } else { Err(format!("{found} rows in {rows}")) }
    })
    .await;
}

/// Places two orders and stops the shop while their `PaymentProcessed` events wait for the orders service.
async fn stop_with_paid_orders(shop: &mut Shop, shopper: &Client, product: &str, paid: i64) -> Vec<String> {
    shop.end("payments", Signal::SIGTERM);
    let mut orders = Vec::new();
    for _ in 0..2 {
        let order = shopper.checkout(&shopper.cart_with(product, 1).await, "pm_card_visa").await;
        shopper.order_in(&order, &["INVENTORY_RESERVED"], SOON).await;
        orders.push(order);
    }
    shop.end("orders", Signal::SIGTERM);
    shop.start("payments");
    until_count(shop, "payments.events WHERE event_type = 'PaymentProcessed'", paid).await;
    until_count(shop, "payments.outbox", 0).await;
    for service in SERVICES.into_iter().filter(|service| *service != "orders") {
        shop.end(service, Signal::SIGTERM);
    }
    orders
}

async fn restart_and_confirm(shop: &mut Shop, shopper: &Client, orders: &[String]) {
    for service in SERVICES {
        shop.start(service);
    }
    shop.ready().await;
    for order in orders {
        shopper.order_in(order, &["CONFIRMED"], SOON).await;
    }
}

fn stranded(shop: &Shop) -> Option<String> {
    let output = shop.command(&["doctor", "--json"]).output().expect("run prost");
    let findings: Vec<Value> = serde_json::from_slice(&output.stdout).expect("JSON");
    findings.iter().find(|finding| finding["what"] == "stranded messages").map(Value::to_string)
}

#[tokio::test]
async fn paid_orders_and_dead_letters_survive_a_switch_in_both_directions() {
    let mut shop = Shop::in_processes(Transport::Postgres).await;
    let (admin, shopper) = (shop.client().signed_in(Role::Admin), shop.client().signed_in(Role::User));
    let product = admin.create_product("Assam", "4.50", 9).await;
    let dead_letters =
        async || admin.graphql("{ deadLetters { total items { id reason attempts } } }", json!({})).await;
    shop.publish("cart.events", &[("cart.checkout_initiated", "not an event")]).await;
    until_count(&shop, "messaging.dead_letters", 2).await;
    let before = dead_letters().await;

    let orders = stop_with_paid_orders(&mut shop, &shopper, &product, 2).await;
    let delay_one = format!(
        "WITH one AS (DELETE FROM messaging.messages
                      WHERE id = (SELECT max(id) FROM messaging.messages WHERE {PAYMENTS}) RETURNING *)
         INSERT INTO messaging.delayed_messages (queue_id, event_id, exchange, routing_key, body, attempts, due_at)
         SELECT queue_id, event_id, exchange, routing_key, body, 1, now() FROM one"
    );
    assert_eq!(shop.database.owner().await.execute(&delay_one, &[]).await.expect("make a retry"), 1);
    let broker = TestBroker::new().await;
    shop.change_setting("AMQP_URL", Some(broker.url()));
    assert!(stranded(&shop).is_some_and(|finding| finding.contains("wait in PostgreSQL")));
    restart_and_confirm(&mut shop, &shopper, &orders).await;
    until_count(&shop, "messaging.dead_letters", 0).await;
    assert_eq!(dead_letters().await, before);
    let early = shop.command(&["broker", "drain"]).output().expect("run prost");
    assert!(String::from_utf8_lossy(&early.stderr).contains("is still running"), "{early:?}");

    let orders = stop_with_paid_orders(&mut shop, &shopper, &product, 4).await;
    shop.change_setting("AMQP_URL", None);
    assert!(stranded(&shop).is_some_and(|finding| finding.contains("broker drain")));
    let refused = shop.command(&["serve", "all"]).output().expect("run prost");
    assert!(String::from_utf8_lossy(&refused.stderr).contains("prost broker drain"), "{refused:?}");
    let drained = shop.command(&["broker", "drain"]).env("AMQP_URL", broker.url()).output().expect("run prost");
    assert!(drained.status.success(), "{drained:?}");
    assert_eq!(stranded(&shop), None);
    restart_and_confirm(&mut shop, &shopper, &orders).await;
    assert_eq!(dead_letters().await, before);
}

#[tokio::test]
async fn dead_letters_on_rabbitmq_count_the_same_for_every_caller() {
    const QUEUE: &str = "orders.cart.events.queue";
    let shop = Shop::in_one_process(Transport::Rabbit).await;
    let admin = shop.client().signed_in(Role::Admin);
    let queue = events::topology::QUEUES.iter().find(|queue| queue.name() == QUEUE).expect("a queue");
    let ids: Vec<Uuid> = (0..12).map(|_| Uuid::now_v7()).collect();
    for id in &ids {
        park_in_rabbit(shop.setting("AMQP_URL"), &queue.dead_letter_queue(), *id, "2026-01-01T00:00:00Z", "{}").await;
    }
    let counts = async || {
        let data = admin.graphql("{ deadLetters { total items { id } } }", json!({})).await;
        (data["deadLetters"]["total"].as_u64(), data["deadLetters"]["items"].as_array().map(Vec::len))
    };
    for _ in 0..2 {
        assert_eq!(counts().await, (Some(12), Some(12)));
    }

    // Other processes browse the same queue meanwhile.
    let commands = (0..3).map(|_| {
        let mut command = shop.command(&["dlq", "list", "--service", "orders", "--json"]);
        tokio::task::spawn_blocking(move || command.output().expect("run prost"))
    });
    let commands: Vec<_> = commands.collect();
    while !commands.iter().all(tokio::task::JoinHandle::is_finished) {
        assert_eq!(join_all([counts(), counts()]).await, [(Some(12), Some(12)); 2]);
    }
    for output in join_all(commands).await {
        let listed = String::from_utf8(output.expect("it ran").stdout).expect("UTF-8");
        assert!(ids.iter().all(|id| listed.contains(&id.to_string())), "{listed}");
    }

    shop.run(&["dlq", "discard", &ids[11].to_string(), "--reason", "a test"]);
    assert_eq!(counts().await, (Some(11), Some(11)));
}
