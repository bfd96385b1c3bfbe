use std::sync::Arc;

use axum::http::{HeaderMap, HeaderValue, StatusCode};
use domain::{CategoryId, Currency, Language, Money, ProductId};
use gateway_core::offers::backorder_date;
use products_client::{ContentUnit, NetContent, Product, ProductGroup, ProductOption, StockPolicy};
use scraper::{Html, Selector};
use serde_json::{Value, json};
use shop_settings::Shop;

use crate::address::{APP_PATHS, Origin, Route};
use crate::catalogue::Listed;
use crate::content::Describer;
use crate::edition::{Edition, indexed, market_of, split_language};
use crate::first_data::{FirstData, font_tags};
use crate::page::{Outcome, fill};
use crate::{feed, sitemap};

const SHELL: &str = include_str!("../../../web/shop/index.html");
const MARKUP: &str = "</script></title><!-- \"a\" & 'b' <img src=x> ]]> {{ shop }} &#x2f;";
const URL: &str = "https://shop.test/products/gr%C3%BCn";

fn origin() -> Origin {
    Origin::of(Some("https://shop.test/"), &HeaderMap::new())
}

fn edition(url: &str) -> Edition {
    let uri = url.parse().unwrap();
    Edition {
        origin: origin(),
        prefix: split_language(&uri).map(|(language, _)| language),
        market: market_of(&uri).unwrap(),
    }
}

/// A product whose texts are all markup. Size S is on sale, and size M is on backorder.
fn shirt() -> (ProductGroup, Vec<Product>) {
    let eur = |amount: &str| Money::parse(amount, Currency::EUR).unwrap();
    let variant = |size: &str| Product {
        description: Some(MARKUP.to_owned()),
        options: vec![ProductOption::new("Size", size)],
        ..Product::new(ProductId::new(), MARKUP, format!("SHIRT-{size}"), eur("19.90"))
    };
    let barcode = Some("4006381333931".to_owned());
    let small =
        Product { stock_quantity: 1, in_stock: true, compare_at_price: Some(eur("25")), barcode, ..variant("S") };
    let medium = Product { stock_policy: StockPolicy::Backorder, barcode: Some("12345678".to_owned()), ..variant("M") };
    let medium = Product { sku: "SHIRT M".to_owned(), in_stock: true, ..medium };
    let group = json!({
        "id": small.group_id, "name": MARKUP, "slug": "grün", "images": ["/pictures/a.jpg", "https://cdn.test/b?x&y"],
        "options": [{"name": "Size", "values": ["S", "M"]}], "variant_count": 2, "draft_count": 0,
        "min_price": small.price, "max_price": small.price, "in_stock": true, "version": 1,
    });
    (serde_json::from_value(group).unwrap(), vec![small, medium])
}

fn parsed(describer: &Describer<'_>, outcome: Outcome) -> (StatusCode, Html) {
    let page = fill(SHELL, describer, &Route::Unlisted, outcome, &FirstData::default()).unwrap();
    (page.status, Html::parse_document(std::str::from_utf8(&page.html).unwrap()))
}

/// Returns an attribute of each matching element, or its text if it has no such attribute.
fn select(page: &Html, selector: &str, attribute: &str) -> Vec<String> {
    let selector = Selector::parse(selector).unwrap();
    let found = page.select(&selector);
    found.map(|element| element.attr(attribute).map_or_else(|| element.text().collect(), str::to_owned)).collect()
}

fn texts(xml: &str, name: &str) -> Vec<String> {
    let document = roxmltree::Document::parse(xml).unwrap();
    let found = document.descendants().filter(|node| node.tag_name().name() == name);
    found.map(|node| node.text().unwrap_or_default().to_owned()).collect()
}

