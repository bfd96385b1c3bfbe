//! Fetching from a fake WooCommerce shop on a loopback address.

use products_client::imports::{ImportOptions, ImportSummary, ImportsApi, LineKind};
use products_client::woocommerce::WooCommerceKind::{Orders, Products};
use products_client::woocommerce::{FetchWooCommerce, WooCommerceApi, WooCommerceFetch, WooCommerceKind};
use serde_json::{Value, json};
use service::guarded_client::Hosts;
use service::{Error, PageQuery};
use testkit::WooCommerce;

use super::Importer;
use crate::products::support::{SOON, Shop};

pub(super) struct Move {
    pub importer: Importer,
    pub source: WooCommerce,
}

impl Move {
    pub async fn new(hosts: Hosts) -> Move {
        let importer = Importer::without_worker(Shop::without_consumers().await).with_hosts(hosts);
        importer.start_worker();
        Move { importer, source: WooCommerce::start().await }
    }

    /// Returns the requests since the last call.
    pub async fn configure(&self, changes: Value) -> Vec<String> {
        let client = service::client::plain_client(&self.source.url.parse().expect("a URL"), SOON).expect("a client");
        client.post(&self.source.url).json(&changes).send().await.expect("configure").json().await.expect("a list")
    }

    pub fn request(&self, kind: WooCommerceKind) -> FetchWooCommerce {
        let (consumer_key, consumer_secret) = (WooCommerce::KEY.to_owned(), WooCommerce::SECRET.to_owned());
        FetchWooCommerce { kind, url: self.source.url.clone(), consumer_key, consumer_secret }
    }

    /// Fetches until the end or a failed request.
    pub async fn fetch(&self, request: FetchWooCommerce) -> Result<WooCommerceFetch, Error> {
        loop {
            let step = self.importer.imports.fetch_woocommerce(&self.importer.shop.admin, request.clone()).await?;
            if step.complete || step.retry_reason.is_some() {
                return Ok(step);
            }
        }
    }

    async fn import_products(&self) -> ImportSummary {
        let id = self.fetch(self.request(Products)).await.expect("fetch").import.id;
        assert_eq!(self.importer.preview(id, ImportOptions::default()).await.failure, None);
        self.importer.imports.start_import(&self.importer.shop.admin, id).await.expect("start");
        self.importer.finished(id).await.summary.expect("a summary")
    }
}

#[tokio::test]
async fn fetched_products_update_those_of_the_csv_export_and_a_second_fetch_changes_nothing() {
    let shop = Move::new(Hosts::Any).await;
    let csv = "ID,Type,SKU,Name,Regular price,Parent,Attribute 1 name,Attribute 1 value(s)\n\
               12,variable,SHIRT,Shirt,,,Size,\"S, M\"\n14,variation,,Shirt - M,19,SHIRT,Size,M\n";
    shop.importer.import(csv).await;
    let first = shop.import_products().await;
    assert_eq!((first.created_products, first.created, first.changed, first.refused), (1, 2, 1, 0));
    let export = shop.importer.export().await;
    for expected in ["TEA,Tea & Honey,12.00,EUR,20,Drinks > Tea", ",honey-tea,", ",250,", ",15.00,EUR,", "\nshirt-m-"] {
        assert!(export.contains(expected), "{expected} is not in {export}");
    }
    assert_eq!(shop.import_products().await.unchanged, 3);

    shop.configure(json!({"lists": {"products": []}})).await;
    assert_eq!(shop.import_products().await.total, 0);
}

#[tokio::test]
async fn a_fetch_retries_gives_up_and_resumes_without_keeping_the_key() {
    let mut shop = Move::new(Hosts::Any).await;
    let orders = |count: u32| Value::from_iter((1..=count).map(|id| json!({"id": id})));
    let faults = json!([null, null, "warning", 429, 200, 503, 403, 504, 200]);
    shop.configure(json!({"lists": {"orders": orders(250)}, "faults": faults})).await;
    for delay_s in [2, 2, 4, 8, 16] {
        let step = shop.fetch(shop.request(Orders)).await.unwrap();
        assert_eq!((step.fetched, step.total, step.retry_after_seconds), (50, Some(250), delay_s));
    }
    let error = shop.fetch(shop.request(Orders)).await.unwrap_err();
    assert_eq!(error.code, "woocommerce_unavailable");
    assert!(error.message.contains("not with JSON") && !format!("{error:?}").contains("_example"), "{error:?}");

    shop.configure(json!({"lists": {"orders": orders(251)}})).await;
    shop.importer = shop.importer.with_hosts(Hosts::Any);
    let step = shop.fetch(shop.request(Orders)).await.unwrap();
    assert_eq!((step.complete, step.fetched, shop.importer.count("imports").await), (true, 251, 1));
    assert_eq!(
        shop.configure(json!({})).await[..6],
        [4, 5, 3, 2, 1, 6].map(|page| format!("/wp-json/wc/v3/orders {page}x50"))
    );

    let sql =
        "SELECT (SELECT string_agg(convert_from(bytes, 'UTF8'), '') FROM catalog.import_chunks) || i::text || f::text
               FROM catalog.imports i, catalog.woocommerce_fetches f";
    let stored: String = shop.importer.shop.owner.query_one(sql, &[]).await.unwrap().get(0);
    assert!((1..=251).all(|id| stored.contains(&format!("[\"orders\",{id},"))));
    assert!(!stored.contains("_example") && !stored.contains("192.0.2.1"));
}

