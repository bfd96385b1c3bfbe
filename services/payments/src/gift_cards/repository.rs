//! SQL for gift cards, their codes and their ledger.

use std::collections::HashMap;
use std::ops::Range;
use std::time::Duration;

use chrono::{DateTime, Utc};
use database::{Connection, Row, Transaction};
use domain::{GiftCardId, Money, OrderId, PaymentId, UserId};
use payments_client::UnknownStatus;
use payments_client::gift_cards::{
    GiftCard, GiftCardCode, GiftCardSource, GiftCardTotals, GiftCardTransaction, GiftCardTransactionKind,
    UpdateGiftCard,
};
use rust_decimal::Decimal;
use serde::de::DeserializeOwned;
use uuid::Uuid;

use super::codes::{self, Seed};
use super::model::{Card, Entry, NewCard};
use crate::model::STORE_CREDIT;
use crate::provider::Reversal;
use crate::repository::StoreError;

macro_rules! cards_where {
    ($rest:literal) => {
        concat!(
            "SELECT id, seed, last_characters, source, currency, amount, balance, test, disabled OR revoked AS disabled,
                revoked, replaces, order_id, product_id, note, created_at FROM gift_cards WHERE ",
            $rest
        )
    };
}

database::statements! {
    CARD = cards_where!("id = $1");
    CARD_WITH_CODE = cards_where!("id = (SELECT gift_card_id FROM gift_card_codes WHERE hash = $1)");
    CARDS_OF_ORDERS = cards_where!("order_id = ANY($1) AND ($2::uuid[] IS NULL OR user_id = ANY ($2)) ORDER BY order_id, id");
    LIST_CARDS = cards_where!("id < $1
        AND ($2::text IS NULL OR last_characters = $3 OR replaces = upper($2) OR strpos(lower(note), lower($2)) > 0) ORDER BY id DESC LIMIT $4");
    ANY_CARD = "SELECT EXISTS (SELECT FROM gift_cards WHERE NOT test OR $1) AS issued";
    LOCK_CARDS = cards_where!("id = ANY($1) ORDER BY id FOR NO KEY UPDATE");
    LOCK_CARDS_OF_ORDER = cards_where!("order_id = $1 ORDER BY id FOR NO KEY UPDATE");
    LOCK_DEBITED_CARD = cards_where!("id = (SELECT gift_card_id FROM gift_card_entries WHERE id = $1) FOR NO KEY UPDATE");
    INSERT_CARD = "INSERT INTO gift_cards
            (id, seed, last_characters, source, currency, amount, test, order_id, user_id, product_id, note)
        VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, nullif($11, ''))";
    UPDATE_CARD = "UPDATE gift_cards SET disabled = coalesce($2, disabled), note = nullif(coalesce($3, note), '')
        WHERE id = $1";
    BLOCK_SOLD_CARDS = "UPDATE gift_cards SET blocked_until = now() + interval '1 minute' WHERE order_id = $1 AND source = 'sold'";
    BLOCKED_CARDS = "SELECT id FROM gift_cards c WHERE id = ANY($1) AND source = 'sold'
        AND (blocked_until > coalesce(to_timestamp($2::bigint), now())
            OR (SELECT refund_requested_by IS NOT NULL FROM payments WHERE order_id = c.order_id))";
    MARK_UNSPENT_AS_TEST = "UPDATE gift_cards SET test = true WHERE id = ANY($1) AND (
        SELECT coalesce(sum(amount), 0) FROM gift_card_entries
        WHERE gift_card_id = ANY($1) AND kind IN ('spent', 'refunded') AND cause IS NULL) >= 0";
    INSERT_CODE = "INSERT INTO gift_card_codes (hash, gift_card_id) VALUES ($1, $2) ON CONFLICT (hash) DO NOTHING";
    /// The only statement that changes a balance.
    POST_ENTRY = "WITH entry AS (
            INSERT INTO gift_card_entries (id, gift_card_id, kind, amount, order_id, order_amount, cause)
            VALUES ($1, $2, $3, $4, $5, $6::numeric * sign($4::numeric), $7))
        UPDATE gift_cards SET balance = balance + $4 WHERE id = $2";
    LATEST_ENTRIES = "SELECT card, kind, amount, order_id, created_at FROM unnest($1::uuid[]) AS wanted (card)
        CROSS JOIN LATERAL (
            SELECT kind, amount, order_id, created_at FROM gift_card_entries WHERE gift_card_id = wanted.card
            ORDER BY created_at DESC LIMIT 100) AS latest
        ORDER BY created_at";
    ORDER_OF_DEBITED_CARD = "SELECT order_id FROM gift_cards
        WHERE id = (SELECT gift_card_id FROM gift_card_entries WHERE id = $1)";
    DEBIT = "SELECT order_id, EXISTS (SELECT FROM gift_card_entries WHERE id = $2) AS has_refund, debited, refundable,
            greatest(0, coalesce(order_amount, amount) + refundable + (
                SELECT sum(amount) FROM refunds
                WHERE payment_id = $1 AND (id = $2 OR status = 'pending' OR provider_ref = id::text))) AS uncredited
        FROM gift_card_entries debit, LATERAL (
            SELECT -sum(amount) AS debited, -sum(coalesce(order_amount, amount)) AS refundable FROM gift_card_entries
            WHERE gift_card_id = debit.gift_card_id AND order_id = debit.order_id) AS rest
        WHERE id = $1";
    /// The last of an order's entries on each card: a debit, or its refund.
    KEPT_DEBITS = "SELECT DISTINCT ON (gift_card_id) gift_card_id, id, -amount AS debited FROM gift_card_entries
        WHERE gift_card_id = ANY($1) AND order_id = $2 AND kind IN ('spent', 'refunded') ORDER BY gift_card_id, created_at DESC";
    KEPT_CREDIT = "SELECT id, sum(amount) OVER () - (
                SELECT coalesce(sum(amount), 0) FROM refunds WHERE provider_ref = $3 AND payment_id = ANY(ARRAY(
                    SELECT id FROM payments WHERE order_id = $1 UNION ALL SELECT id FROM payments WHERE added_to = $1))) AS kept
        FROM gift_cards WHERE order_id = $1 AND source = 'store_credit' ORDER BY amount = $2 DESC, id DESC LIMIT 1";
    CARD_TOTALS = "SELECT currency,
            coalesce(sum(amount) FILTER (WHERE heading = 'opening'), 0) AS opening,
            coalesce(sum(amount) FILTER (WHERE heading = 'sold'), 0) AS sold,
            coalesce(sum(amount) FILTER (WHERE heading = 'staff'), 0) AS given,
            coalesce(sum(amount) FILTER (WHERE heading = 'store_credit'), 0) AS store_credit,
            coalesce(-sum(amount) FILTER (WHERE heading = 'spent'), 0) AS spent,
            coalesce(sum(amount) FILTER (WHERE heading = 'refunded'), 0) AS refunded,
            coalesce(-sum(amount) FILTER (WHERE heading = 'withdrawn'), 0) AS withdrawn,
            sum(amount) AS outstanding
        FROM (SELECT c.currency, e.amount, CASE WHEN e.created_at < $1 THEN 'opening' WHEN e.created_at >= $2 THEN 'later'
                    WHEN e.kind = 'issued' THEN c.source ELSE e.kind END AS heading
              FROM gift_card_entries e JOIN gift_cards c ON c.id = e.gift_card_id WHERE NOT c.test OR $3) AS entries
        WHERE heading <> 'later' GROUP BY currency ORDER BY currency";
    /// Requests with valid codes take the row's lock too, so that parallel guesses cannot pass the limit.
    COUNT_WRONG_CODES = "INSERT INTO gift_card_attempts AS counted (network, wrong, window_ends)
        VALUES ($1, $2, now() + $3::float8 * interval '1 second')
        ON CONFLICT (network) DO UPDATE SET
            wrong = CASE WHEN counted.window_ends > now() THEN counted.wrong ELSE 0 END + excluded.wrong,
            window_ends = CASE WHEN counted.window_ends > now() THEN counted.window_ends ELSE excluded.window_ends END
        RETURNING wrong - $2 AS earlier, ceil(extract(epoch FROM window_ends - now()))::bigint AS left_s";
    PRUNE_WRONG_CODES = "DELETE FROM gift_card_attempts WHERE ctid = ANY(ARRAY(
        SELECT ctid FROM gift_card_attempts WHERE window_ends < now() LIMIT 100 FOR UPDATE SKIP LOCKED))";
}

