//! Metadata, lookups and bulk updates by SKU, and the change feed.

use domain::{Metadata, MetadataChange};
use events::{ProductUpdated, StockChanged};
use products_client::costs::{CostKey, CostLookup, CostsApi};
use products_client::sync::{ProductSyncApi, SkuLookup, SkuResult, SkuUpdate, SkuUpdates};
use products_client::{CreateProduct, GroupsApi, ProductsApi, StockPolicy, UpdateGroup, UpdateProduct};
use service::changes::ChangeQuery;
use service::{IdempotencyKey, PageQuery};

use crate::products::support::{Order, Shop, euros, new_product, stock};

fn stock_item(sku: &str, units: i32) -> SkuUpdate {
    SkuUpdate { sku: sku.to_owned(), stock_quantity: Some(units), ..SkuUpdate::default() }
}

async fn update(shop: &Shop, items: Vec<SkuUpdate>) -> Vec<SkuResult> {
    shop.products.update_by_sku(&shop.admin, SkuUpdates { items, reason: None }).await.unwrap()
}

/// Reads the feed to its end, and advances the cursor. Returns the SKUs, with a minus before those that were deleted.
async fn changes(shop: &Shop, query: &mut ChangeQuery) -> Vec<String> {
    let mut skus = Vec::new();
    loop {
        let page = shop.products.product_changes(&shop.admin, query).await.unwrap();
        for change in page.changes {
            assert_eq!(change.deleted, change.product.is_none());
            skus.push(if change.deleted { format!("-{}", change.sku) } else { change.sku });
        }
        query.cursor = Some(page.cursor);
        if !page.has_more {
            return skus;
        }
    }
}

#[tokio::test]
async fn metadata_merges_and_only_the_public_list_is_part_of_the_product() {
    let shop = Shop::without_consumers().await;
    let (metadata, private_metadata) =
        (vec![MetadataChange::set("origin", "Uji")], vec![MetadataChange::set("cost", "secret")]);
    let product = shop.create(CreateProduct { metadata, private_metadata, ..new_product("A", 1) }).await;
    let cached = async || shop.products.product(&shop.anyone, product.id).await.unwrap();
    assert_eq!((product.metadata.get("origin"), product.version), (Some("Uji"), 1));
    assert!(!serde_json::to_string(&cached().await).unwrap().contains("secret"));

    let private = UpdateProduct { private_metadata: vec![MetadataChange::set("bin", "7")], ..Default::default() };
    assert_eq!(shop.update(product.id, private).await.unwrap(), product);
    assert!(shop.published::<ProductUpdated>().await.is_empty());
    let metadata = vec![MetadataChange::remove("origin"), MetadataChange::set("year", "2026")];
    let changed = shop.update(product.id, UpdateProduct { metadata, ..Default::default() }).await.unwrap();
    assert_eq!((&changed.metadata, changed.version), (&Metadata::from_iter([("year", "2026")]), 2));
    assert_eq!(cached().await, changed);

    let invalid = UpdateProduct { metadata: vec![MetadataChange::set("", "x")], ..Default::default() };
    assert_eq!(shop.update(product.id, invalid).await.unwrap_err().fields[0].field, "metadata[0].key");
    let ids = [product.id];
    let found = shop.products.private_metadata(&shop.admin, &ids).await.unwrap();
    assert_eq!(found[0].private_metadata, Metadata::from_iter([("bin", "7"), ("cost", "secret")]));
}

#[tokio::test]
async fn a_lookup_finds_exact_skus_and_hides_drafts_from_shoppers() {
    let shop = Shop::without_consumers().await;
    let published = shop.product("A", 1).await;
    shop.create(CreateProduct { draft: Some(true), ..new_product("DRAFT", 1) }).await;
    let deleted = shop.product("GONE", 1).await;
    shop.products.delete_product(&shop.admin, deleted.id).await.unwrap();
    let lookup = || SkuLookup { skus: ["A", "A", "a", "DRAFT", "GONE", "\0"].map(str::to_owned).to_vec() };
    assert_eq!(shop.products.products_by_sku(&shop.anyone, lookup()).await.unwrap(), [published]);
    assert_eq!(shop.products.products_by_sku(&shop.admin, lookup()).await.unwrap().len(), 2);
    let too_many = SkuLookup { skus: vec!["A".to_owned(); 1001] };
    assert_eq!(shop.products.products_by_sku(&shop.anyone, too_many).await.unwrap_err().code, "validation_failed");
}

