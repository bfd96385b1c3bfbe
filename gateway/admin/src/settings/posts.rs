//! Mutations of blog posts.

use cart_client::CartClient;
use cart_client::posts::{Post, PostsApi, SavePost};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, DateTime, ID, InputObject, Object, Result};

/// Input for `savePost`.
#[derive(InputObject)]
pub struct SavePostInput {
    /// The blog's name in the URL: up to 100 lowercase letters, digits or hyphens. A new name starts a blog.
    blog: String,
    /// The post's name in the URL: up to 255 lowercase letters, digits or hyphens.
    slug: String,
    /// The title, up to 255 characters.
    title: String,
    /// The author's public name, up to 100 characters.
    author: Option<String>,
    /// A summary for lists: plain text, up to 1,000 characters.
    excerpt: Option<String>,
    /// The main image: the URL of an upload, or an https URL.
    image_url: Option<String>,
    /// The content as CommonMark with tables, up to 100,000 characters.
    markdown: String,
    /// Whether shoppers can see the post from its date on.
    published: bool,
    /// The post's date. By default a published post keeps its date, and any other gets the present time.
    published_at: Option<DateTime>,
    /// The revision that this one replaces; omit it to create a post.
    expected_revision: Option<i32>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `deletePost`.
#[derive(InputObject)]
pub struct DeletePostInput {
    /// The post's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `savePost`.
    SavePostPayload {
        /// The saved post; null if there are userErrors.
        post: Post
    }
}

payload! {
    /// The result of `deletePost`.
    DeletePostPayload
}

/// Post mutations.
#[derive(Default)]
pub struct PostMutations;

#[Object]
impl PostMutations {
    /// Creates or replaces a blog post (SETTINGS_WRITE). The userErrors of a conflict are PAGE_EXISTS and PAGE_CHANGED.
    async fn save_post(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The whole post.")] input: SavePostInput,
    ) -> Result<SavePostPayload> {
        let scope = Scope::of_mutation(ctx);
        let save = async {
            let caller = scope.caller_for(CartClient::SAVE_POST, input.idempotency_key.as_deref())?;
            let post = SavePost {
                blog: input.blog,
                slug: input.slug,
                title: input.title,
                author: input.author,
                excerpt: input.excerpt,
                image_url: input.image_url,
                markdown: input.markdown,
                published: input.published,
                expected_revision: input.expected_revision,
                published_at: input.published_at,
            };
            scope.clients.cart.save_post(&caller, post).await
        };
        SavePostPayload::new(save.await)
    }

    /// Deletes a blog post with its translations (SETTINGS_WRITE).
    async fn delete_post(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The post to delete.")] input: DeletePostInput,
    ) -> Result<DeletePostPayload> {
        let scope = Scope::of_mutation(ctx);
        let delete = async {
            let caller = scope.caller_for(CartClient::DELETE_POST, input.idempotency_key.as_deref())?;
            scope.clients.cart.delete_post(&caller, id_of(&input.id, "id")?).await
        };
        DeletePostPayload::new(delete.await)
    }
}
