//! SQL for the PayPal provider. Each statement commits on its own.

use database::{Database, Error, Row};
use domain::{PaymentId, RefundId};

use super::model::Ending;

database::statements! {
    ENTRY = "SELECT state, reference, url, client_id, live, capture_id, refusals, address_stamp FROM paypal_orders WHERE payment_id = $1";
    /// The first writer wins. An open order gives way only to the replacement that names it in `$6`.
    ENTER = "INSERT INTO paypal_orders AS known (payment_id, state, reference, url, client_id, live, address_stamp)
        VALUES ($1, 'open', $2, $3, $4, $5, $7)
        ON CONFLICT (payment_id) DO UPDATE SET reference = $2, url = $3, client_id = $4, live = $5, address_stamp = $7
        WHERE known.state = 'open' AND known.reference = $6";
    BEGIN_CAPTURE = "UPDATE paypal_orders SET state = 'capturing'
        WHERE payment_id = $1 AND reference = $2 AND state IN ('open', 'capturing')";
    CLOSE = "INSERT INTO paypal_orders AS known (payment_id, state) VALUES ($1, $2)
        ON CONFLICT (payment_id) DO UPDATE SET state = CASE WHEN known.state = 'open' THEN $2 ELSE known.state END
        RETURNING state, reference, url, client_id, live, capture_id, refusals, address_stamp";
    END_CAPTURE = "UPDATE paypal_orders SET state = $2
        WHERE payment_id = $1 AND state = 'capturing' AND capture_id IS NULL AND refusals = $3";
    REOPEN = "UPDATE paypal_orders SET state = 'open', refusals = refusals + 1, url = $3
        WHERE payment_id = $1 AND state = 'capturing' AND capture_id IS NULL AND refusals = $2";
    SAVE_ADDRESS = "UPDATE paypal_orders SET address_stamp = $2 WHERE payment_id = $1";
    TRACKERS = "SELECT trackers FROM paypal_orders WHERE payment_id = $1";
    SAVE_TRACKERS = "UPDATE paypal_orders SET trackers = $2 WHERE payment_id = $1";
    ANY_CAPTURE = "SELECT max(capture_id) IS NOT NULL FROM paypal_orders";
    SAVE_CAPTURE = "UPDATE paypal_orders SET state = 'capturing', capture_id = $2 WHERE payment_id = $1";
    PAYMENT_OF_CAPTURE = "SELECT payment_id FROM paypal_orders WHERE capture_id = $1";
    /// PayPal remembers a refund's request id for 45 days.
    REFUND_IS_RECENT = "SELECT FROM refunds WHERE id = $1 AND created_at > now() - interval '44 days'";
}

/// A payment's entry in `paypal_orders`.
pub(super) enum Entry {
    /// No capture was sent.
    Open(StoredOrder),
    /// A capture may have been sent.
    Capturing(StoredOrder),
    /// The payment must never be captured.
    Ended(Ending, Option<StoredOrder>),
}

pub(super) struct StoredOrder {
    pub reference: String,
    pub url: String,
    pub client_id: String,
    pub live: bool,
    pub capture_id: Option<String>,
    /// How often the payment was reopened after a refused capture.
    pub refusals: i32,
    /// Fingerprint of the address that PayPal has.
    pub address_stamp: Option<String>,
}

fn entry(row: &Row) -> Entry {
    let order = row.get::<_, Option<String>>("reference").map(|reference| StoredOrder {
        reference,
        url: row.get("url"),
        client_id: row.get("client_id"),
        live: row.get("live"),
        capture_id: row.get("capture_id"),
        refusals: row.get("refusals"),
        address_stamp: row.get("address_stamp"),
    });
    match (row.get::<_, &str>("state"), order) {
        ("open", Some(order)) => Entry::Open(order),
        ("capturing", Some(order)) => Entry::Capturing(order),
        ("declined", order) => Entry::Ended(Ending::Declined, order),
        ("unavailable", order) => Entry::Ended(Ending::Unavailable, order),
        (_, order) => Entry::Ended(Ending::Voided, order),
    }
}

