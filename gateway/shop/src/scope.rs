//! The per-request context of resolvers: caller, session, service clients and loaders.

use std::collections::HashMap;
use std::ops::Deref;
use std::sync::{Arc, Mutex, PoisonError};

use admin_api::problems::ShopHealth;
use domain::Language;
use gateway_core::clients::Clients;
use gateway_core::live::LiveOrders;
use gateway_core::session::Session;
use gateway_core::visitors::Visitors;
use graphql::{Context, QueryPathNode};
use service::{Caller, Endpoint, Error, IdempotencyKey, TokenKeys};
use shop_settings::{OptionalShop, Shop};

use crate::loaders::Loaders;
use crate::payment_offer::OfferCache;
use crate::settings::demo::Demo;

/// The context of one request. A trait object hides its fields from the compiler, which would otherwise prove all their
/// types `Send` and `Sync` again for each resolver.
pub struct Scope(Box<dyn Deref<Target = ScopeFields> + Send + Sync>);

impl Deref for Scope {
    type Target = ScopeFields;

    fn deref(&self) -> &ScopeFields {
        &self.0
    }
}

impl From<ScopeFields> for Scope {
    fn from(fields: ScopeFields) -> Scope {
        Scope(Box::new(Box::new(fields)))
    }
}

/// The contents of a [`Scope`].
pub struct ScopeFields {
    /// The caller.
    pub caller: Caller,
    /// The calling browser's session.
    pub session: Arc<Session>,
    /// Whether the password page hides the storefront from the caller.
    pub is_locked_out: bool,
    /// The service clients.
    pub clients: Arc<Clients>,
    /// Verifies the token that a registration or login has just issued.
    pub keys: TokenKeys,
    /// The demo features; `None` unless the shop has demo data.
    pub demo: Option<Arc<Demo>>,
    /// This process's shop settings.
    pub current_shop: OptionalShop,
    /// Live order updates.
    pub live: LiveOrders,
    /// The visit counter.
    pub visitors: Arc<Visitors>,
    /// The payment methods on offer.
    pub payment_offer: Arc<OfferCache>,
    /// The shop's problems.
    pub health: ShopHealth,
    /// Batches and caches the loads of nested fields.
    pub loaders: Loaders,
    /// The scopes of root fields that chose their own market or language, by the field's name in the response.
    pub field_scopes: Mutex<HashMap<String, Arc<Scope>>>,
}

impl Scope {
    /// Returns the scope that the endpoint added to the request.
    pub fn of<'a>(ctx: &Context<'a>) -> &'a Arc<Scope> {
        ctx.data_unchecked::<Arc<Scope>>()
    }

    /// Returns the scope for a mutation, and clears the loaders because the mutation may make their results stale.
    pub fn of_mutation<'a>(ctx: &Context<'a>) -> &'a Arc<Scope> {
        let scope = Scope::of(ctx);
        scope.loaders.clear();
        scope
    }

    /// Returns the scope for a nested catalogue field: that of its root field, or else the request's.
    pub fn of_catalogue(ctx: &Context<'_>) -> Arc<Scope> {
        let scope = Scope::of(ctx);
        let scopes = scope.field_scopes.lock().unwrap_or_else(PoisonError::into_inner);
        scopes.get(root_field(ctx)).unwrap_or(scope).clone()
    }

    /// Makes [`Scope::of_catalogue`] use this caller, with loaders of its own, in and below the current root field.
    pub fn set_catalogue_caller(ctx: &Context<'_>, caller: Caller) {
        let scope = Scope::of(ctx);
        let own = Scope::from(ScopeFields {
            caller,
            session: scope.session.clone(),
            is_locked_out: scope.is_locked_out,
            clients: scope.clients.clone(),
            keys: scope.keys.clone(),
            demo: scope.demo.clone(),
            current_shop: scope.current_shop.clone(),
            live: scope.live.clone(),
            visitors: scope.visitors.clone(),
            payment_offer: scope.payment_offer.clone(),
            health: scope.health.clone(),
            loaders: scope.loaders.fresh(),
            field_scopes: Mutex::default(),
        });
        let mut scopes = scope.field_scopes.lock().unwrap_or_else(PoisonError::into_inner);
        scopes.insert(root_field(ctx).to_owned(), Arc::new(own));
    }

    /// Returns the last known shop settings. Errors: 503 if this process has none.
    pub fn shop(&self) -> Result<Arc<Shop>, Error> {
        self.current_shop.get()
    }

    /// Makes this gateway read the payment methods again, after a change.
    pub fn forget_payment_offer(&self) {
        self.payment_offer.clear();
    }

    /// Returns the caller without a login, for fields that show staff no more than shoppers.
    pub fn visitor(&self) -> Caller {
        Caller { claims: None, token: None, ..self.caller.clone() }
    }

    /// Returns the caller with the idempotency key from a mutation's input. The HTTP request's key is ignored, because
    /// a document can contain several mutations.
    pub fn caller_with_key(&self, key: Option<&str>) -> Result<Caller, Error> {
        let key = key.map(IdempotencyKey::new).transpose()?;
        Ok(self.caller.with_idempotency_key(key))
    }

    /// Returns the language from a mutation's input, or else the browser's preferred language.
    pub fn language(&self, chosen: Option<Language>) -> Result<Option<Language>, Error> {
        Ok(chosen.or(self.session.language(&self.shop()?.languages)))
    }

    /// Checks the access to an operation, and returns the caller without an idempotency key.
    pub fn caller_for(&self, endpoint: &Endpoint) -> Result<Caller, Error> {
        endpoint.authorise(&self.caller)?;
        Ok(self.caller.with_idempotency_key(None))
    }
}

fn root_field<'a>(ctx: &'a Context<'_>) -> &'a str {
    std::iter::successors(ctx.path_node.as_ref(), |node| node.parent).last().map_or("", QueryPathNode::field_name)
}

/// Parses the language in a query's argument.
pub fn parse_language(tag: Option<String>) -> Result<Option<Language>, Error> {
    tag.map(Language::try_from).transpose().map_err(|error| Error::invalid("language", "too_long", error))
}
