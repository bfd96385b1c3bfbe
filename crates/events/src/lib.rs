//! Types shared between services: ids, money, the event envelope, every event, and the queues that consume them.
//!
//! There is one file per publishing service, and no I/O. To add an event, define its struct in its publisher's file,
//! implement [`Event`] with the `event!` macro, and list its consumers in [`topology`]. Older versions of events are in
//! `versions.rs`.

mod cart;
mod envelope;
mod exchange_rates;
pub mod fields;
mod gift_cards;
mod id;
mod language;
mod market;
mod metadata;
mod money;
mod order_status;
mod order_units;
mod orders;
pub mod payment_method;
mod payments;
mod percent;
mod prices;
mod pricing_context;
mod products;
mod purchase_rules;
mod quantity;
pub mod rules;
pub mod topology;
mod trace;
mod vat;
mod versions;

pub use cart::*;
pub use envelope::{DecodeError, Draft, Envelope, Event};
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
pub use order_status::OrderStatus;
pub use order_units::*;
pub use orders::*;
pub use payments::*;
pub use percent::Percent;
pub use prices::*;
pub use pricing_context::{PercentDiscount, PricingContext};
pub use products::*;
pub use purchase_rules::*;
pub use service_macros::Named;
pub use trace::{NoTraceParent, TraceParent};
pub use vat::{GrossPrice, OrderVat, ReverseCharge, SellerRate, VatIdCheck, with_local_tax};
pub use versions::ProductCreatedV1;
