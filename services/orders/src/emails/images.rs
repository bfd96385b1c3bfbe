//! Product images and line metadata for the item tables of emails.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use database::Batcher;
use domain::{CorrelationId, LineInput, ProductId};
use orders_client::Order;
use products_client::{MAX_IDS, ProductsApi};
use serde_json::{Value, json};
use service::{Caller, Error};
use tokio::time::timeout;

use crate::record::typed_text;

/// How long an email waits for the products service.
const TIMEOUT: Duration = Duration::from_secs(2);
/// The lists in template data whose entries name a line item, by `item_id` or `id`.
const LISTS: [&str; 10] = [
    "/order/items",
    "/order/current/items",
    "/order/current/removed_items",
    "/parcel/items",
    "/to_come",
    "/refund/items",
    "/refund/cancelled",
    "/return/items",
    "/edit/added",
    "/edit/removed",
];

type Urls = Arc<HashMap<ProductId, String>>;

/// Looks up the main images of products. Emails that are sent together share one request.
pub struct Images(Batcher<Vec<ProductId>, Urls, Error>);

impl Images {
    pub fn new(products: Arc<dyn ProductsApi>) -> Images {
        Images(Batcher::new(move |orders: Vec<Vec<ProductId>>, _| {
            let products = Arc::clone(&products);
            Box::pin(async move {
                let mut ids = orders.concat();
                ids.sort_unstable();
                ids.dedup();
                let (caller, mut urls) = (Caller::anonymous(CorrelationId::new()), HashMap::new());
                for ids in ids.chunks(MAX_IDS) {
                    let found = products.products_by_ids(&caller, ids).await?;
                    urls.extend(found.into_iter().filter_map(|product| Some((product.id, product.image_url?))));
                }
                Ok(vec![Some(Ok(Arc::new(urls))); orders.len()])
            })
        }))
    }

    /// Adds `image_url`, `components`, `metadata` and `details` to the items in an email's data. An email does not wait
    /// for images.
    pub async fn add(&self, order: &Order, data: &mut Value) {
        let read = timeout(TIMEOUT, self.0.submit(order.items.iter().map(|item| item.product_id).collect())).await;
        let urls = read.unwrap_or_else(|elapsed| Err(Error::unavailable(elapsed))).unwrap_or_else(|error| {
            tracing::warn!(order_id = %order.id, ?error, "an email is sent without product images");
            Urls::default()
        });
        for list in LISTS {
            for entry in data.pointer_mut(list).and_then(Value::as_array_mut).into_iter().flatten() {
                let id = entry["item_id"].as_str().or(entry["id"].as_str()).and_then(|id| id.parse().ok());
                let item = order.items.iter().find(|item| id.is_some() && item.id == id);
                entry["image_url"] = json!(item.and_then(|item| urls.get(&item.product_id)));
                entry["needs_no_shipping"] = json!(item.is_some_and(|item| !item.requires_shipping));
                if let Some(item) = item.filter(|item| !item.components.is_empty()) {
                    entry["components"] = json!(item.components);
                }
                if let Some(item) = item.filter(|item| !item.metadata.is_empty()) {
                    let language = order.language.unwrap_or_default();
                    let details = LineInput::details(&item.inputs, &item.metadata, language);
                    let shown = details.iter().map(|it| typed_text::shown(it, language));
                    entry["details"] = shown.map(|(label, text)| json!({"key": label, "value": text})).collect();
                    entry["metadata"] = json!(item.metadata);
                }
            }
        }
    }
}
