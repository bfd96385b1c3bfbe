//! The proof of a move: cart prices the latest imported orders again, with the products' present classes and weights.

mod model;
pub mod repository;

use cart_client::trials::{MAX_ORDERS, PriceTrials, TrialsApi};
use products_client::imports::MoveProof;
use service::{Caller, Error, Permission};

use crate::Imports;

const ORDERS: i64 = 200;

impl Imports {
    pub(crate) async fn prove(&self, caller: &Caller) -> Result<MoveProof, Error> {
        let (db, mut proof) = (self.database.read().await?, MoveProof::default());
        let sales = repository::latest(&db, ORDERS).await?;
        if sales.is_empty() {
            return Ok(proof);
        }
        let variants = repository::variants(&db, &sales).await?;
        drop(db);
        for sales in sales.chunks(MAX_ORDERS) {
            let orders = sales.iter().map(|sale| model::trial(sale, &variants)).collect();
            let prices = self.owners()?.cart.price_trials(caller, PriceTrials { orders }).await?;
            proof.has_apps = prices.has_apps;
            sales.iter().zip(&prices.items).for_each(|(sale, prices)| model::add(&mut proof, sale, prices));
        }
        proof.differences.sort_by_key(|it| (it.country_code.is_none(), std::cmp::Reverse(it.order_count)));
        if caller.require(Permission::OrdersRead).is_err() {
            proof.differences.iter_mut().for_each(|difference| difference.order_number = None);
        }
        Ok(proof)
    }
}
