//! Recovers a continuous backup in a scratch cluster, and reads that like any shop. So the restore that follows, with
//! all its checks, is the same as from a file. See ADR 76.

mod download;
mod scratch;

use std::path::Path;

use products::lifecycle::{DELETE_IMAGE, IMAGE_OBJECTS, INLINE_IMAGE};
use products::media::image_store::{StoreError, read_object};
use servers::Progress;
use service::Env;
use tokio_util::sync::CancellationToken;

use self::download::{Downloaded, Reader};
use self::scratch::Scratch;
use super::choice::Recovery;
use crate::{
    backup::{self, archive::Archive, encryption::Identities},
    data_folder::DataFolder,
    error::{Error, Result},
    session,
    wire::Settings,
};

/// Returns the shop at the chosen moment. The scratch cluster is in `parent`, and is gone afterwards.
pub async fn open(
    recovery: &Recovery,
    identities: Option<&Identities>,
    parent: &Path,
    stop: &CancellationToken,
    progress: &Progress,
) -> Result<Archive> {
    let scratch = Scratch::create(parent).await?;
    let archive = stop.run_until_cancelled(Box::pin(recover(recovery, identities, &scratch.folder, progress))).await;
    let removed = scratch.remove().await;
    let archive =
        archive.unwrap_or_else(|| Err(Error::failed("the restore was interrupted", "Nothing was changed")))?;
    removed.map(|()| archive)
}

async fn recover(
    recovery: &Recovery,
    identities: Option<&Identities>,
    scratch: &DataFolder,
    progress: &Progress,
) -> Result<Archive> {
    let reader = Reader::new(recovery, identities, scratch, progress).await?;
    reader.check_key().await?;
    let Downloaded { target, moment, context } = reader.download().await?;
    progress.step("replaying the WAL");
    scratch.postgres().recover(&context.password, target, progress).await.map_err(|error| match error {
        servers::Error::Failed { cause, .. } => Error::failed(
            format!("PostgreSQL cannot replay {}: {cause}", recovery.chain.path.display()),
            "Nothing was changed. Try an earlier --at, or a daily backup from --list",
        ),
        other => other.into(),
    })?;
    let settings = Settings::new(Env::map(session::private_environment(scratch, None)?))?;
    let lost_images = inline_images(&settings, &reader, progress).await?;
    progress.step("reading the recovered shop");
    let mut archive = Box::pin(backup::to_archive(&settings, scratch)).await?;
    archive.manifest.taken_at = moment;
    archive.manifest.without_demo = context.without_demo;
    archive.manifest.lost_images = lost_images;
    (archive.jwt_secret, archive.secrets_keys) = (Some(context.jwt_secret), context.secrets_keys);
    Ok(archive)
}

/// Moves the images from the chain, or else from `IMAGES_TO`, into the cluster. Returns those that neither has.
async fn inline_images(settings: &Settings, reader: &Reader<'_>, progress: &Progress) -> Result<Vec<String>> {
    let client = backup::connect(settings, products::SERVICE).await?;
    let (rows, mut lost) = (client.query(IMAGE_OBJECTS, &[]).await?, Vec::new());
    for (done, row) in rows.iter().enumerate() {
        if done % 200 == 0 {
            progress.step(format!("fetching images: {done} of {}", rows.len()));
        }
        let (file, object): (String, &str) = (row.get(0), row.get(1));
        let image = match reader.image(object).await? {
            None => match read_object(settings.tunables.image_bucket.as_ref(), object).await {
                Ok(image) => Some(image.into()),
                Err(StoreError::Lost(_) | StoreError::NoBucket) => None,
                Err(error) => {
                    return Err(Error::failed(
                        error.to_string(),
                        "Try again, or unset IMAGES_TO to go without the image",
                    ));
                }
            },
            copy => copy,
        };
        if let Some(image) = image {
            client.execute(INLINE_IMAGE, &[&file, &image]).await?;
        } else {
            client.execute(DELETE_IMAGE, &[&file]).await?;
            lost.push(file);
        }
    }
    Ok(lost)
}
