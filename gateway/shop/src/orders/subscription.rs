//! The `orderStatus` subscription: live updates of an order.

use std::sync::Arc;
use std::time::Duration;

use async_graphql::{Context, ID, Result, Subscription};
use events::OrderId;
use futures_util::stream;
use futures_util::stream::Stream;
use gateway_core::clients::Clients;
use gateway_core::errors::fault;
use gateway_core::live::{Change, Watcher};
use gateway_core::order_view::View;
use gateway_core::scalars::id_of;
use orders_client::OrdersApi;
use service::{Caller, Error};

use crate::orders::order::Order;
use crate::scope::Scope;

/// Delay before retrying a read while the orders service is unavailable.
const RETRY_DELAY: Duration = Duration::from_secs(1);

/// The root of all subscriptions.
pub struct Subscriptions;

/// The root of all subscriptions, served over WebSocket (graphql-transport-ws).
#[Subscription(name = "Subscription")]
impl Subscriptions {
    /// Sends the order immediately and again after every status change, including transient statuses. Completes at
    /// CONFIRMED, SHIPPED, DELIVERED, COMPENSATED or CANCELLED. Requires a login as the order's customer, or
    /// ORDERS_READ.
    async fn order_status(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order's id.")] order_id: ID,
    ) -> Result<impl Stream<Item = Result<Order>> + use<>> {
        let scope = Scope::of(ctx).clone();
        scope.caller.authenticated().map_err(fault)?;
        let not_found = || Error::not_found("order_not_found", "order not found");
        let id: OrderId = id_of(&order_id, "order_id").map_err(|_| fault(not_found()))?;
        let changes = scope.live.watch(id);
        let order = read(&scope.clients, &scope.caller, id).await.map_err(fault)?;
        let subscriber = Subscriber { view: View::new(order), changes, id, scope };
        Ok(stream::unfold(Some(subscriber), async |subscriber| {
            let mut subscriber = subscriber?;
            match subscriber.next().await {
                Some(Ok(order)) => Some((Ok(order), Some(subscriber))),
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
}

impl Subscriber {
    async fn next(&mut self) -> Option<Result<Order, Error>> {
        loop {
            if let Some(order) = self.view.unshown.pop_front() {
                self.scope.loaders.clear();
                return Some(Ok(Order::new(order, self.scope.caller.clone())));
            }
            if self.view.has_ended {
                return None;
            }
            match self.changes.next().await {
                None => return Some(Err(Error::unavailable("live order updates have stopped"))),
                Some(Change::Moved(moved)) if self.view.can_follow(&moved) => {
                    if self.view.lacks_balance(&moved) {
                        match read(&self.scope.clients, &self.scope.caller, self.id).await {
                            Ok(order) => self.view.order.balance_due = order.balance_due,
                            Err(error) => return Some(Err(error)),
                        }
                    }
                    self.view.moved(&moved);
                }
                Some(Change::Moved(_) | Change::Unknown) => {
                    match read(&self.scope.clients, &self.scope.caller, self.id).await {
                        Ok(order) => self.view.read(order),
                        Err(error) => return Some(Err(error)),
                    }
                }
            }
        }
    }
}

/// Reads an order, retrying while the service is unavailable: a subscriber that gave up would miss the final status.
async fn read(clients: &Clients, caller: &Caller, id: OrderId) -> Result<orders_client::Order, Error> {
    loop {
        match clients.orders.order(caller, id).await {
            Err(error) if error.status.is_server_error() => {
                tracing::debug!(%error, order_id = %id, "cannot read a watched order");
                tokio::time::sleep(RETRY_DELAY).await;
            }
            answer => return answer,
        }
    }
}
