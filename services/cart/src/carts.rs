//! Shopping carts: their lines, their quotes and their checkout.

mod checkout;
pub(crate) mod consumers;
pub(crate) mod editing;
mod handlers;
pub(crate) mod jobs;
mod list_prices;
pub mod model;
mod quotes;
pub(crate) mod repository;

use std::sync::Arc;

use database::{Database, Lookup, OldRows};
use domain::CartId;
use products_client::ProductsClient;
use service::TokenKeys;

use self::checkout::Checkouts;
use self::editing::additions::{self, Additions};
use self::editing::new_carts::{self, NewCarts};
use self::quotes::inputs::QuoteInputs;
use self::quotes::staff_orders::{self, VatChecks};
use crate::CartConfig;
use crate::catalogue::Catalogue;
use crate::pricing::Pricing;

/// The cart service; implements the operations on carts.
pub struct Carts {
    /// The sources of pricing data.
    pub pricing: Arc<Pricing>,
    pub(crate) database: Database,
    by_id: Lookup<CartId, model::StoredCart, service::Error>,
    quote_inputs: QuoteInputs,
    pub(crate) catalogue: Catalogue,
    old_checkouts: OldRows,
    checkouts: Checkouts,
    new_carts: NewCarts,
    additions: Additions,
    vat_checks: VatChecks,
    pub(crate) config: CartConfig,
}

impl Carts {
    /// Builds the service on its database. List prices, and products missing from the read model, are fetched from
    /// `products`.
    pub fn new(database: Database, products: Arc<ProductsClient>, keys: TokenKeys, config: CartConfig) -> Arc<Carts> {
        let catalogue = Catalogue::new(database.clone(), products.clone());
        let old_checkouts = jobs::pruning::checkouts(config.kept_days);
        let pricing = Arc::new(Pricing::new(database.clone(), catalogue.clone(), products, keys, &config));
        let rules = &pricing.rules;
        let checkouts =
            checkout::batcher(database.clone(), Arc::clone(rules), config.checkout_overdue_after, config.shop.clone());
        let additions = additions::batcher(database.clone(), Arc::clone(rules), config.shop.clone());
        let new_carts = new_carts::batcher(database.clone(), catalogue.clone());
        let quote_inputs = quotes::inputs::lookup(database.clone(), Arc::clone(rules));
        let by_id = Lookup::new(database.clone(), |db, ids| {
            Box::pin(async move {
                let found = repository::carts::read(db, ids).await?;
                Ok(found.into_iter().map(|stored| (stored.cart.id, stored)).collect())
            })
        });
        Arc::new(Carts {
            database,
            by_id,
            quote_inputs,
            catalogue,
            pricing,
            checkouts,
            new_carts,
            additions,
            old_checkouts,
            vat_checks: staff_orders::vat_checks(),
            config,
        })
    }
}
