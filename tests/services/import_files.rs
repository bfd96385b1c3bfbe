//! Tests of reading and writing product files.

mod html;
mod limits;
mod medusa;
mod numbers;
mod prost;
mod records;
mod round_trip;
mod shopify;
mod support;
mod tables;
mod taxes;
mod vendure;
mod woocommerce;
