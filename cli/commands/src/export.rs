//! `prost export`: writes the catalogue as CSV.

use std::fs::File;
use std::io::{ErrorKind, Write};
use std::path::PathBuf;

use products_client::imports::ExportQuery;

use crate::{
    data_folder::DataFolder,
    error::{Error, Result},
    import::Separator,
    operator,
    session::{self, Needs},
    terminal, wire,
};

/// Options of `export`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    /// The file to write [default: standard output]
    file: Option<PathBuf>,
    /// Decimal separator for numbers; with a comma, cells are separated by semicolons [default: point]
    #[arg(long, value_enum, value_name = "SIGN")]
    decimal_separator: Option<Separator>,
}

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    let variants = session::run(&folder, Needs::Databases, async |settings, progress| {
        let (exporter, caller) = (wire::exporter(settings).await?, operator::caller()?);
        terminal::finish(progress);
        let mut output: Box<dyn Write> = match &options.file {
            Some(path) => Box::new(File::create(path).map_err(Error::system(format!("creating {}", path.display())))?),
            None => Box::new(std::io::stdout()),
        };
        let mut query = ExportQuery { cursor: None, decimal_separator: options.decimal_separator.map(Into::into) };
        let mut variants = 0;
        loop {
            let part = exporter.export(&caller, &query).await?;
            match output.write_all(part.csv.as_bytes()).and_then(|()| output.flush()) {
                Err(error) if error.kind() == ErrorKind::BrokenPipe => return Ok(variants),
                written => written.map_err(Error::system("writing the export"))?,
            }
            variants += part.variants as usize;
            query.cursor = part.next_cursor;
            if query.cursor.is_none() {
                return Ok(variants);
            }
        }
    })
    .await?;
    if let Some(path) = &options.file {
        terminal::print_stderr(&format!("Exported {} to {}.", operator::counted(variants, "variant"), path.display()));
    }
    Ok(())
}
