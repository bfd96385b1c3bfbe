//! `prost restore`: replaces a shop's data with a backup's, or creates the shop from it. See ADR 49.

mod choice;
mod keep;
mod load;
mod moment;
mod recovery;
mod report;
mod secrets;
mod source;
mod versions;

use std::path::PathBuf;
use std::time::Duration;

use chrono::{DateTime, TimeDelta, Utc};
use servers::{Progress, Server};
use service::Env;
use tokio_postgres::Client;
use tokio_util::sync::CancellationToken;

use self::choice::Choice;
use self::keep::{Kept, Transactions};
use self::secrets::signing_advice;
use self::source::Opened;
use crate::{
    backup::archive::Archive,
    backup::destination::is_file,
    backup::{APPLICATION, TABLES, images, is_migrated},
    data_folder::DataFolder,
    error::{Error, Result},
    numbers::{self, Number},
    operator,
    service_name::ServiceName,
    session::{self, Needs},
    terminal,
    wire::{self, Settings},
};

/// Minutes of events to publish again if the backup has the queues. Covers the time between its snapshots.
const REPLAY_MINUTES: u32 = 10;
/// The same if the queues were on RabbitMQ. Covers the messages that were waiting there.
const REPLAY_MINUTES_WITH_BROKER: u32 = 120;

const SERVICES_CONNECTED: &str = "SELECT min(application_name) FROM pg_stat_activity WHERE datname = current_database() AND application_name = ANY ($1)";

/// Options of `restore`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    /// A backup's path or S3 URL; or the shop's BACKUP_TO, for its newest backup
    file: PathBuf,
    /// Recover a continuous backup to an earlier moment, e.g. '2026-01-31 14:30 +01:00'; UTC if it has no offset
    #[arg(long, value_name = "TIME", value_parser = moment::parse, conflicts_with = "list")]
    at: Option<DateTime<Utc>>,
    /// The file with the private age key that opens an encrypted backup, or - for stdin
    #[arg(long, short, value_name = "KEY_FILE")]
    identity: Option<PathBuf>,
    /// Only list the scheduled backups in the folder or bucket, newest first
    #[arg(long, conflicts_with_all = ["yes", "replay_minutes", "continue_after", "check", "list_payments"])]
    list: bool,
    /// Replace an existing shop without asking for confirmation
    #[arg(long)]
    yes: bool,
    /// Publish the events of the last N minutes before the backup again [default: 10, or 120 if the shop used RabbitMQ]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=1380))]
    replay_minutes: Option<u32>,
    /// The last order, invoice or credit note number that the lost shop issued, e.g. P-100250 or INV-2026-000123; repeat for each series
    #[arg(long, value_name = "NUMBER", conflicts_with_all = ["check", "list_payments"])]
    continue_after: Vec<Number>,
    /// Only check that the file is intact and that this version can restore it
    #[arg(long, conflicts_with_all = ["yes", "replay_minutes", "list_payments"])]
    check: bool,
    /// Only list the payments and refunds since the backup that Stripe has and the shop lacks
    #[arg(long, conflicts_with_all = ["yes", "replay_minutes"])]
    list_payments: bool,
}

