//! Fills the text fields of GraphQL inputs with markers. A field such as `CheckoutInput.note` is named `Checkout.note`.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use async_graphql::parser::parse_schema;
use async_graphql::parser::types::{TypeKind, TypeSystemDefinition};
use serde_json::{Value, json};

/// A marker is this and three more digits, so that it is also a valid phone number, tag and tracking number.
const PREFIX: &str = "7390412865";
const UNMARKED: &str = include_str!("unmarked.txt");

pub struct Markers {
    /// The type of each input field, without `!` and `Input`.
    fields: BTreeMap<String, String>,
    /// The inputs that got a marker, by its number.
    marked: RefCell<Vec<String>>,
}

impl Markers {
    pub fn new() -> Markers {
        let schema = parse_schema(include_str!("../../../../../gateway/schema.graphql")).expect("a valid schema");
        let mut fields = BTreeMap::new();
        for definition in schema.definitions {
            let TypeSystemDefinition::Type(definition) = definition else { continue };
            let TypeKind::InputObject(input) = &definition.node.kind else { continue };
            for field in &input.fields {
                let name = format!("{}.{}", definition.node.name.node.trim_end_matches("Input"), field.node.name.node);
                fields.insert(name, field.node.ty.node.to_string().replace('!', "").replace("Input", ""));
            }
        }
        Markers { fields, marked: RefCell::default() }
    }

    /// Returns a new marker for an input.
    pub fn of(&self, input: &str) -> String {
        let mut marked = self.marked.borrow_mut();
        marked.push(input.to_owned());
        format!("{PREFIX}{:03}", marked.len() - 1)
    }

    /// Returns the inputs whose markers are in a text.
    pub fn inputs_in(&self, text: &str) -> BTreeSet<String> {
        let input = |rest: &str| self.marked.borrow()[rest[..3].parse::<usize>().expect("a marker's number")].clone();
        text.split(PREFIX).skip(1).map(input).collect()
    }

    /// Marks each text field that `value`, of the type `input`, leaves out. Does the same in its nested inputs.
    pub fn fill(&self, input: &str, value: &mut Value) {
        if let Value::Array(items) = value {
            return items.iter_mut().for_each(|item| self.fill(input, item));
        }
        for (name, kind) in &self.fields {
            let Some((_, field)) = name.split_once('.').filter(|(of, _)| *of == input) else { continue };
            match value.get_mut(field) {
                Some(Value::Null) => {}
                Some(given) => self.fill(kind.trim_matches(['[', ']']), given),
                None if needs_marker(name, kind) => {
                    let marker = self.of(name);
                    value[field] = match (kind.as_str(), field) {
                        ("[Metadata]", _) => json!([{"key": marker, "value": marker}]),
                        ("[String]", _) => json!([marker]),
                        (_, "url") => json!(format!("https://example.com/{marker}")),
                        _ => json!(marker),
                    };
                }
                None => {}
            }
        }
    }

    pub fn assert_every_text_is_classified(&self) {
        let marked = self.marked.borrow();
        let left = Vec::from_iter(
            self.fields.iter().filter(|(name, kind)| needs_marker(name, kind) && !marked.contains(name)),
        );
        assert!(left.is_empty(), "send these inputs in journey.rs, or list them in unmarked.txt: {left:?}");
    }
}

fn needs_marker(name: &str, kind: &str) -> bool {
    let (input, field) = name.split_once('.').expect("a type and a field");
    let mut listed = UNMARKED.lines().filter(|line| !line.starts_with('#')).flat_map(str::split_whitespace);
    matches!(kind, "String" | "[String]" | "[Metadata]") && !listed.any(|it| [name, input, field].contains(&it))
}
