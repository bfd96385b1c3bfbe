//! The tables' lifecycle declarations match the migrated databases.

use database::lifecycle::{ExcludesTests, Personal, Table};

use crate::support::{Shop, Transport};

/// Every table as `schema.name`, with its columns.
pub const TABLES: &str = "SELECT relnamespace::regnamespace || '.' || relname, array_agg(attname::text)
    FROM pg_class c JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND NOT attisdropped
    WHERE relkind IN ('r', 'p') AND NOT relispartition
      AND relnamespace::regnamespace::text NOT IN ('pg_catalog', 'information_schema') GROUP BY 1";

/// Returns the declaration of the table `schema.name`.
pub fn declared(name: &str) -> Table {
    let name = name.replace("catalog.", "products.").replace("public.", "analytics.");
    let mut tables = prost::declared_tables().into_iter();
    let found = tables.find(|(service, table)| name == format!("{service}.{}", table.name));
    found.unwrap_or_else(|| panic!("{name} declares no lifecycle: add it to its crate's lifecycle::TABLES")).1
}

#[tokio::test]
async fn every_table_declares_its_lifecycle() {
    let shop = Shop::migrated(Transport::Postgres).await;
    let mut rows = Vec::new();
    for database in [shop.database.owner().await, testkit::connect(shop.analytics_url()).await] {
        rows.extend(database.query(TABLES, &[]).await.expect("list the tables"));
    }
    for row in &rows {
        let (name, columns): (&str, Vec<&str>) = (row.get(0), row.get(1));
        let table = declared(name);
        if let Personal(personal, ..) = table.data {
            assert_eq!(personal.split(' ').find(|column| !columns.contains(column)), None, "no such column in {name}");
        }
        assert!(!columns.contains(&"test") || table.live == ExcludesTests, "{name} has test rows");
    }
    assert_eq!(prost::declared_tables().len(), rows.len(), "a table is declared twice, or does not exist");
}
