//! Signed client address: forwards the client's IP address between Prost processes.
//!
//! Behind the gateway, every request comes from the gateway, so a per-address limit such as the login's would count all
//! clients as one. The gateway therefore forwards the client address in a header, signed with a key derived from
//! `JWT_SECRET` so that it cannot be forged. This needs no list of Prost's own addresses: `TRUSTED_PROXIES` is only for
//! third-party proxies.

use std::fmt;
use std::net::IpAddr;
use std::sync::Arc;

use axum::http::{HeaderMap, HeaderName};
use chrono::Utc;
use domain::{CorrelationId, NetworkId};
use hmac::{Hmac, KeyInit, Mac};
use sha2::Sha256;

/// Header with the value `ADDRESS SECONDS SIGNATURE`: the client address, the signing time in Unix seconds, and an HMAC
/// of both and the request's correlation id.
pub(crate) const CLIENT: HeaderName = HeaderName::from_static("x-prost-client");

/// How long a signature is valid, which is also the tolerated clock skew between machines.
const VALID_S: i64 = 120;

/// Signs and verifies forwarded client addresses. Cheap to clone; `Debug` does not print the keys.
#[derive(Clone)]
pub struct AddressSigner(Arc<[Hmac<Sha256>]>);

impl AddressSigner {
    /// Creates a signer that signs with the first secret and accepts any of them.
    pub(crate) fn new<'a>(secrets: impl Iterator<Item = &'a str>) -> AddressSigner {
        AddressSigner(
            secrets.map(|secret| keyed(&sign(keyed(secret.as_bytes()), "prost: the client's address"))).collect(),
        )
    }

    /// Returns a hash of a network's address that cannot be reversed without the secret.
    pub(crate) fn hash_network(&self, network: IpAddr) -> Option<NetworkId> {
        let hash = sign(self.0.first()?.clone(), &format!("network {network}"));
        Some(NetworkId(uuid::Builder::from_custom_bytes(*hash.first_chunk()?).into_uuid()))
    }

    /// Returns the signed header value.
    pub(crate) fn sign_address(&self, address: IpAddr, request: CorrelationId) -> String {
        self.sign_address_at(Utc::now().timestamp(), address, request)
    }

    fn sign_address_at(&self, seconds: i64, address: IpAddr, request: CorrelationId) -> String {
        let said = format!("{address} {seconds}");
        let signature = self.0.first().map(|key| hex::encode(sign(key.clone(), &statement(&said, request))));
        format!("{said} {}", signature.unwrap_or_default())
    }

    /// Returns the client address from the header, if its signature is valid for this request.
    pub(crate) fn address(&self, headers: &HeaderMap, request: CorrelationId) -> Option<IpAddr> {
        let (said, signature) = headers.get(CLIENT)?.to_str().ok()?.rsplit_once(' ')?;
        let (address, seconds) = said.split_once(' ')?;
        let signature = hex::decode(signature).ok()?;
        let age_s = Utc::now().timestamp().checked_sub(seconds.parse().ok()?)?;
        let is_ours = self.0.iter().any(|key| {
            let statement = statement(said, request);
            key.clone().chain_update(statement).verify_slice(&signature).is_ok()
        });
        let address: IpAddr = address.parse().ok()?;
        (is_ours && (-VALID_S..=VALID_S).contains(&age_s)).then(|| address.to_canonical())
    }
}

fn statement(said: &str, request: CorrelationId) -> String {
    format!("{said} {request}")
}

/// Creates an HMAC with `key`.
pub(crate) fn keyed(key: &[u8]) -> Hmac<Sha256> {
    Hmac::new_from_slice(key).expect("any length is a key")
}

/// Computes the HMAC of `text`.
pub(crate) fn sign(key: Hmac<Sha256>, text: &str) -> Vec<u8> {
    key.chain_update(text).finalize().into_bytes().to_vec()
}

impl fmt::Debug for AddressSigner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("AddressSigner(…)")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NEW: &str = "the present secret, 32 bytes long or more";
    const OLD: &str = "the secret before, 32 bytes long or more";

    fn client() -> IpAddr {
        [203, 0, 113, 9].into()
    }

    fn heard(address_signer: &AddressSigner, value: &str, request: CorrelationId) -> Option<IpAddr> {
        address_signer.address(&HeaderMap::from_iter([(CLIENT, value.parse().unwrap())]), request)
    }

    #[test]
    fn a_signed_address_is_accepted_during_a_key_rotation() {
        let request = CorrelationId::new();
        let said = AddressSigner::new([OLD].into_iter()).sign_address(client(), request);
        assert_eq!(heard(&AddressSigner::new([NEW, OLD].into_iter()), &said, request), Some(client()));
        assert_eq!(heard(&AddressSigner::new([NEW].into_iter()), &said, request), None);
        let mapped = AddressSigner::new([NEW].into_iter()).sign_address("::ffff:203.0.113.9".parse().unwrap(), request);
        assert_eq!(heard(&AddressSigner::new([NEW].into_iter()), &mapped, request), Some(client()));
    }

    #[test]
    fn an_address_without_a_valid_signature_is_ignored() {
        let (address_signer, request) = (AddressSigner::new([NEW].into_iter()), CorrelationId::new());
        let said = address_signer.sign_address(client(), request);
        assert_eq!(heard(&address_signer, &said, CorrelationId::new()), None, "of another request");
        assert_eq!(heard(&address_signer, &said.replace("113.9", "113.8"), request), None, "another address");
        let now = Utc::now().timestamp();
        for seconds in [now - VALID_S - 5, now + VALID_S + 5, i64::MIN, i64::MAX] {
            assert_eq!(
                heard(&address_signer, &address_signer.sign_address_at(seconds, client(), request), request),
                None,
                "{seconds}"
            );
        }
        for nonsense in ["", " ", "203.0.113.9", "203.0.113.9 0", "a b c", &format!("203.0.113.9 {now} "), &said[1..]] {
            assert_eq!(heard(&address_signer, nonsense, request), None, "{nonsense}");
        }
    }
}
