//! The terms of a search, and the `tsquery` texts that match and rank them.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use super::spelling::{Entry, is_plural, variants};
use super::words::{Piece, Rank, Syntax};

/// Number of terms that are expanded, corrected and ranked. Later ones must match as typed.
const MAX_EXPANDED: usize = 8;
/// Maximum number of spellings. Each costs a scan of the vocabulary.
const MAX_SPELLINGS: usize = 32;
/// The marker that `label_vector` puts before and after a label.
const EDGE: &str = "'0x0'";

/// A piece of the text as the index would store it.
pub struct Tokenised {
    /// The result of `search_tokens`.
    pub tokens: String,
    /// Queries for the piece as written.
    pub literals: Vec<String>,
}

/// A word, or a piece that must match as written: a code, a quoted or excluded text, or one in an unspaced script.
#[derive(Default)]
pub struct Term {
    /// Its tokens, without spaces.
    pub text: String,
    /// The words that it may be a typo of.
    pub corrections: Vec<String>,
    clause: usize,
    is_word: bool,
    is_excluded: bool,
    is_quoted: bool,
    is_stop_word: bool,
    /// Queries for the term itself, in any form.
    exact: BTreeSet<String>,
    /// Queries for longer words that contain it.
    partial: BTreeSet<String>,
}

/// Tokens that stand for one or more neighbouring terms.
pub struct Spelling {
    /// The tokens, separated by spaces.
    pub tokens: String,
    terms: Range<usize>,
}

/// The terms of a search.
pub struct Terms {
    /// The terms in the order of the text.
    pub list: Vec<Term>,
    /// The queries for a word written as two, which the terms have among theirs.
    pub splits: BTreeSet<String>,
    synonyms: Vec<Vec<String>>,
    language: String,
}

/// Tokens contain no punctuation, so they need no escaping.
fn phrase(tokens: &str, flags: &str) -> String {
    tokens.split(' ').map(|token| format!("'{token}'{flags}")).collect::<Vec<_>>().join(" <-> ")
}

/// Scanners and spreadsheets add and remove the leading zeros of a GTIN, which has 8 to 14 digits.
fn barcode_spellings(tokens: &str) -> Vec<String> {
    let digits = tokens.trim_start_matches('0');
    let is_barcode =
        (7..=14).contains(&tokens.len()) && digits.len() > 5 && digits.bytes().all(|it| it.is_ascii_digit());
    (digits.len().max(7)..=14).filter(|_| is_barcode).map(|width| format!("{digits:0>width$}")).collect()
}

fn join(queries: impl Iterator<Item = impl std::fmt::Display>, operator: &str) -> String {
    queries.map(|query| format!("({query})")).collect::<Vec<_>>().join(operator)
}

impl Term {
    /// Returns the query for the term in any form, but not within a longer word.
    pub fn exact_query(&self) -> String {
        join(self.exact.iter(), "|")
    }

    /// Returns the query for all that the term matches.
    pub fn query(&self) -> String {
        join(self.exact.union(&self.partial), "|")
    }

    /// Adds the tokens of categories, options and tags whose translations match, each with whether it does exactly.
    pub fn add_originals(&mut self, originals: Vec<(String, bool)>) {
        for (tokens, is_exact) in originals {
            let queries = if is_exact { &mut self.exact } else { &mut self.partial };
            queries.insert(phrase(&tokens, ":BCD"));
        }
    }
}