/// The cards that count: a live shop leaves out test cards.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Counted {
    All,
    Real,
}

pub(super) async fn find(db: &Connection, id: GiftCardId) -> Result<Option<Card>, StoreError> {
    db.query_opt(CARD, &[&id]).await?.as_ref().map(card).transpose()
}

pub(super) async fn with_code(db: &Connection, code: &GiftCardCode) -> Result<Option<Card>, StoreError> {
    db.query_opt(CARD_WITH_CODE, &[&codes::hash(code)]).await?.as_ref().map(card).transpose()
}

pub(super) async fn of_orders(
    db: &Connection,
    ids: &[OrderId],
    owner: Option<&[UserId]>,
) -> Result<Vec<GiftCard>, StoreError> {
    db.query(CARDS_OF_ORDERS, &[&ids, &owner]).await?.iter().map(shown).collect()
}

pub(super) async fn list(
    db: &Connection,
    search: Option<&str>,
    before: Option<GiftCardId>,
    rows: i64,
) -> Result<Vec<GiftCard>, StoreError> {
    let before = before.unwrap_or(GiftCardId(Uuid::max()));
    db.query(LIST_CARDS, &[&before, &search, &search.map(codes::normalize), &rows]).await?.iter().map(shown).collect()
}

pub(super) async fn any(db: &Connection, counted: Counted) -> Result<bool, StoreError> {
    Ok(db.query_one(ANY_CARD, &[&(counted == Counted::All)]).await?.get("issued"))
}

