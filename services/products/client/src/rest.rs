//! The hand-written sides of the operations that use headers or files: ETags, preconditions and images.

use std::hash::{DefaultHasher, Hash, Hasher};

use axum::extract::FromRequest;
use axum::http::StatusCode;
use axum::http::header::{
    CACHE_CONTROL, CONTENT_SECURITY_POLICY, CONTENT_TYPE, ETAG, HeaderMap, HeaderName, IF_MATCH, IF_NONE_MATCH,
    LOCATION,
};
use axum::response::{IntoResponse, Response};
use serde::Serialize;
use serde::de::DeserializeOwned;
use service::api::Incoming;
use service::client::Request;
use service::{Caller, Error, Json};

use crate::{
    NewPicture, Picture, PictureFile, PictureQuery, Precondition, Product, ProductsApi, StockAdjustment, StockEntry,
    UpdateProduct, UploadedPicture,
};

/// The `Prefer` request header of RFC 7240.
const PREFER: HeaderName = HeaderName::from_static("prefer");
/// `Prefer` value that makes a DELETE return the deleted resource.
const REPRESENTATION: &str = "return=representation";

pub async fn create_product(api: &dyn ProductsApi, caller: Caller, request: Incoming) -> Result<Response, Error> {
    let product = api.create_product(&caller, request.json().await?).await?;
    let headers = [(LOCATION, format!("/products/{}", product.id)), (ETAG, product.etag())];
    Ok((StatusCode::CREATED, headers, Json(product)).into_response())
}

pub async fn product(api: &dyn ProductsApi, caller: Caller, mut request: Incoming) -> Result<Response, Error> {
    let product = api.product(&caller, request.path().await?).await?;
    let mut etag = product.etag();
    // Price lists and translations change the response without changing the product's version.
    if product.base.is_some() || !product.price_tiers.is_empty() || caller.language.is_some() {
        let mut digest = DefaultHasher::new();
        serde_json::to_vec(&product).map_err(Error::internal)?.hash(&mut digest);
        etag.insert_str(etag.len() - 1, &format!("+{:x}", digest.finish()));
    }
    if is_known(request.headers(), &etag) {
        return Ok((StatusCode::NOT_MODIFIED, [(ETAG, etag)]).into_response());
    }
    Ok(([(ETAG, etag)], Json(product)).into_response())
}

pub async fn update_product(api: &dyn ProductsApi, caller: Caller, mut request: Incoming) -> Result<Response, Error> {
    let (id, seen) = (request.path().await?, if_match(request.headers()));
    let change = request.json().await?;
    let seen = seen?.ok_or_else(|| {
        let message = "the If-Match header is required; send the product's ETag";
        Error::new(StatusCode::PRECONDITION_REQUIRED, "precondition_required", message)
    })?;
    let product = api.update_product(&caller, id, seen, change).await?;
    Ok(([(ETAG, product.etag())], Json(product)).into_response())
}

pub async fn delete_product(api: &dyn ProductsApi, caller: Caller, mut request: Incoming) -> Result<Response, Error> {
    let id = request.path().await?;
    let seen = if_match(request.headers())?.unwrap_or(Precondition::Exists);
    let product = api.delete_product_if(&caller, id, seen).await?;
    Ok(deleted(product, request.headers()))
}

pub async fn adjust_stock(api: &dyn ProductsApi, caller: Caller, mut request: Incoming) -> Result<Response, Error> {
    let (id, seen) = (request.path().await?, if_match(request.headers()));
    let adjustment = request.json().await?;
    let entry = api.adjust_stock_if(&caller, id, seen?.unwrap_or(Precondition::Exists), adjustment).await?;
    Ok(Json(entry).into_response())
}

pub async fn create_category(api: &dyn ProductsApi, caller: Caller, request: Incoming) -> Result<Response, Error> {
    let category = api.create_category(&caller, request.json().await?).await?;
    let location = [(LOCATION, format!("/categories/{}", category.id))];
    Ok((StatusCode::CREATED, location, Json(category)).into_response())
}

pub async fn delete_category(api: &dyn ProductsApi, caller: Caller, mut request: Incoming) -> Result<Response, Error> {
    let category = api.delete_category(&caller, request.path().await?).await?;
    Ok(deleted(category, request.headers()))
}

pub async fn demo_picture(api: &dyn ProductsApi, caller: Caller, mut request: Incoming) -> Result<Response, Error> {
    let picture = api.demo_picture(&caller, &request.path::<String>().await?).await?;
    Ok(served(picture, request.headers(), "public, max-age=3600"))
}

