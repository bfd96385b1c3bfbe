//! Encryption of backups in the `age` format.

use std::fs::File;
use std::io::{self, BufReader, Read};
use std::os::unix::fs::FileExt;
use std::path::Path;

use age::{DecryptError, Decryptor, Encryptor, Identity, IdentityFile};

use super::archive::Source;
use super::partial::Partial;
use crate::error::{Error, Result};

const MAGIC: &[u8] = b"age-encryption.org/";
const KEY_FILE_BYTES: u64 = 1024 * 1024;

/// Replaces a plain archive with an encrypted one in `folder`.
pub fn encrypt(plain: Partial, encryptor: Encryptor, folder: &Path) -> io::Result<Partial> {
    let mut output = encryptor.wrap_output(Partial::create(folder)?)?;
    io::copy(&mut File::open(plain.path())?, &mut output)?;
    output.finish()
}

/// Whether a file starts like an `age` file.
pub fn is_encrypted(file: &File) -> bool {
    let mut start = [0; MAGIC.len()];
    file.read_exact_at(&mut start, 0).is_ok() && start == MAGIC
}

/// Private `age` keys.
pub struct Identities(Vec<Box<dyn Identity + Send + Sync>>);

impl Identities {
    /// Reads a key file, or stdin for `-`. Errors never show its contents.
    pub fn read(path: &Path) -> Result<Identities> {
        if path.to_string_lossy().contains("AGE-SECRET-KEY-") {
            return Err(Error::Usage("--identity takes the path of a key file, not the key".to_owned()));
        }
        let mut bytes = Vec::new();
        let read = if path == Path::new("-") {
            io::stdin().take(KEY_FILE_BYTES).read_to_end(&mut bytes)
        } else {
            File::open(path).and_then(|file| file.take(KEY_FILE_BYTES).read_to_end(&mut bytes))
        };
        read.map_err(Error::system(format!("reading {}", path.display())))?;
        Identities::parse(&bytes).map_err(|problem| {
            let fix = "Pass the file that age-keygen wrote. If it has a passphrase, open it with `age -d` first";
            Error::failed(format!("{} {problem}", path.display()), fix)
        })
    }

    /// Finds the keys in any text, since they often come back from a password manager, from Windows or from paper.
    fn parse(bytes: &[u8]) -> Result<Identities, &'static str> {
        // Keys are ASCII, so dropping zero bytes decodes them from UTF-16.
        let text = String::from_utf8_lossy(bytes).replace('\0', "").to_ascii_uppercase();
        let words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-');
        let keys: Vec<&str> = words.filter(|word| word.starts_with("AGE-SECRET-KEY-")).collect();
        if keys.is_empty() {
            return Err("has no private key, which starts with AGE-SECRET-KEY-");
        }
        let file = IdentityFile::from_buffer(keys.join("\n").as_bytes()).ok();
        file.and_then(|file| file.into_identities().ok()).map(Identities).ok_or("has a mistyped or incomplete key")
    }

    /// Returns a reader that decrypts and authenticates `file`, which errors call `path`.
    pub fn decrypt(&self, file: File, path: &Path) -> Result<Box<dyn Source>> {
        self.try_decrypt(file).map_err(|error| match error {
            DecryptError::NoMatchingKeys => Identities::wrong(path),
            error => Error::failed(
                format!("{} is damaged: {error}", path.display()),
                "Nothing was changed. Copy the file again, or use another backup",
            ),
        })
    }

    /// Like [`Identities::decrypt`], with the library's error.
    pub fn try_decrypt(&self, file: File) -> Result<Box<dyn Source>, DecryptError> {
        let keys = self.0.iter().map(|key| key.as_ref() as &dyn Identity);
        Ok(Box::new(Decryptor::new_buffered(BufReader::new(file))?.decrypt(keys)?))
    }

    /// Returns the error for keys that do not open `path`.
    pub fn wrong(path: &Path) -> Error {
        Error::failed(
            format!("{} is encrypted to another key", path.display()),
            "Nothing was changed. Pass the recovery key, or the private key for BACKUP_AGE_RECIPIENT, that the shop had then",
        )
    }

    /// Fails if the encrypted backup at `path` was given no keys.
    pub fn required<'a>(given: Option<&'a Identities>, path: &Path) -> Result<&'a Identities> {
        let fix = "Add --identity with the file that has your recovery key or private age key";
        given.ok_or_else(|| Error::failed(format!("{} is encrypted", path.display()), fix))
    }

    /// Warns if a plain backup was given keys.
    pub fn unused(given: Option<&Identities>) {
        if given.is_some() {
            crate::terminal::print_stderr("warning: the backup is not encrypted, so --identity is not used");
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use age::secrecy::ExposeSecret;

    use super::*;
    use crate::wire::Recipients;

    #[test]
    fn only_the_right_key_decrypts_however_its_file_was_saved() {
        let (key, folder) = (age::pq::Identity::generate(), std::env::temp_dir());
        let (public, private) = (key.to_public().to_string(), key.to_string().expose_secret().to_owned());
        let mut plain = Partial::create(&folder).unwrap();
        plain.write_all(b"rows").unwrap();
        let file = encrypt(plain, Recipients(vec![public.clone()]).encryptor().unwrap(), &folder).unwrap();
        let open = |keys: &[u8]| -> Result<String, String> {
            let reader = Identities::parse(keys)?.decrypt(File::open(file.path()).unwrap(), file.path());
            Ok(io::read_to_string(reader.map_err(|error| error.to_string())?).unwrap())
        };
        let pasted = format!("\u{feff}Public key: {public}\r\n  \"{}\" \r\n", private.to_lowercase());
        let utf16: Vec<u8> = pasted.encode_utf16().flat_map(u16::to_le_bytes).collect();
        for keys in [private.as_bytes(), pasted.as_bytes(), &utf16] {
            assert_eq!(open(keys).unwrap(), "rows");
        }
        let other = age::pq::Identity::generate().to_string();
        for (keys, reason) in
            [(other.expose_secret(), "another key"), (&public, "no private key"), (&private[..50], "incomplete")]
        {
            assert!(open(keys.as_bytes()).unwrap_err().contains(reason), "{reason}");
        }
    }
}
