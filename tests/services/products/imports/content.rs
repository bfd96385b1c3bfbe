//! Pages, posts, menus, collections, variant ids and translations, saved by a real cart service.

use std::sync::Arc;

use cart_client::CartClient;
use cart_client::pages::{Page, PageKind, PagesApi, SavePage};
use cart_client::posts::{Post, PostFilter, PostsApi};
use cart_client::storefront::{LayoutQuery, MenuHandle, SectionKind, StorefrontApi};
use domain::Language;
use products_client::imports::{
    ImportId, ImportOptions, ImportStatus, ImportSummary, ImportsApi, LineKind, RecordKind,
};
use products_client::redirects::{RedirectsApi, ResolveRedirects};
use products_client::translations::TranslationsApi;
use products_client::woocommerce::{FetchShop, WooCommerceApi, WooCommerceFetch};
use products_client::{ProductFilter, ProductsApi, UpdateCategory};
use serde_json::{Value, json};
use service::guarded_client::Hosts;
use service::imports::Source;
use service::{Api, Caller, Error, PageQuery};
use shop_import::Owners;
use testkit::{Shopify, TestDatabase, WooCommerce};
use translation::{SaveTranslations, TextChange};

use super::{Importer, Outcome};
use crate::products::support::{SOON, Shop};

const PRODUCTS: &str = "Handle,Title,Body (HTML),Type,Option1 Name,Option1 Value,Variant SKU,Variant Price\n\
    cap,Cap,<p>Wool</p>,Hats,Size,Small,CAP-S,5\ncap,,,,,Medium,CAP-M,5\nmug,Mug,,Summer,Title,Default Title,MUG,7\n";

struct Move {
    importer: Importer,
    cart: CartClient,
    admin: Caller,
    source: Source,
    url: String,
    _database: TestDatabase,
}

impl Move {
    async fn new(source: Source, url: &str) -> Move {
        let importer = Importer::without_worker(Shop::without_consumers().await).with_hosts(Hosts::Any);
        let database = TestDatabase::new(&[cart::migrations().unwrap()]).await;
        let (keys, pool) = (importer.shop.keys.clone(), database.database(cart::SERVICE, cart::SCHEMA));
        let products = products::api(importer.shop.products.clone()).client();
        let carts = cart::Carts::new(
            pool,
            Arc::new(products),
            keys.clone(),
            cart::CartConfig::new(shop_settings::Shop::default().into()),
        );
        importer.imports.connect(Owners {
            users: Api::default().client(),
            settings: Api::default().client(),
            orders: Api::default().client(),
            payments: Api::default().client(),
            cart: cart::api(carts.clone()).client(),
            keys,
        });
        importer.start_worker();
        let (cart, admin) = (cart::api(carts).client(), importer.shop.admin.clone());
        Move { importer, cart, admin, source, url: url.to_owned(), _database: database }
    }

    async fn configure(&self, changes: Value) -> Vec<String> {
        let client = service::client::plain_client(&self.url.parse().unwrap(), SOON).unwrap();
        client.post(&self.url).json(&changes).send().await.unwrap().json().await.unwrap()
    }

    async fn step(&self) -> Result<WooCommerceFetch, Error> {
        let key = |key: &str| (self.source == Source::WooCommerce).then(|| key.to_owned());
        let (consumer_key, consumer_secret, url) = (key(WooCommerce::KEY), key(WooCommerce::SECRET), self.url.clone());
        let request =
            FetchShop { source: self.source, records: RecordKind::Content, url, consumer_key, consumer_secret };
        self.importer.imports.fetch_shop(&self.admin, request).await
    }

    async fn run(&self) -> Outcome {
        loop {
            let step = self.step().await.unwrap();
            if step.complete {
                return self.import(step.import.id).await;
            }
        }
    }

