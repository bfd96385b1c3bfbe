//! Statements with named parameters, such as `$user_id`. tokio-postgres has only numbered ones, which are hard to match
//! to their values in a wide statement. The names are replaced with numbers at compile time.

use std::error::Error;

use tokio_postgres::types::private::BytesMut;
use tokio_postgres::types::{IsNull, ToSql, Type, to_sql_checked};

use crate::sql::split_word;

const MAX_NAMES: usize = 64;

/// A writing statement for [`crate::Command::named`]. Declare it as `NAME: NamedSql = "…"` in [`crate::statements!`].
///
/// It has up to 64 names of two or more characters, and no other `$`.
#[derive(Debug)]
pub struct NamedSql {
    /// The text with numbered parameters.
    pub text: &'static str,
    /// The names, in the order of their numbers.
    pub(crate) names: &'static Names,
}

impl NamedSql {
    /// For [`crate::statements!`].
    #[doc(hidden)]
    pub const fn new(numbered: &'static [u8], names: &'static Names) -> NamedSql {
        let Ok(text) = str::from_utf8(numbered) else { panic!("only ASCII was replaced") };
        NamedSql { text, names }
    }
}

/// The distinct parameter names of a statement, in the order of their first use.
#[derive(Debug)]
pub struct Names {
    list: [&'static [u8]; MAX_NAMES],
    count: usize,
}

impl Names {
    /// Finds the names in a statement.
    pub const fn of(sql: &'static str) -> Names {
        let (mut names, mut rest) = (Names { list: [&[]; MAX_NAMES], count: 0 }, sql.as_bytes());
        while let [first, tail @ ..] = rest {
            rest = tail;
            if *first == b'$' {
                let name = split_word(tail).0;
                assert!(name.len() > 1 && name[0].is_ascii_lowercase(), "expected a name after `$`");
                if names.position(name).is_none() {
                    names.list[names.count] = name;
                    names.count += 1;
                }
            }
        }
        names
    }

    /// Returns the statement with each name replaced by its number, and padded with spaces to the same length.
    pub const fn numbered<const LENGTH: usize>(&self, sql: &str) -> [u8; LENGTH] {
        let (mut text, mut at) = (*sql.as_bytes().first_chunk::<LENGTH>().expect("LENGTH is the text's"), 0);
        while at < LENGTH {
            at += 1;
            if text[at - 1] == b'$' {
                let name = split_word(sql.as_bytes().split_at(at).1).0;
                let (number, end) = (self.position(name).expect("the names are the text's") as u8 + 1, at + name.len());
                let digits = if number < 10 { [b'0' + number, b' '] } else { [b'0' + number / 10, b'0' + number % 10] };
                (text[at], text[at + 1]) = (digits[0], digits[1]);
                at += 2;
                while at < end {
                    text[at] = b' ';
                    at += 1;
                }
            }
        }
        text
    }

    pub(crate) const fn position(&self, name: &[u8]) -> Option<usize> {
        let mut at = 0;
        while at < self.count {
            if self.list[at].len() == name.len() && self.list[at].eq_ignore_ascii_case(name) {
                return Some(at);
            }
            at += 1;
        }
        None
    }

    pub(crate) fn unset(&'static self) -> impl Iterator<Item = Unset> {
        self.list[..self.count].iter().map(Unset)
    }
}

/// A parameter that has no value yet. Sending it is an error.
#[derive(Debug)]
pub(crate) struct Unset(&'static &'static [u8]);

impl ToSql for Unset {
    fn to_sql(&self, _: &Type, _: &mut BytesMut) -> Result<IsNull, Box<dyn Error + Sync + Send>> {
        Err(format!("${} has no value", String::from_utf8_lossy(self.0)).into())
    }

    fn accepts(_: &Type) -> bool {
        true
    }

    to_sql_checked!();
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Command;

    crate::statements! {
        SWAP: NamedSql = "UPDATE t SET a = $id_2::int, b = $id WHERE a = $id";
        WIDE: NamedSql = "CALL f($aa, $bb, $cc, $dd, $ee, $ff, $gg, $hh, $ii, $tenth, $aa)";
    }

    #[test]
    fn names_are_numbered_by_their_first_use() {
        assert_eq!(ALL[0], ("SWAP", "UPDATE t SET a = $1   ::int, b = $2  WHERE a = $2 "));
        assert!(WIDE.text.ends_with("$9 , $10   , $1 )"), "{}", WIDE.text);
    }

    #[test]
    fn values_can_be_set_in_any_order() {
        assert_eq!(format!("{:?}", Command::named(SWAP).set("id", 7).set("id_2", 8).params()), "[8, 7]");
    }

    #[test]
    fn a_missing_value_is_an_error_that_names_it() {
        let command = Command::named(SWAP).set("id_2", 8);
        let error = command.params()[1].to_sql_checked(&Type::INT4, &mut BytesMut::new()).err().unwrap();
        assert_eq!(error.to_string(), "$id has no value");
    }
}
