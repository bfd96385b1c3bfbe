//! Decides whom an imported record belongs to, and whether it changes the shop.

use std::collections::HashMap;

use chrono::{DateTime, TimeDelta, Utc};
use domain::{Address, UserId};
use orders_client::imported::{CustomerRecord, ImportedPayment, OrderRecord};
use service::imports::{Effect, Outcome, Outcomes, Source};
use sha2::{Digest, Sha256};

use super::tidy;

pub const ERASED: &str = "This customer was erased in Prost, or has closed their account.";
/// A shorter phone number is a placeholder, which identifies nobody.
const MIN_PHONE_DIGITS: usize = 7;
/// A spreadsheet that drops an order's time or time zone moves it by less than this.
const SAME_ORDER_WITHIN: TimeDelta = TimeDelta::days(2);

/// The person whom a record belongs to.
#[derive(Default)]
pub struct Buyer {
    /// Absent until the user of `email` is known, and for an anonymous sale.
    pub user_id: Option<UserId>,
    pub email: Option<String>,
    /// The address of the last import, if the previous shop has changed it since.
    pub previous_email: Option<String>,
    /// The phone number, if it can identify the buyer.
    pub phone: Option<String>,
    /// The source, and the customer's id there.
    pub account: Option<String>,
    pub name: Option<String>,
    /// The earliest known contact with the shop.
    pub since: DateTime<Utc>,
    /// Entries for the account's address book.
    pub addresses: Option<Vec<Address>>,
    pub is_erased: bool,
    /// Notices from the users service.
    pub notices: Vec<String>,
}

/// The buyer who had an account of the previous shop.
pub struct Account {
    pub user_id: UserId,
    pub is_erased: bool,
    /// The current email address.
    pub email: Option<String>,
    /// The record of the last import.
    pub record: Option<CustomerRecord>,
}

impl Buyer {
    /// Finds the account that the buyer names.
    pub fn account_in<'a>(&self, accounts: &'a HashMap<String, Account>) -> Option<&'a Account> {
        accounts.get(self.account.as_ref()?)
    }

    /// Derives the id of a buyer without an email address. The phone number comes first, because Shopify's orders have
    /// no customer id.
    fn identified_by(mut self, phone: Option<&str>, address: Option<&Address>) -> Buyer {
        let phone = phone.or_else(|| address?.phone.as_deref());
        self.phone = phone.filter(|phone| digits(phone).len() >= MIN_PHONE_DIGITS).map(str::to_owned);
        let details = match &self.account {
            _ if self.email.is_some() => return self,
            _ if self.phone.is_some() => digits(phone.unwrap_or_default()),
            Some(account) => account.clone(),
            None if self.name.is_none() => return self,
            None => {
                [self.name.as_deref().unwrap_or_default(), address.map_or("", |it| &it.line1)].join("\n").to_lowercase()
            }
        };
        self.user_id = Some(derived_id(&details));
        self
    }
}

/// Returns the form in which phone numbers are compared.
pub fn digits(phone: &str) -> String {
    phone.replace(|c: char| !c.is_ascii_digit(), "")
}

/// Returns the id of a buyer without an email address.
pub fn derived_id(details: &str) -> UserId {
    let hash = Sha256::digest(details)[..16].try_into().expect("16 bytes");
    UserId(uuid::Builder::from_custom_bytes(hash).into_uuid())
}

/// Returns whether this is the derived id of a buyer without an email address, whom the users service does not know.
pub fn is_without_user(id: UserId) -> bool {
    id.uuid().get_version() == Some(uuid::Version::Custom)
}

/// A record of a batch, and its outcome so far.
pub struct Entry<R> {
    pub record: R,
    pub buyer: Buyer,
    pub outcome: Outcome,
    /// Whether the record is still to be stored.
    is_pending: bool,
}

impl<R> Entry<R> {
    fn new(record: R, buyer: Buyer, checked: Result<Vec<String>, String>) -> Entry<R> {
        let is_pending = checked.is_ok();
        let outcome =
            checked.map_or_else(Outcome::refused, |messages| Outcome { messages, ..Outcome::new(Effect::Created) });
        Entry { record, buyer, outcome, is_pending }
    }

    /// Skips or refuses the record.
    pub fn leave_out(&mut self, outcome: Outcome) {
        (self.outcome, self.is_pending) = (outcome, false);
    }

    /// Keeps the stored record.
    pub fn keep(&mut self, effect: Effect) {
        (self.outcome.effect, self.is_pending) = (effect, false);
    }
}

impl Entry<CustomerRecord> {
    /// Checks a customer.
    pub fn of_customer(mut record: CustomerRecord, source: Source) -> Self {
        let mut checked = tidy::customer(&mut record);
        let buyer = Buyer {
            email: record.email.clone(),
            account: record.source_id.as_deref().map(|id| key_in(source, id)),
            name: record.name.clone(),
            since: record.created_at.filter(tidy::is_plausible).unwrap_or_else(Utc::now),
            addresses: Some(record.addresses.clone()),
            ..Buyer::default()
        };
        let buyer = buyer.identified_by(record.phone.as_deref(), record.addresses.first());
        if buyer.email.is_none() && buyer.user_id.is_none() {
            checked = Err("The customer has no valid email address, phone number, id or name.".to_owned());
        }
        Entry::new(record, buyer, checked)
    }

