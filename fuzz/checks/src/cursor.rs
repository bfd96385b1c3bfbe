//! Pagination cursors. The input is tried as a cursor, as the JSON inside a cursor, and as a name in a sort key.

use std::fmt::Debug;

use chrono::{DateTime, Utc};
use domain::Money;
use serde::Serialize;
use serde::de::DeserializeOwned;
use service::pagination::{decode, encode};
use uuid::Uuid;

const ALPHABET: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// Checks that a cursor is accepted exactly if it is the one spelling of a key's JSON, and that keys survive a round
/// trip.
pub fn check(input: &[u8]) {
    let text = String::from_utf8_lossy(input);
    for (cursor, json) in [(&*text, from_base64(&text)), (&to_base64(input), Some(input.to_vec()))] {
        let json = json.as_deref();
        // The kinds of sort key that the lists use.
        check_as::<Uuid>(cursor, json);
        check_as::<(i32, i64)>(cursor, json);
        check_as::<(String, Uuid)>(cursor, json);
        check_as::<(Money, Uuid)>(cursor, json);
        check_as::<(DateTime<Utc>, Uuid)>(cursor, json);
    }
    check_round_trip(&(text.into_owned(), Uuid::nil()));
    // Search results are sorted by a rank. If it changed by one bit, a page would repeat or skip a product.
    if let Some(rank) = input.first_chunk().copied().map(f32::from_le_bytes).filter(|rank| rank.is_finite()) {
        check_round_trip(&(rank, Uuid::max()));
    }
}

fn check_as<K: Serialize + DeserializeOwned + PartialEq + Debug>(cursor: &str, json: Option<&[u8]>) {
    let expected = json.and_then(|json| serde_json::from_slice::<K>(json).ok());
    match decode::<K>(cursor) {
        Ok(key) => {
            check_round_trip(&key);
            assert_eq!(Some(key), expected);
        }
        Err(error) => assert_eq!((error.status.as_u16(), &*error.code, expected), (400, "invalid_cursor", None)),
    }
}

fn check_round_trip<K: Serialize + DeserializeOwned + PartialEq + Debug>(key: &K) {
    let cursor = encode(key).expect("every key has a cursor");
    assert!(cursor.bytes().all(|byte| ALPHABET.contains(&byte)), "{cursor} needs escaping in a URL");
    assert_eq!(decode::<K>(&cursor).as_ref(), Ok(key));
}

fn to_base64(bytes: &[u8]) -> String {
    let mut text = String::new();
    for chunk in bytes.chunks(3) {
        let bits = chunk.iter().fold(0, |bits, byte| bits << 8 | usize::from(*byte)) << (8 * (3 - chunk.len()));
        text.extend((0..=chunk.len()).map(|place| char::from(ALPHABET[bits >> (18 - 6 * place) & 63])));
    }
    text
}

/// Returns `None` unless `text` is exactly what [`to_base64`] writes.
fn from_base64(text: &str) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    for chunk in text.as_bytes().chunks(4) {
        let digit = |letter: &u8| ALPHABET.iter().position(|known| known == letter);
        let bits =
            chunk.iter().try_fold(0, |bits, letter| Some(bits << 6 | digit(letter)?))? << (6 * (4 - chunk.len()));
        bytes.extend((1..chunk.len()).map(|place| (bits >> (24 - 8 * place)) as u8));
    }
    (to_base64(&bytes) == text).then_some(bytes)
}
