//! GraphQL inputs of `updateShop`.

use std::str::FromStr;

use gateway_core::scalars::MoneyInput;
use graphql::{ID, InputObject, MaybeUndefined};
use service::Error;
use shop_settings::{
    BankTransferChanges, ButtonStyle, CardStyle, CashOnDeliveryChanges, CornerStyle, EmailText, FilterChanges,
    FontPair, HeaderStyle, HomeChanges, InvoiceChanges, InvoiceTiming, Palette, PasswordPageChanges, ReturnChanges,
    ReviewChanges, ReviewInvitees, SellerChanges, ShopChanges, ThemeChanges, ThemeSpacing, TrackingChanges,
};

/// Input for `updateShop`. An omitted field keeps its value. Null or "" clears an optional text.
#[derive(InputObject)]
pub struct UpdateShopInput {
    /// The shop's name, up to 100 characters.
    name: Option<String>,
    /// Whether the shop takes real money. A live shop refuses the test provider and the demo logins. Setting it to
    /// false needs the ADMIN role.
    live: Option<bool>,
    /// The logo's URL: from `uploadPicture`, or starting with https://.
    logo_url: MaybeUndefined<String>,
    /// The accent colour, e.g. #1a7f5a, which is also `theme.colors.accent`. A shop without theme colours gets them with
    /// a new accent that has a contrast of 4.5:1 on white; any other accent is adjusted when it is shown.
    accent_color: MaybeUndefined<String>,
    /// The business that runs the shop.
    seller: Option<SellerInput>,
    /// The default currency, as an ISO 4217 code. Existing prices and shipping zones keep their currency.
    currency: Option<String>,
    /// The languages of the storefront and emails, e.g. en and fr. The first is the default.
    languages: Option<Vec<String>>,
    /// The locale for amounts and dates, e.g. en-US.
    locale: MaybeUndefined<String>,
    /// The IANA time zone of reports and emails, e.g. America/New_York.
    time_zone: Option<String>,
    /// The content of the home page's default sections, which apply until `saveSections` publishes others.
    home: Option<HomePageInput>,
    /// The storefront's appearance.
    theme: Option<ThemeInput>,
    /// The page that hides the storefront from the public.
    password_page: Option<PasswordPageInput>,
    /// Up to 50 wordings of customer emails. Each replaces the one with its template and language; the others stay.
    email_texts: Option<Vec<EmailText>>,
    /// The analytics and advertising providers.
    tracking: Option<TrackingSettingsInput>,
    /// The filters and tags that the storefront shows.
    filters: Option<FilterSettingsInput>,
    /// The settings for payment by bank transfer.
    bank_transfer: Option<BankTransferInput>,
    /// The settings for cash on delivery.
    cash_on_delivery: Option<CashOnDeliveryInput>,
    /// Whether shoppers who collect their order can pay then.
    pay_at_pickup: Option<bool>,
    /// Reminder emails.
    reminders: Option<ReminderSettingsInput>,
    /// Whether Stripe's page offers the methods enabled in Stripe's dashboard, instead of cards only.
    stripe_dashboard_methods: Option<bool>,
    /// Whether the storefront offers the withdrawal form.
    withdrawal_form: Option<bool>,
    /// Whether the checkout accepts EU VAT IDs, and charges no VAT to businesses in other member states.
    reverse_charge: Option<bool>,
    /// Whether consumers in other EU states pay the seller's VAT rates, which is allowed up to 10,000 EUR a year.
    home_vat: Option<bool>,
    /// Whether prices that include tax lose the seller's rate and get the buyer's, so that net prices are the same everywhere.
    same_net_prices: Option<bool>,
    /// Product reviews.
    reviews: Option<ReviewSettingsInput>,
    /// The settings for returns.
    returns: Option<ReturnSettingsInput>,
    /// The settings for invoices and credit notes.
    invoices: Option<InvoiceSettingsInput>,
    /// The maximum number of a shopper's orders that wait for a hosted payment or a bank transfer, 1 to 100.
    max_open_orders: Option<i32>,
    /// The lowest `Cart.subtotal` that checkout accepts: above 0, in the shop's currency. Null removes the minimum.
    pub minimum_order_value: MaybeUndefined<MoneyInput>,
    /// The stock level at or below which the console lists a variant as low, 0 to 1,000,000.
    low_stock_threshold: Option<i32>,
    /// The estimated number of days until a backorder ships, 1 to 360.
    backorder_days: Option<i32>,
    /// Replaces the search synonyms: up to 200 groups of 2 to 10 words or phrases, such as "sofa, couch".
    search_synonyms: Option<Vec<String>>,
    /// Up to 10 addresses that get an email for each new order and withdrawal.
    notification_emails: Option<Vec<String>>,
    /// The `Shop.revision` that the changes are based on. If it is outdated, the userError is SETTINGS_CHANGED.
    expected_revision: Option<i32>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    pub idempotency_key: Option<String>,
}

