//! Changes to the shop settings.

use domain::rules::{filled, line, lines};
use domain::{CategoryId, Currency, Money, ProductId};
use garde::Validate;
use graphql::InputObject;
use graphql::input::null_clears;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};

use crate::storefront::{PasswordPageChanges, ThemeChanges};
use crate::{
    EmailText, FieldDefinition, FieldKey, FilterChanges, InvoiceTiming, ReminderChanges, ReviewChanges,
    TrackingChanges, rules,
};

/// Changes to the shop settings. An absent field keeps its value, and an empty text clears it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ShopChanges {
    /// The revision that the changes are based on. If it is outdated, the request fails with `settings_changed`.
    #[garde(skip)]
    pub expected_revision: Option<i64>,
    /// The shop's name, up to 100 characters.
    #[garde(inner(length(chars, max = 100), custom(filled), custom(line)))]
    pub name: Option<String>,
    /// Whether the shop takes real money. A live shop refuses the test provider and the demo logins. Setting it to
    /// false needs the ADMIN role.
    #[garde(skip)]
    pub live: Option<bool>,
    /// Whether the demo's products and logins were removed.
    #[garde(skip)]
    #[graphql(skip)]
    pub demo_removed: Option<bool>,
    /// The logo's URL: that of an upload, or starting with https://.
    #[garde(inner(length(chars, max = 2048), custom(rules::image_url)))]
    #[graphql(with = null_clears)]
    pub logo_url: Option<String>,
    /// The accent colour, e.g. #1a7f5a, which is also `theme.colors.accent`. A shop without theme colours gets them
    /// with a new accent that has a contrast of 4.5:1 on white; any other accent is adjusted when it is shown.
    #[garde(inner(length(chars, max = 7), custom(rules::color)))]
    #[graphql(with = null_clears)]
    pub accent_color: Option<String>,
    /// The business that runs the shop.
    #[garde(dive)]
    pub seller: Option<SellerChanges>,
    /// The default currency, as an ISO 4217 code. Existing prices and shipping zones keep their currency.
    #[garde(skip)]
    #[schema(value_type = Option<String>, pattern = "^[A-Z]{3}$")]
    pub currency: Option<Currency>,
    /// Languages of the storefront and emails, e.g. `en` and `fr`. The first is the default.
    #[garde(length(min = 1, max = 50), inner(inner(custom(rules::language))))]
    #[schema(max_length = 2)]
    pub languages: Option<Vec<String>>,
    /// BCP 47 locale for amounts and dates, e.g. `en-US`.
    #[garde(inner(length(chars, max = 35), custom(rules::locale)))]
    #[graphql(with = null_clears)]
    pub locale: Option<String>,
    /// The IANA time zone of reports and emails, e.g. America/New_York.
    #[garde(inner(length(chars, max = 64), custom(rules::time_zone)))]
    pub time_zone: Option<String>,
    /// The content of the home page's default sections, which apply until others are published.
    #[garde(dive)]
    pub home: Option<HomeChanges>,
    /// The settings for payment by bank transfer.
    #[garde(dive)]
    pub bank_transfer: Option<BankTransferChanges>,
    /// The settings for cash on delivery.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub cash_on_delivery: Option<CashOnDeliveryChanges>,
    /// Whether shoppers who collect their order can pay then.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub pay_at_pickup: Option<bool>,
    /// Whether Stripe's page offers the methods enabled in Stripe's dashboard, instead of cards only.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub stripe_dashboard_methods: Option<bool>,
    /// Whether cards on the hosted page are only authorised at checkout, and charged when the order ships. Orders with
    /// downloads, services or gift cards are always charged at once.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub charge_at_shipping: Option<bool>,
    /// The maximum number of a shopper's orders that wait for a hosted payment or a bank transfer, 1 to 100.
    #[garde(range(min = 1, max = 100))]
    pub max_open_orders: Option<u32>,
    /// The lowest subtotal that checkout accepts: above 0, in the shop's currency. Null removes the minimum.
    #[serde(default, deserialize_with = "json::present", skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    #[schema(value_type = Option<Money>)]
    pub minimum_order_value: Option<Option<Money>>,
    /// Up to 10 addresses that get an email for each new order and withdrawal.
    #[garde(length(max = 10), inner(inner(custom(filled), custom(rules::email))))]
    #[schema(max_length = 254)]
    pub notification_emails: Option<Vec<String>>,
    /// The stock level at or below which the console lists a variant as low, 0 to 1,000,000.
    #[garde(range(min = 0, max = 1_000_000))]
    pub low_stock_threshold: Option<u32>,
    /// The estimated number of days until a backorder ships, 1 to 360.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(range(min = 1, max = 360))]
    pub backorder_days: Option<u32>,
    /// Days after a customer's last order until their guests, addresses and notes are erased, 30 to 3,650.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(range(min = 30, max = 3650))]
    pub retention_days: Option<u32>,
    /// Replaces the search synonyms: up to 200 groups of 2 to 10 words or phrases, such as "sofa, couch".
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(max = 200), inner(inner(length(chars, max = 200), custom(line), custom(rules::synonyms))))]
    #[schema(max_length = 200)]
    pub search_synonyms: Option<Vec<String>>,
    /// Whether the storefront offers the withdrawal form.
    #[garde(skip)]
    pub withdrawal_form: Option<bool>,
    /// The settings for returns.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub returns: Option<ReturnChanges>,
    /// The settings for invoices and credit notes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub invoices: Option<InvoiceChanges>,
    /// Whether checkout accepts EU VAT IDs, and reverse-charges the VAT of businesses in other member states.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub reverse_charge: Option<bool>,
    /// Whether consumers in other EU states pay the seller's VAT rates, which is allowed up to 10,000 EUR a year.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub home_vat: Option<bool>,
    /// Whether prices that include tax lose the seller's rate and get the buyer's, so that net prices are the same everywhere.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub same_net_prices: Option<bool>,
    /// Product reviews.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub reviews: Option<ReviewChanges>,
    /// The storefront's appearance.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub theme: Option<ThemeChanges>,
    /// The page that hides the storefront from the public.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub password_page: Option<PasswordPageChanges>,
    /// The analytics and advertising providers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub tracking: Option<TrackingChanges>,
    /// The filters and tags that the storefront shows.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub filters: Option<FilterChanges>,
    /// Reminder emails.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub reminders: Option<ReminderChanges>,
    /// Up to 50 wordings of customer emails. Each replaces the one with its template and language; the others stay.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 50), dive)]
    pub email_texts: Vec<EmailText>,
    /// Custom fields to add, or to replace by owner and key.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 150))]
    #[graphql(skip)]
    pub define_fields: Vec<FieldDefinition>,
    /// Custom fields to remove. Their values stay as metadata.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 150))]
    #[graphql(skip)]
    pub remove_fields: Vec<FieldKey>,
}

