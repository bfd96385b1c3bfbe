//! Menus.

use cart_client::storefront::{self, MenuHandle, StorefrontApi, title};
use gateway_core::clients::Clients;
use gateway_core::errors::fault;
use gateway_core::paths::category_path;
use graphql::{Context, Object, Result, SimpleObject};
use products_client::{Category, ProductsApi};
use service::{Caller, Error, Found};

use crate::scope::Scope;
use crate::storefront::links::{SiteLink, Targets};

/// Number of categories in a menu that the merchant has not saved.
const AUTOMATIC_ITEMS: usize = 6;

/// A menu of the storefront.
#[derive(SimpleObject)]
pub struct Menu {
    /// The menu's place: main or footer.
    handle: &'static str,
    /// Whether the items are the largest categories, because no menu is saved.
    automatic: bool,
    /// The number of saves so far. Pass it to `saveMenu` as `expectedRevision`.
    revision: i32,
    /// The first level. If an item's target is gone, its own items take its place.
    items: Vec<MenuItem>,
}

/// An entry on a menu's first level.
#[derive(SimpleObject)]
struct MenuItem {
    /// The link's text.
    title: String,
    /// A path, or an http, https or mailto URL.
    url: String,
    /// The second level.
    items: Vec<SiteLink>,
}

impl From<SiteLink> for MenuItem {
    fn from(SiteLink { title, url }: SiteLink) -> MenuItem {
        MenuItem { title, url, items: Vec::new() }
    }
}

impl Menu {
    /// Reads a menu, with the links whose targets `caller` can see.
    pub async fn read(clients: &Clients, caller: &Caller, handle: &str) -> Result<Menu, Error> {
        let handle = parse_handle(handle)?;
        // The services of 0.2.0 respond with 404.
        let saved = clients.cart.get_menu(caller, handle).await.found()?.unwrap_or_default();
        Menu::resolve(clients, caller, handle, saved).await
    }

    /// Resolves the links of a saved menu.
    pub async fn resolve(
        clients: &Clients,
        caller: &Caller,
        handle: MenuHandle,
        saved: storefront::Menu,
    ) -> Result<Menu, Error> {
        let (automatic, mut items) = (saved.items.is_empty(), Vec::<MenuItem>::new());
        if automatic {
            for category in largest_categories(clients, caller).await?.iter().take(AUTOMATIC_ITEMS) {
                items.push(SiteLink { title: title(&category.name), url: category_path(category) }.into());
            }
        }
        let links: Vec<_> = saved.items.iter().flat_map(|item| item.items.iter().chain([&item.link])).collect();
        let targets = Targets::of(clients, caller, &links).await?;
        for item in &saved.items {
            let children = item.items.iter().filter_map(|link| targets.resolve(link));
            match targets.resolve(&item.link) {
                Some(link) => items.push(MenuItem { items: children.collect(), ..link.into() }),
                None => items.extend(children.map(MenuItem::from)),
            }
        }
        Ok(Menu { handle: handle.as_str(), automatic, revision: saved.revision, items })
    }
}

/// Returns the largest categories that have something to buy.
pub async fn largest_categories(clients: &Clients, caller: &Caller) -> Result<Vec<Category>, Error> {
    Ok(clients.products.largest_categories(caller).await.found()?.map(|list| list.items).unwrap_or_default())
}

/// Parses a menu's handle. Errors: 422.
pub fn parse_handle(text: &str) -> Result<MenuHandle, Error> {
    let found = [MenuHandle::Main, MenuHandle::Footer].into_iter().find(|handle| handle.as_str() == text);
    found.ok_or_else(|| Error::invalid("handle", "invalid", "must be main or footer"))
}

/// The query for a menu.
#[derive(Default)]
pub struct MenuQueries;

#[Object]
impl MenuQueries {
    /// A menu as shoppers see it.
    #[graphql(complexity = "500 + 10 * child_complexity")]
    async fn menu(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The menu's place: main or footer.")] handle: String,
    ) -> Result<Menu> {
        let scope = Scope::of(ctx);
        Menu::read(&scope.clients, &scope.visitor(), &handle).await.map_err(fault)
    }
}
