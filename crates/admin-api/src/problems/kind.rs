//! The kinds of problem, and their texts for the console and for alerts.

use domain::Language;
use serde::{Deserialize, Serialize};

/// A kind of problem. The most serious comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// A service, its database or the message broker does not respond.
    ServiceDown,
    /// Purchases end in server errors, or do not advance.
    CheckoutsFailing,
    /// A live shop offers no payment method.
    NoPaymentMethod,
    /// A payment provider refuses the shop's key.
    PaymentKeyRefused,
    /// A payment provider holds or refuses payments until the merchant acts.
    PaymentActionNeeded,
    /// A card hold is lost, or cannot be captured or released.
    HoldsAtRisk,
    /// The refunds or disputes at a payment provider cannot be read.
    PaymentPollsFailing,
    /// An app gives no valid replies, or its last change does not apply yet.
    AppsFailing,
    /// The key of some stored secrets is missing.
    SecretsUnreadable,
    /// Little disk space is left.
    DiskLow,
    /// The last scheduled backup failed, or continuous backup is interrupted.
    BackupFailed,
    /// A scheduled backup was not made.
    BackupOverdue,
    /// The mail server is down, or rejects the shop.
    EmailsFailing,
    /// Requests arrive through a proxy that is not in `TRUSTED_PROXIES`.
    ProxyUnlisted,
    /// The bucket of the images cannot be used.
    ImagesUnavailable,
    /// Compensations have used up their attempts.
    OrdersStuck,
    /// A webhook endpoint accepts no deliveries.
    WebhooksFailing,
    /// A queue has dead letters.
    DeadLetters,
    /// An outbox has failed or old events.
    EventsUnsent,
    /// A periodic job keeps failing.
    JobsFailing,
    /// VIES refuses the shop's checks of VAT IDs.
    VatChecksRefused,
    /// The shop charges its home VAT rates above the EU's threshold.
    VatThresholdPassed,
    /// Advice: sales are near that threshold.
    VatThresholdNear,
    /// Advice: the shop issues invoices in a currency that has no exchange rate.
    InvoiceRateMissing,
    /// Advice: a live shop has no scheduled backups.
    BackupsOff,
    /// Advice: a live shop in the EU does not offer the withdrawal form.
    WithdrawalFormOff,
    /// Advice: a shop with orders from before the retention period existed has not confirmed that period.
    RetentionUnconfirmed,
    /// Advice: an upgraded shop still has unencrypted secrets.
    SecretsUnencrypted,
    /// A kind that a newer release reports during an upgrade.
    #[serde(other)]
    Other,
}

/// The texts of a [`Kind`].
#[derive(Debug, Clone, Copy)]
pub struct Wording {
    /// The problem in one line.
    pub title: &'static str,
    /// The steps that resolve it.
    pub advice: &'static str,
}

/// Staff read English or German.
pub(super) fn is_german(language: Language) -> bool {
    language.as_str() == "de"
}

impl Kind {
    /// Returns the name in the API, e.g. `disk_low`.
    pub fn name(self) -> String {
        serde_json::json!(self).as_str().unwrap_or_default().to_owned()
    }

    /// Whether the problem sends an alert and fails `/health/shop`. The others are advice.
    pub fn is_urgent(self) -> bool {
        !matches!(
            self,
            Kind::VatThresholdNear
                | Kind::InvoiceRateMissing
                | Kind::BackupsOff
                | Kind::WithdrawalFormOff
                | Kind::RetentionUnconfirmed
                | Kind::SecretsUnencrypted
        )
    }

    /// Returns the texts in German, or else in English.
    pub fn wording(self, language: Language) -> Wording {
        let (title, advice) = if is_german(language) { self.german() } else { self.english() };
        Wording { title, advice }
    }

