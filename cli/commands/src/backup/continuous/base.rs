//! A base backup through PostgreSQL's low-level API, because not every package has `pg_basebackup`.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::Mutex;

use super::chain::Pieces;
use super::index::Base;
use super::wal::Segment;
use crate::backup::archive::{CHUNK, Writer};
use crate::error::{Error, Result};
use crate::wire;

/// The next mark must wait this long after a base backup, whose time is rounded up.
pub const ROUNDING: Duration = Duration::from_secs(1);

/// Folders whose contents PostgreSQL's manual says to omit.
const EMPTIED: [&str; 8] =
    ["pg_wal", "pg_replslot", "pg_dynshmem", "pg_notify", "pg_serial", "pg_snapshots", "pg_stat_tmp", "pg_subtrans"];
/// Prefixes of the files and folders that belong to the running server.
const OMITTED: [&str; 4] = ["postmaster.", ".s.PGSQL.", "pgsql_tmp", "pg_internal.init"];
const STOP: &str =
    "SELECT labelfile, spcmapfile, date_trunc('second', clock_timestamp()) + interval '1s' FROM pg_backup_stop(false)";

/// The last base backup that this process has stored, with the name of its chain. The upload at shutdown adds it to the
/// index if no round has.
pub type LastBase = Arc<Mutex<Option<(String, Base)>>>;

/// Copies the cluster in `data`, which runs at `url`.
pub async fn take(url: &str, data: &Path, pieces: &Pieces) -> Result<Base> {
    // Closing the connection ends an unfinished backup.
    let client = wire::connect(url).await?;
    let fill = async |writer: &mut Writer| {
        let failed = || Error::system("copying PostgreSQL's files");
        client.batch_execute("SET statement_timeout = 0; SET idle_session_timeout = 0").await?;
        let first = Segment::at(&client, "pg_backup_start('prost', true)").await?;
        copy(data, "", writer).await.map_err(failed())?;
        let stop = client.query_one(STOP, &[]).await?;
        if !stop.get::<_, &str>(1).is_empty() {
            return Err(Error::failed(
                "continuous backup does not cover tablespaces",
                "Move their tables, and drop them",
            ));
        }
        let label: &str = stop.get(0);
        writer.start("backup_label").and_then(|()| writer.append(label.as_bytes())).map_err(failed())?;
        Ok(Base { first, from: stop.get(2) })
    };
    let base = pieces.store(fill).await?;
    tracing::info!(destination = %pieces.place, %base, "stored a base backup");
    Ok(base)
}

/// Files change and vanish meanwhile, which the WAL repairs.
async fn copy(folder: &Path, prefix: &str, writer: &mut Writer) -> io::Result<()> {
    let mut buffer = vec![0; CHUNK];
    for entry in unless_gone(fs::read_dir(folder))?.into_iter().flatten() {
        let entry = entry?;
        let (path, file_name) = (entry.path(), entry.file_name().to_string_lossy().into_owned());
        let name = format!("{prefix}{file_name}");
        if OMITTED.iter().any(|start| file_name.starts_with(start)) {
            continue;
        }
        if path.is_dir() {
            writer.add_folder(&name)?;
            if !EMPTIED.contains(&name.as_str()) {
                Box::pin(copy(&path, &format!("{name}/"), writer)).await?;
            }
        } else if let Some(mut file) = unless_gone(File::open(&path))? {
            writer.start(&name)?;
            while let length @ 1.. = file.read(&mut buffer)? {
                writer.append(&buffer[..length])?;
                tokio::task::yield_now().await;
            }
        }
    }
    Ok(())
}

fn unless_gone<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}
