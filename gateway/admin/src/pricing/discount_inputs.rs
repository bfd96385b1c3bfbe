//! Inputs for creating and updating a discount.

use std::str::FromStr;

use cart_client::discounts::{self, DiscountTerms, UpdateDiscount};
use domain::{DiscountTarget, Percent};
use gateway_core::scalars::{MoneyInput, id_of};
use graphql::{Date, Decimal, ID, InputObject, MaybeUndefined};
use service::Error;

use crate::catalogue::details::converted;

/// Input for `createDiscount`. Give either `percent` or `amount`.
#[derive(Debug, InputObject)]
pub struct CreateDiscountInput {
    /// The amount that the discount reduces.
    target: DiscountTarget,
    /// The percentage off, above 0 and up to 100, with up to three decimal places.
    percent: Option<Decimal>,
    /// The fixed amount off, once per order. In other currencies it is converted at their exchange rate.
    /// An automatic discount is converted only from the shop's currency.
    amount: Option<MoneyInput>,
    /// The name shown to shoppers, up to 100 characters.
    name: Option<String>,
    /// The code that shoppers enter, 1 to 64 characters in any letter case. Without one the discount is automatic,
    /// unless `requiresCode` is true.
    code: Option<String>,
    /// True for a discount that has only generated codes.
    requires_code: Option<bool>,
    /// The first day, in the shop's time zone.
    starts_on: Option<Date>,
    /// The last day, in the shop's time zone.
    ends_on: Option<Date>,
    /// Up to 500 eligible products or single variants. Without products, groups and categories, every product is
    /// eligible.
    product_ids: Option<Vec<ID>>,
    /// Up to 500 eligible products with all their variants.
    product_group_ids: Option<Vec<ID>>,
    /// Up to 500 eligible categories, with their subcategories and the products that match their rules.
    category_ids: Option<Vec<ID>>,
    /// Whether items with a struck-out price neither get the discount nor count towards its conditions.
    exclude_sale_items: Option<bool>,
    /// The shipping countries to which the discount is limited, as ISO 3166-1 alpha-2 codes. Empty for all.
    country_codes: Option<Vec<String>>,
    /// The minimum sum of the eligible line items. In other currencies it is converted at their exchange rate.
    min_subtotal: Option<MoneyInput>,
    /// The minimum number of eligible units.
    min_quantity: Option<i32>,
    /// Limits a percentage off products to the units that others qualify for.
    #[graphql(name = "buyXGetY")]
    buy_x_get_y: Option<BuyXGetYInput>,
    /// The maximum number of orders, including past ones. Failed and cancelled orders do not count.
    usage_limit: Option<i32>,
    /// The maximum number of orders per account or email address, including past ones.
    per_customer_limit: Option<i32>,
    /// Whether the discount applies together with others. A new discount does by default.
    combinable: Option<bool>,
    /// Among discounts with one target, lower numbers apply first. A new discount has 0 by default.
    priority: Option<i32>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    pub idempotency_key: Option<String>,
}

impl CreateDiscountInput {
    /// Converts the input to the cart service's request.
    pub fn terms(self) -> Result<DiscountTerms, Error> {
        let default = DiscountTerms::new(self.target);
        Ok(DiscountTerms {
            target: default.target,
            percent: self.percent.as_ref().map(percent).transpose()?,
            amount: self.amount.map(|amount| amount.money("amount")).transpose()?,
            name: self.name,
            code: self.code,
            requires_code: self.requires_code.unwrap_or(default.requires_code),
            starts_on: self.starts_on,
            ends_on: self.ends_on,
            product_ids: ids(&self.product_ids.unwrap_or_default(), "product_ids")?,
            product_group_ids: ids(&self.product_group_ids.unwrap_or_default(), "product_group_ids")?,
            category_ids: ids(&self.category_ids.unwrap_or_default(), "category_ids")?,
            exclude_sale_items: self.exclude_sale_items.unwrap_or(default.exclude_sale_items),
            country_codes: self.country_codes.unwrap_or_default(),
            min_subtotal: self.min_subtotal.map(|amount| amount.money("min_subtotal")).transpose()?,
            min_quantity: self.min_quantity,
            buy_x_get_y: self.buy_x_get_y.as_ref().map(BuyXGetYInput::terms).transpose()?,
            usage_limit: self.usage_limit,
            per_customer_limit: self.per_customer_limit,
            combinable: self.combinable.unwrap_or(default.combinable),
            priority: self.priority.unwrap_or(default.priority),
        })
    }
}

