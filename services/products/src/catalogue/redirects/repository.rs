//! SQL for redirects.

use database::{Connection, Row, Transaction};
use products_client::redirects::{Redirect, RedirectId};
use service::{Error, OnConstraint, Page, PageQuery};

use super::model::NewRedirect;
use super::old_urls::Lookup;
use crate::catalogue::model::variants::Visibility;

database::statements! {
    LIST_REDIRECTS = "SELECT id, from_path, target, created_at, number FROM redirects
        WHERE number < $1 AND (strpos(from_path, $2) > 0 OR strpos(lower(target), $2) > 0) ORDER BY number DESC LIMIT $3";
    LOCK_REDIRECTS = "SELECT pg_advisory_xact_lock('redirects'::regclass::oid::int, 0)";
    CLOSES_LOOP = "WITH RECURSIVE chain (path) AS (
            SELECT $2::text UNION SELECT (SELECT target_path FROM redirects WHERE from_path = path) FROM chain)
        SELECT EXISTS (SELECT FROM chain WHERE path = $1)";
    COUNT_MANUAL_REDIRECTS = "SELECT count(*) FROM redirects WHERE NOT is_automatic AND NOT is_imported";
    INSERT_REDIRECT = "INSERT INTO redirects (from_path, target, target_path) VALUES ($1, $2, $3)
        RETURNING id, from_path, target, created_at";
    DELETE_REDIRECT = "DELETE FROM redirects WHERE id = $1 RETURNING id, from_path, target, created_at";
    /// A chain ends at a product or category that shoppers can see, at a content page, which may exist in another
    /// service, and after 20 steps. The gateway asks again from there. Only with $3 may it end at a draft.
    RESOLVE_REDIRECTS = "SELECT CASE kind
        WHEN 'redirect' THEN (
            WITH RECURSIVE chain (target, path, step) AS (
                SELECT target, target_path, 1 FROM redirects WHERE from_path = wanted.value
                UNION ALL
                SELECT r.target, r.target_path, step + 1
                FROM chain, LATERAL (SELECT * FROM redirects WHERE from_path = chain.path OFFSET 0) r
                WHERE step < 20 AND chain.path !~ '^/pages/[^/]+$'
                  AND NOT EXISTS (SELECT FROM categories
                      WHERE slug = substring(chain.path FROM '^/collections/(.+)') AND deleted_at IS NULL OFFSET 0)
                  AND NOT EXISTS (SELECT FROM products WHERE num_nulls(deleted_at) = 1 AND NOT is_draft AND group_id = (
                      SELECT id FROM product_groups
                      WHERE slug = substring(chain.path FROM '^/products/(.+)') AND deleted_at IS NULL) OFFSET 0))
            SELECT target FROM (SELECT * FROM chain ORDER BY step DESC LIMIT 1) reached
            WHERE $3 OR NOT EXISTS (SELECT FROM product_groups
                WHERE slug = substring(reached.path FROM '^/products/(.+)') AND deleted_at IS NULL
                  AND published_product_path(id) IS NULL OFFSET 0))
        WHEN 'imported' THEN (SELECT coalesce(published_product_path(u.group_id),
                (SELECT published_product_path(id) FROM product_groups
                 WHERE slug = substring(u.path FROM '^/product/(.+)') AND deleted_at IS NULL AND u.group_id IS NULL),
                (SELECT '/collections/' || slug FROM categories WHERE id = u.category_id AND num_nulls(deleted_at) = 1),
                u.target)
            FROM old_urls u WHERE u.path = value)
        WHEN 'product' THEN (SELECT published_product_path(id) FROM product_groups WHERE slug = value AND deleted_at IS NULL)
        WHEN 'product_id' THEN (SELECT min(published_product_path(group_id)) FROM (
            SELECT DISTINCT (SELECT group_id FROM products WHERE id = product_id)
            FROM imported_variants WHERE source_product_id = value) imported)
        WHEN 'variant_id' THEN (SELECT published_product_path(group_id) || '?variant=' || id FROM products
            WHERE id = (SELECT product_id FROM old_variant_ids WHERE id = value) AND num_nulls(deleted_at) = 1 AND NOT is_draft)
        WHEN 'category' THEN (SELECT '/collections/' || slug FROM categories WHERE slug = value AND deleted_at IS NULL)
        WHEN 'tag' THEN (SELECT tag FROM (
                SELECT tags FROM products WHERE fold_labels(tags) && fold_labels(ARRAY[value, replace(value, '-', ' ')])
                  AND tags <> '{}' AND num_nulls(deleted_at) = 1 AND NOT is_draft AND NOT is_unlisted OFFSET 0) tagged, unnest(tags) AS tag
            WHERE slug_of(tag) = slug_of(value) LIMIT 1)
        ELSE value END
        FROM unnest($1::text[], $2::text[]) WITH ORDINALITY AS wanted (kind, value, nth) ORDER BY nth";
    /// Reads whole tables, for the report of a move. It leaves out most URLs that have a target.
    DOUBTFUL_URLS = "SELECT path FROM (
            SELECT from_path, target_path FROM redirects WHERE is_imported AND target LIKE '/_%'
            UNION SELECT replace(link[1], '&amp;', '&'), link[1]
            FROM product_groups, regexp_matches(description_html, ' href=\"(/[^/\"#][^\"#]*)', 'g') AS link
            WHERE deleted_at IS NULL AND description_html LIKE '% href=\"/%') AS known (path, target)
        WHERE published_product_path((SELECT id FROM product_groups
            WHERE slug = substring(target FROM '^/products/(.+)') AND deleted_at IS NULL)) IS NULL
        UNION SELECT path FROM old_urls
        WHERE target IS NULL AND NOT EXISTS (SELECT FROM products
            WHERE group_id = old_urls.group_id AND num_nulls(deleted_at) = 1 AND NOT is_draft OFFSET 0)
        ORDER BY 1 LIMIT 10000";
}

