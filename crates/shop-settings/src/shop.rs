//! The settings of a shop.

use std::collections::BTreeMap;

use chrono_tz::Tz;
use domain::{AppliedRate, CategoryId, Currency, Language, Money, ProductId};
use openapi::ToSchema;
use serde::{Deserialize, Serialize};

use crate::{
    EmailText, FieldDefinition, FilterSettings, PasswordPage, ReminderSettings, ReviewSettings, Theme, TrackingSettings,
};

/// The settings of a shop. A setting that the merchant has not set has its default.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(default)]
pub struct Shop {
    /// Number of changes so far; 0 until the settings are first saved.
    pub revision: i64,
    /// The shop's name.
    pub name: String,
    /// Whether the shop takes real money. A live shop refuses the test provider and the demo logins.
    pub live: bool,
    /// Whether the demo's products and logins were removed.
    pub demo_removed: bool,
    /// URL of the logo: `/pictures/…` or `https://…`.
    pub logo_url: Option<String>,
    /// Accent colour as `#rrggbb`.
    pub accent_color: Option<String>,
    /// The business that runs the shop.
    pub seller: Seller,
    /// Default currency of new products, shipping zones and reports. Products in other currencies still sell.
    #[schema(value_type = String, examples("EUR"))]
    pub currency: Currency,
    /// Languages of the storefront and emails. Never empty; the first is the default.
    pub languages: Vec<Language>,
    /// BCP 47 locale for amounts and dates, e.g. `en-US`. If absent, they follow the shopper's language.
    pub locale: Option<String>,
    /// IANA time zone of reports and of dates in emails.
    #[schema(value_type = String, examples("America/New_York"))]
    pub time_zone: Tz,
    /// Content of the home page, until it has published sections.
    pub home: Home,
    /// Payment by bank transfer.
    pub bank_transfer: BankTransfer,
    /// Payment to the carrier.
    #[serde(skip_serializing_if = "is_default")]
    pub cash_on_delivery: CashOnDelivery,
    /// Whether shoppers who collect their order can pay then.
    #[serde(skip_serializing_if = "is_default")]
    pub pay_at_pickup: bool,
    /// Whether Stripe's page offers the methods enabled in Stripe's dashboard, instead of cards only.
    #[serde(skip_serializing_if = "is_default")]
    pub stripe_dashboard_methods: bool,
    /// Whether cards on the hosted page are only authorised at checkout, and charged when the order ships. Orders with
    /// downloads, services or gift cards are always charged at once.
    #[serde(skip_serializing_if = "is_default")]
    pub charge_at_shipping: bool,
    /// Maximum number of a shopper's orders that wait for a hosted payment or a bank transfer.
    pub max_open_orders: u32,
    /// The lowest subtotal, after discounts, that checkout accepts. It is converted for carts in other currencies.
    #[serde(skip_serializing_if = "is_default")]
    pub minimum_order_value: Option<Money>,
    /// Staff addresses that get an email for each new order and withdrawal.
    pub notification_emails: Vec<String>,
    /// Stock level at or below which the console lists a variant as low.
    pub low_stock_threshold: u32,
    /// Estimated number of days until a backorder ships; 14 if absent.
    #[serde(skip_serializing_if = "is_default")]
    pub backorder_days: Option<u32>,
    /// Days after a customer's last order until their guests, addresses and notes are erased; 1,095 if absent.
    #[serde(skip_serializing_if = "is_default")]
    pub retention_days: Option<u32>,
    /// Groups of words or phrases that find the same products, each separated by commas.
    #[serde(skip_serializing_if = "is_default")]
    pub search_synonyms: Vec<String>,
    /// Whether the storefront offers the withdrawal form.
    pub withdrawal_form: bool,
    /// Returns of shipped items.
    pub returns: ReturnSettings,
    /// Invoices and credit notes.
    pub invoices: InvoiceSettings,
    /// Whether checkout accepts EU VAT IDs, and reverse-charges the VAT of businesses in other member states.
    #[serde(skip_serializing_if = "is_default")]
    pub reverse_charge: bool,
    /// Whether consumers in other EU states pay the seller's VAT rates, which is allowed up to 10,000 EUR a year.
    #[serde(skip_serializing_if = "is_default")]
    pub home_vat: bool,
    /// Whether prices that include tax lose the seller's rate and get the buyer's, so that net prices are the same everywhere.
    #[serde(skip_serializing_if = "is_default")]
    pub same_net_prices: bool,
    /// Product reviews.
    #[serde(skip_serializing_if = "is_default")]
    pub reviews: ReviewSettings,
    /// The storefront's appearance.
    #[serde(skip_serializing_if = "is_default")]
    pub theme: Theme,
    /// The page that hides the storefront from the public.
    #[serde(skip_serializing_if = "is_default")]
    pub password_page: PasswordPage,
    /// The analytics and advertising providers.
    #[serde(skip_serializing_if = "is_default")]
    pub tracking: TrackingSettings,
    /// The filters and tags that the storefront shows.
    #[serde(skip_serializing_if = "is_default")]
    pub filters: FilterSettings,
    /// Reminder emails.
    #[serde(skip_serializing_if = "is_default")]
    pub reminders: ReminderSettings,
    /// The merchant's wording of customer emails.
    #[serde(skip_serializing_if = "is_default")]
    pub email_texts: Vec<EmailText>,
    /// The custom fields, in the order of their definition.
    #[serde(skip_serializing_if = "is_default")]
    pub fields: Vec<FieldDefinition>,
    /// URLs of the uploads that sections show. They change without a new revision.
    #[serde(skip_serializing_if = "is_default")]
    pub section_images: Vec<String>,
    /// URLs of the uploads that pages, posts and other content name. They change without a new revision.
    #[serde(skip_serializing_if = "is_default")]
    pub page_images: Vec<String>,
    /// Translations of these settings' texts and of the names of discounts and taxes, by language tag and original.
    #[serde(skip_serializing_if = "is_default")]
    pub translations: BTreeMap<String, BTreeMap<String, String>>,
}