/// Changes to the seller's details.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "SellerInput")]
pub struct SellerChanges {
    /// Legal name.
    #[garde(inner(length(chars, max = 200), custom(line)))]
    #[graphql(with = null_clears)]
    pub company: Option<String>,
    /// Street and house number.
    #[garde(inner(length(chars, max = 200), custom(line)))]
    #[graphql(with = null_clears)]
    pub line1: Option<String>,
    /// Second address line.
    #[garde(inner(length(chars, max = 200), custom(line)))]
    #[graphql(with = null_clears)]
    pub line2: Option<String>,
    /// City or town.
    #[garde(inner(length(chars, max = 100), custom(line)))]
    #[graphql(with = null_clears)]
    pub city: Option<String>,
    /// State or province, e.g. OR.
    #[garde(inner(length(chars, max = 100), custom(line)))]
    #[graphql(with = null_clears)]
    pub region_code: Option<String>,
    /// Postal code.
    #[garde(inner(length(chars, max = 20), custom(line)))]
    #[graphql(with = null_clears)]
    pub postal_code: Option<String>,
    /// ISO 3166-1 alpha-2 country code.
    #[garde(inner(length(chars, max = 2), custom(rules::country)))]
    #[graphql(with = null_clears)]
    pub country_code: Option<String>,
    /// Contact email address.
    #[garde(inner(length(chars, max = 254), custom(rules::email)))]
    #[graphql(with = null_clears)]
    pub email: Option<String>,
    /// Contact phone number.
    #[garde(inner(length(chars, max = 40), custom(line)))]
    #[graphql(with = null_clears)]
    pub phone: Option<String>,
    /// VAT or tax number.
    #[garde(inner(length(chars, max = 40), custom(line)))]
    #[graphql(with = null_clears)]
    pub vat_id: Option<String>,
    /// Entry in a company register.
    #[garde(inner(length(chars, max = 200), custom(line)))]
    #[graphql(with = null_clears)]
    pub registration: Option<String>,
}

/// Changes to the home page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "HomePageInput")]
pub struct HomeChanges {
    /// The headline, up to 120 characters.
    #[garde(inner(length(chars, max = 120), custom(line)))]
    #[graphql(with = null_clears)]
    pub headline: Option<String>,
    /// The text below the headline, up to 500 characters.
    #[garde(inner(custom(lines(500))))]
    #[graphql(with = null_clears)]
    pub text: Option<String>,
    /// The image's URL: that of an upload, or starting with https://.
    #[garde(inner(length(chars, max = 2048), custom(rules::image_url)))]
    #[graphql(with = null_clears)]
    pub image_url: Option<String>,
    /// The ids of up to 12 featured categories.
    #[garde(length(max = 12))]
    pub featured_category_ids: Option<Vec<CategoryId>>,
    /// The ids of up to 12 featured products.
    #[garde(length(max = 12))]
    pub featured_product_ids: Option<Vec<ProductId>>,
}

