//! Order notification emails. An email is rendered from the order's state at send time, so the queued row stores
//! little more than the order id.

use std::sync::Arc;

use async_trait::async_trait;
use chrono::Utc;
use events::payment_method::BANK_TRANSFER;
use events::{Money, OrderId, UserId};
use mail::{Attachment, Due, Mail, Mailer, Recipient, Recipients};
use orders_client::{Order, PaymentMethodKind};
use payments_client::PaymentsApi;
use serde_json::{Value, json};
use service::{Caller, Error, TokenKeys};
use shop_settings::Shop;
use tokio_util::sync::CancellationToken;

use crate::links::{self, Links};
use crate::model::Stored;
use crate::saga::{Command, Compensation, State};
use crate::{Orders, SERVICE};

const CANCELLED: &str = "order_cancelled";
const INSTRUCTIONS: &str = "order_bank_transfer";
const FAILED: &str = "order_failed";
const STAFF: &str = "staff_new_order";

/// Returns the emails for a saga command, to the shopper and to staff. `saga` is still in the state before the command.
pub fn for_command(saga: &Stored, command: &Command, shop: &Shop) -> Vec<Mail> {
    let is_transfer = saga.snapshot.waits_for_shopper() && saga.snapshot.payment_method == BANK_TRANSFER;
    let mut emails = Vec::from_iter(to_shopper(saga, command, shop, is_transfer));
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

/// Failure and cancellation emails are sent only after all compensations complete.
fn to_shopper(saga: &Stored, command: &Command, shop: &Shop, is_transfer: bool) -> Option<Mail> {
    let email = |template: &'static str| {
        let language = shop.language(saga.snapshot.language);
        Mail::new(template, saga.order_id.uuid(), saga.snapshot.user_id, language, json!({ "order_id": saga.order_id }))
    };
    match command {
        Command::RequestPayment => is_transfer.then(|| email(INSTRUCTIONS)),
        Command::Confirm => Some(email("order_confirmed")),
        Command::EndCancelled => {
            let mut cancelled = email(CANCELLED);
            // The last compensation reopens the cart, unless the order was paid.
            cancelled.data["was_paid"] = json!(!saga.state.pending().contains(&Compensation::Reopen));
            Some(cancelled)
        }
        // Only this transition knows the cause. The shared id keeps the failure email from being queued as well.
        Command::Fail => has_expired_unpaid(saga).then(|| Mail { template: "order_expired", ..email(FAILED) }),
        Command::RollBack => Some(email(FAILED)),
        // Each parcel has its own email.
        Command::Place | Command::Ask(_) | Command::Ship | Command::Deliver => None,
    }
}

fn has_expired_unpaid(saga: &Stored) -> bool {
    saga.state == State::InventoryReserved
        && saga.snapshot.waits_for_shopper()
        && saga.failure.as_ref().is_some_and(|failure| failure.code == "EXPIRED")
}

/// Looks up the recipient and the data of an email when it is sent.
struct Sources {
    orders: Arc<Orders>,
    keys: TokenKeys,
    links: Arc<Links>,
    payments: Arc<dyn PaymentsApi>,
}

impl Sources {
    /// Returns what staff still have to send back of a bank transfer. The order's own ledger can lag behind this.
    async fn refund_due(&self, order: &Order) -> Result<Option<Money>, Error> {
        if order.payment_method_kind != PaymentMethodKind::BankTransfer {
            return Ok(None);
        }
        let caller = Caller::of_service(SERVICE, &self.keys)?;
        Ok(self.payments.payments_of_orders(&caller, &[order.id]).await?.pop().and_then(|payment| payment.refund_due))
    }
}

#[async_trait]
impl Recipients for Sources {
    async fn recipient(&self, user: UserId) -> Result<Option<Recipient>, Error> {
        Ok(self.links.customer(user).await?.map(|user| Recipient { name: user.called().to_owned(), email: user.email }))
    }

    async fn data(&self, email: &Due) -> Result<Option<Value>, Error> {
        // A withdrawal's emails carry their own data, and may name no order.
        if email.data["withdrawal"].is_object() {
            return Ok(Some(email.data.clone()));
        }
        let id: OrderId = serde_json::from_value(email.data["order_id"].clone()).map_err(Error::internal)?;
        let Some(order) = self.orders.by_id.find(id).await? else { return Ok(None) };
        if email.template == STAFF || email.template == crate::returns::emails::STAFF {
            let path = format!("/console/orders/{id}");
            let mut data = json!({ "number": order.number_or_short(), "console_path": path, "order": order });
            data["test"] = json!(order.test);
            crate::returns::emails::add_data(&self.orders, email, &mut data).await?;
            return Ok(Some(data));
        }
        if email.template == INSTRUCTIONS && order.bank_transfer.is_none() {
            // Paid or cancelled in the meantime.
            return Ok(None);
        }
        let Some(customer) = self.links.customer(order.user_id).await? else { return Ok(None) };
        // Browsers send a fragment neither to the server nor in `Referer`.
        let path = format!("/orders/{id}/view#token={}", links::sign(&self.keys, id, &customer.email, Utc::now()));
        let was_paid = email.data["was_paid"].as_bool().unwrap_or(true);
        let mut data =
            json!({ "number": order.number_or_short(), "order_path": path, "was_paid": was_paid, "order": order });
        if email.template == CANCELLED {
            data["refund_due"] = json!(self.refund_due(&order).await?);
        }
        data["test"] = json!(order.test);
        crate::refunds::add_email_data(&self.orders, email, &order, &mut data).await?;
        crate::returns::emails::add_data(&self.orders, email, &mut data).await?;
        if let Some(invoice) = email.data.get("invoice") {
            data["invoice"] = invoice.clone();
        }
        crate::fulfillments::email_data(&self.orders, email, &order, data).await
    }

    async fn attachment(&self, email: &Due) -> Result<Option<Attachment>, Error> {
        crate::invoices::emails::attachment(&self.orders, email).await
    }
}

/// Sends queued order emails until `shutdown`.
pub async fn deliver_emails(
    links: Arc<Links>,
    payments: Arc<dyn PaymentsApi>,
    mailer: Arc<Mailer>,
    shutdown: CancellationToken,
) {
    let database = links.orders.database.clone();
    let sources = Sources { orders: Arc::clone(&links.orders), keys: links.keys.clone(), links, payments };
    mail::deliver(SERVICE, database, Arc::new(sources), mailer, shutdown).await;
}
