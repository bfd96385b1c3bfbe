//! Tests of stock reservations driven by order events.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use domain::{OrderId, StockRefusal};
use events::{Draft, StockReleased, StockReservationFailed, StockReserved};
use products_client::{Precondition, Product, ProductsApi, UpdateProduct};
use service::jobs::Jobs;
use testkit::{eventually, id_of_days_ago, publish_to_postgres};

use crate::products::support::{Order, SOON, Shop, default_config, euros, stock};

#[tokio::test]
async fn stock_is_reserved_and_then_sold() {
    let shop = Shop::with_consumers(1).await;
    let (tea, coffee) = (shop.product("TEA", 5).await, shop.product("COF", 1).await);
    let order = Order::new();
    shop.publish(vec![order.placed(&[(&tea, 2), (&coffee, 1)])]).await;
    shop.settle().await;

    let published = shop.published::<StockReserved>().await;
    assert_eq!((published.len(), published[0].order_id, published[0].cart_id), (1, order.id, order.cart_id));
    let lines: BTreeMap<_, _> = published[0].lines.iter().map(|line| (line.product_id, line.quantity)).collect();
    assert_eq!(lines, BTreeMap::from([(tea.id, 2), (coffee.id, 1)]));
    let lasts = published[0].expires_at - chrono::Utc::now();
    assert!((55..=60).contains(&lasts.num_minutes()), "one hour by default: {lasts}");
    assert_eq!(shop.stock_of(tea.id).await, stock(3, 2, 0));
    assert_eq!(shop.products.product(&shop.anyone, tea.id).await.unwrap().stock_quantity, 3);

    shop.publish(vec![order.confirmed()]).await;
    shop.settle().await;
    assert_eq!(shop.stock_of(tea.id).await, stock(3, 0, 2));
    assert_eq!(shop.stock_of(coffee.id).await, stock(0, 0, 1));
    assert_eq!(shop.published::<StockReserved>().await.len(), 1);
}

#[tokio::test]
async fn restocked_units_return_once_whatever_follows() {
    let shop = Shop::with_consumers(2).await;
    let tea = shop.product("TEA", 9).await;
    let orders = [Order::new(), Order::new(), Order::new()];
    shop.publish(orders.iter().map(|order| order.placed(&[(&tea, 3)])).collect()).await;
    shop.settle().await;
    // Before the confirmation, twice, and out of order.
    for total in [2, 2, 1] {
        shop.publish(orders.iter().map(|order| order.restock(&tea, total)).collect()).await;
    }
    shop.settle().await;
    assert_eq!(shop.stock_of(tea.id).await, stock(6, 3, 0));
    assert_eq!(shop.published::<events::StockRestocked>().await.len(), 9);

    let [cancelled, deleted, returned] = &orders;
    shop.publish(orders.iter().map(Order::confirmed).collect()).await;
    shop.publish(vec![cancelled.release(), returned.restock(&tea, 3)]).await;
    shop.settle().await;
    assert_eq!(shop.stock_of(tea.id).await, stock(8, 0, 1));
    shop.publish(vec![cancelled.restock(&tea, 3), deleted.deleted_shipped(), returned.deleted_shipped()]).await;
    shop.settle().await;
    assert_eq!((shop.stock_of(tea.id).await, shop.dead_letters().await), (stock(8, 0, 1), 0));
}

