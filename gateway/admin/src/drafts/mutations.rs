//! Mutations of draft orders.

use domain::{DraftOrderId, Language};
use gateway_macros::mutations;
use gateway_shop::orders::order::Order;
use gateway_shop::scope::Scope;
use orders_client::OrdersClient;
use orders_client::drafts::{CompleteDraft, DraftOrdersApi};
use service::{Caller, Error};

use super::inputs::OrderTermsInput;
use super::queries::DraftOrder;

/// Draft order mutations.
#[derive(Default)]
pub struct DraftMutations;

#[mutations]
impl DraftMutations {
    /// Creates a draft order, which reserves nothing (ORDERS_WRITE). The audit log records its manual prices.
    #[mutation(OrdersClient::CREATE_DRAFT_ORDER, returns(draft_order = "The new draft"))]
    async fn create_draft_order(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The language of the order's emails, e.g. de; by default the shop's.")] language: Option<
            Language,
        >,
        input: OrderTermsInput,
    ) -> Result<DraftOrder, Error> {
        scope.clients.orders.create_draft_order(caller, input.content(language)?).await.map(DraftOrder::from)
    }

    /// Changes a draft order, and prices it again (ORDERS_WRITE). This reopens a draft whose order has failed. It
    /// replaces the whole content.
    #[mutation(OrdersClient::UPDATE_DRAFT_ORDER, returns(draft_order = "The draft"))]
    async fn update_draft_order(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The draft's id.")] id: DraftOrderId,
        #[graphql(desc = "The language of the order's emails, e.g. de; by default the shop's.")] language: Option<
            Language,
        >,
        input: OrderTermsInput,
    ) -> Result<DraftOrder, Error> {
        scope.clients.orders.update_draft_order(caller, id, input.content(language)?).await.map(DraftOrder::from)
    }

    /// Deletes a draft order (ORDERS_WRITE). Its order stays.
    #[mutation(OrdersClient::DELETE_DRAFT_ORDER)]
    async fn delete_draft_order(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The draft's id.")] id: DraftOrderId,
    ) -> Result<(), Error> {
        scope.clients.orders.delete_draft_order(caller, id).await
    }

    /// Places a draft's order, once however often it is sent (ORDERS_WRITE). As after `checkout`, stock and payment follow,
    /// and the order can still fail.
    #[mutation(OrdersClient::COMPLETE_DRAFT_ORDER, returns(order = "The draft's order"))]
    async fn complete_draft_order(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The draft's id.")] id: DraftOrderId,
        input: CompleteDraft,
    ) -> Result<Order, Error> {
        let order = scope.clients.orders.complete_draft_order(caller, id, input).await?;
        Ok(Order::new(order, scope.caller.clone()))
    }
}
