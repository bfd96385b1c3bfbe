//! PostgreSQL connection setup, with TLS if the URL requires it.

use std::sync::Arc;
use std::time::Duration;

use rustls::RootCertStore;
use tokio_postgres::config::SslMode;
use tokio_postgres::tls::MakeTlsConnect;
use tokio_postgres::{Client, Config, Error, Socket};
use tokio_postgres_rustls::MakeRustlsConnect;

/// Connect timeout for each address of a server. After a failover the first address may not respond, which delays the
/// next.
pub(crate) const ADDRESS_LIMIT: Duration = Duration::from_secs(2);

/// Future that performs the I/O of a [`Client`]. The client makes no progress unless it is polled.
pub type Driver = tokio_postgres::Connection<Socket, <MakeRustlsConnect as MakeTlsConnect<Socket>>::Stream>;

/// Opens a connection to `url` outside any pool.
///
/// With `?sslmode=require` it uses TLS and verifies the server's certificate and host name, like libpq's `verify-full`.
/// Otherwise it is unencrypted.
///
/// Errors: the URL is invalid, or the server is unreachable, rejects the login or fails certificate verification.
pub async fn connect(url: &str) -> Result<(Client, Driver), Error> {
    open(&parse(url)?).await
}

pub(crate) async fn open(config: &Config) -> Result<(Client, Driver), Error> {
    config.connect(connector(config)).await
}

/// Parses a URL and disables TLS unless it is required. By default the driver would use TLS whenever the server offers
/// it, and then fail on an untrusted certificate.
pub(crate) fn parse(url: &str) -> Result<Config, Error> {
    let mut config: Config = url.parse()?;
    config.connect_timeout(ADDRESS_LIMIT);
    if config.get_ssl_mode() != SslMode::Require {
        config.ssl_mode(SslMode::Disable);
    }
    Ok(config)
}

/// Creates the TLS connector. Loads root certificates only if `config` requires TLS.
pub(crate) fn connector(config: &Config) -> MakeRustlsConnect {
    let roots = if config.get_ssl_mode() == SslMode::Require { trusted() } else { RootCertStore::empty() };
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let tls = rustls::ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .expect("ring speaks the default versions of TLS");
    MakeRustlsConnect::new(tls.with_root_certificates(roots).with_no_client_auth())
}

/// Loads the trusted root certificates from the system store, or from `SSL_CERT_FILE` and `SSL_CERT_DIR`.
fn trusted() -> RootCertStore {
    let store = rustls_native_certs::load_native_certs();
    for error in &store.errors {
        tracing::warn!(%error, "cannot load a trusted root certificate");
    }
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(store.certs);
    roots
}
