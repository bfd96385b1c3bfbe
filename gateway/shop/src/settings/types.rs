//! GraphQL types of the shop settings.

use std::sync::Arc;

use events::{ExchangeRates, Money};
use gateway_core::errors::or_null;
use graphql::{ComplexObject, Context, ID, Object, SimpleObject};
use service::Permission;
use shop_settings::{BankTransfer, CashOnDelivery, Home, InvoiceTiming, ReturnSettings, Seller, Shop};

use crate::pricing::rates;
use crate::scope::Scope;
use crate::settings::emails::EmailText;
use crate::settings::reviews::ReviewSettings;
use crate::storefront::reminders::ReminderSettings;
use crate::storefront::theme::{PasswordPage, Theme};

/// The shop's settings.
pub struct ShopType(pub Arc<Shop>);

/// The shop's settings.
#[Object(name = "Shop")]
impl ShopType {
    /// A constant id, for client caches.
    fn id(&self) -> ID {
        ID::from("shop")
    }

    /// The number of changes so far. Pass it to `updateShop` as `expectedRevision`.
    fn revision(&self) -> i64 {
        self.0.revision
    }

    /// The shop's name.
    fn name(&self) -> &str {
        &self.0.name
    }

    /// Whether the shop takes real money. A live shop refuses the test provider and the demo logins.
    fn live(&self) -> bool {
        self.0.live
    }

    /// Whether this is a demo shop that is not live and still has its demo data.
    fn demo(&self, ctx: &Context<'_>) -> bool {
        Scope::of(ctx).demo.is_some() && !self.0.live && !self.0.demo_removed
    }

    /// The logo's URL.
    fn logo_url(&self) -> Option<&str> {
        self.0.logo_url.as_deref()
    }

    /// The accent colour, e.g. #1a7f5a.
    fn accent_color(&self) -> Option<&str> {
        self.0.accent_color.as_deref()
    }

