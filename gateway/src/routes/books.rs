//! Downloads of the books: CSV files, and a ZIP archive of invoices. They are streamed from the orders service's pages.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::body::Body;
use axum::extract::State;
use axum::http::header::{CACHE_CONTROL, CONTENT_DISPOSITION, CONTENT_TYPE};
use axum::response::{IntoResponse, Response};
use chrono::NaiveDate;
use futures_util::{Stream, StreamExt, TryStreamExt, stream};
use orders_client::OrdersClient;
use orders_client::books::{Book, BookQuery, BooksApi, DecimalSeparator};
use orders_client::breakdown::{BreakdownApi, BreakdownFileQuery, SalesDimension};
use orders_client::invoices::{Invoice, InvoiceFilter, InvoiceFormat, InvoicesApi};
use orders_client::tax_report::TaxPeriod;
use serde::Deserialize;
use service::pagination::MAX_LIMIT;
use service::{Caller, Error, PageQuery, Path, Query};
use shop_settings::Shop;
use tokio::sync::OwnedSemaphorePermit;

use crate::Gateway;
use crate::routes::archive::Archive;
use crate::routes::callers::ReportsReader;

/// Maximum number of concurrent downloads.
pub const MAX_DOWNLOADS: usize = 4;
/// Maximum duration of a download.
const MAX_DURATION: Duration = Duration::from_secs(15 * 60);

/// The query string of a download.
#[derive(Deserialize)]
pub struct Selection {
    from: NaiveDate,
    to: NaiveDate,
    decimal: Option<DecimalSeparator>,
}

enum FileKind {
    Book(Book),
    Sales(SalesDimension),
    InvoicePdfs,
}

impl FileKind {
    fn of(name: &str) -> Option<FileKind> {
        Some(match name {
            "orders.csv" => FileKind::Book(Book::Orders),
            "refunds.csv" => FileKind::Book(Book::Refunds),
            "invoices.csv" => FileKind::Book(Book::Invoices),
            "invoices.zip" => FileKind::InvoicePdfs,
            "sales-by-product.csv" => FileKind::Sales(SalesDimension::Product),
            "sales-by-variant.csv" => FileKind::Sales(SalesDimension::Variant),
            "sales-by-category.csv" => FileKind::Sales(SalesDimension::Category),
            "sales-by-country.csv" => FileKind::Sales(SalesDimension::Country),
            "sales-by-discount.csv" => FileKind::Sales(SalesDimension::Discount),
            "sales-by-payment-method.csv" => FileKind::Sales(SalesDimension::PaymentMethod),
            "sales-by-customer-type.csv" => FileKind::Sales(SalesDimension::CustomerType),
            "sales-by-day.csv" => FileKind::Sales(SalesDimension::Day),
            "sales-by-hour.csv" => FileKind::Sales(SalesDimension::Hour),
            _ => return None,
        })
    }
}

/// `GET /downloads/books/{file}`.
pub async fn file(
    State(gateway): State<Arc<Gateway>>,
    ReportsReader(caller): ReportsReader,
    Path(file): Path<String>,
    Query(Selection { from, to, decimal }): Query<Selection>,
) -> Result<Response, Error> {
    let kind = FileKind::of(&file).ok_or_else(|| Error::not_found("not_found", "no endpoint matches this path"))?;
    let period = TaxPeriod { from, to };
    period.validate()?;
    let busy = |_| Error::too_many_requests("too many downloads are in progress", Duration::from_secs(60));
    let permit = gateway.book_downloads.clone().try_acquire_owned().map_err(busy)?;
    let (content_type, chunks) = match kind {
        FileKind::Book(book) => {
            let query = BookQuery { from, to, decimal, after: None };
            ("text/csv; charset=utf-8", csv(gateway.clients.orders.clone(), caller, book, query).boxed())
        }
        FileKind::Sales(by) => {
            let page =
                gateway.clients.orders.export_sales(&caller, BreakdownFileQuery { by, from, to, decimal }).await?;
            ("text/csv; charset=utf-8", stream::iter([Ok(page.csv.into_bytes())]).boxed())
        }
        FileKind::InvoicePdfs => {
            let shop = gateway.config.shop.get()?;
            ("application/zip", pdfs(gateway.clients.orders.clone(), caller, period, shop).boxed())
        }
    };
    let name = file.replace('.', &format!("-{from}-{to}."));
    let disposition = [(CONTENT_DISPOSITION, format!("attachment; filename=\"{name}\""))];
    let headers = [(CONTENT_TYPE, content_type), (CACHE_CONTROL, "private, no-store")];
    Ok((disposition, headers, body(chunks, permit).await?).into_response())
}

