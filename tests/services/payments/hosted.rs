//! The test provider's hosted page, orders of 0.00, and live mode.

use payments::{PaymentsConfig, Providers};
use payments_client::PaymentStatus;
use payments_client::hosted::{HostedPaymentsApi, TestPageStatus};
use service::Role;

use crate::payments::support::{Order, Shop, admin, caller, euro, fast_polling, test_provider};

async fn token_of(shop: &Shop, order: &Order) -> String {
    shop.open_page(order).await.strip_prefix("/test-payments/").unwrap().to_owned()
}

#[tokio::test]
async fn a_test_page_waits_quietly_and_is_paid_once() {
    let shop = Shop::open().await;
    shop.stop_polling().await;
    let order = Order { email: Some("ada@reader.test".to_owned()), ..Order::new("hosted", "12.50") };
    let token = token_of(&shop, &order).await;
    let page = shop.service.test_page(&admin(), &token).await.unwrap();
    assert_eq!((page.status, page.amount), (TestPageStatus::Open, euro("12.50")));
    let row = shop.owner.query_one("SELECT attempts, email FROM payments.payments", &[]).await.unwrap();
    assert_eq!((row.get::<_, i32>(0), row.get::<_, Option<&str>>(1)), (0, None));
    assert!(shop.events_of(&order).await.is_empty());

    let stranger = caller(domain::UserId::new(), Role::User);
    assert_eq!(shop.service.check_payment(&stranger, order.id).await.unwrap_err().code, "payment_not_found");
    for unknown in ["0123456789abcdef0123456789abcdef", "short"] {
        assert_eq!(shop.service.pay_test_page(&stranger, unknown).await.unwrap_err().code, "test_page_not_found");
    }
    for _ in 0..3 {
        assert_eq!(shop.service.pay_test_page(&stranger, &token).await.unwrap().status, TestPageStatus::Paid);
    }
    shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    assert_eq!((shop.net(&order).await.as_str(), shop.shown(&order).await.payment_url), ("12.50", None));
    shop.close().await;
}

#[tokio::test]
async fn a_cancelled_test_page_expires_and_cannot_be_paid() {
    let shop = Shop::open().await;
    shop.stop_polling().await;
    let order = Order::new("hosted", "5.00");
    let token = token_of(&shop, &order).await;
    shop.request_refund(&order).await;
    assert_eq!(shop.wait_for_event(&order, "PaymentRefunded", 1).await["complete"], true);
    assert_eq!(shop.service.pay_test_page(&admin(), &token).await.unwrap().status, TestPageStatus::Expired);
    assert_eq!(shop.net(&order).await, "0.00");
    shop.close().await;
}

#[tokio::test]
async fn a_live_shop_refuses_the_test_provider_even_after_a_restart_without_settings() {
    let config = fast_polling();
    let settings = config.shop.clone();
    let shop = Shop::open_with(config, |provider| provider).await;
    let open = Order::new("hosted", "5.00");
    let token = token_of(&shop, &open).await;
    for (live, pay_at_pickup, is_problem) in [(false, false, false), (true, true, false), (true, false, true)] {
        settings.set(shop_settings::Shop { live, pay_at_pickup, ..shop_settings::Shop::default() });
        assert_eq!(payments::missing_method(&shop.service).is_some(), is_problem, "a live shop needs a payment method");
    }
    assert_eq!(shop.service.pay_test_page(&admin(), &token).await.unwrap_err().code, "test_page_not_found");
    assert_eq!(shop.wait_for_event(&open, "PaymentFailed", 1).await["code"], "PAYMENT_UNAVAILABLE");

    let cached = shop_settings::CurrentShop::cached(shop_settings::Shop::clone(&settings.get()));
    let restarted = PaymentsConfig { shop: cached, ..fast_polling() };
    let shop = Shop::open_on(shop.close().await, restarted, |database| Providers::new(test_provider(database))).await;
    for method in ["pm_card_visa", "hosted"] {
        let order = Order::new(method, "5.00");
        shop.request(&order).await;
        assert_eq!(shop.wait_for_event(&order, "PaymentFailed", 1).await["code"], "PAYMENT_UNAVAILABLE", "{method}");
        assert!(!shop.shown(&order).await.test, "{method}");
        assert_eq!(shop.net(&order).await, "0.00");
    }
    for method in ["none", "hosted", "bank_transfer", "pm_card_visa"] {
        let free = Order::new(method, "0.00");
        shop.request(&free).await;
        shop.wait_for_event(&free, "PaymentProcessed", 1).await;
        assert!(!shop.shown(&free).await.test, "a free order is a real one: {method}");
        assert_eq!(shop.shown(&free).await.status, PaymentStatus::Captured, "{method}");
        assert!(shop.provider_charges(&free).await.is_empty(), "no provider is called for {method}");
    }
    shop.close().await;
}
