//! Prices of carts before the address is complete: their discounts, and their shipping options.

use domain::{AppliedDiscount, CartId, Money, OrderId};
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::shipping::ShippingMethod;
use crate::{CartClient, ListCarts, Quote, SendTo, Visibility};

/// The price of a cart's goods, without shipping and added tax.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CartPrice {
    /// Cart id.
    pub cart_id: CartId,
    /// Sum of the product and order discounts.
    pub discount_total: Money,
    /// Sum of the lines after discounts.
    pub subtotal: Money,
    /// The product and order discounts, in the order in which they apply.
    pub discounts: Vec<AppliedDiscount>,
    /// The codes on the cart, in the order in which they were entered.
    pub discount_codes: Vec<CodeStatus>,
    /// Whether any line is shipped; true for an empty cart.
    pub requires_shipping: bool,
    /// Absent unless the subtotal is below the shop's minimum order value.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub below_minimum: Option<BelowMinimum>,
}

/// The gap between a cart's subtotal and the minimum order value.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct BelowMinimum {
    /// The minimum order value in the cart's currency.
    pub minimum: Money,
    /// The amount to add before checkout.
    pub missing: Money,
}

/// A discount code on a cart, and its effect.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "CartDiscountCode", complex)]
pub struct CodeStatus {
    /// The code.
    pub code: String,
    /// Whether the code must be removed before checkout, for example because it has expired.
    pub blocks_checkout: bool,
    /// Why the code does not apply, as an error code; null if it applies.
    #[graphql(skip)]
    pub problem_code: Option<String>,
    /// Why the code does not apply, in English; null if it applies.
    pub problem: Option<String>,
    /// The minimum subtotal, if the cart misses it.
    pub min_subtotal: Option<Money>,
    /// The minimum quantity, if the cart misses it.
    pub min_quantity: Option<u32>,
    /// The shipping countries that the code is limited to, if that is why it does not apply; otherwise empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub country_codes: Vec<String>,
    /// The caller's unpaid order that has the code's last use. Cancelling that order frees the code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unpaid_order_id: Option<OrderId>,
}

#[graphql::ComplexObject]
impl CodeStatus {
    /// Whether the code applies. A shipping code applies if its conditions hold, whatever shipping will cost.
    fn applied(&self) -> bool {
        self.problem_code.is_none()
    }

    /// Why the code does not apply, as an error code such as DISCOUNT_EXPIRED; null if it applies.
    fn problem_code(&self) -> Option<String> {
        self.problem_code.as_ref().map(|code| code.to_uppercase())
    }
}

impl CodeStatus {
    /// Describes a code that was refused with this error, and is therefore not on the cart. `None` if the error is not
    /// about the code's discount.
    pub fn refused(code: &str, error: &Error) -> Option<CodeStatus> {
        // An error has no place for values, so the minimum is read back from the two messages below.
        let minimum = |of: &str| error.message.rsplit_once(AT_LEAST).filter(|_| error.code == of)?.1.split_once(' ');
        error.code.starts_with("discount_").then(|| CodeStatus {
            code: code.to_owned(),
            blocks_checkout: false,
            problem_code: Some(error.code.to_string()),
            problem: Some(error.message.to_string()),
            min_subtotal: minimum(MINIMUM_SUBTOTAL)
                .and_then(|(amount, currency)| Money::parse(amount, currency.parse().ok()?).ok()),
            min_quantity: minimum(MINIMUM_QUANTITY).and_then(|(quantity, _)| quantity.parse().ok()),
            country_codes: Vec::new(),
            unpaid_order_id: unpaid_order(error),
        })
    }
}

const MINIMUM_SUBTOTAL: &str = "discount_minimum_subtotal";
const MINIMUM_QUANTITY: &str = "discount_minimum_quantity";
const AT_LEAST: &str = " at least ";
const OWN_ORDER: &str = " your unpaid order ";

