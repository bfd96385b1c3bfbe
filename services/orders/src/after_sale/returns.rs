//! Returns: the implementation of [`ReturnsApi`]. See `docs/merchants/after-sale.md`.

pub(crate) mod emails;
mod model;
pub(crate) mod repository;

use std::collections::BTreeSet;
use std::sync::Arc;

use database::audit::{Action, Subject};
use database::{Connection, Transaction};
use domain::{Market, OrderId, ReturnId};
use model::Effects;
use orders_client::returns::{
    ApproveReturn, DeclineReturn, MAX_ORDERS, OpenReturns, OrderReturns, ReceiveReturn, RefundReturn, RequestReturn,
    Return, ReturnFilter, ReturnMessage, ReturnReason, ReturnStatus, ReturnStep, ReturnsApi,
};
use orders_client::{ItemQuantity, Order, OrdersClient};
use payments_client::PaymentsApi;
use products_client::{Product, ProductsApi};
use service::idempotency::{self, Operation};
use service::{Caller, Endpoint, Error, Page, PageQuery, Permission, async_methods, validate};
use uuid::Uuid;

use super::links::Links;
use super::sale::{PaymentView, Sale};
use super::withdrawals;
use crate::checkout::model::Step;
use crate::checkout::runner;
use crate::checkout::saga::Input;
use crate::record::model::not_found;
use crate::record::occasions;
use crate::{Orders, OrdersConfig};

/// Takes return requests, and the steps of staff.
pub struct Returns {
    orders: Arc<Orders>,
    links: Arc<Links>,
    payments: Arc<dyn PaymentsApi>,
    products: Arc<dyn ProductsApi>,
}

impl Returns {
    /// Creates the feature. `links` checks the tokens of order links. `payments` is read before a refund, and
    /// `products` for a requested exchange.
    pub fn new(links: Arc<Links>, payments: Arc<dyn PaymentsApi>, products: Arc<dyn ProductsApi>) -> Arc<Returns> {
        Arc::new(Returns { orders: links.orders.clone(), links, payments, products })
    }

    /// Returns the order if the caller has ORDERS_WRITE, owns it or has the token of its link. Errors: `order_not_found`.
    async fn authorise(&self, caller: &Caller, id: OrderId, token: Option<String>) -> Result<Order, Error> {
        let order = self.orders.by_id.find(id).await?.ok_or_else(not_found)?;
        if caller.can(Permission::OrdersWrite) || caller.owns(order.user_id) {
            return Ok(order);
        }
        self.links.order_of(id, &token.ok_or_else(not_found)?).await
    }

    /// Reads the wanted and the returned variants of a request's exchanges, as a visitor sees them.
    async fn variants(&self, caller: &Caller, order: &Order, input: &RequestReturn) -> Result<Vec<Product>, Error> {
        if input.exchanges.is_empty() {
            return Ok(Vec::new());
        }
        let returned = order.items.iter().filter(|line| input.exchanges.iter().any(|it| line.id == Some(it.item_id)));
        let ids = returned.map(|line| line.product_id).chain(input.exchanges.iter().map(|it| it.product_id));
        let ids = Vec::from_iter(BTreeSet::from_iter(ids));
        let visitor = Caller::anonymous(caller.correlation_id).in_market(Market::default(), order.language);
        self.products.products_by_ids(&visitor, &ids).await
    }

    /// Reads the order's payment if the step may refund something.
    async fn payment(&self, caller: &Caller, id: ReturnId, step: &ReturnStep) -> Result<Option<PaymentView>, Error> {
        let db = self.orders.database.read().await?;
        let found = repository::find(&db, id).await?;
        drop(db);
        let may_refund = |it: &Return| {
            matches!((step, it.withdrawal_id), (ReturnStep::Refund(_), _) | (ReturnStep::Approve(_), Some(_)))
        };
        let is_requested = found.as_ref().is_some_and(|it| it.status == ReturnStatus::Requested);
        let Some(order) = found.filter(may_refund).map(|it| it.order_id) else { return Ok(None) };
        if matches!(step, ReturnStep::Approve(_)) && is_requested && caller.can(Permission::RefundsWrite) {
            Box::pin(self.orders.block_gift_cards(order)).await?;
        }
        PaymentView::for_refund(&self.orders, &*self.payments, caller, order).await.map(Some)
    }