#[tokio::test]
async fn a_confirmation_that_waits_for_a_restock_keeps_its_units() {
    const RESTOCK: &str = "BEGIN; SELECT FROM catalog.order_holds FOR NO KEY UPDATE;
        UPDATE catalog.inventory_reservations SET restocked = 2;
        UPDATE catalog.products SET stock_quantity = stock_quantity + 1";
    const BLOCKED: &str =
        "SELECT FROM pg_locks WHERE NOT granted AND transactionid = pg_current_xact_id()::xid LIMIT 1";
    let shop = Shop::with_consumers(1).await;
    let (tea, order) = (shop.product("TEA", 3).await, Order::new());
    one_by_one(&shop, [order.placed(&[(&tea, 3)]), order.restock(&tea, 1)]).await;

    shop.owner.batch_execute(RESTOCK).await.unwrap();
    shop.publish(vec![order.confirmed()]).await;
    testkit::eventually(std::time::Duration::from_secs(30), || async {
        shop.owner.query_one(BLOCKED, &[]).await.map_err(|error| error.to_string())
    })
    .await;
    shop.owner.batch_execute("COMMIT").await.unwrap();
    shop.settle().await;
    assert_eq!(shop.stock_of(tea.id).await, stock(2, 0, 1));
}

async fn set_policy(shop: &Shop, policy: &str) {
    shop.owner.execute("UPDATE catalog.products SET stock_policy = $1", &[&policy]).await.unwrap();
}

/// Handles each event in a batch of its own, so that each reads what the others have stored.
async fn one_by_one(shop: &Shop, events: impl IntoIterator<Item = Draft>) {
    for event in events {
        shop.publish(vec![event]).await;
        shop.settle().await;
    }
}

#[tokio::test]
async fn a_release_leaves_out_units_that_were_refunded_as_broken() {
    let shop = Shop::with_consumers(1).await;
    let (tea, order) = (shop.product("TEA", 10).await, Order::new());
    one_by_one(&shop, [order.placed(&[(&tea, 3)]), order.confirmed(), order.write_off(&tea, 1)]).await;
    assert_eq!(shop.stock_of(tea.id).await, stock(7, 0, 3));
    let release = || order.release_except(vec![domain::StockLine { product_id: tea.id, quantity: 1 }]);
    one_by_one(&shop, [release(), release()]).await;
    assert_eq!(shop.stock_of(tea.id).await, stock(9, 0, 0));
}

#[tokio::test]
async fn a_backorder_that_is_refunded_without_restocking_takes_nothing_from_the_next_delivery() {
    let shop = Shop::with_consumers(1).await;
    let (tea, order) = (shop.product("TEA", 0).await, Order::new());
    set_policy(&shop, "backorder").await;
    one_by_one(&shop, [order.placed(&[(&tea, 3)]), order.confirmed()]).await;
    one_by_one(&shop, [1, 1].map(|total| order.write_off(&tea, total))).await;
    assert_eq!(shop.stock_of(tea.id).await.available, -2);
    one_by_one(&shop, [order.write_off(&tea, 3)]).await;
    shop.adjust(tea.id, 5).await.unwrap();
    assert_eq!(shop.stock_of(tea.id).await.available, 5);
}

#[tokio::test]
async fn a_broken_unit_does_not_cancel_the_backorder_of_a_later_order() {
    let shop = Shop::with_consumers(1).await;
    let (tea, first, later) = (shop.product("TEA", 0).await, Order::new(), Order::new());
    set_policy(&shop, "backorder").await;
    one_by_one(&shop, [first.placed(&[(&tea, 3)])]).await;
    shop.adjust(tea.id, 3).await.unwrap();
    one_by_one(&shop, [later.placed(&[(&tea, 2)]), first.write_off(&tea, 1)]).await;
    assert_eq!(shop.stock_of(tea.id).await.available, -2);
}

#[tokio::test]
async fn units_sold_untracked_are_restocked_once_if_the_product_is_tracked_by_then() {
    let shop = Shop::with_consumers(1).await;
    let (tea, order) = (shop.product("TEA", 20).await, Order::new());
    set_policy(&shop, "untracked").await;
    one_by_one(&shop, [order.placed(&[(&tea, 3)]), order.confirmed(), order.restock(&tea, 1)]).await;
    set_policy(&shop, "tracked").await;
    one_by_one(&shop, [1, 3, 3].map(|total| order.restock(&tea, total))).await;
    assert_eq!(shop.stock_of(tea.id).await, stock(22, 0, 0));
}

