//! SQL for product metadata. Imports have their own statement; other edits leave it as it is.

use database::{Connection, Transaction};
use events::{Metadata, ProductId};
use service::Error;

database::statements! {
    /// Private metadata is not among the columns of a product, so that it reaches no cache and no stored response.
    PRIVATE_METADATA = "SELECT id, private_metadata FROM products WHERE id = ANY($1)";
    SET_METADATA = "UPDATE products SET metadata = $2, private_metadata = $3, change_position = NULL WHERE id = $1";
}

/// Reads the private metadata of those products that exist or were deleted.
pub async fn private(db: &Connection, ids: &[ProductId]) -> Result<Vec<(ProductId, Metadata)>, Error> {
    let rows = db.query(PRIVATE_METADATA, &[&ids]).await?;
    Ok(rows.iter().map(|row| (row.get("id"), row.get("private_metadata"))).collect())
}

/// Replaces both lists of a locked product.
pub async fn set(tx: &Transaction, id: ProductId, public: &Metadata, private: &Metadata) -> Result<(), Error> {
    tx.execute(SET_METADATA, &[&id, public, private]).await?;
    Ok(())
}
