//! GraphQL types of the shop settings.

use std::sync::Arc;

use domain::{ExchangeRates, Money};
use gateway_core::errors::or_null;
use graphql::{ComplexObject, Context, ID, Object, SimpleObject};
use service::Permission;
use shop_settings::{
    BankTransfer, CashOnDelivery, EmailText, FilterSettings, Home, InvoiceTiming, ReminderSettings, ReturnSettings,
    ReviewSettings, Seller, Shop, Theme, TrackingSettings,
};

use crate::pricing::rates;
use crate::scope::Scope;
use crate::storefront::theme::PasswordPage;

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
    fn seller(&self) -> &Seller {
        &self.0.seller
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
    fn theme(&self) -> &Theme {
        &self.0.theme
    }

    /// The page that hides the storefront from the public.
    fn password_page(&self) -> PasswordPage<'_> {
        PasswordPage(&self.0.password_page)
    }

    /// The analytics and advertising providers.
    fn tracking(&self) -> &TrackingSettings {
        &self.0.tracking
    }

    /// The filters and tags that the storefront shows.
    fn filters(&self) -> &FilterSettings {
        &self.0.filters
    }

    /// The content of the home page's default sections, which apply until `saveSections` publishes others.
    fn home(&self) -> &Home {
        &self.0.home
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
        self.0.reminders
    }

    /// Whether Stripe's page offers the methods enabled in Stripe's dashboard, instead of cards only.
    fn stripe_dashboard_methods(&self) -> bool {
        self.0.stripe_dashboard_methods
    }

    /// Whether cards on the hosted page are only authorised at checkout, and charged when the order ships. Orders with
    /// downloads, services or gift cards are always charged at once.
    fn charge_at_shipping(&self) -> bool {
        self.0.charge_at_shipping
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
        self.0.reviews
    }

    /// The settings for returns.
    fn returns(&self) -> &ReturnSettings {
        &self.0.returns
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

    /// The stock level at or below which the console lists a variant as low, unless it has its own threshold.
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

    /// Days after a customer's last order until their guests, addresses and notes are erased.
    fn retention_days(&self) -> u32 {
        self.0.retention_days()
    }

    /// The customer emails that the merchant has reworded (SETTINGS_READ).
    fn email_texts(&self, ctx: &Context<'_>) -> Option<Vec<EmailText>> {
        or_null(ctx, Scope::of(ctx).caller.require(Permission::SettingsRead))?;
        Some(self.0.email_texts.clone())
    }

    /// The addresses that get an email for each new order and withdrawal (SETTINGS_READ). If empty, the seller's is
    /// used.
    fn notification_emails(&self, ctx: &Context<'_>) -> Option<&Vec<String>> {
        or_null(ctx, Scope::of(ctx).caller.require(Permission::SettingsRead).map(|_| &self.0.notification_emails))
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
