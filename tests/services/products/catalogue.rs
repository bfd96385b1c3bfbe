//! Tests of creating, updating and deleting products and categories.

use std::sync::Arc;

use domain::{CategoryId, ProductId};
use events::{ProductCreated, ProductUpdated, StockChanged};
use products_client::{
    CreateCategory, CreateProduct, Precondition, ProductFilter, ProductsApi, StockAdjustment, UpdateCategory,
    UpdateProduct,
};
use service::{Error, IdempotencyKey, PageQuery};

use crate::products::support::{Shop, euros, new_product};

fn code(result: Result<impl std::fmt::Debug, Error>) -> (u16, String) {
    let error = result.unwrap_err();
    (error.status.as_u16(), error.code.into_owned())
}

fn refusal(status: u16, code: &str) -> (u16, String) {
    (status, code.to_owned())
}

#[tokio::test]
async fn a_new_product_is_readable_and_has_an_event_and_stock_history() {
    let shop = Shop::without_consumers().await;
    let category = CreateCategory { name: "Tea".into(), ..Default::default() };
    let category = shop.products.create_category(&shop.admin, category).await.unwrap();
    let new = CreateProduct {
        description: Some("A fine tea".into()),
        category_id: Some(category.id),
        image_url: Some("/images/tea.svg".into()),
        ..new_product("TEA-1", 7)
    };
    let created = shop.products.create_product(&shop.admin, new).await.unwrap();
    assert_eq!(shop.products.product(&shop.anyone, created.id).await.unwrap(), created);
    assert_eq!((created.stock_quantity, created.in_stock, created.version), (7, true, 1));
    assert_eq!((created.price, created.category_id), (euros("5.00"), Some(category.id)));

    let published = shop.published::<ProductCreated>().await;
    assert_eq!(published.len(), 1);
    assert_eq!((published[0].product_id, published[0].sku.as_str()), (created.id, "TEA-1"));
    let history = shop.products.stock_history(&shop.admin, created.id, &PageQuery::default()).await.unwrap();
    let found: Vec<_> = history.items.iter().map(|entry| (entry.change, entry.reason.as_str())).collect();
    assert_eq!(found, [(7, "initial stock")]);
    assert_eq!(history.items[0].actor, shop.admin.user_id().unwrap().to_string());
}

#[tokio::test]
async fn a_sku_is_unique_among_undeleted_products() {
    let shop = Shop::without_consumers().await;
    let first = shop.product("A", 1).await;
    let taken = refusal(409, "sku_already_exists");
    assert_eq!(code(shop.products.create_product(&shop.admin, new_product("A", 1)).await), taken);
    let other = shop.product("B", 1).await;
    let rename = UpdateProduct { sku: Some("A".into()), ..Default::default() };
    assert_eq!(code(shop.products.update_product(&shop.admin, other.id, Precondition::Exists, rename).await), taken);

    shop.products.delete_product(&shop.admin, first.id).await.unwrap();
    assert_eq!(code(shop.products.product(&shop.anyone, first.id).await), refusal(404, "product_not_found"));
    assert_eq!(code(shop.products.delete_product(&shop.admin, first.id).await), refusal(404, "product_not_found"));
    assert_eq!(shop.product("A", 1).await.version, 1);
    let published = shop.published::<ProductUpdated>().await;
    assert_eq!(published.iter().map(|event| (event.product_id, event.deleted)).collect::<Vec<_>>(), [(first.id, true)]);
}

#[tokio::test]
async fn an_edit_requires_the_current_version() {
    let shop = Shop::without_consumers().await;
    let category = CreateCategory { name: "Tea".into(), ..Default::default() };
    let category = shop.products.create_category(&shop.admin, category).await.unwrap();
    let new = CreateProduct { category_id: Some(category.id), description: Some("?".into()), ..new_product("A", 3) };
    let product = shop.products.create_product(&shop.admin, new).await.unwrap();
    let update = |seen, change| shop.products.update_product(&shop.admin, product.id, seen, change);
    let seen = Precondition::Version(product.version);

    let price_increase = UpdateProduct { price: Some(euros("6.00")), description: Some(None), ..Default::default() };
    let changed = update(seen.clone(), price_increase.clone()).await.unwrap();
    assert_eq!((changed.price, changed.description.as_deref(), changed.version), (euros("6.00"), None, 2));
    assert_eq!(
        (changed.category_id, changed.name.as_str()),
        (Some(category.id), "Product A"),
        "an omitted field is unchanged"
    );
    assert_eq!(code(update(seen.clone(), price_increase.clone()).await), refusal(412, "product_changed"));

    let again = update(Precondition::Exists, price_increase).await.unwrap();
    assert_eq!(again, changed, "nothing changed, so nothing is written");
    assert_eq!(shop.published::<ProductUpdated>().await.len(), 1);

    let nowhere = UpdateProduct { category_id: Some(Some(CategoryId::new())), ..Default::default() };
    let error = update(Precondition::Exists, nowhere).await.unwrap_err();
    assert_eq!((error.status.as_u16(), error.fields[0].field.as_str()), (422, "category_id"));
    let missing = shop.products.update_product(&shop.admin, ProductId::new(), seen, UpdateProduct::default()).await;
    assert_eq!(code(missing), refusal(404, "product_not_found"));
}

