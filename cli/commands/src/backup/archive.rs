//! The backup file: a ZIP archive with a manifest, and each table's rows in the text format of `COPY`.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, BufReader, BufWriter, Read, Seek, Write};
use std::path::Path;

use chrono::{DateTime, NaiveDate, Utc};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipArchive, ZipWriter};

use super::partial::Partial;
use crate::error::{Error, Result};

/// Version of the file format. Raise it if an earlier release would misread a file.
pub const FORMAT: u32 = 1;
/// Bytes that are compressed or sent at once.
pub const CHUNK: usize = 64 * 1024;

const MANIFEST: &str = "manifest.json";
const JWT_SECRET: &str = "jwt-secret";
const SECRETS_KEYS: &str = "secrets-keys";
/// Size limit of the entries that are read into memory.
const SMALL_ENTRY: u64 = 16 * 1024 * 1024;

/// Description of a backup's contents.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Manifest {
    /// Version of the file format.
    pub format: u32,
    /// Version of Prost that wrote the file.
    pub prost: String,
    /// When the first snapshot was taken, by the database's clock.
    pub taken_at: DateTime<Utc>,
    /// Whether the shop had messages on RabbitMQ.
    pub used_broker: bool,
    /// Whether the shop must not get demo data.
    pub without_demo: bool,
    /// Whether the file contains the secret that signs tokens and order links.
    pub has_jwt_secret: bool,
    /// The [`fingerprint`] of that secret, if the file lacks it. Backups before 0.5.0 have none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub jwt_secret_fingerprint: Option<String>,
    /// The schemas by service name, since schema names depend on the deployment.
    pub schemas: BTreeMap<String, Schema>,
    /// File names of the images that are left out, because their objects are lost.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lost_images: Vec<String>,
    /// The chain of continuous backup that has the later changes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub continued_in: Option<String>,
}

/// One service's data.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Schema {
    /// Checksums of the applied migrations, from version 1 on.
    pub migrations: Vec<String>,
    /// The days for which the event log has a partition.
    pub event_days: Vec<NaiveDate>,
    /// The last value of each sequence that has been used.
    pub sequences: BTreeMap<String, i64>,
    /// The tables.
    pub tables: Vec<Table>,
}

/// One table's data.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Table {
    /// Name, without the schema.
    pub name: String,
    /// The stored columns. Generated ones are left out.
    pub columns: Vec<String>,
    /// Number of rows.
    pub rows: u64,
    /// SHA-256 of the uncompressed rows.
    pub sha256: String,
}

impl Manifest {
    /// Returns the number of orders, including failed ones.
    pub fn orders(&self) -> u64 {
        let tables = self.schemas.get(orders::SERVICE).into_iter().flat_map(|schema| &schema.tables);
        tables.filter(|table| table.name == orders::lifecycle::ORDERS).map(|table| table.rows).sum()
    }

    /// Names the first few lost images, if there are any.
    pub fn lost_images_warning(&self) -> Option<String> {
        let named = self.lost_images.chunks(3).next()?.join(", ");
        let count = crate::operator::counted(self.lost_images.len(), "lost image");
        let more = if self.lost_images.len() > 3 { ", …" } else { "" };
        Some(format!("the backup lacks {count}, which must be uploaded again: {named}{more}"))
    }

    /// Returns the number of rows in all tables.
    pub fn rows(&self) -> u64 {
        self.schemas.values().flat_map(|schema| &schema.tables).map(|table| table.rows).sum()
    }
}

/// Returns a hash by which a restore recognises the signing secret.
pub fn fingerprint(jwt_secret: &str) -> String {
    hex::encode(Sha256::digest(format!("prost backup\n{}", jwt_secret.trim())))
}

fn entry(service: &str, table: &str) -> String {
    format!("{service}/{table}.copy")
}

/// A backup being written.
pub struct Writer {
    zip: ZipWriter<BufWriter<Partial>>,
    digest: Sha256,
}

impl Writer {
    /// Starts an archive in an empty file.
    pub fn new(file: Partial) -> Writer {
        Writer { zip: ZipWriter::new(BufWriter::new(file)), digest: Sha256::new() }
    }

    /// Adds an empty folder.
    pub fn add_folder(&mut self, name: &str) -> io::Result<()> {
        self.zip.add_directory(name, SimpleFileOptions::default().unix_permissions(0o700)).map_err(io::Error::other)
    }

    /// Starts an entry.
    pub fn start(&mut self, name: &str) -> io::Result<()> {
        let options = SimpleFileOptions::default()
            .compression_method(CompressionMethod::Deflated)
            .compression_level(Some(3))
            .unix_permissions(0o600)
            .large_file(true);
        self.digest = Sha256::new();
        self.zip.start_file(name, options).map(drop).map_err(io::Error::other)
    }

