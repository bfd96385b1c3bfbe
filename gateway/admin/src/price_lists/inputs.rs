//! Inputs for creating and updating a price list.

use std::fmt::Display;
use std::str::FromStr;

use gateway_core::scalars::id_of;
use graphql::{DateTime, Decimal, ID, InputObject, MaybeUndefined};
use products_client::price_lists::{PriceChange, PriceListFields};
use service::Error;

use crate::catalogue::details::{converted, replaced_list};

/// Input for `createPriceList`.
#[derive(Debug, InputObject)]
pub struct CreatePriceListInput {
    /// The name, for staff, of up to 100 characters.
    name: String,
    /// The currency of the prices, such as CHF. The list applies to shoppers who pay in it.
    currency_code: String,
    #[graphql(flatten)]
    options: PriceListOptions,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    pub idempotency_key: Option<String>,
}

impl CreatePriceListInput {
    /// Converts the input to the products service's request.
    pub fn request(self) -> Result<PriceListFields, Error> {
        let currency_code = Some(parsed(&self.currency_code, "currency_code")?);
        Ok(PriceListFields { name: Some(self.name), currency_code, ..self.options.request()? })
    }
}

/// Input for `updatePriceList`. An absent field keeps its value, and null clears an optional one.
#[derive(Debug, InputObject)]
pub struct UpdatePriceListInput {
    /// The price list's id.
    pub id: ID,
    /// The name, for staff, of up to 100 characters.
    name: Option<String>,
    #[graphql(flatten)]
    options: PriceListOptions,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    pub idempotency_key: Option<String>,
}

impl UpdatePriceListInput {
    /// Converts the input to the products service's request.
    pub fn request(self) -> Result<PriceListFields, Error> {
        Ok(PriceListFields { name: self.name, ..self.options.request()? })
    }
}

/// The optional fields of a price list.
#[derive(Debug, InputObject)]
struct PriceListOptions {
    /// The countries in which the list applies, such as CH; empty for all.
    country_codes: MaybeUndefined<Vec<String>>,
    /// Up to 50 categories to which the percentage applies, with their subcategories; empty for all products.
    category_ids: MaybeUndefined<Vec<ID>>,
    /// The quantity of one variant from which the list applies, 1 to 999. Defaults to 1.
    min_quantity: MaybeUndefined<i32>,
    /// The customer group whose members get the prices; null for all shoppers.
    customer_group_id: MaybeUndefined<ID>,
    /// When the list starts. A list with a start or an end is a sale.
    starts_at: MaybeUndefined<DateTime>,
    /// When the list stops applying.
    ends_at: MaybeUndefined<DateTime>,
    /// The percentage off the regular price of variants without a fixed price, above 0 and below 100.
    percent_off: MaybeUndefined<Decimal>,
    /// Whether the list also reduces prices in all other currencies. Fixed prices are converted at the exchange rate.
    /// Defaults to true for a sale, group or tier list in the shop's currency without a percentage, and else to false.
    all_currencies: Option<bool>,
    /// Units of the list's currency per unit of the shop's, for variants without a fixed price.
    exchange_rate: MaybeUndefined<Decimal>,
    /// The exchange rate with which invoices state VAT in the shop's currency, if the list has none or another. It
    /// converts no product's price. Without an exchange rate, it converts discounts, limits and gift cards.
    invoice_rate: MaybeUndefined<Decimal>,
    /// Rounds computed prices to a multiple of this amount, such as 0.05. Reduced prices are rounded down.
    round_to: MaybeUndefined<Decimal>,
    /// The ending of computed prices, such as 0.99. It is less than the rounding step, which then defaults to 1.
    price_ending: MaybeUndefined<Decimal>,
    /// Up to 10,000 fixed prices to set or remove. Those of other variants stay.
    prices: Option<Vec<ListPriceInput>>,
}

/// A fixed price in a price list.
#[derive(Debug, InputObject)]
struct ListPriceInput {
    /// The variant's id.
    product_id: ID,
    /// The price in the list's currency. In an update, null removes the fixed price.
    amount: Option<Decimal>,
}

impl PriceListOptions {
    fn request(self) -> Result<PriceListFields, Error> {
        let mut prices = Vec::new();
        for (nth, price) in self.prices.into_iter().flatten().enumerate() {
            prices.push(PriceChange {
                product_id: id_of(&price.product_id, &format!("prices[{nth}].product_id"))?,
                amount: price.amount.map(|amount| parsed(&amount.0, &format!("prices[{nth}].amount"))).transpose()?,
            });
        }
        let categories = |ids: Vec<ID>| ids.iter().map(|id| id_of(id, "category_ids")).collect::<Result<Vec<_>, _>>();
        Ok(PriceListFields {
            country_codes: replaced_list(self.country_codes),
            category_ids: replaced_list(self.category_ids).map(categories).transpose()?,
            min_quantity: self.min_quantity.as_opt_ref().map(|quantity| quantity.copied().unwrap_or(1)),
            customer_group_id: converted(&self.customer_group_id, |id| id_of(id, "customer_group_id"))?,
            starts_at: self.starts_at.into(),
            ends_at: self.ends_at.into(),
            percent_off: converted(&self.percent_off, |number| parsed(&number.0, "percent_off"))?,
            exchange_rate: converted(&self.exchange_rate, |number| parsed(&number.0, "exchange_rate"))?,
            all_currencies: self.all_currencies,
            invoice_rate: converted(&self.invoice_rate, |number| parsed(&number.0, "invoice_rate"))?,
            round_to: converted(&self.round_to, |number| parsed(&number.0, "round_to"))?,
            price_ending: converted(&self.price_ending, |number| parsed(&number.0, "price_ending"))?,
            prices,
            ..PriceListFields::default()
        })
    }
}

fn parsed<T: FromStr<Err: Display>>(text: &str, field: &str) -> Result<T, Error> {
    text.parse().map_err(|error: T::Err| Error::invalid(field, "invalid", error.to_string()))
}
