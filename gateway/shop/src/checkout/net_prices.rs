//! Catalogue prices without the tax that they include, for customer groups that see net prices.

use std::collections::HashMap;
use std::sync::Arc;

use cart_client::markets::{MarketsApi, TaxedProduct};
use domain::{Money, Percent};
use gateway_core::clients::Clients;
use gateway_core::offers::taxed;
use products_client::Product;
use products_client::customer_groups::CustomerGroupsApi;
use service::{Caller, Error};

use crate::scope::Scope;

/// Returns a product's net unit price at a quantity; `None` unless the caller sees net prices.
pub async fn of(scope: &Scope, product: &Product, quantity: i32) -> Result<Option<Money>, Error> {
    if scope.caller.user_id().is_none() {
        return Ok(None);
    }
    let tier = product.price_tiers.iter().rfind(|tier| i64::from(tier.min_quantity) <= i64::from(quantity));
    let gross = tier.map_or(product.price, |tier| tier.price);
    let Some(percent) = scope.loaders.included_tax(&scope.caller, taxed(product)).await? else { return Ok(None) };
    let rate = i64::from(percent.millionths());
    let whole = i64::from(Percent::HUNDRED.millionths()) + rate;
    let tax = (gross.minor() * rate + whole / 2) / whole;
    Money::from_minor(gross.minor() - tax, gross.currency()).map(Some).map_err(Error::internal)
}

/// Fetches the included tax rates for a loader; none unless the caller sees net prices.
pub async fn included_taxes(
    clients: Arc<Clients>,
    caller: Caller,
    products: Vec<TaxedProduct>,
) -> Result<HashMap<TaxedProduct, Percent>, Error> {
    let mut rates = HashMap::new();
    if clients.products.membership(&caller, caller.user()?.user_id).await?.show_net_prices {
        for product in products {
            let tax = clients.cart.included_tax(&caller, &product).await?;
            rates.extend(tax.percent.map(|percent| (product, percent)));
        }
    }
    Ok(rates)
}
