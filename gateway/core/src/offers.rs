//! The terms on which a variant is advertised. Search engines require the feed, the structured data and the product
//! page to agree on them.

use std::collections::{HashMap, HashSet};

use cart_client::markets::{IncludedTax, MarketsApi, TaxedProduct};
use chrono::{Days, NaiveDate, Utc};
use domain::{Money, Percent, with_local_tax};
use products_client::{Availability, Product};
use service::{Caller, Error, Found};
use shop_settings::Shop;

use crate::clients::Clients;

/// Returns the facts that decide a variant's tax rate.
pub fn taxed(variant: &Product) -> TaxedProduct {
    TaxedProduct { currency: variant.price.currency(), tax_class: variant.tax_class.clone() }
}

/// Fetches the tax in and on the prices of products in the caller's country.
pub async fn taxes(
    clients: &Clients,
    caller: &Caller,
    products: Vec<TaxedProduct>,
) -> Result<HashMap<TaxedProduct, IncludedTax>, Error> {
    let mut rates = HashMap::new();
    for product in HashSet::<TaxedProduct>::from_iter(products) {
        // A cart service of an earlier release may lack the operation.
        let tax = clients.cart.included_tax(caller, &product).await.found()?;
        rates.extend(tax.map(|tax| (product, tax)));
    }
    Ok(rates)
}

/// Returns the price of one unit with the tax that checkout adds or replaces; `None` if it does neither.
pub fn advertised(price: Money, tax: &IncludedTax) -> Option<Money> {
    let (included, local) = tax.percent.zip(tax.local_percent).or(Some(Percent::ZERO).zip(tax.added_percent))?;
    Some(with_local_tax(price, 1, included, &[local]))
}

/// Returns the day on which an order placed now is expected to ship; `None` unless the variant is on backorder.
/// An overdue delivery gives no date, so the shop's estimate applies.
pub fn backorder_date(variant: &Product, shop: &Shop) -> Option<NaiveDate> {
    (variant.availability() == Availability::Backorder).then(|| {
        let today = Utc::now().with_timezone(&shop.time_zone).date_naive();
        variant.expected_on.filter(|day| *day >= today).unwrap_or(today + Days::new(shop.backorder_days().into()))
    })
}