/// State of the databases before the restore.
struct Target {
    /// Names of the databases that have tables in the shop's schemas.
    occupied: Vec<String>,
    /// Whether every schema has been set up.
    is_complete: bool,
}

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    if options.list {
        return terminal::print(&choice::list(&options.file).await?);
    }
    if options.list_payments && !is_file(&options.file) {
        // The newest backup may be from after the restore, and would hide the lost payments.
        let usage = "--list-payments needs the file that was restored, not its folder, or the moment in --at";
        return list_payments(&folder, options.at.ok_or_else(|| Error::Usage(usage.to_owned()))?).await;
    }
    let choice = choice::choose(&options.file, options.at).await?;
    // A recovery takes long, and needs the data folder's disk.
    if matches!(choice, Choice::Recovery(_)) && !options.check {
        prepare(&folder)?;
    }
    let progress = terminal::progress();
    let opened = Box::pin(source::open(&options.file, choice, options.identity.as_deref(), &folder, &progress)).await;
    terminal::finish(&progress);
    let Opened { mut archive, name, stop } = opened?;
    versions::check_versions(&archive.manifest)?;
    let taken_at = archive.manifest.taken_at;
    let (rows, orders) = (archive.manifest.rows(), archive.manifest.orders());
    let contents = format!("the shop as of {} UTC ({rows} rows; orders: {orders})", operator::time(taken_at));
    let lost = archive.manifest.lost_images_warning().map(|warning| format!("Warning: {warning}\n"));
    if options.check {
        return match archive.manifest.lost_images_warning() {
            Some(cause) => Err(Error::failed(cause, format!("The rest of {name} can be restored: {contents}"))),
            None => terminal::print(&format!("{name} is intact. It contains {contents}.\n")),
        };
    }
    if options.list_payments {
        return list_payments(&folder, taken_at).await;
    }
    prepare(&folder)?;
    // Read now, because the session creates a missing one.
    let former_secret =
        if folder.gives_way_to_environment() { None } else { servers::read_secret(&folder.path().join("jwt-secret"))? };
    session::run(&folder, Needs::Messages, async |settings, progress| {
        // An invalid provider setting must not fail the command after the data is replaced.
        settings.stripe()?;
        settings.paypal()?;
        let target = Box::pin(inspect(settings)).await?;
        terminal::finish(progress);
        if !target.occupied.is_empty() && !options.yes && !confirm(&target, &contents)? {
            return terminal::print("Nothing was changed.\n");
        }
        // Now, or a second attempt would keep the secret that the session has just generated.
        if let (None, Some(secret)) = (&former_secret, &archive.jwt_secret)
            && !folder.gives_way_to_environment()
        {
            servers::write_secret(&folder.path().join("jwt-secret"), secret)?;
        }
        let stop = stop.map_or_else(operator::stop_on_signal, Ok)?;
        let kept = Box::pin(replace(settings, &target, &mut archive, &options, &stop, progress)).await?;
        let own_secret = former_secret.as_deref().filter(|_| kept.is_same_shop);
        let mut advice = restore_files(&folder, &archive, own_secret, progress).await?;
        advice.push_str(&Box::pin(self::secrets::recover(&folder, settings, archive.secrets_keys.as_deref())).await?);
        advice.push_str(&images::advice(settings));
        advice.push_str(kept.backup_advice.as_deref().unwrap_or_default());
        terminal::finish(progress);
        terminal::print(&format!(
            "Restored {contents} from {name}.\n{}{advice}\n{}",
            lost.unwrap_or_default(),
            report::review(settings, &kept).await?
        ))?;
        terminal::print(&report::payments(settings, taken_at).await?)
    })
    .await
}

async fn list_payments(folder: &DataFolder, since: DateTime<Utc>) -> Result<()> {
    let list = async |settings: &Settings, _: &Progress| report::payments(settings, since).await;
    terminal::print(&Box::pin(session::run(folder, Needs::Databases, list)).await?)
}

/// Creates the data folder if it is the target, and fails if its shop is running.
fn prepare(folder: &DataFolder) -> Result<()> {
    if !folder.gives_way_to_environment() {
        folder.create()?;
        if folder.running_shop()?.is_some() {
            return Err(Error::failed("the shop is running", format!("Stop it first: {}", folder.command("down"))));
        }
    }
    Ok(())
}

/// Looks at the databases, and fails if a service is connected to one.
async fn inspect(settings: &Settings) -> Result<Target> {
    // The analytics database is found through the owner's. Without that, existing reports would be replaced unasked.
    wire::ensure_database(settings, settings.owner_url()?).await?;
    let mut target = Target { occupied: Vec::new(), is_complete: true };
    for database in wire::databases(settings).await? {
        let client = match wire::connect(&database.url).await {
            Err(wire::Error::Connect(error)) if database::is_missing_database(&error) => {
                target.is_complete = false;
                continue;
            }
            connected => connected?,
        };
        if wire::serves_another_shop(&client).await? {
            return Err(Error::failed(
                "another shop shares the analytics database, and a restore would replace its reports and webhooks",
                "Set ANALYTICS_DATABASE_URL to a new database, and run ./prost migrate up first",
            ));
        }
        refuse_services(&client).await?;
        let mut has_tables = false;
        for migrations in &database.schemas {
            target.is_complete &= is_migrated(&client, migrations).await?;
            has_tables |= !client.query(TABLES, &[&migrations.schema()]).await?.is_empty();
        }
        if has_tables {
            target.occupied.push(client.query_one("SELECT current_database()::text", &[]).await?.get(0));
        }
    }
    Ok(target)
}

