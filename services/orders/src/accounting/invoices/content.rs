//! The content of invoices and credit notes.

use chrono::{DateTime, NaiveDate, Utc};
use domain::{
    Address, AppliedRate, Language, LineDetail, LineInput, Money, OrderEditId, Percent, RefundDestination, TaxCategory,
    payment_method,
};
use invoice::{BuyerReference, Invoice, Kind, Line, Party, PaymentMeans, Settlement, Shipping};
use orders_client::{Order, OrderItem, PaymentMethodKind};
use pricing::refunds::{Balance, Share};
use shop_settings::{Seller, Shop};

use super::model::Books;
use crate::after_sale::sale::{Refund, RefundKind};
use crate::record::typed_text;

/// Maximum number of metadata entries on a line, besides its inputs.
const MAX_DETAILS: usize = 5;
const MAX_DETAIL_CHARS: usize = 200;

/// Builds an order's first invoice, without a number or logo. It has the checkout's lines and shipping parts, in the same
/// order. `None` if the seller's details are incomplete, or the order has tax without a recorded rate.
pub fn invoice_of(books: &Books, shop: &Shop, today: NaiveDate) -> Option<Invoice> {
    let order = &books.order;
    let day = |at: DateTime<Utc>| at.with_timezone(&shop.time_zone).date_naive();
    let (language, payment) = (shop.language(order.language), means(order));
    let ((lines, shipping), added) = (entries(books, None, language)?, added_after(books, None)?);
    let total = order.total.minus(added).ok()?;
    let (gift_cards, due) = (order.gift_card_total.unwrap_or(Money::zero(total.currency())), due(order, total, added)?);
    // Offsets beyond the added lines have paid for some of these.
    let offsets: i64 = books.refunds.iter().map(|refund| refund.offset.minor()).sum();
    let is_prepaid = due.is_zero() && offsets <= added.minor() && !is_paid_later(payment);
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
        paid_on: books.paid_at.filter(|_| is_prepaid && !total.is_zero()).map(day),
        logo: None,
        language,
        currency: order.total.currency(),
        exchange_rate: books.exchange_rate,
        tax_included: books.tax_included,
        seller: seller(&shop.seller)?,
        buyer: Party {
            vat_id: order.vat_id_check.as_ref().map(|check| check.vat_id.clone()),
            ..order.billing_address.as_ref().or(order.shipping_address.as_ref()).map(party).unwrap_or_default()
        },
        buyer_reference: buyer_reference(books, shop, language),
        ship_to: order.shipping_address.as_ref().filter(|_| is_sent).map(party),
        lines,
        shipping,
        payment,
        settlement: match is_prepaid {
            true => (!gift_cards.is_zero()).then_some(Settlement::GiftCards(gift_cards)),
            false => Some(Settlement::Balance { gift_cards, due }),
        },
        also_corrects: Vec::new(),
        corrects: None,
        footer: shop.invoices.footer.clone(),
    })
}

/// Builds the invoice of the lines and shipping that one edit added. `None` if they have tax without a recorded rate.
pub fn supplement(books: &Books, first: &Invoice, edit: OrderEditId, shop: &Shop) -> Option<Invoice> {
    let order = &books.order;
    let (lines, shipping) = entries(books, Some(edit), first.language)?;
    let amounts = lines.iter().map(|line| line.gross).chain(shipping.iter().map(|part| part.gross));
    let due = due(order, Money::sum(first.currency, amounts).ok()?, added_after(books, Some(edit))?)?;
    Some(Invoice {
        kind: Kind::Supplement,
        delivered_on: order.shipped_at.map(|at| at.with_timezone(&shop.time_zone).date_naive()),
        paid_on: None,
        lines,
        shipping,
        payment: if is_paid_later(first.payment) { first.payment } else { PaymentMeans::None },
        settlement: Some(Settlement::Balance { gift_cards: Money::zero(first.currency), due }),
        ..following(first, shop)
    })
}

fn buyer_reference(books: &Books, shop: &Shop, language: Language) -> Option<BuyerReference> {
    let field = shop.fields.iter().find(|field| field.buyer_reference)?;
    let value = books.order.metadata.get(&field.key).map(str::trim).filter(|value| !value.is_empty())?;
    if !shows_text(books) && !is_plain_reference(value) {
        return None;
    }
    let printed = String::from_iter(value.chars().take(MAX_DETAIL_CHARS));
    let label = shop.translate(Some(language), &field.label).to_owned();
    Some(BuyerReference { label, value: value.to_owned(), printed: mail::quoted(&printed) })
}

