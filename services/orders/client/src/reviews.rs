//! Reviews of an order's products.

use std::fmt;

use domain::rules::{line, lines};
use domain::{OrderId, ProductGroupId, ProductId};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use products_client::reviews::Review;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::OrdersClient;

/// Verifies purchases for reviews, which the products service stores.
#[service::api(client = OrdersClient)]
pub trait OrderReviewsApi: Send + Sync {
    /// List an order's shipped products, unless the customer has reviewed them with another order. For its customer, or
    /// with its link's token.
    #[post("/orders/{id}/reviewable-products", public, ignores_key, idempotent)]
    async fn reviewable_products(
        &self,
        caller: &Caller,
        id: OrderId,
        input: ListReviewable,
    ) -> Result<Vec<ReviewableProduct>, Error>;

    /// Review a shipped product of an order. For its customer, or with its link's token.
    #[post("/orders/{id}/reviews", public, status = 201,
        errors(409 = "`reviews_disabled`, `not_reviewable`, `review_exists`"))]
    async fn create_review(&self, caller: &Caller, id: OrderId, input: CreateReview) -> Result<Review, Error>;
}

/// A product that an order entitles its customer to review.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ReviewableProduct {
    /// The variant that was bought.
    pub product_id: ProductId,
    /// Its product.
    pub group_id: ProductGroupId,
    /// Its name in the order.
    pub name: String,
    /// The customer's review, once it is written.
    pub review: Option<Review>,
}

/// Request for an order's reviewable products. `Debug` does not print the token.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ListReviewable {
    /// The `token` in the fragment of the order's link, instead of a login.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub token: Option<String>,
}

impl fmt::Debug for ListReviewable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ListReviewable(…)")
    }
}

/// A buyer's review. `Debug` does not print the token.
#[derive(Clone, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct CreateReview {
    /// The id of the variant that was bought, or of its product group.
    pub product_id: ProductId,
    /// 1 to 5 stars.
    #[garde(range(min = 1, max = 5))]
    #[schema(example = 5)]
    pub rating: i32,
    /// Plain text of up to 5,000 characters.
    #[garde(inner(custom(lines(5000))))]
    pub text: Option<String>,
    /// The name to show, of up to 60 characters. Without one, the review is anonymous.
    #[garde(inner(length(chars, max = 60), custom(line)))]
    pub author_name: Option<String>,
    /// The `token` in the fragment of the order's link, instead of a login.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(secret)]
    pub token: Option<String>,
}

impl fmt::Debug for CreateReview {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("CreateReview(…)")
    }
}
