//! SQL for reminders and the suppression list.

use std::sync::Arc;

use cart_client::Cart;
use chrono::{DateTime, Utc};
use database::{Connection, Error, Row, Transaction};
use domain::{CartId, Language, Money, NetworkId, ProductId, UserId};
use json::Json;
use mail::{Mail, REMINDER};
use orders_client::customers::FormSubmission;
use orders_client::reminders::{AbandonedCheckout, AbandonedCheckoutSummary, ReminderStatus};
use serde_json::json;
use shop_settings::Shop;
use uuid::Uuid;

use super::model::{self, Kind, Recent};

/// The orders `o` that were placed since the reminder `r` was requested: from its carts, its account or its address.
macro_rules! later_orders {
    () => {
        "orders o WHERE o.id = ANY (ARRAY(
                SELECT id FROM orders WHERE user_id = ANY (ARRAY[r.user_id, r.buyer_id] || ARRAY(
                    SELECT user_id FROM customer_users WHERE customer_id =
                        (SELECT id FROM customers WHERE lower(email COLLATE \"C\") = lower(r.email COLLATE \"C\"))))))
            AND o.created_at - r.created_at >= '0' AND o.status NOT IN ('FAILED', 'COMPENSATED', 'CANCELLING', 'CANCELLED')"
    };
}

/// The checkouts `r` with their email `m`, and the order that it `won`. `$1` says whether the shop is live.
macro_rules! checkouts {
    () => {
        concat!("reminders r LEFT JOIN LATERAL (SELECT sent_at, failed_at FROM mails WHERE id = r.mail_id LIMIT 1) m ON true
            LEFT JOIN LATERAL (SELECT o.id, o.total, o.currency FROM ", later_orders!(), "
                AND o.created_at - m.sent_at BETWEEN '0' AND '7 days' AND NOT (o.test AND $1)
                AND (o.status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED')) IS TRUE ORDER BY o.created_at LIMIT 1) won ON true
            WHERE r.kind = 'checkout_reminder' AND r.email IS NOT NULL")
    };
}

database::statements! {
    /// Serialises requests and queueing, so that neither can exceed a limit.
    LOCK_REMINDERS: WriteSql = "SELECT pg_advisory_xact_lock(hashtext('orders.reminders')::bigint)";
    RECENT_REMINDERS = "SELECT count(*) FILTER (WHERE network = $3) AS from_network, count(*) AS in_all,
            (SELECT count(*) FROM reminders WHERE mailbox = mailbox_of($2) AND kind = $1 AND ready_at IS NULL) AS unconfirmed
        FROM reminders WHERE kind = $1 AND created_at > now() - interval '1 hour'";
    /// A queued reminder keeps its row, because its email may be on its way.
    WITHDRAW_REMINDER = "WITH waiting AS (DELETE FROM reminders WHERE subject_id = $1 AND kind = 'checkout_reminder' AND mail_id IS NULL)
        UPDATE reminders SET stopped = 'not_sent'
        WHERE subject_id = $1 AND kind = 'checkout_reminder' AND mail_id IS NOT NULL AND stopped IS NULL AND email IS DISTINCT FROM $2";
    /// A newer checkout replaces a waiting one, and a verified stock request replaces any other for its variant.
    INSERT_REMINDER = "WITH earlier AS MATERIALIZED (SELECT * FROM reminders WHERE mailbox = mailbox_of($5) AND kind = $2),
        rivals AS (SELECT id FROM earlier WHERE mail_id IS NULL AND stopped IS NULL AND (kind = 'checkout_reminder' OR subject_id = $3)),
        replaced AS (UPDATE reminders SET stopped = 'limited' WHERE id = ANY (ARRAY(TABLE rivals)) AND $11)
        INSERT INTO reminders (id, kind, subject_id, user_id, email, mailbox, verified, network, language, items, total, ready_at, expires_at, stopped)
        SELECT $1, $2, $3, $4, $5, mailbox_of($5), $6, $7, $8, $9, $10, CASE WHEN $11 THEN now() END,
            now() + make_interval(days => CASE WHEN $2 = 'checkout_reminder' THEN 30 WHEN $11 THEN 180 ELSE 7 END),
            (SELECT 'limited' FROM earlier WHERE kind = 'checkout_reminder'
                AND (SELECT recorded_at FROM mails WHERE id = mail_id) > now() - interval '7 days' LIMIT 1)
        WHERE $11 OR NOT EXISTS (TABLE rivals) ON CONFLICT DO NOTHING";
    CONFIRM_REMINDER = "UPDATE reminders SET ready_at = coalesce(ready_at, now()),
            expires_at = CASE WHEN ready_at IS NULL THEN now() + interval '180 days' ELSE expires_at END
        WHERE id = $1 AND expires_at > now() AND stopped IS NULL";
    SUPPRESS = "WITH ended AS (UPDATE reminders SET stopped = 'unsubscribed' WHERE mailbox = $1 AND stopped IS NULL)
        INSERT INTO suppressions (mailbox) VALUES ($1) ON CONFLICT (mailbox) DO UPDATE SET unsubscribed_at = now()";
    SUPPRESSION = "SELECT mailbox_of($1), (SELECT unsubscribed_at FROM suppressions WHERE mailbox = mailbox_of($1))";
    AWAITED_VARIANTS = "SELECT DISTINCT subject_id FROM reminders
        WHERE kind = 'back_in_stock' AND ready_at IS NOT NULL AND mail_id IS NULL AND stopped IS NULL";
    /// Postpones the due invitations of orders whose goods have not arrived. Nobody may ever record a pickup, or scan a
    /// label, so those count as arrived after a week. An unpaid pickup does not.
    POSTPONE_INVITATIONS = "UPDATE reminders r SET ready_at = now() + interval '1 hour'
        WHERE kind = 'review_invitation' AND ready_at <= now() AND mail_id IS NULL AND stopped IS NULL AND (
            SELECT o.status NOT IN ('SHIPPED', 'DELIVERED')
                OR o.status = 'SHIPPED' AND o.price_details #> '{shipping_method,pickup}' = 'true'
                    AND (o.balance_due IS NOT NULL OR o.shipped_at > now() - interval '7 days')
                OR o.status = 'SHIPPED' AND (
                    SELECT bool_or(coalesce(l.delivery_status <> 'DELIVERED', f.created_at > now() - interval '7 days'))
                    FROM labels l JOIN fulfillments f ON f.id = l.fulfillment_id
                    WHERE l.order_id = o.id AND f.order_id = o.id AND f.cancelled_at IS NULL)
            FROM orders o WHERE o.id = r.subject_id)";
    /// Keeps at most 50 emails due, so that a large restock causes no backlog.
    QUEUE_REMINDERS = "UPDATE reminders SET mail_id = gen_random_uuid() WHERE id = ANY (ARRAY(
            SELECT id FROM reminders
            WHERE kind = $1 AND ready_at <= now() - $2::int8 * interval '1 second' AND mail_id IS NULL AND stopped IS NULL
                AND (subject_id = ANY ($3)) IS NOT FALSE
            ORDER BY ready_at LIMIT 50 - (SELECT count(*) FROM (
                SELECT FROM mails WHERE sent_at IS NULL AND failed_at IS NULL AND next_attempt_at <= now() LIMIT 50) due)))
        RETURNING id, mail_id, subject_id, user_id, language";
    REMINDER_BY_ID = concat!("SELECT kind, subject_id, user_id, email, verified, created_at, ready_at, mail_id, copy_id, now(),
            stopped IS NOT NULL AS is_stopped,
            EXISTS (SELECT FROM ", later_orders!(), " AND (r.kind = 'checkout_reminder'
                OR (SELECT bool_or(product_id = r.subject_id) FROM order_items WHERE order_id = o.id))) AS has_bought
        FROM reminders r WHERE id = $1 AND expires_at > now()");
    REMINDERS_OF_SHOPPER = "SELECT kind, created_at, email, array_to_string(items, ', ') AS items FROM reminders
        WHERE (mailbox = mailbox_of($1) AND lower(email) = lower($1) OR user_id = ANY ($2)) AND email IS NOT NULL ORDER BY id::text";
    STOP_REMINDER = "UPDATE reminders SET stopped = $2::jsonb #>> '{}' WHERE id = $1";
    POSTPONE_REMINDER = "UPDATE reminders SET mail_id = NULL, ready_at = greatest(ready_at, $2) WHERE id = $1";
    NOTE_CART = "UPDATE reminders SET items = $2, total = $3 WHERE id = $1";
    NOTE_COPY = "UPDATE reminders SET copy_id = $2 WHERE id = $1";
    DELETE_REMINDER = "DELETE FROM reminders WHERE id = $1";
    PRUNE_REMINDERS = "DELETE FROM reminders WHERE id = ANY (ARRAY(SELECT id FROM reminders WHERE expires_at < now() LIMIT 1000))";
    ABANDONED_CHECKOUTS = concat!("SELECT r.id, r.email, r.created_at, r.items, r.total AS cart_total, won.id AS order_id, won.total, won.currency,
            to_jsonb(CASE WHEN won.id IS NOT NULL THEN 'recovered' WHEN m.sent_at IS NOT NULL THEN 'sent'
                WHEN m.failed_at IS NOT NULL THEN 'not_sent' ELSE coalesce(r.stopped, 'scheduled') END) AS status
        FROM ", checkouts!(), " AND r.id < $2 AND (m.sent_at IS NOT NULL OR NOT EXISTS (SELECT FROM ", later_orders!(), "))
        ORDER BY r.id DESC LIMIT $3");
    RECOVERED_TOTALS = concat!("SELECT count(m.sent_at)::int AS sent, count(won.id)::int AS recovered, sum(won.total) AS total, won.currency
        FROM ", checkouts!(), " AND r.mail_id IS NOT NULL GROUP BY won.currency ORDER BY won.currency");
}

/// A shopper's request for a reminder.
pub(super) struct Request {
    pub id: Uuid,
    pub kind: Kind,
    pub subject_id: Uuid,
    pub user_id: Option<UserId>,
    pub email: String,
    pub verified: bool,
    pub network: Option<NetworkId>,
    pub language: Language,
    pub items: Vec<String>,
    pub total: Option<Money>,
}

impl Request {
    pub fn needs_confirmation(&self) -> bool {
        self.kind == Kind::BackInStock && !self.verified
    }
}

/// A stored reminder.
pub(super) struct Reminder {
    pub id: Uuid,
    pub kind: Kind,
    pub subject_id: Uuid,
    pub user_id: Option<UserId>,
    pub email: Option<String>,
    pub verified: bool,
    pub created_at: DateTime<Utc>,
    pub ready_at: Option<DateTime<Utc>>,
    pub mail_id: Option<Uuid>,
    pub copy_id: Option<CartId>,
    pub is_stopped: bool,
    /// Whether the shopper has ordered since; for a stock request, that variant.
    pub has_bought: bool,
    /// The database's clock.
    pub now: DateTime<Utc>,
}

/// Blocks other requests until the transaction ends, and counts the recent ones.
pub(super) async fn lock_recent(tx: &Transaction, new: &Request) -> Result<Recent, Error> {
    tx.execute(LOCK_REMINDERS, &[]).await?;
    let unverified = (!new.verified).then_some(&new.email);
    let row = tx.query_one(RECENT_REMINDERS, &[&new.kind.as_str(), &unverified, &new.network]).await?;
    Ok(Recent { from_network: row.get("from_network"), in_all: row.get("in_all"), unconfirmed: row.get("unconfirmed") })
}

/// Ends a cart's reminder, unless it is already queued for the address `kept`.
pub(super) async fn withdraw(tx: &Transaction, cart: CartId, kept: Option<&str>) -> Result<(), Error> {
    tx.execute(LOCK_REMINDERS, &[]).await?;
    tx.execute(WITHDRAW_REMINDER, &[&cart, &kept]).await.map(drop)
}

/// Stores a request. Returns false if it repeats an earlier one.
pub(super) async fn insert(tx: &Transaction, new: &Request) -> Result<bool, Error> {
    let Request { id, subject_id, user_id, email, verified, network, items, .. } = new;
    let (kind, language) = (new.kind.as_str(), new.language.as_str());
    let (total, is_ready) = (new.total.map(Json), !new.needs_confirmation());
    let inserted = tx
        .execute(
            INSERT_REMINDER,
            &[id, &kind, subject_id, user_id, email, verified, network, &language, items, &total, &is_ready],
        )
        .await?;
    Ok(inserted > 0)
}

/// Confirms a stock request. Returns false if it has ended.
pub(super) async fn confirm(tx: &Transaction, id: Uuid) -> Result<bool, Error> {
    Ok(tx.execute(CONFIRM_REMINDER, &[&id]).await? > 0)
}

pub(super) async fn suppress(tx: &Transaction, mailbox: Uuid) -> Result<(), Error> {
    tx.execute(LOCK_REMINDERS, &[]).await?;
    tx.execute(SUPPRESS, &[&mailbox]).await.map(drop)
}

/// Returns an address's mailbox, and when it last unsubscribed.
pub(super) async fn suppression(db: &Connection, email: &str) -> Result<(Uuid, Option<DateTime<Utc>>), Error> {
    let row = db.query_one(SUPPRESSION, &[&email]).await?;
    Ok((row.get(0), row.get(1)))
}

pub(super) async fn awaited_variants(db: &Connection) -> Result<Vec<ProductId>, Error> {
    Ok(db.query(AWAITED_VARIANTS, &[]).await?.iter().map(|row| row.get(0)).collect())
}

/// Queues the emails of due reminders, oldest first. `variants` limits their subjects.
pub(super) async fn queue(
    tx: &Transaction,
    kind: Kind,
    shop: Arc<Shop>,
    variants: Option<Vec<ProductId>>,
) -> Result<(), Error> {
    tx.execute(LOCK_REMINDERS, &[]).await?;
    if kind == Kind::ReviewInvitation {
        tx.execute(POSTPONE_INVITATIONS, &[]).await?;
    }
    let email = |row: &Row| {
        let (mut data, mut user_id) = (json!({ REMINDER: row.get::<_, Uuid>("id") }), UserId(Uuid::nil()));
        if kind == Kind::ReviewInvitation {
            data["order_id"] = json!(row.get::<_, Uuid>("subject_id"));
            user_id = row.get("user_id");
        }
        let language = shop.language(row.get::<_, Option<&str>>("language").and_then(Language::spoken));
        Mail { id: row.get("mail_id"), user_id, template: kind.as_str(), language, data }
    };
    let due = tx.query(QUEUE_REMINDERS, &[&kind.as_str(), &kind.delay(&shop).num_seconds(), &variants]).await?;
    let emails: Vec<Mail> = due.iter().map(email).collect();
    mail::record(tx, &emails).await
}

pub(super) async fn find(db: &Connection, id: Uuid) -> Result<Option<Reminder>, Error> {
    let Some(row) = db.query_opt(REMINDER_BY_ID, &[&id]).await? else { return Ok(None) };
    Ok(Kind::ALL.into_iter().find(|kind| kind.as_str() == row.get::<_, &str>("kind")).map(|kind| Reminder {
        id,
        kind,
        subject_id: row.get("subject_id"),
        user_id: row.get("user_id"),
        email: row.get("email"),
        verified: row.get("verified"),
        created_at: row.get("created_at"),
        ready_at: row.get("ready_at"),
        mail_id: row.get("mail_id"),
        copy_id: row.get("copy_id"),
        is_stopped: row.get("is_stopped"),
        has_bought: row.get("has_bought"),
        now: row.get("now"),
    }))
}

/// Lists the requests with this address or by these users, oldest first.
pub async fn of_shopper(db: &Connection, email: Option<&str>, users: &[UserId]) -> Result<Vec<FormSubmission>, Error> {
    let request = |row: &Row| FormSubmission {
        form: row.get("kind"),
        received_at: row.get("created_at"),
        email: row.get("email"),
        name: None,
        message: row.get("items"),
    };
    Ok(db.query(REMINDERS_OF_SHOPPER, &[&email, &users]).await?.iter().map(request).collect())
}

/// The fate of a queued reminder that is not sent now.
pub(super) enum Unsent {
    /// It waits again, from this time if there is one.
    Postponed(Option<DateTime<Utc>>),
    Stopped(ReminderStatus),
    Deleted,
}

pub(super) async fn hold_back(tx: &Transaction, id: Uuid, unsent: Unsent) -> Result<(), Error> {
    match unsent {
        Unsent::Postponed(from) => tx.execute(POSTPONE_REMINDER, &[&id, &from]).await.map(drop),
        Unsent::Stopped(status) => tx.execute(STOP_REMINDER, &[&id, &Json(status)]).await.map(drop),
        Unsent::Deleted => tx.execute(DELETE_REMINDER, &[&id]).await.map(drop),
    }
}

/// Updates the lines and total that staff see.
pub(super) async fn note_cart(tx: &Transaction, id: Uuid, cart: &Cart) -> Result<(), Error> {
    tx.execute(NOTE_CART, &[&id, &model::lines(cart), &Json(cart.total)]).await.map(drop)
}

pub(super) async fn note_copy(tx: &Transaction, id: Uuid, copy: CartId) -> Result<(), Error> {
    tx.execute(NOTE_COPY, &[&id, &copy]).await.map(drop)
}

pub(super) async fn prune(tx: &Transaction) -> Result<(), Error> {
    while tx.execute(PRUNE_REMINDERS, &[]).await? > 0 {}
    Ok(())
}

fn order_total(row: &Row) -> Option<Money> {
    Money::from_decimal(row.get::<_, Option<_>>("total")?, row.get::<_, &str>("currency").parse().ok()?).ok()
}

pub(super) async fn checkouts(
    db: &Connection,
    shop: &Shop,
    before: Option<Uuid>,
    rows: i64,
) -> Result<Vec<AbandonedCheckout>, Error> {
    let checkout = |row: &Row| AbandonedCheckout {
        id: row.get("id"),
        email: row.get("email"),
        created_at: row.get("created_at"),
        items: row.get("items"),
        total: row.get::<_, Json<Money>>("cart_total").0,
        status: row.get::<_, Json<ReminderStatus>>("status").0,
        order_id: row.get("order_id"),
        order_total: order_total(row),
    };
    let before = before.unwrap_or(Uuid::max());
    Ok(db.query(ABANDONED_CHECKOUTS, &[&shop.live, &before, &rows]).await?.iter().map(checkout).collect())
}

pub(super) async fn summary(db: &Connection, shop: &Shop) -> Result<AbandonedCheckoutSummary, Error> {
    let rows = db.query(RECOVERED_TOTALS, &[&shop.live]).await?;
    let sum = |column: &str| rows.iter().map(|row| row.get::<_, i32>(column)).sum();
    let recovered_totals = rows.iter().filter_map(order_total).collect();
    Ok(AbandonedCheckoutSummary { sent: sum("sent"), recovered: sum("recovered"), recovered_totals })
}
