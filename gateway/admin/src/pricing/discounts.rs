//! GraphQL types and queries for discounts.

use cart_client::discounts::{CodePageQuery, DiscountFilter, DiscountStatus, DiscountsApi, MAX_CODES_PER_PAGE};
use cart_client::{CartClient, discounts};
use events::{DiscountId, DiscountTarget, Money};
use gateway_core::connections::{Connection, Edge, PageArguments, PageInfo, cost};
use gateway_core::errors::{fault, found};
use gateway_shop::scope::Scope;
use graphql::{ComplexObject, Context, Date, DateTime, Decimal, ID, Object, Result, SimpleObject};
use service::{Error, pagination};

use super::discount_inputs::BuyXGetY;

/// A discount with its conditions and usage.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct Discount {
    #[graphql(skip)]
    discount_id: DiscountId,
    /// The discount's id.
    id: ID,
    /// The name shown to shoppers.
    name: Option<String>,
    /// The code that all shoppers can enter; null if the discount is automatic or has only generated codes.
    code: Option<String>,
    /// Whether the discount applies without a code.
    automatic: bool,
    /// The amount that the discount reduces.
    target: DiscountTarget,
    /// The percentage off, e.g. "10"; null for a fixed amount.
    percent: Option<Decimal>,
    /// The fixed amount off, once per order; null for a percentage.
    amount: Option<Money>,
    /// The first day, in the shop's time zone.
    starts_on: Option<Date>,
    /// The last day, in the shop's time zone.
    ends_on: Option<Date>,
    /// Eligible products or single variants. Without products, groups and categories, every product is eligible.
    product_ids: Vec<ID>,
    /// Eligible products with all their variants.
    product_group_ids: Vec<ID>,
    /// Eligible categories, with their subcategories and the products that match their rules.
    category_ids: Vec<ID>,
    /// Whether items with a struck-out price neither get the discount nor count towards its conditions.
    exclude_sale_items: bool,
    /// The shipping countries to which the discount is limited; empty for all.
    country_codes: Vec<String>,
    /// The minimum sum of the eligible line items.
    min_subtotal: Option<Money>,
    /// The minimum number of eligible units.
    min_quantity: Option<i32>,
    /// The condition of a buy X, get Y discount.
    #[graphql(name = "buyXGetY")]
    buy_x_get_y: Option<BuyXGetY>,
    /// The maximum number of orders. Failed and cancelled orders do not count.
    usage_limit: Option<i32>,
    /// The maximum number of orders per account or email address.
    per_customer_limit: Option<i32>,
    /// Whether the discount applies together with others.
    combinable: bool,
    /// Among discounts with one target, lower numbers apply first.
    priority: i32,
    /// Whether the discount can be used today.
    status: DiscountStatus,
    /// The number of single-use codes.
    generated_code_count: i64,
    /// The number of pending and confirmed orders that use the discount.
    usage_count: i64,
    /// The sum of the totals of its confirmed orders, per currency. Cancelled orders are left out; other refunds are
    /// not deducted.
    revenue: Vec<Money>,
    /// The sum that the discount saved on its confirmed orders, per currency.
    discounted: Vec<Money>,
    /// When the discount was created.
    created_at: DateTime,
    /// When an admin last changed the discount.
    updated_at: DateTime,
}

