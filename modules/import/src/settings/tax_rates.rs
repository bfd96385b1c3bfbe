//! Saves tax rates. A rate is known by its place, class and priority. A shop can have thousands, so they go to their
//! owner as files.

use std::collections::{BTreeMap, HashSet};

use cart_client::CartClient;
use cart_client::taxes::{SetTaxRate, TaxImportOptions, TaxRate, TaxRateFilter, TaxesApi};
use domain::{Percent, STANDARD_TAX_CLASS, TaxCategory, ZERO_TAX_CLASS, tax_class_key};
use service::imports::{Effect, Outcome};
use service::pagination::MAX_LIMIT;
use service::{Error, PageQuery};

use super::model::{TaxRule, Zone};
use super::{Run, change, refused, refusing};
use crate::batch::Stop;
use crate::owners::stop;
use crate::remembered::{self, Decision, Fingerprint, Last, decide};
use crate::repository::snapshot::Pass;

const HEADINGS: [&str; 10] =
    ["Country", "State", "Postcodes", "Cities", "Rate", "Name", "Priority", "Compound", "Shipping", "Class"];

/// A rate's percentage, its name, and whether shipping is taxed.
type Charge = (Percent, Option<String>, bool);

/// A rate to save, with its label and outcome.
type Planned = (String, TaxRule, Outcome);

impl Run<'_> {
    pub(super) async fn tax_rates(&mut self, wanted: Vec<TaxRule>, own_zones: &[Zone]) -> Result<(), Stop> {
        let stored = self.stored_rates().await.map_err(stop(CartClient::SERVICE))?;
        let (mut seen, mut planned) = (HashSet::new(), Vec::<Planned>::new());
        let mut own_places = HashSet::new();
        for label in stored.keys() {
            own_places.extend((!self.last.contains_key(&self.rate_key(label)?)).then(|| without_priority(label)));
        }
        for rule in wanted {
            let label = label(&rule.rate);
            let in_shop = stored.get(&label).map(|rate| Fingerprint::of(&stored_charge(rate))).transpose()?;
            let decision =
                decide(Fingerprint::of(&charge(&rule.rate))?, self.last.get(&self.rate_key(&label)?), in_shop);
            // Rates of another priority add up, and any rate comes before a zone's percentage.
            let is_set = own_places.contains(without_priority(&label)) || overrides(&rule.rate, own_zones);
            let decision = if decision == Decision::Create && is_set { Decision::Kept } else { decision };
            match (seen.insert(label.clone()), decision.is_remembered()) {
                (true, true) => planned.push((label, rule, decision.outcome())),
                (true, false) => self.report.setting(&label, decision.outcome(), None),
                (false, _) => self.report.general_notice(format!("{label} is listed twice. The first one applies.")),
            }
        }
        // A proposal is saved before anything is removed, because it can still be refused as a whole.
        if self.pass == Pass::Import && self.is_proposal {
            self.save_rates(&mut planned).await?;
        }
        let places: HashSet<&str> = seen.iter().map(|label| without_priority(label)).collect();
        for (label, rate) in stored.iter().filter(|(label, _)| !seen.contains(*label)) {
            let (key, in_shop) = (self.rate_key(label)?, Fingerprint::of(&stored_charge(rate))?);
            let is_gone = !self.is_proposal || places.contains(without_priority(label));
            if is_gone && self.last.get(&key).is_some_and(|last| last.in_shop == in_shop) {
                if self.pass == Pass::Import {
                    self.owners.cart.remove_tax_rate(&self.caller, rate.id).await.map_err(stop(CartClient::SERVICE))?;
                    remembered::forget(&self.imports.database, vec![key]).await?;
                }
                let outcome =
                    Outcome::new(Effect::Changed).with_message("The old shop no longer has it, so it is removed.");
                self.report.setting(label, outcome, change(shown(&stored_charge(rate)), String::new()));
            }
        }
        if self.pass == Pass::Import && !self.is_proposal {
            self.save_rates(&mut planned).await?;
        }
        for (label, rule, outcome) in planned {
            let before = stored.get(&label).map(|rate| shown(&stored_charge(rate))).unwrap_or_default();
            self.report_with_evidence(&label, outcome, before, shown(&charge(&rule.rate)));
        }
        Ok(())
    }

    /// A file is saved whole or not at all, so one that is refused is halved until the rates at fault are found.
    async fn save_rates(&self, planned: &mut [Planned]) -> Result<(), Stop> {
        // A compound rate is checked against those that are saved before it.
        planned.sort_by_key(|(_, rule, _)| rule.is_compound);
        let mut parts = Vec::from_iter(planned.iter_mut().filter(|(.., outcome)| outcome.effect != Effect::Unchanged));
        let mut parts: Vec<&mut [&mut Planned]> = parts.chunks_mut(20_000).rev().collect();
        while let Some(part) = parts.pop() {
            let file = file(part.iter().map(|(_, rule, _)| rule));
            let result =
                self.owners.cart.import_tax_rates(&self.caller, file.into(), TaxImportOptions::default()).await;
            let mut outcome = Outcome::new(Effect::Unchanged);
            match (refusing(result, &mut outcome)?, part) {
                (Some(_), _) => {}
                (None, _) if self.is_proposal => return Err(refused("A tax rate", &outcome)),
                (None, [only]) => only.2 = outcome,
                (None, part) => {
                    let (first, second) = part.split_at_mut(part.len() / 2);
                    parts.extend([second, first]);
                }
            }
        }
        let (stored, mut saved) = (self.stored_rates().await.map_err(stop(CartClient::SERVICE))?, Vec::new());
        for (label, rule, _) in planned.iter().filter(|(.., outcome)| outcome.effect != Effect::Refused) {
            if let Some(rate) = stored.get(label) {
                let (in_source, in_shop) =
                    (Fingerprint::of(&charge(&rule.rate))?, Fingerprint::of(&stored_charge(rate))?);
                saved.push((self.rate_key(label)?, Last { in_source, in_shop }));
            }
        }
        Ok(self.remember(saved).await?)
    }

    /// The shop's rates, by label.
    async fn stored_rates(&self) -> Result<BTreeMap<String, TaxRate>, Error> {
        let (mut rates, mut query) = (BTreeMap::new(), PageQuery::first(MAX_LIMIT));
        loop {
            let page = self.owners.cart.tax_rates(&self.caller, &TaxRateFilter::default(), &query).await?;
            for rate in page.items {
                let TaxRate { country_code, region_code, postal_codes, cities, tax_class, priority, percent, .. } =
                    rate.clone();
                let (tax_class, priority) = (Some(tax_class), Some(priority.into()));
                let scope = SetTaxRate {
                    country_code,
                    region_code,
                    postal_codes,
                    cities,
                    tax_class,
                    priority,
                    ..SetTaxRate::new(percent)
                };
                rates.insert(label(&scope), rate);
            }
            query.cursor = page.next_cursor;
            if query.cursor.is_none() {
                return Ok(rates);
            }
        }
    }

    /// A label can list thousands of postal codes, which no index would hold.
    fn rate_key(&self, label: &str) -> Result<String, Error> {
        Ok(format!("{}rate {}", self.prefix, Fingerprint::of(&label)?))
    }
}

