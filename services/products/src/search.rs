//! Turns a search text into queries for the search index. See ADR 21.

pub mod missed;
pub mod model;
pub mod repository;

use database::Connection;
use domain::Language;
use futures_util::future::try_join_all;
use service::Error;

use self::model::spelling;
use self::model::terms::Terms;
use self::model::words::Words;
use self::repository::list;
use crate::Products;
use crate::catalogue::model::variants::Visibility;

/// Synonyms that every shop has in English.
const ENGLISH_SYNONYMS: [&str; 4] = ["t-shirt, tee", "bicycle, bike", "grey, gray", "tyre, tire"];

impl Products {
    /// Fills in the queries of a text. It ignores the list's filters, so that they never change how the text is read.
    pub(crate) async fn interpret(
        &self,
        db: &Connection,
        words: &mut Words,
        language: Option<Language>,
        visibility: Visibility,
    ) -> Result<(), Error> {
        let shop = self.config.shop.get();
        let (stored, pieces) = (shop.language(None), words.pieces());
        // Stored descriptions are indexed by their English stems, in any language.
        let mut languages = vec![language.unwrap_or(stored).as_str(), stored.as_str(), "en"];
        languages.dedup();
        let built_in = ENGLISH_SYNONYMS.into_iter().filter(|_| languages[0] == "en");
        let groups: Vec<&str> = shop.search_synonyms.iter().map(String::as_str).chain(built_in).collect();
        let (tokenised, synonyms) =
            tokio::try_join!(repository::tokenise(db, &pieces, &languages), repository::synonyms(db, &groups))?;
        let mut terms = Terms::new(&pieces, tokenised, synonyms, languages[0]);
        expand(db, &mut terms, &languages, language).await?;

        let mut typos = words.typos.unwrap_or_default();
        if words.typos.is_none() && !list::has_match(db, terms.query(), language, visibility).await? {
            for (nth, term) in terms.correctable() {
                typos |= u32::from(!list::has_match(db, term.exact_query(), language, visibility).await?) << nth;
            }
        }
        if typos != 0 {
            for (_, term) in terms.correctable().filter(|(nth, _)| typos & (1 << nth) != 0) {
                let mut groups = spelling::corrections(&term.text, &repository::similar(db, &term.text).await?);
                // The closest words may be those of drafts, deleted products or other languages.
                let closest = groups.first().cloned().unwrap_or_default();
                while !groups.is_empty() && !list::has_match(db, groups[0].join("|"), language, visibility).await? {
                    groups.remove(0);
                }
                term.corrections = closest.into_iter().chain(groups.into_iter().next().unwrap_or_default()).collect();
            }
            expand(db, &mut terms, &languages, language).await?;
        }
        (words.typos, words.query, words.ranks) = (Some(typos), terms.query(), terms.ranks());
        words.is_broad = list::is_broad(db, terms.query(), language).await?;
        Ok(())
    }
}

/// Gives each term the words of the catalogue that it matches.
async fn expand(
    db: &Connection,
    terms: &mut Terms,
    languages: &[&str],
    language: Option<Language>,
) -> Result<(), Error> {
    let spellings = terms.spellings();
    let entries = repository::look_up(db, &spellings, languages).await?;
    terms.expand(&spellings, &entries);
    let lookups: Vec<_> =
        terms.list.iter().filter_map(|term| Some(repository::originals(db, term, language?))).collect();
    let (originals, unmatched) = tokio::try_join!(try_join_all(lookups), repository::unmatched(db, &terms.splits))?;
    terms.list.iter_mut().zip(originals).for_each(|(term, originals)| term.add_originals(originals));
    terms.remove(&unmatched);
    Ok(())
}
