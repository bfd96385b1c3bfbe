//! Imports and the export: matching, stock, preconditions and the life of a job.

mod blanks;
mod content;
mod counts;
mod downloads;
mod fields;
mod kinds;
mod old_urls;
mod records;
mod repeated;
mod sales;
mod shopify;
mod sources;
mod woocommerce;
mod woocommerce_products;

use std::sync::Arc;

use events::{ProductCreated, ProductUpdated, StockChanged};
use products_client::imports::{
    CHUNK_BYTES, CreateImport, ExportQuery, HeadingMapping, Import, ImportId, ImportOptions, ImportStatus,
    ImportSummary, ImportsApi, LineKind,
};
use products_client::sync::ProductSyncApi;
use products_client::{CreateProduct, GroupsApi, Precondition, Product, ProductsApi, UpdateGroup, UpdateProduct};
use service::PageQuery;
use service::changes::ChangeQuery;
use service::guarded_client::Hosts;
use service::jobs::Jobs;
use shop_import::Imports;
use testkit::eventually;

use crate::products::support::{Order, SOON, Shop, euros, new_product, stock};

const SHOPIFY: &str = "Handle,Title,Option1 Name,Option1 Value,Variant SKU,Variant Inventory Tracker,\
                       Variant Inventory Qty,Variant Price\n";

struct Importer {
    shop: Shop,
    imports: Arc<Imports>,
}

impl Importer {
    async fn new() -> Importer {
        let importer = Importer::without_worker(Shop::without_consumers().await);
        importer.start_worker();
        importer
    }

    fn without_worker(shop: Shop) -> Importer {
        Importer { imports: Imports::new(shop.products.clone(), Hosts::default()), shop }
    }

    fn with_hosts(self, hosts: Hosts) -> Importer {
        Importer {
            imports: Imports::with_crawl_pause(self.shop.products.clone(), hosts, std::time::Duration::ZERO),
            ..self
        }
    }

    fn start_worker(&self) {
        tokio::spawn(shop_import::work(self.imports.clone(), Jobs::new("products", self.shop.shutdown.clone())));
    }

    async fn upload(&self, file: &str) -> ImportId {
        let new = CreateImport { file_name: "products.csv".to_owned(), size_bytes: file.len() as u64 };
        let id = self.imports.create_import(&self.shop.admin, new).await.unwrap().id;
        for (number, chunk) in (0..).zip(file.as_bytes().chunks(CHUNK_BYTES)) {
            self.imports.upload_chunk(&self.shop.admin, id, number, chunk.to_vec().into()).await.unwrap();
        }
        id
    }

    async fn finished(&self, id: ImportId) -> Import {
        eventually(SOON * 3, || async {
            let import = self.imports.import(&self.shop.admin, id).await.unwrap();
            let is_running =
                matches!(import.status, ImportStatus::Previewing | ImportStatus::Importing | ImportStatus::Downloading);
            if is_running { Err(format!("{:?}", import.status)) } else { Ok(import) }
        })
        .await
    }

    async fn preview(&self, id: ImportId, options: ImportOptions) -> Import {
        self.imports.preview_import(&self.shop.admin, id, options).await.unwrap();
        self.finished(id).await
    }

    async fn import(&self, file: &str) -> Outcome {
        self.import_with(file, ImportOptions::default()).await
    }

    /// Also checks that the import does exactly what its preview showed.
    async fn import_with(&self, file: &str, options: ImportOptions) -> Outcome {
        let id = self.upload(file).await;
        let preview = self.preview(id, options).await;
        assert_eq!(preview.failure, None);
        self.imports.start_import(&self.shop.admin, id).await.unwrap();
        let report = self.finished(id).await;
        let planned = report.summary.clone().map(|all| ImportSummary { images_downloaded: 0, images_failed: 0, ..all });
        assert_eq!((report.status, planned), (ImportStatus::Completed, preview.summary));
        let mut messages = String::new();
        for kind in [LineKind::Notice, LineKind::Refused, LineKind::ImageFailed] {
            for entry in
                self.imports.import_lines(&self.shop.admin, id, kind, &PageQuery::default()).await.unwrap().items
            {
                messages += &format!("{}: {}\n", entry.line, entry.message.unwrap());
            }
        }
        Outcome { summary: report.summary.unwrap(), messages }
    }

