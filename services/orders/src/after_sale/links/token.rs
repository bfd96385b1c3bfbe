//! The token of an order link: `EXPIRY.SIGNATURE`. The signature also covers the order id and the customer's email
//! address, so correcting a mistyped address revokes the links that went to it.

use chrono::{DateTime, TimeDelta, Utc};
use domain::OrderId;
use service::TokenKeys;

/// How long a link works after its email was sent.
const LIFETIME: TimeDelta = TimeDelta::days(90);
/// Length of the signature, before hexadecimal encoding.
const SIGNATURE_BYTES: usize = 16;

/// Returns the token for an email about `order` that is sent to `email` at `now`.
pub fn sign(keys: &TokenKeys, order: OrderId, email: &str, now: DateTime<Utc>) -> String {
    token(keys, order, email, (now + LIFETIME).timestamp())
}

/// Returns whether the token was signed for this order and address, and has not expired.
pub fn is_valid(keys: &TokenKeys, text: &str, order: OrderId, email: &str, now: DateTime<Utc>) -> bool {
    let expires_at = text.split_once('.').and_then(|(seconds, _)| seconds.parse::<i64>().ok());
    // Compare keyed hashes, so that the comparison's timing reveals nothing about the right token.
    expires_at
        .is_some_and(|at| now.timestamp() < at && keys.derive(text) == keys.derive(&token(keys, order, email, at)))
}

fn token(keys: &TokenKeys, order: OrderId, email: &str, expires_at: i64) -> String {
    let signature = keys.derive(&format!("link to order {order} until {expires_at}\n{}", email.to_lowercase()));
    format!("{expires_at}.{}", hex::encode(&signature[..SIGNATURE_BYTES]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_is_valid_for_one_order_address_and_shop_until_it_expires() {
        let keys = |letter: &str| TokenKeys::new(&letter.repeat(32), None).unwrap();
        let (ours, order, email, now) = (keys("a"), OrderId::new(), "ines@example.com", Utc::now());
        let token = sign(&ours, order, email, now);
        assert!(is_valid(&ours, &token, order, "Ines@example.com", now + TimeDelta::days(89)));
        assert!(!is_valid(&ours, &token, order, email, now + TimeDelta::days(90)));
        assert!(!is_valid(&ours, &token, OrderId::new(), email, now));
        assert!(!is_valid(&ours, &token, order, "agnes@example.com", now));
        assert!(!is_valid(&keys("b"), &token, order, email, now));
        for altered in ["", ".", &format!("9{token}"), &format!("{token}0"), &token[..token.len() - 1]] {
            assert!(!is_valid(&ours, altered, order, email, now), "{altered}");
        }
    }
}
