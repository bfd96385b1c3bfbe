//! Schedules the reminders that follow from an order.

use database::{Error, Transaction};
use events::OrderId;

/// Template of the email that asks for a review.
pub const REVIEW_INVITATION: &str = "review_invitation";

database::statements! {
    INVITE = "INSERT INTO reminders (id, kind, subject_id, user_id, language, ready_at, expires_at)
        SELECT gen_random_uuid(), 'review_invitation', id, user_id, (SELECT payload ->> 'language' FROM saga_states WHERE order_id = orders.id),
            now() + make_interval(days => $2), now() + make_interval(days => $2 + 30)
        FROM orders WHERE id = ANY ($1) ON CONFLICT DO NOTHING";
}

/// Schedules one review invitation per order.
pub async fn invite(tx: &Transaction, orders: &[OrderId], delay_days: i32) -> Result<(), Error> {
    tx.execute(INVITE, &[&orders, &delay_days]).await.map(drop)
}
