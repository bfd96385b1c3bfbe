//! Checks of the source tree, which need no shop.

mod build;
mod ignored_tests;
mod layers;
mod lifecycles;
mod metrics;
