//! Drafts, previews and mutations of menus and sections.

use cart_client::CartClient;
use cart_client::storefront::{self, LayoutQuery, PreviewSections, SaveMenu, SaveSections, StorefrontApi};
use gateway_core::errors::{fault, valid};
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use gateway_shop::storefront::default_sections;
use gateway_shop::storefront::links::bind;
use gateway_shop::storefront::menus::{Menu, parse_handle};
use gateway_shop::storefront::sections::Section;
use graphql::input::Deferred;
use graphql::{Context, Object, Result, SimpleObject};
use service::{Caller, Error, Permission, validate};

/// The draft of a page's sections.
#[derive(SimpleObject)]
pub struct Layout {
    /// The number of saves so far. Pass it to `saveSections` as `expectedRevision`.
    revision: i32,
    /// Whether the draft differs from the published sections.
    has_unpublished_changes: bool,
    /// The sections, with the hidden ones.
    sections: Vec<Section>,
}

impl Layout {
    async fn resolve(scope: &Scope, saved: storefront::Layout) -> Result<Layout, Error> {
        let sections = Section::resolve(&scope.clients, &editor(scope)?, saved.sections, None).await?;
        Ok(Layout { revision: saved.revision, has_unpublished_changes: saved.has_unpublished_changes, sections })
    }
}

/// Returns a caller who sees all link targets. Otherwise staff without CATALOGUE_READ would drop links to drafts.
fn editor(scope: &Scope) -> Result<Caller, Error> {
    scope.caller.require(Permission::SettingsRead)?;
    Caller::of_service("gateway", &scope.keys)
}

/// The editor's queries.
#[derive(Default)]
pub struct EditorQueries;

#[Object]
impl EditorQueries {
    /// A menu with its links to unpublished products and pages (SETTINGS_READ).
    #[graphql(complexity = "500 + 10 * child_complexity")]
    async fn editable_menu(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The menu's place: main or footer.")] handle: String,
    ) -> Result<Menu> {
        let scope = Scope::of(ctx);
        Menu::read(&scope.clients, &editor(scope).map_err(fault)?, &handle).await.map_err(fault)
    }

    /// The draft of a page's sections, or its default sections until one is saved (SETTINGS_READ).
    #[graphql(complexity = "1000 + 5 * child_complexity")]
    async fn layout(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "A content page's slug, @product or @category. The home page by default.")] page: Option<
            String,
        >,
    ) -> Result<Layout> {
        let (scope, query) = (Scope::of(ctx), LayoutQuery { page });
        let read = async {
            CartClient::GET_LAYOUT.authorise(&scope.caller)?;
            let mut layout = scope.clients.cart.get_layout(&scope.caller, &query).await?;
            if layout.revision == 0 {
                layout.sections = default_sections::of(scope, &query).await?;
            }
            Layout::resolve(scope, layout).await
        };
        read.await.map_err(fault)
    }

    /// Sections as `saveSections` would render them (SETTINGS_READ).
    #[graphql(complexity = "1000 + 5 * child_complexity")]
    async fn sections_preview(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "Up to 25 sections.")] sections: Deferred<Vec<storefront::Section>>,
        #[graphql(desc = "The slug of the product whose page this is. The sections leave it out.")] product: Option<
            String,
        >,
    ) -> Result<Vec<Section>> {
        let scope = Scope::of(ctx);
        let preview = async {
            CartClient::PREVIEW_SECTIONS.authorise(&scope.caller)?;
            let input = PreviewSections { sections: valid(sections.0)? };
            let rendered = scope.clients.cart.preview_sections(&scope.caller, input).await?;
            Section::resolve(&scope.clients, &scope.caller, rendered.sections.unwrap_or_default(), product).await
        };
        preview.await.map_err(fault)
    }
}

/// The editor's mutations.
#[derive(Default)]
pub struct EditorMutations;

#[mutations]
impl EditorMutations {
    /// Replaces a menu (SETTINGS_WRITE).
    #[mutation(CartClient::SAVE_MENU, returns(menu = "The saved menu"))]
    async fn save_menu(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The menu's place: main or footer.")] handle: String,
        mut input: SaveMenu,
    ) -> Result<Menu, Error> {
        let (handle, editor) = (parse_handle(&handle)?, editor(scope)?);
        // Before the lookups, whose number it limits.
        validate(&input).map_err(at_menu_input)?;
        for item in &mut input.items {
            for link in item.items.iter_mut().chain([&mut item.link]) {
                bind(scope, &editor, link).await?;
            }
        }
        let saved = scope.clients.cart.save_menu(caller, handle, input).await?;
        Menu::resolve(&scope.clients, &editor, handle, saved).await
    }

    /// Replaces the draft of a page's sections, and optionally publishes it (SETTINGS_WRITE).
    #[mutation(CartClient::SAVE_SECTIONS, returns(layout = "The saved draft"))]
    async fn save_sections(scope: &Scope, caller: &Caller, mut input: SaveSections) -> Result<Layout, Error> {
        // Before the lookups, whose number it limits.
        validate(&input).map_err(at_image_input)?;
        for section in &mut input.sections {
            for link in section.images.iter_mut().flat_map(|image| &mut image.link).chain(&mut section.link) {
                bind(scope, &editor(scope)?, link).await?;
            }
        }
        Layout::resolve(scope, scope.clients.cart.save_sections(caller, input).await?).await
    }
}

/// Renames an error's fields for `SectionImageInput`, whose link takes its title from `alt`.
fn at_image_input(mut error: Error) -> Error {
    for field in error.fields.iter_mut().filter(|field| field.field.contains(".images")) {
        field.field = field.field.replace(".link.url", ".link_url").replace(".link.title", ".alt");
    }
    error
}

/// Renames an error's fields for `MenuItemInput`, which has no nested `link`.
fn at_menu_input(mut error: Error) -> Error {
    error.fields.iter_mut().for_each(|field| field.field = field.field.replace(".link.", "."));
    error
}
