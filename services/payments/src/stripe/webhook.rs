//! Verification of Stripe's webhook signatures.

use std::time::UNIX_EPOCH;

use hmac::{Hmac, KeyInit, Mac};
use service::Token;
use sha2::Sha256;

/// Maximum age of a signature in seconds, to prevent replay attacks.
const TOLERANCE_S: u64 = 300;

/// Why a webhook failed verification.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum Untrusted {
    /// The header has no timestamp.
    #[error("the Stripe-Signature header is missing or malformed")]
    Unsigned,
    /// No signature in the header is right.
    #[error("the signature does not match the body and STRIPE_WEBHOOK_SECRET")]
    Forged,
    /// The signature is right, but too old or from the future.
    #[error("the signature's timestamp is more than five minutes off; check the system clock")]
    Stale,
}

/// Verifies an event's signature, and its age by the system clock.
pub(super) fn verify_now(secret: &Token, signature: &str, event: &[u8]) -> Result<(), Untrusted> {
    verify(secret, signature, event, UNIX_EPOCH.elapsed().unwrap_or_default().as_secs())
}

/// Verifies `header`: `t=SECONDS,v1=HEX`, with one signature per secret during a rotation. The signed data is the
/// timestamp, a full stop and the raw body.
pub fn verify(secret: &Token, header: &str, body: &[u8], now_s: u64) -> Result<(), Untrusted> {
    let parts = || header.split(',').filter_map(|part| part.trim().split_once('='));
    let signed_at = parts().find(|(name, _)| *name == "t").map(|(_, value)| value).ok_or(Untrusted::Unsigned)?;
    let signed_at_s: u64 = signed_at.parse().map_err(|_| Untrusted::Unsigned)?;
    let mac = Hmac::<Sha256>::new_from_slice(secret.reveal().as_bytes()).map_err(|_| Untrusted::Unsigned)?;
    let mac = mac.chain_update(signed_at).chain_update(".").chain_update(body);
    let mut signatures = parts().filter(|(name, _)| *name == "v1").filter_map(|(_, value)| hex::decode(value).ok());
    // Compares in constant time.
    if !signatures.any(|signature| mac.clone().verify_slice(&signature).is_ok()) {
        return Err(Untrusted::Forged);
    }
    if now_s.abs_diff(signed_at_s) > TOLERANCE_S { Err(Untrusted::Stale) } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: u64 = 1_760_000_000;
    const BODY: &[u8] = br#"{"type": "payment_intent.succeeded"}"#;

    fn secret(text: &str) -> Token {
        Token::new(text.to_owned())
    }

    fn signature(secret: &str, at_s: u64, body: &[u8]) -> String {
        let mac = Hmac::<Sha256>::new_from_slice(secret.as_bytes()).unwrap();
        hex::encode(mac.chain_update(format!("{at_s}.")).chain_update(body).finalize().into_bytes())
    }

    #[test]
    fn the_signature_covers_body_timestamp_and_secret() {
        let right = signature("whsec_1", NOW, BODY);
        // Computed with another implementation.
        assert_eq!(right, "33feb488ab75482cb095d967a391ec9e5968be64bbe240ef9da78bb3c935e864");
        let header = format!("t={NOW},v1={right}");
        assert_eq!(verify(&secret("whsec_1"), &header, BODY, NOW), Ok(()));
        assert_eq!(verify(&secret("whsec_2"), &header, BODY, NOW), Err(Untrusted::Forged));
        assert_eq!(verify(&secret("whsec_1"), &header, b"{}", NOW), Err(Untrusted::Forged));
        let other_time = format!("t={},v1={right}", NOW + 1);
        assert_eq!(verify(&secret("whsec_1"), &other_time, BODY, NOW), Err(Untrusted::Forged));
        let other_scheme = format!("t={NOW},v0={right}");
        assert_eq!(verify(&secret("whsec_1"), &other_scheme, BODY, NOW), Err(Untrusted::Forged));
    }

    #[test]
    fn either_signature_is_accepted_during_secret_rotation() {
        let (old, new) = (signature("whsec_old", NOW, BODY), signature("whsec_new", NOW, BODY));
        let header = format!("t={NOW},v1={old},v1=nonsense,v1={new},v0=x");
        for known in ["whsec_old", "whsec_new"] {
            assert_eq!(verify(&secret(known), &header, BODY, NOW), Ok(()));
        }
    }

    #[test]
    fn a_timestamp_more_than_five_minutes_off_is_rejected() {
        let header = format!("t={NOW},v1={}", signature("whsec_1", NOW, BODY));
        for (now, expected) in [
            (NOW + 300, Ok(())),
            (NOW + 301, Err(Untrusted::Stale)),
            (NOW - 300, Ok(())),
            (NOW - 301, Err(Untrusted::Stale)),
        ] {
            assert_eq!(verify(&secret("whsec_1"), &header, BODY, now), expected, "{now}");
        }
    }

    #[test]
    fn a_header_without_timestamp_or_signature_is_rejected() {
        for header in ["", "v1=00", "t=,v1=00", "t=soon,v1=00", "t=-1,v1=00", "nonsense"] {
            assert_eq!(verify(&secret("whsec_1"), header, BODY, NOW), Err(Untrusted::Unsigned), "{header}");
        }
        assert_eq!(verify(&secret("whsec_1"), &format!("t={NOW}"), BODY, NOW), Err(Untrusted::Forged));
    }
}
