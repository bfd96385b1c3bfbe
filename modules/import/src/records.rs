//! One pass over a file of other records than products.
//!
//! Stock and redirects commit with the job's position. The other kinds commit at their owners first, which return the
//! same outcomes if the batch is repeated after a crash.

use std::sync::Arc;

use catalogue_files::{Format, Issue, IssueCode, Kind, RecordFile, Severity};
use products_client::imports::ImportLine;
use products_client::locations::Location;
use service::Error;
use service::imports::{Batch, Effect, Outcome, Source};

use super::batch::{Context, Progress, Stop, is_transient};
use super::model::counts::{Listed, listed};
use super::model::records::{self, Batches, Row, records_of};
use super::model::report::Report;
use super::repository::fetched;
use super::repository::leases::Job;
use super::repository::snapshot::Pass;
use super::{Imports, counts, inventory, redirects, reviews};

/// Number of server errors in one batch at which the job fails. This many indicate a failing service, not bad records.
const MAX_SERVER_ERRORS: usize = 50;

struct Run<'a> {
    imports: &'a Imports,
    context: Arc<Context>,
    kind: Kind,
    batch: Batch,
    site: Option<String>,
    /// The shop's location for each one of an inventory file.
    locations: Arc<[Location]>,
    listed: Arc<Listed>,
}

/// Previews or imports the records, from the job's position to the end.
pub async fn run(imports: &Imports, job: &Job, mut file: Box<RecordFile>) -> Result<(), Stop> {
    let context = Context::new(imports, job);
    if file.kind == Kind::Reviews && !imports.shop.get().reviews.enabled {
        file.issues.push(notice("Shoppers see no reviews until you turn them on under Settings > Reviews.".to_owned()));
    }
    let mapping = inventory::map_locations(&context, &file.locations).await?;
    file.issues.extend(mapping.notices.iter().cloned().map(notice));
    let mut progress = context.begin(job, Report::of_records(&file), std::mem::take(&mut file.issues)).await?;
    let source = if file.format == Format::WooCommerce { Source::WooCommerce } else { Source::Shopify };
    let batch = Batch { import_id: job.import.id.0, source, dry_run: context.pass == Pass::Preview };
    let locations = inventory::create_locations(&context, mapping).await?.into();
    let (listed, file) =
        tokio::task::spawn_blocking(move || (Arc::new(listed(&file)), file)).await.map_err(Error::internal)?;
    let run = Run { imports, context, kind: file.kind, site: file.site.clone(), batch, locations, listed };
    let mut batches = Batches::new(file);
    loop {
        let position = progress.position;
        let read = tokio::task::spawn_blocking(move || (batches.at(position), batches));
        let (rows, rest) = read.await.map_err(Error::internal)?;
        batches = rest;
        let rows: Arc<[Row]> = rows?.into();
        if rows.is_empty() {
            return Ok(());
        }
        progress = match run.process(&progress, Arc::clone(&rows)).await {
            Err(Stop::Failed(error)) if !is_transient(&error) => run.one_by_one(progress, &rows).await?,
            result => result?,
        };
    }
}

fn notice(message: String) -> Issue {
    Issue { line: 0, severity: Severity::Notice, code: IssueCode::CheckValues, message, product: None }
}

impl Run<'_> {
    async fn process(&self, progress: &Progress, rows: Arc<[Row]>) -> Result<Progress, Stop> {
        let (context, kind, position) = (Arc::clone(&self.context), self.kind, progress.position + rows.len());
        let mut report = Report::after(progress.summary.clone());
        let sent = match kind {
            Kind::Inventory | Kind::Redirects | Kind::Reviews => Vec::new(),
            Kind::Translations => return Err(Error::internal("translations have a pass of their own").into()),
            Kind::Customers => self.imports.send_customers(self.batch, &rows).await?,
            Kind::Passwords => self.imports.send_passwords(self.batch, &rows).await?,
            Kind::Orders => self.imports.send_orders(self.batch, &rows).await?,
            Kind::Discounts => self.imports.send_discounts(self.batch, &rows).await?,
            Kind::GiftCards => self.imports.send_gift_cards(self.batch, &rows).await?,
        };
        let incoming =
            if kind == Kind::Reviews { self.imports.with_authors(self.batch, &rows).await? } else { Vec::new() };
        let (site, locations, listed) = (self.site.clone(), Arc::clone(&self.locations), Arc::clone(&self.listed));
        let counts: Vec<_> = records_of!(rows, Count).collect();
        let stock: Vec<_> = records_of!(rows, Stock).collect();
        let urls: Vec<_> = records_of!(rows, Redirect).collect();
        let work = self.context.database.write_batch(move |tx| {
            Box::pin(async move {
                context.hold(tx).await?;
                let mut details = Vec::new();
                let outcomes = match kind {
                    Kind::Inventory => {
                        let mut all = inventory::apply(tx, &stock, &locations, &context).await?;
                        all.extend(counts::apply(tx, &counts, &listed, &context).await?);
                        let outcomes;
                        (outcomes, details) = all.into_iter().unzip();
                        outcomes
                    }
                    Kind::Redirects => redirects::apply(tx, &urls, &context).await?,
                    Kind::Reviews => reviews::apply(tx, &incoming, &context).await?,
                    Kind::Translations
                    | Kind::GiftCards
                    | Kind::Customers
                    | Kind::Passwords
                    | Kind::Orders
                    | Kind::Discounts => sent,
                };
                if context.pass == Pass::Import && matches!(kind, Kind::Discounts | Kind::Reviews) {
                    let stored = records::readable(&rows)
                        .zip(&outcomes)
                        .filter(|(_, it)| !matches!(it.effect, Effect::Skipped | Effect::Refused));
                    let labels: Vec<String> = stored.map(|((row, _), _)| row.label.to_lowercase()).collect();
                    fetched::save(tx, records::kind(kind), site.as_deref(), &labels).await?;
                }
                let (mut outcomes, mut details) = (outcomes.into_iter(), details.into_iter());
                for row in rows.iter() {
                    let outcome = row.record.as_ref().err().cloned().or_else(|| outcomes.next());
                    let shown = if row.record.is_ok() { details.next() } else { None }.unwrap_or_default();
                    report.record(row, outcome.ok_or_else(|| Error::internal("a record has no outcome"))?, shown);
                }
                if kind == Kind::Orders && context.pass == Pass::Import {
                    crate::proof::repository::store(tx, &rows).await?;
                }
                context.save(tx, position, report).await
            })
        });
        work.await
    }

    /// Retries a failed batch record by record, so that only the record at fault is refused.
    async fn one_by_one(&self, mut progress: Progress, rows: &[Row]) -> Result<Progress, Stop> {
        let mut server_errors = 0;
        for row in rows {
            progress = match self.process(&progress, Arc::new([row.clone()])).await {
                Err(Stop::Failed(error)) if !is_transient(&error) => {
                    server_errors += usize::from(error.status.is_server_error());
                    // The cause may quote a hash.
                    let error =
                        if self.kind == Kind::Passwords { Error::internal(error.code.to_string()) } else { error };
                    if server_errors == MAX_SERVER_ERRORS {
                        return Err(error.into());
                    }
                    tracing::warn!(?error, import_id = %self.batch.import_id, line = row.line, "cannot import a record");
                    let mut report = Report::after(progress.summary);
                    let outcome = Outcome::refused(format!("The record cannot be saved: {}.", error.message));
                    report.record(row, outcome, ImportLine::default());
                    self.context.store(progress.position + 1, report).await?
                }
                result => result?,
            };
        }
        Ok(progress)
    }
}
