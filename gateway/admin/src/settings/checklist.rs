//! The setup checklist, computed from the shop settings and one read at each service.

use cart_client::pages::{PageKind, PagesApi};
use cart_client::zones::ZonesApi;
use cart_client::{Destination, Percent};
use domain::OrderStatus;
use gateway_shop::scope::Scope;
use graphql::{Enum, SimpleObject};
use orders_client::{OrderFilter, OrdersApi};
use payments_client::hosted::{HostedPaymentsApi, ProviderStatus};
use products_client::demo_data::DemoDataApi;
use products_client::imports::ImportsApi;
use products_client::{ProductFilter, ProductsApi};
use service::{Caller, Error, PageQuery};
use shop_settings::Shop;
use users_client::setup::{SetupApi, SetupStatus};

/// The pages that must be published. Whether a legal notice is needed depends on the country.
const LEGAL_PAGES: [PageKind; 3] = [PageKind::Terms, PageKind::Privacy, PageKind::Returns];

/// A step of the setup.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
pub enum SetupStepKind {
    /// The shop has its own name, and the seller's address and email address.
    ShopDetails,
    /// The shop has chosen a time zone. The default `UTC` is no choice; `Etc/UTC` is one.
    TimeZone,
    /// At least one active product is not the demo's.
    Products,
    /// At least one shipping and tax zone exists.
    Shipping,
    /// Stripe, PayPal, a live payment app, bank transfer, cash on delivery or payment at pickup is enabled.
    Payments,
    /// A mail server is configured.
    Email,
    /// Terms, a privacy policy and a returns policy are published.
    LegalPages,
    /// The withdrawal form is on. Only a seller in the EU has this step.
    WithdrawalForm,
    /// The shop is live.
    GoLive,
}

/// A step of the setup, and its state.
#[derive(Debug, Clone, Copy, SimpleObject)]
pub struct SetupStep {
    /// Which step this is.
    kind: SetupStepKind,
    /// Whether the step is complete; null if the service that knows did not respond.
    done: Option<bool>,
}

/// A reason not to go live yet.
#[derive(Debug, Clone, PartialEq, Eq, SimpleObject)]
pub struct SetupWarning {
    /// The kind of an open step, or BACKUPS, STRIPE_TEST_KEY, PAYPAL_SANDBOX, APP_TEST_MODE, NO_SHOP_URL, NO_TAX_REASON,
    /// DEMO_PRODUCTS, REMOTE_IMAGES, MOVE_DIFFERENCES, TEST_ORDERS, NO_OWN_ADMIN or INCOMPLETE.
    /// In a shop that was a demo also DEMO_STAFF, DEMO_API_KEYS, DEMO_WEBHOOKS, DEMO_APPS, DEMO_BANK_DETAILS,
    /// DEMO_NOTIFICATIONS,
    /// DEMO_MENUS, DEMO_SECTIONS, DEMO_ANNOUNCEMENT, DEMO_WORDING, DEMO_REDIRECTS, DEMO_GIFT_CARDS, DEMO_PRICE_LISTS, DEMO_TRACKING or
    /// DEMO_UNCHECKED.
    pub code: String,
    /// A description in English, including the items.
    pub message: String,
    /// The accounts, URLs or other things that the warning is about, if it names any.
    pub items: Vec<String>,
}

/// Stripe's configuration, without secrets.
#[derive(Debug, Clone, Copy, SimpleObject)]
pub struct StripeSetup {
    /// Whether the key is a live key rather than a test key.
    live_key: bool,
    /// Whether the webhook's signing secret is set.
    webhook_secret: bool,
    /// Whether the shop's URL is known, to which Stripe sends shoppers back.
    shop_url: bool,
}