#[tokio::test]
async fn a_reservation_lasts_as_long_as_its_order_waits_for_payment() {
    let shop = Shop::with_consumers(1).await;
    let tea = shop.product("TEA", 5).await;
    let usual = Order::new().placed(&[(&tea, 1)]);
    let placed = events::OrderPlaced { payment_wait_s: Some(7 * 86_400), ..usual.envelope.decode().unwrap() };
    shop.publish(vec![Draft::new(&placed, 1, usual.envelope.correlation_id, "orders")]).await;
    shop.settle().await;
    let lasts = shop.published::<StockReserved>().await[0].expires_at - chrono::Utc::now();
    assert_eq!(lasts.num_days(), 7);
}

#[tokio::test]
async fn a_reply_carries_its_saga_id_and_causation_id() {
    let shop = Shop::with_consumers(1).await;
    let tea = shop.product("TEA", 5).await;
    let order = Order::new();
    let (placed, release) = (order.placed(&[(&tea, 1)]), order.release());
    let causes = [placed.envelope.event_id, release.envelope.event_id];
    shop.publish(vec![placed]).await;
    shop.settle().await;
    shop.publish(vec![release]).await;
    shop.settle().await;
    let sql = "SELECT envelope->>'correlation_id' AS correlation_id, envelope->>'causation_id' AS cause,
            (envelope->>'aggregate_version')::bigint AS version, aggregate_id
        FROM catalog.events WHERE aggregate_type = 'order' ORDER BY event_id";
    let rows = shop.owner.query(sql, &[]).await.unwrap();
    assert_eq!(rows.len(), 2);
    for (row, (cause, version)) in rows.iter().zip(causes.iter().zip([1_i64, 2])) {
        assert_eq!(row.get::<_, String>("correlation_id"), order.correlation_id.to_string());
        assert_eq!(row.get::<_, String>("cause"), cause.to_string());
        assert_eq!((row.get::<_, i64>("version"), row.get::<_, OrderId>("aggregate_id")), (version, order.id));
    }
}

/// Publishes all events before any consumer runs, so that they arrive as one batch.
async fn in_one_batch(shop: &mut Shop, drafts: Vec<Draft>) {
    shop.publish(drafts).await;
    shop.listen(1);
    shop.settle().await;
}

#[tokio::test]
async fn eighty_buyers_of_twenty_units_get_twenty_reservations() {
    let mut shop = Shop::without_consumers().await;
    let tea = shop.product("TEA", 20).await;
    let orders: Vec<Order> = (0..80).map(|_| Order::new()).collect();
    in_one_batch(&mut shop, orders.iter().map(|order| order.placed(&[(&tea, 1)])).collect()).await;
    assert_eq!(shop.published::<StockReserved>().await.len(), 20);
    let refused = shop.published::<StockReservationFailed>().await;
    assert_eq!(refused.len(), 60);
    assert!(refused.iter().all(|event| event.refusal == StockRefusal::OutOfStock));
    assert_eq!(shop.stock_of(tea.id).await, stock(0, 20, 0));
}

#[tokio::test]
async fn two_lines_of_one_product_add_up() {
    let mut shop = Shop::without_consumers().await;
    let tea = shop.product("TEA", 5).await;
    let (too_much, enough) = (Order::new(), Order::new());
    let drafts = vec![too_much.placed(&[(&tea, 3), (&tea, 3)]), enough.placed(&[(&tea, 3), (&tea, 2)])];
    in_one_batch(&mut shop, drafts).await;
    assert_eq!(shop.published::<StockReservationFailed>().await[0].order_id, too_much.id);
    assert_eq!(shop.published::<StockReserved>().await[0].order_id, enough.id);
    assert_eq!(shop.stock_of(tea.id).await, stock(0, 5, 0));
}

