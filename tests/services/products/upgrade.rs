//! Products of release 0.1.0 open after the migrations, and its processes can still write them.

use database::migrate::{self, Migrations};
use domain::{CorrelationId, ProductId};
use products::Products;
use products_client::{GroupsApi, ProductFilter, ProductsApi, StockPolicy};
use service::{Caller, PageQuery};
use testkit::TestDatabase;

const RELEASED_MIGRATIONS: usize = 13;
/// The released statements.
const INSERT: &str = "INSERT INTO products
        (id, name, sku, price, currency, description, stock_quantity, category_id, image_url, supplier_id, images,
         category_name)
    VALUES ($1, 'Żubrówka', $2, 9.50, 'EUR', NULL, 3, NULL, NULL, NULL, '{}', NULL)";
const UPDATE: &str = "UPDATE products SET name = 'Rosé', price = 8, version = version + 1 WHERE id = $1";
const SEARCH: &str = "SELECT count(*) FROM products WHERE search @@ plainto_tsquery('english', 'Rosé')";

#[tokio::test]
async fn released_rows_and_released_writers_get_groups_slugs_and_search_words() {
    let db = TestDatabase::empty().await;
    let (owner, all) = (db.owner().await, products::migrations().unwrap());
    let released = all.list()[..RELEASED_MIGRATIONS].to_vec();
    migrate::up(&owner, &[Migrations::checked(products::SERVICE, products::SCHEMA, released).unwrap()]).await.unwrap();
    let database = db.database(products::SERVICE, products::SCHEMA);
    let old_process = database.write_autocommit().await.unwrap();
    let ids = [ProductId::new(), ProductId::new(), ProductId::new()];
    old_process.execute(INSERT, &[&ids[0], &"A"]).await.unwrap();
    old_process.execute(INSERT, &[&ids[1], &"B"]).await.unwrap();
    migrate::up(&owner, &[all]).await.unwrap();
    old_process.execute(INSERT, &[&ids[2], &"C"]).await.unwrap();
    old_process.execute(UPDATE, &[&ids[1]]).await.unwrap();
    assert_eq!(old_process.query_one(SEARCH, &[]).await.unwrap().get::<_, i64>(0), 1);

    let (service, anyone) =
        (Products::new(database, crate::products::support::default_config()), Caller::anonymous(CorrelationId::new()));
    let filter = ProductFilter { q: Some("zubrowka".into()), grouped: Some(true), ..Default::default() };
    let found = service.products(&anyone, &filter, &PageQuery::default()).await.unwrap().items;
    assert_eq!(found.iter().map(|product| product.id).collect::<Vec<_>>(), [ids[0], ids[2]]);
    assert!(found.iter().all(|one| !one.draft && one.stock_policy == StockPolicy::Tracked && one.stock_quantity == 3));
    assert_eq!(service.group_by_slug(&anyone, "zubrowka").await.unwrap().id, found[0].group_id);
    let renamed = service.product(&anyone, ids[1]).await.unwrap().group_id;
    let groups = service.groups_by_ids(&anyone, &[renamed, found[1].group_id]).await.unwrap();
    assert!(groups.len() == 2 && groups.iter().any(|group| group.name == "Rosé"), "{groups:?}");
    let history = owner.query_one("SELECT count(*) FROM catalog.price_history WHERE price = 9.50", &[]).await;
    assert_eq!(history.unwrap().get::<_, i64>(0), 1);
}
