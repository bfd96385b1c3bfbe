//! The prices that a cart takes from price lists.

use std::collections::BTreeSet;

use cart_client::{Cart, CartItem};
use domain::{ExchangeRates, Market, Money, ProductId};
use service::Error;

use super::StoredCart;
use super::inputs::set_product_price;
use crate::pricing::markets::ListPrices;

impl ListPrices {
    /// A tier counts the product's units on all lines.
    fn of(&self, cart: &Cart, item: &CartItem) -> Option<Money> {
        self.at(item.product_id, cart.units_of(item.product_id))
    }

    fn of_each(&self, cart: &Cart) -> Vec<Option<Money>> {
        cart.items.iter().map(|item| self.of(cart, item)).collect()
    }

    fn is_listed(&self, cart: &Cart, item: &CartItem) -> bool {
        self.line(item.product_id).zip(self.of(cart, item)).is_some_and(|(line, price)| price != line.base_price)
    }

    fn missing(&self, item: &CartItem) -> Error {
        let (name, currency) = (&item.name, self.found.currency);
        let place = self.market.country_code.as_ref().map(|code| format!(" for {code}")).unwrap_or_default();
        let message = format!("{name} has no price in {currency}{place}; remove it, or choose another currency");
        Error::conflict("currency_mismatch", message)
    }
}

/// The cause of the error for a locked cart that needs other list prices than were fetched for it.
#[derive(Debug, thiserror::Error)]
#[error("the cart's market or owner changed while its prices were fetched")]
pub struct StalePrices;

impl StalePrices {
    /// Returns whether fetching the prices again would resolve this error.
    pub fn caused(error: &Error) -> bool {
        std::error::Error::source(error).is_some_and(|source| source.is::<StalePrices>())
    }
}

impl StoredCart {
    /// Returns the products of the lines, each once.
    pub fn product_ids(&self) -> Vec<ProductId> {
        BTreeSet::from_iter(self.cart.items.iter().map(|item| item.product_id)).into_iter().collect()
    }

    /// Returns the cart's country and currency.
    pub fn price_market(&self) -> Market {
        Market { currency: Some(self.cart.total.currency()), ..self.cart.market.clone() }
    }

    /// Returns the market of an order of this cart that is shipped to `country`.
    pub fn market_in(&self, country: String) -> Market {
        Market { country_code: Some(country), currency: Some(self.cart.total.currency()) }
    }

    /// Checks that `prices` are those of the cart's market and owner. Errors: 503 caused by [`StalePrices`].
    pub fn check_prices(&self, prices: Option<&ListPrices>) -> Result<(), Error> {
        self.check_fetched(prices, |prices| prices.market == self.price_market() && prices.buyer == self.cart.user_id)
    }

    fn check_fetched(&self, prices: Option<&ListPrices>, fit: impl Fn(&ListPrices) -> bool) -> Result<(), Error> {
        if prices.map_or(!self.cart.has_list_prices, fit) { Ok(()) } else { Err(Error::unavailable(StalePrices)) }
    }

    /// Gives every line its current surcharges and, if a list has ever priced one of them, its current price.
    pub fn follow(&mut self, prices: &ListPrices) -> Result<(), Error> {
        self.follow_inputs(&prices.rates)?;
        self.reprice(prices, |_, current| current)
    }

    /// Like [`StoredCart::follow`], but raises no price. For changes whose result the shopper may not see.
    pub fn follow_downwards(&mut self, prices: &ListPrices) -> Result<(), Error> {
        self.reprice(prices, |seen, current| if current.minor() < seen.minor() { current } else { seen })
    }

    fn reprice(&mut self, prices: &ListPrices, choose: fn(Money, Money) -> Money) -> Result<(), Error> {
        if prices.found.currency != self.cart.total.currency() {
            return Ok(());
        }
        self.cart.has_list_prices |= self.cart.items.iter().any(|item| prices.is_listed(&self.cart, item));
        if self.cart.has_list_prices {
            for (price, item) in prices.of_each(&self.cart).into_iter().zip(&mut self.cart.items) {
                let seen = item.product_price();
                set_product_price(item, choose(seen, price.unwrap_or(seen)))?;
            }
        }
        self.recount()
    }

    /// Moves the cart to a market with these prices. Errors: 409 `currency_mismatch` if a line has no price there.
    pub fn move_to(&mut self, market: Market, prices: &ListPrices) -> Result<(), Error> {
        self.check_offered(prices)?;
        self.convert(market, prices)?;
        self.follow(prices)
    }

    /// Sets the market. The lines keep their prices unless the currency changes.
    fn convert(&mut self, market: Market, prices: &ListPrices) -> Result<(), Error> {
        self.cart.market = market;
        if self.cart.total.currency() == prices.found.currency {
            return Ok(());
        }
        let converted = |item: &CartItem| {
            self.surcharged(item, prices.of(&self.cart, item).ok_or_else(|| prices.missing(item))?, &prices.rates)
        };
        self.cart.items = self.cart.items.iter().map(converted).collect::<Result<_, _>>()?;
        self.cart.total = Money::zero(prices.found.currency);
        self.cart.has_list_prices = true;
        self.recount()
    }

    /// Checks that each line has a price in the market. A deleted product is left to the stock reservation.
    ///
    /// Errors: 409 `currency_mismatch`.
    pub fn check_offered(&self, prices: &ListPrices) -> Result<(), Error> {
        let lacks_price =
            |item: &&CartItem| prices.line(item.product_id).is_some() && prices.of(&self.cart, item).is_none();
        self.cart.items.iter().find(lacks_price).map_or(Ok(()), |item| Err(prices.missing(item)))
    }

    /// Returns the cart at the current surcharges and the `prices` of its shipping country, if they differ from its own.
    ///
    /// Errors: 503 caused by [`StalePrices`].
    pub fn repriced_for_checkout(&self, prices: Option<&ListPrices>) -> Result<Option<StoredCart>, Error> {
        self.check_fetched(prices, |prices| prices.found.currency == self.cart.total.currency())?;
        if prices.is_none() && !self.has_inputs() {
            return Ok(None);
        }
        let mut current = self.clone();
        if let Some(prices) = prices {
            current.cart.market.country_code.clone_from(&prices.market.country_code);
            current.follow(prices)?;
        } else {
            current.follow_inputs(&ExchangeRates::default())?;
        }
        Ok((current.cart.items != self.cart.items).then_some(current))
    }

    /// Returns the cart whose market a merge keeps: `other` if it is anonymous, and else the user's latest. An
    /// empty cart gives way.
    pub fn seen_last<'a>(&'a self, other: &'a StoredCart) -> &'a StoredCart {
        let is_newer = other.cart.user_id.is_none() && !other.cart.items.is_empty();
        if is_newer || self.cart.items.is_empty() { other } else { self }
    }

    /// Like [`StoredCart::merged_with`], after moving both carts to the market that the shopper saw last.
    pub fn merged_at(&self, other: &StoredCart, prices: Option<&ListPrices>) -> Result<StoredCart, Error> {
        let last = self.seen_last(other);
        let (mut own, mut other) = (self.clone(), other.clone());
        own.cart.has_list_prices |= other.cart.has_list_prices;
        own.check_fetched(prices, |prices| prices.market == last.price_market())?;
        own.cart.market = last.cart.market.clone();
        let Some(prices) = prices else { return own.merged_with(&other) };
        own.convert(last.cart.market.clone(), prices)?;
        other.convert(last.cart.market.clone(), prices)?;
        let mut merged = own.merged_with(&other)?;
        merged.follow_downwards(prices)?;
        Ok(merged)
    }
}