pub(crate) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl Default for Shop {
    fn default() -> Shop {
        Shop {
            revision: 0,
            name: "Prost".to_owned(),
            live: false,
            demo_removed: false,
            logo_url: None,
            accent_color: None,
            seller: Seller::default(),
            currency: Currency::EUR,
            languages: vec![Language::English, Language::German],
            locale: None,
            time_zone: Tz::UTC,
            home: Home::default(),
            bank_transfer: BankTransfer::default(),
            cash_on_delivery: CashOnDelivery::default(),
            pay_at_pickup: false,
            stripe_dashboard_methods: false,
            charge_at_shipping: false,
            max_open_orders: 5,
            minimum_order_value: None,
            notification_emails: Vec::new(),
            low_stock_threshold: 5,
            backorder_days: None,
            retention_days: None,
            search_synonyms: Vec::new(),
            withdrawal_form: false,
            returns: ReturnSettings::default(),
            invoices: InvoiceSettings::default(),
            reverse_charge: false,
            home_vat: false,
            same_net_prices: false,
            reviews: ReviewSettings::default(),
            theme: Theme::default(),
            password_page: PasswordPage::default(),
            tracking: TrackingSettings::default(),
            filters: FilterSettings::default(),
            reminders: ReminderSettings::default(),
            email_texts: Vec::new(),
            fields: Vec::new(),
            section_images: Vec::new(),
            page_images: Vec::new(),
            translations: BTreeMap::new(),
        }
    }
}

impl Shop {
    /// Returns `wanted` if the shop offers that language, and otherwise the shop's default language.
    pub fn language(&self, wanted: Option<Language>) -> Language {
        let offered = wanted.filter(|language| self.languages.contains(language));
        offered.or(self.languages.first().copied()).unwrap_or_default()
    }

    /// Returns the settings that other services may cache.
    #[must_use]
    pub fn without_password(&self) -> Shop {
        Shop { password_page: PasswordPage { password: None, ..self.password_page.clone() }, ..self.clone() }
    }

    /// Returns the wanted language unless it is the shop's first, which needs no translation.
    pub fn foreign_language(&self, wanted: Option<Language>) -> Option<Language> {
        wanted.filter(|language| *language != self.language(None))
    }

    /// Returns a text's entry in `translations`, or else the original.
    pub fn translate<'a>(&'a self, language: Option<Language>, original: &'a str) -> &'a str {
        let texts = self.foreign_language(language).and_then(|language| self.translations.get(language.as_str()));
        texts.and_then(|texts| texts.get(original)).map_or(original, String::as_str)
    }

