//! Document rewriting that makes async-graphql execute operations as the specification requires.
//!
//! async-graphql executes a field once per selection, and treats an omitted variable as null. This module merges root
//! fields with the same response key, and removes arguments whose variable was omitted:
//! <https://spec.graphql.org/October2021/#CollectFields()>, `#CoerceArgumentValues()`. Nested fields may still repeat:
//! they have no side effects, and those open to every caller are loaded once, through the loaders.

use std::collections::{HashMap, HashSet};
use std::mem::take;

use async_graphql::parser::types::{
    Directive, DocumentOperations, ExecutableDocument, Field, InlineFragment, OperationDefinition, OperationType,
    Selection, SelectionSet,
};
use async_graphql::{Name, Positioned, Value, Variables};
use async_graphql_value::Value as Argument;
use gateway_schema::root_type;

use crate::document::uses::Uses;
use crate::document::{Fragments, operation};

/// Returns the rewritten document for one operation. `variables` must include the default values.
pub fn executed(document: &ExecutableDocument, name: Option<&str>, variables: &Variables) -> ExecutableDocument {
    let mut executed = document.clone();
    let Some(original) = operation(document, name) else { return executed };
    let unsent = unsent(original, variables);
    if unsent.is_empty() && !may_repeat(&original.selection_set.node) {
        return executed;
    }
    let ExecutableDocument { operations, fragments } = &mut executed;
    let Some(operation) = alone(operations, name) else { return executed };
    let before = Uses::of(operation, fragments);
    leave_out(&mut operation.selection_set.node, &unsent);
    fragments.values_mut().for_each(|fragment| leave_out(&mut fragment.node.selection_set.node, &unsent));
    let mut root = Root::new(operation.ty, fragments, variables);
    root.add(take(&mut operation.selection_set.node.items));
    operation.selection_set.node.items = root.items;

    // Validation rejects unused variables and fragments. Drop those that only the rewrite made unused.
    let uses = Uses::of(operation, fragments);
    operation.variable_definitions.retain(|definition| {
        let name = &definition.node.name.node;
        uses.variables.contains_key(name) || !before.variables.contains_key(name)
    });
    if document.operations.iter().count() > 1 {
        fragments.retain(|name, _| uses.fragments.contains(name));
    }
    executed
}

/// Returns the optional variables that have neither a value nor a default. Required ones are checked earlier.
fn unsent(operation: &OperationDefinition, variables: &Variables) -> HashSet<Name> {
    let definitions = operation.variable_definitions.iter().map(|definition| &definition.node);
    let unsent = definitions.filter(|definition| {
        definition.var_type.node.nullable
            && definition.default_value.is_none()
            && !variables.contains_key(&definition.name.node)
    });
    unsent.map(|definition| definition.name.node.clone()).collect()
}

fn may_repeat(root: &SelectionSet) -> bool {
    let mut keys = HashSet::new();
    root.items.iter().any(|item| match &item.node {
        Selection::Field(field) => !keys.insert(&field.node.response_key().node),
        Selection::FragmentSpread(_) | Selection::InlineFragment(_) => true,
    })
}

/// Removes the other operations, because they may need what the rewrite removes from shared fragments.
fn alone<'a>(operations: &'a mut DocumentOperations, name: Option<&str>) -> Option<&'a mut OperationDefinition> {
    match operations {
        DocumentOperations::Single(operation) => Some(&mut operation.node),
        DocumentOperations::Multiple(operations) => {
            operations.retain(|other, _| name.is_none_or(|name| other.as_str() == name));
            operations.values_mut().next().map(|operation| &mut operation.node)
        }
    }
}

/// Removes arguments and input object fields whose value is an omitted variable.
fn leave_out(selection: &mut SelectionSet, unsent: &HashSet<Name>) {
    for item in &mut selection.items {
        match &mut item.node {
            Selection::Field(field) => {
                field.node.arguments.retain(|(_, value)| !is_unsent(&value.node, unsent));
                field.node.arguments.iter_mut().for_each(|(_, value)| leave_out_of(&mut value.node, unsent));
                leave_out(&mut field.node.selection_set.node, unsent);
            }
            Selection::InlineFragment(fragment) => leave_out(&mut fragment.node.selection_set.node, unsent),
            Selection::FragmentSpread(_) => {}
        }
    }
}

/// In a list, an omitted variable becomes null, so that the other items keep their positions.
fn leave_out_of(argument: &mut Argument, unsent: &HashSet<Name>) {
    match argument {
        Argument::Object(fields) => {
            fields.retain(|_, value| !is_unsent(value, unsent));
            fields.values_mut().for_each(|value| leave_out_of(value, unsent));
        }
        Argument::List(values) => values.iter_mut().for_each(|value| match is_unsent(value, unsent) {
            true => *value = Argument::Null,
            false => leave_out_of(value, unsent),
        }),
        _ => {}
    }
}

