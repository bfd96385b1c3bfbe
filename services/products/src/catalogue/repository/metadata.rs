//! SQL for product metadata. Imports have their own statement; other edits leave it as it is.

use database::{Command, Connection, Transaction};
use domain::{Metadata, ProductId};
use products_client::Product;
use service::Error;

use super::{product, product_columns};

database::statements! {
    /// Private metadata is not among the columns of a product, so that it reaches no cache and no stored response.
    PRIVATE_METADATA = "SELECT id, private_metadata FROM products WHERE id = ANY($1)";
    READ_VARIANTS = concat!("SELECT ", product_columns!(),
        ", p.private_metadata FROM products p WHERE p.id = ANY($1) AND num_nulls(p.deleted_at) = 1 ORDER BY p.id");
    SET_PUBLIC_METADATA = "UPDATE products p SET metadata = wanted.entries, field_hashes = hash_fields(wanted.entries)
        FROM unnest($1::uuid[], $2::jsonb[]) AS wanted (id, entries) WHERE p.id = wanted.id AND p.id = ANY($1)";
    SET_METADATA = "UPDATE products SET metadata = $2, private_metadata = $3, change_position = NULL WHERE id = $1";
}

/// Reads the private metadata of those products that exist or were deleted.
pub async fn private(db: &Connection, ids: &[ProductId]) -> Result<Vec<(ProductId, Metadata)>, Error> {
    let rows = db.query(PRIVATE_METADATA, &[&ids]).await?;
    Ok(rows.iter().map(|row| (row.get("id"), row.get("private_metadata"))).collect())
}

/// Reads the variants that exist, ordered by id.
pub async fn variants_with_private_metadata(
    db: &Connection,
    ids: &[ProductId],
) -> Result<Vec<(Product, Metadata)>, Error> {
    db.query(READ_VARIANTS, &[&ids]).await?.iter().map(|row| Ok((product(row)?, row.get("private_metadata")))).collect()
}

/// Stores the public lists of locked products.
pub async fn set_public(tx: &Transaction, products: &[Product]) -> Result<(), Error> {
    let command = Command::new(SET_PUBLIC_METADATA).column(products, |product| product.id);
    tx.run(&command.column(products, |product| product.metadata.non_empty())).await?;
    Ok(())
}

/// Replaces both lists of a locked product.
pub async fn set(tx: &Transaction, id: ProductId, public: &Metadata, private: &Metadata) -> Result<(), Error> {
    tx.execute(SET_METADATA, &[&id, public, private]).await?;
    Ok(())
}
