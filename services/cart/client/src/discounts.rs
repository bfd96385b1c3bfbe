//! Discounts, their codes, and the codes on a cart.

use chrono::{DateTime, NaiveDate, Utc};
use domain::{CartId, CategoryId, DiscountId, DiscountTarget, Money, Percent, ProductGroupId, ProductId};
use garde::Validate;
use graphql::InputObject;
use graphql::input::null_clears;
use openapi::{Bounds, IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, Page, PageQuery};

use crate::{Cart, CartClient};

/// Maximum length of a code, in characters.
pub const MAX_CODE_CHARS: usize = 64;
/// Maximum number of automatic discounts that are enabled and have not ended.
pub const MAX_AUTOMATIC: i64 = 2_000;
/// Maximum size of a page of generated codes.
pub const MAX_CODES_PER_PAGE: u16 = 1_000;

/// The value and conditions of a discount. Exactly one of `percent` and `amount` is required.
#[derive(
    Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, graphql::SimpleObject, Bounds, InputObject,
)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct DiscountTerms {
    /// The amount that the discount reduces.
    pub target: DiscountTarget,
    /// The percentage off, above 0 and up to 100, with up to three decimal places; null for a fixed amount.
    pub percent: Option<Percent>,
    /// Fixed amount off, once per order. In other currencies it is converted at their exchange rate.
    /// An automatic discount is converted only from the shop's currency.
    pub amount: Option<Money>,
    /// The name shown to shoppers, up to 100 characters.
    #[garde(length(chars, max = 100))]
    pub name: Option<String>,
    /// The code that all shoppers can enter, 1 to 64 characters in any letter case. Without one the discount is
    /// automatic, unless it requires generated codes.
    #[garde(length(chars, min = 1, max = MAX_CODE_CHARS))]
    pub code: Option<String>,
    /// True for a discount that has only generated codes. Default: false.
    #[serde(default)]
    #[graphql(skip_output)]
    pub requires_code: bool,
    /// The first day, in the shop's time zone.
    pub starts_on: Option<NaiveDate>,
    /// The last day, in the shop's time zone.
    pub ends_on: Option<NaiveDate>,
    /// Up to 500 eligible products or single variants. If all three lists are empty, every product is eligible.
    #[serde(default)]
    #[garde(length(max = 500))]
    pub product_ids: Vec<ProductId>,
    /// Up to 500 eligible products with all their variants.
    #[serde(default)]
    #[garde(length(max = 500))]
    pub product_group_ids: Vec<ProductGroupId>,
    /// Up to 500 eligible categories, with their subcategories and the products that match their rules.
    #[serde(default)]
    #[garde(length(max = 500))]
    pub category_ids: Vec<CategoryId>,
    /// Whether items with a struck-out price neither get the discount nor count towards its conditions. Default: false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub exclude_sale_items: bool,
    /// Minimum sum of the eligible line items. It is converted like `amount`.
    pub min_subtotal: Option<Money>,
    /// The minimum number of eligible units.
    #[garde(range(min = 1, max = 100_000))]
    pub min_quantity: Option<i32>,
    /// Limits a percentage off products to the units that others qualify for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    #[graphql(name = "buyXGetY")]
    pub buy_x_get_y: Option<BuyXGetY>,
    /// The shipping countries to which the discount is limited, as two-letter codes. Empty or absent for all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 300))]
    #[schema(max_length = 2)]
    pub country_codes: Vec<String>,
    /// The maximum number of orders, including past ones. Failed and cancelled orders do not count.
    #[garde(range(min = 1, max = 1_000_000_000))]
    pub usage_limit: Option<i32>,
    /// The maximum number of orders per account or email address, including past ones.
    #[garde(range(min = 1, max = 1_000_000_000))]
    pub per_customer_limit: Option<i32>,
    /// Whether it applies together with other discounts. Default: true.
    #[serde(default = "combinable_by_default")]
    pub combinable: bool,
    /// Among discounts with one target, lower numbers apply first. Default: 0.
    #[serde(default)]
    #[garde(range(min = -1_000_000, max = 1_000_000))]
    pub priority: i32,
}

