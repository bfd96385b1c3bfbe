//! SQL for the download consent.

use database::{Error, Transaction};
use events::OrderId;
use orders_client::downloads::SetDownloadConsent;

database::statements! {
    SET_DOWNLOAD_CONSENT = "UPDATE orders SET download_consent_at = CASE WHEN $2::boolean THEN coalesce(download_consent_at, now()) END
        WHERE id = $1 AND status = 'INVENTORY_RESERVED' RETURNING id";
}

/// Stores a shopper's decision. Returns false, and changes nothing, unless the order awaits its payment.
pub(super) async fn set_consent(tx: &Transaction, id: OrderId, input: &SetDownloadConsent) -> Result<bool, Error> {
    Ok(tx.query_opt(SET_DOWNLOAD_CONSENT, &[&id, &input.consent]).await?.is_some())
}