/// Input for `updateDiscount`. An absent field keeps its value, and null clears an optional one. A percentage replaces
/// an amount, and the reverse.
#[derive(Debug, InputObject)]
pub struct UpdateDiscountInput {
    /// The discount's id.
    pub id: ID,
    /// The amount that the discount reduces.
    target: Option<DiscountTarget>,
    /// The percentage off, above 0 and up to 100, with up to three decimal places.
    percent: MaybeUndefined<Decimal>,
    /// The fixed amount off, once per order. In other currencies it is converted at their exchange rate.
    /// An automatic discount is converted only from the shop's currency.
    amount: MaybeUndefined<MoneyInput>,
    /// The name shown to shoppers, up to 100 characters.
    name: MaybeUndefined<String>,
    /// The code that shoppers enter, 1 to 64 characters in any letter case. Without one the discount is automatic,
    /// unless `requiresCode` is true.
    code: MaybeUndefined<String>,
    /// True for a discount that has only generated codes.
    requires_code: Option<bool>,
    /// The first day, in the shop's time zone.
    starts_on: MaybeUndefined<Date>,
    /// The last day, in the shop's time zone.
    ends_on: MaybeUndefined<Date>,
    /// Up to 500 eligible products or single variants. Without products, groups and categories, every product is
    /// eligible.
    product_ids: MaybeUndefined<Vec<ID>>,
    /// Up to 500 eligible products with all their variants.
    product_group_ids: MaybeUndefined<Vec<ID>>,
    /// Up to 500 eligible categories, with their subcategories and the products that match their rules.
    category_ids: MaybeUndefined<Vec<ID>>,
    /// Whether items with a struck-out price neither get the discount nor count towards its conditions.
    exclude_sale_items: Option<bool>,
    /// The shipping countries to which the discount is limited, as ISO 3166-1 alpha-2 codes. Empty for all.
    country_codes: MaybeUndefined<Vec<String>>,
    /// The minimum sum of the eligible line items. In other currencies it is converted at their exchange rate.
    min_subtotal: MaybeUndefined<MoneyInput>,
    /// The minimum number of eligible units.
    min_quantity: MaybeUndefined<i32>,
    /// Limits a percentage off products to the units that others qualify for.
    #[graphql(name = "buyXGetY")]
    buy_x_get_y: MaybeUndefined<BuyXGetYInput>,
    /// The maximum number of orders, including past ones. Failed and cancelled orders do not count.
    usage_limit: MaybeUndefined<i32>,
    /// The maximum number of orders per account or email address, including past ones.
    per_customer_limit: MaybeUndefined<i32>,
    /// Whether the discount applies together with others. A new discount does by default.
    combinable: Option<bool>,
    /// Among discounts with one target, lower numbers apply first. A new discount has 0 by default.
    priority: Option<i32>,
    /// True disables the discount, and false enables it.
    disabled: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    pub idempotency_key: Option<String>,
}

impl UpdateDiscountInput {
    /// Converts the input to the cart service's request.
    pub fn changes(self) -> Result<UpdateDiscount, Error> {
        Ok(UpdateDiscount {
            target: self.target,
            percent: converted(&self.percent, percent)?,
            amount: converted(&self.amount, |amount| amount.money("amount"))?,
            name: self.name.into(),
            code: self.code.into(),
            requires_code: self.requires_code,
            starts_on: self.starts_on.into(),
            ends_on: self.ends_on.into(),
            product_ids: changed_ids(&self.product_ids, "product_ids")?,
            product_group_ids: changed_ids(&self.product_group_ids, "product_group_ids")?,
            category_ids: changed_ids(&self.category_ids, "category_ids")?,
            exclude_sale_items: self.exclude_sale_items,
            country_codes: converted(&self.country_codes, |codes| Ok(codes.clone()))?.map(Option::unwrap_or_default),
            min_subtotal: converted(&self.min_subtotal, |amount| amount.money("min_subtotal"))?,
            min_quantity: self.min_quantity.into(),
            buy_x_get_y: converted(&self.buy_x_get_y, BuyXGetYInput::terms)?,
            usage_limit: self.usage_limit.into(),
            per_customer_limit: self.per_customer_limit.into(),
            combinable: self.combinable,
            priority: self.priority,
            disabled: self.disabled,
        })
    }
}

/// The condition of a buy X, get Y discount. If all three lists are empty, the discount's eligible products qualify.
#[derive(Debug, Clone, InputObject)]
pub struct BuyXGetYInput {
    /// The number of qualifying units to buy, 1 to 999.
    pub buy_quantity: i32,
    /// The number of further eligible units that are discounted, cheapest first, 1 to 999.
    pub get_quantity: i32,
    /// The maximum number of times that it applies to one order, 1 to 999.
    pub max_per_order: Option<i32>,
    /// Up to 500 qualifying products or single variants.
    #[graphql(default = [])]
    pub product_ids: Vec<ID>,
    /// Up to 500 qualifying products with all their variants.
    #[graphql(default = [])]
    pub product_group_ids: Vec<ID>,
    /// Up to 500 qualifying categories. Their subcategories qualify too.
    #[graphql(default = [])]
    pub category_ids: Vec<ID>,
}

impl BuyXGetYInput {
    fn terms(&self) -> Result<discounts::BuyXGetY, Error> {
        Ok(discounts::BuyXGetY {
            buy_quantity: self.buy_quantity,
            get_quantity: self.get_quantity,
            max_per_order: self.max_per_order,
            product_ids: ids(&self.product_ids, "buy_x_get_y.product_ids")?,
            product_group_ids: ids(&self.product_group_ids, "buy_x_get_y.product_group_ids")?,
            category_ids: ids(&self.category_ids, "buy_x_get_y.category_ids")?,
        })
    }
}

fn percent(text: &Decimal) -> Result<Percent, Error> {
    text.0.parse().map_err(|error: String| Error::invalid("percent", "invalid", error))
}

fn ids<T: FromStr>(ids: &[ID], field: &str) -> Result<Vec<T>, Error> {
    ids.iter().map(|id| id_of(id, field)).collect()
}

/// Converts a list that may be absent. Null is an empty list.
fn changed_ids<T: FromStr>(list: &MaybeUndefined<Vec<ID>>, field: &str) -> Result<Option<Vec<T>>, Error> {
    Ok(converted(list, |list| ids::<T>(list, field))?.map(Option::unwrap_or_default))
}
