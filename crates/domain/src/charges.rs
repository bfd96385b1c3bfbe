//! The shipping and tax totals of an order.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Currency, Money};

/// Shipping and tax amounts of an order, based on its shipping address.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Charges {
    /// Shipping cost; zero if shipping is free.
    pub shipping_total: Money,
    /// Tax added on top of the prices; zero if prices include tax.
    pub tax_total: Money,
    /// Tax included in the prices; zero if tax is added on top.
    pub included_tax: Money,
}

impl Charges {
    /// Returns zero shipping and tax.
    pub fn none(currency: Currency) -> Charges {
        let nothing = Money::zero(currency);
        Charges { shipping_total: nothing, tax_total: nothing, included_tax: nothing }
    }
}

/// The tax rate of a shipping zone. It applies to goods and shipping together.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TaxRate {
    /// The rate in thousandths of a percent: 19 % is 19000. A fourth decimal is rounded, and `breakdown` has it.
    #[schema(examples(19000))]
    pub thousandths: u32,
    /// True if prices include the tax, false if it is added on top.
    pub included: bool,
}