#[tokio::test]
async fn a_failed_reservation_reports_its_reason() {
    let mut shop = Shop::without_consumers().await;
    let (tea, coffee, gone) =
        (shop.product("TEA", 5).await, shop.product("COF", 0).await, shop.product("OLD", 5).await);
    let price_increase = UpdateProduct { price: Some(euros("6.00")), ..Default::default() };
    shop.products.update_product(&shop.admin, tea.id, Precondition::Exists, price_increase).await.unwrap();
    shop.products.delete_product(&shop.admin, gone.id).await.unwrap();
    let order = Order::new();
    in_one_batch(&mut shop, vec![order.placed(&[(&tea, 1), (&coffee, 1), (&gone, 1)])]).await;
    let published = shop.published::<StockReservationFailed>().await;
    let why: Vec<_> = published[0].lines.iter().map(|line| (line.product_id, line.refusal)).collect();
    let expected = [
        (tea.id, StockRefusal::PriceChanged),
        (coffee.id, StockRefusal::OutOfStock),
        (gone.id, StockRefusal::ProductUnavailable),
    ];
    assert_eq!((why.as_slice(), published[0].refusal), (&expected[..], StockRefusal::PriceChanged));
    assert_eq!(shop.stock_of(tea.id).await, stock(5, 0, 0));
}

#[tokio::test]
async fn a_release_returns_reserved_or_sold_stock() {
    let shop = Shop::with_consumers(1).await;
    let tea = shop.product("TEA", 5).await;
    let (reserved, sold) = (Order::new(), Order::new());
    shop.publish(vec![reserved.placed(&[(&tea, 2)]), sold.placed(&[(&tea, 3)])]).await;
    shop.settle().await;
    shop.publish(vec![sold.confirmed()]).await;
    shop.settle().await;
    assert_eq!(shop.stock_of(tea.id).await, stock(0, 2, 3));
    shop.publish(vec![reserved.release(), sold.release()]).await;
    shop.settle().await;
    assert_eq!(shop.stock_of(tea.id).await, stock(5, 0, 0));
    let published = shop.published::<StockReleased>().await;
    let back: BTreeMap<_, _> = published.iter().map(|event| (event.order_id, event.lines[0].quantity)).collect();
    assert_eq!(back, BTreeMap::from([(reserved.id, 2), (sold.id, 3)]));
    assert!(published.iter().all(|event| event.reservation_id.is_some()));
}

#[tokio::test]
async fn a_release_before_the_reservation_leaves_a_tombstone() {
    let shop = Shop::with_consumers(1).await;
    let tea = shop.product("TEA", 5).await;
    let order = Order::new();
    shop.publish(vec![order.release()]).await;
    shop.settle().await;
    let published = shop.published::<StockReleased>().await;
    assert_eq!((published[0].reservation_id, published[0].lines.len()), (None, 0));
    shop.publish(vec![order.placed(&[(&tea, 1)])]).await;
    shop.settle().await;
    assert_eq!(shop.published::<StockReserved>().await, []);
    assert_eq!(shop.stock_of(tea.id).await, stock(5, 0, 0));
}

#[tokio::test]
async fn one_batch_may_contain_an_order_and_its_release() {
    for release_first in [false, true] {
        let mut shop = Shop::without_consumers().await;
        let tea = shop.product("TEA", 5).await;
        let order = Order::new();
        let mut drafts = vec![order.placed(&[(&tea, 2)]), order.release(), Order::new().placed(&[(&tea, 5)])];
        if release_first {
            drafts.swap(0, 1);
        }
        in_one_batch(&mut shop, drafts).await;
        assert_eq!(shop.published::<StockReleased>().await.len(), 1);
        assert_eq!(shop.stock_of(tea.id).await, stock(0, 5, 0), "the next order gets it all");
    }
}

