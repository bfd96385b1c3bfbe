//! Starts the service.

use std::sync::Arc;

use operations::problems::{Kind, Source};
use operations::{Host, Started};
use service::Error;
use users_client::UsersClient;

use crate::closed_accounts::remove_closed_accounts;
use crate::{Products, api, background, consumers, image_store};

/// Starts the workers of `products`, which the caller has built with the cache of its choice.
pub async fn start(host: &Host, products: Arc<Products>, users: Arc<UsersClient>) -> Result<Started, Error> {
    products.join().await?;

    let (database, keys, jobs) = (host.database.clone(), host.keys.clone(), host.jobs.clone());
    host.tasks
        .spawn("closed accounts", async move { remove_closed_accounts(&database, users.as_ref(), &keys, &jobs).await });
    host.tasks.spawn("products", background(products.clone(), host.jobs.clone()));

    let images =
        Source::new(
            Kind::ImagesUnavailable,
            host.database.clone(),
            |db| async move { image_store::problem(&db).await },
        );
    Ok(Started { api: api(products.clone()), consumers: consumers(&products), problems: vec![images] })
}
