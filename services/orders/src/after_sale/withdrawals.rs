//! Withdrawals: the implementation of [`WithdrawalsApi`]. See `docs/merchants/after-sale.md#withdrawals`.

mod model;
pub(crate) mod repository;

use std::sync::Arc;

use database::Transaction;
use database::audit::{Action, Operator, Subject};
use domain::{OrderId, UserId};
use model::Receipt;
use orders_client::withdrawals::{
    OpenWithdrawals, OwnWithdrawals, SubmitWithdrawal, Withdrawal, WithdrawalFilter, WithdrawalReceipt, WithdrawalsApi,
};
use orders_client::{OrderNumber, OrdersClient};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Page, PageQuery, async_methods, email_address, network_of, validate};
use uuid::Uuid;

use super::links::Links;
use super::returns;
use crate::{Orders, OrdersConfig};

const COMPLETE_WITHDRAWAL: Action = Action::named("withdrawal.complete");

/// Receives withdrawals, and lists them for staff.
pub struct Withdrawals {
    orders: Arc<Orders>,
    links: Arc<Links>,
}

impl Withdrawals {
    /// Creates the feature. `links` looks up customers, and its keys hash the client networks that the rate limit counts.
    pub fn new(links: Arc<Links>) -> Arc<Withdrawals> {
        Arc::new(Withdrawals { orders: links.orders.clone(), links })
    }

    /// Returns the order that a withdrawal names, if the caller or the email address is its customer's.
    async fn own_order(&self, caller: &Caller, input: &SubmitWithdrawal) -> Result<Option<OrderId>, Error> {
        let Ok(number) = input.order_number.parse::<OrderNumber>() else { return Ok(None) };
        let db = self.orders.database.read().await?;
        let Some((order, customer)) = repository::order_with_number(&db, &number).await? else { return Ok(None) };
        drop(db);
        if caller.owns(customer) {
            return Ok(Some(order));
        }
        let email = match self.links.customer(customer).await {
            Ok(account) => account.map(|account| account.email),
            // A withdrawal has a deadline, so it is stored even if the users service is down.
            Err(error) => {
                tracing::warn!(?error, "the customer could not be looked up; comparing with the customer record");
                repository::recorded_email(&self.orders.database.read().await?, customer).await?
            }
        };
        Ok(email.filter(|email| email.eq_ignore_ascii_case(&input.email)).map(|_| order))
    }
}

/// The origin of a withdrawal.
struct Sender {
    user_id: Option<UserId>,
    /// Keyed hash of the client network.
    network: Option<String>,
    /// The order that the withdrawal names, if the sender is its customer.
    own_order: Option<OrderId>,
}

#[async_methods]
impl WithdrawalsApi for Withdrawals {
    async fn submit_withdrawal(&self, caller: &Caller, input: SubmitWithdrawal) -> Result<WithdrawalReceipt, Error> {
        let input = SubmitWithdrawal {
            name: input.name.trim().to_owned(),
            order_number: input.order_number.trim().to_owned(),
            email: email_address::normalize(&input.email),
            language: input.language,
        };
        validate(&input)?;
        // While the form may have been turned on unnoticed, accept it: a withdrawal has a deadline.
        if self.orders.config.shop.confirmed().is_some_and(|shop| !shop.withdrawal_form) {
            return Err(Error::conflict("withdrawal_form_disabled", "this shop does not offer the withdrawal form"));
        }
        let statement = (&input.name, &input.order_number, &input.email);
        let operation = Operation::new(OrdersClient::SUBMIT_WITHDRAWAL, caller, None, &statement)?;
        let hash = |address| hex::encode(self.links.keys.derive(&format!("withdrawal from {}", network_of(address))));
        let (user_id, network) = (caller.user_id(), caller.address.map(hash));
        let sender = Sender { user_id, network, own_order: self.own_order(caller, &input).await? };
        let config = self.orders.config.clone();
        idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move { submit(tx, &config, &sender, &input).await })
        })
        .await
    }

    async fn withdrawals(
        &self,
        _caller: &Caller,
        filter: WithdrawalFilter,
        page: PageQuery,
    ) -> Result<Page<Withdrawal>, Error> {
        let db = self.orders.database.read().await?;
        let rows =
            repository::list(&db, &self.orders.config.shop.get(), filter.status, page.after()?, page.rows()?).await?;
        Page::new(&page, rows, |withdrawal| withdrawal.id)
    }

    async fn open_withdrawals(&self, _caller: &Caller) -> Result<OpenWithdrawals, Error> {
        let db = self.orders.database.read().await?;
        Ok(OpenWithdrawals { count: repository::count_open(&db, &self.orders.config.shop.get()).await? })
    }

    async fn own_withdrawals(&self, caller: &Caller) -> Result<OwnWithdrawals, Error> {
        let claims = caller.user()?;
        let db = self.orders.database.read().await?;
        let own = repository::of_user(&db, claims.user_id, &claims.email).await?;
        // These ids would reveal that a guessed number exists.
        Ok(OwnWithdrawals {
            items: own.into_iter().map(|one| Withdrawal { order_id: None, return_id: None, ..one }).collect(),
        })
    }

    async fn complete_withdrawal(&self, caller: &Caller, id: Uuid) -> Result<(), Error> {
        let operation = Operation::new(OrdersClient::COMPLETE_WITHDRAWAL, caller, None, &id)?;
        let operator = caller.operator()?;
        idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move { complete(tx, &operator, id).await })
        })
        .await
    }
}

async fn submit(
    tx: &Transaction,
    config: &OrdersConfig,
    sender: &Sender,
    input: &SubmitWithdrawal,
) -> Result<WithdrawalReceipt, Error> {
    let recent = repository::lock_recent(tx, sender.network.as_deref(), &input.email).await?;
    let receipt = if model::admit(&recent)? == Receipt::Emailed && config.sends_email.get() {
        Receipt::Emailed
    } else {
        Receipt::OnScreenOnly
    };
    let stored = repository::insert(tx, input, sender.user_id, sender.network.as_deref(), receipt).await?;
    if let Some(order) = sender.own_order
        && let Some(opened) = Box::pin(returns::open_for_withdrawal(tx, config, order, stored.id)).await?
    {
        repository::link(tx, stored.id, opened).await?;
    }
    if stored.emailed {
        mail::record(tx, &model::emails(&config.shop.get(), &stored, input.language)).await?;
    }
    Ok(WithdrawalReceipt { id: stored.id, received_at: stored.received_at, emailed: stored.emailed })
}

async fn complete(tx: &Transaction, operator: &Operator, id: Uuid) -> Result<(), Error> {
    if repository::complete(tx, id).await? {
        operator.record(tx, COMPLETE_WITHDRAWAL, Subject::new(id)).await?;
    } else if !repository::exists(tx, id).await? {
        return Err(Error::not_found("withdrawal_not_found", "withdrawal not found"));
    }
    Ok(())
}
