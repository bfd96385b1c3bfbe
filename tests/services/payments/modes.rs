//! Test and real money never share an order.

use domain::GiftCardUse;
use events::{Draft, PaymentRequested};
use payments_client::PaymentsApi;
use payments_client::accounts::{AccountsApi, PayBalance};
use payments_client::gift_cards::GiftCardsApi;
use payments_client::hosted::{HostedPaymentsApi, MarkPaid};
use serde_json::{Value, json};
use testkit::eventually;

use crate::payments::gift_cards::{card_line, create, pay, resolve};
use crate::payments::support::{Order, SOON, Shop, admin, fast_polling};

/// Returns a shop, and the switch of its live mode.
async fn open() -> (Shop, impl Fn(bool)) {
    let config = fast_polling();
    let settings = config.shop.clone();
    let set_live = move |live| {
        settings.set(shop_settings::Shop { live, ..Default::default() });
    };
    (Shop::open_with(config, |provider| provider).await, set_live)
}

async fn request(shop: &Shop, order: &Order, cards: &[GiftCardUse], sold: &[Value]) {
    let request = json!({"order_id": order.id, "user_id": order.user, "statuses": [], "amount": order.amount,
        "payment_method": order.method, "due_at": order.due_at, "gift_cards": cards, "gift_cards_sold": sold});
    let request: PaymentRequested = serde_json::from_value(request).unwrap();
    shop.send(vec![Draft::new(&request, 1, order.correlation, "orders")]).await;
    shop.wait_until_idle().await;
}

#[tokio::test]
async fn a_test_order_takes_transfers_and_cash_only_as_tests() {
    let (shop, set_live) = open().await;
    for method in ["bank_transfer", "cash_on_delivery"] {
        let (card, order) = (create(&shop, "5").await, Order::new(method, "100"));
        request(&shop, &order, &resolve(&shop, &order, &[&card.code]).await, &[]).await;
        set_live(true);
        assert_eq!(
            shop.service.mark_paid(&admin(), order.id, MarkPaid::default()).await.unwrap_err().code,
            "test_order"
        );
        set_live(false);
        assert!(shop.service.mark_paid(&admin(), order.id, MarkPaid::default()).await.unwrap().test);
    }
}

#[tokio::test]
async fn a_real_gift_card_joins_neither_a_test_card_nor_the_test_provider() {
    let (shop, set_live) = open().await;
    set_live(true);
    let real = create(&shop, "5").await.code;
    set_live(false);
    let test = create(&shop, "5").await.code;
    for (method, codes) in [("pm_card_visa", vec![&real]), ("hosted", vec![&real]), ("gift_card", vec![&test, &real])] {
        let order = Order::new(method, "10");
        request(&shop, &order, &resolve(&shop, &order, &codes).await, &[]).await;
        assert_eq!(shop.wait_for_event(&order, "PaymentFailed", 1).await["code"], "PAYMENT_MODES_MIXED");
    }
    let order = Order::new("gift_card", "5");
    assert_eq!(pay(&shop, &order, &resolve(&shop, &order, &[&real]).await, &[]).await, "PaymentProcessed");
}

#[tokio::test]
async fn the_test_page_takes_a_balance_only_while_its_order_is_a_test() {
    let (shop, order) = (Shop::open().await, Order::new("cash_on_delivery", "20"));
    request(&shop, &order, &[], &[]).await;
    let hosted: PayBalance = serde_json::from_value(json!({"payment_method": "hosted"})).unwrap();
    let refusal = shop.service.pay_balance(&admin(), order.id, hosted.clone()).await.unwrap_err();
    assert_eq!(refusal.code, "payment_method_unavailable");
    shop.service.mark_payments_as_test(&admin(), order.id).await.unwrap();
    let page = shop.service.pay_balance(&admin(), order.id, hosted).await.unwrap().id;

    // Release 0.3.0 opened such pages for real orders.
    shop.owner.batch_execute("UPDATE payments.payments SET test = NULL").await.unwrap();
    eventually(SOON, || async {
        shop.service.check_payment(&admin(), order.id).await.unwrap();
        shop.service.payment(&admin(), page).await.unwrap().failure_code.ok_or_else(|| "still open".to_owned())
    })
    .await;
}

#[tokio::test]
async fn marking_a_trial_makes_test_cards_of_its_unspent_cards() {
    let (shop, trial) = (Shop::open().await, Order::new("bank_transfer", "50"));
    request(&shop, &trial, &[], &[card_line("50")]).await;
    shop.service.mark_paid(&admin(), trial.id, MarkPaid::default()).await.unwrap();
    let card = shop.service.gift_cards_of_orders(&admin(), &[trial.id]).await.unwrap()[0].id;
    let (code, order) = (shop.service.gift_card_code(&admin(), card).await.unwrap().code, Order::new("gift_card", "5"));
    pay(&shop, &order, &resolve(&shop, &order, &[&code]).await, &[]).await;
    for (id, code) in [(trial.id, "gift_card_spent"), (order.id, "real_payment")] {
        assert_eq!(shop.service.mark_payments_as_test(&admin(), id).await.unwrap_err().code, code);
    }

    shop.request_refund(&order).await;
    shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    assert!(shop.service.mark_payments_as_test(&admin(), trial.id).await.unwrap().test);
    assert!(shop.service.gift_card(&admin(), card).await.unwrap().test);
}
