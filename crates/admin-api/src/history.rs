//! Event history: the events that a service recorded, and the delivery status of those it consumes.

use std::collections::{HashMap, HashSet};

use database::{Command, Row};
use events::topology::{EVENTS, QUEUES};
use service::{Error, Page, PageQuery};
use tokio::try_join;
use uuid::Uuid;

use crate::dead_letters::failed;
use crate::{Admin, Delivery, DeliveryOutcome, EventFilter, RecordedEvent};

macro_rules! recorded {
    ($column:literal) => {
        concat!(
            "SELECT event_id, events.recorded_at, event_type, aggregate_type, aggregate_id, correlation_id, exchange,
                routing_key, envelope::text AS envelope, traceparent, outbox.event_id IS NULL AS published,
                coalesce(attempts, 0) AS attempts, last_error
            FROM events LEFT JOIN outbox USING (event_id)
            WHERE ",
            $column,
            " = $1 AND ($2::uuid IS NULL OR event_id > $2)
            ORDER BY event_id LIMIT $3"
        )
    };
}

database::statements! {
    RECORDED_OF_SAGA = recorded!("correlation_id");
    RECORDED_ONE = recorded!("event_id");
    APPLIED = "SELECT event_id, action, created_at FROM idempotency_records
        WHERE event_id = ANY ($1) AND service_name = $2";
    FAILED = "SELECT event_id, queue, attempts, last_error FROM failed_attempts WHERE event_id = ANY ($1)";
    DISCARDED = "SELECT event_id, queue FROM operator_acts
        WHERE event_id = ANY ($1) AND queue IS NOT NULL AND action = 'dead_letter.discard' AND outcome = 'done'";
}

/// Maximum number of event ids in one request for deliveries.
pub const MAX_DELIVERIES: usize = 100;

impl Admin {
    pub(crate) async fn recorded(&self, filter: &EventFilter, page: &PageQuery) -> Result<Page<RecordedEvent>, Error> {
        let (statement, about) = match (filter.correlation_id, filter.event_id) {
            (Some(saga), None) => (RECORDED_OF_SAGA, saga),
            (None, Some(event)) => (RECORDED_ONE, event),
            _ => {
                return Err(Error::invalid(
                    "correlation_id",
                    "missing",
                    "specify exactly one of correlation_id and event_id",
                ));
            }
        };
        let db = self.database.read().await?;
        let rows = db.query(statement, &[&about, &page.after::<Uuid>()?, &page.rows()?]).await?;
        let events = rows.iter().map(|row| recorded(self.service, row)).collect::<Result<_, _>>()?;
        Page::new(page, events, |event: &RecordedEvent| event.event_id)
    }

    /// Returns the delivery status of these events in this service, omitting those that it has not attempted.
    pub(crate) async fn delivered(&self, ids: &[Uuid]) -> Result<Vec<Delivery>, Error> {
        if ids.len() > MAX_DELIVERIES {
            return Err(Error::invalid("event_ids", "too_many", format!("at most {MAX_DELIVERIES} ids are allowed")));
        }
        let db = self.database.read().await?;
        let applied = Command::read(APPLIED).with(ids).with(self.service);
        let (failed, discarded) = (Command::read(FAILED).with(ids), Command::read(DISCARDED).with(ids));
        let (applied, failed, discarded) = try_join!(db.run(&applied), db.run(&failed), db.run(&discarded))?;
        drop(db);
        let place = |row: &Row| -> (Uuid, String) { (row.get("event_id"), row.get("queue")) };
        let mut failures: HashMap<(Uuid, String), (i32, String)> =
            failed.iter().map(|row| (place(row), (row.get("attempts"), row.get("last_error")))).collect();
        let mut deliveries = Vec::new();
        for row in &applied {
            let (event_id, handler): (Uuid, String) = (row.get("event_id"), row.get("action"));
            let Some(queue) = own_queue(self.service, &handler) else { continue };
            let (failed, last_error) = failures.remove(&(event_id, queue.clone())).unzip();
            deliveries.push(Delivery {
                attempts: failed.unwrap_or(0) + 1,
                handler: Some(handler),
                handled_at: Some(row.get("created_at")),
                last_error,
                ..self.delivery(event_id, queue, DeliveryOutcome::Applied)
            });
        }
        let applied: HashSet<Uuid> = applied.iter().map(|row| row.get("event_id")).collect();
        let open: Vec<Uuid> = ids.iter().filter(|id| !applied.contains(id)).copied().collect();
        let mut dead = self.dead_deliveries(&open).await?;
        for delivery in &mut dead {
            failures.remove(&(delivery.event_id, delivery.queue.clone()));
        }
        deliveries.append(&mut dead);
        let discarded: HashSet<(Uuid, String)> = discarded.iter().map(place).collect();
        deliveries.extend(failures.into_iter().map(|((event, queue), (attempts, last_error))| {
            let given_up = discarded.contains(&(event, queue.clone()));
            let outcome = if given_up { DeliveryOutcome::Skipped } else { DeliveryOutcome::Retrying };
            Delivery { attempts, last_error: Some(last_error), ..self.delivery(event, queue, outcome) }
        }));
        Ok(deliveries)
    }

