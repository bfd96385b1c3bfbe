//! Invoice decisions: which documents an order lacks, and their numbers.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{DateTime, Datelike, NaiveDate, Utc};
use domain::{InvoiceId, OrderEditId, OrderId, RefundId, SellerRate, ShippingPart, UserId};
use invoice::{Invoice, Kind, Reference};
use orders_client::invoices::InvoiceFilter;
use orders_client::{Order, OrderNumber};
use service::Error;
use shop_settings::Shop;
use uuid::Uuid;

use super::content;
use crate::after_sale::sale::Refund;
use crate::record::invoicing::Reason;

const FIRST_DAY: NaiveDate = NaiveDate::from_ymd_opt(2000, 1, 1).expect("a valid date");
const LAST_DAY: NaiveDate = NaiveDate::from_ymd_opt(9999, 12, 31).expect("a valid date");

/// An order, with its refunds and the documents that it has so far.
pub struct Books {
    /// The order.
    pub order: Order,
    /// Whether its prices included tax.
    pub tax_included: bool,
    /// The exchange rate at its checkout, if it is in a foreign currency.
    pub exchange_rate: Option<SellerRate>,
    /// When it was confirmed.
    pub paid_at: Option<DateTime<Utc>>,
    /// Whether staff entered it.
    pub is_entered: bool,
    /// Its shipping cost by tax rate.
    pub shipping: Vec<ShippingPart>,
    /// The edit that added each line and then each shipping part; `None` for those of the checkout.
    pub origins: Vec<Option<OrderEditId>>,
    /// Its refunds, oldest first.
    pub refunds: Vec<Refund>,
    /// Its first invoice.
    pub invoice: Option<Invoice>,
    /// The numbers of all its documents.
    pub issued: BTreeMap<Subject, Reference>,
}

/// The event that a document records. An order has at most one document for each.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    Checkout,
    Edit(OrderEditId),
    Refund(RefundId),
    Reversal(RefundId),
    /// The order was marked as a test. This is its last document.
    Annulment,
}

impl Subject {
    /// Returns the subject of the invoice for one of [`Books::origins`].
    fn of(origin: Option<OrderEditId>) -> Subject {
        origin.map_or(Subject::Checkout, Subject::Edit)
    }
}

/// A document to store. [`number`] completes it.
pub struct Draft {
    /// Its id.
    pub id: InvoiceId,
    /// Its order.
    pub order_id: OrderId,
    /// The order's customer.
    pub user_id: UserId,
    /// The event that it records.
    pub subject: Subject,
    /// The order's earlier documents that it names. Those without a reference are drafts, too.
    pub earlier: Vec<(Subject, Option<Reference>)>,
    /// Prefix and year. Test documents have series of their own.
    pub series: String,
    /// Position in the series, from 1.
    pub sequence: i64,
    /// The content of the document.
    pub document: Invoice,
}

/// The numbers that a transaction has reserved in one series.
pub struct Reserved {
    /// The first of them.
    pub next: i64,
    /// Today, unless the series already has a later date.
    pub issued_on: NaiveDate,
}

