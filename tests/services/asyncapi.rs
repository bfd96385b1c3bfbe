//! Tests that the AsyncAPI document is up to date, valid and complete, and that its schemas accept what the code
//! accepts.

mod channels;
mod generator;
mod messages;
mod reference;
mod schema;

use std::collections::BTreeSet;

use events::Event;
use events::topology::{EVENTS, EventVisitor, QUEUES, all_versions, visit_events};
use jsonschema::{Draft, Validator};
use serde_json::{Map, Value, json};

/// `./prost generate` runs this test with `UPDATE_SCHEMA` set, which writes the file.
#[test]
fn the_committed_document_is_up_to_date() {
    let generated = serde_json::to_string_pretty(&generator::document()).unwrap() + "\n";
    if std::env::var_os("UPDATE_SCHEMA").is_some() {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/asyncapi.json");
        std::fs::write(path, generated).unwrap();
    } else {
        assert!(asyncapi::DOCUMENT == generated, "docs/asyncapi.json is out of date; run ./prost generate");
    }
}

/// Parses the committed document.
fn committed() -> Value {
    serde_json::from_str(asyncapi::DOCUMENT).expect("JSON")
}

#[test]
fn the_document_is_asyncapi_3() {
    let specification: Value = serde_json::from_str(include_str!("asyncapi/data/asyncapi-3.0.0.schema.json")).unwrap();
    let specification = jsonschema::options().with_draft(Draft::Draft7).build(&specification).unwrap();
    let document = committed();
    let found: Vec<String> = specification.iter_errors(&document).map(|error| error.to_string()).collect();
    assert!(found.is_empty(), "{found:?}");

    for (place, wrong) in [
        ("/info/title", json!(3)),
        ("/channels/cart.events/bindings/amqp/exchange/type", json!("magic")),
        ("/operations/cart.sends.CartCleared.v1/action", json!("shout")),
        ("/components/schemas/Money/properties/amount/type", json!("money")),
    ] {
        let mut other = document.clone();
        *other.pointer_mut(place).unwrap_or_else(|| panic!("{place} is missing")) = wrong;
        assert!(!specification.is_valid(&other), "{place} accepts any value");
    }
}

#[test]
fn every_reference_resolves_and_no_component_is_unused() {
    fn references<'a>(value: &'a Value, found: &mut BTreeSet<&'a str>) {
        match value {
            Value::Object(fields) => {
                found.extend(fields.get("$ref").and_then(Value::as_str));
                fields.values().for_each(|field| references(field, found));
            }
            Value::Array(items) => items.iter().for_each(|item| references(item, found)),
            _ => {}
        }
    }
    let document = committed();
    let mut found = BTreeSet::new();
    references(&document, &mut found);
    let lost: Vec<&&str> = found.iter().filter(|reference| document.pointer(&reference[1..]).is_none()).collect();
    assert!(lost.is_empty(), "{lost:?}");
    for kind in ["schemas", "messages"] {
        let unused: Vec<&String> = names(&document["components"][kind])
            .filter(|name| !found.contains(format!("#/components/{kind}/{name}").as_str()))
            .collect();
        assert!(unused.is_empty(), "{unused:?}");
    }
}