    async fn export(&self) -> String {
        let (mut file, mut query) = (String::new(), ExportQuery::default());
        loop {
            let part = self.imports.export(&self.shop.admin, &query).await.unwrap();
            file += &part.csv;
            query.cursor = part.next_cursor;
            if query.cursor.is_none() {
                return file;
            }
        }
    }

    async fn variant(&self, sku: &str) -> Product {
        let sql = "SELECT id FROM catalog.products WHERE sku = $1 AND deleted_at IS NULL";
        let id = self.shop.owner.query_one(sql, &[&sku]).await.unwrap().get("id");
        self.shop.products.product(&self.shop.admin, id).await.unwrap()
    }

    /// The name and price of each variant, oldest first.
    async fn prices(&self) -> Vec<String> {
        let sql = "SELECT name || ' ' || price::int FROM catalog.products ORDER BY id";
        self.shop.owner.query(sql, &[]).await.unwrap().iter().map(|row| row.get(0)).collect()
    }

    async fn count(&self, table: &str) -> i64 {
        self.shop.owner.query_one(&format!("SELECT count(*) FROM catalog.{table}"), &[]).await.unwrap().get(0)
    }

    /// Everything about the catalogue except ids, versions and times.
    async fn catalogue(&self) -> Vec<String> {
        let sql =
            "SELECT (to_jsonb(p) - '{id,group_id,category_id,other_category_ids,version,created_at,updated_at}'::text[]
                       || jsonb_build_array(g.slug, g.description_html, g.manufacturer, g.safety_information,
                                            cardinality(p.other_category_ids)))::text
                   FROM catalog.products p JOIN catalog.product_groups g ON g.id = p.group_id ORDER BY p.id";
        self.shop.owner.query(sql, &[]).await.unwrap().iter().map(|row| row.get(0)).collect()
    }
}

#[derive(Debug)]
struct Outcome {
    summary: ImportSummary,
    messages: String,
}

impl Outcome {
    /// Created, changed, unchanged and refused rows.
    #[track_caller]
    fn has(&self, counts: [u32; 4]) -> &Outcome {
        let ImportSummary { created, changed, unchanged, refused, .. } = self.summary;
        assert_eq!([created, changed, unchanged, refused], counts, "{self:#?}");
        self
    }

    #[track_caller]
    fn says(&self, text: &str) -> &Outcome {
        assert!(self.messages.contains(text), "{}", self.messages);
        self
    }
}

fn list(rows: usize) -> String {
    (0..rows).fold("sku,name,price,stock,category\n".to_owned(), |file, n| file + &format!("A-{n},Mug,5,2,Kitchen\n"))
}

#[tokio::test]
async fn importing_twice_changes_nothing() {
    let importer = Importer::new().await;
    let files = [
        (include_str!("imports/shopify-old.csv"), 2),
        (include_str!("imports/vendure.csv"), 2),
        (include_str!("imports/woo.csv"), 1),
    ];
    for (file, variants) in files {
        importer.import(file).await.has([variants, 0, 0, 0]);
        let before = (importer.export().await, importer.count("inventory_history").await);
        importer.import(file).await.has([0, 0, variants, 0]);
        assert_eq!((importer.export().await, importer.count("inventory_history").await), before);
    }
    let small = importer.variant("Cap - S").await;
    assert_eq!((small.name.as_str(), small.description.as_deref(), small.images.len()), ("Cap - S", Some("Wool"), 2));
    assert_eq!(importer.shop.stock_of(small.id).await, stock(3, 0, 0));
    assert_eq!(importer.shop.published::<ProductCreated>().await.len(), 5);
    assert_eq!(importer.count("product_groups").await, 3, "two products are called Cap");
}