/// Reads a page of the redirects that contain a lower-case text.
pub async fn list(db: &Connection, text: &str, page: &PageQuery) -> Result<Page<Redirect>, Error> {
    let before = page.after()?.unwrap_or(i64::MAX);
    let rows = db.query(LIST_REDIRECTS, &[&before, &text, &page.rows()?]).await?;
    Ok(Page::new(page, rows, |row| row.get::<_, i64>("number"))?.map(|row| redirect(&row)))
}

/// Keeps others, and slug changes, from adding redirects until the transaction ends.
pub async fn lock(tx: &Transaction) -> Result<(), Error> {
    tx.execute(LOCK_REDIRECTS, &[]).await?;
    Ok(())
}

/// Whether the target is the old path, or is redirected to it.
pub async fn closes_loop(tx: &Transaction, new: &NewRedirect) -> Result<bool, Error> {
    Ok(tx.query_one(CLOSES_LOOP, &[&new.from_path, &new.target_path]).await?.get(0))
}

/// Counts the redirects that staff created.
pub async fn count_manual(tx: &Transaction) -> Result<i64, Error> {
    Ok(tx.query_one(COUNT_MANUAL_REDIRECTS, &[]).await?.get(0))
}

/// Errors: 409 `redirect_exists`.
pub async fn insert(tx: &Transaction, new: &NewRedirect) -> Result<Redirect, Error> {
    let row = tx.query_one(INSERT_REDIRECT, &[&new.from_path, &new.target, &new.target_path]).await;
    let exists = || Error::conflict("redirect_exists", "this path already has a redirect");
    Ok(redirect(&row.on_constraint("redirects_from", exists)?))
}

/// Deletes a redirect if it exists, and returns it.
pub async fn delete(tx: &Transaction, id: RedirectId) -> Result<Option<Redirect>, Error> {
    Ok(tx.query_opt(DELETE_REDIRECT, &[&id.0]).await?.as_ref().map(redirect))
}

/// For each list of lookups, the first target that one finds, as the value of a `Location` header.
pub async fn resolve(
    db: &Connection,
    lists: &[Vec<Lookup>],
    visibility: Visibility,
) -> Result<Vec<Option<String>>, Error> {
    let (kinds, values): (Vec<&str>, Vec<&String>) = lists
        .iter()
        .flatten()
        .map(|lookup| match lookup {
            Lookup::Redirect(path) => ("redirect", path),
            Lookup::Imported(path) => ("imported", path),
            Lookup::Product(slug) => ("product", slug),
            Lookup::ProductId(id) => ("product_id", id),
            Lookup::VariantId(id) => ("variant_id", id),
            Lookup::Category(slug) => ("category", slug),
            Lookup::Tag(slug) => ("tag", slug),
            Lookup::Page(path) => ("page", path),
        })
        .unzip();
    let mut rows = db.query(RESOLVE_REDIRECTS, &[&kinds, &values, &(visibility == Visibility::All)]).await?.into_iter();
    let first = |lookups: &Vec<Lookup>| {
        let rows: Vec<Row> = rows.by_ref().take(lookups.len()).collect();
        lookups.iter().zip(rows).find_map(|(lookup, row)| lookup.location(row.get::<_, Option<&str>>(0)?))
    };
    Ok(lists.iter().map(first).collect())
}

/// Up to 10,000 old URLs that may have no target.
pub async fn doubtful_urls(db: &Connection) -> Result<Vec<String>, Error> {
    Ok(db.query(DOUBTFUL_URLS, &[]).await?.iter().map(|row| row.get(0)).collect())
}

fn redirect(row: &Row) -> Redirect {
    Redirect {
        id: RedirectId(row.get("id")),
        from: row.get("from_path"),
        to: row.get("target"),
        created_at: row.get("created_at"),
    }
}
