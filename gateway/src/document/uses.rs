//! Usage analysis of an operation's variables and fragments, and a limit on repeated use of large variables.

use std::collections::{HashMap, HashSet};
use std::convert::Infallible;

use async_graphql::parser::types::{Directive, ExecutableDocument, OperationDefinition, Selection, SelectionSet};
use async_graphql::{Name, Positioned, ServerError, Value, Variables};
use async_graphql_value::Value as Argument;

use crate::document::{Fragments, document_error};

/// Maximum total size of repeated variable uses. The first use is free, because an image upload is one large variable.
const MAX_REPEATED_BYTES: usize = 1024 * 1024;

/// The variables and fragments that an operation uses.
#[derive(Default)]
pub struct Uses {
    /// The number of uses of each variable.
    pub variables: HashMap<Name, usize>,
    pub fragments: HashSet<Name>,
}

impl Uses {
    /// Collects an operation's uses, visiting each fragment once.
    pub fn of(operation: &OperationDefinition, fragments: &Fragments) -> Uses {
        let mut uses = Uses::default();
        uses.add_directives(&operation.directives);
        uses.add(&operation.selection_set.node, fragments);
        uses
    }

    fn add(&mut self, selection: &SelectionSet, fragments: &Fragments) {
        for item in &selection.items {
            self.add_directives(item.node.directives());
            match &item.node {
                Selection::Field(field) => {
                    self.add_arguments(&field.node.arguments);
                    self.add(&field.node.selection_set.node, fragments);
                }
                Selection::InlineFragment(fragment) => self.add(&fragment.node.selection_set.node, fragments),
                Selection::FragmentSpread(spread) => {
                    let name = &spread.node.fragment_name.node;
                    if let Some(fragment) = fragments.get(name).filter(|_| self.fragments.insert(name.clone())) {
                        self.add_directives(&fragment.node.directives);
                        self.add(&fragment.node.selection_set.node, fragments);
                    }
                }
            }
        }
    }

    fn add_directives(&mut self, directives: &[Positioned<Directive>]) {
        directives.iter().for_each(|directive| self.add_arguments(&directive.node.arguments));
    }

    fn add_arguments(&mut self, arguments: &[(Positioned<Name>, Positioned<Argument>)]) {
        for (_, argument) in arguments {
            let Ok(_) = argument.node.clone().into_const_with(|name| {
                *self.variables.entry(name).or_default() += 1;
                Ok::<_, Infallible>(Value::Null)
            });
        }
    }
}

/// Rejects documents that use large variables repeatedly. async-graphql copies a variable's value to every use before
/// it checks the type, even in operations that are not executed.
pub fn check_variables(document: &ExecutableDocument, variables: &Variables) -> Result<(), ServerError> {
    let sent: HashMap<_, _> = variables.iter().map(|(name, value)| (name, size(value))).collect();
    for (_, operation) in document.operations.iter() {
        let definitions = operation.node.variable_definitions.iter().map(|definition| &definition.node);
        let defaults: HashMap<_, _> = definitions
            .filter_map(|definition| Some((&definition.name.node, size(&definition.default_value.as_ref()?.node))))
            .collect();
        let uses = Uses::of(&operation.node, &document.fragments);
        let repeated = uses.variables.iter().map(|(name, count)| {
            let size = sent.get(name).or_else(|| defaults.get(name)).copied().unwrap_or_default();
            size.saturating_mul(count - 1)
        });
        if repeated.fold(0, usize::saturating_add) > MAX_REPEATED_BYTES {
            let message = "large variables are used too many times: use each of them only once".to_owned();
            return Err(document_error("COMPLEXITY_LIMIT_EXCEEDED", message, Some(operation.pos)));
        }
    }
    Ok(())
}

/// Estimates a value's size in memory. For a list of numbers, that is many times the size of its text.
fn size(value: &Value) -> usize {
    let inner = match value {
        Value::String(text) => text.len(),
        Value::Binary(bytes) => bytes.len(),
        Value::List(values) => values.iter().map(size).sum(),
        Value::Object(fields) => fields.values().map(|value| size_of::<Name>() + size(value)).sum(),
        Value::Null | Value::Number(_) | Value::Boolean(_) | Value::Enum(_) => 0,
    };
    size_of::<Value>() + inner
}

#[cfg(test)]
mod tests {
    use async_graphql::parser::parse_query;
    use serde_json::json;

    use super::*;

    fn is_taken(text: &str, value: &serde_json::Value) -> bool {
        check_variables(&parse_query(text).unwrap(), &Variables::from_json(json!({"v": value}))).is_ok()
    }

    #[test]
    fn a_large_variable_is_named_once() {
        let (text, numbers) = (json!("x".repeat(1024 * 1024)), json!(vec![1; 100_000]));
        for large in [&text, &numbers, &json!({"a": {"b": text}})] {
            assert!(is_taken("query($v: X) {a(b: $v)}", large));
            assert!(is_taken("query A($v: X) {...f} query B($v: X) {...f ...f} fragment f on Query {a(b: $v)}", large));
            for repeated in [
                "query($v: X) {a(b: [$v, $v])}",
                "query($v: X) {a(b: {c: $v}) {d(e: $v)}}",
                "query($v: X) {a @include(if: [$v, $v])}",
                "query($v: X) @a(b: $v) {a(b: $v)}",
                "query($v: X) {a(b: $v) ...f} fragment f on Query {c(d: $v)}",
                "query A {a} query B($v: X) {a(b: [$v, $v])}",
            ] {
                assert!(!is_taken(repeated, large), "{repeated}");
            }
        }
        let often = format!("query($v: X) {{a(b: [{}])}}", "$v ".repeat(1_000));
        assert!(is_taken(&often, &json!("0198c0de-0000-7000-8000-000000000000")));
    }

    #[test]
    fn a_default_counts_where_nothing_was_sent() {
        let document = format!("query($w: X = \"{}\") {{a(b: [{}])}}", "x".repeat(16 * 1024), "$w ".repeat(70));
        assert!(!is_taken(&document, &json!(null)));
        let document = parse_query(document).unwrap();
        assert!(check_variables(&document, &Variables::from_json(json!({"w": 1}))).is_ok());
    }
}
