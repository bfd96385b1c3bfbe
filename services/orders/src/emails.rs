//! The recipients, data and attachments of order emails, which are read at send time.

mod dispatch;
mod images;
mod legal;
pub(crate) mod repository;

use std::sync::Arc;

use cart_client::pages::PagesApi;
use chrono::NaiveDate;
use database::{Batcher, Lookup};
use domain::{FieldType, GIFT_RECIPIENT_EMAIL, Money, OrderId, UserId, payment_method};
use mail::{Attachment, Dispatch, Due, Mailer, REMINDER, Recipient, Recipients, UNSUBSCRIBE_URL};
use orders_client::{Order, PaymentMethodKind, carriers};
use payments_client::PaymentsApi;
use payments_client::accounts::account_of;
use payments_client::hosted::MANUAL_PROVIDER;
use products_client::ProductsApi;
use serde_json::{Value, json};
use service::jobs::Jobs;
use service::{Caller, Error, TokenKeys, async_methods, email_address};
use shop_settings::Shop;
use users_client::User;

use self::dispatch::Correspondence;
use self::images::Images;
use self::legal::LegalTexts;
use crate::accounting::invoices;
use crate::after_sale::downloads::Downloads;
use crate::after_sale::{fulfillments, holds, links, refunds, returns};
use crate::checkout::emails::{
    CANCELLED, CONFIRMED, DOWNLOADS, EXPIRED, FAILED, GIFT, GIFT_CARD, INSTRUCTIONS, PAYMENT_LINK, PROCESSING, STAFF,
};
use crate::customers::Customers;
use crate::customers::erasure::DELETED;
use crate::record::model::REVIEW_INVITATION;
use crate::record::occasions::ANNOUNCES;
use crate::record::typed_text;
use crate::reminders::Reminders;
use crate::{Orders, SERVICE, reviews};

struct Sources {
    orders: Arc<Orders>,
    keys: TokenKeys,
    customers: Batcher<UserId, Option<Recipient>, Error>,
    correspondence: Lookup<OrderId, Correspondence, Error>,
    downloads: Arc<Downloads>,
    images: Images,
    legal: LegalTexts,
    reminders: Arc<Reminders>,
    mailer: Arc<Mailer>,
    payments: Arc<dyn PaymentsApi>,
}

impl Sources {
    /// Returns the template data of an email about this order; `None` if the email is obsolete.
    async fn order_data(&self, email: &Due, order: &Order) -> Result<Option<Value>, Error> {
        let id = order.id;
        if email.template == STAFF || email.template == returns::emails::STAFF {
            let path = format!("/console/orders/{id}");
            let mut data = json!({ "number": order.number_or_short(), "console_path": path, "order": order });
            data["test"] = json!(order.test);
            returns::emails::add_data(&self.orders, email, &mut data).await?;
            return Ok(Some(data));
        }
        if [INSTRUCTIONS, PAYMENT_LINK].contains(&email.template.as_str()) && !order.awaiting_payment
            || email.template == PROCESSING && !order.payment_processing
        {
            // Paid or cancelled in the meantime.
            return Ok(None);
        }
        let Some(customer) = self.recipient(order.user_id).await? else { return Ok(None) };
        let path = links::path(&self.keys, id, &customer.email);
        let was_paid = email.data["was_paid"].as_bool().unwrap_or(true);
        let mut data =
            json!({ "number": order.number_or_short(), "order_path": path, "was_paid": was_paid, "order": order });
        if [CANCELLED, EXPIRED, FAILED].contains(&email.template.as_str()) {
            self.add_repayment(order, &mut data).await?;
        }
        if email.template == REVIEW_INVITATION {
            let products = Box::pin(reviews::invited(&self.reminders.customers, order)).await?;
            if products.is_empty() {
                return Ok(None);
            }
            data["products"] = json!(products);
        }
        if email.template == DOWNLOADS {
            let downloads = Box::pin(self.downloads.of(order)).await?;
            if downloads.is_empty() {
                return Ok(None);
            }
            data["downloads"] = json!(downloads);
        }
        if order.balance_due.is_some() {
            let shop = self.orders.config.shop.get();
            data["transfer"] =
                json!({ "instructions": shop.translate(Some(email.language), &shop.bank_transfer.instructions) });
        }
        data["test"] = json!(order.test);
        data["by_staff"] = json!(email.data["by_staff"] == true);
        refunds::add_email_data(&self.orders, email, order, &mut data).await?;
        returns::emails::add_data(&self.orders, email, &mut data).await?;
        if let Some(invoice) = email.data.get("invoice") {
            data["invoice"] = invoice.clone();
        }
        fulfillments::email_data(&self.orders, email, order, data).await
    }

