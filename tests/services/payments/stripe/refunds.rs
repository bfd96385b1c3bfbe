use payments_client::{CreateRefund, PaymentStatus, PaymentsApi};

use super::StripeShop;
use crate::payments::support::{Order, admin, euro};

#[tokio::test]
async fn cancelling_refunds_what_remains_after_partial_refunds_through_stripe() {
    let stripe = StripeShop::open().await;
    let order = stripe.paid("10.00").await;
    let request =
        CreateRefund { amount: Some(euro("3.00")), reason: "damaged in transit".to_owned(), ..CreateRefund::default() };
    let payment = stripe.shop.shown(&order).await.id;
    stripe.shop.service.refund(&admin(), payment, request).await.unwrap();
    assert_eq!(stripe.shop.wait_for_event(&order, "PaymentRefunded", 1).await["complete"], false);
    assert_eq!(stripe.net(&order).await, 700);
    stripe.shop.request_refund(&order).await;
    assert_eq!(stripe.shop.wait_for_event(&order, "PaymentRefunded", 2).await["complete"], true);
    assert_eq!(stripe.net(&order).await, 0);
    assert_eq!(stripe.shop.shown(&order).await.status, PaymentStatus::Refunded);
    stripe.shop.close().await;
}

#[tokio::test]
async fn any_lost_stripe_response_results_in_one_refund() {
    let stripe = StripeShop::open().await;
    for (how, times) in [("lose", 1), ("fail", 1)] {
        let order = stripe.paid("10.00").await;
        stripe.inject_fault("POST /v1/refunds", how, times).await;
        stripe.shop.request_refund(&order).await;
        assert_eq!(stripe.shop.wait_for_event(&order, "PaymentRefunded", 1).await["complete"], true);
        assert_eq!(stripe.net(&order).await, 0, "{how}");
    }
    stripe.shop.close().await;
}

#[tokio::test]
async fn an_order_cancelled_while_stripe_is_failing_leaves_no_money_captured() {
    let stripe = StripeShop::open().await;
    for how in ["lose", "refuse"] {
        stripe.inject_fault("/confirm", how, 1).await;
        let order = Order::new("pm_card_visa", "4.00");
        stripe.shop.request(&order).await;
        stripe.shop.request_refund(&order).await;
        assert_eq!(stripe.shop.wait_for_event(&order, "PaymentRefunded", 1).await["complete"], true);
        assert_eq!(stripe.net(&order).await, 0, "{how}");
    }
    stripe.shop.close().await;
}