/// PayPal's configuration, without secrets.
#[derive(Debug, Clone, Copy, SimpleObject)]
pub struct PayPalSetup {
    /// Whether the app is live rather than in the sandbox.
    live: bool,
    /// Whether the webhook's id is set.
    webhook_id: bool,
    /// Whether the shop's URL is known, to which PayPal sends shoppers back.
    shop_url: bool,
}

/// The setup checklist.
#[derive(Debug, Clone, SimpleObject)]
pub struct Setup {
    /// The steps, in the suggested order.
    steps: Vec<SetupStep>,
    /// Whether backups are scheduled, which is a further step before GO_LIVE; null if the users service did not respond.
    backups: Option<bool>,
    /// The warnings that `updateShop` would return when the shop goes live.
    pub warnings: Vec<SetupWarning>,
    /// Stripe's configuration; null if it is not connected, or if the payments service did not respond.
    stripe: Option<StripeSetup>,
    /// PayPal's configuration; null if it is not connected, or if the payments service did not respond.
    paypal: Option<PayPalSetup>,
    /// Number of product images that are loaded from other sites; null if the products service did not respond.
    remote_images: Option<i32>,
    /// Whether `removeDemoData` has anything to do.
    has_demo_data: bool,
    /// Whether the caller uses a demo login, which stops working when the shop goes live.
    caller_is_demo: bool,
    /// Whether every admin is a demo login, so that `createFirstAdmin` is needed.
    needs_own_admin: bool,
}

/// The services' part of the checklist. A field is `None` if its service did not respond.
#[derive(Debug, Clone, Default)]
pub struct Facts {
    /// Admins, demo logins and email.
    pub accounts: Option<SetupStatus>,
    /// Number of published variants.
    pub active_variants: Option<i32>,
    /// Number of unedited demo variants.
    pub demo_variants: Option<i32>,
    /// Number of product images on other sites.
    pub remote_images: Option<i32>,
    /// Whether imported orders would cost something else with the shop's settings.
    pub has_move_differences: bool,
    /// Whether a shipping zone exists.
    pub has_zones: Option<bool>,
    /// Whether a shipping zone charges no tax and gives no reason.
    pub lacks_tax_reason: bool,
    /// The payment providers.
    pub provider: Option<ProviderStatus>,
    /// Whether the legal pages are published.
    pub has_legal_pages: Option<bool>,
    /// Whether a test order waits to be shipped.
    pub has_open_test_orders: Option<bool>,
    /// Whether this process runs with demo data.
    pub is_demo_process: bool,
}

impl Facts {
    /// Asks all services concurrently, as the scope's caller.
    pub async fn gather(scope: &Scope) -> Facts {
        let (clients, caller, all) =
            (&scope.clients, scope.caller.with_idempotency_key(None), ProductFilter::default());
        let (accounts, facets, demo, images, proof, zones, provider, pages) = tokio::join!(
            clients.users.setup_status(&caller),
            clients.products.facets(&caller, &all),
            clients.products.demo_data(&caller),
            clients.products.remote_images(&caller),
            clients.products.move_proof(&caller),
            clients.cart.destinations(&caller),
            clients.payments.provider_status(&caller),
            clients.cart.list_pages(&caller),
        );
        let is_unexplained = |zone: &Destination| {
            zone.rate.tax_percent == Percent::ZERO && !zone.taxed_by_rates && zone.rate.tax_category.is_none()
        };
        Facts {
            lacks_tax_reason: zones.iter().flatten().any(is_unexplained),
            accounts: known(accounts),
            active_variants: known(facets).map(|facets| facets.total_count),
            demo_variants: known(demo).map(|demo| demo.variants),
            remote_images: known(images).map(|images| images.count),
            has_move_differences: known(proof).is_some_and(|proof| proof.needs_attention()),
            has_zones: known(zones).map(|zones| !zones.is_empty()),
            provider: known(provider),
            has_legal_pages: known(pages).map(|pages| {
                LEGAL_PAGES.iter().all(|kind| pages.items.iter().any(|page| page.published && page.kind == *kind))
            }),
            has_open_test_orders: known(has_open_test_orders(scope, &caller).await),
            is_demo_process: scope.demo.is_some(),
        }
    }

