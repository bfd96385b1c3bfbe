//! Mutations of price lists.

use std::collections::BTreeSet;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use chrono::Utc;
use gateway_core::errors::{UserError, or_null, settle};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use products_client::ProductsClient;
use products_client::price_lists::{PriceImport, PriceListTerms, PriceListsApi};
use products_client::prices::PricesApi;
use service::{Caller, Error};

use super::inputs::{CreatePriceListInput, UpdatePriceListInput};
use super::queries::PriceList;

/// Input for `deletePriceList`.
#[derive(Debug, InputObject)]
pub struct DeletePriceListInput {
    /// The price list's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `importPrices`.
#[derive(Debug, InputObject)]
pub struct ImportPricesInput {
    /// The price list's id.
    id: ID,
    /// A CSV or xlsx file with the columns SKU and Price, in Base64. An empty price removes the fixed price.
    content_base64: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The result of `createPriceList`.
#[derive(SimpleObject)]
pub struct CreatePriceListPayload {
    /// The new price list; null if there are userErrors.
    price_list: Option<PriceList>,
    /// Things to check, in English.
    warnings: Vec<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// The result of `updatePriceList`.
#[derive(SimpleObject)]
pub struct UpdatePriceListPayload {
    /// The changed price list; null if there are userErrors.
    price_list: Option<PriceList>,
    /// Things to check, in English.
    warnings: Vec<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

payload! {
    /// The result of `deletePriceList`.
    DeletePriceListPayload {
        /// The id of the deleted price list; null if there are userErrors.
        deleted_id: ID
    }
}

payload! {
    /// The result of `importPrices`.
    ImportPricesPayload {
        /// The effect of the import; null if there are userErrors.
        summary: PriceImport
    }
}

/// Mutations of price lists.
#[derive(Default)]
pub struct PriceListMutations;

#[Object]
impl PriceListMutations {
    /// Creates a price list (CATALOGUE_WRITE). A list without dates, customer group, minimum quantity and percentage
    /// sets regular prices. All others apply only where they are lower, and never add up.
    async fn create_price_list(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The new price list.")] input: CreatePriceListInput,
    ) -> Result<CreatePriceListPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_for(ProductsClient::CREATE_PRICE_LIST, input.idempotency_key.as_deref())?;
            scope.clients.products.create_price_list(&caller, input.request()?).await
        };
        let (saved, user_errors) = settle(create.await)?;
        let warnings = warnings(ctx, saved.as_ref().map(|saved| &saved.terms)).await;
        Ok(CreatePriceListPayload { price_list: saved.map(PriceList), warnings, user_errors })
    }

    /// Changes the terms or fixed prices of a price list (CATALOGUE_WRITE).
    async fn update_price_list(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The changes.")] input: UpdatePriceListInput,
    ) -> Result<UpdatePriceListPayload> {
        let scope = Scope::of_mutation(ctx);
        let update = async {
            let caller = scope.caller_for(ProductsClient::UPDATE_PRICE_LIST, input.idempotency_key.as_deref())?;
            scope.clients.products.update_price_list(&caller, id_of(&input.id, "id")?, input.request()?).await
        };
        let (saved, user_errors) = settle(update.await)?;
        let warnings = warnings(ctx, saved.as_ref().map(|saved| &saved.terms)).await;
        Ok(UpdatePriceListPayload { price_list: saved.map(PriceList), warnings, user_errors })
    }

    /// Deletes a price list (CATALOGUE_WRITE). Its prices still count towards `lowestPriorPrice`.
    async fn delete_price_list(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The price list to delete.")] input: DeletePriceListInput,
    ) -> Result<DeletePriceListPayload> {
        let scope = Scope::of_mutation(ctx);
        let delete = async {
            let caller = scope.caller_for(ProductsClient::DELETE_PRICE_LIST, input.idempotency_key.as_deref())?;
            scope.clients.products.delete_price_list(&caller, id_of(&input.id, "id")?).await
        };
        DeletePriceListPayload::new(delete.await.map(|()| input.id))
    }

    /// Imports all fixed prices of a file, or none (CATALOGUE_WRITE). Each invalid line is a userError. Send a file
    /// that exceeds the request limit, 1 MiB by default, in parts.
    async fn import_prices(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The price list and the file.")] input: ImportPricesInput,
    ) -> Result<ImportPricesPayload> {
        let scope = Scope::of_mutation(ctx);
        let import = async {
            let caller = scope.caller_for(ProductsClient::IMPORT_PRICES, input.idempotency_key.as_deref())?;
            let not_base64 = |_| Error::invalid("content_base64", "invalid", "must be valid Base64");
            let file = STANDARD.decode(&input.content_base64).map_err(not_base64)?;
            let imported = scope.clients.products.import_prices(&caller, id_of(&input.id, "id")?, file.into()).await;
            imported.map_err(|mut error| {
                error.fields.iter_mut().for_each(|entry| entry.field = "content_base64".to_owned());
                error
            })
        };
        ImportPricesPayload::new(import.await)
    }
}

/// Names the currencies that a percentage in the shop's currency leaves out, if the mutation selects `warnings`.
async fn warnings(ctx: &Context<'_>, terms: Option<&PriceListTerms>) -> Vec<String> {
    let scope = Scope::of(ctx);
    let Some(own) = or_null(ctx, scope.shop()).map(|shop| shop.currency) else { return Vec::new() };
    let is_limited = terms.is_some_and(|it| it.currency_code == own && it.percent_off.is_some() && !it.all_currencies);
    if !is_limited || !ctx.look_ahead().field("warnings").exists() {
        return Vec::new();
    }
    let markets = async { scope.clients.products.price_markets(&Caller::of_service("gateway", &scope.keys)?).await };
    let markets = or_null(ctx, markets.await).unwrap_or_default();
    let others = markets.open(Utc::now()).filter(|list| list.currency != own).map(|list| list.currency.code());
    let warning = |other| format!("the list does not apply in {other}; set allCurrencies to include it");
    BTreeSet::from_iter(others).into_iter().map(warning).collect()
}
