//! Stock reservations: their lines, the prices that they confirm, and why they fail.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{LineInput, Money, OrderLine, ProductId, Surcharge};

/// A quantity of one product in a stock reservation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct StockLine {
    /// Id of the product.
    pub product_id: ProductId,
    /// Number of units.
    pub quantity: u32,
}

/// The catalogue price of a product.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ProductPrice {
    /// Id of the product.
    pub product_id: ProductId,
    /// Price of one unit.
    pub unit_price: Money,
    /// The surcharges of the product's inputs, which `unit_price` does not include. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub surcharges: Vec<Surcharge>,
}

impl ProductPrice {
    /// Returns the unit price and the inputs of a line at these prices. `None` if one is not in the line's currency.
    pub fn of_line(&self, line: &OrderLine) -> Option<(Money, Vec<LineInput>)> {
        let mut inputs = line.inputs.clone();
        for input in &mut inputs {
            input.surcharge = self.surcharges.iter().find(|it| it.key == input.key).map(|it| it.amount);
        }
        let price = LineInput::added_to(&inputs, self.unit_price).ok()?;
        (price.currency() == line.unit_price.currency()).then_some((price, inputs))
    }
}

/// Reason why stock could not be reserved.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum StockRefusal {
    /// There is not enough stock.
    OutOfStock,
    /// The product's price is higher than the price in the cart.
    PriceChanged,
    /// The product is no longer in the catalogue.
    ProductUnavailable,
}

/// A line item for which stock could not be reserved.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct RefusedLine {
    /// Id of the product.
    pub product_id: ProductId,
    /// Product name, for the message to the shopper.
    #[schema(examples("Earl Grey, 100 g"))]
    pub name: String,
    /// Reason why this line item could not be reserved.
    pub refusal: StockRefusal,
}