#[tokio::test]
async fn an_import_audits_every_changed_price_in_few_entries() {
    let importer = Importer::new().await;
    importer.import(&list(130)).await.has([130, 0, 0, 0]);
    importer.import(&list(130).replace("Mug,5,", "Mug,6,")).await.has([0, 130, 0, 0]);
    let entries = importer.shop.take_audit().await;
    assert_eq!(Vec::from_iter(entries.iter().map(|entry| entry.lines().count())), [100, 30]);
    assert!(entries.concat().contains("Mug (A-129): 5.00 EUR → 6.00 EUR"));
}

#[tokio::test]
async fn a_preview_changes_nothing_and_names_new_categories() {
    let importer = Importer::new().await;
    let id = importer.upload(include_str!("imports/new-category.csv")).await;
    let summary = importer.preview(id, ImportOptions::default()).await.summary.unwrap();
    assert_eq!((summary.category_paths, summary.sample_prices[0].price), (vec!["Hats".to_owned()], euros("10.00")));
    assert_eq!((importer.count("categories").await, importer.count("products").await), (0, 0));
    importer.import(include_str!("imports/preview-passes.csv")).await.has([2, 0, 0, 1]).says("4: ");
}

#[tokio::test]
async fn existing_products_are_matched_by_sku() {
    let importer = Importer::new().await;
    let Shop { products, admin, .. } = &importer.shop;
    for sku in ["MUG-1", "PAN-2", "00123"] {
        let new = CreateProduct { description: Some("Heavy".to_owned()), ..new_product(sku, 9) };
        products.create_product(admin, new).await.unwrap();
    }
    let pan = importer.variant("PAN-2").await;
    importer
        .import(include_str!("imports/leading-zeros.csv"))
        .await
        .has([1, 0, 0, 0])
        .says("resembles the existing SKU \"00123\"");
    importer
        .import(include_str!("imports/sku-case.csv"))
        .await
        .has([1, 0, 0, 0])
        .says("resembles the existing SKU \"MUG-1\"");
    assert_eq!(importer.variant("MUG-1").await.price, euros("5.00"));
    importer.import(include_str!("imports/unknown-price-column.csv")).await.has([0, 1, 0, 0]);
    assert_eq!(importer.variant("MUG-1").await.price, euros("15.00"), "the cached product is replaced");
    assert_eq!(importer.shop.published::<ProductUpdated>().await[0].price, euros("15.00"));

    let file = include_str!("imports/shopify-over-existing.csv");
    importer.import(file).await.has([1, 1, 0, 0]).says("3: The SKU \"PAN-2\" is already used");
    importer.import(file).await.has([0, 0, 2, 0]);
    assert_eq!((importer.variant("PAN-2").await, importer.variant("MUG-1").await.stock_quantity), (pan, 9));
}

#[tokio::test]
async fn a_shipping_class_and_customs_data_change_only_if_the_file_says_so() {
    let importer = Importer::new().await;
    importer.import("sku,name,price,shipping_class\nA,Table,5, Bulky \n").await.has([1, 0, 0, 0]);
    importer.import("sku,price\nA,6\n").await.has([0, 1, 0, 0]);
    let event = importer.shop.published::<ProductUpdated>().await.remove(0);
    assert_eq!(event.shipping_class.as_deref(), Some("Bulky"));
    importer.import("sku,price,shipping_class\nA,6,\n").await.has([0, 1, 0, 0]);
    assert_eq!(importer.variant("A").await.shipping_class, None);

    importer.import("sku,tariff_code,origin_country\nA,0901.21.00,et\n").await.has([0, 1, 0, 0]);
    importer.import("sku,tariff_code\nA,9012100\n").await.has([0, 0, 1, 0]).says("stays 09012100");
    importer.import("sku,tariff_code\nA,\n").await.has([0, 1, 0, 0]);
    let table = importer.variant("A").await;
    assert_eq!((table.tariff_code, table.origin_country.as_deref()), (None, Some("ET")));

    importer.import("sku,final_sale\nA,true\n").await.has([0, 1, 0, 0]);
    importer.import("sku,price\nA,7\n").await.has([0, 1, 0, 0]);
    assert!(importer.variant("A").await.rules.final_sale);
}

