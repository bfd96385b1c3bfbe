//! The merchant's wording of customer emails.

use graphql::{InputObject, SimpleObject};

/// The wording of one customer email in one language. Both texts are plain, with the placeholders {name}, {shop} and,
/// in an email about an order, {order}.
#[derive(SimpleObject, InputObject)]
#[graphql(input_name = "EmailTextInput")]
pub struct EmailText {
    /// The email's template, e.g. order_confirmed.
    template: String,
    /// The language tag, e.g. en.
    language: String,
    /// The subject, up to 150 characters; empty for the template's.
    #[graphql(default = "")]
    subject: String,
    /// The text in place of the greeting, up to 2,000 characters; empty for the template's.
    #[graphql(default = "")]
    opening: String,
}

impl From<shop_settings::EmailText> for EmailText {
    fn from(text: shop_settings::EmailText) -> Self {
        Self { template: text.template, language: text.language, subject: text.subject, opening: text.opening }
    }
}

impl From<EmailText> for shop_settings::EmailText {
    fn from(EmailText { template, language, subject, opening }: EmailText) -> Self {
        Self { template, language, subject, opening }
    }
}
