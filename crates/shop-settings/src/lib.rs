//! Shop settings: their types, their client, and each process's copy of them.
//!
//! The cart service stores the settings, and every service reads them. See ADR 39 in `docs/adr`.

mod changes;
mod client;
mod current;
mod fields;
pub mod rules;
mod shop;
mod storefront;
mod vat_id;

pub use changes::{
    BankTransferChanges, CashOnDeliveryChanges, HomeChanges, InvoiceChanges, ReturnChanges, SellerChanges, ShopChanges,
};
pub use client::{SettingsApi, SettingsClient};
pub use current::CurrentShop;
pub use fields::{FieldDefinition, FieldKey, FieldOwner, OrderField};
pub use shop::{BankTransfer, CashOnDelivery, Home, InvoiceSettings, InvoiceTiming, ReturnSettings, Seller, Shop};
pub use storefront::{CornerStyle, FontPair, PasswordPage, PasswordPageChanges, Theme, ThemeChanges};
pub use vat_id::VatId;
