//! One step of a fetch.

use std::time::{Duration, Instant};

use database::Transaction;
use futures_util::future::join_all;
use products::importing::writing_actor;
use products_client::imports::RecordKind;
use products_client::woocommerce::{FetchShop, FetchWooCommerce, WooCommerceApi, WooCommerceFetch};
use reqwest::Url;
use service::guarded_client::GuardedClient;
use service::imports::Source;
use service::{Caller, Error, async_methods, validate};

use super::connection::{self, Connection, Failure, Setback, not_found};
use super::file::{self, End};
use super::lists::{self, List};
use super::progress::Progress;
use super::repository::{self, Fetch};
use crate::Imports;
use crate::model::job::{self, Command, no_import};
use crate::repository::{files, jobs};

/// A step starts no request after this time.
const STEP: Duration = Duration::from_secs(3);

#[async_methods]
impl WooCommerceApi for Imports {
    async fn fetch_woocommerce(&self, caller: &Caller, request: FetchWooCommerce) -> Result<WooCommerceFetch, Error> {
        self.fetch_shop(caller, request.into()).await
    }

    async fn fetch_shop(&self, caller: &Caller, request: FetchShop) -> Result<WooCommerceFetch, Error> {
        let (actor, started) = (writing_actor(caller)?, Instant::now());
        validate(&request)?;
        if !FetchShop::kinds(request.source).contains(&request.records) {
            let message = format!("cannot be fetched from {}; import them from a file", request.source.name());
            return Err(Error::invalid("records", "invalid", message));
        }
        let (client, source) = (self.client(self.hosts), request.source);
        let (connection, url) = match source {
            Source::WooCommerce => {
                let connection = Connection::new(client, self.hosts, &request)?;
                let url = connection.site.to_string();
                (Some(connection), url)
            }
            Source::Shopify if request.consumer_key.is_some() || request.consumer_secret.is_some() => {
                return Err(Error::invalid("consumer_key", "invalid", "is only for WooCommerce"));
            }
            Source::Shopify => {
                (None, connection::site(&request.url, client, self.hosts)?.origin().ascii_serialization())
            }
        };
        let mut fetch = repository::resume(&self.database.read().await?, url, request.records).await?;
        if source == Source::Shopify && fetch.import_id.is_none() {
            fetch.progress = Progress::of_storefront();
        }
        let (mut retry_after_seconds, mut retry_reason) = (0, None);
        while !fetch.progress.is_complete() {
            let (mut lines, setback) =
                Box::pin(next_pages(client, connection.as_ref(), &mut fetch, self.crawl_pause)).await?;
            let retry = setback.map(|setback| (fetch.progress.fail(&setback), setback.reason));
            if fetch.progress.is_complete() {
                let Progress { total, root, missing, .. } = fetch.progress.clone();
                let end = End { kind: fetch.kind, total, root, missing };
                lines += &serde_json::to_string(&end).map_err(Error::internal)?;
            }
            let actor = actor.clone();
            fetch =
                self.database.write(move |tx| Box::pin(async move { store(tx, fetch, &lines, &actor).await })).await?;
            if let Some((delay_s, reason)) = retry {
                let reason = format!("{} did not send a page: {reason}", source.name());
                let message = format!("{reason}; try again to continue");
                let given_up = || match source {
                    Source::WooCommerce => Error::conflict("woocommerce_unavailable", message),
                    Source::Shopify => Error::conflict("shopify_unavailable", message),
                };
                retry_after_seconds = delay_s.ok_or_else(given_up)?;
                retry_reason = Some(reason);
            }
            if retry_reason.is_some() || started.elapsed() > STEP {
                break;
            }
        }
        let (id, progress) = (fetch.import_id.ok_or_else(no_import)?, fetch.progress);
        let import = jobs::find(&self.database.read().await?, id).await?.ok_or_else(no_import)?;
        Ok(WooCommerceFetch {
            import,
            fetched: progress.fetched.min(progress.total.unwrap_or(u32::MAX)),
            total: progress.total,
            complete: progress.is_complete(),
            retry_after_seconds,
            retry_reason,
        })
    }
}

/// Sends the next requests. Returns the lines to store, and the reason if a request has to be repeated.
async fn next_pages(
    client: &GuardedClient,
    connection: Option<&Connection<'_>>,
    fetch: &mut Fetch,
    crawl_pause: Duration,
) -> Result<(String, Option<Setback>), Error> {
    let (mut lines, mut failure) = (String::new(), None);
    if let Some(crawl) = &mut fetch.progress.storefront {
        match crawl.next(client, &fetch.url, crawl_pause).await {
            Ok((response, records)) => {
                fetch.progress.count(records);
                lines = serde_json::json!([List::Storefront, 0, response]).to_string() + "\n";
            }
            Err(Failure::Unreachable(reason)) if fetch.import_id.is_none() => {
                return Err(crate::shopify::not_found(&reason));
            }
            Err(error) => failure = Some(error),
        }
    } else if let (Some(connection), Some(root), Some(access)) =
        (connection, &fetch.progress.root, fetch.progress.access)
    {
        let root = Url::parse(root).map_err(Error::internal)?;
        let requests = fetch.progress.requests();
        let pages = join_all(requests.clone().into_iter().map(|request| connection.page(&root, access, request))).await;
        for (request, page) in requests.into_iter().zip(pages) {
            match page {
                Ok(mut page) => {
                    fetch.progress.advance(request, &mut page);
                    lines += &file::lines(request.list, page.records);
                }
                Err(error) => failure = Some(error),
            }
        }
    } else if let Some(connection) = connection {
        let has_list = !matches!(fetch.kind, RecordKind::Settings | RecordKind::Reviews | RecordKind::Content);
        let list = List::Records(if has_list { fetch.kind } else { RecordKind::Products });
        match Box::pin(connection.discover(list)).await {
            Ok((root, access)) => (fetch.progress.root, fetch.progress.access) = (Some(root.into()), Some(access)),
            Err(error) => failure = Some(error),
        }
    }
    match failure {
        None => Ok((lines, None)),
        Some(Failure::Temporary(setback)) => Ok((lines, Some(setback))),
        // Probably a mistyped URL.
        Some(Failure::Unreachable(reason)) if fetch.import_id.is_none() => Err(not_found(&reason)),
        Some(Failure::Unreachable(reason)) => Ok((lines, Some(Setback::new(reason)))),
        Some(Failure::Permanent(error)) => Err(error),
    }
}

/// Appends lines to the job's file, and saves the progress that includes them.
async fn store(tx: &Transaction, fetch: Fetch, lines: &str, actor: &str) -> Result<Fetch, Error> {
    let import = match fetch.import_id {
        Some(id) => jobs::lock(tx, id).await?.ok_or_else(no_import)?,
        None => {
            let import = jobs::insert(tx, &format!("{} ({})", fetch.url, lists::name(fetch.kind)), 0, actor).await?;
            jobs::set_kind(tx, import.id, fetch.kind).await?;
            files::append(tx, import.id, file::FIRST_LINE.as_bytes()).await?;
            import
        }
    };
    job::check(import.status, Command::Upload)?;
    let (url, kind) = (fetch.url.clone(), fetch.kind);
    let Some(saved) = repository::save(tx, import.id, fetch).await? else {
        return repository::resume(tx, url, kind).await;
    };
    if !lines.is_empty() {
        files::append(tx, import.id, lines.as_bytes()).await?;
    }
    Ok(saved)
}
