//! Verification of ID tokens, after section 3.1.3.7 of OpenID Connect Core. No I/O.

use data_encoding::BASE64URL_NOPAD;
use ring::signature::{ECDSA_P256_SHA256_FIXED, RSA_PKCS1_2048_8192_SHA256, RsaPublicKeyComponents, UnparsedPublicKey};
use serde_json::Value;
use service::{Error, email_address};

use super::{Assurance, Person};

/// The tolerance for the provider's clock.
const LEEWAY_S: f64 = 60.0;
const MAX_SUBJECT_BYTES: usize = 255;
/// The most keys that are tried on one token.
const MAX_KEYS: usize = 20;
/// Google's tokens may name this issuer without the scheme.
const GOOGLE: &str = "https://accounts.google.com";
/// Parts of the issuers of Microsoft's tenants that anybody can join: that of personal accounts, and External ID's.
const OPEN_TENANTS: [&str; 2] = ["/9188040d-6c67-4c5b-b112-36a304b66dad/", ".ciamlogin.com/"];

/// The values that a token must have.
pub(super) struct Expected<'a> {
    pub issuer: &'a str,
    pub client_id: &'a str,
    pub nonce: &'a str,
    pub now_s: i64,
}

fn invalid(problem: &str) -> Error {
    Error::unprocessable("invalid_id_token", format!("the provider's ID token {problem}"))
}

fn decode(text: &str) -> Option<Vec<u8>> {
    BASE64URL_NOPAD.decode(text.trim_end_matches('=').as_bytes()).ok()
}

/// Returns the claims of a token that one of the keys in `jwks` has signed for this login.
pub(super) fn verify(token: &str, jwks: &Value, expected: &Expected<'_>) -> Result<Value, Error> {
    let parts = token.rsplit_once('.').and_then(|(signed, signature)| {
        let (header, claims) = signed.split_once('.')?;
        let parse = |part| json::from_slice::<Value>(&decode(part)?).ok();
        Some((signed, parse(header)?, parse(claims)?, decode(signature)?))
    });
    let (signed, header, claims, signature) = parts.ok_or_else(|| invalid("is malformed"))?;
    let algorithm = header["alg"].as_str().filter(|name| ["RS256", "ES256"].contains(name));
    let algorithm = algorithm.ok_or_else(|| invalid("is signed with neither RS256 nor ES256"))?;
    if !header["crit"].is_null() {
        return Err(invalid("needs an unsupported extension"));
    }
    let keys = jwks["keys"].as_array().into_iter().flatten();
    let named = keys.filter(|key| header["kid"].is_null() || key["kid"] == header["kid"]);
    if !named.take(MAX_KEYS).any(|key| check_signature(key, algorithm, signed.as_bytes(), &signature).is_some()) {
        return Err(invalid("has a wrong signature"));
    }
    check_claims(&claims, expected)?;
    Ok(claims)
}

fn check_signature(key: &Value, algorithm: &str, message: &[u8], signature: &[u8]) -> Option<()> {
    let allows = |field: &str, value: &str| key[field].is_null() || key[field] == value;
    let bytes = |field: &str| decode(key[field].as_str()?);
    match (algorithm, key["kty"].as_str()?) {
        _ if !allows("use", "sig") || !allows("alg", algorithm) => None,
        ("RS256", "RSA") => {
            // Some providers publish a leading zero, which `ring` rejects.
            let n: Vec<u8> = bytes("n")?.into_iter().skip_while(|byte| *byte == 0).collect();
            RsaPublicKeyComponents { n, e: bytes("e")? }.verify(&RSA_PKCS1_2048_8192_SHA256, message, signature).ok()
        }
        ("ES256", "EC") if key["crv"] == "P-256" => {
            let uncompressed = [vec![4], bytes("x")?, bytes("y")?].concat();
            UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, uncompressed).verify(message, signature).ok()
        }
        _ => None,
    }
}

fn check_claims(claims: &Value, expected: &Expected<'_>) -> Result<(), Error> {
    let Expected { issuer, client_id, nonce, now_s } = *expected;
    if !(claims["iss"] == issuer || issuer == GOOGLE && claims["iss"] == "accounts.google.com") {
        return Err(invalid("has a wrong issuer"));
    }
    let audiences = claims["aud"].as_array().map_or(std::slice::from_ref(&claims["aud"]), Vec::as_slice);
    let is_party = claims["azp"] == client_id || claims["azp"].is_null() && audiences.len() == 1;
    if !is_party || !audiences.iter().any(|audience| audience == client_id) {
        return Err(invalid("has a wrong audience"));
    }
    let now = now_s as f64;
    if claims["exp"].as_f64().is_none_or(|end| end + LEEWAY_S <= now) {
        return Err(invalid("has expired"));
    }
    if claims["nbf"].as_f64().is_some_and(|start| start - LEEWAY_S > now) {
        return Err(invalid("is not valid yet"));
    }
    if claims["nonce"] != nonce {
        return Err(invalid("has a wrong nonce"));
    }
    Ok(())
}

