//! The cost of one item of each list whose selection asks for further lists by `first`, as `related` does.
//!
//! Multiplied by the list's real length, it shows that an operation is too expensive before the inner lists are loaded.
//! Connections and lists without `first` count as empty here, because they are often far shorter than they could be.

use async_graphql::Variables;
use async_graphql::parser::types::{OperationDefinition, SelectionSet};
use async_graphql::registry::MetaTypeName;
use gateway_core::meter::ItemCosts;
use gateway_schema::{field_of, root_type};

use crate::document::Fragments;
use crate::document::executed::selected;
use crate::document::worst_case::first;

/// Computes an operation's item costs.
pub fn item_costs(operation: &OperationDefinition, fragments: &Fragments, variables: &Variables) -> ItemCosts {
    let mut walk = Walk { fragments, variables, costs: ItemCosts::new() };
    walk.cost(&operation.selection_set.node, root_type(operation.ty));
    walk.costs
}

struct Walk<'a> {
    fragments: &'a Fragments,
    variables: &'a Variables,
    costs: ItemCosts,
}

impl Walk<'_> {
    /// Returns a selection's cost, and whether it includes a list with `first`.
    fn cost(&mut self, selection: &SelectionSet, parent: &str) -> (usize, bool) {
        let (mut sum, mut has_list) = (0_usize, false);
        for field in selected(selection, self.fragments, Some(self.variables)) {
            sum = sum.saturating_add(1);
            let Some(declared) = field_of(parent, &field.name.node) else { continue };
            let (inner, has_inner_list) =
                self.cost(&field.selection_set.node, MetaTypeName::concrete_typename(&declared.ty));
            if !declared.ty.starts_with('[') {
                (sum, has_list) = (sum.saturating_add(inner), has_list || has_inner_list);
                continue;
            }
            let item = inner.saturating_add(1);
            if has_inner_list {
                self.costs.insert(field.name.pos, item);
            }
            if let Some(length) = first(field, declared, self.variables) {
                (sum, has_list) = (sum.saturating_add(item.saturating_mul(length)), true);
            }
        }
        (sum, has_list)
    }
}
