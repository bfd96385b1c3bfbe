//! `prost images`: shows where the images are stored, and moves or deletes them.

use products::lifecycle::{COMPACT_IMAGES, DELETE_IMAGE};
use products::media::image_store::{ImageStore, Place, StoreError, Usage};
use products_client::UPLOADS;
use servers::Progress;

use crate::{
    backup::connect,
    data_folder::DataFolder,
    error::{Error, Result},
    operator,
    session::{self, Needs},
    terminal, wire,
};

/// Options of `images`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Clone, clap::Subcommand)]
enum Action {
    /// Count the images in PostgreSQL and in the bucket; each MiB of a product's file counts as one
    Status,
    /// Move the images while the shop runs; repeat the command to resume
    Move {
        /// Destination of the images
        #[arg(long, value_name = "PLACE")]
        to: Target,
    },
    /// Free the disk space of images that have left PostgreSQL; blocks requests for images meanwhile
    Compact,
    /// Delete an image that the bucket has lost
    Delete {
        /// The image's file name
        name: String,
        #[command(flatten)]
        confirmation: operator::Confirmation,
    },
}

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
enum Target {
    /// The bucket in IMAGES_TO
    Bucket,
    /// PostgreSQL
    Database,
}

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    if let Action::Delete { name, confirmation } = &options.action {
        confirmation.require(&format!("Permanently delete {name}, even if the bucket still has it?"))?;
    }
    session::run(&folder, Needs::Databases, async |settings, progress| {
        let store = wire::image_store(settings).await?;
        match &options.action {
            Action::Status => {}
            Action::Move { to } => Box::pin(move_all(&store, *to, progress)).await?,
            Action::Compact => connect(settings, products::SERVICE).await?.batch_execute(COMPACT_IMAGES).await?,
            Action::Delete { name, .. } => {
                let file = name.strip_prefix(UPLOADS).unwrap_or(name);
                if connect(settings, products::SERVICE).await?.execute(DELETE_IMAGE, &[&file]).await? == 0 {
                    let fix = "Use the name that the failed backup or move printed";
                    return Err(Error::failed(format!("no image in the bucket is named {name}"), fix));
                }
            }
        }
        let Usage { in_database, in_bucket } = store.usage().await?;
        terminal::finish(progress);
        terminal::print(&format!("Images in PostgreSQL: {in_database}\nImages in the bucket: {in_bucket}\n"))
    })
    .await
}

async fn move_all(store: &ImageStore, to: Target, progress: &Progress) -> Result<()> {
    let place = match to {
        Target::Bucket => Place::Bucket,
        Target::Database => Place::Database,
    };
    progress.step("moving images");
    let report = |images: u64| progress.step(format!("moving images: {images} done"));
    let moved = operator::stop_on_signal()?.run_until_cancelled(store.move_to(place, &report)).await;
    let moved = moved.ok_or_else(|| Error::failed("the move was interrupted", "Run it again to resume"))?;
    let moved = moved.map_err(|error| {
        let fix = match error {
            StoreError::NoBucket | StoreError::OtherBucket(_) => {
                "Start the shop with IMAGES_TO and the AWS_* variables, and give this command the same values"
            }
            _ => "No image was lost. Correct the cause, and run the command again to resume",
        };
        Error::failed(error.to_string(), fix)
    })?;
    terminal::finish(progress);
    terminal::print(&format!("Images moved: {}\n", moved.images))?;
    for file in &moved.lost {
        terminal::print(&format!("Missing or damaged: {UPLOADS}{file}\n"))?;
    }
    if moved.lost.is_empty() {
        return Ok(());
    }
    Err(Error::failed(
        "the bucket has lost images",
        "Upload or delete them: see docs/operators/deploy.md#images-in-a-bucket",
    ))
}
