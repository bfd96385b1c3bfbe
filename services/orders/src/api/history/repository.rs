//! SQL for an order's history.

use database::{Connection, Error, Row, Transaction};
use domain::{OrderId, UserId};
use orders_client::history::HistoryEntry;
use rust_decimal::Decimal;
use uuid::Uuid;

use crate::record::repository::money;

database::statements! {
    /// The facts come from the order's tables, which outlive the audit log. An audit entry of the same kind and time
    /// names their actor. The amount of `PaymentProcessed` includes earlier short transfers, which have their own entries.
    /// An email that another one may enclose is listed only once it is tried alone.
    HISTORY = "WITH o AS (SELECT * FROM orders WHERE id = $1),
        acts AS (SELECT acted_at, action, actor, reason FROM operator_acts WHERE correlation_id = (SELECT saga_correlation_id FROM o)),
        steps AS (SELECT event, detail, at FROM timeline WHERE order_id = $1),
        received AS (SELECT event, at, substring(detail FROM '^([0-9.]+) [A-Z]{3}$')::numeric AS amount FROM steps
                     WHERE event IN ('PaymentProcessed', 'BalanceChanged')),
        at_checkout AS (
            SELECT coalesce((SELECT min(amount) FROM received WHERE event = 'PaymentProcessed'),
                            (SELECT total FROM sales WHERE order_id = $1), total)
                - (SELECT coalesce(sum(amount), 0) FROM received
                   WHERE at < (SELECT min(at) FROM received WHERE event = 'PaymentProcessed')) AS paid FROM o),
        parcel AS (SELECT id, tracking, created_at, cancelled_at FROM fulfillments WHERE order_id = $1),
        emails AS (
            SELECT id, template, data, recorded_at,
                   CASE WHEN sent_at IS NOT NULL THEN 'sent' WHEN failed_at IS NOT NULL THEN 'failed' ELSE 'pending' END AS state
            FROM mails WHERE (data ->> 'order_id') COLLATE \"C\" = $1::text AND user_id = (SELECT user_id FROM o)
                AND (attempts > 0 OR failed_at IS NOT NULL OR NOT data ? 'follows')
            UNION ALL SELECT id, template, data, recorded_at, 'sent' FROM past_mails WHERE order_id = $1),
        facts (at, kind, actor, text, amount, email_id) AS (
            SELECT created_at, 'order.create', entered_by, NULL::text, NULL::numeric, NULL::uuid FROM o
            UNION ALL SELECT coalesce((SELECT sold_at FROM sales WHERE order_id = $1 AND copied_at IS NULL), at), 'order.pay',
                CASE WHEN payment_method = 'paid' THEN entered_by END, NULL, paid, NULL
                FROM steps, o, at_checkout WHERE event = 'OrderConfirmed' AND (paid > 0 OR total = 0)
            UNION ALL SELECT at, 'order.pay', NULL, NULL, amount, NULL FROM received WHERE event = 'BalanceChanged' AND amount > 0
            UNION ALL SELECT (edit ->> 'created_at')::timestamptz, 'order.edit', NULL, NULL, NULL, NULL
                FROM order_edits WHERE order_id = $1
            UNION ALL SELECT at, 'order.fail', NULL, detail, NULL, NULL FROM steps WHERE event = 'OrderFailed'
            UNION ALL SELECT at, 'order.correct_address', NULL, NULL, NULL, NULL FROM steps WHERE event = 'AddressCorrected'
            UNION ALL SELECT coalesce((SELECT min(created_at) FROM compensation_log WHERE order_id = $1), updated_at), 'order.cancel',
                NULL, cancel_reason, NULL, NULL FROM o WHERE status IN ('CANCELLING', 'CANCELLED')
            UNION ALL SELECT created_at, 'order.ship', NULL, (tracking ->> 'carrier') || ' ' || (tracking ->> 'number'), NULL, NULL FROM parcel
            UNION ALL SELECT shipped_at, 'order.ship', NULL, NULL, NULL, NULL FROM o
                WHERE shipped_at IS NOT NULL AND NOT EXISTS (SELECT FROM parcel)
            UNION ALL SELECT cancelled_at, 'fulfillment.cancel', NULL, NULL, NULL, NULL FROM parcel WHERE cancelled_at IS NOT NULL
            UNION ALL SELECT delivered_at, 'order.deliver', NULL, NULL, NULL, NULL FROM o WHERE delivered_at IS NOT NULL
            UNION ALL SELECT created_at, 'refund.' || status, asked_by::text, nullif(reason, 'order_cancelled'), amount - offset_amount, NULL
                FROM order_refunds WHERE order_id = $1 AND amount > offset_amount
            UNION ALL SELECT created_at, 'order.add_note', author, text, NULL, NULL FROM order_notes WHERE order_id = $1
            UNION ALL SELECT created_at, 'return.create', NULL, number, NULL, NULL FROM returns WHERE order_id = $1
            UNION ALL SELECT acted_at, action, actor, reason, NULL, NULL FROM acts
                WHERE action IN ('fulfillment.update', 'order.cancel_items', 'return.approve', 'return.decline', 'return.receive', 'return.close',
                                 'order.waive_balance', 'order.mark_as_test', 'label.buy', 'label.void')
                   OR action = 'draft_order.save' AND reason IS NOT NULL
            UNION ALL SELECT recorded_at, 'email.' || state,
                (SELECT min(actor) FROM acts WHERE action = 'order.resend_email' AND acted_at = recorded_at), template, NULL,
                CASE WHEN state = 'pending' OR shipping_address IS NULL AND (template <> 'order_downloads' OR EXISTS (SELECT FROM erased_rows WHERE id = $1))
                          OR template IN ('order_bank_transfer', 'order_payment_link', 'order_payment_processing') AND status <> 'INVENTORY_RESERVED'
                          OR template IN ('order_confirmed', 'order_edited', 'order_downloads') AND status IN ('CANCELLING', 'CANCELLED')
                          OR data ->> 'fulfillment_id' IN (SELECT id::text FROM parcel WHERE cancelled_at IS NOT NULL)
                     THEN NULL ELSE emails.id END
                FROM emails, o)
        SELECT at, kind, text, amount, email_id, (SELECT currency FROM o) AS currency,
               coalesce((SELECT actor FROM acts WHERE action = kind AND at - acted_at BETWEEN '-2 s' AND '10 s'
                         ORDER BY abs(extract(epoch FROM at - acted_at)) LIMIT 1), actor) AS actor
        FROM facts WHERE EXISTS (SELECT FROM o)
        ORDER BY at + CASE WHEN kind LIKE 'email.%' THEN interval '1 ms' ELSE '0' END DESC LIMIT 500";
    COPY_EMAIL = "INSERT INTO mails (id, user_id, template, language, data)
        SELECT $2::uuid, $3::uuid, template, language, data - 'announces' - 'follows' FROM mails WHERE id = $1
        UNION SELECT $2, $3, template, language, data - 'announces' - 'follows' FROM past_mails WHERE id = $1";
}

/// Loads an order's history, newest first. Empty if there is no such order.
pub async fn entries(db: &Connection, id: OrderId) -> Result<Vec<HistoryEntry>, Error> {
    let entry = |row: &Row| {
        Ok(HistoryEntry {
            at: row.get("at"),
            kind: row.get("kind"),
            actor: row.get("actor"),
            text: row.get("text"),
            amount: row.get::<_, Option<Decimal>>("amount").map(|_| money(row, "amount")).transpose()?,
            email_id: row.get("email_id"),
        })
    };
    db.query(HISTORY, &[&id]).await?.iter().map(entry).collect()
}

/// Queues a copy of an email.
pub async fn copy_email(tx: &Transaction, email: Uuid, to: UserId) -> Result<(), Error> {
    tx.execute(COPY_EMAIL, &[&email, &Uuid::now_v7(), &to]).await.map(drop)
}