/// Changes to the seller's details, which are public.
#[derive(InputObject)]
struct SellerInput {
    /// Legal name.
    company: MaybeUndefined<String>,
    /// Street and house number.
    line1: MaybeUndefined<String>,
    /// Second address line.
    line2: MaybeUndefined<String>,
    /// City or town.
    city: MaybeUndefined<String>,
    /// State or province, e.g. OR.
    region_code: MaybeUndefined<String>,
    /// Postal code.
    postal_code: MaybeUndefined<String>,
    /// ISO 3166-1 alpha-2 country code.
    country_code: MaybeUndefined<String>,
    /// Contact email address.
    email: MaybeUndefined<String>,
    /// Contact phone number.
    phone: MaybeUndefined<String>,
    /// VAT or tax number.
    vat_id: MaybeUndefined<String>,
    /// Entry in a company register.
    registration: MaybeUndefined<String>,
}

/// Changes to the analytics and advertising providers. Null or "" turns one off.
#[derive(InputObject)]
struct TrackingSettingsInput {
    /// The measurement ID of Google Analytics 4, e.g. `G-AB12CD34EF`.
    google_analytics_id: MaybeUndefined<String>,
    /// The conversion ID of Google Ads, with the label of the purchase conversion, e.g. `AW-123456789/AbC-d3`.
    google_ads_id: MaybeUndefined<String>,
    /// The ID of the Meta pixel, e.g. `1234567890123456`.
    meta_pixel_id: MaybeUndefined<String>,
    /// The site's domain in Plausible, e.g. `shop.example.com`.
    plausible_domain: MaybeUndefined<String>,
}

/// Changes to the filters and tags that the storefront shows.
#[derive(InputObject)]
struct FilterSettingsInput {
    /// Whether filters and product pages show only the tags in `tags`, instead of all.
    limit_tags: Option<bool>,
    /// Up to 100 tags that shoppers see.
    tags: Option<Vec<String>>,
    /// Up to 100 filters that are not offered: `brand`, or `option.` and the name of an option.
    hidden: Option<Vec<String>>,
}

/// Changes to the home page.
#[derive(InputObject)]
struct HomePageInput {
    /// The headline, up to 120 characters.
    headline: MaybeUndefined<String>,
    /// The text below the headline, up to 500 characters.
    text: MaybeUndefined<String>,
    /// The image's URL: from `uploadPicture`, or starting with https://.
    image_url: MaybeUndefined<String>,
    /// The ids of up to 12 featured categories.
    featured_category_ids: Option<Vec<ID>>,
    /// The ids of up to 12 featured products.
    featured_product_ids: Option<Vec<ID>>,
}

/// Changes to payment by bank transfer.
#[derive(InputObject)]
struct BankTransferInput {
    /// Whether checkout offers bank transfer. This needs instructions.
    enabled: Option<bool>,
    /// The number of days that stock stays reserved for an unpaid order, 1 to 60.
    days: Option<i32>,
    /// The bank account and other instructions: plain text, up to 2,000 characters.
    instructions: MaybeUndefined<String>,
}

/// Changes to cash on delivery.
#[derive(InputObject)]
struct CashOnDeliveryInput {
    /// Whether checkout offers cash on delivery.
    enabled: Option<bool>,
    /// The ISO 3166-1 alpha-2 codes of the countries where it is offered; empty for all.
    country_codes: Option<Vec<String>>,
    /// The highest order total, above 0. Null removes the limit.
    max_total: MaybeUndefined<MoneyInput>,
}

/// Changes to the settings for returns.
#[derive(InputObject)]
struct ReturnSettingsInput {
    /// The number of days in which a shopper can request a return, 0 to 365. 0 turns requests off.
    days: Option<i32>,
    /// Instructions for sending items back: plain text, up to 2,000 characters.
    instructions: MaybeUndefined<String>,
}

/// Changes to the settings for invoices. Issued documents do not change.
#[derive(InputObject)]
struct InvoiceSettingsInput {
    /// When an order gets its invoice.
    timing: Option<InvoiceTiming>,
    /// The start of invoice numbers: up to 12 capital letters, digits and inner hyphens. "" restores INV.
    invoice_prefix: Option<String>,
    /// The start of credit note numbers: up to 12 capital letters, digits and inner hyphens. "" restores CN.
    credit_note_prefix: Option<String>,
    /// The closing text of each document: plain text, up to 1,000 characters.
    footer: MaybeUndefined<String>,
}

