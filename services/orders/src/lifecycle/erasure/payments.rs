//! Passes the erased orders in `erasures_due` on to the payments service, which has copies of addresses and reasons.
//! An erasure on request also deletes their reviews.

use database::{Command, Database, OldRows, Transaction};
use payments_client::erasure::{ErasePaymentTexts, ErasedOrder, MAX_ERASED_ORDERS, PaymentErasureApi};
use products_client::reviews::{EraseReviews, ReviewsApi};
use service::jobs::Next;
use service::{Caller, Error, Found};

use super::has_written_reason;

database::statements! {
    /// Requests come first. The reason of a pending refund may not have reached payments yet.
    DUE_ERASURES = "SELECT order_id, on_request FROM erasures_due due
        WHERE (SELECT count(*) FROM order_refunds WHERE order_id = due.order_id AND status = 'pending') = 0
        ORDER BY on_request DESC, order_id DESC LIMIT $1";
    /// Also erases the reasons that were written, or copied from payments, since the order was erased.
    COMPLETE_ERASURES = concat!("WITH reasons AS (UPDATE order_refunds SET reason = NULL WHERE order_id = ANY ($1) AND ", has_written_reason!(), ")
        DELETE FROM erasures_due WHERE (order_id, on_request) IN (SELECT * FROM unnest($1::uuid[], $2::boolean[]))");
    /// An order of any age can get a refund, so each scan starts at the first id.
    QUEUE_LATE_REASONS = concat!("WITH page AS MATERIALIZED (
            SELECT order_id FROM order_refunds
            WHERE order_id > $1 AND created_at < now() - make_interval(days => $2) AND ", has_written_reason!(), " ORDER BY order_id LIMIT 1000),
        queued AS (
            INSERT INTO erasures_due (on_request, order_id)
            SELECT false, id FROM orders WHERE id = ANY (ARRAY(TABLE page)) AND shipping_address IS NULL
            ON CONFLICT DO NOTHING RETURNING order_id)
        SELECT (TABLE page ORDER BY 1 DESC LIMIT 1) AS last, repeat('0', 32)::uuid AS waits, (SELECT count(*) FROM queued) AS done");
}

/// Creates the job for refunds that were made after their order was erased, and more than `kept_days` days ago.
pub fn late_reasons(kept_days: i32) -> OldRows {
    OldRows::new(QUEUE_LATE_REASONS, kept_days)
}

/// Passes one batch on. Concurrent calls may pass the same orders, which does no harm.
pub async fn forward(
    database: &Database,
    payments: &dyn PaymentErasureApi,
    reviews: &dyn ReviewsApi,
    caller: &Caller,
) -> Result<Next, Error> {
    let rows = database.read().await?.query(DUE_ERASURES, &[&i64::from(MAX_ERASED_ORDERS)]).await?;
    let orders: Vec<ErasedOrder> =
        rows.iter().map(|row| ErasedOrder { id: row.get("order_id"), on_request: row.get("on_request") }).collect();
    let input = ErasePaymentTexts { orders: orders.clone() };
    // A payments service of the previous release lacks the route.
    if orders.is_empty() || payments.erase_payment_texts(caller, input).await.found()?.is_none() {
        return Ok(Next::Interval);
    }
    let order_ids: Vec<_> = orders.iter().filter(|order| order.on_request).map(|order| order.id).collect();
    if !order_ids.is_empty() {
        reviews.erase_reviews(caller, EraseReviews { user_ids: Vec::new(), order_ids }).await.found()?;
    }
    database.write_statement(move |tx| Box::pin(complete(tx, orders))).await?;
    Ok(Next::Now)
}

async fn complete(tx: &Transaction, orders: Vec<ErasedOrder>) -> Result<(), database::Error> {
    let command =
        Command::new(COMPLETE_ERASURES).column(&orders, |order| order.id).column(&orders, |order| order.on_request);
    tx.run(&command).await?;
    Ok(())
}
