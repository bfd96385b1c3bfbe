//! Product reviews, as shoppers read and write them.

use domain::OrderId;
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{fault, found};
use gateway_macros::mutations;
use graphql::{ComplexObject, Context, ID, Object, Result, SimpleObject};
use orders_client::reviews::{CreateReview, ListReviewable, OrderReviewsApi};
use products_client::reviews::{self, ReviewFilter, ReviewStatus, ReviewsApi};
use service::{Caller, Error};

use crate::catalogue::groups::ProductGroup;
use crate::scope::Scope;

/// A review of a product.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct Review(#[graphql(flatten)] pub reviews::Review);

#[ComplexObject]
impl Review {
    /// The product; null if it is deleted or hidden.
    async fn group(&self, ctx: &Context<'_>) -> Result<Option<ProductGroup>> {
        let scope = Scope::of(ctx);
        scope.loaders.group(&scope.caller, self.0.group_id).await.map_err(fault)
    }
}

/// A product that an order entitles its customer to review.
#[derive(SimpleObject)]
pub struct ReviewableProduct {
    /// The id of the variant that was bought.
    product_id: ID,
    /// Its name in the order.
    name: String,
    /// The customer's review; null until it is written.
    review: Option<Review>,
}

/// Queries about reviews.
#[derive(Default)]
pub struct ReviewQueries;

#[Object]
impl ReviewQueries {
    /// Product reviews, newest first. Only callers with CATALOGUE_READ see pending and rejected ones.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn reviews(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
        #[graphql(desc = "Only reviews of this product group.")] group_id: Option<ID>,
        #[graphql(desc = "Only reviews with this status.")] status: Option<ReviewStatus>,
    ) -> Result<Connection<Review>> {
        let (scope, page) = (Scope::of(ctx), PageArguments::new(ctx, first, after).map_err(fault)?);
        let Ok(group_id) = group_id.map(|id| id.parse()).transpose() else { return Ok(page.nothing()) };
        let filter = ReviewFilter { group_id, status };
        let reviews = scope.clients.products.reviews(&scope.caller, &filter, &page.query()).await;
        Ok(page.connection(reviews.map_err(fault)?, Review))
    }

    /// An order's shipped products, unless the customer has reviewed them with another order. Empty while reviews are
    /// off. Null unless the order is the caller's own, or the token opens it.
    #[graphql(complexity = "child_complexity.saturating_mul(5).saturating_add(10)")]
    async fn reviewable_products(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order's id.")] order_id: ID,
        #[graphql(desc = "The token of the order's link, instead of a login.", secret)] token: Option<String>,
    ) -> Option<Vec<ReviewableProduct>> {
        let (scope, id) = (Scope::of(ctx), order_id.parse().ok()?);
        let products = scope.clients.orders.reviewable_products(&scope.caller, id, ListReviewable { token }).await;
        let products = found(ctx, products)?.into_iter().map(|it| ReviewableProduct {
            product_id: it.product_id.into(),
            name: it.name,
            review: it.review.map(Review),
        });
        Some(products.collect())
    }
}

/// The mutation with which buyers write reviews.
#[derive(Default)]
pub struct ReviewFormMutations;

#[mutations]
impl ReviewFormMutations {
    /// Reviews a product of an order, as its customer or with its link's token. Staff then publish the review. The
    /// userError is NOT_REVIEWABLE until the product has shipped, REVIEW_EXISTS for a customer's second review of it, and
    /// REVIEWS_DISABLED while reviews are off.
    #[mutation(returns(review = "The pending review"))]
    async fn create_review(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
        input: CreateReview,
    ) -> Result<Review, Error> {
        scope.clients.orders.create_review(caller, order_id, input).await.map(Review)
    }
}