#[tokio::test]
async fn tax_classes_and_shipping_change_only_if_the_file_says_so() {
    let importer = Importer::new().await;
    let file = "sku,name,price,tax_class,requires_shipping\nA,Book,5,Reduced rate,false\nB,Stamp,1,zero-rate,\n";
    importer.import(file).await.has([2, 0, 0, 0]);
    importer.import("sku,price\nA,6\n").await.has([0, 1, 0, 0]);
    let event = importer.shop.published::<ProductUpdated>().await.remove(0);
    assert_eq!((event.tax_class.as_deref(), event.needs_no_shipping), (Some("Reduced rate"), true));

    importer.import("sku,price,tax status\nA,6,taxable\nB,1,taxable\n").await.has([0, 1, 1, 0]);
    let stamp = importer.variant("B").await;
    assert_eq!((stamp.tax_class, stamp.requires_shipping, stamp.version), (None, true, 2));
}

#[tokio::test]
async fn an_import_keeps_metadata() {
    let importer = Importer::new().await;
    importer.import("sku,name,price\nA,Book,5\n").await.has([1, 0, 0, 0]);
    let metadata = vec![domain::MetadataChange::set("isbn", "1")];
    let change = products_client::UpdateProduct { metadata, ..Default::default() };
    importer.shop.update(importer.variant("A").await.id, change).await.unwrap();
    importer.import("sku,price\nA,5\n").await.has([0, 0, 1, 0]);
    importer.import("sku,price\nA,6\n").await.has([0, 1, 0, 0]);
    assert_eq!(importer.variant("A").await.metadata.get("isbn"), Some("1"));
}

#[tokio::test]
async fn an_import_flags_the_events_of_products_whose_stock_it_sets() {
    let importer = Importer::new().await;
    importer.import("sku,name,price,stock\nBOTH,Mug,5,2\nPRICE,Cup,5,2\nSAME,Jug,5,2\nSTOCK,Pot,5,2\n").await;
    let counted = "sku,price,stock,stock_counted\nBOTH,6,2,7\nPRICE,6,2,\nSAME,5,2,\nSTOCK,5,2,7\n";
    importer.import(counted).await.has([0, 3, 1, 0]);
    let events = importer.shop.published::<ProductUpdated>().await;
    let mut flags: Vec<_> = events.iter().map(|event| (event.sku.as_str(), event.stock_change)).collect();
    flags.sort_by_key(|flag| flag.0);
    assert_eq!(flags, [("BOTH", Some(StockChanged::Also)), ("PRICE", None), ("STOCK", Some(StockChanged::Only))]);
}

#[tokio::test]
async fn the_feed_lists_an_import_that_changes_only_the_group() {
    let importer = Importer::new().await;
    let Shop { products, admin, .. } = &importer.shop;
    let mut query = ChangeQuery::default();
    for (tag, listed) in [("strong", 1), ("strong", 0), ("em", 1)] {
        let headings = "Handle,Title,Body (HTML),Option1 Name,Option1 Value,Variant SKU,Variant Price";
        importer.import(&format!("{headings}\ncap,Cap,<p><{tag}>Wool</{tag}></p>,Size,S,CAP-S,9\n")).await;
        let page = products.product_changes(admin, &query).await.unwrap();
        assert_eq!(page.changes.len(), listed, "{tag}");
        query.cursor = Some(page.cursor);
    }
    assert_eq!(importer.variant("CAP-S").await.version, 1);
}

