//! GraphQL compatibility: every document that was valid for a release stays valid, and its result keeps its types.

use std::collections::BTreeMap;

use async_graphql::parser::types::{
    BaseType, FieldDefinition, InputValueDefinition, Type, TypeKind, TypeSystemDefinition,
};
use async_graphql::{Name, Positioned};

use super::snapshot::Snapshot;

/// Returns the breaking changes between two schemas.
fn breaks(released: &str, current: &str) -> Vec<String> {
    let current = types(current);
    let compare = |(name, old): (&Name, &TypeKind)| match (old, current.get(name)) {
        (_, None) => vec![format!("{name} was removed")],
        (TypeKind::Scalar, Some(TypeKind::Scalar)) => Vec::new(),
        (TypeKind::Object(old), Some(TypeKind::Object(new))) => {
            [field_breaks(name, &old.fields, &new.fields), removed(name, &old.implements, &new.implements)].concat()
        }
        (TypeKind::Interface(old), Some(TypeKind::Interface(new))) => {
            [field_breaks(name, &old.fields, &new.fields), removed(name, &old.implements, &new.implements)].concat()
        }
        (TypeKind::Union(old), Some(TypeKind::Union(new))) => removed(name, &old.members, &new.members),
        (TypeKind::Enum(old), Some(TypeKind::Enum(new))) => {
            let [old, new] =
                [old, new].map(|of| of.values.iter().map(|value| value.node.value.clone()).collect::<Vec<_>>());
            removed(name, &old, &new)
        }
        (TypeKind::InputObject(old), Some(TypeKind::InputObject(new))) => input_breaks(name, &old.fields, &new.fields),
        (_, Some(_)) => vec![format!("{name} is a different kind of type")],
    };
    types(released).iter().flat_map(compare).collect()
}

fn types(schema: &str) -> BTreeMap<Name, TypeKind> {
    let definitions = async_graphql::parser::parse_schema(schema).expect("a valid schema").definitions;
    let named = definitions.into_iter().filter_map(|definition| match definition {
        TypeSystemDefinition::Type(definition) => Some((definition.node.name.node, definition.node.kind)),
        TypeSystemDefinition::Schema(_) | TypeSystemDefinition::Directive(_) => None,
    });
    named.collect()
}

fn removed(parent: &str, old: &[Positioned<Name>], new: &[Positioned<Name>]) -> Vec<String> {
    let missing = old.iter().filter(|old| new.iter().all(|new| new.node != old.node));
    missing.map(|name| format!("{parent}.{name} was removed")).collect()
}

fn field_breaks(parent: &str, old: &[Positioned<FieldDefinition>], new: &[Positioned<FieldDefinition>]) -> Vec<String> {
    let mut breaks = Vec::new();
    for old in old.iter().map(|field| &field.node) {
        let path = format!("{parent}.{}", old.name);
        let Some(new) = new.iter().map(|field| &field.node).find(|new| new.name.node == old.name.node) else {
            breaks.push(format!("{path} was removed"));
            continue;
        };
        if !is_subtype(&new.ty.node, &old.ty.node) {
            breaks.push(format!("{path} changed from {} to {}", old.ty, new.ty));
        }
        breaks.extend(input_breaks(&path, &old.arguments, &new.arguments));
    }
    breaks
}

/// Compares the arguments of a field, or the fields of an input type.
fn input_breaks(
    parent: &str,
    old: &[Positioned<InputValueDefinition>],
    new: &[Positioned<InputValueDefinition>],
) -> Vec<String> {
    let [old_names, new_names] =
        [old, new].map(|inputs| inputs.iter().map(|input| input.node.name.clone()).collect::<Vec<_>>());
    let mut breaks = removed(parent, &old_names, &new_names);
    let default = |input: &InputValueDefinition| input.default_value.as_ref().map(|value| value.node.clone());
    for new in new.iter().map(|input| &input.node) {
        let path = format!("{parent}.{}", new.name);
        match old.iter().map(|input| &input.node).find(|old| old.name.node == new.name.node) {
            None if !new.ty.node.nullable && default(new).is_none() => breaks.push(format!("{path} is newly required")),
            Some(old) if !is_subtype(&old.ty.node, &new.ty.node) => {
                breaks.push(format!("{path} changed from {} to {}", old.ty, new.ty));
            }
            Some(old) if default(old).is_some() && default(old) != default(new) => {
                breaks.push(format!("{path} lost its default"));
            }
            _ => {}
        }
    }
    breaks
}

/// Whether every value of `narrow` is also a value of `wide`.
fn is_subtype(narrow: &Type, wide: &Type) -> bool {
    (wide.nullable || !narrow.nullable)
        && match (&narrow.base, &wide.base) {
            (BaseType::List(narrow), BaseType::List(wide)) => is_subtype(narrow, wide),
            (narrow, wide) => narrow == wide,
        }
}

#[test]
fn the_released_schema_is_still_served() {
    for snapshot in Snapshot::all() {
        snapshot.assert_compatible(&breaks(&snapshot.text("schema.graphql"), &gateway::sdl()));
    }
}

const EXAMPLE: &str = "type Query { orders(first: Int! = 20, filter: Filter): [Order!]! }
    type Order { id: ID! note: String }
    input Filter { status: Status text: String! }
    enum Status { OPEN CLOSED }
    scalar Date";

#[test]
fn breaking_changes_are_reported() {
    for (from, to, expected) in [
        (" note: String", "", "Order.note was removed"),
        ("scalar Date", "", "Date was removed"),
        ("scalar Date", "enum Date { TODAY }", "Date is a different kind of type"),
        (" CLOSED", "", "Status.CLOSED was removed"),
        (", filter: Filter", "", "Query.orders.filter was removed"),
        ("status: Status ", "", "Filter.status was removed"),
        ("id: ID!", "id: Int!", "Order.id changed from ID! to Int!"),
        ("[Order!]!", "[Order]!", "Query.orders changed from [Order!]! to [Order]!"),
        ("status: Status", "status: Status!", "Filter.status changed from Status to Status!"),
        (" = 20", "", "Query.orders.first lost its default"),
        ("(first", "(shop: ID!, first", "Query.orders.shop is newly required"),
    ] {
        assert_eq!(breaks(EXAMPLE, &EXAMPLE.replace(from, to)), [expected]);
    }
}

#[test]
fn compatible_changes_are_not_reported() {
    for (from, to) in [
        ("note: String", "note: String! total: Int!"),
        ("text: String!", "text: String limit: Int! = 1"),
        ("CLOSED", "CLOSED ARCHIVED"),
    ] {
        assert_eq!(breaks(EXAMPLE, &EXAMPLE.replace(from, to)), [""; 0]);
    }
}
