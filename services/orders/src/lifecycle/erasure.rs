//! Erasure of personal data: after its retention period, on request, and again after a restore.

pub(crate) mod payments;

use chrono::{DateTime, Utc};
use database::Transaction;
use domain::{OrderId, UserId};

/// The condition that a refund's reason was written by staff, and not by Prost.
macro_rules! has_written_reason {
    () => {
        "return_id IS NULL AND edit_id IS NULL AND reason NOT IN ('order_cancelled', 'Chargeback', 'Refunded at the provider')"
    };
}
pub(crate) use has_written_reason;

/// The one statement that erases orders, without its final `SELECT`. `$page` selects each order's `id` and `status`,
/// whether it `waits` for a later run, and whether it is erased `on_request`. A request also erases tags, and the texts
/// that were written since the address expired. Triggers on `shipping_address` erase the other declared columns.
///
/// An order keeps the country and region that the tax report needs. Its saga snapshot gets a blank address rather than
/// none, so that it still deserialises. The status is checked again, in case the order was reopened concurrently.
macro_rules! erase_orders {
    ($page:expr) => {
        concat!("WITH page AS MATERIALIZED (", $page, "),
        erased AS (
            UPDATE orders SET shipping_address = NULL, billing_address = NULL, cancel_reason = NULL,
                price_details = without_discount_name(price_details, '{discounts}'),
                tax_country = coalesce(tax_country, shipping_address ->> 'country_code'),
                tax_region = CASE WHEN tax_country IS NULL THEN shipping_address ->> 'region_code' ELSE tax_region END
            FROM page
            WHERE orders.id = page.id AND NOT page.waits AND orders.status IN (page.status, 'DELIVERED')
              AND (on_request OR shipping_address IS NOT NULL OR billing_address IS NOT NULL OR cancel_reason IS NOT NULL
                   OR price_details <> without_discount_name(price_details, '{discounts}'))
            RETURNING orders.id, saga_correlation_id, on_request),
        arrived AS (
            DELETE FROM parcels USING page WHERE order_id = page.id AND NOT waits),
        untracked AS (
            UPDATE fulfillments SET tracking = NULL FROM page
            WHERE order_id = page.id AND NOT waits AND tracking IS NOT NULL),
        unlabelled AS (
            UPDATE labels SET request = NULL, tracking = NULL, pdf = NULL, customs_pdf = NULL, message = NULL,
                plan = plan - 'address_stamp', reference = CASE WHEN labels.status IN ('PENDING', 'VOIDING') THEN reference ELSE '' END
            FROM page WHERE order_id = page.id AND NOT waits AND (plan ? 'address_stamp')),
        unnoted AS (
            DELETE FROM order_notes USING page WHERE order_id = page.id AND NOT waits),
        untagged AS (
            DELETE FROM order_tags WHERE order_id = ANY (ARRAY(SELECT id FROM erased WHERE on_request))),
        reasons AS (
            UPDATE order_refunds SET reason = NULL
            WHERE order_id = ANY (ARRAY(SELECT id FROM erased)) AND ", $crate::lifecycle::erasure::has_written_reason!(), "),
        logged AS (
            UPDATE operator_acts SET reason = NULL WHERE correlation_id = ANY (ARRAY(SELECT saga_correlation_id FROM erased))
              AND reason IS NOT NULL AND action NOT IN ('draft_order.save', 'order.create')),
        queued AS (
            INSERT INTO erasures_due (on_request, order_id) SELECT on_request, id FROM erased ON CONFLICT DO NOTHING),
        recorded AS (
            INSERT INTO erased_rows SELECT id FROM erased WHERE on_request ON CONFLICT DO NOTHING),
        snapshots AS (
            UPDATE saga_states
            SET payload = without_discount_name(without_discount_name(payload - 'email' - 'billing_address', '{breakdown,discounts}'), '{pricing,discounts}')
                || '{\"shipping_address\": {\"full_name\": \"\", \"line1\": \"\", \"city\": \"\", \"postal_code\": \"\", \"country_code\": \"ZZ\"}}'
            FROM erased WHERE order_id = erased.id),
        words AS (
            UPDATE timeline SET detail = NULL FROM erased
            WHERE order_id = erased.id AND event = 'OrderCancelled' AND detail IS NOT NULL) ")
    };
}
pub(crate) use erase_orders;

/// The condition that a row of `orders` still needs its address. A confirmed order is finished once all its units are
/// cancelled.
macro_rules! is_unfinished {
    () => {
        "CASE status WHEN 'CONFIRMED' THEN (SELECT bool_or(cancelled < quantity) FROM order_items WHERE order_id = orders.id)
            ELSE status NOT IN ('SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED') END IS NOT FALSE AND shipping_address IS NOT NULL"
    };
}
pub(crate) use is_unfinished;

/// Erases the orders that match a condition, except unfinished ones, those that wait for an invoice, and those for which
/// `$is_kept` holds.
macro_rules! erase_finished {
    ($orders:expr, on_request = $on_request:literal, unless = $is_kept:expr) => {
        concat!(
            $crate::lifecycle::erasure::erase_orders!(concat!(
                "
            SELECT id, status, ",
                $on_request,
                " AS on_request, ",
                $crate::lifecycle::erasure::is_unfinished!(),
                "
                OR EXISTS (SELECT FROM invoices_due WHERE order_id = orders.id) OR ",
                $is_kept,
                " AS waits
            FROM orders
            WHERE ",
                $orders
            )),
            "
        SELECT (SELECT id FROM page ORDER BY id DESC LIMIT 1) AS last,
               (SELECT id FROM page WHERE waits ORDER BY id LIMIT 1) AS waits,
               (SELECT count(*) FROM erased) AS done"
        )
    };
}
pub(crate) use erase_finished;

/// Erases the finished orders of the users `$1`. Returns their `last` order, one that `waits`, and the number `done`.
pub const ORDERS_OF_USERS: &str = erase_finished!("user_id = ANY ($1)", on_request = true, unless = "false");
/// Deletes the finished withdrawals of the email address `$1`, and the emails of all. Counts those `done` and `open`.
pub const WITHDRAWALS_OF_SENDER: &str = "WITH
        deleted AS (DELETE FROM withdrawals WHERE lower(email) = lower($1) AND done_at IS NOT NULL RETURNING id),
        receipts AS (DELETE FROM mails WHERE lower(data -> 'withdrawal' ->> 'email') = lower($1) RETURNING id),
        recorded AS (INSERT INTO erased_rows TABLE deleted UNION TABLE receipts ON CONFLICT DO NOTHING)
    SELECT count(done_at) AS done, count(*) - count(done_at) AS open FROM withdrawals WHERE lower(email) = lower($1)";
/// Lets the schema's owner delete invoices. Run [`PROTECT_INVOICES`] in the same transaction.
pub const UNPROTECT_INVOICES: &str =
    "SET LOCAL lock_timeout = '10s'; ALTER TABLE invoices DISABLE TRIGGER invoices_unchangeable";
/// Deletes the invoices and credit notes from before the day `$1`.
pub const INVOICES_BEFORE: &str = "DELETE FROM invoices WHERE issued_on < $1";
/// Makes invoices unchangeable again.
pub const PROTECT_INVOICES: &str = "ALTER TABLE invoices ENABLE TRIGGER invoices_unchangeable";

database::statements! {
    FORGET_OF_USERS = ORDERS_OF_USERS;
    /// `$1` has the addresses, in lower case, which are theirs until `$4`. The users' ids find what was stored under others, and `$3` is the address
    /// of their orders.
    ERASE_ADDRESS = "WITH drafts AS (
            DELETE FROM draft_orders
            WHERE lower(email) = ANY ($2::uuid[]::text[] || $1::text[]) AND created_at <= coalesce($4::timestamptz, 'infinity')
               OR order_id = ANY (ARRAY(SELECT id FROM orders WHERE user_id = ANY ($2))) RETURNING id),
        reminded AS (
            DELETE FROM reminders WHERE mailbox = ANY (ARRAY(SELECT mailbox_of(unnest($1)))) AND lower(email) = ANY ($1) AND created_at <= coalesce($4::timestamptz, 'infinity')
                OR user_id = ANY ($2) RETURNING id),
        forms AS (DELETE FROM form_submissions WHERE lower(email) = ANY ($1) AND received_at <= coalesce($4::timestamptz, 'infinity') RETURNING id),
        receipts AS (DELETE FROM mails WHERE lower(coalesce(data -> 'withdrawal', data -> 'form') ->> 'email') = ANY ($1) AND recorded_at <= coalesce($4::timestamptz, 'infinity') RETURNING id),
        statements AS (
            DELETE FROM withdrawals
            WHERE lower(email) = ANY ($1) AND received_at <= coalesce($4::timestamptz, 'infinity') OR sender_id = ANY ($2)
               OR customer_id = ANY ($2) AND (return_id IS NOT NULL OR lower(email) = lower($3))
            RETURNING id, done_at),
        recorded AS (
            INSERT INTO erased_rows TABLE drafts UNION TABLE reminded UNION TABLE forms UNION TABLE receipts UNION SELECT id FROM statements ON CONFLICT DO NOTHING)
        SELECT done_at IS NULL AS is_open FROM statements";
}

/// Erases the finished orders of these users. Returns an unfinished one, if they have any.
pub(crate) async fn erase_orders_of(tx: &Transaction, users: &[UserId]) -> Result<Option<OrderId>, database::Error> {
    Ok(tx.query_one(FORGET_OF_USERS, &[&users]).await?.get("waits"))
}

/// Deletes the drafts, reminders, messages and withdrawals of these addresses and users, whose orders have the address
/// `contact`. What was stored under the addresses after `until` stays. Returns whether a withdrawal was open.
pub(crate) async fn erase_addresses(
    tx: &Transaction,
    addresses: &[String],
    users: &[UserId],
    contact: Option<&str>,
    until: Option<DateTime<Utc>>,
) -> Result<bool, database::Error> {
    let addresses = Vec::from_iter(addresses.iter().map(|address| address.to_lowercase()));
    Ok(tx.query(ERASE_ADDRESS, &[&addresses, &users, &contact, &until]).await?.iter().any(|row| row.get("is_open")))
}
