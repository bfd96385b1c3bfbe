//! Payment provider interface.
//!
//! A call can fail without revealing whether it took effect. Every call therefore carries an idempotency key: repeating
//! it returns the first result and has no further effect. If the provider forgets keys, the implementation must look
//! the result up before it repeats a request.

use std::collections::BTreeMap;
use std::sync::Arc;

use chrono::{DateTime, Utc};
use domain::payment_method;
use domain::{Address, Currency, Money, OrderId, PaymentId, RefundId};
use payments_client::hosted::{MANUAL_PROVIDER, ProviderStatus};
use payments_client::protection::DeliveryReport;
use payments_client::{Dispute, RefundStatus};
use service::{Error, async_methods};

/// A charge request.
#[derive(Debug, Clone, PartialEq)]
pub struct Charge {
    /// The idempotency key.
    pub key: PaymentId,
    /// Order id, for the provider's records.
    pub order_id: OrderId,
    /// Amount to charge.
    pub amount: Money,
    /// Payment method, e.g. `pm_card_visa`.
    pub method: String,
}

/// The details that a hosted payment page needs besides its [`Charge`].
#[derive(Debug, Clone, PartialEq)]
pub struct PageRequest {
    /// The order's number, to show on the page.
    pub order_number: Option<String>,
    /// The shopper's email address, to prefill the page.
    pub email: Option<String>,
    /// Language of the page, e.g. `de`.
    pub language: Option<String>,
    /// The shipping address, if the order is shipped and its method protects sellers.
    pub ship_to: Option<Box<Address>>,
    /// The order's payment deadline.
    pub due_at: DateTime<Utc>,
    /// The storefront's URL, without a trailing slash.
    pub shop_url: String,
    /// Whether to offer every method that is enabled at the provider, instead of only cards.
    pub all_methods: bool,
    /// Whether a card is only authorised. Other methods charge at once.
    pub hold: bool,
}

/// A refund request.
#[derive(Debug, Clone, PartialEq)]
pub struct Reversal {
    /// The idempotency key.
    pub key: RefundId,
    /// The charge to refund.
    pub charge: PaymentId,
    /// Amount to refund.
    pub amount: Money,
    /// How often an admin has resent the refund. Each time permits one new request for the same `key`.
    pub resends: u32,
}

/// All refunds and disputes of a charge at the provider, wherever they started.
#[derive(Debug, Clone, PartialEq)]
pub struct Activity {
    /// The refunds, including failed ones.
    pub refunds: Vec<ProviderRefund>,
    /// The disputes, including closed ones.
    pub disputes: Vec<Dispute>,
    /// Whether the money that a dispute took can also be listed in `refunds`.
    pub repeats_chargebacks: bool,
}

/// A refund in the provider's records.
#[derive(Debug, Clone, PartialEq)]
pub struct ProviderRefund {
    /// The provider's id for the refund.
    pub reference: String,
    /// The shop's id for the refund, if the shop requested it.
    pub refund_id: Option<RefundId>,
    /// Amount of the refund.
    pub amount: Money,
    /// Current status.
    pub status: RefundStatus,
    /// Why the refund failed.
    pub failure_reason: Option<String>,
    /// When the provider created the refund.
    pub created_at: DateTime<Utc>,
}

/// A way to find the refunds and disputes that start at a provider.
#[derive(Debug, Clone, Copy, PartialEq, Eq, domain::Named)]
pub enum Poll {
    /// Reads [`PaymentProvider::new_refunds`].
    Refunds,
    /// Reads [`PaymentProvider::changed_disputes`].
    Disputes,
    /// Checks the payments of unshipped orders one by one, for a provider without a list of refunds.
    UnshippedOrders,
    /// Checks all recent payments one by one, for the same reason.
    RecentPayments,
}

