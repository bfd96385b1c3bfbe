//! Gift cards as a payment provider. It only refunds: a card is debited when its payment is stored.

use database::{Database, Transaction};
use domain::debit_share;
use domain::payment_method::GIFT_CARD;
use payments_client::gift_cards::GiftCardTransactionKind;
use service::async_methods;

use super::model::Entry;
use super::{cover, repository};
use crate::provider::{Charge, ChargeOutcome, PaymentProvider, Reversal, ReversalOutcome, UnknownOutcome};
use crate::repository::StoreError;

pub(crate) struct GiftCardProvider {
    database: Database,
}

impl GiftCardProvider {
    pub fn new(database: Database) -> GiftCardProvider {
        GiftCardProvider { database }
    }
}

#[async_methods]
impl PaymentProvider for GiftCardProvider {
    fn name(&self) -> &'static str {
        GIFT_CARD
    }

    async fn charge(&self, _charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        Ok(ChargeOutcome::unavailable())
    }

    async fn void(&self, _charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        Ok(ChargeOutcome::Voided)
    }

    async fn refund(&self, reversal: &Reversal) -> Result<ReversalOutcome, UnknownOutcome> {
        let reversal = reversal.clone();
        let outcome = self.database.write(move |tx| Box::pin(credit(tx, reversal))).await;
        outcome.map_err(|error| UnknownOutcome(error.to_string()))
    }

    fn moves_real_money(&self) -> bool {
        true
    }
}

async fn credit(tx: &Transaction, reversal: Reversal) -> Result<ReversalOutcome, StoreError> {
    let refused = |reason: &str| Ok(ReversalOutcome::Refused { reason: reason.to_owned() });
    if let Some(order_id) = repository::order_of_debited(tx, reversal.charge).await? {
        // All at once, to keep the lock order.
        repository::lock_of_order(tx, order_id).await?;
    }
    let Some(card) = repository::lock_debited(tx, reversal.charge).await? else {
        return refused("no gift card made this payment");
    };
    let debit = repository::debit(tx, &card, &reversal).await?;
    if !debit.has_refund {
        let Reversal { key, amount, .. } = reversal;
        // A restore keeps the ledger but not the refunds, so a repeated refund may be on the card already.
        let amount = std::cmp::min_by_key(amount, debit.uncredited, |money| money.minor());
        if amount.minor() > debit.refundable.minor() {
            return refused("the refund exceeds what the gift card paid");
        }
        let order_amount = Some(amount).filter(|amount| amount.currency() != debit.debited.currency());
        let amount = debit_share(debit.debited, amount, debit.refundable);
        let (kind, order_id) = (GiftCardTransactionKind::Refunded, debit.order_id);
        // Earlier refunds in another currency were rounded up, and may have returned the whole debit.
        if !amount.is_zero() {
            let entry =
                Entry { id: key.uuid(), card: card.shown.id, kind, amount, order_amount, order_id, cause: None };
            repository::post(tx, &[entry]).await?;
        }
        if let Some(order_id) = order_id {
            cover::settle_funders(tx, order_id).await?;
        }
        // A revoked card stays empty even after its purchase has been deleted.
        let settled = repository::find(tx, card.shown.id).await?;
        let revoked = settled.filter(|card| card.revoked && !card.shown.balance.is_zero());
        repository::post(tx, revoked.map(|card| card.withdrawal(card.shown.balance)).as_slice()).await?;
    }
    Ok(ReversalOutcome::Reversed { reference: reversal.key.to_string() })
}