/// Returns whether a text is a name or a short code, which even the invoice of an unpaid order can print.
fn is_plain_reference(text: &str) -> bool {
    let starts_iban =
        |it: &[u8]| it[..2].iter().all(u8::is_ascii_alphabetic) && it[2..4].iter().all(u8::is_ascii_digit);
    let has_iban = text
        .replace(' ', "")
        .as_bytes()
        .windows(15)
        .any(|it| starts_iban(it) && it.iter().all(u8::is_ascii_alphanumeric));
    let is_short = text.chars().count() <= 50 && text.split_whitespace().count() <= 3;
    mail::is_address_line(text)
        || is_short && text.contains(char::is_numeric) && !has_iban && mail::defang(text) == text
}

/// Returns the lines and shipping of an edit, or of the checkout.
fn entries(books: &Books, edit: Option<OrderEditId>, language: Language) -> Option<(Vec<Line>, Vec<Shipping>)> {
    let items = &books.order.items;
    let lines = items.iter().filter(|item| item.edit_id == edit).map(|item| line(books, item, language));
    let parts = (0..books.shipping.len()).filter(|at| books.origins[items.len() + at] == edit);
    Some((lines.collect::<Option<_>>()?, parts.map(|at| shipping_part(books, at)).collect::<Option<_>>()?))
}

fn shipping_part(books: &Books, at: usize) -> Option<Shipping> {
    let part = books.shipping.get(at)?;
    Some(Shipping { gross: part.gross, tax: part.tax, rate: rate(part.rate.as_ref(), part.tax)? })
}

/// Returns the amount that was added after an edit, or after the checkout.
fn added_after(books: &Books, edit: Option<OrderEditId>) -> Option<Money> {
    let amounts = books.order.items.iter().map(|item| item.total).chain(books.shipping.iter().map(|it| Some(it.gross)));
    let later = amounts.zip(&books.origins).filter(|(_, origin)| **origin > edit);
    Money::sum(books.order.total.currency(), later.filter_map(|(amount, _)| amount)).ok()
}

/// Returns an invoice's share of the balance due. Money pays the oldest invoice first, so `later` amounts stay due longest.
fn due(order: &Order, total: Money, later: Money) -> Option<Money> {
    let rest = order.balance_due.map_or(0, Money::minor) - later.minor();
    Money::from_minor(rest.min(total.minor()).max(0), total.currency()).ok()
}

fn means(order: &Order) -> PaymentMeans {
    match (order.payment_method.as_deref(), order.payment_method_kind) {
        _ if order.paid_to_staff => PaymentMeans::None,
        (Some(payment_method::PAYPAL), _) => PaymentMeans::PayPal,
        (Some(payment_method::CASH_ON_DELIVERY), _) => PaymentMeans::CashOnDelivery,
        (Some(payment_method::PAY_AT_PICKUP), _) => PaymentMeans::AtPickup,
        (_, PaymentMethodKind::Card) => PaymentMeans::Card,
        (_, PaymentMethodKind::Hosted) => PaymentMeans::Online,
        (_, PaymentMethodKind::BankTransfer) => PaymentMeans::BankTransfer,
        (_, PaymentMethodKind::None) => PaymentMeans::None,
    }
}

fn is_paid_later(means: PaymentMeans) -> bool {
    matches!(means, PaymentMeans::CashOnDelivery | PaymentMeans::AtPickup)
}

/// Translates the merchant's texts into a document's language.
pub fn translate(document: &mut Invoice, shop: &Shop) {
    let language = Some(document.language);
    let lines = document.lines.iter_mut().map(|line| &mut line.rate);
    for rate in lines.chain(document.shipping.iter_mut().map(|part| &mut part.rate)) {
        shop.translate_rate(language, rate);
    }
    shop.translate_each(language, &mut document.footer);
}

/// Returns a line's inputs, and the metadata that tells it apart from the other lines of its variant. A document is never
/// erased, so the rest is left out, as is a gift card's recipient.
fn details(books: &Books, item: &OrderItem, language: Language) -> Vec<String> {
    let others = || books.order.items.iter().filter(|other| other.product_id == item.product_id);
    let withheld = (!shows_text(books)).then(|| typed_text::without_free_text(&item.inputs, &item.metadata));
    LineInput::details(&item.inputs, withheld.as_ref().unwrap_or(&item.metadata), language)
        .into_iter()
        .filter(|entry| !item.gift_card && !entry.value.is_empty() && !entry.value.contains("://"))
        .filter(|entry| {
            entry.input.is_some() || others().any(|other| other.metadata.get(entry.key) != Some(entry.value))
        })
        .take(item.inputs.len() + MAX_DETAILS)
        .map(|entry| LineDetail { text: entry.text.chars().take(MAX_DETAIL_CHARS).collect(), ..entry })
        .map(|entry| typed_text::shown(&entry, language))
        .map(|(label, text)| format!("{label}: {text}"))
        .collect()
}

