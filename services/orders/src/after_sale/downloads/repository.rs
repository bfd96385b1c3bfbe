//! SQL for the download consent, and for the pruning of files.

use database::{Connection, Error, Transaction};
use domain::{OrderId, ProductId};
use orders_client::downloads::SetDownloadConsent;

database::statements! {
    SET_DOWNLOAD_CONSENT = "UPDATE orders SET download_consent_at = CASE WHEN $2::boolean THEN coalesce(download_consent_at, now()) END
        WHERE id = $1 AND status = 'INVENTORY_RESERVED' RETURNING id";
    /// Reads all lines. An index would cost every checkout, and this runs once per deleted variant and process.
    ORDERED_VARIANTS = "SELECT DISTINCT product_id FROM order_items WHERE product_id = ANY($1)";
}

/// Returns those of the variants that are on any order, whatever its status.
pub(super) async fn ordered(db: &Connection, ids: &[ProductId]) -> Result<Vec<ProductId>, Error> {
    Ok(db.query(ORDERED_VARIANTS, &[&ids]).await?.iter().map(|row| row.get(0)).collect())
}

/// Stores a shopper's decision. Returns false, and changes nothing, unless the order awaits its payment.
pub(super) async fn set_consent(tx: &Transaction, id: OrderId, input: &SetDownloadConsent) -> Result<bool, Error> {
    Ok(tx.query_opt(SET_DOWNLOAD_CONSENT, &[&id, &input.consent]).await?.is_some())
}
