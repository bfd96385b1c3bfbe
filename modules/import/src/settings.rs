//! One pass over another shop's settings. They are saved through their owners' ordinary operations, and
//! [`remembered`] keeps the merchant's own. A pass that is interrupted starts again.

pub mod model;
pub mod proposal;
mod tax_rates;
mod zones;

use std::collections::{BTreeMap, HashMap};

use cart_client::CartClient;
use catalogue_files::{ErrorCode, ReadError};
use products_client::imports::{FieldChange, ImportSummary, RecordKind};
use serde_json::Value;
use service::imports::{Effect, Outcome};
use service::{Caller, Error};
use shop_settings::{SettingsApi, Shop};

use self::model::{Settings, Tariff};
use crate::batch::{Context, Stop};
use crate::model::failure;
use crate::model::report::Report;
use crate::owners::{Owners, stop};
use crate::remembered::{self, Fingerprint, Last, decide};
use crate::repository::files;
use crate::repository::leases::Job;
use crate::repository::snapshot::Pass;
use crate::{Imports, woocommerce};

struct Run<'a> {
    imports: &'a Imports,
    owners: &'a Owners,
    caller: Caller,
    pass: Pass,
    /// The start of this source's keys in `last`.
    prefix: String,
    /// A proposal is saved whole or not at all, and leaves the places that it does not name as they are.
    is_proposal: bool,
    evidence: BTreeMap<String, String>,
    last: HashMap<String, Last>,
    report: Report,
}

/// Previews or imports the settings.
pub async fn run(imports: &Imports, job: &Job) -> Result<(), Stop> {
    let bytes = files::read(&imports.database.read().await?, job.import.id, job.import.size_bytes).await?;
    let read = |bytes: Vec<u8>| match woocommerce::is_fetched(&bytes) {
        true => woocommerce::read_settings(bytes),
        false => json::from_slice::<Settings>(&bytes).ok(),
    };
    let bytes = bytes.ok_or(Stop::LeaseLost)?;
    let wanted = tokio::task::spawn_blocking(move || read(bytes)).await.map_err(Error::internal)?.ok_or_else(|| {
        let message = "The fetch was not complete. Fetch the settings again.";
        Stop::Rejected(failure::unreadable(ReadError::new(ErrorCode::UnsupportedFile, message)))
    })?;
    let (context, (kind, record_kind)) = (Context::new(imports, job), RecordKind::Settings.fields());
    let (format, encoding) = (wanted.format.clone(), "UTF-8".to_owned());
    let summary = ImportSummary { kind, record_kind, format, encoding, ..ImportSummary::default() };
    let report = Report::after(context.begin(job, Report::after(summary), Vec::new()).await?.summary);
    let (owners, caller) = imports.call(CartClient::SERVICE)?;
    let prefix = format!("settings {} ", wanted.site.as_deref().unwrap_or("proposed"));
    let last = remembered::load(&imports.database.read().await?, &prefix).await?;
    let mut run = Run {
        imports,
        owners,
        caller,
        pass: context.pass,
        prefix,
        is_proposal: wanted.site.is_none(),
        evidence: wanted.evidence,
        last,
        report,
    };
    for (label, value) in &wanted.values {
        Box::pin(run.value(label, value)).await?;
    }
    if let Some(tariff) = wanted.tariff {
        Box::pin(run.tariff(tariff, &wanted.unreadable_zones)).await?;
    }
    for (label, reason) in wanted.left_out {
        run.report.setting(&label, Outcome::skipped(reason), None);
    }
    wanted.notices.into_iter().for_each(|notice| run.report.general_notice(notice));
    context.store(0, run.report).await.map(drop)
}

