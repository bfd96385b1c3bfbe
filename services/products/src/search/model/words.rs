//! Parsing of product search text.

use service::Error;

/// Maximum length of a search text, in characters.
const MAX_CHARS: usize = 200;

/// A search text, and the queries that [`crate::Products`] derives from it. Queries are the texts of `tsquery` values.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Words {
    /// As typed.
    pub text: String,
    /// The terms that are read as typos, a bit for each. Decided on the first page, and kept by the cursors.
    pub typos: Option<u32>,
    /// The query that a product must match.
    pub query: String,
    /// Whether enough variants match to make a table scan faster than index lookups.
    pub is_broad: bool,
    /// The parts of a product's rank.
    pub ranks: Vec<Rank>,
}

/// Points for a product whose labels match a query.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rank {
    /// The weights of the labels that count, such as `a,b`; `None` for all.
    pub weights: Option<&'static str>,
    /// The query.
    pub query: String,
    /// The points.
    pub points: u8,
}

/// The text between two spaces, or between quotes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Piece<'a> {
    /// The text without operators.
    pub text: &'a str,
    /// Its operator.
    pub syntax: Syntax,
    /// The number of `or`s before it.
    pub clause: usize,
}

/// The operator of a [`Piece`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Syntax {
    /// None.
    Plain,
    /// In quotes.
    Quoted,
    /// After a minus sign.
    Excluded,
}

impl Words {
    /// Validates a search text. `None` if it is blank; 422 if it is too long.
    pub fn parse(text: &str) -> Result<Option<Words>, Error> {
        let text = text.trim();
        if text.chars().count() > MAX_CHARS {
            return Err(Error::invalid("q", "too_long", format!("at most {MAX_CHARS} characters")));
        }
        Ok((!text.is_empty()).then(|| Words { text: text.to_owned(), ..Words::default() }))
    }

    /// Splits the text. A quote within a word, as in `26"`, is no operator, and neither is `or` at the start or end.
    pub fn pieces(&self) -> Vec<Piece<'_>> {
        let (mut pieces, mut rest, mut clause) = (Vec::new(), self.text.as_str(), 0);
        while !rest.is_empty() {
            let unsigned = rest.trim_start_matches('-');
            let ((text, after), syntax) = match unsigned.strip_prefix('"') {
                Some(quoted) => (quoted.split_once('"').unwrap_or((quoted, "")), Syntax::Quoted),
                None => (unsigned.split_once(char::is_whitespace).unwrap_or((unsigned, "")), Syntax::Plain),
            };
            let syntax = if rest.starts_with('-') { Syntax::Excluded } else { syntax };
            rest = after.trim_start();
            if syntax == Syntax::Plain && text.eq_ignore_ascii_case("or") && !pieces.is_empty() && !rest.is_empty() {
                clause += 1;
            } else if text.contains(char::is_alphanumeric) {
                pieces.push(Piece { text, syntax, clause });
            }
        }
        pieces
    }
}

#[cfg(test)]
mod tests {
    use super::Syntax::{Excluded, Plain, Quoted};
    use super::*;

    #[test]
    fn search_operators_are_distinguished_from_words() {
        for (text, expected) in [
            ("t-shirt - 26\"", [("t-shirt", Plain, 0), ("26\"", Plain, 0)]),
            ("tea OR \"black coffee", [("tea", Plain, 0), ("black coffee", Quoted, 1)]),
            ("-\"green tea\" -mug", [("green tea", Excluded, 0), ("mug", Excluded, 0)]),
            ("bague or", [("bague", Plain, 0), ("or", Plain, 0)]),
        ] {
            let expected = expected.map(|(text, syntax, clause)| Piece { text, syntax, clause });
            assert_eq!(Words::parse(text).unwrap().unwrap().pieces(), expected);
        }
    }

    #[test]
    fn a_blank_query_is_ignored_and_an_overlong_one_is_rejected() {
        assert_eq!(Words::parse("  "), Ok(None));
        assert_eq!(Words::parse(&"x".repeat(201)).unwrap_err().code, "validation_failed");
    }
}
