//! Trusted proxies: determines the client address from `X-Forwarded-For`, and decides whether
//! `X-Forwarded-Host` counts.

use std::net::{IpAddr, Ipv4Addr};
use std::str::FromStr;

use axum::http::HeaderMap;
use axum::http::header::AUTHORIZATION;

use crate::auth::TokenKeys;
use crate::caller::bearer;
use crate::config::{ConfigError, Env};

/// Header in which a proxy, or Prost's own HTTP client, forwards the client address.
pub(crate) const FORWARDED_FOR: &str = "x-forwarded-for";

/// Header in which a proxy that rewrites `Host` forwards the original. Handlers see it only if the proxy is trusted.
pub const FORWARDED_HOST: &str = "x-forwarded-host";

/// Proxies whose `X-Forwarded-For` and `X-Forwarded-Host` are trusted (`TRUSTED_PROXIES`: comma-separated addresses and
/// networks). Empty by default, so the peer is the client. Prost's own processes need not be listed: they sign the
/// address they forward.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TrustedProxies(Vec<Network>);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Network {
    address: IpAddr,
    prefix_bits: u8,
}

/// Request extension with the address of a peer that forwards requests, but is not in `TRUSTED_PROXIES`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UnlistedProxy(pub IpAddr);

impl TrustedProxies {
    /// Reads `TRUSTED_PROXIES`. It defaults to the container's host if `CONTAINER_PUBLISHED_AT` is on loopback.
    pub(crate) fn from_env(env: &Env) -> Result<Self, ConfigError> {
        let published_at = env.get("CONTAINER_PUBLISHED_AT");
        let listed = env.parse("TRUSTED_PROXIES", "addresses and networks, e.g. 10.0.0.0/8,::1")?;
        let (None, Some(published_at)) = (&listed, published_at) else { return Ok(listed.unwrap_or_default()) };
        let routes = std::fs::read_to_string("/proc/net/route").map_err(|error| {
            ConfigError::invalid("CONTAINER_PUBLISHED_AT", &published_at, format!("a Linux container ({error})"))
        })?;
        Ok(Self::of_container(&published_at, &routes))
    }

    /// Docker connects the host's processes from the container's default gateway. It may do the same for remote clients
    /// (over IPv6, or without root), so that address is trusted only if they cannot reach the port.
    fn of_container(published_at: &str, routes: &str) -> Self {
        let is_local = hop_address(published_at).is_some_and(|address| address.is_loopback());
        let gateways = routes.lines().filter(|_| is_local).filter_map(|route| {
            let [_, "00000000", gateway, ..] = route.split_whitespace().collect::<Vec<_>>()[..] else { return None };
            let address = Ipv4Addr::from(u32::from_str_radix(gateway, 16).ok()?.to_ne_bytes());
            Some(Network { address: address.into(), prefix_bits: 32 })
        });
        Self(gateways.collect())
    }

    /// Recognises a proxy that is not listed. Anyone can send a proxy's headers, and address translation can give a
    /// stranger a private address, so they count only from this machine or with a staff token.
    pub(crate) fn unlisted(&self, peer: IpAddr, headers: &HeaderMap, keys: &TokenKeys) -> Option<UnlistedProxy> {
        let peer = peer.to_canonical();
        let is_forwarded = || [FORWARDED_FOR, "forwarded", "x-real-ip"].iter().any(|name| headers.contains_key(*name));
        let is_staff = || {
            let token = headers.get(AUTHORIZATION).and_then(|value| bearer(value.as_bytes()).ok());
            token.and_then(|token| keys.verify(token).ok()).is_some_and(|claims| !claims.permissions().is_empty())
        };
        (!self.trusts(peer) && is_forwarded() && (peer.is_loopback() || is_staff())).then_some(UnlistedProxy(peer))
    }

    /// Returns the client address: the peer or, behind trusted proxies, the last forwarded address that is not one.
    pub fn client(&self, peer: IpAddr, headers: &HeaderMap) -> IpAddr {
        let peer = peer.to_canonical();
        if !self.trusts(peer) {
            return peer;
        }
        let mut client = peer;
        // Split as bytes: what the client wrote at the start of a line must not make the proxy's part unreadable.
        let lines = headers.get_all(FORWARDED_FOR).iter();
        let hops = lines.flat_map(|line| line.as_bytes().split(|byte| *byte == b',')).map(<[u8]>::trim_ascii);
        for hop in hops.rev().filter(|hop| !hop.is_empty()) {
            let Some(address) = std::str::from_utf8(hop).ok().and_then(hop_address) else { break };
            client = address.to_canonical();
            if !self.trusts(client) {
                break;
            }
        }
        client
    }

