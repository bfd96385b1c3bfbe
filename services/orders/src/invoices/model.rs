//! Invoice decisions: which documents an order lacks, what they state, and their numbers.

use std::collections::BTreeMap;

use chrono::{DateTime, Datelike, NaiveDate, Utc};
use events::{AppliedRate, InvoiceId, Language, Money, OrderId, Percent, RefundId, ShippingPart, UserId};
use invoice::{Invoice, Kind, Line, Party, PaymentMeans, Reference, Shipping};
use orders_client::invoices::InvoiceFilter;
use orders_client::{Order, OrderItem, OrderNumber, PaymentMethodKind};
use pricing::refunds::Share;
use service::Error;
use shop_settings::{InvoiceTiming, Seller, Shop};
use uuid::Uuid;

use crate::after_sale::{Refund, RefundKind, RefundPart};

const FIRST_DAY: NaiveDate = NaiveDate::from_ymd_opt(2000, 1, 1).expect("a valid date");
const LAST_DAY: NaiveDate = NaiveDate::from_ymd_opt(9999, 12, 31).expect("a valid date");

/// Why an order is in the queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reason {
    /// It gets an invoice.
    Invoice,
    /// It was confirmed.
    Confirmation,
    /// Its first parcel was shipped.
    Shipment,
    /// A refund succeeded or was reversed.
    Refund,
}

impl Reason {
    /// Every reason.
    pub const ALL: [Reason; 4] = [Reason::Invoice, Reason::Confirmation, Reason::Shipment, Reason::Refund];

    /// Returns the stored name.
    pub fn as_str(self) -> &'static str {
        match self {
            Reason::Invoice => "invoice",
            Reason::Confirmation => "confirmation",
            Reason::Shipment => "shipment",
            Reason::Refund => "refund",
        }
    }

    /// Applies the invoice settings; `None` if no document follows. Without settings, the decision is left to the worker.
    pub fn decided(self, shop: Option<&Shop>) -> Option<Reason> {
        let (timing, shop) = match (self, shop) {
            (Reason::Invoice | Reason::Refund, _) | (_, None) => return Some(self),
            (Reason::Confirmation, Some(shop)) => (InvoiceTiming::Confirmation, shop),
            (Reason::Shipment, Some(shop)) => (InvoiceTiming::Shipment, shop),
        };
        (shop.invoices.timing == timing && shop.issues_invoices()).then_some(Reason::Invoice)
    }
}

/// An order, with its refunds and the documents that it has so far.
pub struct Books {
    /// The order.
    pub order: Order,
    /// The language of the checkout.
    pub language: Option<Language>,
    /// Whether its prices included tax.
    pub tax_included: bool,
    /// When it was confirmed.
    pub paid_at: Option<DateTime<Utc>>,
    /// Its shipping cost by tax rate.
    pub shipping: Vec<ShippingPart>,
    /// Its refunds, oldest first.
    pub refunds: Vec<Refund>,
    /// Its invoice.
    pub invoice: Option<Invoice>,
    /// Its credit notes and corrections.
    pub notes: Vec<(RefundId, Kind, Reference)>,
}

