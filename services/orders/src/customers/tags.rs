//! Sends the customers' tags to the cart service, whose apps need them also while this service is down.
//!
//! Triggers keep the latest change of each tagged customer in `tag_changes`, so the feed from its start is the whole state.

use std::sync::Arc;
use std::time::Duration;

use cart_client::customer_tags::{CustomerTagsApi, TagChanges, TagFeedState};
use database::{BoxFuture, Database};
use json::Json;
use service::{Caller, Error, Found, TokenKeys};
use tokio::sync::Mutex;

use crate::SERVICE;

/// How long a change by staff waits for cart.
const TIMEOUT: Duration = Duration::from_secs(2);

database::statements! {
    TAG_CHANGES = crate::lifecycle::TAG_CHANGES;
}

/// Feeds cart's read model. Several instances can run at once.
pub struct TagSender {
    database: Database,
    cart: Arc<dyn CustomerTagsApi>,
    keys: TokenKeys,
    /// Cart's last response. It saves the call while nothing changes.
    known: Mutex<TagFeedState>,
}

impl TagSender {
    /// Creates a sender, which learns cart's position from its first call.
    pub fn new(database: Database, cart: Arc<dyn CustomerTagsApi>, keys: TokenKeys) -> TagSender {
        TagSender { database, cart, keys, known: Mutex::default() }
    }

    /// Sends all changes that cart lacks.
    pub fn send(&self) -> BoxFuture<'_, Result<(), Error>> {
        Box::pin(async move {
            let mut known = self.known.lock().await;
            loop {
                let row = self.database.read().await?.query_one(TAG_CHANGES, &[&known.position]).await?;
                let Json(page): Json<TagChanges> = row.try_get(0).map_err(Error::internal)?;
                if page.customers.is_empty() && known.is_complete {
                    return Ok(());
                }
                // Cart 0.5.0 lacks the route, and asks for the tags itself.
                let sent = self.cart.store_customer_tags(&Caller::of_service(SERVICE, &self.keys)?, page).await;
                let Some(state) = sent.found()? else { return Ok(()) };
                *known = state;
            }
        })
    }

    /// Tries to send a change before its response, so that the next price has it. The job makes up for a failure.
    pub(crate) async fn send_now(&self) {
        let sent = tokio::time::timeout(TIMEOUT, self.send()).await;
        if !matches!(sent, Ok(Ok(()))) {
            tracing::warn!(?sent, "failed to send customer tags to cart; retrying later");
        }
    }
}