    /// Removes `X-Forwarded-Host` unless the peer is a trusted proxy.
    pub(crate) fn drop_untrusted_host(&self, peer: Option<IpAddr>, headers: &mut HeaderMap) {
        if !peer.is_some_and(|peer| self.trusts(peer.to_canonical())) {
            headers.remove(FORWARDED_HOST);
        }
    }

    fn trusts(&self, address: IpAddr) -> bool {
        self.0.iter().any(|network| network.contains(address))
    }
}

/// Parses one hop. Proxies may add a port, brackets, an IPv6 zone or quotes to the address.
fn hop_address(hop: &str) -> Option<IpAddr> {
    let address = |text: &str| {
        let text = text.strip_prefix('[').and_then(|inner| inner.strip_suffix(']')).unwrap_or(text);
        text.split_once('%').map_or(text, |(address, _zone)| address).parse::<IpAddr>().ok()
    };
    let hop = hop.trim_matches('"');
    address(hop).or_else(|| {
        let (host, port) = hop.rsplit_once(':')?;
        port.parse::<u16>().ok().and(address(host))
    })
}

impl Network {
    fn contains(self, address: IpAddr) -> bool {
        match (self.address, address) {
            (IpAddr::V4(network), IpAddr::V4(address)) => {
                let mask = u32::MAX.checked_shl(32 - u32::from(self.prefix_bits)).unwrap_or(0);
                network.to_bits() & mask == address.to_bits() & mask
            }
            (IpAddr::V6(network), IpAddr::V6(address)) => {
                let mask = u128::MAX.checked_shl(128 - u32::from(self.prefix_bits)).unwrap_or(0);
                network.to_bits() & mask == address.to_bits() & mask
            }
            _ => false,
        }
    }
}

impl FromStr for TrustedProxies {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        text.split(',').map(str::trim).filter(|part| !part.is_empty()).map(network).collect::<Result<_, _>>().map(Self)
    }
}

fn network(text: &str) -> Result<Network, String> {
    let wrong = || format!("{text:?} is not an IP address or CIDR network");
    let (address, prefix) = text.split_once('/').map_or((text, None), |(address, prefix)| (address, Some(prefix)));
    let address: IpAddr = address.parse().map_err(|_| wrong())?;
    let whole = if address.is_ipv4() { 32 } else { 128 };
    let prefix_bits = match prefix {
        None => whole,
        Some(prefix) => prefix.parse().ok().filter(|bits| *bits <= whole).ok_or_else(wrong)?,
    };
    Ok(Network { address, prefix_bits })
}

#[cfg(test)]
mod tests {
    use domain::UserId;

    use super::*;
    use crate::auth::{Claims, Role};

    fn client(trusted: &str, peer: &str, forwarded: &[&str]) -> String {
        let mut headers = HeaderMap::new();
        for line in forwarded {
            headers.append(FORWARDED_FOR, line.as_bytes().try_into().unwrap());
        }
        trusted.parse::<TrustedProxies>().unwrap().client(peer.parse().unwrap(), &headers).to_string()
    }

    #[test]
    fn forwarding_headers_of_an_untrusted_peer_are_ignored() {
        assert_eq!(client("", "203.0.113.9", &["1.2.3.4"]), "203.0.113.9");
        assert_eq!(client("10.0.0.0/8", "203.0.113.9", &["1.2.3.4"]), "203.0.113.9");
    }

    #[test]
    fn the_last_hop_that_is_no_proxy_is_the_client() {
        assert_eq!(client("10.0.0.0/8", "10.1.2.3", &["6.6.6.6, 1.2.3.4"]), "1.2.3.4");
        assert_eq!(client("10.0.0.0/8", "10.1.2.3", &["6.6.6.6", "1.2.3.4, 10.9.9.9"]), "1.2.3.4");
        assert_eq!(client("10.0.0.0/8,::1", "::1", &["1.2.3.4"]), "1.2.3.4");
        assert_eq!(client("10.0.0.0/8", "::ffff:10.1.2.3", &["1.2.3.4"]), "1.2.3.4");
        assert_eq!(client("0.0.0.0/0", "10.1.2.3", &["1.2.3.4"]), "1.2.3.4");
    }