#[tokio::test]
async fn a_handle_is_the_key_of_its_product() {
    let importer = Importer::new().await;
    let caps =
        |first, second| format!("{SHOPIFY}cap,Cap,Size,{first},C-1,shopify,3,10\ncap,,,{second},C-2,shopify,5,12\n");
    importer.import(&caps("S", "L")).await.has([2, 0, 0, 0]);
    importer
        .import(&format!("{SHOPIFY}hat,Hat,Size,S,C-1,shopify,1,30\n"))
        .await
        .has([1, 0, 0, 0])
        .says("already used");
    importer.import(&caps("L", "S")).await.has([0, 2, 0, 0]);
    assert_eq!(importer.variant("C-1").await.name, "Cap - L");

    importer
        .import(&format!("{SHOPIFY}cap,Cap,Colour,Red,C-3,shopify,1,10\n"))
        .await
        .has([0, 0, 0, 1])
        .says("other option names");
    importer.import(&format!("{SHOPIFY}cap,Beanie,Size,M,C-3,shopify,1,10\n")).await.has([1, 0, 0, 0]);
    assert_eq!(importer.variant("C-2").await.name, "Beanie - S");
    importer.import("sku,name,price\nC-1,Large,11\nC-2,Small,13\n").await.has([0, 2, 0, 0]).says("Not changed: name");
    assert_eq!(importer.variant("C-2").await.name, "Beanie - S");
}

#[tokio::test]
async fn a_currency_replaces_that_of_existing_variants_only_when_it_is_chosen() {
    let importer = Importer::new().await;
    let dollars = ImportOptions { currency: Some("USD".parse().unwrap()), ..ImportOptions::default() };
    importer.import("sku,name,price\nA-1,Mug,5\n").await;
    importer.import_with("sku,price\nA-1,5\n", dollars).await.has([0, 1, 0, 0]);
    importer.import("sku,price\nA-1,5\nA-2,6\n").await.has([0, 0, 1, 1]).says("3: This SKU is not in the shop");
    assert_eq!(importer.variant("A-1").await.price.currency().code(), "USD");
}

#[tokio::test]
async fn sold_units_come_back_only_on_request() {
    let importer = Importer::without_worker(Shop::with_consumers(1).await);
    importer.start_worker();
    let (shop, file) = (&importer.shop, |units| format!("{SHOPIFY}cap,Cap,Size,S,C-1,shopify,{units},10\n"));
    importer.import(&file(10)).await;
    let (cap, order) = (importer.variant("C-1").await, Order::new());
    shop.publish(vec![order.placed(&[(&cap, 3)])]).await;
    shop.settle().await;
    assert_eq!(importer.import(&file(10)).await.has([0, 0, 1, 0]).summary.stock_kept, 1);
    importer.import(&file(20)).await.has([0, 1, 0, 0]);
    assert_eq!(shop.stock_of(cap.id).await, stock(17, 3, 0));
    let reset = ImportOptions { reset_stock: true, ..ImportOptions::default() };
    importer.import_with(&file(20), reset).await.says("on top of 3 sold");
    assert_eq!(shop.stock_of(cap.id).await, stock(20, 3, 0));
    counts::a_count_keeps_sold_units_sold(&importer).await;
}

