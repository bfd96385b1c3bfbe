//! The payment methods that checkout knows, and the limit on a shopper's unpaid orders.

use domain::UserId;
use domain::payment_method::{app_of, has_page, is_manual};
use events::CartCheckoutInitiated;
use service::{Error, email_address};
use shop_settings::Shop;
use uuid::Uuid;

/// Prefixes of the ids that Stripe and the test provider can charge.
const CARD_TOKEN_PREFIXES: [&str; 3] = ["pm_", "card_", "src_"];

/// Refuses a payment method that is none of Prost's, none of `of_apps` and no card token, unless nothing is left to pay.
///
/// Errors: 409 `payment_method_unavailable`.
pub fn check_method_known(checkout: &CartCheckoutInitiated, of_apps: &[String]) -> Result<(), Error> {
    let method = checkout.payment_method.as_str();
    let is_token = CARD_TOKEN_PREFIXES.iter().any(|prefix| method.starts_with(prefix));
    let is_page = has_page(method) && (app_of(method).is_none() || of_apps.contains(&checkout.payment_method));
    if is_token || is_page || is_manual(method) || checkout.left_to_pay().is_zero() {
        return Ok(());
    }
    Err(cart_client::payment_method_unavailable())
}

/// UUID namespace for hashes of email addresses.
const EMAILS: Uuid = Uuid::from_u128(0x3d0c_58e1_7b42_4f96_8c15_e9a2_604b_d7f3);

/// A shopper whose unpaid orders are counted. Each guest is a new user, so the email address counts too.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Shopper {
    /// User id.
    pub user: UserId,
    /// Hash of the email address, the same for all its spellings.
    pub email: Uuid,
}

impl Shopper {
    /// Identifies the shopper with this account and email address.
    pub fn new(user: UserId, email: &str) -> Shopper {
        let email = email_address::normalize(email).to_ascii_lowercase();
        Shopper { user, email: Uuid::new_v5(&EMAILS, email.as_bytes()) }
    }

    /// Checks that the shopper may have another unpaid order. `waiting` has one entry per unpaid order.
    pub fn check_limit(self, waiting: &[Shopper], shop: &Shop) -> Result<(), Error> {
        let own = waiting.iter().filter(|other| other.user == self.user || other.email == self.email).count();
        if u32::try_from(own).is_ok_and(|own| own < shop.max_open_orders) {
            return Ok(());
        }
        Err(Error::conflict("too_many_open_orders", "too many of your orders are unpaid; pay or cancel one first"))
    }
}
