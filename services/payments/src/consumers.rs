//! Event consumers for the orders service's payment and refund requests.
//!
//! The handler only stores the requests. The worker calls the provider after the commit.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use database::{Transaction, outbox};
use domain::payment_method;
use domain::{EventId, OrderId, PaymentId};
use events::topology::{Exchange, QUEUES};
use events::{DecodeError, Envelope, Event, ItemRefundRequested, OrderEdited, PaymentRequested, RefundRequested};
use messaging::{Consumer, Handler, HandlerError};
use payments_client::hosted::MANUAL_PROVIDER;
use service::async_methods;
use uuid::Uuid;

use crate::model::Payment;
use crate::provider::Charge;
use crate::recorder::begin_refund;
use crate::repository::{self, NewPayment, NewRefundRequest, StoreError};
use crate::worker::{Call, Worker};
use crate::{Payments, SERVICE, accounts, announce, hosted, item_refunds};

/// Returns the consumers of this service.
pub fn consumers(service: &Arc<Payments>) -> Vec<Consumer> {
    QUEUES
        .iter()
        .filter(|queue| queue.service == SERVICE && queue.exchange == Exchange::Orders)
        .map(|queue| Consumer {
            queue,
            database: service.database.clone(),
            handler: Arc::new(OrdersHandler { worker: Arc::clone(&service.worker) }),
        })
        .collect()
}

struct OrdersHandler {
    worker: Arc<Worker>,
}

#[async_methods]
impl Handler for OrdersHandler {
    async fn handle(&self, tx: &Transaction, batch: &[Envelope]) -> Result<(), HandlerError> {
        let (mut requests, mut refunds) = (Vec::new(), Vec::new());
        let mut by_item: Vec<ItemRefundRequested> = Vec::new();
        for envelope in batch {
            if envelope.is::<PaymentRequested>() {
                requests.push(new_payment(envelope)?);
            } else if envelope.is::<RefundRequested>() {
                refunds.push(new_refund_request(envelope)?);
            } else if envelope.is::<ItemRefundRequested>() {
                by_item.push(envelope.decode()?);
            } else if envelope.is::<OrderEdited>() {
                // The request for an edit's refund carries the new total itself.
                if let OrderEdited { order_id, total, refund_id: None, .. } = envelope.decode()? {
                    Box::pin(accounts::adjust(tx, &self.worker, order_id, Some(total), None)).await?;
                    let worker = Arc::clone(&self.worker);
                    tx.after_commit(move || worker.nudge());
                }
            } else {
                return Err(DecodeError::UnknownType(envelope.event_type.clone()).into());
            }
        }
        // Before full refunds, which take all that is left.
        if !by_item.is_empty() {
            self.refund_items(tx, by_item).await?;
        }
        // Refunds first, so that an order cancelled in the same batch is never charged.
        if !refunds.is_empty() {
            self.request_refunds(tx, refunds).await?;
        }
        if !requests.is_empty() {
            self.request_payments(tx, requests).await?;
        }
        Ok(())
    }
}

