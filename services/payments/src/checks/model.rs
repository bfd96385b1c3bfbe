//! Reconciliation of a payment's refunds with the provider's refunds and disputes. No I/O.

use std::collections::BTreeMap;

use chrono::{DateTime, TimeDelta, Utc};
use domain::{Money, MoneyError, RefundId};
use events::Draft;
use payments_client::{Dispute, DisputeStatus, RefundOrigin, RefundStatus};

use crate::announce;
use crate::model::{Payment, Refund, reopen_refund, settle_refund};
use crate::provider::{ProviderRefund, ReversalOutcome};

/// Earlier releases stored this reference if Stripe replied that a payment was already fully refunded.
const ALREADY_REFUNDED: &str = "refunded at Stripe";

/// A settled payment with all its refunds, and the effects of reconciling them.
pub(super) struct Books {
    pub payment: Payment,
    /// New refunds are appended.
    pub refunds: Vec<Refund>,
    pub events: Vec<Draft>,
    /// Refunds that failed, so that a customer is still waiting for money.
    pub failed: Vec<RefundId>,
    /// References of refunds at the provider that exceed what is left of the payment.
    pub excess: Vec<String>,
    /// By reference, the parts of those refunds and of chargebacks for which nothing was left.
    pub unrecorded: BTreeMap<String, Money>,
    /// The provider's step in minor units. Its amounts can differ from the shop's by less than that.
    pub step: i64,
    /// Until then, staff had to record the provider's refunds and chargebacks by hand.
    pub first_polled_at: Option<DateTime<Utc>>,
    /// Whether an amount became refundable that a new refund could succeed in returning.
    has_released: bool,
}

/// A refund or chargeback at the provider.
type Entry = (RefundOrigin, ProviderRefund);

impl Books {
    pub fn new(payment: Payment, refunds: Vec<Refund>) -> Books {
        Books {
            payment,
            refunds,
            events: Vec::new(),
            failed: Vec::new(),
            excess: Vec::new(),
            unrecorded: BTreeMap::new(),
            step: 1,
            first_polled_at: None,
            has_released: false,
        }
    }

    /// Removes the overlap of disputes and the refunds that pay them out. Whichever of the two was recorded first stays.
    pub fn count_chargebacks_once(
        &self,
        refunds: &mut Vec<ProviderRefund>,
        disputes: &mut [Dispute],
        once_lost: &[String],
    ) -> Result<(), MoneyError> {
        refunds.sort_by_key(|refund| (refund.refund_id.is_some(), refund.created_at));
        for dispute in disputes {
            let (mut unmatched, mut to_book) = (dispute.amount.minor(), dispute.amount.minor());
            let is_payout =
                |refund: &ProviderRefund| refund.status != RefundStatus::Failed && may_pay_out(refund, dispute);
            let total: i64 = refunds.iter().filter(|it| is_payout(it)).map(|it| it.amount.minor()).sum();
            // A lost dispute's amount has left the account. Other refunds of that time, such as goodwill, come on top.
            let needs_amount = dispute.status == DisputeStatus::Lost
                && dispute.refund_references.is_empty()
                && total != dispute.amount.minor();
            refunds.retain(|refund| {
                let has_payouts = match dispute.status {
                    DisputeStatus::Inquiry | DisputeStatus::Closed => false,
                    DisputeStatus::Open | DisputeStatus::Lost => true,
                    // The payout stays in the list after a successful appeal.
                    DisputeStatus::Won => once_lost.contains(&dispute.reference),
                };
                if !has_payouts || !is_payout(refund) || needs_amount && refund.amount != dispute.amount {
                    return true;
                }
                let (amount, is_own) = (refund.amount.minor(), refund.refund_id.is_some());
                let stays = is_own || amount > unmatched || self.refunds.iter().any(|known| records(known, refund));
                let matched = amount.min(unmatched);
                unmatched -= matched;
                to_book -= if stays { matched } else { 0 };
                stays
            });
            dispute.amount = Money::from_minor(to_book, dispute.amount.currency())?;
        }
        Ok(())
    }

    /// Applies the provider's complete list of refunds, and the known disputes. Applying a list again changes
    /// nothing, and an older list moves no recorded refund backwards.
    pub fn reconcile(&mut self, refunds: &[ProviderRefund], disputes: &[Dispute]) -> Result<(), MoneyError> {
        let Some(captured) = self.payment.bill.as_ref().map(|bill| bill.captured) else { return Ok(()) };
        let refunds = refunds.iter().map(|refund| (RefundOrigin::Provider, self.unrounded(refund)));
        let mut entries: Vec<Entry> = refunds.chain(disputes.iter().map(chargeback)).collect();
        entries.retain(|(_, entry)| entry.amount.currency() == captured.currency());
        entries.sort_by_key(|(origin, entry)| {
            (*origin == RefundOrigin::Dispute, entry.created_at, entry.reference.clone())
        });
        for (origin, entry) in &entries {
            if *origin == RefundOrigin::Dispute
                && entry.status != RefundStatus::Failed
                && self.recorded(entry) - entry.amount.minor() >= self.step
            {
                let failure_reason = Some("the disputed amount has changed".to_owned());
                self.follow(&ProviderRefund { status: RefundStatus::Failed, failure_reason, ..entry.clone() })?;
            }
            self.follow(entry)?;
        }
        self.supersede(&entries, captured)?;
        self.add_missing(&entries)
    }

