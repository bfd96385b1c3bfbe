//! Consumers of order events: reserve, commit, restock and release stock, and delete the reservations of deleted orders.
//!
//! A batch runs in one transaction with three round trips, whatever its size: lock the orders' reservations, lock the
//! products in id order, then write the changes and reply events that the [`Ledger`] computed. Price lists add one
//! round trip while they apply, and customer groups another. A restock needs several more, for the stock on hand.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use cache::{Backend, Tag};
use chrono::{DateTime, TimeDelta, Utc};
use database::{Transaction, outbox};
use domain::{OrderId, ProductId, PurchaseRules, ReservationId, SoldBundle, Surcharge};
use events::topology::QUEUES;
use events::{
    DecodeError, Draft, Envelope, OrderConfirmed, OrderDeleted, OrderPlaced, ReleaseRequested,
    ReservationExtensionRequested, RestockRequested,
};
use messaging::{Consumer, Handler, HandlerError};
use service::async_methods;
use shop_settings::CurrentShop;

use crate::cached::{AVAILABILITY, STOCK, stock_tags};
use crate::catalogue::editor::Editor;
use crate::prices::price_lists::Prices;
use crate::stock::order_stock::units;
use crate::stock::reservations::model::bundles::{goods_of_lines, parts};
use crate::stock::reservations::model::{
    Changes, Ledger, ListPrices, OrderStock, Placement, Request, ReservationState, Shelf, StockReply, Surcharges,
};
use crate::stock::reservations::repository::{self as reservations, Locked};
use crate::{Products, SERVICE};

/// Aggregate versions of an order's stock events.
const FIRST_REPLY: i64 = 1;
const RELEASED: i64 = 2;

/// Creates the service's consumers, one per queue.
pub fn consumers(service: &Arc<Products>) -> Vec<Consumer> {
    let consumer = |queue| Consumer {
        queue,
        database: service.database.clone(),
        handler: Arc::new(OrderEvents {
            hold_for: service.config.hold_for,
            cache: service.cached.backend.clone(),
            prices: service.prices.clone(),
            shop: service.config.shop.clone(),
        }),
    };
    QUEUES.iter().filter(|queue| queue.service == SERVICE).map(consumer).collect()
}

struct OrderEvents {
    hold_for: Duration,
    cache: Backend,
    prices: Arc<Prices>,
    shop: CurrentShop,
}

impl OrderEvents {
    /// Returns the current surcharges for the lines that have inputs, in their orders' currencies.
    fn surcharges(
        &self,
        batch: &[&Envelope],
        rules: &BTreeMap<ProductId, PurchaseRules>,
        now: DateTime<Utc>,
    ) -> Result<Surcharges, DecodeError> {
        let mut found = Surcharges::new();
        if rules.values().all(|rules| rules.inputs.is_empty()) {
            return Ok(found);
        }
        for order in placed_orders(batch)? {
            let rates = self.prices.rates(order.market.country_code.as_deref(), self.shop.get().currency, now);
            for line in order.lines.iter().filter(|line| !line.inputs.is_empty() && line.by_staff.is_none()) {
                let Some(rules) = rules.get(&line.product_id) else { continue };
                found.insert(
                    (order.order_id, line.product_id),
                    Surcharge::of(&rules.inputs, &rates, line.unit_price.currency()),
                );
            }
        }
        Ok(found)
    }
}

