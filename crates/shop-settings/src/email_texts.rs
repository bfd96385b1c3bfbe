//! The merchant's own subjects and opening texts of customer emails.

use domain::rules::{line, lines, require};
use garde::Validate;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};

use crate::rules;

/// The templates of customer emails that name an order.
const ORDER_EMAILS: &str = "order_confirmed order_bank_transfer order_payment_link order_payment_processing \
    order_downloads order_shipped parcel_shipped order_edited order_cancelled order_expired order_failed \
    order_refunded invoice credit_note return_requested return_approved return_declined return_received \
    return_refunded return_closed review_invitation";
/// The templates of the other customer emails.
const OTHER_EMAILS: &str = "withdrawal_received gift_card gift_card_gift newsletter_confirmation email_verification \
    email_changed password_reset password_changed checkout_reminder stock_confirmation back_in_stock account_deleted";

/// The wording of one customer email in one language. Both texts are plain, with the placeholders {name},
/// {first_name}, {shop} and, in an email about an order, {order}.
#[derive(
    Debug,
    Clone,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    ToSchema,
    Validate,
    graphql::SimpleObject,
    graphql::InputObject,
    Bounds,
)]
#[graphql(input_name = "EmailTextInput")]
pub struct EmailText {
    /// The email's template, e.g. order_confirmed.
    #[garde(length(chars, max = 60), custom(known_template))]
    pub template: String,
    /// The language tag, e.g. en.
    #[garde(length(chars, max = 2), custom(rules::language))]
    pub language: String,
    /// The subject, up to 150 characters; blank for the template's.
    #[garde(length(chars, max = 150), custom(line), custom(placeholders_of(&self.template)))]
    #[graphql(default = "")]
    pub subject: String,
    /// The text in place of the greeting, up to 2,000 characters; empty for the template's.
    #[garde(custom(lines(2000)), custom(placeholders_of(&self.template)))]
    #[graphql(default = "")]
    pub opening: String,
}

impl EmailText {
    /// Returns the templates of all customer emails.
    pub fn templates() -> impl Iterator<Item = &'static str> {
        ORDER_EMAILS.split_whitespace().chain(OTHER_EMAILS.split_whitespace())
    }

    /// Returns the placeholders that a template's texts may have.
    pub fn placeholders(template: &str) -> &'static [&'static str] {
        let has_order = ORDER_EMAILS.split_whitespace().any(|name| name == template);
        if has_order { &["{name}", "{first_name}", "{shop}", "{order}"] } else { &["{name}", "{first_name}", "{shop}"] }
    }
}

fn known_template(name: &str, (): &()) -> garde::Result {
    require(EmailText::templates().any(|known| known == name), "must name a customer email, such as order_confirmed")
}

fn placeholders_of(template: &str) -> impl FnOnce(&str, &()) -> garde::Result {
    let known = EmailText::placeholders(template);
    move |text: &str, (): &()| {
        let mut used = text.match_indices('{').filter_map(|(at, _)| text[at..].split_inclusive(['}', '\n']).next());
        let Some(unknown) = used.find(|name| !known.contains(name)) else { return Ok(()) };
        let (unknown, known) = (unknown.trim_end(), known.join(", "));
        Err(garde::Error::new(format!("has an unknown placeholder, {unknown:.40}; this email has {known}")))
    }
}
