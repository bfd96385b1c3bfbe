//! Validation of a price list's terms and fixed prices. No I/O.

use std::collections::BTreeSet;

use chrono::{DateTime, Datelike, Utc};
use domain::{Currency, Money, Percent};
use products_client::MAX_PRICE_MINOR;
use products_client::price_lists::{Number, PriceChange, PriceListFields, PriceListTerms};
use rust_decimal::Decimal;
use service::{Error, FieldError};

use crate::catalogue::model::entry::distinct;

/// Returns the terms of a new list, or of a changed one. Errors: 422.
pub fn merge(old: Option<&PriceListTerms>, input: &PriceListFields, shop: Currency) -> Result<PriceListTerms, Error> {
    let missing = |field: &str| Error::invalid(field, "required", "is required");
    let name = input.name.as_ref().or(old.map(|old| &old.name)).ok_or_else(|| missing("name"))?;
    let currency = old.map(|old| old.currency_code).or(input.currency_code).ok_or_else(|| missing("currency_code"))?;
    if input.currency_code.is_some_and(|new| new != currency) {
        return Err(Error::invalid("currency_code", "invalid", "cannot be changed; create another price list"));
    }
    let countries = input.country_codes.as_ref().or(old.map(|old| &old.country_codes)).into_iter().flatten();
    let categories = input.category_ids.as_ref().or(old.map(|old| &old.category_ids)).into_iter().flatten();
    let mut terms = PriceListTerms {
        name: name.trim().to_owned(),
        currency_code: currency,
        country_codes: Vec::from_iter(countries.map(|code| country(code)).collect::<Result<BTreeSet<_>, _>>()?),
        min_quantity: input.min_quantity.map(i32::unsigned_abs).or(old.map(|old| old.min_quantity)).unwrap_or(1),
        category_ids: distinct(categories.copied()),
        customer_group_id: input.customer_group_id.unwrap_or(old.and_then(|old| old.customer_group_id)),
        starts_at: input.starts_at.unwrap_or(old.and_then(|old| old.starts_at)),
        ends_at: input.ends_at.unwrap_or(old.and_then(|old| old.ends_at)),
        percent_off: input.percent_off.unwrap_or(old.and_then(|old| old.percent_off)),
        exchange_rate: input.exchange_rate.unwrap_or(old.and_then(|old| old.exchange_rate)),
        all_currencies: false,
        invoice_rate: input.invoice_rate.unwrap_or(old.and_then(|old| old.invoice_rate)),
        round_to: input.round_to.unwrap_or(old.and_then(|old| old.round_to)),
        price_ending: input.price_ending.unwrap_or(old.and_then(|old| old.price_ending)),
        converts_from: input.exchange_rate.map_or(old.and_then(|old| old.converts_from), |rate| rate.map(|_| shop)),
    };
    let kept = old.map_or(terms.percent_off.is_none(), |old| old.all_currencies);
    terms.all_currencies = input.all_currencies.unwrap_or(kept && can_reach_all_currencies(&terms, shop));
    let errors = errors(&terms, shop);
    if errors.is_empty() { Ok(terms) } else { Err(Error::validation(errors)) }
}

/// A percentage works in any currency, and reduced fixed prices convert from the shop's.
fn can_reach_all_currencies(terms: &PriceListTerms, shop: Currency) -> bool {
    let reduces =
        terms.starts_at.or(terms.ends_at).is_some() || terms.customer_group_id.is_some() || terms.min_quantity > 1;
    terms.percent_off.is_some() || (reduces && terms.currency_code == shop)
}

fn country(code: &str) -> Result<String, Error> {
    let country = addresses::country(&code.to_ascii_uppercase()).ok_or_else(|| {
        Error::invalid(
            "country_codes",
            "invalid",
            format!("{} is not a country code such as CH", spreadsheets::quoted(code)),
        )
    })?;
    Ok(country.code.to_owned())
}

fn errors(terms: &PriceListTerms, shop: Currency) -> Vec<FieldError> {
    let PriceListTerms {
        currency_code, starts_at, ends_at, percent_off, exchange_rate, round_to, price_ending, ..
    } = *terms;
    let mut errors = Vec::new();
    let mut fail = |field: &str, message: &str| errors.push(FieldError::new(field, "invalid", message.to_owned()));
    let is_implausible = |at: DateTime<Utc>| !(1970..=9999).contains(&at.year());
    for (field, at) in [("starts_at", starts_at), ("ends_at", ends_at)] {
        if at.is_some_and(is_implausible) {
            fail(field, "must be in the years 1970 to 9999");
        }
    }
    if starts_at.zip(ends_at).is_some_and(|(start, end)| end <= start) {
        fail("ends_at", "must be after the start");
    }
    match percent_off {
        Some(Percent::ZERO | Percent::HUNDRED) => fail("percent_off", "must be above 0 and below 100"),
        Some(_) if exchange_rate.is_some() => {
            fail("percent_off", "cannot be combined with an exchange rate; use a second price list")
        }
        None if !terms.category_ids.is_empty() => fail("category_ids", "need a percentage"),
        None if terms.all_currencies && !can_reach_all_currencies(terms, shop) => {
            fail("all_currencies", "needs a percentage, or sale, group or tier prices in the shop's currency")
        }
        Some(_) | None => {}
    }
    for (field, rate) in [("exchange_rate", exchange_rate), ("invoice_rate", terms.invoice_rate)] {
        let Some(Number(rate)) = rate else { continue };
        if currency_code == shop {
            fail(field, "needs a currency other than the shop's");
        } else if rate <= Decimal::ZERO || rate > Decimal::from(10_000_000) || rate.normalize().scale() > 10 {
            fail(field, "must be above 0 and at most 10000000, with at most 10 decimal places");
        }
    }
    for (field, amount) in [("round_to", round_to), ("price_ending", price_ending)] {
        let Some(Number(amount)) = amount else { continue };
        if percent_off.is_none() && exchange_rate.is_none() {
            fail(field, "needs a percentage or an exchange rate; fixed prices are not rounded");
        } else if let Err(message) = check_amount(amount, currency_code) {
            fail(field, &message);
        }
    }
    let step = round_to.map_or(Decimal::ONE, |step| step.0);
    if step.is_zero() {
        fail("round_to", "must be above 0");
    } else if price_ending.is_some_and(|ending| ending.0 >= step) {
        fail("price_ending", &format!("must be less than the rounding step, {step}"));
    }
    errors
}

/// Checks that an amount is a valid price in the currency.
pub fn check_amount(amount: Decimal, currency: Currency) -> Result<(), String> {
    let highest = Decimal::new(MAX_PRICE_MINOR, currency.digits());
    if !(Decimal::ZERO..=highest).contains(&amount) {
        return Err(format!("must be from 0 to {highest} {currency}"));
    }
    let too_precise = |_| format!("must have at most {} decimal places in {currency}", currency.digits());
    Money::from_decimal(amount, currency).map(drop).map_err(too_precise)
}

/// Checks the amounts of a request, and that it names each variant once. Errors: 422.
pub fn check_prices(prices: &[PriceChange], currency: Currency) -> Result<(), Error> {
    let mut seen = BTreeSet::new();
    for (nth, change) in prices.iter().enumerate() {
        if !seen.insert(change.product_id) {
            return Err(Error::invalid(
                format!("prices[{nth}].product_id"),
                "duplicate",
                "list each product only once",
            ));
        }
        if let Some(Err(message)) = change.amount.map(|amount| check_amount(amount.0, currency)) {
            return Err(Error::invalid(format!("prices[{nth}].amount"), "invalid", message));
        }
    }
    Ok(())
}
