//! `prost import`: previews a product file, asks, and imports it.

mod job;
mod text;

use std::path::PathBuf;

use events::Currency;
use products_client::imports::{DecimalSeparator, HeadingMapping, ImportOptions, ImportSummary, LineKind};
use tokio::sync::oneshot;

use crate::{
    data_folder::DataFolder,
    error::{Error, Result},
    operator::{self, counted},
    session::{self, Needs},
    terminal, wire,
};
use job::{Job, Upload};

/// Options of `import`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    /// A product export of Shopify, WooCommerce, Vendure, Medusa or Prost, as CSV or xlsx (200 MB at most)
    file: PathBuf,
    /// Currency for prices that have none in the file [default: the shop's; existing variants keep theirs]
    #[arg(long, value_name = "CODE", value_parser = currency)]
    currency: Option<Currency>,
    /// Show the preview and change nothing
    #[arg(long)]
    dry_run: bool,
    /// Import without asking
    #[arg(long, short)]
    yes: bool,
    /// Read a column as one of WooCommerce's English headings; 'Heading=' ignores it. Can be repeated
    #[arg(long, value_name = "HEADING=STANDARD", value_parser = mapping)]
    map: Vec<HeadingMapping>,
    /// Set the stock of existing variants to the file's, even if units have been sold since the last import
    #[arg(long)]
    reset_stock: bool,
    /// Download the images from their URLs and store them in the shop. Private addresses need PRODUCTS_IMAGE_HOSTS=any
    #[arg(long)]
    download_images: bool,
    /// Encoding of a CSV file, such as windows-1250 or macintosh [default: detected]
    #[arg(long, value_name = "NAME")]
    encoding: Option<String>,
    /// Decimal separator of the numbers in the file [default: detected]
    #[arg(long, value_enum, value_name = "SIGN")]
    decimal_separator: Option<Separator>,
    /// List every line of the preview, not only the first of each kind
    #[arg(long)]
    all_lines: bool,
}

/// A decimal separator on the command line.
#[derive(Debug, Clone, Copy, clap::ValueEnum)]
pub enum Separator {
    /// 1,299.50
    #[value(alias = ".")]
    Point,
    /// 1.299,50
    #[value(alias = ",")]
    Comma,
}

impl From<Separator> for DecimalSeparator {
    fn from(separator: Separator) -> Self {
        match separator {
            Separator::Point => DecimalSeparator::Point,
            Separator::Comma => DecimalSeparator::Comma,
        }
    }
}

fn currency(code: &str) -> Result<Currency, events::MoneyError> {
    code.to_uppercase().parse()
}

fn mapping(text: &str) -> Result<HeadingMapping, &'static str> {
    let (from, to) = text.rsplit_once('=').ok_or("write it as 'Heading in file=Standard heading'")?;
    Ok(HeadingMapping { from: from.trim().to_owned(), to: to.trim().to_owned() })
}

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    let upload = Upload::open(&options.file).await?;
    let refused = session::run(&folder, Needs::Databases, async |settings, progress| {
        let stop = operator::stop_on_signal()?;
        wire::with_importer(settings, async |importer| {
            let job = Job::create(importer, &upload, progress).await?;
            let interrupted =
                || Error::failed("interrupted", "Products that were already imported stay. Run it again to continue");
            let result = stop.run_until_cancelled(import(&job, upload, &options)).await;
            let discarded = job.discard().await;
            let refused = result.ok_or_else(interrupted)??;
            discarded.map(|()| refused)
        })
        .await?
    })
    .await?;
    match refused {
        0 => Ok(()),
        rows => Err(Error::failed(
            format!("{} refused", counted(rows as usize, "row")),
            "Correct the refused lines and import the file again",
        )),
    }
}

/// Returns the number of refused rows.
async fn import(job: &Job<'_>, upload: Upload, options: &Options) -> Result<u32> {
    job.upload(upload).await?;
    let settings = ImportOptions {
        currency: options.currency,
        heading_map: options.map.clone(),
        encoding: options.encoding.clone(),
        decimal_separator: options.decimal_separator.map(Into::into),
        reset_stock: options.reset_stock,
        download_images: options.download_images,
    };
    let preview = job.preview(settings).await?;
    terminal::print(&text::overview(&preview))?;
    for kind in [LineKind::Created, LineKind::Changed, LineKind::Notice, LineKind::Skipped, LineKind::Refused] {
        print_lines(job, kind, &preview, options).await?;
    }
    terminal::print(&text::preview_totals(&preview))?;
    if options.dry_run {
        terminal::print("Dry run: nothing was imported.\n")?;
        return Ok(preview.refused);
    }
    if !options.yes && !is_confirmed().await? {
        terminal::print("Nothing was imported.\n")?;
        return Ok(0);
    }
    let report = job.start().await?;
    if report.refused != preview.refused {
        print_lines(job, LineKind::Refused, &report, options).await?;
    }
    print_lines(job, LineKind::ImageFailed, &report, options).await?;
    terminal::print(&text::report_totals(&report))?;
    Ok(report.refused)
}

async fn print_lines(job: &Job<'_>, kind: LineKind, summary: &ImportSummary, options: &Options) -> Result<()> {
    let limit = match kind {
        _ if options.all_lines => usize::MAX,
        LineKind::Created => 10,
        LineKind::Changed => 20,
        LineKind::Notice | LineKind::Skipped | LineKind::Refused | LineKind::ImageFailed => 100,
    };
    terminal::print(&text::section(kind, &job.lines(kind, limit).await?, summary))
}

async fn is_confirmed() -> Result<bool> {
    // Not `spawn_blocking`: after Ctrl-C the runtime would wait for the answer.
    let (sender, answer) = oneshot::channel();
    std::thread::spawn(move || drop(sender.send(terminal::confirm("Import now?"))));
    let no_terminal = || Error::Usage("nothing was imported: there is no terminal to confirm on. Add --yes".to_owned());
    answer.await.unwrap_or(Ok(None))?.ok_or_else(no_terminal)
}
