//! SQL for the metadata of orders.

use std::collections::BTreeMap;

use database::{Command, Connection, Error, Transaction};
use domain::{Metadata, MetadataWithLines, OrderId, ProductId};

database::statements! {
    PRIVATE_METADATA = "SELECT id AS order_id, NULL::uuid AS product_id, private_metadata FROM orders
        WHERE id = ANY ($1) AND private_metadata IS NOT NULL
        UNION ALL SELECT order_id, coalesce(line_key, product_id), private_metadata FROM order_items
        WHERE order_id = ANY ($1) AND private_metadata IS NOT NULL";
    /// Saves the lists of the item with key $2, or of the order if $2 is null. The order's version rises either way.
    SAVE_METADATA = "WITH item AS (
            UPDATE order_items SET metadata = $3::jsonb, private_metadata = $4::jsonb
            WHERE order_id = $1 AND coalesce(line_key, product_id) = $2::uuid)
        UPDATE orders SET version = version + 1, updated_at = now(),
            metadata = CASE WHEN $2::uuid IS NULL THEN $3::jsonb ELSE metadata END,
            private_metadata = CASE WHEN $2::uuid IS NULL THEN $4::jsonb ELSE private_metadata END
        WHERE id = $1";
    SAVE_PRIVATE_METADATA = "WITH items AS (
            UPDATE order_items i SET private_metadata = line.entries
            FROM unnest($3::uuid[], $4::uuid[], $5::jsonb[]) AS line (order_id, line_key, entries)
            WHERE i.order_id = line.order_id AND coalesce(i.line_key, i.product_id) = line.line_key
              AND i.order_id = ANY ($1))
        UPDATE orders o SET private_metadata = copied.entries
        FROM unnest($1::uuid[], $2::jsonb[]) AS copied (id, entries)
        WHERE o.id = copied.id AND o.id = ANY ($1)";
}

/// Reads the private metadata of those orders that have any.
pub async fn private(db: &Connection, ids: &[OrderId]) -> Result<BTreeMap<OrderId, MetadataWithLines>, Error> {
    let mut found: BTreeMap<OrderId, MetadataWithLines> = BTreeMap::new();
    for row in &db.query(PRIVATE_METADATA, &[&ids]).await? {
        let lists = found.entry(row.try_get("order_id")?).or_default();
        let entries: Metadata = row.try_get("private_metadata")?;
        match row.try_get::<_, Option<ProductId>>("product_id")? {
            Some(product_id) => lists.set_line(product_id, entries),
            None => lists.entries = entries,
        }
    }
    Ok(found)
}

/// Saves both lists of a locked order, or of its item with this line key.
pub async fn save(
    tx: &Transaction,
    id: OrderId,
    product_id: Option<ProductId>,
    public: &Metadata,
    private: &Metadata,
) -> Result<(), Error> {
    tx.execute(SAVE_METADATA, &[&id, &product_id, &public.non_empty(), &private.non_empty()]).await?;
    Ok(())
}

/// Saves the private lists of locked orders, without changing their versions.
pub async fn save_private(tx: &Transaction, orders: &[(OrderId, MetadataWithLines)]) -> Result<(), Error> {
    let lines: Vec<(OrderId, ProductId, &Metadata)> = orders
        .iter()
        .flat_map(|(id, lists)| lists.lines.iter().map(move |line| (*id, line.product_id, &line.entries)))
        .collect();
    let command = Command::new(SAVE_PRIVATE_METADATA)
        .column(orders, |(id, _)| *id)
        .column(orders, |(_, lists)| lists.entries.non_empty())
        .column(&lines, |(id, ..)| *id)
        .column(&lines, |(_, product_id, _)| *product_id)
        .column(&lines, |(.., entries)| *entries);
    tx.run(&command).await?;
    Ok(())
}
