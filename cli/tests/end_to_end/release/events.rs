//! Event compatibility: consumers of a release can read today's events, and its queued events are still valid.

use serde_json::{Value, json};

use super::json_schema::{Comparison, Direction, entries, items};
use super::snapshot::Snapshot;

/// Returns the breaking changes between two AsyncAPI documents.
fn breaks(released: &Value, current: &Value) -> Vec<String> {
    let mut breaks = Vec::new();
    for (name, old) in entries(&released["components"]["messages"]) {
        let Some(new) = current["components"]["messages"].get(name) else {
            breaks.push(format!("{name} was removed"));
            continue;
        };
        if old["x-routing-key"] != new["x-routing-key"] {
            breaks.push(format!("{name} has a different routing key"));
        }
        for direction in [Direction::Input, Direction::Output] {
            let comparison = Comparison { released, current, direction };
            breaks.extend(comparison.breaks(name, &old["payload"], &new["payload"]));
            breaks.extend(comparison.breaks(&format!("{name} headers"), &old["headers"], &new["headers"]));
        }
    }
    for (name, old) in entries(&released["channels"]) {
        let new = &current["channels"][name];
        let removed = entries(&old["messages"]).filter(|(message, _)| new["messages"].get(message).is_none());
        breaks.extend(removed.map(|(message, _)| format!("{name} no longer carries {message}")));
    }
    for (name, old) in entries(&released["operations"]).filter(|(_, operation)| operation["action"] == "send") {
        let new = &current["operations"][name];
        if items(&old["messages"]).any(|old| items(&new["messages"]).all(|new| new != old)) {
            breaks.push(format!("{name} was removed"));
        }
    }
    breaks
}

fn current() -> Value {
    serde_json::from_str(asyncapi::DOCUMENT).expect("JSON")
}

#[test]
fn the_released_events_are_still_published_and_read() {
    for snapshot in Snapshot::all() {
        snapshot.assert_compatible(&breaks(&snapshot.json("asyncapi.json"), &current()));
    }
}

#[test]
fn breaking_changes_are_reported() {
    for (pointer, value, expected) in [
        ("/components/messages", json!({}), "CartCleared.v1 was removed"),
        ("/components/schemas/CartCleared.v1/properties", json!({}), "CartCleared.v1.payload.cart_id was removed"),
        ("/components/schemas/CartCleared.v1/required", json!(["at"]), "CartCleared.v1.payload.at is newly required"),
        ("/components/messages/CartCleared.v1/x-routing-key", json!("x"), "CartCleared.v1 has a different routing key"),
        ("/channels", json!({}), "cart.events no longer carries CartCleared.v1"),
        ("/operations", json!({}), "cart.sends.CartCleared.v1 was removed"),
    ] {
        let mut changed = current();
        *changed.pointer_mut(pointer).expect(pointer) = value;
        let breaks = breaks(&current(), &changed);
        assert!(breaks.iter().any(|one| one == expected), "{expected} is not among {breaks:?}");
    }
}
