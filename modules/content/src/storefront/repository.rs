//! SQL for menus and sections.

use cart_client::pages::page_not_found;
use cart_client::storefront::{Layout, Menu, MenuHandle, RenderedSection};
use database::{Connection, Row, Transaction};
use products_client::UPLOADS;
use serde::de::DeserializeOwned;
use serde_json::json;
use service::{Error, OnConstraint};

use super::model;

database::statements! {
    MENU = "SELECT revision, items FROM menus WHERE handle = $1";
    SAVE_MENU = "INSERT INTO menus (handle, revision, items) VALUES ($1, $2, $3)
        ON CONFLICT (handle) DO UPDATE SET revision = $2, items = $3";
    LAYOUT = "SELECT revision, bounded_sections(draft) AS draft, draft IS DISTINCT FROM published AS differs
        FROM layouts WHERE slug = coalesce($1, '')";
    PUBLISHED_SECTIONS = "SELECT bounded_sections(published) AS published FROM layouts
        WHERE slug = coalesce($1, '') AND published IS NOT NULL
        AND (page IS NULL OR (SELECT v.published FROM page_versions v WHERE id = (SELECT version FROM pages WHERE slug = $1)))";
    SAVE_DRAFT = "INSERT INTO layouts (slug, page, revision, draft, draft_images)
        VALUES (coalesce($1, ''), nullif(nullif($1, '@product'), '@category'), $2, $3, $4)
        ON CONFLICT (slug) DO UPDATE SET revision = $2, draft = $3, draft_images = $4";
    PUBLISH_SECTIONS = "UPDATE layouts SET published = draft, published_images = draft_images WHERE slug = coalesce($1, '')";
    LIST_UPLOADS = "INSERT INTO shop_settings AS stored (settings)
        VALUES (jsonb_build_object('section_images', ARRAY(SELECT DISTINCT unnest(draft_images || published_images) FROM layouts)))
        ON CONFLICT (latest) DO UPDATE SET settings = stored.settings || excluded.settings
        RETURNING jsonb_array_length(settings -> 'section_images')";
    KEEP_PAGE_UPLOADS = "INSERT INTO shop_settings AS stored (settings) VALUES (jsonb_build_object('page_images', $1::text[]))
        ON CONFLICT (latest) DO UPDATE SET settings = stored.settings || jsonb_build_object('page_images',
            ARRAY(SELECT jsonb_array_elements_text(stored.settings -> 'page_images') UNION SELECT unnest($1::text[])))";
    LOCK_UPLOAD_LISTS = "SELECT FROM shop_settings FOR UPDATE";
    /// Any mention keeps an upload, also a link or custom CSS. Only legal pages keep their earlier versions' uploads.
    RELIST_UPLOADS = "WITH content (body) AS (
            SELECT concat_ws(' ', markdown, html) FROM page_versions
            WHERE kind <> 'other' AND published OR id IN (SELECT version FROM pages)
                OR id IN (SELECT t.version FROM translated_pages t JOIN pages p ON p.version = t.original)
            UNION ALL SELECT concat_ws(' ', image_url, markdown, html) FROM posts
            UNION ALL SELECT texts::text FROM translations
            UNION ALL SELECT items::text FROM menus
            UNION ALL SELECT concat(draft, published) FROM layouts
            UNION ALL SELECT (settings - 'page_images' - 'section_images')::text FROM shop_settings),
        wanted (lists) AS (SELECT jsonb_strip_nulls(jsonb_build_object(
            'page_images', (SELECT jsonb_agg(DISTINCT found[1])
                FROM content, regexp_matches(body, $1::text || '[0-9a-f]{64}[.][a-z]+', 'g') AS found),
            'section_images', (SELECT jsonb_agg(DISTINCT url) FROM layouts, unnest(draft_images || published_images) AS url))))
        UPDATE shop_settings SET settings = settings - 'page_images' - 'section_images' || lists FROM wanted
        WHERE settings <> settings - 'page_images' - 'section_images' || lists";
}

/// Reads a menu, which is empty until it is first saved.
pub async fn menu(db: &Connection, handle: MenuHandle) -> Result<Menu, Error> {
    let Some(row) = db.query_opt(MENU, &[&handle.as_str()]).await? else { return Ok(Menu::default()) };
    Ok(Menu { revision: row.get("revision"), items: parsed(&row, "items")? })
}

/// Stores a menu.
pub async fn save_menu(tx: &Transaction, handle: MenuHandle, menu: &Menu) -> Result<(), Error> {
    tx.execute(SAVE_MENU, &[&handle.as_str(), &menu.revision, &json!(menu.items)]).await?;
    Ok(())
}

/// Reads the draft of a page's sections.
pub async fn layout(db: &Connection, page: Option<&str>) -> Result<Layout, Error> {
    let Some(row) = db.query_opt(LAYOUT, &[&page]).await? else { return Ok(Layout::default()) };
    Ok(Layout {
        revision: row.get("revision"),
        has_unpublished_changes: row.get("differs"),
        sections: parsed(&row, "draft")?,
    })
}

/// Reads the published sections, unless their page is unpublished.
pub async fn published(db: &Connection, page: Option<&str>) -> Result<Option<Vec<RenderedSection>>, Error> {
    db.query_opt(PUBLISHED_SECTIONS, &[&page]).await?.map(|row| parsed(&row, "published")).transpose()
}

/// Stores a draft. Errors: 404 `page_not_found`.
pub async fn save_draft(
    tx: &Transaction,
    page: Option<&str>,
    revision: i32,
    sections: &[RenderedSection],
) -> Result<(), Error> {
    let saved = tx.execute(SAVE_DRAFT, &[&page, &revision, &json!(sections), &model::uploads(sections)]).await;
    saved.on_constraint("layouts_page", page_not_found).map(drop)
}

/// Publishes the stored draft.
pub async fn publish(tx: &Transaction, page: Option<&str>) -> Result<(), Error> {
    tx.execute(PUBLISH_SECTIONS, &[&page]).await?;
    Ok(())
}

/// Lists the uploads among a page's images in the settings, until [`release_unused_uploads`] finds them unused.
pub async fn keep_page_uploads(tx: &Transaction, images: Vec<&str>) -> Result<(), Error> {
    let uploads: Vec<&str> = images.into_iter().filter_map(model::upload_path).collect();
    if !uploads.is_empty() {
        tx.execute(KEEP_PAGE_UPLOADS, &[&uploads]).await?;
    }
    Ok(())
}

/// Lists only the uploads that some content still names, so that the products service deletes the others.
pub async fn release_unused_uploads(tx: &Transaction) -> Result<(), Error> {
    // A concurrent save lists its uploads under this lock, so it is either seen here or adds them afterwards.
    if tx.query_opt(LOCK_UPLOAD_LISTS, &[]).await?.is_some() {
        tx.execute(RELIST_UPLOADS, &[&UPLOADS]).await?;
    }
    Ok(())
}

/// Lists all sections' uploads in the settings, so that the products service keeps them. Returns their number.
pub async fn list_uploads_in_settings(tx: &Transaction) -> Result<i32, Error> {
    Ok(tx.query_one(LIST_UPLOADS, &[]).await?.get(0))
}

fn parsed<T: DeserializeOwned>(row: &Row, column: &str) -> Result<T, Error> {
    json::from_value(row.get(column)).map_err(Error::internal)
}
