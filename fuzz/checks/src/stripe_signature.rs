//! The `Stripe-Signature` header. The input is the header, a line break and the body. No fuzzer guesses an HMAC, so `$`
//! in the header stands for the right signature.

use payments::{Untrusted, verify_stripe_signature};
use service::Token;
use sha2::{Digest, Sha256};

const SECRET: &str = "whsec_fuzz";
const NOW_S: u64 = 1_760_000_000;

/// Checks that a header is accepted exactly if it has a recent timestamp and the signature of that and the body.
pub fn check(input: &[u8]) {
    let (template, body) = input.split_at(input.iter().position(|byte| *byte == b'\n').unwrap_or(input.len()));
    let template = String::from_utf8_lossy(template);
    let header = template.replace('$', &signature(values(&template, "t=").next().unwrap_or_default(), body));

    let expected = match values(&header, "t=").next().map(|text| (text, text.parse::<u64>())) {
        None | Some((_, Err(_))) => Err(Untrusted::Unsigned),
        Some((text, Ok(signed_at_s))) => {
            let right = signature(text, body);
            if !values(&header, "v1=").any(|given| given.eq_ignore_ascii_case(&right)) {
                Err(Untrusted::Forged)
            } else if (NOW_S - 300..=NOW_S + 300).contains(&signed_at_s) {
                Ok(())
            } else {
                Err(Untrusted::Stale)
            }
        }
    };
    let verify = |secret: &str, body: &[u8]| verify_stripe_signature(&Token::new(secret), &header, body, NOW_S);
    assert_eq!(verify(SECRET, body), expected);
    assert_ne!(verify("whsec_other", body), Ok(()));
    assert_ne!(verify(SECRET, &[body, b" "].concat()), Ok(()));
}

fn values<'a>(header: &'a str, prefix: &'a str) -> impl Iterator<Item = &'a str> {
    header.split(',').filter_map(move |part| part.trim().strip_prefix(prefix))
}

/// HMAC-SHA256 as RFC 2104 defines it, without the library that the product uses.
fn signature(timestamp: &str, body: &[u8]) -> String {
    let key = |pad: u8| SECRET.bytes().chain([0; 64]).take(64).map(|byte| byte ^ pad).collect::<Vec<_>>();
    let inner = Sha256::digest([&key(0x36)[..], timestamp.as_bytes(), b".", body].concat());
    hex::encode(Sha256::digest([&key(0x5c)[..], &inner[..]].concat()))
}
