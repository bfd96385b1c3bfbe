//! Redirects from paths that the shop does not have.

use std::convert::identity;

use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::fault;
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result};
use products_client::ProductsClient;
use products_client::redirects::{CreateRedirect, Redirect, RedirectFilter, RedirectId, RedirectsApi};

/// Input for `createRedirect`.
#[derive(Debug, InputObject)]
pub struct CreateRedirectInput {
    /// The old path, or a URL with that path. It may have a query string. Case and a trailing slash are ignored.
    from: String,
    /// The target: a path, or an http or https URL, of up to 2,048 bytes.
    to: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `deleteRedirect`.
#[derive(Debug, InputObject)]
pub struct DeleteRedirectInput {
    /// The redirect's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `createRedirect`.
    CreateRedirectPayload {
        /// The new redirect; null if there are userErrors.
        redirect: Redirect
    }
}

payload! {
    /// The result of `deleteRedirect`.
    DeleteRedirectPayload {
        /// The id of the deleted redirect; null if there are userErrors.
        deleted_id: ID
    }
}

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

#[Object]
impl RedirectMutations {
    /// Creates a redirect (CATALOGUE_WRITE). The userError is REDIRECT_EXISTS if the path has one, and REDIRECT_LOOP if
    /// the target leads back to it.
    async fn create_redirect(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The new redirect.")] input: CreateRedirectInput,
    ) -> Result<CreateRedirectPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_for(ProductsClient::CREATE_REDIRECT, input.idempotency_key.as_deref())?;
            let redirect = CreateRedirect { from: input.from, to: scope.session.localised(&input.to) };
            scope.clients.products.create_redirect(&caller, redirect).await
        };
        CreateRedirectPayload::new(create.await)
    }

    /// Deletes a redirect (CATALOGUE_WRITE).
    async fn delete_redirect(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The redirect to delete.")] input: DeleteRedirectInput,
    ) -> Result<DeleteRedirectPayload> {
        let scope = Scope::of_mutation(ctx);
        let delete = async {
            let caller = scope.caller_for(ProductsClient::DELETE_REDIRECT, input.idempotency_key.as_deref())?;
            scope.clients.products.delete_redirect(&caller, RedirectId(id_of(&input.id, "id")?)).await
        };
        DeleteRedirectPayload::new(delete.await.map(|redirect| ID(redirect.id.to_string())))
    }
}
