//! Mapping of internal events to public messages and their deliveries.

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use domain::OrderStatus;
use events::{
    DecodeError, Envelope, Event, OrderCancelled, OrderConfirmed, OrderDelivered, OrderEdited, OrderFailed,
    OrderShipped, OrderUpdated, PaymentRefunded, ProductCreated, ProductUpdated, RefundRequested, StockChanged,
    StockReleased, StockReserved, StockRestocked,
};
use uuid::Uuid;

use super::model::EventType;
use super::payloads::{self, Deleted, Refund, Test};

/// An enabled webhook.
pub struct Subscriber {
    pub id: Uuid,
    pub events: Vec<EventType>,
    /// It gets no earlier events.
    pub since: DateTime<Utc>,
}

/// A public event.
pub struct Message {
    pub id: Uuid,
    pub kind: EventType,
    pub object_id: Uuid,
    pub occurred_at: DateTime<Utc>,
    pub refund: Option<Refund>,
    /// `None` if the type has a source to load the data from.
    pub body: Option<String>,
}

/// A message for one webhook.
pub struct NewDelivery {
    pub id: Uuid,
    pub webhook_id: Uuid,
    pub message_id: Uuid,
}

impl Message {
    /// Creates a `webhook.test` message.
    pub fn test(webhook: Uuid, now: DateTime<Utc>) -> Message {
        let kind = EventType::Test;
        let body = Some(payloads::body(kind, now, &Test { id: webhook }));
        Message { id: Uuid::new_v4(), kind, object_id: webhook, occurred_at: now, refund: None, body }
    }

    /// The id depends on the aggregate's version, so an event that is repeated under a new id is sent only once.
    fn of_order(kind: EventType, envelope: &Envelope) -> Message {
        let name = format!("{} {}", kind.as_str(), envelope.aggregate_version);
        let object_id = envelope.aggregate_id;
        let id = Uuid::new_v5(&object_id, name.as_bytes());
        Message { id, kind, object_id, occurred_at: envelope.timestamp, refund: None, body: None }
    }

    /// The id depends on the event's id, because a stock change does not raise the product's version.
    fn of_product(kind: EventType, envelope: &Envelope, object_id: Uuid) -> Message {
        let name = format!("{} {}", kind.as_str(), envelope.event_id);
        let id = Uuid::new_v5(&object_id, name.as_bytes());
        Message { id, kind, object_id, occurred_at: envelope.timestamp, refund: None, body: None }
    }
}

/// Returns the public types that an internal event can cause.
fn candidates(envelope: &Envelope) -> &'static [EventType] {
    match envelope.event_type.as_str() {
        OrderConfirmed::TYPE => &[EventType::OrderConfirmed],
        OrderUpdated::TYPE | RefundRequested::TYPE => &[EventType::OrderUpdated],
        OrderEdited::TYPE => &[EventType::OrderEdited, EventType::OrderUpdated, EventType::InventoryChanged],
        OrderShipped::TYPE => &[EventType::OrderShipped, EventType::OrderUpdated],
        OrderDelivered::TYPE => &[EventType::OrderDelivered, EventType::OrderUpdated],
        OrderCancelled::TYPE => &[EventType::OrderCancelled, EventType::OrderUpdated],
        OrderFailed::TYPE => &[EventType::OrderFailed],
        PaymentRefunded::TYPE => &[EventType::OrderRefunded],
        ProductCreated::TYPE => &[EventType::ProductCreated],
        ProductUpdated::TYPE => &[EventType::ProductUpdated, EventType::ProductDeleted, EventType::InventoryChanged],
        StockReserved::TYPE | StockReleased::TYPE | StockRestocked::TYPE => &[EventType::InventoryChanged],
        _ => &[],
    }
}

/// Whether an internal event can cause a message.
pub fn is_announced(envelope: &Envelope) -> bool {
    !candidates(envelope).is_empty()
}

