//! Shipping labels, which an app buys.

use gateway_core::errors::{UserError, fault, settle};
use gateway_core::payload;
use gateway_core::scalars::{id_of, optional_id};
use gateway_shop::after_sale::quantities::{OrderItemQuantityInput, item_quantities};
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use orders_client::OrdersClient;
use orders_client::labels::{BuyLabels, Label, LabelApp, LabelResult, LabelsApi, OrderToLabel};
use service::{Error, Found};

use crate::settings::inputs::count;

/// Input for `buyLabels`.
#[derive(Debug, InputObject)]
pub struct BuyLabelsInput {
    /// 1 to 100 different orders.
    orders: Vec<OrderToLabelInput>,
    /// The location that the goods leave, as in `shipOrders`. The sender is its address, or else the seller's.
    location_id: Option<ID>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// One order of `buyLabels`.
#[derive(Debug, InputObject)]
pub struct OrderToLabelInput {
    /// The order's id.
    order_id: ID,
    /// The units in the parcel, if the input has only this order. If omitted, all unshipped units.
    items: Option<Vec<OrderItemQuantityInput>>,
    /// The parcel's weight in grams, 1 to 1,000,000. If omitted, that of its products.
    weight_grams: Option<i32>,
    /// The `Order.addressStamp` of the address that staff saw. If it has changed, the userError is ADDRESS_CHANGED.
    expected_address_stamp: Option<String>,
    /// Confirms the shipment of an order whose payment is disputed. Without it, the userError is PAYMENT_DISPUTED.
    ship_anyway: Option<bool>,
}

/// Input for `voidLabel`.
#[derive(Debug, InputObject)]
pub struct VoidLabelInput {
    /// The label's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `dismissLabelProblem`.
#[derive(Debug, InputObject)]
pub struct DismissLabelProblemInput {
    /// The label's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The result of `buyLabels`.
#[derive(SimpleObject)]
pub struct BuyLabelsPayload {
    /// One result for each order, in the order of the input; empty if there are userErrors.
    results: Vec<BuyLabelResult>,
    /// Why the whole input was rejected; empty otherwise, even if some orders were refused.
    user_errors: Vec<UserError>,
}

/// The result for one order of `buyLabels`.
#[derive(SimpleObject)]
pub struct BuyLabelResult {
    /// The order's id.
    order_id: ID,
    /// The pending label; null if there are userErrors.
    label: Option<Label>,
    /// Why this order was refused; empty on success.
    user_errors: Vec<UserError>,
}

payload! {
    /// The result of `voidLabel`.
    VoidLabelPayload {
        /// The label afterwards; null if there are userErrors.
        label: Label
    }
}

payload! {
    /// The result of `dismissLabelProblem`.
    DismissLabelProblemPayload {
        /// The label afterwards; null if there are userErrors.
        label: Label
    }
}

/// Label queries.
#[derive(Default)]
pub struct LabelQueries;

#[Object]
impl LabelQueries {
    /// The enabled app that buys shipping labels; null if there is none (ORDERS_READ).
    #[graphql(complexity = "5 + child_complexity")]
    async fn label_app(&self, ctx: &Context<'_>) -> Result<Option<LabelApp>> {
        let scope = Scope::of(ctx);
        // An orders service of the previous release lacks the route.
        let setup = scope.clients.orders.label_setup(&scope.caller).await.found().map_err(fault)?;
        Ok(setup.and_then(|setup| setup.app))
    }
}

/// Label mutations.
#[derive(Default)]
pub struct LabelMutations;

#[Object]
impl LabelMutations {
    /// Starts to buy one shipping label for each of up to 100 orders (ORDERS_WRITE). Each order succeeds or fails
    /// alone. Poll `Order.labels` until a label is no longer PENDING: once it is BOUGHT, its parcel has shipped.
    async fn buy_labels(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The orders and their parcels' weights.")] input: BuyLabelsInput,
    ) -> Result<BuyLabelsPayload> {
        let scope = Scope::of_mutation(ctx);
        let buy = async {
            let caller = scope.caller_for(OrdersClient::BUY_LABELS, input.idempotency_key.as_deref())?;
            let orders = input.orders.into_iter().enumerate().map(order_to_label).collect::<Result<Vec<_>, Error>>()?;
            let location_id = optional_id(input.location_id.as_ref(), "location_id")?;
            scope.clients.orders.buy_labels(&caller, BuyLabels { orders, location_id }).await
        };
        let (results, user_errors) = settle(buy.await)?;
        let result = |result: LabelResult| BuyLabelResult {
            order_id: result.order_id.to_string().into(),
            label: result.label,
            user_errors: result.error.map(|body| UserError::of(&Error::from(body))).unwrap_or_default(),
        };
        Ok(BuyLabelsPayload { results: results.into_iter().flatten().map(result).collect(), user_errors })
    }

    /// Starts to void a shipping label (ORDERS_WRITE). Once the app confirms, the label is VOIDED and its parcel is
    /// cancelled. If the app refuses, the label is BOUGHT again and its `message` says why.
    async fn void_label(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The label.")] input: VoidLabelInput,
    ) -> Result<VoidLabelPayload> {
        let scope = Scope::of_mutation(ctx);
        let void = async {
            let caller = scope.caller_for(OrdersClient::VOID_LABEL, input.idempotency_key.as_deref())?;
            scope.clients.orders.void_label(&caller, id_of(&input.id, "id")?).await
        };
        VoidLabelPayload::new(void.await)
    }

    /// Clears a shipping label's `needsAttention`, once staff have dealt with its problem (ORDERS_WRITE).
    async fn dismiss_label_problem(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The label.")] input: DismissLabelProblemInput,
    ) -> Result<DismissLabelProblemPayload> {
        let scope = Scope::of_mutation(ctx);
        let dismiss = async {
            let caller = scope.caller_for(OrdersClient::DISMISS_LABEL_PROBLEM, input.idempotency_key.as_deref())?;
            scope.clients.orders.dismiss_label_problem(&caller, id_of(&input.id, "id")?).await
        };
        DismissLabelProblemPayload::new(dismiss.await)
    }
}

fn order_to_label((at, input): (usize, OrderToLabelInput)) -> Result<OrderToLabel, Error> {
    Ok(OrderToLabel {
        order_id: id_of(&input.order_id, &format!("orders[{at}].order_id"))?,
        items: input.items.map(|items| item_quantities(items, &format!("orders[{at}].items"))).transpose()?,
        weight_grams: count(&format!("orders[{at}].weight_grams"), input.weight_grams)?,
        expected_address_stamp: input.expected_address_stamp,
        ship_anyway: input.ship_anyway.unwrap_or_default(),
    })
}
