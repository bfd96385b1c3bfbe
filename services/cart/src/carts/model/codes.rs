//! Rules for the discount codes on a cart. No I/O.

use chrono::NaiveDate;
use pricing::Skipped;
use service::Error;

use super::{MAX_CODES, Pricer, Sources, StoredCart};
use crate::pricing::discounts::{Customer, Ledger, code_key, skipped_error};

/// Adds a code to a cart, as its discount spells it. A code that saves nothing yet is accepted, because shipping and
/// its country are not known before checkout.
pub fn apply(
    stored: &mut StoredCart,
    code: &str,
    ledger: &Ledger<'_>,
    customer: Option<&Customer>,
    today: NaiveDate,
    sources: Sources<'_>,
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
    let priced = Pricer::new(stored, sources, &offers.discounts).goods()?;
    match priced.skipped.iter().find(|(id, _)| *id == offered.id) {
        None | Some((_, Skipped::NothingToSave | Skipped::OtherCountry)) => {
            stored.codes.push(offered.code.as_deref().unwrap_or(code).to_owned())
        }
        Some((_, skipped)) => return Err(skipped_error(code, *skipped)),
    }
    Ok(())
}
