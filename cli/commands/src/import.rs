//! `prost import`: previews files or the records of another shop, asks, and imports them.

mod job;
mod report;
mod text;
mod woocommerce;

use std::path::PathBuf;

use domain::Currency;
use products_client::imports::{DecimalSeparator, HeadingMapping, ImportOptions, ImportSummary, ImportsApi, LineKind};
use products_client::woocommerce::FetchShop;
use servers::Progress;
use service::imports::Source as Software;
use shop_import::Imports;
use tokio::sync::oneshot;
use tokio_util::sync::CancellationToken;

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
    /// Exports as CSV, xlsx or zip (200 MB each at most), or the URL of a WooCommerce shop, whose API key is asked for
    /// or read from WOOCOMMERCE_KEY and WOOCOMMERCE_SECRET
    #[arg(required_unless_present_any = ["report", "shopify", "propose_zones"])]
    file: Vec<PathBuf>,
    /// Fetch the collections, pages and articles of the Shopify store at this URL, after the files
    #[arg(long, value_name = "URL")]
    shopify: Option<String>,
    /// Propose shipping zones and tax rates from the imported orders, for a shop from Shopify
    #[arg(long)]
    propose_zones: bool,
    /// Compare all imported records with their sources, list what is missing, and price the latest orders again
    #[arg(long)]
    report: bool,
    /// Keep the products' values that were edited in Prost since their last import. Always on with a URL
    #[arg(long)]
    keep_edits: bool,
    /// Currency for prices that have none in the file [default: the shop's; existing variants keep theirs]
    #[arg(long, value_name = "CODE", value_parser = currency)]
    currency: Option<Currency>,
    /// Show the preview and change nothing
    #[arg(long)]
    dry_run: bool,
    /// Import without asking
    #[arg(long, short)]
    yes: bool,
    /// Read a column as a standard heading; 'Heading=' ignores it. Can be repeated
    #[arg(long, value_name = "HEADING=STANDARD", value_parser = mapping)]
    map: Vec<HeadingMapping>,
    /// Set the stock of existing variants to the file's, even if units have been sold since the last import
    #[arg(long)]
    reset_stock: bool,
    /// Download the images from their URLs and store them in the shop. Private addresses need PRODUCTS_IMAGE_HOSTS=any
    #[arg(long)]
    download_images: bool,
    /// Publish the reviews that nobody has moderated in Judge.me, which shows them by default
    #[arg(long)]
    publish_reviews: bool,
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

fn currency(code: &str) -> Result<Currency, domain::MoneyError> {
    code.to_uppercase().parse()
}

fn mapping(text: &str) -> Result<HeadingMapping, &'static str> {
    let (from, to) = text.rsplit_once('=').ok_or("write it as 'Heading in file=Standard heading'")?;
    Ok(HeadingMapping { from: from.trim().to_owned(), to: to.trim().to_owned() })
}

/// A file, a shop or a proposal to import.
enum Source {
    File(Upload),
    Shop(FetchShop),
    Proposal,
}

/// Runs the command.
pub async fn run(folder: DataFolder, mut options: Options) -> Result<()> {
    let mut sources = Vec::new();
    for path in &options.file {
        if let Some(url) = path.to_str().filter(|text| text.starts_with("https://") || text.starts_with("http://")) {
            sources.extend(woocommerce::requests(Software::WooCommerce, url)?.into_iter().map(Source::Shop));
            options.keep_edits = true;
            options.report |= !options.dry_run;
        } else {
            sources.push(Source::File(Upload::open(path).await?));
        }
    }
    if let Some(url) = &options.shopify {
        sources.extend(woocommerce::requests(Software::Shopify, url)?.into_iter().map(Source::Shop));
    }
    sources.extend(options.propose_zones.then_some(Source::Proposal));
    let refused = session::run(&folder, Needs::Databases, async |settings, progress| {
        if options.report {
            settings.keys()?;
        }
        let stop = operator::stop_on_signal()?;
        wire::with_importer(settings, async |importer| {
            Box::pin(import_all(importer, sources, &options, progress, &stop)).await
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
async fn import_all(
    importer: &Imports,
    sources: Vec<Source>,
    options: &Options,
    progress: &Progress,
    stop: &CancellationToken,
) -> Result<u32> {
    let interrupted =
        || Error::failed("interrupted", "Records that were already imported stay. Run it again to continue");
    let (caller, has_sections, mut refused) = (operator::caller()?, sources.len() > 1, 0);
    for source in sources {
        let (created, upload) = match source {
            Source::File(upload) => (importer.create_import(&caller, upload.details.clone()).await?, Some(upload)),
            Source::Proposal => (importer.propose_zones(&caller).await?, None),
            // An interrupted fetch is not discarded, so that the next run resumes it.
            Source::Shop(request) => {
                let fetch = woocommerce::fetch(importer, &caller, request, progress);
                (stop.run_until_cancelled(fetch).await.ok_or_else(interrupted)??, None)
            }
        };
        if has_sections {
            terminal::print(&text::printable(&[String::new(), format!("== {} ==", created.file_name)]))?;
        }
        let job = Job { importer, caller: caller.clone(), id: created.id, progress };
        let result = stop.run_until_cancelled(import(&job, upload, options)).await;
        let discarded = job.discard().await;
        refused += result.ok_or_else(interrupted)??;
        discarded?;
    }
    if options.report {
        terminal::print(&report::text(&importer.move_report(&caller).await?))?;
        terminal::print(&report::proof(&importer.move_proof(&caller).await?))?;
    }
    Ok(refused)
}

/// Returns the number of refused rows.
async fn import(job: &Job<'_>, upload: Option<Upload>, options: &Options) -> Result<u32> {
    if let Some(upload) = upload {
        job.upload(upload).await?;
    }
    let settings = ImportOptions {
        currency: options.currency,
        heading_map: options.map.clone(),
        encoding: options.encoding.clone(),
        decimal_separator: options.decimal_separator.map(Into::into),
        reset_stock: options.reset_stock,
        download_images: options.download_images,
        keep_edits: options.keep_edits,
        publish_reviews: options.publish_reviews,
    };
    let mut preview = job.preview(settings.clone()).await?;
    if preview.unmoderated_reviews > 0 && !options.publish_reviews {
        let reviews = counted(preview.unmoderated_reviews as usize, "unmoderated review");
        terminal::print(&format!(
            "The file has {reviews}. Judge.me shows them by default; --publish-reviews does too.\n"
        ))?;
        if !options.yes && !options.dry_run && is_confirmed("Publish them?").await? {
            preview = job.preview(ImportOptions { publish_reviews: true, ..settings }).await?;
        }
    }
    terminal::print(&text::overview(&preview))?;
    for kind in [LineKind::Created, LineKind::Changed, LineKind::Notice, LineKind::Skipped, LineKind::Refused] {
        print_lines(job, kind, &preview, options).await?;
    }
    terminal::print(&text::preview_totals(&preview))?;
    if options.dry_run {
        terminal::print("Dry run: nothing was imported.\n")?;
        return Ok(preview.refused);
    }
    if !options.yes && !is_confirmed("Import now?").await? {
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

async fn is_confirmed(question: &'static str) -> Result<bool> {
    // Not `spawn_blocking`: after Ctrl-C the runtime would wait for the answer.
    let (sender, answer) = oneshot::channel();
    std::thread::spawn(move || drop(sender.send(terminal::confirm(question))));
    let no_terminal = || Error::Usage("nothing was imported: there is no terminal to confirm on. Add --yes".to_owned());
    answer.await.unwrap_or(Ok(None))?.ok_or_else(no_terminal)
}
