//! The inputs that a cart's lines fill in, and their surcharges. No I/O.

use cart_client::{CartItem, plain_metadata};
use domain::{CartItemId, ExchangeRates, LineInput, Money, OrderLine, ProductId, ProductInput};
use service::Error;

use super::{StoredCart, too_expensive};

impl StoredCart {
    /// Returns the current inputs of a product in the cart.
    pub fn inputs_of(&self, product_id: ProductId) -> &[ProductInput] {
        self.details.get(&product_id).map(|details| details.rules.inputs.as_slice()).unwrap_or_default()
    }

    /// Returns a line at a product's price plus the current surcharges. Errors: 409 `currency_mismatch` without a rate.
    pub(super) fn surcharged(&self, item: &CartItem, price: Money, rates: &ExchangeRates) -> Result<CartItem, Error> {
        let currency = price.currency();
        let converted = self.inputs_of(item.product_id).iter().map(|input| input.converted(rates, currency));
        let inputs = LineInput::filled(converted, &item.metadata);
        if let Some(input) = inputs.iter().find(|input| input.surcharge.is_some_and(|it| it.currency() != currency)) {
            let message = format!(
                "{} for {} has no price in {currency}, which has no exchange rate; choose another currency",
                input.label, item.name
            );
            return Err(Error::conflict("currency_mismatch", message));
        }
        Ok(CartItem { unit_price: LineInput::added_to(&inputs, price).map_err(too_expensive)?, inputs, ..item.clone() })
    }

    /// Gives a line the current surcharges of its inputs. Errors: 409 `currency_mismatch`.
    pub fn apply_surcharges(&mut self, id: CartItemId, rates: &ExchangeRates) -> Result<(), Error> {
        let item = self.item(id)?;
        *self.item_mut(id)? = self.surcharged(item, item.product_price(), rates)?;
        self.recount()
    }

    /// Gives all lines their current surcharges. A line that has none in the cart's currency stays as it is.
    pub fn follow_inputs(&mut self, rates: &ExchangeRates) -> Result<(), Error> {
        let current =
            |item: &CartItem| self.surcharged(item, item.product_price(), rates).unwrap_or_else(|_| item.clone());
        self.cart.items = self.cart.items.iter().map(current).collect();
        self.recount()
    }

    /// Returns whether a line or its product has inputs.
    pub fn has_inputs(&self) -> bool {
        self.cart.items.iter().any(|item| !item.inputs.is_empty() || !self.inputs_of(item.product_id).is_empty())
    }

    /// Checks the lines against the current inputs, and gives an order's `lines` the inputs that the cart's do not record
    /// yet. The stock reservation then checks every surcharge. Errors: 409 `item_inputs_changed`.
    pub(super) fn complete_inputs(&self, lines: &mut [OrderLine]) -> Result<(), Error> {
        for (item, line) in self.cart.items.iter().zip(lines) {
            let inputs = self.inputs_of(item.product_id);
            check_inputs(item, inputs)?;
            let unseen = inputs.iter().filter(|input| item.inputs.iter().all(|seen| seen.key != input.key));
            let free = unseen.map(|input| ProductInput { surcharge: None, ..input.clone() });
            line.inputs.extend(LineInput::filled(free, &item.metadata));
        }
        Ok(())
    }
}

/// Checks a line against its product's inputs, in any language. Errors: 409 `item_inputs_changed`.
pub fn check_inputs(item: &CartItem, inputs: &[ProductInput]) -> Result<(), Error> {
    plain_metadata::accept(inputs, "metadata", &item.metadata).map(drop).map_err(|error| {
        Error::conflict(
            "item_inputs_changed",
            format!("{}: {error}; correct the line, or add the product again", item.name),
        )
    })
}

/// Changes the product's price on a line, which keeps its surcharges.
pub(super) fn set_product_price(item: &mut CartItem, price: Money) -> Result<(), Error> {
    item.unit_price = LineInput::added_to(&item.inputs, price).map_err(too_expensive)?;
    Ok(())
}