impl From<discounts::Discount> for Discount {
    fn from(discount: discounts::Discount) -> Self {
        let terms = discount.terms;
        Discount {
            discount_id: discount.id,
            id: discount.id.to_string().into(),
            automatic: terms.is_automatic(),
            name: terms.name,
            code: terms.code,
            target: terms.target,
            percent: terms.percent.map(|percent| Decimal(percent.to_string())),
            amount: terms.amount,
            starts_on: terms.starts_on,
            ends_on: terms.ends_on,
            product_ids: ids(&terms.product_ids),
            product_group_ids: ids(&terms.product_group_ids),
            category_ids: ids(&terms.category_ids),
            exclude_sale_items: terms.exclude_sale_items,
            country_codes: terms.country_codes,
            min_subtotal: terms.min_subtotal,
            min_quantity: terms.min_quantity,
            buy_x_get_y: terms.buy_x_get_y.map(|offer| BuyXGetY {
                buy_quantity: offer.buy_quantity,
                get_quantity: offer.get_quantity,
                max_per_order: offer.max_per_order,
                product_ids: ids(&offer.product_ids),
                product_group_ids: ids(&offer.product_group_ids),
                category_ids: ids(&offer.category_ids),
            }),
            usage_limit: terms.usage_limit,
            per_customer_limit: terms.per_customer_limit,
            combinable: terms.combinable,
            priority: terms.priority,
            status: discount.status,
            generated_code_count: discount.generated_code_count,
            usage_count: discount.usage_count,
            revenue: discount.revenue,
            discounted: discount.discounted,
            created_at: discount.created_at,
            updated_at: discount.updated_at,
        }
    }
}

fn ids<T: ToString>(ids: &[T]) -> Vec<ID> {
    ids.iter().map(|id| ID(id.to_string())).collect()
}

/// A generated single-use code.
#[derive(Debug, Clone, SimpleObject)]
pub struct DiscountCode {
    /// The code.
    code: String,
    /// Whether a pending or confirmed order uses the code.
    used: bool,
}

#[ComplexObject]
impl Discount {
    /// The discount's single-use codes, sorted by code.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn generated_codes(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "Page size, 1 to 1,000; 20 by default.")] first: Option<i32>,
        #[graphql(desc = "The cursor of the last code of the previous page.")] after: Option<String>,
    ) -> Result<Connection<DiscountCode>> {
        if first.is_some_and(|first| !(1..=i32::from(MAX_CODES_PER_PAGE)).contains(&first)) {
            return Err(fault(Error::invalid("first", "out_of_range", "first must be between 1 and 1000")));
        }
        let scope = Scope::of(ctx);
        let query = CodePageQuery { limit: first.map(i64::from), cursor: after };
        let page = scope.clients.cart.list_codes(&scope.caller, self.discount_id, &query).await.map_err(fault)?;
        let mut edges = Vec::with_capacity(page.items.len());
        for item in page.items {
            let cursor = pagination::encode(&item.code).map_err(fault)?;
            edges.push(Edge { node: DiscountCode { code: item.code, used: item.used }, cursor });
        }
        let page_info = PageInfo {
            has_next_page: page.next_cursor.is_some(),
            has_previous_page: query.cursor.is_some(),
            start_cursor: edges.first().map(|edge| edge.cursor.clone()),
            end_cursor: edges.last().map(|edge| edge.cursor.clone()),
        };
        Ok(Connection { edges, page_info })
    }
}

/// Discount queries.
#[derive(Default)]
pub struct DiscountQueries;

#[Object]
impl DiscountQueries {
    /// All discounts, newest first (DISCOUNTS_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn discounts(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "Page size, 0 to 100; 20 by default.")] first: Option<i32>,
        #[graphql(desc = "The cursor of the last discount of the previous page.")] after: Option<String>,
        #[graphql(desc = "Part of a name, or a whole code, in any letter case.")] search: Option<String>,
    ) -> Result<Connection<Discount>> {
        let scope = Scope::of(ctx);
        CartClient::LIST_DISCOUNTS.authorise(&scope.caller).map_err(fault)?;
        let arguments = PageArguments::new(ctx, first, after).map_err(fault)?;
        let (filter, query) = (DiscountFilter { search }, arguments.query());
        let page = scope.clients.cart.list_discounts(&scope.caller, &filter, &query).await.map_err(fault)?;
        Ok(arguments.connection(page, Discount::from))
    }

    /// A discount (DISCOUNTS_READ); null if there is none with this id.
    async fn discount(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The discount's id.")] id: ID,
    ) -> Result<Option<Discount>> {
        let scope = Scope::of(ctx);
        CartClient::GET_DISCOUNT.authorise(&scope.caller).map_err(fault)?;
        let Ok(id) = id.parse() else { return Ok(None) };
        Ok(found(ctx, scope.clients.cart.get_discount(&scope.caller, id).await).map(Discount::from))
    }
}
