//! Looks up what requests to apps need beside a cart: groups, categories, tags and claimed keys.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use apps::Apps;
use apps::protocol::{Named, Source};
use database::Database;
use domain::{ProductId, UserId};
use moka::sync::Cache;
use products_client::customer_groups::CustomerGroupsApi;
use products_client::prices::{LineToPrice, PriceLookup, PricesApi};
use products_client::{ProductsApi, ProductsClient};
use service::{Caller, Error, TokenKeys, email_address};
use uuid::Uuid;

use super::customer_tags;
use super::facts::{Facts, Subject};
use crate::SERVICE;
use crate::catalogue::promptly;
use crate::pricing::discounts::repository::redemptions;

/// How long the name of a category or group is reused.
const NAMED_FOR: Duration = Duration::from_secs(30);

/// The receivers of a price's calls. Never use it in a transaction or while holding a connection.
pub struct Directory {
    pub(super) apps: Arc<Apps>,
    pub(super) database: Database,
    products: Arc<ProductsClient>,
    keys: TokenKeys,
    names: Cache<Uuid, String>,
}

impl Directory {
    pub fn new(apps: Arc<Apps>, database: Database, products: Arc<ProductsClient>, keys: TokenKeys) -> Directory {
        let names = Cache::builder().max_capacity(100_000).time_to_live(NAMED_FOR).build();
        Directory { apps, database, products, keys, names }
    }

    /// Returns those of these redemption keys that an order holds.
    pub(super) async fn claimed(&self, keys: &[String]) -> Result<Vec<String>, Error> {
        redemptions::claimed(&self.database.read().await?, keys).await
    }

    /// Fetches the facts. Errors: those of the products service.
    pub(super) async fn facts(&self, subject: &Subject) -> Result<Facts, Error> {
        let caller = &Caller::of_service(SERVICE, &self.keys)?;
        let (categories, group, tags) = tokio::join!(
            promptly(Box::pin(self.categories(caller, subject))),
            promptly(Box::pin(self.group(caller, subject.user_id))),
            self.tags(subject),
        );
        Ok(Facts { categories: categories?, group: group?, tags })
    }

    async fn categories(&self, caller: &Caller, subject: &Subject) -> Result<HashMap<ProductId, Vec<Named>>, Error> {
        let lines = subject.product_ids.iter().map(|&product_id| LineToPrice { product_id, quantity: 1 }).collect();
        let (market, user_id) = (subject.market.clone(), subject.user_id);
        let lookup = PriceLookup { market, user_id, customer_group_id: None, lines };
        let prices = self.products.unit_prices(caller, lookup).await?.prices;
        if prices.iter().flat_map(|line| line.category_ids.iter().flatten()).any(|id| self.named(id.uuid()).is_none()) {
            for category in self.products.all_categories(caller).await? {
                self.names.insert(category.id.uuid(), category.name);
            }
        }
        let listed = prices.into_iter().map(|line| {
            (line.product_id, line.category_ids.iter().flatten().filter_map(|id| self.named(id.uuid())).collect())
        });
        Ok(listed.collect())
    }

    async fn group(&self, caller: &Caller, user_id: Option<UserId>) -> Result<Option<Named>, Error> {
        let Some(user_id) = user_id else { return Ok(None) };
        let Some(id) = self.products.membership(caller, user_id).await?.group_id else { return Ok(None) };
        if let Some(group) = self.named(id.uuid()) {
            return Ok(Some(group));
        }
        for group in self.products.customer_groups(caller).await? {
            self.names.insert(group.id.uuid(), group.name);
        }
        Ok(self.named(id.uuid()))
    }

    /// A guest can enter anybody's address, so only staff can choose a customer by it.
    async fn tags(&self, subject: &Subject) -> Result<Vec<String>, Error> {
        let key = match (&subject.email, subject.user_id) {
            (Some(email), _) if subject.source != Source::Cart => email_address::normalize(email).to_ascii_lowercase(),
            (_, Some(user)) => user.to_string(),
            (_, None) => return Ok(Vec::new()),
        };
        customer_tags::find(&self.database, &key).await
    }

    fn named(&self, id: Uuid) -> Option<Named> {
        Some(Named { id, name: self.names.get(&id)? })
    }
}