/// Changes to the storefront's appearance.
#[derive(InputObject)]
struct ThemeInput {
    /// The fonts of headings and text.
    fonts: Option<FontPair>,
    /// The corners of buttons, fields and images.
    corners: Option<CornerStyle>,
    /// The text of the bar above the header, up to 200 characters.
    announcement: MaybeUndefined<String>,
    /// The link of that bar: a path, or an http, https or mailto URL.
    announcement_url: MaybeUndefined<String>,
    /// A style sheet for the storefront, up to 20,000 characters, without @import or URLs that have a host.
    custom_css: MaybeUndefined<String>,
    /// The colours. Their accent is also `accentColor`. Null removes them, and the dark colours.
    colors: MaybeUndefined<Palette>,
    /// The colours of dark mode, which need `colors`. Null removes them.
    dark_colors: MaybeUndefined<Palette>,
    /// Whether shoppers get a dark mode. With `colors`, it needs `darkColors`.
    dark_mode: Option<bool>,
    /// The space between the parts of a page.
    spacing: Option<ThemeSpacing>,
    /// The layout of the header.
    header: Option<HeaderStyle>,
    /// The look of buttons.
    buttons: Option<ButtonStyle>,
    /// The look of products in lists.
    cards: Option<CardStyle>,
    /// The font of headings: a path from `uploadFont`.
    heading_font_url: MaybeUndefined<String>,
    /// The font of text: a path from `uploadFont`.
    text_font_url: MaybeUndefined<String>,
    /// The font of bold text: a path from `uploadFont`.
    bold_font_url: MaybeUndefined<String>,
}

/// Changes to the password page.
#[derive(InputObject)]
struct PasswordPageInput {
    /// Whether visitors need the password. Staff and API keys never do.
    enabled: Option<bool>,
    /// The text for visitors, up to 500 characters.
    message: MaybeUndefined<String>,
    /// The password, 6 to 100 characters. Staff can read it. Changing it locks out all visitors again.
    password: MaybeUndefined<String>,
}

/// Changes to the reminders.
#[derive(Debug, InputObject)]
pub struct ReminderSettingsInput {
    /// Whether checkout offers one email about an unfinished order.
    abandoned_checkout: Option<bool>,
    /// Minutes from the consent, or the cart's last change, until that email: 1 to 10,080; 60 by default.
    delay_minutes: Option<i32>,
    /// Whether a sold-out variant offers one email when it is back in stock.
    back_in_stock: Option<bool>,
}

impl UpdateShopInput {
    /// Converts the input. The cart service checks the values.
    pub fn changes(self) -> Result<ShopChanges, Error> {
        let currency = self.currency.map(|code| code.parse::<domain::Currency>()).transpose();
        let minimum = self.minimum_order_value.map_value(|value| value.money("minimum_order_value")).transpose()?;
        Ok(ShopChanges {
            expected_revision: self.expected_revision.map(i64::from),
            name: self.name,
            live: self.live,
            demo_removed: None,
            email_texts: self.email_texts.into_iter().flatten().collect(),
            define_fields: Vec::new(),
            remove_fields: Vec::new(),
            logo_url: text(self.logo_url),
            accent_color: text(self.accent_color),
            seller: self.seller.map(SellerInput::changes),
            currency: currency.map_err(|error| Error::invalid("currency", "invalid", error.to_string()))?,
            languages: self.languages,
            locale: text(self.locale),
            time_zone: self.time_zone,
            home: self.home.map(HomePageInput::changes).transpose()?,
            bank_transfer: self.bank_transfer.map(BankTransferInput::changes).transpose()?,
            cash_on_delivery: self.cash_on_delivery.map(CashOnDeliveryInput::changes).transpose()?,
            pay_at_pickup: self.pay_at_pickup,
            reminders: self.reminders.map(|it| shop_settings::ReminderChanges {
                abandoned_checkout: it.abandoned_checkout,
                delay_minutes: it.delay_minutes,
                back_in_stock: it.back_in_stock,
            }),
            stripe_dashboard_methods: self.stripe_dashboard_methods,
            max_open_orders: count("max_open_orders", self.max_open_orders)?,
            minimum_order_value: minimum.into(),
            notification_emails: self.notification_emails,
            low_stock_threshold: count("low_stock_threshold", self.low_stock_threshold)?,
            backorder_days: count("backorder_days", self.backorder_days)?,
            search_synonyms: self.search_synonyms,
            withdrawal_form: self.withdrawal_form,
            reverse_charge: self.reverse_charge,
            home_vat: self.home_vat,
            same_net_prices: self.same_net_prices,
            reviews: self.reviews.map(ReviewSettingsInput::changes).transpose()?,
            returns: self.returns.map(ReturnSettingsInput::changes).transpose()?,
            invoices: self.invoices.map(InvoiceSettingsInput::changes),
            theme: self.theme.map(|theme| ThemeChanges {
                fonts: theme.fonts,
                corners: theme.corners,
                announcement: text(theme.announcement),
                announcement_url: text(theme.announcement_url),
                custom_css: text(theme.custom_css),
                colors: theme.colors.into(),
                dark_colors: theme.dark_colors.into(),
                dark_mode: theme.dark_mode,
                spacing: theme.spacing,
                header: theme.header,
                buttons: theme.buttons,
                cards: theme.cards,
                heading_font_url: text(theme.heading_font_url),
                text_font_url: text(theme.text_font_url),
                bold_font_url: text(theme.bold_font_url),
            }),
            tracking: self.tracking.map(|ids| TrackingChanges {
                google_analytics_id: text(ids.google_analytics_id),
                google_ads_id: text(ids.google_ads_id),
                meta_pixel_id: text(ids.meta_pixel_id),
                plausible_domain: text(ids.plausible_domain),
            }),
            filters: self.filters.map(|f| FilterChanges { limit_tags: f.limit_tags, tags: f.tags, hidden: f.hidden }),
            password_page: self.password_page.map(|page| PasswordPageChanges {
                enabled: page.enabled,
                message: text(page.message),
                password: text(page.password),
            }),
        })
    }
}

