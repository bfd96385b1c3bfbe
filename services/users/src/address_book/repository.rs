//! SQL for address books.

use database::{Connection, Transaction};
use domain::UserId;
use service::Error;
use users_client::address_book::SavedAddress;

database::statements! {
    /// An account that has never saved an address has those that were imported for its verified email address.
    READ_ADDRESSES = "SELECT coalesce(addresses, (
            SELECT imported.addresses FROM users imported
            WHERE own.email_verified AND NOT own.is_guest AND lower(imported.email) = lower(own.email)
              AND imported.is_imported AND imported.addresses IS NOT NULL
            ORDER BY imported.created_at LIMIT 1), '[]') AS addresses
        FROM users own WHERE id = $1";
    /// Leaves `updated_at`, which is the version of the account's tokens.
    WRITE_ADDRESSES = "UPDATE users SET addresses = $2, addresses_imported = false WHERE id = $1";
}

pub(crate) async fn read(db: &Connection, user: UserId) -> Result<Vec<SavedAddress>, Error> {
    let Some(row) = db.query_opt(READ_ADDRESSES, &[&user]).await? else { return Ok(Vec::new()) };
    json::from_value(row.get("addresses")).map_err(Error::internal)
}

/// Replaces the address book of a locked account.
pub(crate) async fn write(tx: &Transaction, user: UserId, book: &[SavedAddress]) -> Result<(), Error> {
    tx.execute(WRITE_ADDRESSES, &[&user, &serde_json::to_value(book).map_err(Error::internal)?]).await?;
    Ok(())
}
