//! Corrections that give a result the shape that the specification requires:
//! <https://spec.graphql.org/October2021/#sec-Handling-Field-Errors>.
//!
//! async-graphql omits a field that failed, where it should be null and, if it is non-null, make its parent null. It
//! also returns null for an object without fields.

use std::collections::HashMap;

use async_graphql::parser::types::{
    DocumentOperations, ExecutableDocument, Field, OperationDefinition, OperationType, Selection, SelectionSet,
};
use async_graphql::{Name, PathSegment, Pos, Positioned, Response, Value, Variables};
use gateway_schema::{field_of, root_type};

use crate::document::{Fragments, selected};
use crate::http::is_request_error;

/// The response key of a field that keeps an object from being empty. No document can contain it.
const PLACEHOLDER: &str = "-";

/// Adds a placeholder to each selection whose fields are all skipped. `original` are the fragments as they were sent.
pub fn add_placeholders(document: &mut ExecutableDocument, original: &Fragments, variables: &Variables) {
    let operations = match &mut document.operations {
        DocumentOperations::Single(operation) => vec![operation],
        DocumentOperations::Multiple(operations) => operations.values_mut().collect(),
    };
    for operation in operations {
        add_below(&mut operation.node.selection_set.node, original, variables);
        if operation.node.ty != OperationType::Subscription {
            add_to(&mut operation.node.selection_set.node, original, variables);
        }
    }
    for fragment in document.fragments.values_mut() {
        add_below(&mut fragment.node.selection_set.node, original, variables);
    }
}

fn add_below(selection: &mut SelectionSet, fragments: &Fragments, variables: &Variables) {
    for item in &mut selection.items {
        match &mut item.node {
            Selection::Field(field) => {
                add_below(&mut field.node.selection_set.node, fragments, variables);
                add_to(&mut field.node.selection_set.node, fragments, variables);
            }
            Selection::InlineFragment(inline) => add_below(&mut inline.node.selection_set.node, fragments, variables),
            Selection::FragmentSpread(_) => {}
        }
    }
}

fn add_to(selection: &mut SelectionSet, fragments: &Fragments, variables: &Variables) {
    fn anywhere<T>(node: T) -> Positioned<T> {
        Positioned::new(node, Pos::default())
    }
    if !selection.items.is_empty() && selected(selection, fragments, Some(variables)).is_empty() {
        selection.items.push(anywhere(Selection::Field(anywhere(Field {
            alias: Some(anywhere(Name::new(PLACEHOLDER))),
            name: anywhere(Name::new("__typename")),
            arguments: Vec::new(),
            directives: Vec::new(),
            selection_set: anywhere(SelectionSet::default()),
        }))));
    }
}

/// Removes the placeholders from a result.
pub fn remove_placeholders(value: &mut Value) {
    match value {
        Value::List(items) => items.iter_mut().for_each(remove_placeholders),
        Value::Object(fields) => {
            fields.shift_remove(PLACEHOLDER);
            fields.values_mut().for_each(remove_placeholders);
        }
        _ => {}
    }
}

/// Sets each failed field to null, or else its nearest nullable ancestor.
pub fn propagate_nulls(response: &mut Response, operation: &OperationDefinition, fragments: &Fragments) {
    if response.is_ok() || is_request_error(response) {
        return;
    }
    let mut failed = Paths::default();
    for error in &response.errors {
        error.path.iter().fold(&mut failed, |paths, segment| match segment {
            PathSegment::Field(key) => paths.fields.entry(key).or_default(),
            PathSegment::Index(index) => paths.items.entry(*index).or_default(),
        });
    }
    failed.complete(&mut response.data, root_type(operation.ty), &[&operation.selection_set.node], fragments);
}

/// The paths of all errors below one value, as a tree.
#[derive(Default)]
struct Paths<'a> {
    fields: HashMap<&'a str, Paths<'a>>,
    items: HashMap<usize, Paths<'a>>,
}

impl Paths<'_> {
    /// Corrects a value along these paths. Returns false if it is null although its type forbids that.
    fn complete(&self, value: &mut Value, of_type: &str, selections: &[&SelectionSet], fragments: &Fragments) -> bool {
        let nullable = of_type.trim_end_matches('!');
        // A field below it ran, so the object exists: all its fields failed.
        if *value == Value::Null && !self.fields.is_empty() {
            *value = Value::Object(Default::default());
        }
        let is_valid = match value {
            Value::List(items) => self.items.iter().all(|(index, paths)| {
                let item_type = nullable.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')).unwrap_or_default();
                items.get_mut(*index).is_none_or(|item| paths.complete(item, item_type, selections, fragments))
            }),
            Value::Object(object) => {
                let fields: Vec<_> = selections.iter().flat_map(|set| selected(set, fragments, None)).collect();
                self.fields.iter().all(|(key, paths)| {
                    let merged = fields.iter().filter(|field| field.response_key().node == *key);
                    let declared = merged.clone().next().and_then(|field| field_of(nullable, &field.name.node));
                    let selections: Vec<_> = merged.map(|field| &field.selection_set.node).collect();
                    let value = object.entry(Name::new(key)).or_insert(Value::Null);
                    paths.complete(value, declared.map_or("", |field| field.ty.as_str()), &selections, fragments)
                })
            }
            _ => true,
        };
        if !is_valid {
            *value = Value::Null;
        }
        *value != Value::Null || !of_type.ends_with('!')
    }
}