#[test]
fn a_product_page_keeps_markup_as_text() {
    let shop = Shop { name: MARKUP.to_owned(), languages: vec![Language::German], ..Shop::default() };
    let edition = edition("/");
    let describer = Describer { shop: &shop, edition: &edition, translated: &[] };
    let (group, variants) = shirt();
    let content = describer.product(&group, &variants, None).unwrap();
    let (status, page) = parsed(&describer, Outcome::Found(Box::new(content)));
    assert_eq!(status, StatusCode::OK);
    assert_eq!(select(&page, "html", "lang"), ["de"]);
    assert_eq!(select(&page, "title", ""), [format!("{MARKUP} · {MARKUP}")]);
    for selector in ["meta[name=description]", "meta[property='og:title']", "#app h1", "#app p"] {
        assert_eq!(select(&page, selector, "content"), [MARKUP], "{selector}");
    }
    assert_eq!(select(&page, "link[rel=canonical]", "href"), [URL]);
    assert_eq!(select(&page, "img", "src"), ["/pictures/a.jpg"]);
    assert!(select(&page, "li", "")[0].ends_with("19,90 EUR · Auf Lager"));
    assert!(select(&page, "meta[name=robots]", "").is_empty());

    let data: Value = serde_json::from_str(&select(&page, "script[type='application/ld+json']", "").concat()).unwrap();
    assert_eq!((&data["@type"], &data["name"]), (&json!("ProductGroup"), &json!(MARKUP)));
    assert_eq!(data["hasVariant"][0]["offers"]["price"], "19.90");
    assert_eq!(data["hasVariant"][0]["sku"], "SHIRT-S");
    assert!(data["hasVariant"][1]["sku"].as_str().unwrap().parse::<ProductId>().is_ok());
    assert_eq!(data["hasVariant"][1]["offers"]["availability"], "https://schema.org/BackOrder");
    assert!(data["hasVariant"][0]["offers"].get("availabilityStarts").is_none());
    assert!(data["hasVariant"][1]["offers"]["availabilityStarts"].is_string());
}

#[test]
fn page_markup_and_feed_agree_on_availability_contents_and_dates() {
    let (shop, edition) = (Shop::default(), edition("/"));
    let describer = Describer { shop: &shop, edition: &edition, translated: &[] };
    let (group, variants) = shirt();
    let (group, [small, medium]) = (Arc::new(group), <[Product; 2]>::try_from(variants).unwrap());
    let part = |name: &str, quantity| domain::BundleComponent {
        product_id: ProductId::new(),
        name: name.to_owned(),
        sku: name.to_owned(),
        quantity,
    };
    let below_minimum = Product { in_stock: false, ..small.clone() };
    let expected = Product { expected_on: "2099-05-04".parse().ok(), ..medium.clone() };
    let gift_box = Product { components: vec![part(MARKUP, 2), part("Mug", 1)], ..small.clone() };
    let six_pack = Product { components: vec![part("Mug", 6)], ..small.clone() };
    let mut download = small;
    download.rules.download = true;
    for (variant, note, markup, attribute, value) in [
        (below_minimum, "Out of stock", "/OutOfStock", "availability", "out_of_stock"),
        (expected, "On backorder (2099-05-04)", "2099-05-04T12:00Z", "availability_date", "2099-05-04T12:00Z"),
        (gift_box, format!("Contains: 2 × {MARKUP}, 1 × Mug").as_str(), "/InStock", "is_bundle", "yes"),
        (six_pack, "Contains: 6 × Mug", "/InStock", "multipack", "6"),
        (download, "Digital download", "/InStock", "availability", "in_stock"),
    ] {
        let content = describer.product(&group, std::slice::from_ref(&variant), None).unwrap();
        assert!(content.json_ld.as_ref().unwrap().to_string().contains(markup), "{note}");
        let (_, page) = parsed(&describer, Outcome::Found(Box::new(content)));
        assert!(select(&page, "li", "")[0].ends_with(note), "{note}");
        let items = feed::items(&[Listed { variant, group: group.clone() }], &shop, &edition).unwrap();
        let xml = format!("{}{items}{}", feed::start(&shop, &edition).unwrap(), feed::END);
        assert_eq!(texts(&xml, attribute), [value]);
        assert!(texts(&xml, "is_bundle").is_empty() || attribute == "is_bundle", "{note}");
    }
    let overdue = Product { expected_on: "2020-01-01".parse().ok(), ..medium.clone() };
    assert_eq!(backorder_date(&overdue, &shop), backorder_date(&medium, &shop));
}

