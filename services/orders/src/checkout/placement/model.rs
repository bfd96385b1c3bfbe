//! The order that a checkout becomes. No I/O.

use chrono::{DateTime, Utc};
use domain::{Charges, Money, OrderStatus};
use events::CartCheckoutInitiated;
use orders_client::fulfillments::FulfillmentStatus;
use orders_client::{Order, PaymentMethodKind, is_cancellable};

use crate::record::model::{address_fingerprint, method_beyond_kind};
use crate::record::prices::{self, Prices};

/// Returns the amount that gift cards pay, if the checkout has any.
pub fn gift_card_total(checkout: &CartCheckoutInitiated) -> Option<Money> {
    checkout.total.minus(checkout.left_to_pay()).ok().filter(|_| !checkout.gift_cards.is_empty())
}

/// Builds the initial order for a checkout.
pub fn placed(checkout: CartCheckoutInitiated, number: Option<String>, at: DateTime<Utc>) -> Order {
    let Charges { shipping_total, tax_total, included_tax } = checkout.due();
    let breakdown = Prices::of(&checkout);
    let gift_card_total = gift_card_total(&checkout);
    let payment_method_kind = PaymentMethodKind::of(&checkout.payment_method);
    let CartCheckoutInitiated {
        cart_id,
        order_id,
        correlation_id,
        user_id,
        lines,
        total,
        shipping_address,
        billing_address,
        metadata,
        ..
    } = checkout;
    let subtotal = total.minus(shipping_total).and_then(|rest| rest.minus(tax_total));
    let mut order = Order {
        id: order_id,
        number,
        user_id,
        cart_id,
        status: OrderStatus::Pending,
        test: false,
        cancellable: is_cancellable(OrderStatus::Pending),
        fulfillment_status: Some(FulfillmentStatus::Unfulfilled),
        payment_method_kind,
        paid_to_staff: false,
        payment_method: method_beyond_kind(&checkout.payment_method),
        payment_processing: false,
        balance_due: None,
        amount_held: None,
        hold_lost: false,
        gift_card_total,
        edited: false,
        has_store_credit: false,
        language: checkout.language,
        current: None,
        awaiting_payment: false,
        payment_due_at: None,
        bank_transfer: None,
        version: 1,
        items: lines.into_iter().map(|line| prices::item(order_id, line)).collect(),
        items_total: None,
        discount_total: None,
        shipping_discount: None,
        discounts: Vec::new(),
        tax_lines: Vec::new(),
        shipping_method: None,
        requires_shipping: true,
        subtotal: subtotal.expect("the cart added them up"),
        shipping_total,
        tax_total,
        included_tax: Some(included_tax),
        total,
        address_stamp: Some(address_fingerprint(&shipping_address)),
        shipping_address: Some(shipping_address),
        billing_address,
        correlation_id,
        failure_code: None,
        failure_reason: None,
        terms_version: checkout.terms_version,
        customer_note: checkout.customer_note,
        newsletter_consent_at: checkout.newsletter_consent_at,
        download_consent_at: checkout.download_consent_at,
        vat_id_check: checkout.vat.buyer.map(Box::new),
        created_at: at,
        updated_at: at,
        shipped_at: None,
        tracking: None,
        delivered_at: None,
        cancelled_at: None,
        metadata: metadata.entries.clone(),
    };
    for item in &mut order.items {
        item.metadata = metadata.line(item.line_key()).cloned().unwrap_or_default();
    }
    if let Some(breakdown) = breakdown {
        breakdown.fill(&mut order);
    }
    order.current = Some(Box::new(order.current().into_owned()));
    order
}
