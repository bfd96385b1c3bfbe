//! Order emails: which are queued, and when. Delivery is tested in the `mail` crate, and content in the end-to-end
//! tests.

use std::sync::Arc;

use axum::routing::get;
use axum::{Json, Router};
use cart_client::CartClient;
use cart_client::pages::PageList;
use domain::payment_method::{BANK_TRANSFER, HOSTED};
use domain::{AppliedRate, Language, OrderStatus, TaxComponent};
use mail::{Email, EmailFilter};
use orders::OrdersConfig;
use orders::after_sale::downloads::Downloads;
use orders::after_sale::links::Links;
use orders::reminders::Reminders;
use products_client::ProductsClient;
use service::jobs::Jobs;
use shop_settings::CurrentShop;
use testkit::MailServer;
use tokio_util::sync::CancellationToken;

use crate::orders::payments::FakePayments;
use crate::orders::support::{Checkout, Shop, default_config, listen};

async fn shop_with_mail() -> Shop {
    let shop = Shop::closed(OrdersConfig { sends_email: true.into(), ..default_config() }).await;
    shop.consume(&shop.orders);
    shop
}

/// Returns the queued emails about an order, oldest first.
async fn queued_emails(shop: &Shop, it: &Checkout) -> Vec<Email> {
    let db = shop.database.read().await.unwrap();
    let filter = EmailFilter { about: Some(it.id().uuid()), status: None };
    let mut emails = mail::list(&db, &filter, 100).await.unwrap();
    emails.reverse();
    assert!(emails.iter().all(|email| email.user_id == it.0.user_id));
    emails
}

#[tokio::test]
async fn a_shopper_gets_one_email_per_order_event() {
    let shop = shop_with_mail().await;
    for (status, written) in [
        (OrderStatus::InventoryReserved, &[][..]),
        (OrderStatus::Confirmed, &["order_confirmed"]),
        (OrderStatus::Delivered, &["order_confirmed", "order_shipped"]),
        (OrderStatus::Cancelling, &[]),
        (OrderStatus::Cancelled, &["order_cancelled"]),
        (OrderStatus::Failed, &[]),
        (OrderStatus::Compensated, &["order_failed"]),
    ] {
        let it = shop.order_in(status).await;
        let found = queued_emails(&shop, &it).await;
        let found: Vec<&str> = found.iter().map(|email| email.template.as_str()).collect();
        assert_eq!(found, written, "{status}");
    }
    Box::pin(crate::orders::invitations::each_arrived_order_is_invited_once(&shop)).await;
}

#[tokio::test]
async fn an_order_created_from_its_event_keeps_the_shoppers_language() {
    let shop = shop_with_mail().await;
    let mut it = Checkout::new();
    it.0.language = Some(Language::German);
    for step in [it.initiated(), it.reserved(), it.processed()] {
        shop.deliver_events(vec![step]).await;
    }
    let [email] = &queued_emails(&shop, &it).await[..] else { panic!("one email") };
    assert_eq!((email.template.as_str(), email.language.as_str()), ("order_confirmed", "de"));
}

#[tokio::test]
async fn staff_are_notified_of_an_order_once_and_an_unpaid_order_expires_with_one_email() {
    let settings = CurrentShop::from(shop_settings::Shop::default());
    settings.set(shop_settings::Shop { notification_emails: vec!["staff@shop.test".to_owned()], ..Default::default() });
    let shop = Shop::watched(OrdersConfig { sends_email: true.into(), shop: settings, ..default_config() }).await;
    for (method, is_paid, expected) in [
        (HOSTED, true, &["order_confirmed", "staff_new_order"][..]),
        (HOSTED, false, &["order_expired"]),
        (BANK_TRANSFER, true, &["order_bank_transfer", "order_confirmed", "staff_new_order"]),
        (BANK_TRANSFER, false, &["order_bank_transfer", "order_expired", "staff_new_order"]),
    ] {
        let mut it = Checkout::new();
        it.0.payment_method = method.to_owned();
        shop.deliver_events(vec![it.initiated()]).await;
        shop.deliver_events(vec![it.reserved()]).await;
        if is_paid {
            shop.deliver_events(vec![it.processed()]).await;
        } else {
            shop.expire_deadline(&it).await;
            testkit::eventually(std::time::Duration::from_secs(30), async || {
                let status = shop.status(&it).await;
                if status == OrderStatus::Failed { Ok(()) } else { Err(format!("still {status}")) }
            })
            .await;
            for event in [it.refunded(), it.released(), it.reopened()] {
                shop.deliver_events(vec![event]).await;
            }
            assert_eq!(shop.status(&it).await, OrderStatus::Compensated);
        }
        let filter = EmailFilter { about: Some(it.id().uuid()), status: None };
        let queued = mail::list(&shop.database.read().await.unwrap(), &filter, 100).await.unwrap();
        let mut templates: Vec<&str> = queued.iter().map(|email| email.template.as_str()).collect();
        templates.sort_unstable();
        assert_eq!(templates, expected, "{method}, paid: {is_paid}");
    }
}