#[tokio::test]
async fn product_fields_and_stock_are_updated_atomically() {
    let shop = Shop::without_consumers().await;
    let product = shop.product("A", 3).await;
    shop.product("B", 1).await;
    let update = |change| shop.products.update_product(&shop.admin, product.id, Precondition::Exists, change);
    let changes = async || {
        let history = shop.products.stock_history(&shop.admin, product.id, &PageQuery::default()).await.unwrap();
        history.items.iter().map(|entry| (entry.change, entry.stock_quantity)).collect::<Vec<_>>()
    };
    let stock = UpdateProduct { stock_quantity: Some(9), ..Default::default() };

    let taken = UpdateProduct { sku: Some("B".into()), ..stock.clone() };
    assert_eq!(code(update(taken).await), refusal(409, "sku_already_exists"));
    assert_eq!(shop.products.product(&shop.anyone, product.id).await.unwrap(), product);
    assert_eq!(changes().await, [(3, 3)], "the refused change moved no stock");

    let both = update(UpdateProduct { name: Some("Tea".into()), ..stock.clone() }).await.unwrap();
    assert_eq!((both.name.as_str(), both.stock_quantity, both.version), ("Tea", 9, 2));
    assert_eq!(shop.products.product(&shop.anyone, product.id).await.unwrap(), both);
    assert_eq!(changes().await, [(6, 9), (3, 3)]);

    assert_eq!(update(stock).await.unwrap(), both, "nothing changed, so nothing is written");
    let none = update(UpdateProduct { stock_quantity: Some(0), ..Default::default() }).await.unwrap();
    assert_eq!((none.stock_quantity, none.in_stock, none.version), (0, false, 2));
    assert_eq!(shop.products.product(&shop.anyone, product.id).await.unwrap(), none);
    assert_eq!(changes().await, [(-9, 0), (6, 9), (3, 3)]);
    let flags: Vec<_> = shop.published::<ProductUpdated>().await.iter().map(|event| event.stock_change).collect();
    assert_eq!(flags, [Some(StockChanged::Also), Some(StockChanged::Only)]);
    assert_eq!(shop.stock_of(product.id).await.available, 0);
    for wrong in [-1, i32::MAX] {
        let change = UpdateProduct { stock_quantity: Some(wrong), ..Default::default() };
        assert_eq!(code(update(change).await), refusal(422, "validation_failed"));
    }
}

#[tokio::test]
async fn updating_a_product_is_idempotent() {
    let shop = Shop::without_consumers().await;
    let product = shop.product("A", 3).await;
    let keyed = shop.admin.with_idempotency_key(Some(IdempotencyKey::new("k1").unwrap()));
    let seen = Precondition::Version(product.version);
    let rename = |name: &str| UpdateProduct { name: Some(name.into()), stock_quantity: Some(5), ..Default::default() };
    let update = |name| shop.products.update_product(&keyed, product.id, seen.clone(), rename(name));
    let first = update("Tea").await.unwrap();
    assert_eq!(shop.adjust(product.id, -5).await.unwrap(), 0);
    assert_eq!(update("Tea").await.unwrap(), first, "the stored response is replayed although the version has changed");
    assert_eq!(shop.stock_of(product.id).await.available, 0, "the replay has no effect");
    assert_eq!(code(update("Coffee").await), refusal(422, "idempotency_key_reused"));
    let flags: Vec<_> = shop.published::<ProductUpdated>().await.iter().map(|event| event.stock_change).collect();
    assert_eq!(flags, [Some(StockChanged::Also), Some(StockChanged::Only)], "one edit and one adjustment");
}

