//! Shipping labels, which an app buys.

use domain::LabelId;
use gateway_core::errors::{UserError, fault, valid};
use gateway_core::scalars::id_of;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use graphql::input::Deferred;
use graphql::{Context, ID, Object, Result, SimpleObject};
use orders_client::OrdersClient;
use orders_client::labels::{
    BuyLabels, Label, LabelApp, LabelResult, LabelService, LabelsApi, OrderToLabel, QuoteLabels,
};
use service::{Caller, Error, Found};

/// The result of `buyLabels`.
#[derive(Default, SimpleObject)]
struct BuyLabelsPayload {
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

/// The services that an order's shipping label can have.
#[derive(SimpleObject)]
struct LabelQuote {
    /// The order's id.
    order_id: ID,
    /// The services; null if there are userErrors, or the app has no prices or gave no valid reply in 5 seconds.
    services: Option<Vec<LabelService>>,
    /// The app's warning for staff.
    message: Option<String>,
    /// Why `buyLabels` would refuse this order; empty otherwise.
    user_errors: Vec<UserError>,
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

    /// The services and prices of shipping labels, one quote for each order (ORDERS_WRITE). Nothing is bought.
    /// Null if no app buys labels.
    #[graphql(complexity = "5000 + 10 * child_complexity")]
    async fn label_quotes(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "1 to 10 different orders. One with a `serviceId` gets only that service.")] orders: Deferred<
            Vec<OrderToLabel>,
        >,
        #[graphql(desc = "The location that the goods leave, as in `buyLabels`.")] location_id: Option<ID>,
    ) -> Result<Option<Vec<LabelQuote>>> {
        let scope = Scope::of(ctx);
        let quotes = async {
            let caller = scope.caller_for(OrdersClient::QUOTE_LABELS)?;
            let location_id = location_id.map(|id| id_of(&id, "location_id")).transpose()?;
            scope.clients.orders.quote_labels(&caller, QuoteLabels { orders: valid(orders.0)?, location_id }).await
        };
        let quote = |quote: orders_client::labels::LabelQuote| LabelQuote {
            order_id: quote.order_id.to_string().into(),
            services: quote.services,
            message: quote.message,
            user_errors: quote.error.map(|body| UserError::of(&Error::from(body))).unwrap_or_default(),
        };
        match quotes.await {
            Err(error) if error.code == "no_label_app" => Ok(None),
            quotes => Ok(Some(quotes.map_err(fault)?.into_iter().map(quote).collect())),
        }
    }
}

/// Label mutations.
#[derive(Default)]
pub struct LabelMutations;

#[mutations]
impl LabelMutations {
    /// Starts to buy one shipping label for each of up to 100 orders (ORDERS_WRITE). Each order succeeds or fails
    /// alone. Poll `Order.labels` until a label is no longer PENDING: once it is BOUGHT, its parcel has shipped.
    #[mutation(OrdersClient::BUY_LABELS)]
    async fn buy_labels(scope: &Scope, caller: &Caller, input: BuyLabels) -> Result<BuyLabelsPayload, Error> {
        let results = scope.clients.orders.buy_labels(caller, input).await?;
        let result = |result: LabelResult| BuyLabelResult {
            order_id: result.order_id.to_string().into(),
            label: result.label,
            user_errors: result.error.map(|body| UserError::of(&Error::from(body))).unwrap_or_default(),
        };
        Ok(BuyLabelsPayload { results: results.into_iter().map(result).collect(), user_errors: Vec::new() })
    }

    /// Starts to void a shipping label (ORDERS_WRITE). Once the app confirms, the label is VOIDED and its parcel is
    /// cancelled. If the app refuses, the label is BOUGHT again and its `message` says why.
    #[mutation(OrdersClient::VOID_LABEL, returns(label = "The label afterwards"))]
    async fn void_label(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The label's id.")] id: LabelId,
    ) -> Result<Label, Error> {
        scope.clients.orders.void_label(caller, id).await
    }

    /// Clears a shipping label's `needsAttention`, once staff have dealt with its problem (ORDERS_WRITE).
    #[mutation(OrdersClient::DISMISS_LABEL_PROBLEM, returns(label = "The label afterwards"))]
    async fn dismiss_label_problem(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The label's id.")] id: LabelId,
    ) -> Result<Label, Error> {
        scope.clients.orders.dismiss_label_problem(caller, id).await
    }
}