#[tokio::test]
async fn a_bulk_update_writes_good_items_and_reports_the_others() {
    let shop = Shop::without_consumers().await;
    let mut products = Vec::new();
    for sku in ["BOTH", "STOCK", "PRICE", "SAME", "SOLD", "NEGATIVE", "SALE"] {
        let product = shop.product(sku, 5).await;
        products.push(shop.products.product(&shop.anyone, product.id).await.unwrap());
    }
    let price = Some(euros("6.00"));
    let items = vec![
        SkuUpdate { price, expected_stock_quantity: Some(5), ..stock_item("BOTH", 8) },
        stock_item("STOCK", 0),
        SkuUpdate { price, ..stock_item("PRICE", 5) },
        SkuUpdate { price: Some(euros("5.00")), ..stock_item("SAME", 5) },
        SkuUpdate { price, expected_stock_quantity: Some(6), ..stock_item("SOLD", 9) },
        stock_item("NEGATIVE", -1),
        SkuUpdate { compare_at_price: Some(Some(euros("4.00"))), ..stock_item("SALE", 9) },
        stock_item("UNKNOWN", 1),
        stock_item("STOCK", 3),
    ];
    let keyed = shop.admin.with_idempotency_key(Some(IdempotencyKey::new("k1").unwrap()));
    let updates = SkuUpdates { items, reason: Some("stock-take".to_owned()) };
    let results = shop.products.update_by_sku(&keyed, updates.clone()).await.unwrap();
    assert_eq!(shop.products.update_by_sku(&keyed, updates).await.unwrap(), results);
    let outcome = |result: &SkuResult| {
        result.error.as_ref().map_or_else(|| result.changed.to_string(), |error| error.error.to_string())
    };
    let invalid = "validation_failed";
    assert_eq!(
        results.iter().map(outcome).collect::<Vec<_>>(),
        ["true", "true", "true", "false", "stock_changed", invalid, invalid, "product_not_found", invalid]
    );

    let changed = [(8, "6.00", 2), (0, "5.00", 1), (5, "6.00", 2)];
    for (index, product) in products.iter().enumerate() {
        let (units, price, version) = changed.get(index).copied().unwrap_or((5, "5.00", 1));
        let now = shop.products.product(&shop.anyone, product.id).await.unwrap();
        assert_eq!((now.stock_quantity, now.price, now.version), (units, euros(price), version), "{}", now.sku);
        assert_eq!(shop.stock_of(product.id).await, stock(units.into(), 0, 0));
    }
    let events = shop.published::<ProductUpdated>().await;
    let mut flags: Vec<_> = events.iter().map(|event| (event.sku.as_str(), event.stock_change)).collect();
    flags.sort_by_key(|flag| flag.0);
    assert_eq!(flags, [("BOTH", Some(StockChanged::Also)), ("PRICE", None), ("STOCK", Some(StockChanged::Only))]);
    let history = shop.products.stock_history(&shop.admin, products[0].id, &PageQuery::default()).await.unwrap();
    assert_eq!((history.items[0].change, history.items[0].reason.as_str()), (3, "stock-take"));
    assert_eq!(shop.products.past_prices(&shop.admin, &[products[0].id]).await.unwrap().len(), 1);
}

#[tokio::test]
async fn an_expected_version_survives_a_stock_change_but_not_a_price_change() {
    let shop = Shop::without_consumers().await;
    let product = shop.product("A", 5).await;
    let item = |price| SkuUpdate {
        sku: "A".into(),
        price: Some(euros(price)),
        expected_version: Some(product.version),
        ..SkuUpdate::default()
    };
    shop.adjust(product.id, -1).await.unwrap();
    assert!(update(&shop, vec![item("6.00")]).await[0].changed);
    let refused = update(&shop, vec![item("7.00")]).await.remove(0);
    assert_eq!(refused.error.unwrap().error, "product_changed");
    assert_eq!(shop.products.product(&shop.anyone, product.id).await.unwrap().price, euros("6.00"));
}