/// The condition of a buy X, get Y discount. If all three lists are empty, the discount's eligible products qualify.
#[derive(
    Debug,
    Clone,
    Default,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    ToSchema,
    Validate,
    graphql::SimpleObject,
    Bounds,
    InputObject,
)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "BuyXGetYInput")]
pub struct BuyXGetY {
    /// The number of qualifying units to buy, 1 to 999.
    #[garde(range(min = 1, max = 999))]
    pub buy_quantity: i32,
    /// The number of further eligible units that are discounted, cheapest first, 1 to 999.
    #[garde(range(min = 1, max = 999))]
    pub get_quantity: i32,
    /// The maximum number of times that it applies to one order, 1 to 999.
    #[garde(range(min = 1, max = 999))]
    pub max_per_order: Option<i32>,
    /// Up to 500 qualifying products or single variants.
    #[serde(default)]
    #[garde(length(max = 500))]
    #[graphql(default = [])]
    pub product_ids: Vec<ProductId>,
    /// Up to 500 qualifying products with all their variants.
    #[serde(default)]
    #[garde(length(max = 500))]
    #[graphql(default = [])]
    pub product_group_ids: Vec<ProductGroupId>,
    /// Up to 500 qualifying categories. Their subcategories qualify too.
    #[serde(default)]
    #[garde(length(max = 500))]
    #[graphql(default = [])]
    pub category_ids: Vec<CategoryId>,
}

fn combinable_by_default() -> bool {
    true
}

impl DiscountTerms {
    /// Returns the default terms, which still need a `percent` or an `amount`.
    pub fn new(target: DiscountTarget) -> DiscountTerms {
        DiscountTerms {
            target,
            percent: None,
            amount: None,
            name: None,
            code: None,
            requires_code: false,
            starts_on: None,
            ends_on: None,
            product_ids: Vec::new(),
            product_group_ids: Vec::new(),
            category_ids: Vec::new(),
            exclude_sale_items: false,
            min_subtotal: None,
            min_quantity: None,
            buy_x_get_y: None,
            country_codes: Vec::new(),
            usage_limit: None,
            per_customer_limit: None,
            combinable: true,
            priority: 0,
        }
    }

    /// Returns the categories of `buy_x_get_y`.
    pub fn qualifying_categories(&self) -> &[CategoryId] {
        self.buy_x_get_y.as_ref().map_or(&[], |offer| &offer.category_ids)
    }

    /// Returns whether the discount applies without a code.
    pub fn is_automatic(&self) -> bool {
        self.code.is_none() && !self.requires_code
    }
}

