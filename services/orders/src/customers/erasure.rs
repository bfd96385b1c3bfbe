//! The erasure of a customer: at once by staff, or after they have deleted their account. See ADR 93.
//!
//! Each step can be repeated. The users service lists a closed user until the last one, so no request is lost.

pub(crate) mod repository;

use std::time::Duration;

use chrono::{DateTime, TimeDelta, Utc};
use database::audit::{Action, Operator, Subject};
use database::{BoxFuture, Transaction};
use domain::{CustomerId, UserId};
use mail::{Due, Mail};
use orders_client::erasure::{ErasureDelay, ErasureDelayReason};
use products_client::reviews::EraseReviews;
use serde_json::{Value, json};
use service::jobs::Next;
use service::{Error, Found};
use shop_settings::Shop;
use users_client::User;
use users_client::erasure::{ErasureQuery, ErasureRequest, MAX_USERS, REQUESTS_PER_PAGE, UserIds};

use super::repository::{self as records, projection};
use super::{Customers, imported};
use crate::after_sale::links;
use crate::lifecycle::erasure;

/// The template of the email that confirms a deletion.
pub(crate) const DELETED: &str = "account_deleted";
pub(crate) const ERASE: Action = Action::named("customer.erase");
const STILL_OPEN: &str = "customer_has_open_orders";
const MAX_DELAYS: usize = 100;
/// A confirmation is queued only for this long, because its row, which prevents a second one, expires.
const CONFIRMED_WITHIN: TimeDelta = TimeDelta::days(7);
/// For this long after a request, the job polls quickly for its confirmation to be sent.
const EXPECTED_WITHIN: TimeDelta = TimeDelta::minutes(1);

/// The users and addresses of one erasure.
pub(crate) struct Person {
    /// The account, its guests and buyers without a user.
    pub users: Vec<UserId>,
    /// The address that they last gave, which may be somebody else's.
    pub contact: Option<String>,
    /// The addresses that are known to be theirs. All that is stored under these is erased.
    pub addresses: Vec<String>,
    /// When they deleted their account. What they have stored under the addresses since then stays.
    pub left_at: Option<DateTime<Utc>>,
}

impl Customers {
    /// Lists the newest orders of these users that delay their erasure.
    pub(crate) async fn delays(&self, users: &[UserId]) -> Result<Vec<ErasureDelay>, Error> {
        let found = repository::delays(&self.database().read().await?, &self.orders.config.shop.get(), users).await?;
        Ok(found.into_iter().map(|(_, delay)| delay).take(MAX_DELAYS).collect())
    }

    /// Returns the verified addresses that these users have left, except those that have a customer again.
    pub(crate) async fn former_addresses(&self, users: &[User]) -> Result<Vec<String>, Error> {
        let (db, mut unused) = (self.database().read().await?, Vec::new());
        for address in users.iter().flat_map(|user| &user.ties.former_emails) {
            if records::id_of_address(&db, address).await?.is_none() {
                unused.push(address.clone());
            }
        }
        Ok(unused)
    }

