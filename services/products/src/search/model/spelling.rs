//! Decides which words of the vocabulary a typed word stands for.

use std::collections::BTreeMap;

use strsim::osa_distance;

/// Plural endings of the storefront's languages.
const ENDINGS: [&str; 6] = ["", "s", "es", "n", "en", "x"];
const MAX_CORRECTIONS: usize = 4;

/// A word, and the words of the vocabulary that contain one of its stems.
pub struct Entry {
    /// Its stem in each language, the shopper's first. A stop word has an empty stem.
    pub stems: Vec<String>,
    /// The other words, with their stems.
    pub related: BTreeMap<String, Vec<String>>,
}

impl Entry {
    /// Returns the stems and the inflected forms.
    pub fn forms<'a>(&'a self, word: &'a str) -> impl Iterator<Item = &'a String> {
        let shares_stem = move |stems: &[String]| stems.iter().zip(&self.stems).any(|(a, b)| a == b && !a.is_empty());
        let forms = self.related.iter().filter(move |(other, stems)| shares_stem(stems) || is_plural(word, other));
        forms.map(|(other, _)| other).chain(self.stems.iter().filter(|stem| !stem.is_empty()))
    }

    /// Returns the compounds: `teekannen` and `kannenwarmer` for `kanne`.
    pub fn compounds<'a>(&'a self, word: &'a str) -> impl Iterator<Item = &'a String> {
        let ends_with = |(other, stem): (&String, &String)| {
            stem.len() > 1 && other.strip_suffix(stem.as_str()).is_some_and(|start| start.len() > 2)
        };
        let starts = move |other: &str| word.len() > 2 && other.strip_prefix(word).is_some_and(|end| end.len() > 2);
        let contains = move |other: &str| word.len() > 3 && other.contains(word);
        let found = self.related.iter().filter(move |(other, stems)| {
            starts(other) || contains(other) || stems.iter().zip(&self.stems).any(ends_with)
        });
        found.map(|(other, _)| other)
    }
}

/// Whether the words are equal, or one looks like the plural of the other.
pub fn is_plural(a: &str, b: &str) -> bool {
    let (short, long) = if a.len() < b.len() { (a, b) } else { (b, a) };
    let endings = &ENDINGS[..match short.len() {
        0 | 1 => 1,
        2 | 3 => 2,
        _ => ENDINGS.len(),
    }];
    long.strip_prefix(short).is_some_and(|ending| endings.contains(&ending))
        || short.strip_suffix('y').is_some_and(|stem| long.strip_suffix("ies") == Some(stem))
}

/// Returns the spellings of a word that the stemmers miss.
pub fn variants(word: &str, language: &str) -> Vec<String> {
    let endings = [("ives", "ife"), ("ife", "ives"), ("ves", "f"), ("f", "ves")];
    match language {
        "de" => vec![word.replace("ae", "a").replace("oe", "o").replace("ue", "u")],
        "en" if word.len() > 3 => {
            endings.iter().filter_map(|(a, b)| Some(word.strip_suffix(a)?.to_owned() + b)).collect()
        }
        _ => Vec::new(),
    }
}

/// Groups the near candidates, closest first: within one edit, or two from seven letters. A swap is one edit.
pub fn corrections(typed: &str, candidates: &[String]) -> Vec<Vec<String>> {
    let length = typed.chars().count();
    let cost = |word: &String| {
        let edits = osa_distance(typed, word);
        let has_same_letters = word.chars().all(|c| typed.contains(c)) && typed.chars().all(|c| word.contains(c));
        // A short word with another first letter is rarely a typo: "couch" is not "touch".
        if length < 6 && !has_same_letters && word.len() == typed.len() && word.chars().next() != typed.chars().next() {
            return None;
        }
        if edits <= if length > 6 { 2 } else { usize::from(length > 3) + usize::from(has_same_letters) } {
            return Some(3 * edits + usize::from(!has_same_letters));
        }
        // The typed word may be a plural, unfinished, or the end of a compound.
        let letters: Vec<char> = word.chars().collect();
        let parts = [letters.chunks(length).next()?, letters.rchunks(length).next()?].map(String::from_iter);
        let is_near = |part: &String| osa_distance(typed, part) < 2;
        (length > 4 && is_near(&format!("{word}s")) || length > 5 && parts.iter().any(is_near)).then_some(8)
    };
    let mut by_cost = BTreeMap::<usize, Vec<String>>::new();
    for (cost, word) in candidates.iter().filter(|word| *word != typed).filter_map(|word| Some((cost(word)?, word))) {
        by_cost.entry(cost).or_default().push(word.clone());
    }
    by_cost.into_values().map(|words| words.into_iter().take(MAX_CORRECTIONS).collect()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_closest_words_correct_a_typo() {
        let words = ["bicycle", "cap", "espresso", "hamlet", "helmet", "mug", "touch"].map(str::to_owned);
        for (typed, meant) in [
            ("bycicle", "bicycle"),
            ("hemlet", "helmet"),
            ("expres", "espresso"),
            ("mgu", "mug"),
            ("cat", ""),
            ("couch", ""),
        ] {
            assert_eq!(
                corrections(typed, &words).first().map(|closest| closest.concat()).unwrap_or_default(),
                meant,
                "{typed}"
            );
        }
    }
}