    /// Starts a table's entry.
    pub fn start_table(&mut self, service: &str, table: &str) -> io::Result<()> {
        self.start(&entry(service, table))
    }

    /// Appends to the current entry.
    pub fn append(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.digest.update(bytes);
        self.zip.write_all(bytes)
    }

    /// Returns the checksum of the current entry.
    pub fn sha256(&self) -> String {
        hex::encode(self.digest.clone().finalize())
    }

    /// Completes the archive, and returns its file.
    pub fn finish(
        mut self,
        manifest: &Manifest,
        jwt_secret: Option<&str>,
        secrets_keys: Option<&str>,
    ) -> io::Result<Partial> {
        for (name, secret) in [(JWT_SECRET, jwt_secret), (SECRETS_KEYS, secrets_keys)] {
            if let Some(secret) = secret {
                self.start(name)?;
                self.append(secret.as_bytes())?;
            }
        }
        self.start(MANIFEST)?;
        self.append(&serde_json::to_vec_pretty(manifest)?)?;
        self.close()
    }

    /// Completes an archive without a manifest, and returns its file.
    pub fn close(self) -> io::Result<Partial> {
        self.zip.finish().map_err(io::Error::other)?.into_inner().map_err(io::IntoInnerError::into_error)
    }
}

/// The bytes of an archive: a file, or a decrypting reader.
pub trait Source: Read + Seek + Send + Sync {}

impl<T: Read + Seek + Send + Sync> Source for T {}

/// An archive being read.
pub type Zip = ZipArchive<BufReader<Box<dyn Source>>>;

/// A backup that has been read completely and found intact.
pub struct Archive {
    zip: Zip,
    /// The contents.
    pub manifest: Manifest,
    /// The secret that signs tokens and order links, if the shop was in a data folder or the file is encrypted.
    pub jwt_secret: Option<String>,
    /// The keys of stored secrets, if the file was written encrypted.
    pub secrets_keys: Option<String>,
}

impl Archive {
    /// Opens a file and verifies every entry.
    pub fn open(path: &Path) -> Result<Archive> {
        let file = File::open(path).map_err(Error::system(format!("opening {}", path.display())))?;
        Archive::read(Box::new(file), path)
    }

    /// Verifies every entry of `source`, which errors call `path`.
    pub fn read(source: Box<dyn Source>, path: &Path) -> Result<Archive> {
        #[derive(Deserialize)]
        struct Head {
            format: u32,
        }

        let damaged = |error: io::Error| {
            let cause = format!("{} is damaged or is not a Prost backup: {error}", path.display());
            Error::failed(cause, "Nothing was changed. Copy the file again, or use another backup")
        };
        let mut zip = ZipArchive::new(BufReader::new(source)).map_err(io::Error::other).map_err(damaged)?;
        let text = read_small(&mut zip, MANIFEST).map_err(damaged)?;
        let Head { format } = json::from_str(&text).map_err(io::Error::other).map_err(damaged)?;
        if format != FORMAT {
            let cause = format!("{} has format {format}, which this version of Prost cannot read", path.display());
            return Err(Error::failed(cause, "Nothing was changed. Restore it with the version that wrote it"));
        }
        Archive::verify(zip, &text).map_err(damaged)
    }

    fn verify(mut zip: Zip, manifest: &str) -> io::Result<Archive> {
        let manifest: Manifest = json::from_str(manifest)?;
        let jwt_secret = manifest.has_jwt_secret.then(|| read_small(&mut zip, JWT_SECRET)).transpose()?;
        let secrets_keys = zip.index_for_name(SECRETS_KEYS).map(|_| read_small(&mut zip, SECRETS_KEYS)).transpose()?;
        for (service, schema) in &manifest.schemas {
            for table in &schema.tables {
                let name = entry(service, &table.name);
                let mut rows = zip.by_name(&name).map_err(io::Error::other)?;
                if sha256(&mut rows)? != table.sha256 {
                    return Err(io::Error::other(format!("{name} does not match its checksum")));
                }
            }
        }
        Ok(Archive { zip, manifest, jwt_secret, secrets_keys })
    }

    /// Returns the [`fingerprint`] of the shop's signing secret, if the backup knows it.
    pub fn jwt_secret_fingerprint(&self) -> Option<String> {
        self.jwt_secret.as_deref().map(fingerprint).or_else(|| self.manifest.jwt_secret_fingerprint.clone())
    }

