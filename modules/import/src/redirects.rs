//! Applies a batch of a file of redirects.

use catalogue_files::Redirect;
use database::Transaction;
use products::importing::{self, NewRedirect};
use service::Error;
use service::imports::Outcome;

use super::batch::Context;
use super::model::redirects::plan;
use super::repository::redirects;
use super::repository::snapshot::Pass;

/// Returns an outcome for each row. A preview writes nothing.
pub async fn apply(tx: &Transaction, rows: &[Redirect], context: &Context) -> Result<Vec<Outcome>, Error> {
    if context.pass == Pass::Import {
        importing::lock_redirects(tx).await?;
    }
    let rows: Vec<_> = rows.iter().map(|row| NewRedirect::parse(&row.from, &row.to)).collect();
    let paths: Vec<_> = rows.iter().flatten().flat_map(|new| new.target_path.iter().chain([&new.from_path])).collect();
    let known = redirects::load(tx, &paths).await?;
    let (writes, outcomes) = plan(rows, known);
    if context.pass == Pass::Import {
        redirects::store(tx, &writes).await?;
    }
    Ok(outcomes)
}