    /// Looks up dead letters only for unapplied events: a dead duplicate of an applied event is irrelevant.
    async fn dead_deliveries(&self, open: &[Uuid]) -> Result<Vec<Delivery>, Error> {
        let mut dead = Vec::new();
        if open.is_empty() {
            return Ok(dead);
        }
        for queue in self.own_queues(None)? {
            for letter in self.transport.dead_letters_named(queue, open).await.map_err(failed)? {
                let Some(event_id) = letter.event_id else { continue };
                dead.push(Delivery {
                    attempts: i32::try_from(letter.attempts).unwrap_or(i32::MAX),
                    handled_at: Some(letter.dead_at),
                    last_error: Some(letter.reason),
                    dead_letter_id: Some(letter.id),
                    ..self.delivery(event_id, letter.queue, DeliveryOutcome::Dead)
                });
            }
        }
        Ok(dead)
    }

    fn delivery(&self, event_id: Uuid, queue: String, outcome: DeliveryOutcome) -> Delivery {
        Delivery::new(event_id, self.service, queue, outcome)
    }
}

/// Returns the queue through which `service` receives this event type.
fn own_queue(service: &str, event_type: &str) -> Option<String> {
    let event = EVENTS.iter().find(|event| event.event_type == event_type)?;
    QUEUES.iter().find(|queue| queue.service == service && queue.exchange == event.exchange).map(|queue| queue.name())
}

fn recorded(service: &str, row: &Row) -> Result<RecordedEvent, Error> {
    let envelope: serde_json::Value = json::from_str(row.get("envelope")).map_err(Error::internal)?;
    let text = |name: &str| envelope.get(name).and_then(serde_json::Value::as_str);
    let trace: Option<traces::TraceParent> =
        row.get::<_, Option<&str>>("traceparent").and_then(|text| text.parse().ok());
    Ok(RecordedEvent {
        event_id: row.get("event_id"),
        service: service.to_owned(),
        causation_id: text("causation_id").and_then(|id| id.parse().ok()),
        payload: envelope.get("payload").cloned().unwrap_or_default(),
        event_type: row.get("event_type"),
        aggregate_type: row.get("aggregate_type"),
        aggregate_id: row.get("aggregate_id"),
        correlation_id: row.get("correlation_id"),
        exchange: row.get("exchange"),
        routing_key: row.get("routing_key"),
        recorded_at: row.get("recorded_at"),
        published: row.get("published"),
        attempts: row.get("attempts"),
        last_error: row.get("last_error"),
        trace_id: trace.map(|trace| trace.trace_id()),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_queue_of_an_applied_event_follows_from_its_type() {
        assert_eq!(own_queue("products", "OrderPlaced").as_deref(), Some("products.orders.events.queue"));
        assert_eq!(own_queue("users", "OrderPlaced"), None);
        assert_eq!(own_queue("products", "http:POST /products"), None);
    }
}
