//! Tests that the cache never serves data older than an acknowledged write, with several writers and Redis failures.

use std::sync::atomic::{AtomicBool, AtomicI32, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use cache::{Backend, Dependencies};
use products::Products;
use products_client::{
    CatalogueVersion, CreateCategory, CreateProduct, GroupsApi, Precondition, Product, ProductFilter, ProductsApi,
    RelatedQuery, StockAdjustment, SuggestionQuery, UpdateCategory, UpdateProduct,
};
use servers::{Progress, RedisServer, Server};
use service::jobs::Jobs;
use service::{Caller, PageQuery};
use testkit::eventually;
use tokio_util::sync::CancellationToken;

use crate::products::support::{Order, SOON, Shop, euros, new_product, stock, trusted};

/// A Redis server for one test, stopped when the test ends.
struct PrivateRedis(RedisServer);

impl PrivateRedis {
    async fn start() -> PrivateRedis {
        let folder = std::env::temp_dir().join(format!("products-redis-{}", uuid::Uuid::new_v4()));
        let redis = PrivateRedis(RedisServer::new(folder));
        redis.0.start(&Progress::new(|_| {})).await.unwrap();
        redis
    }
}

impl Drop for PrivateRedis {
    fn drop(&mut self) {
        let server = self.0.clone();
        let destroying = std::thread::spawn(move || {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
            runtime.block_on(server.destroy(&Progress::new(|_| {}))).unwrap();
        });
        destroying.join().unwrap();
    }
}

fn by_stock() -> ProductFilter {
    ProductFilter { in_stock: Some(true), ..Default::default() }
}

/// Reads the product's stock through one of the read paths.
async fn read_stock(products: &Products, anyone: &Caller, id: domain::ProductId, way: usize) -> i32 {
    let of = |items: &[Product]| items.iter().find(|product| product.id == id).map_or(0, |found| found.stock_quantity);
    let page = PageQuery::default();
    match way % 4 {
        0 => products.product(anyone, id).await.unwrap().stock_quantity,
        1 => of(&products.products_by_ids(anyone, &[id]).await.unwrap()),
        2 => of(&products.products(anyone, &ProductFilter::default(), &page).await.unwrap().items),
        _ => of(&products.products(anyone, &by_stock(), &page).await.unwrap().items),
    }
}

/// Reads through every service and path while writers increase a product's stock, and checks that no read is stale.
async fn race(shop: &Shop, services: &[Arc<Products>], writes: i32) {
    race_sharing(shop, services, &[], writes).await;
}

/// After a call to Redis times out, other processes may lag for as long as the writer bypasses its cache. A write then
/// counts only once all of `caches` are in use again.
async fn race_sharing(shop: &Shop, services: &[Arc<Products>], caches: &[Backend], writes: i32) {
    let id = shop.product("RACE", 1).await.id;
    let acknowledged = Arc::new(AtomicI32::new(1));
    let done = Arc::new(AtomicBool::new(false));
    let readers = (0..8_usize).map(|n| {
        let products = services[n / 4 % services.len()].clone();
        let (anyone, acknowledged, done) = (shop.anyone.clone(), acknowledged.clone(), done.clone());
        tokio::spawn(async move {
            let mut reads = 0;
            while !done.load(Ordering::SeqCst) {
                let before = acknowledged.load(Ordering::SeqCst);
                let read = read_stock(&products, &anyone, id, n).await;
                assert!(read >= before, "path {n} read {read} after {before} was acknowledged");
                reads += 1;
                tokio::task::yield_now().await;
            }
            reads
        })
    });
    let readers: Vec<_> = readers.collect();
    for units in 2..=writes {
        let writer = &services[usize::try_from(units).unwrap() % services.len()];
        let set = StockAdjustment::set(units, "count");
        assert_eq!(writer.adjust_stock(&shop.admin, id, set).await.unwrap().stock_quantity, units);
        eventually(SOON, async || {
            caches.iter().all(Backend::is_trusted).then_some(()).ok_or("Redis is slow".to_owned())
        })
        .await;
        acknowledged.store(units, Ordering::SeqCst);
    }
    done.store(true, Ordering::SeqCst);
    for reader in readers {
        assert!(reader.await.unwrap() > 0);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn reads_are_never_stale_in_one_process() {
    let shop = Shop::without_consumers().await;
    race(&shop, std::slice::from_ref(&shop.products), 300).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn reads_are_never_stale_across_two_processes_with_redis() {
    let shop = Shop::without_consumers().await;
    let url = testkit::redis_url().await;
    let database = shop.db.database(products::SERVICE, products::SCHEMA);
    let (mut processes, mut caches) = (Vec::new(), Vec::new());
    for _ in 0..2 {
        let cache = products::redis_cache(&database, &url).await.unwrap();
        processes.push(shop.another(cache.clone()).await);
        caches.push(cache);
    }
    race_sharing(&shop, &processes, &caches, 200).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn flushing_or_killing_redis_affects_only_latency() {
    let redis = PrivateRedis::start().await;
    let url = redis.0.url().unwrap();
    let shop = Shop::without_consumers().await;
    let database = shop.db.database(products::SERVICE, products::SCHEMA);
    let process = shop.another(products::redis_cache(&database, &url).await.unwrap()).await;
    let faults = async {
        for _ in 0..10 {
            flush(&url).await;
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        redis.0.kill().unwrap();
        tokio::time::sleep(Duration::from_millis(300)).await;
        redis.0.revive(&Progress::new(|_| {})).await.unwrap();
    };
    let services = [process];
    tokio::join!(race(&shop, &services, 400), faults);
}

/// Runs the equivalent of `redis-cli FLUSHALL`.
async fn flush(url: &str) {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    let (password, address) = url.trim_start_matches("redis://:").trim_end_matches('/').split_once('@').unwrap();
    let mut stream = tokio::net::TcpStream::connect(address).await.unwrap();
    stream.write_all(format!("AUTH {password}\r\nFLUSHALL\r\n").as_bytes()).await.unwrap();
    let mut reply = [0; 10];
    stream.read_exact(&mut reply).await.unwrap();
    assert_eq!(&reply, b"+OK\r\n+OK\r\n");
}

#[tokio::test]
async fn cached_reads_need_no_database() {
    let shop = Shop::without_consumers().await;
    let database = shop.db.database(products::SERVICE, products::SCHEMA);
    let service = Products::with_cache(database.clone(), crate::products::support::default_config(), trusted());
    let category = CreateCategory { name: "Tea".into(), ..Default::default() };
    let category = service.create_category(&shop.admin, category).await.unwrap();
    let new = CreateProduct { category_id: Some(category.id), ..new_product("TEA", 3) };
    let tea = service.create_product(&shop.admin, new).await.unwrap();
    let (anyone, page, all) = (&shop.anyone, PageQuery::default(), ProductFilter::default());
    let read = async || {
        let listed = service.products(anyone, &all, &page).await.unwrap().items;
        let in_stock = service.products(anyone, &by_stock(), &page).await.unwrap().items;
        let of_category = service.products_by_categories(anyone, &[category.id], &page).await.unwrap();
        assert_eq!([&listed, &in_stock, &of_category[0].products.items], [&vec![tea.clone()]; 3]);
        assert_eq!(service.product(anyone, tea.id).await.unwrap(), tea);
        assert_eq!(service.products_by_ids(anyone, &[tea.id]).await.unwrap(), std::slice::from_ref(&tea));
        assert_eq!(service.categories(anyone, &page).await.unwrap().items, std::slice::from_ref(&category));
        assert_eq!(service.category(anyone, category.id).await.unwrap(), category);
        let typed = SuggestionQuery { q: "product t".into(), limit: None, grouped: None };
        assert_eq!(service.suggestions(anyone, &typed).await.unwrap(), std::slice::from_ref(&tea));
        let related = RelatedQuery { ids: vec![tea.id], limit: None };
        assert_eq!(service.related_products(anyone, &related).await.unwrap()[0].products, []);
        assert_eq!(service.facets(anyone, &by_stock()).await.unwrap().total_count, 1);
        assert_eq!(service.facets_by_categories(anyone, &[category.id]).await.unwrap()[0].facets.in_stock, 1);
    };
    read().await;
    database.close();
    read().await;
}

#[tokio::test]
async fn every_write_is_seen_at_once() {
    let shop = Shop::without_consumers().await;
    let (anyone, page, all) = (&shop.anyone, PageQuery::default(), ProductFilter::default());
    let names = async || -> Vec<String> {
        let listed = shop.products.products(anyone, &all, &page).await.unwrap();
        listed.items.into_iter().map(|product| product.name).collect()
    };
    let in_stock = async || shop.products.products(anyone, &by_stock(), &page).await.unwrap().items.len();
    assert!(names().await.is_empty());
    let tea = shop.product("TEA", 1).await;
    assert_eq!((names().await, in_stock().await), (vec!["Product TEA".to_owned()], 1));

    let change = UpdateProduct { name: Some("Tea".into()), price: Some(euros("6.00")), ..Default::default() };
    shop.products.update_product(&shop.admin, tea.id, Precondition::Exists, change).await.unwrap();
    assert_eq!(names().await, ["Tea"]);
    assert_eq!(shop.products.product(anyone, tea.id).await.unwrap().price, euros("6.00"));

    shop.adjust(tea.id, -1).await.unwrap();
    assert_eq!((in_stock().await, shop.products.product(anyone, tea.id).await.unwrap().stock_quantity), (0, 0));
    shop.products.delete_product(&shop.admin, tea.id).await.unwrap();
    assert!(names().await.is_empty());
    assert_eq!(shop.products.product(anyone, tea.id).await.unwrap_err().code, "product_not_found");

    assert!(shop.products.all_categories(anyone).await.unwrap().is_empty());
    let category = CreateCategory { name: "Tea".into(), ..Default::default() };
    shop.products.create_category(&shop.admin, category).await.unwrap();
    assert_eq!(shop.products.all_categories(anyone).await.unwrap().len(), 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_committed_reservation_is_visible_to_cached_reads() {
    let shop = Shop::with_consumers(1).await;
    let tea = shop.product("TEA", 50).await;
    let mut sold = 0;
    for _ in 0..20 {
        assert_eq!(shop.products.product(&shop.anyone, tea.id).await.unwrap().stock_quantity, 50 - sold);
        let order = Order::new();
        shop.publish(vec![order.placed(&[(&tea, 1)])]).await;
        sold += 1;
        // The change is visible once the reply is committed, long before it is delivered.
        eventually(SOON, || async {
            let replies = shop.published::<events::StockReserved>().await.len();
            if replies == usize::try_from(sold).unwrap() { Ok(()) } else { Err(format!("{replies} replies")) }
        })
        .await;
        assert_eq!(shop.products.product(&shop.anyone, tea.id).await.unwrap().stock_quantity, 50 - sold);
    }
    assert_eq!(shop.stock_of(tea.id).await, stock(30, 20, 0));
}

/// Starts a service instance with its background jobs, which run until the token is cancelled.
async fn process(shop: &Shop) -> (Arc<Products>, Backend, CancellationToken) {
    let (backend, shutdown) = (Backend::in_process(), CancellationToken::new());
    let products = shop.another(backend.clone()).await;
    products.join().await.unwrap();
    tokio::spawn(products::background(products.clone(), Jobs::new("products", shutdown.clone())));
    (products, backend, shutdown)
}

async fn until(backend: &Backend, is_trusted: bool) {
    eventually(SOON, || async {
        if backend.is_trusted() == is_trusted { Ok(()) } else { Err(format!("trusted: {}", !is_trusted)) }
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_in_process_cache_is_used_only_while_there_is_one_process() {
    let shop = Shop::without_consumers().await;
    let (first, cache, _first_ends) = process(&shop).await;
    until(&cache, true).await;
    let tea = first.create_product(&shop.admin, new_product("TEA", 1)).await.unwrap();
    assert_eq!(first.product(&shop.anyone, tea.id).await.unwrap().stock_quantity, 1);
    let alone = first.version();

    let (second, second_cache, second_ends) = process(&shop).await;
    assert!(!cache.is_trusted(), "the first cache is disabled before the second process may write");
    assert_eq!((first.version(), second.version()), (None, None));
    second.adjust_stock(&shop.admin, tea.id, StockAdjustment::set(9, "count")).await.unwrap();
    assert_eq!(first.product(&shop.anyone, tea.id).await.unwrap().stock_quantity, 9);
    assert!(!second_cache.is_trusted());

    second_ends.cancel();
    until(&cache, true).await;
    let again = first.version();
    assert!(again.is_none() || again != alone, "versions from before the second process started are outdated");
    assert_eq!(first.product(&shop.anyone, tea.id).await.unwrap().stock_quantity, 9);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn losing_the_advisory_lock_disables_the_cache_temporarily() {
    let shop = Shop::without_consumers().await;
    let (_products, cache, _ends) = process(&shop).await;
    until(&cache, true).await;
    let kill = "SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'advisory' AND classid = 7021
        AND database = (SELECT oid FROM pg_database WHERE datname = current_database())";
    assert!(!shop.owner.query(kill, &[]).await.unwrap().is_empty());
    until(&cache, false).await;
    until(&cache, true).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn seeding_by_another_process_is_visible_immediately() {
    let shop = Shop::without_consumers().await;
    let (first, cache, _ends) = process(&shop).await;
    until(&cache, true).await;
    assert!(first.all_categories(&shop.anyone).await.unwrap().is_empty());
    let other = shop.another(Backend::in_process()).await;
    products::seed(&other).await.unwrap();
    assert!(!first.all_categories(&shop.anyone).await.unwrap().is_empty());
    let page = first.products(&shop.anyone, &ProductFilter::default(), &PageQuery::default()).await.unwrap();
    assert_eq!(page.items.len(), 20);
}

/// Starts a shop with a single, caching process and running consumers.
async fn single_process() -> Shop {
    let mut shop = Shop::without_consumers().await;
    shop.cache = trusted();
    shop.products = shop.another(shop.cache.clone()).await;
    shop.listen(1);
    shop
}

/// A timeout that is long enough for a busy machine.
const TIMEOUT: Duration = Duration::from_secs(60);

/// Waits for a catalogue version that has not been seen before.
async fn another_version(shop: &Shop, seen: &mut Vec<CatalogueVersion>, after: &str) {
    let version = eventually(TIMEOUT, || async {
        let new = shop.products.version().filter(|version| !seen.contains(version));
        new.ok_or_else(|| format!("no other version after {after}"))
    });
    seen.push(version.await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_edit_changes_the_catalogue_version_and_no_read_does() {
    let shop = single_process().await;
    let (products, admin) = (&shop.products, &shop.admin);
    let mut seen = vec![products.version().unwrap()];
    let category = CreateCategory { name: "Tea".into(), ..Default::default() };
    let category = products.create_category(admin, category).await.unwrap().id;
    another_version(&shop, &mut seen, "a new category").await;
    let rename = UpdateCategory { name: Some("Coffee".into()), ..Default::default() };
    products.update_category(admin, category, rename).await.unwrap();
    another_version(&shop, &mut seen, "another name of a category").await;
    products.delete_category(admin, category).await.unwrap();
    another_version(&shop, &mut seen, "the end of a category").await;
    let tea = shop.product("TEA", 9).await;
    another_version(&shop, &mut seen, "a new product").await;
    let change = UpdateProduct { price: Some(euros("6.00")), ..Default::default() };
    products.update_product(admin, tea.id, Precondition::Exists, change).await.unwrap();
    another_version(&shop, &mut seen, "an update").await;
    products.delete_product(admin, tea.id).await.unwrap();
    another_version(&shop, &mut seen, "a deletion").await;
    products::seed(products).await.unwrap();
    another_version(&shop, &mut seen, "a seed").await;

    let page = PageQuery::default();
    products.products(&shop.anyone, &ProductFilter::default(), &page).await.unwrap();
    products.facets(&shop.anyone, &by_stock()).await.unwrap();
    products.product(&shop.anyone, tea.id).await.unwrap_err();
    assert_eq!(products.version().as_ref(), seen.last());
}

/// Reads a product in several ways, runs `change`, and names the reads that it invalidated.
async fn invalidated(shop: &Shop, tea: &Product, change: impl Future<Output = ()>) -> Vec<&'static str> {
    let (products, anyone) = (&shop.products, &shop.anyone);
    let low = ProductFilter { max_stock: Some(5), ..Default::default() };
    let (version, reads) = eventually(TIMEOUT, || async {
        let reads = [
            ("tea", Dependencies::track(products.product(anyone, tea.id)).await.1),
            ("tea's group", Dependencies::track(products.group(anyone, tea.group_id)).await.1),
            ("low stock", Dependencies::track(products.facets(&shop.admin, &low)).await.1),
            ("facets", Dependencies::track(products.facets(anyone, &ProductFilter::default())).await.1),
        ];
        let is_idle = reads.iter().all(|(_, read)| read.are_current());
        products
            .version()
            .filter(|_| is_idle)
            .map(|version| (version, reads))
            .ok_or("a change is in progress".to_owned())
    })
    .await;
    change.await;
    let is_same_catalogue = products.version() == Some(version);
    reads.into_iter().filter(|(_, read)| !is_same_catalogue || !read.are_current()).map(|(name, _)| name).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stock_change_invalidates_only_the_reads_that_show_it() {
    let shop = single_process().await;
    let tea = shop.product("TEA", 9).await;
    let publish = async |event| {
        shop.publish(vec![event]).await;
        shop.settle().await;
    };
    let with_facets = ["tea", "tea's group", "low stock", "facets"];
    let (first, last) = (Order::new(), Order::new());
    assert_eq!(invalidated(&shop, &tea, publish(first.placed(&[(&tea, 2)]))).await, with_facets[..3]);
    assert_eq!(invalidated(&shop, &tea, publish(last.placed(&[(&tea, 7)]))).await, with_facets, "sold out");
    assert_eq!(invalidated(&shop, &tea, publish(last.release())).await, with_facets, "back in stock");
    let count = async { assert_eq!(shop.adjust(tea.id, -1).await.unwrap(), 6) };
    assert_eq!(invalidated(&shop, &tea, count).await, with_facets);
    let change = UpdateProduct { stock_quantity: Some(10), ..Default::default() };
    let update =
        async { drop(shop.products.update_product(&shop.admin, tea.id, Precondition::Exists, change).await.unwrap()) };
    assert!(invalidated(&shop, &tea, update).await.starts_with(&with_facets));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn other_products_stay_cached_during_a_sale() {
    let shop = single_process().await;
    let mut created = Vec::new();
    for sku in ["TEA", "MUG", "POT", "JUG"] {
        created.push(shop.product(sku, 9).await);
    }
    let mut pages = Vec::new();
    for other in &created[1..] {
        let page = async {
            shop.products.group(&shop.anyone, other.group_id).await.unwrap();
            shop.products.variants(&shop.anyone, other.group_id).await.unwrap();
        };
        pages.push(Dependencies::track(page).await.1);
    }
    shop.publish(vec![Order::new().placed(&[(&created[0], 9)])]).await;
    shop.settle().await;
    // Tags are hashed onto counters, so one of them may share the sold product's.
    assert!(pages.iter().any(Dependencies::are_current));
}

/// Imitates the gateway's response cache: stores a value under the version that was read before the request.
#[derive(Default)]
struct ResponseCache {
    entry: Mutex<Option<(CatalogueVersion, Dependencies, i32)>>,
    hits: AtomicI32,
}

impl ResponseCache {
    async fn stock(&self, shop: &Shop, id: domain::ProductId, way: usize) -> i32 {
        let version = shop.products.version();
        if let Some((of, dependencies, stock)) = &*self.entry.lock().unwrap()
            && Some(*of) == version
            && dependencies.are_current()
        {
            self.hits.fetch_add(1, Ordering::SeqCst);
            return *stock;
        }
        let (stock, dependencies) = Dependencies::track(read_stock(&shop.products, &shop.anyone, id, way)).await;
        if let Some(version) = version {
            *self.entry.lock().unwrap() = Some((version, dependencies, stock));
        }
        stock
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_value_cached_under_a_catalogue_version_is_never_stale() {
    let shop = Arc::new(single_process().await);
    let tea = shop.product("TEA", 1).await.id;
    let (cached, acknowledged, done) =
        (Arc::new(ResponseCache::default()), Arc::new(AtomicI32::new(1)), Arc::<AtomicBool>::default());
    let readers = (0..4_usize).map(|way| {
        let (shop, cached, acknowledged, done) = (shop.clone(), cached.clone(), acknowledged.clone(), done.clone());
        tokio::spawn(async move {
            while !done.load(Ordering::SeqCst) {
                let before = acknowledged.load(Ordering::SeqCst);
                let read = cached.stock(&shop, tea, way).await;
                assert!(read >= before, "path {way} read {read} after {before} was acknowledged");
                tokio::task::yield_now().await;
            }
        })
    });
    let readers: Vec<_> = readers.collect();
    for units in 2..=200 {
        shop.adjust(tea, 1).await.unwrap();
        acknowledged.store(units, Ordering::SeqCst);
        if units % 10 == 0 {
            let before = cached.hits.load(Ordering::SeqCst);
            eventually(TIMEOUT, || async {
                if cached.hits.load(Ordering::SeqCst) > before { Ok(()) } else { Err("no cache hit yet".to_owned()) }
            })
            .await;
        }
    }
    done.store(true, Ordering::SeqCst);
    for reader in readers {
        reader.await.unwrap();
    }
}
