//! SQL for imported gift cards.

use std::collections::HashMap;

use database::{Connection, Row, Transaction};
use domain::GiftCardId;
use payments_client::gift_cards::{ImportedGiftCard, UnsentGiftCard, UnsentGiftCards};
use rust_decimal::Decimal;
use service::Error;
use uuid::Uuid;

use crate::gift_cards::model::Card;
use crate::gift_cards::repository as ledger;

database::statements! {
    LOCK_CARD_IMPORTS: WriteSql = "SELECT pg_advisory_xact_lock(hashtext('payments.imported_gift_cards')::bigint)";
    IMPORTED_CARDS = "SELECT first.id AS key, c.*, (SELECT coalesce(-sum(amount), 0) FROM gift_card_entries
            WHERE gift_card_id = c.id AND cause = 'import') AS withdrawn
        FROM gift_card_entries first, LATERAL (
            SELECT id, source_disabled IS TRUE AS source_disabled, user_id IS NOT NULL AS has_user, created_by, changed_by
            FROM gift_cards WHERE id = first.gift_card_id LIMIT 1) c
        WHERE first.id = ANY($1)";
    SAVE_IMPORTED_CARD = "UPDATE gift_cards SET replaces = upper($2), user_id = coalesce(user_id, $3),
            disabled = disabled OR ($4 AND source_disabled IS NOT TRUE), source_disabled = $4 OR source_disabled IS TRUE,
            code_sent = code_sent IS TRUE, created_by = coalesce(created_by, $5), changed_by = $5 WHERE id = $1";
    UNSENT_CARDS = "SELECT count(user_id)::int, (count(*) - count(user_id))::int FROM gift_cards
        WHERE NOT code_sent AND NOT disabled AND balance > 0";
    NEXT_UNSENT_CARDS = "SELECT id, user_id FROM gift_cards
        WHERE NOT code_sent AND NOT disabled AND balance > 0 AND user_id IS NOT NULL ORDER BY id LIMIT 500";
    MARK_CARDS_SENT = "UPDATE gift_cards SET code_sent = true WHERE id = ANY($1) AND replaces IS NOT NULL";
}

/// The effect of earlier imports on a card.
pub(super) struct Known {
    pub withdrawn: Decimal,
    pub is_source_disabled: bool,
    pub has_user: bool,
    pub created_by: Option<Uuid>,
    pub changed_by: Option<Uuid>,
}

/// Waits for other imports, and locks the cards whose first entries have these ids.
pub(super) async fn lock(tx: &Transaction, keys: &[Uuid]) -> Result<HashMap<Uuid, (Card, Known)>, Error> {
    tx.execute(LOCK_CARD_IMPORTS, &[]).await?;
    let mut rows = tx.query(IMPORTED_CARDS, &[&keys]).await?;
    rows.sort_by_key(|row| row.get::<_, GiftCardId>("id"));
    let cards = ledger::lock(tx, &Vec::from_iter(rows.iter().map(|row| row.get("id")))).await?;
    let known = |row: &Row| Known {
        withdrawn: row.get("withdrawn"),
        is_source_disabled: row.get("source_disabled"),
        has_user: row.get("has_user"),
        created_by: row.get("created_by"),
        changed_by: row.get("changed_by"),
    };
    Ok(rows.iter().zip(cards).map(|(row, card)| (row.get("key"), (card, known(row)))).collect())
}

pub(super) async fn save(tx: &Transaction, id: GiftCardId, new: &ImportedGiftCard, import: Uuid) -> Result<(), Error> {
    let is_refused = new.disabled || new.expired;
    tx.execute(SAVE_IMPORTED_CARD, &[&id, &new.last_characters, &new.user_id, &is_refused, &import]).await?;
    Ok(())
}

pub(crate) async fn unsent(db: &Connection) -> Result<UnsentGiftCards, Error> {
    let (counts, next) = (db.query_one(UNSENT_CARDS, &[]).await?, db.query(NEXT_UNSENT_CARDS, &[]).await?);
    let next = next.iter().map(|row| UnsentGiftCard { id: row.get("id"), user_id: row.get("user_id") }).collect();
    Ok(UnsentGiftCards { with_email: counts.get(0), without_email: counts.get(1), next })
}

pub(crate) async fn mark_sent(tx: &Transaction, ids: Vec<GiftCardId>) -> Result<(), Error> {
    ledger::lock(tx, &ids).await?;
    tx.execute(MARK_CARDS_SENT, &[&ids]).await?;
    Ok(())
}
