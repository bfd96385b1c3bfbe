//! Starts the service.

use std::sync::Arc;

use admin_api::problems::{Kind, Source};
use admin_api::{Host, Started};
use service::Error;
use users_client::UsersClient;

use crate::closed_accounts::remove_closed_accounts;
use crate::media::image_store;
use crate::{Products, api, background, consumers};

/// Starts the workers of `products`, which the caller has built with the cache of its choice.
pub async fn start(host: &Host, products: Arc<Products>, users: Arc<UsersClient>) -> Result<Started, Error> {
    products.join().await?;

    let (service, keys, jobs) = (products.clone(), host.keys.clone(), host.jobs.clone());
    host.tasks.spawn("closed accounts", async move { remove_closed_accounts(&service, &users, &keys, &jobs).await });
    host.tasks.spawn("products", background(products.clone(), host.jobs.clone()));

    let images =
        Source::new(
            Kind::ImagesUnavailable,
            host.database.clone(),
            |db| async move { image_store::problem(&db).await },
        );
    let rates = Source::new(Kind::InvoiceRateMissing, products.clone(), Products::missing_invoice_rates);
    Ok(Started { api: api(products.clone()), consumers: consumers(&products), problems: vec![images, rates] })
}
