//! The type of custom fields and of shoppers' inputs.

use graphql::Enum;

/// The type of a custom field or of a shopper's input. Every value is sent as a string.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "events::FieldType")]
pub enum FieldType {
    /// Plain text.
    Text,
    /// A decimal number, e.g. "-12.5".
    Number,
    /// "true" or "false".
    Boolean,
    /// A day, e.g. "2026-12-24".
    Date,
    /// One of the choices, in the shop's first language.
    Choice,
    /// HTML.
    RichText,
    /// A link to a content page: its slug.
    Page,
}
