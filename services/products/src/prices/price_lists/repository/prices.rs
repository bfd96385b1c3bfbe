//! SQL for the fixed prices of a list.

use database::audit::Operator;
use database::{Connection, Row, Transaction};
use domain::{Currency, Money, PriceListId, ProductId};
use products_client::price_lists::{ListPrice, PriceChange, PriceListTerms};
use rust_decimal::Decimal;
use service::{Error, Page, PageQuery};
use uuid::Uuid;

use super::lists::Revision;
use crate::prices::audit::{self, Line};
use crate::prices::price_lists::file::ExportRow;

database::statements! {
    FIRST_UNKNOWN_PRODUCT = "SELECT min(nth) - 1 FROM unnest($1::uuid[]) WITH ORDINALITY AS wanted (id, nth)
        WHERE id IS NOT NULL
            AND NOT EXISTS (SELECT FROM products WHERE id = wanted.id AND num_nulls(deleted_at) = 1 OFFSET 0)";
    /// Prefers the exact SKU, and accepts a single one that differs in case or leading zeros.
    PRODUCTS_OF_SKUS = r#"SELECT (
            SELECT coalesce((array_agg(id) FILTER (WHERE sku = wanted.sku))[1],
                CASE count(*) WHEN 1 THEN (array_agg(id))[1] END)
            FROM products WHERE ltrim(lower(sku COLLATE "C"), '0') = ltrim(lower(wanted.sku COLLATE "C"), '0')
                AND num_nulls(deleted_at) = 1)
        FROM unnest($1::text[]) WITH ORDINALITY AS wanted (sku, nth) ORDER BY nth"#;
    SET_LIST_PRICES = "WITH change AS (
            SELECT wanted.*, stored.amount AS old_amount, stored.since
            FROM unnest($2::uuid[], $3::numeric[]) AS wanted (product_id, amount)
            LEFT JOIN LATERAL (SELECT * FROM list_prices WHERE product_id = wanted.product_id OFFSET 0) stored
                ON stored.list_id = $1
            WHERE wanted.amount IS DISTINCT FROM stored.amount),
        replaced AS (
            INSERT INTO past_list_prices (product_id, list_id, amount, since, until)
            SELECT product_id, $1, old_amount, since, $4::timestamptz FROM change WHERE old_amount IS NOT NULL),
        removed AS (
            DELETE FROM list_prices
            WHERE list_id = $1 AND product_id = ANY (ARRAY(SELECT product_id FROM change WHERE amount IS NULL))),
        saved AS (
            INSERT INTO list_prices (product_id, list_id, amount, since)
            SELECT product_id, $1, amount, $4 FROM change WHERE amount IS NOT NULL ORDER BY product_id
            ON CONFLICT (product_id, list_id) DO UPDATE SET amount = excluded.amount, since = excluded.since)
        SELECT p.name, p.sku, old_amount, amount
        FROM change CROSS JOIN LATERAL (SELECT name, sku FROM products WHERE id = product_id OFFSET 0) p";
    LIST_PRICES = "SELECT p.id, p.sku, p.name, p.price, p.currency, amount
        FROM list_prices,
            LATERAL (SELECT * FROM products WHERE id = product_id AND num_nulls(deleted_at) = 1 OFFSET 0) p
        WHERE list_id = $1 AND product_id > $2 ORDER BY product_id LIMIT $3";
    EXPORT_LIST_PRICES = "SELECT id, sku, name, price, currency,
            (SELECT amount FROM list_prices WHERE product_id = p.id AND list_id = $1) AS amount
        FROM products p WHERE id > $2 AND deleted_at IS NULL ORDER BY id LIMIT $3";
}

/// Returns the position of the first change that sets a price for an unknown or deleted variant.
pub async fn first_unknown(db: &Connection, changes: &[PriceChange]) -> Result<Option<i64>, Error> {
    let ids = Vec::from_iter(changes.iter().map(|change| change.amount.map(|_| change.product_id)));
    Ok(db.query_one(FIRST_UNKNOWN_PRODUCT, &[&ids]).await?.get(0))
}

/// Returns the variant of each SKU.
pub async fn find_skus(db: &Connection, skus: &[&str]) -> Result<Vec<Option<ProductId>>, Error> {
    Ok(db.query(PRODUCTS_OF_SKUS, &[&skus]).await?.iter().map(|row| row.get(0)).collect())
}

/// Applies and audits changes to distinct variants, and keeps the replaced prices. Returns the numbers of set and
/// removed prices.
pub async fn set(
    tx: &Transaction,
    operator: &Operator,
    list: PriceListId,
    terms: &PriceListTerms,
    changes: &[PriceChange],
    revision: Revision,
) -> Result<(i64, i64), Error> {
    let (ids, amounts): (Vec<_>, Vec<_>) =
        changes.iter().map(|change| (change.product_id, change.amount.map(|amount| amount.0))).unzip();
    let (mut lines, mut set, mut removed) = (Vec::new(), 0, 0);
    for row in tx.query(SET_LIST_PRICES, &[&list, &ids, &amounts, &revision.at]).await? {
        let money = |column: &str| {
            let amount: Option<Decimal> = row.get(column);
            amount.map(|amount| Money::from_decimal(amount, terms.currency_code)).transpose().map_err(Error::internal)
        };
        let (old, new) = (money("old_amount")?, money("amount")?);
        if new.is_some() {
            set += 1;
        } else {
            removed += 1;
        }
        let (name, sku): (&str, &str) = (row.get("name"), row.get("sku"));
        let line = |change| Line { subject: list.0, text: format!("{}, {name} ({sku}): {change}", terms.name) };
        lines.extend(audit::change(old, new).map(line));
    }
    audit::record(tx, operator, audit::LIST_PRICE, lines).await?;
    Ok((set, removed))
}

pub async fn page(
    db: &Connection,
    list: PriceListId,
    currency: Currency,
    page: &PageQuery,
) -> Result<Page<ListPrice>, Error> {
    let after = page.after()?.unwrap_or(Uuid::nil());
    let mut prices = Vec::new();
    for row in db.query(LIST_PRICES, &[&list, &after, &page.rows()?]).await? {
        let ExportRow { product_id, sku, name, base_price, price } = variant(&row, currency)?;
        prices.extend(price.map(|price| ListPrice { product_id, sku, name, base_price, price }));
    }
    Page::new(page, prices, |price| price.product_id)
}

/// Reads the next variants by id, whether or not they have a fixed price.
pub async fn export(
    db: &Connection,
    list: PriceListId,
    currency: Currency,
    after: Option<Uuid>,
    rows: u16,
) -> Result<Vec<ExportRow>, Error> {
    let rows = db.query(EXPORT_LIST_PRICES, &[&list, &after.unwrap_or_default(), &i64::from(rows)]).await?;
    rows.iter().map(|row| variant(row, currency)).collect()
}

fn variant(row: &Row, currency: Currency) -> Result<ExportRow, Error> {
    let money = |amount: Decimal, currency| Money::from_decimal(amount, currency).map_err(Error::internal);
    let base_currency: Currency = row.get::<_, &str>("currency").parse().map_err(Error::internal)?;
    Ok(ExportRow {
        product_id: row.get("id"),
        sku: row.get("sku"),
        name: row.get("name"),
        base_price: money(row.get("price"), base_currency)?,
        price: row.get::<_, Option<Decimal>>("amount").map(|amount| money(amount, currency)).transpose()?,
    })
}
