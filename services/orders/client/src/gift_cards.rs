//! Delivery of gift card codes: by email, and on the page of the order that has the card.

use std::fmt;

use domain::{GiftCardId, Language, OrderId};
use garde::Validate;
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::OrdersClient;

/// Operations that hand out a gift card's code.
#[service::api(client = OrdersClient)]
pub trait OrderGiftCardsApi: Send + Sync {
    /// Email a gift card's code and balance ({access}).
    #[post("/gift-card-emails/{id}", staff(RefundsWrite), errors(409 = "`no_mail` or `gift_card_disabled`"))]
    async fn send_gift_card(&self, caller: &Caller, id: GiftCardId, input: SendGiftCard) -> Result<(), Error>;

    /// Email the new code of each usable imported gift card that has a customer and was not sent yet ({access}).
    #[post("/gift-card-emails", staff(RefundsWrite), ignores_key, errors(409 = "`no_mail`"))]
    async fn send_imported_gift_cards(&self, caller: &Caller) -> Result<(), Error>;

    /// Get the code of a gift card that an order bought or got as store credit. For its customer, or with its link's token.
    /// If staff without REFUNDS_WRITE have changed the customer's address since, it takes a link to the previous one.
    #[post("/orders/{id}/gift-card-code", public, ignores_key,
        errors(409 = "`gift_card_disabled` or `gift_card_address_changed`"))]
    async fn reveal_gift_card(
        &self,
        caller: &Caller,
        id: OrderId,
        input: RevealGiftCard,
    ) -> Result<RevealedGiftCard, Error>;
}

/// Request to email a gift card.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, InputObject)]
#[serde(deny_unknown_fields)]
pub struct SendGiftCard {
    /// The recipient's email address.
    #[garde(custom(is_address))]
    #[schema(max_length = 254, example = "ines@example.com")]
    pub email: String,
    /// Language of the email, e.g. de or de-AT. Defaults to the shop's language.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub language: Option<Language>,
}

fn is_address(text: &str, (): &()) -> garde::Result {
    service::email_address::parse(text).map(drop).map_err(|error| garde::Error::new(error.message.to_string()))
}

/// Request for a gift card's code. `Debug` does not print the token.
#[derive(Clone, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct RevealGiftCard {
    /// The id of one of the order's gift cards.
    pub gift_card_id: GiftCardId,
    /// The `token` in the fragment of the order's link. The order's customer needs none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    #[graphql(secret)]
    pub token: Option<String>,
}

impl fmt::Debug for RevealGiftCard {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("RevealGiftCard(…)")
    }
}

/// A gift card's code. `Debug` does not print it.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct RevealedGiftCard {
    /// The code. Anyone who knows it can spend the balance.
    pub code: String,
}

impl fmt::Debug for RevealedGiftCard {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("RevealedGiftCard(…)")
    }
}
