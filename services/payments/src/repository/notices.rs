//! The notices that providers leave on a payment. Each statement commits on its own.

use database::{Database, Error, Row};
use domain::PaymentId;
use payments_client::protection::PaymentNotice::{self, *};
use serde_json::json;

/// The notices that explain why a payment is pending.
const WHILE_PENDING: [PaymentNotice; 4] = [ApproveAgain, AcceptAtProvider, VerifyAccount, UnderReview];

database::statements! {
    REPLACE_NOTICES = "UPDATE payments
         SET notices = ARRAY(SELECT unnest(notices) EXCEPT SELECT unnest($2::text[]) UNION SELECT unnest($3::text[]) ORDER BY 1)
         WHERE id = $1 AND (notices && $2 OR cardinality($3::text[]) > 0)";
    NOTE_REASON = "UPDATE payments SET provider_reason = $2 WHERE id = $1 AND provider_reason IS DISTINCT FROM $2";
}

/// Removes the notices `old` from a payment, and adds `new`.
pub(crate) async fn replace(
    database: &Database,
    id: PaymentId,
    old: &[PaymentNotice],
    new: Option<PaymentNotice>,
) -> Result<(), Error> {
    let names = |notices: &[PaymentNotice]| -> Vec<String> {
        notices.iter().filter_map(|notice| json!(notice).as_str().map(str::to_owned)).collect()
    };
    let (old, new) = (names(old), names(new.as_slice()));
    database.write_autocommit().await?.execute(REPLACE_NOTICES, &[&id, &old, &new]).await.map(drop)
}

/// Replaces the explanation of a payment's status. `reason` is the provider's own code.
pub(crate) async fn explain(
    database: &Database,
    id: PaymentId,
    notice: Option<PaymentNotice>,
    reason: Option<&str>,
) -> Result<(), Error> {
    database.write_autocommit().await?.execute(NOTE_REASON, &[&id, &reason]).await?;
    replace(database, id, &WHILE_PENDING, notice).await
}

/// Reads the notices of a payment's row that still apply. Those of a newer release are left out.
pub(crate) fn of(row: &Row) -> Vec<PaymentNotice> {
    let names = row.get::<_, Option<Vec<&str>>>("notices").unwrap_or_default();
    let applies = |notice: &PaymentNotice| match row.get::<_, &str>("status") {
        "pending" => true,
        "captured" | "partially_refunded" => !WHILE_PENDING.contains(notice),
        _ => *notice == AccountRefused,
    };
    names.into_iter().filter_map(|name| json::from_value(json!(name)).ok()).filter(applies).collect()
}
