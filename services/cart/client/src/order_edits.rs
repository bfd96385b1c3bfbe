//! Today's prices for the variants that an edit adds to an order or removes from it.

use chrono::{DateTime, Utc};
use domain::{
    AppliedDiscount, AppliedRate, DiscountId, Money, Percent, PricingContext, ProductGroupId, ProductId, ProductInput,
    ShippingMethodId, ShippingPart,
};
use garde::Validate;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::CartClient;
use crate::order_checks::OrderSummary;
use crate::taxes::Place;

/// An order and the units that an edit changes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct EditTerms {
    /// The order's market, customer group and percentage discounts.
    #[garde(dive)]
    pub context: PricingContext,
    /// True if the order did not record the eligible products of its discounts, so that today's apply.
    #[serde(default)]
    pub context_is_derived: bool,
    /// When the order was placed; by default now.
    pub placed_at: Option<DateTime<Utc>>,
    /// How the order is taxed; null if it is not.
    #[garde(dive)]
    pub tax: Option<OrderTax>,
    /// The variants of the order and the added ones, each once.
    #[garde(length(max = 100), dive)]
    pub variants: Vec<EditedVariant>,
    /// The inputs that are filled in after the edit. Their surcharges count towards the minimums of discounts.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 5000), dive)]
    pub inputs: Vec<FilledInput>,
    /// The order before and after the edit, which a shop with a tax app requires. A variant gets the app's rate for its
    /// last line, and the zone's rate as an estimate if it has no line.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(max = 2), dive)]
    pub versions: Option<Vec<OrderSummary>>,
    /// True if the edited order gets an app's discount, so that no discount applies that is not combinable.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub combinable_only: bool,
    /// The edited order, if the apps' discounts on it are to be returned. `POST /edit-discounts` supersedes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub undiscounted: Option<OrderSummary>,
}

/// The facts that decided an order's tax.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct OrderTax {
    /// The shipping address, or the region of the pickup.
    #[garde(dive)]
    pub place: Place,
    /// The buyer's address, unless it is `place`. It decides the tax on products that are not shipped.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub billing: Option<Place>,
    /// True if `place` is the region of a pickup.
    #[serde(default)]
    pub pickup: bool,
    /// The order's shipping method, which may no longer exist.
    pub shipping_method_id: Option<ShippingMethodId>,
    /// Whether the order's prices include tax.
    pub included: bool,
    /// The buyer's verified VAT ID, if the order is reverse charged or has `billing`.
    #[garde(inner(length(chars, max = 50)))]
    pub vat_id: Option<String>,
}

/// The units of one variant in an order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct EditedVariant {
    /// Id of the variant.
    #[garde(skip)]
    pub product_id: ProductId,
    /// Units at checkout.
    #[garde(range(max = 1_000_000))]
    pub ordered: u32,
    /// Units after the edit.
    #[garde(range(max = 1_000_000))]
    pub quantity: u32,
}

/// The units of one line that have an input filled in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct FilledInput {
    /// Id of the variant.
    #[garde(skip)]
    pub product_id: ProductId,
    /// The input's key.
    #[garde(length(chars, max = 100))]
    pub key: String,
    /// Number of units.
    #[garde(range(max = 1_000_000))]
    pub quantity: u32,
}

/// The prices for an edit. Amounts include tax if the order's prices do.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct EditPrices {
    /// The variants that exist or were deleted.
    pub variants: Vec<VariantPrice>,
    /// True if no zone serves the order's place any more, so that the tax rates are unknown.
    pub lacks_zone: bool,
    /// With a tax app, one entry for each line of `versions`: its prices if the app rates it differently from its
    /// variant's last line, and otherwise null.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lines: Vec<Option<VariantPrice>>,
    /// The apps' discounts on the lines of `undiscounted` that have no redemption key.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub app_discounts: Vec<AppliedDiscount>,
}

/// The prices of one variant for an edit.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct VariantPrice {
    /// Id of the variant.
    pub product_id: ProductId,
    /// The product that it belongs to.
    pub group_id: ProductGroupId,
    /// Its price without the lists for sales, groups and quantities. In another currency if it has none in the order's.
    pub base_price: Money,
    /// The compare-at price that staff entered, or else `base_price`.
    pub regular_price: Money,
    /// The percentage that a price list took off at checkout.
    pub percent_off_at_checkout: Percent,
    /// Its tax class; null for the standard class.
    pub tax_class: Option<String>,
    /// Its tax rate today; null if it is not taxed.
    pub rate: Option<AppliedRate>,
    /// The terms for further units; null if it is not for sale.
    pub offer: Option<VariantOffer>,
}

/// The terms on which units of a variant can be added to an order today.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct VariantOffer {
    /// Name, in the caller's language.
    pub name: String,
    /// Stock keeping unit.
    pub sku: String,
    /// Whether the variant has files.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub download: bool,
    /// Whether the variant is excluded from returns.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub final_sale: bool,
    /// Whether the variant is shipped.
    pub requires_shipping: bool,
    /// Price of one unit before discounts. In another currency if it has none in the order's.
    pub unit_price: Money,
    /// The struck-out price of one unit.
    pub compare_at_price: Option<Money>,
    /// The percentage that a price list has taken off.
    pub percent_off: Percent,
    /// The percentage discounts, in the order in which they apply. Their amounts are for all units after the edit.
    pub discounts: Vec<AppliedDiscount>,
    /// The product's inputs, with their surcharges in the terms of `unit_price`. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub inputs: Vec<ProductInput>,
}