impl Run<'_> {
    /// Saves a part of the shop's settings. One that still has its default counts as not set.
    async fn value(&mut self, label: &str, wanted: &Value) -> Result<(), Stop> {
        let shop = self.owners.settings.shop(&self.caller).await.map_err(stop(CartClient::SERVICE))?;
        let (key, current) = (format!("{}{label}", self.prefix), part(&shop, wanted)?);
        let (last, in_source) = (self.last.get(&key), Fingerprint::of(wanted)?);
        let is_set = last.is_some() || current == *wanted || current != part(&Shop::default(), wanted)? || shop.live;
        let decision = decide(in_source, last, is_set.then_some(Fingerprint::of(&current)?));
        let (mut outcome, mut saved) = (decision.outcome(), Some(current.clone()));
        if decision.saves() {
            outcome.effect = Effect::Changed;
            let changes =
                json::from_value(wanted.clone()).map_err(|error| Error::invalid(label, "invalid", error.to_string()));
            let result = match changes.and_then(|changes| service::validate(&changes).map(|()| changes)) {
                Ok(changes) if self.pass == Pass::Import => {
                    self.owners.settings.update_shop(&self.caller, changes).await.map(Some)
                }
                checked => checked.map(|_| None),
            };
            saved = refusing(result, &mut outcome)?
                .flatten()
                .map(|shop| {
                    self.imports.shop.set(shop.clone());
                    part(&shop, wanted)
                })
                .transpose()?;
        }
        if let Some(saved) = saved.filter(|_| decision.is_remembered()) {
            self.remember(vec![(key, Last { in_source, in_shop: Fingerprint::of(&saved)? })]).await?;
        }
        self.report.setting(label, outcome, change(shown(&current), shown(wanted)));
        Ok(())
    }

    /// Zones take many requests, so all of them are checked before anything is saved. Rates take one, which only cart
    /// can check, so they go first. After an outage, the next pass completes the rest.
    async fn tariff(&mut self, tariff: Tariff, unreadable_zones: &[String]) -> Result<(), Stop> {
        let Tariff { currency, mut zones, rates } = tariff;
        zones::give_names(&mut zones);
        for zone in &zones {
            let mut outcome = Outcome::new(Effect::Unchanged);
            if refusing(zone.check(), &mut outcome)?.is_none() {
                return Err(refused(&zone.label(), &outcome));
            }
        }
        let stored = self.stored_zones(currency).await.map_err(stop(CartClient::SERVICE))?;
        let (own_zones, start) = (self.own_zones(&stored)?, self.report.lines.len());
        Box::pin(self.tax_rates(rates, &own_zones)).await?;
        let rate_lines = self.report.lines.split_off(start);
        Box::pin(self.zones(currency, &stored, &own_zones, zones, unreadable_zones)).await?;
        self.report.lines.extend(rate_lines);
        Ok(())
    }

    /// Reports a zone or rate with its evidence.
    fn report_with_evidence(&mut self, label: &str, mut outcome: Outcome, from: String, to: String) {
        outcome.messages.extend(self.evidence.remove(label));
        self.report.setting(label, outcome, change(from, to));
    }

    async fn remember(&self, values: Vec<(String, Last)>) -> Result<(), Error> {
        if self.pass == Pass::Import { remembered::store(&self.imports.database, values).await } else { Ok(()) }
    }
}

/// Stops before any zone or rate is saved.
fn refused(label: &str, outcome: &Outcome) -> Stop {
    Stop::Rejected(failure::refused_tariff(label, &outcome.messages.join(" ")))
}

/// Turns an error that a setting causes into its outcome.
fn refusing<T>(result: Result<T, Error>, outcome: &mut Outcome) -> Result<Option<T>, Stop> {
    match result.map_err(stop(CartClient::SERVICE)) {
        Err(Stop::Failed(error)) if error.status.is_client_error() => {
            let causes = Vec::from_iter(error.fields.iter().map(|field| match field.message.split_once(": ") {
                // The merchant never sees the file in which rates are sent.
                Some((_, cause)) if field.field == "file" => cause.to_owned(),
                _ => format!("{} {}", field.field, field.message),
            }));
            let cause = if causes.is_empty() { error.message.to_string() } else { causes.join("; ") };
            *outcome = Outcome::refused(format!("It cannot be saved: {cause}."));
            Ok(None)
        }
        result => result.map(Some),
    }
}

fn change(from: String, to: String) -> Option<FieldChange> {
    Some(FieldChange { field: "setting".to_owned(), from, to, location_name: None })
}

/// The shop's values for the keys that `shape` has.
fn part(shop: &Shop, shape: &Value) -> Result<Value, Error> {
    fn project(value: &Value, shape: &Value) -> Value {
        match shape {
            Value::Object(keys) => keys.iter().map(|(key, shape)| (key.clone(), project(&value[key], shape))).collect(),
            Value::Bool(_) if value.is_null() => false.into(),
            _ if value.is_null() => "".into(),
            _ => value.clone(),
        }
    }
    Ok(project(&serde_json::to_value(shop).map_err(Error::internal)?, shape))
}

/// A part of the settings as the preview shows it.
fn shown(value: &Value) -> String {
    match value {
        Value::Object(keys) => {
            let order = ["enabled", "line1", "line2", "postal_code", "city", "region_code", "country_code"];
            let mut parts = Vec::from_iter(
                keys.iter()
                    .map(|(key, value)| (order.iter().position(|it| it == key).unwrap_or(order.len()), shown(value))),
            );
            parts.sort();
            Vec::from_iter(parts.into_iter().map(|(_, text)| text).filter(|text| !text.is_empty())).join(", ")
        }
        Value::Bool(is_on) => if *is_on { "on" } else { "off" }.to_owned(),
        _ => value.as_str().unwrap_or_default().to_owned(),
    }
}