    async fn take_step(&self, caller: &Caller, id: ReturnId, step: ReturnStep) -> Result<Return, Error> {
        let (endpoint, _, _) = names(&step);
        let operation = Operation::new(endpoint, caller, None, &(id, &step))?;
        let payment = self.payment(caller, id, &step).await?;
        let location = if let ReturnStep::Receive(input) = &step { input.location_id } else { None };
        let located = self.orders.check_location(location).await;
        let restocks = matches!(&step, ReturnStep::Receive(input) if input.restock);
        let (caller, config) = (caller.clone(), self.orders.config.clone());
        let changed: Return = idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move {
                // Only here, so that a retry gets its stored response.
                located?;
                advance(tx, &config, &caller, id, &step, payment.as_ref()).await
            })
        })
        .await?;
        self.orders.report_units(restocks.then_some(changed.order_id).as_slice()).await;
        Ok(changed)
    }
}

#[async_methods]
impl ReturnsApi for Returns {
    async fn request_return(&self, caller: &Caller, order: OrderId, mut input: RequestReturn) -> Result<Return, Error> {
        validate(&input)?;
        let found = self.authorise(caller, order, input.token.take()).await?;
        if input.notify_customer == Some(false) {
            caller.require(Permission::OrdersWrite)?;
        }
        let held = Some(order.uuid());
        let operation = Operation::new(OrdersClient::REQUEST_RETURN, caller, held, &(order, &input))?;
        let variants = self.variants(caller, &found, &input).await;
        let (caller, config) = (caller.clone(), self.orders.config.clone());
        idempotency::write(&self.orders.database, operation, move |tx| {
            // A failed read is returned only here, so that a retry gets its stored response.
            Box::pin(async move { request(tx, &config, &caller, order, &input, &variants?).await })
        })
        .await
    }

    async fn approve_return(&self, caller: &Caller, id: ReturnId, input: ApproveReturn) -> Result<Return, Error> {
        validate(&input)?;
        self.take_step(caller, id, ReturnStep::Approve(input)).await
    }

    async fn decline_return(&self, caller: &Caller, id: ReturnId, input: DeclineReturn) -> Result<Return, Error> {
        validate(&input)?;
        self.take_step(caller, id, ReturnStep::Decline(input)).await
    }

    async fn receive_return(&self, caller: &Caller, id: ReturnId, input: ReceiveReturn) -> Result<Return, Error> {
        validate(&input)?;
        self.take_step(caller, id, ReturnStep::Receive(input)).await
    }

    async fn refund_return(&self, caller: &Caller, id: ReturnId, input: RefundReturn) -> Result<Return, Error> {
        self.take_step(caller, id, ReturnStep::Refund(input)).await
    }

    async fn close_return(&self, caller: &Caller, id: ReturnId, input: ReturnMessage) -> Result<Return, Error> {
        validate(&input)?;
        self.take_step(caller, id, ReturnStep::Close(input)).await
    }

    async fn returns(&self, _caller: &Caller, filter: ReturnFilter, page: PageQuery) -> Result<Page<Return>, Error> {
        let db = self.orders.database.read().await?;
        let rows =
            repository::list(&db, &self.orders.config.shop.get(), filter.status, page.after()?, page.rows()?).await?;
        Page::new(&page, rows, |one| one.id)
    }

    async fn open_returns(&self, _caller: &Caller) -> Result<OpenReturns, Error> {
        let db = self.orders.database.read().await?;
        Ok(OpenReturns { count: repository::count_open(&db, &self.orders.config.shop.get()).await? })
    }

    async fn returns_of_orders(&self, caller: &Caller, ids: &[OrderId]) -> Result<Vec<OrderReturns>, Error> {
        let owner = caller.buyer_filter(Permission::OrdersRead)?;
        if ids.len() > MAX_ORDERS {
            return Err(Error::invalid("ids", "too_many", format!("ids must contain at most {MAX_ORDERS} order ids")));
        }
        let (db, shop) = (self.orders.database.read().await?, self.orders.config.shop.get());
        Ok(repository::of_orders(&db, &shop, ids, owner.as_deref()).await?)
    }
}

