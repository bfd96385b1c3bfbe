//! Tests of the oracle: each invariant and each promise to shoppers has a corruption that violates it and no other.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::json;
use testkit::connect;
use tokio_postgres::Client;

use crate::event_flow::messages::place_sample_orders;
use crate::support::after_sale::one_unit;
use crate::support::app::App;
use crate::support::promises::{self, Promise, Reported};
use crate::support::{Shop, oracle};

const SOON: Duration = Duration::from_secs(60);

/// A rule, and what breaks it after [`place_sample_orders`]. `session_replication_role` turns off the trigger that
/// protects invoices.
const CORRUPTIONS: &[(&str, &str)] = &[
    (
        "captured - overpaid + offset + due = a confirmed order's total, and any other order keeps only money that is due back",
        "UPDATE payments.payments SET captured = captured - 0.01 WHERE provider = 'manual'",
    ),
    (
        "a gift card has its amount, less its payments and withdrawals, plus its refunds",
        "UPDATE payments.gift_cards SET balance = balance - 0.01",
    ),
    (
        "a customer's totals are those of their users' orders",
        r#"UPDATE orders.customers SET spent = '{"EUR": 1}'"#,
    ),
    (
        "cart has the tags of exactly the tagged customers, under their address and account",
        "INSERT INTO cart.customer_tags VALUES (gen_random_uuid(), '{erased@example.com}', '{vip}')",
    ),
    (
        "a buyer belongs to the customer of their account's address, or else of their own, until they are erased",
        "DELETE FROM orders.customer_users",
    ),
    (
        "a live order that staff entered is the only one of its draft, has its total, and is in the audit log",
        "UPDATE orders.draft_orders SET order_id = NULL",
    ),
    (
        "available + held + sold = received, per product",
        "UPDATE catalog.products SET stock_quantity = stock_quantity + 1",
    ),
    (
        "nothing is negative, unless it is on backorder or staff found units missing",
        "ALTER TABLE catalog.products DROP CONSTRAINT products_stock_not_negative;
         INSERT INTO catalog.inventory_history (id, product_id, change, stock_quantity, reason, actor)
         SELECT gen_random_uuid(), id, -stock_quantity - 1, -1, 'oversold', 'test' FROM catalog.products;
         UPDATE catalog.products SET stock_quantity = -1",
    ),
    ("no stock report is waiting", "INSERT INTO orders.stock_reports (order_id) SELECT id FROM orders.orders"),
    (
        "committed = the unshipped units of confirmed orders, per product",
        "WITH settled AS (
             UPDATE catalog.inventory_reservations SET settled = quantity
             WHERE product_id = (SELECT id FROM catalog.products WHERE name = 'Cup') RETURNING product_id),
         offered AS (UPDATE catalog.products SET stock_quantity = stock_quantity + 2 WHERE id IN (TABLE settled))
         INSERT INTO catalog.inventory_history (id, product_id, change, stock_quantity, reason, actor, has_movements)
         SELECT gen_random_uuid(), product_id, 2, 0, 'sold units', 'test', true FROM settled",
    ),
    (ON_HAND, UNAPPLIED_RECEIPT),
    (ON_HAND, "DELETE FROM catalog.stock_movements WHERE kind = 'counted'"),
    ("a further location has the units of its movements", "UPDATE catalog.stock_levels SET on_hand = on_hand + 1"),
    (
        "a confirmed order has bought its stock",
        "UPDATE catalog.order_holds SET bundles = jsonb_set(bundles, '{0,components,0,quantity}', '1')",
    ),
    ("every order has a final status", "UPDATE orders.orders SET status = 'FAILED' WHERE status = 'COMPENSATED'"),
    (
        "no saga is stuck, and none has a pending compensation",
        "UPDATE orders.saga_states SET status = 'STUCK' WHERE status = 'COMPENSATED'",
    ),
    (
        "no saga is stuck, and none has a pending compensation",
        "UPDATE orders.saga_states SET compensation_log = '{ReopenRequested}' WHERE status = 'COMPENSATED'",
    ),
    (
        "each payment of a confirmed order is captured exactly once, less its refunds, in the provider's books",
        "UPDATE payments.test_provider_charges SET refunded = 1
         WHERE order_id IN (SELECT id FROM orders.orders WHERE status = 'CONFIRMED')",
    ),
    (
        "each payment of a confirmed order is captured exactly once, less its refunds, in the provider's books",
        "DELETE FROM payments.test_provider_charges
         WHERE order_id IN (SELECT id FROM orders.orders WHERE status = 'CONFIRMED')",
    ),
    (
        "each payment of a confirmed order is captured exactly once, less its refunds, in the provider's books",
        "INSERT INTO payments.test_provider_charges (key, order_id, amount, currency, payment_method, status, refunded)
         SELECT gen_random_uuid(), order_id, amount, currency, payment_method, status, amount
         FROM payments.test_provider_charges
         WHERE order_id IN (SELECT id FROM orders.orders WHERE status = 'CONFIRMED')",
    ),
    (
        "an order that is not confirmed keeps no money in the provider's books",
        "UPDATE payments.test_provider_charges SET refunded = 0
         WHERE order_id IN (SELECT id FROM orders.orders WHERE status = 'CANCELLED')",
    ),
    (
        "an order that is not confirmed keeps no money in the provider's books",
        "INSERT INTO payments.test_provider_charges (key, order_id, amount, currency, payment_method, status)
         VALUES (gen_random_uuid(), gen_random_uuid(), 1, 'EUR', 'pm_card_visa', 'captured')",
    ),
    (
        "an order's lines add up to its subtotal, and it costs at most what the shopper agreed to",
        "UPDATE orders.order_items SET price = price + 1",
    ),
    (
        "an order's lines add up to its subtotal, and it costs at most what the shopper agreed to",
        r#"UPDATE cart.saga_states SET payload = jsonb_set(payload, '{total,amount}', '"0.00"')"#,
    ),
    (
        "an order's lines add up to its subtotal, and it costs at most what the shopper agreed to",
        "UPDATE orders.order_items SET discount = 0",
    ),
    (
        "an order's stored lines, shipping and tax add up to its total and its tax",
        "UPDATE orders.order_items SET gross = gross + 0.01",
    ),
    (
        "an order's stored lines, shipping and tax add up to its total and its tax",
        "UPDATE orders.order_items SET tax = tax + 0.01",
    ),
    (
        "an order's stored lines, shipping and tax add up to its total and its tax",
        r#"UPDATE orders.orders
           SET price_details = price_details || '{"tax_lines": [{"net": {"amount": "1"}, "amount": {"amount": "0"}}]}'"#,
    ),
    ("a limited discount counts its live redemptions", "UPDATE cart.discounts SET used = used + 1"),
    ("a limited discount counts its live redemptions", "UPDATE cart.discounts SET used = used - 1"),
    (
        "a confirmed order has one confirmed use of each of its discounts, and any other order has none",
        "UPDATE cart.redemptions SET state = 'held' WHERE state = 'confirmed'",
    ),
    (
        "a confirmed order has one confirmed use of each of its discounts, and any other order has none",
        "DELETE FROM cart.redemptions; UPDATE cart.discounts SET used = 0",
    ),
    (
        "a confirmed order has one confirmed use of each of its discounts, and any other order has none",
        "UPDATE cart.redemptions SET state = 'held'
         WHERE order_id IN (SELECT id FROM orders.orders WHERE status = 'COMPENSATED');
         UPDATE cart.discounts SET used = used + 1",
    ),
    (
        "a confirmed order has one confirmed use of each of its discounts, and any other order has none",
        "UPDATE cart.redemptions SET state = 'confirmed'
         WHERE order_id IN (SELECT id FROM orders.orders WHERE status = 'CANCELLED');
         UPDATE cart.discounts SET used = used + 1",
    ),
    (
        "a confirmed order holds the redemption keys of its apps' discounts",
        "UPDATE orders.orders SET price_details = jsonb_set(price_details, '{discounts,0,app}', jsonb_build_object('key', id))
         WHERE price_details ? 'discounts'",
    ),
    (
        "no two confirmed orders have the same redemption key of an app",
        r#"DROP INDEX cart.redemptions_single_use;
           UPDATE cart.redemptions SET single_use_code = 'app:ada:0';
           UPDATE orders.orders SET price_details = jsonb_set(price_details, '{discounts,0,app}', '{"key": "ada:0"}')
           WHERE price_details ? 'discounts'"#,
    ),
    (
        "a hold is open exactly while it covers the balance of an unshipped order, in payments, orders and the provider's books",
        "INSERT INTO payments.test_provider_charges (key, order_id, amount, currency, payment_method, status)
         SELECT gen_random_uuid(), id, total, 'EUR', 'hosted', 'held' FROM orders.orders WHERE status = 'CONFIRMED'",
    ),
    (
        "a hold is open exactly while it covers the balance of an unshipped order, in payments, orders and the provider's books",
        "UPDATE orders.orders SET hold = total WHERE status = 'CONFIRMED'",
    ),
    (
        "an order that is not confirmed holds nothing on a card",
        "INSERT INTO payments.test_provider_charges (key, order_id, amount, currency, payment_method, status)
         SELECT gen_random_uuid(), id, total, 'EUR', 'hosted', 'held' FROM orders.orders WHERE status = 'CANCELLED'",
    ),
    (
        "no payment page takes money that is not due",
        "INSERT INTO payments.test_provider_pages (key, token, order_id, amount, currency)
         VALUES (gen_random_uuid(), 'left open', gen_random_uuid(), 1, 'EUR')",
    ),
    (
        "an app's payment has only the stored page, in its mode, and is open only for money that is due",
        "UPDATE payments.payments SET provider = 'app_' || repeat('0', 32), payment_url = 'https://pay.test/second'
         WHERE status = 'declined'",
    ),
    (
        "a payment's totals are those of its refunds",
        "INSERT INTO payments.refunds (id, payment_id, amount, currency, reason, status)
         SELECT gen_random_uuid(), id, 1, currency, 'not counted', 'succeeded'
         FROM payments.payments WHERE status = 'declined'",
    ),
    (
        "a confirmed order has bought its stock",
        "UPDATE catalog.inventory_reservations SET status = 'held' WHERE status = 'committed'",
    ),
    (
        "an order that is not confirmed holds no stock",
        "WITH held AS (
             UPDATE catalog.inventory_reservations SET status = 'held', released_at = NULL
             WHERE id = (SELECT id FROM catalog.inventory_reservations WHERE status = 'released' LIMIT 1)
             RETURNING product_id, quantity)
         UPDATE catalog.products p SET stock_quantity = stock_quantity - held.quantity
         FROM held WHERE p.id = held.product_id",
    ),
    ("a cart's lines have its currency, and add up to its total", "UPDATE cart.carts SET currency = 'CHF'"),
    (
        "no cart is checking out",
        "UPDATE cart.carts SET status = 'checking_out', order_id = gen_random_uuid() WHERE status = 'active'",
    ),
    (
        "the cart of an order that was confirmed stays ordered, and any other order's was reopened",
        "UPDATE cart.carts SET status = 'active', order_id = NULL
         WHERE order_id IN (SELECT id FROM orders.orders WHERE status = 'CONFIRMED')",
    ),
    (
        "the cart of an order that was confirmed stays ordered, and any other order's was reopened",
        "UPDATE cart.carts SET status = 'active', order_id = NULL
         WHERE order_id IN (SELECT id FROM orders.orders WHERE status = 'CANCELLED')",
    ),
    (
        "the cart of an order that was confirmed stays ordered, and any other order's was reopened",
        "UPDATE cart.carts c SET status = 'ordered', order_id = o.id
         FROM orders.orders o WHERE o.cart_id = c.id AND o.status = 'COMPENSATED'",
    ),
    (
        "each order has exactly the final events of its status",
        "INSERT INTO orders.events SELECT event_id, recorded_at + interval '1 ms', event_type, aggregate_type,
             aggregate_id, correlation_id, exchange, routing_key, envelope
         FROM orders.events WHERE event_type = 'OrderConfirmed'",
    ),
    (
        "each order has exactly the final events of its status",
        "INSERT INTO orders.events SELECT event_id, recorded_at + interval '1 ms', event_type, aggregate_type,
             aggregate_id, correlation_id, exchange, routing_key, envelope
         FROM orders.events WHERE event_type = 'OrderCancelled'",
    ),
    (
        "each order has exactly the final events of its status",
        "DELETE FROM orders.events WHERE event_type = 'OrderRolledBack'",
    ),
    (
        "compensations ran in reverse order of the steps",
        "UPDATE orders.compensation_log SET completed_at = completed_at + interval '1 hour'
         WHERE compensation_event = 'RefundRequested'",
    ),
    (
        "compensations ran in reverse order of the steps",
        "UPDATE orders.compensation_log SET completed_at = completed_at + interval '1 hour'
         WHERE compensation_event = 'ReleaseRequested'",
    ),
    (
        "no refund, refund check or invoice is waiting",
        "INSERT INTO orders.sale_checks (order_id) SELECT id FROM orders.orders",
    ),
    (
        "no refund, refund check or invoice is waiting",
        "INSERT INTO orders.invoices_due (order_id, reasons) VALUES (gen_random_uuid(), '{invoice}')",
    ),
    ("products has restocked the units that a sold order counts", "UPDATE orders.order_items SET restocked = 0"),
    (
        "products has restocked the units that a sold order counts",
        "UPDATE catalog.inventory_reservations SET written_off = 1 WHERE status = 'committed'",
    ),
    (
        "the ledger of an order that was confirmed has the refunds of its payment",
        "UPDATE orders.order_refunds SET status = 'pending'",
    ),
    (
        "the ledger of an order that was confirmed has the refunds of its payment",
        "DELETE FROM orders.order_refunds WHERE order_id IN (SELECT id FROM orders.orders WHERE status = 'CANCELLED')",
    ),
    ("a refund's parts add up to its amount and its tax", "UPDATE orders.order_refund_parts SET gross = gross - 0.01"),
    (
        "a line's refunds have its refunded units, and at most its amount and its tax",
        "UPDATE orders.order_refund_parts SET quantity = quantity + 1",
    ),
    (
        "a line's refunds have its refunded units, and at most its amount and its tax",
        "WITH taxed AS (
             UPDATE orders.order_refunds SET tax = amount
             WHERE order_id IN (SELECT id FROM orders.orders WHERE status = 'CANCELLED') RETURNING id)
         UPDATE orders.order_refund_parts SET tax = gross WHERE refund_id IN (SELECT id FROM taxed)",
    ),
    (
        "an order's parcels have its shipped units, and it is shipped once none is left",
        "UPDATE orders.fulfillments SET cancelled_at = now() WHERE number = 1",
    ),
    (
        "an order's parcels have its shipped units, and it is shipped once none is left",
        "UPDATE orders.orders SET status = 'CONFIRMED' WHERE status = 'SHIPPED'",
    ),
    (
        "the shipping of each edit is in its order, and no shipping part is refunded for more than was paid",
        r#"INSERT INTO orders.sale_additions (edit_id, order_id, currency, tax, total, shipping_parts)
           SELECT id, id, currency, 0, 0, '{0}' FROM orders.orders WHERE status = 'COMPENSATED';
           UPDATE orders.orders SET priced_subtotal = NULL, price_details = '{"shipping_parts": [{"gross": {"amount": "9"}}]}'
           WHERE status = 'COMPENSATED'"#,
    ),
    (
        LABELS,
        "INSERT INTO orders.labels (id, order_id, app_id, status, plan, reference)
         SELECT id, order_id, id, 'BOUGHT', '{}', '1' FROM orders.fulfillments",
    ),
    (
        LABELS,
        "INSERT INTO orders.labels (id, order_id, app_id, status, plan, fulfillment_id)
         SELECT id, order_id, id, 'VOIDED', '{}', id FROM orders.fulfillments",
    ),
    ("an order's returns have its returning and returned units", "UPDATE orders.returns SET status = 'APPROVED'"),
    ("an order's returns have its returning and returned units", "DELETE FROM orders.return_items"),
    (
        "each series of invoices is numbered from 1 to its counter",
        "UPDATE orders.invoice_series SET last_sequence = last_sequence + 1",
    ),
    (
        "each series of invoices is numbered from 1 to its counter",
        "SET LOCAL session_replication_role = replica;
         UPDATE orders.invoices SET sequence = 1",
    ),
    (
        "an invoiced order was confirmed, and has one invoice with its total and its tax",
        "SET LOCAL session_replication_role = replica;
         UPDATE orders.invoices SET net = net + 1, total = total + 1 WHERE kind = 'invoice'",
    ),
    (
        "each succeeded refund of an invoiced order has one credit note with its amount and its tax",
        "SET LOCAL session_replication_role = replica;
         UPDATE orders.invoices SET net = net + 1, total = total + 1 WHERE kind = 'credit_note'",
    ),
    (
        "each order that was confirmed is in the books with its total and its tax, and no other order is",
        "UPDATE orders.sales SET total = total + 1",
    ),
    ("every outbox is empty", "INSERT INTO users.outbox (event_id) VALUES (gen_random_uuid())"),
    ("every outbox is empty", "INSERT INTO catalog.outbox (event_id) VALUES (gen_random_uuid())"),
    ("every outbox is empty", "INSERT INTO cart.outbox (event_id) VALUES (gen_random_uuid())"),
    ("every outbox is empty", "INSERT INTO orders.outbox (event_id) VALUES (gen_random_uuid())"),
    ("every outbox is empty", "INSERT INTO payments.outbox (event_id) VALUES (gen_random_uuid())"),
    (
        "every event was applied by each subscriber",
        "DELETE FROM catalog.idempotency_records WHERE event_id IN (SELECT event_id FROM orders.events)",
    ),
    (
        "every event was applied by each subscriber",
        "DELETE FROM cart.idempotency_records WHERE event_id IN (SELECT event_id FROM catalog.events)",
    ),
    (
        "every event was applied by each subscriber",
        "DELETE FROM orders.idempotency_records WHERE event_id IN (SELECT event_id FROM cart.events)",
    ),
    (
        "every event was applied by each subscriber",
        "DELETE FROM payments.idempotency_records WHERE event_id IN (SELECT event_id FROM orders.events)",
    ),
];
const LABELS: &str = "a bought label has a live parcel or needs attention, and a voided one has no live parcel";
const ON_HAND: &str =
    "on hand = receipts + counts + adjustments - parcels + restocked returns - write-offs, per product";