    fn english(self) -> (&'static str, &'static str) {
        match self {
            Kind::ServiceDown => (
                "Part of the store is not responding",
                "Run \"prost doctor\" on the server and read the log. Then start the part that has stopped.",
            ),
            Kind::CheckoutsFailing => (
                "Checkouts are failing",
                "Check the server's disk space and log, and your payment provider's status page. Then place an \
                 order yourself.",
            ),
            Kind::RetentionUnconfirmed => (
                "Confirm how long you keep customers' data",
                "Guests, addresses and notes now stay for three years after a customer's last order. If your privacy \
                 policy promises less, shorten the period. Save it under Settings > Privacy.",
            ),
            Kind::WithdrawalFormOff => (
                "The withdrawal form is off",
                "EU law requires it of online shops that sell to consumers. Turn it on under Settings > Returns.",
            ),
            Kind::NoPaymentMethod => (
                "Customers have no way to pay",
                "Connect a payment provider under Settings > Payments, or turn on bank transfer or cash on \
                 delivery there.",
            ),
            Kind::PaymentKeyRefused => (
                "A payment provider refuses your key",
                "Create a new key at the provider. Enter it under Settings > Payments, or on the server if it \
                 is set there.",
            ),
            Kind::HoldsAtRisk => (
                "A reserved card payment needs your attention",
                "Open the order. If its hold is lost, ask the customer to pay, or cancel it. Otherwise check the \
                 connection to Stripe under Settings > Payments, before the hold expires.",
            ),
            Kind::PaymentActionNeeded => (
                "Your payment account needs your attention",
                "Sign in at the payment provider. Accept the payments that wait there, and resolve any limit on \
                 your account.",
            ),
            Kind::PaymentPollsFailing => (
                "Refunds or disputes at your payment provider cannot be read",
                "Check them at the provider before you ship. Allow a restricted Stripe key to read refunds and \
                 disputes, or turn on disputes in your PayPal app. After an outage, the store catches up by itself.",
            ),
            Kind::AppsFailing => (
                "An app is failing",
                "Customers may be unable to order or pay. Its recent calls under Settings > Apps show the cause. \
                 Repair the app, or disable it.",
            ),
            Kind::SecretsUnreadable => (
                "Saved keys and passwords cannot be read",
                "Put the previous encryption key back on the server, or enter them again. \"prost secrets status\" \
                 lists the steps.",
            ),
            Kind::DiskLow => (
                "The server is running out of disk space",
                "Delete files that you no longer need, or enlarge the disk. The store cannot take orders once it is \
                 full.",
            ),
            Kind::BackupFailed => (
                "The last backup failed",
                "Check that the backup destination is reachable, writable and has space. The store tries again by \
                 itself.",
            ),
            Kind::BackupOverdue => (
                "A backup is overdue",
                "Check that the process that makes backups is running and has a destination. If you turned them \
                 off on purpose, run \"prost backup --forget-schedule\".",
            ),
            Kind::EmailsFailing => (
                "Emails cannot be sent",
                "Check the mail server, login and sender under Settings > Email, and your mail provider's \
                 sending limit. Waiting emails are retried for a day.",
            ),
            Kind::ProxyUnlisted => (
                "The store does not trust its proxy",
                "All visitors share one limit on logins and discount codes. If this address is your proxy, make it \
                 set X-Forwarded-For, add the address to TRUSTED_PROXIES on the server, and restart the store.",
            ),
            Kind::ImagesUnavailable => (
                "Images cannot be loaded or saved",
                "Check that the bucket in IMAGES_TO is reachable, and that its access keys are still valid.",
            ),
            Kind::OrdersStuck => (
                "Orders are stuck",
                "Money or stock of a failed or cancelled order has not been returned. Open the order, fix the \
                 cause and retry.",
            ),
            Kind::WebhooksFailing => (
                "Webhooks cannot be delivered",
                "The webhook's delivery log shows the cause. Repair the receiver and send a test, or disable the \
                 webhook.",
            ),
            Kind::DeadLetters => (
                "Some updates could not be processed",
                "Orders, stock or reports may be out of date. Review the failed updates under Settings > System, \
                 and retry or discard them.",
            ),
            Kind::EventsUnsent => (
                "Some updates are delayed",
                "Orders may wait until they are sent. See the cause under Settings > System, and retry the \
                 failed ones.",
            ),
            Kind::JobsFailing => (
                "A background job keeps failing",
                "Invoices, refunds or cleanups may be delayed. Search the server's log for \"a job failed\" to find \
                 the cause. The store tries again by itself.",
            ),
            Kind::VatChecksRefused => (
                "VAT IDs cannot be checked",
                "Business customers pay VAT meanwhile. Check your own VAT ID under Settings. If it is right, ask \
                 your tax office why the EU's VIES service refuses your store.",
            ),
            Kind::VatThresholdPassed => (
                "Your EU sales have passed the VAT threshold",
                "You now owe the VAT of each customer's country. Switch to those rates under Settings > Taxes, and \
                 register for the One Stop Shop (OSS).",
            ),
            Kind::VatThresholdNear => (
                "Your EU sales are near the VAT threshold",
                "Above it, you owe the VAT of each customer's country. Register for the One Stop Shop (OSS) in time, \
                 and then switch to those rates under Settings > Taxes.",
            ),
            Kind::InvoiceRateMissing => (
                "Invoices in another currency have no exchange rate",
                "They cannot state their tax in your store's currency, which VAT law requires. Enter a rate for \
                 invoices in that currency's price list. It applies to new orders.",
            ),
            Kind::BackupsOff => (
                "Automatic backups are off",
                "Set them up under Settings > Backups, unless you back up the database another way.",
            ),
            Kind::SecretsUnencrypted => (
                "Webhook and two-factor secrets are not encrypted yet",
                "Encrypt them once you are sure that you will not return to Prost 0.2.0, which cannot read them \
                 afterwards.",
            ),
            Kind::Other => ("The store needs attention", "Finish the upgrade of all services to see this problem."),
        }
    }

