//! Menus and sections: the implementation of [`StorefrontApi`]. See ADR 58 in `docs/adr`.

pub(crate) mod model;
pub(crate) mod repository;

use cart_client::CartClient;
use cart_client::storefront::{
    Layout, LayoutQuery, Menu, MenuHandle, PreviewSections, RenderedSection, SaveMenu, SaveSections, Section,
    SectionList, StorefrontApi, layout_path,
};
use database::audit::{Action, Subject};
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods, validate};
use uuid::Uuid;

use crate::translations::model::{menu_id, sections_id, translated_menu, translated_sections};
use crate::{Content, pages, translations};

const SAVE_MENU: Action = Action::named("menu.save");
const SAVE_SECTIONS: Action = Action::named("sections.save");

#[async_methods]
impl StorefrontApi for Content {
    async fn get_menu(&self, caller: &Caller, handle: MenuHandle) -> Result<Menu, Error> {
        let db = self.database.read().await?;
        let texts = translations::texts(&db, self.language(caller), menu_id(handle)).await?;
        Ok(translated_menu(repository::menu(&db, handle).await?, &texts))
    }

    async fn save_menu(&self, caller: &Caller, handle: MenuHandle, input: SaveMenu) -> Result<Menu, Error> {
        validate(&input)?;
        let operation = Operation::new(CartClient::SAVE_MENU, caller, None, &(handle, &input))?;
        let operator = caller.operator()?.because(handle.to_string());
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                pages::repository::lock(tx).await?;
                let revision =
                    model::next_revision(repository::menu(tx, handle).await?.revision, input.expected_revision)?;
                let menu = Menu { revision, items: input.items };
                repository::save_menu(tx, handle, &menu).await?;
                operator.record(tx, SAVE_MENU, Subject::new(Uuid::nil())).await?;
                Ok(menu)
            })
        })
        .await
    }

    async fn list_sections(&self, caller: &Caller, query: &LayoutQuery) -> Result<SectionList, Error> {
        validate(query)?;
        let db = self.database.read().await?;
        let page = query.page.as_deref();
        let Some(sections) = repository::published(&db, page).await? else { return Ok(SectionList::default()) };
        let texts = translations::texts(&db, self.language(caller), sections_id(page)).await?;
        Ok(SectionList { sections: Some(model::for_shoppers(translated_sections(sections, &texts))) })
    }

    async fn get_layout(&self, _caller: &Caller, query: &LayoutQuery) -> Result<Layout, Error> {
        validate(query)?;
        let db = self.database.read().await?;
        repository::layout(&db, query.page.as_deref()).await
    }

    async fn save_sections(&self, caller: &Caller, input: SaveSections) -> Result<Layout, Error> {
        validate(&input)?;
        let operation = Operation::new(CartClient::SAVE_SECTIONS, caller, None, &input)?;
        let operator = caller.operator()?.because(layout_path(input.page.as_deref()));
        model::check_content(input.page.as_deref(), &input.sections)?;
        for (index, section) in input.sections.iter().enumerate() {
            self.check_upload(&format!("sections[{index}].image_url"), section.image_url.as_deref()).await?;
            for (at, image) in section.images.iter().enumerate() {
                self.check_upload(&format!("sections[{index}].images[{at}].url"), Some(&image.url)).await?;
            }
        }
        let sections = render(input.sections).await?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let page = input.page.as_deref();
                pages::repository::lock(tx).await?;
                let revision =
                    model::next_revision(repository::layout(tx, page).await?.revision, input.expected_revision)?;
                repository::save_draft(tx, page, revision, &sections).await?;
                if input.publish {
                    repository::publish(tx, page).await?;
                }
                model::check_uploads(repository::list_uploads_in_settings(tx).await?)?;
                operator.record(tx, SAVE_SECTIONS, Subject::new(Uuid::nil())).await?;
                repository::layout(tx, page).await
            })
        })
        .await
    }

    async fn preview_sections(&self, _caller: &Caller, input: PreviewSections) -> Result<SectionList, Error> {
        validate(&input)?;
        Ok(SectionList { sections: Some(render(input.sections).await?) })
    }
}

async fn render(sections: Vec<Section>) -> Result<Vec<RenderedSection>, Error> {
    tokio::task::spawn_blocking(move || model::render(sections)).await.map_err(Error::internal)?
}
