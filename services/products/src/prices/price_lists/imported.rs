//! Changes to price lists in the transaction of an import, which has validated them.

use database::Transaction;
use database::audit::Subject;
use domain::PriceListId;
use products_client::price_lists::{PriceChange, PriceListTerms};
use service::Error;

use super::handlers::{CREATE, DELETE, UPDATE};
use super::repository::{lists, prices};
use crate::catalogue::editor::operator_of;

/// A change to one list.
#[derive(Debug)]
pub struct ListChange {
    /// The list, which is created if `is_new`.
    pub id: PriceListId,
    /// Whether the list does not exist yet.
    pub is_new: bool,
    /// Its terms.
    pub terms: PriceListTerms,
    /// Changes to distinct variants.
    pub prices: Vec<PriceChange>,
}

/// Applies and audits a change. A list that is left without prices is deleted; returns whether it is.
pub async fn apply(tx: &Transaction, change: &ListChange, actor: &str) -> Result<bool, Error> {
    let (id, revision) = (change.id, lists::next_revision(tx).await?);
    lists::save(tx, id, &change.terms, revision).await?;
    let operator = operator_of(actor);
    let (set, _) = prices::set(tx, &operator, id, &change.terms, &change.prices, revision).await?;
    let is_empty = set == 0 && lists::get(tx, id).await?.price_count == 0;
    let mut action = if change.is_new { CREATE } else { UPDATE };
    if is_empty {
        lists::delete(tx, id, revision).await?;
        action = DELETE;
    }
    operator.because(format!("{}: imported", change.terms.name)).record(tx, action, Subject::new(id.0)).await?;
    Ok(is_empty)
}