    /// The business that runs the shop.
    fn seller(&self) -> SellerType<'_> {
        SellerType(&self.0.seller)
    }

    /// The default currency, as an ISO 4217 code. Products in other currencies still sell.
    fn currency(&self) -> &str {
        self.0.currency.code()
    }

    /// The languages of the storefront and emails. The first is the default.
    fn languages(&self) -> Vec<&str> {
        self.0.languages.iter().map(|language| language.as_str()).collect()
    }

    /// The locale for amounts and dates, e.g. en-US; null to follow the shopper's language.
    fn locale(&self) -> Option<&str> {
        self.0.locale.as_deref()
    }

    /// The IANA time zone of reports and emails, e.g. America/New_York.
    fn time_zone(&self) -> &str {
        self.0.time_zone.name()
    }

    /// The storefront's appearance.
    fn theme(&self) -> Theme {
        self.0.theme.clone().into()
    }

    /// The page that hides the storefront from the public.
    fn password_page(&self) -> PasswordPage<'_> {
        PasswordPage(&self.0.password_page)
    }

    /// The analytics and advertising providers.
    fn tracking(&self) -> TrackingSettings {
        let shop_settings::TrackingSettings { google_analytics_id, google_ads_id, meta_pixel_id, plausible_domain } =
            self.0.tracking.clone();
        TrackingSettings { google_analytics_id, google_ads_id, meta_pixel_id, plausible_domain }
    }

    /// The filters and tags that the storefront shows.
    fn filters(&self) -> FilterSettings {
        let shop_settings::FilterSettings { limit_tags, tags, hidden } = self.0.filters.clone();
        FilterSettings { limit_tags, tags, hidden }
    }

    /// The content of the home page's default sections, which apply until `saveSections` publishes others.
    fn home(&self) -> HomeType<'_> {
        HomeType(&self.0.home)
    }

    /// The settings for payment by bank transfer.
    fn bank_transfer(&self) -> BankTransferType<'_> {
        BankTransferType(&self.0.bank_transfer)
    }

    /// The currencies whose price lists have neither an exchange rate nor an invoice rate. Discounts, limits and gift
    /// cards with an amount in the shop's currency do not work in them.
    #[graphql(complexity = 10)]
    async fn currencies_without_rate(&self, ctx: &Context<'_>) -> Option<Vec<String>> {
        let missing = or_null(ctx, rates::missing(Scope::of(ctx), self.0.currency).await)?;
        Some(missing.iter().map(ToString::to_string).collect())
    }

    /// The settings for cash on delivery.
    fn cash_on_delivery(&self) -> CashOnDeliverySettings {
        let CashOnDelivery { enabled, country_codes, max_total } = self.0.cash_on_delivery.clone();
        CashOnDeliverySettings { enabled, country_codes, max_total }
    }

    /// Whether shoppers who collect their order can pay then.
    fn pay_at_pickup(&self) -> bool {
        self.0.pay_at_pickup
    }

    /// The reminders that shoppers can ask for.
    fn reminders(&self) -> ReminderSettings {
        let shop_settings::ReminderSettings { abandoned_checkout, delay_minutes, back_in_stock } = self.0.reminders;
        ReminderSettings { abandoned_checkout, delay_minutes: delay_minutes.into(), back_in_stock }
    }

    /// Whether Stripe's page offers the methods enabled in Stripe's dashboard, instead of cards only.
    fn stripe_dashboard_methods(&self) -> bool {
        self.0.stripe_dashboard_methods
    }

    /// Whether the storefront offers the withdrawal form.
    fn withdrawal_form(&self) -> bool {
        self.0.withdrawal_form
    }

    /// Whether the checkout accepts EU VAT IDs, and charges no VAT to businesses in other member states.
    fn reverse_charge(&self) -> bool {
        self.0.reverse_charge
    }

    /// Whether consumers in other EU states pay the seller's VAT rates, which is allowed up to 10,000 EUR a year.
    fn home_vat(&self) -> bool {
        self.0.home_vat
    }

    /// Whether prices that include tax lose the seller's rate and get the buyer's, so that net prices are the same everywhere.
    fn same_net_prices(&self) -> bool {
        self.0.same_net_prices
    }

    /// Product reviews.
    fn reviews(&self) -> ReviewSettings {
        let shop_settings::ReviewSettings { enabled, invite, invitation_days } = self.0.reviews;
        ReviewSettings { enabled, invite, invitation_days }
    }

    /// The settings for returns.
    fn returns(&self) -> ReturnSettingsType<'_> {
        ReturnSettingsType(&self.0.returns)
    }

    /// The settings for invoices and credit notes.
    fn invoices(&self) -> InvoiceSettingsType<'_> {
        InvoiceSettingsType(&self.0)
    }

    /// The maximum number of a shopper's orders that wait for a hosted payment or a bank transfer.
    fn max_open_orders(&self) -> u32 {
        self.0.max_open_orders
    }

    /// The lowest `Cart.subtotal` that checkout accepts; null for no minimum. In other currencies it is converted.
    fn minimum_order_value(&self) -> Option<Money> {
        self.0.minimum_order_value
    }

    /// The stock level at or below which the console lists a variant as low.
    fn low_stock_threshold(&self) -> u32 {
        self.0.low_stock_threshold
    }

    /// Groups of words or phrases that find the same products, such as "sofa, couch".
    fn search_synonyms(&self) -> &[String] {
        &self.0.search_synonyms
    }

    /// The estimated number of days until a backorder ships; 14 by default.
    fn backorder_days(&self) -> u32 {
        self.0.backorder_days()
    }

    /// The customer emails that the merchant has reworded (SETTINGS_READ).
    fn email_texts(&self, ctx: &Context<'_>) -> Option<Vec<EmailText>> {
        or_null(ctx, Scope::of(ctx).caller.require(Permission::SettingsRead))?;
        Some(self.0.email_texts.iter().cloned().map(EmailText::from).collect())
    }

    /// The addresses that get an email for each new order and withdrawal (SETTINGS_READ). If empty, the seller's is
    /// used.
    fn notification_emails(&self, ctx: &Context<'_>) -> Option<&Vec<String>> {
        or_null(ctx, Scope::of(ctx).caller.require(Permission::SettingsRead).map(|_| &self.0.notification_emails))
    }
}

