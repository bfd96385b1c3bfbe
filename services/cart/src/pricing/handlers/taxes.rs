//! The implementation of [`TaxesApi`].

use std::slice;

use axum::body::Bytes;
use cart_client::taxes::{
    CompareTaxes, MAX_TAX_RATES, Place, SavedTaxRate, SetTaxRate, TaxClassList, TaxComparison, TaxImport,
    TaxImportOptions, TaxRate, TaxRateFilter, TaxesApi,
};
use cart_client::{CartClient, Region};
use database::Transaction;
use database::audit::{Action, Operator, Subject};
use domain::{AppliedRate, STANDARD_TAX_CLASS, TaxRateId, TaxRegion, ZERO_TAX_CLASS};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Page, PageQuery, async_methods, validate};
use uuid::Uuid;

use crate::pricing::Pricing;
use crate::pricing::repository::revision;
use crate::pricing::shipping::tariff::Tariff;
use crate::pricing::shipping::zones::{repository as destinations, tax_warnings};
use crate::pricing::taxation::Taxation;
use crate::pricing::taxes::file::{self, RateFile};
use crate::pricing::taxes::repository::{self, ListKey};
use crate::pricing::taxes::{self, TaxTable, model, review};

const SET: Action = Action::named("tax_rate.set");
const REMOVE: Action = Action::named("tax_rate.remove");
const IMPORT: Action = Action::named("tax_rate.import");

#[async_methods]
impl TaxesApi for Pricing {
    async fn tax_rates(
        &self,
        _caller: &Caller,
        filter: &TaxRateFilter,
        page: &PageQuery,
    ) -> Result<Page<TaxRate>, Error> {
        let country = filter.country_code.map(Region::checked).transpose()?.map(String::from);
        let (after, rows) = (page.after::<ListKey>()?.unwrap_or_default(), page.rows()?);
        if after.0.contains('\0') || after.1.contains('\0') {
            return Err(Error::bad_request(
                "invalid_cursor",
                "the cursor is invalid; use a cursor returned by this list",
            ));
        }
        let db = self.database.read().await?;
        Page::new(page, repository::list(&db, country.as_deref(), &after, rows).await?, repository::list_key)
    }

    async fn tax_classes(&self, _caller: &Caller) -> Result<TaxClassList, Error> {
        let db = self.database.read().await?;
        let built_in = [STANDARD_TAX_CLASS, ZERO_TAX_CLASS];
        let others = repository::classes(&db).await?.into_iter().filter(|class| !built_in.contains(&class.as_str()));
        Ok(TaxClassList { items: built_in.into_iter().map(str::to_owned).chain(others).collect() })
    }

    async fn set_tax_rate(&self, caller: &Caller, input: SetTaxRate) -> Result<SavedTaxRate, Error> {
        let mut warnings = Vec::new();
        let rate = model::checked(&input, &mut warnings).map_err(|error| Error::validation(vec![error]))?;
        let operation = Operation::new(CartClient::SET_TAX_RATE, caller, None, &input)?;
        let reason = format!("{} {}: {} %", rate.country_code.as_deref().unwrap_or("*"), rate.tax_class, rate.percent);
        let (operator, replaced) = (caller.operator()?.because(reason), input.id);
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let tax_rate = save(tx, rate, replaced).await?;
                let table = taxes::load(tx).await?;
                warnings.extend(tax_warnings(&table, slice::from_ref(&tax_rate), &destinations::read(tx).await?));
                publish(tx, &operator, SET, tax_rate.id.uuid()).await?;
                Ok(SavedTaxRate { resulting_percent: review::resulting_percent(&table, &tax_rate), tax_rate, warnings })
            })
        })
        .await
    }

    async fn remove_tax_rate(&self, caller: &Caller, id: TaxRateId) -> Result<(), Error> {
        let operation = Operation::new(CartClient::REMOVE_TAX_RATE, caller, None, &id)?;
        let operator = caller.operator()?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                repository::lock(tx).await?;
                delete(tx, id).await?;
                publish(tx, &operator, REMOVE, id.uuid()).await
            })
        })
        .await
    }

    async fn import_tax_rates(
        &self,
        caller: &Caller,
        file: Bytes,
        options: TaxImportOptions,
    ) -> Result<TaxImport, Error> {
        let operation = Operation::new(CartClient::IMPORT_TAX_RATES, caller, None, &(options, &file[..]))?;
        let file = tokio::task::spawn_blocking(move || file::read(&file)).await.map_err(Error::internal)??;
        let reason = format!("{} rates{}", file.rates.len(), if options.replace { ", replacing all" } else { "" });
        let operator = caller.operator()?.because(reason);
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let imported = import(tx, file, options).await?;
                publish(tx, &operator, IMPORT, Uuid::now_v7()).await?;
                Ok(imported)
            })
        })
        .await
    }

    async fn compare_taxes(&self, _caller: &Caller, input: CompareTaxes) -> Result<TaxComparison, Error> {
        validate(&input)?;
        let rules = self.current_rules().await?;
        let mut classes: Vec<Option<&str>> = input.tax_classes.iter().map(|class| Some(class.as_str())).collect();
        if classes.is_empty() {
            classes.push(None);
        }
        let country = input.to.country_code.to_string();
        let (shop, rates) = (self.shop.get(), self.price_lists.rates(Some(&country)).await);
        let mut tariff = rules.tariff(&shop, &rates, input.currency);
        if rules.has_app(apps::Capability::Tax) {
            // An order check compares the app's rates, which leaves only the EU's rules here.
            tariff.taxes = &rules.no_taxes;
        }
        let taxes = |place: &Place, class: Option<&str>| taxes_at(tariff, place, class);
        Ok(TaxComparison {
            same: classes.into_iter().all(|class| taxes(&input.from, class) == taxes(&input.to, class)),
        })
    }
}