/// Waits for the first chunk, so that an early failure is an error response. A later one breaks the connection, so that
/// no client takes the file for complete.
async fn body(
    mut chunks: stream::BoxStream<'static, Result<Vec<u8>, Error>>,
    permit: OwnedSemaphorePermit,
) -> Result<Body, Error> {
    let started = Instant::now();
    let first = chunks.try_next().await?;
    let rest = chunks.map(move |chunk| {
        let _held_until_the_end = &permit;
        if started.elapsed() > MAX_DURATION { Err(Error::unavailable("the download took too long")) } else { chunk }
    });
    Ok(Body::from_stream(stream::iter(first.map(Ok::<_, Error>)).chain(rest).map_err(|error| {
        tracing::warn!(%error, "download of the books aborted");
        std::io::Error::other(error.to_string())
    })))
}

fn csv(
    books: OrdersClient,
    caller: Caller,
    book: Book,
    first: BookQuery,
) -> impl Stream<Item = Result<Vec<u8>, Error>> + Send {
    stream::try_unfold((books, caller, Some(first)), move |(books, caller, query)| async move {
        let Some(query) = query else { return Ok::<_, Error>(None) };
        let page = books.book_page(&caller, book, query).await?;
        let next = page.next.map(|after| BookQuery { after: Some(after), ..query });
        Ok(Some((page.csv.into_bytes(), (books, caller, next))))
    })
}

fn pdfs(
    invoices: OrdersClient,
    caller: Caller,
    period: TaxPeriod,
    shop: Arc<Shop>,
) -> impl Stream<Item = Result<Vec<u8>, Error>> + Send {
    let download = PdfDownload {
        invoices,
        caller,
        shop,
        filter: InvoiceFilter { from: Some(period.from), to: Some(period.to), search: None },
        next_page: Some(PageQuery::first(MAX_LIMIT)),
        listed: VecDeque::new(),
        archive: Some(Archive::default()),
    };
    stream::try_unfold(download, |mut download| async move {
        let chunk = download.chunk().await?;
        Ok::<_, Error>(chunk.map(|chunk| (chunk, download)))
    })
}

struct PdfDownload {
    invoices: OrdersClient,
    caller: Caller,
    /// A live shop leaves test documents out.
    shop: Arc<Shop>,
    filter: InvoiceFilter,
    next_page: Option<PageQuery>,
    listed: VecDeque<Invoice>,
    /// `None` once it is finished.
    archive: Option<Archive>,
}

impl PdfDownload {
    /// Returns the next PDF as part of the archive, then the archive's end, and then `None`.
    async fn chunk(&mut self) -> Result<Option<Vec<u8>>, Error> {
        while self.listed.is_empty()
            && let Some(page) = self.next_page.take()
        {
            let page = self.invoices.invoices(&self.caller, self.filter.clone(), page).await?;
            self.next_page =
                page.next_cursor.map(|cursor| PageQuery { cursor: Some(cursor), ..PageQuery::first(MAX_LIMIT) });
            self.listed = page.items.into_iter().filter(|invoice| !(invoice.test && self.shop.live)).collect();
        }
        let Some(invoice) = self.listed.pop_front() else {
            return self.archive.take().map(Archive::finish).transpose().map_err(Error::internal);
        };
        let pdf = self.invoices.invoice_file(&self.caller, invoice.id, InvoiceFormat::Pdf, None).await?;
        let added = self.archive.as_mut().map(|archive| archive.add(&pdf.name, invoice.issued_on, &pdf.bytes));
        added.transpose().map_err(Error::internal)
    }
}

#[cfg(test)]
mod tests {
    use tokio::sync::Semaphore;

    use super::*;

    #[tokio::test]
    async fn a_failure_never_looks_like_a_complete_file() {
        let permits = Arc::new(Semaphore::new(1));
        let permit = || permits.clone().try_acquire_owned().unwrap();
        let failure = || Err(Error::unavailable("orders is down"));
        assert!(body(stream::iter([failure()]).boxed(), permit()).await.is_err());

        let started = body(stream::iter([Ok(b"date".to_vec()), failure()]).boxed(), permit()).await.unwrap();
        assert_eq!(permits.available_permits(), 0);
        assert!(axum::body::to_bytes(started, 100).await.is_err());
        assert_eq!(permits.available_permits(), 1);
    }
}