/// How a provider is polled.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Polling {
    /// A value without secrets that differs for each account and mode.
    pub account: String,
    /// The polls to run.
    pub polls: &'static [Poll],
    /// Minutes between two reads of a list, unless the provider has taken a payment within the last hour.
    pub idle_minutes: i32,
}

/// The entries of one page of a provider's list that belong to the shop's payments.
#[derive(Debug, Default, PartialEq)]
pub struct Changes {
    /// The provider's ids of refunds.
    pub refunds: Vec<(PaymentId, String)>,
    /// Disputes in their current state.
    pub disputes: Vec<(PaymentId, Dispute)>,
    /// The `page` with which to continue, if there is more.
    pub next_page: Option<String>,
}

/// The payment and refund that a webhook event refers to. Events of other applications on the account have no ids.
#[derive(Debug, Default, PartialEq)]
pub struct WebhookSubject {
    /// The payment to read again.
    pub payment: Option<PaymentId>,
    /// The refund to read again.
    pub refund: Option<RefundId>,
    /// The payment whose refunds or disputes have changed.
    pub reversed: Option<PaymentId>,
    /// The dispute of `reversed`, if the event is about one.
    pub dispute: Option<Dispute>,
}

/// Result of a charge. All but `Open`, `Processing` and `Held` are final: repeated calls return the same result.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ChargeOutcome {
    /// Captured, exactly once.
    Captured {
        /// The provider's id for the charge.
        reference: String,
    },
    /// Authorised. [`PaymentProvider::follow_hold`] returns what becomes of it.
    Held {
        /// The provider's id for the charge.
        reference: String,
        /// When the hold ends by itself.
        expires_at: DateTime<Utc>,
    },
    /// Declined: nothing is or will be captured.
    Declined {
        /// Machine-readable code, e.g. `PAYMENT_DECLINED`.
        code: String,
        /// Message for the shopper.
        reason: String,
    },
    /// Not charged, and this key can never be charged.
    Voided,
    /// The shopper has paid with a method whose result takes days. It cannot be voided.
    Processing,
    /// The shopper has yet to pay on a hosted page.
    Open {
        /// URL of the page.
        url: String,
    },
}

impl ChargeOutcome {
    /// Returns the failure for a payment that the shop's configuration prevents.
    pub(crate) fn unavailable() -> ChargeOutcome {
        ChargeOutcome::Declined {
            code: "PAYMENT_UNAVAILABLE".to_owned(),
            reason: "This shop cannot take payments at the moment. You have not been charged. Please try again later."
                .to_owned(),
        }
    }
}

/// A request about a card hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum HoldAction {
    /// Change nothing.
    Read,
    /// Charge this amount, and release the rest.
    Capture(Money),
    /// Release the whole amount.
    Release,
}

/// The state of a card hold. All but `Held` are final.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum HoldOutcome {
    /// Still open.
    Held,
    /// This amount was charged, and the rest released.
    Captured(Money),
    /// Released or expired.
    Released,
    /// Released, because the provider refused the capture for good.
    Refused,
}

/// Result of a refund.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ReversalOutcome {
    /// Refunded, exactly once.
    Reversed {
        /// The provider's id for the refund.
        reference: String,
    },
    /// The provider has the refund, but has not paid it yet. It can still fail.
    Accepted {
        /// The provider's id for the refund.
        reference: String,
        /// Why the refund is waiting.
        reason: String,
    },
    /// Rejected: nothing was refunded.
    Refused {
        /// Why the refund was rejected.
        reason: String,
    },
}

/// Error for a call with an unknown outcome: no response, or an inconclusive one. Retry with the same key.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct UnknownOutcome(pub String);

/// Returns the error for a webhook that the shop has no secret or id to verify.
pub(crate) fn webhooks_not_configured(provider: &str) -> Error {
    Error::not_found("webhooks_not_configured", format!("webhooks of `{provider}` are not configured"))
}

/// An external payment provider. Every call is idempotent by its key.
#[async_methods]
pub trait PaymentProvider: Send + Sync {
    /// Returns the name stored in the `provider` column.
    fn name(&self) -> &str;

