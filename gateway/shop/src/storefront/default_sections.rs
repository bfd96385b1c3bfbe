//! The sections of a page for which the merchant has saved none.

use cart_client::storefront::{CATEGORY_PAGES, LayoutQuery, PRODUCT_PAGES, RenderedSection, Section, SectionKind};
use products_client::ProductsApi;
use serde::Deserialize;
use service::{Error, Found};

use crate::scope::Scope;
use crate::settings::shop::translated_shop;

/// A section of the demo. It names its category by slug, because ids differ between shops.
#[derive(Deserialize)]
struct Sample {
    section: Section,
    html: Option<String>,
    category: Option<String>,
}

/// Returns a page's default sections. Those of the home page follow the `home` settings.
pub async fn of(scope: &Scope, query: &LayoutQuery) -> Result<Vec<RenderedSection>, Error> {
    let plain = |kind| RenderedSection { section: Section { kind, ..Section::default() }, html: None };
    match query.page.as_deref() {
        Some(PRODUCT_PAGES | CATEGORY_PAGES) => return Ok(vec![plain(SectionKind::PageContent)]),
        Some(_) => return Ok(Vec::new()),
        None => {}
    }
    let (shop, home) = (scope.shop()?, translated_shop(scope)?.home.clone());
    let mut sections = if scope.demo.is_some() && !shop.live && !shop.demo_removed {
        of_demo(scope).await?
    } else {
        [SectionKind::Hero, SectionKind::CategoryTiles, SectionKind::ProductRow].map(plain).into()
    };
    if let [hero, tiles, .., row] = &mut sections[..] {
        let (hero, tiles, row) = (&mut hero.section, &mut tiles.section, &mut row.section);
        hero.heading = home.headline.or(hero.heading.take());
        hero.text = home.text.or(hero.text.take());
        hero.image_url = home.image_url;
        tiles.limit = tiles.limit.filter(|_| home.featured_category_ids.is_empty());
        tiles.category_ids = home.featured_category_ids;
        row.limit = home.featured_product_ids.is_empty().then_some(8);
        row.product_ids = home.featured_product_ids;
    }
    Ok(sections)
}

async fn of_demo(scope: &Scope) -> Result<Vec<RenderedSection>, Error> {
    let samples: Vec<Sample> = json::from_str(include_str!("demo_sections.json")).map_err(Error::internal)?;
    let mut sections = Vec::new();
    for Sample { mut section, html, category } in samples {
        if let Some(slug) = category {
            let Some(category) = scope.clients.products.category_by_slug(&scope.visitor(), &slug).await.found()? else {
                continue;
            };
            section.category_ids.push(category.id);
        }
        sections.push(RenderedSection { section, html });
    }
    Ok(sections)
}
