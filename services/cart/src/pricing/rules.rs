//! In-memory cache of the pricing rules: shipping zones and methods, tax rates, automatic discounts and apps. Every
//! quote and checkout needs them, and they rarely change.

use std::sync::{Arc, PoisonError, RwLock};

use apps::{App, Capability};
use cart_client::{Destination, Percent, Region};
use content::MethodTexts;
use database::Connection;
use domain::{Currency, ExchangeRates, Language, PriceBreakdown};
use service::Error;
use shop_settings::Shop;
use uuid::Uuid;

use super::repository::revision;
use super::shipping::tariff::{AppTerms, Tariff};
use super::shipping::zones::{Zone, repository as destinations};
use super::{discounts, taxes};

/// The pricing rules of one revision. The default is that of a shop that never had any.
#[derive(Default)]
pub struct Rules {
    revision: Option<Uuid>,
    tax_revision: Option<Uuid>,
    /// The shipping zones with their methods.
    pub zones: Vec<Zone>,
    /// The tax rates.
    pub taxes: Arc<taxes::TaxTable>,
    /// The automatic discounts.
    pub automatic: Vec<discounts::Rule>,
    /// The translations of the shipping methods.
    pub method_texts: MethodTexts,
    apps: Vec<App>,
    /// Stands in for `taxes` where they do not apply.
    pub no_taxes: taxes::TaxTable,
}

impl Rules {
    /// Returns the shipping and tax rules for carts in a currency.
    pub fn tariff<'a>(&'a self, shop: &'a Shop, rates: &'a ExchangeRates, currency: Currency) -> Tariff<'a> {
        let taxes = if self.zones.is_empty() { &self.no_taxes } else { &*self.taxes };
        Tariff {
            zones: &self.zones,
            taxes,
            shop,
            rates,
            currency,
            apps: AppTerms::NONE,
            has_tax_app: self.has_app(Capability::Tax),
        }
    }

    /// Returns the enabled apps with a capability, oldest first.
    pub fn apps_with(&self, capability: Capability) -> impl Iterator<Item = &App> {
        self.apps.iter().filter(move |app| app.offers(capability))
    }

    /// Returns whether an enabled app has a capability.
    pub fn has_app(&self, capability: Capability) -> bool {
        self.apps_with(capability).next().is_some()
    }

    /// Returns whether an enabled app may hide the shop's shipping methods.
    pub fn has_hiding_app(&self) -> bool {
        self.apps_with(Capability::ShippingRates).any(|app| app.hides_methods)
    }

    /// Returns the apps' payment methods that a new order can have.
    pub fn app_payment_methods(&self, shop: &Shop) -> Vec<String> {
        self.apps_with(Capability::Payment)
            .filter(|app| !(shop.live && app.test_mode))
            .map(App::payment_method)
            .collect()
    }

    /// Returns whether the tax app or a tax rate can charge tax in a country that `includes` accepts.
    pub fn taxes_any(&self, includes: impl Fn(Region) -> bool) -> bool {
        self.has_app(Capability::Tax) || self.taxes.taxes_any(includes)
    }

    /// Completes one of the stored `zones` with [`Destination::taxed_by_rates`].
    pub fn with_tax_status(&self, zone: Destination, zones: &[Zone]) -> Destination {
        let serves = |country| {
            let serving = Zone::serving(zones, country, zone.rate.shipping.currency());
            serving.is_some_and(|it| it.destination.country_code == zone.country_code)
        };
        let taxed_by_rates = zone.rate.tax_percent == Percent::ZERO && self.taxes_any(serves);
        Destination { taxed_by_rates, ..zone }
    }

    /// Translates the shipping method of a breakdown.
    pub fn translate(&self, language: Option<Language>, breakdown: &mut PriceBreakdown) {
        let Some(chosen) = breakdown.shipping_method.as_mut().filter(|_| language.is_some()) else { return };
        let Some(method) = self.zones.iter().flat_map(|zone| &zone.methods).find(|it| it.id == chosen.id) else {
            return;
        };
        let mut terms = method.terms.clone();
        self.method_texts.translate(language, &mut terms);
        (chosen.name, chosen.description) = (terms.name, terms.description);
    }
}

/// The rules that this process read last. Callers pass the current revision, so stale rules are never used.
#[derive(Default)]
pub struct RulesCache {
    rules: RwLock<Arc<Rules>>,
    /// Lets one caller reload while the others wait, because the tax table may be large.
    reloading: tokio::sync::Mutex<()>,
}

impl RulesCache {
    /// Returns the rules of `revision`, reloading them on a cache miss. A reload may return a newer revision.
    pub async fn at(&self, db: &Connection, revision: Option<Uuid>) -> Result<Arc<Rules>, Error> {
        let known = self.known();
        if known.revision == revision {
            return Ok(known);
        }
        let _reloading = self.reloading.lock().await;
        // The revision is read first, so the rules are never older than the revision that they are cached under.
        let ((revision, tax_revision), known) = (revision::read(db).await?, self.known());
        if known.revision == revision {
            return Ok(known);
        }
        let taxes = match known.tax_revision == tax_revision {
            true => Arc::clone(&known.taxes),
            false => Arc::new(taxes::load(db).await?),
        };
        let zones = destinations::read(db).await?;
        let automatic = discounts::load_automatic(db).await?;
        let method_texts = MethodTexts::load(db).await?;
        let (apps, no_taxes) = (apps::repository::all(db).await?, taxes::TaxTable::default());
        let rules = Arc::new(Rules { revision, tax_revision, zones, taxes, automatic, method_texts, apps, no_taxes });
        *self.rules.write().unwrap_or_else(PoisonError::into_inner) = Arc::clone(&rules);
        Ok(rules)
    }

    /// Returns the current rules, at the cost of one statement.
    pub async fn current(&self, db: &Connection) -> Result<Arc<Rules>, Error> {
        let (revision, _) = revision::read(db).await?;
        self.at(db, revision).await
    }

    fn known(&self) -> Arc<Rules> {
        Arc::clone(&self.rules.read().unwrap_or_else(PoisonError::into_inner))
    }
}
