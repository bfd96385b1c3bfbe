//! SQL of VAT IDs. They are read with their carts.

use std::time::Duration;

use cart_client::Cart;
use database::{Database, Transaction};
use json::Json;
use service::{Caller, Error, network_of};

use crate::pricing::discounts::wrong_codes;

/// Maximum number of checks per client network in [`WINDOW`]. VIES blocks servers that send too many.
const MAX_CHECKS: i64 = 20;
const WINDOW: Duration = Duration::from_secs(600);

database::statements! {
    SAVE_VAT_ID = "UPDATE carts SET vat_id_check = $2 WHERE id = $1";
}

pub(super) async fn save(tx: &Transaction, cart: &Cart) -> Result<(), Error> {
    tx.execute(SAVE_VAT_ID, &[&cart.id, &cart.vat_id_check.as_ref().map(Json)]).await?;
    Ok(())
}

/// Counts a check against the caller's network. Errors: 429.
pub(super) async fn count_check(database: &Database, caller: &Caller) -> Result<(), Error> {
    let network = caller.address.map(|address| network_of(address).to_string()).unwrap_or_default();
    match wrong_codes::count(database, format!("vat-id {network}"), MAX_CHECKS, WINDOW).await? {
        Some(wait) => Err(Error::too_many_requests("too many VAT ID checks; try again later", wait)),
        None => Ok(()),
    }
}
