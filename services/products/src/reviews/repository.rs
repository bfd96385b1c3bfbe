//! SQL for reviews.

use database::{Connection, Row, Transaction};
use domain::{ProductGroupId, ProductId, ReviewId, UserId};
use products_client::reviews::{EraseReviews, NewReview, Rating, Review, ReviewFilter, ReviewStatus};
use service::{Error, Page, PageQuery};
use shop_settings::Shop;
use uuid::Uuid;

use super::model::filled;
use crate::cached::Ratings;
use crate::catalogue::model::variants::Visibility;

macro_rules! columns {
    () => {
        "id, group_id, order_id, test, rating, text, author_name, status, rejection_reason, reply, created_at"
    };
}

database::statements! {
    /// `$3` is whether the shop is live, and `$4` whether the caller sees all products. With `status = wanted`, the
    /// planner would search all reviews by id for the few pending ones.
    LIST_REVIEWS = concat!("SELECT r.* FROM unnest($1::text[]) wanted, LATERAL (SELECT ", columns!(), " FROM reviews
            WHERE status >= wanted AND (status, id) < (wanted, $2) AND NOT (test AND $3) AND (
                SELECT bool_or($4 OR NOT (is_draft OR is_unlisted)) FROM products WHERE group_id = reviews.group_id AND deleted_at IS NULL)
            ORDER BY status DESC, id DESC LIMIT $5) r
        ORDER BY id DESC LIMIT $5");
    REVIEWS_OF_GROUP = concat!("SELECT ", columns!(), " FROM reviews
        WHERE group_id = $6 AND status = ANY($1) AND id < $2 AND NOT (test AND $3)
          AND (SELECT bool_or($4 OR NOT is_draft) FROM products WHERE group_id = $6 AND deleted_at IS NULL)
        ORDER BY id DESC LIMIT $5");
    REVIEWS_OF_USERS = concat!("SELECT ", columns!(), " FROM reviews
        WHERE user_id = ANY($1) OR id = ANY(ARRAY(SELECT review_id FROM imported_reviews WHERE user_id = ANY($1))) ORDER BY created_at");
    RATINGS = "SELECT wanted, figures.* FROM unnest($1::uuid[]) wanted, LATERAL (
        SELECT round(avg(rating), 2)::float8 AS average, count(*)::int AS count,
            round(avg(rating) FILTER (WHERE NOT test), 2)::float8 AS live_average, count(*) FILTER (WHERE NOT test)::int AS live_count
        FROM reviews WHERE group_id = wanted AND status = 'published') figures";
    REVIEWED_GROUPS = "SELECT (SELECT id FROM product_groups
            WHERE id = (SELECT group_id FROM products WHERE id = variant) AND num_nulls(deleted_at) = 1)
        FROM unnest($1::uuid[]) WITH ORDINALITY AS wanted (variant, nth) ORDER BY nth";
    LOCK_REVIEWED_GROUP = "SELECT id FROM product_groups WHERE id = $1 FOR NO KEY UPDATE";
    /// A test order's review does not prevent that of a real order.
    INSERT_REVIEW = concat!("INSERT INTO reviews (id, group_id, order_id, user_id, by_guest, test, rating, text, author_name)
        SELECT $1::uuid, $2::uuid, $3::uuid, $4::uuid, $5::bool, $6::bool, $7::int, $8::text, $9::text
        WHERE NOT EXISTS (SELECT FROM reviews WHERE user_id = ANY($10) AND group_id = $2 AND ($6 OR NOT test))
        ON CONFLICT DO NOTHING RETURNING ", columns!());
    LOCK_REVIEW = concat!("SELECT ", columns!(), " FROM reviews WHERE id = $1 FOR UPDATE");
    UPDATE_REVIEW = "UPDATE reviews SET status = $2, rejection_reason = $3, reply = $4 WHERE id = $1";
    /// 0.4.0 does not record why a guest was closed, but guests expire only after months.
    ANONYMISE_REVIEWS = "UPDATE reviews SET user_id = NULL, author_name = NULL WHERE user_id = ANY($1) AND by_guest AND created_at < now() - interval '30 days'";
    DELETE_REVIEWS = "WITH imported AS (
            UPDATE imported_reviews SET user_id = NULL, reply_hash = NULL WHERE user_id = ANY($1) RETURNING review_id),
        deleted AS (DELETE FROM reviews WHERE user_id = ANY($1) OR order_id = ANY($2) OR id = ANY(ARRAY(TABLE imported)) RETURNING id),
        logged AS (UPDATE operator_acts SET reason = NULL WHERE subject_id = ANY(ARRAY(TABLE deleted)))
        SELECT id FROM deleted";
}

