//! Content pages: the implementation of [`PagesApi`]. See ADR 58 in `docs/adr`.

pub(super) mod markdown;
mod model;
pub(crate) mod repository;

use cart_client::CartClient;
use cart_client::pages::{
    Page, PageKind, PageList, PagePreview, PagesApi, PreviewPage, SavePage, is_slug, page_not_found,
};
use database::audit::{Action, Operator, Subject};
use database::{Connection, Transaction};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Permission, async_methods, validate};
use uuid::Uuid;

use self::markdown::Rendered;
use crate::{Content, storefront, translations};

pub(crate) const SAVE_PAGE: Action = Action::named("page.save");
pub(crate) const DELETE_PAGE: Action = Action::named("page.delete");

#[async_methods]
impl PagesApi for Content {
    async fn list_pages(&self, caller: &Caller) -> Result<PageList, Error> {
        let db = self.database.read().await?;
        let mut items = repository::list(&db, self.language(caller)).await?;
        items.retain(|page| page.published || caller.can(Permission::SettingsRead));
        items.sort_by_cached_key(|page| (page.kind, page.title.to_lowercase(), page.slug.clone()));
        Ok(PageList { items })
    }

    async fn get_page(&self, caller: &Caller, slug: &str) -> Result<Page, Error> {
        if !is_slug(slug) {
            return Err(page_not_found());
        }
        let db = self.database.read().await?;
        visible_to(caller, repository::current(&db, slug, self.language(caller)).await?)
    }

    async fn get_terms(&self, caller: &Caller, version: Uuid) -> Result<Page, Error> {
        let db = self.database.read().await?;
        let page = repository::version(&db, version).await?;
        visible_to(caller, page.filter(|page| page.kind == PageKind::Terms && page.published))
    }

    async fn save_page(&self, caller: &Caller, slug: &str, input: SavePage) -> Result<Page, Error> {
        validate(&input)?;
        model::check_input(slug, &input)?;
        let operation = Operation::new(CartClient::SAVE_PAGE, caller, None, &(slug, &input))?;
        let operator = caller.operator()?.because(format!("/pages/{slug}"));
        let (slug, rendered) = (slug.to_owned(), render(input.markdown.clone()).await?);
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { save(tx, &operator, &slug, &input, &rendered).await })
        })
        .await
    }

    async fn delete_page(&self, caller: &Caller, slug: &str) -> Result<(), Error> {
        if !is_slug(slug) {
            return Err(page_not_found());
        }
        let operation = Operation::new(CartClient::DELETE_PAGE, caller, None, &slug)?;
        let operator = caller.operator()?.because(format!("/pages/{slug}"));
        let slug = slug.to_owned();
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                repository::lock(tx).await?;
                let version = repository::delete(tx, &slug).await?.ok_or_else(page_not_found)?;
                translations::repository::delete_of_page(tx, &slug).await?;
                storefront::repository::release_unused_uploads(tx).await?;
                operator.record(tx, DELETE_PAGE, Subject::new(version)).await?;
                Ok(())
            })
        })
        .await
    }

    async fn preview_page(&self, _caller: &Caller, input: PreviewPage) -> Result<PagePreview, Error> {
        validate(&input)?;
        Ok(PagePreview { html: render(input.markdown).await?.html })
    }
}

/// Checks that `version` is the current version of the published terms. Errors: 409 `terms_changed`.
pub async fn check_terms(db: &Connection, version: Uuid) -> Result<(), Error> {
    if repository::is_current_terms(db, version).await? {
        return Ok(());
    }
    Err(Error::conflict("terms_changed", "this is not the current version of the terms; read and accept them again"))
}

async fn save(
    tx: &Transaction,
    operator: &Operator,
    slug: &str,
    input: &SavePage,
    rendered: &Rendered,
) -> Result<Page, Error> {
    repository::lock(tx).await?;
    model::check_save(&repository::list(tx, None).await?, slug, input)?;
    if let Some(unchanged) = repository::current(tx, slug, None).await?.filter(|page| model::is_unchanged(page, input))
    {
        return Ok(unchanged);
    }
    let page = repository::save(tx, slug, input, rendered).await?;
    let images = markdown::image_urls(&rendered.html).collect();
    storefront::repository::keep_page_uploads(tx, images).await?;
    translations::publish_page(tx, slug).await?;
    operator.record(tx, SAVE_PAGE, Subject::new(page.version)).await?;
    Ok(page)
}

/// Hides drafts from shoppers, and also the Markdown, which may contain comments.
fn visible_to(caller: &Caller, page: Option<Page>) -> Result<Page, Error> {
    match page {
        Some(page) if caller.can(Permission::SettingsRead) => Ok(page),
        Some(page) if page.published => Ok(Page { markdown: String::new(), ..page }),
        Some(_) | None => Err(page_not_found()),
    }
}

pub(crate) async fn render(source: String) -> Result<Rendered, Error> {
    tokio::task::spawn_blocking(move || markdown::render(&source)).await.map_err(Error::internal)?
}
