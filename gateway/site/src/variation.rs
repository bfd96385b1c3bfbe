//! The page that a URL's query selects. Anyone can make up values, so only those that change the content get a page of
//! their own.

use std::time::Duration;

use cart_client::Region;
use cart_client::markets::{MarketsApi, TaxedProduct};
use cart_client::zones::ZonesApi;
use domain::{Market, ProductId};
use products_client::{GroupsApi, ProductsApi};
use service::Error;

use crate::Site;
use crate::address::Route;
use crate::catalogue::visitor;
use crate::edition::Edition;
use crate::page::{Rendered, within};

/// Maximum wait for the check of a query's values.
const TIMEOUT: Duration = Duration::from_millis(500);
/// Stands for all countries without prices or taxes of their own. ISO 3166-1 assigns this code to none.
const OTHER_COUNTRY: &str = "ZZ";

/// The route and edition of the page that serves a request.
pub struct Variation {
    /// The route, without a variant that its product does not have.
    pub route: Route,
    /// The edition, without a country or currency that has no prices.
    pub edition: Edition,
    /// The requested country, if the edition has [`OTHER_COUNTRY`] in its place.
    country: Option<String>,
}

impl Variation {
    /// Checks a request's values. If a service does not respond, the page keeps its market, and the app selects the variant.
    pub async fn of(site: &Site, route: &Route, edition: &Edition) -> Variation {
        let region = edition.market.country_code.as_ref().and_then(|code| code.parse::<Region>().ok()?.checked().ok());
        let mut market = Market { country_code: region.map(|region| region.to_string()), ..edition.market.clone() };
        let country = market.country_code.clone();
        if !market.is_default() {
            market = within(TIMEOUT, distinct_market(site, &market)).await.unwrap_or(market);
        }
        let country = country.filter(|_| market.country_code.as_deref() == Some(OTHER_COUNTRY));
        let edition = Edition { market, ..edition.clone() };
        let route = match route {
            // A variant's id has many spellings.
            Route::Product(id, _) if id.parse::<ProductId>().is_ok() => Route::Product(id.to_ascii_lowercase(), None),
            Route::Product(slug, Some(id)) => {
                let is_own = within(TIMEOUT, has_variant(site, &edition, slug, *id)).await.unwrap_or(false);
                Route::Product(slug.clone(), is_own.then_some(*id))
            }
            route => route.clone(),
        };
        Variation { route, edition, country }
    }

    /// Whether the page is the one of a URL without a query.
    pub fn is_plain(&self) -> bool {
        self.edition.market.is_default() && !matches!(self.route, Route::Product(_, Some(_)) | Route::Category(_))
    }

    /// Puts the requested country into a page that other countries share: into its root element and its offers' URLs.
    pub fn complete(&self, page: Rendered) -> Rendered {
        let Some(country) = &self.country else { return page };
        let html = String::from_utf8_lossy(&page.html)
            .replacen(&format!("data-country=\"{OTHER_COUNTRY}"), &format!("data-country=\"{country}"), 1)
            .replace(&format!("country={OTHER_COUNTRY}"), &format!("country={country}"));
        Rendered { html: html.into(), ..page }
    }
}

async fn has_variant(site: &Site, edition: &Edition, slug: &str, id: ProductId) -> Result<bool, Error> {
    let (products, caller) = (&site.clients.products, edition.caller());
    let group = products.product(&caller, id).await?.group_id;
    Ok(products.groups_by_ids(&caller, &[group]).await?.iter().any(|group| group.slug == slug))
}

/// Drops a currency that is not offered, and replaces a country whose prices are those of the rest of the world.
async fn distinct_market(site: &Site, wanted: &Market) -> Result<Market, Error> {
    let (cart, caller, base) = (&site.clients.cart, visitor(), site.gate.shop.get()?.currency);
    let (markets, zones) = tokio::try_join!(cart.markets(&caller), cart.destinations(&caller))?;
    let own = markets.iter().find(|market| market.country_code == wanted.country_code);
    let offered = own.or(markets.first()).map(|market| market.currencies.as_slice()).unwrap_or_default();
    let currency = wanted.currency.filter(|currency| *currency == base || offered.contains(currency));
    let market = Market { currency, ..wanted.clone() };
    let has_zone = |code: &String| zones.iter().any(|zone| zone.country_code.to_string() == *code);
    if own.is_some() || market.country_code.as_ref().is_none_or(has_zone) {
        return Ok(market);
    }
    let other = Market { country_code: Some(OTHER_COUNTRY.to_owned()), currency };
    let product = TaxedProduct { currency: currency.unwrap_or(base), tax_class: None };
    let (here, there) = (caller.in_market(market.clone(), None), caller.in_market(other.clone(), None));
    let (tax, other_tax) = tokio::try_join!(cart.included_tax(&here, &product), cart.included_tax(&there, &product))?;
    Ok(if tax == other_tax { other } else { market })
}