#[tokio::test]
async fn id_version_and_stock_are_preconditions() {
    let importer = Importer::new().await;
    let Shop { products, admin, .. } = &importer.shop;
    let id = importer.shop.product("A-1", 10).await.id;
    let import =
        async |row: String| importer.import(&format!("sku,name,price,stock,stock_counted,id,version\n{row}\n")).await;
    let rename = UpdateProduct { name: Some("Mug".to_owned()), ..UpdateProduct::default() };
    products.update_product(admin, id, Precondition::Exists, rename).await.unwrap();

    import(format!("A-1,Mug,6,10,,{id},1")).await.has([0, 0, 0, 1]).says("changed since the export");
    import(format!("A-2,Mug,6,10,,{id},2")).await.has([0, 0, 0, 1]).says("has the SKU \"A-1\"");
    import(format!("A-1,Mug,6,10,,{},2", uuid::Uuid::now_v7())).await.has([0, 0, 0, 1]).says("another id");
    import(format!("A-1,Mug,5,9,12,{id},2")).await.has([0, 0, 0, 1]).says("is 10 now");
    import(format!("A-1,Mug,5,10,12,{id},1")).await.has([0, 1, 0, 0]);
    import(format!("A-1,Mug,6,99,,{id},2")).await.has([0, 1, 0, 0]);
    import(format!("A-1,Mug,6,99,,{id},2")).await.has([0, 0, 1, 0]);
    assert_eq!(importer.shop.stock_of(id).await, stock(12, 0, 0));
    products.delete_product(admin, id).await.unwrap();
    import(format!("A-1,Mug,6,12,,{id},3")).await.has([0, 0, 0, 1]).says("deleted");
}

#[tokio::test]
async fn an_export_gives_the_same_catalogue_in_an_empty_shop() {
    let (source, target) = (Importer::new().await, Importer::new().await);
    source.import(include_str!("imports/shopify-old.csv")).await;
    source.import(&list(600)).await;
    let woo = "ID,Type,SKU,Name,Published,Description,Sale price,Regular price,Categories,Tags,Weight (kg)\n\
               7,simple,W-1,'=1+1,-1,<p>Salt &amp; <b>pepper</b></p>,9,12,\"Home > Kitchen, Gifts\",\"a, b\",0.5\n";
    source.import(woo).await.has([1, 0, 0, 0]);
    let details = r#"sku,manufacturer,safety_information,metadata,private_metadata
W-1,Kiln Ltd,"Hot.
Fragile.","{""isbn"":""1""}","{""cost"":""2""}"
"#;
    source.import(details).await.has([0, 1, 0, 0]);
    let file = source.export().await;
    source.import(&file).await.has([0, 0, 603, 0]);
    target.import(&file).await.has([603, 0, 0, 0]);
    let catalogue = target.catalogue().await;
    assert_eq!(catalogue, source.catalogue().await);
    assert!(
        ["Kiln Ltd", "Fragile", "isbn", "cost"].iter().all(|text| catalogue[602].contains(text)),
        "{}",
        catalogue[602]
    );
    target.import(&file.replace("Cap,", "Hat,")).await.has([0, 2, 601, 0]);
    counts::a_bundle_moves_with_its_contents_and_without_stock(&source, &target).await;
}

#[tokio::test]
async fn a_file_with_unknown_headings_is_previewed_again_with_a_mapping() {
    let importer = Importer::new().await;
    let id = importer.upload("Koodi,Nimitys,Myyntihinta\nA-1,Muki,5\n").await;
    let failure = importer.preview(id, ImportOptions::default()).await.failure.unwrap();
    assert_eq!(failure.unknown_headings, ["Koodi", "Nimitys", "Myyntihinta"]);
    assert_eq!(
        importer.imports.start_import(&importer.shop.admin, id).await.unwrap_err().code,
        "import_status_conflict"
    );
    let pairs = failure.unknown_headings.into_iter().zip(["SKU", "Name", "Regular price"]);
    let heading_map = pairs.map(|(from, to)| HeadingMapping { from, to: to.to_owned() }).collect();
    let preview = importer.preview(id, ImportOptions { heading_map, ..ImportOptions::default() }).await;
    assert_eq!((preview.status, preview.summary.unwrap().created), (ImportStatus::Ready, 1));
}