pub async fn uploaded_picture(api: &dyn ProductsApi, caller: Caller, mut request: Incoming) -> Result<Response, Error> {
    let (file, query) = (request.path::<String>().await?, request.query()?);
    let picture = api.uploaded_picture(&caller, &file, query).await?;
    Ok(served(picture, request.headers(), "public, max-age=31536000, immutable"))
}

pub async fn upload_picture(api: &dyn ProductsApi, caller: Caller, request: Incoming) -> Result<Response, Error> {
    let PictureFile(picture) = PictureFile::from_request(request.into_request(), &()).await?;
    let uploaded = api.upload_picture(&caller, picture).await?;
    Ok((StatusCode::CREATED, [(LOCATION, uploaded.url.clone())], Json(uploaded)).into_response())
}

pub async fn send_update(request: Request<'_>, seen: Precondition, change: UpdateProduct) -> Result<Product, Error> {
    request.header(IF_MATCH, &seen.header()).json(&change).send().await
}

pub async fn send_delete<T: DeserializeOwned>(request: Request<'_>) -> Result<T, Error> {
    request.header(PREFER, REPRESENTATION).send().await
}

pub async fn send_delete_if(request: Request<'_>, seen: Precondition) -> Result<Product, Error> {
    send_delete(request.header(IF_MATCH, &seen.header())).await
}

pub async fn send_adjustment(
    request: Request<'_>,
    seen: Precondition,
    adjustment: StockAdjustment,
) -> Result<StockEntry, Error> {
    request.header(IF_MATCH, &seen.header()).json(&adjustment).send().await
}

pub async fn send_picture(request: Request<'_>, picture: NewPicture) -> Result<UploadedPicture, Error> {
    request.bytes(&picture.content_type, picture.bytes).send().await
}

pub async fn fetch_picture(request: Request<'_>) -> Result<Picture, Error> {
    let (headers, bytes) = request.send_raw().await?;
    let text = |name: HeaderName| {
        let value = headers.get(&name).and_then(|value| value.to_str().ok());
        value.map(str::to_owned).ok_or_else(|| Error::internal(format!("the image response has no {name} header")))
    };
    Ok(Picture { content_type: text(CONTENT_TYPE)?, etag: text(ETAG)?, bytes })
}

pub async fn fetch_sized_picture(request: Request<'_>, query: PictureQuery) -> Result<Picture, Error> {
    fetch_picture(request.query(&query)).await
}

/// Returns the 412 `product_changed` error.
pub fn product_changed() -> Error {
    Error::new(
        StatusCode::PRECONDITION_FAILED,
        "product_changed",
        "the product has changed since it was read; reload it and try again",
    )
}

/// Parses `If-Match`, which may come in several header lines. Errors: 412 if it can never match.
fn if_match(headers: &HeaderMap) -> Result<Option<Precondition>, Error> {
    let lines: Vec<&str> = headers.get_all(IF_MATCH).iter().map(|line| line.to_str().unwrap_or_default()).collect();
    if lines.is_empty() {
        return Ok(None);
    }
    Precondition::parse(&lines.join(",")).map(Some).ok_or_else(product_changed)
}

/// Builds a DELETE response: the deleted resource if the `Prefer` header asks for it, otherwise 204.
fn deleted(resource: impl Serialize, headers: &HeaderMap) -> Response {
    let is_wanted = headers.get(PREFER).is_some_and(|preference| preference == REPRESENTATION);
    if is_wanted { Json(resource).into_response() } else { StatusCode::NO_CONTENT.into_response() }
}

fn served(picture: Picture, headers: &HeaderMap, cache: &'static str) -> Response {
    let is_known = is_known(headers, &picture.etag);
    let caching = [(ETAG, picture.etag), (CACHE_CONTROL, cache.to_owned())];
    if is_known {
        return (StatusCode::NOT_MODIFIED, caching).into_response();
    }
    // An SVG that is opened on its own page could otherwise run scripts there.
    let policy = "default-src 'none'; style-src 'unsafe-inline'; sandbox".to_owned();
    let content = [(CONTENT_TYPE, picture.content_type), (CONTENT_SECURITY_POLICY, policy)];
    (caching, content, picture.bytes).into_response()
}

/// Whether `If-None-Match` matches this entity tag.
fn is_known(headers: &HeaderMap, etag: &str) -> bool {
    let tags = headers.get(IF_NONE_MATCH).and_then(|value| value.to_str().ok()).unwrap_or_default();
    tags.split(',').map(str::trim).any(|tag| tag == "*" || tag.trim_start_matches("W/") == etag)
}
