//! A chain is a folder with one unbroken run of WAL, its base backups and its images. Each of these pieces is a ZIP file.

use std::io;
use std::path::PathBuf;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::wal::{Mark, Segment};
use crate::backup::{archive::Writer, encryption, partial::Partial};
use crate::error::{Error, Result};
use crate::wire::{Destination, Recipients};

/// The chain's folder of images.
pub const IMAGES: &str = "images";
/// The entry of a WAL piece that has its [`Context`].
pub const CONTEXT: &str = "context.json";

/// A silent connection must not hold up the WAL once the destination is back. This is the limit for a small file.
const TIMEOUT: Duration = Duration::from_secs(20);
/// A larger file gets the time to be sent and read back at this rate.
const SLOWEST_BYTES_PER_S: u64 = 32 * 1024;

/// Limits the time of a transfer of `bytes`.
pub async fn in_time<T>(place: &Destination, bytes: u64, transfer: impl Future<Output = Result<T>>) -> Result<T> {
    let limit = TIMEOUT + Duration::from_secs(bytes / SLOWEST_BYTES_PER_S);
    let late =
        |_| Err(Error::failed(format!("{place} did not respond within {} s", limit.as_secs()), "Check the network"));
    tokio::time::timeout(limit, transfer).await.unwrap_or_else(late)
}

/// The state outside PostgreSQL when a WAL file was uploaded.
#[derive(Serialize, Deserialize)]
pub struct Context {
    /// The last mark that this file completes.
    pub mark: Option<Mark>,
    /// The password of the cluster's superuser.
    pub password: String,
    /// The secret that signs tokens and order links.
    pub jwt_secret: String,
    /// The keys of stored secrets, if the piece is encrypted.
    pub secrets_keys: Option<String>,
    /// Whether the shop must not get demo data.
    pub without_demo: bool,
}

/// Returns the name of a WAL file's piece, without the extension.
pub fn wal_piece(segment: Segment) -> String {
    format!("wal-{segment}")
}

/// Returns the WAL file in a piece with this name.
pub fn segment_in(file: &str) -> Option<Segment> {
    Segment::parse(file.strip_prefix("wal-")?.split('.').next()?)
}

/// A folder to which pieces are written.
#[derive(Clone)]
pub struct Pieces {
    /// The folder.
    pub place: Destination,
    /// The keys to encrypt to.
    pub recipients: Option<Recipients>,
    /// The local folder for temporary files.
    pub scratch: PathBuf,
}

impl Pieces {
    /// Returns a folder inside this one.
    #[must_use]
    pub fn within(&self, folder: &str) -> Pieces {
        Pieces { place: self.place.within(folder), ..self.clone() }
    }

    /// Writes a piece, whose name `fill` returns, stores it and reads it back.
    pub async fn store<N: ToString>(&self, fill: impl AsyncFnOnce(&mut Writer) -> Result<N>) -> Result<N> {
        let staging = self.place.staging(&self.scratch);
        let plain_staging = if self.recipients.is_some() { &self.scratch } else { staging };
        let mut writer = Writer::new(Partial::create(plain_staging).map_err(self.unwritable())?);
        let name = fill(&mut writer).await?;
        let (mut file, mut file_name) = (writer.close().map_err(self.unwritable())?, name.to_string() + ".zip");
        if let Some(recipients) = &self.recipients {
            file = encryption::encrypt(file, recipients.encryptor()?, staging).map_err(self.unwritable())?;
            file_name.push_str(".age");
        }
        let bytes = file.path().metadata().map_err(self.unwritable())?.len();
        in_time(&self.place, bytes, Box::pin(self.place.store(&file_name, file))).await?;
        Ok(name)
    }

    /// Stores a piece whose entries are in memory.
    pub async fn store_entries(&self, name: &str, entries: &[(&str, &[u8])]) -> Result<()> {
        let fill = async |writer: &mut Writer| {
            for (entry, bytes) in entries {
                writer.start(entry).and_then(|()| writer.append(bytes)).map_err(self.unwritable())?;
            }
            Ok(name)
        };
        self.store(fill).await.map(drop)
    }

    fn unwritable(&self) -> impl FnOnce(io::Error) -> Error {
        Error::system(format!("writing a file for {}", self.place))
    }
}