    /// Returns whether the order asked for a full refund, of which a part must be requested again.
    pub fn owes_the_rest(&self) -> bool {
        self.has_released && self.payment.refund_request.is_some() && !self.payment.is_all_promised()
    }

    pub fn has_pending_refund(&self) -> bool {
        self.refunds.iter().any(|refund| refund.status == RefundStatus::Pending)
    }

    /// Gives one of the shop's refunds the amount that it had before it was rounded.
    fn unrounded(&self, entry: &ProviderRefund) -> ProviderRefund {
        let own = self.refunds.iter().find(|refund| self.step > 1 && entry.refund_id == Some(refund.id));
        ProviderRefund { amount: own.map_or(entry.amount, |refund| refund.amount), ..entry.clone() }
    }

    /// Returns how much of an entry is recorded, in minor units.
    fn recorded(&self, entry: &ProviderRefund) -> i64 {
        let standing =
            self.refunds.iter().filter(|refund| records(refund, entry) && refund.status != RefundStatus::Failed);
        standing.map(|refund| refund.amount.minor()).sum()
    }

    /// Moves the refunds recorded for an entry to its status. The worker settles the shop's own pending refunds.
    fn follow(&mut self, entry: &ProviderRefund) -> Result<(), MoneyError> {
        use RefundStatus::{Failed, Pending, Succeeded};
        for refund in self.refunds.iter_mut().filter(|refund| records(refund, entry) && !refund.is_in_progress()) {
            match (refund.status, entry.status) {
                (Pending, Succeeded) => {
                    let reversed = ReversalOutcome::Reversed { reference: entry.reference.clone() };
                    settle_refund(&mut self.payment, refund, &Ok(reversed))?;
                    self.events.push(announce::refunded(&self.payment, refund));
                }
                (Pending | Succeeded, Failed) => {
                    if reopen_refund(&mut self.payment, refund)? {
                        self.events.extend(announce::refund_returned(&self.payment, refund));
                    }
                    let reason = entry.failure_reason.clone().unwrap_or_default();
                    settle_refund(&mut self.payment, refund, &Ok(ReversalOutcome::Refused { reason }))?;
                    match refund.origin {
                        RefundOrigin::Dispute => self.has_released = true,
                        RefundOrigin::Shop | RefundOrigin::Provider => self.failed.push(refund.id),
                    }
                }
                (Pending, Pending) | (Succeeded, Pending | Succeeded) | (Failed, _) => {}
            }
        }
        Ok(())
    }

    /// Fails the shop's pending refunds that the provider does not have and has too little money left for.
    fn supersede(&mut self, entries: &[Entry], captured: Money) -> Result<(), MoneyError> {
        let standing = entries.iter().filter(|(_, entry)| entry.status != RefundStatus::Failed);
        let left = captured.minus(Money::sum(captured.currency(), standing.map(|(_, entry)| entry.amount))?)?;
        for refund in self.refunds.iter_mut().filter(|refund| is_unlisted(refund, entries)) {
            if refund.amount.minor() > left.minor() {
                let reason = "too little is left after a refund or chargeback at the provider".to_owned();
                settle_refund(&mut self.payment, refund, &Ok(ReversalOutcome::Refused { reason }))?;
                self.has_released = true;
                if self.payment.refund_request.is_none() && left.minor() > 0 {
                    self.failed.push(refund.id);
                }
            }
        }
        Ok(())
    }

