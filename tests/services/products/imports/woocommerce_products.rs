//! WooCommerce's products and categories, on a first run and on later ones.

use products_client::UpdateProduct;
use products_client::imports::{ImportOptions, ImportStatus, ImportSummary, ImportsApi, LineKind};
use products_client::woocommerce::WooCommerceKind;
use serde_json::{Value, json};
use service::PageQuery;
use service::guarded_client::Hosts;
use testkit::WooCommerce;

use super::woocommerce::Move;
use super::{Importer, Outcome};
use crate::products::redirects::targets;

fn keeping_edits() -> ImportOptions {
    ImportOptions { keep_edits: true, ..ImportOptions::default() }
}

/// Replaces lists of the source, and imports its products. Checks that the preview has the import's numbers.
async fn run(shop: &Move, lists: Value) -> Outcome {
    run_with(shop, lists, keeping_edits()).await
}

async fn run_with(shop: &Move, lists: Value, options: ImportOptions) -> Outcome {
    shop.configure(json!({"lists": lists})).await;
    let (importer, admin) = (&shop.importer, &shop.importer.shop.admin);
    let id = shop.fetch(shop.request(WooCommerceKind::Products)).await.expect("fetch").import.id;
    let preview = importer.preview(id, options).await.summary.expect("a preview");
    importer.imports.start_import(admin, id).await.expect("start");
    let import = importer.finished(id).await;
    assert_eq!(import.status, ImportStatus::Completed);
    let summary = import.summary.expect("a summary");
    let numbers = |all: &ImportSummary| [all.created, all.changed, all.unchanged, all.created_categories, all.images];
    assert_eq!(numbers(&summary), numbers(&preview));
    let notices =
        importer.imports.import_lines(admin, id, LineKind::Notice, &PageQuery::default()).await.expect("lines");
    Outcome {
        summary,
        messages: notices.items.into_iter().filter_map(|line| line.message).collect::<Vec<_>>().join("\n"),
    }
}

async fn texts(importer: &Importer, sql: &str) -> String {
    let rows = importer.shop.owner.query(sql, &[]).await.expect("a query");
    rows.iter().map(|row| row.get(0)).collect::<Vec<String>>().join(", ")
}

async fn on_sale(importer: &Importer) -> String {
    let sql =
        "SELECT sku::text FROM catalog.products WHERE deleted_at IS NULL AND NOT is_draft ORDER BY sku COLLATE \"C\"";
    texts(importer, sql).await
}

async fn set_draft(importer: &Importer, sku: &str, draft: bool) {
    let edit = UpdateProduct { draft: Some(draft), ..UpdateProduct::default() };
    importer.shop.update(importer.variant(sku).await.id, edit).await.expect("an edit");
}

fn simple(id: u32, sku: &str, more: Value) -> Value {
    let mut product = json!({"id": id, "name": sku, "slug": sku.to_lowercase(), "sku": sku});
    product.as_object_mut().expect("an object").extend(more.as_object().cloned().unwrap_or_default());
    product
}

fn variable(id: u32, sku: &str, sizes: &[&str]) -> Value {
    let attributes = json!([{"name": "Size", "variation": true, "options": sizes}]);
    simple(id, sku, json!({"type": "variable", "regular_price": "", "attributes": attributes}))
}

fn variation(id: u32, sku: &str, size: &str) -> Value {
    json!({"id": id, "sku": sku, "attributes": [{"name": "Size", "option": size}]})
}

#[tokio::test]
async fn withdrawn_products_are_unpublished_until_they_return() {
    let shop = Move::new(Hosts::Any).await;
    let importer = &shop.importer;
    importer.import("sku,name,price\nOWN,Own,5\n").await;
    let plain = |id, sku| simple(id, sku, Value::Null);
    let cap = |description: &str| {
        let mut cap = variable(6, "CAP", &["S", "M"]);
        cap["description"] = description.into();
        cap
    };
    let all = |description| {
        json!({
            "products": [plain(1, "A"), plain(2, "B"), plain(3, "C"), plain(4, "D"), plain(5, "E"), cap(description)],
            "products/6/variations": [variation(7, "S", "S"), variation(8, "M", "M")],
        })
    };
    run(&shop, all("Wool")).await.has([7, 0, 0, 0]);
    set_draft(importer, "D", true).await;
    let later = json!({
        "products": [
            simple(2, "B", json!({"status": "draft"})),
            simple(3, "C", json!({"regular_price": ""})),
            simple(5, "E", json!({"regular_price": "ask"})),
            cap("Silk"),
        ],
        "products/6/variations": [variation(7, "S", "S")],
    });
    run(&shop, later.clone()).await.has([0, 5, 0, 1]).says("so it is unpublished");
    assert_eq!(on_sale(importer).await, "E, OWN, S");
    run(&shop, later).await.has([0, 0, 2, 1]);

    run(&shop, all("Linen")).await.has([0, 5, 2, 0]);
    assert_eq!(on_sale(importer).await, "A, B, C, E, M, OWN, S");
    assert_eq!(importer.variant("M").await.description.as_deref(), Some("Linen"));
}

