//! Starts the service.

use std::sync::Arc;

use admin_api::problems::{Kind, Source};
use admin_api::{Host, Started};
use content::ShopSettings;
use products_client::ProductsClient;
use shop_settings::SettingsApi;

use crate::{CartConfig, Carts, api, background, consumers};

/// Builds the service, and starts its workers. It also serves `settings`.
pub fn start(host: &Host, config: CartConfig, products: Arc<ProductsClient>, settings: Arc<ShopSettings>) -> Started {
    let carts = Carts::new(host.database.clone(), products, host.keys.clone(), config);
    host.tasks.spawn("cart", background(carts.clone(), host.jobs.clone()));
    let problems = vec![
        Source::new(Kind::AppsFailing, host.database.clone(), apps::call_log::problem),
        Source::new(Kind::VatChecksRefused, carts.clone(), |carts| async move { Ok(carts.pricing.vies_refusal()) }),
    ];
    let api = api(carts.clone()).with::<dyn SettingsApi>(settings);
    Started { api, consumers: consumers(&carts), problems }
}
