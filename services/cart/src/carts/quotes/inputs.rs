//! The stored data that a cart's price depends on. Concurrent quotes share its reads.

use std::collections::HashMap;
use std::sync::Arc;

use database::{Connection, Database, Lookup};
use domain::{CartId, OrderId};
use pricing::Discount;
use service::Error;

use crate::carts::model::StoredCart;
use crate::carts::repository::{carts, checkouts};
use crate::pricing::discounts::repository::redemptions;
use crate::pricing::discounts::repository::redemptions::{Counts, Wanted};
use crate::pricing::rules::{Rules, RulesCache};

/// Finds the inputs of carts.
pub type QuoteInputs = Lookup<CartId, Arc<Inputs>, Error>;

/// A cart with its pricing data.
pub struct Inputs {
    /// The cart.
    pub stored: StoredCart,
    /// The discounts of the cart's order, if it has one.
    pub agreed: Vec<Discount>,
    /// The current rules.
    pub rules: Arc<Rules>,
    /// The codes and counters of all carts that were read together, including other callers' carts.
    pub counts: Arc<Counts>,
}

/// Creates the lookup.
pub fn lookup(database: Database, rules: Arc<RulesCache>) -> QuoteInputs {
    Lookup::new(database, move |db, ids| Box::pin(read(db, Arc::clone(&rules), ids)))
}

async fn read(db: &Connection, rules: Arc<RulesCache>, ids: &[CartId]) -> Result<HashMap<CartId, Arc<Inputs>>, Error> {
    let (found, revision) = carts::read_for_quote(db, ids).await?;
    if found.is_empty() {
        return Ok(HashMap::new());
    }
    let rules = rules.at(db, revision).await?;
    let wanted = Wanted::of(&rules.automatic, found.iter().flat_map(|stored| &stored.codes));
    let counts = Arc::new(redemptions::read(db, &wanted).await?);
    let orders: Vec<OrderId> = found.iter().filter_map(|stored| stored.order_id).collect();
    let begun = checkouts::with_breakdown(db, &orders).await?;
    let inputs = |stored: StoredCart| {
        let checkout = begun.iter().find(|checkout| stored.order_id == Some(checkout.order_id));
        let agreed = checkout.map(pricing::agreed_discounts).unwrap_or_default();
        (stored.cart.id, Arc::new(Inputs { stored, agreed, rules: Arc::clone(&rules), counts: Arc::clone(&counts) }))
    };
    Ok(found.into_iter().map(inputs).collect())
}
