//! SQL for checkouts, their effect on carts, and the mirror of their stock reservations.

use std::time::Duration;

use chrono::{DateTime, Utc};
use database::{Command, Connection, Error, Transaction, WriteSql};
use domain::{CartId, DiscountId, EventId, OrderId, ProductId, ReservationId};
use events::CartCheckoutInitiated;
use json::Json;
use uuid::Uuid;

use crate::carts::model::{CartState, Shopper};

// Only `OVERDUE` says `status = 'started'`. In other statements, that would let the planner scan the index of all open
// checkouts instead of looking up their keys.
database::statements! {
    /// Marks carts as checking out and stores their snapshots.
    BEGIN = "WITH begun AS (
             SELECT * FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::bigint[], $5::uuid[], $6::uuid[], $7::text[],
                                  $9::uuid[], $10::uuid[], $11::bigint[])
                 AS begun (id, cart_id, user_id, cart_version, order_id, correlation_id, payload,
                           waiting_user, waiting_email, transfer_days)),
         cart AS (
             UPDATE carts SET status = 'checking_out', user_id = begun.user_id, order_id = begun.order_id,
                 version = begun.cart_version, updated_at = now(), abandoned_at = NULL
             FROM begun WHERE carts.id = begun.cart_id)
         INSERT INTO saga_states (id, correlation_id, cart_id, order_id, payload, waiting_user, waiting_email, expires_at)
         SELECT id, correlation_id, cart_id, order_id, payload::jsonb, waiting_user, waiting_email,
                now() + ($8::float8 + transfer_days * 86400) * interval '1 second'
         FROM begun";
    /// Serialises the checkouts of shoppers who pay later. Taken after the carts' locks, in the order given.
    LOCK_SHOPPERS: WriteSql = "SELECT pg_advisory_xact_lock(lock) FROM unnest($1::bigint[]) AS wanted (lock)";
    /// A separate statement, so that its snapshot includes what the previous lock holder committed.
    WAITING = "SELECT id, waiting_user, waiting_email FROM saga_states
         WHERE status NOT IN ('completed', 'compensated') AND waiting_user IS NOT NULL AND waiting_user = ANY($1)
         UNION SELECT id, waiting_user, waiting_email FROM saga_states
         WHERE status NOT IN ('completed', 'compensated') AND waiting_email IS NOT NULL AND waiting_email = ANY($2)";
    /// Changes neither the version nor `updated_at`, because the shopper has only read the cart.
    NOTE_QUOTE = "UPDATE carts SET quoted_discounts = $2 WHERE id = $1 AND order_id IS NULL";
    PAYLOAD = "SELECT payload FROM saga_states WHERE order_id = $1";
    PAYLOADS_WITH_BREAKDOWN = "SELECT payload FROM saga_states
         WHERE order_id = ANY($1) AND payload -> 'breakdown' IS NOT NULL";
    OVERDUE = "SELECT count(*) AS overdue FROM saga_states WHERE status = 'started' AND expires_at < now()";
    /// Events for one order arrive on two queues concurrently, so both handlers take this lock first. Locks in id order
    /// and always before carts, to avoid deadlocks.
    LOCK = "SELECT order_id FROM saga_states WHERE order_id = ANY($1) ORDER BY order_id FOR NO KEY UPDATE";
    /// Locks the checkouts of one cart, before it is deleted.
    LOCK_OF_CART = "SELECT order_id FROM saga_states WHERE cart_id = $1 ORDER BY order_id FOR NO KEY UPDATE";
    /// Share-locks the read model's rows for the products in these carts, so that no price changes until the carts are
    /// repriced. Waits for uncommitted price changes. Locks in the order in which prices are written, after checkouts
    /// and before carts. The lines of a cart cannot change while it is checking out.
    LOCK_PRICES = "SELECT product_id FROM products
         WHERE product_id IN (SELECT product_id FROM cart_items WHERE cart_id = ANY($1))
         ORDER BY product_id FOR SHARE";
    LOCK_CARTS = "SELECT id, status, order_id, version FROM carts WHERE id = ANY($1) ORDER BY id FOR NO KEY UPDATE";
    /// The read model has no list prices. A cart with those is repriced when its shopper reads it.
    REPRICE = "UPDATE cart_items SET price = p.price + surcharge_of(inputs), updated_at = now()
         FROM products p
         WHERE cart_items.cart_id = ANY($1) AND p.product_id = coalesce(cart_items.variant_id, cart_items.product_id)
           AND NOT p.deleted AND p.currency = cart_items.currency AND p.price + surcharge_of(inputs) <> cart_items.price
           AND NOT (SELECT has_list_prices FROM carts WHERE id = cart_items.cart_id)";
    /// Runs after `REPRICE`, whose changes only a later statement can see. A user's current cart is the one updated
    /// last. If they filled another while this one's order waited for payment, that one stays current.
    REOPEN = "UPDATE carts SET status = 'active', order_id = NULL, reopened_at = now(),
             updated_at = coalesce(
                 (SELECT max(other.updated_at) - interval '1 millisecond' FROM carts other
                  WHERE other.user_id = carts.user_id AND other.status = 'active'
                    AND (SELECT true FROM cart_items WHERE cart_id = other.id LIMIT 1)
                    AND (SELECT waiting_user IS NOT NULL FROM saga_states WHERE order_id = carts.order_id)),
                 now()),
             version = version + 1,
             total = (SELECT coalesce(sum(price * quantity), 0) FROM cart_items WHERE cart_id = carts.id)
         WHERE id = ANY($1)";
    RETOTAL = "UPDATE carts SET updated_at = now(), version = version + 1,
             total = (SELECT coalesce(sum(price * quantity), 0) FROM cart_items WHERE cart_id = carts.id)
         WHERE id = ANY($1)";
    /// Locks recently reopened carts that have one of these products at an outdated price. A price change precedes the
    /// rejection that it causes, but its event may arrive much later (the retry tiers alone take 71 s). Allows one
    /// minute of clock skew. A change made after that leaves the cart as the shopper saw it.
    LOCK_STALE = "SELECT id FROM carts
         WHERE status = 'active' AND reopened_at > now() - interval '10 minutes' AND NOT has_list_prices
           AND EXISTS (SELECT 1 FROM cart_items i JOIN products p USING (product_id)
                       JOIN unnest($1::uuid[], $2::timestamptz[]) AS change (product_id, changed_at) USING (product_id)
                       WHERE i.cart_id = carts.id AND i.price <> p.price + surcharge_of(i.inputs)
                         AND change.changed_at < carts.reopened_at + interval '1 minute')
         ORDER BY id FOR NO KEY UPDATE";
    /// Applies order confirmations: completes the checkouts, commits their reservations and marks the carts as ordered.
    COMPLETE = "WITH checkout AS (
             UPDATE saga_states SET status = 'completed', updated_at = now()
             WHERE order_id = ANY($1) AND status NOT IN ('completed', 'compensated')),
         sold AS (
             UPDATE inventory_locks SET status = 'committed' WHERE order_id = ANY($1) AND status = 'held')
         UPDATE carts SET status = 'ordered', version = version + 1, updated_at = now() WHERE id = ANY($2)";
    COMPENSATE = "UPDATE saga_states SET status = 'compensated', updated_at = now(),
             compensation_log = compensation_log || jsonb_build_array(
                 jsonb_build_object('step', 'cart_reopened', 'event_id', event_id, 'at', now()))
         FROM unnest($1::uuid[], $2::uuid[]) AS news (order_id, event_id)
         WHERE saga_states.order_id = news.order_id AND status NOT IN ('completed', 'compensated')";
    HOLD = "INSERT INTO inventory_locks (id, cart_id, product_id, quantity, reservation_id, order_id, status, expires_at)
         SELECT held.id, saga_states.cart_id, held.product_id, held.quantity, held.reservation_id, held.order_id,
                CASE saga_states.status WHEN 'completed' THEN 'committed' ELSE 'held' END, held.expires_at
         FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::uuid[], $5::bigint[], $6::timestamptz[])
           AS held (id, order_id, reservation_id, product_id, quantity, expires_at)
         JOIN saga_states ON saga_states.order_id = held.order_id AND saga_states.cart_id IS NOT NULL
         ON CONFLICT (reservation_id, product_id) DO NOTHING";
    /// A release may arrive before its reservation. It then inserts the row, and the late reservation changes nothing.
    RELEASE = "INSERT INTO inventory_locks (id, cart_id, product_id, quantity, reservation_id, order_id, status, released_at)
         SELECT freed.id, saga_states.cart_id, freed.product_id, freed.quantity, freed.reservation_id, freed.order_id,
                'released', now()
         FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::uuid[], $5::bigint[])
           AS freed (id, order_id, reservation_id, product_id, quantity)
         JOIN saga_states ON saga_states.order_id = freed.order_id AND saga_states.cart_id IS NOT NULL
         ON CONFLICT (reservation_id, product_id) DO UPDATE SET status = 'released', released_at = now()";
}

