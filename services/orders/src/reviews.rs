//! The implementation of [`OrderReviewsApi`], and the content of review invitations.

mod model;

use std::sync::Arc;

use domain::{OrderId, UserId};
use orders_client::Order;
use orders_client::customers::Customer;
use orders_client::reviews::{CreateReview, ListReviewable, OrderReviewsApi, ReviewableProduct};
use products_client::MAX_IDS;
use products_client::reviews::{FoundReviews, NewReview, Review, ReviewLookup, ReviewedPurchase};
use service::{Caller, Error, IdempotencyKey, async_methods, validate};
use shop_settings::ReviewInvitees;
use users_client::User;
use uuid::Uuid;

use crate::after_sale::links::Links;
use crate::customers::{Customers, repository};
use crate::record::model::not_found;

/// The customer of an order, with their reviews and the products of the order's lines.
struct Buyer {
    user: User,
    record: Option<Customer>,
    user_ids: Vec<UserId>,
    found: FoundReviews,
}

impl Buyer {
    async fn of(customers: &Customers, order: &Order) -> Result<Option<Buyer>, Error> {
        let Some(user) = customers.user(order.user_id).await? else { return Ok(None) };
        let (db, mut user_ids, mut record) = (customers.database().read().await?, vec![user.id], None);
        if let Some(id) = repository::id_of_address(&db, &user.email).await? {
            user_ids.extend(repository::users(&db, id).await?.into_iter().take(MAX_IDS - 1));
            record = repository::find(&db, id).await?;
        }
        drop(db);
        let product_ids = order.items.iter().map(|item| item.product_id).collect();
        let lookup = ReviewLookup { user_ids: user_ids.clone(), product_ids };
        let found = customers.reviews.look_up_reviews(&customers.as_service()?, lookup).await?;
        Ok(Some(Buyer { user, record, user_ids, found }))
    }
}

/// Verifies purchases before the products service stores their reviews.
pub struct Reviews {
    pub(crate) customers: Arc<Customers>,
    pub(crate) links: Arc<Links>,
}

#[async_methods]
impl OrderReviewsApi for Reviews {
    async fn reviewable_products(
        &self,
        caller: &Caller,
        id: OrderId,
        input: ListReviewable,
    ) -> Result<Vec<ReviewableProduct>, Error> {
        let order = self.links.held_order(caller, id, input.token.as_deref()).await?;
        if model::check_open(&order, &self.customers.orders.config.shop.get()).is_err() {
            return Ok(Vec::new());
        }
        let buyer = Buyer::of(&self.customers, &order).await?.ok_or_else(not_found)?;
        Ok(model::reviewable(&order, &buyer.found))
    }

    async fn create_review(&self, caller: &Caller, id: OrderId, input: CreateReview) -> Result<Review, Error> {
        let order = self.links.held_order(caller, id, input.token.as_deref()).await?;
        validate(&input)?;
        model::check_open(&order, &self.customers.orders.config.shop.get())?;
        self.customers.catch_up().await?;
        let Buyer { user, user_ids, found, .. } = Buyer::of(&self.customers, &order).await?.ok_or_else(not_found)?;
        let product_id = model::bought_variant(&order, &found, input.product_id)?;
        let (test, by_guest) = (order.test, user.is_guest);
        let purchase =
            Some(ReviewedPurchase { order_id: id, test, user_id: user.id, by_guest, customer_user_ids: user_ids });
        // The products service stores the response. All buyers reach it as one caller, so their keys must differ.
        let scoped = |key: &IdempotencyKey| Uuid::new_v5(&user.id.uuid(), key.as_str().as_bytes()).to_string();
        let key = caller.idempotency_key.as_ref().map(|key| IdempotencyKey::new(&scoped(key))).transpose()?;
        let CreateReview { rating, text, author_name, .. } = input;
        let review = NewReview { product_id, rating, text, author_name, purchase };
        let as_service = self.customers.as_service()?.with_idempotency_key(key);
        self.customers.reviews.store_review(&as_service, review).await
    }
}

/// Returns the products that an invitation asks about; none if it is not to be sent.
pub async fn invited(customers: &Customers, order: &Order) -> Result<Vec<ReviewableProduct>, Error> {
    let shop = customers.orders.config.shop.get();
    let Some(buyer) = Buyer::of(customers, order).await? else { return Ok(Vec::new()) };
    let is_invited = match shop.reviews.invite {
        ReviewInvitees::Nobody => false,
        ReviewInvitees::Subscribers => buyer.record.is_some_and(|record| record.newsletter_consent_at.is_some()),
        ReviewInvitees::All => true,
    };
    let is_sent = is_invited && model::check_open(order, &shop).is_ok();
    Ok(if is_sent { model::awaited(order, &buyer.found) } else { Vec::new() })
}