impl OrdersHandler {
    /// Stores payment requests. As many as there are free slots are pre-leased to this process and charged after the
    /// commit. A request that arrives after its order's deadline, e.g. after a consumer outage, is never charged.
    async fn request_payments(&self, tx: &Transaction, wanted: Vec<NewPayment>) -> Result<(), StoreError> {
        // Another replica may just have connected the provider.
        if wanted.iter().any(|new| self.lacks_provider(new)) {
            self.worker.connections.refresh(tx).await?;
        }
        let (providers, lease_time) = (self.worker.providers(), self.worker.config.lease);
        let (lease, mut free, mut leaves_some) = (Uuid::new_v4(), self.worker.free_slots(), false);
        let mut by_provider: BTreeMap<&str, Vec<NewPayment>> = BTreeMap::new();
        for mut new in wanted {
            let provider = providers.name_for(&new.method, new.amount);
            // A gift card can still decline the payment.
            if free > 0 && provider == providers.current().name() && !new.needs_account() {
                new.lease = Some(lease);
                free -= 1;
            }
            leaves_some |= new.lease.is_none() && provider != MANUAL_PROVIDER;
            by_provider.entry(provider).or_default().push(new);
        }
        let mut stored = HashMap::new();
        for (provider, wanted) in &by_provider {
            stored.extend(repository::insert_payments(tx, wanted, provider, lease_time).await?);
        }
        let wanted: Vec<NewPayment> = by_provider.into_values().flatten().collect();
        let is_deferred = |new: &&NewPayment| {
            (payment_method::is_deferred(&new.method) || new.needs_account()) && stored.contains_key(&new.id)
        };
        let deferred: Vec<&NewPayment> = wanted.iter().filter(is_deferred).collect();
        hosted::store_details(tx, &deferred).await?;
        let (mut received, mut with_account) = (Vec::new(), Vec::new());
        let (mut calls, mut late, mut repeated) = (Vec::new(), Vec::new(), Vec::new());
        for new in wanted {
            let is_late = stored.remove(&new.id);
            if new.needs_account() && is_late.is_some_and(|is_late| !is_late || new.received) {
                with_account.push(new.clone());
            }
            match is_late {
                None => repeated.push(new),
                Some(_) if new.received => received.push(new.order_id),
                Some(true) => late.push(new),
                Some(false) if new.lease.is_some() => calls.push(charge(new)),
                Some(false) => {}
            }
        }
        if !with_account.is_empty() {
            Box::pin(accounts::open(tx, &self.worker, &with_account)).await?;
        }
        if !received.is_empty() {
            hosted::capture_received(tx, &received).await?;
        }
        if !late.is_empty() {
            expire_payments(tx, &late).await?;
        }
        if !repeated.is_empty() {
            reply_again(tx, &self.worker, &repeated).await?;
        }
        let worker = Arc::clone(&self.worker);
        tx.after_commit(move || {
            worker.start(providers.current(), lease, calls);
            if leaves_some {
                worker.nudge();
            }
        });
        Ok(())
    }

    /// Returns whether the payment would be declined because its provider is not connected.
    fn lacks_provider(&self, new: &NewPayment) -> bool {
        if new.amount.is_zero() || payment_method::is_manual(&new.method) {
            return false;
        }
        let is_live = || self.worker.config.shop.get().live;
        self.worker.providers().for_method(&new.method).is_none_or(|it| !it.works_live() && is_live())
    }

    async fn refund_items(&self, tx: &Transaction, mut wanted: Vec<ItemRefundRequested>) -> Result<(), HandlerError> {
        self.worker.connections.refresh(tx).await.map_err(StoreError::from)?;
        wanted.sort_by_key(|request| (request.order_id, request.refund_id));
        for request in wanted {
            item_refunds::store(tx, &self.worker, request).await?;
        }
        let worker = Arc::clone(&self.worker);
        tx.after_commit(move || worker.nudge());
        Ok(())
    }

    async fn request_refunds(&self, tx: &Transaction, wanted: Vec<NewRefundRequest>) -> Result<(), StoreError> {
        // If an order has several requests in one batch, reply only to the latest.
        let wanted: HashMap<OrderId, NewRefundRequest> = wanted.into_iter().map(|new| (new.order_id, new)).collect();
        let wanted: Vec<NewRefundRequest> = wanted.into_values().collect();
        let mut payments = repository::request_refunds(tx, &wanted, self.worker.providers().current().name()).await?;
        let (mut refunds, mut drafts) = (Vec::new(), Vec::new());
        for payment in &mut payments {
            begin_refund(payment, &mut refunds, &mut drafts)?;
        }
        // Unsettled payments are unchanged and may be leased to another worker, so do not save them.
        let changed: Vec<&Payment> = payments.iter().filter(|payment| payment.is_settled()).collect();
        repository::save_payments(tx, &changed).await?;
        repository::insert_refunds(tx, &refunds).await?;
        outbox::record(tx, &drafts).await?;
        let worker = Arc::clone(&self.worker);
        tx.after_commit(move || {
            worker.nudge();
            worker.review_due.notify_one();
        });
        Ok(())
    }
}