#[tokio::test]
async fn setting_stock_is_rejected_if_it_changed_since_it_was_read() {
    let shop = Shop::without_consumers().await;
    let product = shop.product("A", 10).await;
    assert_eq!(shop.adjust(product.id, -8).await.unwrap(), 2);
    let seen = Precondition::parse(&product.etag()).expect("an entity tag");
    let update = |change| shop.products.update_product(&shop.admin, product.id, seen.clone(), change);
    let one_is_broken = UpdateProduct { stock_quantity: Some(9), ..Default::default() };
    assert_eq!(code(update(one_is_broken).await), refusal(412, "product_changed"));
    assert_eq!(shop.stock_of(product.id).await.available, 2);
    let renamed = update(UpdateProduct { name: Some("Tea".into()), ..Default::default() }).await.unwrap();
    assert_eq!((renamed.name.as_str(), renamed.stock_quantity), ("Tea", 2), "a sale does not block a rename");
}

#[tokio::test]
async fn only_one_of_two_concurrent_edits_succeeds() {
    let shop = Shop::without_consumers().await;
    let product = shop.product("A", 1).await;
    let rename = |name: &str| UpdateProduct { name: Some(name.to_owned()), ..Default::default() };
    let seen = Precondition::Version(product.version);
    let (left, right) = tokio::join!(
        shop.products.update_product(&shop.admin, product.id, seen.clone(), rename("left")),
        shop.products.update_product(&shop.admin, product.id, seen, rename("right")),
    );
    assert!(left.is_ok() ^ right.is_ok(), "{left:?} {right:?}");
}

#[tokio::test]
async fn category_names_are_unique_ignoring_case() {
    let shop = Shop::without_consumers().await;
    let create = |name: &str| {
        shop.products.create_category(&shop.admin, CreateCategory { name: name.to_owned(), ..Default::default() })
    };
    let mut ids = Vec::new();
    for name in ["Tea", "beer", "Coffee"] {
        ids.push(create(name).await.unwrap().id);
    }
    assert_eq!(code(create("TEA").await), refusal(409, "category_name_already_exists"));

    let first = shop.products.categories(&shop.anyone, &PageQuery::first(2)).await.unwrap();
    let next = PageQuery { cursor: first.next_cursor.clone(), ..PageQuery::first(2) };
    let second = shop.products.categories(&shop.anyone, &next).await.unwrap();
    let names: Vec<_> = first.items.iter().chain(&second.items).map(|category| category.name.as_str()).collect();
    assert_eq!((names, second.next_cursor), (vec!["beer", "Coffee", "Tea"], None));
    assert_eq!(shop.products.all_categories(&shop.anyone).await.unwrap().len(), 3);

    ids.push(CategoryId::new());
    assert_eq!(shop.products.categories_by_ids(&shop.anyone, &ids).await.unwrap().len(), 3);
    assert_eq!(code(shop.products.category(&shop.anyone, ids[3]).await), refusal(404, "category_not_found"));
}

#[tokio::test]
async fn renaming_a_category_updates_its_products_immediately() {
    let shop = Shop::without_consumers().await;
    let (products, admin, anyone) = (&shop.products, &shop.admin, &shop.anyone);
    let new = |name: &str| CreateCategory {
        name: name.to_owned(),
        description: Some("Leaves".to_owned()),
        ..Default::default()
    };
    let [tea, coffee] = [new("Tea"), new("Coffee")].map(|new| products.create_category(admin, new));
    let (tea, coffee) = (tea.await.unwrap(), coffee.await.unwrap());
    let inside = CreateProduct { category_id: Some(tea.id), ..new_product("A", 1) };
    let inside = products.create_product(admin, inside).await.unwrap();
    let found = async |q: &str| {
        let filter = ProductFilter { q: Some(q.to_owned()), ..Default::default() };
        products.products(anyone, &filter, &PageQuery::default()).await.unwrap().items
    };
    let names = async || -> Vec<String> {
        products.all_categories(anyone).await.unwrap().into_iter().map(|category| category.name).collect()
    };
    assert_eq!((found("tea").await.len(), names().await), (1, vec!["Coffee".to_owned(), "Tea".to_owned()]));
    let named = |name: &str| UpdateCategory { name: Some(name.to_owned()), ..Default::default() };

    let renamed = products.update_category(admin, tea.id, named(" Infusions ")).await.unwrap();
    assert_eq!((renamed.name.as_str(), renamed.description.as_deref()), ("Infusions", Some("Leaves")));
    assert_eq!(products.category(anyone, tea.id).await.unwrap(), renamed);
    assert_eq!(names().await, ["Coffee", "Infusions"]);
    assert_eq!((found("tea").await, found("infusions").await), (vec![], vec![inside]));

    let taken = refusal(409, "category_name_already_exists");
    assert_eq!(code(products.update_category(admin, tea.id, named("COFFEE")).await), taken);
    let bare = UpdateCategory { description: Some(None), ..Default::default() };
    assert_eq!(products.update_category(admin, coffee.id, bare).await.unwrap().description, None);
    let nothing = UpdateCategory::default();
    assert_eq!(products.update_category(admin, tea.id, nothing.clone()).await.unwrap(), renamed);
    let gone = refusal(404, "category_not_found");
    assert_eq!(code(products.update_category(admin, CategoryId::new(), nothing).await), gone);
}

