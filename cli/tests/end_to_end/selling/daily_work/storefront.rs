//! Menus, sections, redirects, forms, visits and the password page.

use chrono::{Days, Utc};
use reqwest::redirect::Policy;
use reqwest::{Method, RequestBuilder};
use serde_json::{Value, json};
use service::Role;
use testkit::eventually;

use super::{Desk, Processes, SOON, assert_refused, get};
use crate::support::drafts::{address_of, eur};

const FIREFOX: &str = "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0";

/// A browser that follows no redirects.
struct Browser(reqwest::Client, String);

impl Browser {
    fn of(desk: &Desk) -> Browser {
        let client = reqwest::Client::builder().redirect(Policy::none()).user_agent(FIREFOX).build().expect("a client");
        Browser(client, desk.shop.url("gateway"))
    }

    fn request(&self, method: Method, path: &str) -> RequestBuilder {
        self.0.request(method, format!("{}{path}", self.1)).header("accept", "text/html, */*")
    }

    async fn open(&self, path: &str, headers: &[(&str, &str)]) -> reqwest::Response {
        let request = headers
            .iter()
            .fold(self.request(Method::GET, path), |request, (name, value)| request.header(*name, *value));
        request.send().await.expect("a response")
    }

    async fn graphql(&self, (name, value): (&str, &str), query: &str, variables: Value) -> Value {
        let request = self.request(Method::POST, "/graphql").header(name, value);
        request
            .json(&json!({"query": query, "variables": variables}))
            .send()
            .await
            .expect("a response")
            .json()
            .await
            .expect("JSON")
    }

    async fn enter(&self, form: &'static str) -> reqwest::Response {
        let request =
            self.request(Method::POST, "/password").header("content-type", "application/x-www-form-urlencoded");
        request.body(form).send().await.expect("a response")
    }
}

fn link(title: &str, url: &str) -> Value {
    json!({"title": title, "url": url})
}