    /// Returns a table's rows.
    pub fn rows(&mut self, service: &str, table: &str) -> io::Result<impl Read> {
        self.zip.by_name(&entry(service, table)).map_err(io::Error::other)
    }
}

/// Reads to the end, and returns the SHA-256 in hexadecimal.
pub fn sha256(reader: &mut dyn Read) -> io::Result<String> {
    let (mut digest, mut buffer) = (Sha256::new(), vec![0; CHUNK]);
    while let length @ 1.. = reader.read(&mut buffer)? {
        digest.update(&buffer[..length]);
    }
    Ok(hex::encode(digest.finalize()))
}

/// Reads an entry to its end, where the archive checks its CRC.
pub fn read_small(zip: &mut Zip, name: &str) -> io::Result<String> {
    let mut text = String::new();
    zip.by_name(name).map_err(io::Error::other)?.take(SMALL_ENTRY).read_to_string(&mut text)?;
    Ok(text)
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::os::unix::fs::PermissionsExt;
    use std::path::PathBuf;

    use super::*;

    const ROWS: &[u8] = b"1\tAssam\n2\tCeylon\n";

    fn folder() -> PathBuf {
        let folder = std::env::temp_dir().join(format!("prost-archive-{}", uuid::Uuid::new_v4().simple()));
        fs::create_dir(&folder).unwrap();
        folder
    }

    fn write(path: &Path, change: impl FnOnce(&mut Manifest)) -> Manifest {
        let mut writer = Writer::new(Partial::create(path.parent().unwrap()).unwrap());
        writer.start_table("products", "teas").unwrap();
        writer.append(ROWS).unwrap();
        let table = Table { name: "teas".to_owned(), columns: Vec::new(), rows: 2, sha256: writer.sha256() };
        let schema =
            Schema { migrations: Vec::new(), event_days: Vec::new(), sequences: BTreeMap::new(), tables: vec![table] };
        let mut manifest = Manifest {
            format: FORMAT,
            prost: "0.1.0".to_owned(),
            taken_at: Utc::now(),
            used_broker: false,
            without_demo: true,
            has_jwt_secret: true,
            jwt_secret_fingerprint: None,
            schemas: BTreeMap::from([("products".to_owned(), schema)]),
            lost_images: Vec::new(),
            continued_in: None,
        };
        change(&mut manifest);
        writer.finish(&manifest, Some("secret"), None).unwrap().rename("shop.zip").unwrap();
        manifest
    }

    #[test]
    fn a_backup_is_private_and_an_unfinished_one_leaves_no_file() {
        let folder = folder();
        drop(Writer::new(Partial::create(&folder).unwrap()));
        assert_eq!(fs::read_dir(&folder).unwrap().count(), 0);
        write(&folder.join("shop.zip"), |_| {});
        assert_eq!(fs::read_dir(&folder).unwrap().count(), 1);
        assert_eq!(fs::metadata(folder.join("shop.zip")).unwrap().permissions().mode() & 0o777, 0o600);
        fs::remove_dir_all(folder).unwrap();
    }

    #[test]
    fn a_changed_or_truncated_file_is_never_misread() {
        let folder = folder();
        let path = folder.join("shop.zip");
        let manifest = write(&path, |_| {});
        let whole = fs::read(&path).unwrap();
        assert_eq!(Archive::open(&path).unwrap().manifest, manifest);
        for at in 0..whole.len() {
            let mut changed = whole.clone();
            changed[at] ^= 0x10;
            for bytes in [&changed[..], &whole[..at]] {
                fs::write(&path, bytes).unwrap();
                // Some bytes, such as an entry's date, do not affect the contents.
                let Ok(mut archive) = Archive::open(&path) else { continue };
                let mut rows = Vec::new();
                archive.rows("products", "teas").unwrap().read_to_end(&mut rows).unwrap();
                assert_eq!(rows, ROWS, "byte {at}");
                assert_eq!(
                    (&archive.manifest, archive.jwt_secret.as_deref()),
                    (&manifest, Some("secret")),
                    "byte {at}"
                );
            }
        }
        fs::remove_dir_all(folder).unwrap();
    }

    #[test]
    fn a_wrong_checksum_and_a_newer_format_are_refused() {
        let folder = folder();
        let path = folder.join("shop.zip");
        let refusal = || Archive::open(&path).err().unwrap().to_string();
        write(&path, |manifest| manifest.schemas.get_mut("products").unwrap().tables[0].sha256.clear());
        assert!(refusal().contains("does not match its checksum"));
        write(&path, |manifest| manifest.format += 1);
        assert!(refusal().contains("this version of Prost cannot read"));
        fs::remove_dir_all(folder).unwrap();
    }
}
