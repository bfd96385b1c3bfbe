//! GraphQL types and queries for discounts.

use cart_client::discounts::{CodePageQuery, DiscountFilter, DiscountsApi, MAX_CODES_PER_PAGE, SingleUseCode};
use cart_client::{CartClient, discounts};
use gateway_core::connections::{Connection, Edge, PageArguments, PageInfo, cost};
use gateway_core::errors::{fault, found};
use gateway_shop::scope::Scope;
use graphql::{ComplexObject, Context, ID, Object, Result, SimpleObject};
use service::{Error, pagination};

/// A discount with its conditions and usage.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct Discount(#[graphql(flatten)] pub discounts::Discount);

#[ComplexObject]
impl Discount {
    /// Whether the discount applies without a code.
    fn automatic(&self) -> bool {
        self.0.terms.is_automatic()
    }

    /// The discount's single-use codes, sorted by code.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn generated_codes(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "Page size, 1 to 1,000; 20 by default.")] first: Option<i32>,
        #[graphql(desc = "The cursor of the last code of the previous page.")] after: Option<String>,
    ) -> Result<Connection<SingleUseCode>> {
        if first.is_some_and(|first| !(1..=i32::from(MAX_CODES_PER_PAGE)).contains(&first)) {
            return Err(fault(Error::invalid("first", "out_of_range", "first must be between 1 and 1000")));
        }
        let scope = Scope::of(ctx);
        let query = CodePageQuery { limit: first.map(i64::from), cursor: after };
        let page = scope.clients.cart.list_codes(&scope.caller, self.0.id, &query).await.map_err(fault)?;
        let mut edges = Vec::with_capacity(page.items.len());
        for item in page.items {
            let cursor = pagination::encode(&item.code).map_err(fault)?;
            edges.push(Edge { node: item, cursor });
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
        Ok(arguments.connection(page, Discount))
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
        Ok(found(ctx, scope.clients.cart.get_discount(&scope.caller, id).await).map(Discount))
    }
}
