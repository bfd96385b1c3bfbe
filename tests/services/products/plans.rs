//! Query plan tests: no search scans the whole table in a large catalogue.

use database::{Database, PoolLimits};
use products::Products;
use products_client::{ProductFilter, ProductSort, ProductsApi, RelatedQuery, SuggestionQuery};
use service::PageQuery;

use crate::products::support::{Shop, default_config};

const CATALOGUE: &str = "
    INSERT INTO catalog.categories (id, name)
        SELECT ('00000000-0000-7000-8000-' || lpad(n::text, 12, '0'))::uuid, 'Category ' || n
        FROM generate_series(1, 50) n;
    INSERT INTO catalog.product_groups (id, name, slug) SELECT md5(n::text)::uuid, n, n FROM generate_series(1, current_setting('test.products')::int) n;
    INSERT INTO catalog.products (id, group_id, name, sku, price, currency, description, stock_quantity, category_id)
        SELECT md5(n::text)::uuid, md5(n::text)::uuid, adjective || ' ' || noun || ' ' || n, 'SKU-' || n, (n % 900) + 1, 'EUR',
            'Picked by hand in valley ' || n % 1000, n % 20,
            ('00000000-0000-7000-8000-' || lpad((n % 50 + 1)::text, 12, '0'))::uuid
        FROM generate_series(1, current_setting('test.products')::int) n,
            LATERAL (SELECT (ARRAY['Dark', 'Green', 'Golden', 'Quiet', 'Bold', 'Late'])[n % 6 + 1] AS adjective,
                (ARRAY['Espresso', 'Riesling', 'Lemonade', 'Porter', 'Tea', 'Cider', 'Kombucha'])[n % 7 + 1] AS noun) w;
    VACUUM ANALYZE catalog.products, catalog.search_documents";

/// Enough runs for the server to settle on one plan for all parameters.
const SETTLED: usize = 7;

/// The smaller catalogue is still well above the 10,000 products that facets count.
fn product_count() -> i32 {
    if testkit::is_exhaustive() { 100_000 } else { 25_000 }
}

/// A service with one connection and no cache, so that its scan statistics can be read.
struct Measured {
    shop: Shop,
    service: std::sync::Arc<Products>,
    database: Database,
}

impl Measured {
    async fn new() -> Measured {
        let shop = Shop::without_consumers().await;
        shop.owner.batch_execute(&format!("SET test.products = {}", product_count())).await.unwrap();
        for statement in CATALOGUE.split_inclusive(';') {
            shop.owner.batch_execute(statement).await.unwrap();
        }
        let limits = PoolLimits { max: 1, warm: 0, ..PoolLimits::default() };
        let database = shop.db.database_with(products::SERVICE, products::SCHEMA, &limits);
        let service = Products::with_cache(database.clone(), default_config(), cache::Backend::in_process());
        Measured { shop, service, database }
    }

    /// Returns the number of sequential scans of the table so far.
    async fn sequential_scans(&self) -> i64 {
        let flush = "SELECT pg_stat_force_next_flush()";
        self.database.read().await.unwrap().query_one(flush, &[]).await.unwrap();
        let sql = "SELECT seq_scan FROM pg_stat_user_tables WHERE relid = 'catalog.products'::regclass";
        self.shop.owner.query_one(sql, &[]).await.unwrap().get("seq_scan")
    }

    async fn assert_indexed<F: Future>(&self, what: &str, runs: usize, read: impl Fn() -> F) {
        let before = self.sequential_scans().await;
        for _ in 0..runs {
            read().await;
        }
        assert_eq!(self.sequential_scans().await, before, "{what} reads the whole table");
    }
}

fn filters() -> Vec<ProductFilter> {
    let category = "00000000-0000-7000-8000-000000000007".parse().ok();
    let all = ProductFilter::default;
    let q = |q: &str| ProductFilter { q: Some(q.to_owned()), ..all() };
    vec![
        all(),
        ProductFilter { category, ..all() },
        ProductFilter { min_price: Some("890".into()), ..all() },
        ProductFilter { max_price: Some("5".into()), in_stock: Some(true), category, ..all() },
        ProductFilter { in_stock: Some(true), ..all() },
        ProductFilter { fields: Some(vec![domain::MetadataItem { key: "a".into(), value: "b".into() }]), ..all() },
        q("porter 4711"),
        q("SKU-815"),
        q("valley 77"),
        q("lemonad 500"),
        q("kombuhca 4711"),
        ProductFilter { category, ..q("valley 77") },
        ProductFilter { grouped: Some(true), ..all() },
        ProductFilter { grouped: Some(true), ..q("porter 4711") },
        q("抹茶"),
    ]
}

