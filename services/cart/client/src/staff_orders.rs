//! The price of an order that staff enter.

use events::{
    Address, CartCheckoutInitiated, Money, Percent, PriceBreakdown, ProductGroupId, ProductId, ShippingMethodId, UserId,
};
use garde::Validate;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};
use utoipa::{IntoParams, ToSchema};

use crate::CartClient;
use crate::shipping::ShippingMethod;

/// The items, addresses and special prices of an order that staff enter.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct OrderTerms {
    /// 1 to 100 lines, naming each product at most once.
    #[garde(length(min = 1, max = 100), dive)]
    #[schema(min_items = 1, max_items = 100)]
    pub items: Vec<EnteredItem>,
    /// Shipping address.
    #[garde(dive)]
    pub shipping_address: Address,
    /// Billing address, if it differs.
    #[garde(dive)]
    pub billing_address: Option<Address>,
    /// A discount on all items.
    #[garde(dive)]
    pub discount: Option<ManualDiscount>,
    /// The shipping method; by default the zone's default method.
    pub shipping_method_id: Option<ShippingMethodId>,
    /// Replaces the shipping method's price and limits.
    pub shipping_price: Option<Money>,
}

/// A line that staff enter: a product, or a custom line with a name and a price.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct EnteredItem {
    /// The product; null for a custom line.
    pub product_id: Option<ProductId>,
    /// Number of units.
    #[garde(range(min = 1, max = crate::MAX_QUANTITY))]
    #[schema(minimum = 1, maximum = 999)]
    pub quantity: i32,
    /// Price of one unit; by default the product's. It includes tax where catalogue prices do.
    pub unit_price: Option<Money>,
    /// Name of a custom line.
    #[garde(inner(length(chars, max = 200)))]
    #[schema(max_length = 200)]
    pub name: Option<String>,
    /// Tax class of a custom line; by default the standard class.
    #[garde(inner(length(chars, max = 100)))]
    #[schema(max_length = 100)]
    pub tax_class: Option<String>,
    /// Whether a custom line is shipped; true by default.
    pub requires_shipping: Option<bool>,
}

/// A discount that staff give on one order. It has either `percent` or `amount`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct ManualDiscount {
    /// The percentage off.
    pub percent: Option<Percent>,
    /// The amount off, at most the sum of the items.
    pub amount: Option<Money>,
    /// The name that the customer sees.
    #[garde(inner(length(chars, max = 100)))]
    #[schema(max_length = 100)]
    pub name: Option<String>,
}

/// The price of an order that staff enter.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PricedOrder {
    /// The order's snapshot, still without its customer and payment method.
    pub snapshot: CartCheckoutInitiated,
    /// Discount, shipping and tax.
    pub breakdown: PriceBreakdown,
    /// The shipping methods for the address.
    pub shipping_methods: Vec<ShippingMethod>,
    /// The product group of each line; null for a custom line.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub group_ids: Vec<Option<ProductGroupId>>,
}

/// Query that names the buyer of an order that staff enter.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ForBuyer {
    /// The account whose customer group sets the prices; by default no group applies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user_id: Option<UserId>,
}

/// Prices orders that staff enter.
#[service::api(client = CartClient)]
pub trait StaffOrdersApi: Send + Sync {
    /// Prices an order like a checkout, with the given prices and without the shop's discounts ({access}). Stores nothing.
    /// The currency is that of the given amounts, and else that of the shipping country.
    #[post("/order-prices", staff(OrdersWrite), ignores_key, errors(409))]
    async fn price_order(
        &self,
        caller: &Caller,
        #[query(ForBuyer.user_id)] buyer: Option<UserId>,
        terms: OrderTerms,
    ) -> Result<PricedOrder, Error>;
}
