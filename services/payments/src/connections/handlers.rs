//! Implementation of [`ProviderConnectionsApi`].

use database::Transaction;
use database::audit::{Action, Operator, Subject};
use payments_client::connections::{
    ConnectPayPal, ConnectStripe, DisconnectProvider, ProviderConnections, ProviderConnectionsApi, ProviderKind,
};
use service::{Caller, Error, async_methods};
use users_client::Secret;
use users_client::connections::{Confirmation, ConnectionStatus, SHOP_URL, checked, set_in_environment};
use uuid::Uuid;

use super::console::{FIELDS, failed};
use super::repository::{self, Saved, Tested};
use super::{name_of, offers_sandbox};
use crate::paypal::settings::{CLIENT_ID, CLIENT_SECRET, MODE, WEBHOOK_ID};
use crate::stripe::settings::{SECRET_KEY, WEBHOOK_SECRET};
use crate::{PaymentProvider, Payments};

const SAVE: Action = Action::named("connection.save");
const REMOVE: Action = Action::named("connection.remove");

/// A variable and its new value. `None` keeps the saved one.
type Setting = (&'static str, Option<Secret>);

/// A request to connect either provider.
struct Change {
    kind: ProviderKind,
    credentials: Vec<Setting>,
    webhook: Setting,
    shop_url: Option<String>,
}

#[async_methods]
impl ProviderConnectionsApi for Payments {
    async fn provider_connections(&self, _: &Caller) -> Result<ProviderConnections, Error> {
        let connections = &self.worker.connections;
        Ok(ProviderConnections {
            stripe: connections.status(ProviderKind::Stripe).await?,
            paypal: connections.status(ProviderKind::PayPal).await?,
        })
    }

    async fn connect_stripe(&self, caller: &Caller, input: ConnectStripe) -> Result<ConnectionStatus, Error> {
        self.confirm(caller, input.password).await?;
        let change = Change {
            kind: ProviderKind::Stripe,
            credentials: vec![(SECRET_KEY, input.secret_key)],
            webhook: (WEBHOOK_SECRET, input.webhook_secret),
            shop_url: input.shop_url,
        };
        self.connect(caller, change).await
    }

    async fn connect_paypal(&self, caller: &Caller, input: ConnectPayPal) -> Result<ConnectionStatus, Error> {
        self.confirm(caller, input.password).await?;
        let mode = input.live.map(|live| Secret::new(if live { "live" } else { "sandbox" }));
        let change = Change {
            kind: ProviderKind::PayPal,
            credentials: vec![(CLIENT_ID, input.client_id), (CLIENT_SECRET, input.client_secret), (MODE, mode)],
            webhook: (WEBHOOK_ID, input.webhook_id),
            shop_url: input.shop_url,
        };
        self.connect(caller, change).await
    }

    async fn disconnect_provider(&self, caller: &Caller, input: DisconnectProvider) -> Result<ConnectionStatus, Error> {
        self.confirm(caller, input.password).await?;
        let (name, actor) = (name_of(input.provider), caller.actor()?);
        let can_change = self.worker.connections.can_change(name);
        let retired = self.database.write(move |tx| {
            Box::pin(async move {
                if repository::retire(tx, name).await? {
                    return record(tx, actor, REMOVE, name).await;
                }
                if can_change { Ok(()) } else { Err(set_in_environment()) }
            })
        });
        retired.await?;
        Ok(self.worker.connections.status(input.provider).await?)
    }
}

impl Payments {
    async fn confirm(&self, caller: &Caller, password: Secret) -> Result<(), Error> {
        self.worker.connections.console.allowed.check_editable()?;
        let users = self.users.as_ref().ok_or_else(|| Error::internal("payments has no client of users"))?;
        users.confirm_admin(caller, Confirmation { password }).await
    }

    async fn connect(&self, caller: &Caller, change: Change) -> Result<ConnectionStatus, Error> {
        if !self.worker.connections.can_change(name_of(change.kind)) {
            return Err(set_in_environment());
        }
        let (actor, tested) = (caller.actor()?, Box::pin(self.test_change(&change)).await?);
        let saved = self.database.write(move |tx| {
            Box::pin(async move {
                if !repository::save(tx, &tested).await? {
                    return Err(Error::conflict(
                        "connection_changed",
                        "this connection was changed meanwhile; try again",
                    ));
                }
                record(tx, actor, SAVE, tested.name).await
            })
        });
        saved.await?;
        Ok(self.worker.connections.status(change.kind).await?)
    }

    /// Applies a change to the saved settings, and tests the result at the provider.
    async fn test_change(&self, change: &Change) -> Result<Tested, Error> {
        let (kind, console) = (change.kind, &self.worker.connections.console);
        let old = self.worker.connections.find(kind).await?.map(|loaded| loaded.saved);
        // Settings whose key is lost must be entered in full.
        let mut variables = old.as_ref().and_then(|old| console.open(old).ok()).unwrap_or_default();
        for (variable, value) in change.credentials.iter().chain([&change.webhook]) {
            let Some(value) = value else { continue };
            let field = FIELDS.iter().find(|(name, _)| name == variable).map_or(*variable, |(_, field)| *field);
            variables.set(variable, Some(checked(field, value.reveal().trim())?));
        }
        variables.set_shop_url(&console.environment, change.shop_url.as_deref())?;
        let provider = console.provider(kind, &variables, &self.database)?;
        self.check_modes(kind, &*provider)?;

        let shop_url = variables.get(SHOP_URL).unwrap_or_default().to_owned();
        let check = provider.check_connection(shop_url, self.worker.config.shop.get().currency);
        let account = self.worker.in_time(check).await.map_err(|cause| failed(kind, &cause))?;
        if let Some(old) = &old
            && !self.keeps_account(old, &*provider).await?
            && change.webhook.1.is_none()
        {
            variables.set(change.webhook.0, None);
        }
        Ok(Tested {
            name: name_of(kind),
            sealed: console.seal(kind, &variables)?,
            live: provider.moves_real_money(),
            account,
            replaces: old.map(|old| old.saved_at),
        })
    }

    /// Refuses PayPal's sandbox beside a live Stripe key, because it would let anyone order without paying.
    fn check_modes(&self, kind: ProviderKind, new: &dyn PaymentProvider) -> Result<(), Error> {
        let providers = self.worker.providers();
        let is_mixed = match kind {
            ProviderKind::Stripe => new.moves_real_money() && offers_sandbox(&providers),
            ProviderKind::PayPal => !new.moves_real_money() && providers.current().moves_real_money(),
        };
        if is_mixed {
            let message =
                "PayPal's sandbox cannot be offered beside a live Stripe key; make PayPal live or disconnect it";
            return Err(Error::conflict("sandbox_beside_live", message));
        }
        Ok(())
    }

    /// Returns whether a new key is of the old one's account and mode.
    ///
    /// Errors: 409 if it is not, and payments may still need the old key. A live one can get another at any moment.
    async fn keeps_account(&self, old: &Saved, new: &dyn PaymentProvider) -> Result<bool, Error> {
        let is_same = old.live == new.moves_real_money()
            && self.worker.in_time(new.is_account(&old.account)).await.map_err(|cause| failed(old.kind, &cause))?;
        if !is_same && (old.live || repository::has_open(&self.database.read().await?, new.name()).await?) {
            let message =
                "this key is of another account or mode; disconnect first, and let open payments and refunds end";
            return Err(Error::conflict("other_account", message));
        }
        Ok(is_same)
    }
}

async fn record(tx: &Transaction, actor: String, action: Action, name: &str) -> Result<(), Error> {
    let operator = Operator { actor, reason: Some(name.to_owned()) };
    Ok(operator.record(tx, action, Subject::new(Uuid::nil())).await?)
}
