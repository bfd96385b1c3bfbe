//! Fetches, decrypts and verifies the backup to restore.

use std::path::Path;

use servers::Progress;
use tokio_util::sync::CancellationToken;

use super::choice::{self, Choice};
use super::recovery;
use crate::{
    backup::archive::{Archive, Source},
    backup::encryption::{Identities, is_encrypted},
    backup::partial::scratch_folder,
    data_folder::DataFolder,
    error::Result,
    operator,
    wire::Destination,
};

/// An opened backup.
pub struct Opened {
    /// Its contents.
    pub archive: Archive,
    /// The arguments that select it again.
    pub name: String,
    /// Cancelled by Ctrl-C, if opening has taken over that signal.
    pub stop: Option<CancellationToken>,
}

/// Opens the backup that was chosen in `place`, and verifies all of it.
pub async fn open(
    place: &Path,
    choice: Choice,
    identity: Option<&Path>,
    folder: &DataFolder,
    progress: &Progress,
) -> Result<Opened> {
    let identities = identity.map(Identities::read).transpose()?;
    let scratch = scratch_folder(Some(folder).filter(|folder| !folder.gives_way_to_environment()));
    match choice {
        Choice::Recovery(recovery) => {
            let stop = operator::stop_on_signal()?;
            let archive = Box::pin(recovery::open(&recovery, identities.as_ref(), &scratch, &stop, progress)).await?;
            let name =
                format!("{} {}", recovery.chain.path.display(), super::moment::option(archive.manifest.taken_at));
            Ok(Opened { archive, name, stop: Some(stop) })
        }
        Choice::File(path) => {
            progress.step(format!("checking {}", path.display()));
            let archive = open_file(&path, identities.as_ref(), &scratch).await?;
            if let Some(chain) = archive.manifest.continued_in.as_ref().filter(|_| path != place) {
                choice::check_newest(place, &path, chain, archive.manifest.taken_at).await?;
            }
            Ok(Opened { archive, name: path.display().to_string(), stop: None })
        }
    }
}

async fn open_file(path: &Path, identities: Option<&Identities>, scratch: &Path) -> Result<Archive> {
    let (place, name) = Destination::of_file(path)?;
    let file = place.open(&name, scratch).await?;
    let source: Box<dyn Source> = if is_encrypted(&file) {
        Identities::required(identities, path)?.decrypt(file, path)?
    } else {
        Identities::unused(identities);
        Box::new(file)
    };
    Archive::read(source, path)
}