/// Returns the units that refunding a return of `order` would refund.
///
/// Errors: `return_not_found`, `return_step_not_allowed`.
pub(crate) async fn refundable_items(
    db: &Connection,
    order: OrderId,
    id: ReturnId,
) -> Result<Vec<ItemQuantity>, Error> {
    let found = repository::find(db, id).await?.filter(|it| it.order_id == order).ok_or_else(no_return)?;
    model::next(found.status, &ReturnStep::Refund(RefundReturn::default()))?;
    Ok(model::quantities(&found, |item| item.received_quantity))
}

/// Closes the return whose units an edit has exchanged.
pub(crate) async fn close_exchanged(tx: &Transaction, sale: &mut Sale, id: ReturnId) -> Result<(), Error> {
    let received = repository::find(tx, id).await?.ok_or_else(no_return)?;
    let closed = Return { status: ReturnStatus::Closed, updated_at: sale.now, ..received };
    repository::save(tx, &sale.order, &closed).await?;
    if closed.withdrawal_id.is_some() {
        withdrawals::repository::complete_with_return(tx, id).await?;
    }
    sale.note("ReturnClosed", Some(closed.number));
    Ok(())
}

/// Returns the route, audit action and email template of a step.
fn names(step: &ReturnStep) -> (&'static Endpoint, &'static str, &'static str) {
    match step {
        ReturnStep::Approve(_) => (OrdersClient::APPROVE_RETURN, "return.approve", "return_approved"),
        ReturnStep::Decline(_) => (OrdersClient::DECLINE_RETURN, "return.decline", "return_declined"),
        ReturnStep::Receive(_) => (OrdersClient::RECEIVE_RETURN, "return.receive", "return_received"),
        ReturnStep::Refund(_) => (OrdersClient::REFUND_RETURN, "return.refund", "return_refunded"),
        ReturnStep::Close(_) => (OrdersClient::CLOSE_RETURN, "return.close", "return_closed"),
    }
}

async fn request(
    tx: &Transaction,
    config: &OrdersConfig,
    caller: &Caller,
    id: OrderId,
    input: &RequestReturn,
    variants: &[Product],
) -> Result<Return, Error> {
    let (mut sale, shop) = (Sale::lock(tx, id).await?, config.shop.get());
    let earlier = repository::of_orders(tx, &shop, &[id], None).await?.pop().ok_or_else(not_found)?;
    if !caller.can(Permission::OrdersWrite) && shop.returns.days == 0 {
        return Err(Error::conflict("returns_disabled", "this shop takes no return requests online; contact the shop"));
    }
    let mut opened = model::open(&mut sale, earlier.returns.len(), &input.items, input.reason)?;
    opened.comment = model::tidy(input.comment.as_deref());
    model::request_exchanges(&mut opened, &sale.order.items, &input.exchanges, variants)?;
    if caller.can(Permission::OrdersWrite) {
        record_audit_entry(tx, caller, "return.create", &sale).await?;
    } else if sale.positions(&input.items)?.iter().any(|(position, _)| sale.is_gift_card_at(*position)) {
        return Err(Error::conflict(
            "gift_card_not_returnable",
            "a gift card cannot be returned online; contact the shop",
        ));
    } else if sale.withdrawable(input.items.clone()).len() < input.items.len() {
        return Err(Error::conflict(
            "download_not_returnable",
            "the right of withdrawal for this download has ended; contact the shop",
        ));
    } else if model::is_excluded(&opened, &sale.order.items) {
        return Err(Error::conflict(
            "final_sale_not_returnable",
            "this item can be returned only if it is damaged, wrong or not as described",
        ));
    } else if earlier.returnable_until.is_none() {
        return Err(Error::conflict("return_period_over", "the return period of this order is over"));
    } else if config.sends_email.get() && !shop.staff_emails().is_empty() {
        mail::record(tx, &emails::to_staff(&shop, &opened)).await?;
    }
    let template = input.notify_customer.unwrap_or(true).then_some("return_requested");
    save(tx, config, sale, &opened, template, &Effects::default()).await?;
    Ok(opened)
}

