//! Links in menus and sections. Saving binds one to its target, and reading gives it the target's current name and URL.

use cart_client::pages::{PageSummary, PagesApi};
use cart_client::storefront::{Link, title};
use gateway_core::clients::Clients;
use gateway_core::paths::{category_path, decoded, page_path, product_path};
use graphql::SimpleObject;
use products_client::{Category, GroupsApi, ProductGroup, ProductsApi};
use service::{Caller, Error, Found};

use crate::scope::Scope;

/// A link of the storefront.
#[derive(SimpleObject)]
pub struct SiteLink {
    /// The link's text.
    pub title: String,
    /// A path, or an http, https or mailto URL.
    pub url: String,
}

/// Binds a link to the category, product or page at its URL, if there is one.
pub async fn bind(scope: &Scope, caller: &Caller, link: &mut Link) -> Result<(), Error> {
    let clients = &scope.clients;
    link.url = scope.session.localised(&link.url);
    let segments: Vec<&str> = split(&link.url).0.trim_end_matches('/').split('/').collect();
    let (["", kind, slug] | ["", "collections", _, kind @ "products", slug]) = segments[..] else { return Ok(()) };
    let Some(slug) = decoded(slug).filter(|slug| !slug.starts_with('.')) else { return Ok(()) };
    let mut name = None;
    match kind {
        "collections" => {
            let category = clients.products.category_by_slug(caller, &slug).await.found()?;
            (link.category_id, name) = category.map(|category| (category.id, category.name)).unzip();
        }
        "products" => {
            let group = clients.products.group_by_slug(caller, &slug).await.found()?;
            (link.group_id, name) = group.map(|group| (group.id, group.name)).unzip();
        }
        "pages" => {
            let page = clients.cart.get_page(caller, &slug).await.found()?;
            (link.page, name) = page.map(|page| (page.slug, page.title)).unzip();
        }
        _ => {}
    }
    link.follows_name = name.is_some_and(|name| title(&name) == link.title);
    Ok(())
}

/// The targets of some links that exist for a caller.
#[derive(Default)]
pub struct Targets {
    categories: Vec<Category>,
    groups: Vec<ProductGroup>,
    pages: Vec<PageSummary>,
}

impl Targets {
    /// Loads the targets of up to 100 links.
    pub async fn of(clients: &Clients, caller: &Caller, links: &[&Link]) -> Result<Targets, Error> {
        let categories: Vec<_> = links.iter().filter_map(|link| link.category_id).collect();
        let groups: Vec<_> = links.iter().filter_map(|link| link.group_id).collect();
        let mut targets = Targets::default();
        if !categories.is_empty() {
            targets.categories = clients.products.categories_by_ids(caller, &categories).await?;
        }
        if !groups.is_empty() {
            targets.groups = clients.products.groups_by_ids(caller, &groups).await?;
        }
        if links.iter().any(|link| link.page.is_some()) {
            targets.pages = clients.cart.list_pages(caller).await?.items;
        }
        Ok(targets)
    }

    /// Returns a link as it is now; `None` if its target is gone.
    pub fn resolve(&self, link: &Link) -> Option<SiteLink> {
        let (saved_path, rest) = split(&link.url);
        let (name, path) = if let Some(id) = link.category_id {
            self.categories.iter().find(|one| one.id == id).map(|one| (&one.name, category_path(one)))?
        } else if let Some(id) = link.group_id {
            self.groups.iter().find(|one| one.id == id).map(|one| (&one.name, product_path(one)))?
        } else if let Some(slug) = &link.page {
            self.pages.iter().find(|one| one.slug == *slug).map(|one| (&one.title, page_path(slug)))?
        } else {
            (&link.title, saved_path.to_owned())
        };
        Some(SiteLink { title: title(if link.follows_name { name } else { &link.title }), url: path + rest })
    }
}

/// Splits a URL before its query or fragment.
fn split(url: &str) -> (&str, &str) {
    url.split_at(url.find(['?', '#']).unwrap_or(url.len()))
}
