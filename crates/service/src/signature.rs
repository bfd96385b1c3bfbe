//! Standard Webhooks signatures, for requests to webhooks and apps.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use hmac::{Hmac, KeyInit, Mac};
use sha2::Sha256;

use crate::auth::Token;

const SECRET_PREFIX: &str = "whsec_";

/// Generates a signing secret of 256 bits.
pub fn new_secret() -> Token {
    Token::new(format!("{SECRET_PREFIX}{}", STANDARD.encode(rand::random::<[u8; 32]>())))
}

/// Returns the `webhook-signature` header, with one signature per secret; `None` if a secret is malformed.
pub fn signatures(secrets: &[Token], id: &str, timestamp_s: i64, body: &str) -> Option<String> {
    let sign = |secret: &Token| {
        let key = STANDARD.decode(secret.reveal().strip_prefix(SECRET_PREFIX)?).ok()?;
        let mac = Hmac::<Sha256>::new_from_slice(&key).ok()?;
        let mac = mac.chain_update(format!("{id}.{timestamp_s}.")).chain_update(body);
        Some(format!("v1,{}", STANDARD.encode(mac.finalize().into_bytes())))
    };
    Some(secrets.iter().map(sign).collect::<Option<Vec<String>>>()?.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected value was computed with Python's `hmac`.
    #[test]
    fn each_secret_signs_the_id_timestamp_and_body() {
        let secret = Token::new(format!("whsec_{}", STANDARD.encode([7; 32])));
        let expected = "v1,IJcNlu+8LlBQwHCR0Fw/jTSISCqopAnag2fDb4Z1yw0=";
        let header = signatures(&[new_secret(), secret], "msg_1", 1_800_000_000, r#"{"name":"Grüntee"}"#).unwrap();
        assert_eq!(header.split_once(' ').unwrap().1, expected);
    }
}
