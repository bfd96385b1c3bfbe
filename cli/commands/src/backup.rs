//! `prost backup`: writes a running shop's data to one file, once or on a schedule. See ADR 49 and ADR 65.
//!
//! A backup blocks its thread while it compresses and encrypts, so it must not run on one that serves requests.

pub mod archive;
pub mod before_upgrade;
pub mod continuous;
pub mod destination;
pub mod encryption;
pub mod images;
pub mod names;
pub mod partial;
pub mod schedule;
mod snapshot;

use std::path::{Path, PathBuf};

use servers::Progress;
use service::Env;
use tokio_postgres::Client;

use self::archive::{Archive, Manifest};
use self::schedule::Scheduler;
pub use self::snapshot::{APPLICATION, COPY_SETTINGS, TABLES, is_migrated, is_publisher, quoted, quoted_list};
use crate::{
    data_folder::DataFolder,
    error::{Error, Result},
    logging, operator,
    session::{self, Needs},
    terminal,
    wire::{self, Destination, Recipients, Settings},
};

/// The stack size of a main thread, on which the other backups run.
const STACK_BYTES: usize = 8 * 1024 * 1024;
const FAILURE_CHARS: usize = 500;

/// Options of `backup`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    /// The new file, e.g. shop.zip or s3://bucket/shop.zip; one that ends in .age is encrypted to BACKUP_AGE_RECIPIENT
    #[arg(required_unless_present_any = ["schedule", "forget_schedule"])]
    file: Option<PathBuf>,
    /// Keep running, and back up the shop in DATABASE_URL to BACKUP_TO; `up` and `serve` do this themselves
    #[arg(long, conflicts_with_all = ["file", "forget_schedule"])]
    schedule: bool,
    /// Stop reporting scheduled backups as failed or overdue, once the shop runs without BACKUP_TO
    #[arg(long, conflicts_with = "file")]
    forget_schedule: bool,
}

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    if options.schedule {
        return run_schedule(&folder).await;
    }
    let text = session::run(&folder, Needs::Databases, async |settings, progress| {
        let Some(file) = options.file.as_deref().filter(|_| !options.forget_schedule) else {
            schedule::forget(settings).await?;
            return Ok("The shop expects no scheduled backups until it runs with BACKUP_TO again.\n".to_owned());
        };
        let stop = operator::stop_on_signal()?;
        let written = stop.run_until_cancelled(Box::pin(run_once(&folder, settings, file, progress))).await;
        written.unwrap_or_else(|| Err(Error::failed("the backup was interrupted", "Run it again")))
    })
    .await?;
    terminal::print(&text)
}

async fn run_schedule(folder: &DataFolder) -> Result<()> {
    if !folder.gives_way_to_environment() {
        let fix = "For a data folder, set BACKUP_TO and run ./prost up instead";
        return Err(Error::failed("--schedule needs DATABASE_URL, and no --data-dir", fix));
    }
    logging::start(logging::Default::Informative)?;
    let settings = Settings::outside(Env::process())?;
    for warning in settings.warnings() {
        tracing::warn!("{warning}");
    }
    if settings.backups()?.destination.is_none() {
        return Err(Error::failed("BACKUP_TO is not set", "Set it to a folder or to s3://bucket/prefix"));
    }
    let stop = operator::stop_on_signal()?;
    let scheduler = Scheduler::start(settings.into(), None, &stop)?;
    stop.cancelled().await;
    scheduler.stop().await;
    Ok(())
}

async fn run_once(folder: &DataFolder, settings: &Settings, file: &Path, progress: &Progress) -> Result<String> {
    let (destination, name) = Destination::of_file(file)?;
    if destination.has(&name).await? {
        return Err(Error::failed(format!("{} already exists", file.display()), "Choose another name, or delete it"));
    }
    let (recipients, advice) = match (name.ends_with(".age"), settings.backups()?.recipients) {
        (true, None) => {
            return Err(Error::failed("a file that ends in .age needs a public key", "Set BACKUP_AGE_RECIPIENT"));
        }
        (true, keys) => (keys, "The file is encrypted. Only your private key opens it."),
        (false, Some(_)) => {
            (None, "The file contains personal data and is not encrypted: its name does not end in .age.")
        }
        (false, None) => {
            (None, "The file contains personal data and is not encrypted. Keep it safe, and on another machine.")
        }
    };
    let folder = Some(folder).filter(|folder| !folder.gives_way_to_environment());
    let backup = Backup { settings, folder, destination: &destination, recipients: recipients.as_ref() };
    let (manifest, bytes) = backup.take(&name, progress).await?;
    let lost = manifest.lost_images_warning().map(|warning| format!("Warning: {warning}\n")).unwrap_or_default();
    Ok(format!(
        "Backed up the shop as of {} UTC to {}: {} rows, {} kB.\n{advice}\n{lost}",
        operator::time(manifest.taken_at),
        file.display(),
        manifest.rows(),
        bytes.div_ceil(1000)
    ))
}

/// The source, destination and encryption of a backup.
struct Backup<'a> {
    settings: &'a Settings,
    /// The shop's data folder, if it has one.
    folder: Option<&'a DataFolder>,
    destination: &'a Destination,
    recipients: Option<&'a Recipients>,
}

impl Backup<'_> {
    /// Writes, verifies and stores a backup. Returns its manifest and its size in bytes.
    async fn take(&self, name: &str, progress: &Progress) -> Result<(Manifest, u64)> {
        let scratch = partial::scratch_folder(self.folder);
        let staging = self.destination.staging(&scratch);
        // The destination of an encrypted backup never sees the plain archive.
        let plain_staging = if self.recipients.is_some() { &scratch } else { staging };
        let (manifest, plain) = Box::pin(snapshot::write(self, plain_staging, progress)).await?;
        progress.step("verifying the backup");
        Archive::open(plain.path())?;
        let file = match self.recipients {
            Some(recipients) => {
                progress.step("encrypting the backup");
                let encrypted = encryption::encrypt(plain, recipients.encryptor()?, staging);
                encrypted.map_err(Error::system(format!("encrypting to {}", staging.display())))?
            }
            None => plain,
        };
        progress.step(format!("storing the backup in {}", self.destination));
        let bytes = file.path().metadata().map_err(Error::system("reading the backup's size"))?.len();
        Box::pin(self.destination.store(name, file)).await?;
        Ok((manifest, bytes))
    }
}

/// Backs up the shop in `folder` to a nameless file there, and opens that.
pub async fn to_archive(settings: &Settings, folder: &DataFolder) -> Result<Archive> {
    let destination = Destination::Folder(folder.path().to_owned());
    let backup = Backup { settings, folder: Some(folder), destination: &destination, recipients: None };
    let (_, file) = snapshot::write(&backup, folder.path(), &Progress::silent()).await?;
    Archive::open(file.path())
}

/// Formats a failure for the console.
fn one_line(error: &Error) -> String {
    operator::shortened(&error.to_string().replace("\n  ", ". "), FAILURE_CHARS)
}

/// Connects to a service's database as the owner, with that service's schema as the search path.
pub async fn connect(settings: &Settings, service: &str) -> Result<Client> {
    let databases = wire::databases(settings).await?;
    let mut schemas =
        databases.iter().flat_map(|database| database.schemas.iter().map(move |schema| (database, schema)));
    let found = schemas.find(|(_, schema)| schema.service() == service);
    let (database, schema) =
        found.ok_or_else(|| Error::failed(format!("{service} has no database"), "Please report this bug"))?;
    let client = wire::connect(&database.url).await?;
    client.batch_execute(&format!("SET search_path = {}", schema.schema())).await?;
    Ok(client)
}