/// Waits two seconds for the connections of services that have just stopped.
async fn refuse_services(client: &Client) -> Result<()> {
    let mut names: Vec<String> = ServiceName::ALL.iter().map(|service| format!("prost-{service}")).collect();
    names.push(APPLICATION.to_owned());
    let mut attempts = 0;
    while let Some(name) = client.query_one(SERVICES_CONNECTED, &[&names]).await?.get::<_, Option<String>>(0) {
        attempts += 1;
        if attempts > 20 {
            return Err(Error::failed(
                format!("the shop is running: {name} is connected to its database"),
                "Stop every service first. Behind a connection pooler, close its idle connections too",
            ));
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    Ok(())
}

fn confirm(target: &Target, contents: &str) -> Result<bool> {
    let place = target.occupied.join(" and ");
    let question = format!("Delete the shop in {place} with all orders, users and products, and restore {contents}?");
    terminal::confirm(&question)?.ok_or_else(|| {
        Error::Usage(format!("replacing the shop in {place} needs confirmation, but there is no terminal: add --yes"))
    })
}

async fn replace(
    settings: &Settings,
    target: &Target,
    archive: &mut Archive,
    options: &Options,
    stop: &CancellationToken,
    progress: &Progress,
) -> Result<Kept> {
    if !target.is_complete {
        progress.step("creating the databases and roles");
        Box::pin(wire::migrate_up(settings, None)).await?;
    }
    let loaded = stop.run_until_cancelled(Box::pin(load_all(settings, archive, options, progress))).await;
    let loaded = loaded.unwrap_or_else(|| Err(Error::failed("the restore was interrupted", "Run it again")));
    let (transactions, kept) = loaded.inspect_err(|_| {
        terminal::finish(progress);
        terminal::print_stderr("The restore failed. No data was replaced.");
    })?;
    for (_, client) in transactions.iter() {
        client.batch_execute("COMMIT").await.map_err(|error| {
            let cause = format!("a database did not confirm the restore: {}", wire::describe(&error));
            Error::failed(cause, "Others may be restored already. Run the command again before you start the shop")
        })?;
    }
    progress.step("granting privileges and declaring the queues");
    Box::pin(wire::migrate_up(settings, None)).await.map_err(|error| {
        Error::failed(format!("the data is restored, but the last step failed: {error}"), "Run the command again")
    })?;
    Ok(kept)
}

/// Loads every database, and returns their transactions still open.
async fn load_all(
    settings: &Settings,
    archive: &mut Archive,
    options: &Options,
    progress: &Progress,
) -> Result<(Transactions, Kept)> {
    // The broker's messages belong to the old shop. In PostgreSQL's queues, they are replaced or kept along with it.
    if let Some(broker) = settings.broker() {
        progress.step("emptying RabbitMQ's queues");
        messaging::Transport::rabbit(broker.clone()).declare().await.map_err(wire::Error::Transport)?;
        wire::drain_broker(settings, broker).await?;
    }
    let usual = if archive.manifest.used_broker { REPLAY_MINUTES_WITH_BROKER } else { REPLAY_MINUTES };
    let replay_from = archive.manifest.taken_at - TimeDelta::minutes(options.replay_minutes.unwrap_or(usual).into());
    let transactions = Transactions::begin(wire::databases(settings).await?).await?;
    let saved = keep::save(&transactions).await?;
    for (schemas, client) in transactions.iter() {
        load::replace(client, schemas, archive, replay_from, progress).await?;
    }
    progress.step("keeping later changes to access and numbers");
    let mut kept = keep::merge(&transactions, saved).await?;
    kept.lines.extend(numbers::continue_after(transactions.of(orders::SERVICE).await?, &options.continue_after).await?);
    Ok((transactions, kept))
}

/// Restores the files of the data folder, and returns advice on how to start the shop. `own_secret` is the folder's
/// signing secret, if it held the same shop. That one stays, because it may have replaced one that leaked.
async fn restore_files(
    folder: &DataFolder,
    archive: &Archive,
    own_secret: Option<&str>,
    progress: &Progress,
) -> Result<String> {
    let fingerprint = archive.jwt_secret_fingerprint();
    if folder.gives_way_to_environment() {
        let source = match archive.jwt_secret {
            Some(_) => "the contents of jwt-secret in the backup (a ZIP file, after `age -d` if it is encrypted)",
            None => "the value that it had at the time of the backup",
        };
        let present = ["JWT_SECRET", "JWT_SECRET_PREVIOUS"].map(|name| Env::process().get(name));
        return Ok(signing_advice(fingerprint.as_deref(), &present, &format!("set JWT_SECRET to {source}")));
    }
    // A crashed shop may have left its cache running.
    folder.redis().stop(progress).await?;
    if archive.manifest.without_demo {
        folder.stay_without_demo()?;
    }
    let (file, start) = (folder.path().join("jwt-secret"), format!("Start it with {}\n", folder.command("up")));
    let Some(secret) = &archive.jwt_secret else {
        let action = format!("write the shop's JWT_SECRET to {}", file.display());
        return Ok(signing_advice(fingerprint.as_deref(), &[Some(folder.jwt_secret()?)], &action) + &start);
    };
    if own_secret.is_some_and(|own| own != secret.trim()) {
        return Ok(format!(
            "Kept the secret in {}, which differs from jwt-secret in the backup.\n{start}",
            file.display()
        ));
    }
    servers::write_secret(&file, secret)?;
    Ok(start)
}
