//! The stock of added units. An edit is recorded as pending before it takes any, so that a crash loses none.

use std::sync::Arc;

use database::BoxFuture;
use domain::{OrderEditId, SoldBundle};
use products_client::order_stock::{GiveBackStock, TakeStock};
use service::jobs::Jobs;
use service::{Caller, Error};

use super::{Edits, Plan, repository};
use crate::SERVICE;
use crate::after_sale::stockroom;

/// Gives back the stock of interrupted edits until shutdown. Several instances can run at once.
pub fn release_abandoned(edits: Arc<Edits>, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let job =
            jobs.every(edits.orders.config.watch_interval, "abandon interrupted edits").slower_when_idle().delayed();
        job.interruptible().run(|| edits.abandon_overdue()).await;
    })
}

impl Edits {
    /// Takes the stock of the added units, and returns the order's bundles as they were sold.
    pub(super) async fn take_stock(&self, plan: &Plan) -> Result<Vec<SoldBundle>, Error> {
        if plan.units.is_empty() {
            return Ok(Vec::new());
        }
        let (order_id, edit_id, caller) = (plan.order_id, plan.id, Caller::of_service(SERVICE, &self.keys)?);
        self.orders.database.write(move |tx| Box::pin(repository::begin(tx, edit_id, order_id))).await?;
        let request = |removed| TakeStock { order_id, edit_id, lines: plan.units.clone(), removed };
        // The previous release refuses `removed`, so it is sent only if it can make the difference.
        match self.stock.take_stock(&caller, request(Vec::new())).await {
            Err(first) if first.code == "out_of_stock" && !plan.removed.is_empty() => {
                let is_refused = |error: &Error| matches!(error.status.as_u16(), 400 | 422);
                let net = self.stock.take_stock(&caller, request(plan.removed.clone())).await;
                net.map_err(|error| if is_refused(&error) { first } else { error })?;
            }
            result => result?,
        }
        match self.stock.sold_bundles(&caller, order_id).await {
            Err(error) if stockroom::is_unknown_route(&error) => Ok(Vec::new()),
            result => result,
        }
    }

    /// Abandons a batch of the edits that have been pending for too long.
    pub async fn abandon_overdue(&self) -> Result<(), Error> {
        let db = self.orders.database.read().await?;
        let overdue = repository::overdue(&db).await?;
        drop(db);
        for id in overdue {
            self.abandon(id).await;
        }
        Ok(())
    }

    /// Gives back an edit's stock, unless the edit was applied. After a failure, the edit stays pending.
    pub(super) async fn abandon(&self, edit_id: OrderEditId) {
        let database = &self.orders.database;
        let attempt = async {
            if let Some(order_id) = database.write(move |tx| Box::pin(repository::abandon(tx, edit_id))).await? {
                let caller = Caller::of_service(SERVICE, &self.keys)?;
                self.stock.give_back_stock(&caller, GiveBackStock { order_id, edit_id }).await?;
                database.write(move |tx| Box::pin(repository::forget(tx, edit_id, order_id))).await?;
            }
            Ok::<_, Error>(())
        };
        if let Err(error) = attempt.await {
            tracing::warn!(%edit_id, ?error, "failed to give back the stock of an edit; retrying later");
        }
    }
}