#[tokio::test]
async fn a_repeated_request_gets_the_same_reply_and_changes_nothing() {
    let shop = Shop::with_consumers(1).await;
    let tea = shop.product("TEA", 5).await;
    let (granted, refused) = (Order::new(), Order::new());
    for _ in 0..2 {
        shop.publish(vec![granted.placed(&[(&tea, 2)]), refused.placed(&[(&tea, 9)])]).await;
        shop.settle().await;
    }
    let (reserved, failed) =
        (shop.published::<StockReserved>().await, shop.published::<StockReservationFailed>().await);
    assert_eq!((reserved.len(), failed.len()), (2, 2));
    assert_eq!((&reserved[0], &failed[0]), (&reserved[1], &failed[1]));
    assert_eq!(shop.stock_of(tea.id).await, stock(3, 2, 0));
    for _ in 0..2 {
        shop.publish(vec![granted.release(), refused.release()]).await;
        shop.settle().await;
    }
    let of = |order: Order, published: &[StockReleased]| -> Vec<StockReleased> {
        published.iter().filter(|event| event.order_id == order.id).cloned().collect()
    };
    let published = shop.published::<StockReleased>().await;
    for order in [granted, refused] {
        let [first, second] = &of(order, &published)[..] else { panic!("expected two replies: {published:?}") };
        assert_eq!(first, second);
    }
    assert_eq!(shop.stock_of(tea.id).await, stock(5, 0, 0));
}

#[tokio::test]
async fn an_event_delivered_a_hundred_times_is_applied_once() {
    let shop = Shop::with_consumers(2).await;
    let tea = shop.product("TEA", 500).await;
    let order = Order::new();
    for draft in [order.placed(&[(&tea, 2)]), order.confirmed(), order.release()] {
        let body = serde_json::to_string(&draft.envelope).unwrap();
        for _ in 0..100 {
            let routed = publish_to_postgres(&shop.owner, draft.exchange.name(), draft.routing_key, &body).await;
            assert!(routed >= 1);
        }
        shop.settle().await;
    }
    assert_eq!(shop.published::<StockReserved>().await.len(), 1);
    assert_eq!(shop.published::<StockReleased>().await.len(), 1);
    assert_eq!(shop.stock_of(tea.id).await, stock(500, 0, 0));
}

#[tokio::test]
async fn a_confirmation_without_a_reservation_is_dead_lettered_alone() {
    let mut shop = Shop::without_consumers().await;
    let tea = shop.product("TEA", 5).await;
    let (healthy, odd) = (Order::new(), Order::new());
    shop.publish(vec![healthy.placed(&[(&tea, 1)]), odd.confirmed()]).await;
    shop.listen(1);
    shop.settle().await;
    assert_eq!(shop.published::<StockReserved>().await.len(), 1);
    assert_eq!(shop.dead_letters().await, 1);
}

/// Orders of the same products in opposite orders, decided by three replicas at once.
#[tokio::test]
async fn replicas_neither_oversell_nor_block_each_other() {
    let shop = Shop::with_consumers(3).await;
    let mut products: Vec<Product> = Vec::new();
    for n in 0..6 {
        products.push(shop.product(&n.to_string(), 40).await);
    }
    let orders: Vec<Order> = (0..300).map(|_| Order::new()).collect();
    for (n, chunk) in orders.chunks(10).enumerate() {
        let mut drafts = Vec::new();
        for (m, order) in chunk.iter().enumerate() {
            let mut lines: Vec<(&Product, u32)> = (0..3).map(|k| (&products[(n + m + k) % 6], 1)).collect();
            if m % 2 == 0 {
                lines.reverse();
            }
            drafts.push(order.placed(&lines));
            if m % 3 == 0 {
                drafts.push(order.release());
            }
        }
        shop.publish(drafts).await;
    }
    shop.settle().await;
    let (reserved, failed) =
        (shop.published::<StockReserved>().await, shop.published::<StockReservationFailed>().await);
    let replied = reserved.iter().map(|event| event.order_id).chain(failed.iter().map(|event| event.order_id));
    let replied: BTreeSet<OrderId> = replied.collect();
    assert_eq!(replied.len(), reserved.len() + failed.len(), "each order gets one reply");
    let kept = orders.chunks(10).flat_map(|chunk| chunk.iter().enumerate()).filter(|(m, _)| m % 3 != 0);
    assert!(kept.map(|(_, order)| order.id).all(|id| replied.contains(&id)), "only a released order may get no reply");
    assert_eq!(shop.dead_letters().await, 0);
    assert_eq!(shop.published::<StockReleased>().await.len(), 120);
    for product in &products {
        let stock = shop.stock_of(product.id).await;
        assert!(stock.available >= 0, "{stock:?}");
    }
}