const UNAPPLIED_RECEIPT: &str = "INSERT INTO catalog.stock_movements (id, product_id, location_id, change, kind, actor, is_hidden)
    SELECT gen_random_uuid(), p.id, l.id, 1, 'received', 'test', false FROM catalog.products p, catalog.locations l WHERE is_default";
/// The end of a violation's message, and a statement that causes it.
const BROKEN_PROMISES: &[(&str, &str)] = &[
    ("reported as Placed, and is gone", "DELETE FROM orders.orders WHERE status = 'COMPENSATED'"),
    ("reported as Confirmed, and is gone", "DELETE FROM orders.orders WHERE status = 'CONFIRMED'"),
    (
        "reported as Confirmed, and is CANCELLED",
        "UPDATE orders.orders SET status = 'CANCELLED' WHERE status = 'CONFIRMED' AND NOT has_parcels",
    ),
    (
        "reported as Cancelled, and is CONFIRMED",
        "UPDATE orders.orders SET status = 'CONFIRMED' WHERE status = 'CANCELLED'",
    ),
    (
        "was bought twice",
        "UPDATE orders.orders SET cart_id = (SELECT cart_id FROM orders.orders WHERE status = 'CONFIRMED' LIMIT 1)
         WHERE status = 'CONFIRMED'",
    ),
];
/// The same for a valid label.
const BROKEN_LABELS: &[(&str, &str)] = &[
    ("is only at the carrier", "DELETE FROM orders.labels"),
    ("is only at the carrier", "UPDATE orders.labels SET status = 'VOIDED'"),
    ("is only at the carrier", "UPDATE orders.fulfillments SET cancelled_at = now()"),
    (
        "is only in the shop",
        "INSERT INTO orders.labels (id, order_id, app_id, status, plan)
         SELECT order_id, order_id, app_id, 'PENDING', plan FROM orders.labels",
    ),
];
const ARCHIVED: &str = "the archive of analytics holds every event";
const NOT_ARCHIVED: &str = "DELETE FROM events_archive WHERE event_type = 'OrderRolledBack'";