/// Locks and reads cards. Sends nothing if `ids` is empty.
pub(crate) async fn lock(tx: &Transaction, ids: &[GiftCardId]) -> Result<Vec<Card>, StoreError> {
    if ids.is_empty() {
        return Ok(Vec::new());
    }
    tx.query(LOCK_CARDS, &[&ids]).await?.iter().map(card).collect()
}

pub(super) async fn lock_of_order(tx: &Transaction, order_id: OrderId) -> Result<Vec<Card>, StoreError> {
    tx.query(LOCK_CARDS_OF_ORDER, &[&order_id]).await?.iter().map(card).collect()
}

pub(super) async fn lock_debited(tx: &Transaction, payment_id: PaymentId) -> Result<Option<Card>, StoreError> {
    tx.query_opt(LOCK_DEBITED_CARD, &[&payment_id]).await?.as_ref().map(card).transpose()
}

/// Stores a card with its first entry. Fails if `key` has issued a card before.
pub(super) async fn issue(tx: &Transaction, new: &NewCard, key: Uuid) -> Result<GiftCardId, StoreError> {
    let (id, seed) = (GiftCardId::new(), Seed(Uuid::new_v4()));
    let (order_id, user_id) = new.order.unzip();
    let source = match new.source {
        GiftCardSource::Staff => "staff",
        GiftCardSource::Sold => "sold",
        GiftCardSource::StoreCredit => "store_credit",
    };
    let (last, currency, amount) = (seed.last_characters(), new.amount.currency().code(), new.amount.decimal());
    let note = new.note.as_deref().map(str::trim);
    tx.execute(
        INSERT_CARD,
        &[&id, &seed.0, &last, &source, &currency, &amount, &new.test, &order_id, &user_id, &new.line_key, &note],
    )
    .await?;
    post(
        tx,
        &[Entry {
            id: key,
            card: id,
            kind: GiftCardTransactionKind::Issued,
            amount: new.amount,
            order_amount: None,
            cause: None,
            order_id,
        }],
    )
    .await?;
    Ok(id)
}

pub(super) async fn update(tx: &Transaction, id: GiftCardId, changes: &UpdateGiftCard) -> Result<(), StoreError> {
    tx.execute(UPDATE_CARD, &[&id, &changes.disabled, &changes.note.as_deref().map(str::trim)]).await?;
    Ok(())
}

