//! Signing secrets that a rotation has replaced. Each also signs until its own expiry.

use service::{Error, Token};

use crate::{Column, Keyring};

/// Most secrets in `older`, which bounds the header of signatures. The oldest stay: one of them is likely in use.
const MAX_OLDER: usize = 18;

/// The stored form of one row's replaced secrets. Unreadable ones are left out: a rotation replaces a lost secret.
#[derive(Debug, Clone, Copy)]
pub struct Replaced<'a> {
    /// A column of the row's table.
    pub column: &'a Column,
    /// The row's id.
    pub row: &'a str,
    /// The secret that was replaced last, with its expiry in Unix seconds.
    pub previous: Option<(&'a str, i64)>,
    /// The ones before it, oldest first: one encrypted list of `EXPIRY:SECRET`, separated by spaces.
    pub older: Option<&'a str>,
}

impl Replaced<'_> {
    /// Returns the secrets that still sign, the newest first.
    pub fn signing(self, keyring: &Keyring, now_s: i64) -> impl Iterator<Item = Token> + use<> {
        self.unexpired(keyring, now_s).into_iter().rev().map(|(_, secret)| Token::new(secret))
    }

    /// Returns the value of `older` after a rotation, which overwrites `previous`.
    pub fn next_older(self, keyring: &Keyring, now_s: i64) -> Result<Option<String>, Error> {
        let kept = self.unexpired(keyring, now_s).into_iter().take(MAX_OLDER);
        let list = kept.map(|(expiry_s, secret)| format!("{expiry_s}:{secret}")).collect::<Vec<_>>().join(" ");
        (!list.is_empty()).then(|| keyring.seal(self.column, self.row, list.as_bytes())).transpose()
    }

    fn unexpired(self, keyring: &Keyring, now_s: i64) -> Vec<(i64, String)> {
        let open = |stored: &str| keyring.open_text(self.column, self.row, stored).ok();
        let list = self.older.and_then(open).unwrap_or_default();
        let older = list.split(' ').filter_map(|entry| {
            let (expiry_s, secret) = entry.split_once(':')?;
            Some((expiry_s.parse::<i64>().ok()?, secret.to_owned()))
        });
        let previous = self.previous.and_then(|(stored, expiry_s)| Some((expiry_s, open(stored)?)));
        older.chain(previous).filter(|(expiry_s, _)| *expiry_s > now_s).collect()
    }
}
