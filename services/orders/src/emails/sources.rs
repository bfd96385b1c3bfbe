//! The recipients, data and attachments of order emails, which are read at send time.

use std::sync::Arc;

use async_trait::async_trait;
use cart_client::pages::PagesApi;
use chrono::Utc;
use database::Batcher;
use events::{Money, OrderId, UserId};
use mail::{Attachment, Due, Mailer, Recipient, Recipients};
use orders_client::{Order, PaymentMethodKind};
use payments_client::PaymentsApi;
use products_client::ProductsApi;
use serde_json::{Value, json};
use service::{Caller, Error, TokenKeys};
use tokio_util::sync::CancellationToken;
use users_client::User;

use super::images::Images;
use super::legal::LegalTexts;
use super::{CANCELLED, CONFIRMED, INSTRUCTIONS, PAYMENT_LINK, STAFF, carriers};
use crate::links::{self, Links};
use crate::{Orders, SERVICE};

struct Sources {
    orders: Arc<Orders>,
    keys: TokenKeys,
    customers: Batcher<UserId, Option<Recipient>, Error>,
    images: Images,
    legal: LegalTexts,
    payments: Arc<dyn PaymentsApi>,
}

impl Sources {
    /// Returns the template data of an email about this order; `None` if the email is obsolete.
    async fn order_data(&self, email: &Due, order: &Order) -> Result<Option<Value>, Error> {
        let id = order.id;
        if email.template == STAFF || email.template == crate::returns::emails::STAFF {
            let path = format!("/console/orders/{id}");
            let mut data = json!({ "number": order.number_or_short(), "console_path": path, "order": order });
            data["test"] = json!(order.test);
            crate::returns::emails::add_data(&self.orders, email, &mut data).await?;
            return Ok(Some(data));
        }
        if [INSTRUCTIONS, PAYMENT_LINK].contains(&email.template.as_str()) && !order.awaiting_payment {
            // Paid or cancelled in the meantime.
            return Ok(None);
        }
        let Some(customer) = self.recipient(order.user_id).await? else { return Ok(None) };
        // Browsers send a fragment neither to the server nor in `Referer`.
        let path = format!("/orders/{id}/view#token={}", links::sign(&self.keys, id, &customer.email, Utc::now()));
        let was_paid = email.data["was_paid"].as_bool().unwrap_or(true);
        let mut data =
            json!({ "number": order.number_or_short(), "order_path": path, "was_paid": was_paid, "order": order });
        if email.template == CANCELLED {
            data["refund_due"] = json!(self.refund_due(order).await?);
        }
        data["test"] = json!(order.test);
        data["by_staff"] = json!(email.data["by_staff"] == true);
        crate::refunds::add_email_data(&self.orders, email, order, &mut data).await?;
        crate::returns::emails::add_data(&self.orders, email, &mut data).await?;
        if let Some(invoice) = email.data.get("invoice") {
            data["invoice"] = invoice.clone();
        }
        crate::fulfillments::email_data(&self.orders, email, order, data).await
    }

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
        self.customers.submit(user).await
    }

    async fn data(&self, email: &Due) -> Result<Option<Value>, Error> {
        // The emails of a form carry their own data, and may name no order.
        if email.data["withdrawal"].is_object() || email.data["form"].is_object() {
            return Ok(Some(email.data.clone()));
        }
        let id: OrderId = serde_json::from_value(email.data["order_id"].clone()).map_err(Error::internal)?;
        let Some(order) = self.orders.by_id.find(id).await? else { return Ok(None) };
        let Some(mut data) = self.order_data(email, &order).await? else { return Ok(None) };
        self.images.add(&order, &mut data).await;
        add_tracking_urls(&mut data);
        Ok(Some(data))
    }

    async fn attachments(&self, email: &Due, data: &Value) -> Result<Vec<Attachment>, Error> {
        if email.template == CONFIRMED {
            let version = serde_json::from_value(data["order"]["terms_version"].clone()).map_err(Error::internal)?;
            return self.legal.attachments(version).await;
        }
        crate::invoices::emails::attachment(&self.orders, email).await.map(Vec::from_iter)
    }
}

/// Adds the carrier's page to tracking details that have no URL.
fn add_tracking_urls(data: &mut Value) {
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let country = text(&data["order"]["shipping_address"]["country_code"]);
    for path in ["/order/tracking", "/parcel/tracking"] {
        if let Some(tracking) = data.pointer_mut(path).filter(|tracking| tracking["url"].is_null())
            && let Some(url) = carriers::tracking_url(&text(&tracking["carrier"]), &text(&tracking["number"]), &country)
        {
            tracking["url"] = url.into();
        }
    }
}

/// Returns a batcher that finds the recipients of many emails with one request. A closed account has none.
fn customers(links: Arc<Links>) -> Batcher<UserId, Option<Recipient>, Error> {
    Batcher::new(move |ids: Vec<UserId>, _| {
        let links = Arc::clone(&links);
        Box::pin(async move {
            let users = links.users.users_by_ids(&Caller::of_service(SERVICE, &links.keys)?, &ids).await?;
            let recipient = |user: &User| Recipient { name: user.called().to_owned(), email: user.email.clone() };
            Ok(ids.iter().map(|id| Some(Ok(users.iter().find(|user| user.id == *id).map(recipient)))).collect())
        })
    })
}

/// Sends queued order emails until `shutdown`.
pub async fn deliver_emails(
    links: Arc<Links>,
    payments: Arc<dyn PaymentsApi>,
    products: Arc<dyn ProductsApi>,
    pages: Arc<dyn PagesApi>,
    mailer: Arc<Mailer>,
    shutdown: CancellationToken,
) {
    let database = links.orders.database.clone();
    let sources = Sources {
        orders: Arc::clone(&links.orders),
        keys: links.keys.clone(),
        images: Images::new(products),
        legal: LegalTexts::new(Arc::clone(&links.orders), pages, mailer.shop_url().to_owned()),
        customers: customers(links),
        payments,
    };
    mail::deliver(SERVICE, database, Arc::new(sources), mailer, shutdown).await;
}
