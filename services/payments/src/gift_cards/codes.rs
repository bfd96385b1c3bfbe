//! Gift card codes. A code follows from its card's seed and a secret that is not in the database, so an email can show
//! it although only its hash is stored.

use domain::UserId;
use hmac::{Hmac, KeyInit, Mac};
use payments_client::gift_cards::GiftCardCode;
use service::Token;
use sha2::{Digest, Sha256};
use uuid::Uuid;

/// Crockford's base 32, which has no letters that look like digits.
const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/// The random value from which a card's code and proofs are derived.
#[derive(Clone, Copy)]
pub(super) struct Seed(pub Uuid);

impl Seed {
    /// Returns five groups of four characters. The first four groups have 80 secret bits, so a fast hash is enough.
    pub fn code(self, secret: &Token) -> GiftCardCode {
        let hidden = sign(secret.reveal().as_bytes(), self.0.as_bytes());
        let groups: Vec<String> = hidden.chunks(4).map(characters).chain([self.last_characters()]).collect();
        GiftCardCode(groups.join("-"))
    }

    /// Returns the last group of the code, which does not depend on the secret.
    pub fn last_characters(self) -> String {
        characters(&sign(self.0.as_bytes(), b"last characters")[..4])
    }

    /// Returns the value that stands for the code in this user's orders.
    pub fn proof(self, user: UserId) -> Uuid {
        uuid::Builder::from_custom_bytes(sign(self.0.as_bytes(), user.uuid().as_bytes())).into_uuid()
    }
}

fn sign(key: &[u8], message: &[u8]) -> [u8; 16] {
    let mac = Hmac::<Sha256>::new_from_slice(key).expect("any length is a key");
    let signature = mac.chain_update(message).finalize().into_bytes();
    std::array::from_fn(|at| signature[at])
}

fn characters(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| char::from(ALPHABET[usize::from(byte % 32)])).collect()
}

/// Returns typed characters in upper case, without separators, and with digits for the letters that look like them.
pub(super) fn normalize(typed: &str) -> String {
    let plain = |character: char| match character.to_ascii_uppercase() {
        'O' => '0',
        'I' | 'L' => '1',
        other => other,
    };
    typed.chars().filter(|character| character.is_alphanumeric()).map(plain).collect()
}

pub(super) fn hash(code: &GiftCardCode) -> Vec<u8> {
    Sha256::digest(normalize(&code.0)).to_vec()
}
