//! HTTP routes that serve and receive product images. The products service stores them.

use std::sync::Arc;

use axum::extract::State;
use axum::http::header::{CACHE_CONTROL, CONTENT_SECURITY_POLICY, CONTENT_TYPE, ETAG, LOCATION};
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use gateway_site::assets::is_known;
use products_client::{Picture, PictureFile, PictureQuery, ProductsApi, is_upload_name};
use service::{Caller, Error, Json, Path, Query};

use crate::Gateway;
use crate::routes::callers::ImageUploader;

/// A demo image may change under its name, so caches revalidate it after an hour.
const DEMO: &str = "public, max-age=3600";
/// An uploaded image is named by its contents, so it never changes.
const UPLOADED: &str = "public, max-age=31536000, immutable";
/// Keeps an SVG that is opened as a page from running or loading anything.
const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; sandbox";

/// `GET /images/{file}`: an image of the demo catalogue.
pub async fn of_demo(
    State(gateway): State<Arc<Gateway>>,
    caller: Caller,
    Path(file): Path<String>,
    headers: HeaderMap,
) -> Result<Response, Error> {
    let picture = gateway.clients.products.picture(&caller, &file, PictureQuery::default()).await?;
    Ok(served(picture, &headers, DEMO))
}

/// `GET /pictures/{file}`: an uploaded or downloaded image, in full or in a smaller size.
pub async fn uploaded(
    State(gateway): State<Arc<Gateway>>,
    caller: Caller,
    Path(file): Path<String>,
    Query(query): Query<PictureQuery>,
    headers: HeaderMap,
) -> Result<Response, Error> {
    if !is_upload_name(&file) {
        return Err(Error::not_found("picture_not_found", "image not found"));
    }
    Ok(served(gateway.clients.products.picture(&caller, &file, query).await?, &headers, UPLOADED))
}

/// `POST /pictures`: stores an image. The role is checked before the body is read.
pub async fn upload(
    State(gateway): State<Arc<Gateway>>,
    ImageUploader(caller): ImageUploader,
    PictureFile(picture): PictureFile,
) -> Result<Response, Error> {
    let uploaded = gateway.clients.products.upload_picture(&caller, picture).await?;
    Ok((StatusCode::CREATED, [(LOCATION, uploaded.url.clone())], Json(uploaded)).into_response())
}

fn served(picture: Picture, headers: &HeaderMap, cache: &'static str) -> Response {
    // Weak, because an SVG may be compressed on its way.
    let etag = format!("W/{}", picture.etag);
    let known = is_known(headers, &etag);
    let common = [(ETAG, etag), (CACHE_CONTROL, cache.to_owned())];
    if known {
        return (StatusCode::NOT_MODIFIED, common).into_response();
    }
    let own = [(CONTENT_TYPE, picture.content_type), (CONTENT_SECURITY_POLICY, POLICY.to_owned())];
    (common, own, picture.bytes).into_response()
}
