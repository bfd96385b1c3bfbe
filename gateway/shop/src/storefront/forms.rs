//! The contact form and the newsletter sign-up.

use gateway_macros::mutations;
use orders_client::forms::{ContactMessage, FormsApi, NewsletterConfirmation, NewsletterSignUp};
use service::{Caller, Error};

use crate::scope::Scope;

/// The storefront's forms.
#[derive(Default)]
pub struct FormMutations;

#[mutations]
impl FormMutations {
    /// Emails a message to staff. Needs no login. A client network may send 10 in an hour.
    #[mutation(returns(accepted = "True on success"))]
    async fn send_contact_message(scope: &Scope, caller: &Caller, input: ContactMessage) -> Result<bool, Error> {
        scope.clients.orders.send_contact_message(caller, input).await.map(|()| true)
    }

    /// Emails a link for `confirmNewsletter`. Needs no login. A client network may send 10 in an hour.
    #[mutation(returns(accepted = "True on success"))]
    async fn subscribe_to_newsletter(scope: &Scope, caller: &Caller, input: NewsletterSignUp) -> Result<bool, Error> {
        let request = NewsletterSignUp { language: scope.language(input.language)?, ..input };
        scope.clients.orders.subscribe_to_newsletter(caller, request).await.map(|()| true)
    }

    /// Records a subscriber's consent in their customer record. A link is valid for 7 days, and takes effect once.
    #[mutation(returns(accepted = "True on success"))]
    async fn confirm_newsletter(scope: &Scope, caller: &Caller, input: NewsletterConfirmation) -> Result<bool, Error> {
        scope.clients.orders.confirm_newsletter(caller, input).await.map(|()| true)
    }
}
