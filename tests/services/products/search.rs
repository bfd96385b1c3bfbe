//! Tests of text search (prefixes, typos, word order) and its facets.

use database::migrate;
use products::Products;
use products_client::missed_searches::MissedSearchesApi;
use products_client::translations::TranslationsApi;
use products_client::{
    CategoryCount, CreateCategory, CreateProduct, Precondition, Product, ProductFilter, ProductSort, ProductsApi,
    RelatedQuery, SuggestionQuery, UpdateProduct,
};
use serde_json::json;
use service::PageQuery;
use testkit::{TestDatabase, foundation_with};

use crate::products::support::{Shop, default_config, euros, new_product, trusted};

const SHELF: [(&str, &str); 8] = [
    ("Espresso Roma", "Dark, with a long finish"),
    ("Espresso Milano", "Lighter than Roma"),
    ("Riesling Kabinett", "From the steep slopes"),
    ("Riesling Spätlese", "Late harvest"),
    ("Cappuccino Cup", "Holds a double espresso, too"),
    ("Green Tea", "Leaves from the first flush"),
    ("Müller-Thurgau", "A light white wine"),
    ("Teapot", "For green tea"),
];

async fn shelf(shop: &Shop) -> Vec<Product> {
    let mut products = Vec::new();
    for (n, (name, description)) in SHELF.into_iter().enumerate() {
        let new = CreateProduct {
            name: name.into(),
            description: Some(description.into()),
            ..new_product(&format!("SKU-{n}"), 1)
        };
        products.push(shop.products.create_product(&shop.admin, new).await.unwrap());
    }
    products
}

fn names(products: Vec<Product>) -> Vec<String> {
    products.into_iter().map(|product| product.name).collect()
}

fn text_filter(q: &str) -> ProductFilter {
    ProductFilter { q: Some(q.to_owned()), ..Default::default() }
}

async fn search(shop: &Shop, filter: ProductFilter) -> Vec<String> {
    names(shop.products.products(&shop.anyone, &filter, &PageQuery::default()).await.unwrap().items)
}

async fn suggest(shop: &Shop, q: &str) -> Vec<String> {
    let query = SuggestionQuery { q: q.to_owned(), limit: Some(3), grouped: None };
    names(shop.products.suggestions(&shop.anyone, &query).await.unwrap())
}

#[tokio::test]
async fn the_last_word_matches_as_a_prefix() {
    let shop = Shop::without_consumers().await;
    shelf(&shop).await;
    assert_eq!(search(&shop, text_filter("milano espr")).await[0], "Espresso Milano");
    assert_eq!(search(&shop, text_filter("kabinett ries")).await[0], "Riesling Kabinett");
    assert_eq!(search(&shop, text_filter("müller-thur")).await, ["Müller-Thurgau"]);
    assert_eq!(search(&shop, text_filter("g")).await.len(), 2, "one letter is a prefix");
    assert_eq!(search(&shop, text_filter("espresso -milano")).await, ["Espresso Roma", "Cappuccino Cup"]);
}

#[tokio::test]
async fn search_ignores_accents_even_with_many_unaccented_matches() {
    let shop = Shop::without_consumers().await;
    for (n, name) in ["Rosé Cuvée", "Rose Hip", "Rose Water", "Rose Jam", "Rose Oil"].into_iter().enumerate() {
        let new = CreateProduct { name: name.into(), ..new_product(&format!("ROSE-{n}"), 1) };
        shop.products.create_product(&shop.admin, new).await.unwrap();
    }
    assert_eq!(search(&shop, text_filter("rose")).await.len(), 5);
    assert_eq!(search(&shop, text_filter("rose cuvee")).await[0], "Rosé Cuvée");
    assert_eq!(search(&shop, text_filter("rosé")).await[0], "Rosé Cuvée");
}

async fn with_names(shop: &Shop, names: &[&str]) {
    for (n, name) in names.iter().enumerate() {
        let new = CreateProduct { name: (*name).into(), ..new_product(&format!("N{n}"), 1) };
        shop.products.create_product(&shop.admin, new).await.unwrap();
    }
}

