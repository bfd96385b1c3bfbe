//! Blog posts: the implementation of [`PostsApi`].

pub(crate) mod repository;

use cart_client::CartClient;
use cart_client::pages::page_not_found;
use cart_client::posts::{Post, PostFilter, PostsApi, SavePost, is_handle};
use database::audit::{Operator, Subject};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Page, PageQuery, Permission, async_methods, validate};
use translation::Texts;
use uuid::Uuid;

use crate::pages::{DELETE_PAGE, SAVE_PAGE, markdown, render};
use crate::translations::model::post_id;
use crate::{Content, storefront};

/// Length of the summary of a post without an excerpt, in characters.
const SUMMARY_CHARS: usize = 240;

#[async_methods]
impl PostsApi for Content {
    async fn list_posts(&self, caller: &Caller, filter: &PostFilter, page: &PageQuery) -> Result<Page<Post>, Error> {
        let db = self.database.read().await?;
        let can_match = filter.blog.iter().chain(&filter.slug).all(|name| is_handle(name));
        let mut posts = if can_match { repository::list(&db, caller, filter, page).await? } else { Vec::new() };
        if let Some(language) = self.language(caller) {
            let ids: Vec<String> = posts.iter().map(|post| post_id(post.id)).collect();
            let mut texts = translation::repository::read(&db, language, &ids).await?;
            for (post, id) in posts.iter_mut().zip(&ids) {
                translate(post, &texts.remove(id).unwrap_or_default());
            }
        }
        if !caller.can(Permission::SettingsRead) {
            posts.iter_mut().for_each(|post| post.markdown.clear());
        }
        Page::new(page, posts, |post| (post.published_at, post.id))
    }

    async fn save_post(&self, caller: &Caller, input: SavePost) -> Result<Post, Error> {
        validate(&input)?;
        self.check_upload("image_url", input.image_url.as_deref()).await?;
        let operation = Operation::new(CartClient::SAVE_POST, caller, None, &input)?;
        let operator = caller.operator()?.because(format!("/blogs/{}/{}", input.blog, input.slug));
        let rendered = render(input.markdown.clone()).await?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let saved = repository::save(tx, &input, &rendered.html, &summary(&rendered.text)).await?;
                let post = saved.ok_or_else(|| match input.expected_revision {
                    None => Error::conflict("page_exists", "another post of this blog has this slug"),
                    Some(_) => Error::conflict("page_changed", "the post was changed or deleted since it was read"),
                })?;
                let images = markdown::image_urls(&rendered.html).chain(input.image_url.as_deref()).collect();
                storefront::repository::keep_page_uploads(tx, images).await?;
                operator.record(tx, SAVE_PAGE, Subject::new(post.id)).await?;
                Ok(post)
            })
        })
        .await
    }

    async fn delete_post(&self, caller: &Caller, id: Uuid) -> Result<(), Error> {
        let (operation, actor) = (Operation::new(CartClient::DELETE_POST, caller, None, &id)?, caller.actor()?);
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let path = repository::delete(tx, id).await?.ok_or_else(page_not_found)?;
                storefront::repository::release_unused_uploads(tx).await?;
                let operator = Operator { actor, reason: Some(path) };
                operator.record(tx, DELETE_PAGE, Subject::new(id)).await?;
                Ok(())
            })
        })
        .await
    }
}

fn translate(post: &mut Post, texts: &Texts) {
    texts.replace("name", &mut post.title);
    if let Some(content) = texts.get("description") {
        post.summary = summary(&content.plain());
        if !post.html.is_empty() {
            post.html = content.markup.html.clone().unwrap_or_default();
        }
    }
    if post.excerpt.is_some() {
        texts.replace("excerpt", &mut post.summary);
    }
}

/// Returns the first words of a text.
fn summary(text: &str) -> String {
    let text = Vec::from_iter(text.split_whitespace()).join(" ");
    let Some((end, _)) = text.char_indices().nth(SUMMARY_CHARS) else { return text };
    format!("{}…", &text[..text[..end].rfind(' ').unwrap_or(end)])
}
