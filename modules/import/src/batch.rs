//! The steps that all passes over a file share. A batch's report entries and the job's position commit together.

use std::sync::Arc;

use catalogue_files::{Format, Issue};
use database::{Database, Transaction};
use products::Products;
use products_client::imports::{ImportFailure, ImportOptions, ImportStatus, ImportSummary, RecordKind};
use service::Error;

use super::Imports;
use super::model::failure;
use super::model::report::Report;
use super::repository::leases::{self, Job, Lease};
use super::repository::snapshot::Pass;
use super::repository::writes::Author;
use super::repository::{downloads, jobs, lines, moves};

const BATCH_ISSUES: usize = 5_000;

/// Why a pass ended early.
#[derive(Debug)]
pub enum Stop {
    /// The job was cancelled, previewed again or taken over.
    LeaseLost,
    /// The file cannot be imported.
    Rejected(ImportFailure),
    /// This service, which owns the records, does not take batches.
    Unreachable(&'static str, Box<Error>),
    Failed(Error),
}

impl From<Error> for Stop {
    fn from(error: Error) -> Stop {
        Stop::Failed(error)
    }
}

impl From<database::Error> for Stop {
    fn from(error: database::Error) -> Stop {
        Stop::Failed(error.into())
    }
}

/// Whether the same work may succeed later.
pub fn is_transient(error: &Error) -> bool {
    error.status == axum::http::StatusCode::SERVICE_UNAVAILABLE
}

/// The committed state of a pass.
#[derive(Debug, Clone)]
pub struct Progress {
    pub position: usize,
    pub summary: ImportSummary,
}

/// A pass over the file of a leased job.
pub struct Context {
    pub database: Database,
    pub products: Arc<Products>,
    pub lease: Lease,
    pub pass: Pass,
    pub author: Author,
    pub options: ImportOptions,
}

impl Context {
    /// The pass that the job's status asks for.
    pub fn new(imports: &Imports, job: &Job) -> Arc<Context> {
        Arc::new(Context {
            database: imports.database.clone(),
            products: imports.products.clone(),
            lease: job.lease,
            pass: if job.import.status == ImportStatus::Importing { Pass::Import } else { Pass::Preview },
            author: Author { reason: format!("Import of {}", job.import.file_name), actor: job.actor.clone() },
            options: job.import.options.clone(),
        })
    }

    /// Resumes the job, or else replaces its previous report with the issues that the reader found.
    pub async fn begin(self: &Arc<Self>, job: &Job, report: Report, issues: Vec<Issue>) -> Result<Progress, Stop> {
        if let Some(summary) = job.import.summary.clone().filter(|_| job.position > 0) {
            return Ok(Progress { position: job.position, summary });
        }
        let (context, id) = (Arc::clone(self), job.import.id);
        let (kind, format) = (report.summary.records(), report.summary.format.clone());
        let clear = self.database.write(move |tx| {
            Box::pin(async move {
                context.hold(tx).await?;
                jobs::set_kind(tx, id, kind).await?;
                let is_count = kind == RecordKind::Inventory && format == Format::Prost.name();
                if context.pass == Pass::Import && !is_count {
                    moves::begin(tx, id, &format).await?;
                }
                downloads::delete(tx, id).await?;
                Ok::<_, Stop>(lines::delete(tx, id).await?)
            })
        });
        clear.await?;
        if !job.allowed_kinds.contains(&kind) {
            return Err(Stop::Rejected(failure::forbidden(kind)));
        }
        let (mut summary, mut issues) = (report.summary, issues.into_iter());
        loop {
            let mut report = Report::after(summary);
            issues.by_ref().take(BATCH_ISSUES).for_each(|issue| report.issue(issue));
            let progress = self.store(0, report).await?;
            if issues.as_slice().is_empty() {
                return Ok(progress);
            }
            summary = progress.summary;
        }
    }

    /// Stores report entries in a transaction of their own.
    pub async fn store(self: &Arc<Self>, position: usize, report: Report) -> Result<Progress, Stop> {
        let context = Arc::clone(self);
        let work = self.database.write(move |tx| {
            Box::pin(async move {
                context.hold(tx).await?;
                context.save(tx, position, report).await
            })
        });
        work.await
    }

    /// Locks the job until the transaction ends.
    pub async fn hold(&self, tx: &Transaction) -> Result<(), Stop> {
        if leases::renew(tx, self.lease).await? { Ok(()) } else { Err(Stop::LeaseLost) }
    }

    /// Stores report entries and the position of a job that is locked.
    pub async fn save(&self, tx: &Transaction, position: usize, report: Report) -> Result<Progress, Stop> {
        lines::insert(tx, self.lease.import_id, &report.lines).await?;
        if self.pass == Pass::Import {
            moves::record(tx, self.lease.import_id, &report.results).await?;
        }
        leases::save(tx, self.lease, position, &report.summary).await?;
        Ok(Progress { position, summary: report.summary })
    }
}
