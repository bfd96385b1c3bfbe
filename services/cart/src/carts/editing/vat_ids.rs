//! The VAT IDs of business buyers: the implementation of [`VatIdsApi`]. VIES is always asked outside a transaction.

pub(crate) mod repository;

use axum::http::StatusCode;
use cart_client::vat_ids::{SetVatId, VatIdsApi};
use cart_client::{Cart, CartClient, CheckoutCart};
use chrono::{TimeDelta, Utc};
use database::Transaction;
use domain::{CartId, VatIdCheck};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Permission, async_methods};
use shop_settings::VatId;

use super::{lock_for_change, store};
use crate::carts::Carts;
use crate::carts::model::{StoredCart, cart_not_found};

/// How long a verified ID needs no further check.
const CHECK_TTL: TimeDelta = TimeDelta::days(1);

#[async_methods]
impl VatIdsApi for Carts {
    async fn set_vat_id(&self, caller: &Caller, id: CartId, input: SetVatId) -> Result<Cart, Error> {
        let operation = Operation::new(CartClient::SET_VAT_ID, caller, Some(id.uuid()), &(id, &input))?;
        let check = match VatId::entered(input.vat_id.as_deref().unwrap_or_default())? {
            Some(vat_id) => {
                self.by_id.find(id).await?.ok_or_else(cart_not_found)?.check_usable(caller.user_id())?;
                Some(self.check_vat_id(caller, &vat_id).await?)
            }
            None => None,
        };
        let caller = caller.clone();
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { put(tx, &caller, id, check).await })
        })
        .await
    }
}

impl Carts {
    /// Puts a checkout's VAT ID on its cart, and repeats a check that failed or is out of date.
    ///
    /// Errors: as [`VatIdsApi::set_vat_id`]; 409 `cart_changed` if VIES no longer confirms the cart's ID.
    pub(crate) async fn prepare_vat_id(&self, caller: &Caller, id: CartId, input: &CheckoutCart) -> Result<(), Error> {
        if input.vat_id.is_none() && !self.config.shop.get().reverse_charge {
            return Ok(());
        }
        // The checkout decides about any other cart: it may be a repeat.
        let is_open =
            |stored: &StoredCart| stored.check_usable(caller.user_id()).and(stored.check_changeable()).is_ok();
        let Some(stored) = self.by_id.find(id).await?.filter(is_open) else { return Ok(()) };
        let known = stored.cart.vat_id_check;
        let known_id = known.as_ref().map(|check| check.vat_id.as_str());
        let entered = input.vat_id.as_deref().or(known_id).unwrap_or_default();
        let check = self.current_vat_check(caller, entered, known.clone()).await?;
        if check == known {
            return Ok(());
        }
        let is_lost = known.is_some_and(|old| old.verified) && check.as_ref().is_some_and(|new| !new.verified);
        let caller = caller.clone();
        match self.database.write(move |tx| Box::pin(async move { put(tx, &caller, id, check).await })).await {
            // A concurrent request has started the checkout.
            Err(error) if error.code == "cart_not_active" => Ok(()),
            Ok(_) if is_lost && input.expected_total.is_none() => Err(Error::conflict(
                "cart_changed",
                "the VAT ID cannot be verified now, so VAT is charged; review the new total",
            )),
            result => result.map(drop),
        }
    }

    /// Returns the check of an entered VAT ID; `None` for a blank. `known` is reused if it recently verified that ID.
    ///
    /// Errors: as [`VatIdsApi::set_vat_id`].
    pub(crate) async fn current_vat_check(
        &self,
        caller: &Caller,
        entered: &str,
        known: Option<VatIdCheck>,
    ) -> Result<Option<VatIdCheck>, Error> {
        let Some(vat_id) = VatId::entered(entered)? else { return Ok(None) };
        let known = known.filter(|check| check.vat_id == vat_id.as_str());
        if known.as_ref().is_some_and(|check| check.verified && Utc::now() - check.checked_at < CHECK_TTL) {
            return Ok(known);
        }
        match (self.check_vat_id(caller, &vat_id).await, known) {
            // The limit on checks must not stop a buyer who is willing to pay the VAT.
            (Err(error), Some(known)) if !known.verified && error.status == StatusCode::TOO_MANY_REQUESTS => {
                Ok(Some(known))
            }
            (checked, _) => checked.map(Some),
        }
    }

    async fn check_vat_id(&self, caller: &Caller, vat_id: &VatId) -> Result<VatIdCheck, Error> {
        let seller = VatId::of_seller(&self.config.shop.get())
            .ok_or_else(|| Error::conflict("vat_id_not_accepted", "this shop does not accept VAT IDs"))?;
        if !caller.can(Permission::OrdersWrite) {
            repository::count_check(&self.database, caller).await?;
        }
        self.pricing.vies.check(vat_id, &seller).await
    }
}

async fn put(tx: &Transaction, caller: &Caller, id: CartId, check: Option<VatIdCheck>) -> Result<Cart, Error> {
    let mut stored = lock_for_change(tx, caller, id).await?;
    stored.cart.vat_id_check = check;
    repository::save(tx, &stored.cart).await?;
    store(tx, &mut stored, &[], &[]).await?;
    Ok(stored.cart)
}

/// Gives a merged cart the VAT ID of the cart that it took in, if that has one.
pub async fn inherit(tx: &Transaction, merged: &mut StoredCart, given: &StoredCart) -> Result<(), Error> {
    let Some(check) = &given.cart.vat_id_check else { return Ok(()) };
    merged.cart.vat_id_check = Some(check.clone());
    repository::save(tx, &merged.cart).await
}
