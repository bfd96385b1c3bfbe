//! Tests of the database schema and the SQL statements.

use database::migrate::{self, DataLoss};
use testkit::{TestDatabase, prepare_all};

use crate::products::support::Shop;

#[tokio::test]
async fn every_statement_fits_the_schema() {
    let shop = Shop::without_consumers().await;
    let database = shop.db.database(products::SERVICE, products::SCHEMA);
    prepare_all(&database, &[products::statements(), shop_import::statements()].concat()).await;
    let tables = [products::lifecycle::TABLES, shop_import::lifecycle::TABLES].concat();
    database::startup::check(&database, &products::migrations().unwrap(), &tables).await.unwrap();
}

#[tokio::test]
async fn migrations_can_be_applied_reverted_and_reapplied() {
    let db = TestDatabase::empty().await;
    let (owner, migrations) = (db.owner().await, products::migrations().unwrap());
    let all = migrations.list().len();
    for _ in 0..2 {
        assert_eq!(migrate::up(&owner, std::slice::from_ref(&migrations)).await.unwrap().len(), all);
        assert!(migrate::up(&owner, std::slice::from_ref(&migrations)).await.unwrap().is_empty());
        let refusal = migrate::down(&owner, &migrations, 0, DataLoss::Refuse).await;
        assert!(refusal.is_err(), "the migration discards data");
        assert_eq!(migrate::down(&owner, &migrations, 0, DataLoss::Allow).await.unwrap().len(), all);
    }
}

/// Columns that a reservation changes must not be indexed, so that PostgreSQL can use HOT updates.
#[tokio::test]
async fn no_index_includes_stock_columns() {
    let shop = Shop::without_consumers().await;
    let sql = "SELECT pg_get_indexdef(indexrelid) AS definition FROM pg_index
        WHERE indrelid = 'catalog.products'::regclass";
    let rows = shop.owner.query(sql, &[]).await.unwrap();
    assert!(rows.len() > 4);
    for row in rows {
        let definition: String = row.get("definition");
        assert!(!definition.contains("stock_quantity"), "{definition}");
    }
}
