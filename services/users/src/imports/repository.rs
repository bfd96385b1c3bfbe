//! SQL for imported customers.

use std::collections::HashMap;

use database::{Command, Connection, Row, Transaction};
use domain::UserId;
use service::{Error, OnConstraint};
use users_client::address_book::SavedAddress;
use uuid::Uuid;

use super::model::{Password, Person, key};
use crate::model::default_usernames;
use crate::password_hash::Effort;

database::statements! {
    LOCK_IMPORTS = "SELECT pg_advisory_xact_lock(hashtext('users.imported_users')::bigint)";
    HAS_IMPORTED = "SELECT FROM imported_users LIMIT 1";
    /// `LIMIT` forces one lookup per key, even if planned while the tables were small.
    FIND_IMPORTED = "SELECT email_hash, password_import, u.* FROM imported_users CROSS JOIN LATERAL (
            SELECT id, email, deleted_at IS NOT NULL AS is_erased, CASE WHEN NOT is_guest THEN password_hash END AS hash
            FROM users WHERE id = user_id LIMIT 1) u
        WHERE email_hash = ANY($1)";
    INSERT_IMPORTED = "WITH people AS (
            SELECT * FROM unnest($1::uuid[], $2::text[], $3::bytea[]) AS person (id, email, email_hash)),
        guests AS (
            INSERT INTO users (id, email, username, password_hash, is_guest, is_imported)
            SELECT id, email, 'guest-' || id, '', true, true FROM people)
        INSERT INTO imported_users (email_hash, user_id) SELECT email_hash, id FROM people";
    /// A guest from an order with the new address keeps that address, and so belongs to the same customer.
    RELEASE_IMPORTED_KEY = "DELETE FROM imported_users WHERE email_hash = $2 AND user_id <> $1";
    READDRESS_IMPORTED = "WITH rekeyed AS (UPDATE imported_users SET email_hash = $2 WHERE user_id = $1)
        UPDATE users SET email = $3, email_verified = false, updated_at = now(), tokens_revoked_at = clock_timestamp()
        WHERE id = $1 AND deleted_at IS NULL AND email <> $3";
    /// Leaves an address book that its owner has changed.
    IMPORT_ADDRESSES = "UPDATE users SET addresses = $2, addresses_imported = true
        WHERE id = $1 AND deleted_at IS NULL AND (addresses IS NULL OR addresses_imported) AND coalesce(addresses, '[]') <> $2";
    RECORD_PASSWORD_IMPORT = "UPDATE imported_users SET password_import = $2 WHERE user_id = ANY($1) AND password_import IS NULL";
    OPEN_IMPORTED = "UPDATE users SET is_guest = false, password_hash = $2, updated_at = now(),
            username = CASE WHEN EXISTS (SELECT FROM users WHERE username = $3) THEN $4 ELSE $3 END
        WHERE id = $1 AND is_guest AND deleted_at IS NULL RETURNING id";
    RAISE_ROUNDS = "UPDATE setup SET bcrypt_rounds = greatest(bcrypt_rounds, $1), phpass_rounds = greatest(phpass_rounds, $2)
        WHERE bcrypt_rounds < $1 OR phpass_rounds < $2";
}

/// Whether any customer was imported.
pub(crate) async fn has_any(db: &Connection) -> Result<bool, Error> {
    Ok(db.query_opt(HAS_IMPORTED, &[]).await?.is_some())
}

/// Waits for other imports, and reads the people who were imported with these addresses, by key.
pub(super) async fn lock(tx: &Transaction, emails: &[&str]) -> Result<HashMap<Vec<u8>, Person>, Error> {
    let keys: Vec<Vec<u8>> = emails.iter().copied().map(key).collect();
    tx.execute(LOCK_IMPORTS, &[]).await?;
    let person = |row: &Row| Person {
        id: row.get("id"),
        email: row.get("email"),
        is_new: false,
        is_erased: row.get("is_erased"),
        hash: row.get("hash"),
        password_import: row.get("password_import"),
    };
    Ok(tx.query(FIND_IMPORTED, &[&keys]).await?.iter().map(|row| (row.get("email_hash"), person(row))).collect())
}

/// Stores the new people as guests.
pub(super) async fn insert_new(tx: &Transaction, people: &HashMap<Vec<u8>, Person>) -> Result<(), Error> {
    let new: Vec<&Person> = people.values().filter(|person| person.is_new).collect();
    let insert = Command::new(INSERT_IMPORTED)
        .column(&new, |person| person.id)
        .column(&new, |person| person.email.as_str())
        .column(&new, |person| key(&person.email));
    tx.run(&insert).await?;
    Ok(())
}

/// Stores a person's current address, and the one that identifies them in the other shop.
pub(super) async fn readdress(tx: &Transaction, person: &Person, imported: &str) -> Result<(), Error> {
    tx.execute(RELEASE_IMPORTED_KEY, &[&person.id, &key(imported)]).await?;
    crate::repository::keep_previous_email(tx, person.id, &person.email).await?;
    tx.execute(READDRESS_IMPORTED, &[&person.id, &key(imported), &person.email]).await?;
    Ok(())
}

pub(super) async fn save_addresses(tx: &Transaction, books: &[(UserId, Vec<SavedAddress>)]) -> Result<(), Error> {
    let mut commands = Vec::new();
    for (user, book) in books {
        commands.push(
            Command::new(IMPORT_ADDRESSES).with(*user).with(serde_json::to_value(book).map_err(Error::internal)?),
        );
    }
    tx.all(&commands).await?;
    Ok(())
}

/// Records that an import had passwords for the guests among these people.
pub(super) async fn record_password_import(
    tx: &Transaction,
    people: &HashMap<Vec<u8>, Person>,
    import: Uuid,
) -> Result<(), Error> {
    let guests: Vec<UserId> = people.values().filter(|person| person.hash.is_none()).map(|person| person.id).collect();
    tx.execute(RECORD_PASSWORD_IMPORT, &[&guests, &import]).await?;
    Ok(())
}

/// Turns guests into accounts. Errors: 503 if one has just registered, set a password or been erased.
pub(super) async fn open_accounts(tx: &Transaction, accounts: &[(&Person, &Password)]) -> Result<(), Error> {
    let (mut commands, mut slowest) = (Vec::new(), Effort::default());
    for (person, password) in accounts {
        let [plain, numbered] = default_usernames(&person.email, person.id);
        commands
            .push(Command::new(OPEN_IMPORTED).with(person.id).with(password.hash.as_str()).with(plain).with(numbered));
        slowest = slowest.max(password.effort);
    }
    let changed = || Error::unavailable("an account changed during the import; send the batch again");
    let opened = tx
        .all(&commands)
        .await
        .on_constraint("users_email_unique", changed)
        .on_constraint("users_username_unique", changed)?;
    if opened.iter().any(Vec::is_empty) {
        return Err(changed());
    }
    tx.execute(RAISE_ROUNDS, &[&slowest.bcrypt.cast_signed(), &slowest.phpass.cast_signed()]).await?;
    Ok(())
}
