//! Types, queries and mutations of tax rates.

use std::convert::identity;

use cart_client::taxes::{SetTaxRate, TaxImportOptions, TaxRate, TaxRateFilter, TaxesApi};
use cart_client::{CartClient, Region};
use domain::TaxCategory;
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{UserError, fault, settle};
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, Decimal, ID, InputObject, Object, Result, SimpleObject};
use service::Error;

/// Tax rate queries.
#[derive(Default)]
pub struct TaxQueries;

#[Object]
impl TaxQueries {
    /// The tax rates, sorted by country, then region, then age (SETTINGS_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn tax_rates(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "Page size, 0 to 100; 20 by default.")] first: Option<i32>,
        #[graphql(desc = "The `endCursor` of the previous page.")] after: Option<String>,
        #[graphql(desc = "Only the rates of this country; * for those that name none.")] country_code: Option<String>,
    ) -> Result<Connection<TaxRate>> {
        let scope = Scope::of(ctx);
        CartClient::TAX_RATES.authorise(&scope.caller).map_err(fault)?;
        let arguments = PageArguments::new(ctx, first, after).map_err(fault)?;
        let country_code = country_code.map(|code| code.parse::<Region>()).transpose();
        let country_code = country_code.map_err(|error| fault(Error::invalid("country_code", "invalid", error)))?;
        let (filter, query) = (TaxRateFilter { country_code }, arguments.query());
        let page = scope.clients.cart.tax_rates(&scope.caller, &filter, &query).await;
        Ok(arguments.connection(page.map_err(fault)?, identity))
    }

    /// The tax classes: standard, zero-rate, and then the others that have a rate (SETTINGS_READ, CATALOGUE_READ or
    /// ORDERS_WRITE).
    #[graphql(complexity = 100)]
    async fn tax_classes(&self, ctx: &Context<'_>) -> Result<Vec<String>> {
        let scope = Scope::of(ctx);
        Ok(scope.clients.cart.tax_classes(&scope.caller).await.map_err(fault)?.items)
    }
}

