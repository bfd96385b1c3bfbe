//! Mutations that create, change and send gift cards.

use domain::{GiftCardId, Language};
use gateway_core::errors::UserError;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use graphql::SimpleObject;
use orders_client::OrdersClient;
use orders_client::gift_cards::{OrderGiftCardsApi, SendGiftCard};
use payments_client::PaymentsClient;
use payments_client::gift_cards::{CreateGiftCard, GiftCard, GiftCardsApi, UpdateGiftCard};
use service::{Caller, Error, validate};

/// The result of `createGiftCard`.
#[derive(Default, SimpleObject)]
struct CreateGiftCardPayload {
    /// The new gift card; null if none was created.
    gift_card: Option<GiftCard>,
    /// Its code, which no query returns. Anyone who knows it can spend the balance.
    code: Option<String>,
    /// Why the card was not created or, if there is one, why it was not emailed; empty on success.
    user_errors: Vec<UserError>,
}

/// Gift card mutations.
#[derive(Default)]
pub struct GiftCardMutations;

#[mutations]
impl GiftCardMutations {
    /// Creates a gift card, and optionally emails it (REFUNDS_WRITE). Until the shop is live, it is a test card.
    #[mutation(PaymentsClient::CREATE_GIFT_CARD)]
    async fn create_gift_card(
        scope: &Scope,
        caller: &Caller,
        input: CreateGiftCard,
        #[graphql(desc = "An email address to send the code to.")] email: Option<String>,
        #[graphql(desc = "Language of the email, e.g. de or de-AT. Defaults to the shop's language.")] language: Option<
            Language,
        >,
    ) -> Result<CreateGiftCardPayload, Error> {
        let email = email.map(|email| SendGiftCard { email, language });
        email.iter().try_for_each(validate)?;
        let created = scope.clients.payments.create_gift_card(caller, input).await?;
        let unsent = match email {
            Some(email) => scope.clients.orders.send_gift_card(caller, created.gift_card.id, email).await.err(),
            None => None,
        };
        let user_errors = unsent.iter().flat_map(UserError::of).collect();
        Ok(CreateGiftCardPayload { gift_card: Some(created.gift_card), code: Some(created.code.0), user_errors })
    }

    /// Disables or enables a gift card, or changes its note (REFUNDS_WRITE). An omitted field keeps its value.
    #[mutation(PaymentsClient::UPDATE_GIFT_CARD, returns(gift_card = "The changed gift card"))]
    async fn update_gift_card(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The gift card's id.")] id: GiftCardId,
        input: UpdateGiftCard,
    ) -> Result<GiftCard, Error> {
        scope.clients.payments.update_gift_card(caller, id, input).await
    }

    /// Emails a gift card's code (REFUNDS_WRITE).
    #[mutation(OrdersClient::SEND_GIFT_CARD, returns(gift_card = "The gift card"))]
    async fn send_gift_card(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The gift card's id.")] id: GiftCardId,
        input: SendGiftCard,
    ) -> Result<GiftCard, Error> {
        scope.clients.orders.send_gift_card(caller, id, input).await?;
        scope.clients.payments.gift_card(&scope.caller, id).await
    }

    /// Emails the new code of each usable imported gift card that was not sent yet (REFUNDS_WRITE). No card is sent twice.
    #[mutation(OrdersClient::SEND_IMPORTED_GIFT_CARDS, optional_input)]
    async fn send_imported_gift_cards(scope: &Scope, caller: &Caller) -> Result<(), Error> {
        scope.clients.orders.send_imported_gift_cards(caller).await
    }
}
