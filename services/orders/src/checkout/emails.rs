//! Order notification emails. An email is rendered from the order's state at send time, so the queued row stores
//! little more than the order id.

use domain::payment_method::BANK_TRANSFER;
use domain::{GIFT_RECIPIENT_EMAIL, GIFT_TEXTS, Language, OrderEditId, OrderId, UserId};
use events::GiftCardIssued;
use mail::Mail;
use serde_json::json;
use shop_settings::Shop;

use super::model::{CART_CHANGED, PaymentUpdate, Step, Stored, ships_at_confirmation};
use super::saga::{Command, Compensation, State};
use crate::record::invoicing::Reason;
use crate::record::occasions::{self, Occasion};

pub const CONFIRMED: &str = "order_confirmed";
pub const CANCELLED: &str = "order_cancelled";
pub const INSTRUCTIONS: &str = "order_bank_transfer";
pub const PAYMENT_LINK: &str = "order_payment_link";
pub const PROCESSING: &str = "order_payment_processing";
pub const EXPIRED: &str = "order_expired";
pub const FAILED: &str = "order_failed";
pub const STAFF: &str = "staff_new_order";
/// Template of the email with a gift card's code.
pub const GIFT_CARD: &str = "gift_card";
/// Template of the email that presents a gift card to its recipient.
pub const GIFT: &str = "gift_card_gift";
pub const DOWNLOADS: &str = "order_downloads";

/// Returns the emails for a saga command, to the shopper and to staff. `saga` is still in the state before the command.
pub fn for_command(saga: &Stored, step: &Step, command: &Command, shop: &Shop) -> Vec<Mail> {
    let is_transfer = saga.snapshot.waits_for_shopper() && saga.snapshot.payment_method == BANK_TRANSFER;
    let mut emails = Vec::from_iter(to_shopper(saga, step, command, shop, is_transfer));
    // Staff must know of a transfer before it is paid, to look for it in their account.
    let announces = if is_transfer { Command::RequestPayment } else { Command::Confirm };
    if *command == announces {
        let (occasion, language) = (saga.order_id.uuid(), shop.language(None));
        let to_staff =
            |to: &String| Mail::to_address(STAFF, occasion, to, language, json!({ "order_id": saga.order_id }));
        emails.extend(shop.staff_emails().iter().map(to_staff));
    }
    emails
}

/// Returns the emails with a gift card that an order bought or got as store credit. A gift without an address goes to
/// the buyer, who forwards it.
pub fn for_gift_card(saga: &Stored, issued: &GiftCardIssued, shop: &Shop) -> Vec<Mail> {
    let (checkout, card) = (&saga.snapshot, issued.gift_card_id);
    let email =
        |template, data| Mail::new(template, card.uuid(), checkout.user_id, shop.language(checkout.language), data);
    let line = checkout.lines.iter().find(|line| Some(line.line_key()) == issued.line_key);
    let has = |key: &str| line.is_some_and(|line| line.inputs.iter().any(|input| input.key == key));
    let (mut emails, mut data) = (Vec::new(), json!({ "order_id": saga.order_id, "gift_card_id": card }));
    let (has_address, has_text) = (has(GIFT_RECIPIENT_EMAIL), GIFT_TEXTS.into_iter().any(has));
    if has_address || !has_text {
        emails.push(occasions::following(
            email(GIFT_CARD, data.clone()),
            issued.refund_id.map(Occasion::Refund).as_slice(),
        ));
    }
    if has_address || has_text {
        data["line_key"] = json!(issued.line_key);
        emails.push(email(GIFT, data));
    }
    emails
}

/// Returns the email with an order's downloads: one for its checkout, and one for each edit that adds some.
pub fn downloads(order_id: OrderId, edit: Option<OrderEditId>, user: UserId, language: Language) -> Mail {
    let occasion = edit.map_or(order_id.uuid(), |edit| edit.0);
    Mail::new(DOWNLOADS, occasion, user, language, json!({ "order_id": order_id }))
}

fn about(template: &'static str, saga: &Stored, shop: &Shop) -> Mail {
    let language = shop.language(saga.snapshot.language);
    Mail::new(template, saga.order_id.uuid(), saga.snapshot.user_id, language, json!({ "order_id": saga.order_id }))
}

/// Failure and cancellation emails are sent only after all compensations complete.
fn to_shopper(saga: &Stored, step: &Step, command: &Command, shop: &Shop, is_transfer: bool) -> Option<Mail> {
    let email = |template| about(template, saga, shop);
    let is_by_staff = saga.snapshot.is_by_staff();
    let is_held = matches!(step.payment, Some(PaymentUpdate::Accepted { held: Some(_), .. }));
    match command {
        // The invoice follows the capture.
        Command::Confirm if is_held => Some(email(CONFIRMED)),
        Command::RequestPayment if is_transfer => Some(email(INSTRUCTIONS)),
        Command::RequestPayment => (is_by_staff && saga.snapshot.waits_for_shopper()).then(|| email(PAYMENT_LINK)),
        Command::ExtendReservation => Some(email(PROCESSING)),
        Command::Confirm => {
            let shipment = Reason::Shipment.occasion(shop).filter(|_| ships_at_confirmation(&saga.snapshot));
            Some(occasions::announcing(email(CONFIRMED), Reason::Confirmation.occasion(shop).or(shipment).as_slice()))
        }
        // To the shopper, this is still the same purchase.
        Command::EndCancelled if saga.cancel_reason.as_deref() == Some(CART_CHANGED) => None,
        Command::EndCancelled => {
            let mut cancelled = email(CANCELLED);
            // The last compensation reopens the cart, unless the order was paid.
            cancelled.data["was_paid"] = json!(!saga.state.pending().contains(&Compensation::Reopen));
            Some(occasions::announcing(cancelled, &[Occasion::Cancellation]))
        }
        // Only this transition knows the cause. The shared id keeps the failure email from being queued as well.
        Command::Fail => {
            let data = json!({ "order_id": saga.order_id, "by_staff": is_by_staff });
            match failure_while_waiting(saga)? {
                "EXPIRED" => Some(Mail { template: EXPIRED, data, ..email(FAILED) }),
                "PAYMENT_DECLINED" if is_by_staff => Some(Mail { data, ..email(FAILED) }),
                _ => None,
            }
        }
        // Staff see any other failure at once, and the customer has no cart to return to.
        Command::RollBack => (!is_by_staff).then(|| email(FAILED)),
        // Each parcel has its own email.
        Command::Place | Command::Ask(_) | Command::Ship | Command::Deliver => None,
    }
}

/// Returns the failure code of an order that was waiting for the shopper to pay.
fn failure_while_waiting(saga: &Stored) -> Option<&str> {
    let was_waiting = saga.state == State::InventoryReserved && saga.snapshot.waits_for_shopper();
    saga.failure.as_ref().filter(|_| was_waiting).map(|failure| failure.code.as_str())
}