#[tokio::test]
async fn an_empty_page_and_an_invalid_record_are_reported() {
    let shop = Move::new(Hosts::Any).await;
    let product =
        |id: u32| json!({"id": id, "name": "Cup", "sku": id, "regular_price": if id == 7 { "ask" } else { "5" }});
    let products: Vec<Value> = (1..=101).map(product).collect();
    let faults = json!([null, null, null, null, null, null, null, "empty"]);
    let categories = json!([{"id": 5, "name": "Cups", "slug": "cups", "description": "<div>".repeat(501)}]);
    shop.configure(json!({"lists": {"products": products, "products/categories": categories}, "faults": faults})).await;
    let id = shop.fetch(shop.request(Products)).await.unwrap().import.id;
    assert_eq!(shop.importer.preview(id, ImportOptions::default()).await.summary.unwrap().created, 99);
    let page = PageQuery::default();
    let lines = |kind| shop.importer.imports.import_lines(&shop.importer.shop.admin, id, kind, &page);
    assert_eq!(lines(LineKind::Refused).await.unwrap().items[0].line, 7);
    assert!(format!("{:?}", lines(LineKind::Skipped).await.unwrap().items).contains("has 101 products, but sent 100"));
    assert!(format!("{:?}", lines(LineKind::Notice).await.unwrap().items).contains("category cups is left out"));
}

#[tokio::test]
async fn the_api_is_found_behind_a_redirect_and_a_wrong_key_or_missing_api_leaves_no_job() {
    let shop = Move::new(Hosts::Any).await;
    shop.configure(json!({"folder": "/store", "permalinks": "plain", "authentication": "basic"})).await;
    let wrong_key = FetchWooCommerce { consumer_secret: "wrong".to_owned(), ..shop.request(Orders) };
    assert_eq!(shop.fetch(wrong_key).await.unwrap_err().code, "woocommerce_key_refused");
    assert!(!shop.configure(json!({"faults": [404, 404, 404]})).await.contains(&"secret in URL".to_owned()));
    assert_eq!(shop.fetch(shop.request(Orders)).await.unwrap_err().code, "woocommerce_not_found");
    assert_eq!(shop.importer.count("imports").await, 0);
    assert_eq!(shop.fetch(shop.request(Orders)).await.unwrap().fetched, 2);
}

#[tokio::test]
async fn the_api_is_found_from_any_page_with_any_permalinks_and_no_url_has_the_secret() {
    let shop = Move::new(Hosts::Any).await;
    for (site, path) in [
        (json!({"permalinks": "pretty"}), "/shop/"),
        (json!({"permalinks": "plain"}), "/?post_type=product"),
        (json!({"permalinks": "index"}), "/index.php/shop/"),
        (json!({"folder": "/store", "authentication": "basic"}), "/store/shop"),
        (json!({"link": null}), "/store"),
        (json!({"permalinks": "pretty"}), "/store/shop/"),
    ] {
        shop.configure(site).await;
        shop.importer.shop.owner.execute("DELETE FROM catalog.woocommerce_fetches", &[]).await.unwrap();
        let request = FetchWooCommerce { url: format!("{}{path}", shop.source.url), ..shop.request(Orders) };
        assert_eq!(shop.fetch(request).await.expect(path).fetched, 2);
        assert!(!shop.configure(json!({})).await.contains(&"secret in URL".to_owned()), "{path}");
    }
}

#[tokio::test]
async fn a_link_or_redirect_to_another_origin_is_named_and_not_followed() {
    let (mut shop, other) = (Move::new(Hosts::Any).await, WooCommerce::start().await);
    for site in
        [json!({"link": format!("{}/wp-json/", other.url), "faults": [404, 404, 404]}), json!({"redirect": other.url})]
    {
        shop.configure(site).await;
        let error = shop.fetch(shop.request(Orders)).await.unwrap_err();
        assert!(error.message.contains(&other.url), "{error:?}");
    }
    shop.source = other;
    assert!(shop.configure(json!({})).await.is_empty());
}

#[tokio::test]
async fn a_private_address_is_refused_by_default() {
    let shop = Move::new(Hosts::default()).await;
    for url in [shop.source.url.clone(), shop.source.url.replace("http://127.0.0.1", "https://localhost")] {
        let error = shop.fetch(FetchWooCommerce { url, ..shop.request(Orders) }).await.unwrap_err();
        assert!(error.fields[0].message.contains("has a private address"), "{error:?}");
    }
    assert!(shop.configure(json!({})).await.is_empty());
}
