//! The shop settings in a process's memory. See ADR 39.

use std::sync::{Arc, OnceLock, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};

use service::Error;

use crate::Shop;

/// The shop settings as this process last read them. It cannot be created without any, so it never returns defaults in
/// their place. Clones share one value, and reading it costs no I/O.
///
/// A change is visible at once in the process that saved it, and within about a second in the others.
#[derive(Debug, Clone)]
pub struct CurrentShop(Arc<RwLock<State>>);

#[derive(Debug)]
struct State {
    shop: Arc<Shop>,
    is_cached: bool,
    is_outdated: bool,
}

impl From<Shop> for CurrentShop {
    /// Wraps settings that come from the cart service.
    fn from(shop: Shop) -> CurrentShop {
        CurrentShop(Arc::new(RwLock::new(State { shop: Arc::new(shop), is_cached: false, is_outdated: false })))
    }
}

impl CurrentShop {
    /// Wraps settings from a service's cache. They may be old, and lack the storefront's password.
    pub fn cached(shop: Shop) -> CurrentShop {
        let current = CurrentShop::from(shop);
        current.write().is_cached = true;
        current
    }

    /// Returns the last known settings.
    pub fn get(&self) -> Arc<Shop> {
        Arc::clone(&self.read().shop)
    }

    /// Returns the settings if the cart service has confirmed them lately, for a decision that cannot be taken back.
    pub fn confirmed(&self) -> Option<Arc<Shop>> {
        let state = self.read();
        (!state.is_cached && !state.is_outdated).then(|| Arc::clone(&state.shop))
    }

    /// Whether the cart service has not responded for a long time, so that the settings may have changed unnoticed.
    pub fn is_outdated(&self) -> bool {
        self.read().is_outdated
    }

    /// Marks the settings as outdated until they are next set.
    pub fn mark_outdated(&self) {
        self.write().is_outdated = true;
    }

    /// Takes settings from the cart service, unless it has already confirmed a later revision.
    pub fn set(&self, shop: Shop) {
        let mut state = self.write();
        if state.is_cached || state.is_outdated || shop.revision >= state.shop.revision {
            *state = State { shop: Arc::new(shop), is_cached: false, is_outdated: false };
        }
    }

    fn read(&self) -> RwLockReadGuard<'_, State> {
        self.0.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn write(&self) -> RwLockWriteGuard<'_, State> {
        self.0.write().unwrap_or_else(PoisonError::into_inner)
    }
}

impl PartialEq for CurrentShop {
    fn eq(&self, other: &CurrentShop) -> bool {
        self.get() == other.get()
    }
}

impl Eq for CurrentShop {}

/// The settings of a process that may have none yet, such as a gateway, which has no database to cache them in.
#[derive(Debug, Clone, Default)]
pub struct OptionalShop(Arc<OnceLock<CurrentShop>>);

impl From<CurrentShop> for OptionalShop {
    fn from(shop: CurrentShop) -> OptionalShop {
        OptionalShop(Arc::new(shop.into()))
    }
}

impl OptionalShop {
    /// Returns the process's settings, if it has any.
    pub fn current(&self) -> Option<&CurrentShop> {
        self.0.get()
    }

    /// Returns the last known settings. Errors: 503 if there are none.
    pub fn get(&self) -> Result<Arc<Shop>, Error> {
        self.current().map(CurrentShop::get).ok_or_else(not_loaded)
    }

    /// Returns the settings with the storefront's password. Errors: 503 until the cart service has responded once.
    pub fn with_password(&self) -> Result<Arc<Shop>, Error> {
        let state = self.current().ok_or_else(not_loaded)?.read();
        if state.is_cached { Err(not_loaded()) } else { Ok(Arc::clone(&state.shop)) }
    }

    /// Takes settings from the cart service.
    pub fn set(&self, shop: Shop) {
        self.0.get_or_init(|| shop.clone().into()).set(shop);
    }

    /// Takes these settings if there are none yet, and returns the process's.
    pub fn or_insert(&self, shop: CurrentShop) -> &CurrentShop {
        self.0.get_or_init(|| shop)
    }
}

fn not_loaded() -> Error {
    Error::unavailable("the shop settings are not loaded; check that the cart service is running")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn revision(revision: i64) -> Shop {
        Shop { revision, ..Shop::default() }
    }

    #[test]
    fn cached_settings_give_way_to_any_revision_from_cart() {
        let shop = OptionalShop::default();
        assert_eq!(shop.get().unwrap_err().status, 503);
        let current = shop.or_insert(CurrentShop::cached(revision(7)));
        assert!(shop.get().is_ok() && shop.with_password().is_err() && current.confirmed().is_none());

        // After a restore, cart can have an earlier revision than a cache.
        shop.set(revision(5));
        shop.set(revision(4));
        assert_eq!(current.confirmed().map(|shop| shop.revision), Some(5));

        current.mark_outdated();
        assert!(shop.with_password().is_ok() && current.confirmed().is_none());
    }
}