/// A document to store. [`number`] completes it.
pub struct Draft {
    /// Its id.
    pub id: InvoiceId,
    /// Its order.
    pub order_id: OrderId,
    /// The order's customer.
    pub user_id: UserId,
    /// The refund of a credit note or correction.
    pub refund_id: Option<RefundId>,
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
    let draft = |refund_id: Option<RefundId>, document: Invoice| {
        let settings = &shop.invoices;
        let prefix =
            if document.kind == Kind::CreditNote { &settings.credit_note_prefix } else { &settings.invoice_prefix };
        let (order_id, user_id) = (books.order.id, books.order.user_id);
        let series = format!("{}{prefix}-{}", if document.test { "TEST-" } else { "" }, today.year());
        Draft { id: InvoiceId::new(), order_id, user_id, refund_id, series, sequence: 0, document }
    };
    let mut drafts = Vec::new();
    if books.invoice.is_none() && reasons.iter().any(|reason| reason.decided(Some(shop)) == Some(Reason::Invoice)) {
        match invoice_of(books, shop, today) {
            Some(document) => drafts.push(draft(None, document)),
            None => {
                tracing::warn!(order_id = %books.order.id, "no invoice: a tax rate or the seller's details are missing")
            }
        }
    }
    let Some(invoice) = books.invoice.as_ref().or(drafts.first().map(|first| &first.document)) else {
        return Ok(Vec::new());
    };
    let mut notes = Vec::new();
    for refund in books.refunds.iter().filter(|refund| refund.succeeded_at.is_some() && !refund.amount.is_zero()) {
        let issued = |kind: Kind| books.notes.iter().find(|note| (note.0, note.1) == (refund.id, kind));
        let (kind, corrects) = match (refund.failed_at, issued(Kind::CreditNote)) {
            (None, None) => (Kind::CreditNote, books.invoice.as_ref().map(reference)),
            (Some(_), Some((_, _, note))) if issued(Kind::Correction).is_none() => {
                (Kind::Correction, Some(note.clone()))
            }
            _ => continue,
        };
        notes.push(draft(
            Some(refund.id),
            Invoice { kind, corrects, ..refunded(invoice, refund, &books.refunds, shop)? },
        ));
    }
    drafts.extend(notes);
    Ok(drafts)
}

/// Gives each draft its number and date. A credit note whose invoice is among the drafts must follow it directly, or
/// after the order's other credit notes.
pub fn number(drafts: &mut [Draft], mut reserved: BTreeMap<String, Reserved>) {
    let mut last_invoice = None;
    for draft in drafts {
        let series = reserved.get_mut(&draft.series).expect("every draft's series has reserved numbers");
        draft.sequence = series.next;
        series.next += 1;
        let document = &mut draft.document;
        (document.number, document.issued_on) = (format!("{}-{:06}", draft.series, draft.sequence), series.issued_on);
        if document.kind == Kind::Invoice {
            last_invoice = Some(reference(document));
        } else if document.corrects.is_none() {
            document.corrects.clone_from(&last_invoice);
        }
    }
}

/// Builds an order's invoice, without a number or logo. It has one line or shipping part for each of the order's, in the same
/// order. `None` if the seller's details are incomplete, or the order has tax without a recorded rate.
pub fn invoice_of(books: &Books, shop: &Shop, today: NaiveDate) -> Option<Invoice> {
    let order = &books.order;
    let day = |at: DateTime<Utc>| at.with_timezone(&shop.time_zone).date_naive();
    let line = |item: &OrderItem| {
        Some(Line {
            name: item.name.clone(),
            sku: item.sku.clone(),
            quantity: item.quantity,
            gross: item.total?,
            tax: item.tax?,
            discount: item.discount?,
            rate: rate(item.tax_rate.as_ref(), item.tax?)?,
        })
    };
    let shipping = |part: &ShippingPart| {
        Some(Shipping { gross: part.gross, tax: part.tax, rate: rate(part.rate.as_ref(), part.tax)? })
    };
    let is_sent = order.requires_shipping && !order.shipping_method.as_ref().is_some_and(|method| method.pickup);
    Some(Invoice {
        version: invoice::VERSION,
        kind: Kind::Invoice,
        test: order.test,
        number: String::new(),
        issued_on: today,
        order_number: order.number_or_short(),
        ordered_on: day(order.created_at),
        // With nothing to ship, no later event marks the supply.
        delivered_on: order.shipped_at.or(books.paid_at.filter(|_| !order.requires_shipping)).map(day),
        paid_on: books.paid_at.filter(|_| !order.total.is_zero()).map(day),
        logo: None,
        language: shop.language(books.language),
        currency: order.total.currency(),
        tax_included: books.tax_included,
        seller: seller(&shop.seller)?,
        buyer: order.billing_address.as_ref().or(order.shipping_address.as_ref()).map(Party::from).unwrap_or_default(),
        ship_to: order.shipping_address.as_ref().filter(|_| is_sent).map(Party::from),
        lines: order.items.iter().map(line).collect::<Option<_>>()?,
        shipping: books.shipping.iter().map(shipping).collect::<Option<_>>()?,
        payment: match order.payment_method_kind {
            _ if order.paid_to_staff => PaymentMeans::None,
            PaymentMethodKind::Card => PaymentMeans::Card,
            PaymentMethodKind::Hosted => PaymentMeans::Online,
            PaymentMethodKind::BankTransfer => PaymentMeans::BankTransfer,
            PaymentMethodKind::None => PaymentMeans::None,
        },
        corrects: None,
        footer: shop.invoices.footer.clone(),
    })
}

