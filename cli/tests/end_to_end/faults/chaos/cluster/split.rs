//! Split scenario: orders runs on a PostgreSQL cluster of its own.

use testkit::{PrivatePostgres, connect};

use super::deployment::{Deployment, MAIN, create_database};
use super::load::Load;

pub async fn run() {
    let (main, own) = tokio::join!(PrivatePostgres::start(), PrivatePostgres::start());
    let mut shop = Deployment::on(&main).await;
    let orders_url = create_database(&own, "orders").await;
    shop.set("ORDERS_DATABASE_URL", &orders_url);
    shop.open().await;

    let load = Load::start(&shop).await;
    load.confirms(40).await;
    load.note("importing the tables of orders for the oracle");
    import_orders(&main.url(MAIN), &orders_url).await;
    let failures = load.finish(&shop, "Orders on a PostgreSQL cluster of its own").await;
    assert!(failures.is_empty(), "{failures:#?}");
}

/// Makes the tables of orders readable in the main database with `postgres_fdw`, because the oracle's rules join across
/// services. Only the owner can use them. Fails if `migrate up` created the schema in the main database too.
async fn import_orders(main_url: &str, orders_url: &str) {
    let url = reqwest::Url::parse(orders_url).expect("a URL");
    let (port, user, password) = (url.port().expect("a port"), url.username(), url.password().expect("a password"));
    let sql = format!(
        "CREATE EXTENSION postgres_fdw;
         CREATE SERVER orders FOREIGN DATA WRAPPER postgres_fdw
             OPTIONS (host '127.0.0.1', port '{port}', dbname 'orders');
         CREATE USER MAPPING FOR CURRENT_USER SERVER orders OPTIONS (user '{user}', password '{password}');
         CREATE SCHEMA orders;
         IMPORT FOREIGN SCHEMA orders FROM SERVER orders INTO orders OPTIONS (import_generated 'false')"
    );
    connect(main_url).await.batch_execute(&sql).await.expect("import the tables of orders");
}
