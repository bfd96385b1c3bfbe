//! The books: the implementation of [`BooksApi`]. They count the same sales and refunds as the tax report.
//! See ADR 55 in `docs/adr`.

pub(crate) mod model;
pub(crate) mod repository;

use std::sync::Arc;

use database::Command;
use events::{OrderEditId, OrderId, TaxLine};
use orders_client::books::{Book, BookPage, BookQuery, BooksApi, SalesSummary};
use orders_client::tax_report::TaxPeriod;
use service::{Caller, Error, async_methods};

use crate::accounting::invoices::{self, Reason};
use crate::{Orders, OrdersConfig};
use model::Period;

/// Builds the commands that enter an edit's added lines in the books, and queue their invoice. The lines must be stored,
/// and `tax_lines` must cover only them.
pub(crate) fn record_edit(
    config: &OrdersConfig,
    order_id: OrderId,
    edit_id: OrderEditId,
    tax_lines: &[TaxLine],
) -> Vec<Command<'static>> {
    let mut commands = vec![repository::record_addition(order_id, edit_id, tax_lines)];
    commands.extend(invoices::queue(config, &[order_id], Reason::Refund));
    commands
}

/// Builds the sales summary and the CSV files from the sales, the refund ledger and invoices.
pub struct Books {
    orders: Arc<Orders>,
}

impl Books {
    /// Creates the feature.
    pub fn new(orders: Arc<Orders>) -> Arc<Books> {
        Arc::new(Books { orders })
    }

    async fn page(&self, book: Book, query: BookQuery) -> Result<BookPage, Error> {
        let period = Period::new(TaxPeriod { from: query.from, to: query.to }, &self.orders.config.shop)?;
        let db = self.orders.database.read().await?;
        let page = match book {
            Book::Orders => repository::orders(&db, &period, query.after).await?,
            Book::Refunds => repository::refunds(&db, &period, query.after).await?,
            Book::Invoices => repository::invoices(&db, &period, query.after).await?,
        };
        let heading = query.after.is_none().then_some(page.columns);
        Ok(BookPage { csv: model::to_csv(heading, &page.entries, query.decimal.unwrap_or_default())?, next: page.next })
    }
}

#[async_methods]
impl BooksApi for Books {
    async fn sales_summary(&self, _caller: &Caller, period: TaxPeriod) -> Result<Vec<SalesSummary>, Error> {
        let period = Period::new(period, &self.orders.config.shop)?;
        let db = self.orders.database.read().await?;
        let sums = repository::sums(&db, &period).await?;
        sums.iter().map(|sums| sums.summary().map_err(Error::internal)).collect()
    }

    async fn export_orders(&self, _caller: &Caller, query: BookQuery) -> Result<BookPage, Error> {
        self.page(Book::Orders, query).await
    }

    async fn export_refunds(&self, _caller: &Caller, query: BookQuery) -> Result<BookPage, Error> {
        self.page(Book::Refunds, query).await
    }

    async fn export_invoices(&self, _caller: &Caller, query: BookQuery) -> Result<BookPage, Error> {
        self.page(Book::Invoices, query).await
    }
}