#[tokio::test]
async fn links_follow_their_targets_and_only_published_sections_are_public() {
    let desk = Desk::open(Processes::Separate).await;
    let (admin, public, browser) = (&desk.admin, desk.shop.client(), Browser::of(&desk));
    let id =
        admin.mutate("CreateCategory", "category { id }", json!({"name": "Green tea"})).await["category"]["id"].take();
    let menu = r#"menu(handle: "main") { items { title url } }"#;
    desk.wait_for(menu, json!({"items": []})).await;
    let page = json!({"slug": "about", "title": "About", "kind": "OTHER", "markdown": "Tea.", "published": false});
    admin.mutate("SavePage", "", page).await;
    let shop = json!({"title": "Green tea", "url": "/collections/green-tea?sort=name", "items": [link("<i>Best", "/products/assam")]});
    admin.mutate("SaveMenu", "", json!({"handle": "main", "items": [shop, link("Us", "/pages/about")]})).await;
    for url in ["javascript:alert(1)", "//example.com", "/\\example.com", "/\t/example.com", "example.com"] {
        assert_refused(admin, "SaveMenu", json!({"handle": "main", "items": [link("A", url)]}), "must be a path").await;
    }
    assert_refused(admin, "SaveMenu", json!({"handle": "main", "items": [], "expectedRevision": 0}), "CONTENT_CHANGED")
        .await;
    admin.mutate("UpdateCategory", "", json!({"id": id, "name": "Sencha", "slug": "sencha"})).await;
    desk.wait_for(menu, json!({"items": [link("Sencha", "/collections/sencha?sort=name")]})).await;
    assert_eq!(desk.get(r#"editableMenu(handle: "main") { items { title } }"#).await["items"][1]["title"], "Us");
    for (from, to) in [
        ("/collections/green-tea?utm_source=a", "/collections/sencha?utm_source=a"),
        ("/collections/all", "/products"),
        ("/collections/sencha/products/assam", "/products/assam"),
    ] {
        let response = browser.open(from, &[]).await;
        assert_eq!((response.status().as_u16(), response.headers()["location"].to_str().unwrap()), (301, to));
    }
    admin.mutate("DeleteCategory", "", json!({"id": id})).await;
    desk.wait_for(menu, json!({"items": [link("<i>Best", "/products/assam")]})).await;
    Box::pin(redirects_only_to_published_content(&desk, &browser)).await;

    let upload = format!("/pictures/{}.png", "a".repeat(64));
    let sections = json!([
        {"kind": "FAQ", "questions": [{"question": "<i>Why?", "answer": "</script><i>"}]},
        {"kind": "RICH_TEXT", "text": format!("**Fresh** ![Leaves]({upload}) <script>secret()</script>")},
        {"kind": "HERO", "heading": "secret", "hidden": true},
    ]);
    admin.mutate("SaveSections", "", json!({"sections": sections})).await;
    assert_eq!(get(&public, "sections { products { name } }").await[2], json!({"products": [{"name": "Assam"}]}));
    for page in [None, Some("about")] {
        admin.mutate("SaveSections", "", json!({"page": page, "sections": sections, "publish": true})).await;
    }
    assert_eq!(get(&public, r#"sections(page: "about") { kind }"#).await, json!([]));
    let team = json!({"slug": "team", "title": "Team", "kind": "OTHER", "markdown": format!("![Us]({upload})"), "published": false});
    admin.mutate("SavePage", "", team).await;
    let kept =
        desk.shop.database.owner().await.query_one("SELECT settings FROM cart.shop_settings", &[]).await.unwrap();
    assert_eq!(kept.get::<_, Value>(0)["section_images"], json!([upload]));
    assert_eq!(kept.get::<_, Value>(0)["page_images"], json!([upload]));
    let html = eventually(SOON, || async {
        let html = browser.open("/", &[]).await.text().await.unwrap();
        let expected = [
            "<summary>&lt;i&gt;Why?",
            "<strong>Fresh",
            r#"<a href="/products/assam""#,
            ">&lt;i&gt;Best<",
            "first-data",
        ];
        if expected.iter().all(|text| html.contains(text)) { Ok(html) } else { Err(html) }
    })
    .await;
    assert!(!html.contains("<i>") && !html.contains("secret"), "{html}");
    for (section, reason) in [
        (json!({"kind": "FAQ", "limit": 3}), "does not apply"),
        (json!({"kind": "PAGE_CONTENT"}), "exactly one"),
        (json!({"kind": "LOGOS", "images": [{"url": "/pictures/none.png", "alt": "Acme"}]}), "no such image"),
        (json!({"kind": "RICH_TEXT", "text": "![a](http://example.com/a.png)"}), "must be uploaded"),
        (json!({"kind": "HERO", "imageUrl": "/pictures/none.png"}), "no such image"),
    ] {
        assert_refused(admin, "SaveSections", json!({"sections": [section]}), reason).await;
    }
    assert_refused(admin, "SaveSections", json!({"page": "none", "sections": []}), "PAGE_NOT_FOUND").await;
    admin.mutate("DeletePage", "", json!({"slug": "about"})).await;
    Box::pin(serves_posts_and_custom_css(&desk, &browser)).await;
    Box::pin(surrounds_products_with_sections(&desk, &browser)).await;
    Box::pin(previews_and_validates_email_texts(&desk)).await;
}

async fn redirects_only_to_published_content(desk: &Desk, browser: &Browser) {
    let post = json!({"blog": "notes", "slug": "draft", "title": "Draft", "markdown": "Tea", "published": false});
    desk.admin.mutate("SavePost", "", post).await;
    for (from, to, status) in
        [("/soon", "/blogs/notes/draft", 404), ("/us", "/de/pages/about", 404), ("/tea", "/products/assam", 301)]
    {
        desk.admin.mutate("CreateRedirect", "", json!({"from": from, "to": to})).await;
        assert_eq!(browser.open(from, &[]).await.status(), status, "{from}");
    }
    assert_eq!(browser.open("/collections/green-tea", &[]).await.status(), 404, "renamed, and then deleted");
}

async fn surrounds_products_with_sections(desk: &Desk, browser: &Browser) {
    let admin = &desk.admin;
    assert_eq!(get(admin, r#"sections(page: "@category") { kind }"#).await, json!([{"kind": "PAGE_CONTENT"}]));
    let image = json!({"url": "https://images.example/a.png", "alt": "<i>Leaves", "linkUrl": "/products/assam"});
    let sections = json!([
        {"kind": "HERO", "heading": "Fresh", "focalPoint": {"x": 10, "y": 90}},
        {"kind": "PAGE_CONTENT"},
        {"kind": "GALLERY", "images": [image]},
        {"kind": "PRODUCT_ROW"},
        {"kind": "REVIEWS"},
        {"kind": "LATEST_POSTS"},
    ]);
    admin.mutate("SaveSections", "", json!({"page": "@product", "sections": sections, "publish": true})).await;
    let fields = "focalPoint { x y } images { url alt linkUrl } products { name } reviews { id } posts { slug }";
    let shown = get(admin, &format!(r#"sections(page: "@product", product: "assam") {{ {fields} }}"#)).await;
    assert_eq!((&shown[0]["focalPoint"], &shown[2]["images"][0]), (&sections[0]["focalPoint"], &image));
    assert!(!shown.to_string().contains("Assam") && !shown.to_string().contains("embargo"), "{shown}");
    let html = eventually(SOON, || async {
        let html = browser.open("/products/assam", &[]).await.text().await.expect("a body");
        if html.contains(r#"alt="&lt;i&gt;Leaves""#) { Ok(html) } else { Err(html) }
    })
    .await;
    assert!(html.contains(">Assam</h1>") && html.contains(">Fresh</h2>"), "{html}");
}

async fn serves_posts_and_custom_css(desk: &Desk, browser: &Browser) {
    let text = async |path: &str| browser.open(path, &[]).await.text().await.expect("a body");
    for (slug, at) in [("harvest", "2020-01-01T00:00:00Z"), ("embargo", "2999-01-01T00:00:00Z")] {
        let post = json!({"blog": "news", "slug": slug, "title": "<i>", "markdown": "Tea", "published": true, "publishedAt": at});
        desk.admin.mutate("SavePost", "", post).await;
    }
    let css = "a::after { content: '</style><i>' }";
    desk.admin.mutate("UpdateShop", "", json!({"theme": {"customCss": css}})).await;
    assert_eq!(text("/custom.css").await, css);
    let font = json!({"contentBase64": format!("d09GMk9UVE8AAAAw{}", "A".repeat(48))});
    let font = desk.admin.mutate("UploadFont", "url", font).await;
    let font = browser.open(font["url"].as_str().expect("a path"), &[]).await;
    assert_eq!(font.headers()["content-type"], "font/woff2");
    assert!(font.text().await.expect("a body").starts_with("wOF2"));
    assert!(text("/console").await.contains(r#"href="/custom.css" disabled>"#));
    for path in ["/blogs/news", "/blogs/news.atom", "/blogs/news/harvest", "/sitemap.xml"] {
        let body = text(path).await;
        assert!(body.contains("/blogs/news/harvest") && !body.contains("embargo") && !body.contains("<i>"), "{body}");
    }
    for path in ["/blogs/news/embargo", "/blogs/other", "/blogs/other.atom"] {
        assert_eq!(browser.open(path, &[]).await.status(), 404, "{path}");
    }
}

async fn previews_and_validates_email_texts(desk: &Desk) {
    let wording = |template: &str| json!({"template": template, "language": "en", "subject": "{order} for {name}"});
    let shown =
        desk.admin.mutate("RenderEmail", "preview { subject }", json!({"wording": wording("order_confirmed")})).await;
    assert_eq!(shown["preview"]["subject"], "P-100001 for Ada Lovelace");
    for (template, reason) in [("password_reset", "placeholder, {order};"), ("staff_new_order", "customer email")] {
        assert_refused(&desk.admin, "UpdateShop", json!({"emailTexts": [wording(template)]}), reason).await;
    }
    for text in [wording("invoice"), wording("order_shipped"), json!({"template": "invoice", "language": "en"})] {
        desk.admin.mutate("UpdateShop", "", json!({"emailTexts": [text]})).await;
    }
    assert_eq!(
        desk.get("shop { emailTexts { template } }").await["emailTexts"],
        json!([{"template": "order_shipped"}])
    );
}

#[tokio::test]
async fn only_the_url_selects_the_language_and_prices_of_pages_and_feeds() {
    let desk = Desk::open(Processes::One).await;
    let (admin, browser) = (&desk.admin, Browser::of(&desk));
    let text = async |path: &str| browser.open(path, &[]).await.text().await.unwrap();
    assert_eq!(browser.open("/fr/products/assam", &[]).await.headers()["location"], "/products/assam");
    assert!(!text("/sitemap.xml").await.contains("/de/"));

    let group = desk.get(r#"productGroup(slug: "assam") { id variants { id } }"#).await;
    admin.mutate("SetTranslation", "", json!({"id": group["id"], "language": "fr", "name": "Thé noir"})).await;
    assert!(text("/fr/products/assam").await.contains("noindex"));
    admin.mutate("UpdateShop", "", json!({"languages": ["en", "fr"]})).await;
    for (amount, end) in [("77.00", None), ("66.00", Some("2099-01-01T00:00:00Z"))] {
        let prices = json!([{"productId": group["variants"][0]["id"], "amount": amount}]);
        let list =
            json!({"name": amount, "currencyCode": "CHF", "countryCodes": ["CH"], "endsAt": end, "prices": prices});
        admin.mutate("CreatePriceList", "", list).await;
    }
    let swiss = "/fr/products/assam?country=CH&currency=CHF";
    for (path, expected) in [
        (swiss, [">Thé noir</h1>", "66,00 CHF", r#""amount":"77.00""#]),
        ("/fr/feeds/google.xml?country=CH", ["<g:title>Thé noir", "<g:price>77.00 CHF", "<g:sale_price>66.00 CHF"]),
    ] {
        let found = text(path).await;
        assert!(expected.iter().all(|part| found.contains(part)), "{found}");
    }
    assert!(text("/sitemap.xml").await.contains("/fr/products/assam"));
    let headers = [("prost-country", "CH"), ("prost-language", "fr"), ("accept-language", "fr-CH")];
    let plain = browser.open("/products/assam", &headers).await.text().await.unwrap();
    assert!(plain.contains(r#"hreflang="fr""#) && !plain.contains("Thé") && !plain.contains("66.00"), "{plain}");

    let page = json!({"slug": "data", "title": "Privacy", "kind": "PRIVACY", "markdown": "Tea.", "published": true});
    admin.mutate("SavePage", "", page).await;
    for (from, to) in [("/fr/collections", "/pages/data"), ("/fr/checkout", "/checkout"), ("/?page_id=7", "/")] {
        admin.mutate("CreateRedirect", "", json!({"from": from, "to": to})).await;
    }
    for (from, to) in [
        ("/fr/collections/all", "/fr/products"),
        ("/fr/collections", "/pages/data"),
        ("/fr-ch/products/assam?variant=1", "/fr/products/assam?variant=1"),
        ("/fr/policies/privacy-policy", "/fr/pages/data"),
        ("/data/", "/pages/data"),
        ("/?page_id=7&utm_source=a", "/?utm_source=a"),
        ("/search?q=tea", "/products?q=tea"),
    ] {
        let response = browser.open(from, &[]).await;
        assert_eq!(response.status(), 301, "{from}");
        assert_eq!(response.headers()["location"], to);
    }
    for (path, status) in [
        ("/it/feeds/google.xml", 404),
        ("/feeds/google.xml?currency=JPY", 422),
        ("/feeds/google.xml?country=Swiss", 422),
        ("/fr/checkout?country=Swiss", 200),
    ] {
        assert_eq!(browser.open(path, &[]).await.status(), status, "{path}");
    }
    offers_include_added_tax_and_the_date_of_a_backorder(&desk).await;
}

async fn offers_include_added_tax_and_the_date_of_a_backorder(desk: &Desk) {
    let (admin, browser) = (&desk.admin, Browser::of(desk));
    let text = async |path: &str| browser.open(path, &[]).await.text().await.expect("a body");
    for (country, percent, is_included) in [("AT", "20", false), ("DE", "19", true), ("US", "8", false)] {
        let zone =
            json!({"countryCode": country, "shipping": eur("0"), "taxPercent": percent, "taxIncluded": is_included});
        admin.mutate("SetDestination", "", zone).await;
    }
    admin.mutate("SetTaxRate", "", json!({"countryCode": "AT", "taxClass": "books", "percent": "10"})).await;
    let book = json!({"name": "Atlas", "sku": "ATLAS", "price": eur("49.95"), "compareAtPrice": eur("100.00"),
        "taxClass": "books", "stockQuantity": 0, "stockPolicy": "BACKORDER"});
    let group = admin.mutate("CreateProduct", "product { groupId }", book).await["product"]["groupId"].take();
    let (gross, listed) = (["9.60", "110.00", "54.95"], ["8.00", "100.00", "49.95"]);
    for (query, [tea, regular, sale]) in
        [("", gross), ("?country=AT", gross), ("?country=DE", listed), ("?country=US", listed)]
    {
        let feed = text(&format!("/feeds/google.xml{query}")).await;
        for (name, amount) in [("price", tea), ("price", regular), ("sale_price", sale)] {
            assert!(feed.contains(&format!("<g:{name}>{amount} EUR")), "{query}: {feed}");
        }
        let page = text(&format!("/products/atlas{query}")).await;
        assert!(page.contains(&format!(r#""price":"{sale}""#)), "{query}: {page}");
    }

    let offers = format!(
        r#"productOffers(groupId: {group}, countryCode: "at") {{ backorderDate priceWithAddedTax {{ amount }} }}"#
    );
    admin.mutate("UpdateShop", "", json!({"backorderDays": 30})).await;
    eventually(SOON, || async {
        let day = Utc::now().date_naive() + Days::new(30);
        let feed = text("/feeds/google.xml").await;
        let found = desk.get(&offers).await;
        let agree = feed.contains(&format!("<g:availability_date>{day}T12:00Z<"))
            && found == json!([{"backorderDate": day, "priceWithAddedTax": {"amount": "54.95"}}]);
        if agree { Ok(()) } else { Err(format!("{found} {feed}")) }
    })
    .await;

    let zone = json!({"countryCode": "AT", "shipping": eur("9.00"), "taxPercent": "20", "taxIncluded": false});
    admin.mutate("SetDestination", "", zone).await;
    let estimate =
        format!(r#"productOffers(groupId: {group}, countryCode: "AT") {{ shipping {{ price {{ amount }} }} }}"#);
    for (term, value, cheapest) in [
        ("pickup", json!(true), "9.00"),
        ("minWeightGrams", json!(500), "9.00"),
        ("maxSubtotal", eur("49.94"), "9.00"),
        ("minSubtotal", eur("49.95"), "4.00"),
        ("freeFrom", eur("49.95"), "0.00"),
    ] {
        let method = json!({"countryCode": "AT", "name": term, "price": eur("4.00"), term: value});
        admin.mutate("CreateShippingMethod", "", method).await;
        desk.wait_for(&estimate, json!([{"shipping": {"price": {"amount": cheapest}}}])).await;
    }
}

#[tokio::test]
async fn the_password_hides_pages_feeds_and_the_catalogue_until_it_is_entered() {
    let desk = Desk::open(Processes::One).await;
    let browser = Browser::of(&desk);
    let code = async |cookie: &str, query: &str| {
        browser.graphql(("cookie", cookie), query, json!({})).await["errors"][0]["extensions"]["code"].clone()
    };
    let products = "{ products { totalCount } }";
    assert_eq!(code("", products).await, Value::Null);
    assert_refused(&desk.admin, "UpdateShop", json!({"passwordPage": {"enabled": true}}), "at least 6").await;
    desk.admin.mutate("UpdateShop", "", json!({"passwordPage": {"enabled": true, "password": "darjeeling"}})).await;
    for query in [
        products,
        "{ ...F } fragment F on Query { shop: categories { id } }",
        r#"{ cart(id: "a") { items { product { related { id } } } } }"#,
    ] {
        assert_eq!(code("", query).await, "STOREFRONT_LOCKED", "{query}");
    }
    assert!(desk.shop.client().signed_in(Role::User).try_graphql(products, json!({})).await.is_err());
    assert_eq!(desk.get("products { totalCount }").await["totalCount"], 1);
    let login = browser.open("/login", &[]).await;
    assert!(login.status() == 200 && !login.text().await.unwrap().contains("Assam"));

    let entered = browser.enter("password=darjeeling&next=//example.com").await;
    assert_eq!(entered.headers()["location"], "/");
    let cookie = entered.headers()["set-cookie"].to_str().unwrap().split(';').next().unwrap();
    for path in [
        "/",
        "/index.html",
        "/products/assam",
        "/collections",
        "/sitemap.xml",
        "/feeds/google.xml",
        "/de/cart",
        "/de/feeds/google.xml",
    ] {
        assert_eq!(browser.open(path, &[("cookie", cookie)]).await.status(), 200, "{path}");
        assert_eq!(browser.open(path, &[]).await.status(), 403, "{path}");
    }
    assert_eq!((code(cookie, products).await, code("", products).await), (Value::Null, json!("STOREFRONT_LOCKED")));
    desk.admin.mutate("UpdateShop", "", json!({"passwordPage": {"password": "oolong"}})).await;
    assert_eq!(code(cookie, products).await, "STOREFRONT_LOCKED");
    for _ in 0..10 {
        assert_eq!(browser.enter("password=darjeeling").await.status(), 403);
    }
    assert_eq!(browser.enter("password=oolong").await.status(), 429);
}

#[tokio::test]
async fn visits_are_counted_with_their_confirmed_orders_in_bounded_storage() {
    let desk = Desk::open(Processes::One).await;
    let browser = Browser::of(&desk);
    browser.open("/", &[("user-agent", "Mozilla/5.0 (compatible; Googlebot/2.1)")]).await;
    browser.open("/", &[("referer", "https://www.example.com/a")]).await;
    for path in ["/?utm_source=Mail&utm_campaign=spring", "/products", "/old", "/old", "/older", "/.env"] {
        assert!(!browser.open(path, &[]).await.headers().contains_key("set-cookie"));
    }
    for method in ["pm_card_chargeDeclined", "pm_card_visa"] {
        let guest = desk.shop.client().mutate("ContinueAsGuest", "token", json!({"email": "ines@example.com"})).await;
        let token = guest["token"].as_str().unwrap();
        let cart = desk.shop.client().with_token(token).cart_with(&desk.product, 1).await;
        let input = json!({"input": {"cartId": cart, "paymentMethod": method, "shippingAddress": address_of("Ines")}});
        let checkout = "mutation($input: CheckoutInput!) { checkout(input: $input) { order { id } } }";
        let placed = browser.graphql(("authorization", &format!("Bearer {token}")), checkout, input).await;
        assert!(placed["data"]["checkout"]["order"].is_object(), "{placed}");
    }
    let today = chrono::Utc::now().date_naive();
    let visitors = format!(r#"visitors(from: "{}", to: "{}")"#, today.pred_opt().unwrap(), today.succ_opt().unwrap());
    let sources = json!([{"source": "example.com", "campaign": null, "orders": 0}, {"source": "mail", "campaign": "spring", "orders": 1}]);
    let report = format!("{visitors} {{ visits conversionRate sources {{ source campaign orders }} }}");
    desk.wait_for(&report, json!({"visits": 2, "conversionRate": 0.5, "sources": sources})).await;
    assert_eq!(desk.get("missingPaths { path requests }").await[0], json!({"path": "/old", "requests": 2}));
    for to in [format!("{}/products/a", browser.1), "/collections/all/products/a".to_owned()] {
        assert_refused(&desk.admin, "CreateRedirect", json!({"from": "/products/a", "to": to}), "REDIRECT_LOOP").await;
    }
    desk.admin.mutate("CreateRedirect", "", json!({"from": "/old", "to": "/products"})).await;
    assert_eq!(desk.get("missingPaths { path }").await, json!([{"path": "/older"}]));
    assert_eq!(browser.open("/old", &[]).await.status(), 301);

    let (analytics, connection) =
        tokio_postgres::connect(desk.shop.analytics_url(), tokio_postgres::NoTls).await.unwrap();
    tokio::spawn(connection);
    let fill = format!(
        "INSERT INTO missing_paths SELECT '/' || n, 9 FROM generate_series(1, 1500) AS n;
         INSERT INTO visits SELECT date '{today}' + n % 2, jsonb_build_object('name', n::text, 'medium', '', 'campaign', ''), 0
         FROM generate_series(1, 400) AS n"
    );
    analytics.batch_execute(&fill).await.unwrap();
    browser.open("/new", &[]).await;
    browser.open("/?utm_source=invented", &[]).await;
    assert!(desk.get(&report).await.to_string().contains("(other)"));
    let bounded = "SELECT count(*) <= 1000 AND bool_or(path = '/new') FROM missing_paths";
    assert!(analytics.query_one(bounded, &[]).await.unwrap().get::<_, bool>(0));
}

#[tokio::test]
async fn forms_email_staff_and_subscribe_only_after_confirmation() {
    let mut desk = Desk::open(Processes::One).await;
    let (public, email) = (desk.shop.client(), "ines@example.com");
    let message = json!({"name": "Ines", "email": email, "message": "<b>Hello</b>\nDo you ship?"});
    assert_refused(&public, "SendContactMessage", message.clone(), "FORM_UNAVAILABLE").await;
    desk.admin.mutate("UpdateShop", "", json!({"notificationEmails": ["staff@shop.test"]})).await;
    public.mutate("SendContactMessage", "", message.clone()).await;
    let received = desk.mail.next_email().await;
    assert_eq!(received.to, ["staff@shop.test"]);
    assert!(received.text.contains("> Do you ship?") && !received.html.contains("<b>Hello"), "{}", received.html);

    public.mutate("SubscribeToNewsletter", "", json!({"email": email})).await;
    let text = desk.mail.next_email().await.text;
    let token = text.split_once("/newsletter#").unwrap().1.split_whitespace().next().unwrap();
    assert_refused(&public, "ConfirmNewsletter", json!({"token": token[..40]}), "INVALID_LINK").await;
    let subscribers = "customers(newsletterConsent: true)";
    assert!(desk.list(subscribers, "id").await.is_empty());
    public.mutate("ConfirmNewsletter", "", json!({"token": token})).await;
    let id = desk.list(subscribers, "id").await.remove(0);
    desk.admin.mutate("UpdateCustomer", "", json!({"id": id, "newsletterConsent": false})).await;
    public.mutate("ConfirmNewsletter", "", json!({"token": token})).await;
    assert!(desk.list(subscribers, "id").await.is_empty());

    for _ in 1..5 {
        public.mutate("SendContactMessage", "", message.clone()).await;
    }
    assert_refused(&public, "SendContactMessage", message, "RATE_LIMITED").await;
    desk.admin.mutate("EraseCustomer", "", json!({"id": id})).await;
    let left = "SELECT id FROM orders.form_submissions UNION SELECT id FROM orders.mails";
    assert!(desk.shop.database.owner().await.query(left, &[]).await.unwrap().is_empty());
}