/// Fails newly stored payments whose deadline has passed, without charging them.
async fn expire_payments(tx: &Transaction, late: &[NewPayment]) -> Result<(), StoreError> {
    let orders: Vec<OrderId> = late.iter().map(|new| new.order_id).collect();
    let mut payments = repository::lock_payments_of_orders(tx, &orders).await?;
    let mut drafts = Vec::with_capacity(payments.len());
    for payment in &mut payments {
        tracing::warn!(order_id = %payment.order_id, correlation_id = %payment.correlation_id,
            "payment request arrived after the order's deadline; not charging");
        let reply = payment.expire();
        drafts.extend(announce::reply(payment, reply, payment.requested_by));
    }
    repository::save_payments(tx, &payments.iter().collect::<Vec<_>>()).await?;
    outbox::record(tx, &drafts).await?;
    Ok(())
}

/// Replies to duplicate payment requests by publishing the result again, if it is known.
async fn reply_again(tx: &Transaction, worker: &Worker, repeated: &[NewPayment]) -> Result<(), StoreError> {
    let causes: HashMap<OrderId, EventId> = repeated.iter().map(|new| (new.order_id, new.requested_by)).collect();
    let orders: Vec<OrderId> = causes.keys().copied().collect();
    let payments = repository::lock_payments_of_orders(tx, &orders).await?;
    for payment in payments.iter().filter(|payment| payment.in_account) {
        Box::pin(accounts::reply_again(tx, worker, payment.order_id)).await?;
    }
    let drafts: Vec<_> = payments
        .iter()
        .filter_map(|payment| {
            let cause = causes.get(&payment.order_id).copied();
            payment.repeated_reply().and_then(|reply| announce::reply(payment, reply, cause))
        })
        .collect();
    outbox::record(tx, &drafts).await?;
    Ok(())
}

fn new_payment(envelope: &Envelope) -> Result<NewPayment, HandlerError> {
    let mut event: PaymentRequested = envelope.decode()?;
    if event.amount.is_negative() {
        return Err(HandlerError::Reject(format!("{} has a negative amount", PaymentRequested::TYPE)));
    }
    Ok(NewPayment {
        // Derived from the order id, so that the provider's idempotency key stays the same even if this database loses
        // the payment.
        id: PaymentId(event.order_id.uuid()),
        order_id: event.order_id,
        user_id: event.user_id,
        amount: accounts::cover(event.amount, &mut event.gift_cards).map_err(StoreError::from)?,
        hold: event.hold && event.payment_method == payment_method::HOSTED,
        method: event.payment_method,
        correlation_id: envelope.correlation_id,
        requested_by: envelope.event_id,
        due_at: event.due_at,
        lease: None,
        order_number: event.order_number,
        email: event.email,
        ship_to: event.shipping_address,
        language: event.language,
        received: event.received,
        gift_cards: event.gift_cards,
        gift_cards_sold: event.gift_cards_sold,
    })
}

fn new_refund_request(envelope: &Envelope) -> Result<NewRefundRequest, HandlerError> {
    let event: RefundRequested = envelope.decode()?;
    Ok(NewRefundRequest {
        order_id: event.order_id,
        user_id: event.user_id,
        correlation_id: envelope.correlation_id,
        requested_by: envelope.event_id,
        reason: event.reason,
    })
}

fn charge(new: NewPayment) -> Call {
    Call::Charge(Charge { key: new.id, order_id: new.order_id, amount: new.amount, method: new.method })
}
