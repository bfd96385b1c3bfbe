//! Features of a demo shop: its public logins, and the sender of poison messages.

use std::sync::Arc;
use std::time::Duration;

use domain::UserId;
use futures_util::future::BoxFuture;
use graphql::{Context, Object, Result};
use messaging::Poison;
use moka::future::Cache;
use service::{Caller, Error, Permission, Role};

use crate::scope::Scope;

/// Maximum number of idempotency keys remembered for poison messages; far more than a demo needs.
const MOST_KEYS: u64 = 1_000;
/// How long a key is remembered: the same as in the services.
const KEPT: Duration = Duration::from_secs(24 * 60 * 60);

/// The features of a shop with demo data.
pub struct Demo {
    logins: Vec<DemoLogin>,
    poison: SendPoison,
    /// Sent messages by admin and idempotency key. Kept only in memory, since nothing depends on them.
    sent: Cache<(UserId, String), Poison>,
}

impl Demo {
    /// Creates the demo features from the public logins and a function that sends a poison message.
    pub fn new(logins: Vec<DemoLogin>, poison: SendPoison) -> Arc<Demo> {
        let sent = Cache::builder().max_capacity(MOST_KEYS).time_to_live(KEPT).build();
        Arc::new(Demo { logins, poison, sent })
    }

    /// Sends a poison message, once per admin and idempotency key.
    pub async fn poison(&self, caller: &Caller) -> Result<Poison, Error> {
        let admin = caller.require(Permission::SystemWrite)?.user_id;
        let Some(key) = &caller.idempotency_key else { return (self.poison)().await };
        self.sent
            // Spawned, so that a client that disconnects and retries does not send a second message.
            .try_get_with((admin, key.as_str().to_owned()), async {
                tokio::spawn((self.poison)()).await.unwrap_or_else(|error| Err(Error::internal(error.to_string())))
            })
            .await
            .map_err(Arc::unwrap_or_clone)
    }
}

/// Returns the demo features, unless the shop is live, its demo was removed, or neither is known yet.
pub fn offered(scope: &Scope) -> Option<&Arc<Demo>> {
    let is_demo = scope.current_shop.with_password().is_ok_and(|shop| !shop.live && !shop.demo_removed);
    scope.demo.as_ref().filter(|_| is_demo)
}

/// A function that sends a poison message: one that no consumer can parse.
pub type SendPoison = Arc<dyn Fn() -> BoxFuture<'static, Result<Poison, Error>> + Send + Sync>;

/// A public demo login.
#[derive(Debug, Clone)]
pub struct DemoLogin {
    /// The account's email address.
    pub email: String,
    /// The account's password.
    pub password: String,
    /// The account's role.
    pub role: Role,
}

/// Demo queries.
#[derive(Default)]
pub struct DemoQueries;

#[Object]
impl DemoQueries {
    /// The shop's demo features; null unless it runs with demo data and is not live.
    fn demo(&self, ctx: &Context<'_>) -> Option<Arc<Demo>> {
        offered(Scope::of(ctx)).cloned()
    }
}

/// The features of a shop with demo data.
#[Object]
impl Demo {
    /// Public logins for the demo accounts.
    fn logins(&self) -> &[DemoLogin] {
        &self.logins
    }
}

/// A public login for a demo account.
#[Object]
impl DemoLogin {
    /// The account's email address.
    fn email(&self) -> &str {
        &self.email
    }

    /// The account's password.
    fn password(&self) -> &str {
        &self.password
    }

    /// The account's role.
    fn role(&self) -> Role {
        self.role
    }
}
