//! Parser for broker URLs with a list of nodes: `amqp://user:password@a:5672,b:5672/vhost`. lapin parses only one.

use lapin::uri::AMQPUri;

/// Returns one URI for each node, in order, and at least one. They share the scheme, login, virtual host and query.
/// An error never quotes the login.
pub(super) fn parse(url: &str) -> Result<Vec<AMQPUri>, String> {
    let is_amqp = |scheme: &str| ["amqp", "amqps"].iter().any(|known| scheme.trim().eq_ignore_ascii_case(known));
    let Some((scheme, rest)) = url.split_once(':').filter(|(scheme, _)| is_amqp(scheme)) else {
        return Err("it must start with amqp:// or amqps://".to_owned());
    };
    // `amqp:/vhost` is a URL of localhost, and a fragment is ignored. lapin refuses both, but released versions did not.
    let rest = rest.strip_prefix("//").or(rest.starts_with('/').then_some(rest)).ok_or("it has no host")?;
    let rest = rest.split_once('#').map_or(rest, |(before, _)| before);
    let (authority, tail) = rest.split_at(rest.find(['/', '?']).unwrap_or(rest.len()));
    let (login, hosts) = authority.split_at(authority.rfind('@').map_or(0, |at| at + 1));
    let node = |host: &str| -> Result<AMQPUri, String> {
        if hosts.contains(',') && (host.is_empty() || host.starts_with(':')) {
            return Err("a node in the list has no host".to_owned());
        }
        let mut uri: AMQPUri = format!("{scheme}://{login}{host}{tail}").parse()?;
        // Its certificate may name only localhost.
        if uri.authority.host == "::1" {
            "localhost".clone_into(&mut uri.authority.host);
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
    fn a_url_with_one_node_keeps_its_released_meaning() {
        for (url, meaning) in [
            ("amqp://", "amqp://guest:guest@localhost:5672/%2f"),
            ("amqp:/shop", "amqp://guest:guest@localhost:5672/shop"),
            ("AMQP://host#note", "amqp://guest:guest@host:5672/%2f"),
            ("amqp://me:p@w,x@10.0.0.1:1/%2f", "amqp://me:p%40w%2Cx@10.0.0.1:1/%2f"),
            ("amqp://[::1]:1/", "amqp://guest:guest@localhost:1/"),
        ] {
            assert_eq!(parse(url), Ok(vec![meaning.parse().expect("valid")]), "{url}");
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
