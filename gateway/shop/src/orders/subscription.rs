//! The `orderStatus` subscription: live updates of an order.

use std::sync::Arc;
use std::time::Duration;

use domain::{OrderId, OrderStatus};
use futures_util::stream;
use futures_util::stream::Stream;
use gateway_core::errors::fault;
use gateway_core::live::{Change, Watcher};
use gateway_core::order_view::View;
use gateway_core::scalars::id_of;
use graphql::{Adapter, Context, ID, Result, Subscription};
use orders_client::{OrdersApi, PaymentMethodKind};
use service::Error;

use crate::orders::order::Order;
use crate::orders::payments::open_page;
use crate::scope::Scope;

/// Delay before retrying a read while the orders service is unavailable.
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// Bounds of the growing pause between polls for a payment page.
const MIN_PAGE_PAUSE: Duration = Duration::from_millis(50);
const MAX_PAGE_PAUSE: Duration = Duration::from_secs(2);

/// The root of all subscriptions.
pub struct Subscriptions;

/// The root of all subscriptions, served over WebSocket (graphql-transport-ws).
#[Subscription(name = "Subscription")]
impl Subscriptions {
    /// Sends the order immediately and again after every status change, including transient statuses. Completes at
    /// CONFIRMED, SHIPPED, DELIVERED, COMPENSATED or CANCELLED. Requires a login as the order's customer, or
    /// ORDERS_READ. If `paymentUrl` is selected, the order is also sent when that appears.
    async fn order_status(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order's id.")] order_id: ID,
    ) -> Result<impl Stream<Item = Result<Adapter<Order>>> + use<>> {
        let scope = Scope::of(ctx).clone();
        scope.caller.authenticated().map_err(fault)?;
        let not_found = || Error::not_found("order_not_found", "order not found");
        let id: OrderId = id_of(&order_id, "order_id").map_err(|_| fault(not_found()))?;
        let changes = scope.live.watch(id);
        scope.loaders.clear();
        let order = retry(|| scope.clients.orders.order(&scope.caller, id)).await.map_err(fault)?;
        let page_pause = ctx.look_ahead().field("paymentUrl").exists().then_some(MIN_PAGE_PAUSE);
        let subscriber = Subscriber { view: View::new(order), changes, id, scope, page_pause };
        Ok(stream::unfold(Some(subscriber), async |subscriber| {
            let mut subscriber = subscriber?;
            match subscriber.next().await.transpose() {
                Some(Ok(order)) => Some((Ok(Adapter(order)), Some(subscriber))),
                Some(Err(error)) => Some((Err(fault(error)), None)),
                None => None,
            }
        }))
    }
}

/// The state of one `orderStatus` subscription.
struct Subscriber {
    id: OrderId,
    scope: Arc<Scope>,
    changes: Watcher,
    view: View,
    /// The pause before the next poll for the payment page, which no event announces. `None` once its URL is sent, or
    /// if that is not selected.
    page_pause: Option<Duration>,
}

impl Subscriber {
    async fn next(&mut self) -> Result<Option<Order>, Error> {
        loop {
            if let Some(order) = self.view.unshown.pop_front() {
                if awaits_page(&order) {
                    self.poll_page().await;
                }
                return Ok(Some(Order::new(order, self.scope.caller.clone())));
            }
            if self.view.has_ended {
                return Ok(None);
            }
            let change = match self.page_pause.filter(|_| awaits_page(&self.view.order)) {
                Some(pause) => tokio::time::timeout(pause, self.changes.next()).await.ok(),
                None => Some(self.changes.next().await),
            };
            // The updates of one change share what their resolvers load.
            self.scope.loaders.clear();
            if let Some(change) = change {
                self.apply(change.ok_or_else(|| Error::unavailable("live order updates have stopped"))?).await?;
            } else if self.poll_page().await {
                return Ok(Some(Order::new(self.view.order.clone(), self.scope.caller.clone())));
            }
        }
    }

    /// Returns whether the page has just appeared. The loader keeps the payments for the update's resolvers.
    async fn poll_page(&mut self) -> bool {
        let Some(pause) = self.page_pause else { return false };
        let payments = self.scope.loaders.payments(&self.scope.caller, self.id).await;
        let is_open = payments.is_ok_and(|payments| open_page(&payments).is_some());
        self.page_pause = (!is_open).then_some((pause * 3 / 2).min(MAX_PAGE_PAUSE));
        is_open
    }

    async fn apply(&mut self, change: Change) -> Result<(), Error> {
        let (orders, caller, id) = (&self.scope.clients.orders, &self.scope.caller, self.id);
        if let Change::Moved(moved) = change
            && self.view.can_follow(&moved)
        {
            if self.view.lacks_balance(&moved, self.scope.shop().ok().as_deref()) {
                let read = retry(|| orders.order(caller, id)).await?;
                (self.view.order.balance_due, self.view.order.amount_held) = (read.balance_due, read.amount_held);
            }
            self.view.moved(&moved);
            return Ok(());
        }
        let order = retry(|| orders.order(caller, id)).await?;
        if self.view.needs_timeline(order.version, order.status) {
            self.view.replay(&retry(|| orders.timeline(caller, id)).await?);
        }
        self.view.read(order);
        Ok(())
    }
}

fn awaits_page(order: &orders_client::Order) -> bool {
    order.status == OrderStatus::InventoryReserved
        && order.payment_method_kind == PaymentMethodKind::Hosted
        && !order.payment_processing
}

/// Repeats a read while its service is unavailable: a subscriber that gave up would miss the final status.
async fn retry<T, F: Future<Output = Result<T, Error>>>(read: impl Fn() -> F) -> Result<T, Error> {
    loop {
        match read().await {
            Err(error) if error.status.is_server_error() => tracing::debug!(%error, "cannot read a watched order"),
            result => return result,
        }
        tokio::time::sleep(RETRY_DELAY).await;
    }
}
