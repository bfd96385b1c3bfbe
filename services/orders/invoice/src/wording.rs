//! The texts and number formats of a document in English and German, and the cleaning of users' text.

use chrono::NaiveDate;
use events::{AppliedRate, Language, Percent, TaxCategory};
use rust_decimal::Decimal;

use crate::{Invoice, Kind, PaymentMeans};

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
            Kind::Invoice | Kind::Correction if self.test => self.text("Test invoice", "Testrechnung"),
            Kind::Invoice => self.text("Invoice", "Rechnung"),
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
        Some(match self.kind {
            Kind::Correction => self.text(
                format!("This invoice cancels credit note {number} of {date}, because the refund was reversed."),
                format!("Diese Rechnung hebt die Rechnungskorrektur {number} vom {date} auf, weil die Erstattung zurückgebucht wurde."),
            ),
            Kind::Invoice | Kind::CreditNote => self.text(
                format!("This credit note corrects invoice {number} of {date}."),
                format!("Dieser Beleg korrigiert die Rechnung {number} vom {date}."),
            ),
        })
    }

    /// Returns the notice that stands in for the date of supply, in an invoice that was issued before it.
    pub(crate) fn advance_note(&self) -> Option<String> {
        if self.version < 2 || self.kind != Kind::Invoice || self.delivered_on.is_some() {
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

    pub(crate) fn payment_note(&self) -> &'static str {
        match (self.kind, self.payment) {
            (Kind::CreditNote, _) => self.text("The amount has been refunded.", "Der Betrag wurde erstattet."),
            (Kind::Correction, _) | (_, PaymentMeans::None) => {
                self.text("No payment is due.", "Es ist keine Zahlung fällig.")
            }
            (_, PaymentMeans::Card) => self.text("Paid in full by card.", "Vollständig per Karte bezahlt."),
            (_, PaymentMeans::Online) => self.text("Paid in full online.", "Vollständig online bezahlt."),
            (_, PaymentMeans::BankTransfer) => {
                self.text("Paid in full by bank transfer.", "Vollständig per Überweisung bezahlt.")
            }
        }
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
