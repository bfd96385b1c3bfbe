//! The proof of a move: cart prices the latest imported orders again, with the products' present classes and weights.

mod model;
mod offers;
pub mod repository;
#[cfg(test)]
mod tests;

use cart_client::trials::{MAX_ORDERS, PriceTrials, TrialsApi};
use products_client::imports::MoveProof;
use service::{Caller, Error, Permission};

pub use self::model::rounding_slack;
use crate::Imports;

const ORDERS: i64 = 200;

impl Imports {
    pub(crate) async fn prove(&self, caller: &Caller) -> Result<MoveProof, Error> {
        let db = self.database.read().await?;
        let mut sales = repository::latest(&db, ORDERS).await?;
        sales.retain(model::adds_up);
        if sales.is_empty() {
            return Ok(MoveProof::default());
        }
        let variants = repository::variants(&db, &sales).await?;
        drop(db);
        let (mut all_prices, mut has_apps) = (Vec::new(), false);
        for sales in sales.chunks(MAX_ORDERS) {
            let orders = sales.iter().map(|sale| model::trial(sale, &variants)).collect();
            let prices = self.owners()?.cart.price_trials(caller, PriceTrials { orders }).await?;
            has_apps = prices.has_apps;
            all_prices.extend(prices.items);
        }
        let mut proof = MoveProof { has_apps, ..model::compare(&sales, &all_prices) };
        if caller.require(Permission::OrdersRead).is_err() {
            proof.differences.iter_mut().for_each(|difference| difference.order_number = None);
        }
        Ok(proof)
    }
}