#[test]
fn every_event_key_and_queue_is_described_and_no_other() {
    let document = committed();
    let messages: BTreeSet<&str> = names(&document["components"]["messages"]).map(String::as_str).collect();
    let events: Vec<String> = all_versions().map(|event| format!("{}.v{}", event.event_type, event.version)).collect();
    assert_eq!(messages, events.iter().map(String::as_str).collect());

    let there: BTreeSet<_> =
        EVENTS.iter().map(|event| (event.exchange.name().to_owned(), event.routing_key.to_owned())).collect();
    let (mut described, mut queues) = (BTreeSet::new(), BTreeSet::new());
    for channel in document["channels"].as_object().unwrap().values() {
        let binding = &channel["bindings"]["amqp"];
        let keys = channel["parameters"]["routing_key"]["enum"].as_array().into_iter().flatten();
        described.extend(keys.map(|key| (text(&binding["exchange"]["name"]), text(key))));
        queues.extend(binding["queue"]["name"].as_str().map(str::to_owned));
    }
    assert_eq!(described, there, "in the channels");
    assert_eq!(queues, QUEUES.iter().map(|queue| queue.name()).collect());

    let operations = document["operations"].as_object().unwrap().values();
    let sent = operations.filter(|operation| operation["action"] == "send").map(|send| {
        let channel = document.pointer(&text(&send["channel"]["$ref"])[1..]).unwrap();
        (text(&channel["bindings"]["amqp"]["exchange"]["name"]), text(&send["bindings"]["amqp"]["cc"][0]))
    });
    assert_eq!(sent.collect::<BTreeSet<_>>(), there, "in the operations");
}

/// Removes or changes the type of every field of every event. The schema must accept exactly what the code
/// deserialises.
#[test]
fn schemas_accept_exactly_what_the_code_accepts() {
    let mut compared = Compared { document: committed(), values: 0 };
    visit_events(&mut compared);
    assert!(compared.values > 1_000, "only {} values were compared", compared.values);
}

struct Compared {
    document: Value,
    values: usize,
}

impl EventVisitor for Compared {
    fn visit<E: Event>(&mut self) {
        let name = format!("{}.v{}", E::TYPE, E::VERSION);
        let message = &self.document["components"]["messages"][&name];
        let example = &message["examples"][0]["payload"];
        let whole = format!("#/components/messages/{name}/payload");
        for draft in [Draft::Draft7, Draft::Draft202012] {
            self.validator(&whole, draft).validate(example).unwrap_or_else(|error| panic!("{name}: {error}"));
        }
        let payload = &example["payload"];
        let read: E = serde_json::from_value(payload.clone()).expect("the example is read");
        assert_eq!(&serde_json::to_value(&read).expect("JSON"), payload, "the example of {name} has every field");

        let schema = self.validator(&format!("#/components/schemas/{name}"), Draft::Draft202012);
        for other in others(payload) {
            let is_read = serde_json::from_value::<E>(other.clone()).is_ok();
            assert_eq!(schema.is_valid(&other), is_read, "{name}: read: {is_read}, {other}");
            self.values += 1;
        }
    }
}

impl Compared {
    fn validator(&self, reference: &str, draft: Draft) -> Validator {
        let schema = json!({ "allOf": [{ "$ref": reference }], "components": self.document["components"] });
        jsonschema::options().with_draft(draft).should_validate_formats(true).build(&schema).expect("a schema")
    }
}

/// Returns mutations of `value`, with each part, at any depth, removed, extended or replaced by another type.
fn others(value: &Value) -> Vec<Value> {
    let mut others = vec![json!(null), json!(true), json!(-1), json!(12.99), json!("x"), json!([]), json!({})];
    match value {
        Value::Object(fields) => {
            // Serde also reads a struct from an array, so an empty one passes if all fields are optional.
            others.retain(|other| !other.is_array());
            for (name, field) in fields {
                let with = |field: Option<Value>| -> Value {
                    let mut fields: Map<String, Value> = fields.clone();
                    fields.remove(name);
                    fields.extend(field.map(|field| (name.clone(), field)));
                    fields.into()
                };
                others.push(with(None));
                others.extend(self::others(field).into_iter().map(|field| with(Some(field))));
            }
            let more = fields.clone().into_iter().chain([("more".to_owned(), json!(1))]);
            others.push(more.collect());
        }
        Value::Array(items) => {
            let item = items.first().expect("an example of an item");
            others.extend(self::others(item).into_iter().map(|item| json!([item])));
        }
        _ => {}
    }
    others
}

fn names(of: &Value) -> impl Iterator<Item = &String> {
    of.as_object().expect("an object").keys()
}

fn text(value: &Value) -> String {
    value.as_str().expect("a text").to_owned()
}
