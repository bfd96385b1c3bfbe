//! TOTP and recovery codes, without I/O.
//!
//! The parameters are those that every authenticator app supports: HMAC-SHA-1, six digits and steps of 30 seconds.
//! The `totp-rs` crate would add its own versions of the hash crates for these few lines.

use data_encoding::BASE32_NOPAD;
use domain::UserId;
use hmac::{Hmac, KeyInit, Mac};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use service::TokenKeys;
use sha1::Sha1;
use sha2::{Digest, Sha256};
use users_client::Secret;
use users_client::totp::TotpSetup;

const STEP_S: i64 = 30;
const DIGITS: usize = 6;
/// The length that RFC 4226 recommends.
const SECRET_BYTES: usize = 20;
const RECOVERY_CODES: usize = 10;
/// Enough for a fast hash to protect a stored code.
const RECOVERY_CODE_BYTES: usize = 10;

/// Returns a random seed for [`secret`] or [`recovery_codes`]. An idempotency record stores the seed in place of the
/// response. It is encrypted like the secret, because a backup can contain the signing key.
pub(super) fn seed() -> String {
    hex::encode(rand::random::<[u8; 16]>())
}

pub(super) fn secret(keys: &TokenKeys, seed: &str) -> Vec<u8> {
    keys.derive(&format!("TOTP secret of {seed}"))[..SECRET_BYTES].to_vec()
}

/// Derives codes of the form `abcd-efgh-ijkl-mnop`.
pub(super) fn recovery_codes(keys: &TokenKeys, seed: &str) -> Vec<Secret> {
    let code = |number: usize| {
        let bytes = keys.derive(&format!("recovery code {number} of {seed}"));
        let text = BASE32_NOPAD.encode(&bytes[..RECOVERY_CODE_BYTES]).to_ascii_lowercase();
        Secret::new([&text[..4], &text[4..8], &text[8..12], &text[12..]].join("-"))
    };
    (0..RECOVERY_CODES).map(code).collect()
}

/// Hashes a recovery code for storage.
pub(super) fn recovery_hash(id: UserId, code: &Secret) -> Vec<u8> {
    Sha256::digest(format!("{id} {}", normalized(code))).to_vec()
}

/// Drops the differences that typing makes: case, spaces and hyphens.
fn normalized(code: &Secret) -> String {
    code.reveal().chars().filter(|c| !c.is_whitespace() && *c != '-').map(|c| c.to_ascii_lowercase()).collect()
}

/// Describes a secret for an authenticator app.
pub(super) fn setup(secret: &[u8], shop: &str, email: &str) -> TotpSetup {
    let secret = BASE32_NOPAD.encode(secret);
    // A colon separates the issuer from the account, even if it is encoded.
    let [issuer, account] =
        [shop, email].map(|text| utf8_percent_encode(&text.replace(':', " "), NON_ALPHANUMERIC).to_string());
    let url = format!("otpauth://totp/{issuer}:{account}?secret={secret}&issuer={issuer}");
    TotpSetup { secret: Secret::new(secret), otpauth_url: Secret::new(url) }
}

fn code_at(secret: &[u8], step: i64) -> u32 {
    let mac = <Hmac<Sha1> as KeyInit>::new_from_slice(secret).expect("any length is a key");
    let hash = mac.chain_update(step.to_be_bytes()).finalize().into_bytes().to_vec();
    let at = usize::from(hash[hash.len() - 1] & 0xf);
    u32::from_be_bytes([hash[at] & 0x7f, hash[at + 1], hash[at + 2], hash[at + 3]]) % 1_000_000
}

/// Returns the time step of a TOTP that is at most one step away from `now` (Unix seconds) and later than `last_step`.
pub(super) fn step_of(secret: &[u8], code: &Secret, now: i64, last_step: i64) -> Option<i64> {
    let digits = Some(normalized(code)).filter(|text| text.len() == DIGITS && text.bytes().all(|b| b.is_ascii_digit()));
    let (code, current) = (digits?.parse::<u32>().ok()?, now / STEP_S);
    (current - 1..=current + 1).rev().find(|step| *step > last_step && code_at(secret, *step) == code)
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECRET: &[u8] = b"12345678901234567890";

    #[test]
    fn codes_match_the_vectors_of_rfc_6238() {
        for (time, code) in [(59, 287_082), (1_111_111_109, 81_804), (1_234_567_890, 5924), (20_000_000_000, 353_130)] {
            assert_eq!(code_at(SECRET, time / STEP_S), code, "at {time}");
        }
    }

    #[test]
    fn a_code_is_accepted_once_and_with_one_step_of_drift() {
        let (time, step) = (1_234_567_890, 1_234_567_890 / STEP_S);
        let found =
            |code: &str, drift_s: i64, last_step| step_of(SECRET, &Secret::new(code), time + drift_s, last_step);
        let drifted = [-31, -30, 0, 59, 60].map(|drift_s| found("005 924", drift_s, 0));
        assert_eq!(drifted, [None, Some(step), Some(step), Some(step), None]);
        assert_eq!(found("005924", 0, step), None);
        assert_eq!([found("5924", 0, 0), found("+05924", 0, 0), found("", 0, 0)], [None; 3]);
    }

    #[test]
    fn the_url_encodes_the_names_of_the_shop_and_the_account() {
        assert_eq!(
            setup(SECRET, "Tea&Co:1", "a@b.de").otpauth_url.reveal(),
            "otpauth://totp/Tea%26Co%201:a%40b%2Ede?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=Tea%26Co%201"
        );
    }
}
