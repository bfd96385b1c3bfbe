//! Formats of stored password hashes: Prost's bcrypt, and WordPress's until an imported account first logs in. No I/O.
//!
//! phpass is built from `md-5` and `data-encoding`, because padding a failed login needs any number of its rounds, and the
//! `phpass` crate verifies only whole hashes.

use std::hint::black_box;
use std::ops::RangeInclusive;

use bcrypt::BcryptError;
use data_encoding::{BASE64, BitOrder, Specification};
use hmac::{Hmac, KeyInit, Mac};
use md5::Md5;
use sha2::{Digest, Sha256, Sha384};

use crate::model::PASSWORD_MAX_BYTES;

/// Costs of imported bcrypt hashes. WordPress uses 10, or 12 since PHP 8.4.
const BCRYPT_COSTS: RangeInclusive<u32> = 4..=13;
/// Costs of imported phpass hashes. WordPress uses 13.
const PHPASS_COSTS: RangeInclusive<u32> = 7..=15;
const PHPASS_ALPHABET: &str = "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
const WORDPRESS_MAX_BYTES: usize = 4096;

/// Prefix of [`Format::Rehashed`]. One character, because the trigger `revoke_tokens` expects the cost in the first seven.
const REHASHED: &str = "w";

/// An amount of hashing, in rounds of each algorithm.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Effort {
    pub bcrypt: u32,
    pub phpass: u32,
}

impl Effort {
    /// Returns the higher number of rounds of each algorithm.
    pub(crate) fn max(self, other: Effort) -> Effort {
        Effort { bcrypt: self.bcrypt.max(other.bcrypt), phpass: self.phpass.max(other.phpass) }
    }