/// Returns the recorded rate, or a zero rate for an untaxed amount.
fn rate(recorded: Option<&AppliedRate>, tax: Money) -> Option<AppliedRate> {
    recorded.cloned().or_else(|| tax.is_zero().then(|| AppliedRate::plain(Percent::ZERO)))
}

fn seller(seller: &Seller) -> Option<Party> {
    let seller = seller.clone();
    Some(Party {
        name: seller.company?,
        company: None,
        line1: seller.line1?,
        line2: seller.line2,
        city: seller.city?,
        region_code: seller.region_code,
        postal_code: seller.postal_code.unwrap_or_default(),
        country_code: seller.country_code?,
        email: seller.email,
        phone: seller.phone,
        vat_id: Some(seller.vat_id?),
        registration: seller.registration,
    })
}

/// Reduces an invoice to the parts of a refund. The buyer comes from the invoice, because the order's address may have
/// been erased.
fn refunded(invoice: &Invoice, refund: &Refund, ledger: &[Refund], shop: &Shop) -> Result<Invoice, Error> {
    let (mut lines, mut shipping) = (Vec::new(), Vec::new());
    for part in &refund.parts {
        let (gross, tax) = (part.share.gross, part.share.tax);
        if let Some(line) = invoice.lines.get(part.position) {
            let quantity = credited_units(line, part, refund, ledger);
            lines.push(Line { quantity, gross, tax, discount: Money::zero(invoice.currency), ..line.clone() });
        } else if let Some(charged) = invoice.shipping.get(part.position - invoice.lines.len()) {
            shipping.push(Shipping { gross, tax, rate: charged.rate.clone() });
        } else {
            return Err(Error::internal(format!("refund {} has a part that its invoice lacks", refund.id)));
        }
    }
    let seller = seller(&shop.seller).unwrap_or_else(|| invoice.seller.clone());
    Ok(Invoice {
        version: invoice::VERSION,
        lines,
        shipping,
        seller,
        footer: shop.invoices.footer.clone(),
        ..invoice.clone()
    })
}

/// Returns the units that a part of a refund credits. A plain amount names none, but if it takes all that is left of a
/// line, as a cancellation does, it credits the units that earlier refunds have not.
fn credited_units(line: &Line, part: &RefundPart, refund: &Refund, ledger: &[Refund]) -> u32 {
    if refund.kind == RefundKind::Items {
        return part.share.quantity;
    }
    // As the ledger stood when the refund was made, so that a correction repeats its credit note.
    let earlier = ledger.iter().take_while(|it| it.id != refund.id);
    let earlier = earlier.filter(|it| it.failed_at.is_none_or(|at| at > refund.created_at));
    let shares = earlier.flat_map(|it| &it.parts).filter(|it| it.position == part.position).map(|it| it.share);
    let taken = Share::sum(line.gross.currency(), shares.chain([part.share]));
    if taken.gross == line.gross { line.quantity.saturating_sub(taken.quantity) } else { 0 }
}

fn reference(document: &Invoice) -> Reference {
    Reference { number: document.number.clone(), issued_on: document.issued_on }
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
