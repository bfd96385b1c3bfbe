//! The database reference, from the catalog of a migrated PostgreSQL. `tables.sql` writes each schema's section.

use database::migrate::Migrations;
use testkit::TestDatabase;

const INTRODUCTION: &str = "# Database

<!-- Generated from a migrated database by ./prost generate. Do not edit. -->

These are the tables and triggers after all migrations. They can change in any release, so integrate through the
[GraphQL API](graphql.md) or [events](events.md). Partitions and non-unique indexes are left out: `\\d SCHEMA.TABLE` in
`prost psql` shows the indexes, and `\\sf SCHEMA.FUNCTION` a trigger's function.

Each schema belongs to one service, except `messaging`, which holds the queues. Analytics has a database of its own.
Migrations are in the `migrations` folder of the owner's crate.

| Schema | Owner |
|---|---|
";

/// Returns the page.
pub async fn page() -> String {
    let schemas = [
        users::migrations(),
        products::migrations(),
        cart::migrations(),
        orders::migrations(),
        payments::migrations(),
        messaging::migrations(),
    ]
    .map(Result::unwrap);
    let analytics_schemas = [analytics::migrations().unwrap()];
    let main = TestDatabase::new(&schemas).await;
    let analytics = main.sibling(&analytics_schemas).await;

    let (mut index, mut sections) = (INTRODUCTION.to_owned(), String::new());
    for (database, schemas) in [(&main, &schemas[..]), (&analytics, &analytics_schemas[..])] {
        for migrations in schemas {
            index += &format!("| [{0}](#{0}) | {1} |\n", migrations.schema(), migrations.service());
            sections += &section(database, migrations).await;
        }
    }
    index + &sections
}

async fn section(database: &TestDatabase, migrations: &Migrations) -> String {
    let (names, scripts): (Vec<String>, Vec<&str>) =
        migrations.list().iter().map(|one| (format!("{:04}_{}", one.version, one.name), one.up.as_str())).unzip();
    let owner = database.owner().await;
    let settings = format!("SET search_path = {}; SET timezone = 'UTC'", migrations.schema());
    owner.batch_execute(&settings).await.unwrap();
    owner.query_one(include_str!("tables.sql"), &[&names, &scripts]).await.unwrap().get(0)
}