/// Opens the return of a withdrawal by the order's customer. Returns its id, or that of an earlier withdrawal's return
/// that is still open; `None` if nothing is left to withdraw from, or the order has too many returns.
pub(crate) async fn open_for_withdrawal(
    tx: &Transaction,
    config: &OrdersConfig,
    order: OrderId,
    withdrawal: Uuid,
) -> Result<Option<ReturnId>, Error> {
    let mut sale = match Sale::lock(tx, order).await {
        Err(error) if error.is_not_found() => return Ok(None),
        locked => locked?,
    };
    let earlier = repository::of_order(tx, order).await?;
    if let Some(open) = earlier.iter().find(|it| it.withdrawal_id.is_some() && it.status.is_open()) {
        return Ok(Some(open.id));
    }
    if earlier.len() >= model::MAX_RETURNS || !model::can_withdraw(&sale) {
        return Ok(None);
    }
    let items = sale.withdrawable(sale.returnable());
    let mut opened = model::open(&mut sale, earlier.len(), &items, ReturnReason::Withdrawal)?;
    opened.withdrawal_id = Some(withdrawal);
    save(tx, config, sale, &opened, Some("return_requested"), &Effects::default()).await?;
    Ok(Some(opened.id))
}

async fn advance(
    tx: &Transaction,
    config: &OrdersConfig,
    caller: &Caller,
    id: ReturnId,
    step: &ReturnStep,
    payment: Option<&PaymentView>,
) -> Result<Return, Error> {
    let order = repository::find(tx, id).await?.ok_or_else(no_return)?.order_id;
    let mut sale = Sale::lock(tx, order).await?;
    // Read it again: the order's lock also guards its returns.
    let mut changed = repository::find(tx, id).await?.ok_or_else(no_return)?;
    if let Some(payment) = payment {
        // An outdated view is skipped: the request that changed the ledger has just compared it with the payment.
        sale.sync(payment);
    }
    let effects = model::advance(&mut sale, &mut changed, step, caller.authenticated()?.user_id)?;
    // Approving a withdrawal can send money back too. Nothing is written yet.
    if effects.cancels_order || effects.refunded.is_some() {
        caller.require(Permission::RefundsWrite)?;
    }
    let (_, action, template) = names(step);
    record_audit_entry(tx, caller, action, &sale).await?;
    // A download does not arrive.
    let mut goods = sale.order.items.iter().filter(|line| line.requires_shipping);
    let has_goods = goods.any(|line| changed.items.iter().any(|item| line.id == Some(item.item_id)));
    let notifies = step.notifies_customer() && (has_goods || !matches!(step, ReturnStep::Receive(_)));
    save(tx, config, sale, &changed, notifies.then_some(template), &effects).await?;
    if effects.cancels_order {
        Box::pin(runner::advance(tx, config, &[Step::of(order, Input::Cancel)])).await?;
    }
    if changed.withdrawal_id.is_some() && !changed.status.is_open() {
        withdrawals::repository::complete_with_return(tx, id).await?;
    }
    Ok(changed)
}

/// Writes a return and its sale, and queues the email to the shopper. Without a template, none is sent.
async fn save(
    tx: &Transaction,
    config: &OrdersConfig,
    sale: Sale,
    saved: &Return,
    template: Option<&'static str>,
    effects: &Effects,
) -> Result<(), Error> {
    repository::save(tx, &sale.order, saved).await?;
    match template {
        Some(template) if config.sends_email.get() => {
            mail::record(tx, &[emails::to_shopper(template, &config.shop.get(), &sale, saved, effects)]).await?;
        }
        Some(_) => {}
        None => occasions::mute(tx, sale.order.id, effects.occasion().as_slice()).await?,
    }
    Box::pin(super::fulfillments::save_and_complete(tx, config, sale)).await
}

async fn record_audit_entry(tx: &Transaction, caller: &Caller, action: &'static str, sale: &Sale) -> Result<(), Error> {
    let operator = caller.operator()?;
    let subject = Subject::of_saga(sale.order.id.uuid(), sale.order.correlation_id);
    Ok(operator.record(tx, Action::named(action), subject).await?)
}

fn no_return() -> Error {
    Error::not_found("return_not_found", "return not found")
}
