//! Payments that wait for the shopper: hosted pages, delayed methods and bank transfers.

use payments_client::PaymentStatus;

use super::Action;
use crate::message::Service;
use crate::rules::payments as money;
use crate::setup::{Method, Setup};
use crate::world::{ChargeEntry, Page, World};

/// An event in the life of a payment that waits for the shopper. A shopper who leaves causes none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Waiting {
    /// The shopper pays on the hosted page. Only the provider knows so far.
    Pay,
    /// A webhook, the shopper's return or a poll prompts a read at the provider. This can happen before or after the
    /// payment, any number of times, or never.
    Prompt,
    /// The payment's own deadline passes, so its page is to be expired.
    Lapse,
    /// The bank decides a delayed payment. Only the provider knows so far.
    Decide(ChargeEntry),
    /// The regular poll of a delayed payment becomes due.
    Poll,
    /// Staff mark the awaited bank transfer as paid.
    MarkPaid,
    /// Money arrives after the payment has failed, and the payments service learns of it.
    PayLate,
}

impl World {
    /// Appends the enabled actions of an order's waiting payment.
    pub(super) fn waiting(&self, order: u8, actions: &mut Vec<Action>) {
        let Some(row) = self.payments[usize::from(order)].as_ref().filter(|row| row.method != Method::Card) else {
            return;
        };
        let is_open = row.status == PaymentStatus::Pending;
        let is_undecided = self.charges[usize::from(order)] == [ChargeEntry::Processing];
        let enabled = [
            (Waiting::Decide(ChargeEntry::Captured), is_undecided),
            (Waiting::Decide(ChargeEntry::Declined), is_undecided),
            (Waiting::Pay, row.page != Page::Unknown && self.charges[usize::from(order)].is_empty()),
            (if row.processing { Waiting::Poll } else { Waiting::Prompt }, is_open && row.page == Page::Waiting),
            (Waiting::Lapse, is_open && row.method != Method::Transfer && !row.overdue),
            (Waiting::MarkPaid, is_open && row.method == Method::Transfer),
            (Waiting::PayLate, row.status == PaymentStatus::Failed && self.left.commands > 0),
        ];
        actions.extend(enabled.into_iter().filter(|(_, is)| *is).map(|(step, _)| Action::Waiting(order, step)));
    }

    pub(super) fn wait(&mut self, setup: &Setup, order: u8, step: Waiting) {
        let Some(row) = &mut self.payments[usize::from(order)] else { return };
        match step {
            Waiting::Pay if row.method == Method::Delayed => {
                self.charges[usize::from(order)].push(ChargeEntry::Processing)
            }
            Waiting::Decide(outcome) => self.charges[usize::from(order)] = vec![outcome],
            Waiting::Pay => self.charges[usize::from(order)].push(ChargeEntry::Captured),
            Waiting::Prompt | Waiting::Poll => row.page = Page::Prompted,
            Waiting::Lapse => row.overdue = true,
            Waiting::MarkPaid | Waiting::PayLate => {
                if step == Waiting::PayLate {
                    row.late = true;
                    self.left.commands = self.left.commands.saturating_sub(1);
                }
                self.charges[usize::from(order)] = vec![ChargeEntry::Captured];
                let kinds = money::receive(row, order);
                self.commit(setup, Service::Payments, order, &kinds);
            }
        }
    }
}
