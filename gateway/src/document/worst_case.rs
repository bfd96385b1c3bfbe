//! The largest possible result of an operation, which decides whether its execution must be metered.
//!
//! A list whose length is unknown here makes an operation large. A new list field is therefore metered without an entry.

use async_graphql::parser::types::{Field, OperationDefinition, SelectionSet};
use async_graphql::registry::{MetaField, MetaTypeName};
use async_graphql::{Value, Variables};
use async_graphql_value::Value as Argument;
use gateway_schema::{field_of, root_type};
use service::pagination::MAX_LIMIT;

use crate::document::Fragments;
use crate::document::executed::selected;

/// Maximum size of a small operation, in fields.
const MAX_SMALL: usize = 2_000;
/// The size of a list item, without its fields.
const ITEM: usize = 4;
/// The size of a description, which can have tens of thousands of characters.
const DESCRIPTION: usize = 25;
/// Maximum number of lines in a cart or order.
const LINES: usize = 100;

/// Whether an operation has one root field, and a small result whatever the shop contains.
pub fn is_small(operation: &OperationDefinition, fragments: &Fragments, variables: &Variables) -> bool {
    let root = &operation.selection_set.node;
    selected(root, fragments, Some(variables)).len() == 1
        && WorstCase { fragments, variables }.size(root, root_type(operation.ty), None).is_some()
}

struct WorstCase<'a> {
    fragments: &'a Fragments,
    variables: &'a Variables,
}

impl WorstCase<'_> {
    /// Returns a selection's size; `None` if it is unknown or not small. `page` is the enclosing connection's `first`.
    fn size(&self, selection: &SelectionSet, parent: &str, page: Option<usize>) -> Option<usize> {
        let mut sum = 0;
        for field in selected(selection, self.fragments, Some(self.variables)) {
            sum += match field.name.node.as_str() {
                "__typename" => 1,
                "description" | "descriptionHtml" => DESCRIPTION,
                name => self.field(field, field_of(parent, name)?, parent, page)?,
            };
        }
        Some(sum).filter(|sum| *sum <= MAX_SMALL)
    }

    fn field(&self, field: &Field, declared: &MetaField, parent: &str, page: Option<usize>) -> Option<usize> {
        let first = first(field, declared, self.variables);
        let children = self.size(&field.selection_set.node, MetaTypeName::concrete_typename(&declared.ty), first)?;
        if !declared.ty.starts_with('[') {
            return Some(1 + children);
        }
        let length = match (parent, declared.name.as_str()) {
            (_, "edges") => page?,
            ("Cart" | "Order", "items") => LINES,
            // Longer only in proportion to the input, and no list can be selected from an error.
            (_, "userErrors") => 20,
            ("UserError", "field") => 4,
            _ => first?,
        };
        Some(1 + length * (ITEM + children))
    }
}

/// Returns the value of the argument `first`, if it is a valid page size.
pub fn first(field: &Field, declared: &MetaField, variables: &Variables) -> Option<usize> {
    let default = &declared.args.get("first")?.default_value;
    let given = match field.get_argument("first").map(|first| &first.node) {
        Some(Argument::Number(number)) => Some(number),
        Some(Argument::Variable(name)) => match variables.get(name) {
            Some(Value::Number(number)) => Some(number),
            Some(_) => return None,
            None => None,
        },
        Some(_) => return None,
        None => None,
    };
    let first: u16 = match given {
        Some(number) => number.as_u64()?.try_into().ok()?,
        None => default.as_ref()?.parse().ok()?,
    };
    (first <= MAX_LIMIT).then_some(usize::from(first.max(1)))
}

#[cfg(test)]
mod tests {
    use async_graphql::parser::parse_query;
    use serde_json::json;

    use super::*;
    use crate::document::operation;

    fn small(text: &str) -> bool {
        let document = parse_query(text).unwrap();
        let variables = Variables::from_json(json!({"few": 20, "many": 100}));
        is_small(operation(&document, None).unwrap(), &document.fragments, &variables)
    }

    #[test]
    fn browsing_and_buying_need_no_meter() {
        for text in [
            "{products(first: $few) {edges {cursor node {id name sku description price {amount}}} pageInfo {endCursor}}}",
            "{products {edges {node {...f}}}} fragment f on Product {__typename related {id}}",
            "mutation {addToCart {cart {id items {name quantity unitPrice {amount}}} userErrors {code field}}}",
            "mutation {checkout {order {id} userErrors {code}}}",
            "subscription {orderStatus {status}}",
        ] {
            assert!(small(text), "{text}");
        }
    }

    #[test]
    fn lists_count_with_their_largest_length() {
        for text in [
            "{products(first: $many) {edges {node {description}}}}",
            "{products(first: null) {edges {node {id}}}}",
            "{cart {items {product {related {id}}}}}",
            "{productGroup {variants {id}}}",
            "{product {tags}}",
            "{categories {id}}",
            "{__schema {types {name}}}",
            "mutation {a: createCart {cart {id}} b: createCart {cart {id}}}",
        ] {
            assert!(!small(text), "{text}");
        }
    }
}
