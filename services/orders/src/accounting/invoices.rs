//! Invoices and credit notes: the implementation of [`InvoicesApi`], and the worker that issues them. See ADR 48 in
//! `docs/adr`.

mod content;
pub(crate) mod emails;
mod logos;
mod model;
mod printer;
pub(crate) mod repository;
mod worker;

use std::sync::Arc;

use chrono::Utc;
use database::Transaction;
use database::audit::{Action, Operator, Subject};
use domain::{InvoiceId, OrderId, OrderStatus};
use orders_client::OrdersClient;
use orders_client::invoices::{
    Invoice, InvoiceFile, InvoiceFilter, InvoiceFormat, InvoiceList, InvoicesApi, MAX_ORDERS,
};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Found, Page, PageQuery, Permission, async_methods};
use shop_settings::Shop;

use crate::after_sale::links::Links;
use crate::record::invoicing::Reason;
use crate::record::repository::invoice_queue;
use crate::{Orders, checkout, record};

pub use logos::LogoCopier;
pub(crate) use printer::Printer;
pub use worker::issue_invoices;

const ISSUE_INVOICE: Action = Action::named("invoice.issue");

/// Lists, renders and requests invoices.
pub struct Invoices {
    orders: Arc<Orders>,
    links: Arc<Links>,
}

impl Invoices {
    /// Creates the feature. `links` checks the tokens of order links.
    pub fn new(links: Arc<Links>) -> Arc<Invoices> {
        Arc::new(Invoices { orders: links.orders.clone(), links })
    }

    async fn opens_order(&self, order_id: OrderId, token: Option<&str>) -> Result<bool, Error> {
        let Some(token) = token else { return Ok(false) };
        Ok(self.links.order_of(order_id, token).await.found()?.is_some())
    }
}

#[async_methods]
impl InvoicesApi for Invoices {
    async fn invoices(&self, _caller: &Caller, filter: InvoiceFilter, page: PageQuery) -> Result<Page<Invoice>, Error> {
        let (selection, rows) = (model::selection(filter, page.after()?)?, page.rows()?);
        let db = self.orders.database.read().await?;
        Page::new(&page, repository::list(&db, &selection, rows).await?, |invoice| (invoice.issued_on, invoice.id))
    }

    async fn invoices_of_orders(&self, caller: &Caller, ids: &[OrderId]) -> Result<InvoiceList, Error> {
        let owner = caller.buyer_filter(Permission::OrdersRead)?;
        if ids.len() > MAX_ORDERS {
            return Err(Error::invalid("ids", "too_many", "at most 100 orders at once"));
        }
        let db = self.orders.database.read().await?;
        Ok(InvoiceList { items: repository::of_orders(&db, ids, owner.as_deref()).await? })
    }

    async fn invoice_pdf(&self, caller: &Caller, id: InvoiceId, token: Option<&str>) -> Result<InvoiceFile, Error> {
        self.render(caller, id, InvoiceFormat::Pdf, token).await
    }

    async fn invoice_xml(&self, caller: &Caller, id: InvoiceId, token: Option<&str>) -> Result<InvoiceFile, Error> {
        self.render(caller, id, InvoiceFormat::Xml, token).await
    }

    async fn issue_invoice(&self, caller: &Caller, order_id: OrderId) -> Result<(), Error> {
        let operation = Operation::new(OrdersClient::ISSUE_INVOICE, caller, None, &order_id)?;
        let operator = caller.operator()?;
        let orders = &self.orders;
        let shop = orders.config.shop.get();
        idempotency::write(&orders.database, operation, move |tx| {
            Box::pin(async move { request(tx, &shop, &operator, order_id).await })
        })
        .await
    }
}

impl Invoices {
    async fn render(
        &self,
        caller: &Caller,
        id: InvoiceId,
        format: InvoiceFormat,
        token: Option<&str>,
    ) -> Result<InvoiceFile, Error> {
        let not_found = || Error::not_found("invoice_not_found", "invoice not found");
        let orders = &self.orders;
        let stored = repository::find(&orders.database, id).await?.ok_or_else(not_found)?;
        let is_own = caller.owns(stored.user_id);
        if !(is_own || caller.can(Permission::OrdersRead) || self.opens_order(stored.order_id, token).await?) {
            return Err(not_found());
        }
        orders.printer.print(stored, format).await
    }
}

async fn request(tx: &Transaction, shop: &Shop, operator: &Operator, order_id: OrderId) -> Result<(), Error> {
    // Keeps the order from being erased or deleted before it is in the queue.
    checkout::repository::lock(tx, &[order_id]).await?;
    let books =
        Box::pin(repository::books(tx, &[order_id])).await?.remove(&order_id).ok_or_else(record::model::not_found)?;
    if books.invoice.is_some() {
        return Ok(());
    }
    if !shop.issues_invoices() {
        return Err(Error::conflict("invoices_inactive", "invoices are off, or the seller's details are incomplete"));
    }
    let order = &books.order;
    if !matches!(order.status, OrderStatus::Confirmed | OrderStatus::Shipped | OrderStatus::Delivered) {
        return Err(Error::conflict("order_not_invoiceable", "only a confirmed order can get an invoice"));
    }
    if order.amount_held.is_some() {
        return Err(Error::conflict("order_not_invoiceable", "charge the amount that is held on the card first"));
    }
    if order.shipping_address.is_none() {
        return Err(Error::conflict(
            "invoice_address_erased",
            "the order's address was erased, and an invoice needs it",
        ));
    }
    if content::invoice_of(&books, shop, Utc::now().date_naive()).is_none() {
        return Err(Error::conflict(
            "tax_rate_unknown",
            "the order has tax but no recorded rate, and an invoice needs one",
        ));
    }
    tx.run(&invoice_queue::insert(&[order_id], Reason::Invoice)).await?;
    let subject = Subject::of_saga(order_id.uuid(), order.correlation_id);
    Ok(operator.record(tx, ISSUE_INVOICE, subject).await?)
}
