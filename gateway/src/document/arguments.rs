//! Checks of variables and arguments that async-graphql makes only when it reaches a field, which is after earlier
//! mutations have run.
//!
//! A value is checked against the argument that receives it, and not against the variable's declared type. So a loosely
//! typed document, such as one that passes a `String` variable as an `ID` or a null `ID!` as an optional argument, is
//! accepted.

use std::collections::HashSet;

use async_graphql::parser::types::{ExecutableDocument, OperationDefinition, SelectionSet};
use async_graphql::registry::{MetaType, MetaTypeName};
use async_graphql::{Pos, ServerError, Value, Variables};
use async_graphql_value::Value as Argument;
use gateway_schema::{TYPES, field_of, root_type};
use graphql::input::Input;
use graphql::{Date, DateTime, Decimal};

use crate::document::executed::selected;
use crate::document::uses::Uses;
use crate::document::{Fragments, document_error};

/// The `Int` inputs that take any size, so that the service can name its own limit.
const SIZES: [&str; 1] = ["sizeBytes"];

/// Rejects a default value for a list of an unknown type, on which async-graphql's validation panics.
pub fn check_defaults(document: &ExecutableDocument) -> Result<(), ServerError> {
    let definitions = document.operations.iter().flat_map(|(_, operation)| &operation.node.variable_definitions);
    for definition in definitions.filter(|definition| definition.node.default_value.is_some()) {
        let of_type = definition.node.var_type.node.to_string();
        if is_list(&of_type) && TYPES.concrete_type_by_name(&of_type).is_none() {
            let message = format!("the variable ${} has the unknown type {of_type}", definition.node.name.node);
            return Err(document_error("GRAPHQL_VALIDATION_FAILED", message, Some(definition.pos)));
        }
    }
    Ok(())
}

/// Rejects an operation with a missing required variable or an invalid value. `variables` must include the defaults.
pub fn check_arguments(
    operation: &OperationDefinition,
    fragments: &Fragments,
    variables: &Variables,
) -> Result<(), ServerError> {
    for definition in &operation.variable_definitions {
        let (name, of_type) = (&definition.node.name.node, &definition.node.var_type.node);
        let is_missing = !of_type.nullable && !variables.contains_key(name);
        // Validation reports an unused variable.
        if is_missing && Uses::of(operation, fragments).variables.contains_key(name) {
            let message = format!("the variable ${name} of type {of_type} is required, but is missing");
            return Err(document_error("BAD_USER_INPUT", message, Some(definition.pos)));
        }
    }
    let mut check = Check { fragments, variables, visited: HashSet::new() };
    check.selection(&operation.selection_set.node, root_type(operation.ty))
}

struct Check<'a> {
    fragments: &'a Fragments,
    variables: &'a Variables,
    /// The arguments checked so far. A fragment's are checked once, however often it is spread.
    visited: HashSet<Pos>,
}

impl Check<'_> {
    fn selection(&mut self, selection: &SelectionSet, parent: &str) -> Result<(), ServerError> {
        for field in selected(selection, self.fragments, Some(self.variables)) {
            if field.arguments.is_empty() && field.selection_set.node.items.is_empty() {
                continue;
            }
            let Some(declared) = field_of(parent, &field.name.node) else { continue };
            for (name, argument) in &field.arguments {
                if let Some(input) = declared.args.get(name.node.as_str())
                    && self.visited.insert(name.pos)
                    && let Err(problem) = self.argument(&argument.node, &input.name, &input.ty)
                {
                    let message = format!("invalid argument of {}: {problem}", declared.name);
                    return Err(document_error("BAD_USER_INPUT", message, Some(argument.pos)));
                }
            }
            self.selection(&field.selection_set.node, MetaTypeName::concrete_typename(&declared.ty))?;
        }
        Ok(())
    }

    fn argument(&self, argument: &Argument, name: &str, of_type: &str) -> Result<(), String> {
        match argument {
            Argument::Variable(variable) => {
                self.variables.get(variable).map_or(Ok(()), |value| check_value(value, name, of_type))
            }
            Argument::List(items) if is_list(of_type) => {
                items.iter().try_for_each(|item| self.argument(item, name, item_type(of_type)))
            }
            Argument::Object(fields) if input_object(of_type).is_some() => {
                fields.iter().try_for_each(|(name, field)| {
                    input_field(of_type, name).map_or(Ok(()), |of_type| self.argument(field, name, of_type))
                })
            }
            Argument::List(_) => check_value(&Value::List(Vec::new()), name, of_type),
            Argument::Object(_) => check_value(&Value::Object(Default::default()), name, of_type),
            scalar => scalar.clone().into_const().map_or(Ok(()), |value| check_value(&value, name, of_type)),
        }
    }
}

/// Checks what validation leaves out. The error does not repeat the value, which may be a secret.
fn check_value(value: &Value, name: &str, of_type: &str) -> Result<(), String> {
    let expected = match (value, MetaTypeName::concrete_typename(of_type)) {
        (Value::Null, _) => return Ok(()),
        (Value::List(items), _) if is_list(of_type) => {
            return items.iter().try_for_each(|item| check_value(item, name, item_type(of_type)));
        }
        (Value::Object(fields), _) if input_object(of_type).is_some() => {
            return fields.iter().try_for_each(|(name, field)| {
                input_field(of_type, name).map_or(Ok(()), |of_type| check_value(field, name, of_type))
            });
        }
        (Value::Number(number), "Int") if SIZES.contains(&name) => match number.is_u64() {
            true => return Ok(()),
            false => "a whole number that is not negative",
        },
        (Value::Number(number), "Int") if number.as_i64().is_some_and(|number| i32::try_from(number).is_err()) => {
            "a whole number from -2147483648 to 2147483647"
        }
        (_, "Decimal") if !is::<Decimal>(value) => "a decimal number in a string, such as \"12.50\"",
        (_, "Date") if !is::<Date>(value) => "a date, such as \"2026-03-01\"",
        (_, "DateTime") if !is::<DateTime>(value) => "an RFC 3339 timestamp, such as \"2026-03-01T09:30:00Z\"",
        _ if input_object(of_type).is_some() => "an object",
        _ => return Ok(()),
    };
    Err(format!("{name} must be {expected}"))
}

fn is<T: Input>(value: &Value) -> bool {
    T::parse(Some(value.clone())).is_ok()
}

fn is_list(of_type: &str) -> bool {
    of_type.starts_with('[')
}

fn item_type(list: &str) -> &str {
    let list = list.trim_end_matches('!');
    &list[1..list.len() - 1]
}

fn input_object(of_type: &str) -> Option<&'static MetaType> {
    TYPES.concrete_type_by_name(of_type).filter(|found| matches!(found, MetaType::InputObject { .. }))
}

/// Returns the type of an input object's field.
fn input_field(of_type: &str, name: &str) -> Option<&'static str> {
    let MetaType::InputObject { input_fields, .. } = input_object(of_type)? else { return None };
    Some(input_fields.get(name)?.ty.as_str())
}
