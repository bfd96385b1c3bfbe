//! Lists, facets and search in a market, a customer group and a language.

use domain::{Currency, Language, Market};
use products_client::customer_groups::{CustomerGroupsApi, SetMembership};
use products_client::price_lists::PriceListsApi;
use products_client::translations::TranslationsApi;
use products_client::{CreateProduct, GroupsApi, Product, ProductFilter, ProductOption, ProductsApi, UpdateProduct};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use service::jobs::Jobs;
use service::{Caller, PageQuery, Role};

use crate::products::support::{Shop, caller, euros};

const END: &str = "2099-01-01T00:00:00Z";

fn input<T: DeserializeOwned>(json: Value) -> T {
    serde_json::from_value(json).unwrap()
}

fn new(name: &str, price: &str) -> CreateProduct {
    CreateProduct::new(name, name, euros(price))
}

/// Creates Cap in the sizes S for 20 euros and M for 30.
async fn caps(shop: &Shop) -> [Product; 2] {
    let sized = |size: &str, price| CreateProduct {
        sku: size.into(),
        options: Some(vec![ProductOption::new("Size", size)]),
        ..new("Cap", price)
    };
    let small = shop.create(sized("S", "20")).await;
    let medium = shop.create(CreateProduct { group_id: Some(small.group_id), ..sized("M", "30") }).await;
    [small, medium]
}

async fn add_list(shop: &Shop, currency: &str, mut terms: Value) {
    (terms["name"], terms["currency_code"]) = (json!("List"), json!(currency));
    shop.products.create_price_list(&shop.admin, input(terms)).await.unwrap();
}

/// Names and prices, read in pages of one so that every cursor is used.
async fn listed(shop: &Shop, caller: &Caller, filter: Value) -> String {
    let (filter, mut query, mut rows) = (input(filter), PageQuery::first(1), Vec::new());
    while rows.len() < 10 {
        let page = shop.products.products(caller, &filter, &query).await.unwrap();
        rows.extend(page.items.iter().map(|one| format!("{} {}", one.name, one.price.decimal().normalize())));
        query.cursor = page.next_cursor;
        if query.cursor.is_none() {
            break;
        }
    }
    rows.join(", ")
}

async fn by_price(shop: &Shop, caller: &Caller) -> String {
    listed(shop, caller, json!({"sort": "price_asc"})).await
}

#[tokio::test]
async fn lists_facets_and_groups_use_the_sale_price() {
    let shop = Shop::without_consumers().await;
    let (service, anyone) = (&shop.products, &shop.anyone);
    shop.create(new("Mug", "10")).await;
    let [_, medium] = caps(&shop).await;
    let offers = input(json!({"name": "Offers", "rules": {"on_sale": true}}));
    let offers = service.create_category(&shop.admin, offers).await.unwrap().id;
    assert_eq!(by_price(&shop, anyone).await, "Mug 10, Cap - S 20, Cap - M 30");

    add_list(&shop, "EUR", json!({"ends_at": END, "prices": [{"product_id": medium.id, "amount": "5"}]})).await;
    for (filter, expected) in [
        (json!({"sort": "price_asc"}), "Cap - M 5, Mug 10, Cap - S 20"),
        (json!({"sort": "price_desc", "grouped": true}), "Mug 10, Cap - M 5"),
        (json!({"min_price": "11", "grouped": true}), "Cap - S 20"),
        (json!({"max_price": "9"}), "Cap - M 5"),
        (json!({"q": "cap", "grouped": true}), "Cap - M 5"),
        (json!({"category": offers}), "Cap - M 5"),
    ] {
        assert_eq!(listed(&shop, anyone, filter.clone()).await, expected, "{filter}");
    }
    let facets = service.facets(anyone, &ProductFilter::default()).await.unwrap();
    assert_eq!((facets.min_price, facets.max_price), (Some(euros("5")), Some(euros("20"))));
    assert_eq!((facets.categories[0].category_id, facets.categories[0].count), (offers, 1));
    let group = service.group(anyone, medium.group_id).await.unwrap();
    assert_eq!((group.min_price, group.max_price), (euros("5"), euros("20")));
    let pages = service.products_by_categories(anyone, &[offers], &PageQuery::default()).await.unwrap();
    let shown = &pages[0].products.items[0];
    assert_eq!((shown.compare_at_price, shown.base_prices()), (Some(euros("30")), medium.base_prices()));
}

#[tokio::test]
async fn cached_lists_keep_markets_and_customer_groups_apart() {
    let shop = Shop::without_consumers().await;
    let [_, medium] = caps(&shop).await;
    let member = caller(&shop.keys, Role::User);
    let trade = shop.products.create_customer_group(&shop.admin, input(json!({"name": "Trade"}))).await.unwrap().id;
    let joining = SetMembership { group_id: Some(trade) };
    shop.products.set_membership(&shop.admin, member.user_id().unwrap(), joining).await.unwrap();
    let prices = json!([{"product_id": medium.id, "amount": "5"}]);
    add_list(&shop, "EUR", json!({"customer_group_id": trade, "prices": prices})).await;
    add_list(&shop, "CHF", json!({"country_codes": ["CH"], "exchange_rate": "2"})).await;
    let swiss = shop.anyone.in_market(Market { country_code: Some("CH".into()), currency: None }, None);

    for (shopper, expected, lowest, currency) in [
        (&member, "Cap - M 5, Cap - S 20", 500, Currency::EUR),
        (&swiss, "Cap - S 40, Cap - M 60", 4000, "CHF".parse().unwrap()),
        (&shop.anyone, "Cap - S 20, Cap - M 30", 2000, Currency::EUR),
    ] {
        assert_eq!(by_price(&shop, shopper).await, expected);
        let facets = shop.products.facets(shopper, &ProductFilter::default()).await.unwrap();
        let group = shop.products.group(shopper, medium.group_id).await.unwrap();
        assert_eq!(
            (facets.currency, facets.min_price, group.min_price.minor()),
            (currency, Some(group.min_price), lowest)
        );
    }
}