/// Changes to a discount. An absent field keeps its value, null clears an optional one, and `[]` clears a list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(default, deny_unknown_fields)]
pub struct UpdateDiscount {
    /// The amount that the discount reduces.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub target: Option<DiscountTarget>,
    /// The percentage off, above 0 and up to 100, with up to three decimal places.
    #[serde(deserialize_with = "json::present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Percent>)]
    pub percent: Option<Option<Percent>>,
    /// The fixed amount off, once per order. In other currencies it is converted at their exchange rate. An automatic
    /// discount is converted only from the shop's currency.
    #[serde(deserialize_with = "json::present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Money>)]
    pub amount: Option<Option<Money>>,
    /// The name shown to shoppers, up to 100 characters.
    #[serde(deserialize_with = "json::present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, max_length = 100)]
    pub name: Option<Option<String>>,
    /// The code that shoppers enter, 1 to 64 characters in any letter case. Without one the discount is automatic,
    /// unless `requires_code` is true.
    #[serde(deserialize_with = "json::present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 64)]
    pub code: Option<Option<String>>,
    /// True for a discount that has only generated codes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub requires_code: Option<bool>,
    /// First day, in the shop's time zone.
    #[serde(deserialize_with = "json::present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<NaiveDate>)]
    pub starts_on: Option<Option<NaiveDate>>,
    /// Last day, in the shop's time zone.
    #[serde(deserialize_with = "json::present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<NaiveDate>)]
    pub ends_on: Option<Option<NaiveDate>>,
    /// Up to 500 eligible products or single variants. Without products, groups and categories, every product is
    /// eligible.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 500)]
    #[graphql(with = null_clears)]
    pub product_ids: Option<Vec<ProductId>>,
    /// Up to 500 eligible products with all their variants.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 500)]
    #[graphql(with = null_clears)]
    pub product_group_ids: Option<Vec<ProductGroupId>>,
    /// Up to 500 eligible categories, with their subcategories and the products that match their rules.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 500)]
    #[graphql(with = null_clears)]
    pub category_ids: Option<Vec<CategoryId>>,
    /// Whether items with a struck-out price neither get the discount nor count towards its conditions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exclude_sale_items: Option<bool>,
    /// The minimum sum of the eligible line items. In other currencies it is converted at their exchange rate.
    #[serde(deserialize_with = "json::present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Money>)]
    pub min_subtotal: Option<Option<Money>>,
    /// Minimum number of eligible units.
    #[serde(deserialize_with = "json::present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<i32>, minimum = 1, maximum = 100_000)]
    pub min_quantity: Option<Option<i32>>,
    /// Limits a percentage off products to the units that others qualify for.
    #[serde(deserialize_with = "json::present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<BuyXGetY>)]
    #[graphql(name = "buyXGetY")]
    pub buy_x_get_y: Option<Option<BuyXGetY>>,
    /// The shipping countries to which the discount is limited, as ISO 3166-1 alpha-2 codes. Empty for all.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 300, max_length = 2)]
    #[graphql(with = null_clears)]
    pub country_codes: Option<Vec<String>>,
    /// The maximum number of orders, including past ones. Failed and cancelled orders do not count. It must not be
    /// below the number of uses so far.
    #[serde(deserialize_with = "json::present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<i32>, minimum = 1, maximum = 1_000_000_000)]
    pub usage_limit: Option<Option<i32>>,
    /// Maximum number of orders per account or email address, including past ones.
    #[serde(deserialize_with = "json::present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<i32>, minimum = 1, maximum = 1_000_000_000)]
    pub per_customer_limit: Option<Option<i32>>,
    /// Whether the discount applies together with others. A new discount does by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub combinable: Option<bool>,
    /// Among discounts with one target, lower numbers apply first. A new discount has 0 by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = -1000000, maximum = 1000000)]
    pub priority: Option<i32>,
    /// True disables the discount, and false enables it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub disabled: Option<bool>,
}

/// Whether a discount can be used today.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum DiscountStatus {
    /// It can be used.
    Active,
    /// Its first day is in the future.
    Scheduled,
    /// Its last day has passed.
    Expired,
    /// It has reached its usage limit.
    Exhausted,
    /// An admin has disabled it.
    Disabled,
}

/// A discount with its usage.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Discount {
    /// The discount's id.
    pub id: DiscountId,
    /// Its value and conditions.
    #[graphql(flatten)]
    pub terms: DiscountTerms,
    /// Whether the discount can be used today.
    pub status: DiscountStatus,
    /// The number of single-use codes.
    pub generated_code_count: i64,
    /// Number of pending and confirmed orders that use it, plus its uses before it was imported.
    pub usage_count: i64,
    /// The sum of the totals of its confirmed orders, per currency. Cancelled orders are left out; other refunds are
    /// not deducted.
    pub revenue: Vec<Money>,
    /// The sum that the discount saved on its confirmed orders, per currency.
    pub discounted: Vec<Money>,
    /// When the discount was created.
    pub created_at: DateTime<Utc>,
    /// When an admin last changed the discount.
    pub updated_at: DateTime<Utc>,
}

/// Filter of the list of discounts.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, Validate)]
#[into_params(parameter_in = Query)]
pub struct DiscountFilter {
    /// Part of a name, or a whole code, in any letter case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 100))]
    #[param(max_length = 100)]
    pub search: Option<String>,
}

/// Request to generate single-use codes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct GenerateCodes {
    /// The number of codes, 1 to 10,000.
    #[garde(range(min = 1, max = 10_000))]
    pub count: i32,
    /// The start of each code: up to 20 ASCII letters, digits, hyphens or underscores. 12 random characters follow it.
    #[garde(length(chars, max = 20))]
    #[schema(pattern = "^[A-Za-z0-9_-]*$")]
    pub prefix: Option<String>,
}

