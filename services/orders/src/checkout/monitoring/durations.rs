//! Saga duration metrics: the time from checkout to each state. The start time comes from the order id, a UUIDv7
//! generated at checkout.

use chrono::Utc;
use domain::{OrderId, OrderStatus};

use crate::checkout::saga::State;

/// Records the time taken to reach `state`, and the saga's total duration if `state` is an outcome.
pub(crate) fn record(order_id: OrderId, state: &State) {
    let Some(duration_s) = since(order_id) else { return };
    let status = state.name();
    metrics::histogram!("saga_state_reached_seconds", "status" => status).record(duration_s);
    if matches!(state.order_status(), OrderStatus::Confirmed | OrderStatus::Compensated | OrderStatus::Cancelled) {
        metrics::histogram!("saga_duration_seconds", "outcome" => status).record(duration_s);
    }
}

/// Returns the age of the id in seconds, or `None` if it has no timestamp.
fn since(order_id: OrderId) -> Option<f64> {
    (Utc::now() - order_id.placed_at()?).to_std().ok().map(|age| age.as_secs_f64())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_age_of_an_order_is_derived_from_its_id() {
        let age = since(OrderId::new()).unwrap();
        assert!((0.0..5.0).contains(&age), "{age}");
        assert_eq!(since(OrderId(uuid::Uuid::new_v4())), None);
    }
}
