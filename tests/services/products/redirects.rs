//! Redirects that staff create, and those of changed slugs.

use products_client::redirects::{CreateRedirect, Redirect, RedirectFilter, RedirectsApi, ResolveRedirects};
use products_client::{CreateProduct, UpdateProduct};
use service::{Error, PageQuery};

use crate::products::support::{Shop, new_product};

pub async fn create(shop: &Shop, from: &str, to: &str) -> Result<Redirect, Error> {
    shop.products.create_redirect(&shop.admin, CreateRedirect { from: from.into(), to: to.into() }).await
}

pub async fn targets(shop: &Shop, paths: &[&str]) -> Vec<String> {
    let paths = paths.iter().map(|&path| path.to_owned()).collect();
    let found =
        shop.products.resolve_redirects(&shop.anyone, ResolveRedirects { paths, stored_only: false }).await.unwrap();
    found.targets.into_iter().map(Option::unwrap_or_default).collect()
}

#[tokio::test]
async fn chains_are_followed_and_loops_refused() {
    let shop = Shop::without_consumers().await;
    create(&shop, "/a", "/B/").await.unwrap();
    let second = create(&shop, "/b", "/ü?x=1").await.unwrap();
    assert_eq!(targets(&shop, &["/%00", "/A/", "/other"]).await, ["", "/%C3%BC?x=1", ""]);
    for (from, to, code) in
        [("/A", "/", "redirect_exists"), ("/ü", "/a#b", "redirect_loop"), ("/c", "/C", "redirect_loop")]
    {
        assert_eq!(create(&shop, from, to).await.unwrap_err().code, code);
    }
    let (there, back) = tokio::join!(create(&shop, "/x", "/y"), create(&shop, "/y", "/x"));
    assert_ne!(there.is_ok(), back.is_ok());
    shop.products.delete_redirect(&shop.admin, second.id).await.unwrap();
    assert_eq!(targets(&shop, &["/a", "/b"]).await, ["/B/", ""]);
}

#[tokio::test]
async fn old_slugs_lead_to_the_current_one() {
    let shop = Shop::without_consumers().await;
    let product = shop.create(CreateProduct { slug: Some("a".into()), ..new_product("T", 1) }).await;
    for slug in ["b", "c", "a"] {
        shop.update(product.id, UpdateProduct { slug: Some(slug.into()), ..Default::default() }).await.unwrap();
    }
    let all = shop.products.redirects(&shop.admin, &RedirectFilter::default(), &PageQuery::default()).await.unwrap();
    let pairs: Vec<_> = all.items.iter().map(|one| (one.from.as_str(), one.to.as_str())).collect();
    assert_eq!(pairs, [("/products/c", "/products/a"), ("/products/b", "/products/a")]);

    create(&shop, "/products/a", "/products").await.unwrap();
    assert_eq!(targets(&shop, &["/products/b"]).await, ["/products/a"], "a chain ends at a page that exists");
}

#[tokio::test]
async fn an_old_slug_reveals_no_draft() {
    let shop = Shop::without_consumers().await;
    let product = shop.create(CreateProduct { slug: Some("tea".into()), ..new_product("T", 1) }).await;
    create(&shop, "/offer", "/products/tea").await.unwrap();
    for (draft, target) in [(true, ""), (false, "/products/secret")] {
        let change = UpdateProduct { slug: Some("secret".into()), draft: Some(draft), ..Default::default() };
        shop.update(product.id, change).await.unwrap();
        assert_eq!(targets(&shop, &["/products/tea", "/de/product/tea/", "/offer"]).await, [target; 3]);
    }
}
