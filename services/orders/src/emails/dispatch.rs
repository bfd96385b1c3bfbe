//! Decides which of an order's emails are sent as one, and when. No I/O. See ADR 28.

use domain::{OrderStatus, RefundId};
use mail::{Dispatch, Due, ENCLOSED};
use serde::Deserialize;
use serde_json::Value;
use uuid::Uuid;

use crate::checkout::emails::GIFT_CARD;
use crate::record::occasions::{ANNOUNCES, FOLLOWS, Occasion};

/// Maximum number of emails that one encloses. Further ones are sent alone.
const MAX_ENCLOSURES: usize = 20;

/// An order's emails, and the unfinished work that can add to them.
#[derive(Debug, Clone, Default, Deserialize)]
pub struct Correspondence {
    status: Option<OrderStatus>,
    /// Oldest first.
    emails: Vec<Queued>,
    muted: Vec<Occasion>,
    is_invoiced: bool,
    /// Whether the invoice worker is about to take the order.
    is_invoicing: bool,
    /// Whether the refund ledger is about to be compared with the payments.
    is_checking: bool,
    pending_refunds: Vec<RefundId>,
    store_credits: Vec<RefundId>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct Queued {
    id: Uuid,
    template: String,
    data: Value,
    /// Whether it is unsent, and does not keep failing.
    is_pending: bool,
    /// Whether it is recent enough to wait for unfinished work.
    may_wait: bool,
}

impl Queued {
    fn occasions(&self, key: &str) -> Vec<Occasion> {
        Vec::deserialize(&self.data[key]).unwrap_or_default()
    }

    fn due_with(&self, email: &Due) -> Due {
        Due { id: self.id, template: self.template.clone(), data: self.data.clone(), ..*email }
    }
}

/// Returns the decision for an email that needs no other. A copy that staff send again encloses what its original did.
pub fn at_once(email: &Due) -> Dispatch {
    let enclosed = Vec::<Queued>::deserialize(&email.data[ENCLOSED]).unwrap_or_default();
    Dispatch::Send(enclosed.iter().map(|it| it.due_with(email)).collect())
}

impl Correspondence {
    /// Decides about one of the order's emails.
    pub fn dispatch(&self, email: &Due) -> Dispatch {
        let enclosed = self.emails.iter().filter_map(|it| it.data[ENCLOSED].as_array()).flatten();
        let delivered: Vec<Uuid> = enclosed.filter_map(|it| it["id"].as_str()?.parse().ok()).collect();
        let is_open = |it: &&Queued| (it.is_pending || it.id == email.id) && !delivered.contains(&it.id);
        let open: Vec<&Queued> = self.emails.iter().filter(is_open).collect();
        let Some(position) = open.iter().position(|it| it.id == email.id) else { return Dispatch::Skip };
        let (own, announced) = (open[position], open[position].occasions(ANNOUNCES));
        let causes = self.causes(own);
        if self.announcement(&open, own).is_some() {
            return Dispatch::Wait;
        }
        if causes.iter().chain(&announced).any(|occasion| self.muted.contains(occasion)) {
            return Dispatch::Skip;
        }
        // A cancellation's email is queued only when its last compensation completes.
        let is_early = own.may_wait && !causes.is_empty() && self.status == Some(OrderStatus::Cancelling);
        let is_incomplete = own.may_wait && announced.iter().any(|occasion| self.is_unfinished(*occasion));
        // A shipping email must not arrive before the confirmation that waited for its invoice.
        let is_announcement = |it: &&Queued| it.data[FOLLOWS].is_null() && !it.occasions(ANNOUNCES).is_empty();
        let would_overtake = open[..position].iter().any(|it| it.may_wait && is_announcement(it));
        if is_early || is_incomplete || would_overtake {
            return Dispatch::Wait;
        }
        if announced.is_empty() {
            return at_once(email);
        }
        let enclosures = open.iter().filter(|it| self.announcement(&open, it) == Some(own.id));
        Dispatch::Send(enclosures.take(MAX_ENCLOSURES).map(|it| it.due_with(email)).collect())
    }

    /// Returns the occasions that an email follows from. Payments decides a cancellation's refunds, so its email cannot
    /// name them, and takes all that no other does.
    fn causes(&self, email: &Queued) -> Vec<Occasion> {
        let mut causes = email.occasions(FOLLOWS);
        if !causes.is_empty() && matches!(self.status, Some(OrderStatus::Cancelling | OrderStatus::Cancelled)) {
            causes.push(Occasion::Cancellation);
        }
        causes
    }