#[tokio::test]
async fn words_are_found_in_any_script_and_with_any_punctuation() {
    let shop = Shop::without_consumers().await;
    let wheat_beers = ["Weißbier Hell", "Weissbier Dunkel", "Weissbier Kristall", "Weissbier Bock"];
    let others = [
        "Żubrówka",
        "Μέλι θυμαρίσιο",
        "Ёлочная игрушка",
        "Łyżka",
        "Harbour Lamp - Brass",
        "宇治抹茶",
        "茶こしと抹布",
        "ほうじ茶",
    ];
    with_names(&shop, &[&wheat_beers[..], &others].concat()).await;
    shop.product("GL-48213/XL blue", 1).await;
    let by_sku = CreateProduct { name: "Glass".into(), ..new_product("GL-77104/XS", 1) };
    shop.products.create_product(&shop.admin, by_sku).await.unwrap();
    for (typed, found) in [
        ("zubrowka", "Żubrówka"),
        ("ŻUBRÓWKA", "Żubrówka"),
        ("μελι", "Μέλι θυμαρίσιο"),
        ("ΘΥΜΑΡΙΣΙΟ", "Μέλι θυμαρίσιο"),
        ("елочная", "Ёлочная игрушка"),
        ("lyzka", "Łyżka"),
        ("77104", "Glass"),
        ("xs", "Glass"),
        ("Harbour - Brass", "Harbour Lamp - Brass"),
        ("\"Harbour Lamp\" - Brass", "Harbour Lamp - Brass"),
        ("抹茶", "宇治抹茶"),
        ("ほうじ", "ほうじ茶"),
        ("抹茶 -lamp", "宇治抹茶"),
    ] {
        assert_eq!(search(&shop, text_filter(typed)).await, [found], "{typed}");
    }
    for typed in ["weissbier", "weißbier"] {
        assert_eq!(search(&shop, text_filter(typed)).await.len(), wheat_beers.len(), "{typed}");
    }
}

#[tokio::test]
async fn names_sort_alphabetically_across_pages() {
    let shop = Shop::without_consumers().await;
    let sorted = ["Apfelsaft", "banane", "Éclair", "Eis", "Łosoś", "Öl", "Zitrone", "Άλας", "βότανα", "Яблоко"];
    let mut shuffled = sorted;
    shuffled.reverse();
    with_names(&shop, &shuffled).await;
    let filter = ProductFilter { sort: Some(ProductSort::Name), ..Default::default() };
    let (mut listed, mut page) = (Vec::new(), PageQuery::first(3));
    loop {
        let found = shop.products.products(&shop.anyone, &filter, &page).await.unwrap();
        listed.extend(names(found.items));
        page.cursor = found.next_cursor;
        if page.cursor.is_none() {
            break;
        }
    }
    assert_eq!(listed, sorted);
}

#[tokio::test]
async fn search_tolerates_small_typos() {
    let shop = Shop::without_consumers().await;
    shelf(&shop).await;
    for (typed, meant) in [
        ("expresso", "Espresso"),
        ("esspreso", "Espresso"),
        ("riesing", "Riesling"),
        ("rieslng", "Riesling"),
        ("expreso milan", "Espresso Milano"),
        ("capuccino", "Cappuccino"),
        ("mueller thurgau", "Müller"),
    ] {
        let found = search(&shop, text_filter(typed)).await;
        assert!(found.first().is_some_and(|name| name.starts_with(meant)), "{typed}: {found:?}");
    }
    assert_eq!(search(&shop, text_filter("xylophone")).await, Vec::<String>::new());
    assert_eq!(search(&shop, text_filter("\"expresso\"")).await, Vec::<String>::new(), "quoted phrases match exactly");
}