    /// Erases a person's orders, payment texts, reviews, drafts and messages. Errors: 409 while anything is open.
    pub(crate) fn erase_data(&self, person: Person) -> BoxFuture<'_, Result<(), Error>> {
        Box::pin(async move {
            let (users, shop) = (person.users.clone(), self.orders.config.shop.get());
            self.database().write(move |tx| Box::pin(async move { erase_rows(tx, &shop, &person).await })).await?;
            if let Err(error) = self.forward_erasures().await {
                tracing::warn!(?error, "cannot erase the texts of a customer's payments now; will retry");
            }
            // A review can outlast its order.
            for some in users.chunks(products_client::MAX_IDS) {
                let reviews = EraseReviews { user_ids: some.to_vec(), order_ids: Vec::new() };
                self.reviews.erase_reviews(&self.as_service()?, reviews).await?;
            }
            Ok(())
        })
    }

    /// Lets the users service delete the addresses of these closed users.
    pub(crate) async fn finish_erasure(&self, users: &[UserId]) -> Result<(), Error> {
        for some in users.chunks(MAX_USERS.into()) {
            // Users 0.6.0 lacks the route, and keeps no address.
            self.closures.finish_erasures(&self.as_service()?, UserIds { user_ids: some.to_vec() }).await.found()?;
        }
        Ok(())
    }

    /// Confirms new deletions by email, and erases the closed users who have nothing open. A failure for one of them is
    /// returned after the others.
    pub(super) async fn erase_closed_users(&self) -> Result<Next, Error> {
        let (mut next, mut after) = (Ok(Next::Interval), None);
        loop {
            // Users 0.6.0 lacks the route. Its closures are listed after its upgrade.
            let listed = self.closures.erasure_requests(&self.as_service()?, ErasureQuery { after }).await.found()?;
            let Some(requests) = listed.filter(|requests| !requests.is_empty()) else { return next };
            // A return period that was extended meanwhile must count.
            let Some(shop) = self.orders.config.shop.confirmed() else { return next };
            self.confirm_deletions(&requests).await?;
            let users = Vec::from_iter(requests.iter().flat_map(users_of));
            repository::queue_unmarked(&self.database().write_autocommit().await?, &users).await?;
            self.catch_up().await?;
            let db = self.database().read().await?;
            let delayed = Vec::from_iter(repository::delays(&db, &shop, &users).await?.into_iter().map(|(id, _)| id));
            let awaiting_email = repository::awaiting_email(&db, &users).await?;
            drop(db);
            for request in requests.iter().filter(|it| !users_of(it).any(|id| delayed.contains(&id))) {
                if !users_of(request).any(|id| awaiting_email.contains(&id)) {
                    next = Box::pin(self.erase_closed_user(request)).await.and(next);
                } else if Utc::now() < request.requested_at + EXPECTED_WITHIN {
                    next = next.and(Ok(Next::After(Duration::from_secs(1))));
                }
            }
            let Some(last) = requests.get(usize::from(REQUESTS_PER_PAGE) - 1) else { return next };
            after = Some(last.user_id);
        }
    }

    async fn confirm_deletions(&self, requests: &[ErasureRequest]) -> Result<(), Error> {
        let recent = requests.iter().filter(|request| Utc::now() < request.requested_at + CONFIRMED_WITHIN);
        let email = |request: &ErasureRequest| {
            let (id, data) = (request.user_id, json!({ "guest_ids": request.guest_ids }));
            Some(Mail::new(DELETED, id.uuid(), id, request.language?, data))
        };
        let emails = Vec::from_iter(recent.filter_map(email));
        if emails.is_empty() || !self.orders.config.sends_email.get() {
            return Ok(());
        }
        Ok(self.database().write(move |tx| Box::pin(async move { mail::record(tx, &emails).await })).await?)
    }

    /// Returns the data of the email that confirms a deletion: what the erasure waits for, with the orders' links.
    pub(crate) async fn deletion_email(&self, email: &Due) -> Result<Value, Error> {
        let mut ids: Vec<UserId> = json::from_value(email.data["guest_ids"].clone()).map_err(Error::internal)?;
        ids.push(email.user_id);
        let (users, shop) = (self.users(&ids).await?, self.orders.config.shop.get());
        let delays = repository::delays(&self.database().read().await?, &shop, &ids).await?;
        let with_link = |(buyer, delay): (UserId, ErasureDelay)| {
            let address = &users.iter().find(|user| user.id == buyer)?.email;
            let mut data = json!(delay);
            data["order_path"] = json!(links::path(&self.keys, delay.order_id, address));
            Some(data)
        };
        let delays = Vec::from_iter(delays.into_iter().take(MAX_DELAYS).filter_map(with_link));
        let is_verified = users.iter().any(|user| user.id == email.user_id && user.email_verified);
        Ok(json!({ "delays": delays, "is_verified": is_verified }))
    }

    /// Erases a closed user and their guests. The record of their address goes too, if they had verified that.
    async fn erase_closed_user(&self, request: &ErasureRequest) -> Result<(), Error> {
        let closed = self.users(&[request.user_id]).await?;
        let (mut users, mut addresses) = (Vec::from_iter(users_of(request)), self.former_addresses(&closed).await?);
        let mut record = None;
        if let Some(account) = closed.first().filter(|account| account.email_verified) {
            let db = self.database().read().await?;
            record = records::id_of_address(&db, &account.email).await?;
            if let Some(id) = record {
                let members = records::users(&db, id).await?;
                // After an interrupted erasure, the address may have a returning customer's record.
                record.take_if(|_| !members.iter().any(|member| users.contains(member)));
                users.extend(members.into_iter().filter(|id| record.is_some() && imported::is_without_user(*id)));
            }
            addresses.push(account.email.clone());
        }
        let contact = closed.into_iter().next().map(|user| user.email);
        match self
            .erase_data(Person { users: users.clone(), contact, addresses, left_at: Some(request.requested_at) })
            .await
        {
            // An invoice is still to be issued, or a withdrawal that names no order of theirs is open.
            Err(error) if error.code == STILL_OPEN => return Ok(()),
            result => result?,
        }
        let operator = self.as_service()?.operator()?;
        self.database().write(move |tx| Box::pin(leave_record(tx, record, users, operator))).await?;
        self.finish_erasure(&[request.user_id]).await
    }
}

fn users_of(request: &ErasureRequest) -> impl Iterator<Item = UserId> {
    request.guest_ids.iter().copied().chain([request.user_id])
}

async fn erase_rows(tx: &Transaction, shop: &Shop, person: &Person) -> Result<(), Error> {
    let Person { users, contact, addresses, left_at } = person;
    let delays = repository::delays(tx, shop, users).await?;
    let is_open = delays.iter().any(|(_, delay)| delay.reason != ErasureDelayReason::ReturnPeriod)
        || erasure::erase_orders_of(tx, users).await?.is_some()
        || erasure::erase_addresses(tx, addresses, users, contact.as_deref(), *left_at).await?;
    if is_open {
        let message = "this customer has an open order, return, refund or withdrawal; finish or cancel it first";
        return Err(Error::conflict(STILL_OPEN, message));
    }
    Ok(())
}

/// Takes erased users out of their records. If `own_record` goes on for a customer who has returned, it gets a new id.
async fn leave_record(
    tx: &Transaction,
    own_record: Option<CustomerId>,
    users: Vec<UserId>,
    operator: Operator,
) -> Result<(), Error> {
    projection::lock(tx).await?;
    projection::unlink(tx, &users).await?;
    if let Some(id) = own_record {
        projection::renew_id(tx, id).await?;
        operator.record(tx, ERASE, Subject::new(id.uuid())).await?;
    }
    Ok(())
}
