//! Slugs, orders and rules of categories.

use products_client::{
    Category, CategoryRules, CategorySort, CreateCategory, CreateProduct, ProductFilter, ProductSort, ProductsApi,
    UpdateCategory, UpdateProduct,
};
use service::PageQuery;

use crate::products::support::{Shop, euros, new_product};

fn named(name: &str, parent: Option<&Category>) -> CreateCategory {
    CreateCategory { name: name.into(), parent_id: parent.map(|parent| parent.id), ..Default::default() }
}

async fn create(shop: &Shop, new: CreateCategory) -> Category {
    shop.products.create_category(&shop.admin, new).await.unwrap()
}

fn in_category(slug: &str) -> ProductFilter {
    ProductFilter { category_slug: Some(slug.into()), ..Default::default() }
}

/// Reads a list in pages of two.
async fn skus(shop: &Shop, filter: &ProductFilter) -> String {
    let (mut skus, mut query) = (String::new(), PageQuery::first(2));
    loop {
        let page = shop.products.products(&shop.anyone, filter, &query).await.unwrap();
        skus.extend(page.items.into_iter().map(|product| product.sku));
        query.cursor = page.next_cursor;
        if query.cursor.is_none() {
            return skus;
        }
    }
}

#[tokio::test]
async fn slugs_are_generated_and_unique() {
    let shop = Shop::without_consumers().await;
    let women = create(&shop, named("Women", None)).await;
    for (name, parent, slug) in [
        ("Men’s Hats & Caps", None, "mens-hats-caps"),
        ("Shoes", None, "shoes"),
        ("Shoes!", None, "shoes-1"),
        ("Shoes", Some(&women), "women-shoes"),
        ("All", None, "all-1"),
        ("抹茶", None, "抹茶"),
        ("%", None, "category"),
    ] {
        let created = create(&shop, named(name, parent)).await;
        assert_eq!(shop.products.category_by_slug(&shop.anyone, slug).await, Ok(created));
    }
    let update = async |change| shop.products.update_category(&shop.admin, women.id, change).await;
    let slug = |slug: Option<&str>| UpdateCategory { slug: Some(slug.map(str::to_owned)), ..Default::default() };
    assert_eq!(
        update(UpdateCategory { name: Some("Ladies".into()), ..Default::default() }).await.unwrap().slug,
        "women"
    );
    assert_eq!(update(slug(Some("shoes"))).await.unwrap_err().code, "slug_already_exists");
    assert_eq!(update(slug(None)).await.unwrap().slug, "ladies");
    let image_url = Some(Some(format!("/pictures/{}.png", "a".repeat(64))));
    assert_eq!(
        update(UpdateCategory { image_url, ..Default::default() }).await.unwrap_err().fields[0].field,
        "image_url"
    );
}

#[tokio::test]
async fn a_manual_order_is_followed_by_the_newest_products() {
    let shop = Shop::without_consumers().await;
    let id = create(&shop, named("Tea", None)).await.id;
    let mut groups = Vec::new();
    for sku in ["A", "B", "C", "D", "E", "F"] {
        let image_url = Some(format!("/images/{sku}.svg"));
        groups.push(
            shop.create(CreateProduct { category_id: Some(id), image_url, ..new_product(sku, 1) }).await.group_id,
        );
    }
    let outsider = shop.product("X", 1).await.group_id;
    let product_order = Some(vec![groups[1], outsider, groups[4], groups[0]]);
    let change = UpdateCategory { sort: Some(Some(CategorySort::Manual)), product_order, ..Default::default() };
    shop.products.update_category(&shop.admin, id, change).await.unwrap();

    for grouped in [None, Some(true)] {
        assert_eq!(skus(&shop, &ProductFilter { grouped, ..in_category("tea") }).await, "BEAFDC");
    }
    assert_eq!(skus(&shop, &ProductFilter { sort: Some(ProductSort::Newest), ..in_category("tea") }).await, "FEDCBA");
    assert_eq!(skus(&shop, &in_category("unknown")).await, "");
    let pages = shop.products.products_by_categories(&shop.anyone, &[id], &PageQuery::first(1)).await.unwrap();
    assert_eq!(pages[0].products.items[0].sku, "B");
    assert_eq!(shop.products.category_covers(&shop.anyone, &[id]).await.unwrap()[0].url, "/images/B.svg");
}

#[tokio::test]
async fn rules_fill_lists_counts_and_parents_as_products_change() {
    let shop = Shop::without_consumers().await;
    let root = create(&shop, named("Shop", None)).await;
    let by_hand = create(&shop, named("By hand", Some(&root))).await;
    create(&shop, named("Empty", Some(&root))).await;
    let matching = |sku: &str| CreateProduct {
        tags: Some(vec!["Été".into()]),
        brand: Some("Acme".into()),
        compare_at_price: Some(euros("999.00")),
        ..new_product(sku, 1)
    };
    let first = shop.create(matching("A")).await;
    shop.create(matching("B")).await;
    shop.create(CreateProduct { brand: None, category_id: Some(by_hand.id), ..matching("C") }).await;
    shop.create(CreateProduct { tags: None, ..matching("D") }).await;
    assert_eq!(skus(&shop, &in_category("shop")).await, "C");

    let rules =
        Some(CategoryRules { tags: vec!["new".into(), "éTÉ".into()], brands: vec!["ACME".into()], on_sale: true });
    let sale = create(&shop, CreateCategory { rules, ..named("Sale", Some(&root)) }).await;
    assert_eq!(skus(&shop, &in_category("shop")).await, "CBA");
    let facets = shop.products.facets(&shop.anyone, &in_category("sale")).await.unwrap();
    let counts: Vec<_> = facets.categories.iter().map(|one| (one.category_id, one.count)).collect();
    assert_eq!((facets.total_count, counts), (2, vec![(root.id, 3), (sale.id, 2), (by_hand.id, 1)]));
    let pages = shop.products.products_by_categories(&shop.anyone, &[by_hand.id, root.id], &PageQuery::first(5)).await;
    assert_eq!(pages.unwrap().iter().map(|one| one.products.items.len()).collect::<Vec<_>>(), [1, 3]);
    assert_eq!(shop.products.largest_categories(&shop.anyone).await.unwrap().items, [sale, by_hand]);

    shop.update(first.id, UpdateProduct { compare_at_price: Some(None), ..Default::default() }).await.unwrap();
    assert_eq!(skus(&shop, &in_category("sale")).await, "B");
}
