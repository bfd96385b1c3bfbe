//! Keeps test and real money out of each other's orders.

use std::collections::HashMap;

use database::Transaction;
use domain::{GiftCardId, OrderId, payment_method};
use service::Error;

use super::repository::{self, Locked};
use crate::handlers::not_found;
use crate::model::Payment;
use crate::repository::NewPayment;
use crate::{Providers, gift_cards};

/// Returns whether a checkout's gift cards and its provider are not all real or all tests.
pub(super) fn are_mixed(new: &NewPayment, is_test: &HashMap<GiftCardId, bool>, providers: &Providers) -> bool {
    let is_charged = !new.amount.is_zero() && !payment_method::is_manual(&new.method);
    let provider = providers.for_method(&new.method).filter(|_| is_charged).map(|it| !it.moves_real_money());
    let cards = new.gift_cards.iter().filter_map(|card| is_test.get(&card.id).copied());
    let modes: Vec<bool> = cards.chain(provider).collect();
    modes.contains(&true) && modes.contains(&false)
}

/// Marks an order's payments and gift cards as tests. Returns its checkout payment, and whether a payment changed.
pub(crate) async fn mark_as_test(tx: &Transaction, order_id: OrderId) -> Result<(Payment, bool), Error> {
    let account = Locked::load(tx, order_id).await?.ok_or_else(not_found)?.account;
    let real = || account.payments.iter().filter(|payment| !payment.test && !payment.is_manual());
    if real().flat_map(|payment| &payment.bill).any(|bill| !bill.captured.is_zero()) {
        return Err(Error::conflict(
            "real_payment",
            "this order was paid with real money or a real gift card; cancel or refund it instead",
        ));
    }
    if !account.is_test() && real().any(|payment| !payment.is_settled()) {
        return Err(Error::conflict("payment_open", "an online payment for this order is still open"));
    }
    if !gift_cards::mark_as_test(tx, order_id).await? {
        return Err(Error::conflict(
            "gift_card_spent",
            "a gift card of this order has paid for another order; cancel or refund that one first",
        ));
    }
    Ok((account.checkout().clone(), repository::mark_as_test(tx, &account).await?))
}
