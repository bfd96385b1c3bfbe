//! Gift cards from another shop. They are real cards even before the shop is live, because customers have paid for them.
//!
//! An import only ever lowers a balance or disables a card, so an older file cannot bring money back.

pub(crate) mod repository;

use std::collections::HashSet;
use std::sync::Arc;

use database::audit::Operator;
use database::{Database, Transaction};
use domain::Money;
use payments_client::gift_cards::{GiftCardImportsApi, GiftCardSource, ImportGiftCards, ImportedGiftCard};
use service::imports::{Batch, Effect, Outcome, Outcomes, check_size};
use service::{Caller, Error, async_methods};
use uuid::Uuid;

use self::repository::Known;
use super::handlers::{CREATE, record};
use super::model::{Card, Entry, NewCard, check_amount};
use super::repository as ledger;

/// Implements [`GiftCardImportsApi`].
pub struct GiftCardImports(Database);

impl GiftCardImports {
    /// Creates the feature on the database of the payments service.
    pub fn new(database: Database) -> Arc<GiftCardImports> {
        Arc::new(GiftCardImports(database))
    }
}

#[async_methods]
impl GiftCardImportsApi for GiftCardImports {
    async fn import_gift_cards(&self, caller: &Caller, input: ImportGiftCards) -> Result<Outcomes, Error> {
        check_size(&input.records)?;
        let actor = caller.actor()?;
        self.0.write_batch(move |tx| Box::pin(apply(tx, input, actor))).await
    }
}

async fn apply(tx: &Transaction, input: ImportGiftCards, actor: String) -> Result<Outcomes, Error> {
    let ImportGiftCards { batch, records } = input;
    let name = |new: &ImportedGiftCard| format!("{} gift card {}", batch.source.as_str(), new.source_id);
    let keys = Vec::from_iter(records.iter().map(|new| Uuid::new_v5(&Uuid::NAMESPACE_OID, name(new).as_bytes())));
    let (known, mut seen, mut items) = (repository::lock(tx, &keys).await?, HashSet::new(), Vec::new());
    for (new, key) in records.iter().zip(keys) {
        let is_valid =
            new.last_characters.len() == 4 && new.last_characters.bytes().all(|it| it.is_ascii_alphanumeric());
        let outcome = match known.get(&key) {
            _ if !seen.insert(key) => Outcome::skipped("An earlier gift card has the same id."),
            _ if !is_valid || (!new.balance.is_zero() && check_amount(new.balance).is_err()) => {
                Outcome::refused("The gift card needs four last characters, and a balance from 0 to 100,000,000.")
            }
            Some((card, _)) if card.shown.amount.currency() != new.balance.currency() => {
                Outcome::refused("The gift card was imported earlier in another currency.")
            }
            Some((card, known)) => follow(tx, batch, new, card, known).await?,
            None if new.disabled => Outcome::skipped("The gift card is disabled."),
            None if new.expired => Outcome::skipped("The gift card has expired."),
            None if new.balance.is_zero() => Outcome::skipped("The gift card is empty."),
            None if batch.dry_run => Outcome::new(Effect::Created),
            None => {
                let (source, amount) = (GiftCardSource::Staff, new.balance);
                let card = NewCard { source, amount, test: false, order: None, line_key: None, note: None };
                let id = ledger::issue(tx, &card, key).await?;
                repository::save(tx, id, new, batch.import_id).await?;
                record(tx, &Operator { actor: actor.clone(), reason: Some(amount.to_string()) }, CREATE, id).await?;
                Outcome::new(Effect::Created)
            }
        };
        items.push(outcome);
    }
    Ok(Outcomes { items })
}

/// Takes off what was spent in the other shop since the first import, as far as this shop has not spent it.
async fn follow(
    tx: &Transaction,
    batch: Batch,
    new: &ImportedGiftCard,
    card: &Card,
    known: &Known,
) -> Result<Outcome, Error> {
    let money = |minor| Money::from_minor(minor, new.balance.currency()).map_err(Error::internal);
    let withdrawn = Money::from_decimal(known.withdrawn, new.balance.currency()).map_err(Error::internal)?;
    let due = card.shown.amount.minor() - withdrawn.minor() - new.balance.minor();
    let taken = due.clamp(0, card.shown.balance.minor());
    let disables = (new.disabled || new.expired) && !known.is_source_disabled;
    let is_changed = taken > 0 || disables || (new.user_id.is_some() && !known.has_user);
    if taken > 0 && !batch.dry_run {
        ledger::post(tx, &[Entry { cause: Some("import".to_owned()), ..card.withdrawal(money(taken)?) }]).await?;
    }
    if is_changed && !batch.dry_run {
        repository::save(tx, card.shown.id, new, batch.import_id).await?;
    }
    let mut outcome = Outcome::new(match Some(batch.import_id) {
        import if known.created_by == import => Effect::Created,
        import if is_changed || known.changed_by == import => Effect::Changed,
        _ => Effect::Unchanged,
    });
    if due > taken {
        outcome
            .messages
            .push(format!("The two shops together accepted {} more than the card had.", money(due - taken)?));
    } else if due < 0 {
        outcome
            .messages
            .push(format!("The file has {} more than an earlier one. No import raises a balance.", money(-due)?));
    }
    if (new.disabled || new.expired) && outcome.effect == Effect::Changed && (disables || card.shown.disabled) {
        outcome.messages.push("The card is disabled, because the other shop no longer accepts it.".to_owned());
    }
    Ok(outcome)
}