/// Returns the documents that an order lacks, in the order of issue.
///
/// Errors: a refund does not match the invoice.
pub fn missing(books: &Books, reasons: &[Reason], shop: &Shop, today: NaiveDate) -> Result<Vec<Draft>, Error> {
    if books.issued.contains_key(&Subject::Annulment) {
        return Ok(Vec::new());
    }
    let draft = |subject: Subject, earlier: &[Subject], document: Invoice| {
        let settings = &shop.invoices;
        let prefix =
            if document.kind == Kind::CreditNote { &settings.credit_note_prefix } else { &settings.invoice_prefix };
        let (order_id, user_id) = (books.order.id, books.order.user_id);
        let series = format!("{}{prefix}-{}", if document.test { "TEST-" } else { "" }, today.year());
        let earlier = earlier.iter().map(|it| (*it, books.issued.get(it).cloned())).collect();
        Draft { id: InvoiceId::new(), order_id, user_id, subject, earlier, series, sequence: 0, document }
    };
    let mut drafts = Vec::new();
    // A restore can reopen an order whose buyer is erased.
    let can_invoice = books.invoice.is_none() && books.order.shipping_address.is_some();
    if can_invoice && reasons.iter().any(|reason| reason.decided(shop) == Some(Reason::Invoice)) {
        match content::invoice_of(books, shop, today) {
            Some(document) => drafts.push(draft(Subject::Checkout, &[], document)),
            None => {
                tracing::warn!(order_id = %books.order.id, "no invoice: a tax rate or the seller's details are missing")
            }
        }
    }
    let Some(invoice) = books.invoice.as_ref().or(drafts.first().map(|first| &first.document)) else {
        return Ok(Vec::new());
    };
    let is_issued = |subject: Subject| books.issued.contains_key(&subject);
    let mismatch = |subject: Subject| Error::internal(format!("{subject:?} has a part without a line or tax rate"));
    let (origins, mut further) = (&books.origins, Vec::new());
    for &edit in BTreeSet::from_iter(origins.iter().flatten()) {
        let subject = Subject::Edit(edit);
        if !is_issued(subject) {
            let document = content::supplement(books, invoice, edit, shop).ok_or_else(|| mismatch(subject))?;
            further.push(draft(subject, &[Subject::Checkout], document));
        }
    }
    for refund in books.refunds.iter().filter(|refund| refund.succeeded_at.is_some() && !refund.amount.is_zero()) {
        let (credit, reversal) = (Subject::Refund(refund.id), Subject::Reversal(refund.id));
        let note = || content::credit_note(books, invoice, refund, shop).ok_or_else(|| mismatch(credit));
        if refund.failed_at.is_none() && !is_issued(credit) {
            let invoices: BTreeSet<Subject> =
                refund.parts.iter().map(|part| Subject::of(origins.get(part.position).copied().flatten())).collect();
            further.push(draft(credit, &Vec::from_iter(invoices), note()?));
        } else if refund.failed_at.is_some() && is_issued(credit) && !is_issued(reversal) {
            further.push(draft(reversal, &[credit], Invoice { kind: Kind::Correction, settlement: None, ..note()? }));
        }
    }
    if reasons.contains(&Reason::Test) && !invoice.test {
        let note = content::annulment(books, invoice, shop).ok_or_else(|| mismatch(Subject::Annulment))?;
        if !note.lines.is_empty() || !note.shipping.is_empty() {
            let invoices: BTreeSet<Subject> = origins.iter().copied().map(Subject::of).collect();
            further.push(draft(Subject::Annulment, &Vec::from_iter(invoices), note));
        }
    }
    drafts.extend(further);
    drafts.iter_mut().for_each(|draft| content::translate(&mut draft.document, shop));
    Ok(drafts)
}

/// Gives each draft its number, date and references. A draft must follow those that it names.
pub fn number(drafts: &mut [Draft], mut reserved: BTreeMap<String, Reserved>) {
    let mut numbered: BTreeMap<(OrderId, Subject), Reference> = BTreeMap::new();
    for draft in drafts {
        let series = reserved.get_mut(&draft.series).expect("every draft's series has reserved numbers");
        draft.sequence = series.next;
        series.next += 1;
        let document = &mut draft.document;
        (document.number, document.issued_on) = (format!("{}-{:06}", draft.series, draft.sequence), series.issued_on);
        let mut earlier = draft
            .earlier
            .iter()
            .map(|(subject, issued)| issued.as_ref().unwrap_or_else(|| &numbered[&(draft.order_id, *subject)]).clone());
        (document.corrects, document.also_corrects) = (earlier.next(), earlier.collect());
        numbered.insert(
            (draft.order_id, draft.subject),
            Reference { number: document.number.clone(), issued_on: document.issued_on },
        );
    }
}

/// A validated filter and page position.
pub struct Selection {
    /// The first day.
    pub from: NaiveDate,
    /// The exclusive upper bound of date and id.
    pub before: (NaiveDate, InvoiceId),
    /// The search text as an invoice number, and as an order number if it is one.
    pub search: Option<(String, Option<String>)>,
}

/// Validates a filter, and combines it with the key of the previous page's last row.
pub fn selection(filter: InvoiceFilter, after: Option<(NaiveDate, InvoiceId)>) -> Result<Selection, Error> {
    let (from, to) = (filter.from.unwrap_or(FIRST_DAY), filter.to.unwrap_or(LAST_DAY));
    for (field, day) in [("from", from), ("to", to)] {
        if !(FIRST_DAY..=LAST_DAY).contains(&day) {
            return Err(Error::invalid(field, "invalid", format!("{field} must be in the years 2000 to 9999")));
        }
    }
    if to < from {
        return Err(Error::invalid("to", "invalid", "to must not be before from"));
    }
    let text = filter.search.unwrap_or_default();
    if text.chars().count() > 100 || text.contains(char::is_control) {
        return Err(Error::invalid("search", "invalid", "search must be one line of at most 100 characters"));
    }
    let text = text.trim().to_ascii_uppercase();
    let order_number = text.parse::<OrderNumber>().ok().map(String::from);
    let before = match after {
        Some((day, id)) if day <= to => (day.max(FIRST_DAY), id),
        _ => (to, InvoiceId(Uuid::max())),
    };
    Ok(Selection { from, before, search: (!text.is_empty()).then_some((text, order_number)) })
}
