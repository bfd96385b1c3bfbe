//! Parser for broker URLs with a list of nodes: `amqp://user:password@a:5672,b:5672/vhost`. lapin parses only one.

use std::net::Ipv6Addr;

use lapin::uri::AMQPUri;

/// Returns one URI for each node, in order, and at least one. They share the scheme, login, virtual host and query.
/// An error never quotes the login.
pub(super) fn parse(url: &str) -> Result<Vec<AMQPUri>, String> {
    let is_amqp = |scheme: &str| ["amqp", "amqps"].iter().any(|known| scheme.trim().eq_ignore_ascii_case(known));
    let Some((scheme, rest)) = url.split_once(':').filter(|(scheme, _)| is_amqp(scheme)) else {
        return Err("it must start with amqp:// or amqps://".to_owned());
    };
    let Some(rest) = rest.strip_prefix("//") else {
        // lapin reads `amqp:/vhost` as a URL of localhost.
        return url.parse::<AMQPUri>().map(|uri| vec![uri]).map_err(|_| "it has no host".to_owned());
    };
    let (authority, tail) = rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
    let (login, hosts) = authority.split_at(authority.rfind('@').map_or(0, |at| at + 1));
    let node = |host: &str| -> Result<AMQPUri, String> {
        if hosts.contains(',') && (host.is_empty() || host.starts_with(':')) {
            return Err("a node in the list has no host".to_owned());
        }
        let mut uri: AMQPUri = format!("{scheme}://{login}{host}{tail}").parse()?;
        // lapin replaces an IPv6 address with localhost. That is right for ::1, whose certificate may name localhost.
        let literal = host.strip_prefix('[').and_then(|host| host.split_once(']'));
        if let Some(address) = literal.and_then(|(address, _)| address.parse::<Ipv6Addr>().ok())
            && !address.is_loopback()
        {
            uri.authority.host = address.to_string();
        }
        Ok(uri)
    };
    hosts.split(',').map(node).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nodes_share_everything_but_host_and_port() {
        let nodes = parse("amqps://me:a,b%2F@one:1,two,[fd00::3]:3/a,b?heartbeat=7").expect("valid");
        let places: Vec<_> = nodes.iter().map(|uri| (uri.authority.host.as_str(), uri.authority.port)).collect();
        assert_eq!(places, [("one", 1), ("two", 5671), ("fd00::3", 3)]);
        assert_eq!(nodes[1], "amqps://me:a,b%2F@two/a,b?heartbeat=7".parse::<AMQPUri>().expect("valid"));
    }

    #[test]
    fn a_url_with_one_node_is_parsed_as_lapin_parses_it() {
        for url in ["amqp://", "amqp:/shop", "AMQP://host", "amqp://me:p@w,x@10.0.0.1:1/%2f", "amqp://[::1]:1/"] {
            assert_eq!(parse(url), url.parse::<AMQPUri>().map(|uri| vec![uri]), "{url}");
        }
    }

    #[test]
    fn an_invalid_list_is_refused_without_the_password() {
        for url in [
            "amqp://me:s3cret@one,",
            "amqp://me:s3cret@one,:2",
            "amqp://me:s3cret@one:port,two",
            "amqp://me:s3cret@one, two",
            "amqp://me:s3cret,two",
            "amqp:me:s3cret@one",
            "me:s3cret@one,two",
        ] {
            assert!(parse(url).is_err_and(|error| !error.contains("s3cret")), "{url}");
        }
    }
}