/// Another replica has processed the order but not committed yet. This one waits, retries and keeps that result.
#[tokio::test]
async fn an_order_being_processed_by_another_replica_keeps_that_result() {
    let shop = Shop::with_consumers(1).await;
    let tea = shop.product("TEA", 5).await;
    let (contested, other) = (Order::new(), Order::new());
    let decided = "INSERT INTO catalog.order_holds (order_id, cart_id, status) VALUES ($1, $2, 'released')";
    shop.owner.batch_execute("BEGIN").await.unwrap();
    shop.owner.execute(decided, &[&contested.id, &contested.cart_id]).await.unwrap();

    shop.publish(vec![contested.placed(&[(&tea, 2)]), other.placed(&[(&tea, 1)])]).await;
    let observer = shop.db.owner().await;
    eventually(SOON, || async {
        let sql = "SELECT count(*) AS waiting FROM pg_locks l JOIN pg_stat_activity a USING (pid)
            WHERE NOT l.granted AND l.locktype = 'transactionid' AND a.datname = current_database()";
        let waiting: i64 = observer.query_one(sql, &[]).await.unwrap().get("waiting");
        if waiting > 0 { Ok(()) } else { Err("no session is blocked".to_owned()) }
    })
    .await;
    shop.owner.batch_execute("COMMIT").await.unwrap();
    shop.settle().await;

    let reserved: Vec<OrderId> = shop.published::<StockReserved>().await.iter().map(|event| event.order_id).collect();
    assert_eq!(reserved, [other.id]);
    assert_eq!(shop.stock_of(tea.id).await, stock(4, 1, 0));
    assert_eq!(shop.dead_letters().await, 0);
}

#[tokio::test]
async fn an_overdue_reservation_is_reported_and_kept() {
    let mut shop = Shop::with(products::ProductsConfig {
        overdue_grace: Duration::ZERO,
        sweep_interval: Duration::from_millis(5),
        ..default_config()
    })
    .await;
    let tea = shop.product("TEA", 5).await;
    let order = Order::new();
    in_one_batch(&mut shop, vec![order.placed(&[(&tea, 2)])]).await;
    let past = "UPDATE catalog.inventory_reservations SET expires_at = now() - interval '1 hour'";
    shop.owner.execute(past, &[]).await.unwrap();

    let rendered = service::telemetry::metrics();
    let shutdown = tokio_util::sync::CancellationToken::new();
    let sweeper = tokio::spawn(products::background(shop.products.clone(), Jobs::new("products", shutdown.clone())));
    eventually(SOON, || async {
        let metrics = rendered.render();
        if metrics.contains("products_overdue_hold_lines 1") { Ok(()) } else { Err(metrics) }
    })
    .await;
    shutdown.cancel();
    sweeper.await.unwrap();
    assert_eq!(shop.stock_of(tea.id).await, stock(3, 2, 0), "only the saga releases it");

    shop.publish(vec![order.release()]).await;
    shop.settle().await;
    assert_eq!(shop.stock_of(tea.id).await, stock(5, 0, 0));
    let sql = "SELECT status FROM catalog.inventory_reservations";
    assert_eq!(shop.owner.query_one(sql, &[]).await.unwrap().get::<_, &str>("status"), "expired");
}

