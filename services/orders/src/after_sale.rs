//! Changes to a placed order: shipping, refunds, returns and edits.

pub(crate) mod addresses;
pub mod apps;
pub mod delivery_reports;
pub(crate) mod disputes;
pub mod downloads;
pub mod edits;
pub mod fulfillments;
pub mod gift_cards;
pub(crate) mod holds;
pub mod labels;
pub mod links;
pub mod refunds;
pub mod returns;
pub mod sale;
pub mod stockroom;
pub mod withdrawals;
