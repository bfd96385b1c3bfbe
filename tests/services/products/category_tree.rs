//! Nested categories, and products in several of them.

use domain::CategoryId;
use products_client::{CreateCategory, CreateProduct, ProductFilter, ProductsApi, UpdateCategory, UpdateProduct};
use service::{Error, PageQuery};

use crate::products::support::{Shop, new_product};

async fn category(shop: &Shop, name: &str, parent_id: Option<CategoryId>) -> Result<CategoryId, Error> {
    let new = CreateCategory { name: name.into(), parent_id, ..Default::default() };
    Ok(shop.products.create_category(&shop.admin, new).await?.id)
}

#[tokio::test]
async fn names_are_unique_among_siblings_and_pages_list_namesakes() {
    let shop = Shop::without_consumers().await;
    for parent in ["Men", "Women"] {
        let parent = Some(category(&shop, parent, None).await.unwrap());
        category(&shop, "Shoes", parent).await.unwrap();
        assert_eq!(category(&shop, "shoes", parent).await.unwrap_err().code, "category_name_already_exists");
    }
    assert_eq!(category(&shop, "men", None).await.unwrap_err().code, "category_name_already_exists");
    let first = shop.products.categories(&shop.anyone, &PageQuery::first(2)).await.unwrap();
    let next = PageQuery { cursor: first.next_cursor, ..PageQuery::first(2) };
    let second = shop.products.categories(&shop.anyone, &next).await.unwrap();
    let names: Vec<_> = first.items.iter().chain(&second.items).map(|category| &category.name).collect();
    assert_eq!(names, ["Men", "Shoes", "Shoes", "Women"]);
}

#[tokio::test]
async fn the_tree_has_no_cycles_orphans_or_more_than_ten_levels() {
    let shop = Shop::without_consumers().await;
    let mut chain = Vec::new();
    for _ in 0..10 {
        chain.push(category(&shop, "Level", chain.last().copied()).await.unwrap());
    }
    let other = category(&shop, "Other", None).await.unwrap();
    let move_to = async |id, parent| {
        let change = UpdateCategory { parent_id: Some(Some(parent)), ..Default::default() };
        shop.products.update_category(&shop.admin, id, change).await.map_err(|error| error.fields[0].code.to_string())
    };
    assert_eq!(category(&shop, "Deep", Some(chain[9])).await.unwrap_err().fields[0].code, "too_deep");
    assert_eq!(move_to(chain[0], other).await.unwrap_err(), "too_deep");
    assert_eq!(move_to(chain[2], chain[5]).await.unwrap_err(), "cycle");
    assert_eq!(move_to(other, CategoryId::new()).await.unwrap_err(), "unknown");
    assert_eq!(move_to(chain[1], other).await.unwrap().parent_id, Some(other));
    assert_eq!(shop.products.delete_category(&shop.admin, other).await.unwrap_err().code, "category_not_empty");
}

#[tokio::test]
async fn a_product_is_listed_and_counted_once_in_all_its_categories_and_their_ancestors() {
    let shop = Shop::without_consumers().await;
    let clothes = category(&shop, "Clothes", None).await.unwrap();
    let hats = category(&shop, "Hats", Some(clothes)).await.unwrap();
    let winter = category(&shop, "Winter", Some(clothes)).await.unwrap();
    let cap = shop.create(CreateProduct { category_ids: Some(vec![hats, winter]), ..new_product("CAP", 1) }).await;
    shop.create(CreateProduct { category_id: Some(clothes), ..new_product("BELT", 1) }).await;
    assert_eq!(cap.category_id, Some(hats));

    let facets = shop.products.facets(&shop.anyone, &ProductFilter::default()).await.unwrap();
    let counts: Vec<_> = facets.categories.iter().map(|counted| (counted.category_id, counted.count)).collect();
    assert_eq!(counts, [(clothes, 2), (hats, 1), (winter, 1)]);
    for (id, names) in [(clothes, &["Product BELT", "Product CAP"][..]), (winter, &["Product CAP"])] {
        assert_eq!(shop.listed(&ProductFilter { category: Some(id), ..Default::default() }).await, names);
        let pages = shop.products.products_by_categories(&shop.anyone, &[id], &PageQuery::default()).await.unwrap();
        assert_eq!(pages[0].products.items.iter().map(|product| product.name.as_str()).collect::<Vec<_>>(), names);
        let facets = shop.products.facets_by_categories(&shop.anyone, &[id]).await.unwrap();
        assert_eq!(facets[0].facets.total_count as usize, names.len());
    }
    let both = ProductFilter { category: Some(clothes), categories: Some(vec![winter]), ..Default::default() };
    assert_eq!(shop.listed(&both).await, ["Product CAP"]);
    assert!(shop.listed(&ProductFilter { category: Some(CategoryId::new()), ..both }).await.is_empty());
    assert_eq!(shop.products.delete_category(&shop.admin, winter).await.unwrap_err().code, "category_not_empty");

    let main = UpdateProduct { category_id: Some(Some(clothes)), ..Default::default() };
    assert_eq!(shop.update(cap.id, main).await.unwrap().category_ids, [clothes, winter]);
}
