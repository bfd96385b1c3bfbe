//! The demo mutation that sends a poison message, and the end of the sample orders.

use std::sync::Arc;

use domain::OrderStatus;
use events::OrderPlaced;
use futures_util::FutureExt;
use gateway_core::errors::UserError;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use gateway_shop::settings::demo::{SendPoison, offered};
use graphql::{ID, SimpleObject};
use messaging::Transport;
use orders_client::test_orders::SAMPLE_TAG;
use orders_client::{CancelOrder, OrderFilter, OrdersApi};
use service::{Caller, Error, PageQuery, Permission};

/// Returns a [`SendPoison`] that publishes over `transport`.
pub fn poison_over(transport: Transport) -> SendPoison {
    Arc::new(move || {
        let transport = transport.clone();
        async move { transport.send_poison::<OrderPlaced>().await.map_err(Error::unavailable) }.boxed()
    })
}

/// Cancels the sample orders that have no parcel, which takes them out of the revenue and the open work.
pub(super) async fn cancel_sample_orders(scope: &Scope) -> Result<(), Error> {
    let (orders, caller) = (&scope.clients.orders, scope.caller.with_idempotency_key(None));
    let filter = OrderFilter {
        tag: Some(SAMPLE_TAG.to_owned()),
        test: Some(true),
        status: Some(OrderStatus::Confirmed),
        ..OrderFilter::default()
    };
    for order in orders.orders(&caller, filter, PageQuery::first(100)).await?.items {
        match orders.cancel(&caller, order.id, CancelOrder::default()).await {
            Err(error) if error.code != "order_not_cancellable" => return Err(error),
            _ => {}
        }
    }
    Ok(())
}

/// The result of `sendPoisonMessage`.
#[derive(Default, SimpleObject)]
pub struct SendPoisonMessagePayload {
    /// The queue of the targeted service; null if there are userErrors.
    queue: Option<String>,
    /// All queues that received the message.
    queues: Vec<String>,
    /// The message's event id, for finding its dead letters; null if there are userErrors.
    event_id: Option<ID>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Demo mutations.
#[derive(Default)]
pub struct DemoMutations;

#[mutations]
impl DemoMutations {
    /// Publishes a message that no consumer can parse, so that it becomes a dead letter (SYSTEM_WRITE, demo shops
    /// only). It has no other effect.
    #[mutation(
        require = require(Permission::SystemWrite),
        key = "Idempotency key: repeating the mutation with the same key has no further effect, until this \
                  gateway restarts.",
        optional_input
    )]
    async fn send_poison_message(scope: &Scope, caller: &Caller) -> Result<SendPoisonMessagePayload, Error> {
        let demo = offered(scope)
            .ok_or_else(|| Error::not_found("no_demo", "this mutation is available only in a demo shop"))?;
        let poison = demo.poison(caller).await?;
        Ok(SendPoisonMessagePayload {
            queue: poison.queues.first().cloned(),
            queues: poison.queues,
            event_id: Some(poison.event_id.to_string().into()),
            user_errors: Vec::new(),
        })
    }
}
