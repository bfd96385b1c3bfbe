//! Mutations of draft orders.

use domain::Language;
use gateway_core::payload;
use gateway_core::scalars::{MoneyInput, id_of};
use gateway_shop::orders::order::Order;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result};
use orders_client::OrdersClient;
use orders_client::drafts::{CompleteDraft, DraftContent, DraftOrdersApi};
use service::Error;

use super::inputs::OrderTermsInput;
use super::queries::DraftOrder;

/// The editable fields of a draft.
#[derive(InputObject)]
struct DraftContentInput {
    /// The language of the order's emails, e.g. de; by default the shop's.
    language: Option<String>,
    #[graphql(flatten)]
    terms: OrderTermsInput,
}

impl DraftContentInput {
    fn content(self) -> Result<DraftContent, Error> {
        let language = self.language.map(Language::try_from).transpose();
        let language = language.map_err(|error| Error::invalid("language", "too_long", error))?;
        self.terms.content(language)
    }
}

/// Input for `createDraftOrder`.
#[derive(InputObject)]
pub struct CreateDraftOrderInput {
    #[graphql(flatten)]
    draft: DraftContentInput,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `updateDraftOrder`. It replaces the whole content.
#[derive(InputObject)]
pub struct UpdateDraftOrderInput {
    /// The draft's id.
    id: ID,
    #[graphql(flatten)]
    draft: DraftContentInput,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `deleteDraftOrder`.
#[derive(InputObject)]
pub struct DeleteDraftOrderInput {
    /// The draft's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `completeDraftOrder`.
#[derive(InputObject)]
pub struct CompleteDraftOrderInput {
    /// The draft's id.
    id: ID,
    /// "paid" for money already received, "hosted" or another of `PaymentOptions.pages`, which emails a link to pay
    /// within 23 hours, "bank_transfer", "cash_on_delivery", "pay_at_pickup", or "none" if nothing is left to pay.
    payment_method: String,
    /// Codes of up to 5 gift cards, which pay first and in this order.
    gift_card_codes: Option<Vec<String>>,
    /// The total that staff saw. If the draft has another, the mutation fails with DRAFT_ORDER_CHANGED.
    expected_total: Option<MoneyInput>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `createDraftOrder`.
    CreateDraftOrderPayload {
        /// The new draft; null if there are userErrors.
        draft_order: DraftOrder
    }
}

payload! {
    /// The result of `updateDraftOrder`.
    UpdateDraftOrderPayload {
        /// The draft; null if there are userErrors.
        draft_order: DraftOrder
    }
}

payload! {
    /// The result of `deleteDraftOrder`.
    DeleteDraftOrderPayload
}

payload! {
    /// The result of `completeDraftOrder`.
    CompleteDraftOrderPayload {
        /// The draft's order; null if there are userErrors.
        order: Order
    }
}

/// Draft order mutations.
#[derive(Default)]
pub struct DraftMutations;

#[Object]
impl DraftMutations {
    /// Creates a draft order, which reserves nothing (ORDERS_WRITE). The audit log records its manual prices.
    async fn create_draft_order(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The draft.")] input: CreateDraftOrderInput,
    ) -> Result<CreateDraftOrderPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_for(OrdersClient::CREATE_DRAFT_ORDER, input.idempotency_key.as_deref())?;
            scope.clients.orders.create_draft_order(&caller, input.draft.content()?).await
        };
        CreateDraftOrderPayload::new(create.await.map(DraftOrder::from))
    }

    /// Changes a draft order, and prices it again (ORDERS_WRITE). This reopens a draft whose order has failed.
    async fn update_draft_order(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The draft.")] input: UpdateDraftOrderInput,
    ) -> Result<UpdateDraftOrderPayload> {
        let scope = Scope::of_mutation(ctx);
        let update = async {
            let caller = scope.caller_for(OrdersClient::UPDATE_DRAFT_ORDER, input.idempotency_key.as_deref())?;
            scope.clients.orders.update_draft_order(&caller, id_of(&input.id, "id")?, input.draft.content()?).await
        };
        UpdateDraftOrderPayload::new(update.await.map(DraftOrder::from))
    }

    /// Deletes a draft order (ORDERS_WRITE). Its order stays.
    async fn delete_draft_order(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The draft.")] input: DeleteDraftOrderInput,
    ) -> Result<DeleteDraftOrderPayload> {
        let scope = Scope::of_mutation(ctx);
        let delete = async {
            let caller = scope.caller_for(OrdersClient::DELETE_DRAFT_ORDER, input.idempotency_key.as_deref())?;
            scope.clients.orders.delete_draft_order(&caller, id_of(&input.id, "id")?).await
        };
        DeleteDraftOrderPayload::new(delete.await)
    }

    /// Places a draft's order, once however often it is sent (ORDERS_WRITE). As after `checkout`, stock and payment follow,
    /// and the order can still fail.
    async fn complete_draft_order(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The draft and how it is paid.")] input: CompleteDraftOrderInput,
    ) -> Result<CompleteDraftOrderPayload> {
        let scope = Scope::of_mutation(ctx);
        let complete = async {
            let caller = scope.caller_for(OrdersClient::COMPLETE_DRAFT_ORDER, input.idempotency_key.as_deref())?;
            let expected_total = input.expected_total.map(|total| total.money("expected_total")).transpose()?;
            let gift_card_codes = input.gift_card_codes.unwrap_or_default();
            let request = CompleteDraft { payment_method: input.payment_method, expected_total, gift_card_codes };
            scope.clients.orders.complete_draft_order(&caller, id_of(&input.id, "id")?, request).await
        };
        CompleteDraftOrderPayload::new(complete.await.map(|order| Order::new(order, scope.caller.clone())))
    }
}
