//! SQL for the terms of price lists.

use chrono::{DateTime, Utc};
use database::{Connection, Row, Transaction};
use domain::PriceListId;
use json::Json;
use products_client::price_lists::{PriceList, PriceListTerms};
use service::{Error, OnConstraint};

use crate::prices::price_lists::book::Book;

macro_rules! select_lists {
    () => {
        "SELECT id, terms, created_at, updated_at, (SELECT count(*) FROM list_prices WHERE list_id = l.id) AS price_count
        FROM price_lists l WHERE deleted_at IS NULL"
    };
}

database::statements! {
    PRICE_REVISION = "SELECT coalesce((SELECT revision FROM price_book WHERE id), 0)";
    /// The existing lists sort first, so the limit drops only the oldest history.
    PRICE_BOOK = "SELECT coalesce((SELECT revision FROM price_book WHERE id), 0) AS revision,
            coalesce(json_agg(list), '[]') AS lists
        FROM (SELECT id, revision, terms, terms_since AS since, deleted_at AS until FROM price_lists
            UNION ALL SELECT list_id, 0, terms, since, until FROM past_price_lists
            ORDER BY until DESC NULLS FIRST LIMIT 5000) list";
    NEXT_PRICE_REVISION = "INSERT INTO price_book VALUES (true, 1)
        ON CONFLICT (id) DO UPDATE SET revision = price_book.revision + 1 RETURNING revision, clock_timestamp()";
    PRICE_LISTS = concat!(select_lists!(), " ORDER BY id DESC");
    PRICE_LIST = concat!(select_lists!(), " AND id = $1");
    PRICE_LIST_TERMS = "SELECT terms FROM price_lists WHERE id = $1 AND deleted_at IS NULL";
    COUNT_PRICE_LISTS = "SELECT count(*) FROM price_lists WHERE deleted_at IS NULL";
    SAVE_PRICE_LIST = "WITH replaced AS (
            INSERT INTO past_price_lists (list_id, terms, since, until)
            SELECT id, terms, terms_since, $5::timestamptz FROM price_lists WHERE id = $1 AND terms <> $2)
        INSERT INTO price_lists AS l (id, terms, customer_group_id, revision, terms_since, created_at, updated_at)
        VALUES ($1, $2, $3, $4, $5, $5, $5)
        ON CONFLICT (id) DO UPDATE SET terms = $2, customer_group_id = $3, revision = $4, updated_at = $5,
            terms_since = CASE WHEN l.terms = $2 THEN l.terms_since ELSE $5 END";
    DELETE_PRICE_LIST = "UPDATE price_lists SET deleted_at = $2, customer_group_id = NULL WHERE id = $1";
    PRUNE_PRICE_HISTORY = "WITH terms AS (
            DELETE FROM past_price_lists WHERE list_id = ANY (ARRAY(SELECT id FROM price_lists)) AND until < $1),
        prices AS (DELETE FROM past_list_prices WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM past_list_prices WHERE until < $1 ORDER BY until LIMIT 100000)))
        DELETE FROM price_lists WHERE id = (SELECT id FROM price_lists WHERE deleted_at < $1 LIMIT 1)";
}

/// The number and time of a change to a price list.
#[derive(Clone, Copy)]
pub struct Revision {
    number: i64,
    pub at: DateTime<Utc>,
}

pub async fn revision(db: &Connection) -> Result<i64, Error> {
    Ok(db.query_one(PRICE_REVISION, &[]).await?.get(0))
}

pub async fn book(db: &Connection) -> Result<Book, database::Error> {
    let row = db.query_one(PRICE_BOOK, &[]).await?;
    Ok(Book::new(row.get("revision"), row.try_get::<_, Json<_>>("lists")?.0))
}

/// Starts a change. Other changes wait until the transaction ends.
pub async fn next_revision(tx: &Transaction) -> Result<Revision, Error> {
    let row = tx.query_one(NEXT_PRICE_REVISION, &[]).await?;
    Ok(Revision { number: row.get(0), at: row.get(1) })
}

pub async fn all(db: &Connection) -> Result<Vec<PriceList>, Error> {
    db.query(PRICE_LISTS, &[]).await?.iter().map(list).collect()
}

/// Reads a list that is known to exist.
pub async fn get(db: &Connection, id: PriceListId) -> Result<PriceList, Error> {
    list(&db.query_one(PRICE_LIST, &[&id]).await?)
}

/// Errors: 404 `price_list_not_found`.
pub async fn terms(db: &Connection, id: PriceListId) -> Result<PriceListTerms, Error> {
    let row = db.query_opt(PRICE_LIST_TERMS, &[&id]).await?;
    let row = row.ok_or_else(|| Error::not_found("price_list_not_found", "price list not found"))?;
    Ok(row.try_get::<_, Json<_>>("terms")?.0)
}

pub async fn count(db: &Connection) -> Result<i64, Error> {
    Ok(db.query_one(COUNT_PRICE_LISTS, &[]).await?.get(0))
}

/// Inserts or updates a list, and keeps its replaced terms. Errors: 422 for an unknown customer group.
pub async fn save(tx: &Transaction, id: PriceListId, terms: &PriceListTerms, revision: Revision) -> Result<(), Error> {
    let unknown = || Error::invalid("customer_group_id", "not_found", "customer group not found");
    tx.execute(SAVE_PRICE_LIST, &[&id, &Json(terms), &terms.customer_group_id, &revision.number, &revision.at])
        .await
        .on_constraint("price_lists_group", unknown)?;
    Ok(())
}

/// Marks a list as deleted. It stays as history until [`prune`].
pub async fn delete(tx: &Transaction, id: PriceListId, revision: Revision) -> Result<(), Error> {
    tx.execute(DELETE_PRICE_LIST, &[&id, &revision.at]).await?;
    Ok(())
}

/// Deletes one batch of the history that ended before a time.
pub async fn prune(tx: &Transaction, before: DateTime<Utc>) -> Result<(), Error> {
    tx.execute(PRUNE_PRICE_HISTORY, &[&before]).await?;
    Ok(())
}

fn list(row: &Row) -> Result<PriceList, Error> {
    Ok(PriceList {
        id: row.get("id"),
        terms: row.try_get::<_, Json<_>>("terms")?.0,
        price_count: row.get("price_count"),
        created_at: row.get("created_at"),
        updated_at: row.get("updated_at"),
    })
}
