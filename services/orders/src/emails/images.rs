//! Product images and line metadata for the item tables of emails.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;
use std::time::Duration;

use database::Batcher;
use domain::{CorrelationId, Language, LineInput, Market, ProductId};
use orders_client::Order;
use products_client::{MAX_IDS, Product, ProductsApi};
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

/// Those of `LISTS` that have items which the customer keeps, and so show the terms of a final sale.
const KEPT: [&str; 3] = ["/order/current/items", "/edit/added", "/to_come"];

/// The published products, with their texts in a language other than the shop's first.
type Products = Arc<HashMap<(Option<Language>, ProductId), Product>>;

/// Looks up the products of orders. Emails that are sent together share one request for each language.
pub struct Images(Batcher<(Option<Language>, Vec<ProductId>), Products, Error>);

impl Images {
    pub fn new(products: Arc<dyn ProductsApi>) -> Images {
        Images(Batcher::new(move |orders: Vec<(Option<Language>, Vec<ProductId>)>, _| {
            let products = Arc::clone(&products);
            Box::pin(async move {
                let (mut wanted, mut found) = (BTreeMap::<_, BTreeSet<ProductId>>::new(), HashMap::new());
                orders.iter().for_each(|(language, ids)| wanted.entry(*language).or_default().extend(ids));
                for (language, ids) in wanted {
                    let caller = Caller::anonymous(CorrelationId::new()).in_market(Market::default(), language);
                    for ids in Vec::from_iter(ids).chunks(MAX_IDS) {
                        let read = products.products_by_ids(&caller, ids).await?;
                        found.extend(read.into_iter().map(|product| ((language, product.id), product)));
                    }
                }
                Ok(vec![Some(Ok(Arc::new(found))); orders.len()])
            })
        }))
    }

    /// Adds `image_url`, `components`, `shows_final_sale`, `metadata` and `details` to the items in an email's data. An
    /// email does not wait for images, nor for the components' names in a `foreign` language.
    pub async fn add(&self, order: &Order, foreign: Option<Language>, data: &mut Value) {
        let ids = order.items.iter().map(|item| item.product_id).collect();
        let read = timeout(TIMEOUT, self.0.submit((foreign, ids))).await;
        let products = read.unwrap_or_else(|elapsed| Err(Error::unavailable(elapsed))).unwrap_or_else(|error| {
            tracing::warn!(order_id = %order.id, ?error, "an email is sent without product images");
            Products::default()
        });
        for list in LISTS {
            for entry in data.pointer_mut(list).and_then(Value::as_array_mut).into_iter().flatten() {
                let id = entry["item_id"].as_str().or(entry["id"].as_str()).and_then(|id| id.parse().ok());
                let item = order.items.iter().find(|item| id.is_some() && item.id == id);
                let product = item.and_then(|item| products.get(&(foreign, item.product_id)));
                entry["image_url"] = json!(product.and_then(|product| product.image_url.as_ref()));
                entry["shows_final_sale"] = json!(KEPT.contains(&list) && item.is_some_and(|item| item.final_sale));
                entry["needs_no_shipping"] = json!(item.is_some_and(|item| !item.requires_shipping));
                if let Some(item) = item.filter(|item| !item.components.is_empty()) {
                    let mut components = item.components.clone();
                    product.iter().filter(|_| foreign.is_some()).for_each(|it| it.name_components(&mut components));
                    entry["components"] = json!(components);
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
