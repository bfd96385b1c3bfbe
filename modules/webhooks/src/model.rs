//! Decisions about webhooks: event types, valid input and the retry schedule.

use std::time::Duration;

use service::{Error, Permission};
use uuid::Uuid;

/// Seconds before each retry; three days in all. The first ones are close together, so that a receiver that fails at
/// random has everything within about a minute.
const RETRY_DELAYS_S: [u32; 24] = [
    2, 2, 3, 4, 5, 7, 10, 15, 20, 30, 60, 120, 300, 900, 1_800, 3_600, 7_200, 14_400, 21_600, 28_800, 43_200, 43_200,
    43_200, 50_400,
];
const MAX_RETRY_AFTER: Duration = Duration::from_secs(24 * 60 * 60);

/// The service that a message's data is loaded from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, domain::Named)]
pub enum Source {
    Orders,
    Products,
}

/// A list of changes in the orders service, which webhooks poll because no internal event announces them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Feed {
    Customers,
    Drafts,
}

/// A public event type.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EventType {
    OrderConfirmed,
    OrderUpdated,
    OrderEdited,
    OrderShipped,
    OrderDelivered,
    OrderCancelled,
    OrderFailed,
    OrderRefunded,
    DraftOrderCreated,
    DraftOrderUpdated,
    DraftOrderCompleted,
    DraftOrderDeleted,
    ProductCreated,
    ProductUpdated,
    ProductDeleted,
    InventoryChanged,
    CustomerCreated,
    CustomerUpdated,
    CustomerConsentUpdated,
    CustomerDeleted,
    Test,
}

impl EventType {
    /// The types that a webhook can subscribe to.
    pub const OFFERED: [EventType; 20] = [
        Self::OrderConfirmed,
        Self::OrderUpdated,
        Self::OrderEdited,
        Self::OrderShipped,
        Self::OrderDelivered,
        Self::OrderCancelled,
        Self::OrderFailed,
        Self::OrderRefunded,
        Self::DraftOrderCreated,
        Self::DraftOrderUpdated,
        Self::DraftOrderCompleted,
        Self::DraftOrderDeleted,
        Self::ProductCreated,
        Self::ProductUpdated,
        Self::ProductDeleted,
        Self::InventoryChanged,
        Self::CustomerCreated,
        Self::CustomerUpdated,
        Self::CustomerConsentUpdated,
        Self::CustomerDeleted,
    ];

    pub fn named(name: &str) -> Option<EventType> {
        Self::OFFERED.into_iter().chain([Self::Test]).find(|kind| kind.as_str() == name)
    }