    fn german(self) -> (&'static str, &'static str) {
        match self {
            Kind::ServiceDown => (
                "Ein Teil des Shops antwortet nicht",
                "Führen Sie auf dem Server „prost doctor“ aus und lesen Sie das Protokoll. Starten Sie dann den \
                 ausgefallenen Teil.",
            ),
            Kind::CheckoutsFailing => (
                "Bestellungen schlagen fehl",
                "Prüfen Sie Speicherplatz und Protokoll des Servers sowie die Statusseite Ihres Zahlungsanbieters. \
                 Bestellen Sie dann selbst zur Probe.",
            ),
            Kind::RetentionUnconfirmed => (
                "Bestätigen Sie, wie lange Sie Kundendaten aufbewahren",
                "Gäste, Adressen und Notizen bleiben jetzt drei Jahre nach der letzten Bestellung eines Kunden \
                 gespeichert. Verkürzen Sie die Frist, wenn Ihre Datenschutzerklärung eine kürzere nennt. Speichern \
                 Sie sie unter Einstellungen > Datenschutz.",
            ),
            Kind::WithdrawalFormOff => (
                "Das Widerrufsformular ist ausgeschaltet",
                "Das EU-Recht verlangt es von Onlineshops, die an Verbraucher verkaufen. Schalten Sie es in den \
                 Einstellungen ein.",
            ),
            Kind::NoPaymentMethod => (
                "Kunden können nicht bezahlen",
                "Verbinden Sie unter Einstellungen > Zahlungen einen Zahlungsanbieter oder schalten Sie dort \
                 Überweisung oder Nachnahme ein.",
            ),
            Kind::PaymentKeyRefused => (
                "Ein Zahlungsanbieter lehnt Ihren Schlüssel ab",
                "Erstellen Sie beim Anbieter einen neuen Schlüssel. Tragen Sie ihn unter Einstellungen > \
                 Zahlungen ein, oder auf dem Server, falls er dort festgelegt ist.",
            ),
            Kind::HoldsAtRisk => (
                "Eine reservierte Kartenzahlung braucht Ihre Aufmerksamkeit",
                "Öffnen Sie die Bestellung. Ist die Reservierung verfallen, bitten Sie um die Zahlung oder stornieren \
                 Sie. Prüfen Sie sonst die Verbindung zu Stripe unter Einstellungen > Zahlungen, bevor sie abläuft.",
            ),
            Kind::PaymentActionNeeded => (
                "Ihr Zahlungskonto braucht Ihre Aufmerksamkeit",
                "Melden Sie sich beim Zahlungsanbieter an. Nehmen Sie dort wartende Zahlungen an und klären Sie \
                 Einschränkungen Ihres Kontos.",
            ),
            Kind::PaymentPollsFailing => (
                "Erstattungen oder Anfechtungen beim Zahlungsanbieter sind nicht abrufbar",
                "Prüfen Sie sie vor dem Versand beim Anbieter. Erlauben Sie einem eingeschränkten Stripe-Schlüssel, \
                 beides zu lesen, oder schalten Sie Konflikte („Disputes“) in Ihrer PayPal-App ein. Nach einer Störung \
                 holt der Shop den Abruf von selbst nach.",
            ),
            Kind::AppsFailing => (
                "Eine App funktioniert nicht",
                "Kunden können möglicherweise nicht bestellen oder bezahlen. Die letzten Aufrufe unter Einstellungen > \
                 Apps nennen die Ursache. Reparieren oder deaktivieren Sie die App.",
            ),
            Kind::SecretsUnreadable => (
                "Gespeicherte Schlüssel und Passwörter sind nicht lesbar",
                "Hinterlegen Sie den bisherigen Hauptschlüssel wieder auf dem Server oder geben Sie sie neu ein. \
                 „prost secrets status“ nennt die Schritte.",
            ),
            Kind::DiskLow => (
                "Der Speicherplatz des Servers wird knapp",
                "Löschen Sie nicht mehr benötigte Dateien oder vergrößern Sie die Festplatte. Ist sie voll, nimmt \
                 der Shop keine Bestellungen an.",
            ),
            Kind::BackupFailed => (
                "Die letzte Sicherung ist fehlgeschlagen",
                "Prüfen Sie, ob das Ziel der Sicherung erreichbar und beschreibbar ist und Platz hat. Der Shop \
                 versucht es von selbst erneut.",
            ),
            Kind::BackupOverdue => (
                "Eine Sicherung ist überfällig",
                "Prüfen Sie, ob der Prozess für Sicherungen läuft und ein Ziel hat. Haben Sie sie absichtlich \
                 abgeschaltet, führen Sie „prost backup --forget-schedule“ aus.",
            ),
            Kind::EmailsFailing => (
                "E-Mails können nicht gesendet werden",
                "Prüfen Sie Mailserver, Anmeldung und Absender unter Einstellungen > E-Mail sowie das \
                 Versandlimit Ihres Anbieters. Wartende E-Mails werden einen Tag lang erneut versucht.",
            ),
            Kind::ProxyUnlisted => (
                "Der Shop vertraut seinem Proxy nicht",
                "Alle Besucher teilen sich ein Limit für Anmeldungen und Rabattcodes. Ist diese Adresse Ihr Proxy, \
                 lassen Sie ihn X-Forwarded-For setzen, tragen Sie die Adresse auf dem Server in TRUSTED_PROXIES \
                 ein und starten Sie den Shop neu.",
            ),
            Kind::ImagesUnavailable => (
                "Bilder können nicht geladen oder gespeichert werden",
                "Prüfen Sie, ob der Bucket in IMAGES_TO erreichbar ist und seine Zugangsschlüssel noch gelten.",
            ),
            Kind::OrdersStuck => (
                "Bestellungen hängen fest",
                "Geld oder Bestand einer fehlgeschlagenen oder stornierten Bestellung wurde nicht zurückgebucht. \
                 Öffnen Sie die Bestellung, beheben Sie die Ursache und versuchen Sie es erneut.",
            ),
            Kind::WebhooksFailing => (
                "Webhooks können nicht zugestellt werden",
                "Das Zustellprotokoll des Webhooks nennt die Ursache. Reparieren Sie den Empfänger und senden Sie \
                 einen Test, oder deaktivieren Sie den Webhook.",
            ),
            Kind::DeadLetters => (
                "Einige Aktualisierungen sind fehlgeschlagen",
                "Bestellungen, Bestand oder Berichte können veraltet sein. Wiederholen oder verwerfen Sie die \
                 Aktualisierungen unter Einstellungen > System.",
            ),
            Kind::EventsUnsent => (
                "Einige Aktualisierungen verzögern sich",
                "Bestellungen warten möglicherweise darauf. Prüfen Sie die Ursache unter Einstellungen > System \
                 und versuchen Sie es erneut.",
            ),
            Kind::JobsFailing => (
                "Eine Hintergrundaufgabe schlägt wiederholt fehl",
                "Rechnungen, Erstattungen oder Bereinigungen können sich verzögern. Suchen Sie im Protokoll des \
                 Servers nach „a job failed“, um die Ursache zu finden. Der Shop versucht es von selbst erneut.",
            ),
            Kind::VatChecksRefused => (
                "USt-IdNrn. können nicht geprüft werden",
                "Geschäftskunden zahlen so lange Umsatzsteuer. Prüfen Sie Ihre eigene USt-IdNr. unter Einstellungen. \
                 Stimmt sie, fragen Sie Ihre Steuerbehörde, warum der EU-Dienst VIES Ihren Shop ablehnt.",
            ),
            Kind::VatThresholdPassed => (
                "Ihre EU-Umsätze haben die Lieferschwelle überschritten",
                "Sie schulden jetzt die Umsatzsteuer des Ziellands. Stellen Sie unter Einstellungen > Steuern darauf \
                 um und melden Sie sich zum One-Stop-Shop (OSS) an.",
            ),
            Kind::VatThresholdNear => (
                "Ihre EU-Umsätze nähern sich der Lieferschwelle",
                "Darüber schulden Sie die Umsatzsteuer des Ziellands. Melden Sie sich rechtzeitig zum One-Stop-Shop \
                 (OSS) an und stellen Sie dann unter Einstellungen > Steuern um.",
            ),
            Kind::InvoiceRateMissing => (
                "Rechnungen in einer anderen Währung fehlt der Wechselkurs",
                "Sie können die Umsatzsteuer nicht wie vorgeschrieben in Ihrer Shop-Währung ausweisen. Tragen Sie in \
                 der Preisliste dieser Währung einen Kurs für Rechnungen ein. Er gilt für neue Bestellungen.",
            ),
            Kind::BackupsOff => (
                "Automatische Sicherungen sind ausgeschaltet",
                "Richten Sie sie unter Einstellungen > Sicherungen ein, falls Sie die Datenbank nicht anders sichern.",
            ),
            Kind::SecretsUnencrypted => (
                "Webhook- und Zwei-Faktor-Schlüssel sind noch unverschlüsselt",
                "Verschlüsseln Sie sie, sobald Sie sicher nicht zu Prost 0.2.0 zurückkehren. Diese Version kann \
                 sie danach nicht mehr lesen.",
            ),
            Kind::Other => (
                "Der Shop braucht Ihre Aufmerksamkeit",
                "Schließen Sie das Upgrade aller Dienste ab, um dieses Problem zu sehen.",
            ),
        }
    }
}