#[tokio::test]
async fn only_an_empty_category_is_deleted() {
    let shop = Shop::without_consumers().await;
    let (products, admin) = (&shop.products, &shop.admin);
    let new = || CreateCategory { name: "Tea".into(), ..Default::default() };
    let tea = products.create_category(admin, new()).await.unwrap();
    let inside = CreateProduct { category_id: Some(tea.id), ..new_product("A", 1) };
    let inside = products.create_product(admin, inside).await.unwrap();
    assert_eq!(products.category(&shop.anyone, tea.id).await.unwrap(), tea);
    let refused = products.delete_category(admin, tea.id).await;
    assert!(refused.as_ref().unwrap_err().message.starts_with("a product is in this category"));
    assert_eq!(code(refused), refusal(409, "category_not_empty"));

    let out = UpdateProduct { category_id: Some(None), ..Default::default() };
    products.update_product(admin, inside.id, Precondition::Exists, out).await.unwrap();
    assert_eq!(products.delete_category(admin, tea.id).await.unwrap(), tea);
    let gone = refusal(404, "category_not_found");
    assert_eq!(code(products.category(&shop.anyone, tea.id).await), gone);
    assert_eq!(code(products.delete_category(admin, tea.id).await), gone);
    assert!(products.all_categories(&shop.anyone).await.unwrap().is_empty());

    let back = UpdateProduct { category_id: Some(Some(tea.id)), ..Default::default() };
    let refused = products.update_product(admin, inside.id, Precondition::Exists, back).await;
    assert_eq!(code(refused), refusal(422, "validation_failed"));
    assert_ne!(products.create_category(admin, new()).await.unwrap().id, tea.id, "its name is free again");
}

/// Products are added to a category, changed and sold while it is renamed and then deleted concurrently.
#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn renaming_or_deleting_a_category_is_safe_during_product_writes() {
    let shop = Arc::new(Shop::without_consumers().await);
    let new = CreateCategory { name: "Name 0".into(), ..Default::default() };
    let id = shop.products.create_category(&shop.admin, new).await.unwrap().id;
    let is_in = Some(Some(id));
    let writers = (0..4).map(|writer| {
        let shop = shop.clone();
        tokio::spawn(async move {
            for n in 0..10 {
                let made = shop.product(&format!("P-{writer}-{n}"), 9).await;
                let into = UpdateProduct { category_id: is_in, ..Default::default() };
                shop.products.update_product(&shop.admin, made.id, Precondition::Exists, into).await.unwrap();
                shop.adjust(made.id, -1).await.unwrap();
                let again = UpdateProduct { name: Some("New".into()), category_id: is_in, ..Default::default() };
                shop.products.update_product(&shop.admin, made.id, Precondition::Exists, again).await.unwrap();
            }
        })
    });
    let writers: Vec<_> = writers.collect();
    for n in 1..=30 {
        let name = UpdateCategory { name: Some(format!("Name {n}")), ..Default::default() };
        shop.products.update_category(&shop.admin, id, name).await.unwrap();
    }
    for writer in writers {
        writer.await.unwrap();
    }
    let counts = "SELECT category_name, count(*) FROM catalog.products GROUP BY category_name";
    let counts = shop.owner.query(counts, &[]).await.unwrap();
    let counts: Vec<(String, i64)> = counts.iter().map(|row| (row.get(0), row.get(1))).collect();
    assert_eq!(counts, [("Name 30".to_owned(), 40)]);

    for n in 0..20 {
        let new = CreateCategory { name: format!("Short-lived {n}"), ..Default::default() };
        let id = shop.products.create_category(&shop.admin, new).await.unwrap().id;
        let inside = CreateProduct { category_id: Some(id), ..new_product(&format!("LATE-{n}"), 1) };
        let (made, deleted) = tokio::join!(
            shop.products.create_product(&shop.admin, inside),
            shop.products.delete_category(&shop.admin, id)
        );
        assert_ne!(made.is_ok(), deleted.is_ok(), "a product has an existing category, or is rejected");
    }
}