#[tokio::test]
async fn an_incomplete_read_another_site_and_a_short_file_unpublish_nothing() {
    let mut shop = Move::new(Hosts::Any).await;
    run(&shop, json!({})).await.has([3, 0, 0, 0]);
    let before = on_sale(&shop.importer).await;
    let mut shirt = variable(12, "SHIRT", &["S", "M"]);
    shirt["variations"] = json!([13, 14]);
    let tea = simple(11, "TEA", json!({"status": "draft"}));
    run(&shop, json!({"products": [tea, shirt], "products/12/variations": []})).await.says("nothing is unpublished");
    assert_eq!(on_sale(&shop.importer).await, before);

    let csv = |row: &str| format!("ID,Type,SKU,Name,Regular price\n{row}\n");
    shop.importer.import(&csv("11,simple,BIKE,Bicycle,")).await.has([0, 0, 0, 0]);
    shop.source = WooCommerce::start().await;
    run(&shop, json!({"products": []})).await.has([0, 0, 0, 0]);
    assert_eq!(on_sale(&shop.importer).await, before);

    shop.importer.import(&csv("11,simple,TEA,Tea,")).await.has([0, 1, 0, 0]);
    set_draft(&shop.importer, "TEA", false).await;
    shop.importer
        .import_with(&csv("11,simple,TEA,Tea,"), keeping_edits())
        .await
        .has([0, 0, 0, 0])
        .says("published in Prost");
}

#[tokio::test]
async fn products_follow_new_variations() {
    for options in [keeping_edits(), ImportOptions::default()] {
        let shop = Move::new(Hosts::Any).await;
        let first = json!({
            "products": [simple(1, "POT", Value::Null), variable(2, "CAP", &["S", "M", "L"])],
            "products/2/variations": [{"id": 3, "sku": "ANY", "manage_stock": true, "stock_quantity": 7}],
        });
        run_with(&shop, first.clone(), options.clone()).await.has([4, 0, 0, 0]);
        run_with(&shop, first.clone(), options.clone()).await.has([0, 0, 4, 0]);
        assert_eq!(texts(&shop.importer, "SELECT sum(stock_quantity)::text FROM catalog.products").await, "7");
        let small = shop.importer.variant("ANY-s").await.id;

        let later = json!({
            "products": [variable(1, "POT", &["1 l", "2 l"]), variable(2, "CAP", &["S", "M", "L"])],
            "products/1/variations": [variation(4, "POT-1", "1 l"), variation(5, "POT-2", "2 l")],
            "products/2/variations": [variation(6, "S", "S"), variation(7, "M", "M")],
        });
        run_with(&shop, later.clone(), options.clone()).await.has([2, 4, 0, 0]).says("so it is deleted");
        run_with(&shop, later, options.clone()).await.has([0, 0, 4, 0]);
        assert_eq!(on_sale(&shop.importer).await, "M, POT-1, POT-2, S");
        assert_eq!((shop.importer.variant("S").await.id, shop.importer.count("product_groups").await), (small, 2));

        assert_eq!(run_with(&shop, first, options).await.summary.refused, 0);
        assert!(on_sale(&shop.importer).await.ends_with(", POT"));
        assert_eq!(shop.importer.variant("POT").await.name, "POT");
        assert!(!shop.importer.variant("ANY-l").await.draft);
    }
}

#[tokio::test]
async fn stock_is_no_longer_counted_once_the_source_stops() {
    let shop = Move::new(Hosts::Any).await;
    run(&shop, json!({"products": [simple(1, "A", json!({"manage_stock": true, "stock_quantity": 3}))]})).await;
    run(&shop, json!({"products": [simple(1, "A", Value::Null)]})).await.has([0, 1, 0, 0]);
    assert_eq!(shop.importer.variant("A").await.stock_policy, products_client::StockPolicy::Untracked);
}