/// Rewords the error for a code whose last use an unpaid order of the customer has. `order` is `None` for an order that
/// only has the customer's email address.
pub fn held_by_order(mut error: Error, code: &str, order: Option<OrderId>) -> Error {
    let order = order.map_or(" an unpaid order with your email address".to_owned(), |id| format!("{OWN_ORDER}{id}"));
    error.message =
        format!("the code {code} is in use by{order}; pay for that order, or cancel it to free the code").into();
    error
}

/// Reads the order back from the message of [`held_by_order`].
pub fn unpaid_order(error: &Error) -> Option<OrderId> {
    error.message.rsplit_once(OWN_ORDER)?.1.split_once(';')?.0.parse().ok()
}

/// Returns the 409 error for a code whose minimum subtotal the cart misses.
pub fn below_subtotal(code: &str, minimum: Money) -> Error {
    Error::conflict(MINIMUM_SUBTOTAL, format!("the code {code} requires eligible items worth{AT_LEAST}{minimum}"))
}

/// Returns the 409 error for a code whose minimum quantity the cart misses.
pub fn below_quantity(code: &str, minimum: u32) -> Error {
    Error::conflict(MINIMUM_QUANTITY, format!("the code {code} requires{AT_LEAST}{minimum} eligible items"))
}

/// The prices of several carts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CartPriceList {
    /// The prices, in no particular order.
    pub items: Vec<CartPrice>,
}

/// The limit of a shipping method that a cart violates.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum ShippingLimit {
    /// The cart is too light.
    MinWeight,
    /// The cart is too heavy.
    MaxWeight,
    /// The subtotal after discounts is too low.
    MinSubtotal,
    /// The subtotal after discounts is too high.
    MaxSubtotal,
    /// The cart has none of the shipping classes that the method is limited to.
    ShippingClass,
}

/// A shipping method with its price for one cart.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ShippingOption {
    /// The method.
    pub method: ShippingMethod,
    /// The price after the free shipping threshold and shipping discounts.
    pub price: Money,
    /// The limit that the cart violates; null if the method is available.
    pub unavailable_reason: Option<ShippingLimit>,
}

/// The shipping options of one cart.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CartShippingOptions {
    /// Cart id.
    pub cart_id: CartId,
    /// The options, the default first. A country without a zone has only pickup methods. Empty if nothing is shipped.
    pub options: Vec<ShippingOption>,
}

/// The shipping options of several carts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ShippingOptionList {
    /// One entry per cart, in no particular order.
    pub items: Vec<CartShippingOptions>,
}

/// Prices carts. Carts that the caller may not see are omitted. Errors: more than [`crate::MAX_CARTS`] ids.
#[service::api(client = CartClient, tag = "cart")]
pub trait QuotesApi: Send + Sync {
    /// Quotes discounts, shipping, tax and total of a cart for an address.
    #[get("/cart/{id}/charges", public, id = "quote_cart",
        errors(409 = "`destination_not_served`, `shipping_method_unavailable`, `tax_unavailable`"))]
    async fn quote(&self, caller: &Caller, id: CartId, to: &SendTo) -> Result<Quote, Error>;

    /// Returns the discounts and subtotal of several carts, omitting carts that the caller may not see.
    #[get("/carts/prices", public, id = "list_cart_prices", list = CartPriceList)]
    async fn cart_prices(
        &self,
        caller: &Caller,
        #[query(ListCarts.ids)] cart_ids: &[CartId],
        #[query(Visibility.unseen)] unseen: bool,
    ) -> Result<Vec<CartPrice>, Error>;

    /// Returns the shipping options of several carts for an address, omitting carts that the caller may not see. With
    /// `shipping_method_id`, it returns only that option.
    #[get("/carts/shipping-options", public, id = "list_shipping_options", list = ShippingOptionList)]
    async fn shipping_options(
        &self,
        caller: &Caller,
        to: &SendTo,
        #[query(ListCarts.ids)] cart_ids: &[CartId],
    ) -> Result<Vec<CartShippingOptions>, Error>;
}
