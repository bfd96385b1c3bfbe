//! One round of continuous backup: uploads the new WAL, and starts the slower work that is due.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::os::unix::fs::MetadataExt;
use std::path::PathBuf;
use std::time::Duration;

use chrono::{DateTime, Utc};
use products::lifecycle::{IMAGE_OBJECTS, IMAGE_OBJECTS_HASH};
use sha2::{Digest, Sha256};
use tokio_postgres::Client;
use users::backups::RecoveryStatus;
use users::lifecycle::backup_schedule::NEXT;

use super::base::LastBase;
use super::chain::{CONTEXT, Context, IMAGES, Pieces, wal_piece};
use super::index::{Base, Index};
use super::task::Task;
use super::wal::{self, Mark, Segment};
use super::{RETRY_DELAY, base, images, retention};
use crate::{
    backup::{archive::sha256, connect, names::Name, one_line, partial},
    data_folder::DataFolder,
    error::{Error, Result},
    wire::{BackupConfig, Destination, Settings},
};

const DROPPED: &str = "changes that could not be uploaded were dropped from the backup, to keep the disk from filling; \
    a new base backup will cover them";

/// Closed WAL files stay until a checkpoint. With less free space than this, checkpoints come sooner.
const SMALL_DISK_BYTES: u64 = 2 << 30;
const SWITCHES_PER_CHECKPOINT: u64 = 6;

/// The chain that is being written, as the destination has it.
struct Chain {
    name: Name,
    pieces: Pieces,
    index: Index,
    /// The WAL file to upload next.
    next: Segment,
}

/// Unfinished work on one chain.
#[derive(Default)]
struct Work {
    /// The first WAL file, if this process has begun the chain.
    first: Option<Segment>,
    /// The last mark of each WAL file that is not uploaded yet.
    marks: BTreeMap<Segment, Mark>,
    /// The last mark's transaction. While it is the newest, the shop is idle, and nothing writes WAL.
    idle_after: Option<i64>,
    switches: u64,
    base: Task<Base>,
    /// A stored base backup that waits for its WAL.
    new_base: Option<Base>,
    images: Task<i64>,
    /// The hash of the images that have been copied.
    copied: Option<i64>,
    pruning: Task<Base>,
    /// The base backup after which old files were last deleted.
    pruned: Option<Base>,
}

/// The state of continuous backup between rounds. It can be lost at any moment: the slot and the index have the rest.
pub struct Shipper<'a> {
    settings: &'a Settings,
    folder: &'a DataFolder,
    config: &'a BackupConfig,
    destination: &'a Destination,
    last_base: &'a LastBase,
    series: Option<String>,
    /// The index that this process last wrote.
    written: Index,
    work: Work,
    window: Option<(DateTime<Utc>, DateTime<Utc>)>,
    failure: Option<String>,
    /// Whether the round before failed too. One failure alone raises no alert.
    is_failing: bool,
    /// Whether WAL was dropped, and no base backup has followed yet.
    has_gap: bool,
}

