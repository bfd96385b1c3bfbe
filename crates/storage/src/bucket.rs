//! The objects under one prefix of a bucket.

use std::error::Error as StdError;
use std::fmt;
use std::path::Path;
use std::sync::Arc;

use chrono::{DateTime, Utc};
use futures_util::TryStreamExt;
use object_store::path::Path as Key;
use object_store::{GetResult, MultipartUpload, ObjectStore, ObjectStoreExt};
use sha2::{Digest, Sha256};
use tokio::fs::File;
use tokio::io::{AsyncReadExt, AsyncWriteExt};

use crate::{Access, Error};

/// Size of an upload's parts, unless the file would need more than S3's limit of [`MAX_PARTS`].
const PART_BYTES: u64 = 8 * 1024 * 1024;
const MAX_PARTS: u64 = 10_000;
const MAX_REASON_CHARS: usize = 200;

/// A bucket with a prefix, to which all names are relative. It is displayed and compared as its URL.
#[derive(Clone)]
pub struct Bucket {
    url: String,
    prefix: Key,
    store: Arc<dyn ObjectStore>,
}

/// A listed object.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Object {
    /// Name, without the prefix.
    pub name: String,
    /// Size in bytes.
    pub size: u64,
    /// When it was written, by the server's clock.
    pub modified: DateTime<Utc>,
}

impl Bucket {
    /// Validates `s3://bucket/prefix` and the settings. Sends no request.
    pub fn open(url: &str, access: &Access) -> Result<Bucket, Error> {
        // A mistyped URL may contain a key, so the message does not repeat it.
        let invalid = || Error::Invalid("an S3 URL must have the form s3://bucket/prefix".to_owned());
        let path = url.strip_prefix("s3://").ok_or_else(invalid)?.trim_end_matches('/');
        let (bucket, prefix) = path.split_once('/').unwrap_or((path, ""));
        let is_name = bucket.starts_with(|first: char| first.is_ascii_alphanumeric())
            && bucket.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._".contains(&byte));
        if !is_name || prefix.starts_with('/') || prefix.contains(['?', '#']) {
            return Err(invalid());
        }
        let prefix = Key::parse(prefix).map_err(|_| invalid())?;
        Ok(Bucket { url: format!("s3://{path}"), prefix, store: Arc::new(access.client(bucket)?) })
    }

    /// Checks that an object can be written, read and deleted.
    pub async fn check(&self) -> Result<(), Error> {
        let name = format!("prost-check-{}", uuid::Uuid::new_v4().simple());
        self.put(&name, b"check".to_vec()).await?;
        let read = self.get(&name).await;
        read.and(self.delete(&name).await)
    }

    /// Writes a small object.
    pub async fn put(&self, name: &str, bytes: Vec<u8>) -> Result<(), Error> {
        self.store.put(&self.key(name)?, bytes.into()).await.map(drop).map_err(self.failure("write", name))
    }

    /// Reads a small object.
    pub async fn get(&self, name: &str) -> Result<Vec<u8>, Error> {
        self.start_reading(name).await?.bytes().await.map(Vec::from).map_err(self.failure("read", name))
    }

    /// Writes a file, with one part in memory at a time. The object appears when it is complete.
    ///
    /// A cancelled upload leaves invisible parts, which only a lifecycle rule of the bucket removes.
    pub async fn upload(&self, name: &str, file: &Path) -> Result<(), Error> {
        let length = tokio::fs::metadata(file).await.map_err(unreadable(file))?.len();
        if length <= PART_BYTES {
            return self.put(name, tokio::fs::read(file).await.map_err(unreadable(file))?).await;
        }
        let mut upload = self.store.put_multipart(&self.key(name)?).await.map_err(self.failure("write", name))?;
        let sent = self.send_parts(name, file, PART_BYTES.max(length.div_ceil(MAX_PARTS)), upload.as_mut()).await;
        if sent.is_err()
            && let Err(error) = upload.abort().await.map_err(self.failure("remove the parts of", name))
        {
            tracing::warn!(%error, "a failed upload was not cleaned up");
        }
        sent
    }

    async fn send_parts(
        &self,
        name: &str,
        path: &Path,
        part_bytes: u64,
        upload: &mut dyn MultipartUpload,
    ) -> Result<(), Error> {
        let mut file = File::open(path).await.map_err(unreadable(path))?;
        loop {
            let mut part = Vec::new();
            if (&mut file).take(part_bytes).read_to_end(&mut part).await.map_err(unreadable(path))? == 0 {
                return upload.complete().await.map(drop).map_err(self.failure("write", name));
            }
            upload.put_part(part.into()).await.map_err(self.failure("write", name))?;
        }
    }

