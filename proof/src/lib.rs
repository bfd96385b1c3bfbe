//! Model checker and simulator for the checkout. It verifies that no order is lost, duplicated or oversold, however its
//! steps interleave.
//!
//! Decisions are made by the production functions, called through the private module `rules`:
//! `orders::checkout::saga::next`, `products::stock::reservations::model::Ledger`, `payments::model`,
//! `cart::carts::model` and `cart::pricing::discounts`. Tables, outboxes, queues, leases, workers and the payment
//! provider are modelled by their guarantees: a transaction is one step, and a crash can happen between any two steps.
//! Tests on the real system check that PostgreSQL and RabbitMQ provide those guarantees.
//!
//! - [`model`] explores every interleaving in small shops.
//! - [`accounts`] does the same for one order with several payments.
//! - [`simulation`] runs large shops with random actions from a seed.
//! - [`oracle`] defines the invariants.
//! - [`setup::Mistake`] injects one bug at a time into the model, to show that the checks detect it.
//! - [`mutants`] does the same with the production code and its tests.

pub mod accounts;
pub mod action;
pub mod message;
pub mod model;
pub mod mutants;
pub mod oracle;
pub(crate) mod rules;
pub mod setup;
pub mod simulation;
pub mod world;
