//! A process's copy of the shop settings.

use std::sync::{Arc, PoisonError, RwLock};

use crate::Shop;

/// The shop settings as this process last read them. Clones share one copy, and reading it costs no I/O.
///
/// A change is visible at once in the process that saved it, and within about a second in the others.
#[derive(Debug, Clone, Default)]
pub struct CurrentShop(Arc<RwLock<State>>);

#[derive(Debug, Default)]
struct State {
    shop: Arc<Shop>,
    loaded: bool,
    is_outdated: bool,
}

impl CurrentShop {
    /// Creates a copy that has `defaults` until the stored settings are loaded.
    pub fn with_defaults(defaults: Shop) -> CurrentShop {
        CurrentShop(Arc::new(RwLock::new(State { shop: Arc::new(defaults), loaded: false, is_outdated: false })))
    }

    /// Returns the settings, or the defaults if they have not been loaded yet.
    pub fn get(&self) -> Arc<Shop> {
        Arc::clone(&self.0.read().unwrap_or_else(PoisonError::into_inner).shop)
    }

    /// Returns the settings, or `None` if the cart service has not responded since this process started.
    pub fn loaded(&self) -> Option<Arc<Shop>> {
        let copy = self.0.read().unwrap_or_else(PoisonError::into_inner);
        copy.loaded.then(|| Arc::clone(&copy.shop))
    }

    /// Whether the cart service has not responded for a long time, so that the settings may have changed unnoticed.
    pub fn is_outdated(&self) -> bool {
        self.0.read().unwrap_or_else(PoisonError::into_inner).is_outdated
    }

    /// Marks the copy as outdated until it is next set.
    pub fn mark_outdated(&self) {
        self.0.write().unwrap_or_else(PoisonError::into_inner).is_outdated = true;
    }

    /// Replaces the settings, unless a later revision is already known.
    pub fn set(&self, shop: Shop) {
        let mut copy = self.0.write().unwrap_or_else(PoisonError::into_inner);
        if !copy.loaded || shop.revision >= copy.shop.revision {
            *copy = State { shop: Arc::new(shop), loaded: true, is_outdated: false };
        }
    }
}

impl PartialEq for CurrentShop {
    fn eq(&self, other: &CurrentShop) -> bool {
        self.get() == other.get()
    }
}

impl Eq for CurrentShop {}
