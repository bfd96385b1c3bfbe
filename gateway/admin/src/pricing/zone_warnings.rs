//! Warnings for a saved shipping zone.

use cart_client::{Destination, Percent, Region};
use chrono::Utc;
use domain::Market;
use gateway_shop::scope::Scope;
use graphql::{Context, SimpleObject};
use products_client::prices::{PriceLookup, PricesApi};
use products_client::{ProductFilter, ProductsApi};
use service::{Caller, Error, PageQuery};

/// A problem of a shipping zone that was saved.
#[derive(Debug, SimpleObject)]
pub struct ZoneWarning {
    /// COUNTRY_KEPT_APART, CURRENCY_WITHOUT_PRICES or CURRENCY_WITHOUT_EXCHANGE_RATE.
    code: String,
    /// The problem and its remedy, in English.
    message: String,
}

/// Checks a zone's countries, if the mutation selects `warnings`. The zone is saved, so a failed check is only logged.
pub async fn warnings(ctx: &Context<'_>, zone: &[Destination]) -> Vec<ZoneWarning> {
    if zone.is_empty() || !ctx.look_ahead().field("warnings").exists() {
        return Vec::new();
    }
    Box::pin(check(Scope::of(ctx), zone)).await.map(Vec::from_iter).unwrap_or_else(|error| {
        tracing::warn!(%error, "the prices of a shipping zone could not be checked");
        Vec::new()
    })
}

/// Names the listed countries that did not join the saved zone.
pub fn kept_apart(listed: &[Region], zone: &[Destination]) -> Option<ZoneWarning> {
    let countries = listed.iter().filter_map(|country| country.checked().ok());
    let apart: Vec<String> =
        countries.filter(|country| zone.iter().all(|it| it.country_code != *country)).map(String::from).collect();
    (!apart.is_empty()).then(|| ZoneWarning {
        code: "COUNTRY_KEPT_APART".to_owned(),
        message: format!("the own terms of {} were kept; set `rejoin` to replace them", apart.join(", ")),
    })
}

async fn check(scope: &Scope, zone: &[Destination]) -> Result<Option<ZoneWarning>, Error> {
    let (currency, shop, products) = (zone[0].rate.shipping.currency(), scope.shop()?, &scope.clients.products);
    if currency == shop.currency {
        return Ok(None);
    }
    let service = Caller::of_service("gateway", &scope.keys)?;
    let markets = products.price_markets(&service).await?;
    let has_list = |it: &Destination| {
        markets.open(Utc::now()).any(|list| {
            list.currency == currency
                && (list.country_codes.is_empty() || list.country_codes.contains(&it.country_code.to_string()))
        })
    };
    if !zone.iter().all(has_list) {
        let filter =
            ProductFilter { min_price: Some("0".to_owned()), currency: Some(currency), ..ProductFilter::default() };
        if products.products(&service, &filter, &PageQuery::first(1)).await?.items.is_empty() {
            let message =
                format!("this zone lacks prices in {currency}; add a price list in {currency} for all its countries");
            return Ok(Some(ZoneWarning { code: "CURRENCY_WITHOUT_PRICES".to_owned(), message }));
        }
    }
    let taxed = zone.iter().find(|it| it.rate.tax_percent != Percent::ZERO || it.taxed_by_rates);
    let Some(region) = taxed.filter(|_| shop.issues_invoices()).map(|it| it.country_code) else { return Ok(None) };
    let market =
        Market { country_code: (region != Region::Elsewhere).then(|| region.to_string()), currency: Some(currency) };
    let prices = products
        .unit_prices(&service, PriceLookup { market, user_id: None, customer_group_id: None, lines: Vec::new() })
        .await?;
    Ok(prices.exchange_rate.is_none().then(|| ZoneWarning {
        code: "CURRENCY_WITHOUT_EXCHANGE_RATE".to_owned(),
        message: format!(
            "invoices cannot state their tax in {}; give a price list in {currency} an invoice rate",
            shop.currency
        ),
    }))
}
