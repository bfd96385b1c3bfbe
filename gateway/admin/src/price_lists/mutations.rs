//! Mutations of price lists.

use std::collections::BTreeSet;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use chrono::Utc;
use domain::{Currency, PriceListId};
use gateway_core::errors::{UserError, or_null};
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use graphql::{Context, SimpleObject};
use products_client::ProductsClient;
use products_client::price_lists::{PriceImport, PriceListFields, PriceListTerms, PriceListsApi};
use products_client::prices::PricesApi;
use service::{Caller, Error};

use super::queries::PriceList;

/// The result of `createPriceList`.
#[derive(Default, SimpleObject)]
struct CreatePriceListPayload {
    /// The new price list; null if there are userErrors.
    price_list: Option<PriceList>,
    /// Things to check, in English.
    warnings: Vec<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// The result of `updatePriceList`.
#[derive(Default, SimpleObject)]
struct UpdatePriceListPayload {
    /// The changed price list; null if there are userErrors.
    price_list: Option<PriceList>,
    /// Things to check, in English.
    warnings: Vec<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Mutations of price lists.
#[derive(Default)]
pub struct PriceListMutations;

#[mutations]
impl PriceListMutations {
    /// Creates a price list (CATALOGUE_WRITE). A list without dates, customer group, minimum quantity and percentage
    /// sets regular prices. All others apply only where they are lower, and never add up.
    #[mutation(ProductsClient::CREATE_PRICE_LIST)]
    async fn create_price_list(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The name, for staff, of up to 100 characters.")] name: String,
        #[graphql(desc = "The currency of the prices, such as CHF. The list applies to shoppers who pay in it.")]
        currency_code: Currency,
        input: PriceListFields,
    ) -> Result<CreatePriceListPayload, Error> {
        let fields = PriceListFields { name: Some(name), currency_code: Some(currency_code), ..input };
        let saved = scope.clients.products.create_price_list(caller, fields).await?;
        let warnings = warnings(ctx, &saved.terms).await;
        Ok(CreatePriceListPayload { price_list: Some(PriceList(saved)), warnings, user_errors: Vec::new() })
    }

    /// Changes the terms or fixed prices of a price list (CATALOGUE_WRITE). An absent field keeps its value, and null
    /// clears an optional one.
    #[mutation(ProductsClient::UPDATE_PRICE_LIST)]
    async fn update_price_list(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The price list's id.")] id: PriceListId,
        #[graphql(desc = "The name, for staff, of up to 100 characters.")] name: Option<String>,
        input: PriceListFields,
    ) -> Result<UpdatePriceListPayload, Error> {
        let saved = scope.clients.products.update_price_list(caller, id, PriceListFields { name, ..input }).await?;
        let warnings = warnings(ctx, &saved.terms).await;
        Ok(UpdatePriceListPayload { price_list: Some(PriceList(saved)), warnings, user_errors: Vec::new() })
    }

    /// Deletes a price list (CATALOGUE_WRITE). Its prices still count towards `lowestPriorPrice`.
    #[mutation(ProductsClient::DELETE_PRICE_LIST, returns(deleted_id = "The id of the deleted price list"))]
    async fn delete_price_list(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The price list's id.")] id: PriceListId,
    ) -> Result<PriceListId, Error> {
        scope.clients.products.delete_price_list(caller, id).await.map(|()| id)
    }

    /// Imports all fixed prices of a file, or none (CATALOGUE_WRITE). Each invalid line is a userError. Send a file
    /// that exceeds the request limit, 1 MiB by default, in parts.
    #[mutation(ProductsClient::IMPORT_PRICES, returns(summary = "The effect of the import"))]
    async fn import_prices(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The price list's id.")] id: PriceListId,
        #[graphql(desc = "A CSV or xlsx file with the columns SKU and Price, in Base64. An empty price removes \
                             the fixed price.")]
        content_base64: String,
    ) -> Result<PriceImport, Error> {
        let not_base64 = |_| Error::invalid("content_base64", "invalid", "must be valid Base64");
        let file = STANDARD.decode(content_base64).map_err(not_base64)?;
        scope.clients.products.import_prices(caller, id, file.into()).await.map_err(|mut error| {
            error.fields.iter_mut().for_each(|entry| entry.field = "content_base64".to_owned());
            error
        })
    }
}

/// Names the currencies that a percentage in the shop's currency leaves out, if the mutation selects `warnings`.
async fn warnings(ctx: &Context<'_>, terms: &PriceListTerms) -> Vec<String> {
    let scope = Scope::of(ctx);
    let Some(own) = or_null(ctx, scope.shop()).map(|shop| shop.currency) else { return Vec::new() };
    let is_limited = terms.currency_code == own && terms.percent_off.is_some() && !terms.all_currencies;
    if !is_limited || !ctx.look_ahead().field("warnings").exists() {
        return Vec::new();
    }
    let markets = async { scope.clients.products.price_markets(&Caller::of_service("gateway", &scope.keys)?).await };
    let markets = or_null(ctx, markets.await).unwrap_or_default();
    let others = markets.open(Utc::now()).filter(|list| list.currency != own).map(|list| list.currency.code());
    let warning = |other| format!("the list does not apply in {other}; set allCurrencies to include it");
    BTreeSet::from_iter(others).into_iter().map(warning).collect()
}