    /// Adds where the money of an ended order goes. The order's own ledger can lag behind this.
    async fn add_repayment(&self, order: &Order, data: &mut Value) -> Result<(), Error> {
        data["refund_due"] = Value::Null;
        let is_split = order.gift_card_total.is_some()
            || order.edited
            || order.has_store_credit
            || payment_method::is_pay_later(order.payment_method_name());
        let was_held = order.payment_method_name() == payment_method::HOSTED
            && holds::was_held(&self.orders.database.read().await?, order.id).await?;
        if !is_split && !was_held && order.payment_method_kind != PaymentMethodKind::BankTransfer {
            return Ok(());
        }
        let payments = self.payments.payments_of_orders(&Caller::of_service(SERVICE, &self.keys)?, &[order.id]).await?;
        if !is_split && account_of(&payments).is_none() {
            data["refund_due"] = json!(payments.first().and_then(|payment| payment.refund_due));
            return Ok(());
        }
        // An expiry is emailed before its refunds are requested.
        let (mut by_hand, mut gift_cards, mut online) = (0, false, false);
        for payment in payments.iter().filter(|payment| payment.processing || !payment.captured.is_zero()) {
            match payment.provider.as_str() {
                MANUAL_PROVIDER => by_hand += payment.captured.minor() - payment.refunded.minor(),
                payment_method::GIFT_CARD => gift_cards = true,
                _ => online = true,
            }
        }
        if by_hand > 0 {
            data["refund_due"] = json!(Money::from_minor(by_hand, order.total.currency()).map_err(Error::internal)?);
        }
        let released = payments.iter().any(|payment| payment.hold.is_some() && payment.captured.is_zero());
        data["repayment"] = json!({ "gift_cards": gift_cards, "online": online, "released": released });
        Ok(())
    }
}

#[async_methods]
impl Recipients for Sources {
    async fn recipient(&self, user: UserId) -> Result<Option<Recipient>, Error> {
        self.customers.submit(user).await
    }

    async fn address(&self, email: &Due) -> Result<Option<String>, Error> {
        if email.data[REMINDER].is_string() {
            return self.reminders.address(email).await;
        }
        let inputs = self.orders.gift_inputs(email).await?;
        let recipient = inputs.get(GIFT_RECIPIENT_EMAIL).and_then(|address| email_address::parse(address).ok());
        if recipient.is_some() || ![GIFT_CARD, GIFT].contains(&email.template.as_str()) || email.user_id.uuid().is_nil()
        {
            return Ok(recipient);
        }
        let Some(customer) = self.reminders.customers.users(&[email.user_id]).await?.pop() else { return Ok(None) };
        Box::pin(self.orders.previous_holder(email, &customer)).await
    }

    fn sends_reminders(&self) -> bool {
        self.reminders.is_on()
    }

    async fn dispatch(&self, email: &Due) -> Result<Dispatch, Error> {
        let order = email.data["order_id"].as_str().and_then(|id| id.parse::<OrderId>().ok());
        let stands_alone =
            email.user_id.uuid().is_nil() || email.template == CONFIRMED && email.data[ANNOUNCES].is_null();
        let correspondence = match order.filter(|_| !stands_alone) {
            Some(order) => self.correspondence.find(order).await?,
            None => None,
        };
        let mut decision = correspondence.map_or_else(|| dispatch::at_once(email), |it| it.dispatch(email));
        // A code that stays with a previous address is sent alone.
        if let Dispatch::Send(enclosed) = &mut decision
            && let Some(code) = enclosed.iter().find(|it| it.template == GIFT_CARD)
            && self.address(code).await?.is_some()
        {
            enclosed.retain(|it| it.template != GIFT_CARD);
        }
        Ok(decision)
    }

