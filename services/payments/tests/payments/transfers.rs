//! Bank transfers: marking them as paid, and refunds made by hand.

use payments_client::hosted::{HostedPaymentsApi, MarkPaid};
use payments_client::{CreateRefund, Payment, PaymentStatus, PaymentsApi};

use crate::support::{Order, Shop, admin, euro};

async fn awaited(shop: &Shop) -> Order {
    let order = Order::new("bank_transfer", "20.00");
    shop.request(&order).await;
    shop.wait_until_idle().await;
    order
}

async fn mark_paid(shop: &Shop, order: &Order) -> Payment {
    shop.service.mark_paid(&admin(), order.id, MarkPaid { note: Some("statement 14".to_owned()) }).await.unwrap()
}

#[tokio::test]
async fn staff_mark_a_transfer_as_paid_once_and_record_its_refunds() {
    let shop = Shop::open().await;
    let order = awaited(&shop).await;
    assert_eq!(shop.status(&order).await, "pending");
    let long = MarkPaid { note: Some("x".repeat(501)) };
    assert_eq!(shop.service.mark_paid(&admin(), order.id, long).await.unwrap_err().status.as_u16(), 422);

    let payment = mark_paid(&shop, &order).await;
    assert_eq!((payment.status, payment.is_manual(), payment.refund_due), (PaymentStatus::Captured, true, None));
    assert_eq!(mark_paid(&shop, &order).await, payment);
    shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    let audit = "SELECT reason FROM payments.operator_acts WHERE action = 'payment.mark_paid'";
    assert_eq!(shop.owner.query_one(audit, &[]).await.unwrap().get::<_, &str>(0), "statement 14");

    let part = CreateRefund { amount: Some(euro("5.00")), reason: "damaged".to_owned(), ..CreateRefund::default() };
    assert!(shop.service.refund(&admin(), payment.id, part).await.unwrap().returned_elsewhere);
    shop.request_refund(&order).await;
    assert_eq!(
        shop.wait_for_event(&order, "PaymentRefunded", 2).await["complete"],
        true,
        "the order does not wait for staff"
    );
    let due = shop.service.refunds_due(&admin()).await.unwrap();
    assert_eq!(due.iter().map(|payment| payment.refund_due).collect::<Vec<_>>(), [Some(euro("15.00"))]);
    let rest = CreateRefund { reason: "sent back".to_owned(), ..CreateRefund::default() };
    shop.service.refund(&admin(), payment.id, rest).await.unwrap();
    assert!(shop.service.refunds_due(&admin()).await.unwrap().is_empty());
    assert!(shop.provider_charges(&order).await.is_empty(), "no provider is called");

    let card = Order::new("pm_card_visa", "1.00");
    shop.request(&card).await;
    shop.wait_for_event(&card, "PaymentProcessed", 1).await;
    let refused = shop.service.mark_paid(&admin(), card.id, MarkPaid::default()).await.unwrap_err();
    assert_eq!(refused.code, "payment_not_manual");
    shop.close().await;
}

#[tokio::test]
async fn a_transfer_that_meets_the_end_of_its_order_is_due_for_a_refund() {
    let shop = Shop::open().await;
    let cancelled = awaited(&shop).await;
    shop.request_refund(&cancelled).await;
    shop.wait_for_event(&cancelled, "PaymentRefunded", 1).await;
    assert_eq!(shop.status(&cancelled).await, "failed");
    mark_paid(&shop, &cancelled).await;

    let due_at = chrono::Utc::now() - chrono::TimeDelta::hours(1);
    let expired = Order { due_at, ..Order::new("bank_transfer", "20.00") };
    shop.request(&expired).await;
    shop.wait_for_event(&expired, "PaymentFailed", 1).await;
    mark_paid(&shop, &expired).await;

    let raced = awaited(&shop).await;
    tokio::join!(shop.request_refund(&raced), mark_paid(&shop, &raced));
    shop.wait_for_event(&raced, "PaymentRefunded", 1).await;

    let due = shop.service.refunds_due(&admin()).await.unwrap();
    assert_eq!(due.iter().map(|payment| payment.refund_due).collect::<Vec<_>>(), [Some(euro("20.00")); 3]);
    shop.close().await;
}
