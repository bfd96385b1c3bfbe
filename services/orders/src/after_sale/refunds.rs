//! Refunds by line item: the implementation of [`RefundsApi`], and the worker that keeps the refund ledger up to date.

mod model;
pub(crate) mod repository;
mod worker;

use std::sync::Arc;

use database::audit::{Action, Operator, Subject};
use database::{Connection, Transaction};
use domain::OrderId;
use mail::Due;
pub(crate) use model::settlement;
use model::{Audience, Selection};
use orders_client::refunds::{
    CancelOrderItems, MAX_ORDERS, OrderRefund, OrderRefundStatus, PreviewRefund, RefundOrderItems, RefundPreview,
    RefundedOrder, RefundsApi, WaiveBalance,
};
use orders_client::{Order, OrdersClient};
use payments_client::PaymentsApi;
use serde_json::Value;
use service::idempotency::{self, Operation};
use service::{Caller, Error, Permission, TokenKeys, async_methods};
pub use worker::sync_with_payments;

use super::returns;
use super::sale::repository::refunds_of;
use super::sale::{PaymentView, RefundOptions, Sale};
use crate::record::units::RefundSource;
use crate::{Orders, OrdersConfig, record};

const REFUND_ITEMS: Action = Action::named("order.refund_items");
const WAIVE_BALANCE: Action = Action::named("order.waive_balance");
const CANCEL_ITEMS: Action = Action::named("order.cancel_items");

/// Refunds and cancels units of orders.
pub struct Refunds {
    orders: Arc<Orders>,
    payments: Arc<dyn PaymentsApi>,
    keys: TokenKeys,
}

/// A refund or cancellation that an admin asks for.
struct Request {
    order_id: OrderId,
    selection: Selection,
    options: RefundOptions,
    action: Action,
}

impl Refunds {
    /// Creates the feature. `keys` sign the worker's calls to `payments`.
    pub fn new(orders: Arc<Orders>, payments: Arc<dyn PaymentsApi>, keys: TokenKeys) -> Arc<Refunds> {
        Arc::new(Refunds { orders, payments, keys })
    }

    async fn view(&self, caller: &Caller, id: OrderId) -> Result<PaymentView, Error> {
        PaymentView::for_refund(&self.orders, &*self.payments, caller, id).await
    }

    /// Tries a request in memory, and returns whether it cancels the whole order.
    async fn cancels_order(&self, view: &PaymentView, request: &Request) -> Result<bool, Error> {
        let Selection::Unshipped(items) = &request.selection else { return Ok(false) };
        let db = self.orders.database.read().await?;
        let mut sale = Sale::read(&db, request.order_id).await?;
        sale.sync(view);
        let applied = model::apply(&mut sale, Selection::Unshipped(items.clone()), request.options.clone());
        Ok(applied.is_ok_and(|applied| applied.preview.cancels_order))
    }

    async fn run(&self, caller: &Caller, operation: Operation, request: Request) -> Result<RefundedOrder, Error> {
        // A stored response is replayed without the payments service.
        if let Some(response) = self.orders.stored_responses.to(&operation).await? {
            return response;
        }
        self.orders.check_location(request.options.location_id).await?;
        let view = self.view(caller, request.order_id).await?;
        if view.sells_gift_cards() && Box::pin(self.cancels_order(&view, &request)).await? {
            Box::pin(self.orders.block_gift_cards(request.order_id)).await?;
        }
        let operator = caller.operator()?.because(request.options.reason.clone());
        let (config, order_id) = (self.orders.config.clone(), request.order_id);
        let refunded = idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move { carry_out(tx, &config, &operator, &view, request).await })
        })
        .await?;
        self.orders.report_units(&[order_id]).await;
        Ok(refunded)
    }
}

#[async_methods]
impl RefundsApi for Refunds {
    async fn refunds_of_orders(&self, caller: &Caller, ids: &[OrderId]) -> Result<Vec<OrderRefund>, Error> {
        let owner = caller.owner_filter(Permission::OrdersRead)?;
        if ids.len() > MAX_ORDERS {
            return Err(Error::invalid("ids", "too_many", format!("ids must contain at most {MAX_ORDERS} order ids")));
        }
        let db = self.orders.database.read().await?;
        let ledgers = refunds_of(&db, ids).await?;
        if ledgers.is_empty() {
            return Ok(Vec::new());
        }
        let refunded: Vec<OrderId> = ledgers.keys().copied().collect();
        let orders = record::repository::by_id(&db, &refunded).await?;
        let audience = if owner.is_none() { Audience::Staff } else { Audience::Shopper };
        let mut found = Vec::new();
        for order in orders.values().filter(|order| owner.is_none() || caller.owns(order.user_id)) {
            found.extend(ledgers[&order.id].iter().map(|refund| model::shown(order, refund, audience)));
        }
        found.sort_by_key(|refund| (refund.created_at, refund.id));
        Ok(found)
    }

    async fn preview_refund(&self, caller: &Caller, id: OrderId, input: PreviewRefund) -> Result<RefundPreview, Error> {
        let admin = caller.authenticated()?.user_id;
        model::check_preview(&input)?;
        let view = self.view(caller, id).await?;
        let db = self.orders.database.read().await?;
        let mut sale = Sale::read(&db, id).await?;
        sale.sync(&view);
        let selection = match input.return_id {
            Some(return_id) => Selection::Returned(returns::refundable_items(&db, id, return_id).await?),
            None if input.cancel => Selection::Unshipped((!input.items.is_empty()).then_some(input.items)),
            None if input.only_shipped => Selection::Units(input.items, RefundSource::Shipped),
            None => Selection::Units(input.items, RefundSource::UnshippedFirst),
        };
        let restock = input.restock.unwrap_or(input.cancel);
        let options = RefundOptions {
            amounts: input.amounts,
            shipping: input.refund_shipping,
            restock,
            ..RefundOptions::by(admin)
        };
        Ok(model::apply(&mut sale, selection, options)?.preview)
    }

