//! Loads and saves an [`Account`] with its payments, refunds and events.

use std::collections::HashMap;

use database::{Command, Connection, Row, Transaction, outbox};
use domain::{EventId, GiftCardLine, Language, Money, MoneyError, OrderId, PaymentId, RefundId};
use events::{BalanceChanged, Draft, Event, PaymentFailed, PaymentProcessed, PaymentRefunded};
use json::Json;
use payments_client::RefundStatus;
use payments_client::accounts::{Credit, OrderAccount};

use super::model::{Account, Effect, Stage};
use crate::gift_cards::{self, Owner, cover};
use crate::model::{Failure, Payment, STORE_CREDIT};
use crate::repository::{self, StoreError};
use crate::{Providers, SERVICE, announce, holds};

database::statements! {
    ACCOUNTS = "SELECT order_id, stage, currency, billed, offset_total, received, balance_due, replied_to, gift_cards_sold, version
         FROM accounts WHERE order_id = ANY($1)";
    CREDITS = "SELECT order_id, id, amount, offset_amount, currency, created_at
         FROM account_credits WHERE order_id = ANY($1) ORDER BY created_at, id";
    CREDIT_EXISTS = "SELECT FROM account_credits WHERE id = $1";
    SAVE_ACCOUNT = "INSERT INTO accounts
             (order_id, stage, currency, billed, offset_total, received, balance_due, replied_to, gift_cards_sold, version)
         VALUES ($1, $2, $3::text, $4, $5, $6, $7, $8, $9, $10)
         ON CONFLICT (order_id) DO UPDATE
         SET stage = $2, billed = $4, offset_total = $5, received = $6, balance_due = $7, replied_to = $8, version = $10";
    INSERT_CREDIT = "INSERT INTO account_credits (id, order_id, amount, offset_amount, currency) VALUES ($1, $2, $3, $4, $5::text)";
    /// A page at Stripe lasts at most a day.
    ADD_PAYMENT = "INSERT INTO payments (id, added_to, amount, payment_method, provider, method_used, language, status, due_at,
                               user_id, currency, correlation_id, requested_by, order_number)
         SELECT $1, order_id, $3, $4, $5, $6, coalesce($7, language), 'pending', now() + interval '23 hours',
                user_id, currency, correlation_id, requested_by, order_number
         FROM payments WHERE order_id = $2";
    SAVE_TERMS = "UPDATE payments SET amount = $2, refund_requested_by = $3, refund_reason = $4 WHERE id = $1";
    /// Makes the payment overdue, so that its next call voids it.
    CLOSE_PAGE = "UPDATE payments SET due_at = now() - interval '2 minutes',
             next_attempt_at = CASE WHEN lease IS NULL THEN now() ELSE next_attempt_at END
         WHERE id = $1";
    MARK_REVIEWED = "UPDATE payments SET in_account = true, needs_review = false
         WHERE id = ANY($1) AND (needs_review OR NOT in_account)";
    MARK_AS_TEST = "UPDATE payments SET test = true, updated_at = now() WHERE id = ANY($1) AND test IS NOT TRUE";
    TO_REVIEW = "SELECT id, coalesce(order_id, added_to) AS order_id FROM payments
         WHERE needs_review AND id > $1 ORDER BY id LIMIT 100";
}

/// A locked account, and what is needed to save it.
pub(crate) struct Locked {
    pub account: Account,
    /// The provider of each stored payment, by position.
    pub providers: Vec<String>,
    pub gift_cards_sold: Vec<GiftCardLine>,
    /// The last characters of the gift cards of new payments.
    pub cards_used: HashMap<PaymentId, String>,
    /// Language of a new payment page.
    pub language: Option<Language>,
    /// Sum of the captures that need no `BalanceChanged` any more.
    pub received: Money,
    loaded: Account,
    version: i64,
    drafts: Vec<Draft>,
}

impl Locked {
    /// Locks an order's payments, and loads or opens its account. `None` if the order never requested a payment.
    pub async fn load(tx: &Transaction, order_id: OrderId) -> Result<Option<Locked>, StoreError> {
        let Some((provider, checkout)) = repository::lock_payment_of_order(tx, order_id).await? else {
            return Ok(None);
        };
        let Some(mut account) = Account::open(checkout, Vec::new()) else { return Ok(None) };
        let mut providers = vec![provider];
        for (provider, payment) in repository::lock_added_payments(tx, order_id).await? {
            providers.push(provider);
            account.payments.push(payment);
        }
        for payment in &account.payments {
            account.refunds.extend(repository::lock_refunds(tx, payment.id).await?);
        }
        let (mut received, mut version, mut gift_cards_sold) =
            (account.captured()?, account.checkout().version, Vec::new());
        if let Some(row) = tx.query_opt(ACCOUNTS, &[&vec![order_id]]).await? {
            account.stage = match row.get("stage") {
                "awaiting" => Stage::Awaiting,
                "accepted" => Stage::Accepted,
                _ => Stage::Failed,
            };
            (account.billed, account.offset) = (money(&row, "billed")?, money(&row, "offset_total")?);
            account.replied_to = row.get("replied_to");
            (received, version) = (money(&row, "received")?, row.get("version"));
            Json(gift_cards_sold) = row.get("gift_cards_sold");
        }
        let (loaded, cards_used, drafts) = (account.clone(), HashMap::new(), Vec::new());
        Ok(Some(Locked {
            account,
            providers,
            gift_cards_sold,
            cards_used,
            language: None,
            received,
            loaded,
            version,
            drafts,
        }))
    }