    /// Replaces each of `texts` that has a translation.
    pub fn translate_each<'a>(&self, language: Option<Language>, texts: impl IntoIterator<Item = &'a mut String>) {
        for text in texts {
            *text = String::from(self.translate(language, text));
        }
    }

    /// Translates the names and the exemption reason of a tax rate.
    pub fn translate_rate(&self, language: Option<Language>, rate: &mut AppliedRate) {
        let components = rate.components.iter_mut().filter_map(|component| component.name.as_mut());
        self.translate_each(language, components.chain(&mut rate.name).chain(&mut rate.exemption_reason));
    }

    /// Returns the settings with their texts translated.
    pub fn in_language(&self, language: Option<Language>) -> Shop {
        let mut shop = self.clone();
        let optional = [
            &mut shop.theme.announcement,
            &mut shop.home.headline,
            &mut shop.home.text,
            &mut shop.password_page.message,
            &mut shop.invoices.footer,
        ];
        let instructions = [&mut shop.bank_transfer.instructions, &mut shop.returns.instructions];
        self.translate_each(language, optional.into_iter().flatten().chain(instructions));
        shop
    }

    /// Returns whether checkout offers a way to pay that needs no payment provider.
    pub fn takes_manual_payments(&self) -> bool {
        self.bank_transfer.enabled || self.cash_on_delivery.enabled || self.pay_at_pickup
    }

    /// Returns the estimated number of days until a backorder ships.
    pub fn backorder_days(&self) -> u32 {
        self.backorder_days.unwrap_or(14)
    }

    /// Returns the retention period of personal data, in days after a customer's last order.
    pub fn retention_days(&self) -> u32 {
        self.retention_days.unwrap_or(3 * 365)
    }

    /// Returns the merchant's wording of an email.
    pub fn email_text(&self, template: &str, language: Language) -> Option<&EmailText> {
        self.email_texts.iter().find(|text| text.template == template && text.language == language.as_str())
    }

    /// Replaces the wording of an email. Blank texts remove it.
    pub fn set_email_text(&mut self, text: EmailText) {
        self.email_texts.retain(|old| (&old.template, &old.language) != (&text.template, &text.language));
        if !(text.subject.trim().is_empty() && text.opening.trim().is_empty()) {
            self.email_texts.push(text);
        }
    }

    /// Returns whether new orders get an invoice.
    pub fn issues_invoices(&self) -> bool {
        self.invoices.timing != InvoiceTiming::Never && self.seller.missing_for_invoices().is_empty()
    }

    /// Returns the URLs of the shop's own images.
    pub fn image_urls(&self) -> impl Iterator<Item = &str> {
        self.logo_url
            .iter()
            .chain(&self.home.image_url)
            .chain(&self.section_images)
            .chain(&self.page_images)
            .map(String::as_str)
    }

    /// Returns the addresses that staff emails go to: `notification_emails`, or else the seller's.
    pub fn staff_emails(&self) -> &[String] {
        if self.notification_emails.is_empty() { self.seller.email.as_slice() } else { &self.notification_emails }
    }
}

/// The business that runs the shop. All of it is public.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[serde(default)]
#[graphql(complex)]
pub struct Seller {
    /// Legal name.
    pub company: Option<String>,
    /// Street and house number.
    pub line1: Option<String>,
    /// Second address line.
    pub line2: Option<String>,
    /// City or town.
    pub city: Option<String>,
    /// State or province, e.g. OR.
    pub region_code: Option<String>,
    /// Postal code.
    pub postal_code: Option<String>,
    /// ISO 3166-1 alpha-2 country code.
    pub country_code: Option<String>,
    /// Contact email address.
    pub email: Option<String>,
    /// Contact phone number.
    pub phone: Option<String>,
    /// VAT or tax number.
    pub vat_id: Option<String>,
    /// Entry in a company register.
    pub registration: Option<String>,
}

#[graphql::ComplexObject]
impl Seller {
    /// The legal name and the address in its country's layout, without the country's name.
    fn formatted(&self) -> Vec<String> {
        addresses::format(&addresses::Parts {
            name: "",
            company: self.company.as_deref().unwrap_or_default(),
            line1: self.line1.as_deref().unwrap_or_default(),
            line2: self.line2.as_deref().unwrap_or_default(),
            city: self.city.as_deref().unwrap_or_default(),
            region_code: self.region_code.as_deref().unwrap_or_default(),
            postal_code: self.postal_code.as_deref().unwrap_or_default(),
            country_code: self.country_code.as_deref().unwrap_or_default(),
        })
    }
}