    /// Returns the checklist of a shop with these settings.
    pub fn setup(&self, shop: &Shop) -> Setup {
        let steps = self.steps(shop);
        let stripe = self.provider.as_ref().and_then(|provider| {
            let shop_url = provider.return_url_set;
            provider.stripe.map(|it| StripeSetup { live_key: it.live_key, webhook_secret: it.webhook_secret, shop_url })
        });
        let paypal = self.provider.as_ref().and_then(|provider| {
            let shop_url = provider.return_url_set;
            provider.paypal.map(|it| PayPalSetup { live: it.live, webhook_id: it.webhook_id, shop_url })
        });
        let has_demo_products = self.demo_variants.is_some_and(|count| count > 0);
        let needs_own_admin = self.accounts.is_some_and(|it| it.has_demo_logins && !it.has_own_admin);
        let open = steps.iter().filter(|step| step.done == Some(false)).filter_map(|step| step.kind.warning());
        let backups = self.accounts.and_then(|it| it.has_backups);
        let others = [
            (backups == Some(false), BACKUPS),
            (stripe.is_some_and(|stripe| !stripe.live_key), STRIPE_TEST_KEY),
            (paypal.is_some_and(|paypal| !paypal.live), PAYPAL_SANDBOX),
            (self.provider.iter().flat_map(|it| &it.apps).any(|app| app.test), APP_TEST_MODE),
            (self.provider.as_ref().is_some_and(|it| has_provider(it) && !it.return_url_set), NO_SHOP_URL),
            (self.lacks_tax_reason, NO_TAX_REASON),
            (has_demo_products, DEMO_PRODUCTS),
            (self.remote_images.is_some_and(|count| count > 0), REMOTE_IMAGES),
            (self.has_move_differences, MOVE_DIFFERENCES),
            (self.has_open_test_orders == Some(true), TEST_ORDERS),
            (needs_own_admin, NO_OWN_ADMIN),
            (self.provider.is_none() || steps.iter().any(|step| step.done.is_none()), INCOMPLETE),
        ];
        let warnings = open
            .chain(others.into_iter().filter_map(|(applies, warning)| applies.then_some(warning)))
            .map(|(code, message)| SetupWarning {
                code: code.to_owned(),
                message: message.to_owned(),
                items: Vec::new(),
            })
            .collect();
        Setup {
            steps,
            backups,
            warnings,
            stripe,
            paypal,
            remote_images: self.remote_images,
            has_demo_data: has_demo_products
                || self.accounts.is_some_and(|it| it.has_demo_logins)
                || (self.is_demo_process && !shop.demo_removed),
            caller_is_demo: self.accounts.is_some_and(|it| it.caller_is_demo),
            needs_own_admin,
        }
    }

    fn steps(&self, shop: &Shop) -> Vec<SetupStep> {
        let seller = &shop.seller;
        let has_details = shop.name != Shop::default().name
            && [&seller.line1, &seller.country_code, &seller.email].iter().all(|part| part.is_some());
        let takes_money =
            if shop.takes_manual_payments() { Some(true) } else { self.provider.as_ref().map(has_provider) };
        let steps = [
            (SetupStepKind::ShopDetails, Some(has_details)),
            (SetupStepKind::TimeZone, Some(shop.time_zone != Shop::default().time_zone)),
            (SetupStepKind::Products, self.active_variants.zip(self.demo_variants).map(|(all, demo)| all > demo)),
            (SetupStepKind::Shipping, self.has_zones),
            (SetupStepKind::Payments, takes_money),
            (SetupStepKind::Email, self.accounts.map(|it| it.sends_email)),
            (SetupStepKind::LegalPages, self.has_legal_pages),
            (SetupStepKind::WithdrawalForm, Some(shop.withdrawal_form)),
            (SetupStepKind::GoLive, Some(shop.live)),
        ];
        let steps = steps.into_iter().filter(|(kind, _)| *kind != SetupStepKind::WithdrawalForm || seller.is_in_eu());
        steps.map(|(kind, done)| SetupStep { kind, done }).collect()
    }
}

