//! Imports pages, posts, menus, collections, variant ids and translations (ADR 64).
//!
//! Each item is saved through its owner's ordinary operations, and then [`remembered`]. One that is repeated after a
//! crash is found as the source has it.

mod collections;
mod documents;
pub mod html;
mod markdown;
pub mod model;
pub mod repository;
mod translations;

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use cart_client::CartClient;
use cart_client::pages::{PageKind, PagesApi};
use catalogue_files::{Issue, IssueCode, Redirect, Severity};
use futures_util::{StreamExt, stream};
use products::importing;
use products::media::images::model::uploads;
use products_client::imports::{ImportSummary, RecordKind};
use products_client::{Category, ProductsApi};
use serde::Serialize;
use service::imports::Outcome;
use service::{Caller, Error};

use self::model::{Content, Listing};
use crate::batch::{Context, Stop, is_transient};
use crate::downloads::fetch::Failure;
use crate::model::failure;
use crate::model::images::Stored;
use crate::model::records::Row;
use crate::model::report::{self, Report};
use crate::remembered::{self, Decision, Fingerprint, Last};
use crate::repository::leases::Job;
use crate::repository::snapshot::Pass;
use crate::repository::{downloads, files};
use crate::{Imports, redirects, woocommerce};

/// Items whose report entries commit together.
const BATCH_ITEMS: usize = 20;
const CONCURRENT_DOWNLOADS: usize = 6;
/// The start of the keys under which content is remembered.
const KEYS: &str = "content ";

/// A pass over content. A preview changes only its own lists of pages and categories.
pub struct Run<'a> {
    imports: &'a Imports,
    context: Arc<Context>,
    cart: &'a CartClient,
    caller: Caller,
    site: html::Site,
    /// The host whose documents are imported, so that a second shop removes none of the first.
    scope: String,
    /// By their keys without [`KEYS`].
    remembered: HashMap<String, Last>,
    pages: HashMap<String, PageKind>,
    categories: Vec<Category>,
    targets: translations::Targets,
    requested_images: HashSet<String>,
    report: Report,
    /// The line and notices of the current item.
    line: u32,
    notices: Vec<String>,
}

