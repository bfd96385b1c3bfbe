//! Shipping zones and their methods.

pub mod methods;
pub mod tariff;
#[cfg(test)]
mod tests;
pub mod zone_plan;
pub mod zones;
