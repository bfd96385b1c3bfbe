//! GraphQL types of a price breakdown, shared by carts and orders.

use domain::{DiscountTarget, Money, TaxCategory};
use graphql::{ComplexObject, Context, Decimal, ID, SimpleObject};

use crate::settings::shop::translated_name;

/// A discount that lowered the price of a cart or order.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct AppliedDiscount {
    /// The discount's id.
    discount_id: ID,
    #[graphql(skip)]
    name: Option<String>,
    /// The code that the shopper entered; null for an automatic discount.
    code: Option<String>,
    /// The amount that the discount reduces.
    target: DiscountTarget,
    /// The percentage, e.g. "10"; null for a fixed amount.
    percent: Option<Decimal>,
    /// The amount saved.
    amount: Money,
}

#[ComplexObject]
impl AppliedDiscount {
    /// The name shown to the shopper; null if the shop gave none.
    fn name(&self, ctx: &Context<'_>) -> Option<String> {
        translated_name(ctx, self.name.as_deref())
    }
}

impl From<domain::AppliedDiscount> for AppliedDiscount {
    fn from(discount: domain::AppliedDiscount) -> Self {
        AppliedDiscount {
            discount_id: discount.id.to_string().into(),
            name: discount.name,
            code: discount.code,
            target: discount.target,
            percent: discount.percent.map(|percent| Decimal(percent.to_string())),
            amount: discount.amount,
        }
    }
}

/// One tax at one rate, on all goods and shipping that it applies to. Where several taxes apply, such as GST and PST,
/// each has its own line, and the same goods count in the `net` of each.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct TaxLine {
    /// The rate in percent, e.g. "19".
    percent: Decimal,
    #[graphql(skip)]
    name: Option<String>,
    /// The VAT category.
    category: TaxCategory,
    #[graphql(skip)]
    exemption_reason: Option<String>,
    /// Whether the buyer accounts for the VAT. The category is then EXEMPT.
    reverse_charge: bool,
    /// The taxed amount, without tax.
    net: Money,
    /// The tax.
    amount: Money,
}

#[ComplexObject]
impl TaxLine {
    /// The name of the tax, e.g. VAT; null if the shop gave none.
    fn name(&self, ctx: &Context<'_>) -> Option<String> {
        translated_name(ctx, self.name.as_deref())
    }

    /// The legal reason for an exemption.
    fn exemption_reason(&self, ctx: &Context<'_>) -> Option<String> {
        translated_name(ctx, self.exemption_reason.as_deref())
    }
}

impl From<domain::TaxLine> for TaxLine {
    fn from(line: domain::TaxLine) -> Self {
        TaxLine {
            percent: Decimal(line.rate.percent.to_string()),
            name: line.rate.name,
            category: line.rate.category,
            exemption_reason: line.rate.exemption_reason,
            reverse_charge: line.rate.reverse_charge.is_some(),
            net: line.net,
            amount: line.amount,
        }
    }
}