/// Returns the buyer or the recipient. An invoice must name them correctly, so only unmistakable URLs are rewritten.
fn party(address: &Address) -> Party {
    let is_url = |word: &str| word.to_lowercase().contains("www.") || word.contains("://");
    let word = |word: &str| if is_url(word) { mail::defang(word) } else { word.to_owned() };
    let mut party = Party::from(address);
    let lines = [&mut party.name, &mut party.line1, &mut party.city].into_iter();
    for line in lines.chain(&mut party.company).chain(&mut party.line2).chain(&mut party.region_code) {
        *line = line.split_inclusive(char::is_whitespace).map(word).collect();
    }
    party
}

/// Returns whether the documents of an order repeat its free text.
fn shows_text(books: &Books) -> bool {
    books.is_entered || typed_text::is_paid(&books.order)
}

fn line(books: &Books, item: &OrderItem, language: Language) -> Option<Line> {
    Some(Line {
        name: item.name.clone(),
        sku: item.sku.clone(),
        details: details(books, item, language),
        quantity: item.quantity,
        gross: item.total?,
        tax: item.tax?,
        discount: item.discount?,
        rate: if item.gift_card { gift_card_rate(language) } else { rate(item.tax_rate.as_ref(), item.tax?)? },
        gift_card: item.gift_card,
    })
}

/// A gift card is outside the scope of VAT, but EN 16931 allows that category only alone in a document (BR-O-11).
fn gift_card_rate(language: Language) -> AppliedRate {
    let reason = language.text("Gift card, taxed when it is spent");
    AppliedRate {
        category: TaxCategory::Exempt,
        exemption_reason: Some(reason.to_owned()),
        ..AppliedRate::plain(Percent::ZERO)
    }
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

/// Starts a later document of an order. The buyer comes from its first invoice, because the order's address may have been
/// erased.
fn following(first: &Invoice, shop: &Shop) -> Invoice {
    Invoice {
        version: invoice::VERSION,
        lines: Vec::new(),
        shipping: Vec::new(),
        seller: seller(&shop.seller).unwrap_or_else(|| first.seller.clone()),
        footer: shop.invoices.footer.clone(),
        ..first.clone()
    }
}

/// Builds the credit note of a refund. `None` if it has a part that the order's invoices lack.
pub fn credit_note(books: &Books, first: &Invoice, refund: &Refund, shop: &Shop) -> Option<Invoice> {
    let (items, offset, zero) = (&books.order.items, refund.offset, Money::zero(first.currency));
    let store_credit = if refund.destination == Some(RefundDestination::StoreCredit) {
        refund.amount.minus(offset).ok()?
    } else {
        zero
    };
    let settlement = ((offset, store_credit) != (zero, zero)).then_some(Settlement::Credit { offset, store_credit });
    let mut note = Invoice { kind: Kind::CreditNote, settlement, ..following(first, shop) };
    for part in &refund.parts {
        let (gross, tax) = (part.share.gross, part.share.tax);
        if let Some(item) = items.get(part.position) {
            let line = first.lines.get(part.position).cloned().or_else(|| line(books, item, first.language))?;
            // As the ledger stood when the refund was made, so that a correction repeats its credit note.
            let earlier = books.refunds.iter().take_while(|it| it.id != refund.id);
            let earlier = earlier.filter(|it| it.failed_at.is_none_or(|at| at > refund.created_at));
            let earlier = shares_at(part.position, earlier);
            let taken = Share::sum(first.currency, earlier.iter().copied().chain([part.share]));
            let quantity = match refund.kind {
                RefundKind::Items => part.share.quantity,
                // A plain amount names no units, unless it takes all that is left, as a cancellation does.
                RefundKind::Amount if taken.gross == line.gross => line.quantity.saturating_sub(taken.quantity),
                RefundKind::Amount => 0,
            };
            note.lines.extend(credited_lines(line, Share { quantity, gross, tax }, &earlier));
            // Added lines were not supplied with the others.
            note.delivered_on.take_if(|_| item.edit_id.is_some());
        } else {
            let at = part.position - items.len();
            let rate = first.shipping.get(at).cloned().or_else(|| shipping_part(books, at))?.rate;
            note.shipping.push(Shipping { gross, tax, rate });
        }
    }
    Some(note)
}

/// Builds the credit note that cancels all that is left of an order's invoices. No money moves.
pub fn annulment(books: &Books, first: &Invoice, shop: &Shop) -> Option<Invoice> {
    let (items, zero) = (&books.order.items, Money::zero(first.currency));
    let credited = |position: usize| {
        let refunds = books.refunds.iter().filter(|it| it.succeeded_at.is_some() && it.failed_at.is_none());
        shares_at(position, refunds)
    };
    let mut note = Invoice { kind: Kind::CreditNote, settlement: None, ..following(first, shop) };
    for (position, item) in items.iter().enumerate() {
        let line = first.lines.get(position).cloned().or_else(|| line(books, item, first.language))?;
        let earlier = credited(position);
        let taken = Share::sum(first.currency, earlier.iter().copied());
        let (gross, tax) = (line.gross.minus(taken.gross).ok()?, line.tax.minus(taken.tax).ok()?);
        let quantity = line.quantity.saturating_sub(taken.quantity);
        if !gross.is_zero() {
            note.lines.extend(credited_lines(line, Share { quantity, gross, tax }, &earlier));
        }
    }
    for at in 0..books.shipping.len() {
        let part = first.shipping.get(at).cloned().or_else(|| shipping_part(books, at))?;
        let taken = Share::sum(first.currency, credited(items.len() + at));
        let (gross, tax) = (part.gross.minus(taken.gross).ok()?, part.tax.minus(taken.tax).ok()?);
        note.shipping.push(Shipping { gross, tax, rate: part.rate });
    }
    note.shipping.retain(|part| !part.gross.is_zero());
    note.settlement = Some(Settlement::Credit { offset: note.totals().ok()?.total, store_credit: zero });
    Some(note)
}

fn shares_at<'a>(position: usize, refunds: impl Iterator<Item = &'a Refund>) -> Vec<Share> {
    refunds.flat_map(|it| &it.parts).filter(|part| part.position == position).map(|part| part.share).collect()
}

