//! Adding a code to a cart, and removing it.

use cart_client::Cart;
use cart_client::discounts::MAX_CODE_CHARS;
use chrono::NaiveDate;
use database::Transaction;
use events::CartId;
use pricing::Skipped;
use service::{Caller, Error};

use crate::carts::handlers::{lock_for_change, store};
use crate::carts::model::{MAX_CODES, StoredCart};
use crate::pricing::discounts::{Customer, Ledger, code_key, skipped_error, wrong_codes};

/// Trims an entered code. Errors: 422 if it cannot be a code.
pub fn checked(entered: &str) -> Result<String, Error> {
    let code = entered.trim();
    if (1..=MAX_CODE_CHARS).contains(&code.chars().count()) && !code.contains(char::is_control) {
        return Ok(code.to_owned());
    }
    Err(Error::invalid("code", "invalid", format!("must be 1 to {MAX_CODE_CHARS} printable characters")))
}

/// Adds a code to a cart, as its discount spells it. A code that saves nothing yet is accepted, because shipping is
/// not known before checkout.
pub fn apply(
    stored: &mut StoredCart,
    code: &str,
    ledger: &Ledger<'_>,
    customer: Option<&Customer>,
    today: NaiveDate,
) -> Result<(), Error> {
    let key = code_key(code);
    if stored.codes.iter().any(|known| code_key(known) == key) {
        return Ok(());
    }
    if stored.codes.len() >= MAX_CODES {
        return Err(Error::conflict("too_many_discount_codes", format!("a cart can have at most {MAX_CODES} codes")));
    }
    let codes: Vec<String> = stored.codes.iter().cloned().chain([code.to_owned()]).collect();
    let offers = ledger.offers(&codes, customer, today);
    if let Some((_, error)) = offers.refused.iter().find(|(refused, _)| refused == code) {
        return Err(error.clone());
    }
    // Offers list codes last and in order, so the last one is the new code's.
    let offered = offers.discounts.last().ok_or_else(|| Error::internal("a usable code was not offered"))?;
    let priced = stored.price(&offers.discounts, None)?;
    match priced.skipped.iter().find(|(id, _)| *id == offered.id) {
        None | Some((_, Skipped::NothingToSave)) => {
            stored.codes.push(offered.code.as_deref().unwrap_or(code).to_owned())
        }
        Some((_, skipped)) => return Err(skipped_error(code, *skipped)),
    }
    Ok(())
}

/// Removes a code from a cart.
pub async fn remove(tx: &Transaction, caller: &Caller, cart_id: CartId, code: &str) -> Result<Cart, Error> {
    let mut stored = lock_for_change(tx, caller, cart_id).await?;
    let keys = [code_key(code), code_key(&wrong_codes::resolve(tx, code.to_owned()).await?)];
    stored.codes.retain(|known| !keys.contains(&code_key(known)));
    store(tx, &mut stored, &[], &[]).await?;
    Ok(stored.cart)
}
