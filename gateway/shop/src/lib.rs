//! The shoppers' part of the GraphQL schema, and the types that it shares with the admin part.

// The macro `Subscription` is async-graphql's own, and uses this name.
extern crate graphql as async_graphql;

pub mod accounts;
pub mod after_sale;
pub mod books;
pub mod catalogue;
pub mod checkout;
pub mod gift_cards;
pub mod integrations;
pub mod loaders;
pub mod orders;
pub mod payment_offer;
pub mod pricing;
pub mod scope;
pub mod settings;
pub mod storefront;