#[test]
fn only_missing_and_private_pages_are_noindex() {
    let (shop, edition) = (Shop { name: "Teahouse".to_owned(), ..Shop::default() }, edition("/"));
    for (outcome, expected, noindex) in
        [(Outcome::NotFound, 404, 1), (Outcome::Unlisted, 200, 1), (Outcome::Unavailable, 200, 0)]
    {
        let (status, page) = parsed(&Describer { shop: &shop, edition: &edition, translated: &[] }, outcome);
        assert_eq!((status.as_u16(), select(&page, "meta[name=robots]", "").len()), (expected, noindex));
        assert!(select(&page, "title", "").concat().ends_with("Teahouse"));
        assert_eq!(select(&page, "link[rel=icon]", "href"), ["/favicon.ico?v=0"]);
        assert!(select(&page, "link[rel=canonical]", "").is_empty());
    }
}

#[test]
fn the_page_names_only_the_themes_own_choices() {
    let root = |theme: Value| {
        let shop = Shop { theme: serde_json::from_value(theme).unwrap(), ..Shop::default() };
        let (_, page) = parsed(&Describer { shop: &shop, edition: &edition("/"), translated: &[] }, Outcome::Unlisted);
        ["spacing", "header", "buttons", "cards", "colors", "dark-colors", "dark-mode"]
            .map(|name| page.root_element().attr(&format!("data-{name}")).unwrap_or("-"))
            .join(",")
    };
    let colors = json!({"background": "#ffffff", "text": "#111111", "accent": "#aa0000"});
    let both = json!({"header": "filled", "colors": colors, "dark_colors": colors});
    let light = json!({"cards": "tiled", "colors": colors, "dark_colors": colors, "dark_mode": false});
    assert_eq!(root(json!({})), "-,-,-,-,-,-,-");
    assert_eq!(root(both), "-,FILLED,-,-,#ffffff #111111 #aa0000,#ffffff #111111 #aa0000,-");
    assert_eq!(root(light), "-,-,-,TILED,#ffffff #111111 #aa0000,-,off");
}

