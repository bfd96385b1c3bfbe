//! Rounding of computed prices to a list's step and ending. No I/O.

use domain::{Currency, Money};
use products_client::MAX_PRICE_MINOR;
use products_client::price_lists::PriceListTerms;
use rust_decimal::{Decimal, RoundingStrategy};

/// The largest step that stands for a currency's smallest coin, in minor units. Every reduced price follows it.
const LARGEST_COIN_STEP: i64 = 10;

/// The allowed prices: the multiples of `step`, plus `ending`.
#[derive(Debug, Clone, Copy)]
pub struct Rounding {
    currency: Currency,
    step: Decimal,
    ending: Decimal,
}

impl Rounding {
    pub fn to_minor_unit(currency: Currency) -> Rounding {
        Rounding { currency, step: Decimal::new(1, currency.digits()), ending: Decimal::ZERO }
    }

    /// Returns a list's rounding, if it has one in this currency.
    pub fn of(terms: &PriceListTerms, currency: Currency) -> Option<Rounding> {
        (terms.currency_code == currency && terms.round_to.or(terms.price_ending).is_some()).then(|| Rounding {
            currency,
            step: terms.round_to.map_or(Decimal::ONE, |step| step.0),
            ending: terms.price_ending.map_or(Decimal::ZERO, |ending| ending.0),
        })
    }

    /// Rounds half up. Only zero becomes zero. `None` above the highest price.
    pub fn nearest(self, exact: Decimal) -> Option<Money> {
        let lowest = if self.ending.is_zero() { self.step } else { self.ending };
        let rounded = self.round(exact, RoundingStrategy::MidpointAwayFromZero)?.max(lowest);
        let price = Money::from_decimal(if exact.is_zero() { exact } else { rounded }, self.currency).ok()?;
        (price.minor() <= MAX_PRICE_MINOR).then_some(price)
    }

    fn round(self, exact: Decimal, strategy: RoundingStrategy) -> Option<Decimal> {
        let steps = (exact - self.ending).checked_div(self.step)?.round_dp_with_strategy(0, strategy);
        Some(steps * self.step + self.ending)
    }
}

/// Rounds a reduced price down, so that the advertised saving holds. It takes the first of the `roundings` that costs
/// the merchant at most the saving once more, and at most a tenth of the price.
pub fn reduced(exact: Decimal, regular: Money, roundings: &[Option<Rounding>]) -> Option<Money> {
    let currency = regular.currency();
    let price = Rounding::to_minor_unit(currency).nearest(exact)?.decimal();
    let tolerance =
        (regular.decimal() - price).min(price / Decimal::TEN).max(Decimal::new(LARGEST_COIN_STEP, currency.digits()));
    let mut lower = roundings.iter().flatten().filter_map(|it| it.round(price, RoundingStrategy::ToNegativeInfinity));
    let rounded = lower.find(|lower| *lower > Decimal::ZERO && price - lower <= tolerance);
    Money::from_decimal(rounded.unwrap_or(price), currency).ok()
}
