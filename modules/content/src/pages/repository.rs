//! SQL for pages and their versions.

use cart_client::pages::{Page, PageKind, PageSummary, SavePage};
use database::{Connection, Row, ToSql, Transaction};
use domain::Language;
use serde_json::Value;
use service::Error;
use uuid::Uuid;

use super::markdown::Rendered;

database::statements! {
    /// Serialises changes, so that the number of pages can be checked.
    LOCK_PAGES: WriteSql = "SELECT pg_advisory_xact_lock(hashtext('cart.pages')::bigint)";
    LIST_PAGES = "SELECT v.id, v.slug, v.kind, v.title, v.published, v.created_at
        FROM pages p JOIN page_versions v ON v.id = coalesce(
            (SELECT version FROM translated_pages WHERE original = p.version AND language = $1), p.version)";
    CURRENT_PAGE = "SELECT id, slug, kind, title, published, markdown, bounded_html(html, plain_text) AS html, plain_text, created_at
        FROM page_versions WHERE id = (
            SELECT coalesce(t.version, p.version)
            FROM pages p LEFT JOIN translated_pages t ON t.original = p.version AND t.language = $2 WHERE p.slug = $1)";
    PAGE_VERSION = "SELECT id, slug, kind, title, published, markdown, bounded_html(html, plain_text) AS html, plain_text, created_at
        FROM page_versions WHERE id = $1";
    CURRENT_TERMS = "SELECT id FROM page_versions WHERE id = (SELECT version FROM pages WHERE kind = 'terms') AND published
        AND id IN ($1, (SELECT original FROM translated_pages WHERE version = $1))";
    SAVE_PAGE = "WITH page AS (
            INSERT INTO pages (version, slug, kind) VALUES ($1, $2, $3)
            ON CONFLICT (slug) DO UPDATE SET version = excluded.version, kind = excluded.kind)
        INSERT INTO page_versions (id, slug, kind, title, published, markdown, html, plain_text)
        VALUES ($1, $2, $3, $4, $5, $6, $7, $8)
        RETURNING id, slug, kind, title, published, markdown, html, plain_text, created_at";
    DELETE_PAGE = "DELETE FROM pages WHERE slug = $1 RETURNING version";
}

/// Blocks other changes to pages until the transaction ends.
pub async fn lock(tx: &Transaction) -> Result<(), Error> {
    tx.execute(LOCK_PAGES, &[]).await?;
    Ok(())
}

/// Lists all pages, in no particular order.
pub async fn list(db: &Connection, language: Option<Language>) -> Result<Vec<PageSummary>, Error> {
    db.query(LIST_PAGES, &[&language.map(Language::as_str)]).await?.iter().map(summary).collect()
}

/// Reads the current version of a page, or of its translation if it has one.
pub async fn current(db: &Connection, slug: &str, language: Option<Language>) -> Result<Option<Page>, Error> {
    db.query_opt(CURRENT_PAGE, &[&slug, &language.map(Language::as_str)]).await?.as_ref().map(page).transpose()
}

/// Reads any version of any page.
pub async fn version(db: &Connection, id: Uuid) -> Result<Option<Page>, Error> {
    db.query_opt(PAGE_VERSION, &[&id]).await?.as_ref().map(page).transpose()
}

/// Whether a version is the current one of the published terms, in any language.
pub async fn is_current_terms(db: &Connection, version: Uuid) -> Result<bool, Error> {
    Ok(db.query_opt(CURRENT_TERMS, &[&version]).await?.is_some())
}

/// Stores a new version and makes it the current one.
pub async fn save(tx: &Transaction, slug: &str, input: &SavePage, rendered: &Rendered) -> Result<Page, Error> {
    let kind = serde_json::to_value(input.kind).map_err(Error::internal)?;
    let (id, kind, title) = (Uuid::now_v7(), kind.as_str(), input.title.trim());
    let params: [&(dyn ToSql + Sync); 8] =
        [&id, &slug, &kind, &title, &input.published, &input.markdown, &rendered.html, &rendered.text];
    page(&tx.query_one(SAVE_PAGE, &params).await?)
}

/// Deletes a page but not its versions. Returns its last version if it existed.
pub async fn delete(tx: &Transaction, slug: &str) -> Result<Option<Uuid>, Error> {
    Ok(tx.query_opt(DELETE_PAGE, &[&slug]).await?.map(|row| row.get("version")))
}

fn summary(row: &Row) -> Result<PageSummary, Error> {
    let kind: PageKind = json::from_value(Value::String(row.get("kind"))).map_err(Error::internal)?;
    Ok(PageSummary {
        slug: row.get("slug"),
        title: row.get("title"),
        kind,
        published: row.get("published"),
        version: row.get("id"),
        updated_at: row.get("created_at"),
    })
}

fn page(row: &Row) -> Result<Page, Error> {
    let PageSummary { slug, title, kind, published, version, updated_at } = summary(row)?;
    let (markdown, html, text) = (row.get("markdown"), row.get("html"), row.get("plain_text"));
    Ok(Page { slug, title, kind, published, markdown, html, text, version, updated_at })
}