/// Changes to payment by bank transfer.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "BankTransferInput")]
pub struct BankTransferChanges {
    /// Whether checkout offers bank transfer. This needs instructions.
    #[garde(skip)]
    pub enabled: Option<bool>,
    /// The number of days that stock stays reserved for an unpaid order, 1 to 60.
    #[garde(range(min = 1, max = 60))]
    pub days: Option<u32>,
    /// The bank account and other instructions: plain text, up to 2,000 characters.
    #[garde(inner(custom(lines(2000))))]
    #[graphql(with = null_clears)]
    pub instructions: Option<String>,
}

/// Changes to cash on delivery.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "CashOnDeliveryInput")]
pub struct CashOnDeliveryChanges {
    /// Whether checkout offers cash on delivery.
    #[garde(skip)]
    pub enabled: Option<bool>,
    /// ISO 3166-1 alpha-2 codes of the countries where it is offered; empty for all.
    #[garde(length(max = 250), inner(inner(length(chars, min = 2, max = 2), custom(rules::country))))]
    #[schema(max_length = 2)]
    pub country_codes: Option<Vec<String>>,
    /// The highest order total, which must be more than 0. Null removes the limit.
    #[serde(default, deserialize_with = "json::present", skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    #[schema(value_type = Option<Money>)]
    pub max_total: Option<Option<Money>>,
}

/// Changes to the settings for returns.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "ReturnSettingsInput")]
pub struct ReturnChanges {
    /// The number of days in which a shopper can request a return, 0 to 365. 0 turns requests off.
    #[garde(range(min = 0, max = 365))]
    pub days: Option<u32>,
    /// Instructions for sending items back: plain text, up to 2,000 characters.
    #[garde(inner(custom(lines(2000))))]
    #[graphql(with = null_clears)]
    pub instructions: Option<String>,
}

/// Changes to the settings for invoices. Issued documents do not change.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "InvoiceSettingsInput")]
pub struct InvoiceChanges {
    /// When an order gets its invoice.
    #[garde(skip)]
    pub timing: Option<InvoiceTiming>,
    /// The start of invoice numbers: up to 12 capital letters, digits and inner hyphens. "" restores INV.
    #[garde(inner(length(chars, max = 12), custom(rules::prefix)))]
    pub invoice_prefix: Option<String>,
    /// The start of credit note numbers: up to 12 capital letters, digits and inner hyphens. "" restores CN.
    #[garde(inner(length(chars, max = 12), custom(rules::prefix)))]
    pub credit_note_prefix: Option<String>,
    /// The closing text of each document: plain text, up to 1,000 characters.
    #[garde(inner(custom(lines(1000))))]
    #[graphql(with = null_clears)]
    pub footer: Option<String>,
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn invalid_fields(changes: Value) -> Vec<String> {
        let report = serde_json::from_value::<ShopChanges>(changes).unwrap().validate().err();
        report.iter().flat_map(|report| report.iter()).map(|(path, _)| path.to_string()).collect()
    }

    #[test]
    fn valid_and_cleared_settings_pass() {
        let changes = json!({"name": "Möbel & <Co>", "accent_color": "#A1b2C3", "locale": "zh-Hant-TW",
            "time_zone": "Asia/Kolkata", "languages": ["de"], "logo_url": "",
            "seller": {"email": "", "country_code": "uk"}, "home": {"text": "One\r\nTwo", "image_url": "https://a.example/b"}});
        assert_eq!(invalid_fields(changes), [""; 0]);
    }

    #[test]
    fn an_invalid_setting_is_named() {
        for (changes, field) in [
            (json!({"name": " "}), "name"),
            (json!({"name": "A\nBcc: b@example.org"}), "name"),
            (json!({"accent_color": "red"}), "accent_color"),
            (
                json!({"theme": {"colors": {"background": "#ffffff", "text": "red;", "accent": "#000000"}}}),
                "theme.colors.text",
            ),
            (json!({"theme": {"text_font_url": "/fonts/a\").woff2"}}), "theme.text_font_url"),
            (json!({"logo_url": "javascript:alert(1)"}), "logo_url"),
            (json!({"locale": "en_US"}), "locale"),
            (json!({"time_zone": ""}), "time_zone"),
            (json!({"time_zone": "Mars/Olympus"}), "time_zone"),
            (json!({"languages": []}), "languages"),
            (json!({"languages": ["xx"]}), "languages[0]"),
            (json!({"search_synonyms": ["sofa, couch", "sofa,"]}), "search_synonyms[1]"),
            (json!({"notification_emails": [""]}), "notification_emails[0]"),
            (json!({"seller": {"country_code": "XX"}}), "seller.country_code"),
            (json!({"home": {"text": "\u{0}"}}), "home.text"),
            (json!({"bank_transfer": {"days": 61}}), "bank_transfer.days"),
            (json!({"returns": {"days": 366}}), "returns.days"),
            (json!({"invoices": {"invoice_prefix": "../A"}}), "invoices.invoice_prefix"),
            (json!({"invoices": {"credit_note_prefix": "CN-"}}), "invoices.credit_note_prefix"),
        ] {
            assert_eq!(invalid_fields(changes), [field]);
        }
    }
}