#[tokio::test]
async fn plurals_joined_words_codes_and_swapped_letters_find_the_product_first() {
    let shop = Shop::without_consumers().await;
    let description = Some("Comes with a T-shirt, a helmet and a chain".to_owned());
    shop.create(CreateProduct { name: "Bicycle".into(), description, ..new_product("BK-1-07", 1) }).await;
    let cases = [
        ("Wing Tee", "t-shirt, tshirts, t shirts, t-shirt -bicycle"),
        ("Flak Helmet", "hemlet, hemlets, helmets flak, helmet for flak"),
        ("Bull Horn Bars", "bullhorn, bull-horn bar"),
        ("Kickstand", "kick stand, kick-stands, stand"),
        ("Chain Tool IB-3", "ib3, ib 3, chian tool"),
        ("Silver Track Chain", "chain"),
        ("Chef's Knife 20cm", "knives, chefs knife, knife 20 cm"),
    ];
    with_names(&shop, &cases.map(|(name, _)| name)).await;
    for (name, texts) in cases.into_iter().chain([("Bicycle", "bycicle, bikes, bk107")]) {
        for text in texts.split(", ") {
            assert_eq!(search(&shop, text_filter(text)).await.first().map(String::as_str), Some(name), "{text}");
        }
    }
}

#[tokio::test]
async fn a_barcode_is_found_with_any_leading_zeros() {
    let shop = Shop::without_consumers().await;
    for (name, barcode) in [("Mug", "0012345678905"), ("Cup", "036000291452")] {
        shop.create(CreateProduct { name: name.into(), barcode: Some(barcode.into()), ..new_product(name, 1) }).await;
    }
    for (text, name) in
        [("012345678905", "Mug"), ("12345678905", "Mug"), ("\"00012345678905\"", "Mug"), ("0036000291452", "Cup")]
    {
        assert_eq!(search(&shop, text_filter(text)).await, [name], "{text}");
    }
}

#[tokio::test]
async fn translations_are_searched_like_stored_texts() {
    let shop = Shop::without_consumers().await;
    let options = vec![products_client::ProductOption::new("Colour", "Red")];
    let pot = shop.create(CreateProduct { name: "Teapot".into(), options: Some(options), ..new_product("P", 1) }).await;
    let changes = [(pot.group_id.to_string(), "Teekanne"), ("option:Red".to_owned(), "Rot")]
        .map(|(id, text)| json!({"id": id, "key": "name", "text": text}));
    let input = serde_json::from_value(json!({"language": "de", "changes": changes})).unwrap();
    shop.products.save_translations(&shop.admin, input).await.unwrap();
    let german = shop.anyone.in_market(domain::Market::default(), Some(domain::Language::German));
    for text in ["Teekanne rot", "Kanne", "rote Kannen", "Tee-Kanne", "Teeknane", "rot", "teapot"] {
        let found = shop.products.products(&german, &text_filter(text), &PageQuery::default()).await.unwrap();
        assert_eq!(names(found.items), ["Teekanne - Rot"], "{text}");
    }
}

#[tokio::test]
async fn a_missed_search_is_listed_until_it_has_a_synonym() {
    let shop = Shop::without_consumers().await;
    with_names(&shop, &["Corner Sofa"]).await;
    let config = default_config();
    let database = shop.db.database(products::SERVICE, products::SCHEMA);
    let service = Products::with_cache(database, config.clone(), trusted());
    let count = async |filter: ProductFilter| {
        service.products(&shop.anyone, &filter, &PageQuery::default()).await.unwrap().items.len()
    };
    let missed = async || service.missed_searches(&shop.admin).await.unwrap().items;
    for text in ["sett", "sette", "Settee", "settee", "ada@example.com", "0171 2345678"] {
        assert_eq!(count(text_filter(text)).await, 0, "{text}");
    }
    assert_eq!(count(ProductFilter { in_stock: Some(false), ..text_filter("sofa") }).await, 0);
    let listed: Vec<_> = missed().await.into_iter().map(|search| (search.text, search.count)).collect();
    assert_eq!(listed, [("settee".to_owned(), 2)]);

    let search_synonyms = vec!["Sofas, Settee, love seat".to_owned()];
    config.shop.set(shop_settings::Shop { revision: 9, search_synonyms, ..Default::default() });
    for text in ["settee", "corner settees", "love seats"] {
        assert_eq!(count(text_filter(text)).await, 1, "{text}");
    }
    assert!(missed().await.is_empty());

    let flood = "INSERT INTO catalog.missed_searches SELECT n, n FROM generate_series(1, 2000) n";
    shop.owner.batch_execute(flood).await.unwrap();
    count(text_filter("xylophone")).await;
    assert_eq!(missed().await.len(), 100);
    let kept = "SELECT count(*) <= 1000 AND bool_or(text = 'xylophone') FROM catalog.missed_searches";
    assert!(shop.owner.query_one(kept, &[]).await.unwrap().get::<_, bool>(0));
}

