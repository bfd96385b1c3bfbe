//! The storefront's contact form and newsletter sign-up.

use domain::Language;
use domain::rules::{filled, line, lines};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::OrdersClient;

/// A message to staff.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ContactMessage {
    /// The sender's name, up to 200 characters.
    #[garde(length(chars, max = 200), custom(filled), custom(line))]
    #[schema(min_length = 1)]
    pub name: String,
    /// The address that a reply goes to.
    #[garde(skip)]
    #[schema(max_length = 254, example = "ines@example.com")]
    pub email: String,
    /// Plain text, up to 5,000 characters.
    #[garde(custom(filled), custom(lines(5000)))]
    #[schema(min_length = 1)]
    pub message: String,
}

/// Request for the newsletter.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct NewsletterSignUp {
    /// The subscriber's address.
    #[schema(max_length = 254, example = "ines@example.com")]
    pub email: String,
    /// Language of the email, e.g. de. By default the shop's; GraphQL prefers the best supported match for
    /// Accept-Language.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
}

/// Confirmation of a sign-up.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct NewsletterConfirmation {
    /// The token from the email's link, /newsletter#TOKEN.
    #[garde(length(chars, max = 200))]
    pub token: String,
}

/// Receives the storefront's forms, which need no login.
#[service::api(client = OrdersClient, tag = "forms")]
pub trait FormsApi: Send + Sync {
    /// Emails a message to staff.
    #[post("/contact-messages", public, errors(409 = "`form_unavailable`", 429 = "too many messages"))]
    async fn send_contact_message(&self, caller: &Caller, input: ContactMessage) -> Result<(), Error>;

    /// Emails a link that confirms the sign-up.
    #[post("/newsletter/sign-ups", public, errors(409 = "`form_unavailable`", 429 = "too many sign-ups"))]
    async fn subscribe_to_newsletter(&self, caller: &Caller, input: NewsletterSignUp) -> Result<(), Error>;

    /// Records the consent in the customer record of the address. A link is valid for 7 days, and takes effect once.
    #[post("/newsletter/confirmations", public, errors(404 = "`invalid_link`"))]
    async fn confirm_newsletter(&self, caller: &Caller, input: NewsletterConfirmation) -> Result<(), Error>;
}