    /// Also checks that the import does what its preview showed.
    async fn import(&self, id: ImportId) -> Outcome {
        let preview = self.importer.preview(id, ImportOptions { download_images: true, ..Default::default() }).await;
        assert_eq!(preview.failure, None);
        self.importer.imports.start_import(&self.admin, id).await.unwrap();
        let report = self.importer.finished(id).await;
        let (page, mut messages) = (PageQuery::first(100), String::new());
        for kind in [LineKind::Notice, LineKind::Skipped, LineKind::Refused, LineKind::ImageFailed] {
            for entry in self.importer.imports.import_lines(&self.admin, id, kind, &page).await.unwrap().items {
                messages += &format!("{}: {}\n", entry.name.unwrap_or_default(), entry.message.unwrap());
            }
        }
        let planned = report.summary.clone().map(|all| ImportSummary { images_downloaded: 0, images_failed: 0, ..all });
        assert_eq!((report.status, planned), (ImportStatus::Completed, preview.summary), "{messages}");
        Outcome { summary: report.summary.unwrap(), messages }
    }

    async fn page(&self, slug: &str) -> Page {
        self.cart.get_page(&self.admin, slug).await.unwrap()
    }

    async fn write_page(&self, slug: &str, kind: PageKind) {
        let expected_version = self.cart.get_page(&self.admin, slug).await.ok().map(|page| page.version);
        let (title, markdown) = ("Mine".to_owned(), "Mine".to_owned());
        let page = SavePage { title, kind, markdown, published: true, expected_version };
        self.cart.save_page(&self.admin, slug, page).await.unwrap();
    }

    async fn post(&self, slug: &str) -> Post {
        let filter = PostFilter { slug: Some(slug.to_owned()), with_content: Some(true), blog: None };
        self.cart.list_posts(&self.admin, &filter, &PageQuery::default()).await.unwrap().items.remove(0)
    }

    async fn target(&self, path: &str) -> String {
        let lookup = ResolveRedirects { paths: vec![path.to_owned()], stored_only: false };
        let found = self.importer.shop.products.resolve_redirects(&self.admin, lookup).await.unwrap();
        found.targets[0].clone().unwrap_or_default()
    }

    /// The names of a category's variants, in its own order.
    async fn members(&self, slug: &str) -> Vec<String> {
        let products = &self.importer.shop.products;
        let category = Some(products.category_by_slug(&self.admin, slug).await.unwrap().id);
        let filter = ProductFilter { category, ..Default::default() };
        let page = products.products(&self.admin, &filter, &PageQuery::default()).await.unwrap();
        let mut names = Vec::from_iter(page.items.iter().map(|product| product.name[..3].to_owned()));
        names.dedup();
        names
    }
}

fn wordpress(url: &str, id: u32, path: &str, html: &str) -> Value {
    let slug = path.rsplit('/').next();
    json!({"id": id, "slug": slug, "link": format!("{url}/{path}/"), "date_gmt": "2024-03-04T09:00:00",
        "title": {"rendered": "Tea &amp; more"}, "content": {"rendered": html, "protected": false}})
}

