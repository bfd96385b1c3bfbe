//! The implementation of [`ImportedApi`].

use chrono::Datelike;
use domain::ImportedOrderId;
use orders_client::imported::{ImportedApi, ImportedOrder, ImportedOrderFilter, ImportedPeriod, ImportedReport};
use service::{Caller, Error, Page, PageQuery, Permission, async_methods, validate};

use super::repository::reads;
use super::tidy::FIRST_YEAR;
use crate::customers::Customers;

#[async_methods]
impl ImportedApi for Customers {
    async fn imported_orders(
        &self,
        caller: &Caller,
        filter: ImportedOrderFilter,
        page: PageQuery,
    ) -> Result<Page<ImportedOrder>, Error> {
        validate(&filter)?;
        if filter.q.as_ref().is_some_and(|text| text.contains('@')) {
            caller.require(Permission::CustomersRead)?;
        }
        let (after, rows) = (page.after()?, page.rows()?);
        let found = reads::list(&self.database().read().await?, &filter, after, rows).await?;
        Page::new(&page, found.into_iter().map(|order| as_seen_by(caller, order)).collect(), |order| order.id)
    }

    async fn imported_order(&self, caller: &Caller, id: ImportedOrderId) -> Result<ImportedOrder, Error> {
        let found = reads::by_ids(&self.database().read().await?, &[id.uuid()]).await?.pop();
        found
            .map(|order| as_seen_by(caller, order))
            .ok_or_else(|| Error::not_found("order_not_found", "order not found"))
    }

    async fn own_imported_orders(&self, caller: &Caller, page: PageQuery) -> Result<Page<ImportedOrder>, Error> {
        let (reader, after, rows) = (caller.user()?.user_id, page.after()?, page.rows()?);
        let mut orders = match self.user(reader).await? {
            Some(reader) => reads::own(&self.read_fresh().await?, &reader, after, rows).await?,
            None => Vec::new(),
        };
        for order in &mut orders {
            (order.customer_id, order.record.note) = (None, None);
        }
        Page::new(&page, orders, |order| order.id)
    }

    async fn imported_report(&self, _: &Caller, period: ImportedPeriod) -> Result<ImportedReport, Error> {
        for (field, day) in [("from", period.from), ("to", period.to)] {
            if day.is_some_and(|day| !(FIRST_YEAR..=9999).contains(&day.year())) {
                return Err(Error::invalid(
                    field,
                    "invalid",
                    format!("{field} must be in the years {FIRST_YEAR} to 9999"),
                ));
            }
        }
        if period.to.is_some() && period.to < period.from {
            return Err(Error::invalid("to", "invalid", "to must not be before from"));
        }
        let shop = self.orders.config.shop.get();
        let rows = reads::sales(&self.database().read().await?, period, &shop.time_zone).await?;
        let (months, totals) = rows.into_iter().partition(|row| row.month.is_some());
        Ok(ImportedReport { totals, months })
    }
}

/// Hides the customer from staff who may read only orders.
fn as_seen_by(caller: &Caller, mut order: ImportedOrder) -> ImportedOrder {
    if caller.require(Permission::CustomersRead).is_err() {
        (order.customer_id, order.record.email) = (None, None);
    }
    order
}
