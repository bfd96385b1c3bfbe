//! Fetches and verifies the pieces of a chain that one moment needs.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{BufReader, Read, Seek, Write};
use std::path::Path;
use std::pin::pin;

use chrono::{DateTime, Utc};
use futures_util::{StreamExt, stream};
use servers::{Progress, RecoveryTarget};
use zip::ZipArchive;

use crate::{
    backup::archive::{CHUNK, Source, Zip, read_small},
    backup::continuous::chain::{CONTEXT, Context, IMAGES, segment_in, wal_piece},
    backup::continuous::index::{Base, INDEX},
    backup::continuous::wal::{Mark, Segment},
    backup::{encryption::Identities, partial},
    data_folder::DataFolder,
    error::{Error, Result},
    operator,
    restore::choice::{Recovery, incomplete},
    restore::moment,
    terminal,
    wire::Destination,
};

const CONCURRENT_DOWNLOADS: usize = 8;

/// The files are in place.
pub struct Downloaded {
    /// PostgreSQL's recovery target.
    pub target: RecoveryTarget,
    /// The time that this is.
    pub moment: DateTime<Utc>,
    /// The state outside PostgreSQL then.
    pub context: Context,
}

/// Why a piece was not unpacked.
enum Failure {
    /// It is missing or damaged, as the text says.
    Broken(String),
    /// The network or the disk failed, which says nothing about the piece.
    Other(Error),
}

impl From<Error> for Failure {
    fn from(error: Error) -> Failure {
        Failure::Other(error)
    }
}

/// A piece, and its path for messages.
struct Piece(Zip, String);

fn damaged<E: std::fmt::Display>(path: &str) -> impl Fn(E) -> Failure {
    move |error| Failure::Broken(format!("{path} is damaged ({error})"))
}

/// Reads one chain into a scratch folder.
pub struct Reader<'a> {
    recovery: &'a Recovery,
    files: BTreeSet<String>,
    /// `None` if the chain is not encrypted.
    identities: Option<&'a Identities>,
    scratch: &'a DataFolder,
    progress: &'a Progress,
}