/// Returns the messages of one type that an event causes. `kind` is one of its [`candidates`].
fn messages_of(kind: EventType, envelope: &Envelope) -> Result<Vec<Message>, DecodeError> {
    let about = |product: Uuid| Message::of_product(kind, envelope, product);
    let lines = match envelope.event_type.as_str() {
        StockReserved::TYPE => envelope.decode::<StockReserved>()?.lines,
        StockReleased::TYPE => envelope.decode::<StockReleased>()?.lines,
        StockRestocked::TYPE => envelope.decode::<StockRestocked>()?.lines,
        ProductCreated::TYPE => return Ok(vec![about(envelope.aggregate_id)]),
        ProductUpdated::TYPE => {
            let event: ProductUpdated = envelope.decode()?;
            let id = event.product_id.uuid();
            return Ok(match (kind, event.deleted, event.stock_change) {
                (EventType::ProductDeleted, true, _) => {
                    let data = Deleted { id, sku: Some(&event.sku), deleted: true };
                    vec![Message { body: Some(payloads::body(kind, envelope.timestamp, &data)), ..about(id) }]
                }
                (EventType::ProductUpdated, false, None | Some(StockChanged::Also))
                | (EventType::InventoryChanged, false, Some(_)) => vec![about(id)],
                _ => Vec::new(),
            });
        }
        PaymentRefunded::TYPE => {
            let PaymentRefunded { payment_id, amount, complete, .. } = envelope.decode::<PaymentRefunded>()?;
            let message = Message::of_order(kind, envelope);
            // Each payment of an order has its own versions.
            let id = payment_id.map_or(message.id, |payment| Uuid::new_v5(&message.id, payment.uuid().as_bytes()));
            let refunded = |amount| Message { id, refund: Some(Refund { amount, complete }), ..message };
            return Ok(amount.map(refunded).into_iter().collect());
        }
        // The products service publishes no event for the stock that an edit takes.
        OrderEdited::TYPE if kind == EventType::InventoryChanged => {
            return Ok(envelope
                .decode::<OrderEdited>()?
                .lines
                .iter()
                .map(|line| about(line.product_id.uuid()))
                .collect());
        }
        // Without lines, shipping or a refund, the event only repeats the total for the payments service.
        OrderEdited::TYPE => {
            let OrderEdited { lines, added, refund_id, .. } = envelope.decode::<OrderEdited>()?;
            return Ok(Vec::from_iter(
                (!lines.is_empty() || !added.is_zero() || refund_id.is_some())
                    .then(|| Message::of_order(kind, envelope)),
            ));
        }
        // A warehouse must stop now, but `OrderCancelled` waits for the refund, which can take days.
        RefundRequested::TYPE => {
            let is_cancelling = envelope.decode::<RefundRequested>()?.statuses.contains(&OrderStatus::Cancelling);
            // The saga repeats its request with new versions, and an order is cancelled only once.
            let id = Uuid::new_v5(&envelope.aggregate_id, b"cancelling");
            return Ok(Vec::from_iter(is_cancelling.then(|| Message { id, ..Message::of_order(kind, envelope) })));
        }
        _ => return Ok(vec![Message::of_order(kind, envelope)]),
    };
    Ok(lines.iter().map(|line| about(line.product_id.uuid())).collect())
}

/// Returns the messages of a batch that have a subscriber, and their deliveries. A webhook gets no event from before
/// its creation, and one `inventory.changed` per product and batch.
pub fn fan_out(
    batch: &[Envelope],
    subscribers: &[Subscriber],
) -> Result<(Vec<Message>, Vec<NewDelivery>), DecodeError> {
    let recipients = |kind: EventType, at: DateTime<Utc>| {
        subscribers.iter().filter(move |webhook| webhook.since <= at && webhook.events.contains(&kind))
    };
    let mut in_time_order: Vec<&Envelope> = batch.iter().collect();
    in_time_order.sort_by_key(|envelope| envelope.timestamp);
    let mut distinct: BTreeMap<Uuid, Message> = BTreeMap::new();
    for envelope in in_time_order {
        for &kind in candidates(envelope) {
            if recipients(kind, envelope.timestamp).next().is_none() {
                continue;
            }
            for message in messages_of(kind, envelope)? {
                let key = if kind == EventType::InventoryChanged { message.object_id } else { message.id };
                distinct.insert(key, message);
            }
        }
    }
    let mut messages: Vec<Message> = distinct.into_values().collect();
    messages.sort_by_key(|message| message.occurred_at);
    let mut deliveries = Vec::new();
    for message in &messages {
        for webhook in recipients(message.kind, message.occurred_at) {
            deliveries.push(NewDelivery { id: Uuid::now_v7(), webhook_id: webhook.id, message_id: message.id });
        }
    }
    Ok((messages, deliveries))
}

#[cfg(test)]
mod tests {
    use domain::{CorrelationId, OrderId, ProductId, StockLine, UserId};
    use events::Draft;
    use serde_json::{Value, json};

    use super::*;

    fn envelope(event: &impl Event) -> Envelope {
        Draft::new(event, 1, CorrelationId::new(), "test").envelope
    }