    /// Returns whether this change has raised the order's total.
    pub fn is_raised(&self) -> bool {
        self.loaded.stage == Stage::Accepted && self.account.billed != self.loaded.billed
    }

    /// Returns the order as the owner of new gift cards.
    pub fn owner(&self) -> Owner {
        let Payment { order_id, user_id, .. } = *self.account.checkout();
        Owner { order_id, user_id, test: self.account.is_test() }
    }

    /// Adds an event for [`Locked::save`] to publish.
    pub fn publish(&mut self, event: &impl Event, cause: Option<EventId>) {
        self.version += 1;
        let draft = Draft::new(event, self.version, self.account.checkout().correlation_id, SERVICE);
        self.drafts.push(announce::caused(draft, cause));
    }

    /// Reviews the account, and writes all changes and their events.
    pub async fn save(mut self, tx: &Transaction, providers: &Providers) -> Result<(), StoreError> {
        self.account.review()?;
        self.announce()?;
        let owner = self.owner();
        if !self.gift_cards_sold.is_empty()
            && (self.loaded.stage, self.account.stage) == (Stage::Awaiting, Stage::Accepted)
        {
            for issued in gift_cards::issue_sold(tx, &owner, &self.gift_cards_sold).await? {
                self.publish(&issued, None);
            }
        }
        tx.all(&self.commands(providers)?).await?;
        let Locked { account, loaded, .. } = &self;
        // Saving releases a lease, so save only what has changed and has no call in progress.
        let changed =
            account.payments.iter().filter(|payment| payment.is_settled() && !loaded.payments.contains(payment));
        repository::save_payments(tx, &Vec::from_iter(changed)).await?;
        repository::insert_refunds(tx, &account.refunds[loaded.refunds.len()..]).await?;
        let ended =
            account.refunds.iter().filter(|it| it.status != RefundStatus::Pending && !loaded.refunds.contains(it));
        repository::save_refunds(tx, &Vec::from_iter(ended.cloned())).await?;
        let has_credit = account.refunds.iter().any(|refund| refund.provider_ref.as_deref() == Some(STORE_CREDIT));
        if account.stage == Stage::Accepted && (has_credit || !self.gift_cards_sold.is_empty()) {
            Box::pin(cover::settle(tx, owner.order_id)).await?;
            cover::settle_funders(tx, owner.order_id).await?;
        }
        let ids: Vec<PaymentId> = account.payments.iter().map(|payment| payment.id).collect();
        tx.execute(MARK_REVIEWED, &[&ids]).await?;
        Ok(outbox::record(tx, &self.drafts).await?)
    }

    fn announce(&mut self) -> Result<(), MoneyError> {
        let Payment { id: payment_id, order_id, requested_by, test, .. } = *self.account.checkout();
        let (amount, due) = (self.account.captured()?, self.account.due()?);
        // The order may be copying an earlier balance at this moment, so it must hear of the last one too.
        let mut has_new_balance = self.is_raised() || self.version > 0 && self.account.stage != self.loaded.stage;
        has_new_balance |= self.loaded.checkout().open_hold().is_some() && self.account.checkout().has_failed();
        for effect in self.account.effects.clone() {
            match effect {
                Effect::Accept => {
                    let (balance_due, test) = ((!due.is_zero()).then_some(due), self.owner().test);
                    let held = Some(self.account.held()).filter(|held| !held.is_zero());
                    let event = PaymentProcessed { order_id, payment_id, amount, balance_due, held, test };
                    self.publish(&event, requested_by);
                    self.received = amount;
                }
                Effect::Fail => {
                    let Failure { code, reason } =
                        self.account.checkout().failure.clone().unwrap_or_else(Failure::called_off);
                    self.publish(&PaymentFailed { order_id, payment_id, code, reason, test }, requested_by);
                }
                Effect::AllRefunded(cause) => {
                    let event =
                        PaymentRefunded { order_id, payment_id: Some(payment_id), amount: None, complete: true };
                    self.publish(&event, Some(cause));
                }
                Effect::Refunded(id) => {
                    let refund = self.account.refunds.iter().find(|refund| refund.id == id);
                    let payment =
                        self.account.payments.iter().find(|it| refund.is_some_and(|refund| refund.payment_id == it.id));
                    self.drafts
                        .extend(payment.zip(refund).map(|(payment, refund)| announce::refunded(payment, refund)));
                }
                Effect::Credit { offset, .. } => has_new_balance |= !offset.is_zero(),
                Effect::ClosePage(_) => {}
            }
        }
        let (received, offset) = (amount.minus(self.received)?, self.account.offset.minus(self.loaded.offset)?);
        if has_new_balance || !received.is_zero() {
            self.publish(&BalanceChanged { order_id, balance_due: due, received, offset }, None);
        }
        Ok(())
    }

