//! The stock of added units. An edit is recorded as pending before it takes any, so that a crash loses none.

use std::sync::Arc;

use database::BoxFuture;
use events::OrderEditId;
use products_client::order_stock::{GiveBackStock, TakeStock};
use service::jobs::Jobs;
use service::{Caller, Error};

use super::{Edits, Plan, repository};
use crate::SERVICE;

/// Gives back the stock of interrupted edits until shutdown. Several instances can run at once.
pub fn release_abandoned(edits: Arc<Edits>, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let job =
            jobs.every(edits.orders.config.watch_interval, "abandon interrupted edits").slower_when_idle().delayed();
        job.interruptible().run(|| edits.abandon_overdue()).await;
    })
}

impl Edits {
    pub(super) async fn take_stock(&self, plan: &Plan) -> Result<(), Error> {
        if plan.units.is_empty() {
            return Ok(());
        }
        let (order_id, edit_id) = (plan.order_id, plan.id);
        self.orders.database.write(move |tx| Box::pin(repository::begin(tx, edit_id, order_id))).await?;
        let request = TakeStock { order_id, edit_id, lines: plan.units.clone() };
        match self.stock.take_stock(&Caller::of_service(SERVICE, &self.keys)?, request).await {
            Err(error) if error.code == "out_of_stock" && !plan.input.remove.is_empty() => {
                let message = format!("{}; removed units return to stock only after the edit", error.message);
                Err(Error::conflict("out_of_stock", message))
            }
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
                database.write(move |tx| Box::pin(repository::forget(tx, edit_id))).await?;
            }
            Ok::<_, Error>(())
        };
        if let Err(error) = attempt.await {
            tracing::warn!(%edit_id, ?error, "failed to give back the stock of an edit; retrying later");
        }
    }
}
