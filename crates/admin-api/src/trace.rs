//! Saga trace: collects a saga's events from all services, with the status of each delivery.

use std::collections::{BTreeMap, HashMap};

use chrono::{DateTime, Utc};
use events::topology::{QUEUES, Queue};
use futures_util::future::join_all;
use service::{Caller, Error, PageQuery};
use uuid::Uuid;

use crate::history::MAX_DELIVERIES;
use crate::{AdminApi, Delivery, DeliveryOutcome, EventFilter, RecordedEvent, Trace, TracedEvent};

/// Maximum number of events read per service; a saga has a few dozen.
const MAX_EVENTS: usize = 1_000;

/// Returns a saga's events and deliveries, oldest first. Unavailable services are skipped and listed in the result.
///
/// Errors: any error other than a 5xx from a service, e.g. 403 if the caller lacks SYSTEM_READ.
pub async fn trace(
    services: &[(&'static str, &dyn AdminApi)],
    caller: &Caller,
    correlation_id: Uuid,
) -> Result<Trace, Error> {
    let mut unreachable = Vec::new();
    let asked = services.iter().map(async |(name, api)| (*name, events_of(*api, caller, correlation_id).await));
    let mut events = Vec::new();
    for (name, result) in join_all(asked).await {
        events.extend(skip_unavailable(name, result, &mut unreachable)?.unwrap_or_default());
    }
    events.sort_by_key(|event| (event.recorded_at, event.event_id));

    let asked =
        services.iter().map(async |(name, api)| (*name, deliveries_of(*api, caller, &wanted_by(name, &events)).await));
    let mut known: HashMap<(Uuid, String), Delivery> = HashMap::new();
    for (name, result) in join_all(asked).await {
        let deliveries = skip_unavailable(name, result, &mut unreachable)?.unwrap_or_default();
        known.extend(deliveries.into_iter().map(|delivery| ((delivery.event_id, delivery.queue.clone()), delivery)));
    }
    unreachable.sort_unstable();
    unreachable.dedup();
    let events = events.into_iter().map(|event| followed(event, &mut known, &unreachable)).collect();
    Ok(Trace { correlation_id, events, unreachable })
}

fn wants(queue: &Queue, event: &RecordedEvent) -> bool {
    queue.is_bound(&event.exchange, &event.routing_key)
}

/// Returns the events routed to `service`. For any other event it would scan all its dead letters in vain.
fn wanted_by(service: &str, events: &[RecordedEvent]) -> Vec<Uuid> {
    let own: Vec<&Queue> = QUEUES.iter().filter(|queue| queue.service == service).collect();
    let wanted = events.iter().filter(|event| own.iter().any(|queue| wants(queue, event)));
    wanted.map(|event| event.event_id).collect()
}

/// Attaches an event's delivery status for each queue that is bound to it.
fn followed(
    event: RecordedEvent,
    known: &mut HashMap<(Uuid, String), Delivery>,
    unreachable: &[&'static str],
) -> TracedEvent {
    let mut deliveries: BTreeMap<(Option<DateTime<Utc>>, String), Delivery> = BTreeMap::new();
    for queue in QUEUES.iter().filter(|queue| wants(queue, &event) && !unreachable.contains(&queue.service)) {
        let found = known.remove(&(event.event_id, queue.name()));
        let mut delivery = found
            .unwrap_or_else(|| Delivery::new(event.event_id, queue.service, queue.name(), DeliveryOutcome::Waiting));
        delivery.delay_ms = delivery.handled_at.map(|at| (at - event.recorded_at).num_milliseconds());
        deliveries.insert((delivery.handled_at, delivery.queue.clone()), delivery);
    }
    // Deliveries that are not handled yet go last.
    let (open, handled): (Vec<Delivery>, Vec<Delivery>) =
        deliveries.into_values().partition(|delivery| delivery.handled_at.is_none());
    let deliveries: Vec<Delivery> = handled.into_iter().chain(open).collect();
    let published_at = match deliveries.first() {
        Some(first) if event.published => first.handled_at,
        _ => None,
    };
    TracedEvent { published_at, deliveries, event }
}

async fn events_of(api: &dyn AdminApi, caller: &Caller, correlation_id: Uuid) -> Result<Vec<RecordedEvent>, Error> {
    let filter = EventFilter { correlation_id: Some(correlation_id), event_id: None };
    let (mut events, mut page) = (Vec::new(), PageQuery::first(100));
    loop {
        let found = api.events(caller, filter, page.clone()).await?;
        events.extend(found.items);
        match found.next_cursor {
            Some(cursor) if events.len() < MAX_EVENTS => page.cursor = Some(cursor),
            _ => return Ok(events),
        }
    }
}

async fn deliveries_of(api: &dyn AdminApi, caller: &Caller, ids: &[Uuid]) -> Result<Vec<Delivery>, Error> {
    let mut deliveries = Vec::new();
    for ids in ids.chunks(MAX_DELIVERIES) {
        deliveries.extend(api.deliveries(caller, ids).await?);
    }
    Ok(deliveries)
}

fn skip_unavailable<T>(
    service: &'static str,
    result: Result<T, Error>,
    unreachable: &mut Vec<&'static str>,
) -> Result<Option<T>, Error> {
    match result {
        Ok(found) => Ok(Some(found)),
        Err(error) if error.status.is_server_error() => {
            tracing::warn!(service, ?error, "service unavailable; omitted from the trace");
            unreachable.push(service);
            Ok(None)
        }
        Err(error) => Err(error),
    }
}

#[cfg(test)]
mod tests {
    use events::{Event, ProductUpdated, StockReleased};

    use super::*;

    #[test]
    fn a_service_is_queried_only_for_events_that_it_subscribes_to() {
        let events = [StockReleased::ROUTING_KEY, ProductUpdated::ROUTING_KEY].map(|routing_key| {
            let (id, nil) = (Uuid::now_v7(), Uuid::nil());
            let event = serde_json::json!({
                "event_id": id, "service": "products", "event_type": "", "aggregate_type": "", "aggregate_id": nil,
                "correlation_id": nil, "exchange": "products.events", "routing_key": routing_key,
                "recorded_at": DateTime::UNIX_EPOCH, "published": true, "attempts": 0, "payload": {},
            });
            serde_json::from_value::<RecordedEvent>(event).unwrap()
        });
        assert_eq!(wanted_by("orders", &events), [events[0].event_id]);
        assert!(wanted_by("payments", &events).is_empty());
    }
}
