//! SQL for the money behind an order's gift cards.

use std::collections::BTreeMap;

use database::{Connection, Error, Row, Transaction};
use domain::{GiftCardId, Money, OrderId, PaymentId};
use rust_decimal::Decimal;

use crate::gift_cards::model::{Cause, Funds};
use crate::model::STORE_CREDIT;

database::statements! {
    /// A reference that is no longer listed stays with 0, which shows that its money came back.
    SAVE_EXCESS = "UPDATE payments SET excess = (
            SELECT jsonb_object_agg(reference, coalesce(amount, 0))
            FROM jsonb_object_keys(excess) AS known (reference)
            FULL JOIN unnest($2::text[], $3::numeric[]) AS listed (reference, amount) USING (reference))
        WHERE id = $1 AND (excess IS NOT NULL OR cardinality($2::text[]) > 0)";
    /// An overpayment whose refund was refused belongs to the customer.
    FUNDS = "SELECT sum(captured - promised - refused - (SELECT coalesce(sum(value::numeric), 0) FROM jsonb_each(excess))) AS kept,
            sum(credited) AS credited, bool_or(refund_requested_by IS NOT NULL) AS has_ended
        FROM accounts a, payments p, LATERAL (
            SELECT coalesce(sum(r.amount) FILTER (WHERE r.overpayment AND r.status = 'failed'), 0) AS refused,
                coalesce(sum(r.amount) FILTER (WHERE r.provider_ref = $2), 0) AS credited
            FROM refunds r WHERE r.payment_id = p.id) AS sums
        WHERE a.order_id = $1 AND a.stage = 'accepted' AND (p.order_id = $1 OR p.added_to = $1) GROUP BY a.order_id";
    /// A refund from the provider gets a new id after a restore, but keeps its reference.
    CAUSES = "WITH paid AS (SELECT id, excess FROM payments WHERE order_id = $1 OR added_to = $1),
        parts (key, amount, has_failed, is_by_line, at) AS (
            SELECT coalesce(CASE WHEN origin <> 'shop' THEN provider_ref END, part_of::text, id::text), amount,
                status = 'failed', part_of IS NOT NULL, created_at
            FROM refunds WHERE payment_id = ANY(ARRAY(SELECT id FROM paid)) AND NOT overpayment
            UNION ALL SELECT id::text, offset_amount, false, true, created_at FROM account_credits WHERE order_id = $1
            UNION ALL SELECT key, value::numeric, false, false, now() FROM paid, jsonb_each(excess))
        SELECT key, coalesce(sum(amount) FILTER (WHERE NOT has_failed), 0) AS standing,
            coalesce(sum(amount) FILTER (WHERE has_failed), 0) AS failed
        FROM parts GROUP BY key ORDER BY bool_or(is_by_line), max(at) DESC, key";
    WITHDRAWALS = "WITH RECURSIVE cards AS (
            SELECT id FROM gift_cards WHERE order_id = $1
            UNION SELECT later.id FROM cards JOIN gift_card_entries e ON e.gift_card_id = cards.id AND e.kind = 'spent'
                JOIN gift_cards later ON later.order_id = e.order_id)
        SELECT gift_card_id, cause, -sum(least(amount, 0)) AS taken, sum(greatest(amount, 0)) AS reversed,
            -sum(coalesce(order_amount, amount)) AS value
        FROM gift_card_entries
        WHERE gift_card_id = ANY(ARRAY(TABLE cards)) AND order_id = $1 AND (kind = 'withdrawn' OR cause IS NOT NULL)
        GROUP BY gift_card_id, cause ORDER BY gift_card_id";
    /// Leaves out the orders without cards of their own.
    SPENDING = "SELECT e.order_id, -sum(e.amount) AS debited, -sum(coalesce(e.order_amount, e.amount)) AS paid
        FROM gift_cards c JOIN gift_card_entries e ON e.gift_card_id = c.id
        WHERE c.order_id = $1 AND e.kind IN ('spent', 'refunded') AND e.cause IS NULL
            AND EXISTS (SELECT FROM gift_cards later WHERE later.order_id = e.order_id)
        GROUP BY e.order_id HAVING sum(e.amount) < 0 AND sum(coalesce(e.order_amount, e.amount)) < 0";
    /// Only an order that has had a refund can lack value.
    FUNDERS = "WITH RECURSIVE chain (id) AS (
            SELECT $1::uuid
            UNION SELECT c.order_id FROM chain JOIN payments p ON p.added_to = chain.id
                JOIN gift_card_entries e ON e.id = p.id JOIN gift_cards c ON c.id = e.gift_card_id)
        SELECT id FROM chain WHERE id <> $1 AND EXISTS (
            SELECT FROM payments p WHERE (p.order_id = chain.id OR p.added_to = chain.id)
                AND (p.promised > 0 OR p.refund_requested_by IS NOT NULL))
        ORDER BY id LIMIT 200";
    SAVE_REVOCATION = "UPDATE gift_cards SET revoked = $2, disabled = disabled OR $3 WHERE order_id = $1 AND source = 'sold'";
}

