//! Implementation of [`AppsApi`].

use std::cmp::Reverse;
use std::sync::Arc;

use apps::api::{AppActivity, AppDetails, AppWithSecret, AppsApi, AppsClient, CreateApp, UpdateApp, app_not_found};
use apps::relay::{RelayedCall, RelayedReply};
use apps::{App, call_log};
use chrono::Utc;
use database::audit::{Action, Operator, Subject};
use database::{BoxFuture, Transaction};
use domain::AppId;
use serde::{Deserialize, Serialize};
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods};

use super::model::{self, Change};
use super::{AppRegistry, repository};

const CREATE: Action = Action::named("app.create");
const UPDATE: Action = Action::named("app.update");
const ROTATE_SECRET: Action = Action::named("app.rotate_secret");
const DELETE: Action = Action::named("app.delete");

/// Returns the app to store.
type Decide = Box<dyn for<'a> FnOnce(&'a Transaction) -> BoxFuture<'a, Result<App, Error>> + Send>;

/// The result of a change. It has no secret, because the idempotency record stores it.
#[derive(Serialize, Deserialize)]
struct Saved {
    app: AppDetails,
    version: i32,
}

#[async_methods]
impl AppsApi for AppRegistry {
    async fn list_apps(&self, _: &Caller) -> Result<Vec<AppDetails>, Error> {
        let db = self.database.read().await?;
        let (all, pending) = (apps::repository::all(&db).await?, repository::pending(&db).await?);
        let details =
            |app: App| AppDetails { pending: pending.iter().any(|it| it.id == app.id), ..model::details(app) };
        Ok(all.into_iter().filter(|app| !app.deleted).map(details).collect())
    }

    async fn create_app(&self, caller: &Caller, mut input: CreateApp) -> Result<AppWithSecret, Error> {
        let operation = Operation::new(AppsClient::CREATE_APP, caller, None, &input)?;
        input.test_mode.get_or_insert(!self.payments.is_live());
        let app = model::create(input, &self.keyring)?;
        self.with_secret(self.save(caller, operation, CREATE, Box::new(|_| Box::pin(async { Ok(app) }))).await?).await
    }

    async fn update_app(&self, caller: &Caller, id: AppId, input: UpdateApp) -> Result<AppDetails, Error> {
        let operation = Operation::new(AppsClient::UPDATE_APP, caller, None, &(id, &input))?;
        Ok(self.save(caller, operation, UPDATE, self.changed(id, Change::Update(input))).await?.app)
    }

    async fn delete_app(&self, caller: &Caller, id: AppId) -> Result<(), Error> {
        let operation = Operation::new(AppsClient::DELETE_APP, caller, None, &id)?;
        self.save(caller, operation, DELETE, self.changed(id, Change::Delete)).await.map(drop)
    }

    async fn rotate_app_secret(&self, caller: &Caller, id: AppId) -> Result<AppWithSecret, Error> {
        let operation = Operation::new(AppsClient::ROTATE_APP_SECRET, caller, None, &id)?;
        let change = Change::RotateSecret(self.keyring.clone());
        self.with_secret(self.save(caller, operation, ROTATE_SECRET, self.changed(id, change)).await?).await
    }

    async fn app_activity(&self, caller: &Caller, id: AppId) -> Result<AppActivity, Error> {
        let db = self.database.read().await?;
        apps::repository::find(&db, id).await?.ok_or_else(app_not_found)?;
        let mut activity = call_log::activity(&db, id).await?;
        drop(db);
        match self.cart.replica_activity(caller, id).await {
            Ok(of_cart) => {
                activity.failing |= of_cart.failing;
                activity.calls.extend(of_cart.calls);
                activity.calls.sort_by_key(|call| Reverse(call.at));
            }
            Err(error) => tracing::warn!(?error, app_id = %id, "cannot read the cart service's calls of an app"),
        }
        Ok(activity)
    }

    async fn relay_call(&self, _: &Caller, id: AppId, input: RelayedCall) -> Result<RelayedReply, Error> {
        service::validate(&input)?;
        let app = apps::repository::find(&self.database.read().await?, id).await?;
        let app = app.filter(|app| !app.deleted).ok_or_else(app_not_found)?;
        Box::pin(self.client.relay(&app, input, &self.payments.callback_url(&app, "/webhooks/labels/"))).await
    }
}

impl AppRegistry {
    /// Stores the app that `decide` returns, once per idempotency key, and waits until the cart service has it.
    async fn save(
        &self,
        caller: &Caller,
        operation: Operation,
        action: Action,
        decide: Decide,
    ) -> Result<Saved, Error> {
        let (actor, has_pending) = (caller.actor()?, Arc::clone(&self.has_pending));
        let write = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                repository::lock_registry(tx).await?;
                let app = decide(tx).await?;
                model::check_fits(&app, &apps::repository::all(tx).await?)?;
                repository::save_as_pending(tx, &app).await?;
                let operator = Operator { actor, reason: Some(app.name.clone()) };
                operator.record(tx, action, Subject::new(app.id.uuid())).await?;
                // The job also covers a caller that disconnects now.
                tx.after_commit(move || has_pending.notify_one());
                Ok(Saved { version: app.version, app: model::details(app) })
            })
        });
        let mut saved: Saved = Box::pin(write).await?;
        if let Err(error) = Box::pin(self.replicate(saved.app.id)).await {
            tracing::warn!(?error, app_id = %saved.app.id, "a change of an app has yet to reach the cart service");
            saved.app.pending = true;
        }
        Ok(saved)
    }

    async fn with_secret(&self, saved: Saved) -> Result<AppWithSecret, Error> {
        let stored = apps::repository::find(&self.database.read().await?, saved.app.id).await?;
        let secrets = stored.filter(|it| it.version == saved.version).map(|it| it.secrets(&self.keyring, Utc::now()));
        let secret = secrets.unwrap_or_default().first().map(|secret| secret.reveal().to_owned());
        Ok(AppWithSecret { app: saved.app, secret })
    }

    /// Locks an app and returns its next version. Payments and refunds take a shared lock before they call it, so each
    /// one either is found here or finds the change.
    fn changed(&self, id: AppId, change: Change) -> Decide {
        let payments = Arc::clone(&self.payments);
        Box::new(move |tx| {
            Box::pin(async move {
                let old = apps::repository::lock(tx, id).await?.ok_or_else(app_not_found)?;
                let new = change.apply(&old)?;
                // Test payments do not keep an app from going live: with a live key, they may never finish.
                if (new.deleted || new.test_mode && !old.test_mode) && payments.has_unfinished(tx, id).await? {
                    let message =
                        "this app has unfinished payments or refunds; disable it, and try again when they have ended";
                    return Err(Error::conflict("app_has_open_payments", message));
                }
                Ok(new)
            })
        })
    }
}
