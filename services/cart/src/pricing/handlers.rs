//! The operations on shipping and taxes, which read each other's data and the cached rules.

mod demo_samples;
mod shipping_methods;
mod taxes;
mod zones;
