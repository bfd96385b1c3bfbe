//! Tests of the storefront's password protection, and of which query parameters produce a separate page.

use std::sync::Arc;
use std::time::Duration;

use cart_client::markets::{CountryMarket, IncludedTax, MarketChoice, MarketsApi, TaxedProduct};
use cart_client::{Cart, Destination};
use domain::{CartId, Currency, ProductGroupId, ProductId};
use gateway::{WebFile, WebFiles};
use products_client::{
    AffectedVariants, AttributeFacets, BulkUpdate, DuplicateGroup, GroupsApi, PastPrice, Product, ProductFilter,
    ProductGroup, UpdateGroup,
};
use serde_json::json;
use service::{Caller, Error, Role, async_methods};

use crate::gateway::shop::{Shop, outside};
use crate::gateway::support::Running;

/// The app's page alone, so that these tests need no bundle.
const SHELL: WebFiles = WebFiles(|path| {
    let bytes = include_str!("../../../web/shop/index.html").as_bytes().into();
    (path == "shop/index.html").then_some(WebFile { bytes, hash: [0; 32] })
});

fn locked() -> Running {
    let settings = json!({
        "revision": 1, "name": "Teahouse", "password_page": {"enabled": true, "password": "darjeeling"},
        "home": {"headline": "secret", "text": "secret"}, "theme": {"announcement": "secret"},
        "search_synonyms": ["secret, hidden"], "filters": {"tags": ["secret"]},
    });
    Running::with(|config| {
        config.web = SHELL;
        config.shop.set(serde_json::from_value(settings).unwrap());
    })
}

#[tokio::test]
async fn the_password_hides_the_content_in_the_settings() {
    let running = locked();
    let query = "{ shop { name home { headline text } theme { announcement } searchSynonyms filters { tags } } }";
    let staff = running.shop.token(Role::Admin);
    assert_eq!(running.post(query, Some(&staff)).await.to_string().matches("secret").count(), 5);
    let login = axum::http::Request::get("/login").header("accept", "text/html").body(Default::default()).unwrap();
    for shown in [running.post(query, None).await.to_string(), running.send(login).await.2] {
        assert!(shown.contains("Teahouse") && !shown.contains("secret"), "{shown}");
    }
}

#[tokio::test]
async fn the_password_hides_every_field_that_is_not_listed_as_open() {
    let running = locked();
    let of_product = |fields: &str| format!("{{ me {{ cart {{ items {{ product {{ {fields} }} }} }} }} }}");
    for (query, is_locked) in [
        ("{ __typename loginProvider me { id } }".to_owned(), false),
        (of_product("price { amount } group { variants { options { name } } }"), false),
        ("{ me { id } checkoutFields { key } }".to_owned(), true),
        ("{ shop: currencies }".to_owned(), true),
        ("{ aFieldOfALaterRelease }".to_owned(), true),
        (of_product("category { name }"), true),
        (of_product("group { ...F }") + " fragment F on ProductGroup { price: relatedGroups { name } }", true),
    ] {
        let code = running.post(&query, None).await["errors"][0]["extensions"]["code"].clone();
        assert_eq!(code == "STOREFRONT_LOCKED", is_locked, "{query}: {code}");
    }
}

