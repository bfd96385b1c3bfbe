//! SQL for the table `translations` in a service's schema.

use std::collections::BTreeMap;

use database::{Connection, Row, Transaction};
use domain::Language;
use service::Error;

use crate::Texts;

database::statements! {
    LOCK_TRANSLATIONS: WriteSql = "SELECT pg_advisory_xact_lock('translations'::regclass::oid::int, 0)";
    /// Leaves out texts with over 1 MB of HTML, which releases up to 0.3.0 could store.
    READ_TRANSLATIONS = "SELECT id,
            texts - ARRAY(SELECT key FROM jsonb_each(texts) WHERE octet_length(value ->> 'html') > 1000000) AS texts
        FROM translations WHERE language = $1 AND id = ANY($2)";
    TRANSLATED_LANGUAGES = "SELECT tag FROM unnest($1::text[]) AS tag,
        LATERAL (SELECT FROM translations WHERE language = tag ORDER BY id LIMIT 1) found";
    WRITE_TRANSLATIONS = "WITH emptied AS (
            DELETE FROM translations
            WHERE language = $1 AND id = ANY (ARRAY(SELECT key FROM jsonb_each($2) WHERE value = '{}')))
        INSERT INTO translations AS stored (language, id, texts) SELECT $1, key, value FROM jsonb_each($2) WHERE value <> '{}'
        ON CONFLICT (language, id) DO UPDATE SET texts = excluded.texts WHERE stored.texts <> excluded.texts";
}

/// Blocks other changes to translations until the transaction ends.
pub(crate) async fn lock(tx: &Transaction) -> Result<(), Error> {
    tx.execute(LOCK_TRANSLATIONS, &[]).await?;
    Ok(())
}

/// Reads the texts of those objects that have any, by id.
pub async fn read(db: &Connection, language: Language, ids: &[String]) -> Result<BTreeMap<String, Texts>, Error> {
    let rows = db.query(READ_TRANSLATIONS, &[&language.as_str(), &ids]).await?;
    rows.iter().map(|row| Ok((row.get("id"), texts(row)?))).collect()
}

/// Reads the column `texts`.
pub fn texts(row: &Row) -> Result<Texts, Error> {
    json::from_value(row.get("texts")).map_err(Error::internal)
}

/// Replaces the texts of objects, and deletes the rows that have none left.
pub(crate) async fn write(tx: &Transaction, language: Language, texts: &BTreeMap<String, Texts>) -> Result<(), Error> {
    tx.execute(WRITE_TRANSLATIONS, &[&language.as_str(), &serde_json::json!(texts)]).await?;
    Ok(())
}

/// Reads the languages that have a translation.
pub async fn languages(db: &Connection) -> Result<Vec<Language>, Error> {
    let tags = Language::ALL.map(Language::as_str).to_vec();
    Ok(db.query(TRANSLATED_LANGUAGES, &[&tags]).await?.iter().filter_map(|row| Language::spoken(row.get(0))).collect())
}