#[tokio::test]
async fn wordpress_content_arrives_with_its_urls_images_and_menu() {
    let source = WooCommerce::start().await;
    let (shop, url) = (Move::new(Source::WooCommerce, &source.url).await, &source.url);
    let about = format!(
        "<p><a href='{url}/about/team/'>Team</a> <img src='{url}/wp-content/uploads/a.png' alt='A'> \
         <img src='/gone.png'></p><form></form>"
    );
    let mut secret = wordpress(url, 5, "secret", "");
    secret["content"]["protected"] = json!(true);
    let pages = json!([
        wordpress(url, 1, "about", &about),
        wordpress(url, 2, "about/team", "<p>Three</p>"),
        wordpress(url, 3, "rules", "<p>Rules</p>"),
        wordpress(url, 4, "basket", "<p>Empty</p>"),
        secret,
        wordpress(url, 6, "empty", "<div></div>"),
        wordpress(url, 7, "impressum", "<p>Us</p>"),
        wordpress(url, 8, "jobs/team", "<p>Join</p>"),
        wordpress(url, 9, "%c3%bcber_uns", "<p>Wir</p>"),
    ]);
    let mut post = wordpress(url, 20, "2024/harvest", "<p>It is here.</p>");
    post["excerpt"] = json!({"rendered": "<p>It is here.</p>"});
    post["_embedded"] = json!({"author": [{"name": "Ada"}], "wp:featuredmedia": [{"source_url": format!("{url}/wp-content/uploads/b.png")}]});
    let links = format!(
        "<li><button><span>Tea u0026amp; us</span></button><ul><li><a href='{url}/about/team/'>Team</a></li></ul></li>\
         <li><a href='{url}/shop/'>Shop</a></li>"
    );
    let settings =
        json!([{"id": "woocommerce_terms_page_id", "value": "3"}, {"id": "woocommerce_cart_page_id", "value": "4"}]);
    let lists = json!({"wp/v2/pages": pages, "wp/v2/posts": [post], "wp/v2/navigation": [wordpress(url, 30, "main", &links)], "settings/advanced": settings});
    shop.configure(json!({"lists": lists})).await;

    let first = shop.run().await;
    first.has([8, 0, 1, 0]).says("/secret/: It has a password").says("/empty/: It has no text").says("classic menus");
    first.says("<form> cannot move").says("gone.png was not downloaded");
    assert_eq!((first.summary.images_downloaded, first.summary.images_failed), (2, 1));
    let about = shop.page("about").await;
    assert_eq!(about.title, "Tea & more");
    assert!(about.markdown.starts_with("[Team](/about/team/) ![A](/pictures/"), "{}", about.markdown);
    assert_eq!(
        [shop.page("rules").await.kind, shop.page("impressum").await.kind],
        [PageKind::Terms, PageKind::LegalNotice]
    );
    for (old, new) in [
        ("/about/team/", "/pages/team"),
        ("/jobs/team", "/pages/team-8"),
        ("/?page_id=2", "/pages/team"),
        ("/?p=2", "/pages/team"),
        ("/%C3%BCber_uns/", "/pages/ueber-uns"),
        ("/?page_id=4", "/cart"),
        ("/2024/harvest/", "/blogs/news/harvest"),
    ] {
        assert_eq!(shop.target(old).await, new);
    }
    let post = shop.post("harvest").await;
    assert_eq!(
        (post.published_at.to_rfc3339().as_str(), post.author.as_deref(), post.excerpt),
        ("2024-03-04T09:00:00+00:00", Some("Ada"), None)
    );
    assert!(post.image_url.unwrap().starts_with("/pictures/"));
    let menu = shop.cart.get_menu(&shop.admin, MenuHandle::Main).await.unwrap().items;
    assert_eq!(
        [&menu[0].link.title, &menu[0].items[0].url, &menu[1].link.url],
        ["Tea & us", "/pages/team", "/products"]
    );

    let second = shop.run().await;
    second.has([0, 0, 9, 0]).says("gone.png was not downloaded");
    assert_eq!((second.summary.images_downloaded, shop.page("about").await), (0, about));
}

#[tokio::test]
async fn a_later_run_follows_the_source_and_keeps_the_merchants_pages() {
    let source = WooCommerce::start().await;
    let (shop, url) = (Move::new(Source::WooCommerce, &source.url).await, &source.url);
    let pages = |all: &[(u32, &str)], text: &str| json!({"lists": {"wp/v2/pages": Value::from_iter(all.iter().map(|(id, path)| wordpress(url, *id, path, text)))}});
    shop.write_page("own", PageKind::Terms).await;
    let all = [(1, "own"), (2, "agb"), (3, "edited"), (4, "gone"), (5, "old")];
    shop.configure(pages(&all, "One")).await;
    shop.run().await.has([4, 0, 0, 0]).says("/own/: The version that was set in Prost").says("It is an ordinary page");
    shop.write_page("edited", PageKind::Other).await;

    shop.configure(json!({"lists": {"wp/v2/pages": null}})).await;
    shop.run().await.has([0, 0, 0, 0]).says("did not send all its pages");

    shop.configure(pages(&[(2, "agb"), (3, "edited"), (5, "new")], "Two")).await;
    shop.run().await.has([1, 3, 0, 0]).says("/pages/gone: The old shop no longer shows it");
    for (slug, text, published) in
        [("own", "Mine", true), ("agb", "Two", true), ("edited", "Mine", true), ("gone", "One", false)]
    {
        let page = shop.page(slug).await;
        assert_eq!((page.markdown.as_str(), page.published), (text, published), "{slug}");
    }
    assert_eq!([shop.target("/pages/old").await, shop.target("/?p=5").await], ["/pages/new"; 2]);
    shop.run().await.has([0, 0, 4, 0]);

    shop.configure(pages(&all, "Two")).await;
    shop.run().await;
    assert!(shop.page("gone").await.published);
}