#[tokio::test]
async fn a_bulk_update_sets_and_removes_cost_and_shipping_data() {
    let shop = Shop::without_consumers().await;
    let id = shop.product("A", 5).await.id;
    let text = |text: &str| Some(Some(text.to_owned()));
    let costed = SkuUpdate { cost: Some(Some(euros("2.00"))), ..stock_item("A", 5) };
    let described = SkuUpdate {
        weight_grams: Some(Some(250)),
        barcode: text("4001"),
        tariff_code: text("6109.10"),
        origin_country: text("PT"),
        ..costed.clone()
    };
    let invalid = SkuUpdate { cost: Some(None), tariff_code: text("61"), ..costed.clone() };
    let cleared = SkuUpdate { barcode: Some(None), ..stock_item("A", 5) };
    for (item, changes) in
        [(costed.clone(), true), (costed, false), (described, true), (invalid, false), (cleared, true)]
    {
        assert_eq!(update(&shop, vec![item.clone()]).await[0].changed, changes, "{item:?}");
    }
    let now = shop.products.product(&shop.anyone, id).await.unwrap();
    assert_eq!((now.version, now.weight_grams, now.barcode), (4, Some(250), None));
    assert_eq!((now.tariff_code.as_deref(), now.origin_country.as_deref()), (Some("610910"), Some("PT")));
    let lookup = CostLookup { items: vec![CostKey { product_id: id, at: None }] };
    assert_eq!(shop.products.product_costs(&shop.admin, lookup).await.unwrap()[0].cost, Some(euros("2.00")));
}

#[tokio::test]
async fn a_thousand_skus_change_in_one_call_and_each_is_listed_once() {
    let shop = Shop::without_consumers().await;
    let catalogue = "INSERT INTO catalog.products (id, name, sku, price, currency, stock_quantity)
        SELECT gen_random_uuid(), 'Tea ' || n, 'S' || n, 5, 'EUR', 0 FROM generate_series(1, 1000) n";
    shop.owner.batch_execute(catalogue).await.unwrap();
    let mut query = ChangeQuery::default();
    assert_eq!(changes(&shop, &mut query).await.len(), 1000);

    let item = |n: i32| SkuUpdate { price: Some(euros("6.00")), ..stock_item(&format!("S{n}"), n) };
    assert!(update(&shop, (1..=1000).map(item).collect()).await.iter().all(|result| result.changed));
    assert_eq!(changes(&shop, &mut query).await.len(), 1000);
    let too_many = SkuUpdates { items: (1..=1001).map(item).collect(), reason: None };
    assert_eq!(shop.products.update_by_sku(&shop.admin, too_many).await.unwrap_err().code, "validation_failed");
}

#[tokio::test]
async fn the_feed_lists_sales_edits_and_deletions() {
    let shop = Shop::with_consumers(1).await;
    let a = shop.create(CreateProduct { stock_policy: Some(StockPolicy::Backorder), ..new_product("A", 1) }).await;
    let b = shop.product("B", 1).await;
    let mut query = ChangeQuery { limit: Some(1), cursor: None };
    assert_eq!(changes(&shop, &mut query).await, ["A", "B"]);
    assert!(changes(&shop, &mut query).await.is_empty());

    shop.publish(vec![Order::new().placed(&[(&a, 3)])]).await;
    shop.settle().await;
    assert_eq!(changes(&shop, &mut query).await, ["A"]);
    update(&shop, vec![stock_item("A", 4)]).await;
    assert_eq!(shop.stock_of(a.id).await, stock(4, 3, 0), "the history also covers the backordered units");
    assert_eq!(changes(&shop, &mut query).await, ["A"]);

    let safety = UpdateGroup { manufacturer: Some(Some("Kiln Ltd".to_owned())), ..Default::default() };
    shop.products.update_group(&shop.admin, b.group_id, safety).await.unwrap();
    assert_eq!(changes(&shop, &mut query).await, ["B"]);
    shop.products.delete_product(&shop.admin, b.id).await.unwrap();
    assert_eq!(changes(&shop, &mut query).await, ["-B"]);

    query.cursor = Some(service::pagination::encode(&("orders", 0)).unwrap());
    assert_eq!(shop.products.product_changes(&shop.admin, &query).await.unwrap_err().code, "invalid_cursor");
}

#[tokio::test]
async fn the_feed_neither_waits_for_nor_misses_a_late_commit() {
    let shop = Shop::without_consumers().await;
    let mut query = ChangeQuery::default();
    shop.product("LISTED", 1).await;
    assert_eq!(changes(&shop, &mut query).await, ["LISTED"]);
    shop.product("UNLISTED", 1).await;

    let late = shop.db.owner().await;
    late.batch_execute("BEGIN; UPDATE catalog.products SET stock_quantity = 7").await.unwrap();
    shop.product("EARLY", 1).await;
    assert_eq!(changes(&shop, &mut query).await, ["EARLY"]);
    late.batch_execute("COMMIT").await.unwrap();
    assert_eq!(changes(&shop, &mut query).await, ["LISTED", "UNLISTED"]);
}
