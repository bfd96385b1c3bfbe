//! JSON Web Tokens with any header and claims, signed independently of the code under test.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use hmac::{Hmac, KeyInit, Mac};
use serde::Serialize;
use serde_json::{Value, json};
use sha2::{Sha256, Sha384, Sha512};

/// The HMAC algorithms of RFC 7518, serialised as in a token's `alg` header.
#[derive(Clone, Copy, Debug, Serialize)]
pub enum HmacAlgorithm {
    /// HMAC with SHA-256, the only one that Prost accepts.
    HS256,
    /// HMAC with SHA-384.
    HS384,
    /// HMAC with SHA-512.
    HS512,
}

/// A correctly signed token.
pub fn signed_token(algorithm: HmacAlgorithm, secret: &str, claims: &impl Serialize) -> String {
    token_with_header(&json!({"alg": algorithm, "typ": "JWT"}), algorithm, secret, claims)
}

/// A token signed with `algorithm`, whichever algorithm its header names.
pub fn token_with_header(header: &Value, algorithm: HmacAlgorithm, secret: &str, claims: &impl Serialize) -> String {
    let part = |value: &Value| URL_SAFE_NO_PAD.encode(value.to_string());
    let message = format!("{}.{}", part(header), part(&json!(claims)));
    let signature = match algorithm {
        HmacAlgorithm::HS256 => sign::<Hmac<Sha256>>(secret, &message),
        HmacAlgorithm::HS384 => sign::<Hmac<Sha384>>(secret, &message),
        HmacAlgorithm::HS512 => sign::<Hmac<Sha512>>(secret, &message),
    };
    format!("{message}.{signature}")
}

fn sign<M: Mac + KeyInit>(secret: &str, message: &str) -> String {
    let mac = M::new_from_slice(secret.as_bytes()).expect("HMAC takes a key of any length");
    URL_SAFE_NO_PAD.encode(mac.chain_update(message).finalize().into_bytes())
}
