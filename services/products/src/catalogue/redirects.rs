//! Handlers for redirects. Those for changed slugs are added by the trigger `redirect_old_slug`.

mod broken;
pub mod model;
mod old_urls;
pub mod repository;

use database::Transaction;
use database::audit::{Action, Operator, Subject};
use products_client::ProductsClient;
use products_client::redirects::{
    CreateRedirect, Redirect, RedirectFilter, RedirectId, RedirectTargets, RedirectsApi, ResolveRedirects,
};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Page, PageQuery, async_methods, validate};

pub use self::broken::broken_urls;
use self::model::NewRedirect;
use crate::Products;
use crate::catalogue::model::variants::Visibility;

const CREATE: Action = Action::named("redirect.create");
const DELETE: Action = Action::named("redirect.delete");

/// Maximum number of redirects that staff create.
const MAX_MANUAL: i64 = 50_000;

#[async_methods]
impl RedirectsApi for Products {
    async fn redirects(
        &self,
        _caller: &Caller,
        filter: &RedirectFilter,
        page: &PageQuery,
    ) -> Result<Page<Redirect>, Error> {
        validate(filter)?;
        let text = filter.q.as_deref().unwrap_or_default().trim().to_lowercase();
        repository::list(&self.database.read().await?, &text, page).await
    }

    async fn create_redirect(&self, caller: &Caller, redirect: CreateRedirect) -> Result<Redirect, Error> {
        validate(&redirect)?;
        let (new, actor) = (NewRedirect::parse(&redirect.from, &redirect.to)?, caller.actor()?);
        let operation = Operation::new(ProductsClient::CREATE_REDIRECT, caller, None, &redirect)?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(create(tx, new, actor))).await
    }

    async fn delete_redirect(&self, caller: &Caller, id: RedirectId) -> Result<Redirect, Error> {
        let actor = caller.actor()?;
        let operation = Operation::new(ProductsClient::DELETE_REDIRECT, caller, None, &id)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let missing = || Error::not_found("redirect_not_found", "redirect not found");
                audited(tx, actor, DELETE, repository::delete(tx, id).await?.ok_or_else(missing)?).await
            })
        })
        .await
    }

    async fn resolve_redirects(&self, caller: &Caller, lookup: ResolveRedirects) -> Result<RedirectTargets, Error> {
        validate(&lookup)?;
        let lookups = if lookup.stored_only { old_urls::stored } else { old_urls::all };
        let lists: Vec<_> = lookup.paths.iter().map(|path| lookups(path)).collect();
        let targets = repository::resolve(&self.database.read().await?, &lists, Visibility::of(caller)).await?;
        Ok(RedirectTargets { targets })
    }
}

async fn create(tx: &Transaction, new: NewRedirect, actor: String) -> Result<Redirect, Error> {
    repository::lock(tx).await?;
    if repository::closes_loop(tx, &new).await? {
        return Err(Error::conflict("redirect_loop", "the target leads back to the old path"));
    }
    if repository::count_manual(tx).await? >= MAX_MANUAL {
        return Err(Error::invalid("from", "too_many", format!("a shop has at most {MAX_MANUAL} redirects")));
    }
    audited(tx, actor, CREATE, repository::insert(tx, &new).await?).await
}

async fn audited(tx: &Transaction, actor: String, action: Action, redirect: Redirect) -> Result<Redirect, Error> {
    let operator = Operator { actor, reason: Some(format!("{} → {}", redirect.from, redirect.to)) };
    operator.record(tx, action, Subject::new(redirect.id.0)).await?;
    Ok(redirect)
}
