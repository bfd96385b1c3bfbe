//! Shipping zones and their methods.

pub mod delivery;
pub mod methods;
pub mod zone_plan;
pub mod zones;