#[tokio::test]
async fn stock_is_set_and_adjusted_and_never_negative() {
    let shop = Shop::without_consumers().await;
    let product = shop.product("A", 5).await;
    let set = shop.products.adjust_stock(&shop.admin, product.id, StockAdjustment::set(9, " count ")).await.unwrap();
    assert_eq!((set.change, set.stock_quantity, set.reason.as_str()), (4, 9, "count"));
    assert_eq!(shop.adjust(product.id, -9).await.unwrap(), 0);
    assert_eq!(code(shop.adjust(product.id, -1).await), refusal(409, "insufficient_stock"));
    assert_eq!(code(shop.adjust(ProductId::new(), 1).await), refusal(404, "product_not_found"));
    let both = StockAdjustment { adjust: Some(1), ..StockAdjustment::set(1, "?") };
    assert_eq!(
        code(shop.products.adjust_stock(&shop.admin, product.id, both).await),
        refusal(422, "validation_failed")
    );

    let first = shop.products.stock_history(&shop.admin, product.id, &PageQuery::first(2)).await.unwrap();
    let next = PageQuery { cursor: first.next_cursor.clone(), ..PageQuery::first(2) };
    let second = shop.products.stock_history(&shop.admin, product.id, &next).await.unwrap();
    let changes: Vec<i32> = first.items.iter().chain(&second.items).map(|entry| entry.change).collect();
    assert_eq!(changes, [-9, 4, 5], "newest first");
    assert_eq!(shop.stock_of(product.id).await.available, 0);
}

#[tokio::test]
async fn a_stock_count_requires_the_expected_quantity() {
    let shop = Shop::without_consumers().await;
    let product = shop.product("A", 5).await;
    let count = |units, read| {
        let set = StockAdjustment { expected_stock: Some(read), ..StockAdjustment::set(units, "count") };
        shop.products.adjust_stock(&shop.admin, product.id, set)
    };
    shop.adjust(product.id, -1).await.unwrap();
    assert_eq!(code(count(6, 5).await), refusal(409, "stock_changed"));
    assert_eq!(shop.stock_of(product.id).await.available, 4);

    let (first, second) = tokio::join!(count(6, 4), count(7, 4));
    let (applied, late) = if first.is_ok() { (first, second) } else { (second, first) };
    assert_eq!(code(late), refusal(409, "stock_changed"));
    assert_eq!(shop.stock_of(product.id).await.available, i64::from(applied.unwrap().stock_quantity));
}

#[tokio::test]
async fn concurrent_stock_adjustments_are_all_applied() {
    let shop = Shop::without_consumers().await;
    let product = shop.product("A", 0).await;
    let adjustments = (0..20).map(|_| shop.adjust(product.id, 3));
    for result in futures_util::future::join_all(adjustments).await {
        result.unwrap();
    }
    assert_eq!(shop.stock_of(product.id).await.available, 60);
}

#[tokio::test]
async fn creating_a_product_is_idempotent() {
    let shop = Shop::without_consumers().await;
    let keyed = shop.admin.with_idempotency_key(Some(IdempotencyKey::new("k1").unwrap()));
    let create = |sku: &str| shop.products.create_product(&keyed, new_product(sku, 1));
    let (first, second) = tokio::join!(create("A"), create("A"));
    assert_eq!(first.unwrap(), second.unwrap());
    assert_eq!(code(create("B").await), refusal(422, "idempotency_key_reused"));
    assert_eq!(shop.published::<ProductCreated>().await.len(), 1);
}

#[tokio::test]
async fn deleting_is_idempotent_and_returns_the_deleted_object() {
    let shop = Shop::without_consumers().await;
    let product = shop.product("A", 1).await;
    let keyed = shop.admin.with_idempotency_key(Some(IdempotencyKey::new("k1").unwrap()));
    let first = shop.products.delete_product(&keyed, product.id).await.unwrap();
    assert_eq!((first.id, &first.name, first.version), (product.id, &product.name, product.version + 1));
    assert_eq!(shop.products.delete_product(&keyed, product.id).await.unwrap(), first);
    assert_eq!(code(shop.products.delete_product(&shop.admin, product.id).await), refusal(404, "product_not_found"));
    assert_eq!(shop.published::<ProductUpdated>().await.len(), 1);
}