#[tokio::test]
async fn a_correctly_spelt_query_returns_no_fuzzy_matches() {
    let shop = Shop::without_consumers().await;
    shelf(&shop).await;
    let found = search(&shop, text_filter("espresso")).await;
    assert_eq!(
        found,
        ["Espresso Roma", "Espresso Milano", "Cappuccino Cup"],
        "a name match ranks above a description match"
    );
    let cheap = ProductFilter { max_price: Some("1.00".into()), ..text_filter("espresso") };
    assert_eq!(search(&shop, cheap).await, Vec::<String>::new(), "a filter does not enable fuzzy matching");
}

#[tokio::test]
async fn pages_of_a_misspelt_search_stay_exact_under_writes() {
    let shop = Shop::without_consumers().await;
    shelf(&shop).await;
    for sort in [None, Some(ProductSort::Name)] {
        let filter = ProductFilter { sort, ..text_filter("expresso") };
        let at_once = search(&shop, filter.clone()).await;
        assert!(at_once.len() >= 2, "{at_once:?}");
        let (mut found, mut page) = (Vec::new(), PageQuery::first(1));
        loop {
            let next = shop.products.products(&shop.anyone, &filter, &page).await.unwrap();
            found.extend(names(next.items));
            // New products now match the misspelt word exactly; later pages must still use fuzzy matching.
            for n in (0..3).filter(|_| found.len() <= at_once.len()) {
                let sku = format!("{}-{n}", found.len() + usize::from(sort.is_some()) * 10);
                let new = CreateProduct { name: format!("Zz Expresso {sku}"), ..new_product(&sku, 1) };
                shop.products.create_product(&shop.admin, new).await.unwrap();
            }
            match next.next_cursor {
                Some(cursor) => page.cursor = Some(cursor),
                None => break,
            }
        }
        found.retain(|name| !name.starts_with("Zz"));
        assert_eq!(found, at_once);
        let sql = "DELETE FROM catalog.inventory_history; DELETE FROM catalog.products WHERE name LIKE 'Zz%'";
        shop.owner.batch_execute(sql).await.unwrap();
    }
}

#[tokio::test]
async fn suggestions_match_the_typed_prefix() {
    let shop = Shop::without_consumers().await;
    shelf(&shop).await;
    assert_eq!(suggest(&shop, "t").await[0], "Teapot");
    assert_eq!(suggest(&shop, "ries").await, ["Riesling Kabinett", "Riesling Spätlese"]);
    assert_eq!(suggest(&shop, "expres").await[..2], ["Espresso Roma", "Espresso Milano"]);
    assert_eq!(suggest(&shop, "sku-6").await[0], "Müller-Thurgau");
    assert_eq!(suggest(&shop, "e").await.len(), 3, "the limit applies");
    for odd in ["", "  ", "'", "\"", "a & | ! b", "(", "\\", ":*", "%", "-", "or"] {
        suggest(&shop, odd).await;
    }
    for (q, limit) in [("tea", Some(0)), ("tea", Some(21)), (&*"x".repeat(201), None)] {
        let query = SuggestionQuery { q: q.to_owned(), limit, grouped: None };
        let refused = shop.products.suggestions(&shop.anyone, &query).await.unwrap_err();
        assert_eq!(refused.code, "validation_failed");
    }
}

#[tokio::test]
async fn search_works_with_pg_trgm_in_another_schema_or_missing() {
    for (prepare, has_trigrams) in [("CREATE EXTENSION pg_trgm SCHEMA public", true), ("", false)] {
        let db = TestDatabase::empty().await;
        let owner = db.owner().await;
        owner.batch_execute(prepare).await.unwrap();
        let mut deploy = vec![products::migrations().unwrap(), foundation_with("orders", "orders", "")];
        if !has_trigrams {
            // Simulates a server without the extension by requesting one that does not exist.
            deploy[0] = without_trigrams();
        }
        migrate::up(&owner, &deploy).await.unwrap();
        let database = db.database(products::SERVICE, products::SCHEMA);
        let service = Products::with_cache(database, default_config(), trusted());
        let shop = Shop::without_consumers().await;
        let new = CreateProduct { name: "Espresso Roma".into(), ..new_product("A", 1) };
        service.create_product(&shop.admin, new).await.unwrap();
        for q in ["espr", "spress", "expresso"] {
            let page = service.products(&shop.anyone, &text_filter(q), &PageQuery::default()).await.unwrap();
            assert_eq!(page.items.len(), 1, "{q}, {prepare}");
        }
    }
}