#[tokio::test]
async fn a_page_reads_as_its_html_did() {
    let cases = [
        (
            "<h1>A #</h1><p>b<br>\n- c<br>1. d *e* &amp;copy; &lt;i&gt; a_b</p>",
            "<h2>A #</h2><p>b<br>- c<br>1. d *e* &amp;copy; &lt;i&gt; a_b</p>",
        ),
        (
            "<p><b>Note: </b>a<em>b</em><em>c</em> <u>d</u><strong> </strong>e</p>",
            "<p><b>Note:</b> a<em>b</em><em>c</em> <u>d</u> e</p>",
        ),
        (
            "<b><p>a</p><ol start='3'><li>b<ul><li>c</li></ul></li><li>d</li></ol></b>",
            "<p>a</p><ol start=\"3\"><li>b<ul><li>c</li></ul></li><li>d</li></ol>",
        ),
        (
            "<blockquote><p>a</p><p>b</p></blockquote><hr><pre>c\n\n *d*</pre>",
            "<blockquote><p>a</p><p>b</p></blockquote><hr><pre>c *d*</pre>",
        ),
        (
            "<table><tr><th>a|b</th></tr><tr><td><p>c</p><p>d</p></td></tr></table>",
            "<table><thead><tr><th>a|b</th></tr></thead><tbody><tr><td>c<br>d</td></tr></tbody></table>",
        ),
        (
            "<table><tr><td colspan='2'>a_b_\n\nc</td></tr></table>",
            "<table><tbody><tr><td colspan=\"2\">a_b_  c</td></tr></tbody></table>",
        ),
        (
            "<p>Go!<a href='/a (1)'><div>b</div></a></p><script>c</script>",
            "<p>Go!</p><p><a href=\"/a%20%281%29\">b</a></p>",
        ),
        (
            "<iframe src='//player.vimeo.com/video/7'></iframe>",
            "<p><a href=\"https://vimeo.com/7\" title=\"Video\">Video</a></p>",
        ),
    ];
    let source = WooCommerce::start().await;
    let shop = Move::new(Source::WooCommerce, &source.url).await;
    let htmls =
        cases.iter().map(|(html, _)| (*html).to_owned()).chain(["<div>".repeat(490) + "a", "<div>".repeat(600) + "a"]);
    let pages =
        Value::from_iter((1..).zip(htmls).map(|(id, html)| wordpress(&source.url, id, &format!("p{id}"), &html)));
    shop.configure(json!({"lists": {"wp/v2/pages": pages}})).await;
    shop.run().await.has([9, 0, 0, 1]).says("500 deep");
    let mut found = Vec::new();
    for id in 1..=cases.len() {
        found.push(
            shop.page(&format!("p{id}")).await.html.replace('\n', "").replace(" rel=\"noopener noreferrer\"", ""),
        );
    }
    assert_eq!(found, cases.map(|(_, expected)| expected));
}

