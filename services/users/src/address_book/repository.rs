//! SQL for address books.

use database::{Connection, Transaction};
use events::UserId;
use service::Error;
use users_client::address_book::SavedAddress;

database::statements! {
    READ_ADDRESSES = "SELECT addresses FROM users WHERE id = $1 AND addresses IS NOT NULL";
    /// Leaves `updated_at`, which is the version of the account's tokens.
    WRITE_ADDRESSES = "UPDATE users SET addresses = $2 WHERE id = $1";
}

pub(crate) async fn read(db: &Connection, user: UserId) -> Result<Vec<SavedAddress>, Error> {
    let Some(row) = db.query_opt(READ_ADDRESSES, &[&user]).await? else { return Ok(Vec::new()) };
    serde_json::from_value(row.get("addresses")).map_err(Error::internal)
}

/// Replaces the address book of a locked account.
pub(crate) async fn write(tx: &Transaction, user: UserId, book: &[SavedAddress]) -> Result<(), Error> {
    tx.execute(WRITE_ADDRESSES, &[&user, &serde_json::to_value(book).map_err(Error::internal)?]).await?;
    Ok(())
}