#[tokio::test]
async fn each_corruption_violates_exactly_its_own_rule() {
    let shop = Shop::with_settings(&[("WEBHOOKS_ALLOW_PRIVATE", "true")], None).await;
    place_sample_orders(&shop).await;
    let admin = shop.client().signed_in(service::Role::Admin);
    admin.mutate("CreateGiftCard", "", json!({"amount": crate::support::drafts::eur("5.00")})).await;
    let order = admin.complete(&admin.draft("ines@example.com", json!({})).await, "paid").await;
    admin.order_in(&order, &["CONFIRMED"], SOON).await;
    Box::pin(sell_bundles_from_two_locations(&shop)).await;
    oracle::holds(&shop, 0, SOON).await;
    let (owner, analytics) = (shop.database.owner().await, connect(shop.analytics_url()).await);
    let mut noticed = BTreeSet::new();
    for (rule, sql) in CORRUPTIONS.iter().chain([&(ARCHIVED, NOT_ARCHIVED)]) {
        let broken = if *rule == ARCHIVED { &analytics } else { &owner };
        broken.batch_execute(&format!("BEGIN; {sql}")).await.unwrap_or_else(|error| panic!("{sql}: {error:?}"));
        let violations = oracle::broken(&owner, &analytics).await.expect("asked");
        broken.batch_execute("ROLLBACK").await.expect("roll back");
        assert_eq!(violations.iter().map(|(rule, _)| *rule).collect::<Vec<_>>(), [*rule], "{sql}: {violations:?}");
        noticed.insert(*rule);
    }
    assert_eq!(noticed, oracle::rules().into_iter().collect(), "every rule needs a corruption");

    owner.batch_execute(&format!("BEGIN; {UNAPPLIED_RECEIPT}")).await.expect("add a receipt");
    oracle::stock::agrees_with_api(&shop, &owner).await.expect_err("the API lacks the receipt");
    owner.batch_execute("ROLLBACK").await.expect("roll back");

    let promises = current_promises(&owner).await;
    assert_eq!(promises::broken(&owner, &promises).await, [""; 0]);
    for (wrong, sql) in BROKEN_PROMISES {
        owner.batch_execute(&format!("BEGIN; {sql}")).await.unwrap_or_else(|error| panic!("{sql}: {error:?}"));
        let violations = promises::broken(&owner, &promises).await;
        owner.batch_execute("ROLLBACK").await.expect("roll back");
        assert!(
            !violations.is_empty() && violations.iter().all(|violations| violations.ends_with(wrong)),
            "{sql}: {violations:?}"
        );
    }

    let dead_letter = "INSERT INTO messaging.dead_letters (queue_id, exchange, routing_key, body, attempts, reason)
                  SELECT id, 'cart.events', 'cart.cleared', 'some text', 1, 'a test'
                  FROM messaging.queues WHERE name = 'analytics.cart.events.queue'";
    owner.batch_execute(dead_letter).await.expect("park one");
    let violations = oracle::holds_now(&shop, &owner, &analytics, 0).await.expect_err("a dead letter");
    assert!(violations.starts_with("dead letters: {\"analytics.cart.events.queue\": 1}"), "{violations}");
    assert_eq!(
        oracle::all_dead_letters(&shop).await,
        [oracle::dead_letter("analytics.cart.events.queue", "some text")]
    );
    owner.batch_execute("DELETE FROM messaging.dead_letters").await.expect("take it away");

    let waits = "INSERT INTO messaging.delayed_messages (queue_id, exchange, routing_key, body, attempts, due_at)
                 SELECT id, 'cart.events', 'cart.cleared', 'waits', 1, now() + interval '1 hour'
                 FROM messaging.queues WHERE name = 'analytics.cart.events.queue'";
    owner.batch_execute(waits).await.expect("delay one");
    let violations = oracle::holds_now(&shop, &owner, &analytics, 0).await.expect_err("a message that waits");
    assert!(violations.starts_with("analytics.cart.events.queue holds 0 ready, 1 delayed"), "{violations}");
    owner.batch_execute("DELETE FROM messaging.delayed_messages").await.expect("take it away");
    oracle::holds(&shop, 0, SOON).await;

    Box::pin(wrong_labels_are_noticed(&shop, &owner)).await;
}

