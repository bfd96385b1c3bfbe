//! The payment methods and gift cards that an order may use, at checkout and when staff enter it. No I/O.

use domain::payment_method::{BANK_TRANSFER, CASH_ON_DELIVERY, GIFT_CARD, NONE, PAID, PAY_AT_PICKUP, has_page};
use domain::{ExchangeRates, GIFT_CARD_TAX_CLASS, GiftCardUse};
use events::CartCheckoutInitiated;
use service::Error;
use shop_settings::{CashOnDelivery, Shop};

/// Checks the gift cards and the payment method of a new checkout, and adds what that method needs. If nothing is left
/// to pay, any method passes.
///
/// Errors: 409 `payment_method_unavailable`, `gift_card_empty` or `gift_card_currency`; 422 for a repeated card.
pub fn with_payment_terms(
    mut checkout: CartCheckoutInitiated,
    shop: &Shop,
    email: Option<&str>,
    rates: &ExchangeRates,
) -> Result<CartCheckoutInitiated, Error> {
    checkout.gift_cards = shares(&checkout, rates)?;
    checkout.leave_minimum_charge();
    if checkout.left_to_pay().is_zero() && (checkout.payment_method != PAID || checkout.is_by_staff()) {
        if !checkout.gift_cards.is_empty() {
            GIFT_CARD.clone_into(&mut checkout.payment_method);
        }
        return Ok(checkout);
    }
    // Staff may take a transfer although the checkout does not offer it, if the customer can be told where to pay.
    let takes_transfer =
        shop.bank_transfer.enabled || checkout.is_by_staff() && !shop.bank_transfer.instructions.trim().is_empty();
    match checkout.payment_method.as_str() {
        PAID if checkout.is_by_staff() => {}
        BANK_TRANSFER if takes_transfer => checkout.transfer_days = Some(shop.bank_transfer.days),
        CASH_ON_DELIVERY if shop.cash_on_delivery.enabled => {
            check_cash_on_delivery(&checkout, &shop.cash_on_delivery, rates)?
        }
        PAY_AT_PICKUP if shop.pay_at_pickup => {
            check_pay_later(&checkout)?;
            require(is_pickup(&checkout), "payment at pickup is only for orders that you collect")?;
        }
        BANK_TRANSFER | CASH_ON_DELIVERY | PAY_AT_PICKUP | GIFT_CARD | NONE | PAID => {
            return Err(crate::payment_method_unavailable());
        }
        method if has_page(method) => checkout.email = email.map(str::to_owned),
        _ => {}
    }
    Ok(checkout)
}

/// Returns the cards that a total needs, each with the amount that it pays.
fn shares(checkout: &CartCheckoutInitiated, rates: &ExchangeRates) -> Result<Vec<GiftCardUse>, Error> {
    let (cards, mut left, mut shares) = (&checkout.gift_cards, checkout.total, Vec::new());
    for (at, card) in cards.iter().enumerate() {
        if cards[..at].iter().any(|other| other.id == card.id) {
            return Err(Error::invalid("gift_cards", "duplicate", "list each gift card only once"));
        }
        let card = in_order_currency(card, checkout, rates)?;
        if card.amount.minor() <= 0 {
            return Err(Error::conflict("gift_card_empty", "a gift card has no balance left"));
        }
        if !left.is_zero() {
            let share = card.limited_to(left);
            left = left.minus(share.amount).map_err(Error::internal)?;
            shares.push(share);
        }
    }
    Ok(shares)
}

/// Converts a card's balance. The caller's own `debit` is never trusted.
fn in_order_currency(
    card: &GiftCardUse,
    checkout: &CartCheckoutInitiated,
    rates: &ExchangeRates,
) -> Result<GiftCardUse, Error> {
    let (own, due) = (card.amount.currency(), checkout.total.currency());
    let debit = (own != due).then_some(card.amount);
    // Rates can differ by country, so trading cards for cards could make money.
    if debit.is_some() && sells_cards(checkout) {
        return Err(Error::conflict(
            "gift_card_currency",
            format!("a gift card in {own} cannot buy gift cards in {due}"),
        ));
    }
    let no_rate = || Error::conflict("gift_card_currency", format!("a gift card in {own} cannot pay in {due}"));
    Ok(GiftCardUse { amount: rates.convert_balance(card.amount, due).ok_or_else(no_rate)?, debit, ..*card })
}

fn check_cash_on_delivery(
    checkout: &CartCheckoutInitiated,
    terms: &CashOnDelivery,
    rates: &ExchangeRates,
) -> Result<(), Error> {
    check_pay_later(checkout)?;
    let is_shipped = checkout.breakdown.as_ref().is_none_or(|breakdown| breakdown.requires_shipping());
    require(is_shipped && !is_pickup(checkout), "cash on delivery is only for orders that are shipped")?;
    let country = &checkout.shipping_address.country_code;
    let is_served = terms.country_codes.is_empty() || terms.country_codes.contains(country);
    require(is_served, &format!("cash on delivery is not available in {country}"))?;
    let Some(max) = terms.max_total else { return Ok(()) };
    let currency = checkout.total.currency();
    let max = rates.convert(max, currency).unwrap_or(max);
    require(max.currency() == currency, &format!("cash on delivery is not available in {currency}"))?;
    require(checkout.total.minor() <= max.minor(), &format!("cash on delivery is only for orders up to {max}"))
}

/// A gift card is issued when its order is confirmed, so it could be spent before it is paid.
fn check_pay_later(checkout: &CartCheckoutInitiated) -> Result<(), Error> {
    require(!sells_cards(checkout), "gift cards must be paid in advance")
}

fn sells_cards(checkout: &CartCheckoutInitiated) -> bool {
    let mut lines = checkout.breakdown.iter().flat_map(|breakdown| &breakdown.lines);
    lines.any(|line| line.tax_class.as_deref() == Some(GIFT_CARD_TAX_CLASS))
}

fn is_pickup(checkout: &CartCheckoutInitiated) -> bool {
    checkout.breakdown.as_ref().and_then(|breakdown| breakdown.shipping_method.as_ref()).is_some_and(|it| it.pickup)
}

fn require(condition: bool, rule: &str) -> Result<(), Error> {
    if condition {
        return Ok(());
    }
    Err(Error::conflict("payment_method_unavailable", format!("{rule}; choose another payment method")))
}
