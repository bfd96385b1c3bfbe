//! Field merging check: fields with the same response key must have the same name and arguments.
//!
//! async-graphql checks this too, but reports every differing argument once per enclosing selection, so a small
//! document can produce millions of errors. This check stops at the first conflict. The schema has no interfaces or
//! unions, so type conditions never separate two fields:
//! <https://spec.graphql.org/October2021/#sec-Field-Selection-Merging>.

use std::collections::{HashMap, HashSet};

use async_graphql::parser::types::{Field, Selection, SelectionSet};
use async_graphql::{Name, ServerError};

use crate::document::{Fragments, document_error};

/// Checks selections that merge into one object for conflicting fields, at any depth. The fragments must have no
/// cycles.
pub fn check<'a>(selections: &[&'a SelectionSet], fragments: &'a Fragments) -> Result<(), ServerError> {
    let mut merged = Merged { fragments, spread: HashSet::new(), fields: HashMap::new() };
    selections.iter().try_for_each(|selection| merged.add(selection))?;
    merged.fields.values().try_for_each(|(_, selections)| check(selections, fragments))
}

struct Merged<'a> {
    fragments: &'a Fragments,
    spread: HashSet<&'a Name>,
    /// By response key: the first field, and the selections of all fields with that key.
    fields: HashMap<&'a Name, (&'a Field, Vec<&'a SelectionSet>)>,
}

impl<'a> Merged<'a> {
    fn add(&mut self, selection: &'a SelectionSet) -> Result<(), ServerError> {
        for item in &selection.items {
            match &item.node {
                Selection::Field(field) => {
                    let key = &field.node.response_key().node;
                    let (first, selections) = self.fields.entry(key).or_insert_with(|| (&field.node, Vec::new()));
                    if !is_same(first, &field.node) {
                        let message =
                            format!("two different fields have the response key {key}: give one of them an alias");
                        return Err(document_error("GRAPHQL_VALIDATION_FAILED", message, Some(field.pos)));
                    }
                    selections.push(&field.node.selection_set.node);
                }
                Selection::InlineFragment(fragment) => self.add(&fragment.node.selection_set.node)?,
                Selection::FragmentSpread(spread) => {
                    let name = &spread.node.fragment_name.node;
                    if let Some(fragment) = self.fragments.get(name).filter(|_| self.spread.insert(name)) {
                        self.add(&fragment.node.selection_set.node)?;
                    }
                }
            }
        }
        Ok(())
    }
}

/// Arguments may come in any order.
fn is_same(one: &Field, other: &Field) -> bool {
    if one.name != other.name || one.arguments.len() != other.arguments.len() {
        return false;
    }
    let others: HashMap<_, _> = other.arguments.iter().map(|(name, value)| (&name.node, value)).collect();
    one.arguments.iter().all(|(name, value)| others.get(&name.node) == Some(&value))
}

#[cfg(test)]
mod tests {
    use async_graphql::parser::parse_query;

    use super::*;

    fn conflict(text: &str) -> Option<String> {
        let document = parse_query(text).unwrap();
        let (_, operation) = document.operations.iter().next().unwrap();
        check(&[&operation.node.selection_set.node], &document.fragments).err().map(|error| error.message)
    }

    #[test]
    fn the_same_field_may_repeat() {
        for text in [
            "{a a ... {a ... on Query {a}} ...f ...f} fragment f on Query {a}",
            "query($v: Int) {a(b: $v, c: {d: 1, e: [2]}) a(c: {d: 1, e: [2]}, b: $v)}",
            "{a {b: c} d {b: e}}",
            "{a {b} a {c}}",
            "{x: a(b: 1) y: a(b: 2)}",
        ] {
            assert_eq!(conflict(text), None, "{text}");
        }
    }

    #[test]
    fn what_differs_needs_an_alias() {
        for text in [
            "{x: a x: b}",
            "{x: a(b: 1) x: a(b: 2)}",
            "{x: a(b: 1) x: a}",
            "{x: a x: a(b: 1)}",
            "{x: a(b: 1) x: a(c: 1)}",
            "query($v: Int, $w: Int) {x: a(b: $v) x: a(b: $w)}",
            "{x: a ... {... on Query {x: b}}}",
            "{x: a ...f} fragment f on Query {...g} fragment g on Query {x: b}",
            "{c {x: a} ... {c {x: b}}}",
        ] {
            let message = "two different fields have the response key x: give one of them an alias";
            assert_eq!(conflict(text).as_deref(), Some(message), "{text}");
        }
    }
}