#[tokio::test]
async fn oversized_and_incomplete_files_are_refused() {
    let Importer { shop, imports } = &Importer::without_worker(Shop::without_consumers().await);
    let create =
        |size_bytes| imports.create_import(&shop.admin, CreateImport { file_name: "a.csv".to_owned(), size_bytes });
    assert!(create((200 << 20) + 1).await.unwrap_err().message.contains("200 MB"));
    let id = create(200 << 20).await.unwrap().id;
    assert_eq!(
        imports.preview_import(&shop.admin, id, ImportOptions::default()).await.unwrap_err().code,
        "upload_incomplete"
    );
}

#[tokio::test]
async fn an_import_resumes_after_its_connection_is_lost() {
    let importer = Importer::new().await;
    let Importer { shop, imports } = &importer;
    let blocker = shop.product("A-700", 2).await;
    let id = importer.upload(&list(1200)).await;
    importer.preview(id, ImportOptions::default()).await;
    let locker = shop.db.owner().await;
    locker
        .batch_execute(&format!("BEGIN; SELECT FROM catalog.products WHERE id = '{}' FOR UPDATE", blocker.id))
        .await
        .unwrap();
    imports.start_import(&shop.admin, id).await.unwrap();
    // The first batch can also wait for a lock, but not for this one.
    let end_blocked = "SELECT pg_terminate_backend(pid) FROM pg_locks
                       WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))";
    eventually(SOON, || async {
        locker.query(end_blocked, &[]).await.unwrap().pop().ok_or("not blocked yet".to_owned())
    })
    .await;
    assert_eq!(importer.count("products").await, 501);
    locker.batch_execute("ROLLBACK; UPDATE catalog.imports SET leased_until = now()").await.unwrap();

    let summary = importer.finished(id).await.summary.unwrap();
    assert_eq!((summary.created, summary.changed, summary.processed, summary.created_categories), (1199, 1, 1200, 1));
    assert_eq!((importer.count("import_lines").await, importer.count("import_chunks").await), (1200, 0));
}

#[tokio::test]
async fn a_product_that_the_database_rejects_is_refused_alone() {
    let importer = Importer::new().await;
    importer.shop.owner.batch_execute("ALTER TABLE catalog.products ADD CHECK (sku <> 'A-1')").await.unwrap();
    let id = importer.upload(&list(3)).await;
    importer.preview(id, ImportOptions::default()).await;
    importer.imports.start_import(&importer.shop.admin, id).await.unwrap();
    let summary = importer.finished(id).await.summary.unwrap();
    assert_eq!((summary.created, summary.refused, summary.created_categories), (2, 1, 1));
}

#[tokio::test]
async fn cancelled_and_old_imports_leave_no_files() {
    let importer = Importer::without_worker(Shop::without_consumers().await);
    let (cancelled, old) = (importer.upload(&list(1)).await, importer.upload(&list(1)).await);
    importer.imports.cancel_import(&importer.shop.admin, cancelled).await.unwrap();
    let age = "UPDATE catalog.imports SET updated_at = now() - interval '8 days' WHERE id = $1";
    importer.shop.owner.execute(age, &[&old.0]).await.unwrap();
    importer.start_worker();
    eventually(SOON, || async {
        let left = (importer.count("imports").await, importer.count("import_chunks").await);
        if left == (1, 0) { Ok(()) } else { Err(format!("{left:?}")) }
    })
    .await;
}

#[tokio::test]
async fn turning_tracking_on_starts_with_the_files_stock() {
    let importer = Importer::new().await;
    importer.import(&format!("{SHOPIFY}tee,Tee,Size,S,T-S,,4,5\n")).await.has([1, 0, 0, 0]);
    importer.import(&format!("{SHOPIFY}tee,Tee,Size,S,T-S,shopify,4,5\n")).await.has([0, 1, 0, 0]);
    let variant = importer.variant("T-S").await;
    assert_eq!((variant.stock_policy, variant.stock_quantity), (products_client::StockPolicy::Tracked, 4));
}

