//! Detects URLs that parse, but with a password in the wrong part: two joined URLs, or a password with an unencoded
//! `/`. Servers and clients quote paths, database names and user names in their errors, which are logged.

use tokio_postgres::Config;
use tokio_postgres::config::Host;

/// Description of a URL that passes these checks.
pub const EXPECTED: &str = "one URL with one login, and special characters in its password percent-encoded (/ as %2F). \
    PostgreSQL and RabbitMQ take several hosts as user:password@a,b,c";

/// Whether a password may lie outside the URL's login.
pub fn exposes_password(url: &str) -> bool {
    let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
    let (authority, tail) = rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
    let path = tail.split_once('?').map_or(tail, |(path, _)| path);
    let is_login_cut = authority.contains(':') && !authority.contains('@') && tail.contains('@');
    rest.contains("://") || is_login_cut || has_login(path)
}

/// Like [`exposes_password`], for PostgreSQL, whose driver also accepts a `/` in a password, and `name=value` pairs.
pub fn exposes_postgres_password(config: &Config) -> bool {
    let texts = [config.get_user(), config.get_dbname(), config.get_options(), config.get_application_name()];
    let is_user_and_password = config.get_password().is_none() && config.get_user().is_some_and(|it| it.contains(':'));
    is_user_and_password
        || texts.into_iter().flatten().any(has_login)
        || config.get_hosts().iter().any(|host| matches!(host, Host::Tcp(name) if name.contains('@')))
}

fn has_login(text: &str) -> bool {
    let text = text.to_ascii_lowercase().replace("%3a", ":").replace("%40", "@");
    text.contains("://") || text.contains("password=") || text.rsplit_once('@').is_some_and(|(it, _)| it.contains(':'))
}
