//! Validation of account data, and the keys by which login failures are counted. No I/O.

use std::net::IpAddr;

use domain::UserId;
use service::email_address::{MAX_BYTES as EMAIL_MAX_BYTES, parse as email};
use service::{Error, FieldError};
use sha2::{Digest, Sha256};
use users_client::{KeepAccount, Register, Secret, UpdateProfile};

const PASSWORD_MIN_CHARS: usize = 8;
/// The input limit of bcrypt. A longer password is rejected, never truncated.
pub(crate) const PASSWORD_MAX_BYTES: usize = 72;
const USERNAME_MAX_CHARS: usize = 64;

/// A validated registration.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct NewAccount {
    pub email: String,
    pub username: String,
    pub password: Secret,
}

/// Validates a registration and reports every invalid field.
pub(crate) fn new_account(input: Register) -> Result<NewAccount, Error> {
    let mut wrong = Vec::new();
    let email = email(&input.email).map_err(|field| wrong.push(field));
    let username = username(&input.username).map_err(|field| wrong.push(field));
    let password = password("password", &input.password).map_err(|field| wrong.push(field));
    match (email, username, password) {
        (Ok(email), Ok(username), Ok(())) => Ok(NewAccount { email, username, password: input.password }),
        _ => Err(Error::validation(wrong)),
    }
}

/// Validates the username and password that a guest chooses for an account.
pub(crate) fn kept_account(input: KeepAccount) -> Result<(Option<String>, Secret), Error> {
    let mut wrong = Vec::new();
    let username = input.username.as_deref().map(username).transpose().map_err(|field| wrong.push(field));
    let password = password("password", &input.password).map_err(|field| wrong.push(field));
    match (username, password) {
        (Ok(username), Ok(())) => Ok((username, input.password)),
        _ => Err(Error::validation(wrong)),
    }
}

/// Derives two usernames from the part of an email address before the `@`: that part, and one with the end of the id.
pub(crate) fn default_usernames(email: &str, id: UserId) -> [String; 2] {
    let suffix = format!("-{}", hex::encode(&id.uuid().as_bytes()[12..]));
    let local: String = email.chars().take_while(|c| *c != '@').take(USERNAME_MAX_CHARS - suffix.len()).collect();
    let name = if username(&format!("{local}{suffix}")).is_ok() { local } else { "customer".to_owned() };
    [name.clone(), name + &suffix]
}

/// Validates a profile update. Omitted fields stay omitted.
pub(crate) fn changed_profile(input: &UpdateProfile) -> Result<UpdateProfile, Error> {
    let mut wrong = Vec::new();
    let mut checked = |value: &Option<String>, check: fn(&str) -> Result<String, FieldError>| {
        value.as_deref().and_then(|text| check(text).map_err(|field| wrong.push(field)).ok())
    };
    let changed = UpdateProfile {
        email: checked(&input.email, email),
        username: checked(&input.username, username),
        ..UpdateProfile::default()
    };
    if wrong.is_empty() { Ok(changed) } else { Err(Error::validation(wrong)) }
}

/// Username prefix reserved for closed accounts.
const CLOSED_NAME: &str = "deleted-";

fn username(text: &str) -> Result<String, FieldError> {
    let text = text.trim();
    if text.is_empty() {
        return Err(FieldError::new("username", "too_short", "username must not be empty"));
    }
    if text.chars().count() > USERNAME_MAX_CHARS {
        return Err(FieldError::new("username", "too_long", "username must be at most 64 characters"));
    }
    if text.chars().any(char::is_control) {
        return Err(FieldError::new("username", "invalid", "username must not contain control characters"));
    }
    if text.to_lowercase().starts_with(CLOSED_NAME) {
        return Err(FieldError::new(
            "username",
            "invalid",
            "username must not start with `deleted-`, which is reserved for closed accounts",
        ));
    }
    Ok(text.to_owned())
}

/// Validates a new password. `field` is its name in the request.
pub(crate) fn password(field: &str, password: &Secret) -> Result<(), FieldError> {
    let text = password.reveal();
    if text.chars().count() < PASSWORD_MIN_CHARS {
        return Err(FieldError::new(field, "too_short", "password must be at least 8 characters"));
    }
    if text.len() > PASSWORD_MAX_BYTES {
        return Err(FieldError::new(field, "too_long", "password must be at most 72 bytes in UTF-8"));
    }
    if text.contains('\0') {
        return Err(FieldError::new(field, "invalid", "password must not contain NUL characters"));
    }
    Ok(())
}

/// Validates and trims an account search term. `None` if it is empty.
pub(crate) fn search_text(q: Option<&str>) -> Result<Option<&str>, Error> {
    let text = q.map(str::trim).filter(|text| !text.is_empty());
    if text.is_some_and(|text| text.len() > EMAIL_MAX_BYTES || text.contains('\0')) {
        return Err(Error::invalid(
            "q",
            "invalid",
            "search text must be at most 254 bytes and contain no NUL characters",
        ));
    }
    Ok(text)
}

/// The key by which failures are counted: an account and a client network.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Attempt {
    /// Hash of the account id, or of the email address if there is no account, so that mistyped input is never stored.
    pub account: Vec<u8>,
    pub address: String,
}

impl Attempt {
    pub(crate) fn new(account: &str, address: Option<IpAddr>) -> Attempt {
        let account = Sha256::digest(account.trim().to_ascii_lowercase()).to_vec();
        Attempt { account, address: address.map_or_else(|| "unknown".to_owned(), network) }
    }

