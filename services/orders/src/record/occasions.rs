//! Occasions link the email about a change to the emails that follow from it, so that the customer gets them as one.
//! See ADR 28.

use database::Transaction;
use domain::{OrderEditId, OrderId, RefundId};
use mail::Mail;
use serde::{Deserialize, Serialize};
use serde_json::json;

database::statements! {
    MUTE_OCCASIONS = "INSERT INTO muted_occasions (order_id, occasion)
        SELECT $1::uuid, jsonb_array_elements($2::jsonb) ON CONFLICT DO NOTHING";
}

/// Key in an email's data for the occasions that it announces.
pub const ANNOUNCES: &str = "announces";
/// Key in an email's data for the occasions that it follows from.
pub const FOLLOWS: &str = "follows";

/// A change to an order that can lead to a document or to store credit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Occasion {
    /// The order gets its first invoice.
    Invoicing,
    /// The whole order is cancelled.
    Cancellation,
    /// An edit or an exchange.
    Edit(OrderEditId),
    /// A refund, even if all of it is offset.
    Refund(RefundId),
}

/// Makes an email wait for, and enclose, the emails that follow from these occasions.
pub fn announcing(email: Mail, occasions: &[Occasion]) -> Mail {
    marked(email, ANNOUNCES, occasions)
}

/// Has an email enclosed in the announcement of the first of these occasions that has an unsent one.
pub fn following(email: Mail, occasions: &[Occasion]) -> Mail {
    marked(email, FOLLOWS, occasions)
}

fn marked(mut email: Mail, key: &str, occasions: &[Occasion]) -> Mail {
    if !occasions.is_empty() {
        email.data[key] = json!(occasions);
    }
    email
}

/// Records that the customer gets no email about these occasions.
pub async fn mute(tx: &Transaction, order: OrderId, occasions: &[Occasion]) -> Result<(), database::Error> {
    tx.execute(MUTE_OCCASIONS, &[&order, &json!(occasions)]).await.map(drop)
}