pub(super) async fn block_sold(tx: &Transaction, order_id: OrderId) -> Result<(), StoreError> {
    lock_of_order(tx, order_id).await?;
    tx.execute(BLOCK_SOLD_CARDS, &[&order_id]).await?;
    Ok(())
}

/// Returns the cards that an order cannot spend, because their purchase is being cancelled. The order's own time counts,
/// so that a backlog of payment requests does not outlast a block.
pub(super) async fn blocked(
    db: &Connection,
    cards: &[GiftCardId],
    order_id: OrderId,
) -> Result<Vec<GiftCardId>, StoreError> {
    if cards.is_empty() {
        return Ok(Vec::new());
    }
    let placed_at_s = order_id.uuid().get_timestamp().map(|at| at.to_unix().0.cast_signed());
    Ok(db.query(BLOCKED_CARDS, &[&cards, &placed_at_s]).await?.iter().map(|row| row.get("id")).collect())
}

pub(super) async fn mark_unspent_as_test(tx: &Transaction, ids: &[GiftCardId]) -> Result<bool, StoreError> {
    Ok(tx.execute(MARK_UNSPENT_AS_TEST, &[&ids]).await? > 0)
}

pub(super) async fn add_code(tx: &Transaction, id: GiftCardId, code: &GiftCardCode) -> Result<(), StoreError> {
    tx.execute(INSERT_CODE, &[&codes::hash(code), &id]).await?;
    Ok(())
}

/// Appends entries to the ledger, and applies them to the balances of their locked cards.
pub(super) async fn post(tx: &Transaction, entries: &[Entry]) -> Result<(), StoreError> {
    for entry in entries {
        let (amount, order_amount) = (entry.amount.decimal(), entry.order_amount.map(Money::decimal));
        let (kind, change) = match entry.kind {
            GiftCardTransactionKind::Issued => ("issued", amount),
            GiftCardTransactionKind::Spent => ("spent", -amount),
            GiftCardTransactionKind::Refunded => ("refunded", amount),
            GiftCardTransactionKind::Withdrawn => ("withdrawn", -amount),
        };
        tx.execute(POST_ENTRY, &[&entry.id, &entry.card, &kind, &change, &entry.order_id, &order_amount, &entry.cause])
            .await?;
    }
    Ok(())
}

pub(super) async fn add_transactions(db: &Connection, cards: &mut [GiftCard]) -> Result<(), StoreError> {
    let ids: Vec<GiftCardId> = cards.iter().map(|card| card.id).collect();
    for row in db.query(LATEST_ENTRIES, &[&ids]).await? {
        let id: GiftCardId = row.get("card");
        let Some(card) = cards.iter_mut().find(|card| card.id == id) else { continue };
        card.transactions.get_or_insert_default().push(GiftCardTransaction {
            kind: named(row.get("kind"))?,
            amount: Money::from_decimal(row.get("amount"), card.amount.currency())?,
            order_id: row.get("order_id"),
            created_at: row.get("created_at"),
        });
    }
    Ok(())
}

/// Returns the order that issued the card which made a payment.
pub(super) async fn order_of_debited(db: &Connection, payment_id: PaymentId) -> Result<Option<OrderId>, StoreError> {
    Ok(db.query_opt(ORDER_OF_DEBITED_CARD, &[&payment_id]).await?.and_then(|row| row.get("order_id")))
}

/// Returns the debits of an unpaid order, which a restore has kept. The amount is negative if one was refunded.
pub(super) async fn kept_debits(
    db: &Connection,
    cards: &[GiftCardId],
    order_id: OrderId,
) -> Result<HashMap<GiftCardId, (PaymentId, Decimal)>, StoreError> {
    if cards.is_empty() {
        return Ok(HashMap::new());
    }
    let rows = db.query(KEPT_DEBITS, &[&cards, &order_id]).await?;
    Ok(rows.iter().map(|row| (row.get("gift_card_id"), (row.get("id"), row.get("debited")))).collect())
}

