//! Keeps a shop's newest base backups, and the WAL that they need.

use chrono::TimeDelta;

use super::chain::{IMAGES, segment_in};
use super::index::{Base, INDEX, Index};
use crate::backup::names::Name;
use crate::error::Result;
use crate::wire::Destination;

/// Deletes the files that the `current` chain's index has dropped. Earlier chains of its series share the rest of `keep`.
pub async fn prune(destination: &Destination, current: &Name, index: &Index, keep: usize) -> Result<()> {
    trim(&destination.within(&current.file), index).await?;
    let mut left = keep.saturating_sub(index.bases.len());
    for name in destination.chains().await?.iter().filter(|name| name.series == current.series && *name < current) {
        let chain = destination.within(&name.file);
        let mut index = match Index::read(&chain).await? {
            // `restore --at` can still use the other files.
            None if left > 0 => continue,
            // A chain that ran beside this one belongs to a copy of the data folder, or to its original.
            Some(index) if index.until > Some(current.time + TimeDelta::seconds(1)) => continue,
            index => index.unwrap_or_default(),
        };
        if index.bases.len() > left {
            index.keep(left);
            index.write(&chain).await?;
        }
        left -= index.bases.len();
        trim(&chain, &index).await?;
        if index.bases.is_empty() {
            let images = chain.within(IMAGES);
            images.create()?;
            for file in images.files().await? {
                images.remove(&file).await?;
            }
            chain.remove(INDEX).await?;
            images.remove_if_empty();
            chain.remove_if_empty();
        }
    }
    Ok(())
}

/// Deletes the base backups and the WAL from before the index's oldest base backup.
async fn trim(chain: &Destination, index: &Index) -> Result<()> {
    let oldest = index.bases().first().map(|base| base.first);
    for file in chain.files().await? {
        let segment = segment_in(&file).or_else(|| Some(Base::parse(&file)?.first));
        if segment.is_some_and(|segment| oldest.is_none_or(|oldest| segment < oldest)) {
            chain.remove(&file).await?;
        }
    }
    Ok(())
}