    pub fn as_str(self) -> &'static str {
        match self {
            Self::OrderConfirmed => "order.confirmed",
            Self::OrderUpdated => "order.updated",
            Self::OrderEdited => "order.edited",
            Self::OrderShipped => "order.shipped",
            Self::OrderDelivered => "order.delivered",
            Self::OrderCancelled => "order.cancelled",
            Self::OrderFailed => "order.failed",
            Self::OrderRefunded => "order.refunded",
            Self::DraftOrderCreated => "draft_order.created",
            Self::DraftOrderUpdated => "draft_order.updated",
            Self::DraftOrderCompleted => "draft_order.completed",
            Self::DraftOrderDeleted => "draft_order.deleted",
            Self::ProductCreated => "product.created",
            Self::ProductUpdated => "product.updated",
            Self::ProductDeleted => "product.deleted",
            Self::InventoryChanged => "inventory.changed",
            Self::CustomerCreated => "customer.created",
            Self::CustomerUpdated => "customer.updated",
            Self::CustomerConsentUpdated => "customer.consent_updated",
            Self::CustomerDeleted => "customer.deleted",
            Self::Test => "webhook.test",
        }
    }

    pub fn description(self) -> &'static str {
        match self {
            Self::OrderConfirmed => "An order is ready to ship. It is paid, unless it has a balance due.",
            Self::OrderUpdated => {
                "An order's addresses, units, balance due, tracking or metadata changed, or it is being cancelled."
            }
            Self::OrderEdited => "Staff edited an order, or exchanged its items.",
            Self::OrderShipped => "The last unit of an order was shipped.",
            Self::OrderDelivered => "An order was marked as delivered.",
            Self::OrderCancelled => "An order was cancelled.",
            Self::OrderFailed => "An order failed, or was not paid in time.",
            Self::OrderRefunded => "All or part of an order's payment was refunded.",
            Self::DraftOrderCreated => "Staff created a draft order.",
            Self::DraftOrderUpdated => "A draft order was changed.",
            Self::DraftOrderCompleted => "A draft order became an order.",
            Self::DraftOrderDeleted => "A draft order was deleted, or has expired.",
            Self::ProductCreated => "A product was added to the catalogue.",
            Self::ProductUpdated => "A product changed in more than its stock.",
            Self::ProductDeleted => "A product was removed from the catalogue.",
            Self::InventoryChanged => "The available stock of a product changed.",
            Self::CustomerCreated => "A customer was added.",
            Self::CustomerUpdated => "A customer's contact details, tags, account or consent changed.",
            Self::CustomerConsentUpdated => "A consent to the newsletter was given or withdrawn.",
            Self::CustomerDeleted => "A customer was erased, or merged into another.",
            Self::Test => "Staff requested a test.",
        }
    }

    /// Returns the permission that allows reading the payload.
    pub fn permission(self) -> Permission {
        match self {
            Self::OrderConfirmed
            | Self::OrderUpdated
            | Self::OrderEdited
            | Self::OrderShipped
            | Self::OrderDelivered
            | Self::OrderCancelled
            | Self::OrderFailed
            | Self::OrderRefunded => Permission::OrdersRead,
            Self::DraftOrderCreated | Self::DraftOrderUpdated | Self::DraftOrderCompleted | Self::DraftOrderDeleted => {
                Permission::OrdersWrite
            }
            Self::ProductCreated | Self::ProductUpdated | Self::ProductDeleted | Self::InventoryChanged => {
                Permission::CatalogueRead
            }
            Self::CustomerCreated | Self::CustomerUpdated | Self::CustomerConsentUpdated | Self::CustomerDeleted => {
                Permission::CustomersRead
            }
            Self::Test => Permission::SystemRead,
        }
    }

    /// Returns the feed that reports this type, if one does.
    pub fn feed(self) -> Option<Feed> {
        match self {
            Self::CustomerCreated | Self::CustomerUpdated | Self::CustomerConsentUpdated | Self::CustomerDeleted => {
                Some(Feed::Customers)
            }
            Self::DraftOrderCreated | Self::DraftOrderUpdated | Self::DraftOrderCompleted | Self::DraftOrderDeleted => {
                Some(Feed::Drafts)
            }
            _ => None,
        }
    }

    /// Returns `None` if a message is stored with its payload.
    pub fn source(self) -> Option<Source> {
        match self {
            Self::OrderConfirmed
            | Self::OrderUpdated
            | Self::OrderEdited
            | Self::OrderShipped
            | Self::OrderDelivered
            | Self::OrderCancelled
            | Self::OrderFailed
            | Self::OrderRefunded => Some(Source::Orders),
            Self::ProductCreated | Self::ProductUpdated | Self::InventoryChanged => Some(Source::Products),
            Self::ProductDeleted
            | Self::DraftOrderCreated
            | Self::DraftOrderUpdated
            | Self::DraftOrderCompleted
            | Self::DraftOrderDeleted
            | Self::CustomerCreated
            | Self::CustomerUpdated
            | Self::CustomerConsentUpdated
            | Self::CustomerDeleted
            | Self::Test => None,
        }
    }
}

pub fn check_description(text: &str) -> Result<(), Error> {
    if text.chars().count() > 500 {
        return Err(Error::invalid("description", "too_long", "description must have at most 500 characters"));
    }
    if text.contains('\0') {
        return Err(Error::invalid("description", "invalid", "description must not contain NUL characters"));
    }
    Ok(())
}

/// Checks a subscription, and returns each of its names once.
pub fn distinct_events(names: &[String]) -> Result<Vec<String>, Error> {
    if !(1..=50).contains(&names.len()) {
        return Err(Error::invalid("events", "out_of_range", "events must have 1 to 50 entries"));
    }
    let offered = EventType::OFFERED.map(EventType::as_str);
    let mut distinct = Vec::new();
    for (index, name) in names.iter().enumerate() {
        if !offered.contains(&name.as_str()) {
            let message = format!("the event type must be one of {}", offered.join(", "));
            return Err(Error::invalid(format!("events[{index}]"), "invalid", message));
        }
        if !distinct.contains(name) {
            distinct.push(name.clone());
        }
    }
    Ok(distinct)
}

/// Returns the `webhook-id` header of a message.
pub fn header_id(message: Uuid) -> String {
    format!("msg_{}", message.simple())
}

/// Returns the wait after a failed attempt, or `None` if it was the last. `jitter`, from 0 to 1, varies it by 20 % in
/// either direction.
pub fn retry_delay(earlier_failures: i32, retry_after: Option<Duration>, jitter: f64) -> Option<Duration> {
    let seconds = *RETRY_DELAYS_S.get(usize::try_from(earlier_failures).ok()?)?;
    let scheduled = Duration::from_secs_f64(f64::from(seconds) * (0.8 + 0.4 * jitter));
    Some(scheduled.max(retry_after.unwrap_or_default().min(MAX_RETRY_AFTER)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retries_begin_within_seconds_and_end_after_three_days() {
        let delays: Vec<Duration> = (0..).map_while(|failures| retry_delay(failures, None, 0.5)).collect();
        assert!(delays[0] < Duration::from_secs(3) && delays.is_sorted());
        assert_eq!(delays.iter().sum::<Duration>().as_secs() / 3600, 71);
    }

    #[test]
    fn retry_after_can_only_lengthen_the_wait_up_to_a_day() {
        let wait_s = |seconds| retry_delay(0, Some(Duration::from_secs(seconds)), 0.6).unwrap().as_secs();
        assert_eq!([0, 90, u64::MAX].map(wait_s), [2, 90, 86_400]);
    }
}
