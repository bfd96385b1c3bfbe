//! Looks up what requests to apps need beside a cart: groups, categories, tags and claimed keys.

use std::collections::HashMap;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use apps::Apps;
use apps::protocol::{Named, Source};
use cache::{Bounds, SyncCache};
use database::Database;
use domain::{CustomerId, ProductId, UserId};
use orders_client::OrdersClient;
use orders_client::customers::{CustomerFilter, CustomersApi};
use products_client::customer_groups::CustomerGroupsApi;
use products_client::prices::{LineToPrice, PriceLookup, PricesApi};
use products_client::{ProductsApi, ProductsClient};
use service::{Caller, Error, Found, PageQuery, TokenKeys, email_address};
use uuid::Uuid;

use super::facts::{Facts, Subject};
use crate::SERVICE;
use crate::catalogue::promptly;
use crate::pricing::discounts::repository::redemptions;

/// How long the name of a category or group is reused.
const NAMED_FOR: Duration = Duration::from_secs(30);

/// The client of the orders service, which has the customers' tags. It is set later, because orders starts after cart.
pub type LateOrders = Arc<OnceLock<OrdersClient>>;

/// The receivers of a price's calls. Never use it in a transaction or while holding a connection.
pub struct Directory {
    pub(super) apps: Arc<Apps>,
    pub(crate) orders: LateOrders,
    database: Database,
    products: Arc<ProductsClient>,
    keys: TokenKeys,
    names: SyncCache<Uuid, String>,
}

impl Directory {
    pub fn new(apps: Arc<Apps>, database: Database, products: Arc<ProductsClient>, keys: TokenKeys) -> Directory {
        let names = SyncCache::new(Bounds::of(100_000).aged(NAMED_FOR));
        Directory { apps, orders: LateOrders::default(), database, products, keys, names }
    }

    /// Returns those of these redemption keys that an order holds.
    pub(super) async fn claimed(&self, keys: &[String]) -> Result<Vec<String>, Error> {
        redemptions::claimed(&self.database.read().await?, keys).await
    }

    /// Fetches the facts. Only the tags may stay unknown, because a cart process need not be able to reach orders.
    pub(super) async fn facts(&self, subject: &Subject) -> Result<Facts, Error> {
        let caller = &Caller::of_service(SERVICE, &self.keys)?;
        let (categories, group, tags) = tokio::join!(
            promptly(Box::pin(self.categories(caller, subject))),
            promptly(Box::pin(self.group(caller, subject.user_id))),
            promptly(Box::pin(self.tags(caller, subject))),
        );
        let tags = tags.inspect_err(|error| tracing::warn!(%error, "apps get no customer tags; check ORDERS_URL")).ok();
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
    async fn tags(&self, caller: &Caller, subject: &Subject) -> Result<Vec<String>, Error> {
        let orders = self.orders.get().ok_or_else(|| Error::unavailable("the orders service has not started"))?;
        let is_staff = subject.source != Source::Cart;
        let customer = match (&subject.email, subject.user_id) {
            (Some(email), _) if is_staff => {
                let filter = CustomerFilter { q: Some(email.clone()), ..CustomerFilter::default() };
                let found = orders.customers(caller, filter, PageQuery::first(100)).await?.items;
                found.into_iter().find(|customer| email_address::is_same(&customer.email, email))
            }
            (_, Some(user)) => {
                let found = orders.customer(caller, CustomerId(user.uuid())).await.found()?;
                found.filter(|customer| is_staff || customer.account_id == Some(user))
            }
            (_, None) => None,
        };
        Ok(customer.map(|customer| customer.tags).unwrap_or_default())
    }

    fn named(&self, id: Uuid) -> Option<Named> {
        Some(Named { id, name: self.names.get(id)? })
    }
}
