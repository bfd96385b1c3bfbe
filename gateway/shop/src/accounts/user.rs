//! GraphQL types and queries for user accounts.

use domain::{MetadataItem, UserId};
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{fault, found, or_null};
use gateway_core::meter::MAX_COMPLEXITY;
use graphql::{ComplexObject, Context, ID, Object, Result, SimpleObject};
use orders_client::erasure::{ErasureApi, ErasureDelay};
use service::{Caller, Permission, Role};
use users_client::totp::{TotpApi, TwoFactorStatus};
use users_client::{UserFilter, UsersApi, UsersClient};

use crate::accounts::export;
use crate::checkout::cart::Cart;
use crate::integrations::metadata;
use crate::orders::order::Order;
use crate::scope::Scope;

/// A user account.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct User {
    #[graphql(flatten)]
    user: users_client::User,
    #[graphql(skip)]
    caller: Caller,
}

impl User {
    /// Wraps an account for a caller who is authorised to see it.
    pub fn new(user: users_client::User, caller: Caller) -> Self {
        Self { user, caller }
    }
}

#[ComplexObject]
impl User {
    /// The user's permissions, including implied ones: all for an admin, those of their staff role for staff, and none
    /// for a customer.
    fn permissions(&self) -> Vec<Permission> {
        let permissions = match self.user.role {
            Role::Admin => service::Permissions::ALL,
            Role::User => self.user.permissions.effective(),
        };
        permissions.iter().collect()
    }

    /// The state of two-factor authentication; null unless this is the caller's own account.
    #[graphql(complexity = "10 + child_complexity")]
    async fn two_factor(&self, ctx: &Context<'_>) -> Option<TwoFactorStatus> {
        if self.caller.user_id() != Some(self.user.id) {
            return None;
        }
        if !self.user.two_factor_enabled {
            return Some(TwoFactorStatus::default());
        }
        or_null(ctx, Scope::of(ctx).clients.users.two_factor_status(&self.caller).await)
    }

    /// Public metadata, sorted by key.
    #[graphql(complexity = "5 + child_complexity")]
    async fn metadata(&self, ctx: &Context<'_>) -> Result<Vec<MetadataItem>> {
        let lists = Scope::of(ctx).loaders.customer_metadata(&self.caller, self.user.id).await.map_err(fault)?;
        Ok(lists.map(|lists| metadata::items(&lists.metadata)).unwrap_or_default())
    }

    /// Private metadata, sorted by key (CUSTOMERS_READ).
    #[graphql(complexity = "5 + child_complexity")]
    async fn private_metadata(&self, ctx: &Context<'_>) -> Option<Vec<MetadataItem>> {
        or_null(ctx, self.caller.require(Permission::CustomersRead))?;
        let lists = or_null(ctx, Scope::of(ctx).loaders.customer_metadata(&self.caller, self.user.id).await)?;
        Some(metadata::items(&lists.and_then(|lists| lists.private_metadata).unwrap_or_default()))
    }

    /// The user's latest active cart; null if there is none. Another user's needs ORDERS_READ.
    async fn cart(&self, ctx: &Context<'_>) -> Result<Option<Cart>> {
        if !crate::accounts::permissions::is_own_or(&self.caller, self.user.id, Permission::OrdersRead) {
            return Ok(None);
        }
        let scope = Scope::of(ctx);
        let cart = scope.loaders.active_cart(&self.caller, self.user.id).await;
        Ok(or_null(ctx, cart).flatten().map(Cart))
    }

    /// The user's orders, newest first. Another user's list is empty without ORDERS_READ.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn orders(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
    ) -> Result<Connection<Order>> {
        let scope = Scope::of(ctx);
        let page = PageArguments::new(ctx, first, after).map_err(fault)?;
        if !crate::accounts::permissions::is_own_or(&self.caller, self.user.id, Permission::OrdersRead) {
            return Ok(page.nothing());
        }
        scope.loaders.orders_of_user(&self.caller, self.user.id, page).await.map_err(fault)
    }
}

/// Account queries.
#[derive(Default)]
pub struct UserQueries;

#[Object]
impl UserQueries {
    /// An account by id; null unless it is the caller's own or the caller has CUSTOMERS_READ.
    async fn user(&self, ctx: &Context<'_>, #[graphql(desc = "The user's id.")] id: ID) -> Option<User> {
        let Ok(id) = id.parse::<UserId>() else { return None };
        profile(ctx, id).await
    }

    /// The caller's account; null for anonymous callers.
    async fn me(&self, ctx: &Context<'_>) -> Option<User> {
        profile(ctx, Scope::of(ctx).caller.user_id()?).await
    }

    /// Whether the shop sends password reset emails. If false, users must contact the shop to reset a password.
    async fn password_reset_by_mail(&self, ctx: &Context<'_>) -> Result<bool> {
        let scope = Scope::of(ctx);
        scope.clients.users.reset_offer(&scope.caller).await.map(|offer| offer.by_mail).map_err(fault)
    }

    /// Whether customers were imported from another shop. Those without a password set one with `requestPasswordReset`.
    async fn has_imported_customers(&self, ctx: &Context<'_>) -> Result<bool> {
        let scope = Scope::of(ctx);
        scope.clients.users.reset_offer(&scope.caller).await.map(|offer| offer.has_imported_customers).map_err(fault)
    }

    /// All accounts, newest first (CUSTOMERS_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn users(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
        #[graphql(desc = "Only accounts whose email address or username starts with this text, ignoring case.")]
        q: Option<String>,
        #[graphql(desc = "Only accounts with this role.")] role: Option<Role>,
    ) -> Result<Connection<User>> {
        let scope = Scope::of(ctx);
        UsersClient::USERS.authorise(&scope.caller).map_err(fault)?;
        let page = PageArguments::new(ctx, first, after).map_err(fault)?;
        let filter = UserFilter { q, role };
        let users = scope.clients.users.users(&scope.caller, filter, page.query()).await.map_err(fault)?;
        Ok(page.connection(users, |user| User::new(user, scope.caller.clone())))
    }

    /// The orders that the erasure would wait for if the caller deleted their account now: at most 100, newest first.
    #[graphql(complexity = "100 + child_complexity")]
    async fn erasure_delays(&self, ctx: &Context<'_>) -> Result<Vec<ErasureDelay>> {
        let scope = Scope::of(ctx);
        scope.clients.orders.own_erasure_delays(&scope.caller).await.map_err(fault)
    }

    /// Exports all data that the shop stores about the caller, as JSON: account, sessions, orders, payments and cart.
    /// With a verified address, it also has the newsletter consent, contact messages and guest orders of that address.
    // The whole export is held in memory, so the complexity allows only one per request.
    #[graphql(complexity = "MAX_COMPLEXITY / 2 + 1")]
    async fn export_my_data(&self, ctx: &Context<'_>) -> Result<String> {
        export::own_data(Scope::of(ctx)).await.map_err(fault)
    }
}

async fn profile(ctx: &Context<'_>, id: UserId) -> Option<User> {
    let scope = Scope::of(ctx);
    let user = found(ctx, scope.clients.users.profile(&scope.caller, id).await);
    user.map(|user| User::new(user, scope.caller.clone()))
}
