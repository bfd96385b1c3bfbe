//! SQL for imported sales and their price lists.

use database::{Command, Connection, Row, Transaction};
use domain::ProductId;
use json::Json;
use products::importing::price_lists;
use service::Error;

use super::snapshot::Pass;
use crate::model::sales::{Lists, Period, Sales};

database::statements! {
    IMPORTED_PRICE_LISTS = "SELECT period, list_id,
            (SELECT terms FROM price_lists WHERE id = list_id AND deleted_at IS NULL) AS terms
        FROM imported_price_lists";
    COUNT_ALL_PRICE_LISTS = "SELECT count(*) FROM price_lists WHERE deleted_at IS NULL";
    IMPORTED_SALES = "SELECT product_id, period, amount FROM imported_sales WHERE product_id = ANY($1)";
    /// Every change to a price list takes this lock.
    HOLD_PRICE_LISTS = "SELECT FROM price_book WHERE id FOR UPDATE";
    SALE_PRICES = "SELECT product_id, list_id, amount FROM list_prices WHERE product_id = ANY($1)";
    STORE_IMPORTED_LIST = "INSERT INTO imported_price_lists (period, list_id) VALUES ($1, $2)";
    FORGET_IMPORTED_LIST = "DELETE FROM imported_price_lists WHERE period = $1";
    STORE_IMPORTED_SALES = "WITH wanted AS (
            SELECT * FROM unnest($1::uuid[], $2::jsonb[], $3::numeric[]) AS wanted (id, period, amount)),
        removed AS (
            DELETE FROM imported_sales WHERE product_id = ANY (ARRAY(SELECT id FROM wanted WHERE period IS NULL)))
        INSERT INTO imported_sales (product_id, period, amount) SELECT * FROM wanted WHERE period IS NOT NULL
        ON CONFLICT (product_id) DO UPDATE SET period = excluded.period, amount = excluded.amount";
}

fn period(row: &Row) -> Result<Period, Error> {
    Ok(row.try_get::<_, Json<Period>>("period")?.0)
}

/// The lists that imports created, and the number of all lists.
pub async fn lists(db: &Connection) -> Result<(Lists, usize), Error> {
    let mut lists = Lists::new();
    for row in db.query(IMPORTED_PRICE_LISTS, &[]).await? {
        let terms = row.try_get::<_, Option<Json<_>>>("terms")?;
        lists.insert(period(&row)?, terms.map(|terms| (row.get("list_id"), terms.0)));
    }
    let count: i64 = db.query_one(COUNT_ALL_PRICE_LISTS, &[]).await?.get(0);
    Ok((lists, count.unsigned_abs() as usize))
}

/// Reads the sales of a batch's existing variants. Only a batch with sales locks the price lists.
pub async fn load(
    tx: &Transaction,
    products: &[catalogue_files::Product],
    ids: &[ProductId],
    pass: Pass,
) -> Result<Sales, Error> {
    let (mut sales, rows) = (Sales::default(), || products.iter().flat_map(|product| &product.variants));
    if rows().all(|row| row.sale.is_absent()) {
        return Ok(sales);
    }
    for row in tx.query(IMPORTED_SALES, &[&ids]).await? {
        sales.imported.insert(row.get("product_id"), (period(&row)?, row.get("amount")));
    }
    if sales.imported.is_empty() && rows().all(|row| row.sale.value().is_none()) {
        return Ok(sales);
    }
    if pass == Pass::Import {
        tx.execute(HOLD_PRICE_LISTS, &[]).await?;
    }
    sales.lists = lists(tx).await?.0;
    for row in tx.query(SALE_PRICES, &[&ids]).await? {
        sales.prices.insert((row.get("product_id"), row.get("list_id")), row.get("amount"));
    }
    Ok(sales)
}

/// Writes the planned changes, after the variants.
pub async fn write(tx: &Transaction, sales: &Sales, actor: &str) -> Result<(), Error> {
    for (period, change) in &sales.list_changes {
        if price_lists::apply(tx, change, actor).await? {
            tx.execute(FORGET_IMPORTED_LIST, &[&Json(period)]).await?;
        } else if change.is_new {
            tx.execute(STORE_IMPORTED_LIST, &[&Json(period), &change.id]).await?;
        }
    }
    if !sales.records.is_empty() {
        let command = Command::new(STORE_IMPORTED_SALES)
            .column(&sales.records, |(id, _)| *id)
            .column(&sales.records, |(_, sale)| sale.as_ref().map(|(period, _)| Json(period)))
            .column(&sales.records, |(_, sale)| sale.as_ref().map(|(_, amount)| *amount));
        tx.run(&command).await?;
    }
    Ok(())
}
