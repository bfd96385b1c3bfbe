//! Storing, listing and fetching backups in a folder or a bucket.

use std::fs::{self, DirBuilder, File};
use std::io::{self, ErrorKind, Seek, Write};
use std::os::unix::fs::DirBuilderExt;
use std::path::Path;

use service::Env;
use storage::{Access, Bucket};

use super::names::Name;
use super::partial::Partial;
use crate::error::{Error, Result};
use crate::wire::Destination;

fn refused(error: storage::Error) -> Error {
    Error::failed(error.to_string(), "Check the bucket and its access key, in AWS_* or in the console")
}

fn as_url(path: &Path) -> Option<&str> {
    path.to_str().filter(|text| text.contains("://"))
}

/// Whether a command's argument names one file, and not a folder or a bucket's prefix.
pub fn is_file(path: &Path) -> bool {
    as_url(path).map_or_else(|| !path.is_dir(), |url| url.ends_with(".zip") || url.ends_with(".age"))
}

impl Destination {
    /// Returns the folder or S3 URL that a command's argument names.
    pub fn at(path: &Path) -> Result<Destination> {
        let Some(url) = as_url(path) else { return Ok(Destination::Folder(path.to_owned())) };
        let access = Access::read(&|name| Env::process().get(name));
        Bucket::open(url, &access).map(Destination::Bucket).map_err(refused)
    }

    /// Splits the path or S3 URL of a file into its place and its name.
    pub fn of_file(path: &Path) -> Result<(Destination, String)> {
        let name = path.file_name().and_then(|name| name.to_str());
        let parent = path.parent().filter(|parent| is_file(path) && as_url(parent).is_some() == as_url(path).is_some());
        let (Some(parent), Some(name)) = (parent, name) else {
            return Err(Error::Usage("name a file, such as shop.zip or s3://bucket/shop.zip".to_owned()));
        };
        let parent = if parent.as_os_str().is_empty() { Path::new(".") } else { parent };
        Ok((Destination::at(parent)?, name.to_owned()))
    }

    /// Creates the folder if it is missing.
    pub fn create(&self) -> Result<()> {
        let Destination::Folder(folder) = self else { return Ok(()) };
        DirBuilder::new().recursive(true).mode(0o700).create(folder).map_err(Error::system(format!("creating {self}")))
    }

    /// Returns a folder inside this one.
    #[must_use]
    pub fn within(&self, name: &str) -> Destination {
        match self {
            Destination::Folder(folder) => Destination::Folder(folder.join(name)),
            Destination::Bucket(bucket) => Destination::Bucket(bucket.within(name)),
        }
    }

    /// Returns the local folder in which a file waits for [`Destination::store`].
    pub fn staging<'a>(&'a self, scratch: &'a Path) -> &'a Path {
        match self {
            Destination::Folder(folder) => folder,
            Destination::Bucket(_) => scratch,
        }
    }

    /// Lists the folders inside.
    pub async fn folders(&self) -> Result<Vec<String>> {
        match self {
            Destination::Folder(folder) => {
                Ok(self.files().await?.into_iter().filter(|name| folder.join(name).is_dir()).collect())
            }
            Destination::Bucket(bucket) => bucket.folders().await.map_err(refused),
        }
    }

    /// Lists the files, and on a disk also the folders.
    pub async fn files(&self) -> Result<Vec<String>> {
        match self {
            Destination::Folder(folder) => {
                let name =
                    |entry: io::Result<fs::DirEntry>| entry.map(|it| it.file_name().to_string_lossy().into_owned());
                let names = fs::read_dir(folder).and_then(|entries| entries.map(name).collect());
                names.map_err(Error::system(format!("listing {self}")))
            }
            Destination::Bucket(bucket) => {
                Ok(bucket.list().await.map_err(refused)?.into_iter().map(|object| object.name).collect())
            }
        }
    }

    /// Whether a file has this name.
    pub async fn has(&self, name: &str) -> Result<bool> {
        match self {
            Destination::Folder(folder) => Ok(folder.join(name).symlink_metadata().is_ok()),
            Destination::Bucket(_) => Ok(self.files().await?.iter().any(|file| file == name)),
        }
    }

