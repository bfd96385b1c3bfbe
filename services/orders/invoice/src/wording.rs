//! The texts and number formats of a document, and the cleaning of users' text.

use chrono::NaiveDate;
use domain::{AppliedRate, Money, Percent, ReverseCharge, TaxCategory};
use rust_decimal::Decimal;

use crate::{Invoice, Kind, Line, PaymentMeans, Settlement};

/// Returns text as one line, without the characters that XML forbids or that change the direction of other text.
pub fn clean(text: &str) -> String {
    let is_dropped = |it: char| {
        it.is_control()
            || matches!(it, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}')
    };
    let words = text.split(|it: char| it.is_whitespace() && it != '\u{a0}').map(|word| word.replace(is_dropped, ""));
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Cleans text, and escapes it for an XML element.
pub fn escape(text: &str) -> String {
    clean(text).replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

impl Invoice {
    /// Translates a text into the document's language.
    pub(crate) fn text(&self, english: &'static str) -> &'static str {
        self.language.text(english)
    }

    pub(crate) fn title(&self) -> &'static str {
        match self.kind {
            Kind::CreditNote if self.test => self.text("Test credit note"),
            _ if self.test => self.text("Test invoice"),
            Kind::Invoice | Kind::Supplement => self.text("Invoice"),
            // Not "Gutschrift" in German, which in tax law is an invoice that the buyer issues.
            Kind::CreditNote => self.text("Credit note"),
            Kind::Correction => self.text("Correcting invoice"),
        }
    }

    pub(crate) fn test_note(&self) -> Option<String> {
        let note = self.text("Test order: no money has moved. This document is not valid for tax or accounting.");
        self.test.then(|| note.to_owned())
    }

    pub(crate) fn shipping_name(&self) -> &'static str {
        self.text("Shipping")
    }

    /// Describes a line that has no units.
    pub(crate) fn amount_name(&self, line: &Line) -> Option<&'static str> {
        let name = if line.gross.is_negative() { self.text("Already credited") } else { self.text("Partial amount") };
        (line.quantity == 0).then_some(name)
    }

    /// Returns the sentence that names the corrected document.
    pub(crate) fn correction_note(&self) -> Option<String> {
        let corrected = self.corrects.as_ref()?;
        let (number, date) = (&corrected.number, self.date(corrected.issued_on));
        let mut note = match self.kind {
            Kind::Supplement => self
                .language
                .fill("This invoice adds items to invoice {number} of {date}.", &[("number", number), ("date", &date)]),
            Kind::Correction => self.language.fill(
                "This invoice cancels credit note {number} of {date}, because the refund was reversed.",
                &[("number", number), ("date", &date)],
            ),
            Kind::Invoice | Kind::CreditNote => self
                .language
                .fill("This credit note corrects invoice {number} of {date}.", &[("number", number), ("date", &date)]),
        };
        for further in &self.also_corrects {
            let (number, date) = (&further.number, self.date(further.issued_on));
            note += &self
                .language
                .fill(" It also corrects invoice {number} of {date}.", &[("number", number), ("date", &date)]);
        }
        Some(note)
    }

    /// Returns the notice that stands in for the date of supply, in an invoice that was issued before it.
    pub(crate) fn advance_note(&self) -> Option<String> {
        if self.version < 2 || !matches!(self.kind, Kind::Invoice | Kind::Supplement) || self.delivered_on.is_some() {
            return None;
        }
        let pending = self.text("The order is not yet fully supplied.");
        let Some(date) = self.paid_on.map(|date| self.date(date)) else { return Some(pending.to_owned()) };
        Some(
            self.language
                .fill("Advance payment, received on {date}. {pending}", &[("date", &date), ("pending", pending)]),
        )
    }

    pub(crate) fn country_name(&self, code: &str) -> Option<&'static str> {
        let country = addresses::country(code)?;
        Some(if self.version < 2 { country.name } else { country.name_in(self.language.as_str()) })
    }

    /// Returns the words that complete "paid …".
    fn means(&self) -> Option<&'static str> {
        Some(match self.payment {
            PaymentMeans::Card => self.text("by card"),
            PaymentMeans::Online => self.text("online"),
            PaymentMeans::PayPal => self.text("with PayPal"),
            PaymentMeans::BankTransfer => self.text("by bank transfer"),
            PaymentMeans::CashOnDelivery => self.text("on delivery"),
            PaymentMeans::AtPickup => self.text("at pickup"),
            PaymentMeans::None => return None,
        })
    }

    /// Returns the sentences that say how the document's `total` is settled.
    pub(crate) fn payment_notes(&self, total: Money) -> Vec<String> {
        let nothing_due = self.text("No payment is due.").to_owned();
        let Some(settlement) = self.settlement else {
            return vec![match (self.kind, self.means()) {
                (Kind::CreditNote, _) => self.text("The amount has been refunded.").to_owned(),
                (Kind::Correction, _) | (_, None) => nothing_due,
                (_, Some(means)) => self.language.fill("Paid in full {means}.", &[("means", means)]),
            }];
        };
        let with_means =
            |label: &str| self.means().map_or_else(|| label.to_owned(), |means| format!("{label} {means}"));
        let (paid, payable) = (with_means(self.text("Paid")), with_means(self.text("Amount due")));
        let by_cards = self.text("Paid by gift card");
        let rest = |one: Money, other: Money| total.decimal() - one.decimal() - other.decimal();
        let parts = match settlement {
            Settlement::GiftCards(cards) => {
                vec![(by_cards, cards.decimal()), (&*paid, total.decimal() - cards.decimal())]
            }
            Settlement::Balance { gift_cards, due } => vec![
                (by_cards, gift_cards.decimal()),
                (self.text("Already paid or offset"), rest(gift_cards, due)),
                (&*payable, due.decimal()),
            ],
            Settlement::Credit { offset, store_credit } => vec![
                (self.text("Offset against this order's invoices"), offset.decimal()),
                (self.text("Issued as store credit"), store_credit.decimal()),
                (self.text("Refunded"), rest(offset, store_credit)),
            ],
        };
        let parts = parts.into_iter().filter(|(_, amount)| !amount.is_zero());
        let is_paid = self.kind != Kind::CreditNote && self.due().is_zero();
        parts
            .map(|(label, amount)| {
                self.language.fill("{label}: {amount}.", &[("label", label), ("amount", &self.money(amount))])
            })
            .chain(is_paid.then_some(nothing_due))
            .collect()
    }

    /// Returns why no tax is charged, for the categories that need a reason.
    pub(crate) fn exemption_reason(&self, rate: &AppliedRate) -> Option<String> {
        let default = match rate.category {
            TaxCategory::Standard | TaxCategory::Zero => return None,
            TaxCategory::Exempt => match rate.reverse_charge {
                Some(ReverseCharge::Goods) => {
                    self.text("Reverse charge: exempt intra-Community supply (Art. 138, Directive 2006/112/EC)")
                }
                Some(ReverseCharge::Services) => {
                    self.text("Reverse charge: the recipient owes the VAT (Art. 196, Directive 2006/112/EC)")
                }
                None => self.text("Exempt from tax"),
            },
            TaxCategory::Export => self.text("Export, free of tax"),
        };
        let reason = rate.exemption_reason.as_deref().map(clean).filter(|reason| !reason.is_empty());
        Some(reason.unwrap_or_else(|| default.to_owned()))
    }

    /// Returns the sentence that states the tax in the seller's currency.
    pub(crate) fn converted_tax_note(&self, tax: Money) -> Option<String> {
        let (converted, rate) = self.converted_tax(tax)?;
        let currency = converted.currency().code();
        let amount = format!("{}\u{a0}{currency}", self.decimal(converted.decimal()));
        let rate = format!("1\u{a0}{currency} = {}", self.money(rate));
        Some(self.language.fill(
            "Tax total in {currency}: {amount} ({rate}).",
            &[("currency", currency), ("amount", &amount), ("rate", &rate)],
        ))
    }

    pub(crate) fn money(&self, amount: Decimal) -> String {
        format!("{}\u{a0}{}", self.decimal(amount), self.currency.code())
    }

    pub(crate) fn date(&self, date: NaiveDate) -> String {
        date.format(&self.language.formats().document_date).to_string()
    }

    /// Formats a number with all of its decimal places, and with thousands separators.
    pub(crate) fn decimal(&self, number: Decimal) -> String {
        let digits = number.abs().to_string();
        let (whole, fraction) = digits.split_once('.').unwrap_or((&digits, ""));
        let mut text = String::from(if number < Decimal::ZERO { "-" } else { "" });
        for (index, digit) in whole.chars().enumerate() {
            if index > 0 && (whole.len() - index) % 3 == 0 {
                text.push_str(&self.language.formats().group_separator);
            }
            text.push(digit);
        }
        if !fraction.is_empty() {
            text.push_str(self.language.decimal_separator());
        }
        text + fraction
    }

    pub(crate) fn percent(&self, percent: Percent) -> String {
        self.decimal(percent.decimal().normalize()) + &self.language.formats().percent_sign
    }
}