#[tokio::test]
async fn a_changed_variant_raises_the_version_of_its_group() {
    use products_client::GroupsApi;
    let importer = Importer::new().await;
    let mut versions = Vec::new();
    for price in [5, 5, 6] {
        importer.import(&format!("{SHOPIFY}tee,Tee,Size,S,T-S,shopify,4,{price}\n")).await;
        versions.push(importer.shop.products.group_by_slug(&importer.shop.admin, "tee").await.unwrap().version);
    }
    assert_eq!(versions, [1, 1, 2]);
}

#[tokio::test]
async fn an_import_keeps_the_manufacturer_and_safety_information() {
    let importer = Importer::new().await;
    let (products, admin) = (&importer.shop.products, &importer.shop.admin);
    importer.import(&format!("{SHOPIFY}cap,Cap,Size,S,CAP-S,shopify,3,9.00\n")).await;
    let id = importer.variant("CAP-S").await.group_id;
    let (manufacturer, safety_information) = (Some(Some("Caps Ltd".into())), Some(Some(" Not a helmet ".into())));
    let change = UpdateGroup { manufacturer, safety_information, ..Default::default() };
    let earlier = importer.export().await;
    products.update_group(admin, id, change).await.unwrap();
    importer.import(&earlier).await.has([0, 0, 0, 1]).says("changed since the export");

    importer.import(&format!("{SHOPIFY}cap,Hat,Size,S,CAP-S,shopify,3,8.00\n")).await;
    let group = products.group_by_slug(admin, "cap").await.unwrap();
    assert_eq!((group.name.as_str(), group.manufacturer.as_deref()), ("Hat", Some("Caps Ltd")));

    let clear = UpdateGroup { manufacturer: Some(None), ..Default::default() };
    let group = products.update_group(admin, id, clear).await.unwrap();
    assert_eq!((group.manufacturer, group.safety_information.as_deref()), (None, Some("Not a helmet")));
}

#[tokio::test]
async fn codes_keep_their_leading_zeros() {
    let importer = Importer::new().await;
    importer.import("sku,name,price,barcode\n''007,Mug,5,0012345678905\n").await;
    assert_eq!(importer.variant("'007").await.name, "Mug");
    importer.import("sku,barcode\n'007,12345678905\n").await.has([0, 1, 0, 0]).says("leading zeros");
    assert_eq!(importer.variant("007").await.barcode.as_deref(), Some("0012345678905"));

    let sized = |size: &str| format!("slug,name,sku,price,option1_name,option1_value\nrod,Rod,R,5,Length,{size}\n");
    importer.import(&sized("1.10")).await;
    importer.import(&sized("1.1")).await.has([0, 0, 1, 0]).says("stays 1.10");
}

#[tokio::test]
async fn a_placeholder_option_and_the_end_of_a_long_name_are_left_out_with_a_notice() {
    let importer = Importer::new().await;
    // Release 0.2.0 kept the option.
    importer.import("slug,name,sku,price,option1_name,option1_value\nshelf,Shelf,S,5,Title,Birch\n").await;
    let file = format!("{SHOPIFY}shelf,Shelf,Title,Birch,S,shopify,,5\nlock,{},Title,Chain,,,,9\n", "x".repeat(208));
    importer.import(&file).await.has([1, 1, 0, 0]).says("2: Shopify's placeholder").says("3: The name is cut to 200");
    importer.import(&file.replace(",S,", ",S-2,")).await.has([0, 1, 1, 0]);
    let shelf = importer.variant("S-2").await;
    assert_eq!((shelf.name.as_str(), shelf.options), ("Shelf", vec![]));
}

#[tokio::test]
async fn images_on_other_sites_are_counted() {
    let importer = Importer::new().await;
    let file = "sku,name,price,images,description\nA,Mug,5,https://example.com/a /images/b.svg,\n\
                B,Jug,5,https://example.com/a https://example.com/c,<img alt=Jug src='https://example.com/d'>\n";
    importer.import(file).await.has([2, 0, 0, 0]);
    assert_eq!(importer.imports.remote_images(&importer.shop.admin).await.unwrap().count, 3);
}