#[tokio::test]
async fn only_values_that_change_a_page_cost_another_one() {
    let running = Running::with_fakes(
        |config| (config.web, config.response_cache_max_age) = (SHELL, Duration::from_hours(1)),
        |fakes, shop| {
            fakes.with::<dyn GroupsApi>(Arc::new(Tea(shop.clone()))).with::<dyn MarketsApi>(Arc::new(Tea(shop)))
        },
    );
    let renders = async |queries: &[&str]| {
        let mut count = 0;
        for query in queries {
            assert_eq!(running.get(&format!("/products/tea?{query}")).await.0, 200, "{query}");
            count += usize::from(running.shop.take_calls().contains(&"variants"));
        }
        count
    };
    let [own, foreign, unknown] =
        [running.shop.products[0].id, running.shop.products[1].id, ProductId::new()].map(|id| format!("variant={id}"));
    assert_eq!(renders(&["", "utm_source=a"]).await, 1);
    assert_eq!(renders(&[&foreign, &unknown, "variant=x", "country=QQ", "country=zz", "currency=JPY"]).await, 0);
    assert_eq!(renders(&["country=FR", "country=IT", "country=jp&currency=JPY"]).await, 1, "the rest of the world");
    // A variant, a price list, its currency, a zone, and a tax rate.
    assert_eq!(renders(&[&own, "country=CH", "country=CH&currency=CHF", "country=DE", "country=NO"]).await, 5);
    let page = running.get("/products/tea?country=it").await.2;
    assert!(page.contains(r#"data-country="IT""#) && page.contains("country=IT") && !page.contains("=ZZ"), "{page}");
}

/// A product with the shop's first variant, a price list for Switzerland, and a tax rate for Norway.
struct Tea(Arc<Shop>);

impl Tea {
    fn product(&self) -> ProductGroup {
        let Product { group_id, price, .. } = &self.0.products[0];
        let group = json!({
            "id": group_id, "name": "Tea", "slug": "tea", "images": [], "options": [], "variant_count": 1,
            "draft_count": 0, "min_price": price, "max_price": price, "in_stock": true, "version": 1,
        });
        serde_json::from_value(group).unwrap()
    }
}

#[async_methods]
impl GroupsApi for Tea {
    async fn groups_by_ids(&self, _: &Caller, ids: &[ProductGroupId]) -> Result<Vec<ProductGroup>, Error> {
        Ok(Vec::from_iter(Some(self.product()).filter(|group| ids.contains(&group.id))))
    }
    async fn group_by_slug(&self, _: &Caller, _: &str) -> Result<ProductGroup, Error> {
        Ok(self.product())
    }
    async fn group(&self, _: &Caller, _: ProductGroupId) -> Result<ProductGroup, Error> {
        outside()
    }
    async fn variants(&self, caller: &Caller, _: ProductGroupId) -> Result<Vec<Product>, Error> {
        self.0.called(caller, "variants")?;
        Ok(self.0.products[..1].to_vec())
    }
    async fn attribute_facets(&self, _: &Caller, _: &ProductFilter) -> Result<AttributeFacets, Error> {
        outside()
    }
    async fn past_prices(&self, _: &Caller, _: &[ProductId]) -> Result<Vec<PastPrice>, Error> {
        outside()
    }
    async fn update_group(&self, _: &Caller, _: ProductGroupId, _: UpdateGroup) -> Result<ProductGroup, Error> {
        outside()
    }
    async fn update_in_bulk(&self, _: &Caller, _: BulkUpdate) -> Result<AffectedVariants, Error> {
        outside()
    }
    async fn duplicate_group(&self, _: &Caller, _: ProductGroupId, _: DuplicateGroup) -> Result<Product, Error> {
        outside()
    }
    async fn delete_group(&self, _: &Caller, _: ProductGroupId) -> Result<AffectedVariants, Error> {
        outside()
    }
}

#[async_methods]
impl MarketsApi for Tea {
    async fn markets(&self, _: &Caller) -> Result<Vec<CountryMarket>, Error> {
        let market = |country: Option<&str>, currency: Currency| CountryMarket {
            country_code: country.map(str::to_owned),
            currency,
            currencies: vec![currency],
        };
        Ok(vec![market(None, Currency::EUR), market(Some("CH"), "CHF".parse().unwrap())])
    }
    async fn converted_destinations(&self, _: &Caller) -> Result<Vec<Destination>, Error> {
        Ok(Vec::new())
    }
    async fn set_cart_market(&self, _: &Caller, _: CartId, _: MarketChoice) -> Result<Cart, Error> {
        outside()
    }
    async fn included_tax(&self, caller: &Caller, _: &TaxedProduct) -> Result<IncludedTax, Error> {
        let is_taxed = caller.market.country_code.as_deref() == Some("NO");
        Ok(IncludedTax { added_percent: is_taxed.then(|| "25".parse().unwrap()), ..IncludedTax::default() })
    }
}