async fn wrong_labels_are_noticed(shop: &Shop, owner: &Client) {
    let (admin, app) = (shop.client().signed_in(service::Role::Admin), App::start().await);
    admin.turn_labels_on(&app).await;
    let order = admin.order_to_ship(&admin.create_product("Lid", "1.00", 1).await).await;
    admin.buy_labels(&[&order]).await;
    oracle::labels::hold(&app, owner, SOON).await;
    let is_noticed = async |wrong: &str| {
        oracle::labels::broken(&app, owner).await.first().is_some_and(|violation| violation.ends_with(wrong))
    };
    for (wrong, sql) in BROKEN_LABELS {
        owner.batch_execute(&format!("BEGIN; {sql}")).await.unwrap_or_else(|error| panic!("{sql}: {error:?}"));
        assert!(is_noticed(wrong).await, "{sql}");
        owner.batch_execute("ROLLBACK").await.expect("roll back");
    }
    let purchase = json!({"type": "label.buy", "data": {"key": "another key", "orderId": order}});
    crate::support::client::http().post(&app.url).json(&purchase).send().await.expect("buy a second label");
    assert!(is_noticed("is its order's second").await);
}

/// Sells two bundles of two cups, and ships one from a second location.
async fn sell_bundles_from_two_locations(shop: &Shop) {
    let (admin, shopper) =
        (shop.client().signed_in(service::Role::Admin), shop.client().signed_in(service::Role::User));
    let (cup, harbour) =
        (admin.create_product("Cup", "2.00", 5).await, admin.create_location(json!({"name": "Harbour"})).await);
    admin.count(&cup, 6).await;
    let delivery = json!({"productId": cup, "locationId": harbour, "change": 3, "reason": "Delivery"});
    admin.mutate("AdjustOnHand", "", delivery).await;
    let bundle = admin.create_bundle("Pair", "3.00", &[(&cup, 2)]).await;
    let order = shopper.checkout(&shopper.cart_with(&bundle, 2).await, "pm_card_visa").await;
    shopper.order_in(&order, &["CONFIRMED"], SOON).await;
    let unit = one_unit(&admin.items_of(&order).await[0]["id"]);
    admin.mutate("CreateFulfillment", "", json!({"orderId": order, "items": unit, "locationId": harbour})).await;
}

/// Returns a promise for each order, as if its shopper had seen the final status.
async fn current_promises(owner: &Client) -> Vec<Promise> {
    let orders = owner.query("SELECT id, status FROM orders.orders", &[]).await.expect("read orders");
    let reported = |status| match status {
        "CONFIRMED" => Reported::Confirmed,
        "CANCELLED" => Reported::Cancelled,
        _ => Reported::Placed,
    };
    orders
        .iter()
        .map(|row| Promise { order: row.get("id"), reported: reported(row.get("status")), disconnected: false })
        .collect()
}
