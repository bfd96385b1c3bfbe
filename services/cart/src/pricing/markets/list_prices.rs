//! The prices that price lists give some products. No I/O.

use domain::{Currency, ExchangeRates, LineInput, Market, Money, ProductId, SellerRate, UserId};
use events::CartCheckoutInitiated;
use products_client::prices::{LinePrice, UnitPrices};

use crate::catalogue::{CatalogueProduct, ProductDetails};

/// The current prices of some products, for one market and buyer.
#[derive(Debug, Clone)]
pub struct ListPrices {
    /// The market, with its currency.
    pub market: Market,
    /// The account whose customer group applies.
    pub buyer: Option<UserId>,
    /// The price of one unit of each product, and its tiers.
    pub found: UnitPrices,
    /// The exchange rates of the market's country.
    pub rates: ExchangeRates,
}

impl ListPrices {
    /// Returns a product's unit price at a quantity; `None` if it has none in the market's currency.
    pub fn at(&self, product_id: ProductId, quantity: u32) -> Option<Money> {
        let line = self.line(product_id)?;
        let price = line.tiers.iter().rfind(|tier| tier.min_quantity <= quantity).map_or(line.price, |tier| tier.price);
        (price.currency() == self.found.currency).then_some(price)
    }

    /// Returns the product with its price in the market, or with its own if it has none there.
    pub fn offer(&self, product: &CatalogueProduct, quantity: i32) -> CatalogueProduct {
        let price = self.at(product.id, quantity.unsigned_abs()).unwrap_or(product.price);
        CatalogueProduct { price, ..product.clone() }
    }

    /// Adds the details that the read model cannot know, because they depend on category rules and price lists.
    pub fn describe(&self, product_id: ProductId, details: &mut ProductDetails) {
        let Some(line) = self.line(product_id) else { return };
        details.on_sale = line.compare_at_price.is_some();
        if let Some(category_ids) = &line.category_ids {
            details.category_ids.clone_from(category_ids);
        }
    }

    /// Gives a checkout the market for its price check, and the exchange rate for its invoice.
    pub fn record_in(&self, checkout: &mut CartCheckoutInitiated, shop_currency: Currency) {
        let currency = checkout.total.currency();
        checkout.market = Market { currency: Some(currency), ..self.market.clone() };
        let rate = self.found.exchange_rate.filter(|_| currency != shop_currency && currency == self.found.currency);
        checkout.vat.exchange_rate = rate.map(|rate| SellerRate { currency: shop_currency, rate: rate.0 });
    }

    /// Gives a checkout's lines their struck-out prices, with the same tax as their unit prices.
    pub fn record_compare_at_prices(&self, checkout: &mut CartCheckoutInitiated) {
        for line in &mut checkout.lines {
            let gross = checkout.vat.gross_price(line);
            let paid = line.unit_price;
            line.compare_at_price = self
                .line(line.product_id)
                .and_then(|listed| listed.compare_at_price)
                .map(|price| gross.map_or(price, |gross| pricing::gross_prices::charged(gross, price, 1)))
                .and_then(|price| LineInput::added_to(&line.inputs, price).ok())
                .filter(|price| price.currency() == paid.currency() && price.decimal() > paid.decimal());
        }
    }

    /// Returns a product's prices, unless it is deleted.
    pub fn line(&self, product_id: ProductId) -> Option<&LinePrice> {
        self.found.prices.iter().find(|line| line.product_id == product_id)
    }
}