impl SellerInput {
    fn changes(self) -> SellerChanges {
        SellerChanges {
            company: text(self.company),
            line1: text(self.line1),
            line2: text(self.line2),
            city: text(self.city),
            region_code: text(self.region_code),
            postal_code: text(self.postal_code),
            country_code: text(self.country_code),
            email: text(self.email),
            phone: text(self.phone),
            vat_id: text(self.vat_id),
            registration: text(self.registration),
        }
    }
}

impl HomePageInput {
    fn changes(self) -> Result<HomeChanges, Error> {
        Ok(HomeChanges {
            headline: text(self.headline),
            text: text(self.text),
            image_url: text(self.image_url),
            featured_category_ids: ids("home.featured_category_ids", self.featured_category_ids)?,
            featured_product_ids: ids("home.featured_product_ids", self.featured_product_ids)?,
        })
    }
}

impl BankTransferInput {
    fn changes(self) -> Result<BankTransferChanges, Error> {
        let days = count("bank_transfer.days", self.days)?;
        Ok(BankTransferChanges { enabled: self.enabled, days, instructions: text(self.instructions) })
    }
}

impl CashOnDeliveryInput {
    fn changes(self) -> Result<CashOnDeliveryChanges, Error> {
        let max_total = self.max_total.map_value(|total| total.money("cash_on_delivery.max_total")).transpose()?;
        Ok(CashOnDeliveryChanges {
            enabled: self.enabled,
            country_codes: self.country_codes,
            max_total: max_total.into(),
        })
    }
}

/// Changes to the settings for product reviews.
#[derive(Debug, InputObject)]
struct ReviewSettingsInput {
    /// Whether buyers can write reviews, and shoppers see them. Off by default.
    enabled: Option<bool>,
    /// The customers who get an email that asks for a review; NOBODY by default.
    invite: Option<ReviewInvitees>,
    /// Number of days to the invitation, from delivery or else from shipping: 0 to 30; 3 by default.
    invitation_days: Option<i32>,
}

impl ReviewSettingsInput {
    fn changes(self) -> Result<ReviewChanges, Error> {
        let invitation_days = count("reviews.invitation_days", self.invitation_days)?;
        Ok(ReviewChanges { enabled: self.enabled, invite: self.invite, invitation_days })
    }
}

impl ReturnSettingsInput {
    fn changes(self) -> Result<ReturnChanges, Error> {
        Ok(ReturnChanges { days: count("returns.days", self.days)?, instructions: text(self.instructions) })
    }
}

impl InvoiceSettingsInput {
    fn changes(self) -> InvoiceChanges {
        InvoiceChanges {
            timing: self.timing,
            invoice_prefix: self.invoice_prefix,
            credit_note_prefix: self.credit_note_prefix,
            footer: text(self.footer),
        }
    }
}

/// Turns null into the empty text, which clears a setting.
fn text(value: MaybeUndefined<String>) -> Option<String> {
    Option::<Option<String>>::from(value).map(Option::unwrap_or_default)
}

pub(crate) fn count(field: &str, value: Option<i32>) -> Result<Option<u32>, Error> {
    value.map(u32::try_from).transpose().map_err(|_| Error::invalid(field, "invalid", "must not be negative"))
}

pub(crate) fn ids<T: FromStr>(field: &str, ids: Option<Vec<ID>>) -> Result<Option<Vec<T>>, Error> {
    let parse = |id: &ID| id.as_str().parse().map_err(|_| Error::invalid(field, "invalid", "must be a list of ids"));
    ids.map(|ids| ids.iter().map(parse).collect()).transpose()
}
