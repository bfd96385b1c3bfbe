//! A ZIP archive that is sent while it is written, so that only one file is in memory.

use std::cell::RefCell;
use std::io;
use std::io::Write;

use chrono::{Datelike, NaiveDate};
use zip::result::ZipResult;
use zip::write::{SimpleFileOptions, StreamWriter};
use zip::{CompressionMethod, DateTime, PreparedZipFile, ZipWriter};

/// The bytes that have not been sent yet. `ZipWriter` only lends its writer immutably.
#[derive(Default)]
struct Unsent(RefCell<Vec<u8>>);

impl Write for Unsent {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.get_mut().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// An archive of uncompressed files: PDFs are compressed already.
pub struct Archive(ZipWriter<StreamWriter<Unsent>>);

impl Default for Archive {
    /// Avoids `ZipWriter::new_stream`, which puts each size after its file: Java cannot read that for uncompressed
    /// files. A prepared file's size is known, so the writer never seeks.
    fn default() -> Archive {
        Archive(ZipWriter::new(StreamWriter::new(Unsent::default())))
    }
}

impl Archive {
    /// Adds a file, and returns the next bytes of the archive.
    pub fn add(&mut self, name: &str, day: NaiveDate, content: &[u8]) -> ZipResult<Vec<u8>> {
        let modified = noon_of(day).unwrap_or_default();
        let options =
            SimpleFileOptions::default().compression_method(CompressionMethod::Stored).last_modified_time(modified);
        self.0.add_prepared_file(PreparedZipFile::from_data(name, options, content)?)?;
        Ok(self.0.get_ref().map(|writer| writer.get_ref().0.take()).unwrap_or_default())
    }

    /// Returns the last bytes: the directory, without which the archive is invalid.
    pub fn finish(self) -> ZipResult<Vec<u8>> {
        Ok(self.0.finish()?.into_inner().0.into_inner())
    }
}

fn noon_of(day: NaiveDate) -> Option<DateTime> {
    let (year, month, day) = (day.year().try_into().ok()?, day.month().try_into().ok()?, day.day().try_into().ok()?);
    DateTime::from_date_and_time(year, month, day, 12, 0, 0).ok()
}

#[cfg(test)]
mod tests {
    use zip::ZipArchive;

    use super::*;

    #[test]
    fn the_chunks_are_an_archive_only_with_the_last_one() {
        let (mut archive, day) = (Archive::default(), "2027-01-31".parse().unwrap());
        let mut sent = archive.add("INV-1.pdf", day, b"first").unwrap();
        assert!(sent.ends_with(b"first"));
        sent.extend(archive.add("CN-1.pdf", day, b"second").unwrap());
        assert!(ZipArchive::new(io::Cursor::new(&sent)).is_err());

        sent.extend(archive.finish().unwrap());
        let mut read = ZipArchive::new(io::Cursor::new(&sent)).unwrap();
        assert_eq!(read.len(), 2);
        assert_eq!(io::read_to_string(read.by_name("CN-1.pdf").unwrap()).unwrap(), "second");
    }
}
