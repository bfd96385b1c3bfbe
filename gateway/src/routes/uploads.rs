//! Uploads of import files and tax rates.

use std::sync::Arc;

use axum::extract::State;
use axum::http::StatusCode;
use cart_client::taxes::{TaxImport, TaxImportOptions, TaxesApi};
use products_client::imports::{ImportId, ImportsApi};
use service::{Binary, Error, Json, Path, Query};

use crate::Gateway;
use crate::routes::callers::{CatalogueWriter, SettingsWriter};

/// `PUT /imports/{id}/chunks/{number}`. The role is checked before the body is read.
pub async fn upload_chunk(
    State(gateway): State<Arc<Gateway>>,
    CatalogueWriter(caller): CatalogueWriter,
    Path((id, number)): Path<(ImportId, u32)>,
    Binary(bytes): Binary,
) -> Result<StatusCode, Error> {
    gateway.clients.products.upload_chunk(&caller, id, number, bytes).await.map(|()| StatusCode::NO_CONTENT)
}

/// `POST /tax-rate-imports`. The role is checked before the body is read.
pub async fn import_file(
    State(gateway): State<Arc<Gateway>>,
    SettingsWriter(caller): SettingsWriter,
    Query(options): Query<TaxImportOptions>,
    Binary(file): Binary,
) -> Result<Json<TaxImport>, Error> {
    gateway.clients.cart.import_tax_rates(&caller, file, options).await.map(Json)
}
