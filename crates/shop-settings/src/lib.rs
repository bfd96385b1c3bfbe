//! Shop settings: their types, their client, and their value in each process.
//!
//! The cart service stores the settings, and every service reads them. See ADR 39 in `docs/adr`.

#![cfg_attr(test, allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop"))]

mod changes;
mod client;
mod colors;
mod current;
mod custom_css;
mod email_texts;
mod fields;
mod filters;
mod reminders;
mod reviews;
pub mod rules;
mod shop;
mod storefront;
mod tracking;
mod vat_id;

pub use changes::{
    BankTransferChanges, CashOnDeliveryChanges, HomeChanges, InvoiceChanges, ReturnChanges, SellerChanges, ShopChanges,
};
pub use client::{FontFile, SettingsApi, SettingsClient, UploadedFont};
pub use colors::{Color, DEFAULT_ACCENT, MIN_CONTRAST, Palette};
pub use current::{CurrentShop, OptionalShop};
pub use email_texts::EmailText;
pub use fields::{FieldDefinition, FieldKey, FieldOwner, OrderField, Weekday};
pub use filters::{FilterChanges, FilterSettings};
pub use reminders::{ReminderChanges, ReminderSettings};
pub use reviews::{ReviewChanges, ReviewInvitees, ReviewSettings};
pub use shop::{BankTransfer, CashOnDelivery, Home, InvoiceSettings, InvoiceTiming, ReturnSettings, Seller, Shop};
pub use storefront::{
    ButtonStyle, CardStyle, CornerStyle, FontPair, HeaderStyle, HeroWidth, ListLayout, PasswordPage,
    PasswordPageChanges, ProductLayout, Theme, ThemeChanges, ThemeSpacing,
};
pub use tracking::{TrackingChanges, TrackingSettings};
pub use vat_id::VatId;