    /// Hashes for as long as `done` is short of this effort.
    fn complete(self, done: Effort, password: &str) -> Result<(), BcryptError> {
        let missing = self.bcrypt.saturating_sub(done.bcrypt);
        for cost in (4..32).filter(|cost| missing & (1_u32 << cost) != 0) {
            black_box(bcrypt::hash_with_salt("padding", cost, [0; 16])?);
        }
        if password.len() <= WORDPRESS_MAX_BYTES {
            black_box(phpass(password, "", self.phpass.saturating_sub(done.phpass)));
        }
        Ok(())
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Format {
    /// Prost's bcrypt of the exact password.
    Native,
    /// Prost's bcrypt of the digest of an imported password that is long, or was typed with spaces around it.
    Rehashed,
    /// `$wp$2y$`: bcrypt of the password's digest, since WordPress 6.8.
    WordPress,
    /// `$2y$`: PHP's bcrypt, from a plugin.
    Php,
    /// `$P$`, before WordPress 6.8.
    Phpass,
}

/// A well-formed password hash.
#[derive(Clone, Copy)]
struct Parsed<'a> {
    format: Format,
    /// Base 2 logarithm of the number of rounds.
    cost: u32,
    /// A plain bcrypt hash, or phpass's salt and digest.
    body: &'a str,
}

impl<'a> Parsed<'a> {
    fn new(hash: &'a str) -> Option<Parsed<'a>> {
        if let Some(rest) = hash.strip_prefix("$P$").or_else(|| hash.strip_prefix("$H$")) {
            let (cost, body) = rest.split_at_checked(1)?;
            let cost = u32::try_from(PHPASS_ALPHABET.find(cost)?).ok()?;
            let is_valid = cost < 32 && body.len() == 30 && body.chars().all(|c| PHPASS_ALPHABET.contains(c));
            return is_valid.then_some(Parsed { format: Format::Phpass, cost, body });
        }
        let (format, body) = match (hash.strip_prefix("$wp"), hash.strip_prefix(REHASHED)) {
            (Some(body), _) => (Format::WordPress, body),
            (_, Some(body)) => (Format::Rehashed, body),
            _ if hash.starts_with("$2y$") => (Format::Php, hash),
            _ => (Format::Native, hash),
        };
        let cost = body.parse::<bcrypt::HashParts>().ok()?.get_cost();
        (4..32).contains(&cost).then_some(Parsed { format, cost, body })
    }

    fn is_imported(self) -> bool {
        !matches!(self.format, Format::Native | Format::Rehashed)
    }

    fn effort(self) -> Effort {
        match self.format {
            Format::Phpass => Effort { bcrypt: 0, phpass: 1 << self.cost },
            _ => Effort { bcrypt: 1 << self.cost, phpass: 0 },
        }
    }

    /// Verifies one spelling of a password. `None`, without hashing, if this format allows no such password.
    fn verify(self, spelling: &str) -> Result<Option<bool>, BcryptError> {
        let trimmed = trim(spelling);
        Ok(match self.format {
            // bcrypt would truncate a longer password, which would then match its own prefix.
            Format::Native if spelling.len() > PASSWORD_MAX_BYTES => None,
            Format::Native => Some(bcrypt::verify(spelling, self.body)?),
            _ if !(1..=WORDPRESS_MAX_BYTES).contains(&trimmed.len()) => None,
            Format::Php => Some(bcrypt::verify(trimmed, self.body)?),
            Format::WordPress | Format::Rehashed => Some(bcrypt::verify(digest(trimmed), self.body)?),
            Format::Phpass => {
                let (salt, expected) = self.body.split_at(8);
                // Compare hashes, so that timing leaks nothing about the stored digest.
                Some(Sha256::digest(phpass(trimmed, salt, 1 << self.cost)) == Sha256::digest(expected))
            }
        })
    }
}

/// Checks a hash from WordPress, and returns its stored form and effort. Errors: the reason, for the merchant.
pub(crate) fn import(hash: &str) -> Result<(String, Effort), &'static str> {
    // The versions of bcrypt are equivalent, and `$2y$` marks the hash as imported.
    let hash = hash.trim().replacen("$2a$", "$2y$", 1).replacen("$2b$", "$2y$", 1);
    let parsed = Parsed::new(&hash).filter(|parsed| parsed.is_imported());
    let parsed = parsed.ok_or("The password is not a complete phpass or bcrypt hash.")?;
    let costs = if parsed.format == Format::Phpass { PHPASS_COSTS } else { BCRYPT_COSTS };
    if !costs.contains(&parsed.cost) {
        return Err("The cost of the password hash is outside the range that Prost verifies.");
    }
    let effort = parsed.effort();
    Ok((hash, effort))
}

/// Whether the hash is still WordPress's.
pub(crate) fn is_imported(hash: &str) -> bool {
    Parsed::new(hash).is_some_and(Parsed::is_imported)
}

/// Whether the hash is imported, or has a lower cost than this.
pub(crate) fn is_outdated(hash: &str, cost: u32) -> bool {
    Parsed::new(hash).is_some_and(|parsed| parsed.is_imported() || parsed.cost < cost)
}

/// Verifies a password. A failure takes as long with any hash or none: that of a hash of `cost`, or of the slowest
/// `imported` ones.
pub(crate) fn verify(password: &str, hash: &str, cost: u32, imported: Effort) -> Result<bool, BcryptError> {
    let parsed = Parsed::new(hash);
    let mut attempts = vec![(password, parsed)];
    // WordPress's forms hash quotes and backslashes escaped, but its API hashes them as they are.
    let escaped = password.replace('\\', r"\\").replace('\'', r"\'").replace('"', "\\\"");
    let of_wordpress = parsed.filter(|parsed| parsed.is_imported());
    if escaped != password && (of_wordpress.is_some() || imported != Effort::default()) {
        attempts.push((escaped.as_str(), of_wordpress));
    }
    for (spelling, parsed) in attempts {
        let mut done = Effort::default();
        if let Some(parsed) = parsed {
            match parsed.verify(spelling)? {
                Some(true) => return Ok(true),
                Some(false) => done = parsed.effort(),
                None => {}
            }
        }
        imported.max(Effort { bcrypt: 1 << cost, phpass: 0 }).complete(done, trim(spelling))?;
    }
    Ok(false)
}

/// Hashes a password again that has matched the hash `old`.
pub(crate) fn rehash(password: &str, old: &str, cost: u32) -> Result<String, BcryptError> {
    let is_plain = match Parsed::new(old).map(|parsed| parsed.format) {
        Some(Format::Native) => true,
        Some(Format::Rehashed) => false,
        _ => password.len() <= PASSWORD_MAX_BYTES && trim(password) == password,
    };
    if is_plain {
        return bcrypt::hash(password, cost);
    }
    Ok(format!("{REHASHED}{}", bcrypt::hash(digest(trim(password)), cost)?))
}

/// PHP's `trim`, which WordPress applies to passwords.
fn trim(password: &str) -> &str {
    password.trim_matches([' ', '\t', '\n', '\r', '\0', '\x0B'])
}

/// WordPress's digest of a password, which fits into bcrypt's 72 bytes.
fn digest(password: &str) -> String {
    let mut mac = Hmac::<Sha384>::new_from_slice(b"wp-sha384").expect("HMAC takes a key of any length");
    mac.update(password.as_bytes());
    BASE64.encode(&mac.finalize().into_bytes())
}

fn phpass(password: &str, salt: &str, rounds: u32) -> String {
    let mut state = Md5::new().chain_update(salt).chain_update(password).finalize();
    for _ in 0..rounds {
        state = Md5::new().chain_update(state).chain_update(password).finalize();
    }
    let mut base64 = Specification::new();
    base64.symbols.push_str(PHPASS_ALPHABET);
    base64.bit_order = BitOrder::LeastSignificantFirst;
    base64.encoding().expect("the alphabet has 64 distinct symbols").encode(&state)
}

#[cfg(test)]
mod tests;