/// An order before and after an edit, whose discounts are to be quoted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct EditDiscountTerms {
    /// The order's market, customer group and percentage discounts.
    #[garde(dive)]
    pub context: PricingContext,
    /// The order before the edit.
    #[garde(dive)]
    pub before: QuotedOrder,
    /// The order after the edit.
    #[garde(dive)]
    pub after: QuotedOrder,
    /// That order without the added units that replace none; by default `before`.
    #[garde(dive)]
    pub kept: Option<QuotedOrder>,
    /// The order's shipping method, which may no longer exist; null for the zone's default.
    pub method_id: Option<ShippingMethodId>,
    /// The shop's discounts that the order has.
    #[garde(length(max = 1000), dive)]
    pub discounts: Vec<UsedDiscount>,
}

/// An order that is quoted as a cart, at its lines' unit prices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct QuotedOrder {
    /// The order.
    #[garde(dive)]
    pub order: OrderSummary,
    /// The positions of the lines whose price staff set, from 0.
    #[garde(length(max = 100), inner(range(max = 99)))]
    #[schema(maximum = 99)]
    pub priced_by_staff: Vec<u32>,
}

/// One of the shop's discounts in an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct UsedDiscount {
    /// Id of the discount.
    #[garde(skip)]
    pub id: DiscountId,
    /// The code that was entered; null for an automatic discount.
    #[garde(length(chars, max = 500))]
    pub code: Option<String>,
}

/// The discounts that a cart would get today, before and after an edit.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct EditDiscounts {
    /// Those of the order before the edit.
    pub before: QuotedDiscounts,
    /// Those of the order after the edit.
    pub after: QuotedDiscounts,
    /// Those of the units that the edit keeps or swaps.
    pub kept: QuotedDiscounts,
}

/// The discounts of a quoted order. None needs a new redemption.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct QuotedDiscounts {
    /// The discounts that apply, with the positions of the order's lines.
    pub applied: Vec<AppliedDiscount>,
    /// True if the one discount in `applied` is not combinable.
    pub is_exclusive: bool,
    /// The apps' offers on shipping.
    pub shipping: Vec<ShippingDiscount>,
}

/// A discount on shipping that has no conditions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct ShippingDiscount {
    /// Id of the discount.
    pub id: DiscountId,
    /// Its percentage, if it has one.
    pub percent: Option<Percent>,
    /// Otherwise, the most that it saves.
    pub amount: Money,
}

/// An order before and after an edit, whose shipping is to be quoted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct EditShippingTerms {
    /// The order's market and customer group.
    #[garde(dive)]
    pub context: PricingContext,
    /// The order before the edit.
    #[garde(dive)]
    pub before: OrderSummary,
    /// The order after the edit.
    #[garde(dive)]
    pub after: OrderSummary,
    /// The order's shipping method, which may no longer exist; null for the zone's default.
    pub method_id: Option<ShippingMethodId>,
    /// The order's discounts on goods.
    #[garde(length(max = 1000))]
    pub discount_ids: Vec<DiscountId>,
    /// The order's discounts on shipping.
    #[garde(length(max = 1000))]
    pub shipping_discount_ids: Vec<DiscountId>,
    /// Further discounts on shipping before the edit. One that the shop still stores has its stored terms instead.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 1000), dive)]
    pub discounts_before: Vec<ShippingDiscount>,
    /// Likewise, after the edit.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 1000), dive)]
    pub discounts_after: Vec<ShippingDiscount>,
    /// An amount that staff add to the shipping cost.
    pub entered: Option<Money>,
}

/// Today's shipping quotes for an edit, compared.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct EditShipping {
    /// The quote after the edit less the one before it, with tax if the order's prices include it. Null if the method
    /// has no price for one of them, or the terms of a shipping discount or a shipped product are unknown.
    pub change: Option<Money>,
    /// The entered amount, or else the quote after the edit, by tax rate.
    pub parts: Vec<ShippingPart>,
}

/// Prices the variants, discounts and shipping of order edits.
#[service::api(client = CartClient)]
pub trait EditPricesApi: Send + Sync {
    /// Prices variants in the context of an order (ADMIN role). Stores nothing. For the orders service only.
    #[post("/edit-prices", admin, ignores_key, idempotent, errors(409))]
    async fn edit_prices(&self, caller: &Caller, terms: EditTerms) -> Result<EditPrices, Error>;

    /// Quotes an order's discounts before and after an edit (ADMIN role). Stores nothing. For the orders service only.
    #[post("/edit-discounts", admin, ignores_key, idempotent,
        errors(409 = "`app_discount_unavailable` if an app does not reply"))]
    async fn edit_discounts(&self, caller: &Caller, terms: EditDiscountTerms) -> Result<EditDiscounts, Error>;

    /// Quotes an order's shipping before and after an edit (ADMIN role). Stores nothing. For the orders service only.
    #[post("/edit-shipping", admin, ignores_key, idempotent, errors(409))]
    async fn edit_shipping(&self, caller: &Caller, terms: EditShippingTerms) -> Result<EditShipping, Error>;
}