/// The amount that one refund of an order has taken off one card.
pub(super) struct Withdrawal {
    pub card: GiftCardId,
    /// A [`Cause::key`].
    pub cause: Option<String>,
    /// In the card's currency.
    pub taken: Decimal,
    /// The part of `taken` that the card has back.
    pub reversed: Decimal,
    /// The rest, in the order's currency.
    pub value: Decimal,
}

/// The payments of one order's cards for a later order, less their refunds.
pub(super) struct Spending {
    pub order_id: OrderId,
    /// In the cards' currency.
    pub debited: Decimal,
    /// In the later order's currency.
    pub paid: Decimal,
}

/// Stores the money that a provider has paid back beyond a payment's refunds, by reference.
pub(crate) async fn save_excess(
    tx: &Transaction,
    id: PaymentId,
    excess: &BTreeMap<String, Money>,
) -> Result<(), Error> {
    let amounts = Vec::from_iter(excess.values().map(|amount| amount.decimal()));
    tx.execute(SAVE_EXCESS, &[&id, &Vec::from_iter(excess.keys()), &amounts]).await.map(drop)
}

/// Returns `None` if the order's payments are gone, as a card outlives them.
pub(super) async fn funds(db: &Connection, order_id: OrderId) -> Result<Option<Funds>, Error> {
    Ok(db.query_opt(FUNDS, &[&order_id, &STORE_CREDIT]).await?.map(|row| Funds {
        kept: row.get("kept"),
        credited: row.get("credited"),
        has_ended: row.get("has_ended"),
    }))
}

/// Returns an order's refunds: plain amounts before those by line, and the newest first.
pub(super) async fn causes(db: &Connection, order_id: OrderId) -> Result<Vec<Cause>, Error> {
    let cause = |row: &Row| Cause { key: row.get("key"), standing: row.get("standing"), failed: row.get("failed") };
    Ok(db.query(CAUSES, &[&order_id]).await?.iter().map(cause).collect())
}

/// Returns the withdrawals that an order has made, from its own cards and from those of later orders.
pub(super) async fn withdrawals(db: &Connection, order_id: OrderId) -> Result<Vec<Withdrawal>, Error> {
    let withdrawal = |row: &Row| Withdrawal {
        card: row.get("gift_card_id"),
        cause: row.get("cause"),
        taken: row.get("taken"),
        reversed: row.get("reversed"),
        value: row.get("value"),
    };
    Ok(db.query(WITHDRAWALS, &[&order_id]).await?.iter().map(withdrawal).collect())
}

pub(super) async fn spending(db: &Connection, order_id: OrderId) -> Result<Vec<Spending>, Error> {
    let spent =
        |row: &Row| Spending { order_id: row.get("order_id"), debited: row.get("debited"), paid: row.get("paid") };
    Ok(db.query(SPENDING, &[&order_id]).await?.iter().map(spent).collect())
}

pub(super) async fn funders(db: &Connection, order_id: OrderId) -> Result<Vec<OrderId>, Error> {
    Ok(db.query(FUNDERS, &[&order_id]).await?.iter().map(|row| row.get("id")).collect())
}

/// Revokes the cards that an order has bought, or lifts that.
pub(super) async fn save_revocation(tx: &Transaction, order_id: OrderId, funds: &Funds) -> Result<(), Error> {
    tx.execute(SAVE_REVOCATION, &[&order_id, &funds.is_lost(), &funds.has_ended]).await.map(drop)
}
