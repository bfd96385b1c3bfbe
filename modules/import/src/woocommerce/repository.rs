//! The progress of fetches, and the products that coupons can name.

use database::{Connection, Transaction};
use json::Json;
use products_client::imports::{ImportId, RecordKind};
use service::Error;

use super::progress::Progress;
use super::{Targets, lists};
use crate::model::categories::Node;
use crate::repository::history;

database::statements! {
    /// Older pages would bring stale stock and order statuses.
    FIND_FETCH = "SELECT import_id, version, progress
        FROM (SELECT * FROM woocommerce_fetches WHERE url = $1 AND kind = $2 ORDER BY import_id DESC LIMIT 1) AS newest
        WHERE (SELECT status = 'uploading' AND created_at > now() - interval '24 hours' FROM imports WHERE id = import_id)";
    SAVE_FETCH = "INSERT INTO woocommerce_fetches AS stored (import_id, url, kind, version, progress) VALUES ($1, $2, $3, $4, $5)
        ON CONFLICT (import_id) DO UPDATE SET version = excluded.version, progress = excluded.progress
        WHERE stored.version = excluded.version - 1";
    COUPON_VARIANTS = "SELECT source_product_id, source_variant_id, product_id, group_id FROM imported_variants
        CROSS JOIN LATERAL (SELECT group_id FROM products WHERE id = product_id AND deleted_at IS NULL LIMIT 1) AS variant
        WHERE source_product_id IS NOT NULL ORDER BY product_id";
    COUPON_CATEGORIES = "SELECT id, parent_id, name FROM categories WHERE deleted_at IS NULL ORDER BY id";
    IMPORTED_CATEGORY_NAMES = "SELECT DISTINCT name FROM imported_categories";
}

/// The fetch of one kind of records from one shop.
pub(super) struct Fetch {
    /// `None` until it is first stored, so that a wrong URL or key leaves no job behind.
    pub import_id: Option<ImportId>,
    pub url: String,
    pub kind: RecordKind,
    pub progress: Progress,
    version: i32,
}

/// The fetch that can be continued, or else a new one.
pub(super) async fn resume(db: &Connection, url: String, kind: RecordKind) -> Result<Fetch, Error> {
    let Some(row) = db.query_opt(FIND_FETCH, &[&url, &lists::name(kind)]).await? else {
        return Ok(Fetch { import_id: None, url, kind, progress: Progress::new(kind), version: 0 });
    };
    let Json(progress) = row.try_get("progress")?;
    Ok(Fetch { import_id: Some(ImportId(row.get("import_id"))), url, kind, progress, version: row.get("version") })
}

/// Stores the next version. Returns `None` if another request has done so first.
pub(super) async fn save(tx: &Transaction, id: ImportId, fetch: Fetch) -> Result<Option<Fetch>, Error> {
    let version = fetch.version + 1;
    let saved = tx
        .execute(SAVE_FETCH, &[&id.0, &fetch.url, &lists::name(fetch.kind), &version, &Json(&fetch.progress)])
        .await?;
    Ok((saved > 0).then_some(Fetch { import_id: Some(id), version, ..fetch }))
}

/// The products and categories that an import of this kind can refer to.
pub async fn targets(db: &Connection, kind: Option<RecordKind>) -> Result<Targets, Error> {
    let mut targets = Targets::default();
    if let Some(kind @ (RecordKind::Discounts | RecordKind::Reviews)) = kind {
        targets.fetched = crate::repository::fetched::all(db, kind).await?;
    }
    if kind == Some(RecordKind::Discounts) {
        for row in db.query(COUPON_VARIANTS, &[]).await? {
            targets.products.insert(row.get("source_product_id"), row.get("group_id"));
            if let Some(id) = row.get::<_, Option<String>>("source_variant_id") {
                targets
                    .variants
                    .entry(crate::model::withdrawal::row_id(&id).to_owned())
                    .or_default()
                    .push(row.get("product_id"));
            }
        }
        for row in db.query(COUPON_CATEGORIES, &[]).await? {
            targets.categories.insert(Node {
                id: row.get("id"),
                parent_id: row.get("parent_id"),
                name: row.get("name"),
            });
        }
        // Finds the categories that have been renamed since.
        let names: Vec<String> = db.query(IMPORTED_CATEGORY_NAMES, &[]).await?.iter().map(|row| row.get(0)).collect();
        history::load_categories(db, &Vec::from_iter(&names), &mut targets.categories).await?;
    }
    Ok(targets)
}