fn state(ending: Ending) -> &'static str {
    match ending {
        Ending::Voided => "voided",
        Ending::Declined => "declined",
        Ending::Unavailable => "unavailable",
    }
}

pub(super) async fn find(database: &Database, payment: PaymentId) -> Result<Option<Entry>, Error> {
    Ok(database.read().await?.query_opt(ENTRY, &[&payment]).await?.as_ref().map(entry))
}

/// Stores a payment's first order, or one that replaces `lapsed`. Returns `false` if another call came first.
pub(super) async fn enter(
    database: &Database,
    payment: PaymentId,
    order: &StoredOrder,
    lapsed: Option<&str>,
) -> Result<bool, Error> {
    let db = database.write_autocommit().await?;
    Ok(db
        .execute(
            ENTER,
            &[&payment, &order.reference, &order.url, &order.client_id, &order.live, &lapsed, &order.address_stamp],
        )
        .await?
        > 0)
}

/// Records the intent to capture an order. Returns `false` if the payment has ended or has another order.
pub(super) async fn begin_capture(database: &Database, payment: PaymentId, reference: &str) -> Result<bool, Error> {
    Ok(database.write_autocommit().await?.execute(BEGIN_CAPTURE, &[&payment, &reference]).await? > 0)
}

/// Ends a payment unless its capture has begun. Returns the stored entry.
pub(super) async fn close(database: &Database, payment: PaymentId, ending: Ending) -> Result<Entry, Error> {
    Ok(entry(&database.write_autocommit().await?.query_one(CLOSE, &[&payment, &state(ending)]).await?))
}

/// Ends a payment whose capture PayPal refused. Returns `false` if another call has stored a result.
pub(super) async fn end_capture(
    database: &Database,
    payment: PaymentId,
    order: &StoredOrder,
    ending: Ending,
) -> Result<bool, Error> {
    Ok(database.write_autocommit().await?.execute(END_CAPTURE, &[&payment, &state(ending), &order.refusals]).await? > 0)
}

/// Lets the shopper approve again at `url` after a refused capture. Returns `false` if another call came first.
pub(super) async fn reopen(
    database: &Database,
    payment: PaymentId,
    order: &StoredOrder,
    url: &str,
) -> Result<bool, Error> {
    Ok(database.write_autocommit().await?.execute(REOPEN, &[&payment, &order.refusals, &url]).await? > 0)
}

pub(super) async fn save_address(database: &Database, payment: PaymentId, fingerprint: &str) -> Result<(), Error> {
    database.write_autocommit().await?.execute(SAVE_ADDRESS, &[&payment, &fingerprint]).await.map(drop)
}

pub(super) async fn trackers(database: &Database, payment: PaymentId) -> Result<Vec<String>, Error> {
    Ok(database.read().await?.query_one(TRACKERS, &[&payment]).await?.get("trackers"))
}

pub(super) async fn save_trackers(
    database: &Database,
    payment: PaymentId,
    fingerprints: &[String],
) -> Result<(), Error> {
    database.write_autocommit().await?.execute(SAVE_TRACKERS, &[&payment, &fingerprints]).await.map(drop)
}

pub(super) async fn has_captures(database: &Database) -> Result<bool, Error> {
    Ok(database.read().await?.query_one(ANY_CAPTURE, &[]).await?.get(0))
}

pub(super) async fn save_capture(database: &Database, payment: PaymentId, capture: &str) -> Result<(), Error> {
    database.write_autocommit().await?.execute(SAVE_CAPTURE, &[&payment, &capture]).await?;
    Ok(())
}

pub(super) async fn payment_of_capture(database: &Database, capture: &str) -> Result<Option<PaymentId>, Error> {
    Ok(database.read().await?.query_opt(PAYMENT_OF_CAPTURE, &[&capture]).await?.map(|row| row.get("payment_id")))
}

/// Returns whether PayPal still remembers every request that was sent for a refund.
pub(super) async fn is_remembered(database: &Database, refund: RefundId) -> Result<bool, Error> {
    Ok(database.read().await?.query_opt(REFUND_IS_RECENT, &[&refund]).await?.is_some())
}