#[async_methods]
impl Handler for OrderEvents {
    async fn handle(&self, tx: &Transaction, batch: &[Envelope]) -> Result<(), HandlerError> {
        let (deletions, batch): (Vec<_>, Vec<_>) = batch.iter().partition(|envelope| envelope.is::<OrderDeleted>());
        let deleted = deletions.into_iter().map(Envelope::decode).collect::<Result<Vec<OrderDeleted>, _>>()?;
        let (extensions, batch): (Vec<_>, Vec<_>) =
            batch.into_iter().partition(|envelope| envelope.is::<ReservationExtensionRequested>());
        let extended: Vec<ReservationExtensionRequested> =
            extensions.into_iter().map(Envelope::decode).collect::<Result<_, _>>()?;
        let requests = batch.iter().copied().map(request).collect::<Result<Vec<_>, _>>()?;
        let mut order_ids: BTreeSet<OrderId> =
            requests.iter().map(Request::order_id).chain(deleted.iter().map(|order| order.order_id)).collect();
        order_ids.extend(extended.iter().map(|request| request.order_id));
        let order_ids = Vec::from_iter(order_ids);
        let mut orders = reservations::lock_orders(tx, &order_ids).await?;
        let returns_units =
            requests.iter().any(|request| matches!(request, Request::Release(..) | Request::Restock(..)));
        if returns_units {
            // These depend on the restocked units, which only a read that starts under the lock has for certain.
            orders = reservations::lock_orders(tx, &order_ids).await?;
        }
        refuse_revivals(&requests, &orders)?;
        refuse_lost_releases(&deleted, &orders)?;
        let product_ids = products_of(&requests, &orders);
        let locked = match product_ids.as_slice() {
            [] => Locked::default(),
            ids => reservations::lock_products(tx, ids, self.hold_for).await?,
        };
        let (now, price_revision) = (locked.now, locked.price_revision);

        let list_prices = if price_revision == 0 {
            ListPrices::new()
        } else {
            self.prices.of_orders(tx, &placed_orders(&batch)?, price_revision, now).await?
        };
        let surcharges = self.surcharges(&batch, &locked.rules, now)?;
        let reports = Vec::from_iter(requests.iter().filter_map(|request| match request {
            Request::Restock(request) => request.units.clone(),
            Request::Place(_) | Request::Commit(_) | Request::Release(..) => None,
        }));

        let ledger = ledger(tx, &requests, orders, locked.shelf.clone(), &order_ids).await?;
        let mut ledger = ledger.with_prices(list_prices, surcharges);
        let mut replies = Vec::with_capacity(batch.len());
        for (cause, request) in batch.iter().zip(requests) {
            let reply = ledger.apply(request).map_err(|illegal| HandlerError::Reject(illegal.to_string()))?;
            replies.extend(reply.map(|reply| draft(&reply, cause)));
        }

        let changes = ledger.changes();
        if !changes.moves.is_empty() {
            tx.keep_until_end(self.cache.changing(tags(&changes, &locked)).await);
        }
        let write = (!changes.is_empty()).then(|| reservations::write(&changes));
        let extend = (!extended.is_empty()).then(|| reservations::extend(&extended, self.hold_for));
        let forget = (!deleted.is_empty()).then(|| reservations::forget(&deleted));
        let mut commands: Vec<_> = write
            .into_iter()
            // Other batches may have read outdated units, and must not write them back.
            .chain(reservations::restock(&changes).filter(|_| returns_units))
            .chain(reservations::correct(&changes))
            .chain(extend)
            .chain(forget)
            .collect();
        let failure = |error: database::Error| match error.constraint() {
            Some(reservations::DECIDED_ONCE) => {
                HandlerError::Retry("another replica is processing the same order".to_owned())
            }
            _ => error.into(),
        };
        if !reports.is_empty() {
            tx.all(&std::mem::take(&mut commands)).await.map_err(failure)?;
            let editor = Editor::of_actor(self.cache.clone(), units::ACTOR);
            Box::pin(units::follow(tx, &editor, &reports)).await.map_err(handler_error)?;
        }
        outbox::record_with(tx, commands, &replies).await.map_err(failure)
    }
}

/// An outage or a conflict must not use up a message's attempts, so it stays a database error.
fn handler_error(error: service::Error) -> HandlerError {
    if error.status != axum::http::StatusCode::SERVICE_UNAVAILABLE {
        return HandlerError::Retry(format!("{error:?}"));
    }
    tracing::warn!(?error, "failed to record the stock on hand; retrying");
    database::Error::Overloaded.into()
}

/// Creates the ledger of a batch whose orders, `order_ids`, and products are locked.
pub(crate) async fn ledger(
    tx: &Transaction,
    requests: &[Request],
    orders: BTreeMap<OrderId, OrderStock>,
    shelf: Shelf,
    order_ids: &[OrderId],
) -> Result<Ledger, HandlerError> {
    let later_units =
        reservations::later_units(tx, backordered_write_offs(requests, &orders, &shelf), order_ids).await?;
    Ok(Ledger::new(shelf, orders).with_later_units(later_units))
}

/// Returns the cache tags of the moved products and of the bundles that contain them.
fn tags(changes: &Changes, locked: &Locked) -> Vec<Tag> {
    let (mut tags, mut changes_availability) = (vec![STOCK], changes.changes_availability);
    for (id, units) in &changes.moves {
        let (Some(group), Some(product)) = (locked.groups.get(id), locked.shelf.products.get(id)) else { continue };
        let least = locked.rules[id].quantity.map_or(1, |rule| rule.min.cast_signed());
        changes_availability |= (product.available >= least) != (product.available + units >= least);
        changes_availability |= !locked.used_in[id].is_empty();
        tags.extend(stock_tags(*id, *group).into_iter().chain(locked.used_in[id].iter().copied().map(Tag::one)));
    }
    tags.extend(changes_availability.then_some(AVAILABILITY));
    tags
}

fn placed_orders(batch: &[&Envelope]) -> Result<Vec<OrderPlaced>, DecodeError> {
    batch.iter().filter(|envelope| envelope.is::<OrderPlaced>()).map(|envelope| envelope.decode()).collect()
}

