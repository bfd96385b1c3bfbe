//! Rules for draft orders. No I/O.

use cart_client::payment_terms::with_payment_terms;
use cart_client::staff_orders::{ManualDiscount, OrderTerms, PriceDraft, PricedOrder, SavedDiscounts};
use domain::payment_method::{BANK_TRANSFER, CASH_ON_DELIVERY, GIFT_CARD, NONE, PAID, PAY_AT_PICKUP, has_page};
use domain::{ExchangeRates, Money, OrderStatus, PriceBreakdown, PricedLine, UserId};
use events::CartCheckoutInitiated;
use orders_client::drafts::DraftOrder;
use service::{Error, email_address};
use shop_settings::Shop;

use crate::checkout::model::gift_cards_sold;

/// Checks that staff can choose this payment method.
pub fn check_method(method: &str) -> Result<(), Error> {
    if has_page(method) || [PAID, BANK_TRANSFER, CASH_ON_DELIVERY, PAY_AT_PICKUP, GIFT_CARD, NONE].contains(&method) {
        return Ok(());
    }
    let message = "the payment method must be paid, bank_transfer, cash_on_delivery, pay_at_pickup, none, or one with a payment page";
    Err(Error::invalid("payment_method", "invalid", message))
}

/// Returns an email address in its standard form, or the empty text for a blank.
pub fn checked_email(entered: &str) -> Result<String, Error> {
    if entered.trim().is_empty() { Ok(String::new()) } else { email_address::checked(entered) }
}

/// Checks that a draft has no order, or one that has failed and holds nothing any more.
pub fn check_editable(draft: &DraftOrder) -> Result<(), Error> {
    if draft.order_id.is_none() || draft.order_status == Some(OrderStatus::Compensated) {
        return Ok(());
    }
    Err(Error::conflict("draft_order_completed", "this draft is already an order, and cannot be changed"))
}

/// Returns the error for a draft that is no longer what staff saw.
pub fn changed() -> Error {
    Error::conflict("draft_order_changed", "the draft, or its shipping or tax, has changed; review and save it again")
}

/// Returns terms that give a draft's saved subtotal, whatever prices and discounts the shop has now. Their amounts are
/// those before reverse charge.
pub fn agreed_terms(draft: &DraftOrder) -> Result<OrderTerms, Error> {
    let amount = Some(draft.priced.consumer_amounts()?.discount).filter(|amount| !amount.is_zero());
    let discount = amount.is_some().then(|| ManualDiscount { amount, ..ManualDiscount::default() });
    let mut terms = OrderTerms { discount, discount_codes: Vec::new(), ..draft.content.terms.clone() };
    for (item, line) in terms.items.iter_mut().zip(pricing::gross_prices::consumer_lines(&draft.priced.snapshot)) {
        item.unit_price = Some(line.unit_price);
    }
    Ok(terms)
}

/// Returns the request for the price of a draft's [`agreed_terms`], in which apps see its customer and its own discounts.
pub fn as_saved(draft: &DraftOrder, user_id: Option<UserId>) -> Result<PriceDraft, Error> {
    let PricedOrder { breakdown, snapshot, .. } = &draft.priced;
    // Apps see a consumer's amounts, which the breakdown lacks once included tax is removed or replaced.
    let lines = breakdown.lines.iter().filter(|_| snapshot.vat.gross_prices.is_empty());
    let saved = SavedDiscounts {
        codes: breakdown.discounts.iter().filter_map(|discount| discount.code.clone()).collect(),
        lines: lines.map(|line| line.discount).collect(),
    };
    let terms = OrderTerms { without_automatic_discounts: true, ..agreed_terms(draft)? };
    Ok(PriceDraft { user_id, email: draft.content.email.clone(), terms, metadata: Vec::new(), saved: Some(saved) })
}

/// Gives the `current` price of a draft's [`agreed_terms`] the saved discounts, struck-out prices, surcharges and pricing context.
///
/// Errors: 409 if its shipping price or a tax rate has changed, or staff saw another total.
pub fn at_saved_price(
    saved: &PricedOrder,
    current: PricedOrder,
    expected_total: Option<Money>,
) -> Result<CartCheckoutInitiated, Error> {
    let taxation = |line: &PricedLine| {
        (line.rate.clone(), line.shipping_rate.clone(), line.tax_class.clone(), line.needs_no_shipping)
    };
    let terms = |priced: &PricedOrder| {
        let PriceBreakdown { lines, tax_included, items_total, .. } = &priced.breakdown;
        let taxes = Vec::from_iter(lines.iter().map(taxation));
        priced.consumer_amounts().map(|amounts| (amounts, *items_total, *tax_included, taxes))
    };
    if terms(saved)? != terms(&current)? || expected_total.is_some_and(|expected| expected != saved.snapshot.total) {
        return Err(changed());
    }
    let (agreed, mut checkout) = (&saved.snapshot, current.snapshot);
    (checkout.correlation_id, checkout.pricing) = (agreed.correlation_id, agreed.pricing.clone());
    for (line, agreed) in checkout.lines.iter_mut().zip(&agreed.lines) {
        line.compare_at_price = agreed.compare_at_price;
        line.final_sale &= agreed.final_sale;
        line.inputs.clone_from(&agreed.inputs);
    }
    let breakdown = PriceBreakdown { shipping_method: current.breakdown.shipping_method, ..saved.breakdown.clone() };
    pricing::attach(&mut checkout, breakdown).map_err(Error::internal)?;
    Ok(checkout)
}

/// Applies the checkout's payment rules. Errors: also 422 if the order depends on an email, and `email` is empty.
pub fn with_payment(
    checkout: CartCheckoutInitiated,
    email: &str,
    shop: &Shop,
    rates: &ExchangeRates,
) -> Result<CartCheckoutInitiated, Error> {
    let checkout = with_payment_terms(checkout, shop, Some(email), rates)?;
    let has_link = has_page(&checkout.payment_method) && checkout.waits_for_shopper();
    if email.is_empty() && (has_link || !gift_cards_sold(&checkout).is_empty()) {
        let subject = if has_link { "a payment link" } else { "a gift card" };
        let message = format!("{subject} is sent by email, and this draft has no email address");
        return Err(Error::invalid("email", "required", message));
    }
    Ok(checkout)
}

/// Describes the prices that staff set, for the audit log. `None` if they set none.
pub fn manual_prices(terms: &OrderTerms, priced: &PricedOrder) -> Option<String> {
    let lines = terms.items.iter().zip(&priced.snapshot.lines);
    let discount = priced.breakdown.discounts.iter().find(|discount| discount.id.uuid().is_nil());
    let prices: Vec<String> = lines
        .filter_map(|(item, line)| Some(format!("{}: {}", line.name, item.unit_price?)))
        .chain(discount.map(|discount| format!("Discount: {}", discount.amount)))
        .chain(terms.shipping_price.map(|price| format!("Shipping: {price}")))
        .collect();
    (!prices.is_empty()).then(|| prices.join("; "))
}
