//! Discount codes on a cart: the implementation of [`CartCodesApi`].

use cart_client::discounts::{CartCodesApi, EnteredCode};
use cart_client::{Cart, CartClient};
use database::Transaction;
use domain::CartId;
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods};

use super::additions::{Addition, Request};
use super::{lock_for_change, store};
use crate::carts::Carts;
use crate::pricing::discounts::{Customer, checked_code, code_key, wrong_codes};

#[async_methods]
impl CartCodesApi for Carts {
    async fn apply_code(&self, caller: &Caller, cart_id: CartId, input: EnteredCode) -> Result<Cart, Error> {
        let code = checked_code(&input.code)?;
        let held = Some(cart_id.uuid());
        let operation = Operation::new(CartClient::APPLY_CODE, caller, held, &(cart_id, &input))?;
        let code = wrong_codes::admit(&self.database, &self.config, caller, code).await?;
        let customer = caller.user().ok().map(|claims| Customer::new(claims.user_id, &claims.email));
        let attempt = |prices| {
            let addition = Addition::Code(code.clone(), customer.clone(), prices);
            self.additions.submit((operation.clone(), Request::new(caller, cart_id, addition)))
        };
        let submit = || self.with_prices(caller, || self.prices_of_cart(caller, cart_id, None), attempt);
        Box::pin(self.with_fresh_details(caller, &[cart_id], submit)).await
    }

    async fn remove_code(&self, caller: &Caller, cart_id: CartId, input: EnteredCode) -> Result<Cart, Error> {
        let code = checked_code(&input.code)?;
        let held = Some(cart_id.uuid());
        let operation = Operation::new(CartClient::REMOVE_CODE, caller, held, &(cart_id, &input))?;
        let caller = caller.clone();
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { remove(tx, &caller, cart_id, &code).await })
        })
        .await
    }
}

/// Removes a code from a cart.
async fn remove(tx: &Transaction, caller: &Caller, cart_id: CartId, code: &str) -> Result<Cart, Error> {
    let mut stored = lock_for_change(tx, caller, cart_id).await?;
    let keys = [code_key(code), code_key(&wrong_codes::resolve(tx, code.to_owned()).await?)];
    stored.codes.retain(|known| !keys.contains(&code_key(known)));
    store(tx, &mut stored, &[], &[]).await?;
    Ok(stored.cart)
}
