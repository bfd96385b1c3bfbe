//! Tests of seeding the demo catalogue.

use events::ProductCreated;
use products_client::demo_data::DemoDataApi;
use products_client::{Precondition, ProductFilter, ProductsApi, UpdateCategory, UpdateProduct};
use service::PageQuery;

use crate::products::support::Shop;

#[tokio::test]
async fn the_demo_catalogue_is_seeded_once() {
    let shop = Shop::without_consumers().await;
    let count = 217;
    let (first, second) = tokio::join!(products::seed(&shop.products), products::seed(&shop.products));
    let (first, second) = (first.unwrap(), second.unwrap());
    assert_eq!(first.products + second.products, count as u64);
    assert_eq!(first.categories + second.categories, 9);
    assert_eq!(first.pictures + second.pictures, 624);
    assert_eq!(shop.published::<ProductCreated>().await.len(), count);

    let page = shop.products.products(&shop.anyone, &ProductFilter::default(), &PageQuery::first(20)).await.unwrap();
    for product in &page.items {
        assert!(product.category_id.is_some() && product.description.is_some());
        let file = product.image_url.as_deref().unwrap().strip_prefix("/images/").unwrap();
        let picture = shop.products.picture(&shop.anyone, file, Default::default()).await.unwrap();
        assert_eq!(picture.content_type, "image/svg+xml");
        assert!(picture.bytes.starts_with(b"<svg"), "{file}");
        let history = shop.products.stock_history(&shop.admin, product.id, &PageQuery::default()).await.unwrap();
        let opened: i32 = history.items.iter().map(|entry| entry.change).sum();
        assert_eq!(opened, product.stock_quantity);
    }
    let categories: std::collections::HashSet<_> = page.items.iter().map(|product| product.category_id).collect();
    assert!(categories.len() > 3, "the newest products span several categories");
    assert_eq!(
        shop.products.picture(&shop.anyone, "nothing.svg", Default::default()).await.unwrap_err().code,
        "picture_not_found"
    );
}

#[tokio::test]
async fn a_second_seed_keeps_admin_changes() {
    let shop = Shop::without_consumers().await;
    products::seed(&shop.products).await.unwrap();
    let page = shop.products.products(&shop.anyone, &ProductFilter::default(), &PageQuery::first(2)).await.unwrap();
    let [gone, renamed] = &page.items[..] else { panic!("two products") };
    shop.products.delete_product(&shop.admin, gone.id).await.unwrap();
    let change = UpdateProduct { name: Some("Mine".into()), ..Default::default() };
    shop.products.update_product(&shop.admin, renamed.id, Precondition::Exists, change).await.unwrap();
    let change = UpdateCategory { name: Some("My department".into()), ..Default::default() };
    shop.products.update_category(&shop.admin, renamed.category_id.unwrap(), change).await.unwrap();

    let again = products::seed(&shop.products).await.unwrap();
    assert_eq!((again.categories, again.products, again.pictures), (0, 0, 0));
    assert_eq!(shop.products.product(&shop.anyone, gone.id).await.unwrap_err().code, "product_not_found");
    assert_eq!(shop.products.product(&shop.anyone, renamed.id).await.unwrap().name, "Mine");
}

#[tokio::test]
async fn removing_the_demo_keeps_what_the_merchant_made_their_own() {
    let shop = Shop::without_consumers().await;
    let seeded = products::seed(&shop.products).await.unwrap();
    let page = shop.products.products(&shop.anyone, &ProductFilter::default(), &PageQuery::first(2)).await.unwrap();
    let [restocked, renamed] = &page.items[..] else { panic!("two products") };
    shop.adjust(restocked.id, 3).await.unwrap();
    shop.update(renamed.id, UpdateProduct { name: Some("Mine".into()), ..Default::default() }).await.unwrap();
    let own = shop.product("OWN-1", 1).await;

    let found = shop.products.demo_data(&shop.admin).await.unwrap();
    assert_eq!(u64::try_from(found.variants).unwrap(), seeded.products - 1);
    assert_eq!(shop.products.remove_demo_data(&shop.admin).await.unwrap(), found);
    assert_eq!(shop.products.remove_demo_data(&shop.admin).await.unwrap().variants, 0);
    assert_eq!(products::seed(&shop.products).await.unwrap().products, 0);

    let left = shop.products.products(&shop.anyone, &ProductFilter::default(), &PageQuery::first(9)).await.unwrap();
    assert_eq!(left.items.iter().map(|product| product.id).collect::<Vec<_>>(), [own.id, renamed.id]);
    let sql = "SELECT count(*) FROM catalog.categories WHERE deleted_at IS NULL";
    assert_eq!(shop.owner.query_one(sql, &[]).await.unwrap().get::<_, i64>(0), 1);
}
