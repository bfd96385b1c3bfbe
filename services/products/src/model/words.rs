//! Parsing of product search text.

use service::Error;

/// Maximum length of a search text, in characters.
const MAX_CHARS: usize = 200;
/// Minimum word length for substring and fuzzy matching. Shorter fragments are too common for the index to help.
const MIN_PART_CHARS: usize = 3;
/// Maximum number of words used for fuzzy matching. The longest are kept.
const MAX_COMPARED: usize = 8;

/// A parsed search text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Words {
    /// As typed, without dashes that stand alone.
    pub text: String,
    /// All but the last word.
    pub typed: String,
    /// The last word, which may be incomplete.
    pub typing: String,
    /// Whether the text uses operators.
    pub syntax: Syntax,
    /// A `LIKE` pattern: anywhere in a name.
    pub within: Option<String>,
    /// A `LIKE` pattern: at the start of a name or SKU.
    pub prefix: String,
    /// Words for fuzzy matching against names, in lower case, longest first.
    pub compared: Vec<String>,
    /// Runs of characters in scripts that are written without spaces. Each must match as a phrase.
    pub phrases: Vec<String>,
}

/// The syntax of a search text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Syntax {
    /// Plain words, which must all match. The last may be a prefix.
    Words,
    /// The text contains quotes, `or` or `-`, and is matched exactly as written.
    Operators,
}

/// How closely products must match words.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Matching {
    /// Products must contain the words.
    #[default]
    Exact,
    /// Fuzzy: similar words match too.
    Similar,
}

impl Matching {
    /// Whether matching is exact. Cursors omit this default.
    pub fn is_exact(&self) -> bool {
        *self == Matching::Exact
    }
}

impl Words {
    /// With fewer exact matches than this, fuzzy matching is used.
    pub const MIN_EXACT_MATCHES: i64 = 3;

    /// Parses a search text. `None` if it is blank; 422 if it is too long.
    pub fn parse(text: &str) -> Result<Option<Words>, Error> {
        let text = text.trim();
        if text.chars().count() > MAX_CHARS {
            return Err(Error::invalid("q", "too_long", format!("at most {MAX_CHARS} characters")));
        }
        if text.is_empty() {
            return Ok(None);
        }
        let literal = text.replace('\\', r"\\").replace('%', r"\%").replace('_', r"\_");
        let text = &text.split_whitespace().filter(|word| word.chars().any(|c| c != '-')).collect::<Vec<_>>().join(" ");
        let syntax = syntax(text);
        let (typed, typing) = text.rsplit_once(char::is_whitespace).unwrap_or(("", text));
        Ok(Some(Words {
            syntax,
            within: has_part(text).then(|| format!("%{literal}%")),
            prefix: format!("{literal}%"),
            compared: if syntax == Syntax::Words { compared(text) } else { Vec::new() },
            phrases: if syntax == Syntax::Words { phrases(text) } else { Vec::new() },
            typed: typed.to_owned(),
            typing: typing.to_owned(),
            text: text.to_owned(),
        }))
    }

    /// The text for a search with operators, in which each word of an unspaced script is quoted to keep it together.
    pub fn with_quoted_runs(&self) -> String {
        let quote = |word: &str| {
            let (sign, rest) = word.split_at(usize::from(word.starts_with('-')));
            if rest.contains(is_unspaced) { format!("{sign}\"{rest}\"") } else { word.to_owned() }
        };
        let outside_quotes = |(nth, part): (usize, &str)| match nth % 2 {
            0 => part.split(' ').map(quote).collect::<Vec<_>>().join(" "),
            _ => part.to_owned(),
        };
        self.text.split('"').enumerate().map(outside_quotes).collect::<Vec<_>>().join("\"")
    }

    /// Whether fuzzy matching can apply to this text.
    pub fn can_be_similar(&self) -> bool {
        !self.compared.is_empty()
    }
}

fn syntax(text: &str) -> Syntax {
    let is_operator = |word: &str| word.starts_with('-') || word.eq_ignore_ascii_case("or");
    if text.contains('"') || text.split_whitespace().any(is_operator) { Syntax::Operators } else { Syntax::Words }
}

/// The characters that the SQL function `search_text` indexes one by one.
fn is_unspaced(c: char) -> bool {
    matches!(c, '\u{E01}'..='\u{E2E}' | '\u{3005}' | '\u{3041}'..='\u{3096}' | '\u{30A1}'..='\u{30FA}' | '\u{30FC}'
        | '\u{3400}'..='\u{9FFF}' | '\u{20000}'..='\u{3134F}')
}

fn phrases(text: &str) -> Vec<String> {
    text.split(|c| !is_unspaced(c)).filter(|run| run.chars().count() > 1).map(str::to_owned).collect()
}

fn has_part(text: &str) -> bool {
    words(text).any(|word| word.chars().count() >= MIN_PART_CHARS)
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty())
}

fn compared(text: &str) -> Vec<String> {
    let mut compared: Vec<String> =
        words(text).filter(|word| word.chars().count() >= MIN_PART_CHARS).map(str::to_lowercase).collect();
    compared.sort_by_key(|word| std::cmp::Reverse(word.chars().count()));
    compared.truncate(MAX_COMPARED);
    compared
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> Words {
        Words::parse(text).unwrap().unwrap()
    }

    #[test]
    fn wildcard_characters_are_matched_literally() {
        let words = parse(r"100%_\");
        assert_eq!((words.within.as_deref(), words.prefix.as_str()), (Some(r"%100\%\_\\%"), r"100\%\_\\%"));
    }

    #[test]
    fn the_last_word_is_a_prefix() {
        let words = parse("a nice cup");
        assert_eq!((words.typed.as_str(), words.typing.as_str()), ("a nice", "cup"));
        assert_eq!((parse("te").typed.as_str(), parse("te").typing.as_str()), ("", "te"));
    }

    #[test]
    fn search_operators_are_distinguished_from_words() {
        for text in ["green tea", "müller-thurgau", "oregano", "o'neill", "Harbour - Brass"] {
            assert_eq!(parse(text).syntax, Syntax::Words, "{text}");
        }
        for text in ["\"green tea", "tea OR coffee", "tea -green"] {
            let words = parse(text);
            assert_eq!((words.syntax, words.can_be_similar()), (Syntax::Operators, false), "{text}");
        }
    }

    #[test]
    fn fuzzy_matching_skips_short_words_and_takes_long_ones_first() {
        assert_eq!(parse("a Nice Cappuccino to go").compared, ["cappuccino", "nice"]);
        let short = parse("te a");
        assert_eq!((short.within, short.compared), (None, Vec::new()));
    }

    #[test]
    fn a_blank_query_is_ignored_and_an_overlong_one_is_rejected() {
        assert_eq!(Words::parse("  "), Ok(None));
        assert_eq!(Words::parse(&"x".repeat(201)).unwrap_err().code, "validation_failed");
    }
}
