//! The checks that payments passes to the registry of apps.

use std::sync::Arc;

use app_registry::{AppRegistry, PaymentChecks};
use apps::App;
use apps::api::AppReplicaApi;
use database::{Connection, Transaction};
use domain::AppId;
use service::{Error, TokenKeys, async_methods};

use super::repository;
use crate::hosted::shop_url;
use crate::page::ascii_url;
use crate::worker::Worker;
use crate::{Payments, problems};

impl Payments {
    /// Creates the registry of apps on this service's database. `keys` sign its calls of `cart`.
    pub fn app_registry(&self, cart: Arc<dyn AppReplicaApi>, keys: TokenKeys) -> Arc<AppRegistry> {
        AppRegistry::new(self.database.clone(), self.worker.config.apps.clone(), self.worker.clone(), cart, keys)
    }
}

#[async_methods]
impl PaymentChecks for Worker {
    fn is_live(&self) -> bool {
        self.config.shop.get().live
    }

    async fn has_unfinished(&self, tx: &Transaction, app: AppId) -> Result<bool, Error> {
        Ok(repository::has_unfinished(tx, app).await?)
    }

    async fn refresh_providers(&self, db: &Connection) -> Result<(), Error> {
        Ok(self.connections.refresh(db).await?)
    }

    fn callback_url(&self, app: &App, path: &str) -> String {
        ascii_url(&self.config.backend_url.clone().unwrap_or_else(|| shop_url(self, &app.payment_method())), path)
    }

    fn missing_return_url(&self) -> Option<String> {
        problems::missing_return_url(self)
    }
}