/// The business that runs the shop.
pub struct SellerType<'a>(&'a Seller);

/// The business that runs the shop.
#[Object(name = "Seller")]
impl SellerType<'_> {
    /// Legal name.
    fn company(&self) -> Option<&str> {
        self.0.company.as_deref()
    }

    /// Street and house number.
    fn line1(&self) -> Option<&str> {
        self.0.line1.as_deref()
    }

    /// Second address line.
    fn line2(&self) -> Option<&str> {
        self.0.line2.as_deref()
    }

    /// City or town.
    fn city(&self) -> Option<&str> {
        self.0.city.as_deref()
    }

    /// State or province, e.g. OR.
    fn region_code(&self) -> Option<&str> {
        self.0.region_code.as_deref()
    }

    /// Postal code.
    fn postal_code(&self) -> Option<&str> {
        self.0.postal_code.as_deref()
    }

    /// ISO 3166-1 alpha-2 country code.
    fn country_code(&self) -> Option<&str> {
        self.0.country_code.as_deref()
    }

    /// The legal name and the address in its country's layout, without the country's name.
    fn formatted(&self) -> Vec<String> {
        addresses::format(&addresses::Parts {
            name: "",
            company: self.0.company.as_deref().unwrap_or_default(),
            line1: self.0.line1.as_deref().unwrap_or_default(),
            line2: self.0.line2.as_deref().unwrap_or_default(),
            city: self.0.city.as_deref().unwrap_or_default(),
            region_code: self.0.region_code.as_deref().unwrap_or_default(),
            postal_code: self.0.postal_code.as_deref().unwrap_or_default(),
            country_code: self.0.country_code.as_deref().unwrap_or_default(),
        })
    }

    /// Contact email address.
    fn email(&self) -> Option<&str> {
        self.0.email.as_deref()
    }

    /// Contact phone number.
    fn phone(&self) -> Option<&str> {
        self.0.phone.as_deref()
    }

    /// VAT or tax number.
    fn vat_id(&self) -> Option<&str> {
        self.0.vat_id.as_deref()
    }

    /// Entry in a company register.
    fn registration(&self) -> Option<&str> {
        self.0.registration.as_deref()
    }
}

/// The content of the home page.
pub struct HomeType<'a>(&'a Home);

/// The content of the home page.
#[Object(name = "HomePage")]
impl HomeType<'_> {
    /// The headline.
    fn headline(&self) -> Option<&str> {
        self.0.headline.as_deref()
    }

    /// The text below the headline.
    fn text(&self) -> Option<&str> {
        self.0.text.as_deref()
    }

    /// The image's URL.
    fn image_url(&self) -> Option<&str> {
        self.0.image_url.as_deref()
    }

    /// The ids of the featured categories, in order. They may include deleted ones.
    fn featured_category_ids(&self) -> Vec<ID> {
        self.0.featured_category_ids.iter().map(ID::from).collect()
    }

    /// The ids of the featured products, in order. They may include deleted ones.
    fn featured_product_ids(&self) -> Vec<ID> {
        self.0.featured_product_ids.iter().map(ID::from).collect()
    }
}

/// The settings for cash on delivery.
#[derive(SimpleObject)]
#[graphql(complex)]
pub struct CashOnDeliverySettings {
    /// Whether checkout offers cash on delivery.
    enabled: bool,
    /// The ISO 3166-1 alpha-2 codes of the countries where it is offered; empty for all.
    country_codes: Vec<String>,
    /// The highest order total, before gift cards; null for no limit. In other currencies it is converted.
    max_total: Option<Money>,
}