impl Seller {
    /// Returns whether the seller is in the EU, whose consumer law also covers the territories outside its VAT area.
    pub fn is_in_eu(&self) -> bool {
        self.country_code.as_deref().is_some_and(|code| addresses::EU_STATES.contains(&code))
    }

    /// Returns the standing of the seller's address under the EU's VAT rules.
    pub fn vat_area(&self) -> addresses::VatArea {
        let country = self.country_code.as_deref().unwrap_or_default();
        addresses::VatArea::of(country, self.postal_code.as_deref(), self.region_code.as_deref(), self.city.as_deref())
    }

    /// Returns the GraphQL names of the fields that an invoice needs and that are not set.
    pub fn missing_for_invoices(&self) -> Vec<&'static str> {
        let needed = [
            ("company", &self.company),
            ("line1", &self.line1),
            ("city", &self.city),
            ("countryCode", &self.country_code),
            ("vatId", &self.vat_id),
        ];
        needed.into_iter().filter(|(_, value)| value.is_none()).map(|(name, _)| name).collect()
    }
}

/// The content of the home page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[serde(default)]
#[graphql(name = "HomePage")]
pub struct Home {
    /// The headline.
    pub headline: Option<String>,
    /// Text below the headline, which is also the shop's description for search engines.
    pub text: Option<String>,
    /// URL of the image: `/pictures/…` or `https://…`.
    pub image_url: Option<String>,
    /// The ids of the featured categories, in order. They may include deleted ones.
    pub featured_category_ids: Vec<CategoryId>,
    /// The ids of the featured products, in order. They may include deleted ones.
    pub featured_product_ids: Vec<ProductId>,
}

/// Payment by bank transfer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(default)]
pub struct BankTransfer {
    /// Whether checkout offers it.
    pub enabled: bool,
    /// Number of days that stock stays reserved for an unpaid order.
    pub days: u32,
    /// The bank account and other instructions, as plain text with line breaks. Never empty while enabled.
    pub instructions: String,
}

impl Default for BankTransfer {
    fn default() -> BankTransfer {
        BankTransfer { enabled: false, days: 7, instructions: String::new() }
    }
}

/// Payment to the carrier.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(default)]
pub struct CashOnDelivery {
    /// Whether checkout offers it.
    pub enabled: bool,
    /// ISO 3166-1 alpha-2 codes of the countries where it is offered; empty for all.
    pub country_codes: Vec<String>,
    /// The highest order total. It is converted for orders in other currencies.
    pub max_total: Option<Money>,
}

/// The settings for returns.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[serde(default)]
pub struct ReturnSettings {
    /// The number of days after delivery, or else after the last parcel, in which a shopper can request a return.
    /// 0 turns requests off.
    pub days: u32,
    /// Instructions for sending items back, as plain text with line breaks. The approval email includes it.
    pub instructions: String,
}

impl Default for ReturnSettings {
    fn default() -> ReturnSettings {
        ReturnSettings { days: 30, instructions: String::new() }
    }
}

/// When an order gets its invoice.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum InvoiceTiming {
    /// When it is paid and confirmed.
    Confirmation,
    /// When its first parcel ships.
    Shipment,
    /// Never. Refunds of invoiced orders still get credit notes.
    Never,
}

/// Settings for invoices and credit notes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(default)]
pub struct InvoiceSettings {
    /// When an order gets its invoice.
    pub timing: InvoiceTiming,
    /// Start of invoice numbers, before the year.
    pub invoice_prefix: String,
    /// Start of credit note numbers, before the year.
    pub credit_note_prefix: String,
    /// Closing text of each document, as plain text with line breaks.
    pub footer: Option<String>,
}

impl Default for InvoiceSettings {
    fn default() -> InvoiceSettings {
        InvoiceSettings {
            timing: InvoiceTiming::Confirmation,
            invoice_prefix: "INV".to_owned(),
            credit_note_prefix: "CN".to_owned(),
            footer: None,
        }
    }
}