    /// Returns the amount of which charges and refunds must be multiples, or `None` if the provider does not take this
    /// currency. The worker rounds them.
    fn amount_step(&self, currency: Currency) -> Option<Money> {
        Money::from_minor(1, currency).ok()
    }

    /// Charges the payment method, or returns the earlier result for this key.
    async fn charge(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome>;

    /// Returns the earlier result for this key. If there is none, voids the key so that a charge still in flight is
    /// rejected. A hosted page is expired, unless it was paid.
    async fn void(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome>;

    /// Returns the state of this key's hosted page, which it creates on the first call.
    async fn hosted_page(&self, _charge: &Charge, _page: &PageRequest) -> Result<ChargeOutcome, UnknownOutcome> {
        Ok(ChargeOutcome::unavailable())
    }

    /// Applies an action to this key's hold if that is still open, and returns its state.
    async fn follow_hold(&self, _charge: &Charge, _action: HoldAction) -> Result<HoldOutcome, UnknownOutcome> {
        Err(UnknownOutcome(format!("{} holds no cards", self.name())))
    }

    /// Refunds an amount, or returns the earlier result for this key.
    async fn refund(&self, reversal: &Reversal) -> Result<ReversalOutcome, UnknownOutcome>;

    /// Lists a charge's refunds and disputes. Returns `None` if the provider has no such records.
    async fn activity(&self, _charge: PaymentId, _currency: Currency) -> Result<Option<Activity>, UnknownOutcome> {
        Ok(None)
    }

    /// Returns how to find refunds and disputes without a webhook, if any can start at this provider.
    fn polling(&self) -> Option<Polling> {
        None
    }

    /// Lists a page of the refunds that were created since a time.
    async fn new_refunds(&self, _since: DateTime<Utc>, _page: Option<&str>) -> Result<Changes, UnknownOutcome> {
        Ok(Changes::default())
    }

    /// Lists a page of the disputes that have changed since a time. It may include others.
    async fn changed_disputes(&self, _since: DateTime<Utc>, _page: Option<&str>) -> Result<Changes, UnknownOutcome> {
        Ok(Changes::default())
    }

    /// Brings the provider's record of a charge's delivery up to date.
    async fn report_delivery(&self, _charge: PaymentId, _report: &DeliveryReport) -> Result<(), UnknownOutcome> {
        Ok(())
    }

    /// Returns what a verified webhook event refers to.
    async fn webhook_subject(&self, _event: &[u8]) -> Result<WebhookSubject, UnknownOutcome> {
        Ok(WebhookSubject::default())
    }

    /// Checks that a webhook event comes from the provider. `signature` has whatever its route read from the headers.
    ///
    /// Errors: 400 `invalid_signature`; 404 `webhooks_not_configured`; 503 if the provider must be asked and is down.
    async fn verify_webhook(&self, _signature: &str, _event: &[u8]) -> Result<(), Error> {
        Err(webhooks_not_configured(self.name()))
    }

    /// Adds the provider's settings, without secrets, to the public status.
    fn describe(&self, _status: &mut ProviderStatus) {}

    /// Returns the smallest amount that the provider charges in a currency, if it has such a limit.
    fn minimum_charge(&self, currency: Currency) -> Option<Money> {
        self.amount_step(currency).filter(|step| step.minor() > 1)
    }

    /// Returns whether this provider's charges are real. If not, their orders are test orders.
    fn moves_real_money(&self) -> bool {
        false
    }

    /// Returns whether a live shop may charge with this provider.
    fn works_live(&self) -> bool {
        true
    }

    /// Returns whether staff can start refunds of this provider's payments.
    fn takes_refunds(&self) -> bool {
        true
    }

    /// Checks that the provider would open a payment page in `currency` that returns to `shop_url`. Moves no money.
    /// Returns a value without secrets for [`PaymentProvider::is_account`].
    async fn check_connection(&self, _shop_url: String, _currency: Currency) -> Result<String, UnknownOutcome> {
        Ok(String::new())
    }

    /// Returns whether an earlier connection check, perhaps with another key, used the same account and mode.
    async fn is_account(&self, _account: &str) -> Result<bool, UnknownOutcome> {
        Ok(false)
    }

    /// Returns whether the provider refused the key when it was last used, without I/O.
    fn was_refused(&self) -> bool {
        false
    }

    /// Asks the provider whether it accepts the key. Creates nothing.
    async fn accepts_key(&self) -> Result<bool, UnknownOutcome> {
        Ok(true)
    }
}

/// The configured payment providers. A payment stays with the provider named in its `provider` column, because a shop
/// that switches providers still has open charges and refunds with the old one.
#[derive(Clone)]
pub struct Providers {
    current: Arc<dyn PaymentProvider>,
    others: Vec<Arc<dyn PaymentProvider>>,
    /// Providers that only finish their existing payments.
    pub(crate) retired: Vec<Arc<dyn PaymentProvider>>,
    /// The storefront URL that was saved with each provider of the console.
    pub(crate) shop_urls: BTreeMap<&'static str, String>,
}

impl Providers {
    /// Creates a set in which `current` handles new card and hosted payments.
    pub fn new(current: Arc<dyn PaymentProvider>) -> Providers {
        Providers { current, others: Vec::new(), retired: Vec::new(), shop_urls: BTreeMap::new() }
    }

    /// Registers a provider. It handles its existing payments, and new ones whose page method is its name.
    #[must_use]
    pub fn and(mut self, provider: Arc<dyn PaymentProvider>) -> Providers {
        self.others.push(provider);
        self
    }

    /// Gives new card and hosted payments to `provider`. The previous one keeps its existing payments.
    pub(crate) fn replace_current(&mut self, provider: Arc<dyn PaymentProvider>) {
        self.others.push(std::mem::replace(&mut self.current, provider));
    }

    /// Stops offering the payment method with this name.
    pub(crate) fn retire(&mut self, name: &str) {
        self.retired.extend(self.others.extract_if(.., |provider| provider.name() == name));
    }

    /// Returns the provider for new payments.
    pub(crate) fn current(&self) -> &Arc<dyn PaymentProvider> {
        &self.current
    }

    /// Returns the provider that charges `method`, if it is configured.
    pub(crate) fn for_method(&self, method: &str) -> Option<&Arc<dyn PaymentProvider>> {
        if payment_method::names_provider(method) {
            self.offered().find(|provider| provider.name() == method)
        } else {
            Some(&self.current)
        }
    }

    /// Returns the provider name of a new payment. The worker declines a method whose own provider is missing.
    pub(crate) fn name_for(&self, method: &str, amount: Money) -> &str {
        if payment_method::is_manual(method) && !amount.is_zero() {
            return MANUAL_PROVIDER;
        }
        self.for_method(method).unwrap_or(&self.current).name()
    }

    /// Returns the provider with this name, if it is configured.
    pub(crate) fn named(&self, name: &str) -> Option<&Arc<dyn PaymentProvider>> {
        self.all().find(|provider| provider.name() == name)
    }

    /// Returns the provider with this name, if it takes refunds.
    pub(crate) fn for_refund(&self, name: &str) -> Option<&Arc<dyn PaymentProvider>> {
        self.named(name).filter(|provider| provider.takes_refunds())
    }

    /// Returns the names of all configured providers.
    pub(crate) fn names(&self) -> Vec<&str> {
        self.all().map(|provider| provider.name()).collect()
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = &Arc<dyn PaymentProvider>> {
        self.offered().chain(&self.retired)
    }

    /// Returns the providers that are not retired.
    pub(crate) fn offered(&self) -> impl Iterator<Item = &Arc<dyn PaymentProvider>> {
        std::iter::once(&self.current).chain(&self.others)
    }
}