fn has_provider(status: &ProviderStatus) -> bool {
    status.pages().iter().any(|page| page.works_live)
}

async fn has_open_test_orders(scope: &Scope, caller: &Caller) -> Result<bool, Error> {
    let filter = OrderFilter { status: Some(OrderStatus::Confirmed), test: Some(true), ..OrderFilter::default() };
    Ok(!scope.clients.orders.orders(caller, filter, PageQuery::first(1)).await?.items.is_empty())
}

fn known<T>(result: Result<T, Error>) -> Option<T> {
    result.inspect_err(|error| tracing::warn!(?error, "a part of the setup checklist is unknown")).ok()
}

/// A warning's code and message.
type Warning = (&'static str, &'static str);

const BACKUPS: Warning = ("BACKUPS", "no backups are scheduled, so the shop's data would be lost with its server");
const STRIPE_TEST_KEY: Warning =
    ("STRIPE_TEST_KEY", "Stripe has a test key, so test cards are accepted and no money is collected");

const PAYPAL_SANDBOX: Warning = ("PAYPAL_SANDBOX", "PayPal uses its sandbox, so it collects no money");
const APP_TEST_MODE: Warning = ("APP_TEST_MODE", "a payment app is in test mode, so a live shop does not offer it");
const NO_SHOP_URL: Warning =
    ("NO_SHOP_URL", "the shop has no public URL, so shoppers cannot return from the payment page");
const NO_TAX_REASON: Warning =
    ("NO_TAX_REASON", "a shipping zone charges no tax and has no `taxCategory`, so its invoices give no reason");
const DEMO_PRODUCTS: Warning = ("DEMO_PRODUCTS", "the demo's products are still for sale");
const TEST_ORDERS: Warning =
    ("TEST_ORDERS", "test orders still hold stock; list them with `orders(test: true)` and cancel them");
const REMOTE_IMAGES: Warning =
    ("REMOTE_IMAGES", "some product images are loaded from other sites, and disappear if those sites close");
const MOVE_DIFFERENCES: Warning =
    ("MOVE_DIFFERENCES", "some of the old shop's orders would cost something else here; `moveProof` names the causes");
const NO_OWN_ADMIN: Warning = (
    "NO_OWN_ADMIN",
    "a live shop refuses the demo admin, and there is no other admin; create one with `prost users setup-link`",
);
const INCOMPLETE: Warning = ("INCOMPLETE", "a service did not respond, so some steps could not be checked");

impl SetupStepKind {
    /// The warning while this step is open.
    fn warning(self) -> Option<Warning> {
        Some(match self {
            Self::ShopDetails => ("SHOP_DETAILS", "the shop's name, or the seller's address or email, is missing"),
            Self::TimeZone => {
                ("TIME_ZONE", "the shop has not chosen a time zone, so its days start at midnight in UTC")
            }
            Self::Products => ("PRODUCTS", "the shop has no active product of its own"),
            Self::Shipping => ("SHIPPING", "there is no shipping zone, so orders ship worldwide, free and untaxed"),
            Self::Payments => {
                ("PAYMENTS", "shoppers cannot pay: connect a payment provider, or enable bank transfer or paying later")
            }
            Self::Email => ("EMAIL", "no mail server is connected, so the shop sends no email"),
            Self::LegalPages => ("LEGAL_PAGES", "the terms, privacy policy or returns policy is not published"),
            Self::WithdrawalForm => ("WITHDRAWAL_FORM", "the withdrawal form is off, although EU law requires it"),
            Self::GoLive => return None,
        })
    }
}
