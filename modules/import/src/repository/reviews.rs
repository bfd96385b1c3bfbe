//! SQL for imported reviews.

use database::{Command, Row, Transaction};
use domain::ProductGroupId;
use products::importing::lookup_key;
use service::Error;
use uuid::Uuid;

use crate::model::reviews::{Content, Incoming, Known, Stored};

database::statements! {
    /// A deleted product does not count, so the next way to find it is tried.
    FIND_REVIEWS = "SELECT (SELECT id FROM unnest(ARRAY[(SELECT group_id FROM old_urls WHERE path = new.path),
                (SELECT (SELECT group_id FROM products WHERE id = product_id) FROM imported_variants
                 WHERE source_product_id = new.product ORDER BY product_id DESC LIMIT 1),
                (SELECT id FROM product_groups WHERE slug = substring(new.path FROM '^/products/(.+)') AND deleted_at IS NULL)]) AS found (id)
            WHERE (SELECT deleted_at IS NULL FROM product_groups WHERE id = found.id) LIMIT 1) AS product_group,
            i.review_id, i.status AS imported_status, i.reply_hash, i.created_by, i.changed_by, r.*
        FROM unnest($1::bigint[], $2::text[], $3::text[]) WITH ORDINALITY AS new (key, path, product, nth)
        LEFT JOIN LATERAL (SELECT * FROM imported_reviews WHERE key = new.key OFFSET 0) i ON true
        LEFT JOIN LATERAL (SELECT group_id, rating, text, author_name, status, reply FROM reviews WHERE id = i.review_id FOR UPDATE) r ON true
        ORDER BY nth";
    SAVE_REVIEW: NamedSql = "WITH remembered AS (
            INSERT INTO imported_reviews VALUES ($key, $id, $user_id, $imported_status, $reply_hash, $import_id,
                $import_id)
            ON CONFLICT (key) DO UPDATE SET status = $imported_status, reply_hash = $reply_hash,
                changed_by = $import_id)
        INSERT INTO reviews AS old (id, group_id, by_guest, test, rating, text, author_name, status, rejection_reason, reply, created_at)
        VALUES ($id, $group_id, false, false, $rating, $text, $author_name, $status,
            CASE WHEN $status = 'rejected' THEN 'Rejected or deleted in the previous shop' END, $reply,
            coalesce($created_at, now()))
        ON CONFLICT (id) DO UPDATE SET rating = $rating, text = $text, author_name = $author_name, status = $status,
            reply = $reply,
            rejection_reason = CASE WHEN old.status = $status
                THEN old.rejection_reason ELSE excluded.rejection_reason END";
}

/// For each review, its product and its earlier import.
pub async fn find(
    tx: &Transaction,
    reviews: &[Incoming],
) -> Result<Vec<(Option<ProductGroupId>, Option<Known>)>, Error> {
    let find = Command::new(FIND_REVIEWS)
        .column(reviews, |new| new.key)
        .column(reviews, |new| lookup_key(&new.review.as_ref()?.product_url))
        .column(reviews, |new| new.review.as_ref()?.product_id.as_deref());
    let content = |row: &Row| {
        let (group_id, rating) = (row.get::<_, Option<_>>("group_id")?, row.get("rating"));
        let (text, author_name, status, reply) =
            (row.get("text"), row.get("author_name"), row.get("status"), row.get("reply"));
        Some(Content { group_id, rating, text, author_name, status, reply })
    };
    let known = |row: &Row| {
        let (id, imported) =
            (row.get::<_, Option<_>>("review_id")?, (row.get("imported_status"), row.get("reply_hash")));
        Some(Known {
            id,
            current: content(row),
            imported,
            created_by: row.get("created_by"),
            changed_by: row.get("changed_by"),
        })
    };
    Ok(tx.run(&find).await?.iter().map(|row| (row.get("product_group"), known(row))).collect())
}

/// Creates or changes reviews.
pub async fn save(tx: &Transaction, reviews: &[(&Incoming, Stored)], import: Uuid) -> Result<(), Error> {
    let mut commands = Vec::new();
    for (new, Stored { id, content, imported: (status, reply_hash) }) in reviews {
        let save = Command::named(SAVE_REVIEW)
            .set("key", new.key)
            .set("id", id)
            .set("user_id", new.author.user_id)
            .set("imported_status", status)
            .set("reply_hash", reply_hash)
            .set("import_id", import)
            .set("group_id", content.group_id)
            .set("rating", content.rating)
            .set("text", &content.text)
            .set("author_name", &content.author_name)
            .set("status", &content.status)
            .set("reply", &content.reply)
            .set("created_at", new.review.as_ref().map(|it| it.created_at));
        commands.push(save);
    }
    Ok(tx.all(&commands).await.map(drop)?)
}
