//! Images in a bucket are backed up as if they were in PostgreSQL. So a restore needs no bucket, and the restored shop
//! knows no object that it could delete. See ADR 66.

use futures_util::stream::BoxStream;
use futures_util::{StreamExt, TryStreamExt};
use hyper::body::Bytes;
use products::lifecycle::IMAGES;
use products::media::image_store::{StoreError, copy_text, read_object};
use storage::Bucket;
use tokio_postgres::CopyOutStream;

use crate::error::{Error, Result};
use crate::wire::Settings;

const CONCURRENT_READS: usize = 8;
/// A null in the text format of `COPY`.
const NULL: &[u8] = br"\N";

/// Positions of columns in a row of [`IMAGES`].
#[derive(Clone, Copy)]
struct Positions {
    file: usize,
    bytes: usize,
    object: usize,
}

/// A row to back up.
pub enum Row {
    /// Its line in the text format of `COPY`.
    Line(Bytes),
    /// The file name of an image whose object is missing or damaged.
    LostImage(String),
}

/// Returns a table's rows, with each image's bytes in place of its object's name.
pub fn inline(
    rows: CopyOutStream,
    bucket: Option<&Bucket>,
    service: &str,
    table: &str,
    columns: &[String],
) -> BoxStream<'static, Result<Row>> {
    let rows = rows.map_err(Error::from);
    let positions = ["file", "bytes", "object"].map(|name| columns.iter().position(|column| column == name));
    let (products::SERVICE, IMAGES, [Some(file), Some(bytes), Some(object)]) = (service, table, positions) else {
        return rows.map_ok(Row::Line).boxed();
    };
    let (bucket, positions) = (bucket.cloned(), Positions { file, bytes, object });
    rows.map_ok(move |row| inline_row(row, bucket.clone(), positions)).try_buffered(CONCURRENT_READS).boxed()
}

async fn inline_row(row: Bytes, bucket: Option<Bucket>, at: Positions) -> Result<Row> {
    // `COPY` escapes the tabs and newlines within a value.
    let mut values: Vec<&[u8]> = row.strip_suffix(b"\n").unwrap_or(&row).split(|byte| *byte == b'\t').collect();
    if values[at.object] == NULL {
        return Ok(Row::Line(row));
    }
    let file = String::from_utf8_lossy(values[at.file]).into_owned();
    let image = match read_object(bucket.as_ref(), &String::from_utf8_lossy(values[at.object])).await {
        Ok(image) => image,
        Err(StoreError::Lost(_)) => return Ok(Row::LostImage(file)),
        Err(error) => {
            let fix = "A backup reads the image bucket, so it needs the shop's IMAGES_TO and AWS_* variables";
            return Err(Error::failed(format!("cannot back up the image {file}: {error}"), fix));
        }
    };
    let encoded = copy_text(&image);
    values[at.bytes] = encoded.as_bytes();
    values[at.object] = NULL;
    let mut line = values.join(&b'\t');
    line.push(b'\n');
    Ok(Row::Line(line.into()))
}

/// Returns the lines to print after a restore, if the shop uses a bucket.
pub fn advice(settings: &Settings) -> String {
    settings.tunables.image_bucket.as_ref().map_or_else(String::new, |bucket| {
        format!(
            "The images are now in PostgreSQL, and this shop neither reads nor deletes the old objects in {bucket}.\n\
             To move them out again, see docs/operators/deploy.md#images-in-a-bucket.\n"
        )
    })
}
