//! The download of a product's file. Each part is fetched when the client has read the one before.

mod headers;

use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::extract::State;
use axum::http::header::{
    ACCEPT, ACCEPT_LANGUAGE, ACCEPT_RANGES, CACHE_CONTROL, CONTENT_DISPOSITION, CONTENT_LENGTH, CONTENT_RANGE,
    CONTENT_TYPE, ETAG, IF_MATCH, IF_RANGE, RANGE,
};
use axum::http::{HeaderMap, HeaderName, StatusCode};
use axum::response::{Html, IntoResponse, Response};
use domain::{FileUploadId, OrderId, ProductFileId};
use futures_util::{StreamExt, TryStreamExt, stream};
use orders_client::downloads::{CheckDownload, DownloadsApi};
use products_client::ProductsClient;
use products_client::files::{FilesApi, PART_BYTES};
use serde::Deserialize;
use service::{Caller, Error, Path, Permit, Query};

use crate::{Gateway, SERVICE};

/// Maximum number of concurrent downloads. Each holds about one part in memory.
pub const MAX_DOWNLOADS: usize = 200;

/// The page for a link that has stopped working, by language.
const UNAVAILABLE: [(&str, &str); 6] = [
    ("en", "This download is not available. Check your order, or contact the shop."),
    ("de", "Dieser Download ist nicht verfügbar. Prüfen Sie Ihre Bestellung oder wenden Sie sich an den Shop."),
    ("fr", "Ce téléchargement n’est pas disponible. Consultez votre commande ou contactez la boutique."),
    ("es", "Esta descarga no está disponible. Consulta tu pedido o contacta con la tienda."),
    ("it", "Questo download non è disponibile. Controlla il tuo ordine o contatta il negozio."),
    ("nl", "Deze download is niet beschikbaar. Bekijk je bestelling of neem contact op met de winkel."),
];

/// The query string of a buyer's link.
#[derive(Deserialize)]
pub struct Link {
    order: OrderId,
    token: String,
}

/// `GET /downloads/files/{id}`. The orders service checks a buyer's access on every request.
pub async fn download(
    State(gateway): State<Arc<Gateway>>,
    caller: Caller,
    Path(id): Path<ProductFileId>,
    Query(Link { order, token }): Query<Link>,
    request: HeaderMap,
) -> Result<Response, Error> {
    match gateway.clients.orders.check_download(&caller, order, CheckDownload { file_id: id, token }).await {
        Ok(()) => send(&gateway, &caller, id, &request).await,
        Err(error) if error.is_domain() && text(&request, ACCEPT).contains("text/html") => {
            Ok(unavailable(text(&request, ACCEPT_LANGUAGE)))
        }
        Err(error) => Err(error),
    }
}

/// `GET /downloads/product-files/{id}`, for staff.
pub async fn for_staff(
    State(gateway): State<Arc<Gateway>>,
    caller: Caller,
    Path(id): Path<ProductFileId>,
    request: HeaderMap,
) -> Result<Response, Error> {
    ProductsClient::FILE_PART.authorise(&caller)?;
    send(&gateway, &caller, id, &request).await
}

