//! TLS for tests: self-signed certificates and a TLS-terminating proxy.

use std::net::SocketAddr;
use std::sync::Arc;

use rustls::ServerConfig;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;
use tokio_util::sync::{CancellationToken, DropGuard};

/// A self-signed certificate and its key, both as PEM, for a server on loopback.
pub struct Identity {
    /// The certificate, for clients to trust.
    pub certificate: String,
    pub(crate) key: String,
}

impl Identity {
    /// Generates a certificate for 127.0.0.1.
    #[expect(clippy::new_without_default, reason = "each certificate is different")]
    pub fn new() -> Identity {
        let made = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).expect("make a certificate");
        Identity { certificate: made.cert.pem(), key: made.signing_key.serialize_pem() }
    }

    fn acceptor(&self) -> TlsAcceptor {
        let certificate = CertificateDer::from_pem_slice(self.certificate.as_bytes()).expect("a certificate");
        let key = PrivateKeyDer::from_pem_slice(self.key.as_bytes()).expect("a key");
        #[expect(deprecated, reason = "ring has no post-quantum key exchange; see deny.toml")]
        let config = ServerConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()))
            .with_safe_default_protocol_versions()
            .and_then(|config| config.with_no_client_auth().with_single_cert(vec![certificate], key));
        TlsAcceptor::from(Arc::new(config.expect("a server's TLS")))
    }
}

/// TLS-terminating proxy for a plaintext server on loopback. Stops when dropped.
pub struct TlsFront {
    address: SocketAddr,
    _end: DropGuard,
}

impl TlsFront {
    /// Starts a proxy for the server at `url` (with IP address and port). Also returns the URL through the proxy:
    /// `rediss://` for `redis://`, `amqps://` for `amqp://`.
    pub async fn of_url(url: &str, identity: &Identity) -> (TlsFront, String) {
        let (scheme, rest) = url.split_once("://").expect("a URL");
        let (login, path) = rest.split_once('@').expect("a login");
        let (target, path) = path.split_once('/').unwrap_or((path, ""));
        let front = TlsFront::new(target.parse().expect("an address and port"), identity).await;
        let encrypted = format!("{scheme}s://{login}@{}/{path}", front.address);
        (front, encrypted)
    }

    async fn new(target: SocketAddr, identity: &Identity) -> TlsFront {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("bind the front");
        let address = listener.local_addr().expect("the front's address");
        let end = CancellationToken::new();
        let accepting = accept(listener, target, identity.acceptor(), end.clone());
        tokio::spawn(end.clone().run_until_cancelled_owned(accepting));
        TlsFront { address, _end: end.drop_guard() }
    }
}

async fn accept(listener: TcpListener, target: SocketAddr, acceptor: TlsAcceptor, end: CancellationToken) {
    while let Ok((client, _)) = listener.accept().await {
        let acceptor = acceptor.clone();
        let serving = async move {
            // Drop clients that do not use TLS or do not trust the certificate.
            let (Ok(mut client), Ok(mut server)) = (acceptor.accept(client).await, TcpStream::connect(target).await)
            else {
                return;
            };
            // Either side may reset the connection.
            tokio::io::copy_bidirectional(&mut client, &mut server).await.unwrap_or_default();
        };
        tokio::spawn(end.clone().run_until_cancelled_owned(serving));
    }
}
