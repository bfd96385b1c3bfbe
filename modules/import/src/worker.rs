//! The import worker: leases one job at a time, and prunes old ones.

use std::sync::Arc;
use std::time::Duration;

use catalogue_files::{Contents, ReadOptions};
use database::BoxFuture;
use products_client::imports::{ImportFailure, RecordKind};
use service::Error;
use service::jobs::{HOUR, Jobs, Next};
use tokio_util::sync::CancellationToken;

use super::batch::{self, Stop};
use super::model::{export, failure, job};
use super::reader::Reader;
use super::repository::leases::{self, Job, LEASE, Lease};
use super::repository::{files, jobs, moves, shop};
use super::{Imports, catalogue, content, records, woocommerce};

const POLL_INTERVAL: Duration = Duration::from_secs(1);
const KEEP_JOBS: Duration = Duration::from_secs(7 * 24 * 60 * 60);
const KEEP_RESULTS: Duration = Duration::from_secs(90 * 24 * 60 * 60);
/// Attempts without progress after which a job fails. Bounds the restarts that a file can cause by exhausting memory.
const MAX_ATTEMPTS: i32 = 5;

/// Runs previews, imports and image downloads until shutdown. Any number of processes can do so.
pub fn work(imports: Arc<Imports>, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let reader = Reader::start();
        let import_next = || async {
            let take = imports.database.write_statement(|tx| Box::pin(leases::take(tx)));
            let leased = database::Activity::ignoring(take).await?;
            let Some(job) = leased else { return Ok(Next::Interval) };
            if let Err(error) = Box::pin(imports.attempt(&job, &reader, jobs.shutdown())).await {
                tracing::warn!(?error, import_id = %job.import.id, "import interrupted; it resumes when its lease expires");
            }
            Ok::<_, Error>(Next::Now)
        };
        tokio::join!(
            jobs.every(POLL_INTERVAL, "run imports").slower_when_idle().woken_by(&imports.queued).run(import_next),
            jobs.every(POLL_INTERVAL, "download images")
                .slower_when_idle()
                .run(|| imports.download_batch(jobs.shutdown())),
            jobs.every(HOUR, "prune imports").run(|| imports.prune()),
        );
    })
}

impl Imports {
    /// Works on a job until it ends, the lease is lost or the process shuts down.
    async fn attempt(&self, job: &Job, reader: &Reader, shutdown: &CancellationToken) -> Result<(), Error> {
        let lease = job.lease;
        if job.attempts > MAX_ATTEMPTS {
            tracing::error!(import_id = %lease.import_id, "import given up after {MAX_ATTEMPTS} attempts without progress");
            return self.fail(lease, failure::aborted()).await;
        }
        let result = tokio::select! {
            result = self.read_and_run(job, reader) => result,
            stop = self.keep_lease(lease) => Err(stop),
            () = shutdown.cancelled() => {
                return self.database.write_statement(move |tx| Box::pin(leases::release(tx, lease))).await;
            }
        };
        match result {
            Ok(()) => self.database.write(move |tx| Box::pin(leases::finish(tx, lease))).await,
            Err(Stop::Rejected(failure)) => self.fail(lease, failure).await,
            Err(Stop::Unreachable(_, error)) if batch::is_transient(&error) && job.attempts < MAX_ATTEMPTS => {
                Err(*error)
            }
            Err(Stop::Unreachable(service, error)) => {
                tracing::error!(?error, import_id = %lease.import_id, "import failed: {service} is unavailable");
                self.fail(lease, failure::unreachable(service)).await
            }
            Err(Stop::LeaseLost) => Ok(()),
            Err(Stop::Failed(error)) if batch::is_transient(&error) => Err(error),
            Err(Stop::Failed(error)) => {
                tracing::error!(?error, import_id = %lease.import_id, "import failed");
                self.fail(lease, failure::aborted()).await
            }
        }
    }

    async fn read_and_run(&self, job: &Job, reader: &Reader) -> Result<(), Stop> {
        if job.import.records() == Some(RecordKind::Settings) {
            return Box::pin(crate::settings::run(self, job)).await;
        }
        if job.import.records() == Some(RecordKind::Content) {
            return Box::pin(content::Run::new(self, job).await?.fetched(job)).await;
        }
        match self.read(job, reader).await? {
            Contents::Products(file) => Box::pin(catalogue::run(self, job, file)).await,
            Contents::Records(file) if file.kind == catalogue_files::Kind::Translations => {
                Box::pin(content::Run::new(self, job).await?.translated(job, file)).await
            }
            Contents::Records(file) => Box::pin(records::run(self, job, file)).await,
        }
    }

    async fn read(&self, job: &Job, reader: &Reader) -> Result<Contents, Stop> {
        let chosen = &job.import.options;
        let db = self.database.read().await?;
        let bytes = files::read(&db, job.import.id, job.import.size_bytes).await?.ok_or(Stop::LeaseLost)?;
        let options = ReadOptions {
            heading_map: chosen.heading_map.iter().map(|pair| (pair.from.clone(), pair.to.clone())).collect(),
            encoding: chosen.encoding.clone(),
            decimal_separator: chosen.decimal_separator.map(export::decimal_separator),
            category_names: shop::top_category_names(&db).await?,
            accepts_http_images: chosen.download_images,
            fields: self.product_fields(),
            time_zone: self.shop.get().time_zone,
            ..ReadOptions::new(chosen.currency.unwrap_or(self.shop.get().currency), job.today)
        };
        let targets = woocommerce::repository::targets(&db, job.import.records()).await?;
        drop(db);
        let has_hashes = job::has_hashes(&bytes);
        let parsed = reader.read(bytes, options, targets).await?;
        if parsed.is_err() && has_hashes {
            // Failing the job deletes a file of this kind.
            let id = job.import.id;
            self.database.write_statement(move |tx| Box::pin(jobs::set_kind(tx, id, RecordKind::Passwords))).await?;
        }
        parsed.map_err(|error| Stop::Rejected(failure::unreadable(error)))
    }

    /// Renews the lease while the file is being read. Returns only when that fails.
    async fn keep_lease(&self, lease: Lease) -> Stop {
        loop {
            tokio::time::sleep(LEASE / 3).await;
            match self.database.write_statement(move |tx| Box::pin(leases::renew(tx, lease))).await {
                Ok(true) => {}
                Ok(false) => return Stop::LeaseLost,
                Err(error) => return Stop::Failed(error),
            }
        }
    }

    async fn fail(&self, lease: Lease, failure: ImportFailure) -> Result<(), Error> {
        self.database.write(move |tx| Box::pin(async move { leases::fail(tx, lease, &failure).await })).await
    }

    async fn prune(&self) -> Result<(), Error> {
        while self.database.write_statement(|tx| Box::pin(jobs::prune_one(tx, KEEP_JOBS))).await? {}
        while self.database.write_statement(|tx| Box::pin(moves::prune_one(tx, KEEP_RESULTS))).await? {}
        self.database.write_statement(|tx| Box::pin(crate::proof::repository::prune(tx, KEEP_RESULTS))).await
    }
}
