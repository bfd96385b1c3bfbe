//! Sends batches of records to the services that own them. No transaction is open meanwhile.

use axum::http::StatusCode;
use cart_client::CartClient;
use cart_client::imports::{CodeUse, DiscountImportsApi, ImportCodeUses, ImportDiscounts};
use catalogue_files::Record;
use orders_client::OrdersClient;
use orders_client::imported::{ImportCustomers, ImportOrders, ImportedFulfillment, ImportedPayment, OrderImportApi};
use service::imports::{Batch, Effect, MAX_RECORDS, Outcome};
use service::{Caller, Error, TokenKeys};
use shop_settings::{FieldDefinition, SettingsApi, SettingsClient, ShopChanges};
use users_client::UsersClient;
use users_client::imports::{ImportPasswords, UserImportsApi};

use super::Imports;
use super::batch::Stop;
use super::model::failure;
use super::model::records::{Row, records_of};

/// The services that own imported records.
pub struct Owners {
    /// Owns passwords.
    pub users: UsersClient,
    /// Owns customers and orders.
    pub orders: OrdersClient,
    /// Owns discounts, and the pages that old URLs can lead to.
    pub cart: CartClient,
    /// Owns the definitions of custom fields.
    pub settings: SettingsClient,
    /// Signs the importer's token.
    pub keys: TokenKeys,
}

impl Imports {
    pub(super) fn owners(&self) -> Result<&Owners, Error> {
        self.owners.get().ok_or_else(|| Error::unavailable("the importer is not connected to the other services"))
    }

    pub(super) async fn send_customers(&self, batch: Batch, rows: &[Row]) -> Result<Vec<Outcome>, Stop> {
        let (owners, caller) = self.call(OrdersClient::SERVICE)?;
        let input = ImportCustomers { batch, records: records_of!(rows, Customer).map(|record| *record).collect() };
        Ok(owners.orders.import_customers(&caller, input).await.map_err(stop(OrdersClient::SERVICE))?.items)
    }

    pub(super) async fn send_passwords(&self, batch: Batch, rows: &[Row]) -> Result<Vec<Outcome>, Stop> {
        let (owners, caller) = self.call(UsersClient::SERVICE)?;
        let input = ImportPasswords { batch, records: records_of!(rows, Password).collect() };
        Ok(owners.users.import_passwords(&caller, input).await.map_err(stop(UsersClient::SERVICE))?.items)
    }

    pub(super) async fn send_discounts(&self, batch: Batch, rows: &[Row]) -> Result<Vec<Outcome>, Stop> {
        let (owners, caller) = self.call(CartClient::SERVICE)?;
        let input = ImportDiscounts { batch, records: records_of!(rows, Discount).map(|record| *record).collect() };
        Ok(owners.cart.import_discounts(&caller, input).await.map_err(stop(CartClient::SERVICE))?.items)
    }

    pub(super) async fn send_orders(&self, batch: Batch, rows: &[Row]) -> Result<Vec<Outcome>, Stop> {
        let (owners, caller) = self.call(OrdersClient::SERVICE)?;
        let input = ImportOrders { batch, records: records_of!(rows, Order).map(|record| *record).collect() };
        let mut outcomes =
            owners.orders.import_orders(&caller, input).await.map_err(stop(OrdersClient::SERVICE))?.items;
        let uses = if batch.dry_run { Vec::new() } else { code_uses(rows, &outcomes) };
        for uses in uses.chunks(MAX_RECORDS) {
            let input = ImportCodeUses { records: uses.to_vec() };
            let result = owners.cart.import_code_uses(&caller, input).await.map_err(stop(CartClient::SERVICE));
            match (result, outcomes.as_mut_slice()) {
                // The order at fault is stored, so it must not count as refused.
                (Err(Stop::Failed(error)), [only]) => {
                    only.messages.push(format!("Its codes do not count as used: {}.", error.message))
                }
                (result, _) => result?,
            }
        }
        Ok(outcomes)
    }

    pub(super) async fn define_fields(&self, define_fields: Vec<FieldDefinition>) -> Result<(), Stop> {
        let (owners, caller) = self.call(SettingsClient::SERVICE)?;
        let changes = ShopChanges { define_fields, ..ShopChanges::default() };
        self.shop.set(owners.settings.update_shop(&caller, changes).await.map_err(stop(SettingsClient::SERVICE))?);
        Ok(())
    }

    fn call(&self, service: &'static str) -> Result<(&Owners, Caller), Stop> {
        let owners = self.owners.get().ok_or_else(|| Stop::Rejected(failure::unreachable(service)))?;
        Ok((owners, Caller::of_service(products::SERVICE, &owners.keys)?))
    }
}

/// Separates the errors that every batch would get from those that a record can cause.
fn stop(service: &'static str) -> impl Fn(Error) -> Stop {
    move |error| match error.status {
        StatusCode::BAD_REQUEST
        | StatusCode::CONFLICT
        | StatusCode::PAYLOAD_TOO_LARGE
        | StatusCode::UNPROCESSABLE_ENTITY
        | StatusCode::INTERNAL_SERVER_ERROR => Stop::Failed(error),
        _ => Stop::Unreachable(service, Box::new(error)),
    }
}

/// The discount codes of the imported orders that are paid or shipped, and not cancelled.
fn code_uses(rows: &[Row], outcomes: &[Outcome]) -> Vec<CodeUse> {
    let mut uses = Vec::new();
    for (record, outcome) in rows.iter().filter_map(|row| row.record.as_ref().ok()).zip(outcomes) {
        if let Record::Order(order) = record
            && let Some(email) = &order.email
            && !order.is_cancelled
            && (!matches!(order.payment, ImportedPayment::Pending | ImportedPayment::Voided)
                || order.fulfillment != ImportedFulfillment::Unfulfilled)
            && !matches!(outcome.effect, Effect::Skipped | Effect::Refused)
        {
            let used =
                |code: &String| CodeUse { code: code.clone(), order: order.number.clone(), email: email.clone() };
            uses.extend(order.discount_codes.iter().map(used));
        }
    }
    uses
}