async fn send(gateway: &Gateway, caller: &Caller, id: ProductFileId, request: &HeaderMap) -> Result<Response, Error> {
    let service =
        Caller { correlation_id: caller.correlation_id, ..Caller::of_service(SERVICE, &gateway.config.keys)? };
    let file = gateway.clients.products.product_file(&service, id).await?;
    let (size, etag) = (file.size_bytes, format!("\"{}\"", file.upload_id));
    // Some browsers resume with `If-Match`, and others with `If-Range`. Neither may get two versions joined.
    if !matches!(text(request, IF_MATCH), "" | "*") && !text(request, IF_MATCH).contains(&etag) {
        return Err(Error::new(
            StatusCode::PRECONDITION_FAILED,
            "file_changed",
            "the file was replaced; download it again",
        ));
    }
    let is_same = request.get(IF_RANGE).is_none_or(|seen| seen == etag.as_str());
    let (status, bytes, content_range) = match headers::range(text(request, RANGE), size).filter(|_| is_same) {
        None => (StatusCode::OK, 0..size, None),
        Some(bytes) if bytes.is_empty() => {
            let error = Error::new(StatusCode::RANGE_NOT_SATISFIABLE, "invalid_range", "the range is outside the file");
            return Ok(([(CONTENT_RANGE, format!("bytes */{size}"))], error).into_response());
        }
        Some(bytes) => {
            let header = [(CONTENT_RANGE, format!("bytes {}-{}/{size}", bytes.start, bytes.end - 1))];
            (StatusCode::PARTIAL_CONTENT, bytes, Some(header))
        }
    };
    let busy = || Error::too_many_requests("too many downloads are in progress", Duration::from_secs(60));
    let permit = gateway.file_downloads.take(caller.address).ok_or_else(busy)?;
    // No browser shows this type, so an HTML or SVG file cannot run scripts on the shop's origin.
    let fixed = [
        (CONTENT_TYPE, "application/octet-stream"),
        (ACCEPT_RANGES, "bytes"),
        (CACHE_CONTROL, "private, no-store, no-transform"),
    ];
    let own = [
        (ETAG, etag),
        (CONTENT_LENGTH, bytes.len().to_string()),
        (CONTENT_DISPOSITION, headers::attachment(&file.name)),
    ];
    let reader =
        Reader { products: gateway.clients.products.clone(), service, upload: file.upload_id, bytes, _permit: permit };
    Ok((status, fixed, own, content_range, reader.into_body().await?).into_response())
}

/// The bytes of a download that are still to be sent.
struct Reader {
    products: ProductsClient,
    service: Caller,
    upload: FileUploadId,
    bytes: Range<u32>,
    _permit: Permit,
}

impl Reader {
    /// Waits for the first part, so that an early failure is an error response. A later one breaks the connection.
    async fn into_body(mut self) -> Result<Body, Error> {
        let (first, upload) = (self.read().await?, self.upload);
        let rest = stream::try_unfold(self, |mut reader| async move {
            let chunk = reader.read().await?;
            Ok::<_, Error>(chunk.map(|chunk| (chunk, reader)))
        });
        Ok(Body::from_stream(stream::iter(first.map(Ok::<_, Error>)).chain(rest).map_err(move |error| {
            tracing::warn!(%error, %upload, "download of a file aborted");
            std::io::Error::other(error.to_string())
        })))
    }

    async fn read(&mut self) -> Result<Option<Bytes>, Error> {
        if self.bytes.is_empty() {
            return Ok(None);
        }
        let part = self.products.file_part(&self.service, self.upload, self.bytes.start / PART_BYTES).await?;
        let skipped = self.bytes.start % PART_BYTES;
        let length = (PART_BYTES - skipped).min(self.bytes.end - self.bytes.start);
        self.bytes.start += length;
        let chunk = part.get(skipped as usize..(skipped + length) as usize);
        Ok(Some(part.slice_ref(chunk.ok_or_else(|| Error::internal("a stored part is too short"))?)))
    }
}

fn unavailable(languages: &str) -> Response {
    let translated = |tag: &str| UNAVAILABLE.into_iter().find(|(language, _)| tag.trim().starts_with(language));
    let (language, sentence) = languages.split(',').find_map(translated).unwrap_or(UNAVAILABLE[0]);
    let page = format!(
        "<!doctype html><html lang={language}><meta name=viewport content=\"width=device-width\">\
         <title>{sentence}</title><p style=\"font:1.1rem/1.5 system-ui;margin:20vh 2rem;text-align:center\">{sentence}"
    );
    (StatusCode::NOT_FOUND, Html(page)).into_response()
}

fn text(headers: &HeaderMap, name: HeaderName) -> &str {
    headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()
}