    async fn refund_items(
        &self,
        caller: &Caller,
        id: OrderId,
        input: RefundOrderItems,
    ) -> Result<RefundedOrder, Error> {
        let admin = caller.authenticated()?.user_id;
        model::check_reason(input.reason.as_deref())?;
        if input.location_id.is_some() && !input.restock {
            return Err(Error::invalid("location_id", "invalid", "needs restock"));
        }
        let operation = Operation::new(OrdersClient::REFUND_ITEMS, caller, None, &(id, &input))?;
        let options = RefundOptions {
            shipping: input.refund_shipping,
            amounts: input.amounts,
            restock: input.restock,
            location_id: input.location_id,
            record_later: input.record_later,
            destination: input.destination,
            reason: input.reason,
            expected_amount: input.expected_amount,
            ..RefundOptions::by(admin)
        };
        let source = if input.only_shipped { RefundSource::Shipped } else { RefundSource::UnshippedFirst };
        let selection = Selection::Units(input.items, source);
        Box::pin(self.run(caller, operation, Request { order_id: id, selection, options, action: REFUND_ITEMS })).await
    }

    async fn waive_balance(&self, caller: &Caller, id: OrderId, input: WaiveBalance) -> Result<RefundedOrder, Error> {
        let admin = caller.authenticated()?.user_id;
        model::check_reason(input.reason.as_deref())?;
        let operation = Operation::new(OrdersClient::WAIVE_BALANCE, caller, None, &(id, &input))?;
        let options = RefundOptions {
            reason: input.reason,
            expected_amount: input.expected_balance_due,
            ..RefundOptions::by(admin)
        };
        let request = Request { order_id: id, selection: Selection::Balance, options, action: WAIVE_BALANCE };
        Box::pin(self.run(caller, operation, request)).await
    }

    async fn cancel_items(
        &self,
        caller: &Caller,
        id: OrderId,
        input: CancelOrderItems,
    ) -> Result<RefundedOrder, Error> {
        let admin = caller.authenticated()?.user_id;
        model::check_reason(input.reason.as_deref())?;
        let operation = Operation::new(OrdersClient::CANCEL_ITEMS, caller, None, &(id, &input))?;
        let options = RefundOptions {
            shipping: input.refund_shipping,
            restock: input.restock.unwrap_or(true),
            record_later: input.record_later,
            destination: input.destination,
            reason: input.reason,
            expected_amount: input.expected_amount,
            ..RefundOptions::by(admin)
        };
        let selection = Selection::Unshipped(input.items);
        Box::pin(self.run(caller, operation, Request { order_id: id, selection, options, action: CANCEL_ITEMS })).await
    }
}

async fn carry_out(
    tx: &Transaction,
    config: &OrdersConfig,
    operator: &Operator,
    view: &PaymentView,
    request: Request,
) -> Result<RefundedOrder, Error> {
    let mut sale = Box::pin(Sale::lock(tx, request.order_id)).await?;
    // If the view is outdated, the change that outdated it has read the payment too. Payments is the last guard.
    sale.sync(view);
    let applied = model::apply(&mut sale, request.selection, request.options)?;
    let email = config.sends_email.get().then(|| model::email(&sale, &applied, &config.shop.get())).flatten();
    let subject = Subject::of_saga(request.order_id.uuid(), sale.order.correlation_id);
    Box::pin(super::fulfillments::save_and_complete(tx, config, sale)).await?;
    mail::record(tx, email.as_slice()).await?;
    operator.record(tx, request.action, subject).await?;
    let order = record::repository::order(tx, request.order_id).await?;
    let refund = applied.refund.map(|refund| model::shown(&order, &refund, Audience::Staff));
    Ok(RefundedOrder { order, refund })
}

/// Returns an order's refunds as its shopper sees them, oldest first.
pub(crate) async fn for_shopper(db: &Connection, order: &Order) -> Result<Vec<OrderRefund>, Error> {
    let refunds = refunds_of(db, &[order.id]).await?.remove(&order.id).unwrap_or_default();
    Ok(refunds.iter().map(|refund| model::shown(order, refund, Audience::Shopper)).collect())
}

/// Adds the variables about refunds and edits to the data of an order's email.
pub(crate) async fn add_email_data(orders: &Orders, email: &Due, order: &Order, data: &mut Value) -> Result<(), Error> {
    for name in ["refund", "settlement", "edit"] {
        if let Some(value) = email.data.get(name).filter(|value| !value.is_null()) {
            data[name] = value.clone();
        }
    }
    if email.template == "order_cancelled" {
        let db = orders.database.read().await?;
        // Without an earlier refund, the cancellation's own is the whole total.
        let is_part = |refund: &OrderRefund| {
            refund.status != OrderRefundStatus::Failed && !refund.amount.is_zero() && refund.amount != order.total
        };
        data["partly_refunded"] = for_shopper(&db, order).await?.iter().any(is_part).into();
    }
    Ok(())
}