fn is_unsent(argument: &Argument, unsent: &HashSet<Name>) -> bool {
    matches!(argument, Argument::Variable(name) if unsent.contains(name))
}

/// The root selection, with each response key once.
struct Root<'a> {
    type_name: &'static str,
    fragments: &'a mut Fragments,
    variables: &'a Variables,
    /// The index in `items` of the first field with each response key.
    places: HashMap<Name, usize>,
    items: Vec<Positioned<Selection>>,
}

impl<'a> Root<'a> {
    fn new(kind: OperationType, fragments: &'a mut Fragments, variables: &'a Variables) -> Self {
        Self { type_name: root_type(kind), fragments, variables, places: HashMap::new(), items: Vec::new() }
    }

    /// Adds fields, including those of fragments. The emptied fragments stay, so that validation sees their directives
    /// and a second spread adds nothing. Skipped selections are left unchanged.
    fn add(&mut self, items: Vec<Positioned<Selection>>) {
        for mut item in items {
            let is_executed = is_executed(item.node.directives(), self.variables);
            match item.node {
                Selection::Field(field) if is_executed => self.add_field(field),
                _ => {
                    let inner = if is_executed { self.take_from(&mut item.node) } else { Vec::new() };
                    self.items.push(item);
                    self.add(inner);
                }
            }
        }
    }

    /// Takes the root selections out of a fragment.
    fn take_from(&mut self, fragment: &mut Selection) -> Vec<Positioned<Selection>> {
        let (condition, selection) = match fragment {
            Selection::Field(_) => return Vec::new(),
            Selection::InlineFragment(fragment) => {
                (fragment.node.type_condition.as_ref(), &mut fragment.node.selection_set)
            }
            Selection::FragmentSpread(spread) => match self.fragments.get_mut(&spread.node.fragment_name.node) {
                Some(fragment) => (Some(&fragment.node.type_condition), &mut fragment.node.selection_set),
                None => return Vec::new(),
            },
        };
        match condition.is_none_or(|condition| condition.node.on.node == self.type_name) {
            true => take(&mut selection.node.items),
            false => Vec::new(),
        }
    }

    /// Adds a field, or merges its selections into an earlier field with the same response key.
    fn add_field(&mut self, field: Positioned<Field>) {
        let Positioned { pos, node: field } = field;
        let place = *self.places.entry(field.response_key().node.clone()).or_insert(self.items.len());
        match self.items.get_mut(place).map(|item| &mut item.node) {
            Some(Selection::Field(first)) => {
                first.node.selection_set.node.items.extend(field.selection_set.node.items);
                let selection_set = Positioned::new(SelectionSet::default(), pos);
                let rest = InlineFragment { type_condition: None, directives: field.directives, selection_set };
                self.items.push(Positioned::new(Selection::InlineFragment(Positioned::new(rest, pos)), pos));
            }
            _ => self.items.push(Positioned::new(Selection::Field(Positioned::new(field, pos)), pos)),
        }
    }
}

/// Returns the fields of a selection and of its fragments, which must have no cycles. With `variables`, skipped fields
/// are left out. The schema has no interfaces or unions, so every fragment of a valid document applies.
pub fn selected<'a>(
    selection: &'a SelectionSet,
    fragments: &'a Fragments,
    variables: Option<&Variables>,
) -> Vec<&'a Field> {
    let mut fields = Vec::with_capacity(selection.items.len());
    for item in &selection.items {
        if variables.is_some_and(|variables| !is_executed(item.node.directives(), variables)) {
            continue;
        }
        let inner = match &item.node {
            Selection::Field(field) => {
                fields.push(&field.node);
                continue;
            }
            Selection::InlineFragment(fragment) => &fragment.node.selection_set,
            Selection::FragmentSpread(spread) => match fragments.get(&spread.node.fragment_name.node) {
                Some(fragment) => &fragment.node.selection_set,
                None => continue,
            },
        };
        fields.extend(selected(&inner.node, fragments, variables));
    }
    fields
}

/// Whether `@include` and `@skip` allow a selection. As in async-graphql, any value but `true` counts as false.
/// Validation rejects other directives.
fn is_executed(directives: &[Positioned<Directive>], variables: &Variables) -> bool {
    directives.iter().all(|directive| {
        let is_true = match directive.node.get_argument("if").map(|condition| &condition.node) {
            Some(Argument::Variable(name)) => variables.get(name) == Some(&Value::Boolean(true)),
            condition => condition == Some(&Argument::Boolean(true)),
        };
        match directive.node.name.node.as_str() {
            "include" => is_true,
            "skip" => !is_true,
            _ => false,
        }
    })
}
