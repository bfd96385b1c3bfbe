//! Payment methods that Prost defines. Any other value is a card token of the payment provider, e.g. `pm_card_visa`.

use crate::id::AppId;

const APP_PREFIX: &str = "app_";

/// The shopper pays on the payment provider's hosted page.
pub const HOSTED: &str = "hosted";
/// The shopper pays by bank transfer, and staff mark the order as paid.
pub const BANK_TRANSFER: &str = "bank_transfer";
/// The shopper approves the payment on PayPal's page.
pub const PAYPAL: &str = "paypal";
/// The shopper pays the carrier. The order is confirmed with a balance due.
pub const CASH_ON_DELIVERY: &str = "cash_on_delivery";
/// The shopper pays when collecting the order. It is confirmed with a balance due.
pub const PAY_AT_PICKUP: &str = "pay_at_pickup";
/// A gift card. As an order's method, it means that gift cards cover the total.
pub const GIFT_CARD: &str = "gift_card";
/// No payment details. Only if nothing is left to pay.
pub const NONE: &str = "none";
/// Money that staff have already received. Only an order that staff enter can have it.
pub const PAID: &str = "paid";

/// Returns the method of a payment app.
pub fn of_app(id: AppId) -> String {
    format!("{APP_PREFIX}{}", id.uuid().simple())
}

/// Returns the app that a method selects. Only the spelling of [`of_app`] counts.
pub fn app_of(method: &str) -> Option<AppId> {
    method.strip_prefix(APP_PREFIX)?.parse().ok().filter(|id| of_app(*id) == method)
}

/// Returns whether the shopper pays after checkout, so that the order waits for them.
pub fn is_deferred(method: &str) -> bool {
    has_page(method) || method == BANK_TRANSFER
}

/// Returns whether the shopper pays on a provider's page.
pub fn has_page(method: &str) -> bool {
    matches!(method, HOSTED | PAYPAL) || app_of(method).is_some()
}

/// Returns whether the method selects a provider of its own, instead of the provider of card payments.
pub fn names_provider(method: &str) -> bool {
    has_page(method) && method != HOSTED
}

/// Returns the brand under which shoppers know a built-in method, if it has one.
pub fn brand(method: &str) -> Option<&'static str> {
    (method == PAYPAL).then_some("PayPal")
}

/// Returns whether the method's provider may offer seller protection, for which it is sent the shipping address.
pub fn protects_sellers(method: &str) -> bool {
    names_provider(method)
}

/// Returns whether the order is confirmed before it is paid.
pub fn is_pay_later(method: &str) -> bool {
    matches!(method, CASH_ON_DELIVERY | PAY_AT_PICKUP)
}

/// Returns whether staff record the payment and send its refunds, so that no provider is called.
pub fn is_manual(method: &str) -> bool {
    is_pay_later(method) || method == BANK_TRANSFER
}
