//! Tracing spans for GraphQL operations. All requests share one route, so the span's name identifies the operation.

use async_graphql::parser::types::{OperationDefinition, OperationType, Selection};
use async_graphql::{Response, Value};
use traces::{KeyValue, Span};

use crate::http::is_request_error;

/// Maximum number of root fields in a span's name.
const NAMED_FIELDS: usize = 3;

/// Starts an operation's span, e.g. `mutation checkout`. Arguments and the client's operation name are not recorded.
pub fn begin(operation: &OperationDefinition) -> Span {
    let kind = match operation.ty {
        OperationType::Query => "query",
        OperationType::Mutation => "mutation",
        OperationType::Subscription => "subscription",
    };
    let mut span = Span::step("gateway", || format!("{kind} {}", fields(operation)).into());
    span.describe(|| [KeyValue::new("graphql.operation.type", kind)]);
    span
}

fn fields(operation: &OperationDefinition) -> String {
    let named = operation.selection_set.node.items.iter().filter_map(|item| match &item.node {
        Selection::Field(field) => Some(field.node.name.node.as_str()),
        Selection::FragmentSpread(_) | Selection::InlineFragment(_) => None,
    });
    named.take(NAMED_FIELDS).collect::<Vec<_>>().join(", ")
}

/// Ends an operation's span. A rejected operation can contain arbitrary field names, so its span gets a fixed name.
/// Only server errors mark the span as failed.
pub fn end(mut span: Span, response: &Response) {
    if is_request_error(response) {
        span.rename(|| "refused operation".to_owned());
    }
    let codes = response.errors.iter().filter_map(|error| error.extensions.as_ref()?.get("code"));
    for code in codes {
        match code {
            Value::String(code) if code == "INTERNAL" => span.fail("internal"),
            Value::String(code) if code == "UNAVAILABLE" => span.fail("unavailable"),
            _ => {}
        }
    }
}
