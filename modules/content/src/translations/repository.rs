//! SQL for the content's original texts, and for translated versions of pages.

use std::collections::HashMap;

use cart_client::pages::Page;
use database::{Connection, Row, Transaction};
use domain::Language;
use service::Error;
use translation::{Texts, Translation};
use uuid::Uuid;

use super::model;

database::statements! {
    PAGE_TEXTS = "SELECT v.slug, v.title, v.markdown FROM pages p JOIN page_versions v ON v.id = p.version";
    POST_TEXTS = "SELECT id, title, excerpt, markdown FROM posts";
    /// With the draft, so that it can be translated before it is published.
    SECTION_TEXTS = "SELECT nullif(slug, '') AS page,
        bounded_sections(draft) || coalesce(bounded_sections(published), '[]') AS sections FROM layouts";
    METHOD_TEXTS = "SELECT language, id, texts FROM translations WHERE language = ANY($1) AND id LIKE 'shipping:%'";
    SAVE_TRANSLATED_PAGE = "WITH translated AS (
            INSERT INTO translated_pages (original, language, version) VALUES ($1, $2, $3)
            ON CONFLICT (original, language) DO UPDATE SET version = excluded.version)
        INSERT INTO page_versions (id, slug, kind, title, published, markdown, html, plain_text)
        SELECT $3, slug, kind, $4, published, $5, $6, $7 FROM page_versions WHERE id = $1";
    DELETE_TRANSLATIONS = "DELETE FROM translations WHERE language = ANY($1) AND id IN ($2, $3)";
}

/// Reads the texts of all pages and posts.
pub async fn pages(db: &Connection) -> Result<Vec<Translation>, Error> {
    let (rows, posts) = (db.query(PAGE_TEXTS, &[]).await?, db.query(POST_TEXTS, &[]).await?);
    let posts =
        posts.iter().map(|row| model::post(row.get("id"), row.get("title"), row.get("excerpt"), row.get("markdown")));
    Ok(rows
        .iter()
        .map(|row| model::page(row.get("slug"), row.get("title"), row.get("markdown")))
        .chain(posts)
        .collect())
}

/// Reads the texts of all pages' sections.
pub async fn layouts(db: &Connection) -> Result<Vec<Translation>, Error> {
    let layout = |row: &Row| {
        Ok(model::sections(row.get("page"), json::from_value(row.get("sections")).map_err(Error::internal)?))
    };
    db.query(SECTION_TEXTS, &[]).await?.iter().map(layout).collect()
}

/// Reads the translations of all shipping methods, by language and id.
pub async fn method_texts(db: &Connection) -> Result<HashMap<(Language, String), Texts>, Error> {
    let mut found = HashMap::new();
    for row in db.query(METHOD_TEXTS, &[&all_tags()]).await? {
        if let Some(language) = Language::spoken(row.get("language")) {
            found.insert((language, row.get("id")), translation::repository::texts(&row)?);
        }
    }
    Ok(found)
}

/// Stores a translated page as a new version. `page.version` is that of the original.
pub async fn save_page(tx: &Transaction, language: Language, page: &Page) -> Result<(), Error> {
    let Page { version, title, markdown, html, text, .. } = page;
    tx.execute(SAVE_TRANSLATED_PAGE, &[version, &language.as_str(), &Uuid::now_v7(), title, markdown, html, text])
        .await?;
    Ok(())
}

/// Deletes the translations of a page and its sections, but not its versions.
pub async fn delete_of_page(tx: &Transaction, slug: &str) -> Result<(), Error> {
    tx.execute(DELETE_TRANSLATIONS, &[&all_tags(), &model::page_id(slug), &model::sections_id(Some(slug))]).await?;
    Ok(())
}

/// Returns the tags of all languages.
pub fn all_tags() -> Vec<&'static str> {
    Language::ALL.map(Language::as_str).to_vec()
}
