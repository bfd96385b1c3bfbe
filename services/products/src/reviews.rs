//! Handlers for reviews, and the ratings of products.

mod model;
pub mod repository;

use database::Transaction;
use database::audit::{self, Action, Operator, Outcome, Subject};
use domain::{ProductGroupId, ReviewId, UserId};
use products_client::reviews::{
    EraseReviews, FoundReviews, ModerateReview, NewReview, Review, ReviewFilter, ReviewLookup, ReviewStatus, ReviewsApi,
};
use products_client::{ProductGroup, ProductsClient};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Page, PageQuery, Permission, async_methods, validate};

use crate::Products;
use crate::cached::CATALOGUE;
use crate::catalogue::editor::no_product;
use crate::catalogue::model::variants::Visibility;

const ERASE: Action = Action::named("review.erase");

#[async_methods]
impl ReviewsApi for Products {
    async fn reviews(&self, caller: &Caller, filter: &ReviewFilter, page: &PageQuery) -> Result<Page<Review>, Error> {
        let (shop, visibility) = (self.config.shop.get(), Visibility::of(caller));
        if filter.status.is_some_and(|status| status != ReviewStatus::Published) {
            caller.require(Permission::CatalogueRead)?;
        }
        let db = self.database.read().await?;
        if caller.can(Permission::CatalogueRead) {
            return repository::list(&db, filter, visibility, &shop, page).await;
        }
        let filter = ReviewFilter { status: Some(ReviewStatus::Published), ..filter.clone() };
        let found = repository::list(&db, &filter, Visibility::Published, &shop, page).await?;
        Ok(found.map(|review| Review { order_id: None, ..review }))
    }

    async fn store_review(&self, caller: &Caller, review: NewReview) -> Result<Review, Error> {
        validate(&review)?;
        // The customer can gain a user between a request and its retry.
        let order = review.purchase.as_ref().map(|purchase| purchase.order_id);
        let content = (order, review.product_id, review.rating, &review.text, &review.author_name);
        let operation = Operation::new(ProductsClient::STORE_REVIEW, caller, None, &content)?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(store(tx, review))).await
    }

    async fn moderate_review(&self, caller: &Caller, id: ReviewId, change: ModerateReview) -> Result<Review, Error> {
        validate(&change)?;
        let (actor, cache) = (caller.actor()?, self.cached.backend.clone());
        let operation = Operation::new(ProductsClient::MODERATE_REVIEW, caller, None, &(id, &change))?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let missing = || Error::not_found("review_not_found", "review not found");
                let mut review = repository::lock(tx, id).await?.ok_or_else(missing)?;
                for (action, reason) in model::moderate(&mut review, &change)? {
                    let operator = Operator { actor: actor.clone(), reason };
                    operator.record(tx, action, Subject::new(id.0)).await?;
                }
                tx.keep_until_end(cache.changing(vec![CATALOGUE]).await);
                repository::update(tx, &review).await?;
                Ok(review)
            })
        })
        .await
    }

    async fn look_up_reviews(&self, _caller: &Caller, lookup: ReviewLookup) -> Result<FoundReviews, Error> {
        validate(&lookup)?;
        let db = self.database.read().await?;
        let reviews = repository::of_users(&db, &lookup.user_ids).await?;
        Ok(FoundReviews { reviews, group_ids: repository::groups_of(&db, &lookup.product_ids).await? })
    }

    async fn erase_reviews(&self, caller: &Caller, erasure: EraseReviews) -> Result<(), Error> {
        validate(&erasure)?;
        let (actor, cache) = (caller.actor()?, self.cached.backend.clone());
        let write = self.database.write(move |tx| {
            Box::pin(async move {
                tx.keep_until_end(cache.changing(vec![CATALOGUE]).await);
                erase(tx, erasure, actor).await
            })
        });
        write.await
    }
}

impl Products {
    /// Deletes the reviews of closed users. Those of guests who merely expired only lose their author.
    pub(crate) async fn forget_authors(
        &self,
        caller: &Caller,
        user_ids: Vec<UserId>,
        on_request: &[UserId],
    ) -> Result<(), Error> {
        let expired: Vec<UserId> = user_ids.iter().copied().filter(|id| !on_request.contains(id)).collect();
        self.database
            .write(move |tx| Box::pin(async move { repository::anonymise_guests(tx, &expired).await }))
            .await?;
        self.erase_reviews(caller, EraseReviews { user_ids, order_ids: Vec::new() }).await
    }

    /// Gives groups their ratings, if reviews are on.
    pub(crate) async fn add_ratings(&self, groups: &mut [ProductGroup]) -> Result<(), Error> {
        let shop = self.config.shop.get();
        if !shop.reviews.enabled {
            return Ok(());
        }
        let ids: Vec<ProductGroupId> = groups.iter().map(|group| group.id).collect();
        let load =
            |ids: Vec<ProductGroupId>| async move { repository::ratings(&self.database.read().await?, &ids).await };
        let found = self.cached.ratings.get_many(&ids, |_| CATALOGUE, load).await?;
        for group in groups {
            group.rating = found.get(&group.id).map(|it| if shop.live { it.without_tests } else { it.with_tests });
        }
        Ok(())
    }
}

async fn store(tx: &Transaction, review: NewReview) -> Result<Review, Error> {
    let group = repository::groups_of(tx, &[review.product_id]).await?.pop().flatten().ok_or_else(no_product)?;
    let exists = || Error::conflict("review_exists", "this customer has already reviewed this product");
    repository::insert(tx, group, &review).await?.ok_or_else(exists)
}

/// A restore finds the erased reviews by their audit entries.
async fn erase(tx: &Transaction, erasure: EraseReviews, actor: String) -> Result<(), Error> {
    let erased: Vec<Subject> = repository::delete(tx, &erasure).await?.iter().map(|id| Subject::new(id.0)).collect();
    audit::record(tx, &Operator { actor, reason: None }, ERASE, &erased, Outcome::Done).await?;
    Ok(())
}
