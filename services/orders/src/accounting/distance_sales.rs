//! Watches the threshold up to which a shop may charge its home VAT rates to consumers in other EU states (Article 59c of
//! Directive 2006/112/EC).

pub(crate) mod repository;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Instant;

use domain::Currency;
use rust_decimal::Decimal;
use service::Error;
use tokio::sync::Mutex;

use crate::Orders;

const THRESHOLD_EUR: i64 = 10_000;
/// The threshold in national currencies, which follows the exchange rates of 5 December 2017.
const NATIONAL_THRESHOLDS: [(&str, i64); 7] = [
    ("CZK", 256_530),
    ("DKK", 74_415),
    ("GBP", 8_818),
    ("HUF", 3_100_000),
    ("PLN", 42_000),
    ("RON", 46_337),
    ("SEK", 99_680),
];
const WARN_FROM_EUR: i64 = 8_000;
/// A sum is reused for this multiple of the time that it took, because it reads up to two years of sales.
const REUSE_FACTOR: u32 = 100;

/// A year, and its sales in euros without VAT.
type Peak = Option<(i32, Decimal)>;

/// The shop's sales to consumers in other EU states.
pub struct DistanceSales {
    orders: Arc<Orders>,
    /// The last result, with its expiry.
    cached: Mutex<(Instant, Peak)>,
}

impl DistanceSales {
    /// Creates the watch.
    pub fn new(orders: Arc<Orders>) -> Arc<DistanceSales> {
        Arc::new(DistanceSales { orders, cached: Mutex::new((Instant::now(), None)) })
    }

    /// Returns the problem's detail if the sales of this or the last year are near the threshold.
    pub async fn near(self: Arc<Self>) -> Result<Option<String>, Error> {
        let near = Decimal::from(WARN_FROM_EUR)..=Decimal::from(THRESHOLD_EUR);
        Ok(self.peak().await?.filter(|(_, euros)| near.contains(euros)).map(describe))
    }

    /// Returns the problem's detail if the sales of this or the last year are above the threshold.
    pub async fn passed(self: Arc<Self>) -> Result<Option<String>, Error> {
        Ok(self.peak().await?.filter(|(_, euros)| *euros > Decimal::from(THRESHOLD_EUR)).map(describe))
    }

    /// Returns the higher of the two years; `None` unless the shop charges its home rates.
    async fn peak(&self) -> Result<Peak, Error> {
        let shop = self.orders.config.shop.get();
        if !shop.home_vat {
            return Ok(None);
        }
        let mut cached = self.cached.lock().await;
        if cached.0 <= Instant::now() {
            let db = self.orders.database.read().await?;
            let (started, mut years) = (Instant::now(), BTreeMap::<i32, Decimal>::new());
            for (year, currency, net) in repository::sums(&db, &shop).await? {
                *years.entry(year).or_default() += in_euros(net, currency);
            }
            *cached = (started + started.elapsed() * REUSE_FACTOR, years.into_iter().max_by_key(|(_, euros)| *euros));
        }
        Ok(cached.1)
    }
}

/// A currency without a national threshold counts at par.
fn in_euros(net: Decimal, currency: Currency) -> Decimal {
    let national = NATIONAL_THRESHOLDS.iter().find(|(code, _)| *code == currency.code());
    national.map_or(net, |(_, threshold)| net * Decimal::from(THRESHOLD_EUR) / Decimal::from(*threshold))
}

fn describe((year, euros): (i32, Decimal)) -> String {
    format!("Sales to consumers in other EU states in {year}, without VAT: {} of {THRESHOLD_EUR} EUR", euros.ceil())
}