#[tokio::test]
async fn searches_use_indexes() {
    let measured = Measured::new().await;
    let (service, anyone) = (&measured.service, &measured.shop.anyone);
    for filter in filters() {
        // A search by words is planned anew each time.
        let runs = if filter.q.is_some() { 1 } else { SETTLED };
        for sort in [ProductSort::Newest, ProductSort::Name, ProductSort::PriceAsc, ProductSort::PriceDesc] {
            let filter = ProductFilter { sort: Some(sort), ..filter.clone() };
            let page = PageQuery::first(20);
            let first = service.products(anyone, &filter, &page).await.unwrap();
            let next = PageQuery { cursor: first.next_cursor.clone(), ..page };
            let read = || async { service.products(anyone, &filter, &next).await.unwrap() };
            measured.assert_indexed(&format!("the list of {filter:?}"), runs, read).await;
        }
        let ranked = ProductFilter { sort: Some(ProductSort::Relevance), ..filter.clone() };
        let read = || async { service.products(anyone, &ranked, &PageQuery::default()).await.unwrap() };
        measured.assert_indexed(&format!("the ranked list of {filter:?}"), runs, read).await;
        let read = || async { service.facets(anyone, &filter).await.unwrap() };
        measured.assert_indexed(&format!("the facets of {filter:?}"), runs, read).await;
    }
    for typed in ["r", "ri", "ries", "rieslng", "late riesl", "sku-9", "4711"] {
        let query = SuggestionQuery { q: typed.to_owned(), limit: None, grouped: None };
        let read = || async { service.suggestions(anyone, &query).await.unwrap() };
        measured.assert_indexed(&format!("suggestions for {typed}"), SETTLED, read).await;
    }
    let ids = service.products(anyone, &ProductFilter::default(), &PageQuery::first(100)).await.unwrap().items;
    let query = RelatedQuery { ids: ids.iter().map(|product| product.id).collect(), limit: Some(24) };
    let read = || async { service.related_products(anyone, &query).await.unwrap() };
    measured.assert_indexed("related products", SETTLED, read).await;
    assert_eq!(service.largest_categories(anyone).await.unwrap().items.len(), 12);
    let whole = service.facets(anyone, &ProductFilter::default()).await.unwrap();
    assert_eq!((whole.total_count, whole.total_count_is_exact), (10_000, false));
    assert!(!whole.categories_are_exact && !whole.stock_is_exact);
    let category = whole.categories.first().map(|counted| counted.category_id);
    let of_one = service.facets(anyone, &ProductFilter { category, ..Default::default() }).await.unwrap();
    assert_eq!(
        (of_one.total_count, of_one.total_count_is_exact, of_one.stock_is_exact),
        (product_count() / 50, true, true)
    );
    assert!(!of_one.categories_are_exact, "the other categories have too many products to count");
    assert_eq!(
        (whole.min_price.unwrap().amount(), whole.max_price.unwrap().amount()),
        ("1.00".into(), "900.00".into())
    );
    // The price range of a broad search includes the matches that are too old to be counted.
    let oldest =
        "UPDATE catalog.products SET price = 0.5 WHERE id = (SELECT id FROM catalog.products ORDER BY id LIMIT 1)";
    measured.shop.owner.batch_execute(oldest).await.unwrap();
    let broad =
        service.facets(anyone, &ProductFilter { q: Some("valley".into()), ..Default::default() }).await.unwrap();
    assert_eq!((broad.total_count_is_exact, broad.min_price.unwrap().amount()), (false, "0.50".into()));
    broad_searches_rank_as_if_every_match_were_read(&measured).await;
}

/// A price filter that every product passes turns the shortlist off.
async fn broad_searches_rank_as_if_every_match_were_read(measured: &Measured) {
    let changes = "UPDATE catalog.products SET name = 'Valley' || repeat(' view', price::int % 9), is_draft = price < 40
            WHERE stock_quantity = 3;
        UPDATE catalog.products SET group_id = md5('3')::uuid, options = jsonb_build_array(jsonb_build_object('name', 'Size', 'value', sku))
            WHERE stock_quantity IN (3, 4) AND price BETWEEN 100 AND 130;
        UPDATE catalog.products SET sku = 'VALLEY' WHERE sku = 'SKU-12'";
    measured.shop.owner.batch_execute(changes).await.unwrap();
    for (grouped, size) in [(true, 1), (true, 20), (false, 20)] {
        let filter = ProductFilter { q: Some("valley".into()), grouped: Some(grouped), ..Default::default() };
        let mut lists = Vec::new();
        for filter in [ProductFilter { min_price: Some("0".into()), ..filter.clone() }, filter] {
            let (mut page, mut skus) = (PageQuery::first(size), Vec::new());
            for _ in 0..3 {
                let found = measured.service.products(&measured.shop.anyone, &filter, &page).await.unwrap();
                skus.extend(found.items.into_iter().map(|product| product.sku));
                page.cursor = found.next_cursor;
            }
            lists.push(skus);
        }
        assert_eq!((lists[1][0].as_str(), lists[1].len()), ("VALLEY", 3 * size as usize));
        assert_eq!(lists[0], lists[1]);
    }
}
