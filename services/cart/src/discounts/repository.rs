//! SQL for discounts and their codes.

use cart_client::discounts::DiscountTerms;
use database::{Connection, Row};
use service::Error;
use tokio_postgres::types::Json;

use super::model::Rule;

/// The condition that a discount is enabled and has not ended in any time zone.
macro_rules! current {
    () => {
        "NOT disabled AND coalesce((terms ->> 'ends_on')::date >= current_date - 2, true)"
    };
}

database::statements! {
    AUTOMATIC_DISCOUNTS = concat!("SELECT id, terms, covered_categories, disabled FROM discounts
        WHERE automatic AND ", current!());
}

/// Reads the automatic discounts that are enabled and have not ended.
pub async fn load_automatic(db: &Connection) -> Result<Vec<Rule>, Error> {
    db.query(AUTOMATIC_DISCOUNTS, &[]).await?.iter().map(rule).collect()
}

/// Converts a row with `id`, `terms`, `covered_categories` and `disabled`.
pub fn rule(row: &Row) -> Result<Rule, Error> {
    let rule = Rule::new(row.get("id"), &terms(row)?, row.get("covered_categories"));
    Ok(Rule { disabled: row.get("disabled"), ..rule.ok_or_else(|| Error::internal("a stored discount has no value"))? })
}

fn terms(row: &Row) -> Result<DiscountTerms, Error> {
    let Json(terms) = row.try_get("terms")?;
    Ok(terms)
}