/// Whether the claims say nothing about the address, which the UserInfo endpoint then may.
pub(super) fn lacks_email(claims: &Value) -> bool {
    claims["email"].is_null() || claims["email_verified"].is_null() && claims["xms_edov"].is_null()
}

/// Returns the user of a verified token. `profile` has the email address: it is `claims`, or the UserInfo response.
pub(super) fn person(issuer: &str, claims: &Value, profile: &Value) -> Result<Person, Error> {
    let is_valid = |text: &&str| (1..=MAX_SUBJECT_BYTES).contains(&text.len()) && !text.contains(char::is_control);
    let subject = claims["sub"].as_str().filter(is_valid).ok_or_else(|| invalid("has no valid subject"))?;
    if profile["sub"] != subject {
        return Err(invalid("is of another user than its UserInfo response"));
    }
    let unverified = |message: &'static str| Error::unprocessable("provider_email_unverified", message);
    let email = profile["email"].as_str().and_then(|email| email_address::parse(email).ok());
    let email = email.ok_or_else(|| unverified("the provider has sent no valid email address"))?;
    let is_gmail = ["@gmail.com", "@googlemail.com"].iter().any(|domain| email.to_lowercase().ends_with(domain));
    let assurance = match flag(&profile["email_verified"]) {
        // Microsoft Entra sends this instead: for its tenant's verified domains, but also for personal accounts,
        // one-time passcodes and the domains of other tenants.
        _ if flag(&claims["xms_edov"]) == Some(true) => {
            if is_tenant_member(issuer, claims) {
                Assurance::Authoritative
            } else {
                Assurance::Verified
            }
        }
        Some(false) => return Err(unverified("the provider has not verified the email address")),
        None => Assurance::None,
        Some(true) if claims["hd"].is_string() || issuer == GOOGLE && is_gmail => Assurance::Authoritative,
        // Google keeps the flag after the mailbox has passed to somebody else.
        Some(true) if issuer == GOOGLE => Assurance::None,
        Some(true) => Assurance::Verified,
    };
    Ok(Person { issuer: issuer.to_owned(), subject: subject.to_owned(), email, assurance })
}

/// Whether an Entra tenant manages the user's account itself. `acct` is 0 for a member and 1 for a guest, and `idp`
/// names the provider of a member from outside.
fn is_tenant_member(issuer: &str, claims: &Value) -> bool {
    (claims["acct"] == 0 || claims["acct"] == "0")
        && (claims["idp"].is_null() || claims["idp"] == issuer)
        && !OPEN_TENANTS.iter().any(|part| issuer.contains(part))
}

