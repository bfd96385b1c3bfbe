//! SQL for bundles.

use database::{Connection, Row, Transaction};
use domain::{ProductGroupId, ProductId, StockLine};
use service::Error;

database::statements! {
    SET_COMPONENTS = "WITH removed AS (DELETE FROM bundle_components WHERE bundle_id = $1 AND component_id <> ALL($2)),
        marked AS (UPDATE products SET is_bundle = cardinality($2) > 0, stock_policy = 'tracked' WHERE id = $1)
        INSERT INTO bundle_components (bundle_id, component_id, quantity, position)
        SELECT $1::uuid, * FROM unnest($2::uuid[], $3::int[]) WITH ORDINALITY
        ON CONFLICT (bundle_id, component_id) DO UPDATE SET quantity = excluded.quantity, position = excluded.position";
    DISSOLVE_BUNDLES = "DELETE FROM bundle_components WHERE bundle_id = ANY($1)";
    /// Also queues the bundles for their announcement. `OFFSET 0` keeps each product a lookup by its key; as a
    /// join, it could be planned as a scan of all products.
    USES_IN_BUNDLES = "WITH used AS (SELECT bundle_id, component_id FROM bundle_components WHERE component_id = ANY($1)),
        queued AS (INSERT INTO changed_bundles SELECT DISTINCT bundle_id FROM used)
        SELECT bundle_id, b.group_id, b.name AS bundle_name, c.name,
            (c.is_bundle OR c.rules -> 'download' = 'true' OR c.tax_class = $2) IS TRUE AS is_unfit
        FROM used, LATERAL (SELECT * FROM products WHERE id = bundle_id OFFSET 0) b,
            LATERAL (SELECT * FROM products WHERE id = component_id OFFSET 0) c
        WHERE b.deleted_at IS NULL";
    WEIGH_BUNDLES = "WITH weighed AS (
            SELECT bundle_id, jsonb_build_object(
                'grams', least(coalesce(sum(p.weight_grams::bigint * c.quantity) FILTER (WHERE p.requires_shipping), 0), 1e9::int),
                'is_complete', bool_and(coalesce(p.weight_grams, 0) > 0 OR NOT p.requires_shipping)) AS weight
            FROM bundle_components c, LATERAL (SELECT * FROM products WHERE id = c.component_id OFFSET 0) p
            WHERE bundle_id = ANY($1) GROUP BY bundle_id)
        UPDATE products SET contents_weight = weight FROM weighed
        WHERE id = ANY($1) AND id = bundle_id AND contents_weight IS DISTINCT FROM weight RETURNING id";
    QUEUE_UNWEIGHED_BUNDLES = "INSERT INTO changed_bundles
        SELECT bundle_id FROM (SELECT DISTINCT bundle_id FROM bundle_components) AS bundle
        WHERE (SELECT contents_weight IS NULL FROM products WHERE id = bundle_id)";
    HAS_CHANGED_BUNDLES = "SELECT FROM changed_bundles LIMIT 1";
    /// The queue has no key, because a bundle can be in it twice, so its rows are deleted by their position (`ctid`).
    TAKE_CHANGED_BUNDLES = "WITH taken AS (
            DELETE FROM changed_bundles
            WHERE ctid = ANY(ARRAY(SELECT ctid FROM changed_bundles LIMIT 1000 FOR UPDATE SKIP LOCKED)) RETURNING bundle_id)
        UPDATE products SET change_position = NULL WHERE id = ANY(ARRAY(
            SELECT id FROM products WHERE id = ANY(ARRAY(TABLE taken)) ORDER BY id FOR NO KEY UPDATE))
        RETURNING id";
}

/// A component in one bundle.
pub struct Use {
    pub bundle_id: ProductId,
    pub group_id: ProductGroupId,
    pub bundle_name: String,
    pub name: String,
    /// Whether the component is a bundle, a download or a gift card.
    pub is_unfit: bool,
}

/// Replaces the components of a locked variant that has no stock of its own.
pub async fn set(tx: &Transaction, id: ProductId, components: &[StockLine]) -> Result<(), Error> {
    let (ids, quantities): (Vec<_>, Vec<_>) =
        components.iter().map(|it| (it.product_id, it.quantity.cast_signed())).unzip();
    Ok(tx.execute(SET_COMPONENTS, &[&id, &ids, &quantities]).await.map(drop)?)
}

/// Frees the components of deleted bundles.
pub async fn dissolve(tx: &Transaction, ids: &[ProductId]) -> Result<(), Error> {
    Ok(tx.execute(DISSOLVE_BUNDLES, &[&ids]).await.map(drop)?)
}

/// Returns the uses of these changed variants in bundles, and queues those bundles.
pub async fn queue_uses(tx: &Transaction, ids: &[ProductId]) -> Result<Vec<Use>, Error> {
    let read = |row: &Row| Use {
        bundle_id: row.get("bundle_id"),
        group_id: row.get("group_id"),
        bundle_name: row.get("bundle_name"),
        name: row.get("name"),
        is_unfit: row.get("is_unfit"),
    };
    Ok(tx.query(USES_IN_BUNDLES, &[&ids, &domain::GIFT_CARD_TAX_CLASS]).await?.iter().map(read).collect())
}

/// Stores the weights of the contents of locked bundles, and returns those that changed.
pub async fn weigh(tx: &Transaction, ids: &[ProductId]) -> Result<Vec<ProductId>, Error> {
    Ok(tx.query(WEIGH_BUNDLES, &[&ids]).await?.iter().map(|row| row.get("id")).collect())
}

/// Queues the bundles that Prost 0.5.0 created.
pub async fn queue_unweighed(tx: &Transaction) -> Result<(), Error> {
    Ok(tx.execute(QUEUE_UNWEIGHED_BUNDLES, &[]).await.map(drop)?)
}

pub async fn has_changed(db: &Connection) -> Result<bool, Error> {
    Ok(db.query_opt(HAS_CHANGED_BUNDLES, &[]).await?.is_some())
}

/// Takes a batch of bundles from the queue, and makes the change feed list them again.
pub async fn take_changed(tx: &Transaction) -> Result<Vec<ProductId>, Error> {
    Ok(tx.query(TAKE_CHANGED_BUNDLES, &[]).await?.iter().map(|row| row.get("id")).collect())
}
