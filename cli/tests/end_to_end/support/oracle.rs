//! The oracle: invariants that must hold once the shop is idle, checked in the databases and the test provider's
//! records.

pub mod labels;
pub mod stock;

use std::collections::HashMap;
use std::time::{Duration, Instant};

use events::topology::QUEUES;
use messaging::DeadLetterFilter;
use testkit::{connect, eventually};
use tokio_postgres::Client;
use uuid::Uuid;

use self::stock::with_units;
use super::Shop;

/// Each rule has a query that returns its violations.
const RULES: &[(&str, &str)] = &[
    (
        "available + held + sold = received, per product",
        "SELECT p.id::text FROM catalog.products p
         WHERE p.stock_quantity
             + (SELECT coalesce(sum(quantity - restocked), 0) FROM catalog.inventory_reservations r
                WHERE r.product_id = p.id AND r.status IN ('held', 'committed'))
             + (SELECT coalesce(sum(quantity), 0) FROM catalog.past_sales s WHERE s.product_id = p.id)
            <> (SELECT coalesce(sum(change), 0) FROM catalog.inventory_history h WHERE h.product_id = p.id)",
    ),
    (
        "nothing is negative, unless it is on backorder or staff found units missing",
        "SELECT id::text FROM catalog.products p WHERE stock_quantity < 0 AND stock_policy <> 'backorder'
           AND (stock_quantity < -shortage AND stock_policy = 'tracked'
                OR NOT EXISTS (SELECT FROM catalog.inventory_history WHERE product_id = p.id AND has_movements AND change < 0))",
    ),
    (
        "every order has a final status",
        "SELECT id || ' ' || status FROM orders.orders
         WHERE status NOT IN ('CONFIRMED', 'SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED')",
    ),
    (
        "no saga is stuck, and none has a pending compensation",
        "SELECT order_id || ' ' || status FROM orders.saga_states
         WHERE status = 'STUCK' OR cardinality(compensation_log) > 0",
    ),
    (
        "each payment of a confirmed order is captured exactly once, less its refunds, in the provider's books",
        "WITH ours AS (
             SELECT id AS key, coalesce(order_id, added_to) AS order_id, captured - (
                 SELECT coalesce(sum(amount), 0) FROM payments.refunds WHERE payment_id = p.id AND status = 'succeeded'
                     AND coalesce(provider_ref, '') NOT IN ('returned elsewhere', 'store credit')) AS net
             FROM payments.payments p WHERE provider = 'test' AND captured > 0),
         theirs AS (SELECT key, order_id, amount - refunded AS net FROM payments.test_provider_charges WHERE status = 'captured')
         SELECT order_id::text FROM ours FULL JOIN theirs USING (key, order_id) JOIN orders.orders o ON o.id = order_id
         WHERE o.status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED') AND ours.net IS DISTINCT FROM theirs.net",
    ),
    (
        "captured - overpaid + offset + due = a confirmed order's total, and any other order keeps only money that is due back",
        "WITH paid AS (
             SELECT coalesce(order_id, added_to) AS order_id,
                    sum(captured - (SELECT coalesce(sum(amount), 0) FROM payments.refunds WHERE payment_id = p.id AND overpayment)) AS net,
                    bool_or(captured > refunded AND (provider <> 'manual' OR refund_requested_by IS NULL)) AS keeps
             FROM payments.payments p GROUP BY 1)
         SELECT concat_ws(' ', o.id, o.status, o.total, paid.net, a.offset_total, a.balance_due, o.balance_due)
         FROM orders.orders o LEFT JOIN paid ON paid.order_id = o.id LEFT JOIN payments.accounts a ON a.order_id = o.id
         WHERE coalesce(o.balance_due, 0) <> coalesce(a.balance_due, 0)
            OR CASE WHEN o.status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED')
               THEN paid.net + coalesce(a.offset_total + a.balance_due, 0) IS DISTINCT FROM o.total ELSE paid.keeps END",
    ),
    (
        "a gift card has its amount, less its payments and withdrawals, plus its refunds",
        "WITH spent AS (
             SELECT provider_ref AS card, sum(captured - (
                 SELECT coalesce(sum(amount), 0) FROM payments.refunds WHERE payment_id = p.id AND status = 'succeeded'
                     AND provider_ref NOT IN ('returned elsewhere', 'store credit'))) AS net
             FROM payments.payments p WHERE provider = 'gift_card' GROUP BY 1)
         SELECT c.id::text FROM payments.gift_cards c LEFT JOIN spent ON spent.card = c.id::text,
         LATERAL (SELECT sum(amount) AS total, coalesce(sum(amount) FILTER (WHERE kind = 'withdrawn' OR cause IS NOT NULL OR is_lost), 0) AS withdrawn,
                      coalesce(sum(amount - order_amount) FILTER (WHERE NOT is_lost AND kind <> 'withdrawn' AND cause IS NULL), 0) AS converted
                  FROM payments.gift_card_entries e, LATERAL (
                      SELECT kind IN ('spent', 'refunded') AND EXISTS (SELECT FROM users.setup WHERE restored_at > e.created_at)
                          AND NOT EXISTS (SELECT FROM payments.payments WHERE order_id = e.order_id) AS is_lost) restored
                  WHERE gift_card_id = c.id) entries
         WHERE c.balance < 0 OR c.balance IS DISTINCT FROM entries.total
            OR c.balance <> c.amount - coalesce(spent.net, 0) + entries.withdrawn + entries.converted
         UNION ALL SELECT 'store credit'
         WHERE (SELECT sum(amount) FROM payments.gift_cards WHERE source = 'store_credit')
             IS DISTINCT FROM (SELECT sum(amount) FROM payments.refunds WHERE provider_ref = 'store credit')",
    ),
    (
        "an order's lines add up to its subtotal, and it costs at most what the shopper agreed to",
        "SELECT o.id::text FROM orders.orders o LEFT JOIN cart.saga_states agreed ON agreed.order_id = o.id
         WHERE o.subtotal <> (SELECT sum(price * quantity - discount) FROM orders.order_items i WHERE i.order_id = o.id)
            OR o.total - (SELECT coalesce(sum(gross), 0) FROM orders.order_items WHERE order_id = o.id AND edit_id IS NOT NULL)
               - (SELECT coalesce(sum(shipping), 0) FROM orders.sale_additions WHERE order_id = o.id)
               > (agreed.payload #>> '{total,amount}')::numeric",
    ),
    (
        "an order's stored lines, shipping and tax add up to its total and its tax",
        "SELECT o.id::text FROM orders.orders o,
         LATERAL (SELECT sum(gross) AS gross, sum(tax) AS tax,
                         coalesce(sum(gross) FILTER (WHERE price_details ->> 'tax_class' = 'prost-gift-card'), 0) AS cards
                  FROM orders.order_items WHERE order_id = o.id) goods,
         LATERAL (SELECT coalesce(sum((part #>> '{gross,amount}')::numeric), 0) AS gross,
                         coalesce(sum((part #>> '{tax,amount}')::numeric), 0) AS tax
                  FROM jsonb_array_elements(o.price_details -> 'shipping_parts') AS part) shipping,
         LATERAL (SELECT sum((rate #>> '{net,amount}')::numeric) AS net, sum((rate #>> '{amount,amount}')::numeric) AS tax
                  FROM jsonb_array_elements(o.price_details -> 'tax_lines') AS rate) rates
         WHERE o.priced_subtotal = o.subtotal
           AND (goods.gross + shipping.gross IS DISTINCT FROM o.total
                OR goods.tax + shipping.tax IS DISTINCT FROM o.tax_total + o.included_tax
                OR rates.tax <> o.tax_total + o.included_tax OR rates.net + rates.tax + goods.cards <> o.total)",
    ),
    (
        "a limited discount counts its live redemptions",
        "SELECT d.id || ' ' || d.used FROM cart.discounts d
         WHERE d.usage_limit IS NOT NULL
           AND (d.used > d.usage_limit
                OR d.used <> (SELECT count(*) FROM cart.redemptions r WHERE r.discount_id = d.id AND r.state <> 'released'))",
    ),
    (
        "a confirmed order has one confirmed use of each of its discounts, and any other order has none",
        // A confirmed use outlives its order, which may be deleted. The lines of an edit take no use.
        "WITH due AS (
             SELECT o.id AS order_id, (discount ->> 'id')::uuid AS discount_id
             FROM orders.orders o, jsonb_array_elements(o.price_details -> 'discounts') AS discount
             WHERE o.status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED')
               AND (discount ->> 'id')::uuid <> repeat('0', 32)::uuid
               AND coalesce((discount #>> '{lines,0}')::int, 0)
                   < (SELECT count(*) FROM orders.order_items WHERE order_id = o.id AND edit_id IS NULL)),
         live AS (
             SELECT order_id, discount_id, state FROM cart.redemptions r
             WHERE state = 'held' OR (state = 'confirmed' AND EXISTS (SELECT FROM orders.orders o WHERE o.id = r.order_id)))
         SELECT order_id || ' ' || coalesce(live.state, 'no use') FROM due FULL JOIN live USING (order_id, discount_id)
         WHERE due.order_id IS NULL OR live.state IS DISTINCT FROM 'confirmed'",
    ),
    (
        "a confirmed order holds the redemption keys of its apps' discounts",
        "SELECT o.id::text FROM orders.orders o, jsonb_array_elements(o.price_details -> 'discounts') AS discount
         WHERE o.status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED') AND discount #>> '{app,key}' IS NOT NULL
           AND NOT EXISTS (SELECT FROM cart.redemptions r WHERE r.order_id = o.id AND r.state = 'confirmed'
               AND r.single_use_code = concat_ws(':', 'app', discount #>> '{app,app_id}', discount #>> '{app,key}'))",
    ),
    (
        "no two confirmed orders have the same redemption key of an app",
        "SELECT discount #>> '{app,key}' FROM orders.orders o, jsonb_array_elements(o.price_details -> 'discounts') AS discount
         WHERE o.status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED') AND discount #>> '{app,key}' IS NOT NULL
         GROUP BY discount #>> '{app,app_id}', 1 HAVING count(DISTINCT o.id) > 1",
    ),
    (
        "an order that is not confirmed keeps no money in the provider's books",
        "SELECT c.order_id::text FROM payments.test_provider_charges c LEFT JOIN orders.orders o ON o.id = c.order_id
         WHERE c.status = 'captured' AND c.amount <> c.refunded
             + (SELECT coalesce(sum(amount), 0) FROM payments.refunds WHERE payment_id = c.key AND provider_ref = 'store credit')
           AND (o.id IS NULL OR o.status NOT IN ('CONFIRMED', 'SHIPPED', 'DELIVERED'))",
    ),
    (
        "a hold is open exactly while it covers the balance of an unshipped order, in payments, orders and the provider's books",
        "WITH theirs AS (SELECT key AS id, order_id, amount FROM payments.test_provider_charges WHERE status = 'held'),
         ours AS (SELECT id, order_id, amount, held FROM payments.payments WHERE status = 'authorized' AND provider = 'test')
         SELECT concat_ws(' ', o.id, o.status, o.balance_due, o.hold, ours.held, theirs.amount)
         FROM ours FULL JOIN theirs USING (id, order_id) RIGHT JOIN orders.orders o ON o.id = order_id
         WHERE o.status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED') AND coalesce(ours.amount, theirs.amount, o.hold) IS NOT NULL
           AND (o.status = 'CONFIRMED' AND NOT o.has_parcels AND ours.amount = theirs.amount AND ours.amount = o.hold
                AND ours.held = least(ours.amount, coalesce(o.balance_due, 0)) AND ours.held > 0
                AND (o.edited OR ours.held = o.balance_due)) IS NOT TRUE",
    ),
    (
        "an order that is not confirmed holds nothing on a card",
        "SELECT order_id::text FROM (
             SELECT order_id FROM payments.test_provider_charges WHERE status = 'held'
             UNION SELECT order_id FROM payments.payments WHERE status = 'authorized' OR held > 0) AS holds
         WHERE order_id NOT IN (SELECT id FROM orders.orders WHERE status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED'))",
    ),
    (
        "no payment page takes money that is not due",
        "SELECT page.order_id::text FROM payments.test_provider_pages page
         WHERE NOT EXISTS (SELECT FROM payments.test_provider_charges c WHERE c.key = page.key)
           AND NOT EXISTS (SELECT FROM payments.accounts a JOIN payments.payments checkout USING (order_id)
               WHERE a.order_id = page.order_id AND a.balance_due - coalesce(checkout.held, 0) = page.amount)",
    ),
    (
        "an app's payment has only the stored page, in its mode, and is open only for money that is due",
        // Tests compare the amounts with the app's own books.
        "SELECT p.id::text FROM payments.payments p LEFT JOIN payments.app_payments page ON page.payment_id = p.id
         WHERE starts_with(p.provider, 'app_') AND (
             p.payment_url IS NOT NULL AND p.payment_url IS DISTINCT FROM page.url
             OR p.captured > 0 AND (p.provider_ref, p.test, false) IS DISTINCT FROM (page.reference, page.test, page.ended)
             OR p.status = 'pending' AND NOT p.processing AND NOT EXISTS (
                 SELECT FROM payments.accounts a JOIN payments.payments checkout USING (order_id)
                 WHERE a.order_id = p.added_to AND a.balance_due - coalesce(checkout.held, 0) = p.amount)
             OR p.status = 'failed' AND p.payment_url IS NOT NULL AND NOT page.ended
                 AND NOT EXISTS (SELECT FROM payments.payment_checks WHERE payment_id = p.id))",
    ),
    (
        "a payment's totals are those of its refunds",
        "SELECT p.id::text FROM payments.payments p
         LEFT JOIN (SELECT payment_id, sum(amount) FILTER (WHERE status <> 'failed') AS promised,
                           sum(amount) FILTER (WHERE status = 'succeeded') AS refunded
                    FROM payments.refunds GROUP BY payment_id) r ON r.payment_id = p.id
         WHERE (p.promised, p.refunded) <> (coalesce(r.promised, 0), coalesce(r.refunded, 0))",
    ),
    (
        "a confirmed order has bought its stock",
        concat!(
            with_units!(),
            "SELECT order_id::text FROM (
                 SELECT order_id, product_id, ordered FROM units WHERE is_sold
                 UNION ALL SELECT order_id, product_id, -quantity FROM catalog.inventory_reservations
                 WHERE status = 'committed' AND order_id IN (SELECT order_id FROM units WHERE is_sold)) entries
             WHERE product_id NOT IN (SELECT id FROM catalog.products WHERE stock_policy = 'untracked')
             GROUP BY order_id, product_id HAVING sum(ordered) <> 0"
        ),
    ),
    (
        "an order that is not confirmed holds no stock",
        "SELECT r.order_id::text FROM catalog.inventory_reservations r LEFT JOIN orders.orders o ON o.id = r.order_id
         WHERE r.status IN ('held', 'committed')
           AND (o.id IS NULL OR o.status NOT IN ('CONFIRMED', 'SHIPPED', 'DELIVERED'))",
    ),
    (
        "a cart's lines have its currency, and add up to its total",
        "SELECT c.id::text FROM cart.carts c JOIN cart.cart_items i ON i.cart_id = c.id
         GROUP BY c.id HAVING sum(i.price * i.quantity) <> c.total OR bool_or(i.currency <> c.currency)",
    ),
    ("no cart is checking out", "SELECT id || ' ' || order_id FROM cart.carts WHERE status = 'checking_out'"),
    (
        "the cart of an order that was confirmed stays ordered, and any other order's was reopened",
        "SELECT o.id || ' ' || o.status || ' ' || c.status FROM orders.orders o JOIN cart.carts c ON c.id = o.cart_id
         WHERE (o.id IN (SELECT aggregate_id FROM orders.events WHERE event_type = 'OrderConfirmed'))
            <> (c.status = 'ordered' AND c.order_id = o.id)",
    ),
    (
        "each order has exactly the final events of its status",
        "WITH published AS (
             SELECT aggregate_id AS id, string_agg(event_type, ' ' ORDER BY event_type) AS ends FROM orders.events
             WHERE event_type IN ('OrderConfirmed', 'OrderRolledBack', 'OrderCancelled') GROUP BY aggregate_id)
         SELECT o.id || ' ' || o.status || ' published ' || coalesce(ends, 'nothing')
         FROM orders.orders o LEFT JOIN published USING (id)
         WHERE NOT CASE
             WHEN o.status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED') THEN coalesce(ends, '') = 'OrderConfirmed'
             WHEN o.status = 'COMPENSATED' THEN coalesce(ends, '') = 'OrderRolledBack'
             WHEN o.status = 'CANCELLED' THEN coalesce(ends, '') IN ('OrderCancelled', 'OrderCancelled OrderConfirmed')
             ELSE true END",
    ),
    (
        "compensations ran in reverse order of the steps",
        "SELECT a.order_id::text FROM orders.compensation_log a JOIN orders.compensation_log b USING (order_id)
         WHERE array_position('{RefundRequested,ReleaseRequested,ReopenRequested}'::text[], a.compensation_event)
             < array_position('{RefundRequested,ReleaseRequested,ReopenRequested}'::text[], b.compensation_event)
           AND a.completed_at > b.created_at",
    ),
    (
        "no refund, refund check or invoice is waiting",
        "SELECT 'refund ' || id FROM payments.refunds WHERE status = 'pending'
             AND NOT (overpayment AND (SELECT provider FROM payments.payments WHERE id = payment_id) = 'manual')
         UNION ALL SELECT 'account ' || id FROM payments.payments WHERE needs_review
         UNION ALL SELECT 'edit ' || id FROM orders.pending_edits
         UNION ALL SELECT 'check ' || order_id || ' after attempt ' || attempts FROM orders.sale_checks
         UNION ALL SELECT 'invoice ' || order_id FROM orders.invoices_due",
    ),
    (
        "products has restocked the units that a sold order counts",
        concat!(
            with_units!(),
            "SELECT order_id::text FROM units u JOIN catalog.inventory_reservations r USING (order_id, product_id)
             WHERE is_sold AND (r.restocked, r.written_off) <> (u.restocked, u.written_off)
                OR u.status = 'CANCELLED' AND r.written_off < u.written_off"
        ),
    ),
    (
        "the ledger of an order that was confirmed has the refunds of its payment",
        // A refund of 0 never reaches payments.
        "WITH made AS (
             SELECT id, order_id, sum(amount) AS amount, 'succeeded' AS status FROM (
                 SELECT coalesce(r.part_of, r.id) AS id, coalesce(p.order_id, p.added_to) AS order_id, r.amount
                 FROM payments.refunds r JOIN payments.payments p ON p.id = r.payment_id
                 WHERE r.status = 'succeeded' AND NOT r.overpayment
                 UNION ALL SELECT id, order_id, offset_amount FROM payments.account_credits) parts
             WHERE order_id IN (SELECT order_id FROM orders.timeline WHERE event = 'OrderConfirmed') GROUP BY 1, 2),
         booked AS (SELECT id, order_id, amount, status FROM orders.order_refunds
                    WHERE status <> 'failed' AND amount > 0 AND order_id IN (SELECT id FROM orders.orders))
         SELECT id || ' is not booked' FROM (TABLE made EXCEPT ALL TABLE booked) missing
         UNION ALL SELECT id || ' is only booked' FROM (TABLE booked EXCEPT ALL TABLE made) extra",
    ),
    (
        "a refund's parts add up to its amount and its tax",
        "SELECT r.id::text FROM orders.order_refunds r,
         LATERAL (SELECT sum(gross) AS gross, sum(tax) AS tax FROM orders.order_refund_parts WHERE refund_id = r.id) parts
         WHERE (parts.gross, parts.tax) IS DISTINCT FROM (r.amount, r.tax)",
    ),
    (
        "a line's refunds have its refunded units, and at most its amount and its tax",
        // An order that a release priced has no stored amounts per line.
        "SELECT o.id::text FROM orders.orders o JOIN orders.order_items i ON i.order_id = o.id,
         LATERAL (SELECT coalesce(sum(p.quantity), 0) AS units, sum(p.gross) AS gross, sum(p.tax) AS tax
                  FROM orders.order_refunds r JOIN orders.order_refund_parts p ON p.refund_id = r.id
                  WHERE r.order_id = o.id AND r.status <> 'failed' AND p.product_id = i.product_id
                    AND p.position = (SELECT count(*) FROM orders.order_items e WHERE e.order_id = i.order_id AND e.id < i.id)) parts
         WHERE parts.units <> i.refunded
            OR (o.priced_subtotal = o.subtotal AND (parts.gross > i.gross OR parts.tax > i.tax))",
    ),
    (
        "an order's parcels have its shipped units, and it is shipped once none is left",
        // An order that a release shipped has no stored parcel.
        "SELECT o.id || ' ' || o.status FROM orders.orders o,
         LATERAL (SELECT sum(i.shipped) AS shipped, sum(i.quantity - i.shipped - i.cancelled) AS unshipped,
                         bool_or(i.shipped <> (SELECT coalesce(sum(unit.quantity), 0) FROM orders.fulfillments f
                                               JOIN orders.fulfillment_items unit ON unit.fulfillment_id = f.id
                                               WHERE f.order_id = i.order_id AND f.cancelled_at IS NULL
                                                 AND unit.product_id = coalesce(i.line_key, i.product_id))) AS differs
                  FROM orders.order_items i WHERE i.order_id = o.id) units
         WHERE CASE WHEN o.has_parcels
                    THEN units.differs OR units.shipped = 0 OR (o.status = 'CONFIRMED') <> (units.unshipped > 0)
                    ELSE o.status NOT IN ('SHIPPED', 'DELIVERED') AND (units.differs OR units.shipped > 0) END",
    ),
    (
        "a bought label has a live parcel or needs attention, and a voided one has no live parcel",
        "SELECT l.id || ' ' || l.status FROM orders.labels l
         LEFT JOIN orders.fulfillments live ON live.id = l.fulfillment_id AND live.cancelled_at IS NULL
         WHERE CASE l.status WHEN 'BOUGHT' THEN live.id IS NULL AND NOT l.needs_attention
                             WHEN 'VOIDED' THEN live.id IS NOT NULL END",
    ),
    (
        "an order's returns have its returning and returned units",
        "SELECT i.order_id::text FROM orders.order_items i,
         LATERAL (SELECT coalesce(sum(unit.quantity) FILTER (WHERE r.status IN ('REQUESTED', 'APPROVED')), 0) AS expected,
                         coalesce(sum(unit.received), 0) AS received
                  FROM orders.returns r JOIN orders.return_items unit ON unit.return_id = r.id
                  WHERE r.order_id = i.order_id AND unit.product_id = coalesce(i.line_key, i.product_id)) units
         WHERE units.expected <> i.in_return OR units.received <> i.returned",
    ),
    (
        "each order that was confirmed is in the books with its total and its tax, and no other order is",
        "SELECT o.id::text FROM orders.orders o LEFT JOIN orders.sales s ON s.order_id = o.id,
         LATERAL (SELECT coalesce(sum(total), 0) AS total, coalesce(sum(tax), 0) AS tax
                  FROM orders.sale_additions WHERE order_id = o.id) added
         WHERE CASE WHEN EXISTS (SELECT FROM orders.timeline WHERE order_id = o.id AND event = 'OrderConfirmed')
             THEN (s.total + added.total, s.tax + added.tax) IS DISTINCT FROM (o.total, o.tax_total + o.included_tax)
             ELSE s.order_id IS NOT NULL END",
    ),
    (
        "the shipping of each edit is in its order, and no shipping part is refunded for more than was paid",
        "SELECT a.edit_id::text FROM orders.sale_additions a JOIN orders.orders o ON o.id = a.order_id
         WHERE a.shipping <> (SELECT coalesce(sum((o.price_details -> 'shipping_parts' -> part #>> '{gross,amount}')::numeric), 0)
                              FROM unnest(a.shipping_parts) AS part)
         UNION ALL
         SELECT o.id::text FROM orders.orders o JOIN orders.order_refunds r ON r.order_id = o.id AND r.status <> 'failed'
         JOIN orders.order_refund_parts p ON p.refund_id = r.id AND p.product_id IS NULL
         WHERE o.priced_subtotal = o.subtotal GROUP BY o.id, o.price_details, p.position
         HAVING sum(p.gross) > (o.price_details -> 'shipping_parts'
             -> (p.position - (SELECT count(*)::int FROM orders.order_items WHERE order_id = o.id)) #>> '{gross,amount}')::numeric",
    ),
    (
        "each series of invoices is numbered from 1 to its counter",
        "WITH due AS (
             SELECT series || '-' || lpad(n::text, 6, '0') AS number, n AS sequence
             FROM orders.invoice_series, generate_series(1::bigint, last_sequence) AS n),
         issued AS (SELECT number, sequence FROM orders.invoices)
         SELECT number || ' is missing' FROM (TABLE due EXCEPT ALL TABLE issued) missing
         UNION ALL SELECT number || ' is extra' FROM (TABLE issued EXCEPT ALL TABLE due) extra",
    ),
    (
        "an invoiced order was confirmed, and has one invoice with its total and its tax",
        // An invoice outlives its order.
        "SELECT o.id::text FROM orders.orders o JOIN orders.invoices i ON i.order_id = o.id AND i.kind IN ('invoice', 'supplement')
         GROUP BY o.id, o.total, o.tax_total, o.included_tax
         HAVING count(*) FILTER (WHERE i.kind = 'invoice') <> 1
             OR sum(i.total) <> o.total OR sum(i.tax) <> o.tax_total + o.included_tax
             OR NOT EXISTS (SELECT FROM orders.timeline WHERE order_id = o.id AND event = 'OrderConfirmed')",
    ),
    (
        "each succeeded refund of an invoiced order has one credit note with its amount and its tax",
        // Once an order is marked as a test, its documents add up to zero instead.
        "WITH annulled AS (SELECT order_id FROM orders.invoices WHERE refund_id = order_id),
         due AS (
             SELECT id, amount, tax FROM orders.order_refunds
             WHERE succeeded_at IS NOT NULL AND failed_at IS NULL AND amount > 0 AND order_id NOT IN (TABLE annulled)
               AND order_id IN (SELECT order_id FROM orders.invoices WHERE kind = 'invoice')),
         issued AS (
             SELECT refund_id AS id, total, tax FROM orders.invoices
             WHERE kind = 'credit_note' AND order_id IN (SELECT order_id FROM orders.sales) AND order_id NOT IN (TABLE annulled)
               AND refund_id NOT IN (SELECT refund_id FROM orders.invoices WHERE kind = 'correction'))
         SELECT id || ' has none' FROM (TABLE due EXCEPT ALL TABLE issued) missing
         UNION ALL SELECT order_id || ' is not annulled in full' FROM orders.invoices JOIN annulled USING (order_id)
             GROUP BY order_id HAVING sum(CASE kind WHEN 'credit_note' THEN -total ELSE total END) <> 0
         UNION ALL SELECT id || ' has a wrong one' FROM (TABLE issued EXCEPT ALL TABLE due) extra",
    ),
    (
        "a customer's totals are those of their users' orders",
        "WITH sums AS (
             SELECT lower(coalesce(c.email, u.email)) AS email, o.currency, count(*) AS orders,
                    sum(o.total - coalesce(o.balance_due, 0) - p.refunded) AS net
             FROM orders.orders o LEFT JOIN users.users u ON u.id = o.user_id AND u.deleted_at IS NULL
             LEFT JOIN orders.customer_users l ON l.user_id = o.user_id LEFT JOIN orders.customers c ON c.id = l.customer_id
             CROSS JOIN LATERAL (
                 SELECT coalesce(sum(amount), 0) AS refunded FROM orders.order_refunds WHERE order_id = o.id AND status <> 'failed') p
             WHERE o.status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED') GROUP BY 1, 2),
         with_imported AS (
             SELECT email, currency, sum(orders) AS orders, sum(net) AS net FROM (TABLE sums UNION ALL
                 SELECT lower(c.email), currency, 1, total - refunded FROM orders.imported_orders
                 JOIN orders.customer_users USING (user_id) JOIN orders.customers c ON c.id = customer_id WHERE is_sold) AS sold
             GROUP BY 1, 2),
         due AS (SELECT email, sum(orders) AS orders, jsonb_object_agg(currency, net) AS spent FROM with_imported GROUP BY email)
         SELECT c.id || ' ' || c.spent FROM orders.customers c LEFT JOIN due ON due.email = lower(c.email)
         WHERE (c.order_count, c.spent) <> (coalesce(due.orders, 0), coalesce(due.spent, '{}'))",
    ),
    (
        "a buyer belongs to the customer of their account's address, or else of their own, until they are erased",
        "SELECT u.id::text FROM users.users u
         LEFT JOIN orders.customer_users l ON l.user_id = u.id LEFT JOIN orders.customers c ON c.id = l.customer_id
         WHERE u.id IN (SELECT user_id FROM orders.orders)
           AND lower(c.email) IS DISTINCT FROM (
               SELECT lower(CASE WHEN deleted_at IS NULL THEN coalesce(nullif(email, ''), id::text) ELSE last_contact ->> 'email' END)
               FROM users.users WHERE id = coalesce(u.account_id, u.id))
           AND NOT EXISTS (SELECT FROM users.users a WHERE a.id = coalesce(u.account_id, u.id)
               AND c.email = a.id::text AND a.email_changed_at IS NOT NULL AND NOT a.email_verified)",
    ),
    (
        "cart has the tags of exactly the tagged customers, under their address and account",
        "SELECT coalesce(c.id, t.customer_id)::text FROM (SELECT * FROM orders.customers WHERE tags <> '{}') c
         FULL JOIN cart.customer_tags t ON t.customer_id = c.id
         WHERE (c.tags = t.tags AND t.keys @> array_remove(ARRAY[lower(c.email), c.account_id::text], NULL)) IS NOT TRUE",
    ),
    (
        "a live order that staff entered is the only one of its draft, has its total, and is in the audit log",
        "SELECT o.id::text FROM orders.orders o LEFT JOIN orders.draft_orders d ON d.order_id = o.id
         WHERE o.entered_by IS NOT NULL AND o.status <> 'COMPENSATED'
           AND o.shipping_address IS NOT NULL -- an erasure deletes the draft
           AND ((d.priced #>> '{breakdown,total,amount}')::numeric
                + (SELECT coalesce(sum(total), 0) FROM orders.sale_additions WHERE order_id = o.id)
                IS DISTINCT FROM o.total OR NOT EXISTS (
               SELECT FROM orders.operator_acts WHERE subject_id = o.id AND action = 'order.create' AND actor = o.entered_by))",
    ),
    (
        "every outbox is empty",
        "SELECT event_id::text FROM users.outbox UNION ALL SELECT event_id::text FROM catalog.outbox
         UNION ALL SELECT event_id::text FROM cart.outbox UNION ALL SELECT event_id::text FROM orders.outbox
         UNION ALL SELECT event_id::text FROM payments.outbox",
    ),
    (
        "every event was applied by each subscriber",
        "WITH event AS (
             SELECT event_id, routing_key, event_type FROM catalog.events UNION ALL SELECT event_id, routing_key, event_type FROM cart.events
             UNION ALL SELECT event_id, routing_key, event_type FROM orders.events
             UNION ALL SELECT event_id, routing_key, event_type FROM payments.events),
         applied AS (
             SELECT event_id, service_name FROM catalog.idempotency_records UNION ALL SELECT event_id, service_name FROM cart.idempotency_records
             UNION ALL SELECT event_id, service_name FROM orders.idempotency_records
             UNION ALL SELECT event_id, service_name FROM payments.idempotency_records)
         SELECT w.service || ' missed ' || e.event_type || ' ' || e.event_id FROM event e
         JOIN messaging.bindings b ON b.routing_key = e.routing_key
         JOIN (SELECT id, service FROM messaging.queues WHERE NOT transient AND service <> 'analytics') w ON w.id = b.queue_id
         WHERE NOT EXISTS (SELECT 1 FROM applied a WHERE a.event_id = e.event_id AND a.service_name = w.service)
         LIMIT 20",
    ),
];

/// This rule compares two databases.
const ARCHIVED: &str = "the archive of analytics holds every event";
const EVENTS: &str = "SELECT event_id, concat_ws(' ', event_type, event_id, recorded_at) FROM (
    TABLE catalog.events UNION ALL TABLE cart.events UNION ALL TABLE orders.events UNION ALL TABLE payments.events) AS event";
const NOT_ARCHIVED: &str = "SELECT label FROM unnest($1::uuid[], $2::text[]) AS event (event_id, label)
    WHERE NOT EXISTS (SELECT FROM events_archive archived WHERE archived.event_id = event.event_id)";

/// Returns the names of all database invariants.
pub fn rules() -> Vec<&'static str> {
    RULES.iter().chain(stock::RULES).map(|(rule, _)| *rule).chain([ARCHIVED]).collect()
}

/// Returns the violated invariants with their details. The stock on hand and then analytics are checked only if the
/// others hold.
pub async fn broken(owner: &Client, analytics: &Client) -> Result<Vec<(&'static str, String)>, String> {
    let mut broken = Vec::new();
    for rules in [RULES, stock::RULES] {
        for (rule, query) in rules {
            let rows = owner.query(*query, &[]).await.map_err(|error| format!("{rule}: {error:?}"))?;
            broken.extend(breaks(rule, rows.iter().map(|row| row.get(0)).collect()));
        }
        if !broken.is_empty() {
            return Ok(broken);
        }
    }
    let failed = |error| format!("{ARCHIVED}: {error:?}");
    let events = owner.query(EVENTS, &[]).await.map_err(failed)?;
    let (ids, labels): (Vec<Uuid>, Vec<&str>) =
        events.iter().map(|row| (row.get::<_, Uuid>(0), row.get::<_, &str>(1))).unzip();
    let rows = analytics.query(NOT_ARCHIVED, &[&ids, &labels]).await.map_err(failed)?;
    Ok(Vec::from_iter(breaks(ARCHIVED, rows.iter().map(|row| row.get(0)).collect())))
}

fn breaks(rule: &'static str, found: Vec<String>) -> Option<(&'static str, String)> {
    let first = found.iter().take(5).map(String::as_str).collect::<Vec<_>>().join(", ");
    (!found.is_empty()).then(|| (rule, format!("{} break it, e.g. {first}", found.len())))
}

/// Checks once that the shop is idle, all invariants hold, and there are `poison` dead letters.
pub async fn holds_now(shop: &Shop, owner: &Client, analytics: &Client, poison: i64) -> Result<(), String> {
    let mut violations: Vec<String> =
        broken(owner, analytics).await?.iter().map(|(rule, what)| format!("{rule}: {what}")).collect();
    let dead = dead_letters(shop).await?;
    if dead.values().sum::<i64>() != poison {
        violations.push(format!("dead letters: {dead:?}, but {poison} were poison"));
    }
    if violations.is_empty() { stock::agrees_with_api(shop, owner).await } else { Err(violations.join("\n  ")) }
}

/// Waits until the shop is idle, all invariants hold, and there are exactly `poison` dead letters. Panics with the
/// violations after `limit`.
pub async fn holds(shop: &Shop, poison: i64, limit: Duration) {
    let (owner, analytics) = (shop.database.owner().await, connect(shop.analytics_url()).await);
    let end = Instant::now() + limit;
    eventually(limit, || async {
        wait_while_busy(&owner, end).await;
        holds_now(shop, &owner, &analytics, poison).await
    })
    .await;
}

/// Whether orders or their events are visibly under way.
const IS_BUSY: &str = "SELECT
       EXISTS (SELECT FROM orders.orders
               WHERE status NOT IN ('CONFIRMED', 'SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED'))
    OR EXISTS (SELECT FROM messaging.messages m JOIN messaging.queues q ON q.id = m.queue_id WHERE NOT q.transient)
    OR EXISTS (TABLE messaging.delayed_messages) OR EXISTS (TABLE orders.stock_reports)
    OR EXISTS (TABLE catalog.outbox) OR EXISTS (TABLE cart.outbox)
    OR EXISTS (TABLE orders.outbox) OR EXISTS (TABLE payments.outbox)";
const BUSY_POLL_INTERVAL: Duration = Duration::from_millis(50);
const LONGEST_BUSY_WAIT: Duration = Duration::from_secs(2);

/// Delays the next check of the rules while it would fail. Polling with the rules themselves keeps a core busy. This
/// decides nothing: it ends after two seconds, at `end`, or on an error, which the rules then report.
pub async fn wait_while_busy(owner: &Client, end: Instant) {
    let end = end.min(Instant::now() + LONGEST_BUSY_WAIT);
    let Ok(is_busy) = owner.prepare(IS_BUSY).await else { return };
    while Instant::now() < end && owner.query_one(&is_busy, &[]).await.is_ok_and(|row| row.get(0)) {
        tokio::time::sleep(BUSY_POLL_INTERVAL).await;
    }
}

/// Asserts that all orders and checkouts now in progress finish within `limit`.
pub async fn interrupted_orders_end(shop: &Shop, limit: Duration) {
    let owner = shop.database.owner().await;
    let under_way = "SELECT id FROM orders.orders
                     WHERE status NOT IN ('CONFIRMED', 'SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED')
                     UNION SELECT order_id FROM cart.carts WHERE status = 'checking_out'";
    let rows = owner.query(under_way, &[]).await.expect("ask for orders under way");
    let interrupted: Vec<Uuid> = rows.iter().map(|row| row.get(0)).collect();
    let ended = "SELECT count(*) FROM orders.orders
                 WHERE id = ANY ($1) AND status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED')";
    eventually(limit, || async {
        let row = owner.query_one(ended, &[&interrupted]).await.map_err(|error| format!("{error:?}"))?;
        match row.get::<_, i64>(0) as usize {
            ended if ended == interrupted.len() => Ok(()),
            ended => Err(format!("{ended} of {} interrupted orders ended", interrupted.len())),
        }
    })
    .await;
}

/// A dead letter's queue and the start of its message. Long messages are truncated.
pub type DeadLetter = (String, String);

/// Returns the dead letter that this message becomes in this queue.
pub fn dead_letter(queue: &str, body: &str) -> DeadLetter {
    (queue.to_owned(), body.chars().take(1_000).collect())
}

/// Like `holds`, but expects exactly these dead letters.
pub async fn holds_with_dead_letters(shop: &Shop, poison: &[DeadLetter], limit: Duration) {
    holds(shop, i64::try_from(poison.len()).expect("a few"), limit).await;
    let mut poison = poison.to_vec();
    poison.sort_unstable();
    assert_eq!(all_dead_letters(shop).await, poison, "the dead letters are the poison");
}

/// Like `holds_with_dead_letters`, but allows copies of them on RabbitMQ. There, a consumer publishes the dead letter
/// before it acknowledges the message, and a fault in between repeats both.
pub async fn holds_after_faults(shop: &Shop, poison: &[DeadLetter], limit: Duration) {
    let (owner, analytics) = (shop.database.owner().await, connect(shop.analytics_url()).await);
    let sent = i64::try_from(poison.len()).expect("a few");
    let end = Instant::now() + limit;
    eventually(limit, || async {
        wait_while_busy(&owner, end).await;
        let found = dead_letters(shop).await?.values().sum::<i64>();
        holds_now(shop, &owner, &analytics, found.max(sent)).await
    })
    .await;
    let mut extra = all_dead_letters(shop).await;
    for expected in poison {
        let index = extra.iter().position(|found| found == expected);
        extra.remove(index.unwrap_or_else(|| panic!("missing dead letter: {expected:?}")));
    }
    let is_copy = |found: &DeadLetter| shop.broker.is_some() && poison.contains(found);
    assert!(extra.iter().all(is_copy), "unexpected dead letters: {extra:?}");
    if !extra.is_empty() {
        eprintln!("dead-lettered more than once: {extra:?}");
    }
}

/// All dead letters, in order.
pub async fn all_dead_letters(shop: &Shop) -> Vec<DeadLetter> {
    let mut all_dead_letters = Vec::new();
    match &shop.broker {
        Some(broker) => {
            let transport = broker.transport();
            for queue in QUEUES {
                let found = transport.dead_letters(queue, &DeadLetterFilter::default(), usize::MAX).await;
                all_dead_letters
                    .extend(found.expect("look").iter().map(|found| dead_letter(&found.queue, &found.body)));
            }
        }
        None => {
            let all =
                "SELECT q.name, l.body FROM messaging.dead_letters l JOIN messaging.queues q ON q.id = l.queue_id";
            let rows = shop.database.owner().await.query(all, &[]).await.expect("look");
            all_dead_letters.extend(rows.iter().map(|row| dead_letter(row.get(0), row.get(1))));
        }
    }
    all_dead_letters.sort_unstable();
    all_dead_letters
}

/// Returns the dead letter count of each queue that has any. Fails if any message is waiting or in flight.
pub async fn dead_letters(shop: &Shop) -> Result<HashMap<String, i64>, String> {
    let transport = match &shop.broker {
        Some(broker) => broker.transport(),
        None => shop.database.transport(&shop.database.database("orders", "orders")),
    };
    dead_letters_in(&transport).await
}

/// Like `dead_letters`, for the queues of this transport.
pub async fn dead_letters_in(transport: &messaging::Transport) -> Result<HashMap<String, i64>, String> {
    let depths = transport.depths().await.map_err(|error| error.to_string())?;
    if let Some(busy) = depths.iter().find(|depth| depth.ready + depth.delayed > 0) {
        return Err(format!("{} holds {} ready, {} delayed", busy.queue, busy.ready, busy.delayed));
    }
    Ok(depths.into_iter().filter(|depth| depth.dead > 0).map(|depth| (depth.queue, depth.dead)).collect())
}

/// Runs a query that returns one number.
pub async fn count(owner: &Client, sql: &str) -> i64 {
    owner.query_one(sql, &[]).await.unwrap_or_else(|error| panic!("{sql}: {error:?}")).get(0)
}
