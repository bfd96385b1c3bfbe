//! Mutations of fulfilments.

use domain::Tracking;
use gateway_core::errors::{UserError, settle};
use gateway_core::payload;
use gateway_core::scalars::{id_of, optional_id};
use gateway_shop::after_sale::fulfillments::parcel_with_link;
use gateway_shop::after_sale::quantities::{OrderItemQuantityInput, item_quantities};
use gateway_shop::orders::order::Order;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use orders_client::OrdersClient;
use orders_client::fulfillments::{
    CreateFulfillment, Fulfillment, FulfillmentsApi, OrderToShip, ShipOrders, ShipResult, UpdateFulfillment,
};
use service::Error;

/// Input for `createFulfillment`.
#[derive(Debug, InputObject)]
pub struct CreateFulfillmentInput {
    /// The order's id.
    order_id: ID,
    /// The units to ship. If omitted, all unshipped units.
    items: Option<Vec<OrderItemQuantityInput>>,
    /// The parcel's tracking details.
    tracking: Option<Tracking>,
    /// The `Order.addressStamp` of the address on the shipping label. If the address has changed since, nothing is
    /// shipped and the userError is ADDRESS_CHANGED.
    expected_address_stamp: Option<String>,
    /// Confirms the shipment of an order whose payment is disputed. Without it, the userError is PAYMENT_DISPUTED.
    ship_anyway: Option<bool>,
    /// The location that the goods leave. If it lacks them, the userError is INSUFFICIENT_STOCK. Defaults to the
    /// location of the order's pickup method, or else to the default location and then the others that sell online.
    location_id: Option<ID>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `cancelFulfillment`.
#[derive(Debug, InputObject)]
pub struct CancelFulfillmentInput {
    /// The fulfilment's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `updateFulfillmentTracking`.
#[derive(Debug, InputObject)]
pub struct UpdateFulfillmentTrackingInput {
    /// The fulfilment's id.
    id: ID,
    /// The new tracking details.
    tracking: Tracking,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `shipOrders`.
#[derive(Debug, InputObject)]
pub struct ShipOrdersInput {
    /// 1 to 100 different orders.
    orders: Vec<OrderToShipInput>,
    /// The location that the goods leave. An order whose goods it lacks gets the userError INSUFFICIENT_STOCK. The
    /// default is that of `createFulfillment`.
    location_id: Option<ID>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// One order of `shipOrders`.
#[derive(Debug, InputObject)]
pub struct OrderToShipInput {
    /// The order's id.
    order_id: ID,
    /// The parcel's tracking details.
    tracking: Option<Tracking>,
    /// The `Order.addressStamp` of the address on the shipping label. If the address has changed since, this order is
    /// not shipped and its userError is ADDRESS_CHANGED.
    expected_address_stamp: Option<String>,
    /// Confirms the shipment of an order whose payment is disputed. Without it, the userError is PAYMENT_DISPUTED.
    ship_anyway: Option<bool>,
}

/// The result of `createFulfillment`.
#[derive(SimpleObject)]
pub struct CreateFulfillmentPayload {
    /// The order afterwards; null if there are userErrors.
    order: Option<Order>,
    /// The new fulfilment; null if there are userErrors.
    fulfillment: Option<Fulfillment>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

payload! {
    /// The result of `cancelFulfillment`.
    CancelFulfillmentPayload {
        /// The order afterwards; null if there are userErrors.
        order: Order
    }
}

payload! {
    /// The result of `updateFulfillmentTracking`.
    UpdateFulfillmentTrackingPayload {
        /// The order afterwards; null if there are userErrors.
        order: Order
    }
}

/// The result of `shipOrders`.
#[derive(SimpleObject)]
pub struct ShipOrdersPayload {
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

#[Object]
impl FulfillmentMutations {
    /// Ships some or all unshipped units of a confirmed order as one parcel, and emails the shopper (ORDERS_WRITE). The
    /// order becomes SHIPPED when no unit is left. An order can have at most 100 fulfilments.
    async fn create_fulfillment(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order, the units and the tracking details.")] input: CreateFulfillmentInput,
    ) -> Result<CreateFulfillmentPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_for(OrdersClient::CREATE_FULFILLMENT, input.idempotency_key.as_deref())?;
            let parcel = CreateFulfillment {
                items: input.items.map(|items| item_quantities(items, "items")).transpose()?,
                tracking: input.tracking,
                expected_address_stamp: input.expected_address_stamp,
                ship_anyway: input.ship_anyway.unwrap_or_default(),
                location_id: optional_id(input.location_id.as_ref(), "location_id")?,
            };
            scope.clients.orders.create_fulfillment(&caller, id_of(&input.order_id, "order_id")?, parcel).await
        };
        let (created, user_errors) = settle(create.await)?;
        let (order, fulfillment) = created
            .map(|it| {
                let parcel = parcel_with_link(it.fulfillment, it.order.shipping_address.as_ref());
                (Order::new(it.order, scope.caller.clone()), parcel)
            })
            .unzip();
        Ok(CreateFulfillmentPayload { order, fulfillment, user_errors })
    }