    fn sent(batch: &[Envelope], since: DateTime<Utc>) -> Vec<&'static str> {
        let subscriber = Subscriber { id: Uuid::nil(), events: EventType::OFFERED.to_vec(), since };
        let (messages, deliveries) = fan_out(batch, &[subscriber]).unwrap();
        assert_eq!(messages.len(), deliveries.len());
        let mut names: Vec<&str> = messages.iter().map(|message| message.kind.as_str()).collect();
        names.sort_unstable();
        names
    }

    #[test]
    fn a_product_edit_is_announced_by_what_it_changed() {
        let edit = |deleted: bool, stock_change: Value| {
            let event = json!({"product_id": ProductId::new(), "sku": "TEA", "name": "Tea", "deleted": deleted,
                "price": {"amount": "1.00", "currency": "EUR"}, "stock_change": stock_change});
            sent(&[envelope(&serde_json::from_value::<ProductUpdated>(event).unwrap())], DateTime::UNIX_EPOCH)
        };
        assert_eq!(edit(false, Value::Null), ["product.updated"]);
        assert_eq!(edit(false, json!("only")), ["inventory.changed"]);
        assert_eq!(edit(false, json!("also")), ["inventory.changed", "product.updated"]);
        assert_eq!(edit(true, json!("also")), ["product.deleted"]);
    }

    #[test]
    fn stock_changes_of_a_batch_are_merged_and_earlier_events_are_skipped() {
        let lines = vec![StockLine { product_id: ProductId::new(), quantity: 1 }];
        let restocked = || envelope(&StockRestocked { order_id: OrderId::new(), lines: lines.clone() });
        let batch = [restocked(), restocked()];
        assert_eq!(sent(&batch, DateTime::UNIX_EPOCH), ["inventory.changed"]);
        assert!(sent(&batch, DateTime::<Utc>::MAX_UTC).is_empty());
    }

    #[test]
    fn order_updated_follows_changes_and_the_start_of_a_cancellation() {
        let (order_id, user_id) = (OrderId::new(), UserId::new());
        let sent = |batch: &[Envelope]| sent(batch, DateTime::UNIX_EPOCH);
        assert_eq!(sent(&[envelope(&OrderUpdated { order_id })]), ["order.updated"]);
        let shipped = OrderShipped { order_id, user_id, statuses: Vec::new(), tracking: None };
        assert_eq!(sent(&[envelope(&shipped)]), ["order.shipped", "order.updated"]);

        let request = |status, version| {
            let request = RefundRequested { order_id, user_id, statuses: vec![status], reason: String::new() };
            Draft::new(&request, version, CorrelationId::new(), "test").envelope
        };
        let repeated = [request(OrderStatus::Cancelling, 5), request(OrderStatus::Cancelling, 6)];
        assert_eq!(sent(&repeated), ["order.updated"]);
        assert!(sent(&[request(OrderStatus::Failed, 4)]).is_empty());
    }

    #[test]
    fn an_edit_is_announced_once_and_its_refund_once_per_payment() {
        let (order_id, total) = (OrderId::new(), domain::Money::parse("5.00", domain::Currency::EUR).unwrap());
        let edit_id = domain::OrderEditId::new();
        let edited = OrderEdited { order_id, edit_id, lines: Vec::new(), added: total, total, refund_id: None };
        assert_eq!(
            sent(&[envelope(&edited)], DateTime::UNIX_EPOCH),
            ["order.edited", "order.updated"],
            "only shipping"
        );
        let repeated = OrderEdited { added: domain::Money::zero(total.currency()), ..edited.clone() };
        assert!(sent(&[envelope(&repeated)], DateTime::UNIX_EPOCH).is_empty());
        let line = json!({"product_id": ProductId::new(), "name": "Tea", "quantity": 1, "unit_price": total});
        let edited = OrderEdited { lines: vec![serde_json::from_value(line).unwrap()], ..edited };
        let part = || PaymentRefunded {
            order_id,
            payment_id: Some(domain::PaymentId::new()),
            amount: Some(total),
            complete: false,
        };
        let batch = [envelope(&edited), envelope(&OrderUpdated { order_id }), envelope(&part()), envelope(&part())];
        assert_eq!(
            sent(&batch, DateTime::UNIX_EPOCH),
            ["inventory.changed", "order.edited", "order.refunded", "order.refunded", "order.updated"]
        );
    }

    #[test]
    fn a_refund_of_nothing_is_not_announced() {
        let event = PaymentRefunded { order_id: OrderId::new(), payment_id: None, amount: None, complete: true };
        assert!(sent(&[envelope(&event)], DateTime::UNIX_EPOCH).is_empty());
    }
}
