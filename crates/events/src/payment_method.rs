//! Payment methods that Prost defines. Any other value is a card token of the payment provider, e.g. `pm_card_visa`.

/// The shopper pays on the payment provider's hosted page.
pub const HOSTED: &str = "hosted";
/// The shopper pays by bank transfer, and staff mark the order as paid.
pub const BANK_TRANSFER: &str = "bank_transfer";
/// No payment details. Only for a total of 0.00.
pub const NONE: &str = "none";
/// Money that staff have already received. Only an order that staff enter can have it.
pub const PAID: &str = "paid";

/// Returns whether the shopper pays after checkout, so that the order waits for them.
pub fn is_deferred(method: &str) -> bool {
    matches!(method, HOSTED | BANK_TRANSFER)
}