    /// Cancels a fulfilment, so that its units can be shipped again (ORDERS_WRITE). Cancelling it again changes
    /// nothing. Rejected once the order is delivered or its address is erased.
    async fn cancel_fulfillment(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The fulfilment.")] input: CancelFulfillmentInput,
    ) -> Result<CancelFulfillmentPayload> {
        let scope = Scope::of_mutation(ctx);
        let cancel = async {
            let caller = scope.caller_for(OrdersClient::CANCEL_FULFILLMENT, input.idempotency_key.as_deref())?;
            scope.clients.orders.cancel_fulfillment(&caller, id_of(&input.id, "id")?).await
        };
        CancelFulfillmentPayload::new(cancel.await.map(|order| Order::new(order, scope.caller.clone())))
    }

    /// Replaces a fulfilment's tracking details, without another email (ORDERS_WRITE).
    async fn update_fulfillment_tracking(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The fulfilment and its new tracking details.")] input: UpdateFulfillmentTrackingInput,
    ) -> Result<UpdateFulfillmentTrackingPayload> {
        let scope = Scope::of_mutation(ctx);
        let update = async {
            let caller = scope.caller_for(OrdersClient::UPDATE_FULFILLMENT, input.idempotency_key.as_deref())?;
            let change = UpdateFulfillment { tracking: input.tracking };
            scope.clients.orders.update_fulfillment(&caller, id_of(&input.id, "id")?, change).await
        };
        UpdateFulfillmentTrackingPayload::new(update.await.map(|order| Order::new(order, scope.caller.clone())))
    }

    /// Ships all unshipped units of up to 100 orders, as one parcel each (ORDERS_WRITE). Each order succeeds or fails
    /// alone.
    async fn ship_orders(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The orders and their tracking details.")] input: ShipOrdersInput,
    ) -> Result<ShipOrdersPayload> {
        let scope = Scope::of_mutation(ctx);
        let ship = async {
            let caller = scope.caller_for(OrdersClient::SHIP_ORDERS, input.idempotency_key.as_deref())?;
            let orders = input.orders.into_iter().enumerate().map(order_to_ship).collect::<Result<Vec<_>, Error>>()?;
            let location_id = optional_id(input.location_id.as_ref(), "location_id")?;
            scope.clients.orders.ship_orders(&caller, ShipOrders { orders, location_id }).await
        };
        let (shipped, user_errors) = settle(ship.await)?;
        let result = |result: ShipResult| ShipOrderResult {
            order_id: result.order_id.to_string().into(),
            order: result.order.map(|order| Order::new(order, scope.caller.clone())),
            user_errors: result.error.map(|body| UserError::of(&Error::from(body))).unwrap_or_default(),
        };
        let results = shipped.into_iter().flat_map(|shipped| shipped.results).map(result).collect();
        Ok(ShipOrdersPayload { results, user_errors })
    }
}

fn order_to_ship((at, input): (usize, OrderToShipInput)) -> Result<OrderToShip, Error> {
    Ok(OrderToShip {
        order_id: id_of(&input.order_id, &format!("orders[{at}].order_id"))?,
        tracking: input.tracking,
        expected_address_stamp: input.expected_address_stamp,
        ship_anyway: input.ship_anyway.unwrap_or_default(),
    })
}