    async fn data(&self, email: &Due) -> Result<Option<Value>, Error> {
        // The emails of a form carry their own data, and may name no order.
        if email.data["withdrawal"].is_object() || email.data["form"].is_object() {
            return Ok(Some(email.data.clone()));
        }
        if email.template == GIFT_CARD || email.template == GIFT {
            return self.orders.gift_card_email(email).await;
        }
        if email.template == DELETED {
            return Box::pin(self.reminders.customers.deletion_email(email)).await.map(Some);
        }
        let mut reminder = None;
        if email.data[REMINDER].is_string() {
            reminder = Box::pin(self.reminders.email_data(email, &self.mailer.backend_url())).await?;
            if reminder.is_none() || email.data["order_id"].is_null() {
                return Ok(reminder);
            }
        }
        let id: OrderId = json::from_value(email.data["order_id"].clone()).map_err(Error::internal)?;
        let Some(mut order) = self.orders.by_id.find(id).await? else { return Ok(None) };
        let shop = self.orders.config.shop.get();
        let text_withheld = withholds_text(&email.template, &order);
        let address_withheld = text_withheld && typed_text::withhold(&mut order, &shop);
        if address_withheld && email.data["invoice"].is_object() {
            // The document must state the address. It stays on the order page.
            return Ok(None);
        }
        let Some(mut data) = self.order_data(email, &order).await? else { return Ok(None) };
        self.images.add(&order, self.orders.config.shop.get().foreign_language(Some(email.language)), &mut data).await;
        add_tracking_urls(&mut data);
        if let Some(mut reminder) = reminder {
            data[UNSUBSCRIBE_URL] = reminder[UNSUBSCRIBE_URL].take();
        }
        data["fields"] = custom_fields(&shop, email, &order);
        data["text_withheld"] = json!(text_withheld);
        data["address_withheld"] = json!(address_withheld);
        Ok(Some(data))
    }

    async fn attachments(&self, email: &Due, data: &Value) -> Result<Vec<Attachment>, Error> {
        if email.template == CONFIRMED {
            let version = json::from_value(data["order"]["terms_version"].clone()).map_err(Error::internal)?;
            return self.legal.attachments(version, email.language).await;
        }
        invoices::emails::attachment(&self.orders, email).await.map(Vec::from_iter)
    }
}

/// Returns whether an email leaves out the free text of its order.
fn withholds_text(template: &str, order: &Order) -> bool {
    match template {
        // Only an order that staff entered gets a payment link.
        STAFF | returns::emails::STAFF | PAYMENT_LINK => false,
        INSTRUCTIONS | PROCESSING => true,
        _ => !typed_text::is_paid(order),
    }
}

/// Returns an order's custom fields. A date also gets `time`, its noon in the shop's time zone, for the `date` filter.
fn custom_fields(shop: &Shop, email: &Due, order: &Order) -> Value {
    let noon =
        |day: &str| day.parse::<NaiveDate>().ok()?.and_hms_opt(12, 0, 0)?.and_local_timezone(shop.time_zone).earliest();
    let entries = shop.order_fields(Some(email.language), &order.metadata).into_iter().map(|field| {
        let mut entry = json!(field);
        entry["time"] = json!(noon(field.value).filter(|_| field.kind == FieldType::Date).map(|at| at.to_utc()));
        entry
    });
    entries.collect()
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

/// Returns a batcher that finds the recipients of many emails with one request. An erased user has none.
fn recipients(customers: Arc<Customers>) -> Batcher<UserId, Option<Recipient>, Error> {
    Batcher::new(move |ids: Vec<UserId>, _| {
        let customers = Arc::clone(&customers);
        Box::pin(async move {
            let mut users = customers.users(&ids).await?;
            users.retain(|user| !user.email.is_empty());
            let recipient = |user: &User| Recipient { name: user.called().to_owned(), email: user.email.clone() };
            Ok(ids.iter().map(|id| Some(Ok(users.iter().find(|user| user.id == *id).map(recipient)))).collect())
        })
    })
}

/// Sends queued order emails until shutdown.
pub async fn deliver_emails(
    reminders: Arc<Reminders>,
    payments: Arc<dyn PaymentsApi>,
    products: Arc<dyn ProductsApi>,
    downloads: Arc<Downloads>,
    pages: Arc<dyn PagesApi>,
    mailer: Arc<Mailer>,
    jobs: Jobs,
) {
    let customers = Arc::clone(&reminders.customers);
    let database = customers.database().clone();
    let sources = Sources {
        orders: Arc::clone(&customers.orders),
        keys: customers.keys.clone(),
        correspondence: Lookup::new(database.clone(), |db, ids| Box::pin(repository::correspondence(db, ids))),
        downloads,
        images: Images::new(products),
        legal: LegalTexts::new(Arc::clone(&customers.orders), pages, Arc::clone(&mailer)),
        customers: recipients(customers),
        payments,
        reminders,
        mailer: Arc::clone(&mailer),
    };
    mail::deliver(SERVICE, database, Arc::new(sources), mailer, jobs).await;
}