    /// Streams an object into a file.
    pub async fn download(&self, name: &str, file: &mut File) -> Result<(), Error> {
        let unwritable = |error: std::io::Error| Error::Failed(format!("cannot save {self}/{name}: {error}"));
        let mut chunks = self.start_reading(name).await?.into_stream();
        while let Some(chunk) = chunks.try_next().await.map_err(self.failure("read", name))? {
            file.write_all(&chunk).await.map_err(unwritable)?;
        }
        file.flush().await.map_err(unwritable)
    }

    /// Streams an object, and returns its SHA-256 in hexadecimal.
    pub async fn sha256(&self, name: &str) -> Result<String, Error> {
        let mut chunks = self.start_reading(name).await?.into_stream();
        let mut digest = Sha256::new();
        while let Some(chunk) = chunks.try_next().await.map_err(self.failure("read", name))? {
            digest.update(&chunk);
        }
        Ok(hex::encode(digest.finalize()))
    }

    /// Lists the objects directly under the prefix.
    pub async fn list(&self) -> Result<Vec<Object>, Error> {
        let listed = self.store.list_with_delimiter(Some(&self.prefix)).await.map_err(self.failure("list", ""))?;
        // Providers' consoles create a folder as an empty object with the folder's name.
        let objects = listed.objects.into_iter().filter(|object| object.location != self.prefix).filter_map(|object| {
            Some(Object {
                name: object.location.filename()?.to_owned(),
                size: object.size,
                modified: object.last_modified,
            })
        });
        Ok(objects.collect())
    }

    /// Lists the folders directly under the prefix.
    pub async fn folders(&self) -> Result<Vec<String>, Error> {
        let listed = self.store.list_with_delimiter(Some(&self.prefix)).await.map_err(self.failure("list", ""))?;
        Ok(listed.common_prefixes.iter().filter_map(Key::filename).map(str::to_owned).collect())
    }

    /// Returns a folder under the prefix.
    #[must_use]
    pub fn within(&self, folder: &str) -> Bucket {
        let prefix = self.prefix.parts().chain([folder.into()]).collect();
        Bucket { url: format!("{self}/{folder}"), prefix, ..self.clone() }
    }

    /// Deletes an object, if it exists.
    pub async fn delete(&self, name: &str) -> Result<(), Error> {
        match self.store.delete(&self.key(name)?).await {
            Err(object_store::Error::NotFound { .. }) => Ok(()),
            deleted => deleted.map_err(self.failure("delete", name)),
        }
    }

    async fn start_reading(&self, name: &str) -> Result<GetResult, Error> {
        self.store.get(&self.key(name)?).await.map_err(self.failure("read", name))
    }

    fn key(&self, name: &str) -> Result<Key, Error> {
        let key = Key::parse(format!("{}/{name}", self.prefix)).ok().filter(|key| *key != self.prefix);
        key.ok_or_else(|| Error::Invalid(format!("{name:?} is not a valid object name")))
    }

    fn failure(&self, action: &str, name: &str) -> impl Fn(object_store::Error) -> Error {
        move |error| {
            let message = format!("cannot {action} {self}/{name}: {}", reason(&error));
            match error {
                object_store::Error::NotFound { .. } => Error::NotFound(message),
                _ => Error::Failed(message),
            }
        }
    }
}

fn unreadable(file: &Path) -> impl Fn(std::io::Error) -> Error {
    move |error| Error::Failed(format!("cannot read {}: {error}", file.display()))
}

/// Returns the root cause. Of an S3 error document it keeps only the code, as the rest can repeat the session token.
fn reason(mut error: &dyn StdError) -> String {
    while let Some(source) = error.source() {
        error = source;
    }
    let text = error.to_string();
    let code = text.split_once("<Code>").and_then(|(_, rest)| rest.split_once("</Code>"));
    code.map_or(text.as_str(), |(code, _)| code).chars().take(MAX_REASON_CHARS).collect()
}

impl fmt::Display for Bucket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.url)
    }
}

impl fmt::Debug for Bucket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.url)
    }
}

impl PartialEq for Bucket {
    fn eq(&self, other: &Bucket) -> bool {
        self.url == other.url
    }
}

impl Eq for Bucket {}