fn review(row: &Row) -> Review {
    let status = ReviewStatus::from_name(row.get("status"));
    Review {
        id: row.get("id"),
        group_id: row.get("group_id"),
        order_id: row.get("order_id"),
        verified: row.get::<_, Option<Uuid>>("order_id").is_some(),
        test: row.get("test"),
        rating: row.get("rating"),
        text: row.get("text"),
        author_name: row.get("author_name"),
        status: status.unwrap_or(ReviewStatus::Pending),
        rejection_reason: row.get("rejection_reason"),
        reply: row.get("reply"),
        created_at: row.get("created_at"),
    }
}

/// A page of the reviews that count in the shop's mode. The public sees none while reviews are off.
pub async fn list(
    db: &Connection,
    filter: &ReviewFilter,
    visibility: Visibility,
    shop: &Shop,
    page: &PageQuery,
) -> Result<Page<Review>, Error> {
    let statuses = filter
        .status
        .map_or_else(|| ReviewStatus::ALL.map(ReviewStatus::as_str).to_vec(), |status| vec![status.as_str()]);
    let (before, limit) = (page.after()?.unwrap_or(Uuid::max()), page.rows()?);
    let sees_all = visibility != Visibility::Published;
    let rows = match filter.group_id {
        _ if !sees_all && !shop.reviews.enabled => Vec::new(),
        Some(id) => db.query(REVIEWS_OF_GROUP, &[&statuses, &before, &shop.live, &sees_all, &limit, &id]).await?,
        None => db.query(LIST_REVIEWS, &[&statuses, &before, &shop.live, &sees_all, &limit]).await?,
    };
    Page::new(page, rows.iter().map(review).collect(), |review: &Review| review.id.0)
}

/// All reviews by these users.
pub async fn of_users(db: &Connection, ids: &[UserId]) -> Result<Vec<Review>, Error> {
    Ok(db.query(REVIEWS_OF_USERS, &[&ids]).await?.iter().map(review).collect())
}

/// The ratings of each group.
pub async fn ratings(db: &Connection, ids: &[ProductGroupId]) -> Result<Vec<(ProductGroupId, Ratings)>, Error> {
    let ratings = |row: &Row| Ratings {
        with_tests: Rating { average: row.get("average"), count: row.get("count") },
        without_tests: Rating { average: row.get("live_average"), count: row.get("live_count") },
    };
    Ok(db.query(RATINGS, &[&ids]).await?.iter().map(|row| (row.get("wanted"), ratings(row))).collect())
}

/// The group of each variant, unless the group is deleted.
pub async fn groups_of(db: &Connection, ids: &[ProductId]) -> Result<Vec<Option<ProductGroupId>>, Error> {
    Ok(db.query(REVIEWED_GROUPS, &[&ids]).await?.iter().map(|row| row.get(0)).collect())
}

/// Stores a review; `None` if its customer has one. The lock covers a customer's several users.
pub async fn insert(tx: &Transaction, group: ProductGroupId, new: &NewReview) -> Result<Option<Review>, Error> {
    tx.execute(LOCK_REVIEWED_GROUP, &[&group]).await?;
    let (id, purchase) = (ReviewId::new(), new.purchase.as_ref());
    let (order, user) = purchase.map(|it| (it.order_id, it.user_id)).unzip();
    let (guest, test) = purchase.map(|it| (it.by_guest, it.test)).unwrap_or_default();
    let users = purchase.map(|it| &it.customer_user_ids);
    let (text, author) = (filled(new.text.as_deref()).unwrap_or_default(), filled(new.author_name.as_deref()));
    let row = tx
        .query_opt(INSERT_REVIEW, &[&id, &group, &order, &user, &guest, &test, &new.rating, &text, &author, &users])
        .await?;
    Ok(row.as_ref().map(review))
}

/// Locks a review.
pub async fn lock(tx: &Transaction, id: ReviewId) -> Result<Option<Review>, Error> {
    Ok(tx.query_opt(LOCK_REVIEW, &[&id]).await?.as_ref().map(review))
}

/// Saves a review's status and reply.
pub async fn update(tx: &Transaction, review: &Review) -> Result<(), Error> {
    tx.execute(UPDATE_REVIEW, &[&review.id, &review.status.as_str(), &review.rejection_reason, &review.reply]).await?;
    Ok(())
}

/// Removes the author from the reviews that these users wrote as guests.
pub async fn anonymise_guests(tx: &Transaction, ids: &[UserId]) -> Result<(), Error> {
    tx.execute(ANONYMISE_REVIEWS, &[&ids]).await?;
    Ok(())
}

/// Deletes reviews, and the reasons in their audit entries.
pub async fn delete(tx: &Transaction, erasure: &EraseReviews) -> Result<Vec<ReviewId>, Error> {
    Ok(tx.query(DELETE_REVIEWS, &[&erasure.user_ids, &erasure.order_ids]).await?.iter().map(|row| row.get(0)).collect())
}
