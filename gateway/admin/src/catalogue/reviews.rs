//! Moderation of product reviews.

use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::catalogue::reviews::Review;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result};
use products_client::ProductsClient;
use products_client::reviews::{ModerateReview, ReviewStatus, ReviewsApi};
use service::Error;

/// The input of `publishReview`.
#[derive(InputObject)]
pub struct PublishReviewInput {
    /// The review's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `publishReview`.
    PublishReviewPayload {
        /// The review; null if there are userErrors.
        review: Review
    }
}

/// The input of `rejectReview`.
#[derive(InputObject)]
pub struct RejectReviewInput {
    /// The review's id.
    id: ID,
    /// The reason, of up to 500 characters. The audit log and the author see it.
    reason: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `rejectReview`.
    RejectReviewPayload {
        /// The review; null if there are userErrors.
        review: Review
    }
}

/// The input of `replyToReview`.
#[derive(InputObject)]
pub struct ReplyToReviewInput {
    /// The review's id.
    id: ID,
    /// Plain text of up to 2,000 characters. An empty text removes the reply.
    reply: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `replyToReview`.
    ReplyToReviewPayload {
        /// The review; null if there are userErrors.
        review: Review
    }
}

/// Mutations that moderate reviews.
#[derive(Default)]
pub struct ReviewMutations;

#[Object]
impl ReviewMutations {
    /// Shows a pending or rejected review to shoppers (CATALOGUE_WRITE).
    async fn publish_review(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The review.")] input: PublishReviewInput,
    ) -> Result<PublishReviewPayload> {
        let change = ModerateReview { status: Some(ReviewStatus::Published), ..Default::default() };
        PublishReviewPayload::new(moderate(ctx, &input.id, input.idempotency_key, change).await)
    }

    /// Rejects a pending or published review (CATALOGUE_WRITE).
    async fn reject_review(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The review.")] input: RejectReviewInput,
    ) -> Result<RejectReviewPayload> {
        let change =
            ModerateReview { status: Some(ReviewStatus::Rejected), reason: Some(input.reason), ..Default::default() };
        RejectReviewPayload::new(moderate(ctx, &input.id, input.idempotency_key, change).await)
    }

    /// Sets the shop's public reply to a review (CATALOGUE_WRITE).
    async fn reply_to_review(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The review.")] input: ReplyToReviewInput,
    ) -> Result<ReplyToReviewPayload> {
        let change = ModerateReview { reply: Some(input.reply), ..Default::default() };
        ReplyToReviewPayload::new(moderate(ctx, &input.id, input.idempotency_key, change).await)
    }
}

async fn moderate(ctx: &Context<'_>, id: &ID, key: Option<String>, change: ModerateReview) -> Result<Review, Error> {
    let scope = Scope::of_mutation(ctx);
    let caller = scope.caller_for(ProductsClient::MODERATE_REVIEW, key.as_deref())?;
    scope.clients.products.moderate_review(&caller, id_of(id, "id")?, change).await.map(Review)
}