    #[test]
    fn a_hop_may_have_a_port_brackets_a_zone_or_quotes() {
        for (line, expected) in [
            ("203.0.113.7:50986", "203.0.113.7"),
            ("203.0.113.7:50986, 10.9.9.9:443,", "203.0.113.7"),
            ("[::ffff:203.0.113.7]:80", "203.0.113.7"),
            ("é, 203.0.113.7", "203.0.113.7"),
            ("[2001:db8::7]", "2001:db8::7"),
            ("[2001:db8::7]:50986", "2001:db8::7"),
            ("\"[2001:db8::7]:50986\"", "2001:db8::7"),
            ("2001:db8::7:50986", "2001:db8::7"),
            ("2001:db8::7:443", "2001:db8::7:443"),
            ("[2001:db8::7%eth0]:80", "2001:db8::7"),
            ("203.0.113.7:http", "10.1.2.3"),
            ("[2001:db8::7", "10.1.2.3"),
        ] {
            assert_eq!(client("10.0.0.0/8", "10.1.2.3", &["6.6.6.6", line]), expected, "{line}");
        }
    }

    #[test]
    fn only_a_trusted_proxy_can_forward_a_host() {
        let proxies: TrustedProxies = "10.0.0.0/8".parse().unwrap();
        for (peer, is_kept) in [("10.1.2.3", true), ("::ffff:10.1.2.3", true), ("203.0.113.9", false)] {
            let mut headers = HeaderMap::new();
            headers.insert(FORWARDED_HOST, "shop.example".parse().unwrap());
            proxies.drop_untrusted_host(peer.parse().ok(), &mut headers);
            assert_eq!(headers.contains_key(FORWARDED_HOST), is_kept, "{peer}");
        }
    }

    #[test]
    fn an_invalid_hop_ends_the_search() {
        assert_eq!(client("10.0.0.0/8", "10.1.2.3", &["1.2.3.4, unknown"]), "10.1.2.3");
        assert_eq!(client("10.0.0.0/8", "10.1.2.3", &[]), "10.1.2.3");
    }

    #[test]
    fn a_container_trusts_its_host_only_if_nobody_else_reaches_its_port() {
        let gateway = u32::from_ne_bytes([172, 19, 0, 1]);
        let routes = format!(
            "Iface\tDestination\tGateway\tFlags\neth1\t00000000\t{gateway:08X}\t0003\neth0\t000012AC\t00000000\t0001\n"
        );
        for (published_at, trusted) in [
            ("127.0.0.1:8080", "172.19.0.1"),
            ("[::1]:8080", "172.19.0.1"),
            ("8080", ""),
            ("0.0.0.0:80", ""),
            ("192.168.1.5:80", ""),
        ] {
            assert_eq!(TrustedProxies::of_container(published_at, &routes), trusted.parse().unwrap(), "{published_at}");
        }
        let env = Env::map([("CONTAINER_PUBLISHED_AT", "127.0.0.1:8080"), ("TRUSTED_PROXIES", "10.0.0.1")]);
        assert_eq!(TrustedProxies::from_env(&env).unwrap(), "10.0.0.1".parse().unwrap());
    }

    #[test]
    fn a_stranger_is_no_unlisted_proxy() {
        let keys = TokenKeys::new(&"k".repeat(32), None).unwrap();
        let proxies: TrustedProxies = "10.0.0.1".parse().unwrap();
        for (peer, header, role, is_reported) in [
            ("::ffff:127.0.0.1", FORWARDED_FOR, None, true),
            ("127.0.0.1", "x-real-ip", None, true),
            ("127.0.0.1", "accept", Some(Role::Admin), false),
            ("10.0.0.1", FORWARDED_FOR, Some(Role::Admin), false),
            ("172.19.0.1", FORWARDED_FOR, None, false),
            ("172.19.0.1", FORWARDED_FOR, Some(Role::Admin), true),
            ("203.0.113.9", FORWARDED_FOR, None, false),
            ("203.0.113.9", FORWARDED_FOR, Some(Role::User), false),
            ("203.0.113.9", "forwarded", Some(Role::Admin), true),
        ] {
            let mut headers = HeaderMap::new();
            headers.insert(header, "198.51.100.7".parse().unwrap());
            if let Some(role) = role {
                let token = keys.sign(&Claims::new(UserId(uuid::Uuid::max()), "", "ada", role)).unwrap();
                headers.insert(AUTHORIZATION, format!("Bearer {}", token.reveal()).parse().unwrap());
            }
            let found = proxies.unlisted(peer.parse().unwrap(), &headers, &keys);
            assert_eq!(found.is_some(), is_reported, "{peer} {header} {role:?}");
        }
    }

    #[test]
    fn a_wrong_network_is_refused() {
        for text in ["10.0.0.0/33", "host", "10.0.0.0/x", "::/129"] {
            assert!(text.parse::<TrustedProxies>().is_err(), "{text}");
        }
    }
}