/// A checkout to store.
pub struct NewCheckout {
    /// Its snapshot.
    pub checkout: CartCheckoutInitiated,
    /// The version of its cart.
    pub cart_version: i64,
    /// The shopper, if the order will wait for them to pay.
    pub waiting: Option<Shopper>,
}

/// Builds the command that starts checkouts. A checkout counts as overdue if it is still pending after `overdue`, plus
/// the days allowed for a bank transfer.
pub fn begin(checkouts: &[NewCheckout], overdue: Duration) -> Option<Command<'_>> {
    let json = |checkout| serde_json::to_string(checkout).expect("event payloads always serialise");
    (!checkouts.is_empty()).then(|| {
        Command::new(BEGIN)
            .column(checkouts, |_| Uuid::now_v7())
            .column(checkouts, |new| new.checkout.cart_id)
            .column(checkouts, |new| new.checkout.user_id)
            .column(checkouts, |new| new.cart_version)
            .column(checkouts, |new| new.checkout.order_id)
            .column(checkouts, |new| new.checkout.correlation_id)
            .column(checkouts, |new| json(&new.checkout))
            .with(overdue.as_secs_f64())
            .column(checkouts, |new| new.waiting.map(|shopper| shopper.user))
            .column(checkouts, |new| new.waiting.map(|shopper| shopper.email))
            .column(checkouts, |new| i64::from(new.checkout.transfer_days.unwrap_or(0)))
    })
}