    /// Records the entries that no refund accounts for, up to the amount that is left of the payment.
    fn add_missing(&mut self, entries: &[Entry]) -> Result<(), MoneyError> {
        let mut manual: Vec<(RefundId, i64)> =
            self.refunds.iter().filter(|refund| is_manual(refund)).map(|it| (it.id, it.amount.minor())).collect();
        for (origin, entry) in entries.iter().filter(|(_, entry)| entry.status != RefundStatus::Failed) {
            let is_own = |refund: &Refund| refund.is_in_progress() && entry.refund_id == Some(refund.id);
            // A list of refunds can be stale, whereas a dispute can be reopened.
            let has_failed = |refund: &Refund| {
                *origin != RefundOrigin::Dispute && records(refund, entry) && refund.status == RefundStatus::Failed
            };
            let mut missing = entry.amount.minor() - self.recorded(entry);
            if missing <= 0 || self.refunds.iter().any(|refund| is_own(refund) || has_failed(refund)) {
                continue;
            }
            missing -= match_manual(&mut manual, entry, missing, self.first_polled_at);
            if missing == 0 {
                continue;
            }
            let Some(bill) = &mut self.payment.bill else { continue };
            let room = bill.captured.minus(bill.promised)?.minor();
            if missing > room {
                // The provider will refuse one of the shop's pending refunds, which makes room.
                if self.refunds.iter().any(|refund| is_unlisted(refund, entries)) {
                    continue;
                }
                self.unrecorded
                    .insert(entry.reference.clone(), Money::from_minor(missing - room, entry.amount.currency())?);
                // A bank may dispute the whole charge even after a partial refund.
                if *origin == RefundOrigin::Provider {
                    self.excess.push(entry.reference.clone());
                }
            }
            if room > 0 {
                // A remainder below the provider's step was never charged.
                let amount = Money::from_minor(
                    if room - missing < self.step { room } else { missing },
                    entry.amount.currency(),
                )?;
                bill.promised = bill.promised.plus(amount)?;
                let reason = if *origin == RefundOrigin::Dispute { "Chargeback" } else { "Refunded at the provider" };
                let refund = Refund::new(self.payment.id, amount, reason.to_owned());
                self.refunds.push(Refund { origin: *origin, provider_ref: Some(entry.reference.clone()), ..refund });
                self.follow(entry)?;
            }
        }
        Ok(())
    }
}

/// Returns whether a refund can be a dispute's money. Only if the provider names no refunds does the time decide.
fn may_pay_out(refund: &ProviderRefund, dispute: &Dispute) -> bool {
    if !dispute.refund_references.is_empty() {
        return dispute.refund_references.contains(&refund.reference);
    }
    let (decided_at, is_own) = (dispute.updated_at.unwrap_or(dispute.created_at), refund.refund_id.is_some());
    let delay = TimeDelta::days((!is_own).into());
    refund.created_at.timestamp() >= dispute.created_at.timestamp()
        && match dispute.status {
            DisputeStatus::Inquiry | DisputeStatus::Closed => false,
            DisputeStatus::Open => !is_own,
            DisputeStatus::Lost => refund.created_at <= decided_at + delay,
            DisputeStatus::Won => refund.created_at <= decided_at,
        }
}

/// Returns the movement of money in a dispute, which has failed if the shop has the money.
fn chargeback(dispute: &Dispute) -> Entry {
    let (status, failure_reason) = match dispute.status {
        DisputeStatus::Inquiry | DisputeStatus::Closed => {
            (RefundStatus::Failed, Some("the dispute took no money".to_owned()))
        }
        DisputeStatus::Open | DisputeStatus::Lost => (RefundStatus::Succeeded, None),
        DisputeStatus::Won => (RefundStatus::Failed, Some("the dispute was won".to_owned())),
    };
    let Dispute { reference, amount, created_at, .. } = dispute.clone();
    let entry = ProviderRefund { reference, refund_id: None, amount, status, failure_reason, created_at };
    (RefundOrigin::Dispute, entry)
}

fn records(refund: &Refund, entry: &ProviderRefund) -> bool {
    refund.provider_ref.as_ref() == Some(&entry.reference)
}

/// Returns whether the shop is requesting this refund and the provider does not have it.
fn is_unlisted(refund: &Refund, entries: &[Entry]) -> bool {
    refund.is_in_progress() && entries.iter().all(|(_, entry)| entry.refund_id != Some(refund.id))
}

fn is_manual(refund: &Refund) -> bool {
    refund.status == RefundStatus::Succeeded
        && (refund.is_booked() || refund.provider_ref.as_deref() == Some(ALREADY_REFUNDED))
}

/// Takes up to `missing` from the unmatched amounts of the manual refunds that stand for an entry, and returns the sum.
///
/// Any of them counts for an entry from before the first poll: staff may have recorded it in advance, or only a part.
/// A later entry must be covered in full.
fn match_manual(
    manual: &mut [(RefundId, i64)],
    entry: &ProviderRefund,
    missing: i64,
    first_polled_at: Option<DateTime<Utc>>,
) -> i64 {
    let is_old = first_polled_at.is_some_and(|at| entry.created_at < at);
    let candidates: Vec<&mut i64> =
        manual.iter_mut().filter(|(id, _)| is_old || may_mean(*id, entry)).map(|(_, unmatched)| unmatched).collect();
    if !is_old && candidates.iter().map(|unmatched| **unmatched).sum::<i64>() < missing {
        return 0;
    }
    let mut matched = 0;
    for unmatched in candidates {
        let taken = (missing - matched).min(*unmatched);
        *unmatched -= taken;
        matched += taken;
    }
    matched
}

/// Returns whether a manual refund can be an admin's record of this entry, which it can only be if it was made later.
fn may_mean(manual: RefundId, entry: &ProviderRefund) -> bool {
    let recorded_at_s = manual.uuid().get_timestamp().map_or(0, |at| at.to_unix().0);
    entry.refund_id == Some(manual) || entry.created_at.timestamp().unsigned_abs() <= recorded_at_s
}

#[cfg(test)]
mod tests;