#[tokio::test]
async fn categories_follow_their_ids_unless_they_were_edited() {
    let shop = Move::new(Hosts::Any).await;
    let tree = "SELECT concat_ws(' > ', p.name, c.name) FROM catalog.categories c
        LEFT JOIN catalog.categories p ON p.id = c.parent_id ORDER BY 1";
    let categories = |drinks: &str, tea: &str, parent: u32| {
        json!({"products/categories": [
            {"id": 5, "name": drinks, "slug": "drinks", "parent": parent, "image": {"src": "https://example.com/a.png"}},
            {"id": 6, "name": tea, "slug": "tea", "parent": 5},
            {"id": 9, "name": if parent == 0 { "" } else { "Food" }, "slug": "food", "parent": 0},
        ]})
    };
    run(&shop, categories("Drinks", "Tea", 0)).await;
    assert_eq!(
        texts(&shop.importer, "SELECT max(image_url) FROM catalog.categories").await,
        "https://example.com/a.png"
    );
    // As an earlier release leaves them.
    shop.importer.shop.owner.batch_execute("UPDATE catalog.imported_categories SET source = NULL").await.unwrap();
    run(&shop, categories("Beverages", "Tea", 9)).await.has([0, 0, 3, 0]).says("becomes \"Food > Beverages\"");
    assert_eq!(texts(&shop.importer, tree).await, "Beverages > Tea, Food, Food > Beverages");

    shop.importer
        .shop
        .owner
        .batch_execute("UPDATE catalog.categories SET name = 'Mine' WHERE name = 'Beverages'")
        .await
        .unwrap();
    run(&shop, categories("Liquids", "Teas", 9)).await.has([0, 0, 3, 0]).says("keeps its name in Prost");
    assert!(!run(&shop, json!({})).await.messages.contains("category"));
    assert_eq!(texts(&shop.importer, tree).await, "Food, Food > Mine, Mine > Teas");
}

#[tokio::test]
async fn a_category_image_is_downloaded_with_the_others() {
    let shop = Move::new(Hosts::Any).await;
    let image = json!({"src": format!("{}/wp-content/uploads/tea.png", shop.source.url)});
    let lists = json!({"products/categories": [{"id": 6, "name": "Tea", "slug": "tea", "image": image}]});
    for images in [1, 0] {
        let summary =
            run_with(&shop, lists.clone(), ImportOptions { download_images: true, ..keeping_edits() }).await.summary;
        assert_eq!((summary.images, summary.images_downloaded), (images, images));
        assert!(texts(&shop.importer, "SELECT image_url FROM catalog.categories").await.starts_with("/pictures/"));
    }
}

#[tokio::test]
async fn an_image_in_a_category_description_is_downloaded() {
    let shop = Move::new(Hosts::Any).await;
    let description = format!("Green <img src='{}/wp-content/uploads/tea.png'>", shop.source.url);
    let lists = json!({"products/categories": [{"id": 6, "name": "Tea", "slug": "tea", "description": description}]});
    for images in [1, 0] {
        let summary =
            run_with(&shop, lists.clone(), ImportOptions { download_images: true, ..keeping_edits() }).await.summary;
        assert_eq!((summary.images, summary.images_downloaded), (images, images));
        let html = texts(&shop.importer, "SELECT description_html FROM catalog.categories").await;
        assert!(html.starts_with("Green <img src=\"/pictures/"), "{html}");
    }
}

#[tokio::test]
async fn a_sale_has_the_times_of_the_source() {
    let shop = Move::new(Hosts::Any).await;
    let sale = json!({"regular_price": "10", "sale_price": "8", "date_on_sale_from": "2090-02-01T12:00:00",
        "date_on_sale_from_gmt": "2090-02-01T11:00:00", "date_on_sale_to": "2090-02-14T23:59:59",
        "date_on_sale_to_gmt": "2090-02-14T22:59:59"});
    run(&shop, json!({"products": [simple(1, "TEA", sale)]})).await.says("goes into the price list");
    let dates = texts(
        &shop.importer,
        "SELECT concat(terms ->> 'starts_at', ' ', terms ->> 'ends_at') FROM catalog.price_lists",
    );
    assert_eq!(dates.await, "2090-02-01T11:00:00Z 2090-02-14T23:00:00Z");
}