    /// Finds the email that will enclose this one. The first invoice can be enclosed itself, so it is the last choice.
    fn announcement(&self, open: &[&Queued], email: &Queued) -> Option<Uuid> {
        let announcing = |cause| open.iter().filter(move |it| it.occasions(ANNOUNCES).contains(&cause));
        let others = self.causes(email).into_iter().flat_map(announcing).filter(|it| it.id != email.id);
        others.min_by_key(|it| it.data[FOLLOWS].is_array()).map(|it| it.id)
    }

    fn is_unfinished(&self, occasion: Occasion) -> bool {
        let has_code = || self.emails.iter().any(|it| it.template == GIFT_CARD && it.occasions(FOLLOWS) == [occasion]);
        self.is_invoicing
            || match occasion {
                Occasion::Invoicing | Occasion::Edit(_) => false,
                Occasion::Cancellation => self.is_invoiced && self.is_checking,
                Occasion::Refund(id) => {
                    self.is_invoiced && self.pending_refunds.contains(&id)
                        || self.store_credits.contains(&id) && !has_code()
                }
            }
    }
}

#[cfg(test)]
mod tests {
    use domain::{Language, OrderEditId, UserId};
    use serde_json::json;

    use super::*;

    impl Correspondence {
        fn queue(&mut self, template: &str, announces: &[Occasion], follows: &[Occasion]) {
            let data = json!({ ANNOUNCES: announces, FOLLOWS: (!follows.is_empty()).then_some(follows) });
            self.emails.push(Queued {
                id: Uuid::now_v7(),
                template: template.to_owned(),
                data,
                is_pending: true,
                may_wait: true,
            });
        }

        /// Describes the decision about each pending email.
        fn decisions(&self) -> Vec<String> {
            let decide = |Queued { id, template, data, .. }| match self.dispatch(&Due {
                id,
                template,
                data,
                user_id: UserId::new(),
                language: Language::English,
            }) {
                Dispatch::Send(enclosed) => enclosed.iter().fold("Send".to_owned(), |all, it| all + " " + &it.template),
                other => format!("{other:?}"),
            };
            self.emails.iter().filter(|it| it.is_pending).cloned().map(decide).collect()
        }
    }

    #[test]
    fn an_email_waits_for_a_stuck_refund_only_for_a_while_and_the_credit_note_follows() {
        let (edit, refund) = (Occasion::Edit(OrderEditId::new()), RefundId::new());
        let mut order = Correspondence { is_invoiced: true, pending_refunds: vec![refund], ..Default::default() };
        order.queue("order_edited", &[edit, Occasion::Refund(refund)], &[]);
        order.queue("invoice", &[], &[edit]);
        order.queue("order_shipped", &[], &[]);
        assert_eq!(order.decisions(), ["Wait"; 3]);
        order.emails[0].may_wait = false;
        assert_eq!(order.decisions(), ["Send invoice", "Wait", "Send"]);

        order.emails[0].is_pending = false;
        assert_eq!(order.decisions(), ["Send", "Send"], "the edit's email failed");
        order.emails[0].data[ENCLOSED] = json!([{ "id": order.emails[1].id }]);
        order.queue("credit_note", &[], &[Occasion::Refund(refund)]);
        assert_eq!(order.decisions(), ["Skip", "Send", "Send"]);
    }

    #[test]
    fn a_muted_changes_document_is_sent_only_with_the_first_invoice() {
        let refund = Occasion::Refund(RefundId::new());
        let mut order = Correspondence { muted: vec![refund], ..Default::default() };
        order.queue(GIFT_CARD, &[], &[refund]);
        order.queue("invoice", &[Occasion::Invoicing], &[Occasion::Invoicing]);
        order.queue("credit_note", &[], &[refund, Occasion::Invoicing]);
        assert_eq!(order.decisions(), ["Skip", "Send credit_note", "Wait"]);
        order.queue("order_shipped", &[Occasion::Invoicing], &[]);
        assert_eq!(order.decisions(), ["Skip", "Wait", "Wait", "Send invoice credit_note"]);
    }

    #[test]
    fn a_credit_note_waits_for_the_cancellation_to_complete() {
        let mut order = Correspondence { status: Some(OrderStatus::Cancelling), ..Default::default() };
        order.queue("credit_note", &[], &[Occasion::Refund(RefundId::new())]);
        assert_eq!(order.decisions(), ["Wait"]);
        order.status = Some(OrderStatus::Cancelled);
        order.queue("order_cancelled", &[Occasion::Cancellation], &[]);
        assert_eq!(order.decisions(), ["Wait", "Send credit_note"]);
    }
}