/// Returns an order's store credit beyond its stored refunds, which a restore has kept, and the card that best fits `amount`.
pub(super) async fn kept_credit(
    db: &Connection,
    order_id: OrderId,
    amount: Money,
) -> Result<Option<(GiftCardId, Money)>, StoreError> {
    let row = db.query_opt(KEPT_CREDIT, &[&order_id, &amount.decimal(), &STORE_CREDIT]).await?;
    let Some(row) = row.filter(|row| row.get::<_, Decimal>("kept") > Decimal::ZERO) else { return Ok(None) };
    Ok(Some((row.get("id"), Money::from_decimal(row.get("kept"), amount.currency())?)))
}

/// The payment that a refund reverses.
pub(super) struct Debit {
    pub order_id: Option<OrderId>,
    /// The rest of the payment, in the order's currency.
    pub refundable: Money,
    /// The same in the card's currency.
    pub debited: Money,
    /// The part of the payment's refunds that the ledger lacks, in the order's currency.
    pub uncredited: Money,
    /// Whether this refund is in the ledger already.
    pub has_refund: bool,
}

pub(super) async fn debit(db: &Connection, card: &Card, reversal: &Reversal) -> Result<Debit, StoreError> {
    let row = db.query_one(DEBIT, &[&reversal.charge, &reversal.key]).await?;
    let refundable = Money::from_decimal(row.get("refundable"), reversal.amount.currency())?;
    let debited = Money::from_decimal(row.get("debited"), card.shown.balance.currency())?;
    let uncredited = Money::from_decimal(row.get("uncredited"), reversal.amount.currency())?;
    Ok(Debit { order_id: row.get("order_id"), refundable, uncredited, debited, has_refund: row.get("has_refund") })
}

pub(super) async fn totals(
    db: &Connection,
    span: Range<DateTime<Utc>>,
    counted: Counted,
) -> Result<Vec<GiftCardTotals>, StoreError> {
    let totals = |row: &Row| {
        Ok(GiftCardTotals {
            opening: money(row, "opening")?,
            sold: money(row, "sold")?,
            given: money(row, "given")?,
            store_credit: money(row, "store_credit")?,
            spent: money(row, "spent")?,
            refunded: money(row, "refunded")?,
            withdrawn: money(row, "withdrawn")?,
            outstanding: money(row, "outstanding")?,
        })
    };
    db.query(CARD_TOTALS, &[&span.start, &span.end, &(counted == Counted::All)]).await?.iter().map(totals).collect()
}

/// Adds to a network's wrong codes. Returns their number before this request, and the time until it is reset.
pub(super) async fn count_wrong_codes(
    tx: &Transaction,
    network: Uuid,
    wrong: i64,
    window: Duration,
) -> Result<(i64, Duration), StoreError> {
    let row = tx.query_one(COUNT_WRONG_CODES, &[&network, &wrong, &window.as_secs_f64()]).await?;
    tx.execute(PRUNE_WRONG_CODES, &[]).await?;
    Ok((row.get("earlier"), Duration::from_secs(row.get::<_, i64>("left_s").unsigned_abs())))
}

fn card(row: &Row) -> Result<Card, StoreError> {
    Ok(Card {
        shown: shown(row)?,
        seed: Seed(row.get("seed")),
        line_key: row.get("product_id"),
        revoked: row.get("revoked"),
    })
}

fn shown(row: &Row) -> Result<GiftCard, StoreError> {
    Ok(GiftCard {
        id: row.get("id"),
        last_characters: row.get("last_characters"),
        amount: money(row, "amount")?,
        balance: money(row, "balance")?,
        disabled: row.get("disabled"),
        test: row.get("test"),
        source: named(row.get("source"))?,
        replaces: row.get("replaces"),
        order_id: row.get("order_id"),
        note: row.get("note"),
        created_at: row.get("created_at"),
        transactions: None,
    })
}

fn money(row: &Row, column: &str) -> Result<Money, StoreError> {
    Ok(Money::from_decimal(row.get(column), row.get::<_, &str>("currency").parse()?)?)
}

/// Parses an enum whose stored name is its name in JSON.
fn named<T: DeserializeOwned>(name: &str) -> Result<T, UnknownStatus> {
    json::from_value(name.into()).map_err(|_| UnknownStatus(name.to_owned()))
}
