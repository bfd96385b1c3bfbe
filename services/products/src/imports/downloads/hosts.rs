//! The hosts that an import may name: it must not reach the shop's own network.

use reqwest::Url;
use service::public_hosts::{PrivateHost, PublicOnly};

/// The guard of [`ImageHosts::Public`].
pub const GUARD: PublicOnly = PublicOnly { unless: "PRODUCTS_IMAGE_HOSTS=any" };

/// The addresses from which an import may download images or fetch a WooCommerce shop.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ImageHosts {
    /// Public internet addresses only.
    Public,
    /// Also loopback, private and link-local addresses.
    Any,
}

impl ImageHosts {
    /// Checks a URL whose host is an IP address. Names are checked when they are resolved.
    pub fn check(self, url: &Url) -> Result<(), PrivateHost> {
        if self == ImageHosts::Any { Ok(()) } else { GUARD.check(url) }
    }
}
