//! The contact form and the newsletter sign-up.

use gateway_core::payload;
use graphql::{Context, InputObject, Object, Result};
use orders_client::forms::{ContactMessage, FormsApi, NewsletterConfirmation, NewsletterSignUp};

use crate::scope::Scope;

/// Input for `sendContactMessage`.
#[derive(InputObject)]
pub struct SendContactMessageInput {
    /// The sender's name, up to 200 characters.
    name: String,
    /// The address that a reply goes to.
    email: String,
    /// Plain text, up to 5,000 characters.
    message: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `subscribeToNewsletter`.
#[derive(InputObject)]
pub struct SubscribeToNewsletterInput {
    /// The subscriber's address.
    email: String,
    /// Language of the email, e.g. de. Defaults to the best supported match for the Accept-Language header.
    language: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `confirmNewsletter`.
#[derive(InputObject)]
pub struct ConfirmNewsletterInput {
    /// The token from the email's link, /newsletter#TOKEN.
    token: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `sendContactMessage`.
    SendContactMessagePayload {
        /// True on success; null if there are userErrors.
        accepted: bool
    }
}

payload! {
    /// The result of `subscribeToNewsletter`.
    SubscribeToNewsletterPayload {
        /// True on success; null if there are userErrors.
        accepted: bool
    }
}

payload! {
    /// The result of `confirmNewsletter`.
    ConfirmNewsletterPayload {
        /// True on success; null if there are userErrors.
        accepted: bool
    }
}

/// The storefront's forms.
#[derive(Default)]
pub struct FormMutations;

#[Object]
impl FormMutations {
    /// Emails a message to staff. Needs no login. A client network may send 10 in an hour.
    async fn send_contact_message(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The message and its sender.")] input: SendContactMessageInput,
    ) -> Result<SendContactMessagePayload> {
        let scope = Scope::of_mutation(ctx);
        let send = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let message = ContactMessage { name: input.name, email: input.email, message: input.message };
            scope.clients.orders.send_contact_message(&caller, message).await
        };
        SendContactMessagePayload::new(send.await.map(|()| true))
    }

    /// Emails a link for `confirmNewsletter`. Needs no login. A client network may send 10 in an hour.
    async fn subscribe_to_newsletter(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The subscriber.")] input: SubscribeToNewsletterInput,
    ) -> Result<SubscribeToNewsletterPayload> {
        let scope = Scope::of_mutation(ctx);
        let subscribe = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let sign_up = NewsletterSignUp { email: input.email, language: scope.language(input.language)? };
            scope.clients.orders.subscribe_to_newsletter(&caller, sign_up).await
        };
        SubscribeToNewsletterPayload::new(subscribe.await.map(|()| true))
    }

    /// Records a subscriber's consent in their customer record. A link is valid for 7 days, and takes effect once.
    async fn confirm_newsletter(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The link's token.")] input: ConfirmNewsletterInput,
    ) -> Result<ConfirmNewsletterPayload> {
        let scope = Scope::of_mutation(ctx);
        let confirm = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            scope.clients.orders.confirm_newsletter(&caller, NewsletterConfirmation { token: input.token }).await
        };
        ConfirmNewsletterPayload::new(confirm.await.map(|()| true))
    }
}