#[tokio::test]
async fn links_limits_files_and_old_urls_arrive() {
    let shop = Move::new(Hosts::Any).await;
    let importer = &shop.importer;
    super::kinds::connect(importer).await;
    let in_tea = json!([{"id": 6, "name": "Tea"}]);
    let lists = |is_limited: bool, price: &str| {
        json!({"products": [
            simple(1, "TEA", json!({"upsell_ids": [2, 99], "cross_sell_ids": [3], "categories": in_tea, "sold_individually": is_limited,
                "tags": [{"name": "Bio &amp; fair", "slug": "organic"}], "brands": [{"name": "Müller &amp; Co", "slug": "muller-co"}]})),
            simple(2, "POT", json!({"catalog_visibility": "hidden"})),
            simple(3, "SONG", json!({"downloadable": true, "downloads": [{"name": "Side A", "file": "https://example.com/a"}]})),
            simple(4, "SET", json!({"type": "grouped", "categories": in_tea})),
            simple(5, "FLAG", json!({"type": "external"})),
            simple(6, "ASK", json!({"regular_price": price, "categories": in_tea})),
        ]})
    };
    run(&shop, lists(true, "")).await.has([3, 0, 0, 0]).says("(\"Side A\") are protected");
    run(&shop, lists(true, "")).await.has([0, 0, 3, 0]);
    let related = "SELECT r.slug FROM catalog.product_groups g, unnest(g.related_ids) WITH ORDINALITY AS one (id, nth)
        JOIN catalog.product_groups r USING (id) ORDER BY nth";
    assert_eq!(texts(importer, related).await, "pot, song");
    assert_eq!(importer.variant("TEA").await.rules.quantity.and_then(|rule| rule.max), Some(1));
    for (path, target) in [
        ("/product/pot/", "/products/pot"),
        ("/product/set/", "/collections/tea"),
        ("/?p=4", "/collections/tea"),
        ("/product/flag/", "/products"),
        ("/product/ask/", "/collections/tea"),
        ("/product-tag/organic/page/2/", "/products?tag=Bio+%26+fair"),
        ("/marke/muller-co/", "/products?brand=M%C3%BCller+%26+Co"),
    ] {
        assert_eq!(targets(&importer.shop, &[path]).await, [target], "{path}");
    }

    let mut later = lists(false, "5");
    later["products"].as_array_mut().unwrap().remove(1);
    run(&shop, later).await;
    assert_eq!(importer.variant("TEA").await.rules.quantity, None);
    assert_eq!(targets(&importer.shop, &["/product/ask/"]).await, ["/products/ask"]);
    let report = importer.imports.move_report(&importer.shop.admin).await.unwrap();
    assert_eq!(Vec::from_iter(report.broken_urls.iter().map(|url| url.path.as_str())), ["/product/pot"]);
    let listed = format!("{:?}", report.kinds[0].left_out);
    assert!(
        listed.contains("SONG (SONG): Its download files") && listed.contains("POT (POT): WooCommerce no longer"),
        "{listed}"
    );
}

#[tokio::test]
async fn net_prices_that_are_displayed_with_tax_arrive_gross() {
    let shop = Move::new(Hosts::Any).await;
    let setting = |name: &str, value: &str| json!({"id": format!("woocommerce_{name}"), "value": value});
    let mut book = variable(2, "BOOK", &["S"]);
    book["tax_class"] = "reduced-rate".into();
    let mut small = variation(3, "S", "S");
    small["tax_class"] = "parent".into();
    let lists = json!({
        "settings/general": [setting("currency", "EUR"), setting("calc_taxes", "yes"), setting("default_country", "DE:DE-BE")],
        "settings/tax": [setting("prices_include_tax", "no"), setting("tax_display_shop", "incl")],
        "taxes": [
            {"id": 1, "country": "DE", "rate": "19.0000", "class": "standard", "priority": 1},
            {"id": 2, "country": "DE", "rate": "7.0000", "class": "reduced-rate", "priority": 1},
        ],
        "products": [simple(1, "A", json!({"regular_price": "100", "sale_price": "95"})), book, simple(4, "N", json!({"tax_status": "none"}))],
        "products/2/variations": [small],
    });
    run(&shop, lists).await;
    let sql = "SELECT concat_ws(' ', sku, price::numeric(9, 2), compare_at_price::numeric(9, 2)) FROM catalog.products ORDER BY sku";
    assert_eq!(texts(&shop.importer, sql).await, "A 113.05 119.00, N 20.00, S 21.40");
}
