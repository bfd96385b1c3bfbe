//! An order's derived fields, and the checks that several features share. No I/O.

use chrono::{DateTime, NaiveDate, NaiveTime, TimeDelta, TimeZone, Utc};
use domain::{Address, Money, OrderId, UserId};
use orders_client::fulfillments::MAX_ORDERS;
use orders_client::{BankTransferInstructions, Order, PaymentMethodKind};
use service::{Caller, Error, Permission};
use shop_settings::Shop;
use uuid::Uuid;

/// Template of the email that asks for a review.
pub const REVIEW_INVITATION: &str = "review_invitation";

/// UUID namespace for address fingerprints.
const ADDRESSES: Uuid = Uuid::from_u128(0x8a6f_21d4_90b3_4c1e_a5d7_63f0_1be8_42c9);

/// Returns an address fingerprint of eight hexadecimal digits: enough to distinguish an order's addresses, and short
/// enough for a label.
pub fn address_fingerprint(address: &Address) -> String {
    let text = serde_json::to_vec(address).expect("event types serialise to JSON");
    let (digits, ..) = Uuid::new_v5(&ADDRESSES, &text).as_fields();
    format!("{digits:08X}")
}

/// Translates the names of an order's discounts and taxes, and adds the shop's current bank details if it waits for a
/// transfer. The stored names stay the originals, because reports group by them.
pub fn add_shop_texts(order: &mut Order, shop: &Shop) {
    let language = Some(shop.language(order.language));
    let current = order.current.as_deref_mut().map(|current| (&mut current.discounts, &mut current.tax_lines));
    for (discounts, taxes) in current.into_iter().chain([(&mut order.discounts, &mut order.tax_lines)]) {
        shop.translate_each(language, discounts.iter_mut().filter_map(|discount| discount.name.as_mut()));
        taxes.iter_mut().for_each(|tax| shop.translate_rate(language, &mut tax.rate));
    }
    let due_at = order.payment_due_at.filter(|_| order.payment_method_kind == PaymentMethodKind::BankTransfer);
    order.bank_transfer = due_at.map(|due_at| BankTransferInstructions {
        instructions: shop.translate(language, &shop.bank_transfer.instructions).to_owned(),
        reference: order.number_or_short(),
        amount: order.amount_due(),
        due_at,
    });
}

/// Divides an order's `unpaid` amount into its `balance_due`, and the `amount_held` by a card hold of `hold`.
pub fn divide_balance(unpaid: Money, hold: Option<Money>) -> (Option<Money>, Option<Money>) {
    let held = hold.map(|hold| std::cmp::min_by_key(hold, unpaid, |amount| amount.minor()));
    let due = held.map_or(Some(unpaid), |held| unpaid.minus(held).ok());
    (due.filter(|due| !due.is_zero()), held)
}

/// Returns [`Order::payment_method`].
pub fn method_beyond_kind(method: &str) -> Option<String> {
    use domain::payment_method::{GIFT_CARD, is_pay_later, names_provider};
    (is_pay_later(method) || names_provider(method) || method == GIFT_CARD).then(|| method.to_owned())
}

/// Rejects a change that needs the order's address, or would store personal data after its erasure.
pub fn check_address_kept(order: &Order) -> Result<(), Error> {
    if order.shipping_address.is_some() {
        return Ok(());
    }
    let message = "the personal data of this order was erased, so its parcels, notes and public metadata can no longer be changed";
    Err(Error::conflict("order_address_erased", message))
}

/// Rejects a query for too many orders.
pub fn check_batch(ids: &[OrderId]) -> Result<(), Error> {
    if ids.len() <= MAX_ORDERS {
        return Ok(());
    }
    Err(Error::invalid("ids", "too_many", format!("ids must contain at most {MAX_ORDERS} order ids")))
}

/// Returns `order_not_found` unless the caller is the owner or has the permission.
pub fn own_or(caller: &Caller, owner: UserId, permission: Permission) -> Result<(), Error> {
    if caller.can(permission) || caller.owns(owner) { Ok(()) } else { Err(not_found()) }
}

pub fn not_found() -> Error {
    Error::not_found("order_not_found", "order not found")
}

/// Returns the first instant of a day. A clock change can skip midnight, or even the whole day.
pub fn start_of(day: NaiveDate, zone: &impl TimeZone) -> DateTime<Utc> {
    let midnight = day.and_time(NaiveTime::MIN);
    let first = (0..=24).find_map(|hour| zone.from_local_datetime(&(midnight + TimeDelta::hours(hour))).earliest());
    first.map_or_else(|| midnight.and_utc(), |first| first.with_timezone(&Utc))
}
