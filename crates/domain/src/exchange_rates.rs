//! Conversion of the amounts that a merchant sets, such as a minimum or a shipping price, to a shopper's currency.

use rust_decimal::{Decimal, RoundingStrategy};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Currency, Money, SellerRate};

/// The rates of other currencies against the shop's. The first rate of each currency counts.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ExchangeRates(Vec<CurrencyRate>);

/// The exchange rate of one currency.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
struct CurrencyRate {
    /// The shopper's currency.
    #[schema(value_type = String, pattern = "^[A-Z]{3}$", examples("SEK"))]
    currency: Currency,
    /// Its rate against the shop's currency.
    shop: SellerRate,
}

impl FromIterator<(Currency, SellerRate)> for ExchangeRates {
    fn from_iter<I: IntoIterator<Item = (Currency, SellerRate)>>(rates: I) -> ExchangeRates {
        ExchangeRates(rates.into_iter().map(|(currency, shop)| CurrencyRate { currency, shop }).collect())
    }
}

impl ExchangeRates {
    /// Returns whether there are no rates.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Converts an amount, rounding half up. `None` without a rate, or if the result is out of range.
    pub fn convert(&self, amount: Money, to: Currency) -> Option<Money> {
        self.rounded(amount, to, RoundingStrategy::MidpointAwayFromZero)
    }

    /// Converts a gift card's balance. It rounds down, so that a card never pays more than it holds.
    pub fn convert_balance(&self, balance: Money, to: Currency) -> Option<Money> {
        self.rounded(balance, to, RoundingStrategy::ToZero)
    }

    /// Returns the least that a provider with these `minimums` charges in `to`. The minimum of the currency in which it
    /// pays the shop applies too. That one gets a margin of 20 %, because the provider converts at its own rate.
    pub fn minimum_charge(&self, minimums: &[Money], payout: Currency, to: Currency) -> Option<Money> {
        let listed = |currency| minimums.iter().copied().find(|minimum| minimum.currency() == currency);
        let converted = listed(payout).filter(|_| payout != to).and_then(|minimum| {
            let minor = self.rounded(minimum, to, RoundingStrategy::AwayFromZero)?.minor();
            Money::from_minor(minor + minor / 5, to).ok()
        });
        listed(to).into_iter().chain(converted).max_by_key(|minimum| minimum.minor())
    }

    fn rounded(&self, amount: Money, to: Currency, rounding: RoundingStrategy) -> Option<Money> {
        if amount.currency() == to {
            return Some(amount);
        }
        let exact = amount.decimal().checked_mul(self.rate(to)?)?.checked_div(self.rate(amount.currency())?)?;
        Money::from_decimal(exact.round_dp_with_strategy(to.digits(), rounding), to).ok()
    }

    fn rate(&self, currency: Currency) -> Option<Decimal> {
        self.0.iter().find_map(|CurrencyRate { currency: other, shop }| {
            (shop.currency == currency).then_some(Decimal::ONE).or((*other == currency).then_some(shop.rate))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_convert_between_any_currencies_with_a_rate() {
        let [eur, sek, jpy, usd] = ["EUR", "SEK", "JPY", "USD"].map(|code| code.parse::<Currency>().unwrap());
        let rate = |rate: &str| SellerRate { currency: eur, rate: rate.parse().unwrap() };
        let rates = ExchangeRates::from_iter([(sek, rate("11")), (jpy, rate("161.25")), (sek, rate("12"))]);
        let convert = |from, to| rates.convert(Money::parse("10", from).unwrap(), to).map(Money::amount);
        let pairs = [(eur, sek), (eur, jpy), (sek, eur), (sek, jpy), (usd, usd)];
        assert_eq!(pairs.map(|(from, to)| convert(from, to).unwrap()), ["110.00", "1613", "0.91", "147", "10.00"]);
        assert_eq!(convert(eur, usd), None);
        assert_eq!(rates.convert_balance(Money::parse("10", eur).unwrap(), jpy).unwrap().amount(), "1612");
    }

    #[test]
    fn a_minimum_charge_also_reaches_that_of_the_payout_currency() {
        let [eur, sek, jpy, usd] = ["EUR", "SEK", "JPY", "USD"].map(|code| code.parse::<Currency>().unwrap());
        let rate = |rate: &str| SellerRate { currency: eur, rate: rate.parse().unwrap() };
        let rates = ExchangeRates::from_iter([(sek, rate("11")), (jpy, rate("161.25"))]);
        let minimums = [(50, eur), (300, sek), (50, usd)].map(|(minor, it)| Money::from_minor(minor, it).unwrap());
        let minimum = |to| rates.minimum_charge(&minimums, eur, to).unwrap().amount();
        assert_eq!([eur, sek, jpy, usd].map(minimum), ["0.50", "6.60", "97", "0.50"]);
        assert_eq!(rates.minimum_charge(&[], eur, sek), None);
    }
}
