//! SQL for the reminders that an order schedules or concerns.

use database::{Error, Transaction};
use domain::{OrderId, UserId};

database::statements! {
    /// A row lasts at least 30 days. An order that first shipped before then gets no new one: it may have had its email.
    INVITE = "INSERT INTO reminders (id, kind, subject_id, user_id, language, ready_at, expires_at)
        SELECT gen_random_uuid(), 'review_invitation', id, user_id, (SELECT payload ->> 'language' FROM saga_states WHERE order_id = orders.id),
            now() + make_interval(days => $2), now() + make_interval(days => $2 + 30)
        FROM orders WHERE id = ANY ($1) AND (
            (least(shipped_at, (SELECT min(at) FROM timeline WHERE order_id = orders.id AND event = 'OrderShipped'))
                < now() - interval '30 days') IS NOT TRUE
            OR (SELECT true FROM reminders WHERE subject_id = orders.id AND kind <> 'back_in_stock'))
        ON CONFLICT (subject_id) WHERE kind <> 'back_in_stock'
        DO UPDATE SET ready_at = excluded.ready_at, expires_at = excluded.expires_at WHERE reminders.mail_id IS NULL";
    /// Orders have no index by cart.
    NOTE_BUYERS = "UPDATE reminders SET buyer_id = o.user_id
        FROM unnest($1::uuid[]) buyer, LATERAL (SELECT user_id, cart_id FROM orders WHERE user_id = buyer ORDER BY created_at DESC LIMIT 3) o
        WHERE (subject_id = o.cart_id AND kind = 'checkout_reminder' OR copy_id = o.cart_id) AND buyer_id IS NULL";
}

/// Schedules one review invitation per order, or restarts the delay of one that is still waiting.
pub async fn invite(tx: &Transaction, orders: &[OrderId], delay_days: i32) -> Result<(), Error> {
    tx.execute(INVITE, &[&orders, &delay_days]).await.map(drop)
}

/// Links these users to the reminders of the carts that they last checked out.
pub async fn note_buyers(tx: &Transaction, users: &[UserId]) -> Result<(), Error> {
    tx.execute(NOTE_BUYERS, &[&users]).await.map(drop)
}