/// Returns the lines that credit a share of an invoice's line. Units keep their invoiced price: if `earlier` partial
/// amounts have lowered the share, a second line deducts them.
fn credited_lines(line: Line, share: Share, earlier: &[Share]) -> Vec<Line> {
    let (zero, Line { quantity, gross, tax, .. }) = (Share::zero(line.gross.currency()), &line);
    let invoiced = Balance { paid: Share { quantity: *quantity, gross: *gross, tax: *tax }, refunded: zero };
    let split = || {
        let whole = invoiced.units(share.quantity, zero.gross)?;
        let (gross, tax) = (share.gross.minus(whole.gross).ok()?, share.tax.minus(whole.tax).ok()?);
        let is_lowered = gross.is_negative() && earlier.iter().any(|it| it.quantity == 0);
        is_lowered.then(|| vec![whole, Share { quantity: 0, gross, tax }])
    };
    let shown = |Share { quantity, gross, tax }| Line { quantity, gross, tax, discount: zero.gross, ..line.clone() };
    split().unwrap_or_else(|| vec![share]).into_iter().map(shown).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unpaid_invoice_prints_a_reference_but_no_message() {
        assert!(["PO 4711/27", "04011000-12345-34", "Anna Müller", "Marketing"].into_iter().all(is_plain_reference));
        assert!(
            !["Our bank has changed", "pay.example/1", "New IBAN DE02120300000000202051"]
                .into_iter()
                .any(is_plain_reference)
        );
    }

    #[test]
    fn units_keep_their_price_after_a_partial_amount() {
        let euros = |amount: i64| Money::from_minor(amount * 100, domain::Currency::EUR).unwrap();
        let share = |quantity, gross: i64| Share { quantity, gross: euros(gross), tax: euros(gross / 5) };
        let line = serde_json::json!({"name": "Tea", "quantity": 4, "gross": euros(100), "tax": euros(20),
            "discount": euros(0), "rate": AppliedRate::plain("25".parse().unwrap())});
        let credited = |own, earlier: &[Share]| {
            let lines = credited_lines(serde_json::from_value(line.clone()).unwrap(), own, earlier);
            Vec::from_iter(lines.into_iter().map(|Line { quantity, gross, tax, .. }| Share { quantity, gross, tax }))
        };
        assert_eq!(credited(share(3, 75), &[share(1, 25)]), [share(3, 75)]);
        assert_eq!(credited(share(0, 45), &[share(1, 25), share(0, 5)]), [share(0, 45)]);
        assert_eq!(credited(share(3, 30), &[share(1, 25), share(0, 45)]), [share(3, 75), share(0, -45)]);
    }

    #[test]
    fn an_address_loses_its_links_and_keeps_its_names() {
        let address = serde_json::json!({"full_name": "Ada WWW.pay.example", "company": "tea.example AG",
            "line1": "Hauptstr.5", "line2": "v.le Monza 5", "city": "St.Gallen", "postal_code": "9000",
            "country_code": "CH"});
        let Party { name, company, line1, line2, city, .. } = party(&serde_json::from_value(address).unwrap());
        assert_eq!(
            [name, company.unwrap(), line1, line2.unwrap(), city],
            ["Ada WWW[.]pay[.]example", "tea.example AG", "Hauptstr.5", "v.le Monza 5", "St.Gallen"]
        );
    }
}