/// Newly generated codes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct GeneratedCodes {
    /// Their discount.
    pub discount: Discount,
    /// The codes.
    pub codes: Vec<String>,
}

/// A generated single-use code.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "DiscountCode")]
pub struct SingleUseCode {
    /// The code.
    pub code: String,
    /// Whether a pending or confirmed order uses the code.
    pub used: bool,
}

/// Selects a page of generated codes.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct CodePageQuery {
    /// Page size, 1 to 1,000. Default: 20.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(minimum = 1, maximum = 1000)]
    pub limit: Option<i64>,
    /// `next_cursor` of the previous page; omit it for the first page.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// A code as a shopper entered it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, IntoParams, InputObject)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct EnteredCode {
    /// The code, in any letter case.
    #[schema(min_length = 1, max_length = 64)]
    #[param(min_length = 1, max_length = 64)]
    pub code: String,
}

/// Manages discounts (DISCOUNTS_READ or DISCOUNTS_WRITE).
///
/// Operations on one discount fail with `discount_not_found` (404) if it does not exist.
#[service::api(client = CartClient, tag = "discounts")]
pub trait DiscountsApi: Send + Sync {
    /// Lists discounts with their usage, newest first ({access}).
    #[get("/discounts", staff(DiscountsRead))]
    async fn list_discounts(
        &self,
        caller: &Caller,
        filter: &DiscountFilter,
        page: &PageQuery,
    ) -> Result<Page<Discount>, Error>;

    /// Reads a discount with its usage ({access}).
    #[get("/discounts/{id}", staff(DiscountsRead))]
    async fn get_discount(&self, caller: &Caller, id: DiscountId) -> Result<Discount, Error>;

    /// Creates a discount ({access}).
    #[post("/discounts", staff(DiscountsWrite), status = 201,
        errors(409 = "`discount_code_taken`, `too_many_automatic_discounts`"))]
    async fn create_discount(&self, caller: &Caller, terms: DiscountTerms) -> Result<Discount, Error>;

    /// Changes, disables or enables a discount ({access}). Existing orders keep their prices.
    // Errors: as for creating one.
    #[patch("/discounts/{id}", staff(DiscountsWrite),
        errors(409 = "`discount_code_taken`, `too_many_automatic_discounts`"))]
    async fn update_discount(&self, caller: &Caller, id: DiscountId, input: UpdateDiscount) -> Result<Discount, Error>;

    /// Generates random single-use codes for a discount that is not automatic ({access}).
    #[post("/discounts/{id}/codes", staff(DiscountsWrite), status = 201, id = "generate_discount_codes")]
    async fn generate_codes(
        &self,
        caller: &Caller,
        id: DiscountId,
        input: GenerateCodes,
    ) -> Result<GeneratedCodes, Error>;

    /// Lists the generated codes of a discount, sorted by code ({access}).
    // The cursor of a code is the encoded code.
    #[get("/discounts/{id}/codes", staff(DiscountsRead), id = "list_discount_codes")]
    async fn list_codes(
        &self,
        caller: &Caller,
        id: DiscountId,
        page: &CodePageQuery,
    ) -> Result<Page<SingleUseCode>, Error>;
}

/// Changes the discount codes on a cart (anyone who may change the cart).
#[service::api(client = CartClient, tag = "discounts")]
pub trait CartCodesApi: Send + Sync {
    /// Puts a discount code on a cart. This reserves no use. Entering a code twice is no error.
    #[post("/cart/{id}/discount-codes", public, id = "apply_discount_code",
        errors(409 = "`cart_not_active`, `too_many_discount_codes`, or the reason why the code does not apply",
        429 = "Too many unknown codes from this address"))]
    async fn apply_code(&self, caller: &Caller, id: CartId, input: EnteredCode) -> Result<Cart, Error>;

    /// Takes a discount code off a cart. A code that is not on the cart is no error.
    #[delete("/cart/{id}/discount-codes", public, id = "remove_discount_code", errors(409 = "`cart_not_active`"))]
    async fn remove_code(&self, caller: &Caller, id: CartId, input: EnteredCode) -> Result<Cart, Error>;
}