#[tokio::test]
async fn deleting_an_order_removes_its_reservations_and_keeps_its_units_sold() {
    let shop = Shop::with_consumers(1).await;
    let tea = shop.product("TEA", 100).await;
    let [sold, unconfirmed, compensated, refused, kept] = [(); 5].map(|()| Order::new());
    let quantities = [(sold, 1), (unconfirmed, 2), (compensated, 4), (refused, 200), (kept, 8)];
    for batch in [
        quantities.iter().map(|(order, quantity)| order.placed(&[(&tea, *quantity)])).collect(),
        vec![sold.confirmed(), compensated.release()],
        vec![
            sold.deleted_shipped(),
            compensated.deleted_compensated(),
            refused.deleted_compensated(),
            kept.confirmed(),
        ],
        vec![unconfirmed.deleted_shipped(), sold.deleted_shipped(), Order::new().deleted_compensated()],
    ] {
        shop.publish(batch).await;
        shop.settle().await;
    }
    assert_eq!(shop.stock_of(tea.id).await, stock(89, 0, 11));
    let left = "SELECT order_id FROM catalog.order_holds UNION SELECT order_id FROM catalog.inventory_reservations";
    assert_eq!(shop.owner.query_one(left, &[]).await.unwrap().get::<_, OrderId>(0), kept.id);
    assert_eq!(shop.dead_letters().await, 0);
}

#[tokio::test]
async fn no_stock_is_reserved_for_an_order_that_may_have_been_deleted() {
    let shop = Shop::with_consumers(1).await;
    let tea = shop.product("TEA", 5).await;
    let [late, too_late] = [300, 365].map(|days| Order { id: OrderId(id_of_days_ago(days)), ..Order::new() });
    shop.publish(vec![late.placed(&[(&tea, 1)]), too_late.placed(&[(&tea, 2)])]).await;
    shop.settle().await;
    assert_eq!(shop.stock_of(tea.id).await, stock(4, 1, 0));
    assert_ne!(shop.dead_letters().await, 0);
}

#[tokio::test]
async fn deleting_a_compensated_order_with_unreleased_stock_is_dead_lettered() {
    let shop = Shop::with_consumers(1).await;
    let (tea, order) = (shop.product("TEA", 5).await, Order::new());
    for event in [order.placed(&[(&tea, 2)]), order.deleted_compensated()] {
        shop.publish(vec![event]).await;
        shop.settle().await;
    }
    assert_eq!(shop.stock_of(tea.id).await, stock(3, 2, 0));
    assert_ne!(shop.dead_letters().await, 0);
}

#[tokio::test]
async fn reservation_waits_for_a_concurrent_sale_of_the_last_unit() {
    let shop = Shop::with_consumers(1).await;
    let (tea, rival) = (shop.product("TEA", 1).await, shop.db.owner().await);
    let rival_pid: i32 = rival.query_one("SELECT pg_backend_pid()", &[]).await.unwrap().get(0);
    rival.batch_execute("BEGIN; UPDATE catalog.products SET stock_quantity = 0").await.unwrap();
    shop.publish(vec![Order::new().placed(&[(&tea, 1)])]).await;
    eventually(SOON, || async {
        let sql = "SELECT FROM pg_locks WHERE NOT granted AND $1 = ANY(pg_blocking_pids(pid))";
        let waiting = shop.owner.query(sql, &[&rival_pid]).await.unwrap();
        if waiting.is_empty() { Err("the consumer is not waiting".to_owned()) } else { Ok(()) }
    })
    .await;
    rival.batch_execute("COMMIT").await.unwrap();
    shop.settle().await;

    let failures = shop.published::<StockReservationFailed>().await;
    assert_eq!(Vec::from_iter(failures.iter().map(|failure| failure.refusal)), [StockRefusal::OutOfStock]);
}