    fn commands<'a>(&'a self, providers: &'a Providers) -> Result<Vec<Command<'a>>, MoneyError> {
        let account = &self.account;
        let (order_id, currency) = (account.checkout().order_id, account.billed.currency().code());
        let stage = match account.stage {
            Stage::Awaiting => "awaiting",
            Stage::Accepted => "accepted",
            Stage::Failed => "failed",
        };
        let save = Command::new(SAVE_ACCOUNT).with(order_id).with(stage).with(currency);
        let amounts = [account.billed, account.offset, account.captured()?, account.due()?];
        let save = amounts.iter().fold(save, |save, amount| save.with(amount.decimal()));
        let mut commands = vec![save.with(account.replied_to).with(Json(&self.gift_cards_sold)).with(self.version)];
        for (position, payment) in account.payments.iter().enumerate() {
            let Some(bill) = payment.bill.as_ref().filter(|_| !self.loaded.payments.contains(payment)) else {
                continue;
            };
            if position >= self.loaded.payments.len() {
                let card = self.cards_used.get(&payment.id);
                let provider =
                    if card.is_some() { bill.method.as_str() } else { providers.name_for(&bill.method, bill.amount) };
                let add = Command::new(ADD_PAYMENT).with(payment.id).with(order_id).with(bill.amount.decimal());
                commands
                    .push(add.with(&bill.method).with(provider).with(card).with(self.language.map(Language::as_str)));
            }
            let (cause, reason) = payment.refund_request.as_ref().map(|it| (it.requested_by, &it.reason)).unzip();
            commands
                .push(Command::new(SAVE_TERMS).with(payment.id).with(bill.amount.decimal()).with(cause).with(reason));
            commands.extend(payment.hold.map(|hold| holds::save(payment.id, hold)));
        }
        commands.extend(account.effects.iter().filter_map(|effect| match *effect {
            Effect::ClosePage(id) => Some(Command::new(CLOSE_PAGE).with(id)),
            Effect::Credit { id, amount, offset } => {
                let insert = Command::new(INSERT_CREDIT).with(id).with(order_id);
                Some(insert.with(amount.decimal()).with(offset.decimal()).with(currency))
            }
            Effect::Accept | Effect::Fail | Effect::AllRefunded(_) | Effect::Refunded(_) => None,
        }));
        Ok(commands)
    }
}

/// Marks the payments of a locked account as tests. Returns whether that changed any.
pub(super) async fn mark_as_test(tx: &Transaction, account: &Account) -> Result<bool, StoreError> {
    let ids: Vec<PaymentId> = account.payments.iter().map(|payment| payment.id).collect();
    Ok(tx.execute(MARK_AS_TEST, &[&ids]).await? > 0)
}

pub(super) async fn has_credit(db: &Connection, id: RefundId) -> Result<bool, StoreError> {
    Ok(db.query_opt(CREDIT_EXISTS, &[&id]).await?.is_some())
}

/// Returns whether an order's account has yet to reply to its payment request.
pub(crate) async fn is_awaiting(db: &Connection, order_id: OrderId) -> Result<bool, StoreError> {
    Ok(db.query_opt(ACCOUNTS, &[&vec![order_id]]).await?.is_some_and(|row| row.get::<_, &str>("stage") == "awaiting"))
}

/// Returns the next changed payments whose accounts need a review, with their orders.
pub(super) async fn to_review(db: &Connection, after: PaymentId) -> Result<Vec<(PaymentId, OrderId)>, StoreError> {
    Ok(db.query(TO_REVIEW, &[&after]).await?.iter().map(|row| (row.get("id"), row.get("order_id"))).collect())
}

/// Loads accounts for the API. Credits are read first, so that a balance includes every credit that is listed.
pub(crate) async fn shown(db: &Connection, orders: &[OrderId]) -> Result<HashMap<OrderId, OrderAccount>, StoreError> {
    let mut credits: HashMap<OrderId, Vec<Credit>> = HashMap::new();
    for row in db.query(CREDITS, &[&orders]).await? {
        let (amount, offset) = (money(&row, "amount")?, money(&row, "offset_amount")?);
        let credit = Credit { id: row.get("id"), amount, offset, created_at: row.get("created_at") };
        credits.entry(row.get("order_id")).or_default().push(credit);
    }
    let rows = db.query(ACCOUNTS, &[&orders]).await?;
    let account = |row: &Row| {
        let order_id: OrderId = row.get("order_id");
        let credits = credits.remove(&order_id).unwrap_or_default();
        Ok((order_id, OrderAccount { billed: money(row, "billed")?, balance_due: money(row, "balance_due")?, credits }))
    };
    rows.iter().map(account).collect()
}

fn money(row: &Row, column: &str) -> Result<Money, MoneyError> {
    Money::from_decimal(row.get(column), row.get::<_, &str>("currency").parse()?)
}
