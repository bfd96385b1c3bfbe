//! The apps' part in drafts, edits and address corrections. The cart service makes the calls.

mod model;

use std::sync::Arc;

use cart_client::order_checks::{ActiveApps, OrderCheck, OrderChecksApi};
use domain::UserId;
pub(crate) use model::summary;
use service::{Caller, Error, Found, TokenKeys};
use users_client::UsersApi;

use crate::{Orders, SERVICE};

/// The services through which orders reaches apps.
pub struct Apps {
    /// The cart service.
    pub cart: Arc<dyn OrderChecksApi>,
    /// The users service, which has the customers' email addresses.
    pub users: Arc<dyn UsersApi>,
    /// Signs the calls.
    pub keys: TokenKeys,
}

impl Apps {
    fn caller(&self) -> Result<Caller, Error> {
        Caller::of_service(SERVICE, &self.keys)
    }
}

impl Orders {
    /// Returns the capabilities of the enabled apps. A cart service of the previous release has none.
    pub(crate) async fn active_apps(&self) -> Result<ActiveApps, Error> {
        let Some(apps) = &self.apps else { return Ok(ActiveApps::default()) };
        Ok(apps.cart.active_apps(&apps.caller()?).await.found()?.unwrap_or_default())
    }

    /// Returns a customer's email address, if they have one.
    pub(crate) async fn email_for_apps(&self, user: UserId) -> Result<Option<String>, Error> {
        let Some(apps) = &self.apps else { return Ok(None) };
        Ok(apps
            .users
            .users_by_ids(&apps.caller()?, &[user])
            .await?
            .pop()
            .map(|user| user.email)
            .filter(|email| !email.is_empty()))
    }

    /// Checks that the apps allow an order. Never call it in a transaction or while holding a connection.
    pub(crate) async fn check_with_apps(&self, check: OrderCheck) -> Result<(), Error> {
        let Some(apps) = &self.apps else { return Ok(()) };
        apps.cart.check_order(&apps.caller()?, check).await
    }
}
