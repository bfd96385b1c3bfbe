//! The values that every service understands alike: ids, money, languages, addresses, prices and the rules for them.
//! No I/O.

#![cfg_attr(test, allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop"))]

mod address;
mod charges;
mod exchange_rates;
pub mod fields;
mod gift_cards;
mod id;
mod language;
mod market;
mod metadata;
mod money;
mod order_line;
mod order_status;
mod order_units;
pub mod payment_method;
mod percent;
mod prices;
mod pricing_context;
mod purchase_rules;
mod quantity;
mod refunds;
pub mod rules;
mod stock;
mod tracking;
mod vat;

pub use address::*;
pub use charges::*;
pub use exchange_rates::ExchangeRates;
pub use fields::{FieldLimits, FieldType};
pub use gift_cards::*;
pub use id::*;
pub use language::Language;
pub use market::Market;
pub use metadata::{
    LineMetadata, Metadata, MetadataChange, MetadataError, MetadataItem, MetadataWithLines, UpdateMetadata,
};
pub use money::{Currency, Money, MoneyError};
pub use order_line::*;
pub use order_status::OrderStatus;
pub use order_units::*;
pub use percent::Percent;
pub use prices::*;
pub use pricing_context::{PercentDiscount, PricingContext};
pub use purchase_rules::*;
pub use refunds::*;
pub use service_macros::Named;
pub use stock::*;
pub use tracking::*;
pub use vat::{GrossPrice, OrderVat, ReverseCharge, SellerRate, VatIdCheck, with_local_tax};
