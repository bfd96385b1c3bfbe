//! The image download worker: leases a few URLs, stores their images, and updates the products that use them.

pub(crate) mod fetch;

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;
use std::time::Duration;

use database::Transaction;
use futures_util::future::try_join_all;
use products::catalogue::model::variants::Group;
use products::media::images::model::uploads;
use products::{Products, importing};
use products_client::imports::ImportStatus;
use service::Error;
use service::guarded_client::Hosts;
use service::jobs::Next;
use tokio_util::sync::CancellationToken;

use super::Imports;
use super::model::baseline::description_fingerprint;
use super::model::images::{MAX_ATTEMPTS, Stored, retry_delay};
use super::model::report::Report;
use super::repository::downloads::{self, Batch, Leased};
use super::repository::{jobs, lines};
use fetch::Failure;

/// Concurrent downloads per process. Each holds up to 25 MB.
const BATCH_DOWNLOADS: i64 = 6;
/// Longer than a request may take, with time to process the images.
const LEASE: Duration = Duration::from_secs(120);

impl Imports {
    /// Downloads one batch of images. After an error, they resume when their lease expires.
    pub(super) async fn download_batch(&self, shutdown: &CancellationToken) -> Result<Next, Error> {
        let Some((import_id, hosts)) = downloads::next_import(&self.database.read().await?).await? else {
            return Ok(Next::Interval);
        };
        let lease =
            self.database.write_statement(move |tx| Box::pin(downloads::lease(tx, import_id, BATCH_DOWNLOADS, LEASE)));
        let batch = Batch { import_id, hosts, items: lease.await? };
        let ids: Vec<i64> = batch.items.iter().map(|item| item.id).collect();
        let next = if ids.is_empty() { Next::Interval } else { Next::Now };
        match shutdown.run_until_cancelled(self.download_all(&batch)).await.transpose()? {
            Some(failures) => {
                let products = self.products.clone();
                self.database.write(move |tx| Box::pin(finish(tx, products, batch, failures))).await?;
            }
            None => {
                self.database
                    .write_statement(move |tx| Box::pin(async move { downloads::release(tx, &ids).await }))
                    .await?;
            }
        }
        Ok(next)
    }

    /// Requests each URL of the batch that is not stored yet, once. Returns the failures by URL.
    async fn download_all(&self, batch: &Batch) -> Result<HashMap<String, Failure>, Error> {
        let stored = downloads::stored(&self.database.write_autocommit().await?, urls(batch)).await?;
        let is_wanted = |item: &&Leased| item.attempt <= MAX_ATTEMPTS && !stored.has(&item.download.url);
        let wanted: BTreeSet<&String> = batch.items.iter().filter(is_wanted).map(|item| &item.download.url).collect();
        let results = try_join_all(wanted.iter().map(|url| self.download(batch.hosts, url))).await?;
        Ok(wanted.into_iter().zip(results).filter_map(|(url, result)| Some((url.clone(), result.err()?))).collect())
    }

    pub(crate) async fn download(&self, hosts: Hosts, url: &str) -> Result<Result<(), Failure>, Error> {
        let bytes = match fetch::get(self.client(hosts), url).await {
            Ok(bytes) => bytes,
            Err(failure) => return Ok(Err(failure)),
        };
        let image = match self.products.prepare_image(bytes).await {
            Ok(image) => image,
            Err(reason) => return Ok(Err(Failure::Permanent { reason })),
        };
        let url = url.to_owned();
        let store = self.database.write(move |tx| {
            Box::pin(async move {
                let file = image.store(tx).await?;
                downloads::store_source(tx, &url, &file).await
            })
        });
        store.await.map(Ok)
    }
}

fn urls(batch: &Batch) -> impl Iterator<Item = &String> {
    batch.items.iter().map(|item| &item.download.url)
}

/// Records the outcome of a batch: the products' new images, the retries and the report.
async fn finish(
    tx: &Transaction,
    products: Arc<Products>,
    batch: Batch,
    failures: HashMap<String, Failure>,
) -> Result<(), Error> {
    let import = jobs::lock(tx, batch.import_id).await?.filter(|import| import.status == ImportStatus::Downloading);
    let Some(summary) = import.and_then(|import| import.summary) else { return Ok(()) };
    let stored = downloads::stored(tx, urls(&batch)).await?;

    let mut finished = BTreeMap::new();
    for item in &batch.items {
        let outcome = match failures.get(&item.download.url) {
            _ if stored.has(&item.download.url) => Ok(()),
            Some(Failure::Temporary { reason, retry_after }) => match retry_delay(item.attempt, *retry_after) {
                Some(delay) => {
                    downloads::postpone(tx, item.id, delay).await?;
                    continue;
                }
                None => Err(format!("{reason} ({MAX_ATTEMPTS} attempts)")),
            },
            Some(Failure::Permanent { reason }) => Err(reason.clone()),
            None => Err(format!("it was interrupted {MAX_ATTEMPTS} times")),
        };
        finished.insert(item.id, (&item.download, outcome));
    }

    let removed = downloads::remove(tx, &Vec::from_iter(finished.keys().copied())).await?;
    let (mut report, mut group_ids) = (Report::after(summary), Vec::new());
    for (download, outcome) in removed.iter().filter_map(|id| finished.get(id)) {
        match outcome {
            Ok(()) => {
                report.summary.images_downloaded += 1;
                group_ids.push(download.group_id);
            }
            Err(reason) => report.image_failed(download.line, &download.url, reason),
        }
    }
    // A category's image is queued with the category's id.
    if super::repository::sources::replace_images(tx, &Vec::from_iter(group_ids.iter().map(|id| id.0)), &stored).await?
    {
        products.invalidate(tx, &[importing::Change::Categories]).await;
    }
    let groups = importing::lock_groups(tx, &group_ids).await?;
    replace_urls(tx, &products, groups, &stored).await?;
    lines::insert(tx, batch.import_id, &report.lines).await?;
    downloads::save(tx, batch.import_id, &report.summary).await
}

/// Replaces the URLs that locked groups still show, so an edit made during the download is kept.
async fn replace_urls(tx: &Transaction, products: &Products, groups: Vec<Group>, stored: &Stored) -> Result<(), Error> {
    if groups.is_empty() {
        return Ok(());
    }
    let variants = importing::lock_variants(tx, &Vec::from_iter(groups.iter().map(|group| group.id))).await?;
    let changed = variants.iter().filter_map(|old| Some(stored.in_variant(old)).filter(|new| new != old));
    let (mut descriptions, mut described) = (Vec::new(), Vec::new());
    let replace = |old: Group| {
        let new = stored.in_group(old.clone());
        if new.description_html != old.description_html {
            described.push(old.id);
            let own = variants.iter().filter(|variant| variant.group_id == old.id);
            descriptions.extend(own.map(|one| (one.id, [&old, &new].map(|group| description_fingerprint(group, one)))));
        }
        new
    };
    let groups: Vec<Group> = groups.into_iter().map(replace).collect();
    // Every group is written: its new version keeps an editor who loaded it earlier from restoring the URLs.
    importing::update_groups(tx, &groups).await?;
    products.edit_variants(tx, &Vec::from_iter(changed)).await?;
    if !described.is_empty() {
        importing::list_variants_again(tx, &described).await?;
        super::repository::history::follow_descriptions(tx, &descriptions).await?;
    }
    importing::touch_images(tx, &uploads(stored.0.values().map(String::as_str))?).await?;
    Ok(())
}