impl<'a> Run<'a> {
    pub async fn new(imports: &'a Imports, job: &Job) -> Result<Run<'a>, Stop> {
        // Collections and most translations belong to the catalogue.
        if !job.allowed_kinds.contains(&RecordKind::Products) {
            return Err(Stop::Rejected(failure::forbidden(RecordKind::Products)));
        }
        let owners = imports.owners().map_err(unreachable)?;
        let caller = Caller::of_service(products::SERVICE, &owners.keys)?;
        let pages = owners.cart.list_pages(&caller).await.map_err(unreachable)?.items;
        let remembered = remembered::load(&imports.database.read().await?, KEYS).await?;
        Ok(Run {
            imports,
            context: Context::new(imports, job),
            cart: &owners.cart,
            site: html::Site::default(),
            scope: String::new(),
            remembered: remembered.into_iter().map(|(key, last)| (key[KEYS.len()..].to_owned(), last)).collect(),
            pages: pages.into_iter().map(|page| (page.slug, page.kind)).collect(),
            categories: imports.products.all_categories(&caller).await?,
            caller,
            targets: translations::Targets::default(),
            requested_images: HashSet::new(),
            report: Report::after(ImportSummary::default()),
            line: 0,
            notices: Vec::new(),
        })
    }

    /// Previews or imports the content that a job has fetched.
    pub async fn fetched(mut self, job: &Job) -> Result<(), Stop> {
        let bytes = files::read(&self.imports.database.read().await?, job.import.id, job.import.size_bytes).await?;
        let bytes = bytes.ok_or(Stop::LeaseLost)?;
        let read = tokio::task::spawn_blocking(move || woocommerce::open_content(bytes));
        let read = read.await.map_err(Error::internal)?;
        let (format, mut listing) = read.map_err(|error| Stop::Rejected(failure::unreadable(error)))?;
        (self.site, self.scope) = (listing.site.clone(), listing.site.host().to_owned());
        self.add_removed(&mut listing)?;
        let ((kind, record_kind), format) = (RecordKind::Content.fields(), format.name().to_owned());
        let summary = ImportSummary { kind, record_kind, format, encoding: "UTF-8".to_owned(), ..Default::default() };
        self.apply_all(job, summary, listing, Vec::new()).await
    }

    async fn apply_all(
        mut self,
        job: &Job,
        summary: ImportSummary,
        listing: Listing,
        mut issues: Vec<Issue>,
    ) -> Result<(), Stop> {
        let notice = |message| Issue {
            line: 0,
            severity: Severity::Notice,
            code: IssueCode::CheckValues,
            message,
            product: None,
        };
        issues.extend(listing.notices.into_iter().map(notice));
        let (kind, count) = (summary.records(), listing.items.len());
        let report = Report::after(ImportSummary { total: count as u32, ..summary });
        let progress = self.context.begin(job, report, issues).await?;
        self.report = Report::after(progress.summary);
        for (position, item) in (1..).zip(listing.items).skip(progress.position) {
            self.caller = Caller::of_service(products::SERVICE, &self.imports.owners()?.keys)?;
            (self.line, self.notices) = (item.line, item.notices);
            let outcome = match Box::pin(self.apply(item.content)).await {
                Ok(outcome) => outcome,
                Err(error) if is_transient(&error) => return Err(unreachable(error)),
                Err(error) => refusal(&error),
            };
            let notices = self.notices.drain(..).map(|notice| (item.line, notice)).collect();
            let (key, record) = (report::key(kind, &item.label), Err(outcome.clone()));
            self.report.record(
                &Row { line: item.line, key, label: item.label, total: None, sale: None, notices, record },
                outcome,
                Default::default(),
            );
            if position % BATCH_ITEMS == 0 || position == count {
                self.report = Report::after(self.context.store(position, self.report).await?.summary);
            }
        }
        Ok(())
    }

    async fn apply(&mut self, content: Content) -> Result<Outcome, Error> {
        match content {
            Content::LeftOut(outcome) => Ok(outcome),
            Content::Document(document) => self.save_document(*document).await,
            Content::Removed { path, successor } => self.unpublish(&path, successor).await,
            Content::Replaced { old_paths, target } => self.replace(old_paths, target).await,
            Content::Menu(handle, items) => self.save_menu(handle, items).await,
            Content::Collection(collection) => self.save_collection(collection).await,
            Content::Variants(products) => self.save_variant_ids(products).await,
            Content::Texts(subject, texts) => self.save_texts(subject, texts).await,
        }
    }

    fn writes(&self) -> bool {
        self.context.pass == Pass::Import
    }

    fn decide<T: Serialize>(&self, key: &str, in_source: &T, in_shop: Option<&T>) -> Result<Decision, Error> {
        let in_shop = in_shop.map(Fingerprint::of).transpose()?;
        Ok(remembered::decide(Fingerprint::of(in_source)?, self.remembered.get(key), in_shop))
    }

    async fn remember(
        &mut self,
        key: String,
        in_source: &impl Serialize,
        in_shop: &impl Serialize,
    ) -> Result<(), Error> {
        let last = Last { in_source: Fingerprint::of(in_source)?, in_shop: Fingerprint::of(in_shop)? };
        if self.writes() {
            remembered::store(&self.imports.database, vec![(format!("{KEYS}{key}"), last)]).await?;
        }
        self.remembered.insert(key, last);
        Ok(())
    }

    /// Redirects old paths, and adds a notice for each that keeps another target.
    async fn redirect(&mut self, mut paths: Vec<String>, to: &str) -> Result<(), Error> {
        let mut seen = HashSet::from(["/".to_owned(), to.to_owned()]);
        paths.retain(|path| importing::lookup_key(path).as_deref() != Some(to) && seen.insert(path.clone()));
        let rows = Vec::from_iter(paths.iter().map(|from| Redirect { from: from.clone(), to: to.to_owned() }));
        let context = Arc::clone(&self.context);
        let work =
            self.imports.database.write(move |tx| Box::pin(async move { redirects::apply(tx, &rows, &context).await }));
        for (path, outcome) in paths.iter().zip(work.await?) {
            self.notices.extend(outcome.messages.iter().map(|reason| format!("{path} does not lead here. {reason}")));
        }
        Ok(())
    }

    /// Sanitises HTML, with the shop's addresses for its links, its images and a main image.
    async fn localise(&mut self, source: &str, image: Option<String>) -> Result<(String, Option<String>), Error> {
        let (site, source) = (self.site.clone(), source.to_owned());
        let cleaned = tokio::task::spawn_blocking(move || site.clean(&source)).await.map_err(Error::internal)??;
        self.notices.extend(cleaned.notices.iter().cloned());
        let image = image.and_then(|url| self.site.image(&url));
        let urls = Vec::from_iter(cleaned.images.iter().chain(&image).cloned());
        let mut stored = self.stored(urls.clone()).await?;
        if self.writes() && self.context.options.download_images && !urls.is_empty() {
            self.download(Vec::from_iter(urls.iter().filter(|url| !stored.has(url)).cloned())).await?;
            stored = self.stored(urls).await?;
        }
        Ok((cleaned.with_images(&stored), image.map(|url| stored.shown(&url))))
    }

    /// Finds the downloaded images, and keeps them from being pruned before their page is saved.
    async fn stored(&self, urls: Vec<String>) -> Result<Stored, Error> {
        let work = self.imports.database.write(move |tx| {
            Box::pin(async move {
                let stored = downloads::stored(tx, urls.iter()).await?;
                importing::touch_images(tx, &uploads(stored.0.values().map(String::as_str))?).await?;
                Ok(stored)
            })
        });
        work.await
    }

    async fn download(&mut self, mut urls: Vec<String>) -> Result<(), Error> {
        let imports = self.imports;
        let hosts = repository::hosts(&imports.database.read().await?, self.context.lease.import_id).await?;
        urls.retain(|url| self.requested_images.insert(url.clone()));
        let requests = Vec::from_iter(urls.iter().map(|url| Box::pin(imports.download(hosts, url))));
        let results: Vec<_> = stream::iter(requests).buffered(CONCURRENT_DOWNLOADS).collect().await;
        for (url, result) in urls.into_iter().zip(results) {
            match result? {
                Ok(()) => self.report.summary.images_downloaded += 1,
                Err(Failure::Permanent { reason } | Failure::Temporary { reason, .. }) => {
                    self.report.image_failed(self.line, &url, &reason);
                }
            }
        }
        Ok(())
    }
}

fn unreachable(error: Error) -> Stop {
    Stop::Unreachable(CartClient::SERVICE, Box::new(error))
}

fn refusal(error: &Error) -> Outcome {
    tracing::warn!(?error, "cannot import content");
    let cause =
        error.fields.first().map_or_else(|| error.message.to_string(), |one| format!("{} {}", one.field, one.message));
    Outcome::refused(format!("It cannot be saved: {cause}."))
}