/// Decodes an order event into a stock request.
fn request(envelope: &Envelope) -> Result<Request, DecodeError> {
    if envelope.is::<OrderPlaced>() {
        let OrderPlaced { order_id, cart_id, lines, payment_wait_s, .. } = envelope.decode()?;
        let payment_wait = TimeDelta::seconds(payment_wait_s.unwrap_or(0).into());
        return Ok(Request::Place(Placement {
            order_id,
            cart_id,
            lines,
            reservation_id: ReservationId::new(),
            payment_wait,
        }));
    }
    if envelope.is::<OrderConfirmed>() {
        return Ok(Request::Commit(envelope.decode::<OrderConfirmed>()?.order_id));
    }
    if envelope.is::<RestockRequested>() {
        return Ok(Request::Restock(envelope.decode()?));
    }
    let ReleaseRequested { order_id, cart_id, written_off, .. } = envelope.decode()?;
    Ok(Request::Release(order_id, cart_id, written_off))
}

/// Rejects the deletion of a compensated order that still has stock, which would otherwise count as sold. This happens
/// only if this database was restored to an older state.
fn refuse_lost_releases(deleted: &[OrderDeleted], known: &BTreeMap<OrderId, OrderStock>) -> Result<(), HandlerError> {
    let has_stock =
        |order: &OrderStock| matches!(order.standing, ReservationState::Held(_) | ReservationState::Committed(_));
    let mut unshipped = deleted.iter().filter(|order| !order.was_shipped).map(|order| order.order_id);
    match unshipped.find(|id| known.get(id).is_some_and(has_stock)) {
        Some(id) => Err(HandlerError::Reject(format!(
            "order {id} was compensated, but its stock was never released; recount the stock"
        ))),
        None => Ok(()),
    }
}

/// Rejects reservations for orders that may have been deleted, because nothing would ever release them.
fn refuse_revivals(requests: &[Request], known: &BTreeMap<OrderId, OrderStock>) -> Result<(), HandlerError> {
    let mut placed = requests.iter().filter(|request| matches!(request, Request::Place(_))).map(Request::order_id);
    match placed.find(|id| !known.contains_key(id) && OrderDeleted::may_have_happened(*id)) {
        Some(id) => {
            Err(HandlerError::Reject(format!("order {id} is old enough to have been deleted; no stock was reserved")))
        }
        None => Ok(()),
    }
}

/// Every product that the batch can touch, in the order of their ids.
pub(crate) fn products_of(requests: &[Request], orders: &BTreeMap<OrderId, OrderStock>) -> Vec<ProductId> {
    let mut products = BTreeSet::new();
    for request in requests {
        match (request, orders.get(&request.order_id()).map(|order| &order.standing)) {
            // A repeated request needs the prices, too: its reply names those that have fallen.
            (Request::Place(placement), _) => {
                products.extend(placement.lines.iter().map(|line| line.product_id));
            }
            (Request::Release(..), Some(ReservationState::Held(hold) | ReservationState::Committed(hold))) => {
                products.extend(hold.lines.iter().map(|line| line.product_id));
            }
            (Request::Restock(request), standing) => {
                let reported = request.units.iter().flat_map(|units| &units.lines).map(|line| line.product_id);
                let named =
                    request.lines.iter().chain(&request.written_off).map(|line| line.product_id).chain(reported);
                products.extend(named.flat_map(|id| parts(bundles_of(standing), id)).map(|(id, _)| id));
            }
            (Request::Release(..), _) | (Request::Commit(_), _) => {}
        }
    }
    Vec::from_iter(products)
}

fn bundles_of(standing: Option<&ReservationState>) -> &[SoldBundle] {
    standing.and_then(ReservationState::hold).map_or(&[], |hold| &hold.bundles)
}

/// Returns the written-off lines of the batch whose product has a negative stock.
fn backordered_write_offs(
    requests: &[Request],
    orders: &BTreeMap<OrderId, OrderStock>,
    shelf: &Shelf,
) -> Vec<(OrderId, ProductId)> {
    let mut found = Vec::new();
    for request in requests {
        if let Request::Release(.., written_off) | Request::Restock(RestockRequested { written_off, .. }) = request {
            let bundles = bundles_of(orders.get(&request.order_id()).map(|order| &order.standing));
            found.extend(goods_of_lines(bundles, written_off).iter().map(|line| (request.order_id(), line.product_id)));
        }
    }
    found.retain(|(_, id)| shelf.products.get(id).is_some_and(|product| product.available < 0));
    found
}

fn draft(reply: &StockReply, cause: &Envelope) -> Draft {
    let correlation_id = cause.correlation_id;
    let draft = match reply {
        StockReply::Reserved(event) => Draft::new(event, FIRST_REPLY, correlation_id, SERVICE),
        StockReply::Failed(event) => Draft::new(event, FIRST_REPLY, correlation_id, SERVICE),
        StockReply::Restocked(event) => Draft::new(event, FIRST_REPLY, correlation_id, SERVICE),
        StockReply::Released(event) => Draft::new(event, RELEASED, correlation_id, SERVICE),
    };
    draft.caused_by(cause.event_id)
}
