//! The checks of a discount app.

use apps::protocol::{DiscountList, ListDiscounts, Source};

use super::Run;
use super::samples::Samples;
use crate::error::Result;

/// Checks the capability, unless it is skipped.
pub async fn check(run: &mut Run<'_>, samples: &Samples) -> Result<()> {
    let cart = samples.discounts();
    if !run.begin(&cart).await? {
        return Ok(());
    }
    let (first, second) = (run.app.ask(&cart).await, run.app.ask(&cart).await);
    let repeated = first.and_then(|first| is_repeated(&first, &second?));
    run.report.record("Gives a checkout the discounts and keys of its quote", repeated);
    let reply = run.app.ask(&ListDiscounts { source: Source::Edit, ..cart }).await;
    run.report.record("Replies for an edited order", reply);
    let reply = run.app.ask(&samples.sparse_discounts()).await;
    run.report.record("Replies if the optional fields are null, as in a draft", reply);
    Ok(())
}

fn is_repeated(first: &DiscountList, second: &DiscountList) -> Result<(), String> {
    let (one, other) = (&first.discounts, &second.discounts);
    if one.len() == other.len() && one.iter().all(|discount| other.contains(discount)) {
        return Ok(());
    }
    Err("the same cart got other discounts. Keep each id, amount and key until an order has used it".to_owned())
}