/// Locks these shoppers until the transaction ends, and returns one entry for each of their unpaid orders. Without
/// shoppers it sends nothing.
pub async fn lock_waiting(tx: &Transaction, shoppers: &[Shopper]) -> Result<Vec<Shopper>, Error> {
    if shoppers.is_empty() {
        return Ok(Vec::new());
    }
    let keys = shoppers.iter().flat_map(|shopper| [shopper.user.uuid(), shopper.email]);
    let mut locks: Vec<i64> = keys.map(|key| key.as_u64_pair().1.cast_signed()).collect();
    locks.sort_unstable();
    let commands = [
        Command::new(LOCK_SHOPPERS).with(locks),
        Command::new(WAITING).column(shoppers, |shopper| shopper.user).column(shoppers, |shopper| shopper.email),
    ];
    let rows = tx.all(&commands).await?.pop().unwrap_or_default();
    Ok(rows.iter().map(|row| Shopper { user: row.get("waiting_user"), email: row.get("waiting_email") }).collect())
}

/// Reads the snapshot of a checkout.
pub async fn payload(tx: &Transaction, order_id: OrderId) -> Result<CartCheckoutInitiated, Error> {
    let Json(payload) = tx.query_one(PAYLOAD, &[&order_id]).await?.get("payload");
    Ok(payload)
}

/// Reads the snapshots of those checkouts that have a price breakdown. Sends nothing if `orders` is empty.
pub async fn with_breakdown(db: &Connection, orders: &[OrderId]) -> Result<Vec<CartCheckoutInitiated>, Error> {
    if orders.is_empty() {
        return Ok(Vec::new());
    }
    let rows = db.query(PAYLOADS_WITH_BREAKDOWN, &[&orders]).await?;
    Ok(rows.iter().map(|row| row.get::<_, Json<CartCheckoutInitiated>>("payload").0).collect())
}

/// Counts the checkouts that have been pending for too long.
pub async fn overdue(db: &Connection) -> Result<i64, Error> {
    Ok(db.query_one(OVERDUE, &[]).await?.get("overdue"))
}

/// Locks the checkouts of these orders.
pub async fn lock(tx: &Transaction, orders: &[OrderId]) -> Result<(), Error> {
    tx.query(LOCK, &[&orders]).await?;
    Ok(())
}