#[test]
fn an_uploaded_font_is_preloaded_instead_of_the_one_that_it_replaces() {
    let url = format!("/fonts/{}.woff2", "a".repeat(64));
    let tags = |theme: Value, pair: &str| font_tags(&serde_json::from_value(theme).unwrap(), pair);
    let own = format!(r#"<link rel="preload" as="font" crossorigin href="{url}">"#);
    assert_eq!(tags(json!({}), "<heading><text>"), "<heading><text>");
    assert_eq!(tags(json!({}), "<both>"), "<both>");
    assert_eq!(tags(json!({"bold_font_url": url}), "<both>"), "<both>");
    assert_eq!(tags(json!({"heading_font_url": url}), "<heading><text>"), format!("{own}<text>"));
    assert_eq!(tags(json!({"text_font_url": url}), "<both>"), format!("<both>{own}"));
    assert_eq!(tags(json!({"heading_font_url": url, "text_font_url": url}), "<both>"), own);
}

#[test]
fn an_unlisted_product_is_noindex() {
    let (shop, edition, (group, mut variants)) = (Shop::default(), edition("/"), shirt());
    variants.iter_mut().for_each(|variant| variant.unlisted = true);
    let describer = Describer { shop: &shop, edition: &edition, translated: &[] };
    let (_, page) = parsed(&describer, Outcome::Found(Box::new(describer.product(&group, &variants, None).unwrap())));
    assert_eq!(select(&page, "meta[name=robots]", "content"), ["noindex"]);
}

#[test]
fn urls_have_routes() {
    let (category, variant) = (CategoryId::new(), ProductId::new());
    for (url, route) in [
        ("/?utm_source=x", Route::Home),
        ("/products/?category=", Route::Products),
        (format!("/products?sort=name&category={category}").as_str(), Route::Category(category)),
        (format!("/products/gr%C3%BCn?variant={variant}").as_str(), Route::Product("grün".to_owned(), Some(variant))),
        ("/pages/terms/", Route::Page("terms".to_owned())),
        ("/products?category=tea", Route::Missing),
        ("/products/%00", Route::Missing),
        ("/products/%ff", Route::Missing),
        ("/pages/a/b", Route::Missing),
        ("/products?q=tea", Route::Unlisted),
        ("/orders/1", Route::Unlisted),
        ("/Cart/", Route::Unlisted),
        ("/collections/helmet/", Route::Collection("helmet".to_owned())),
        ("/collections/all/products/a", Route::Moved("/products/a".to_owned())),
        ("/collections/helmet/red", Route::Missing),
        ("/checkout/thanks", Route::Unknown),
        ("/console/orders//slip", Route::Unknown),
        ("/console/nothing", Route::Unknown),
    ] {
        assert_eq!(Route::of(&url.parse().unwrap()), route, "{url}");
    }
    for pattern in APP_PATHS.lines() {
        let route = Route::of(&pattern.replace('*', "a").parse().unwrap());
        assert!(!matches!(route, Route::Unknown | Route::Missing), "{pattern}");
    }
}

#[test]
fn the_origin_is_the_shop_url_or_a_well_formed_host() {
    for (host, expected) in [
        ("Shop.test:8080", "http://shop.test:8080/"),
        ("[::1]:80", "http://[::1]:80/"),
        ("[::1]", "http://[::1]/"),
        ("a@b.test", "http://localhost/"),
        ("a.test/\"><b>", "http://localhost/"),
        ("", "http://localhost/"),
    ] {
        let mut headers = HeaderMap::new();
        headers.insert("host", HeaderValue::from_static(host));
        assert_eq!(Origin::of(None, &headers).url("/"), expected);
        assert_eq!(Origin::of(Some("https://shop.test"), &headers), origin());
    }
}

#[test]
fn a_large_sitemap_is_an_index() {
    let paths: Vec<String> = (0..10_001).map(|number| format!("/products/{number}")).collect();
    let file = |paths: &[String], page| {
        sitemap::document(paths, &[edition("/")], page, &origin()).map(|xml| texts(&xml, "loc"))
    };
    assert_eq!(file(&paths[..1], None).unwrap(), ["https://shop.test/products/0"]);
    let index = ["https://shop.test/sitemap.xml?page=1", "https://shop.test/sitemap.xml?page=2"];
    assert_eq!(file(&paths, None).unwrap(), index);
    assert_eq!(file(&paths, Some(2)).unwrap(), ["https://shop.test/products/10000"]);
    let both = indexed(&Shop::default(), &Language::ALL, &origin());
    let last = texts(&sitemap::document(&paths, &both, Some(3), &origin()).unwrap(), "loc");
    assert_eq!(last, ["https://shop.test/products/10000", "https://shop.test/de/products/10000"]);
    for page in [0, 3, usize::MAX] {
        assert!(file(&paths, Some(page)).unwrap_err().is_not_found());
    }
}

#[test]
fn the_feed_has_an_item_for_each_variant() {
    let (group, mut variants) = shirt();
    variants[1].name = "Bell\u{7}".to_owned();
    variants[1].sku = "x".repeat(51);
    variants[1].brand = Some("Acme".to_owned());
    variants[0].net_content = Some(NetContent { amount: "0.375".parse().unwrap(), unit: ContentUnit::L });
    variants[1].net_content = Some(NetContent { amount: 6.into(), unit: ContentUnit::Item });
    let ids: Vec<String> = variants.iter().map(|variant| variant.id.to_string()).collect();
    let group = Arc::new(group);
    let listed: Vec<Listed> = variants.into_iter().map(|variant| Listed { variant, group: group.clone() }).collect();
    let (start, items) = (
        feed::start(&Shop::default(), &edition("/")).unwrap(),
        feed::items(&listed, &Shop::default(), &edition("/")).unwrap(),
    );
    let xml = format!("{start}{items}{}", feed::END);
    assert_eq!(texts(&xml, "id"), ["SHIRT-S", ids[1].as_str()]);
    assert_eq!(texts(&xml, "title"), ["Prost", MARKUP, "Bell"]);
    assert_eq!(texts(&xml, "link")[2], format!("{URL}?variant={}", ids[1]));
    assert_eq!(texts(&xml, "price"), ["25.00 EUR", "19.90 EUR"]);
    assert_eq!(texts(&xml, "sale_price"), ["19.90 EUR"]);
    assert_eq!(texts(&xml, "availability"), ["in_stock", "backorder"]);
    assert_eq!(texts(&xml, "item_group_id"), [group.id.to_string(), group.id.to_string()]);
    assert_eq!(texts(&xml, "availability_date").len(), 1);
    assert_eq!(texts(&xml, "size"), ["S", "M"]);
    assert_eq!(texts(&xml, "gtin"), ["4006381333931"]);
    assert_eq!(texts(&xml, "identifier_exists"), ["no"]);
    assert_eq!(texts(&xml, "unit_pricing_measure"), ["375 ml", "6 ct"]);
    assert_eq!(texts(&xml, "unit_pricing_base_measure"), ["1 l", "1 ct"]);
    assert_eq!(texts(&xml, "additional_image_link")[0], "https://cdn.test/b?x&y");
    assert!(!feed::items(&listed, &Shop::default(), &edition("/?currency=CHF")).unwrap().contains("<item>"));
}

#[test]
fn only_offered_languages_with_translations_are_indexed() {
    let (shop, (group, variants)) = (Shop::default(), shirt());
    for (url, translated, canonical, alternates, noindex) in [
        ("/", "", "", "", 0),
        ("/de", "fr", "", "", 0),
        ("/en/", "de", "", "en x-default de", 0),
        ("/de?country=ch", "de", "/de", "en x-default de", 0),
        ("/fr/", "fr", "/fr", "en x-default fr", 1),
    ] {
        let (edition, translated) = (edition(url), Language::spoken(translated));
        let describer = Describer { shop: &shop, edition: &edition, translated: translated.as_slice() };
        let (_, page) =
            parsed(&describer, Outcome::Found(Box::new(describer.product(&group, &variants, None).unwrap())));
        assert_eq!(
            select(&page, "link[rel=canonical]", "href"),
            [format!("https://shop.test{canonical}/products/gr%C3%BCn")]
        );
        assert_eq!(select(&page, "link[rel=alternate]", "hreflang").join(" "), alternates, "{url}");
        assert_eq!(select(&page, "meta[name=robots]", "").len(), noindex, "{url}");
        assert!(select(&page, "a", "href").iter().all(|link| link.starts_with(&edition.path("/"))), "{url}");
    }
}

#[test]
fn only_links_to_pages_get_the_language() {
    let french = edition("/fr?country=ch&currency=chf");
    assert_eq!(
        french.offer_url("/products/a?variant=1"),
        "https://shop.test/fr/products/a?variant=1&country=CH&currency=CHF"
    );
    for link in ["/de/products", "/pictures/a.jpg", "https://other.test/products", "mailto:a@shop.test"] {
        assert_eq!(french.path(link), link);
    }
    assert_eq!(edition("/fresh").prefix, None);
}

#[test]
fn images_are_at_the_backend_and_pages_at_the_storefront() {
    let origin = origin().with_backend(Some("https://api.test".to_owned()));
    assert_eq!(origin.url("/pictures/a.png"), "https://api.test/pictures/a.png");
    assert_eq!(origin.url("/products/a"), "https://shop.test/products/a");
}
