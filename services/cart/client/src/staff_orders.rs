//! The price of an order that staff enter.

use domain::rules::{line, not_negative};
use domain::{
    Address, Currency, DiscountId, DiscountTarget, ExchangeRates, MetadataChange, Money, OrderId, Percent,
    PriceBreakdown, ProductGroupId, ProductId, ShippingMethodId, UserId,
};
use events::CartCheckoutInitiated;
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::CartClient;
use crate::shipping::ShippingMethod;
use crate::types::fits_a_note;

/// The items, addresses and special prices of an order that staff enter.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct OrderTerms {
    /// 1 to 100 lines.
    #[garde(length(min = 1, max = 100), dive)]
    pub items: Vec<EnteredItem>,
    /// Shipping address.
    #[garde(dive)]
    #[graphql(skip)]
    pub shipping_address: Address,
    /// The billing address, if it differs. It decides the tax on items that are not shipped.
    #[garde(dive)]
    pub billing_address: Option<Address>,
    /// A discount on all items, after the shop's automatic discounts and the codes.
    #[garde(dive)]
    pub discount: Option<ManualDiscount>,
    /// The shipping method; by default the zone's default method.
    pub shipping_method_id: Option<ShippingMethodId>,
    /// Replaces the shipping method's price and limits.
    pub shipping_price: Option<Money>,
    /// Up to 5 discount codes. A code that cannot be used is an error.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 5))]
    #[schema(max_length = 100)]
    pub discount_codes: Vec<String>,
    /// Whether to leave out the shop's automatic discounts, and those of apps.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[graphql(skip)]
    pub without_automatic_discounts: bool,
    /// The buyer's EU VAT ID, up to 30 characters. It is checked as at checkout.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = 30)))]
    pub vat_id: Option<String>,
    /// The currency, e.g. CHF; by default that of the given amounts, or else that of the shipping country.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, pattern = "^[A-Z]{3}$")]
    pub currency_code: Option<Currency>,
    /// The customer's note on the order, up to 1,000 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(fits_a_note)))]
    #[schema(max_length = 1000)]
    pub note: Option<String>,
}

/// A line that staff enter: a product, or a custom line with a name and a price.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
#[graphql(input_name = "DraftOrderItemInput")]
pub struct EnteredItem {
    /// The product; null for a custom line.
    pub product_id: Option<ProductId>,
    /// Number of units.
    #[garde(range(min = 1, max = crate::MAX_QUANTITY))]
    pub quantity: i32,
    /// The price of one unit; by default the customer's when the draft is saved. It includes tax where catalogue prices
    /// do. Codes and `discount` reduce it, but automatic discounts do not.
    pub unit_price: Option<Money>,
    /// The name of a custom line, at most 200 characters.
    #[garde(inner(length(chars, max = 200)))]
    pub name: Option<String>,
    /// Tax class of a custom line; by default the standard class.
    #[garde(inner(length(chars, max = 100)))]
    pub tax_class: Option<String>,
    /// Whether a custom line is shipped; true by default.
    pub requires_shipping: Option<bool>,
    /// The line's public metadata, such as an engraving.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 100)]
    pub metadata: Vec<MetadataChange>,
}

/// A discount that staff give on one order. It has either `percent` or `amount`.
#[derive(
    Debug,
    Clone,
    Default,
    PartialEq,
    Serialize,
    Deserialize,
    ToSchema,
    Validate,
    graphql::SimpleObject,
    Bounds,
    InputObject,
)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
#[graphql(input_name = "ManualDiscountInput")]
pub struct ManualDiscount {
    /// The percentage off, above 0 and up to 100; null for an amount.
    pub percent: Option<Percent>,
    /// The amount off before reverse charge, at most the sum of the items; null for a percentage.
    pub amount: Option<Money>,
    /// The name that the customer sees, at most 100 characters.
    #[garde(inner(length(chars, max = 100)))]
    pub name: Option<String>,
}

/// The price of an order that staff enter.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PricedOrder {
    /// The order's snapshot, still without its customer and payment method.
    pub snapshot: CartCheckoutInitiated,
    /// Discount, shipping and tax.
    pub breakdown: PriceBreakdown,
    /// The shipping methods for the address. One whose price depends on the items or their tax has this order's.
    pub shipping_methods: Vec<ShippingMethod>,
    /// The product group of each line; null for a custom line.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub group_ids: Vec<Option<ProductGroupId>>,
    /// The amounts before reverse charge; absent without a VAT ID.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub consumer_amounts: Option<ConsumerAmounts>,
    /// The rates that convert gift cards and the limit of cash on delivery; absent if the shop has none.
    #[serde(default, skip_serializing_if = "ExchangeRates::is_empty")]
    pub rates: ExchangeRates,
}