fn without_trigrams() -> migrate::Migrations {
    let ours = products::migrations().unwrap();
    let renamed = |migration: &migrate::Migration| {
        let up = migration.up.replace("pg_trgm", "pg_no_such_extension");
        migrate::Migration::new(migration.version, &migration.name, &up, &migration.down)
    };
    let list = ours.list().iter().map(renamed).collect();
    migrate::Migrations::checked(products::SERVICE, products::SCHEMA, list).unwrap()
}

async fn category(shop: &Shop, name: &str) -> domain::CategoryId {
    let new = CreateCategory { name: name.into(), ..Default::default() };
    shop.products.create_category(&shop.admin, new).await.unwrap().id
}

#[tokio::test]
async fn a_category_is_found_by_its_name_also_together_with_other_words() {
    let shop = Shop::without_consumers().await;
    let (coffee, juice) = (category(&shop, "Coffee").await, category(&shop, "Juice").await);
    let mut ids = Vec::new();
    for (name, description, category) in [
        ("Tarrazu", "Whole beans from Costa Rica", Some(coffee)),
        ("Huila", "Ground for the filter", Some(coffee)),
        ("Coffee Mug", "For coffee and for tea", None),
        ("Orchard", "Pressed from apples", Some(juice)),
    ] {
        let new = CreateProduct {
            name: name.into(),
            description: Some(description.into()),
            category_id: category,
            ..new_product(&name.replace(' ', "-"), 1)
        };
        ids.push(shop.products.create_product(&shop.admin, new).await.unwrap().id);
    }
    assert_eq!(
        search(&shop, text_filter("coffee")).await,
        ["Tarrazu", "Huila", "Coffee Mug"],
        "products in the category rank before a mere name match"
    );
    assert_eq!(search(&shop, text_filter("coffee beans")).await, ["Tarrazu"]);

    let moved = UpdateProduct { category_id: Some(Some(juice)), ..Default::default() };
    shop.products.update_product(&shop.admin, ids[1], Precondition::Exists, moved).await.unwrap();
    assert_eq!(search(&shop, text_filter("juice")).await.len(), 2, "the category name follows the product");
}

