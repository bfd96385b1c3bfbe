//! PostgreSQL connection setup, with TLS as the URL asks for it.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::verify_server_cert_signed_by_trust_anchor;
use rustls::crypto::{WebPkiSupportedAlgorithms, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{DigitallySignedStruct, RootCertStore, SignatureScheme};
use tokio_postgres::config::SslMode;
use tokio_postgres::error::SqlState;
use tokio_postgres::tls::MakeTlsConnect;
use tokio_postgres::{Client, Config, Error, Socket};
use tokio_postgres_rustls::MakeRustlsConnect;

use crate::{TlsOptions, parse_url, pooler};

/// Connect timeout for each address of a server. After a failover the first address may not respond, which delays the
/// next.
pub(crate) const ADDRESS_LIMIT: Duration = Duration::from_secs(2);

/// Future that performs the I/O of a [`Client`]. The client makes no progress unless it is polled.
pub type Driver = tokio_postgres::Connection<Socket, <MakeRustlsConnect as MakeTlsConnect<Socket>>::Stream>;

/// Opens a connection to `url` outside any pool. `sslmode` and `sslrootcert` work as in libpq, except that `require`
/// verifies the server like `verify-full`.
///
/// Errors: the URL is invalid, or the server is unreachable, rejects the login, fails certificate verification or is a
/// pooler in transaction mode.
pub async fn connect(url: &str) -> Result<(Client, Driver), Error> {
    Endpoint::new(url)?.open_checked().await
}

/// A server and how to connect to it.
#[derive(Clone)]
pub(crate) struct Endpoint {
    pub(crate) config: Config,
    pub(crate) tls: MakeRustlsConnect,
}

impl Endpoint {
    pub(crate) fn new(url: &str) -> Result<Endpoint, Error> {
        let mut config = parse_url(url)?;
        config.connect_timeout(ADDRESS_LIMIT);
        Ok(Endpoint { config, tls: connector(&TlsOptions::of(url)) })
    }

    /// Like [`Endpoint::open`], but refuses a pooler that does not keep sessions.
    pub(crate) async fn open_checked(&self) -> Result<(Client, Driver), Error> {
        let (client, mut driver) = self.open().await?;
        // Boxed, to keep the futures of all callers small.
        drive(&mut driver, Box::pin(pooler::check(self, &client))).await?;
        Ok((client, driver))
    }

    /// Connects. With `prefer`, it retries unencrypted if the handshake fails or `pg_hba.conf` rejects the connection.
    pub(crate) async fn open(&self) -> Result<(Client, Driver), Error> {
        let error = match Box::pin(self.config.connect(self.tls.clone())).await {
            Ok(opened) => return Ok(opened),
            Err(error) => error,
        };
        let is_rejected = error.code() == Some(&SqlState::INVALID_AUTHORIZATION_SPECIFICATION);
        if self.config.get_ssl_mode() != SslMode::Prefer || !(is_rejected || error.to_string().contains("TLS")) {
            return Err(error);
        }
        let mut plain = self.config.clone();
        plain.ssl_mode(SslMode::Disable);
        let retried = Box::pin(plain.connect(self.tls.clone())).await;
        // A refusal to talk unencrypted says less than the first error.
        retried.map_err(|second| {
            if second.code() == Some(&SqlState::INVALID_AUTHORIZATION_SPECIFICATION) { error } else { second }
        })
    }
}

/// Runs `work` on a client whose driver is not spawned yet.
pub(crate) async fn drive<T>(driver: &mut Driver, work: impl Future<Output = Result<T, Error>>) -> Result<T, Error> {
    tokio::pin!(work);
    tokio::select! {
        biased;
        result = &mut work => result,
        ended = driver => {
            // The connection ends only with an error while the client exists.
            ended?;
            work.await
        }
    }
}

/// Creates the TLS connector. A root file that cannot be read trusts nobody.
fn connector(options: &TlsOptions) -> MakeRustlsConnect {
    #[expect(deprecated, reason = "ring has no post-quantum key exchange; see deny.toml")]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let algorithms = provider.signature_verification_algorithms;
    let builder = rustls::ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .expect("ring speaks the default versions of TLS");
    let roots = options.root_file().map(|file| roots_in(&file));
    let builder = if options.verifies_host() {
        builder.with_root_certificates(roots.unwrap_or_else(system_roots))
    } else {
        let roots = roots.or_else(|| (options.effective_mode() == "verify-ca").then(RootCertStore::empty));
        builder.dangerous().with_custom_certificate_verifier(Arc::new(AnyHost { roots, algorithms }))
    };
    MakeRustlsConnect::new(builder.with_no_client_auth())
}

/// Loads the certificates of a PEM file, or none if it cannot be read.
pub(crate) fn roots_in(file: &Path) -> RootCertStore {
    let pem = std::fs::read(file).unwrap_or_default();
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(CertificateDer::pem_slice_iter(&pem).map_while(Result::ok));
    roots
}

/// Loads the trusted root certificates from the system store, or from `SSL_CERT_FILE` and `SSL_CERT_DIR`.
fn system_roots() -> RootCertStore {
    let store = rustls_native_certs::load_native_certs();
    for error in &store.errors {
        tracing::warn!(%error, "cannot load a trusted root certificate");
    }
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(store.certs);
    roots
}

/// Verifier for `verify-ca` and `prefer`, which ignores the host name. Without `roots` it accepts any certificate.
#[derive(Debug)]
struct AnyHost {
    roots: Option<RootCertStore>,
    algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for AnyHost {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        _server_name: &ServerName<'_>,
        _ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        if let Some(roots) = &self.roots {
            let certificate = ParsedCertificate::try_from(end_entity)?;
            verify_server_cert_signed_by_trust_anchor(&certificate, roots, intermediates, now, self.algorithms.all)?;
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        verify_tls12_signature(message, certificate, signature, &self.algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        verify_tls13_signature(message, certificate, signature, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}