/// Names a rate's place, class and priority, alike in any spelling.
pub(super) fn label(rate: &SetTaxRate) -> String {
    let country = rate.country_code.as_deref().and_then(addresses::country);
    let region = rate.region_code.as_deref().map(|text| {
        let text = country.and_then(|it| text.strip_prefix(it.code)?.strip_prefix('-')).unwrap_or(text);
        country.and_then(|it| it.region(text)).map_or_else(|| text.to_uppercase(), |it| it.code.to_owned())
    });
    let mut codes = Vec::from_iter(rate.postal_codes.iter().map(|code| code.to_uppercase().replace([' ', '-'], "")));
    let mut cities = Vec::from_iter(rate.cities.iter().map(|city| city.to_uppercase()));
    codes.sort();
    cities.sort();
    let name = country.map(|it| it.name).or(rate.country_code.as_deref()).unwrap_or("all countries").to_owned();
    let place = Vec::from_iter([name].into_iter().chain(region).chain(codes).chain(cities)).join(" ");
    let priority = rate.priority.filter(|&priority| priority != 1).map(|priority| format!(", priority {priority}"));
    format!(
        "Tax rate for {place} ({}{})",
        tax_class_key(rate.tax_class.as_deref().unwrap_or_default()),
        priority.unwrap_or_default()
    )
}

fn without_priority(label: &str) -> &str {
    label.trim_end_matches(')').split(", priority ").next().unwrap_or(label)
}

/// Whether a new rate would undo the tax that the merchant gave a zone. One for a reduced class only refines it.
fn overrides(rate: &SetTaxRate, zones: &[Zone]) -> bool {
    let is_standard = tax_class_key(rate.tax_class.as_deref().unwrap_or_default()) == STANDARD_TAX_CLASS;
    let is_local = rate.region_code.is_some() || !rate.postal_codes.is_empty() || !rate.cities.is_empty();
    let covers = |zone: &&Zone| {
        zone.countries.iter().any(|code| rate.country_code.as_ref().is_none_or(|it| *it == code.to_string()))
    };
    zones.iter().filter(covers).any(|Zone { rate: own, .. }| match own.tax_percent {
        Percent::ZERO => own.tax_category == Some(TaxCategory::Exempt) && rate.percent != Percent::ZERO,
        _ if is_local => false,
        percent if is_standard => rate.percent != percent,
        _ => rate.percent == Percent::ZERO && rate.tax_class.as_deref() != Some(ZERO_TAX_CLASS),
    })
}

fn charge(rate: &SetTaxRate) -> Charge {
    (rate.percent, rate.name.clone(), rate.taxes_shipping.unwrap_or(true))
}

fn stored_charge(rate: &TaxRate) -> Charge {
    (rate.percent, rate.name.clone(), rate.taxes_shipping)
}

fn shown((percent, name, taxes_shipping): &Charge) -> String {
    let text = format!(
        "{} {percent} %{}",
        name.as_deref().unwrap_or_default(),
        if *taxes_shipping { "" } else { ", not on shipping" }
    );
    text.trim_start().to_owned()
}

fn file<'a>(rules: impl Iterator<Item = &'a TaxRule>) -> String {
    let mut writer = spreadsheets::CsvWriter::quoting_all();
    writer.texts(HEADINGS).end_row();
    for TaxRule { rate, is_compound } in rules {
        let [country, region, name, class] = [&rate.country_code, &rate.region_code, &rate.name, &rate.tax_class]
            .map(|text| text.clone().unwrap_or_default());
        let [compound, shipping] = [*is_compound, charge(rate).2].map(|flag| u8::from(flag).to_string());
        let (percent, priority) = (rate.percent.to_string(), rate.priority.unwrap_or(1).to_string());
        writer
            .texts([
                country,
                region,
                rate.postal_codes.join(";"),
                rate.cities.join(";"),
                percent,
                name,
                priority,
                compound,
                shipping,
                class,
            ])
            .end_row();
    }
    writer.finish()
}
