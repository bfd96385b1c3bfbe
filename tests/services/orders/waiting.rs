//! Orders that wait for a hosted payment or a bank transfer.

use chrono::{DateTime, Utc};
use domain::OrderStatus;
use events::CartCheckoutInitiated;
use orders_client::{OrderFilter, OrdersApi, PaymentMethodKind, PlaceOrder};
use payments_client::hosted::{PaymentApp, ProviderStatus, StripeStatus};
use service::PageQuery;
use shop_settings::BankTransfer;
use testkit::eventually;

use crate::orders::support::{Checkout, SOON, Shop, default_config};

async fn waiting(shop: &Shop, method: &str, transfer_days: Option<u32>) -> Checkout {
    let checkout = CartCheckoutInitiated { payment_method: method.to_owned(), transfer_days, ..Checkout::new().0 };
    let it = shop.cart_of(Checkout(checkout));
    assert!(!shop.place(&it).await.awaiting_payment, "its stock is not reserved yet");
    shop.deliver_events(vec![it.initiated()]).await;
    shop.deliver_events(vec![it.reserved()]).await;
    it
}

#[tokio::test]
async fn a_bank_transfer_waits_for_its_days_and_then_expires() {
    let config = default_config();
    let bank_transfer = BankTransfer { enabled: true, days: 7, instructions: "IBAN DE02".to_owned() };
    config.shop.set(shop_settings::Shop { bank_transfer, ..Default::default() });
    let shop = Shop::watched(config).await;
    let it = waiting(&shop, "bank_transfer", Some(3)).await;

    let order = shop.order(&it).await;
    assert_eq!((order.payment_method_kind, order.awaiting_payment), (PaymentMethodKind::BankTransfer, true));
    let transfer = order.bank_transfer.clone().unwrap();
    assert_eq!((transfer.instructions.as_str(), transfer.amount), ("IBAN DE02", order.total));
    assert_eq!((Some(transfer.reference), Some(transfer.due_at)), (order.number.clone(), order.payment_due_at));
    assert!((71..=72).contains(&(transfer.due_at - Utc::now()).num_hours()), "the days agreed at checkout");
    let published = shop.events_of(&it).await;
    assert_eq!(published[0].1["payload"]["payment_wait_s"], 3 * 86_400);
    assert_eq!(published[1].1["payload"]["order_number"].as_str(), order.number.as_deref());
    let due_at: DateTime<Utc> = serde_json::from_value(published[1].1["payload"]["due_at"].clone()).unwrap();
    assert_eq!(due_at, transfer.due_at);

    shop.expire_deadline(&it).await;
    let expired = eventually(SOON, || async {
        let order = shop.order(&it).await;
        if order.status == OrderStatus::Failed { Ok(order) } else { Err(format!("{:?}", order.status)) }
    })
    .await;
    assert_eq!(expired.failure_code.as_deref(), Some("EXPIRED"));
    assert_eq!((expired.awaiting_payment, expired.payment_due_at, expired.bank_transfer), (false, None, None));
    assert_eq!(shop.saga(&it).await.saga.owed, ["REFUND", "RELEASE", "REOPEN"]);
}

#[tokio::test]
async fn staff_list_and_count_the_waiting_orders_until_they_are_cancelled() {
    let shop = Shop::open().await;
    let (hosted, card) = (waiting(&shop, "hosted", None).await, waiting(&shop, "pm_card_visa", None).await);
    let client = shop.client().await;
    for (awaiting, expected) in [(true, &hosted), (false, &card)] {
        for recipient in [None, Some("Ada".to_owned())] {
            let filter = OrderFilter { awaiting_payment: Some(awaiting), recipient, ..OrderFilter::default() };
            let found = client.orders(&shop.admin, filter, PageQuery::default()).await.unwrap().items;
            assert_eq!(found.iter().map(|order| order.id).collect::<Vec<_>>(), [expected.id()]);
        }
    }
    assert_eq!(client.count_awaiting_payment(&shop.admin).await.unwrap().count, 1);
    let minutes = (shop.order(&hosted).await.payment_due_at.unwrap() - Utc::now()).num_minutes();
    assert!((28..=30).contains(&minutes), "{minutes}");

    assert!(!shop.cancel(&hosted, None).await.unwrap().awaiting_payment);
    assert_eq!(client.count_awaiting_payment(&shop.admin).await.unwrap().count, 0);
}

#[tokio::test]
async fn a_live_shop_refuses_a_method_before_checkout_only_if_it_is_known_to_lack_the_provider() {
    let config = default_config();
    config.shop.set(shop_settings::Shop { live: true, ..Default::default() });
    let shop = Shop::closed(config).await;
    let [live_app, test_app, unknown_app] = [(); 3].map(|()| domain::payment_method::of_app(domain::AppId::new()));
    let app = |method: &str, test| PaymentApp { payment_method: method.to_owned(), name: "Wallet".to_owned(), test };
    let without =
        ProviderStatus { apps: vec![app(&live_app, false), app(&test_app, true)], ..ProviderStatus::default() };
    let with =
        ProviderStatus { stripe: Some(StripeStatus { live_key: true, webhook_secret: true }), ..without.clone() };
    for (status, method, is_refused) in [
        (Some(&without), "pm_card_visa", true),
        (Some(&without), "hosted", true),
        (Some(&without), "bank_transfer", false),
        (Some(&with), "hosted", false),
        (Some(&without), live_app.as_str(), false),
        (Some(&with), test_app.as_str(), true),
        (Some(&with), unknown_app.as_str(), true),
        (None, "hosted", false),
    ] {
        let (orders, it) = (shop.replica_with_provider(status.cloned()).await, shop.cart());
        let input = PlaceOrder { payment_method: method.to_owned(), ..it.input() };
        let refusal = orders.place(&shop.user(it.0.user_id), input).await.err().map(|error| error.code.to_string());
        let expected = is_refused.then_some("payment_method_unavailable");
        assert_eq!((refusal.as_deref(), shop.checkout_was_called(&it)), (expected, !is_refused), "{status:?} {method}");
    }
}
