//! Imported redirects, and the URL patterns of Shopify and WooCommerce.

use products_client::imports::ImportsApi;
use products_client::{GroupsApi, UpdateProduct};

use super::Importer;
use crate::products::redirects::{create, targets};

#[tokio::test]
async fn redirects_follow_the_file_unless_staff_replaced_or_deleted_them() {
    let importer = Importer::new().await;
    let (shop, file) = (&importer.shop, |to: &str| format!("Redirect from,Redirect to\n/a,{to}\n/b,{to}\n/c,{to}\n"));
    let first = file("/one") + "/one,/a\n/cart,/a\n/shop.php?id=1&c=2,/two\n/?page_id=7,/three\n";
    importer
        .import(&first)
        .await
        .has([5, 0, 0, 2])
        .says("5: The target leads back")
        .says("6: \"Redirect from\" is one of");
    importer.import(&first).await.has([0, 0, 5, 2]);
    let paths = ["/shop.php?c=2&utm_source=x&ID=1", "/shop.php?id=3", "/?page_id=7&ref=a", "/pt-br/a"];
    assert_eq!(targets(shop, &paths).await, ["/two", "", "/three", "/one"]);

    shop.owner.batch_execute("DELETE FROM catalog.redirects WHERE from_path IN ('/b', '/c')").await.unwrap();
    create(shop, "/c", "/mine").await.unwrap();
    assert_eq!(importer.import(&file("/new")).await.has([0, 1, 0, 0]).summary.skipped, 2);
    assert_eq!(targets(shop, &["/a", "/b", "/c"]).await, ["/new", "", "/mine"]);
}

#[tokio::test]
async fn old_urls_lead_to_their_targets_also_after_slugs_change() {
    let importer = Importer::new().await;
    let shop = &importer.shop;
    let woo = "ID,Type,SKU,Name,Published,Regular price,Categories,Tags\n\
        11,simple,TEA,\"Grüner Tee 0,5 l\",1,5,Getränke > Tee,Fair Trade\n12,simple,POT,Pot,-1,5,Kitchen > Tee,\n";
    importer.import(woo).await.has([2, 0, 0, 0]);
    let shopify = "Handle,Title,Body (HTML),Variant SKU,Variant Price\nsun_hat,Hat,,HAT,5\n\
        cap,Cap,<a href='https://example.myshopify.com/products/cap'>a</a><a href='https://example.com/products/cap'>b</a>,CAP,5\n";
    importer.import(shopify).await.has([2, 0, 0, 0]);
    let html = shop.products.group_by_slug(&shop.anyone, "cap").await.unwrap().description_html.unwrap();
    assert!(html.contains("\"/products/cap\"") && html.contains("\"https://example.com/products/cap\""), "{html}");

    for (sku, slug) in [("TEA", "tea"), ("HAT", "hat")] {
        let edit = UpdateProduct { slug: Some(slug.into()), ..Default::default() };
        shop.update(importer.variant(sku).await.id, edit).await.unwrap();
    }
    shop.owner.batch_execute("UPDATE catalog.categories SET slug = 'teas' WHERE slug = 'tee'").await.unwrap();
    for (target, paths) in [
        ("/products/tea", "/produkt/gruener-tee-05-l/ /shop/getraenke/tee/gruener-tee-05-l/ /?post_type=product&p=11"),
        ("/products/hat", "/products/sun_hat?variant=1 /de-ch/collections/hats/products/sun_hat /fr/products/hat"),
        ("/collections/teas", "/product-category/getraenke/tee/page/2/ /?product_cat=tee /collections/tee/green"),
        ("/collections/kitchen-tee", "/product-category/kitchen/tee-kitchen/"),
        ("/collections/getranke", "/produkt-kategorie/getraenke/ /shop/getraenke/"),
        ("/products?tag=Fair+Trade", "/product-tag/fair-trade/ /collections/all/fair-trade"),
        ("/products?q=green+tea", "/?s=green+tea&post_type=product"),
        ("/products", "/shop/page/2/ /search?q=tea /de/collections/all"),
        ("/cart", "/warenkorb/ /cart/1:2 /fr/cart /discount/A?redirect=%2Fcart"),
        ("/login", "/account/login"),
        ("/orders", "/my-account/view-order/7/ /123/orders/abc"),
        ("/", "/en-gb/ /discount/A?redirect=//example.com"),
        ("", "/product/pot/ /?p=12 /?p=%00 /?s=09 /product-tag/none/ /blogs/news/tea /tv /de//example.com"),
    ] {
        for path in paths.split(' ') {
            assert_eq!(targets(shop, &[path]).await, [target], "{path}");
        }
    }
}

#[tokio::test]
async fn the_report_lists_old_urls_without_a_target() {
    let importer = super::kinds::connected().await.0;
    importer.start_worker();
    let redirects = "Redirect from,Redirect to\n/a,/products/cap\n/b,/pages/about\n/c,/collections/hats/red\n\
        /d,https://example.com/\n/e,/search?q=a\n";
    importer.import(redirects).await.has([5, 0, 0, 0]);
    let products = "Handle,Title,Type,Body (HTML),Variant SKU,Variant Price\nhat,Hat,,,HAT,5\n\
        cap,Cap,Hats,<a href='/blogs/news'>a</a><a href='/de/products/cap#top'>b</a>,CAP,5\n";
    importer.import(products).await.has([2, 0, 0, 0]);
    importer
        .shop
        .owner
        .batch_execute("UPDATE catalog.products SET deleted_at = now() WHERE sku = 'HAT'")
        .await
        .unwrap();
    let report = importer.imports.move_report(&importer.shop.admin).await.unwrap();
    let listed: Vec<_> = report.broken_urls.iter().map(|url| (url.path.as_str(), url.target.as_deref())).collect();
    assert_eq!(listed, [("/b", Some("/pages/about")), ("/blogs/news", None), ("/products/hat", None)]);
}