#[tokio::test]
async fn shopifys_collections_keep_their_members_order_and_variant_links() {
    let source = Shopify::start().await;
    let shop = Move::new(Source::Shopify, &source.url).await;
    shop.importer.import(PRODUCTS).await.has([3, 0, 0, 0]);
    let collections = |members: Value, title: &str| {
        json!([{"handle": "summer", "title": title, "description": "<p>Warm</p>", "image": {"src": "ORIGIN/cdn/shop/a.png"}, "members": members},
            {"handle": "all_hats", "title": "Hats", "members": ["cap"]}])
    };
    let products = json!([{"handle": "cap", "variants": [{"id": 41, "option1": "Small"}, {"id": 42, "option1": "medium"}, {"id": 44, "option1": "XL"}]}]);
    shop.configure(
        json!({"collections": collections(json!(["cap", "lamp", "mug"]), "Summer sale"), "products": products}),
    )
    .await;

    shop.run()
        .await
        .has([4, 1, 0, 0])
        .says("not in the shop: lamp.")
        .says("cap (XL)")
        .says("Another category is named");
    let summer = shop.importer.shop.products.category_by_slug(&shop.admin, "summer").await.unwrap();
    assert_eq!((summer.name.as_str(), summer.description.as_deref()), ("Summer sale", Some("Warm")));
    assert!(summer.image_url.unwrap().starts_with("/pictures/"));
    assert_eq!(shop.members("summer").await, ["Cap", "Mug"]);
    let medium = shop.importer.variant("CAP-M").await.id;
    assert_eq!(
        shop.target("/de/products/cap?utm_source=a&variant=42").await,
        format!("/products/cap?variant={medium}")
    );
    assert_eq!(shop.target("/collections/all_hats").await, "/collections/all-hats");
    assert_eq!(shop.target("/blogs/news/tagged/tea").await, "/blogs/news");
    assert_eq!(shop.page("about").await.markdown, "See our [summer range](/collections/summer).");
    let post = shop.post("hello").await;
    assert_eq!(
        (post.published_at.to_rfc3339().as_str(), post.image_url.is_some()),
        ("2024-05-01T10:00:00+00:00", true)
    );

    shop.importer.import(PRODUCTS).await.has([0, 0, 3, 0]);
    let keep_edits = ImportOptions { keep_edits: true, ..Default::default() };
    shop.importer.import_with(&PRODUCTS.replace("Hats", "Caps"), keep_edits).await.has([0, 2, 1, 0]);
    assert_eq!([shop.members("summer").await.len(), shop.members("caps").await.len()], [2, 1]);
    shop.run().await.has([0, 0, 5, 0]);

    let change = UpdateCategory { name: Some("Mine".to_owned()), ..Default::default() };
    shop.importer.shop.products.update_category(&shop.admin, summer.id, change).await.unwrap();
    shop.configure(json!({"collections": collections(json!(["mug"]), "Sun"), "pages": null, "articles": []})).await;
    shop.run()
        .await
        .has([0, 2, 2, 0])
        .says("The name that was set in Prost is kept")
        .says("did not list all its pages");
    assert_eq!(shop.members("summer").await, ["Mug"]);
    assert_eq!((shop.page("about").await.published, shop.post("hello").await.published), (true, false));
}

#[tokio::test]
async fn a_storefront_is_read_through_a_password_page_throttling_and_short_feeds() {
    let source = Shopify::start().await;
    let shop = Move::new(Source::Shopify, &source.url).await;
    shop.configure(json!({"password": true})).await;
    assert_eq!(shop.step().await.unwrap_err().code, "shopify_password_protected");
    shop.configure(json!({"password": false, "collections": null})).await;
    assert_eq!(shop.step().await.unwrap_err().code, "shopify_not_found");
    assert_eq!(shop.importer.count("imports").await, 0);

    let articles = Value::from_iter(
        (1..=31).map(|id| json!({"id": id, "path": format!("tea/a{id}"), "title": "A & B", "content": "<p>Text</p>"})),
    );
    shop.configure(json!({"collections": [], "products": [], "pages": [], "articles": articles})).await;
    shop.run().await.has([31, 0, 0, 0]);
    shop.configure(json!({"feed_pages": false, "faults": [null, 429]})).await;
    let step = shop.step().await.unwrap();
    assert_eq!((step.complete, step.retry_after_seconds), (false, 2));
    shop.run().await.has([0, 0, 30, 0]).says("/blogs/tea/a31: The blog's feed does not have");
    assert!(shop.post("a31").await.published);
}

