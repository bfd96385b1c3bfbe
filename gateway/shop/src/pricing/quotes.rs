//! GraphQL types for the prices of a cart: its charges, discount codes and shipping options.

use cart_client::quotes;
use cart_client::quotes::{CodeStatus, ShippingLimit};
use domain::{CartItemId, ChosenShipping, Money, PriceBreakdown, PricedLine};
use graphql::{ID, Object, SimpleObject};

use crate::pricing::prices::{AppliedDiscount, TaxLine};

/// The discounts, shipping, tax and total of a cart.
#[derive(Debug)]
pub struct Charges {
    /// The quote. It has no breakdown while the cart service runs an earlier release, which has no discounts.
    pub quote: cart_client::Quote,
    /// The cart's total, which stands in for the sums of a missing breakdown.
    pub cart_total: Money,
}

impl Charges {
    fn amount(&self, of: impl FnOnce(&PriceBreakdown) -> Money, otherwise: Money) -> Money {
        self.quote.breakdown.as_ref().map_or(otherwise, of)
    }

    fn zero(&self) -> Money {
        Money::zero(self.cart_total.currency())
    }
}

/// The discounts, shipping, tax and total of a cart.
#[Object]
impl Charges {
    /// The sum of the line items before discounts.
    fn items_total(&self) -> Money {
        self.amount(|breakdown| breakdown.items_total, self.cart_total)
    }

    /// The sum of the product and order discounts.
    fn discount_total(&self) -> Money {
        self.amount(|breakdown| breakdown.discount_total, self.zero())
    }

    /// The sum of the line items after discounts: itemsTotal minus discountTotal.
    fn subtotal(&self) -> Money {
        self.amount(|breakdown| breakdown.subtotal, self.cart_total)
    }

    /// The sum of the shipping discounts.
    fn shipping_discount(&self) -> Money {
        self.amount(|breakdown| breakdown.shipping_discount, self.zero())
    }

    /// The shipping cost after shipping discounts; zero if shipping is free.
    fn shipping_total(&self) -> Money {
        self.quote.charges.shipping_total
    }

    /// Tax added on top of the prices; zero if prices include tax.
    fn tax_total(&self) -> Money {
        self.quote.charges.tax_total
    }

    /// Tax included in the prices; zero if tax is added on top.
    fn included_tax(&self) -> Money {
        self.quote.charges.included_tax
    }

    /// The amount to pay: subtotal, shipping and added tax. Pass it to `checkout` as `expectedTotal`.
    fn total(&self) -> Money {
        self.quote.total
    }

    /// The discounts, in the order in which they apply.
    fn discounts(&self) -> Vec<AppliedDiscount> {
        self.quote.breakdown.iter().flat_map(|it| &it.discounts).cloned().map(AppliedDiscount::from).collect()
    }

    /// The effect of the cart's discount codes at this address, in the order in which they were entered.
    fn discount_codes(&self) -> &[CodeStatus] {
        &self.quote.discount_codes
    }

    /// One line per tax and rate; empty if the shop has no shipping zones.
    fn tax_lines(&self) -> Vec<TaxLine> {
        let taxes = self.quote.breakdown.iter().flat_map(|it| domain::TaxLine::per_tax(&it.tax_lines));
        taxes.map(TaxLine::from).collect()
    }

    /// The shipping method; null if nothing is shipped, or for a default method without a name or other details.
    fn shipping_method(&self) -> Option<ChosenShipping> {
        self.quote.breakdown.as_ref().and_then(|it| it.shipping_method.clone())
    }

    /// The price of each line item, in the cart's order.
    fn lines(&self) -> Vec<ChargedLine> {
        let Some(price) = &self.quote.breakdown else { return Vec::new() };
        self.quote.item_ids.iter().zip(&price.lines).map(|(id, line)| ChargedLine::new(*id, line, price)).collect()
    }
}

/// The price of a cart's line item for an address.
#[derive(Debug, SimpleObject)]
pub struct ChargedLine {
    /// The id of the line item.
    item_id: ID,
    /// The line before discounts. With reverse charge it is net, and with `Shop.sameNetPrices` it has the buyer's tax.
    items_total: Money,
    /// The line's share of all product and order discounts.
    discount: Money,
    /// The tax in total.
    tax: Money,
    /// The amount to pay for the line, after discounts and including tax.
    total: Money,
}

impl ChargedLine {
    fn new(item_id: CartItemId, line: &PricedLine, price: &PriceBreakdown) -> ChargedLine {
        let discounted = if price.tax_included { Ok(line.gross) } else { line.gross.minus(line.tax) };
        ChargedLine {
            items_total: discounted.and_then(|it| it.plus(line.discount)).expect("at most the cart's total"),
            item_id: item_id.to_string().into(),
            discount: line.discount,
            tax: line.tax,
            total: line.gross,
        }
    }
}

/// A shipping method with its price for a cart.
#[derive(Debug, SimpleObject)]
pub struct ShippingOption {
    /// The method's id. Pass it to `Cart.charges` and `checkout` as `shippingMethodId`.
    id: ID,
    /// Whether the method applies if a checkout names none.
    is_default: bool,
    /// The method's name; null for a default method that has none.
    name: Option<String>,
    /// Whether the shopper collects the order.
    pickup: bool,
    /// Text for the shopper, such as the pickup address and opening hours.
    description: Option<String>,
    /// The shortest estimated delivery time, in business days.
    min_days: Option<i32>,
    /// The longest estimated delivery time, in business days.
    max_days: Option<i32>,
    /// The price for this cart, after the free shipping threshold and shipping discounts.
    price: Money,
    /// The subtotal after discounts from which the method is free.
    free_from: Option<Money>,
    /// Whether the cart is within the method's limits.
    available: bool,
    /// The limit that the cart violates; null if the method is available.
    unavailable_reason: Option<ShippingLimit>,
}

impl From<quotes::ShippingOption> for ShippingOption {
    fn from(quotes::ShippingOption { method, price, unavailable_reason }: quotes::ShippingOption) -> Self {
        ShippingOption {
            id: method.id.to_string().into(),
            is_default: method.is_default,
            name: method.terms.name,
            pickup: method.terms.pickup,
            description: method.terms.description,
            min_days: method.terms.min_days,
            max_days: method.terms.max_days,
            price,
            free_from: method.terms.free_from,
            available: unavailable_reason.is_none(),
            unavailable_reason,
        }
    }
}