/// Input for `setTaxRate`. It describes the whole rate: omitted fields get their defaults.
#[derive(Debug, InputObject)]
pub struct SetTaxRateInput {
    /// The rate to replace. Needed only to change a rate's place, class or priority.
    id: Option<ID>,
    /// ISO 3166-1 alpha-2 code; null for every country.
    country_code: Option<String>,
    /// State or province: its code, e.g. CA or US-CA, or its name. Null for every region.
    region_code: Option<String>,
    /// The tax class, up to 100 characters; standard by default.
    tax_class: Option<String>,
    /// The rate in percent, 0 to 100, with up to four decimal places.
    percent: Decimal,
    /// The name shown to shoppers, e.g. VAT; up to 200 characters.
    name: Option<String>,
    /// Up to 5,000 postal codes, prefixes (902*) and ranges (90210...90215); all by default.
    postal_codes: Option<Vec<String>>,
    /// Up to 5,000 cities; all by default.
    cities: Option<Vec<String>>,
    /// 0 to 10,000; 1 by default. Rates of different priority add up.
    priority: Option<i32>,
    /// Whether the rate also applies to shipping; true by default.
    taxes_shipping: Option<bool>,
    /// The VAT category; by default STANDARD, or ZERO at 0 %.
    category: Option<TaxCategory>,
    /// The legal reason why no tax is charged, up to 200 characters. Required for EXEMPT, and optional for EXPORT.
    exemption_reason: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `removeTaxRate`.
#[derive(Debug, InputObject)]
pub struct RemoveTaxRateInput {
    /// The rate's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `importTaxRates`.
#[derive(Debug, InputObject)]
pub struct ImportTaxRatesInput {
    /// The text of a tax rate CSV file in WooCommerce's format.
    file: String,
    /// Whether to delete all existing rates first; false by default.
    replace: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The result of `setTaxRate`.
#[derive(Debug, SimpleObject)]
pub struct SetTaxRatePayload {
    /// The saved rate; null if there are userErrors.
    tax_rate: Option<TaxRate>,
    /// The sum of all rates that apply in the rate's place, or in the first of its places, e.g. "12"; null if there
    /// are userErrors.
    resulting_percent: Option<Decimal>,
    /// Reasons why the rate may not apply as intended, in English.
    warnings: Vec<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// The result of `removeTaxRate`.
#[derive(Debug, SimpleObject)]
pub struct RemoveTaxRatePayload {
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// The result of `importTaxRates`.
#[derive(Debug, SimpleObject)]
pub struct ImportTaxRatesPayload {
    /// The number of rates that were created or overwritten; null if there are userErrors.
    imported: Option<u32>,
    /// Things to check, in English.
    warnings: Vec<String>,
    /// Why nothing was imported, with one entry for each of the first 100 invalid lines; empty on success.
    user_errors: Vec<UserError>,
}

/// Tax rate mutations.
#[derive(Default)]
pub struct TaxMutations;

#[Object]
impl TaxMutations {
    /// Creates a tax rate, or replaces the one with the same place, class and priority (SETTINGS_WRITE). Error codes:
    /// TOO_MANY_TAX_RATES above 100,000; with an id, TAX_RATE_NOT_FOUND and TAX_RATE_EXISTS.
    async fn set_tax_rate(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The whole rate.")] input: SetTaxRateInput,
    ) -> Result<SetTaxRatePayload> {
        let scope = Scope::of_mutation(ctx);
        let set = async {
            let caller = scope.caller_for(CartClient::SET_TAX_RATE, input.idempotency_key.as_deref())?;
            let rate = SetTaxRate {
                id: input.id.map(|id| id_of(&id, "id")).transpose()?,
                country_code: input.country_code,
                region_code: input.region_code,
                postal_codes: input.postal_codes.unwrap_or_default(),
                cities: input.cities.unwrap_or_default(),
                tax_class: input.tax_class,
                priority: input.priority,
                percent: input
                    .percent
                    .0
                    .parse()
                    .map_err(|error: String| Error::invalid("percent", "invalid", error))?,
                name: input.name,
                category: input.category,
                exemption_reason: input.exemption_reason,
                taxes_shipping: input.taxes_shipping,
            };
            scope.clients.cart.set_tax_rate(&caller, rate).await
        };
        let (saved, user_errors) = settle(set.await)?;
        let resulting_percent = saved.as_ref().and_then(|it| it.resulting_percent).map(|it| Decimal(it.to_string()));
        let (tax_rate, warnings) = saved.map(|saved| (saved.tax_rate, saved.warnings)).unzip();
        Ok(SetTaxRatePayload { tax_rate, resulting_percent, warnings: warnings.unwrap_or_default(), user_errors })
    }

    /// Removes a tax rate (SETTINGS_WRITE). Error code: TAX_RATE_NOT_FOUND.
    async fn remove_tax_rate(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The rate to remove.")] input: RemoveTaxRateInput,
    ) -> Result<RemoveTaxRatePayload> {
        let scope = Scope::of_mutation(ctx);
        let remove = async {
            let caller = scope.caller_for(CartClient::REMOVE_TAX_RATE, input.idempotency_key.as_deref())?;
            scope.clients.cart.remove_tax_rate(&caller, id_of(&input.id, "id")?).await
        };
        let (_, user_errors) = settle(remove.await)?;
        Ok(RemoveTaxRatePayload { user_errors })
    }

    /// Imports all rates of a CSV file, or none (SETTINGS_WRITE). Send a file that exceeds the request limit, 1 MiB by
    /// default, as the body of `POST /tax-rate-imports`.
    async fn import_tax_rates(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The file and the options.")] input: ImportTaxRatesInput,
    ) -> Result<ImportTaxRatesPayload> {
        let scope = Scope::of_mutation(ctx);
        let import = async {
            let caller = scope.caller_for(CartClient::IMPORT_TAX_RATES, input.idempotency_key.as_deref())?;
            let options = TaxImportOptions { replace: input.replace.unwrap_or(false) };
            scope.clients.cart.import_tax_rates(&caller, input.file.into(), options).await
        };
        let (result, user_errors) = settle(import.await)?;
        let (imported, warnings) = result.map(|result| (result.imported, result.warnings)).unzip();
        Ok(ImportTaxRatesPayload { imported, warnings: warnings.unwrap_or_default(), user_errors })
    }
}