    /// Stays with the buyer of an earlier import, whose email address or phone number the source has changed.
    pub fn follow(&mut self, account: &Account, source: Source) {
        // Every WooCommerce shop counts its customers from 1, so an id alone must not hand over an account.
        let (new, has_date) = (&self.record, self.record.created_at.is_some());
        let is_same = |old: &&CustomerRecord| {
            source == Source::Shopify || (old.created_at == new.created_at && (has_date || old.name == new.name))
        };
        let Some(old) = account.record.as_ref().filter(is_same) else { return };
        match (&old.email, &new.email) {
            (Some(old), Some(new)) if !old.eq_ignore_ascii_case(new) => self.buyer.previous_email = Some(old.clone()),
            (_, None) => self.buyer.user_id = Some(account.user_id),
            _ => {}
        }
    }

    /// Returns whether the stored record is of another customer, who only shares the phone number.
    pub fn is_other_than(&self, stored: Option<&CustomerRecord>) -> bool {
        let new = &self.record;
        new.email.is_none()
            && stored.is_some_and(|old| match (&old.source_id, &new.source_id) {
                (Some(old), Some(new)) => old != new,
                _ => old.name != new.name,
            })
    }
}

/// The stored order with an incoming one's key.
pub struct StoredOrder {
    /// The stored record, unless it equals the incoming one apart from erased data.
    pub differing: Option<OrderRecord>,
    /// The effect that this import has already had on it.
    pub effect: Effect,
}

impl Entry<OrderRecord> {
    /// Checks an order.
    pub fn of_order(mut record: OrderRecord, source: Source) -> Self {
        let checked = tidy::order(&mut record);
        let buyer = Buyer {
            email: record.email.clone(),
            account: record.customer_source_id.as_deref().map(|id| key_in(source, id)),
            name: record.customer_name().map(str::to_owned),
            since: record.placed_at,
            ..Buyer::default()
        };
        let buyer = buyer.identified_by(
            record.phone.as_deref(),
            record.billing_address.as_ref().or(record.shipping_address.as_ref()),
        );
        Entry::new(record, buyer, checked)
    }

    /// Decides whether the order replaces the stored one.
    pub fn compare(&mut self, stored: Option<&StoredOrder>, source: Source) {
        let new = &self.record;
        self.outcome.total = Some(new.total);
        let Some(stored) = stored else { return };
        match &stored.differing {
            None => self.keep(stored.effect),
            Some(old) if (old.placed_at - new.placed_at).abs() > SAME_ORDER_WITHIN => {
                self.leave_out(Outcome::refused(
                    "An order with this number and another date was imported earlier, and stays.",
                ));
            }
            Some(old) if source == Source::Shopify && is_later(old, new) => {
                self.outcome.total = Some(old.total);
                self.outcome.messages.push(
                    "An earlier import had a later status of this order, so the order stays as it is.".to_owned(),
                );
                self.keep(stored.effect);
            }
            Some(_) => self.outcome.effect = Effect::Changed,
        }
    }
}

/// Returns whether a Shopify order has a refund, cancellation or payment that another export of it lacks. None of those
/// can be undone there. WooCommerce's orders are fetched, so they are always current.
fn is_later(order: &OrderRecord, other: &OrderRecord) -> bool {
    order.refunded.minor() > other.refunded.minor()
        || (order.is_cancelled && !other.is_cancelled)
        || (is_sold(order) && other.payment == ImportedPayment::Pending)
}

/// Returns whether an order counts in its customer's figures: it was paid, and is not cancelled.
pub fn is_sold(order: &OrderRecord) -> bool {
    !order.is_cancelled && !matches!(order.payment, ImportedPayment::Pending | ImportedPayment::Voided)
}

/// Qualifies an id with its source.
pub fn key_in(source: Source, id: &str) -> String {
    format!("{}:{id}", source.as_str())
}

/// Returns the entries that are still to be stored.
pub fn pending<R>(entries: &[Entry<R>]) -> Vec<&Entry<R>> {
    entries.iter().filter(|entry| entry.is_pending).collect()
}

/// Like [`pending`], to change them.
pub fn pending_mut<R>(entries: &mut [Entry<R>]) -> impl Iterator<Item = &mut Entry<R>> {
    entries.iter_mut().filter(|entry| entry.is_pending)
}

/// Returns the buyers of the pending entries.
pub fn buyers<R>(entries: &[Entry<R>]) -> Vec<&Buyer> {
    pending(entries).into_iter().map(|entry| &entry.buyer).collect()
}

/// Returns the accounts that the pending entries name.
pub fn accounts<R>(entries: &[Entry<R>]) -> Vec<String> {
    buyers(entries).into_iter().filter_map(|buyer| buyer.account.clone()).collect()
}

/// Returns the response to a batch.
pub fn outcomes<R>(entries: Vec<Entry<R>>) -> Outcomes {
    Outcomes { items: entries.into_iter().map(|entry| entry.outcome).collect() }
}