#[tokio::test]
async fn facets_count_with_all_filters_but_their_own() {
    let shop = Shop::without_consumers().await;
    let (tea, coffee) = (category(&shop, "Tea").await, category(&shop, "Coffee").await);
    for (n, (category, price, stock)) in [
        (Some(tea), "3.00", 1),
        (Some(tea), "5.00", 0),
        (Some(tea), "9.00", 4),
        (Some(coffee), "5.00", 2),
        (Some(coffee), "20.00", 0),
        (None, "1.00", 1),
    ]
    .into_iter()
    .enumerate()
    {
        let new =
            CreateProduct { category_id: category, price: euros(price), ..new_product(&format!("SKU-{n}"), stock) };
        shop.products.create_product(&shop.admin, new).await.unwrap();
    }
    let facets = async |filter: ProductFilter| shop.products.facets(&shop.anyone, &filter).await.unwrap();
    let count = |category_id, count| CategoryCount { category_id, count };

    let all = facets(ProductFilter::default()).await;
    assert_eq!((all.total_count, all.total_count_is_exact, all.in_stock, all.sold_out), (6, true, 4, 2));
    assert_eq!(all.categories, [count(tea, 3), count(coffee, 2)]);
    assert!(all.categories_are_exact && all.stock_is_exact);
    assert_eq!((all.min_price, all.max_price), (Some(euros("1.00")), Some(euros("20.00"))));

    let of_tea = facets(ProductFilter { categories: Some(vec![tea]), ..Default::default() }).await;
    assert_eq!((of_tea.total_count, of_tea.in_stock, of_tea.sold_out), (3, 2, 1));
    assert_eq!(of_tea.categories, all.categories, "the counts show the result of choosing another value");
    assert_eq!((of_tea.min_price, of_tea.max_price), (Some(euros("3.00")), Some(euros("9.00"))));
    let both = facets(ProductFilter { categories: Some(vec![tea, coffee]), ..Default::default() }).await;
    assert_eq!(both.total_count, 5);

    let mid = ProductFilter { min_price: Some("4".into()), max_price: Some("10".into()), ..Default::default() };
    let mid = facets(ProductFilter { in_stock: Some(true), ..mid }).await;
    assert_eq!((mid.total_count, mid.in_stock, mid.sold_out), (2, 2, 1));
    assert_eq!(mid.categories, [count(tea, 1), count(coffee, 1)].map(|c| c).to_vec());
    assert_eq!((mid.min_price, mid.max_price), (Some(euros("1.00")), Some(euros("9.00"))));

    let nothing = facets(ProductFilter { currency: "JPY".parse().ok(), ..text_filter("xylophone") }).await;
    assert_eq!((nothing.total_count, nothing.total_count_is_exact, nothing.categories), (0, true, Vec::new()));
    assert_eq!((nothing.in_stock, nothing.sold_out, nothing.min_price, nothing.max_price), (0, 0, None, None));
    assert_eq!(nothing.currency.code(), "JPY");
    let by_category = shop.products.facets_by_categories(&shop.anyone, &[coffee, tea]).await.unwrap();
    let totals: Vec<_> = by_category.iter().map(|found| (found.category_id, found.facets.total_count)).collect();
    assert_eq!(totals, [(coffee, 2), (tea, 3)]);
}

#[tokio::test]
async fn facets_reflect_changes_immediately() {
    let shop = Shop::without_consumers().await;
    let facets = async || shop.products.facets(&shop.anyone, &ProductFilter::default()).await.unwrap();
    assert_eq!(facets().await.total_count, 0);
    let product = shop.product("A", 1).await;
    let found = facets().await;
    assert_eq!((found.total_count, found.in_stock, found.sold_out), (1, 1, 0));
    shop.adjust(product.id, -1).await.unwrap();
    assert_eq!((facets().await.in_stock, facets().await.sold_out), (0, 1));
    shop.products.delete_product(&shop.admin, product.id).await.unwrap();
    assert_eq!(facets().await.total_count, 0);
}

#[tokio::test]
async fn related_products_come_from_the_same_category_with_sold_out_ones_last() {
    let shop = Shop::without_consumers().await;
    let (tea, coffee) = (category(&shop, "Tea").await, category(&shop, "Coffee").await);
    let mut ids = Vec::new();
    for (name, category, stock) in
        [("A", tea, 1), ("B", tea, 0), ("C", tea, 1), ("D", tea, 1), ("E", coffee, 1), ("F", coffee, 1)]
    {
        let new = CreateProduct { name: name.into(), category_id: Some(category), ..new_product(name, stock) };
        ids.push(shop.products.create_product(&shop.admin, new).await.unwrap().id);
    }
    let alone = shop.product("alone", 1).await.id;
    ids.extend([alone, domain::ProductId::new()]);
    let related = async |limit| {
        let query = RelatedQuery { ids: ids.clone(), limit: Some(limit) };
        let found = shop.products.related_products(&shop.anyone, &query).await.unwrap();
        found.into_iter().map(|of| names(of.products).concat()).collect::<Vec<_>>()
    };
    assert_eq!(related(2).await, ["CD", "CD", "DA", "AC", "F", "E", "", ""]);
    assert_eq!(related(24).await, ["CDB", "CDA", "DAB", "ACB", "F", "E", "", ""]);
    shop.adjust(ids[3], -1).await.unwrap();
    assert_eq!(related(2).await[0], "CB", "sold out comes last");
    for limit in [0, 25] {
        let query = RelatedQuery { ids: vec![alone], limit: Some(limit) };
        let refused = shop.products.related_products(&shop.anyone, &query).await.unwrap_err();
        assert_eq!(refused.code, "validation_failed");
    }
}