impl Terms {
    /// Splits the pieces into terms. The last may be unfinished.
    pub fn new(pieces: &[Piece<'_>], tokenised: Vec<Tokenised>, synonyms: Vec<Vec<String>>, language: &str) -> Terms {
        let mut list = Vec::new();
        for (piece, Tokenised { tokens, literals }) in
            pieces.iter().zip(tokenised).filter(|(_, t)| !t.tokens.is_empty())
        {
            let term = |tokens: &str| Term {
                text: tokens.replace(' ', ""),
                clause: piece.clause,
                is_excluded: piece.syntax == Syntax::Excluded,
                is_quoted: piece.syntax == Syntax::Quoted,
                exact: BTreeSet::from([phrase(tokens, "")]),
                ..Term::default()
            };
            // The scripts without spaces begin with Thai.
            let is_code = tokens.contains(|c: char| c.is_ascii_digit() || c >= '\u{E00}');
            if piece.syntax == Syntax::Plain && !is_code && list.len() < MAX_EXPANDED {
                list.extend(tokens.split(' ').map(|word| Term { is_word: true, ..term(word) }));
            } else {
                let mut literal = term(&tokens);
                literal.exact.extend(literals);
                // Without a letter, 1.5 would become 15.
                literal.exact.extend(tokens.contains(char::is_alphabetic).then(|| phrase(&literal.text, "")));
                literal.exact.extend(barcode_spellings(&tokens).iter().map(|code| phrase(code, "")));
                list.push(literal);
            }
        }
        if let Some(last) = list.last_mut().filter(|term| !term.is_excluded && !term.is_quoted) {
            last.partial = last.exact.iter().map(|query| format!("{query}:*")).collect();
        }
        Terms { list, splits: BTreeSet::new(), synonyms, language: language.to_owned() }
    }

    /// Returns the words that can be typos, with their positions.
    pub fn correctable(&mut self) -> std::vec::IntoIter<(usize, &mut Term)> {
        let terms = self.list.iter_mut().take(MAX_EXPANDED).enumerate();
        terms
            .filter(|(_, term)| term.is_word && !term.is_stop_word && term.text.len() > 2)
            .collect::<Vec<_>>()
            .into_iter()
    }

    /// Returns the words, their corrections, neighbours written as one word, and the synonyms of all these.
    pub fn spellings(&self) -> Vec<Spelling> {
        let (mut spellings, expanded) = (Vec::new(), &self.list[..self.list.len().min(MAX_EXPANDED)]);
        for (start, run) in (1..=expanded.len()).flat_map(|length| expanded.windows(length).enumerate()) {
            if run.iter().any(|term| term.is_excluded || term.is_quoted || term.clause != run[0].clause) {
                continue;
            }
            let mut texts = vec![run.iter().map(|term| term.text.as_str()).collect::<String>()];
            if let [term] = run {
                texts.extend(variants(&term.text, &self.language).into_iter().chain(term.corrections.iter().cloned()));
            }
            let is_typed = |entry: &String| texts.iter().any(|text| is_plural(text, &entry.replace(' ', "")));
            let synonyms: Vec<_> =
                self.synonyms.iter().filter(|group| group.iter().any(is_typed)).flatten().cloned().collect();
            if run.len() > 2 || run.iter().any(|term| !term.is_word) {
                texts.clear();
            }
            let texts: BTreeSet<String> = texts.into_iter().chain(synonyms).collect();
            spellings.extend(texts.into_iter().map(|tokens| Spelling { tokens, terms: start..start + run.len() }));
        }
        spellings.truncate(MAX_SPELLINGS);
        spellings
    }

    /// Adds the forms and compounds of each spelling. `entries` are keyed by its tokens.
    pub fn expand(&mut self, spellings: &[Spelling], entries: &BTreeMap<String, Entry>) {
        for Spelling { tokens, terms } in spellings {
            let (Some(entry), word) = (entries.get(tokens), tokens.replace(' ', "")) else { continue };
            let is_stop_word = entry.stems.first().is_some_and(String::is_empty);
            // Joined with a short word, as in "mug s", a word would keep its stem, and the other would be lost.
            let first_length = if terms.len() > 1 && word.starts_with(&self.list[terms.start].text) {
                self.list[terms.start].text.len()
            } else {
                0
            };
            if entry.stems.iter().any(|stem| (1..=first_length).contains(&stem.len())) {
                continue;
            }
            let mut exact: Vec<String> =
                entry.forms(&word).chain([tokens, &word]).map(|form| phrase(form, "")).collect();
            let mut partial: Vec<String> =
                entry.compounds(&word).filter(|_| !is_stop_word).map(|compound| phrase(compound, "")).collect();
            for (at, _) in
                word.char_indices().take(20).skip(1).filter(|(at, _)| terms.len() == 1 && at + 2 < word.len())
            {
                let (start, end) = word.split_at(at);
                let end = end.strip_suffix('s').unwrap_or(end);
                exact.push(format!("'{start}' <-> ('{end}' | '{end}s')"));
                self.splits.extend(exact.last().cloned());
                // "Lederjacke" finds "Jacke aus Leder".
                if matches!(self.language.as_str(), "de" | "nl") && start.len() > 2 && end.len() > 3 {
                    partial.push(format!("'{start}' & '{end}':*"));
                    self.splits.extend(partial.last().cloned());
                }
            }
            for term in &mut self.list[terms.clone()] {
                // Single letters are sizes, and parts of words such as "t-shirt".
                term.is_stop_word |= is_stop_word && term.text == word && (word.len() > 1 || "aey".contains(&word));
                term.exact.extend(exact.iter().cloned());
                term.partial.extend(partial.iter().cloned());
            }
        }
    }

    /// Removes queries that match no product. Each would be tested on every product that another query finds.
    pub fn remove(&mut self, unmatched: &[String]) {
        for queries in self.list.iter_mut().flat_map(|term| [&mut term.exact, &mut term.partial]) {
            queries.retain(|query| !unmatched.contains(query));
        }
    }

    /// Returns the query that a product must match. Beside other words, a stop word only affects the rank.
    pub fn query(&self) -> String {
        let clauses = self.list.chunk_by(|a, b| a.clause == b.clause).map(|terms| {
            let has_others = terms.iter().any(|term| !term.is_stop_word && !term.is_excluded);
            let required = terms.iter().filter(|term| !(term.is_stop_word && has_others));
            join(required.map(|term| if term.is_excluded { format!("!({})", term.query()) } else { term.query() }), "&")
        });
        join(clauses, "|")
    }

    /// Returns the parts of the rank. A match in the description alone earns no points.
    pub fn ranks(&self) -> Vec<Rank> {
        let terms: Vec<&Term> = self.list.iter().filter(|term| !term.is_excluded).take(MAX_EXPANDED).collect();
        let mut ranks = BTreeMap::<_, u8>::new();
        let mut add = |weights, query, points| *ranks.entry((weights, query)).or_default() += points;
        for term in &terms {
            add(None, term.query(), 3);
            add(None, term.exact_query(), 2);
            add(Some("a,b,c"), term.query(), 4);
            add(Some("a,b,c"), term.exact_query(), 3);
            add(Some("a"), term.query(), 1);
        }
        if let (Some(first), Some(last)) = (terms.first(), terms.last()) {
            // The head noun says what a product is: a "chain tool" is no chain.
            let any = join(terms.iter().map(|term| term.exact_query()), "|");
            let [head, same_head] = match self.language.as_str() {
                "es" | "fr" | "it" => [any, first.exact_query()].map(|noun| format!("{EDGE} <-> ({noun})")),
                _ => [any, last.exact_query()].map(|noun| format!("({noun}) <-> {EDGE}")),
            };
            let in_order = join(terms.iter().map(|term| term.exact_query()), "<->");
            add(Some("b"), head.clone(), 4);
            add(Some("a"), head, 1);
            add(Some("a,b"), same_head, 5);
            add(Some("a"), format!("{EDGE} <-> {in_order} <-> {EDGE}"), 6);
            add(None, if terms.len() > 1 { in_order } else { first.exact_query() }, 2);
        }
        ranks.into_iter().map(|((weights, query), points)| Rank { weights, query, points }).collect()
    }
}