impl<'a> Shipper<'a> {
    /// Returns `None` unless `config` is continuous.
    pub fn new(
        settings: &'a Settings,
        folder: &'a DataFolder,
        config: &'a BackupConfig,
        last_base: &'a LastBase,
    ) -> Option<Shipper<'a>> {
        let destination = config.destination.as_ref().filter(|_| config.continuous)?;
        let (series, written, work, window, failure) = Default::default();
        Some(Shipper {
            settings,
            folder,
            config,
            destination,
            last_base,
            series,
            written,
            work,
            window,
            failure,
            is_failing: false,
            has_gap: false,
        })
    }

    /// Returns the status for the console.
    pub fn status(&self) -> RecoveryStatus {
        let Work { base, images, pruning, .. } = &self.work;
        let mut failures: Vec<String> = self.has_gap.then(|| DROPPED.to_owned()).into_iter().collect();
        let slow = [&base.failure, &images.failure, &pruning.failure].into_iter().flatten().next();
        failures.extend(self.failure.clone().filter(|_| self.is_failing).or_else(|| slow.map(one_line)));
        let (from, until) = self.window.unzip();
        RecoveryStatus { from, until, failure: (!failures.is_empty()).then(|| failures.join("; ")) }
    }

    /// Whether the last round succeeded.
    pub fn has_succeeded(&self) -> bool {
        self.failure.is_none()
    }

    /// Returns the time from the start of the last round to the next.
    pub fn pause(&self) -> Duration {
        match self.failure {
            Some(_) => RETRY_DELAY,
            None if self.series.is_none() || self.work.base.has_ended() => Duration::from_secs(1),
            None => self.config.upload_every,
        }
    }

    /// Runs a round, and records its failure.
    pub async fn round(&mut self) {
        let failure = self.try_round().await.err().as_ref().map(one_line);
        if let (Some(error), None) = (&failure, &self.failure) {
            tracing::error!(error, "continuous backup failed");
        }
        (self.is_failing, self.failure) = (failure.is_some() && self.failure.is_some(), failure);
    }

    async fn try_round(&mut self) -> Result<()> {
        let Some((client, series)) = self.connect().await? else { return Ok(()) };
        if let Some(base) = self.work.base.take() {
            (self.work.new_base, self.work.idle_after) = (Some(base), None);
        }
        let now = self.mark(&client).await?;
        let mut chain = match self.resume(&client, &series).await? {
            Some(chain) => chain,
            None => self.begin(&client, Name::new(now, &series, Name::CHAIN)).await?,
        };
        self.copy_images(&client, &chain).await?;
        self.upload(&client, &mut chain).await?;
        self.renew_base(chain, now)
    }

    /// Uploads the new images and WAL, and lists a new base backup, if there is a chain to continue.
    pub async fn flush(&mut self) -> Result<()> {
        let Some((client, series)) = self.connect().await? else { return Ok(()) };
        let Some(mut chain) = self.resume(&client, &series).await? else { return Ok(()) };
        self.copy_images(&client, &chain).await?;
        self.upload(&client, &mut chain).await?;
        let is_new = |(name, base): &(String, Base)| *name == chain.name.file && !chain.index.bases().contains(base);
        let new_base = self.last_base.lock().await.take().filter(is_new);
        if let Some((_, base)) = new_base {
            tokio::time::sleep(base::ROUNDING).await;
            (self.work.new_base, self.work.idle_after) = (Some(base), None);
            self.upload(&client, &mut chain).await?;
        }
        while !self.work.images.has_ended() {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        self.work.images.take();
        Ok(())
    }

    /// Returns a connection and the shop's series, once the daily schedule has stored that.
    async fn connect(&mut self) -> Result<Option<(Client, String)>> {
        if self.series.is_none() {
            let client = connect(self.settings, users::SERVICE).await?;
            wal::limit(&client, self.config.wal_limit_mb).await?;
            self.series = client.query_opt(NEXT, &[]).await?.map(|row| row.get(0));
        }
        let Some(series) = self.series.clone() else { return Ok(None) };
        Ok(Some((connect(self.settings, products::SERVICE).await?, series)))
    }

    /// Writes a mark unless the shop is idle. Returns a time before which the marks cover every commit.
    async fn mark(&mut self, client: &Client) -> Result<DateTime<Utc>> {
        let (now, newest) = wal::activity(client).await?;
        if self.work.idle_after == Some(newest) {
            return Ok(now);
        }
        let (mark, transaction) = wal::mark(client).await?;
        self.work.marks.insert(Segment::at(client, "pg_current_wal_insert_lsn()").await?, mark);
        self.work.idle_after = transaction;
        Ok(mark.at)
    }

    /// Returns the slot's chain, if this cluster can continue it.
    async fn resume(&mut self, client: &Client, series: &str) -> Result<Option<Chain>> {
        let Some(slot) = wal::slot(client).await?.filter(|slot| slot.chain.series == series) else { return Ok(None) };
        let (wal_folder, limit) = (self.data()?.join("pg_wal"), self.config.wal_limit_mb.saturating_mul(1 << 20));
        let limit = limit.min(self.spare_bytes()?);
        if slot.backlog.is_none_or(|backlog| self.is_failing && backlog > limit) {
            wal::release(client).await?;
            tracing::error!("{DROPPED}");
            (self.work, self.has_gap) = (Work::default(), true);
            // Frees the files now.
            client.batch_execute("CHECKPOINT").await?;
            return Ok(None);
        }
        let (pieces, writer) = (self.pieces(&slot.chain), self.writer(client).await?);
        let Some(index) = Index::read(&pieces.place).await?.filter(|index| index.writer == writer) else {
            self.window = None;
            return Ok(None);
        };
        let (Some(last), Some((file, stored))) = (index.last_segment(), &index.last_wal) else {
            return Ok(self.work.first.map(|next| Chain { name: slot.chain, pieces, index, next }));
        };
        // A cloned or rolled back disk has the slot too, but other WAL.
        let local = || File::open(wal_folder.join(file)).and_then(|mut file| sha256(&mut file));
        if index != self.written && !local().is_ok_and(|local| local == *stored) {
            return Ok(None);
        }
        self.window = index.window().or(self.window);
        Ok(Some(Chain { name: slot.chain, pieces, next: last.next(), index }))
    }

    async fn begin(&mut self, client: &Client, name: Name) -> Result<Chain> {
        let (pieces, writer) = (self.pieces(&name), self.writer(client).await?);
        let index = Index { writer, encrypted: pieces.recipients.is_some(), ..Index::default() };
        // First, so that the old chain can continue if the destination was only away.
        pieces.place.create()?;
        index.write(&pieces.place).await?;
        self.work = Work::default();
        let next = wal::hold(client, &name).await?;
        self.work.first = Some(next);
        Ok(Chain { name, pieces, index, next })
    }

    /// Uploads the WAL up to now.
    async fn upload(&mut self, client: &Client, chain: &mut Chain) -> Result<()> {
        // The backlog goes first, so that an outage does not fill the disk with nearly empty files.
        self.upload_complete_files(client, chain).await?;
        let now = self.mark(client).await?;
        if self.work.marks.is_empty() {
            chain.index.until = Some(now);
            return self.write_index(chain).await;
        }
        client.batch_execute("SELECT pg_switch_wal()").await?;
        self.upload_complete_files(client, chain).await?;
        // A mark at the very end of a file counts as the next file's, which needs a record before it can be closed.
        if !self.work.marks.is_empty() {
            self.work.idle_after = None;
        }
        self.work.switches += 1;
        if self.work.switches.is_multiple_of(SWITCHES_PER_CHECKPOINT) && self.spare_bytes()? < SMALL_DISK_BYTES {
            client.batch_execute("CHECKPOINT").await?;
        }
        Ok(())
    }

    async fn upload_complete_files(&mut self, client: &Client, chain: &mut Chain) -> Result<()> {
        let open = Segment::open(client).await?;
        while chain.next < open {
            let (segment, name) = (chain.next, chain.next.to_string());
            let entry = format!("pg_wal/{name}");
            let bytes = fs::read(self.data()?.join(&entry));
            wal::advance(client, segment).await?;
            let bytes = bytes.map_err(Error::system(format!("reading {entry}")))?;
            let mark = self.work.marks.range(..=segment).next_back().map(|(_, mark)| *mark);
            let context = serde_json::to_vec(&self.context(mark)?).expect("a context is plain data");
            Box::pin(chain.pieces.store_entries(&wal_piece(segment), &[(&entry, &bytes), (CONTEXT, &context)])).await?;
            chain.index.last_wal = Some((name, hex::encode(Sha256::digest(&bytes))));
            chain.index.until = mark.map(|mark| mark.at).or(chain.index.until);
            let base = self.work.new_base.filter(|base| mark.is_some_and(|mark| mark.at >= base.from));
            if let Some(base) = base.filter(|base| !chain.index.bases().contains(base)) {
                chain.index.bases.push(base.to_string());
                chain.index.keep(self.config.keep);
            }
            self.write_index(chain).await?;
            if base.is_some() {
                (self.work.new_base, self.work.copied, self.has_gap) = (None, None, false);
            }
            chain.next = segment.next();
            self.work.marks = self.work.marks.split_off(&chain.next);
        }
        Ok(())
    }

    async fn write_index(&mut self, chain: &Chain) -> Result<()> {
        chain.index.write(&chain.pieces.place).await?;
        (self.written, self.window) = (chain.index.clone(), chain.index.window().or(self.window));
        Ok(())
    }

    async fn copy_images(&mut self, client: &Client, chain: &Chain) -> Result<()> {
        let (work, bucket) = (&mut self.work, self.settings.tunables.image_bucket.clone());
        work.copied = work.images.take().or(work.copied);
        if !work.images.is_ready() || (bucket.is_none() && work.copied.is_some()) {
            return Ok(());
        }
        let hash: i64 = client.query_one(IMAGE_OBJECTS_HASH, &[]).await?.get(0);
        if work.copied == Some(hash) && work.images.failure.is_none() {
            return Ok(());
        }
        let used = client.query(IMAGE_OBJECTS, &[]).await?.iter().map(|row| row.get::<_, String>(1)).collect();
        let (copies, earliest) = (chain.pieces.within(IMAGES), chain.index.window().map(|(from, _)| from));
        work.images.start(async move || images::sync(bucket.as_ref(), &used, &copies, earliest).await.map(|()| hash))
    }

    /// Starts a base backup if one is due, and deletes the files that the last one has displaced.
    fn renew_base(&mut self, Chain { name, pieces, index, .. }: Chain, now: DateTime<Utc>) -> Result<()> {
        let (url, data, newest) = (self.settings.owner_url()?.to_owned(), self.data()?, index.bases().pop());
        let is_due = newest.is_none_or(|base| (now - base.from).to_std().is_ok_and(|age| age >= self.config.every));
        let work = &mut self.work;
        if is_due && work.new_base.is_none() && work.base.is_ready() {
            let (last_base, chain) = (self.last_base.clone(), name.file.clone());
            work.base.start(async move || {
                let base = base::take(&url, &data, &pieces).await?;
                *last_base.lock().await = Some((chain, base));
                tokio::time::sleep(base::ROUNDING).await;
                Ok(base)
            })?;
        }
        work.pruned = work.pruning.take().or(work.pruned);
        if let Some(base) = newest.filter(|_| work.pruned != newest && work.pruning.is_ready()) {
            let (destination, keep) = (self.destination.clone(), self.config.keep);
            work.pruning
                .start(async move || retention::prune(&destination, &name, &index, keep).await.map(|()| base))?;
        }
        Ok(())
    }

    fn pieces(&self, chain: &Name) -> Pieces {
        let (recipients, scratch) = (self.config.recipients.clone(), self.folder.path().to_owned());
        Pieces { place: self.destination.within(&chain.file), recipients, scratch }
    }

    fn data(&self) -> Result<PathBuf> {
        let missing = || Error::failed("the data folder has no PostgreSQL", "Check that it has not been deleted");
        self.folder.postgres().data_folder().ok_or_else(missing)
    }

    fn spare_bytes(&self) -> Result<u64> {
        Ok(partial::spare_bytes(&File::open(self.data()?.join("pg_wal")).map_err(Error::system("opening pg_wal"))?))
    }

    /// A copy of the folder, a new timeline and new keys each need a chain of their own.
    async fn writer(&self, client: &Client) -> Result<String> {
        let inode = self.data()?.metadata().map_err(Error::system("inspecting PostgreSQL's folder"))?.ino();
        let timeline = Segment::open(client).await?.timeline;
        let keys = self.config.recipients.as_ref().map(|keys| keys.0.join(",")).unwrap_or_default();
        Ok(hex::encode(Sha256::digest(format!("{inode} {timeline} {keys}"))))
    }

    fn context(&self, mark: Option<Mark>) -> Result<Context> {
        Ok(Context {
            mark,
            password: self.folder.postgres().password()?,
            jwt_secret: self.folder.jwt_secret()?,
            secrets_keys: self.config.recipients.as_ref().map(|_| self.settings.keyring().export()),
            without_demo: self.folder.is_without_demo(),
        })
    }
}
