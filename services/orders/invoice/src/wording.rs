//! The texts and number formats of a document in English and German, and the cleaning of users' text.

use chrono::NaiveDate;
use events::{AppliedRate, Language, Money, Percent, TaxCategory};
use rust_decimal::Decimal;

use crate::{Invoice, Kind, PaymentMeans, Settlement};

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
    /// Picks the text in the document's language.
    pub(crate) fn text<T>(&self, english: T, german: T) -> T {
        match self.language {
            Language::English => english,
            Language::German => german,
        }
    }

    pub(crate) fn title(&self) -> &'static str {
        match self.kind {
            Kind::CreditNote if self.test => self.text("Test credit note", "Test-Korrektur"),
            _ if self.test => self.text("Test invoice", "Testrechnung"),
            Kind::Invoice | Kind::Supplement => self.text("Invoice", "Rechnung"),
            // In German tax law, a "Gutschrift" is an invoice that the buyer issues.
            Kind::CreditNote => self.text("Credit note", "Rechnungskorrektur"),
            Kind::Correction => self.text("Correcting invoice", "Korrekturrechnung"),
        }
    }

    pub(crate) fn test_note(&self) -> Option<String> {
        let english = "Test order: no money has moved. This document is not valid for tax or accounting.";
        let german = "Testbestellung: Es ist kein Geld geflossen. Dieser Beleg gilt nicht für Steuer oder Buchhaltung.";
        self.test.then(|| self.text(english, german).to_owned())
    }

    pub(crate) fn shipping_name(&self) -> &'static str {
        self.text("Shipping", "Versand")
    }

    /// Returns the sentence that names the corrected document.
    pub(crate) fn correction_note(&self) -> Option<String> {
        let corrected = self.corrects.as_ref()?;
        let (number, date) = (&corrected.number, self.date(corrected.issued_on));
        let mut note = match self.kind {
            Kind::Supplement => self.text(
                format!("This invoice adds items to invoice {number} of {date}."),
                format!("Diese Rechnung ergänzt die Rechnung {number} vom {date} um weitere Artikel."),
            ),
            Kind::Correction => self.text(
                format!("This invoice cancels credit note {number} of {date}, because the refund was reversed."),
                format!("Diese Rechnung hebt die Rechnungskorrektur {number} vom {date} auf, weil die Erstattung zurückgebucht wurde."),
            ),
            Kind::Invoice | Kind::CreditNote => self.text(
                format!("This credit note corrects invoice {number} of {date}."),
                format!("Dieser Beleg korrigiert die Rechnung {number} vom {date}."),
            ),
        };
        for further in &self.also_corrects {
            let (number, date) = (&further.number, self.date(further.issued_on));
            note += &self.text(
                format!(" It also corrects invoice {number} of {date}."),
                format!(" Er korrigiert auch die Rechnung {number} vom {date}."),
            );
        }
        Some(note)
    }

    /// Returns the notice that stands in for the date of supply, in an invoice that was issued before it.
    pub(crate) fn advance_note(&self) -> Option<String> {
        if self.version < 2 || !matches!(self.kind, Kind::Invoice | Kind::Supplement) || self.delivered_on.is_some() {
            return None;
        }
        let pending =
            self.text("The order is not yet fully supplied.", "Die Bestellung ist noch nicht vollständig geliefert.");
        let Some(date) = self.paid_on.map(|date| self.date(date)) else { return Some(pending.to_owned()) };
        Some(self.text(
            format!("Advance payment, received on {date}. {pending}"),
            format!("Vorauszahlung, erhalten am {date}. {pending}"),
        ))
    }

    pub(crate) fn country_name(&self, code: &str) -> Option<&'static str> {
        let country = addresses::country(code)?;
        Some(if self.version < 2 { country.name } else { self.text(country.name, country.german_name()) })
    }

    /// Returns the words that complete "paid …".
    fn means(&self) -> Option<&'static str> {
        Some(match self.payment {
            PaymentMeans::Card => self.text("by card", "per Karte"),
            PaymentMeans::Online => "online",
            PaymentMeans::PayPal => self.text("with PayPal", "mit PayPal"),
            PaymentMeans::BankTransfer => self.text("by bank transfer", "per Überweisung"),
            PaymentMeans::CashOnDelivery => self.text("on delivery", "per Nachnahme"),
            PaymentMeans::AtPickup => self.text("at pickup", "bei Abholung"),
            PaymentMeans::None => return None,
        })
    }

    /// Returns the sentences that say how the document's `total` is settled.
    pub(crate) fn payment_notes(&self, total: Money) -> Vec<String> {
        let nothing_due = self.text("No payment is due.", "Es ist keine Zahlung fällig.").to_owned();
        let Some(settlement) = self.settlement else {
            return vec![match (self.kind, self.means()) {
                (Kind::CreditNote, _) => {
                    self.text("The amount has been refunded.", "Der Betrag wurde erstattet.").to_owned()
                }
                (Kind::Correction, _) | (_, None) => nothing_due,
                (_, Some(means)) => {
                    self.text(format!("Paid in full {means}."), format!("Vollständig {means} bezahlt."))
                }
            }];
        };
        let with_means =
            |label: &str| self.means().map_or_else(|| label.to_owned(), |means| format!("{label} {means}"));
        let (paid, payable) =
            (with_means(self.text("Paid", "Bezahlt")), with_means(self.text("Amount due", "Zu zahlen")));
        let by_cards = self.text("Paid by gift card", "Bezahlt mit Geschenkkarte");
        let rest = |one: Money, other: Money| total.decimal() - one.decimal() - other.decimal();
        let parts = match settlement {
            Settlement::GiftCards(cards) => {
                vec![(by_cards, cards.decimal()), (&*paid, total.decimal() - cards.decimal())]
            }
            Settlement::Balance { gift_cards, due } => vec![
                (by_cards, gift_cards.decimal()),
                (self.text("Already paid or offset", "Bereits bezahlt oder verrechnet"), rest(gift_cards, due)),
                (&*payable, due.decimal()),
            ],
            Settlement::Credit { offset, store_credit } => vec![
                (
                    self.text("Offset against this order's invoices", "Mit Rechnungen dieser Bestellung verrechnet"),
                    offset.decimal(),
                ),
                (self.text("Issued as store credit", "Als Guthaben ausgestellt"), store_credit.decimal()),
                (self.text("Refunded", "Erstattet"), rest(offset, store_credit)),
            ],
        };
        let parts = parts.into_iter().filter(|(_, amount)| !amount.is_zero());
        let is_paid = self.kind != Kind::CreditNote && self.due().is_zero();
        parts
            .map(|(label, amount)| format!("{label}: {}.", self.money(amount)))
            .chain(is_paid.then_some(nothing_due))
            .collect()
    }

    /// Returns why no tax is charged, for the categories that need a reason.
    pub(crate) fn exemption_reason(&self, rate: &AppliedRate) -> Option<String> {
        let default = match rate.category {
            TaxCategory::Standard | TaxCategory::Zero => return None,
            TaxCategory::Exempt => self.text("Exempt from tax", "Steuerfreie Leistung"),
            TaxCategory::Export => self.text("Export, free of tax", "Steuerfreie Ausfuhrlieferung"),
        };
        let reason = rate.exemption_reason.as_deref().map(clean).filter(|reason| !reason.is_empty());
        Some(reason.unwrap_or_else(|| default.to_owned()))
    }

    pub(crate) fn money(&self, amount: Decimal) -> String {
        format!("{}\u{a0}{}", self.decimal(amount), self.currency.code())
    }

    pub(crate) fn date(&self, date: NaiveDate) -> String {
        date.format(self.text("%-d %B %Y", "%d.%m.%Y")).to_string()
    }

    /// Formats a number with all of its decimal places, and with thousands separators.
    pub(crate) fn decimal(&self, number: Decimal) -> String {
        let digits = number.abs().to_string();
        let (whole, fraction) = digits.split_once('.').unwrap_or((&digits, ""));
        let mut text = String::from(if number < Decimal::ZERO { "-" } else { "" });
        for (index, digit) in whole.chars().enumerate() {
            if index > 0 && (whole.len() - index) % 3 == 0 {
                text.push(self.text(',', '.'));
            }
            text.push(digit);
        }
        if !fraction.is_empty() {
            text.push(self.text('.', ','));
        }
        text + fraction
    }

    pub(crate) fn percent(&self, percent: Percent) -> String {
        self.decimal(percent.decimal().normalize()) + self.text("%", "\u{a0}%")
    }
}