impl PricedOrder {
    /// Returns the amounts that the order has without a VAT ID.
    pub fn consumer_amounts(&self) -> Result<ConsumerAmounts, Error> {
        self.consumer_amounts.map_or_else(|| ConsumerAmounts::of(&self.breakdown), Ok)
    }
}

/// An order's discount and shipping price, including tax where catalogue prices do.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ConsumerAmounts {
    /// The sum of all discounts on the goods.
    pub discount: Money,
    /// The shipping price before shipping discounts.
    pub shipping: Money,
}

impl ConsumerAmounts {
    /// Takes the amounts from a price without reverse charge.
    pub fn of(price: &PriceBreakdown) -> Result<ConsumerAmounts, Error> {
        let mut on_shipping = price.discounts.iter().filter(|discount| discount.target == DiscountTarget::Shipping);
        let shipping = on_shipping.try_fold(price.charges.shipping_total, |sum, discount| sum.plus(discount.amount));
        Ok(ConsumerAmounts {
            discount: price.items_total.minus(price.subtotal).map_err(Error::internal)?,
            shipping: shipping.map_err(Error::internal)?,
        })
    }
}

/// Request to price a draft order for its customer.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct PriceDraft {
    /// The user whose customer group and uses of discounts count.
    pub user_id: Option<UserId>,
    /// The email address whose uses of discounts count; empty if there is none.
    #[serde(default)]
    #[garde(length(chars, max = 254))]
    pub email: String,
    /// Items, addresses and prices.
    pub terms: OrderTerms,
    /// The draft's public metadata, which discount apps get.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 100)]
    pub metadata: Vec<MetadataChange>,
    /// Set when a saved draft is completed in a shop with apps. The response then lists only stored shipping methods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub saved: Option<SavedDiscounts>,
}

/// The discounts of a saved draft, so that apps get the same request as when it was saved.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct SavedDiscounts {
    /// The discount codes.
    #[garde(length(max = 5), inner(length(chars, max = 500)))]
    #[schema(max_length = 500)]
    pub codes: Vec<String>,
    /// Each line's share of the discounts.
    #[garde(length(max = 100))]
    pub lines: Vec<Money>,
}

/// Request to count an order that staff enter against the limits of its discounts.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct RedeemDiscounts {
    /// The id that the order will have.
    pub order_id: OrderId,
    /// The order's customer.
    pub user_id: UserId,
    /// The customer's email address; empty if there is none.
    #[serde(default)]
    #[garde(length(chars, max = 254))]
    pub email: String,
    /// The order's total.
    #[garde(custom(not_negative))]
    pub total: Money,
    /// The shop's discounts that the order got, each once.
    #[garde(length(max = 1000), dive)]
    pub discounts: Vec<DiscountUse>,
}

/// An order's use of a discount.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct DiscountUse {
    /// The discount.
    pub id: DiscountId,
    /// The code; null for an automatic discount.
    #[garde(inner(length(chars, max = 500)))]
    pub code: Option<String>,
    /// The redemption key of an app's discount, after the app's id and a colon.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = 200), custom(line)))]
    pub app_key: Option<String>,
    /// The amount saved.
    #[garde(custom(not_negative))]
    pub amount: Money,
}

impl DiscountUse {
    /// Returns an order's uses of the shop's discounts. A manual discount has the nil id, and is not counted.
    pub fn of(checkout: &CartCheckoutInitiated) -> Vec<DiscountUse> {
        let applied = checkout.breakdown.iter().flat_map(|breakdown| &breakdown.discounts);
        applied
            .filter(|discount| !discount.id.uuid().is_nil())
            .map(|discount| DiscountUse {
                id: discount.id,
                code: discount.code.clone(),
                app_key: discount.app.as_ref().and_then(|app| app.redemption_key()),
                amount: discount.amount,
            })
            .collect()
    }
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
    /// Prices an order like a checkout, with the given prices and without automatic discounts ({access}). Stores nothing.
    /// The currency is that of the given amounts, and else that of the shipping country.
    #[post("/order-prices", staff(OrdersWrite), ignores_key, idempotent, errors(409))]
    async fn price_order(
        &self,
        caller: &Caller,
        #[query(ForBuyer.user_id)] buyer: Option<UserId>,
        terms: OrderTerms,
    ) -> Result<PricedOrder, Error>;

    /// Prices a draft order like its customer's cart, and then applies the given prices ({access}). Stores nothing.
    #[post("/draft-prices", staff(OrdersWrite), ignores_key, idempotent, errors(409))]
    async fn price_draft(&self, caller: &Caller, input: PriceDraft) -> Result<PricedOrder, Error>;

    /// Takes one use of each discount of an order that staff enter, once per order ({access}). For the orders service.
    #[post("/redemptions", admin, ignores_key, errors(409))]
    async fn redeem_discounts(&self, caller: &Caller, input: RedeemDiscounts) -> Result<(), Error>;
}
