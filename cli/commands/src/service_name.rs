//! Service names and port offsets, used by the command line and the wiring.

use std::{fmt, str::FromStr};

use clap::ValueEnum;
use serde::Serialize;

/// A service of the shop.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, ValueEnum, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum ServiceName {
    /// Web pages and GraphQL.
    Gateway,
    /// Catalogue and stock.
    Products,
    /// Carts.
    Cart,
    /// Registration and login.
    Users,
    /// Orders and their saga.
    Orders,
    /// Payments and refunds.
    Payments,
    /// Reports.
    Analytics,
}

impl ServiceName {
    /// Every service, in the order of their ports.
    pub const ALL: [ServiceName; 7] = [
        ServiceName::Gateway,
        ServiceName::Products,
        ServiceName::Cart,
        ServiceName::Users,
        ServiceName::Orders,
        ServiceName::Payments,
        ServiceName::Analytics,
    ];

    /// Its name in URLs, variables, roles and logs.
    pub fn as_str(self) -> &'static str {
        match self {
            ServiceName::Gateway => "gateway",
            ServiceName::Products => "products",
            ServiceName::Cart => "cart",
            ServiceName::Users => "users",
            ServiceName::Orders => "orders",
            ServiceName::Payments => "payments",
            ServiceName::Analytics => "analytics",
        }
    }

    /// Returns its OpenAPI document, which `./prost generate` writes.
    pub fn openapi(self) -> &'static str {
        match self {
            ServiceName::Gateway => include_str!("../../../docs/openapi/gateway.json"),
            ServiceName::Products => include_str!("../../../docs/openapi/products.json"),
            ServiceName::Cart => include_str!("../../../docs/openapi/cart.json"),
            ServiceName::Users => include_str!("../../../docs/openapi/users.json"),
            ServiceName::Orders => include_str!("../../../docs/openapi/orders.json"),
            ServiceName::Payments => include_str!("../../../docs/openapi/payments.json"),
            ServiceName::Analytics => include_str!("../../../docs/openapi/analytics.json"),
        }
    }

    /// Returns the offset of the service's port from the gateway's.
    pub fn port_offset(self) -> u16 {
        match self {
            ServiceName::Gateway => 0,
            ServiceName::Products => 1,
            ServiceName::Cart => 2,
            ServiceName::Users => 3,
            ServiceName::Orders => 4,
            ServiceName::Payments => 5,
            ServiceName::Analytics => 6,
        }
    }
}

impl fmt::Display for ServiceName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// An argument of `serve`: one service, or `all`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Selection(pub Vec<ServiceName>);

impl FromStr for Selection {
    type Err = String;

    fn from_str(text: &str) -> Result<Selection, String> {
        if text == "all" {
            return Ok(Selection(ServiceName::ALL.to_vec()));
        }
        let service = <ServiceName as ValueEnum>::from_str(text, false).map_err(|_| {
            let names: Vec<&str> = ServiceName::ALL.iter().map(|name| name.as_str()).collect();
            format!("unknown service; choose from all, {}", names.join(", "))
        })?;
        Ok(Selection(vec![service]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn port_offsets_follow_the_order_of_the_services() {
        for (position, service) in ServiceName::ALL.into_iter().enumerate() {
            assert_eq!(usize::from(service.port_offset()), position);
        }
    }

    #[test]
    fn a_selection_is_one_service_or_all() {
        assert_eq!("cart".parse(), Ok(Selection(vec![ServiceName::Cart])));
        assert_eq!("all".parse(), Ok(Selection(ServiceName::ALL.to_vec())));
        assert!("carts".parse::<Selection>().is_err());
    }
}