/// Locks the checkouts of `orders`, then the prices of the products in the `reopening` carts, then `carts`. Returns the
/// state of each cart that still exists.
pub async fn lock_with_carts(
    tx: &Transaction,
    orders: &[OrderId],
    reopening: &[CartId],
    carts: &[CartId],
) -> Result<Vec<CartState>, Error> {
    let mut commands = vec![Command::new(LOCK).with(orders)];
    commands.extend((!reopening.is_empty()).then(|| Command::new(LOCK_PRICES).with(reopening)));
    commands.push(Command::new(LOCK_CARTS).with(carts));
    let standing = |row: &database::Row| {
        let status = row.get::<_, &str>("status").parse().expect("a check constraint allows only valid statuses");
        CartState { cart_id: row.get("id"), status, order_id: row.get("order_id"), version: row.get("version") }
    };
    Ok(tx.all(&commands).await?.pop().unwrap_or_default().iter().map(standing).collect())
}

/// Locks the checkouts of a cart.
pub async fn lock_of_cart(tx: &Transaction, cart_id: CartId) -> Result<(), Error> {
    tx.query(LOCK_OF_CART, &[&cart_id]).await?;
    Ok(())
}

/// Builds the command that completes the checkouts of `orders` and marks `carts` as ordered.
pub fn complete<'a>(orders: &'a [OrderId], carts: &'a [CartId]) -> Option<Command<'a>> {
    (!orders.is_empty()).then(|| Command::new(COMPLETE).with(orders).with(carts))
}

/// Builds the commands that reopen the carts of failed orders and update their lines to the current prices.
pub fn reopen<'a>(causes: &'a [(OrderId, EventId)], carts: &'a [CartId]) -> Vec<Command<'a>> {
    if causes.is_empty() {
        return Vec::new();
    }
    vec![
        Command::new(COMPENSATE).column(causes, |(order, _)| *order).column(causes, |(_, event)| *event),
        Command::new(REPRICE).with(carts),
        Command::new(REOPEN).with(carts),
    ]
}

/// Reprices recently reopened carts, because the price change that made an order fail may arrive after the failure.
/// `changes` lists each product with the time of its change.
pub async fn reprice_reopened(tx: &Transaction, changes: &[(ProductId, DateTime<Utc>)]) -> Result<(), Error> {
    let (products, times): (Vec<ProductId>, Vec<DateTime<Utc>>) = changes.iter().copied().unzip();
    let stale = tx.query(LOCK_STALE, &[&products, &times]).await?;
    let carts: Vec<CartId> = stale.iter().map(|row| row.get("id")).collect();
    if carts.is_empty() {
        return Ok(());
    }
    tx.execute(REPRICE, &[&carts]).await?;
    tx.execute(RETOTAL, &[&carts]).await?;
    Ok(())
}

/// One line of an active or released stock reservation.
#[derive(Debug, Clone)]
pub struct ReservationLine {
    /// Order id.
    pub order_id: OrderId,
    /// Reservation id.
    pub reservation_id: ReservationId,
    /// Product id.
    pub product_id: ProductId,
    /// Number of units.
    pub quantity: u32,
    /// When the reservation expires. Unknown for a released one.
    pub expires_at: Option<DateTime<Utc>>,
}

/// Builds the command that mirrors stock reservations of known orders. Each line must appear only once.
pub fn hold(holds: &[ReservationLine]) -> Option<Command<'_>> {
    (!holds.is_empty()).then(|| mirrored(HOLD, holds).column(holds, |hold| hold.expires_at))
}

/// Builds the command that mirrors released reservations. Each line must appear only once.
pub fn release(holds: &[ReservationLine]) -> Option<Command<'_>> {
    (!holds.is_empty()).then(|| mirrored(RELEASE, holds))
}

fn mirrored<'a>(statement: &WriteSql, holds: &[ReservationLine]) -> Command<'a> {
    Command::new(statement)
        .column(holds, |_| Uuid::now_v7())
        .column(holds, |hold| hold.order_id)
        .column(holds, |hold| hold.reservation_id)
        .column(holds, |hold| hold.product_id)
        .column(holds, |hold| i64::from(hold.quantity))
}

/// Stores the discounts of apps that a cart's checkout must get.
pub async fn note_quote(tx: &Transaction, id: CartId, discounts: &[DiscountId]) -> Result<(), Error> {
    tx.execute(NOTE_QUOTE, &[&id, &discounts]).await?;
    Ok(())
}