/// Some providers send a flag as a string or a number.
fn flag(claim: &Value) -> Option<bool> {
    (!claim.is_null()).then(|| *claim == true || *claim == 1 || *claim == "true" || *claim == "1")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// The public half of a key that was generated for this test, and a token that it signed.
    const MODULUS: &str = "\
        xjBAG9FvvSFYF-qD_VNxZu42w8BRhl1YIhGK5gIms7lhn0Y_1i-fMwZkq9tlSU_S0iGOf6QIGAR46GdQXR5CW1p3xYGcJweiitUU6qMopXpw\
        moaL6tzdOQRWVYT8cPP2dqGuDlMvu-3W9rO2yjdzN48caYWLukRJXTyux2EBSrhpCNl_ttAYVF96aR_uHVLear8rmsPaNmsRk_XsJiAcAkV2\
        QBT44AYxph_s-4bE23SWDhCrUlq9atsqdnSx_QzeELTo3ZHWDaIYb47vlP6ghKTmCFxwRYONpGGu9ddXRoIk1PDyFFas2qqYjLj7-_ZQ-4vV\
        RrBuEXaCbifv0EWZgw";
    const TOKEN: &str = "\
        eyJhbGciOiJSUzI1NiIsImtpZCI6IjEifQ.eyJpc3MiOiJhY2NvdW50cy5nb29nbGUuY29tIiwiYXVkIjoic2hvcCIsInN1YiI6ImFkYSIsI\
        m5vbmNlIjoib25jZSIsImV4cCI6MjAwMH0.J0lDf4kN43DJkA2BQfFjg8hOkdfDPNrH2GzD54RiSqmFXPLGIW5UmHGQa24orp8ROQ13eWF3p\
        qP8apDD8ZoXigr0EVq675KNpWvpPFRzSLMeNX9G94-ZzaGPA0EQX4LzlXEuJ06rHp3CcmL5rpqapq6hjxSsDAO5--V9vNNtjpzOTXtFN4wA2\
        LY5wgExVTLwdhVg3Iugsx8Wm9kNFby_DKS5hMTLGHBaQxkS0q88wPmoMeRvjwX8AweG7fH8UmFU_XxT52GBylLL8BbcIcevGBz4RUoT2e8MO\
        v_LbVSIi252D2vrDJyf9ofHUAjYjkVOFyN2wlojzzF52JZlwTGn7g";

    #[test]
    fn an_rs256_id_token_needs_its_key_and_a_supported_algorithm() {
        let expected = Expected { issuer: GOOGLE, client_id: "shop", nonce: "once", now_s: 1000 };
        let key = json!({"kty": "RSA", "kid": "1", "n": MODULUS, "e": "AQAB"});
        let check = |token: &str, key: &Value| {
            verify(token, &json!({"keys": [key]}), &expected).map_err(|error| error.message.into_owned())
        };
        assert_eq!(check(TOKEN, &key).unwrap()["sub"], "ada");
        for (field, value) in [("kid", "2"), ("use", "enc"), ("alg", "PS256"), ("e", "Aw")] {
            let mut other = key.clone();
            other[field] = json!(value);
            assert!(check(TOKEN, &other).unwrap_err().ends_with("wrong signature"), "{field}");
        }
        for algorithm in ["none", "HS256"] {
            let header = BASE64URL_NOPAD.encode(json!({"alg": algorithm}).to_string().as_bytes());
            let token = format!("{header}.{}", TOKEN.split_once('.').unwrap().1);
            assert!(check(&token, &key).unwrap_err().ends_with("neither RS256 nor ES256"));
        }
        assert!(check("a.b", &key).unwrap_err().ends_with("malformed"));
    }

    #[test]
    fn google_vouches_only_for_gmail_and_workspace_addresses() {
        let assurance = |issuer, email: &str, mut claims: Value| {
            (claims["sub"], claims["email"]) = ("1".into(), email.into());
            person(issuer, &claims, &claims).unwrap().assurance
        };
        let (verified, other) = (serde_json::json!({"email_verified": true}), "https://id.example");
        assert_eq!(assurance(GOOGLE, "info@shop.example", verified.clone()), Assurance::None);
        assert_eq!(assurance(GOOGLE, "ada@notgmail.com", verified.clone()), Assurance::None);
        assert_eq!(assurance(GOOGLE, "Ada@Gmail.com", verified.clone()), Assurance::Authoritative);
        assert_eq!(assurance(other, "ada@gmail.com", verified), Assurance::Verified);
        let of_workspace = serde_json::json!({"email_verified": true, "hd": "shop.example"});
        assert_eq!(assurance(GOOGLE, "info@shop.example", of_workspace), Assurance::Authoritative);
    }

    #[test]
    fn entra_vouches_only_for_the_members_of_its_tenant() {
        let own = "https://login.microsoftonline.com/tenant/v2.0";
        let personal = "https://login.microsoftonline.com/9188040d-6c67-4c5b-b112-36a304b66dad/v2.0";
        for (issuer, mut claims, expected) in [
            (own, json!({"xms_edov": true, "acct": 0}), Assurance::Authoritative),
            (own, json!({"xms_edov": "1", "acct": "0", "idp": own}), Assurance::Authoritative),
            (own, json!({"xms_edov": false, "acct": 0}), Assurance::None),
            (own, json!({"xms_edov": true}), Assurance::Verified),
            (own, json!({"xms_edov": true, "acct": 1}), Assurance::Verified),
            (own, json!({"xms_edov": true, "acct": 0, "idp": "live.com"}), Assurance::Verified),
            (personal, json!({"xms_edov": true, "acct": 0}), Assurance::Verified),
            ("https://tenant.ciamlogin.com/tenant/v2.0", json!({"xms_edov": true, "acct": 0}), Assurance::Verified),
        ] {
            (claims["sub"], claims["email"]) = ("1".into(), "info@shop.example".into());
            assert_eq!(person(issuer, &claims, &claims).unwrap().assurance, expected, "{issuer} {claims}");
        }
    }
}
