//! SQL for the vocabulary, and for searches that found nothing.

pub mod attributes;
pub mod facets;
mod filter;
pub mod list;
mod samples;
mod statement;

use std::collections::{BTreeMap, BTreeSet};

use database::{AsSql, Connection, Row, Transaction};
use domain::Language;
use json::Json;
use products_client::missed_searches::MissedSearch;
use service::Error;

use super::model::spelling::Entry;
use super::model::terms::{Spelling, Term, Tokenised};
use super::model::words::Piece;

database::statements! {
    TOKENISE = "SELECT search_tokens(piece), array_remove(ARRAY(
            SELECT phraseto_tsquery(search_configuration(language), search_text(piece))::text
            FROM unnest($2::text[]) AS language), '')
        FROM unnest($1::text[]) AS piece";
    TOKENISE_SYNONYMS = "SELECT array_remove(ARRAY(SELECT search_tokens(string_to_table(entries, ','))), '')
        FROM unnest($1::text[]) AS entries";
    /// English stems end in i where the word has y.
    RELATED_WORDS = "SELECT tokens, stems, (SELECT coalesce(jsonb_object_agg(word, stems_of(word, $2)), '{}') FROM (
                SELECT word FROM search_vocabulary WHERE length(root) > 1 AND word LIKE pattern
                ORDER BY length(word), word LIMIT 300) related)
        FROM unnest($1::text[]) AS tokens, replace(tokens, ' ', '') AS typed, stems_of(typed, $2) AS stems,
            LATERAL (SELECT regexp_replace(stem, '(?<=...)i$', '') AS root FROM unnest(stems || typed) AS stem
                WHERE stem <> '' ORDER BY length(stem) LIMIT 1) shortest,
            concat('%', root, CASE WHEN length(typed) > 2 THEN '%' END) AS pattern";
    SIMILAR_WORDS = "SELECT word FROM letters_of($1) AS typed, search_vocabulary
        WHERE bit_count(typed & ~letters) <= 2 AND length(word) >= length($1) - 2
        ORDER BY 2 * bit_count(typed & ~letters) + bit_count(typed # letters) + abs(length(word) - length($1)), word
        LIMIT 1000";
    UNMATCHED = "SELECT query FROM unnest($1::text[]) AS query, CAST(query AS tsquery) AS parsed WHERE NOT EXISTS (
        WITH matching AS MATERIALIZED (SELECT FROM search_documents WHERE words @@ parsed) SELECT FROM matching)";
    TRANSLATED_LABELS = "SELECT tokens, label_vector(name, 'A') @@ $3::text::tsquery
        FROM (SELECT language, name, CASE WHEN object_id IS NULL THEN substr(id, length('option:') + 1)
                ELSE (SELECT c.name FROM categories c WHERE c.id = object_id) END AS original
            FROM translations WHERE search @@ $2::text::tsquery OFFSET 0) t, search_tokens(original) AS tokens
        WHERE language = $1 AND CASE WHEN tokens <> '' THEN label_vector(name, 'A') @@ $2::text::tsquery END
        ORDER BY 2 DESC, 1 LIMIT 50";
    LOCK_MISSED: WriteSql = "SELECT pg_advisory_xact_lock('missed_searches'::regclass::oid::int, 0)";
    ADD_MISSED = "INSERT INTO missed_searches AS stored (text, count) SELECT * FROM unnest($1::text[], $2::int[])
        ON CONFLICT (text) DO UPDATE SET count = least(stored.count + excluded.count, 1000000000), last_searched_at = now()";
    /// Keeps the most recent as well as the most frequent, so that a new text can become frequent.
    PRUNE_MISSED = "DELETE FROM missed_searches WHERE last_searched_at < now() - interval '30 days' OR text NOT IN (
        (SELECT text FROM missed_searches ORDER BY count DESC LIMIT 500)
        UNION ALL (SELECT text FROM missed_searches ORDER BY last_searched_at DESC LIMIT 500))";
    LIST_MISSED = "SELECT text, count, last_searched_at FROM missed_searches
        WHERE search_tokens(text) NOT IN (SELECT search_tokens(string_to_table($1, ',')))
        ORDER BY count DESC, last_searched_at DESC, text LIMIT 100";
}

pub(super) async fn tokenise(
    db: &Connection,
    pieces: &[Piece<'_>],
    languages: &[&str],
) -> Result<Vec<Tokenised>, Error> {
    let texts: Vec<&str> = pieces.iter().map(|piece| piece.text).collect();
    let rows = db.query(TOKENISE, &[&texts, &languages]).await?;
    Ok(rows.iter().map(|row| Tokenised { tokens: row.get(0), literals: row.get(1) }).collect())
}

/// Returns the tokens of each entry of each group.
pub(super) async fn synonyms(db: &Connection, groups: &[&str]) -> Result<Vec<Vec<String>>, Error> {
    Ok(db.query(TOKENISE_SYNONYMS, &[&groups]).await?.iter().map(|row| row.get(0)).collect())
}

pub(super) async fn look_up(
    db: &Connection,
    spellings: &[Spelling],
    languages: &[&str],
) -> Result<BTreeMap<String, Entry>, Error> {
    let tokens: Vec<&str> = spellings.iter().map(|spelling| spelling.tokens.as_str()).collect();
    let rows = db.query(RELATED_WORDS, &[&tokens, &languages]).await?;
    Ok(rows.iter().map(|row| (row.get(0), Entry { stems: row.get(1), related: row.get::<_, Json<_>>(2).0 })).collect())
}

/// Returns the words with the most similar letters and length.
pub(super) async fn similar(db: &Connection, word: &str) -> Result<Vec<String>, Error> {
    Ok(db.query(SIMILAR_WORDS, &[&word]).await?.iter().map(|row| row.get(0)).collect())
}

/// Returns the queries that match no document.
pub(super) async fn unmatched(db: &Connection, queries: &BTreeSet<String>) -> Result<Vec<String>, Error> {
    let rows = db.query_replanned(UNMATCHED.as_sql(), &[&Vec::from_iter(queries)]).await?;
    Ok(rows.iter().map(|row| row.get(0)).collect())
}

/// Reads the argument of [`Term::add_originals`].
pub(super) async fn originals(db: &Connection, term: &Term, language: Language) -> Result<Vec<(String, bool)>, Error> {
    let rows = db
        .query_replanned(TRANSLATED_LABELS.as_sql(), &[&language.as_str(), &term.query(), &term.exact_query()])
        .await?;
    Ok(rows.iter().map(|row| (row.get(0), row.get(1))).collect())
}

/// Adds to the counts of texts, and deletes expired and surplus ones.
pub(super) async fn add_missed(tx: &Transaction, counts: BTreeMap<String, i32>) -> Result<(), Error> {
    let (texts, counts): (Vec<String>, Vec<i32>) = counts.into_iter().unzip();
    tx.execute(LOCK_MISSED, &[]).await?;
    tx.execute(ADD_MISSED, &[&texts, &counts]).await?;
    tx.execute(PRUNE_MISSED, &[]).await?;
    Ok(())
}

pub(super) async fn list_missed(db: &Connection, synonyms: &[String]) -> Result<Vec<MissedSearch>, Error> {
    let missed = |row: &Row| MissedSearch { text: row.get(0), count: row.get(1), last_searched_at: row.get(2) };
    Ok(db.query(LIST_MISSED, &[&synonyms.join(",")]).await?.iter().map(missed).collect())
}
