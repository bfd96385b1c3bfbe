//! Rules for draft orders. No I/O.

use cart_client::staff_orders::{OrderTerms, PricedOrder};
use events::payment_method::{BANK_TRANSFER, HOSTED, PAID};
use events::{CartCheckoutInitiated, OrderStatus};
use orders_client::drafts::{CompleteDraft, DraftOrder};
use service::Error;
use shop_settings::Shop;

/// Checks that staff can choose this payment method.
pub fn check_method(method: &str) -> Result<(), Error> {
    if [PAID, BANK_TRANSFER, HOSTED].contains(&method) {
        return Ok(());
    }
    Err(Error::invalid("payment_method", "invalid", "the payment method must be paid, bank_transfer or hosted"))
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

/// Returns a draft's terms with the item prices that it was saved with.
pub fn agreed_terms(draft: &DraftOrder) -> OrderTerms {
    let mut terms = draft.content.terms.clone();
    for (item, line) in terms.items.iter_mut().zip(&draft.priced.snapshot.lines) {
        item.unit_price = Some(line.unit_price);
    }
    terms
}

/// Adds the payment terms to a draft's `current` price, which must still have the saved total.
pub fn checkout(
    draft: &DraftOrder,
    current: CartCheckoutInitiated,
    input: CompleteDraft,
    shop: &Shop,
) -> Result<CartCheckoutInitiated, Error> {
    let (saved, method) = (&draft.priced.snapshot, input.payment_method);
    if current.total != saved.total || input.expected_total.is_some_and(|expected| expected != saved.total) {
        return Err(changed());
    }
    // Staff may take a transfer although the checkout does not offer it, if the customer can be told where to pay.
    if method == BANK_TRANSFER && !shop.bank_transfer.enabled && shop.bank_transfer.instructions.trim().is_empty() {
        return Err(cart_client::payment_method_unavailable());
    }
    Ok(CartCheckoutInitiated {
        correlation_id: saved.correlation_id,
        transfer_days: (method == BANK_TRANSFER).then_some(shop.bank_transfer.days),
        email: (method == HOSTED).then(|| draft.content.email.clone()),
        payment_method: method,
        language: Some(shop.language(draft.content.language)),
        ..current
    })
}

/// Describes the prices that staff set, for the audit log. `None` if they set none.
pub fn manual_prices(terms: &OrderTerms, priced: &PricedOrder) -> Option<String> {
    let lines = terms.items.iter().zip(&priced.snapshot.lines);
    let prices: Vec<String> = lines
        .filter_map(|(item, line)| Some(format!("{}: {}", line.name, item.unit_price?)))
        .chain(terms.discount.as_ref().map(|_| format!("Discount: {}", priced.breakdown.discount_total)))
        .chain(terms.shipping_price.map(|price| format!("Shipping: {price}")))
        .collect();
    (!prices.is_empty()).then(|| prices.join("; "))
}
