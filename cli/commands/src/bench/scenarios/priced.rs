//! `checkout-priced` and `checkout-rules` scenarios: purchases of three lines with two tax rates, a shipping method and
//! a limited code. The rules exist only while those purchases run, so the baseline runs in a shop without any.

use std::sync::Arc;
use std::time::Duration;

use super::journeys::{self, enter};
use super::loops::{self, ClosedLoopClient};
use super::outcome::{Outcome, setup_failed};
use crate::bench::connection::Failure;
use crate::bench::fixture::Fixture;
use crate::bench::journey::{Choices, Shopper};
use crate::bench::rules::{Code, Merchant};
use crate::bench::shop::Shop;
use crate::error::Result;

/// Usage limit of the code, which no run reaches.
pub const LIMIT: u32 = 1_000_000;

/// The uses of discount `$1`, and the orders with it that are confirmed, priced by all the rules, and paid in full.
const BOOKS: &str = "SELECT (SELECT used::bigint FROM cart.discounts WHERE id = $1) AS used, count(*) AS correct
    FROM cart.redemptions r JOIN orders.orders o ON o.id = r.order_id JOIN payments.payments p ON p.order_id = o.id
    WHERE r.discount_id = $1 AND r.state <> 'released' AND o.status = 'CONFIRMED' AND p.captured = o.total
      AND o.shipping_total = 9.90 AND jsonb_array_length(o.price_details -> 'tax_lines') = 2
      AND o.total = o.shipping_total + (SELECT sum(gross) FROM orders.order_items WHERE order_id = o.id)";

/// The purchases that priced ones are compared with.
#[derive(Clone, Copy)]
pub enum Baseline {
    /// The `checkout` scenario.
    OneLine,
    /// The same three lines, without a zone or a code.
    ThreeLines,
}

/// Runs the baseline and then the priced purchases, each in a closed loop with `clients` shoppers.
pub async fn run(
    shop: &Shop,
    market: &Arc<Fixture>,
    baseline: Baseline,
    clients: u32,
    length: Duration,
) -> Result<Outcome> {
    let mut merchant = Merchant::enter(shop).await.map_err(setup_failed)?;
    let books = merchant.create_reduced_products(clients).await.map_err(setup_failed)?;
    shop.rest().await;
    let reference = match baseline {
        Baseline::OneLine => journeys::checkout(shop, market, clients, length).await?,
        Baseline::ThreeLines => buy(shop, market, &books, None, length).await?,
    };

    let mut merchant = Merchant::enter(shop).await.map_err(setup_failed)?;
    let zone = merchant.create_zone().await.map_err(setup_failed)?;
    let code = merchant.create_code(LIMIT).await.map_err(setup_failed)?;
    shop.rest().await;
    let choices = Choices { code: code.text.clone(), shipping_method: zone.method.clone() };
    let mut outcome = buy(shop, market, &books, Some(choices), length).await?;
    let mismatch = wrong(shop, &code, outcome.turns).await?;
    outcome.failures.extend(mismatch);

    let mut merchant = Merchant::enter(shop).await.map_err(setup_failed)?;
    merchant.remove_zone(zone).await.map_err(setup_failed)?;
    Ok(outcome.compared_with(reference))
}

/// Runs one shopper per product in `books`.
async fn buy(
    shop: &Shop,
    market: &Arc<Fixture>,
    books: &[String],
    choices: Option<Choices>,
    length: Duration,
) -> Result<Outcome> {
    let shoppers = enter(shop, market, books.len() as u32).await?.into_iter().zip(books.iter().cloned());
    let buyers =
        shoppers.map(|(shopper, book)| Buyer { shopper, book, choices: choices.clone(), market: Arc::clone(market) });
    let buyers: Vec<Buyer> = buyers.collect();
    Ok(loops::closed(shop, buyers, length).await)
}

struct Buyer {
    shopper: Shopper,
    /// A product of the reduced tax class.
    book: String,
    choices: Option<Choices>,
    market: Arc<Fixture>,
}

impl ClosedLoopClient for Buyer {
    async fn turn(&mut self) -> Result<(), Failure> {
        let cart = self.shopper.fill_cart(&self.book).await?;
        let more = [self.market.next_product().id.as_str(), self.market.next_product().id.as_str()];
        self.shopper.add_and_buy(&cart, more, self.choices.as_ref()).await
    }
}

/// Compares the code's uses and orders with the number of purchases, and describes any mismatch.
pub async fn wrong(shop: &Shop, code: &Code, purchases: usize) -> Result<Option<Failure>> {
    let row = shop.owner().await?.query_one(BOOKS, &[&code.discount]).await?;
    let (used, correct): (i64, i64) = (row.get("used"), row.get("correct"));
    let is_wrong = [used, correct] != [purchases as i64; 2];
    Ok(is_wrong.then(|| format!("{purchases} purchases, but {used} uses of the code and {correct} correct orders")))
}