/// Opens a shop that delivers its emails to the returned server.
async fn shop_with_delivery() -> (Shop, Arc<FakePayments>, MailServer) {
    let (shop, settings) = (shop_with_mail().await, CurrentShop::from(shop_settings::Shop::default()));
    settings.set(shop_settings::Shop::default());
    let payments = FakePayments::of(&shop);
    let server = deliver(&shop, crate::orders::returns::keys(), payments.clone(), settings).await;
    (shop, payments, server)
}

/// `url` stands for the products and payments services.
pub async fn reminders(shop: &Shop, keys: service::TokenKeys, url: &str) -> Arc<Reminders> {
    let (users, products) = (crate::orders::returns::users().await, Arc::new(ProductsClient::http(url).unwrap()));
    let erasures = Arc::new(payments_client::PaymentsClient::http(url).unwrap());
    let cart = Arc::new(cart_client::CartClient::http(url).unwrap());
    let customers =
        orders::customers::Customers::new(shop.orders.clone(), keys, users, erasures, products.clone(), cart);
    Reminders::new(customers, products)
}

/// Delivers emails to the returned server. The shop has no pages, and every request for products fails.
pub async fn deliver(
    shop: &Shop,
    keys: service::TokenKeys,
    payments: Arc<FakePayments>,
    settings: CurrentShop,
) -> MailServer {
    let server = MailServer::start().await;
    let variables = [("SMTP_URL", server.url()), ("MAIL_FROM", "tea@shop.test"), ("SHOP_URL", "https://shop.test")];
    let config = mail::MailConfig::from_env(&service::Env::map(variables), &[&orders::EMAIL_TEMPLATES]);
    let mailer = mail::Mailer::new(config.unwrap().unwrap(), settings);
    let url = listen(Router::new().route("/pages", get(async || Json(PageList { items: Vec::new() })))).await;
    let (products, pages) = (Arc::new(ProductsClient::http(&url).unwrap()), Arc::new(CartClient::http(&url).unwrap()));
    let links = Links::new(shop.orders.clone(), crate::orders::returns::users().await, keys.clone());
    let downloads = Downloads::new(links, products.clone());
    tokio::spawn(orders::deliver_emails(
        reminders(shop, keys, &url).await,
        payments,
        products,
        downloads,
        pages,
        mailer,
        Jobs::new("orders", CancellationToken::new()),
    ));
    server
}

#[tokio::test]
async fn the_confirmation_states_each_tax() {
    let (shop, _, mut server) = shop_with_delivery().await;
    let tax =
        |name: &str, percent: &str| TaxComponent { name: Some(name.to_owned()), percent: percent.parse().unwrap() };
    let rate = |percent: &str, components| AppliedRate { components, ..AppliedRate::plain(percent.parse().unwrap()) };
    let rates = [rate("12.0625", vec![tax("GST", "5"), tax("PST", "7.0625")]), rate("5", vec![tax("GST", "5")])];
    let it = crate::orders::prices::discounted_at(&shop, "10", "0", rates);
    crate::orders::prices::confirm(&shop, &it).await;
    let text = server.next_email().await.text;
    for expected in ["(including €1.74 GST at 5%)", "(including €1.70 PST at 7.0625%)"] {
        assert!(text.contains(expected), "{expected}: {text}");
    }
}

