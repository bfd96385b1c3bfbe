//! Mutations of fulfilments.

use domain::{FulfillmentId, OrderId};
use gateway_core::errors::UserError;
use gateway_macros::mutations;
use gateway_shop::after_sale::fulfillments::parcel_with_link;
use gateway_shop::orders::order::Order;
use gateway_shop::scope::Scope;
use graphql::{ID, SimpleObject};
use orders_client::OrdersClient;
use orders_client::fulfillments::{
    CreateFulfillment, Fulfillment, FulfillmentsApi, ShipOrders, ShipResult, UpdateFulfillment,
};
use service::{Caller, Error};

/// The result of `shipOrders`.
#[derive(Default, SimpleObject)]
struct ShipOrdersPayload {
    /// One result for each order, in the order of the input; empty if there are userErrors.
    results: Vec<ShipOrderResult>,
    /// Why the whole input was rejected; empty otherwise, even if some orders were not shipped.
    user_errors: Vec<UserError>,
}

/// The result for one order of `shipOrders`.
#[derive(SimpleObject)]
pub struct ShipOrderResult {
    /// The order's id.
    order_id: ID,
    /// The shipped order; null if there are userErrors.
    order: Option<Order>,
    /// Why this order was not shipped; empty on success.
    user_errors: Vec<UserError>,
}

/// Fulfilment mutations.
#[derive(Default)]
pub struct FulfillmentMutations;

#[mutations]
impl FulfillmentMutations {
    /// Ships some or all unshipped units of a confirmed order as one parcel, and emails the shopper (ORDERS_WRITE). The
    /// order becomes SHIPPED when no unit is left. An order can have at most 100 fulfilments.
    #[mutation(
        OrdersClient::CREATE_FULFILLMENT,
        returns(order = "The order afterwards", fulfillment = "The new fulfilment")
    )]
    async fn create_fulfillment(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
        input: CreateFulfillment,
    ) -> Result<(Order, Fulfillment), Error> {
        let created = scope.clients.orders.create_fulfillment(caller, order_id, input).await?;
        let parcel = parcel_with_link(created.fulfillment, created.order.shipping_address.as_ref());
        Ok((Order::new(created.order, scope.caller.clone()), parcel))
    }

    /// Cancels a fulfilment, so that its units can be shipped again (ORDERS_WRITE). Cancelling it again changes
    /// nothing. Rejected once the order is delivered or its address is erased.
    #[mutation(OrdersClient::CANCEL_FULFILLMENT, returns(order = "The order afterwards"))]
    async fn cancel_fulfillment(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The fulfilment's id.")] id: FulfillmentId,
    ) -> Result<Order, Error> {
        let order = scope.clients.orders.cancel_fulfillment(caller, id).await?;
        Ok(Order::new(order, scope.caller.clone()))
    }

    /// Replaces a fulfilment's tracking details, without another email (ORDERS_WRITE).
    #[mutation(OrdersClient::UPDATE_FULFILLMENT, returns(order = "The order afterwards"))]
    async fn update_fulfillment_tracking(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The fulfilment's id.")] id: FulfillmentId,
        input: UpdateFulfillment,
    ) -> Result<Order, Error> {
        let order = scope.clients.orders.update_fulfillment(caller, id, input).await?;
        Ok(Order::new(order, scope.caller.clone()))
    }

    /// Ships all unshipped units of up to 100 orders, as one parcel each (ORDERS_WRITE). Each order succeeds or fails
    /// alone.
    #[mutation(OrdersClient::SHIP_ORDERS)]
    async fn ship_orders(scope: &Scope, caller: &Caller, input: ShipOrders) -> Result<ShipOrdersPayload, Error> {
        let shipped = scope.clients.orders.ship_orders(caller, input).await?;
        let result = |result: ShipResult| ShipOrderResult {
            order_id: result.order_id.to_string().into(),
            order: result.order.map(|order| Order::new(order, scope.caller.clone())),
            user_errors: result.error.map(|body| UserError::of(&Error::from(body))).unwrap_or_default(),
        };
        Ok(ShipOrdersPayload { results: shipped.results.into_iter().map(result).collect(), user_errors: Vec::new() })
    }
}
