//! SQL for orders' timelines, as staff and shoppers see them.

use std::collections::HashMap;

use database::{Connection, Error, Row, Transaction};
use domain::{OrderId, UserId};
use orders_client::{Timeline, TimelineEntry};

database::statements! {
    /// Sorted by arrival rather than by timestamp, because the services' clocks differ.
    TIMELINE = "SELECT event, service, detail, at FROM timeline WHERE order_id = $1 ORDER BY heard";
    MARK_CANCELLED_BY_STAFF = "UPDATE orders SET cancelled_by_staff = true WHERE id = $1";
    /// A shopper does not get the reason of a cancellation by staff. For one that an earlier release made, only the
    /// audit entry shows that.
    TIMELINES = "SELECT t.order_id, o.user_id, t.event, t.service, t.at, t.detail,
               t.event = 'OrderCancelled' AND (o.cancelled_by_staff OR EXISTS (
                   SELECT FROM operator_acts a WHERE a.subject_id = o.id AND a.action = 'order.cancel' OFFSET 0))
               AS has_staff_detail
        FROM orders o CROSS JOIN LATERAL (SELECT * FROM timeline WHERE order_id = o.id OFFSET 0) t
        WHERE o.id = ANY ($1) ORDER BY t.order_id, t.heard";
}

/// Loads an order's timeline, oldest first.
pub async fn timeline(db: &Connection, id: OrderId) -> Result<Vec<TimelineEntry>, Error> {
    Ok(db.query(TIMELINE, &[&id]).await?.iter().map(entry).collect())
}

/// Records that staff cancelled a locked order, so that its shopper cannot read the reason.
pub async fn mark_cancelled_by_staff(tx: &Transaction, id: OrderId) -> Result<(), Error> {
    tx.execute(MARK_CANCELLED_BY_STAFF, &[&id]).await?;
    Ok(())
}

/// The key of a timeline: its order, and the shopper who reads it, or `None` for staff.
pub type TimelineKey = (OrderId, Option<UserId>);

/// Loads several timelines, each oldest first. A shopper gets only those of their own orders.
pub async fn timelines(db: &Connection, keys: &[TimelineKey]) -> Result<HashMap<TimelineKey, Timeline>, Error> {
    let ids: Vec<OrderId> = keys.iter().map(|(id, _)| *id).collect();
    let mut timelines: HashMap<TimelineKey, Timeline> = HashMap::new();
    for row in &db.query_by_keys(TIMELINES, &ids).await? {
        let order_id = row.try_get("order_id")?;
        for key in [(order_id, None), (order_id, Some(row.try_get("user_id")?))].iter().filter(|key| keys.contains(key))
        {
            let mut entry = entry(row);
            entry.detail.take_if(|_| key.1.is_some() && row.get("has_staff_detail"));
            timelines.entry(*key).or_insert_with(|| Timeline { order_id, entries: Vec::new() }).entries.push(entry);
        }
    }
    Ok(timelines)
}

fn entry(row: &Row) -> TimelineEntry {
    TimelineEntry { event: row.get("event"), at: row.get("at"), service: row.get("service"), detail: row.get("detail") }
}