    /// Lists the automatic backups, newest first.
    pub async fn list(&self) -> Result<Vec<Name>> {
        Ok(newest_first(&self.files().await?, |name| !name.is_chain()))
    }

    /// Lists the chains of continuous backup, newest first.
    pub async fn chains(&self) -> Result<Vec<Name>> {
        Ok(newest_first(&self.folders().await?, Name::is_chain))
    }

    /// Reads a small file, if it exists.
    pub async fn get(&self, name: &str) -> Result<Option<Vec<u8>>> {
        match self {
            Destination::Folder(folder) => match fs::read(folder.join(name)) {
                Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
                read => read.map(Some).map_err(Error::system(format!("reading {self}/{name}"))),
            },
            Destination::Bucket(bucket) => match bucket.get(name).await {
                Err(storage::Error::NotFound(_)) => Ok(None),
                read => read.map(Some).map_err(refused),
            },
        }
    }

    /// Replaces a small file atomically.
    pub async fn put(&self, name: &str, bytes: Vec<u8>) -> Result<()> {
        match self {
            Destination::Folder(folder) => {
                let file = Partial::create(folder).and_then(|mut file| file.write_all(&bytes).map(|()| file));
                self.store(name, file.map_err(Error::system(format!("writing {self}/{name}")))?).await
            }
            Destination::Bucket(bucket) => bucket.put(name, bytes).await.map_err(refused),
        }
    }

    /// Stores a complete file and reads it back. For a folder, the file must be in it already.
    pub async fn store(&self, name: &str, mut file: Partial) -> Result<()> {
        let unwritable = || Error::system(format!("writing {self}/{name}"));
        let sha256 = file.verify().map_err(unwritable())?;
        let Destination::Bucket(bucket) = self else { return file.rename(name).map_err(unwritable()) };
        bucket.upload(name, file.path()).await.map_err(refused)?;
        let failure = match bucket.sha256(name).await {
            Ok(stored) if stored == sha256 => return Ok(()),
            Ok(_) => Error::failed(format!("{self}/{name} differs from what was sent"), "Check the storage server"),
            Err(error) => refused(error),
        };
        // An unverified object would count as a backup.
        match bucket.delete(name).await {
            Ok(()) => Err(failure),
            Err(error) => Err(Error::failed(failure.to_string(), format!("Delete the unverified file ({error})"))),
        }
    }

    /// Opens a file. An object is downloaded to a nameless file in `scratch`.
    pub async fn open(&self, name: &str, scratch: &Path) -> Result<File> {
        match self {
            Destination::Folder(folder) => {
                File::open(folder.join(name)).map_err(Error::system(format!("opening {self}/{name}")))
            }
            Destination::Bucket(bucket) => {
                let unwritable = || Error::system(format!("downloading to {}", scratch.display()));
                let file = Partial::create(scratch).and_then(|file| file.handle()).map_err(unwritable())?;
                let mut file = tokio::fs::File::from_std(file);
                bucket.download(name, &mut file).await.map_err(refused)?;
                let mut file = file.into_std().await;
                file.rewind().map_err(unwritable())?;
                Ok(file)
            }
        }
    }

    /// Deletes backups, given newest first. Starts with the oldest, because a bucket may still protect the others.
    pub async fn delete(&self, names: &[&Name]) -> Result<()> {
        for Name { file, .. } in names.iter().rev() {
            self.remove(file).await?;
        }
        Ok(())
    }

    /// Deletes a file, if it exists.
    pub async fn remove(&self, file: &str) -> Result<()> {
        match self {
            Destination::Folder(folder) => match fs::remove_file(folder.join(file)) {
                Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
                removed => removed.map_err(Error::system(format!("deleting {self}/{file}"))),
            },
            Destination::Bucket(bucket) => bucket.delete(file).await.map_err(refused),
        }
    }

    /// Deletes the folder itself, unless it has other files. A bucket's folder vanishes with its last object.
    pub fn remove_if_empty(&self) {
        if let Destination::Folder(folder) = self {
            drop(fs::remove_dir(folder));
        }
    }
}

fn newest_first(files: &[String], is_wanted: fn(&Name) -> bool) -> Vec<Name> {
    let mut names: Vec<Name> = files.iter().filter_map(|file| Name::parse(file)).filter(is_wanted).collect();
    names.sort_by(|one, other| other.cmp(one));
    names
}
