//! The routes for files and for other servers, which forward to the services.

mod archive;
pub mod books;
mod callers;
mod file_uploads;
pub mod files;
pub mod health;
mod invoices;
mod labels;
mod payment_webhooks;
mod pictures;
mod plain_page;
mod test_payments;
mod unsubscribe;
mod uploads;

use std::sync::Arc;

use axum::Router;
use axum::routing::{get, post, put};

use crate::Gateway;

/// Returns these routes. `openapi.json` describes them.
pub fn router() -> Router<Arc<Gateway>> {
    Router::new()
        .route("/downloads/books/{file}", get(books::file))
        .route("/downloads/invoices/{file}", get(invoices::download))
        .route("/downloads/files/{id}", get(files::download))
        .route("/downloads/labels", post(labels::download))
        .route("/downloads/product-files/{id}", get(files::for_staff))
        .route("/file-uploads/{id}", get(file_uploads::progress).put(file_uploads::receive))
        .route("/health/shop", get(health::shop))
        .route("/images/{file}", get(pictures::of_demo))
        .route("/pictures", post(pictures::upload))
        .route("/pictures/{file}", get(pictures::uploaded))
        .route("/imports/{id}/chunks/{number}", put(uploads::upload_chunk))
        .route("/tax-rate-imports", post(uploads::import_file))
        .route("/test-payments/{token}", get(test_payments::show).post(test_payments::submit))
        .route("/unsubscribe/{token}", get(unsubscribe::open).post(unsubscribe::open))
        .route("/webhooks/apps/{id}", post(payment_webhooks::app))
        .route("/webhooks/labels/{id}", post(labels::callback))
        .route("/webhooks/paypal", post(payment_webhooks::paypal))
        .route("/webhooks/stripe", post(payment_webhooks::stripe))
}