#[tokio::test]
async fn translations_find_their_objects_and_keep_the_merchants() {
    let source = Shopify::start().await;
    let shop = Move::new(Source::Shopify, &source.url).await;
    shop.importer.import(PRODUCTS).await;
    let policies =
        json!([{"handle": "refund-policy", "title": "Refunds", "body": "<p>Return it  for a <b>refund</b>.</p>"}]);
    let pages = json!([{"id": 7, "handle": "about", "title": "About", "body_html": "<p>See</p>"},
        {"id": 8, "handle": "contact", "title": "Contact", "body_html": null}]);
    shop.configure(json!({"policies": policies, "pages": pages})).await;
    shop.run().await.says("/pages/contact: It gets Prost's contact form");
    assert_eq!(shop.target("/policies/refund-policy").await, "/pages/refund-policy");
    let contact = LayoutQuery { page: Some("contact".to_owned()) };
    let sections = shop.cart.list_sections(&shop.admin, &contact).await.unwrap().sections.unwrap();
    assert_eq!((sections[0].section.kind, shop.page("contact").await.html.trim()), (SectionKind::ContactForm, ""));
    let file = "Type,Identification,Field,Locale,Market,Status,Default content,Translated content\n\
        PRODUCT,'1,title,de,,,Cap,Mütze\nPRODUCT,'1,body_html,de,,,<p>Wool</p>,<p>Wolle</p>\nPRODUCT,'1,handle,de,,,cap,muetze\n\
        PRODUCT,'1,title,de,Austria,,Cap,Haube\nPRODUCT,'1,title,xx,,,Cap,X\nPRODUCT,'1,title,fr,,,Cap,Bonnet\nPRODUCT,'1,meta_title,de,,,,Mützen\n\
        PRODUCT,'2,title,de,,,Lamp,Lampe\nPRODUCT,'2,handle,de,,,lamp,\n\
        COLLECTION,'3,title,de,,,Summer,Sommer\nCOLLECTION,'3,handle,de,,,summer,\n\
        PAGE,'7,handle,de,,,about,\nPAGE,'7,body_html,de,,,<p>See</p>,<p>Sieh <b>her</b></p>\n\
        ARTICLE,'9,handle,de,,,hello,\nARTICLE,'9,title,de,,,Hello,Hallo\n\
        SHOP_POLICY,'10,body,de,,,<p>Return it for a refund.</p>,<p>Geld zurück.</p>\n\
        SHOP_POLICY,'11,body,de,,,<p>Your privacy matters.</p>,<p>Daten.</p>\n\
        PRODUCT_OPTION_VALUE,'12,name,de,,,Small,Klein\nLINK,'13,title,de,,,Home,Start\nONLINE_STORE_THEME,'14,a.b,de,,,Cart,Korb\n";
    let first = shop.import(shop.importer.upload(file).await).await;
    first
        .has([6, 0, 0, 0])
        .says("1 LINK, 1 ONLINE_STORE_THEME, 1 PRODUCT.")
        .says("product lamp: The shop does not have");
    first.says("\"xx\" are left out").says("once you add this language").says("shop_policy 11: The shop does not have");
    let german = Caller { language: Some(Language::German), ..shop.admin.clone() };
    let (products, cap) = (&shop.importer.shop.products, shop.importer.variant("CAP-S").await);
    let translated = products.product(&german, cap.id).await.unwrap();
    assert_eq!((translated.name.as_str(), translated.description.as_deref()), ("Mütze - Klein", Some("Wolle")));
    assert_eq!(products.category_by_slug(&german, "summer").await.unwrap().name, "Sommer");
    assert_eq!(shop.cart.get_page(&german, "about").await.unwrap().markdown, "Sieh **her**");
    let policy = shop.cart.get_page(&german, "refund-policy").await.unwrap();
    assert_eq!((policy.kind, policy.markdown.as_str()), (PageKind::Returns, "Geld zurück."));
    assert_eq!(shop.target("/de/products/muetze").await, "/products/cap");

    let respelled = file
        .replace(',', ";")
        .replace("PRODUCT;", "Product;")
        .replace(";de;", ";DE;")
        .replace("Locale", "LOCALE")
        .replace('\'', "");
    shop.import(shop.importer.upload(&respelled).await).await.has([0, 0, 6, 0]);
    let changes = vec![TextChange::new(&cap.group_id.to_string(), "name", "Kappe")];
    products.save_translations(&shop.admin, SaveTranslations { language: "de".to_owned(), changes }).await.unwrap();
    let changed = file.replace("Mütze\n", "Hut\n").replace("Sommer", "Sonne");
    shop.import(shop.importer.upload(&changed).await).await.has([0, 1, 5, 0]).says("set in Prost is kept");
    assert_eq!(products.product(&german, cap.id).await.unwrap().name, "Kappe - Klein");

    shop.import(shop.importer.upload(&file.replace("'1,", "9.2E+12,")).await).await.says("rounded the ids");
}
