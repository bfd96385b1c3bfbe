//! Sends batches of records to the services that own them. No transaction is open meanwhile.

use std::collections::HashMap;

use axum::http::StatusCode;
use cart_client::CartClient;
use cart_client::discounts::DiscountTerms;
use cart_client::imports::{CodeUse, DiscountImportsApi, ImportCodeUses, ImportDiscounts, ImportedDiscount};
use catalogue_files::Record;
use domain::{DiscountTarget, Percent, UserId};
use orders_client::OrdersClient;
use orders_client::imported::{
    ImportCustomers, ImportOrders, ImportedAccounts, ImportedFulfillment, ImportedPayment, OrderImportApi,
};
use payments_client::PaymentsClient;
use payments_client::gift_cards::{GiftCardImportsApi, ImportGiftCards, ImportedGiftCard};
use service::imports::{Batch, Effect, MAX_RECORDS, Outcome};
use service::{Caller, Error, TokenKeys};
use shop_settings::{FieldDefinition, SettingsApi, SettingsClient, ShopChanges};
use users_client::UsersClient;
use users_client::imports::{ImportPasswords, ImportPeople, ImportedPerson, UserImportsApi};

use super::Imports;
use super::batch::Stop;
use super::model::failure;
use super::model::records::{Row, readable, records_of};
use super::model::reviews::{Incoming, Person};

/// The services that own imported records.
pub struct Owners {
    /// Owns passwords.
    pub users: UsersClient,
    /// Owns customers and orders.
    pub orders: OrdersClient,
    /// Owns gift cards.
    pub payments: PaymentsClient,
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
        let records: Vec<ImportedDiscount> = readable(rows).map(|(row, record)| discount(row, record)).collect();
        let input = ImportDiscounts { batch, records: records.clone() };
        let mut outcomes = owners.cart.import_discounts(&caller, input).await.map_err(stop(CartClient::SERVICE))?.items;
        let ids: Vec<u32> = records.iter().flat_map(|it| &it.used_by).filter_map(|user| user.parse().ok()).collect();
        let (mut emails, mut uses) = (HashMap::new(), Vec::new());
        for ids in ids.chunks(MAX_RECORDS) {
            let input = ImportedAccounts { source: batch.source, ids: ids.to_vec() };
            let found = owners.orders.imported_emails(&caller, input).await.map_err(stop(OrdersClient::SERVICE))?;
            emails.extend(ids.iter().map(u32::to_string).zip(found));
        }
        for (discount, outcome) in records.iter().zip(&mut outcomes) {
            let users = discount.used_by.iter().map(|user| emails.get(user).unwrap_or(user));
            if users.clone().any(String::is_empty) {
                let message =
                    "Some uses are by customers who are not in this shop. If you import them, fetch the coupons again.";
                outcome.messages.push(message.to_owned());
            }
            // Numbered per customer, so that a use that is removed from the list shifts no other.
            let (code, mut counts) = (discount.terms.code.clone().unwrap_or_default(), HashMap::new());
            for email in users.map(|email| email.to_lowercase()) {
                let number = counts.entry(email.clone()).and_modify(|count| *count += 1).or_insert(1_u32);
                uses.push(CodeUse { code: code.clone(), order: format!("use {number}"), email });
            }
        }
        for uses in uses.chunks(MAX_RECORDS).filter(|_| !batch.dry_run) {
            let input = ImportCodeUses { records: uses.to_vec() };
            owners.cart.import_code_uses(&caller, input).await.map_err(stop(CartClient::SERVICE))?;
        }
        Ok(outcomes)
    }

    pub(super) async fn send_gift_cards(&self, batch: Batch, rows: &[Row]) -> Result<Vec<Outcome>, Stop> {
        let (mut cards, mut emails) = (Vec::new(), Vec::new());
        for (_, record) in readable(rows) {
            let Record::GiftCard(card, email) = record else { continue };
            emails.push(email.clone().filter(|_| !card.disabled && !card.expired && !card.balance.is_zero()));
            cards.push(card.clone());
        }
        let holders = self.people(batch, emails).await?;
        let records =
            cards.into_iter().zip(&holders).map(|(card, holder)| ImportedGiftCard { user_id: holder.user_id, ..card });
        let ((owners, caller), input) =
            (self.call(PaymentsClient::SERVICE)?, ImportGiftCards { batch, records: records.collect() });
        let mut outcomes =
            owners.payments.import_gift_cards(&caller, input).await.map_err(stop(PaymentsClient::SERVICE))?.items;
        for (outcome, _) in outcomes
            .iter_mut()
            .zip(holders)
            .filter(|(it, holder)| it.effect == Effect::Created && holder.user_id.is_none())
        {
            outcome
                .messages
                .push("The card has no usable email address. Send its code from the card's page.".to_owned());
        }
        Ok(outcomes)
    }

    /// Links reviews to the users of their authors, so that erasing a customer finds them.
    pub(super) async fn with_authors(&self, batch: Batch, rows: &[Row]) -> Result<Vec<Incoming>, Stop> {
        let review = |record: &Record| if let Record::Review(review) = record { Some(review.clone()) } else { None };
        let reviews: Vec<_> = readable(rows).map(|(row, record)| (row.key, review(record))).collect();
        let emails = reviews.iter().map(|(_, review)| review.as_ref()?.email.clone()).collect();
        let authors = self.people(batch, emails).await?;
        Ok(reviews.into_iter().zip(authors).map(|((key, review), author)| Incoming { key, review, author }).collect())
    }

    /// Finds or creates the user of each address.
    async fn people(&self, batch: Batch, emails: Vec<Option<String>>) -> Result<Vec<Person>, Stop> {
        let (owners, caller) = self.call(UsersClient::SERVICE)?;
        let valid = |email: Option<String>| service::email_address::parse(&email?).ok();
        let person =
            |email| ImportedPerson { email: valid(email).unwrap_or_default(), previous_email: None, addresses: None };
        let input = ImportPeople { dry_run: batch.dry_run, people: emails.into_iter().map(person).collect() };
        let found = owners.users.import_people(&caller, input).await.map_err(stop(UsersClient::SERVICE))?.people;
        let people = found.into_iter().map(|it| {
            // In a preview, a new user has no id yet.
            let user_id = (!it.is_erased && !it.email.is_empty()).then(|| it.user_id.unwrap_or_else(UserId::new));
            Person { user_id, is_erased: it.is_erased }
        });
        Ok(people.collect())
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

    pub(super) fn call(&self, service: &'static str) -> Result<(&Owners, Caller), Stop> {
        let owners = self.owners.get().ok_or_else(|| Stop::Rejected(failure::unreachable(service)))?;
        Ok((owners, Caller::of_service(products::SERVICE, &owners.keys)?))
    }
}

/// Of a withdrawn discount, only the code is known.
fn discount(row: &Row, record: &Record) -> ImportedDiscount {
    if let Record::Discount(discount) = record {
        return (**discount).clone();
    }
    let (code, percent) = (Some(row.label.clone()), Some(Percent::HUNDRED));
    let terms = DiscountTerms { code, percent, ..DiscountTerms::new(DiscountTarget::Order) };
    ImportedDiscount { withdrawn: true, disabled: true, ..ImportedDiscount::new(terms) }
}

/// Separates the errors that every batch would get from those that a record can cause.
pub fn stop(service: &'static str) -> impl Fn(Error) -> Stop {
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
