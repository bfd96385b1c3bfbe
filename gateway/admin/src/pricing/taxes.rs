//! Types, queries and mutations of tax rates.

use std::convert::identity;

use cart_client::taxes::{SetTaxRate, TaxImportOptions, TaxRate, TaxRateFilter, TaxesApi};
use cart_client::{CartClient, Region};
use domain::TaxRateId;
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{UserError, fault};
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use graphql::{Context, Decimal, Object, Result, SimpleObject};
use service::{Caller, Error};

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

/// The result of `setTaxRate`.
#[derive(Default, SimpleObject)]
struct SetTaxRatePayload {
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

/// The result of `importTaxRates`.
#[derive(Default, SimpleObject)]
struct ImportTaxRatesPayload {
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

#[mutations]
impl TaxMutations {
    /// Creates a tax rate, or replaces the one with the same place, class and priority (SETTINGS_WRITE). Error codes:
    /// TOO_MANY_TAX_RATES above 100,000; with an id, TAX_RATE_NOT_FOUND and TAX_RATE_EXISTS. It describes the whole
    /// rate: omitted fields get their defaults.
    #[mutation(CartClient::SET_TAX_RATE)]
    async fn set_tax_rate(scope: &Scope, caller: &Caller, input: SetTaxRate) -> Result<SetTaxRatePayload, Error> {
        let saved = scope.clients.cart.set_tax_rate(caller, input).await?;
        Ok(SetTaxRatePayload {
            tax_rate: Some(saved.tax_rate),
            resulting_percent: saved.resulting_percent.map(|it| Decimal(it.to_string())),
            warnings: saved.warnings,
            user_errors: Vec::new(),
        })
    }

    /// Removes a tax rate (SETTINGS_WRITE). Error code: TAX_RATE_NOT_FOUND.
    #[mutation(CartClient::REMOVE_TAX_RATE)]
    async fn remove_tax_rate(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The rate's id.")] id: TaxRateId,
    ) -> Result<(), Error> {
        scope.clients.cart.remove_tax_rate(caller, id).await.map(drop)
    }

    /// Imports all rates of a CSV file, or none (SETTINGS_WRITE). Send a file that exceeds the request limit, 1 MiB by
    /// default, as the body of `POST /tax-rate-imports`.
    #[mutation(CartClient::IMPORT_TAX_RATES)]
    async fn import_tax_rates(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The text of a tax rate CSV file in WooCommerce's format.")] file: String,
        input: TaxImportOptions,
    ) -> Result<ImportTaxRatesPayload, Error> {
        let result = scope.clients.cart.import_tax_rates(caller, file.into(), input).await?;
        Ok(ImportTaxRatesPayload {
            imported: Some(result.imported),
            warnings: result.warnings,
            user_errors: Vec::new(),
        })
    }
}
