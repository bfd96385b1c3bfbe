//! Limits and emails of withdrawals.

use std::time::Duration;

use domain::Language;
use mail::Mail;
use orders_client::withdrawals::Withdrawal;
use serde_json::json;
use service::Error;
use shop_settings::Shop;

/// Maximum number of withdrawals from one client network in an hour.
const MAX_FROM_NETWORK: i64 = 10;
/// Maximum number of receipts to one address in a day.
const MAX_TO_ADDRESS: i64 = 5;
/// Maximum number of receipts in an hour.
const MAX_RECEIPTS: i64 = 100;

/// The recent withdrawals that count towards the limits of a new one.
#[derive(Debug, Clone, Copy, Default)]
pub struct Recent {
    /// Withdrawals from the same client network in the last hour.
    pub from_network: i64,
    /// Receipts to the same address in the last day.
    pub to_address: i64,
    /// All receipts in the last hour.
    pub receipts: i64,
}

/// How a withdrawal is acknowledged.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Receipt {
    /// In the response and by email.
    Emailed,
    /// Only in the response.
    OnScreenOnly,
}

/// Applies the limits. Those that strangers can use up only stop the emails, so nobody can block another's withdrawal.
///
/// Errors: 429 if the client network has sent too many.
pub fn admit(recent: &Recent) -> Result<Receipt, Error> {
    if recent.from_network >= MAX_FROM_NETWORK {
        let message = "too many withdrawals from your network; try again in an hour, or contact the shop";
        return Err(Error::too_many_requests(message, Duration::from_secs(3600)));
    }
    let is_limited = recent.to_address >= MAX_TO_ADDRESS || recent.receipts >= MAX_RECEIPTS;
    Ok(if is_limited { Receipt::OnScreenOnly } else { Receipt::Emailed })
}

/// Returns the shopper's receipt, which does not say whether the order exists, and the emails to staff.
pub fn emails(shop: &Shop, withdrawal: &Withdrawal, language: Option<Language>) -> Vec<Mail> {
    let Withdrawal { id, received_at, name, order_number, email, order_id, .. } = withdrawal;
    let statement = json!({ "name": name, "order_number": order_number, "email": email, "received_at": received_at });
    let (to_shopper, to_staff) =
        (json!({ "withdrawal": statement }), json!({ "withdrawal": statement, "order_id": order_id }));
    let notice = |to: &String| Mail::to_address("staff_withdrawal", *id, to, shop.language(None), to_staff.clone());
    let receipt = Mail::to_address("withdrawal_received", *id, email, shop.language(language), to_shopper);
    shop.staff_emails().iter().map(notice).chain([receipt]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_flood_from_other_networks_stops_emails_but_no_withdrawal() {
        assert_eq!(admit(&Recent { receipts: 99, ..Recent::default() }).unwrap(), Receipt::Emailed);
        assert_eq!(admit(&Recent { receipts: 100, ..Recent::default() }).unwrap(), Receipt::OnScreenOnly);
    }
}