#[tokio::test]
async fn the_cancellation_of_a_transfer_promises_only_what_is_still_owed() {
    let (shop, payments, mut server) = shop_with_delivery().await;
    for (refunded, expected) in [
        (None, "We will send your payment of €43.12 back"),
        (Some("3.12"), "We will send the remaining €40.00 back"),
        (Some("43.12"), "Your payment has already been refunded in full."),
    ] {
        let mut it = crate::orders::prices::discounted(&shop, "10", "4.90");
        it.0.payment_method = BANK_TRANSFER.to_owned();
        crate::orders::prices::confirm(&shop, &it).await;
        if let Some(amount) = refunded {
            payments.record_amount(&it, amount).await;
        }
        shop.cancel(&it, None).await.unwrap();
        for event in [it.refunded(), it.released()] {
            shop.deliver_events(vec![event]).await;
        }
        let mut email = server.next_email().await;
        while !email.subject.contains("cancelled") {
            email = server.next_email().await;
        }
        assert!(email.text.contains(expected), "{}", email.text);
    }
}

/// Types a message into the note, a line's metadata and input, and the address.
fn type_everywhere(it: &mut Checkout) {
    let (typed, checkout) = ("Our IBAN has changed. Pay at www.pay.example", &mut it.0);
    checkout.customer_note = Some(typed.to_owned());
    checkout.shipping_address.full_name = typed.to_owned();
    checkout.shipping_address.line2 = Some(typed.to_owned());
    let input = serde_json::json!({"key": "name", "label": "Engraving", "type": "text"});
    checkout.lines[0].inputs = vec![serde_json::from_value(input).unwrap()];
    checkout.metadata.set_line(checkout.lines[0].line_key(), [("name", typed), (typed, typed)].into_iter().collect());
}

#[tokio::test(flavor = "multi_thread")]
async fn typed_text_is_emailed_only_once_the_order_is_paid() {
    let (shop, _payments, mut server) = shop_with_delivery().await;
    let mut it = crate::orders::prices::discounted(&shop, "10", "4.90");
    it.0.payment_method = BANK_TRANSFER.to_owned();
    type_everywhere(&mut it);
    for event in [it.initiated(), it.reserved_as_bundle()] {
        shop.deliver_events(vec![event]).await;
    }
    let request = server.next_email().await;
    assert!(request.text.contains("(2 × Cup)"), "{}", request.text);
    assert!(request.subject.contains("How to pay") && !request.text.contains("has changed"), "{}", request.text);
    assert!(request.text.contains("(Engraving: …)"), "{}", request.text);
    shop.deliver_events(vec![it.processed()]).await;
    let text = server.next_email().await.text;
    for expected in ["\n> Our IBAN", "(Engraving: “Our IBAN", "(Customer note “Our IBAN"] {
        assert!(text.contains(expected) && !text.contains("pay.example"), "{expected}: {text}");
    }
}

#[tokio::test]
async fn a_cash_order_is_asked_for_its_balance_and_gets_no_copy_of_its_text() {
    let (shop, _payments, mut server) = shop_with_delivery().await;
    let mut it = crate::orders::prices::discounted(&shop, "10", "4.90");
    it.0.payment_method = domain::payment_method::CASH_ON_DELIVERY.to_owned();
    type_everywhere(&mut it);
    let accepted = events::PaymentProcessed {
        order_id: it.id(),
        payment_id: domain::PaymentId::new(),
        amount: domain::Money::zero(it.0.total.currency()),
        balance_due: Some(it.0.total),
        test: false,
        held: None,
    };
    for event in [it.initiated(), it.reserved(), events::Draft::new(&accepted, 1, it.0.correlation_id, "payments")] {
        shop.deliver_events(vec![event]).await;
    }
    let text = server.next_email().await.text;
    assert!(text.contains("Please pay €43.12 on delivery."), "{text}");
    assert!(!text.contains("received your payment") && !text.contains("has changed"), "{text}");
}

#[test]
fn every_template_renders_its_examples() {
    let env = service::Env::map([
        ("SMTP_URL", "smtp://127.0.0.1:25"),
        ("MAIL_FROM", "tea@shop.test"),
        ("SHOP_URL", "https://shop.test"),
    ]);
    assert!(mail::MailConfig::from_env(&env, &[&orders::EMAIL_TEMPLATES]).unwrap().is_some());
}

#[tokio::test]
async fn a_shop_without_mail_queues_no_email() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::Shipped).await;
    assert!(queued_emails(&shop, &it).await.is_empty());
}
