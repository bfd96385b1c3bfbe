//! The guard against server-side request forgery: a URL from an import or a webhook must not reach the shop's own network.
//!
//! The check runs on the addresses that the client connects to, so a name cannot resolve differently afterwards.
//! `IpAddr::is_global` would replace `is_public`, but is not stable.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};

use reqwest::Url;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};

/// A host has no public address.
#[derive(Debug, thiserror::Error)]
#[error("its host has a private address; {unless} allows those")]
pub struct PrivateHost {
    unless: &'static str,
}

/// A DNS resolver that returns only public addresses. IP addresses are not resolved, and need [`PublicOnly::check`].
#[derive(Debug, Clone, Copy)]
pub struct PublicOnly {
    /// The setting that turns the guard off, for the error message.
    pub unless: &'static str,
}

impl PublicOnly {
    /// Checks a URL whose host is an IP address.
    pub fn check(self, url: &Url) -> Result<(), PrivateHost> {
        let address = url.host_str().and_then(|host| host.trim_matches(['[', ']']).parse().ok());
        if address.is_none_or(is_public) { Ok(()) } else { Err(PrivateHost { unless: self.unless }) }
    }
}

impl Resolve for PublicOnly {
    fn resolve(&self, name: Name) -> Resolving {
        let refusal = PrivateHost { unless: self.unless };
        Box::pin(async move {
            let all = tokio::net::lookup_host((name.as_str(), 0)).await?;
            let public: Vec<SocketAddr> = all.filter(|address| is_public(address.ip())).collect();
            if public.is_empty() { Err(refusal.into()) } else { Ok(Box::new(public.into_iter()) as Addrs) }
        })
    }
}

fn is_public(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(address) => is_public_v4(address),
        IpAddr::V6(address) => is_public_v6(address),
    }
}

fn is_public_v4(address: Ipv4Addr) -> bool {
    // This network, carrier-grade NAT, protocol assignments, benchmarking, multicast and reserved.
    let is_special =
        matches!(address.octets(), [0 | 224.., ..] | [100, 64..=127, ..] | [192, 0, 0, _] | [198, 18 | 19, ..]);
    !(is_special
        || address.is_private()
        || address.is_loopback()
        || address.is_link_local()
        || address.is_documentation())
}

fn is_public_v6(address: Ipv6Addr) -> bool {
    match address.segments() {
        // NAT64 and 6to4 lead to the IPv4 address inside.
        [0x64, 0xff9b, 0, 0, 0, 0, high, low] | [0x2002, high, low, ..] => {
            is_public_v4(Ipv4Addr::from(u32::from(high) << 16 | u32::from(low)))
        }
        // Protocol assignments, including Teredo, and documentation.
        [0x2001, 0..0x200 | 0xdb8, ..] => false,
        [first, ..] => (0x2000..0x4000).contains(&first),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_allowed(host: &str) -> bool {
        PublicOnly { unless: "" }.check(&format!("http://{host}/a.jpg").parse().unwrap()).is_ok()
    }

    #[test]
    fn private_addresses_are_refused_in_every_notation() {
        let hosts = "127.0.0.1 127.1 2130706433 0x7f.1 017700000001 0.0.0.0 10.1.2.3 172.16.0.1 192.168.1.1 169.254.1.1 \
            100.64.0.1 192.0.0.8 198.18.0.1 224.0.0.1 255.255.255.255 user@127.0.0.1:80 [::1] [::] [fe80::1] [fd00::1] \
            [ff02::1] [::ffff:10.0.0.1] [::10.0.0.1] [64:ff9b::10.0.0.1] [2002:a00:1::] [2001::1] [2001:db8::1]";
        assert_eq!(Vec::from_iter(hosts.split(' ').filter(|host| is_allowed(host))), [""; 0]);
    }

    #[test]
    fn public_addresses_pass() {
        for host in ["11.0.0.1", "172.32.0.1", "100.128.0.1", "[2a00::1]", "[::ffff:11.0.0.1]", "[64:ff9b::11.0.0.1]"] {
            assert!(is_allowed(host), "{host}");
        }
    }
}
