//! Moderation of product reviews.

use domain::ReviewId;
use gateway_macros::mutations;
use gateway_shop::catalogue::reviews::Review;
use gateway_shop::scope::Scope;
use products_client::ProductsClient;
use products_client::reviews::{ModerateReview, ReviewStatus, ReviewsApi};
use service::{Caller, Error};

/// Mutations that moderate reviews.
#[derive(Default)]
pub struct ReviewMutations;

#[mutations]
impl ReviewMutations {
    /// Shows a pending or rejected review to shoppers (CATALOGUE_WRITE).
    #[mutation(ProductsClient::MODERATE_REVIEW, returns(review = "The review"))]
    async fn publish_review(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The review's id.")] id: ReviewId,
    ) -> Result<Review, Error> {
        let change = ModerateReview { status: Some(ReviewStatus::Published), ..Default::default() };
        scope.clients.products.moderate_review(caller, id, change).await.map(Review)
    }

    /// Rejects a pending or published review (CATALOGUE_WRITE).
    #[mutation(ProductsClient::MODERATE_REVIEW, returns(review = "The review"))]
    async fn reject_review(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The review's id.")] id: ReviewId,
        #[graphql(desc = "The reason, of up to 500 characters. The audit log and the author see it.")] reason: String,
    ) -> Result<Review, Error> {
        let change =
            ModerateReview { status: Some(ReviewStatus::Rejected), reason: Some(reason), ..Default::default() };
        scope.clients.products.moderate_review(caller, id, change).await.map(Review)
    }

    /// Sets the shop's public reply to a review (CATALOGUE_WRITE).
    #[mutation(ProductsClient::MODERATE_REVIEW, returns(review = "The review"))]
    async fn reply_to_review(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The review's id.")] id: ReviewId,
        #[graphql(desc = "Plain text of up to 2,000 characters. An empty text removes the reply.")] reply: String,
    ) -> Result<Review, Error> {
        let change = ModerateReview { reply: Some(reply), ..Default::default() };
        scope.clients.products.moderate_review(caller, id, change).await.map(Review)
    }
}
