//! The minimum, maximum and step of a variant, counted over all its lines. Drafts and edits are exempt.

use cart_client::CartItem;
use domain::{ProductId, QuantityRule};
use service::Error;

use super::StoredCart;
use super::lines::are_equivalent;

impl StoredCart {
    /// Checks a line that had `before` units. Errors: 409 `quantity_not_allowed`.
    pub fn check_changed_quantity(&self, item: &CartItem, before: i32) -> Result<(), Error> {
        let Some(mut rule) = self.quantity_rule(item.product_id) else { return Ok(()) };
        // A cart above the maximum may need several reductions.
        rule.max = rule.max.filter(|_| item.quantity > before);
        // Personalised units are added one by one, so only checkout can require their total.
        if self.details.get(&item.product_id).is_some_and(|details| !details.rules.inputs.is_empty()) {
            (rule.min, rule.step) = (1, 1);
        }
        self.check_quantity(item, rule)
    }

    /// Checks the whole cart. Errors: 409 `quantity_not_allowed`.
    pub fn check_quantities(&self) -> Result<(), Error> {
        let mut ruled = self.cart.items.iter().filter_map(|item| Some((item, self.quantity_rule(item.product_id)?)));
        ruled.try_for_each(|(item, rule)| self.check_quantity(item, rule))
    }

    /// Returns the units that a merge takes from another cart's line. A line that both carts have stops at the maximum.
    pub(super) fn units_to_merge(&self, line: &CartItem) -> i32 {
        let is_shared = self.cart.items.iter().any(|item| are_equivalent(item, line));
        let max = self.quantity_rule(line.product_id).and_then(|rule| rule.max).filter(|_| is_shared);
        let room = max.map(|max| max.saturating_sub(self.cart.units_of(line.product_id)).cast_signed());
        room.map_or(line.quantity, |room| room.min(line.quantity))
    }

    fn quantity_rule(&self, id: ProductId) -> Option<QuantityRule> {
        self.details.get(&id)?.rules.quantity
    }

    fn check_quantity(&self, item: &CartItem, rule: QuantityRule) -> Result<(), Error> {
        let units = self.cart.units_of(item.product_id);
        let Some(required) = rule.unmet_by(units) else { return Ok(()) };
        let message = format!("the quantity of {} in the cart must be {required}, not {units}", item.name);
        Err(Error::conflict("quantity_not_allowed", message))
    }
}
