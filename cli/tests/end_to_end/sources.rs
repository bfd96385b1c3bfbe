//! Checks of the source tree, which need no shop.

mod ignored_tests;
mod layers;
mod lifecycles;
mod metrics;
