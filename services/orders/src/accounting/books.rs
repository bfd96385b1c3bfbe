//! The books: the implementation of [`BooksApi`]. They count the same sales and refunds as the tax report.
//! See ADR 55 in `docs/adr`.
//!
//! This module only reads. The SQL function `record_sales` books a sale, when the saga's `SAVE` statement adds
//! `OrderConfirmed` to the timeline. Its current body is in `services/orders/schema.sql`, and a migration replaces it.
//! A card's payment method is an id from its provider, so the function books every method that it does not list as `card`.

pub(crate) mod model;
pub(crate) mod repository;

use model::Period;
use orders_client::books::{Book, BookPage, BookQuery, BooksApi, SalesPeriod, SalesSummary};
use orders_client::tax_report::TaxPeriod;
use service::{Caller, Error, async_methods};

use crate::Orders;

impl Orders {
    async fn book_page(&self, book: Book, query: BookQuery) -> Result<BookPage, Error> {
        let period = Period::new(TaxPeriod { from: query.from, to: query.to }, &self.config.shop)?;
        let db = self.database.read().await?;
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
impl BooksApi for Orders {
    async fn sales_summary(&self, _caller: &Caller, query: SalesPeriod) -> Result<Vec<SalesSummary>, Error> {
        let period = Period::new(TaxPeriod { from: query.from, to: query.to }, &self.config.shop)?.until(query.until);
        let db = self.database.read().await?;
        let sums = repository::sums(&db, &period).await?;
        sums.iter().map(|sums| sums.summary().map_err(Error::internal)).collect()
    }

    async fn export_orders(&self, _caller: &Caller, query: BookQuery) -> Result<BookPage, Error> {
        self.book_page(Book::Orders, query).await
    }

    async fn export_refunds(&self, _caller: &Caller, query: BookQuery) -> Result<BookPage, Error> {
        self.book_page(Book::Refunds, query).await
    }

    async fn export_invoices(&self, _caller: &Caller, query: BookQuery) -> Result<BookPage, Error> {
        self.book_page(Book::Invoices, query).await
    }
}
