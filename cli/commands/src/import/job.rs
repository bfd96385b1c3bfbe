//! The command's import job: uploads its file, and waits for the preview and the import.

use std::path::Path;
use std::time::Duration;

use products_client::imports::{
    CHUNK_BYTES, CreateImport, Import, ImportId, ImportLine, ImportOptions, ImportStatus, ImportSummary, ImportsApi,
    LineKind,
};
use servers::Progress;
use service::{Caller, PageQuery};
use tokio::fs::File;
use tokio::io::AsyncReadExt;

use super::text;
use crate::error::{Error, Result};
use crate::{operator, terminal};

const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// A file opened for upload.
pub struct Upload {
    file: File,
    pub details: CreateImport,
}

impl Upload {
    /// Opens the file. Fails if the path is not a readable file.
    pub async fn open(path: &Path) -> Result<Upload> {
        let unreadable = || Error::system(format!("reading {}", path.display()));
        let metadata = tokio::fs::metadata(path).await.map_err(unreadable())?;
        if !metadata.is_file() {
            return Err(Error::failed(format!("{} is not a file", path.display()), "Name a CSV, xlsx or zip file"));
        }
        let file_name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let file = File::open(path).await.map_err(unreadable())?;
        Ok(Upload { file, details: CreateImport { file_name, size_bytes: metadata.len() } })
    }
}

/// A stored import.
pub struct Job<'a> {
    pub importer: &'a dyn ImportsApi,
    pub caller: Caller,
    pub id: ImportId,
    pub progress: &'a Progress,
}

impl Job<'_> {
    /// Stores the file.
    pub async fn upload(&self, mut upload: Upload) -> Result<()> {
        self.progress.step(format!("reading {}", upload.details.file_name));
        for number in 0.. {
            let mut chunk = Vec::with_capacity(CHUNK_BYTES);
            let mut next = (&mut upload.file).take(CHUNK_BYTES as u64);
            if next.read_to_end(&mut chunk).await.map_err(Error::system("reading the file"))? == 0 {
                break;
            }
            self.importer.upload_chunk(&self.caller, self.id, number, chunk.into()).await?;
        }
        Ok(())
    }

    /// Runs the preview to its end.
    pub async fn preview(&self, options: ImportOptions) -> Result<ImportSummary> {
        self.importer.preview_import(&self.caller, self.id, options).await?;
        self.wait("checking").await
    }

    /// Runs the import to its end.
    pub async fn start(&self) -> Result<ImportSummary> {
        self.importer.start_import(&self.caller, self.id).await?;
        self.wait("importing").await
    }

    /// The first entries of a section of the preview or report.
    pub async fn lines(&self, kind: LineKind, limit: usize) -> Result<Vec<ImportLine>> {
        operator::up_to(limit, async |page| {
            let page = self.importer.import_lines(&self.caller, self.id, kind, &page).await?;
            Ok((page.items, page.next_cursor))
        })
        .await
    }

    /// Stops the job and deletes its file, unless it has completed.
    pub async fn discard(&self) -> Result<()> {
        match self.importer.cancel_import(&self.caller, self.id).await {
            Err(error) if error.code != "import_status_conflict" => Err(error.into()),
            Ok(_) | Err(_) => Ok(()),
        }
    }

    async fn wait(&self, activity: &str) -> Result<ImportSummary> {
        let recent = self.importer.imports(&self.caller, &PageQuery::default()).await?.items;
        if let Some(other) = recent.iter().find(|other| other.id != self.id && is_running(other)) {
            self.progress.step(format!("waiting for the earlier import of {}", other.file_name));
        }
        let mut shown_tenths = None;
        let import = loop {
            let import = self.importer.import(&self.caller, self.id).await?;
            let is_downloading = import.status == ImportStatus::Downloading;
            if !is_running(&import) && !is_downloading {
                break import;
            }
            if let Some(summary) = import.summary {
                let (activity, done, total) = if is_downloading {
                    ("downloading images".to_owned(), summary.images_downloaded + summary.images_failed, summary.images)
                } else {
                    (format!("{activity} {}s", text::noun(summary.records())), summary.processed, summary.total)
                };
                let tenths = Some((is_downloading, done * 10 / total.max(1)));
                if std::mem::replace(&mut shown_tenths, tenths) != tenths {
                    self.progress.step(format!("{activity}: {done} of {total}"));
                }
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        };
        terminal::finish(self.progress);
        match import {
            Import { failure: Some(failure), standard_headings, .. } => {
                Err(text::failure(&failure, &standard_headings))
            }
            Import { status: ImportStatus::Ready | ImportStatus::Completed, summary: Some(summary), .. } => Ok(summary),
            _ => Err(Error::failed("the import was cancelled in the console", "Run it again to continue")),
        }
    }
}

fn is_running(import: &Import) -> bool {
    matches!(import.status, ImportStatus::Previewing | ImportStatus::Importing)
}