#[ComplexObject]
impl CashOnDeliverySettings {
    /// `maxTotal` for an order in a currency. Null without a limit, or without an exchange rate, which rules the method out.
    #[graphql(complexity = "10 + child_complexity")]
    async fn max_total_in(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order's ISO 4217 currency code. Without it, nothing is converted.")]
        currency_code: Option<String>,
    ) -> Option<Money> {
        let converted =
            rates::converted(Scope::of(ctx), self.max_total?, currency_code.as_deref(), ExchangeRates::convert);
        or_null(ctx, converted.await)?
    }
}

/// The settings for payment by bank transfer.
pub struct BankTransferType<'a>(&'a BankTransfer);

/// The settings for payment by bank transfer.
#[Object(name = "BankTransferSettings")]
impl BankTransferType<'_> {
    /// Whether checkout offers bank transfer.
    fn enabled(&self) -> bool {
        self.0.enabled
    }

    /// The number of days that stock stays reserved for an unpaid order.
    fn days(&self) -> u32 {
        self.0.days
    }

    /// The bank account and other instructions (SETTINGS_READ). Shoppers see them on their order.
    fn instructions(&self, ctx: &Context<'_>) -> Option<&str> {
        or_null(ctx, Scope::of(ctx).caller.require(Permission::SettingsRead).map(|_| self.0.instructions.as_str()))
    }
}

/// The settings for returns.
pub struct ReturnSettingsType<'a>(&'a ReturnSettings);

/// The settings for returns.
#[Object(name = "ReturnSettings")]
impl ReturnSettingsType<'_> {
    /// The number of days after delivery, or else after the last parcel, in which a shopper can request a return.
    /// 0 turns requests off.
    fn days(&self) -> u32 {
        self.0.days
    }

    /// Instructions for sending items back. The approval email includes this text.
    fn instructions(&self) -> &str {
        &self.0.instructions
    }
}

/// The settings for invoices and credit notes.
pub struct InvoiceSettingsType<'a>(&'a Shop);

/// The settings for invoices and credit notes.
#[Object(name = "InvoiceSettings")]
impl InvoiceSettingsType<'_> {
    /// When an order gets its invoice.
    fn timing(&self) -> InvoiceTiming {
        self.0.invoices.timing
    }

    /// The start of invoice numbers, e.g. INV for INV-2026-000001.
    fn invoice_prefix(&self) -> &str {
        &self.0.invoices.invoice_prefix
    }

    /// The start of credit note numbers, e.g. CN for CN-2026-000001.
    fn credit_note_prefix(&self) -> &str {
        &self.0.invoices.credit_note_prefix
    }

    /// The closing text of each document.
    fn footer(&self) -> Option<&str> {
        self.0.invoices.footer.as_deref()
    }

    /// Whether new orders get an invoice: no seller field is missing, and `timing` is not NEVER.
    fn active(&self) -> bool {
        self.0.issues_invoices()
    }

    /// The fields of `Seller` that invoices need and that are not set: company, line1, city, countryCode or vatId.
    fn missing_seller_fields(&self) -> Vec<&str> {
        self.0.seller.missing_for_invoices()
    }
}

/// The analytics and advertising providers. Google and Meta need the visitor's consent.
#[derive(SimpleObject)]
pub struct TrackingSettings {
    /// The measurement ID of Google Analytics 4, e.g. `G-AB12CD34EF`.
    google_analytics_id: Option<String>,
    /// The conversion ID of Google Ads, with the label of the purchase conversion, e.g. `AW-123456789/AbC-d3`.
    google_ads_id: Option<String>,
    /// The ID of the Meta pixel, e.g. `1234567890123456`.
    meta_pixel_id: Option<String>,
    /// The site's domain in Plausible, e.g. `shop.example.com`.
    plausible_domain: Option<String>,
}

/// The filters and tags that the storefront shows.
#[derive(SimpleObject)]
pub struct FilterSettings {
    /// Whether filters and product pages show only the tags in `tags`, instead of all.
    limit_tags: bool,
    /// Up to 100 tags that shoppers see.
    tags: Vec<String>,
    /// Up to 100 filters that are not offered: `brand`, or `option.` and the name of an option.
    hidden: Vec<String>,
}
