//! Product reviews. The orders service verifies a purchase before it stores one.

use chrono::{DateTime, Utc};
use domain::rules::{line, lines};
use domain::{OrderId, ProductGroupId, ProductId, ReviewId, UserId};
use garde::Validate;
use openapi::{Bounds, IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, Page, PageQuery};

use crate::{MAX_IDS, ProductsClient};

/// Stores, lists and moderates reviews.
#[service::api(client = ProductsClient, tag = "reviews")]
pub trait ReviewsApi: Send + Sync {
    /// Lists reviews, newest first. Without CATALOGUE_READ, it lists only the published reviews of visible products.
    #[get("/reviews", public, id = "list_reviews", errors(403 = "Unpublished reviews need CATALOGUE_READ"))]
    async fn reviews(&self, caller: &Caller, filter: &ReviewFilter, page: &PageQuery) -> Result<Page<Review>, Error>;

    /// Stores a pending review ({access}). One without a purchase is labelled as imported.
    #[post("/reviews", admin, status = 201, errors(404 = "`product_not_found`", 409 = "`review_exists`"))]
    async fn store_review(&self, caller: &Caller, review: NewReview) -> Result<Review, Error>;

    /// Publishes or rejects a review, or changes the shop's reply ({access}).
    #[patch("/reviews/{id}", staff(CatalogueWrite))]
    async fn moderate_review(
        &self,
        caller: &Caller,
        #[param(Uuid)] id: ReviewId,
        change: ModerateReview,
    ) -> Result<Review, Error>;

    /// Returns all reviews by some users, and the products of some variants ({access}).
    #[post("/reviews/lookup", admin, ignores_key, idempotent)]
    async fn look_up_reviews(&self, caller: &Caller, lookup: ReviewLookup) -> Result<FoundReviews, Error>;

    /// Deletes the reviews of some users and orders ({access}).
    #[post("/reviews/erasure", admin, ignores_key, idempotent)]
    async fn erase_reviews(&self, caller: &Caller, erasure: EraseReviews) -> Result<(), Error>;
}

/// The moderation status of a review.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum, domain::Named)]
#[serde(rename_all = "snake_case")]
pub enum ReviewStatus {
    /// It waits for staff.
    Pending,
    /// Shoppers see it.
    Published,
    /// Staff have rejected it.
    Rejected,
}

/// A review of a product.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Review {
    /// The review's id.
    pub id: ReviewId,
    /// The product.
    #[graphql(skip)]
    pub group_id: ProductGroupId,
    /// The id of the order that bought the product; null for the public.
    pub order_id: Option<OrderId>,
    /// Whether an order of this shop proves the purchase. Otherwise the review is imported.
    pub verified: bool,
    /// Whether that is a test order. A live shop leaves such reviews out.
    #[graphql(skip)]
    pub test: bool,
    /// 1 to 5 stars.
    pub rating: i32,
    /// Plain text with line breaks; may be empty.
    pub text: String,
    /// The name that the author chose to show; null for an anonymous review.
    pub author_name: Option<String>,
    /// The moderation status.
    pub status: ReviewStatus,
    /// The reason why staff rejected the review.
    pub rejection_reason: Option<String>,
    /// The shop's public reply, as plain text.
    pub reply: Option<String>,
    /// When the review was written.
    pub created_at: DateTime<Utc>,
}

/// The summary of a product's published reviews. A live shop leaves out those of test orders.
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "ProductRating")]
pub struct Rating {
    /// The mean number of stars, from 1 to 5 with two decimal places; null without reviews.
    pub average: Option<f64>,
    /// Number of reviews.
    pub count: i32,
}

/// Filter of the list of reviews.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ReviewFilter {
    /// Only reviews of this product.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(value_type = Option<Uuid>)]
    pub group_id: Option<ProductGroupId>,
    /// Only reviews with this status.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(inline)]
    pub status: Option<ReviewStatus>,
}

/// A review to store.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct NewReview {
    /// Any variant of the product.
    pub product_id: ProductId,
    /// 1 to 5 stars.
    #[garde(range(min = 1, max = 5))]
    #[schema(example = 5)]
    pub rating: i32,
    /// Plain text with line breaks.
    #[garde(inner(custom(lines(5000))))]
    pub text: Option<String>,
    /// The name to show.
    #[garde(length(chars, max = 60), inner(custom(line)))]
    pub author_name: Option<String>,
    /// The verified purchase.
    #[garde(dive)]
    pub purchase: Option<ReviewedPurchase>,
}

/// The purchase that a review is about.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct ReviewedPurchase {
    /// The order.
    pub order_id: OrderId,
    /// Whether it is a test order.
    pub test: bool,
    /// The order's user.
    pub user_id: UserId,
    /// Whether that user is a guest.
    pub by_guest: bool,
    /// The customer's account and guests, none of which may have reviewed the product.
    #[garde(length(max = MAX_IDS))]
    pub customer_user_ids: Vec<UserId>,
}

/// A decision about a review. An absent field keeps its value.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct ModerateReview {
    /// `published` or `rejected`.
    pub status: Option<ReviewStatus>,
    /// The reason for a rejection, which needs one. The audit log and the author see it.
    #[garde(inner(custom(lines(500))))]
    pub reason: Option<String>,
    /// The shop's public reply. An empty text removes it.
    #[garde(inner(custom(lines(2000))))]
    pub reply: Option<String>,
}

/// A lookup of reviews and products.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct ReviewLookup {
    /// The authors.
    #[garde(length(max = MAX_IDS))]
    pub user_ids: Vec<UserId>,
    /// The variants, which may be deleted.
    #[garde(length(max = MAX_IDS))]
    pub product_ids: Vec<ProductId>,
}

/// The result of a lookup.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FoundReviews {
    /// The users' reviews, oldest first.
    pub reviews: Vec<Review>,
    /// The product of each variant, in order; null if the whole product is deleted.
    pub group_ids: Vec<Option<ProductGroupId>>,
}

/// The reviews to delete.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct EraseReviews {
    /// Those by these users.
    #[garde(length(max = MAX_IDS))]
    pub user_ids: Vec<UserId>,
    /// Those of these orders.
    #[garde(length(max = MAX_IDS))]
    pub order_ids: Vec<OrderId>,
}
