//! Mutations that create, change and send gift cards.

use gateway_core::errors::{UserError, settle};
use gateway_core::payload;
use gateway_core::scalars::{MoneyInput, id_of};
use gateway_shop::scope::{Scope, parse_language};
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use orders_client::OrdersClient;
use orders_client::gift_cards::{OrderGiftCardsApi, SendGiftCard};
use payments_client::PaymentsClient;
use payments_client::gift_cards::{CreateGiftCard, GiftCard, GiftCardsApi, UpdateGiftCard};
use service::{Error, validate};

/// Input for `createGiftCard`.
#[derive(InputObject)]
pub struct CreateGiftCardInput {
    /// The card's value, above 0.
    amount: MoneyInput,
    /// A note for staff, up to 500 characters.
    note: Option<String>,
    /// An email address to send the code to.
    email: Option<String>,
    /// Language of the email, e.g. de or de-AT. Defaults to the shop's language.
    language: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `updateGiftCard`.
#[derive(InputObject)]
pub struct UpdateGiftCardInput {
    /// The gift card's id.
    id: ID,
    /// Whether checkout refuses the card. It keeps its balance.
    disabled: Option<bool>,
    /// A note for staff, up to 500 characters. "" clears it.
    note: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `sendGiftCard`.
#[derive(InputObject)]
pub struct SendGiftCardInput {
    /// The gift card's id.
    id: ID,
    /// The recipient's email address.
    email: String,
    /// Language of the email, e.g. de or de-AT. Defaults to the shop's language.
    language: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The result of `createGiftCard`.
#[derive(SimpleObject)]
pub struct CreateGiftCardPayload {
    /// The new gift card; null if none was created.
    gift_card: Option<GiftCard>,
    /// Its code, which no query returns. Anyone who knows it can spend the balance.
    code: Option<String>,
    /// Why the card was not created or, if there is one, why it was not emailed; empty on success.
    user_errors: Vec<UserError>,
}

payload! {
    /// The result of `updateGiftCard`.
    UpdateGiftCardPayload {
        /// The changed gift card; null if there are userErrors.
        gift_card: GiftCard
    }
}

payload! {
    /// The result of `sendGiftCard`.
    SendGiftCardPayload {
        /// The gift card; null if there are userErrors.
        gift_card: GiftCard
    }
}

/// The request to email the codes of imported gift cards.
#[derive(InputObject)]
pub struct SendImportedGiftCardsInput {
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `sendImportedGiftCards`.
    SendImportedGiftCardsPayload
}

/// Gift card mutations.
#[derive(Default)]
pub struct GiftCardMutations;

#[Object]
impl GiftCardMutations {
    /// Creates a gift card, and optionally emails it (REFUNDS_WRITE). Until the shop is live, it is a test card.
    async fn create_gift_card(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The value, a note and a recipient.")] input: CreateGiftCardInput,
    ) -> Result<CreateGiftCardPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_for(PaymentsClient::CREATE_GIFT_CARD, input.idempotency_key.as_deref())?;
            let language = parse_language(input.language)?;
            let email = input.email.map(|email| SendGiftCard { email, language });
            email.iter().try_for_each(validate)?;
            let request = CreateGiftCard { amount: input.amount.money("amount")?, note: input.note };
            let created = scope.clients.payments.create_gift_card(&caller, request).await?;
            let unsent = match email {
                Some(email) => scope.clients.orders.send_gift_card(&caller, created.gift_card.id, email).await.err(),
                None => None,
            };
            Ok::<_, Error>((created, unsent))
        };
        Ok(match settle(create.await)? {
            (Some((created, unsent)), _) => CreateGiftCardPayload {
                gift_card: Some(created.gift_card),
                code: Some(created.code.0),
                user_errors: unsent.iter().flat_map(UserError::of).collect(),
            },
            (None, user_errors) => CreateGiftCardPayload { gift_card: None, code: None, user_errors },
        })
    }

    /// Disables or enables a gift card, or changes its note (REFUNDS_WRITE). An omitted field keeps its value.
    async fn update_gift_card(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The gift card and the changes.")] input: UpdateGiftCardInput,
    ) -> Result<UpdateGiftCardPayload> {
        let scope = Scope::of_mutation(ctx);
        let update = async {
            let caller = scope.caller_for(PaymentsClient::UPDATE_GIFT_CARD, input.idempotency_key.as_deref())?;
            let changes = UpdateGiftCard { disabled: input.disabled, note: input.note };
            scope.clients.payments.update_gift_card(&caller, id_of(&input.id, "id")?, changes).await
        };
        UpdateGiftCardPayload::new(update.await)
    }

    /// Emails a gift card's code (REFUNDS_WRITE).
    async fn send_gift_card(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The gift card and the recipient.")] input: SendGiftCardInput,
    ) -> Result<SendGiftCardPayload> {
        let scope = Scope::of_mutation(ctx);
        let send = async {
            let caller = scope.caller_for(OrdersClient::SEND_GIFT_CARD, input.idempotency_key.as_deref())?;
            let id = id_of(&input.id, "id")?;
            let email = SendGiftCard { email: input.email, language: parse_language(input.language)? };
            scope.clients.orders.send_gift_card(&caller, id, email).await?;
            scope.clients.payments.gift_card(&scope.caller, id).await
        };
        SendGiftCardPayload::new(send.await)
    }

    /// Emails the new code of each usable imported gift card that was not sent yet (REFUNDS_WRITE). No card is sent twice.
    async fn send_imported_gift_cards(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "An optional idempotency key.")] input: Option<SendImportedGiftCardsInput>,
    ) -> Result<SendImportedGiftCardsPayload> {
        let (scope, key) = (Scope::of_mutation(ctx), input.and_then(|input| input.idempotency_key));
        let send = async {
            let caller = scope.caller_for(OrdersClient::SEND_IMPORTED_GIFT_CARDS, key.as_deref())?;
            scope.clients.orders.send_imported_gift_cards(&caller).await
        };
        SendImportedGiftCardsPayload::new(send.await)
    }
}
