//! The read model of the customers' tags, and the implementation of [`CustomerTagsApi`].
//!
//! The feed's position is stored with the tags, so a late or repeated page changes nothing.

use cart_client::customer_tags::{CustomerTagsApi, TagChanges, TagFeedState};
use database::{Database, Row, Transaction};
use json::Json;
use service::{Caller, Error, async_methods, validate};

use super::Directory;
use crate::lifecycle;

database::statements! {
    LOCK_TAG_FEED = lifecycle::LOCK_TAG_FEED;
    STORE_TAGS = lifecycle::STORE_TAGS;
    /// Two customers share a key only between two pages. No index has this order, so the limit cannot cause a scan.
    TAGS = "SELECT coalesce((SELECT tags FROM customer_tags WHERE keys @> ARRAY[$1::text] ORDER BY customer_id::text LIMIT 1), '{}')
        FROM customer_tag_feed WHERE is_complete";
}

/// Returns the tags of the customer with this key. Errors: 503 until the read model has been filled.
pub(super) async fn find(database: &Database, key: &str) -> Result<Vec<String>, Error> {
    let row = database.read().await?.query_opt(TAGS, &[&key]).await?;
    row.map(|row| row.get(0)).ok_or_else(|| Error::unavailable("cart has no customer tags yet; run `prost migrate up`"))
}

#[async_methods]
impl CustomerTagsApi for Directory {
    async fn store_customer_tags(&self, _: &Caller, changes: TagChanges) -> Result<TagFeedState, Error> {
        validate(&changes)?;
        self.database.write(move |tx| Box::pin(store(tx, changes))).await
    }
}

async fn store(tx: &Transaction, changes: TagChanges) -> Result<TagFeedState, Error> {
    let state = |row: Row| TagFeedState { position: row.get("position"), is_complete: row.get("is_complete") };
    let current = state(tx.query_one(LOCK_TAG_FEED, &[]).await?);
    if current.position != changes.after {
        return Ok(current);
    }
    Ok(state(tx.query_one(STORE_TAGS, &[&Json(changes)]).await?))
}
