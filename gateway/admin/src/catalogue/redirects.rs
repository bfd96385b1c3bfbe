//! Redirects from paths that the shop does not have.

use std::convert::identity;

use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::fault;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use graphql::{Context, Object, Result};
use products_client::ProductsClient;
use products_client::redirects::{CreateRedirect, Redirect, RedirectFilter, RedirectId, RedirectsApi};
use service::{Caller, Error};

/// Queries about redirects.
#[derive(Default)]
pub struct RedirectQueries;

#[Object]
impl RedirectQueries {
    /// The shop's redirects, newest first (CATALOGUE_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn redirects(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
        #[graphql(desc = "Only redirects whose old path or target contains this text.")] q: Option<String>,
    ) -> Result<Connection<Redirect>> {
        let scope = Scope::of(ctx);
        ProductsClient::REDIRECTS.authorise(&scope.caller).map_err(fault)?;
        let page = PageArguments::new(ctx, first, after).map_err(fault)?;
        let found = scope.clients.products.redirects(&scope.caller, &RedirectFilter { q }, &page.query()).await;
        Ok(page.connection(found.map_err(fault)?, identity))
    }
}

/// Mutations of redirects.
#[derive(Default)]
pub struct RedirectMutations;

#[mutations]
impl RedirectMutations {
    /// Creates a redirect (CATALOGUE_WRITE). The userError is REDIRECT_EXISTS if the path has one, and REDIRECT_LOOP if
    /// the target leads back to it.
    #[mutation(ProductsClient::CREATE_REDIRECT, returns(redirect = "The new redirect"))]
    async fn create_redirect(scope: &Scope, caller: &Caller, input: CreateRedirect) -> Result<Redirect, Error> {
        let redirect = CreateRedirect { to: scope.session.localised(&input.to), ..input };
        scope.clients.products.create_redirect(caller, redirect).await
    }

    /// Deletes a redirect (CATALOGUE_WRITE).
    #[mutation(ProductsClient::DELETE_REDIRECT, returns(deleted_id = "The id of the deleted redirect"))]
    async fn delete_redirect(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The redirect's id.")] id: RedirectId,
    ) -> Result<RedirectId, Error> {
        scope.clients.products.delete_redirect(caller, id).await.map(|redirect| redirect.id)
    }
}
