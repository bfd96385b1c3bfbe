//! Mutations of blog posts.

use cart_client::CartClient;
use cart_client::posts::{Post, PostsApi, SavePost};
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use service::{Caller, Error};
use uuid::Uuid;

/// Post mutations.
#[derive(Default)]
pub struct PostMutations;

#[mutations]
impl PostMutations {
    /// Creates or replaces a blog post (SETTINGS_WRITE). The userErrors of a conflict are PAGE_EXISTS and PAGE_CHANGED.
    #[mutation(CartClient::SAVE_POST, returns(post = "The saved post"))]
    async fn save_post(scope: &Scope, caller: &Caller, input: SavePost) -> Result<Post, Error> {
        scope.clients.cart.save_post(caller, input).await
    }

    /// Deletes a blog post with its translations (SETTINGS_WRITE).
    #[mutation(CartClient::DELETE_POST)]
    async fn delete_post(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The post's id.")] id: Uuid,
    ) -> Result<(), Error> {
        scope.clients.cart.delete_post(caller, id).await
    }
}
