//! Changes to a cart, and the locking and saving that they share.

pub(crate) mod additions;
mod codes;
mod markets;
mod metadata;
pub(crate) mod new_carts;
pub(crate) mod vat_ids;

use cart_client::CartItem;
use database::{Transaction, outbox};
use domain::CartId;
use events::{CartChanged, Draft};
use futures_util::try_join;
use service::{Caller, Error};

use super::model::{StoredCart, cart_not_found};
use super::repository::carts;
use crate::SERVICE;

/// Locks a cart that the caller may use and that can be changed now.
pub(super) async fn lock_for_change(tx: &Transaction, caller: &Caller, cart_id: CartId) -> Result<StoredCart, Error> {
    let mut stored = carts::lock(tx, &[cart_id]).await?.pop().ok_or_else(cart_not_found)?;
    stored.check_usable(caller.user_id())?;
    stored.reopen_for_change()?;
    Ok(stored)
}

/// Stores a changed cart, the given lines and the events. The statements are pipelined.
pub(super) async fn store(
    tx: &Transaction,
    stored: &mut StoredCart,
    items: &[CartItem],
    drafts: &[Draft],
) -> Result<(), Error> {
    let put = async {
        match items {
            [] => Ok(()),
            items => carts::put_items(tx, stored, items).await,
        }
    };
    let record = async { Ok(outbox::record(tx, drafts).await?) };
    let (updated_at, (), ()) = try_join!(carts::save(tx, stored), put, record)?;
    stored.cart.updated_at = updated_at;
    Ok(())
}

/// Builds the `CartChanged` event, published when a line is removed or updated.
pub(super) fn changed(stored: &StoredCart, caller: &Caller) -> Draft {
    let event = CartChanged { cart_id: stored.cart.id, total: stored.cart.total };
    Draft::new(&event, stored.version, caller.correlation_id, SERVICE)
}