impl<'a> Reader<'a> {
    /// Lists the chain.
    pub async fn new(
        recovery: &'a Recovery,
        identities: Option<&'a Identities>,
        scratch: &'a DataFolder,
        progress: &'a Progress,
    ) -> Result<Reader<'a>> {
        let chain = &recovery.chain;
        let mut files = BTreeSet::from_iter(chain.place.files().await?);
        if chain.place.folders().await?.iter().any(|folder| folder == IMAGES) {
            files.extend(chain.place.within(IMAGES).files().await?);
        }
        let by_names = || files.iter().any(|file| file.ends_with(".age"));
        let identities = if chain.index.as_ref().map_or_else(by_names, |index| index.encrypted) {
            Some(Identities::required(identities, &chain.path)?)
        } else {
            Identities::unused(identities);
            None
        };
        Ok(Reader { recovery, files, identities, scratch, progress })
    }

    /// Unpacks a base backup and its WAL. If the newest is broken, an earlier one may reach the same moment.
    pub async fn download(&self) -> Result<Downloaded> {
        let Recovery { chain, at, fallback } = self.recovery;
        let (mut broken, mut reached) = (BTreeSet::new(), None);
        for base in chain.bases.iter().rev().filter(|base| at.is_none_or(|at| base.from <= at)) {
            match self.download_from(base, &mut reached).await {
                Ok(downloaded) => {
                    for piece in broken {
                        terminal::print_stderr(&format!("warning: {piece}. An earlier base backup replaces it"));
                    }
                    return Ok(downloaded);
                }
                Err(Failure::Broken(piece)) => broken.insert(piece),
                Err(Failure::Other(error)) => return Err(error),
            };
            if reached.is_some() {
                break;
            }
        }
        let own = reached.map(|mark| (mark.at, format!("{} {}", chain.path.display(), moment::option(mark.at))));
        Err(incomplete(Vec::from_iter(broken).join("\n  "), own.max(fallback.clone())))
    }

    /// Sets `reached` to each mark that the unpacked files reach.
    async fn download_from(&self, base: &Base, reached: &mut Option<Mark>) -> Result<Downloaded, Failure> {
        let Recovery { chain, at, .. } = self.recovery;
        let data = self.scratch.postgres().begin_recovery(self.progress).await.map_err(Error::from)?;
        self.progress.step(format!("fetching the base backup of {} UTC", operator::time(base.from)));
        unpack(&mut self.open(&chain.place, &base.to_string()).await?, &data).await?;

        // A shop that died between a WAL file and its index has stored more than the index says.
        let listed = self.files.iter().filter_map(|file| segment_in(file)).max();
        let last = listed.max(chain.index.as_ref().and_then(|index| index.last_segment()));
        let all = std::iter::successors(Some(base.first), |segment| Some(segment.next()));
        let fetch = async |segment: Segment| (segment, self.open(&chain.place, &wal_piece(segment)).await);
        let pieces = stream::iter(all.take_while(|segment| Some(*segment) <= last)).map(|it| Box::pin(fetch(it)));
        let (mut pieces, mut newest) = (pin!(pieces.buffered(CONCURRENT_DOWNLOADS).enumerate()), None);
        while let Some((done, (segment, piece))) = pieces.next().await {
            if done % 100 == 0 {
                let time = operator::time(reached.map_or(base.from, |mark| mark.at));
                self.progress.step(format!("fetching the WAL after {time} UTC"));
            }
            let mut piece = piece?;
            let Piece(zip, path) = &mut piece;
            zip.index_for_name(&format!("pg_wal/{segment}")).ok_or("it has another file").map_err(damaged(path))?;
            let context = read_small(zip, CONTEXT).map_err(damaged(path))?;
            let context: Context = json::from_str(&context).map_err(damaged(path))?;
            unpack(&mut piece, &data).await?;
            *reached = context.mark.filter(|mark| mark.at >= base.from).or(*reached);
            if let Some(at) = at.filter(|at| reached.is_some_and(|mark| *at <= mark.at)) {
                let target = RecoveryTarget::Time(at.format("%Y-%m-%d %H:%M:%S%.6f+00").to_string());
                return Ok(Downloaded { target, moment: at, context });
            }
            newest = Some(context);
        }
        let (Some(until), Some(mark), Some(context)) = (chain.until(), *reached, newest) else {
            let text = format!("{}/{INDEX} is missing or damaged, so the backup's end is unknown", chain.place);
            return Err(Failure::Broken(text));
        };
        // The shop was idle after the last mark.
        Ok(Downloaded { target: RecoveryTarget::Lsn(mark.lsn), moment: at.unwrap_or(until.max(mark.at)), context })
    }

    /// Returns the copy of an image's object, or warns that it is broken.
    pub async fn image(&self, object: &str) -> Result<Option<Vec<u8>>> {
        let piece = self.open(&self.recovery.chain.place.within(IMAGES), object).await;
        let image = piece.and_then(|Piece(mut zip, path)| {
            let mut image = Vec::new();
            zip.by_name(object).map_err(damaged(&path))?.read_to_end(&mut image).map_err(damaged(&path))?;
            Ok(image)
        });
        match image {
            Ok(image) => Ok(Some(image)),
            Err(Failure::Broken(piece)) => {
                terminal::print_stderr(&format!("warning: {piece}"));
                Ok(None)
            }
            Err(Failure::Other(error)) => Err(error),
        }
    }

    async fn open(&self, place: &Destination, name: &str) -> Result<Piece, Failure> {
        let name = format!("{name}.zip{}", if self.identities.is_some() { ".age" } else { "" });
        let path = format!("{place}/{name}");
        if !self.files.contains(&name) {
            return Err(Failure::Broken(format!("{path} is missing")));
        }
        let file = Box::pin(place.open(&name, self.scratch.path())).await?;
        let source: Box<dyn Source> = match self.identities {
            Some(identities) => identities.try_decrypt(file).map_err(damaged(&path))?,
            None => Box::new(file),
        };
        let zip = ZipArchive::new(BufReader::new(source)).map_err(damaged(&path))?;
        Ok(Piece(zip, path))
    }

    /// Fails if the key opens neither the first nor the last WAL piece. One piece alone could be damaged.
    pub async fn check_key(&self) -> Result<()> {
        let (Some(identities), chain) = (self.identities, &self.recovery.chain) else { return Ok(()) };
        let (mut pieces, mut opened) = (self.files.iter().filter(|file| segment_in(file).is_some()), Ok(()));
        for name in [pieces.next(), pieces.next_back()].into_iter().flatten() {
            let file = Box::pin(chain.place.open(name, self.scratch.path())).await?;
            match identities.try_decrypt(file) {
                Err(age::DecryptError::NoMatchingKeys) => opened = Err(Identities::wrong(&chain.path)),
                _ => return Ok(()),
            }
        }
        opened
    }
}

/// Writes a piece's entries to `folder`. Zeros take no space, since a quiet shop's WAL files are nearly empty.
async fn unpack(Piece(zip, path): &mut Piece, folder: &Path) -> Result<(), Failure> {
    let (mut buffer, zeros) = (vec![0; CHUNK], vec![0; CHUNK]);
    for position in 0..zip.len() {
        let mut entry = zip.by_index(position).map_err(damaged(path))?;
        let target = folder.join(entry.enclosed_name().ok_or("it has an invalid name").map_err(damaged(path))?);
        let unwritable = |error| Error::system(format!("writing {}", target.display()))(error);
        if entry.is_dir() {
            fs::create_dir_all(&target).map_err(unwritable)?;
            continue;
        }
        let mut file = File::create(&target).map_err(unwritable)?;
        // The archive checks an entry's CRC at its end.
        while let length @ 1.. = entry.read(&mut buffer).map_err(damaged(path))? {
            if buffer[..length] == zeros[..length] {
                file.seek_relative(length as i64).map_err(unwritable)?;
            } else {
                partial::ensure_room(&file, folder)
                    .and_then(|()| file.write_all(&buffer[..length]))
                    .map_err(unwritable)?;
            }
        }
        file.stream_position().and_then(|length| file.set_len(length)).map_err(unwritable)?;
        tokio::task::yield_now().await;
    }
    Ok(())
}