/// Returns the rates of goods and shipping without their names, whether prices include them, and where they are owed.
/// `None` without a zone.
fn taxes_at(
    tariff: Tariff<'_>,
    place: &Place,
    class: Option<&str>,
) -> Option<([AppliedRate; 2], bool, Option<TaxRegion>)> {
    // An order's currency may have lost its exchange rate since.
    let zone = tariff
        .zone(place.country_code)
        .or_else(|| Tariff { currency: tariff.shop.currency, ..tariff }.zone(place.country_code))?;
    let taxation = Taxation::shipped(tariff, zone, place, None);
    let (goods, shipping) = taxation.rates(class);
    let shipping = taxation.fixed_shipping_rate(zone).or(shipping).unwrap_or_else(|| goods.clone());
    Some((
        [goods, shipping].map(|rate| AppliedRate { name: None, components: Vec::new(), ..rate }),
        zone.destination.rate.tax_included,
        taxation.owed_to,
    ))
}

async fn save(tx: &Transaction, mut rate: TaxRate, replaced: Option<TaxRateId>) -> Result<TaxRate, Error> {
    repository::lock(tx).await?;
    if let Some(id) = replaced {
        delete(tx, id).await?;
    }
    if let Some(existing) = repository::with_same_scope(tx, &rate).await? {
        if replaced.is_some() {
            return Err(Error::conflict("tax_rate_exists", "another tax rate has this place, class and priority"));
        }
        rate.id = existing;
    }
    repository::put(tx, slice::from_ref(&rate)).await?;
    count_within_limit(tx).await?;
    if let Some(area) = model::excessive_area(&repository::peaks(tx).await?) {
        return Err(Error::invalid("percent", "out_of_range", area.excess()));
    }
    Ok(rate)
}

async fn import(tx: &Transaction, file: RateFile, options: TaxImportOptions) -> Result<TaxImport, Error> {
    let RateFile { rates, lines, compound, warnings: line_warnings } = file;
    repository::lock(tx).await?;
    if options.replace {
        repository::delete_all(tx).await?;
    }
    let before = repository::count(tx).await?;
    repository::put(tx, &rates).await?;
    let overwritten = (before + rates.len()).saturating_sub(count_within_limit(tx).await?);
    if let Some(area) = model::excessive_area(&repository::peaks(tx).await?) {
        let highest = rates.iter().zip(lines).filter(|(rate, _)| area.has(rate)).max_by_key(|(rate, _)| rate.percent);
        let line = highest.map(|(_, line)| format!("line {line}: ")).unwrap_or_default();
        return Err(file::invalid_file(format!("{line}{}", area.excess())));
    }
    let imported = u32::try_from(rates.len()).map_err(Error::internal)?;
    let (all, zones) = (repository::all(tx).await?, destinations::read(tx).await?);
    let checks = tokio::task::spawn_blocking(move || {
        let table = TaxTable::new(all);
        (review::compounded_line(&table, &compound), tax_warnings(&table, &rates, &zones))
    });
    let (compounded, mut warnings) = checks.await.map_err(Error::internal)?;
    if let Some(line) = compounded {
        return Err(file::invalid_file(format!(
            "line {line}: the rate is compound and applies together with another, but taxes are not charged on taxes; \
             set Compound to 0, and if need be enter the effective rate"
        )));
    }
    if overwritten > 0 {
        warnings
            .push(format!("existing rates with the same place, class and priority were overwritten: {overwritten}"));
    }
    warnings.extend(line_warnings);
    Ok(TaxImport { imported, warnings })
}

async fn delete(tx: &Transaction, id: TaxRateId) -> Result<(), Error> {
    let existed = repository::delete(tx, id).await?;
    if existed { Ok(()) } else { Err(Error::not_found("tax_rate_not_found", "tax rate not found")) }
}

async fn count_within_limit(tx: &Transaction) -> Result<usize, Error> {
    let count = repository::count(tx).await?;
    if count > MAX_TAX_RATES {
        return Err(Error::conflict("too_many_tax_rates", "a shop can have at most 100,000 tax rates"));
    }
    Ok(count)
}

/// Records a change in the audit log, and makes all processes reload their tax table.
async fn publish(tx: &Transaction, operator: &Operator, action: Action, subject: Uuid) -> Result<(), Error> {
    operator.record(tx, action, Subject::new(subject)).await?;
    revision::revise_taxes(tx).await
}
