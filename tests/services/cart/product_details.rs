//! Tests of the product details in the read model.

use cart::catalogue::ProductDetails;
use domain::{CategoryId, ProductGroupId, ProductId};
use events::ProductCreated;
use products_client::Product;
use tokio_postgres::types::Json;

use crate::cart::support::{Shop, created, eur};

/// Returns a product's details, unless they are stale.
async fn details(shop: &Shop, id: ProductId) -> Option<ProductDetails> {
    let db = shop.database.read().await.expect("connected");
    let sql = "SELECT details FROM products WHERE product_id = $1 AND details_version = version";
    db.query_opt(sql, &[&id]).await.expect("read").map(|row| row.get::<_, Json<ProductDetails>>(0).0)
}

/// Writes a row with only the columns that the previous release knows.
async fn write_as_released(shop: &Shop, id: ProductId, version: i64) {
    let sql =
        "INSERT INTO products (product_id, name, sku, price, currency, version) VALUES ($1, 'Tea', 'T', 5, 'EUR', $2)
               ON CONFLICT (product_id) DO UPDATE SET version = excluded.version";
    let write =
        shop.database.write_statement(move |db| Box::pin(async move { db.execute(sql, &[&id, &version]).await }));
    write.await.expect("written");
}

#[tokio::test]
async fn details_come_from_events_and_are_backfilled_after_an_older_release() {
    let shop = Shop::open().await;
    let (edited, old, deleted) = (ProductId::new(), ProductId::new(), ProductId::new());
    let (group_id, main, other) = (ProductGroupId::new(), CategoryId::new(), CategoryId::new());
    let expected = ProductDetails {
        group_id: Some(group_id),
        category_ids: vec![main, other],
        tax_class: Some("reduced-rate".to_owned()),
        shipping_class: Some("bulky".to_owned()),
        weight_grams: Some(250),
        needs_no_shipping: true,
        on_sale: false,
        rules: Default::default(),
    };
    let event = ProductCreated {
        group_id: Some(group_id),
        category_id: Some(main),
        other_category_ids: vec![other],
        tax_class: expected.tax_class.clone(),
        shipping_class: expected.shipping_class.clone(),
        weight_grams: Some(250),
        needs_no_shipping: true,
        ..created(edited, "5.00")
    };
    shop.deliver_event(&event, 1).await;
    assert_eq!(details(&shop, edited).await.as_ref(), Some(&expected));

    let from_old_event = ProductId::new();
    shop.deliver_event(&ProductCreated { group_id: None, ..created(from_old_event, "5.00") }, 2).await;
    for id in [edited, old, deleted] {
        write_as_released(&shop, id, 2).await;
    }
    let living = [edited, old, from_old_event];
    for id in living {
        assert_eq!(details(&shop, id).await, None);
        shop.catalogue.put(Product {
            version: 2,
            group_id,
            category_ids: vec![main, other],
            tax_class: expected.tax_class.clone(),
            shipping_class: expected.shipping_class.clone(),
            weight_grams: Some(500),
            requires_shipping: false,
            ..Product::new(id, "Tea", "T", eur("5.00"))
        });
    }

    assert_eq!(shop.carts.backfill_product_details().await.expect("backfilled"), 4);
    for id in living {
        assert_eq!(details(&shop, id).await, Some(ProductDetails { weight_grams: Some(500), ..expected.clone() }));
    }
    assert_eq!(details(&shop, deleted).await, Some(ProductDetails::default()));
    assert_eq!(shop.carts.backfill_product_details().await.expect("backfilled"), 0);
}
