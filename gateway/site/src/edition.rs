//! The language and market that a URL selects: `/fr/products/tea?country=CH&currency=CHF`.
//!
//! No header or cookie selects either, so an HTTP cache cannot give one shopper another's page.

use std::time::Duration;

use axum::http::{HeaderMap, Uri};
use cart_client::translations::ContentTranslationsApi;
use domain::{Language, Market};
use gateway_core::clients::Clients;
use products_client::translations::TranslationsApi;
use service::{Caller, Error, Found};
use shop_settings::Shop;
use tokio::time::timeout;

use crate::Site;
use crate::address::{Origin, Route, parameter};
use crate::catalogue::visitor;

/// Maximum wait for the translated languages or settings, without which a page can still be served.
const TRANSLATIONS_TIMEOUT: Duration = Duration::from_millis(500);

/// The storefront at one origin, in one language and market.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Edition {
    /// The origin of absolute URLs.
    pub origin: Origin,
    /// The language in the path; `None` for the shop's first.
    pub prefix: Option<Language>,
    /// The market of the prices.
    pub market: Market,
}

impl Edition {
    /// Returns the edition in the shop's first language and base market.
    pub fn base(origin: Origin) -> Edition {
        Edition { origin, prefix: None, market: Market::default() }
    }

    /// Returns a request's edition, and its URL without the language. A language counts if the shop offers it or has
    /// translations in it. A malformed market counts as none, because links to a former shop can have any query.
    pub async fn of(site: &Site, uri: &Uri, headers: &HeaderMap) -> (Edition, Uri) {
        let edition = Edition { market: market_of(uri).unwrap_or_default(), ..Edition::base(site.origin(headers)) };
        let Some((language, rest)) = split_language(uri) else { return (edition, uri.clone()) };
        let is_offered = site.gate.shop.get().is_ok_and(|shop| shop.languages.contains(&language));
        if is_offered || translated_in_time(&site.clients).await.is_some_and(|all| all.contains(&language)) {
            (Edition { prefix: Some(language), ..edition }, rest)
        } else {
            (edition, uri.clone())
        }
    }

    /// Returns the language of the texts.
    pub fn language(&self, shop: &Shop) -> Language {
        self.prefix.unwrap_or_else(|| shop.language(None))
    }

    /// Returns the anonymous caller that reads this edition.
    pub fn caller(&self) -> Caller {
        visitor().in_market(self.market.clone(), self.prefix)
    }

    /// Returns the shop's settings with translated texts.
    pub fn shop(&self, site: &Site) -> Result<Shop, service::Error> {
        Ok(site.gate.shop.get()?.in_language(self.prefix))
    }

    /// Adds the language to a link, unless it has one or leads to a file or another site.
    pub fn path(&self, link: &str) -> String {
        let is_page =
            || link.starts_with('/') && link.parse::<Uri>().is_ok_and(|uri| Route::of(&uri) != Route::Unknown);
        self.prefix.filter(|_| is_page()).map_or_else(|| link.to_owned(), |language| format!("/{language}{link}"))
    }

    /// Returns the absolute URL of a page in this language.
    pub fn url(&self, path: &str) -> String {
        self.origin.url(&self.path(path))
    }

    /// Returns the absolute URL that shows a page with this market's prices.
    pub fn offer_url(&self, path: &str) -> String {
        let currency = self.market.currency.map(|currency| currency.code());
        let parameters = [("country", self.market.country_code.as_deref()), ("currency", currency)];
        parameters.into_iter().fold(self.url(path), |url, (name, value)| match value {
            Some(value) => format!("{url}{}{name}={value}", if url.contains('?') { '&' } else { '?' }),
            None => url,
        })
    }
}

/// Splits `/fr/products?q=a` into French and `/products?q=a`.
pub fn split_language(uri: &Uri) -> Option<(Language, Uri)> {
    let tag = uri.path().split('/').nth(1)?;
    let language = Language::ALL.into_iter().find(|language| language.as_str() == tag)?;
    let rest = uri.path_and_query()?.as_str().strip_prefix('/')?.strip_prefix(tag)?;
    Some((language, format!("/{}", rest.strip_prefix('/').unwrap_or(rest)).parse().ok()?))
}

/// Reads the query parameters `country` and `currency`. Errors: 422 if one is malformed.
pub fn market_of(uri: &Uri) -> Result<Market, Error> {
    let [country_code, currency] =
        ["country", "currency"].map(|name| parameter(uri, name).map(|code| code.to_ascii_uppercase()));
    if country_code.as_ref().is_some_and(|code| code.len() != 2 || !code.bytes().all(|byte| byte.is_ascii_uppercase()))
    {
        return Err(Error::invalid("country", "invalid", "must be a two-letter country code, such as CH"));
    }
    let currency = currency.map(|code| code.parse::<domain::Currency>()).transpose();
    let currency =
        currency.map_err(|_| Error::invalid("currency", "invalid", "must be a currency code, such as CHF"))?;
    Ok(Market { country_code, currency })
}

/// Returns the languages that have translations. Services of 0.2.0 have none.
pub async fn translated(clients: &Clients) -> Result<Vec<Language>, Error> {
    let caller = visitor();
    let (catalogue, content) =
        tokio::join!(clients.products.translated_languages(&caller), clients.cart.content_languages(&caller));
    let mut languages = catalogue.found()?.map(|found| found.languages).unwrap_or_default();
    languages.extend(content.found()?.into_iter().flat_map(|found| found.languages));
    Ok(languages)
}

/// Returns the languages that have translations; `None` if a service is down or slow.
pub async fn translated_in_time(clients: &Clients) -> Option<Vec<Language>> {
    in_time(translated(clients)).await
}

/// Returns the editions that search engines should list: the first language, and the offered ones with translations.
pub fn indexed(shop: &Shop, translated: &[Language], origin: &Origin) -> Vec<Edition> {
    let others = shop.languages.iter().skip(1).filter(|language| translated.contains(language)).copied().map(Some);
    std::iter::once(None).chain(others).map(|prefix| Edition { prefix, ..Edition::base(origin.clone()) }).collect()
}

async fn in_time<T>(read: impl Future<Output = Result<T, Error>>) -> Option<T> {
    let result = timeout(TRANSLATIONS_TIMEOUT, read).await.unwrap_or_else(|late| Err(Error::unavailable(late)));
    result.inspect_err(|error| tracing::debug!(%error, "translations are unavailable")).ok()
}
