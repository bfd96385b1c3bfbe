//! The part of the GraphQL schema that only staff and API keys use.

pub mod accounts;
pub mod after_sale;
pub mod books;
pub mod catalogue;
pub mod customers;
pub mod drafts;
pub mod gift_cards;
pub mod integrations;
pub mod orders;
pub mod price_lists;
pub mod pricing;
pub mod secrets;
pub mod settings;
pub mod stock;
pub mod storefront;
pub mod system;
pub mod translations;