#[tokio::test]
async fn the_order_follows_changed_products_and_categories_and_late_commits() {
    let shop = Shop::without_consumers().await;
    let (service, anyone) = (&shop.products, &shop.anyone);
    let home = service.create_category(&shop.admin, input(json!({"name": "Home"}))).await.unwrap().id;
    let cups = service.create_category(&shop.admin, input(json!({"name": "Cups"}))).await.unwrap().id;
    shop.create(CreateProduct { category_id: Some(cups), ..new("Mug", "10") }).await;
    let pen = shop.create(new("Pen", "8")).await;
    add_list(&shop, "EUR", json!({"percent_off": "50", "category_ids": [home]})).await;
    assert_eq!(by_price(&shop, anyone).await, "Pen 8, Mug 10");
    service.update_category(&shop.admin, cups, input(json!({"parent_id": home}))).await.unwrap();
    assert_eq!(by_price(&shop, anyone).await, "Mug 5, Pen 8");
    shop.update(pen.id, UpdateProduct { price: Some(euros("4")), ..Default::default() }).await.unwrap();
    assert_eq!(by_price(&shop, anyone).await, "Pen 4, Mug 5");

    shop.cache.distrust();
    shop.owner.batch_execute("BEGIN; UPDATE catalog.products SET price = 9 WHERE sku = 'Pen'").await.unwrap();
    shop.create(new("Ink", "6")).await;
    assert_eq!(by_price(&shop, anyone).await, "Pen 4, Mug 5, Ink 6");
    shop.owner.batch_execute("COMMIT").await.unwrap();
    assert_eq!(by_price(&shop, anyone).await, "Mug 5, Ink 6, Pen 9");
}

#[tokio::test]
async fn an_index_is_filled_in_batches_and_deleted_once_unused() {
    let shop = Shop::without_consumers().await;
    let many = "INSERT INTO catalog.products (id, name, sku, price, currency, stock_quantity)
        SELECT gen_random_uuid(), n, n, n, 'EUR', 0 FROM generate_series(1, 5001) n";
    shop.owner.batch_execute(many).await.unwrap();
    add_list(&shop, "EUR", json!({"percent_off": "50"})).await;
    assert_eq!(shop.products.facets(&shop.anyone, &ProductFilter::default()).await.unwrap().total_count, 5001);

    shop.owner.batch_execute("UPDATE catalog.price_indexes SET used_at = now() - interval '8 days'").await.unwrap();
    tokio::spawn(products::background(shop.products.clone(), Jobs::new("products", shop.shutdown.clone())));
    let pruned = async {
        while shop.owner.query_opt("SELECT FROM catalog.indexed_prices LIMIT 1", &[]).await.unwrap().is_some() {}
    };
    tokio::time::timeout(crate::products::support::SOON, pruned).await.unwrap();
}

#[tokio::test]
async fn search_and_sorting_use_translations_and_fall_back() {
    let shop = Shop::without_consumers().await;
    let [cap, _] = caps(&shop).await;
    let home = shop.products.create_category(&shop.admin, input(json!({"name": "Home"}))).await.unwrap().id;
    let horse = shop.create(CreateProduct { brand: Some("Acme".into()), ..new("Horse", "7") }).await;
    shop.create(CreateProduct { category_id: Some(home), ..new("Mug", "10") }).await;
    let names = [(cap.group_id.0, "Toque d'été"), (horse.group_id.0, "Cheval"), (home.0, "Maison")];
    let changes = names.map(|(id, name)| json!({"id": id, "key": "name", "text": name}));
    shop.products.save_translations(&shop.admin, input(json!({"language": "fr", "changes": changes}))).await.unwrap();
    let french = shop.anyone.in_market(Market::default(), Language::spoken("fr"));

    for (filter, expected) in [
        (json!({"sort": "name", "grouped": true}), "Cheval 7, Mug 10, Toque d'été - S 20"),
        (json!({"q": "ete toq", "grouped": true}), "Toque d'été - S 20"),
        (json!({"q": "toque", "grouped": true, "sort": "price_desc"}), "Toque d'été - S 20"),
        (json!({"q": "chevaux"}), "Cheval 7"),
        (json!({"q": "acme cheval"}), "Cheval 7"),
        (json!({"q": "acme toque"}), ""),
        (json!({"q": "mug"}), "Mug 10"),
        (json!({"q": "maison"}), "Mug 10"),
    ] {
        assert_eq!(listed(&shop, &french, filter.clone()).await, expected, "{filter}");
    }
    assert_eq!(listed(&shop, &shop.anyone, json!({"q": "chevaux"})).await, "");
    assert_eq!(shop.products.facets(&french, &input(json!({"q": "toque"}))).await.unwrap().total_count, 2);
    assert_eq!(shop.products.suggestions(&french, &input(json!({"q": "chev"}))).await.unwrap()[0].name, "Cheval");
}