    /// Returns the key for a user's attempts to change their email address, from any network. It is separate from the
    /// login key, whose failures a successful login clears.
    pub(crate) fn email_change(holder: UserId) -> Attempt {
        Attempt::new(&format!("address of {holder}"), None)
    }
}

/// Returns an IPv4 address, or the /64 of an IPv6 address, since one customer controls a whole /64.
fn network(address: IpAddr) -> String {
    match address.to_canonical() {
        IpAddr::V4(address) => address.to_string(),
        IpAddr::V6(address) => {
            let [a, b, c, d, ..] = address.segments();
            format!("{a:x}:{b:x}:{c:x}:{d:x}::/64")
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    fn register(email: &str, username: &str, password: &str) -> Register {
        Register {
            email: email.to_owned(),
            username: username.to_owned(),
            password: Secret::new(password),
            language: None,
        }
    }

    fn codes(result: Result<NewAccount, Error>) -> Vec<String> {
        result.unwrap_err().fields.iter().map(|field| format!("{} {}", field.field, field.code)).collect()
    }

    #[test]
    fn every_invalid_field_is_named() {
        let nothing = new_account(register("", " ", ""));
        assert_eq!(codes(nothing), ["email invalid", "username too_short", "password too_short"]);
        let malformed =
            ["ada", "ada@", "@example.com", "ada@example", "a b@example.com", "adä@example.com", "a@b@c.de"];
        let undeliverable =
            ["ada.@example.com", ".ada@example.com", "a..da@example.com", "a@[192.0.2.1]", "a@192.0.2.1"];
        for email in malformed.into_iter().chain(undeliverable) {
            assert_eq!(codes(new_account(register(email, "ada", "12345678"))), ["email invalid"], "{email}");
        }
        let long = format!("{}@example.com", "a".repeat(250));
        assert_eq!(codes(new_account(register(&long, "ada", "12345678"))), ["email too_long"]);
    }

    #[test]
    fn passwords_have_8_characters_to_72_bytes() {
        let accepts = |password: &str| new_account(register("ada@example.com", "ada", password)).is_ok();
        assert!(!accepts("1234567") && accepts("12345678"));
        assert!(accepts(&"x".repeat(72)) && !accepts(&"x".repeat(73)));
        assert!(accepts("ääääääää"), "characters, not bytes, at the lower end");
        assert!(accepts(&"ä".repeat(36)) && !accepts(&"ä".repeat(37)), "bytes, not characters, at the upper end");
    }

    #[test]
    fn an_absent_field_stays_absent() {
        let changed =
            changed_profile(&UpdateProfile { email: None, username: Some(" ada ".into()), ..UpdateProfile::default() })
                .unwrap();
        assert_eq!(changed, UpdateProfile { email: None, username: Some("ada".into()), ..UpdateProfile::default() });
        let error =
            changed_profile(&UpdateProfile { email: Some("x".into()), username: None, ..UpdateProfile::default() })
                .unwrap_err();
        assert_eq!(error.fields[0].field, "email");
    }

    #[test]
    fn failures_are_counted_per_account_ignoring_case_and_per_network() {
        let at = |address: &str| Attempt::new("a@example.com", Some(address.parse().unwrap()));
        assert_eq!(Attempt::new("A@Example.com ", None), Attempt::new("a@example.com", None));
        assert_eq!(at("2001:db8::1"), at("2001:db8::ffff"));
        assert_ne!(at("2001:db8::1"), at("2001:db8:0:1::1"));
        assert_eq!(at("::ffff:10.0.0.1"), at("10.0.0.1"));
    }

    proptest! {
        #![proptest_config(ProptestConfig { cases: 2000, rng_seed: RngSeed::Fixed(5321), ..ProptestConfig::default() })]

        #[test]
        fn every_accepted_address_can_be_sent_to(
            local in r#"[ab.]{1,5}|[!-~]{1,4}|[a.+'"\u{202A}]{1,6}|a{62,66}"#,
            domain in r"([aZ1üß茶_\u{200B}-]{1,4}[.。]){1,2}[a-c]{1,3}\.?|[aü]{55,65}\.de|\[?192\.0\.2\.1\]?|\[::ffff:192\.0\.2\.1\]",
        ) {
            if let Ok(accepted) = email(&format!("{local}@{domain}")) {
                let to = lettre::message::Mailbox::new(None, accepted.parse::<lettre::Address>()?);
                let message = lettre::Message::builder().from(to.clone()).to(to).body(String::new())?;
                prop_assert_eq!(&message.envelope().to()[0].to_string(), &accepted);
                prop_assert!(accepted.is_ascii(), "not every server supports SMTPUTF8");
                prop_assert_eq!(email(&accepted).ok(), Some(accepted));
            }
        }
    }

    proptest! {
        #[test]
        fn accepted_input_is_stored_unchanged_and_fits_bcrypt(
            email in "[a-z0-9.]{1,20}@[a-z]{1,10}\\.[a-z]{2,3}", username in "\\PC{0,70}", password in "\\PC{0,80}"
        ) {
            if let Ok(account) = new_account(register(&email, &username, &password)) {
                prop_assert_eq!(account.email, email);
                prop_assert_eq!(account.username, username.trim());
                prop_assert_eq!(account.password.reveal(), password.as_str());
                prop_assert!(password.len() <= PASSWORD_MAX_BYTES && password.chars().count() >= 8);
            }
        }
    }
}
