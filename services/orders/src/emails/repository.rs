//! SQL that reads an order's emails together with the work that can add to them.

use std::collections::HashMap;

use database::{Connection, Row};
use domain::OrderId;
use service::Error;

use super::dispatch::Correspondence;

database::statements! {
    /// One statement, because work moves from refunds to `invoices_due` and on to `mails`. A refund that staff must send
    /// is awaited only during the first checks of the payment.
    CORRESPONDENCE = "SELECT o.id, jsonb_build_object(
            'status', (SELECT status FROM orders WHERE id = o.id),
            'emails', ARRAY(
                SELECT jsonb_build_object('id', id, 'template', template, 'data', data,
                    'is_pending', sent_at IS NULL AND failed_at IS NULL AND attempts < 3,
                    'may_wait', recorded_at > now() - interval '30 seconds')
                FROM mails WHERE (data ->> 'order_id') COLLATE \"C\" = o.id::text ORDER BY recorded_at, data #>> '{invoice,id}'),
            'muted', ARRAY(SELECT occasion FROM muted_occasions WHERE order_id = o.id),
            'is_invoiced', (SELECT count(*) > 0 FROM invoices WHERE order_id = o.id),
            'is_invoicing', (SELECT next_attempt_at <= clock_timestamp() FROM invoices_due WHERE order_id = o.id) IS TRUE,
            'is_checking', o.is_checking,
            'pending_refunds', ARRAY(SELECT id FROM order_refunds
                WHERE order_id = o.id AND status = 'pending' AND (o.is_checking OR NOT record_later)),
            'store_credits', ARRAY(SELECT id FROM order_refunds
                WHERE order_id = o.id AND status <> 'failed' AND destination = 'store_credit' AND amount > offset_amount)
        ) AS correspondence
        FROM (SELECT id, (SELECT attempts < 3 FROM sale_checks WHERE order_id = wanted.id) IS TRUE AS is_checking
              FROM unnest($1::uuid[]) AS wanted (id)) AS o";
}

/// Reads the correspondence of each of these orders.
pub(super) async fn correspondence(
    db: &Connection,
    ids: &[OrderId],
) -> Result<HashMap<OrderId, Correspondence>, Error> {
    let read = |row: &Row| Ok((row.get("id"), json::from_value(row.get("correspondence")).map_err(Error::internal)?));
    db.query(CORRESPONDENCE, &[&ids]).await?.iter().map(read).collect()
}
