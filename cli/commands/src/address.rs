//! URLs of the shop's listeners.

use std::net::IpAddr;

/// The URL of a listener, for clients on this machine.
pub fn local_url(host: IpAddr, port: u16) -> String {
    match host {
        IpAddr::V4(any) if any.is_unspecified() => format!("http://127.0.0.1:{port}"),
        IpAddr::V6(any) if any.is_unspecified() => format!("http://[::1]:{port}"),
        IpAddr::V4(address) => format!("http://{address}:{port}"),
        IpAddr::V6(address) => format!("http://[{address}]:{port}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn local_urls_use_loopback_for_a_wildcard_address() {
        assert_eq!(local_url([0, 0, 0, 0].into(), 8080), "http://127.0.0.1:8080");
        assert_eq!(local_url([127, 0, 0, 1].into(), 80), "http://127.0.0.1:80");
        assert_eq!(local_url(std::net::Ipv6Addr::LOCALHOST.into(), 80), "http://[::1]:80");
    }
}
