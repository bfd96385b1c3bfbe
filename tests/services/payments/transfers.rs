//! Bank transfers: marking them as paid, and refunds made by hand.

use domain::{RefundId, UserId};
use events::{Draft, ItemRefundRequested, PaymentRequested};
use payments_client::hosted::{HostedPaymentsApi, MarkPaid};
use payments_client::{
    CreateRefund, Payment, PaymentStatus, PaymentsApi, RefundResolution, RefundStatus, ResolveRefund,
    StalledRefundsApi, TakeBackRefund,
};
use serde_json::json;
use service::{Caller, Claims, Permission, Role};

use crate::payments::gift_cards::{balances, card_line};
use crate::payments::support::{Order, Shop, admin, euro};

async fn awaited(shop: &Shop) -> Order {
    let order = Order::new("bank_transfer", "20.00");
    shop.request(&order).await;
    shop.wait_until_idle().await;
    order
}

async fn mark_paid(shop: &Shop, order: &Order) -> Payment {
    shop.service
        .mark_paid(&admin(), order.id, MarkPaid { note: Some("statement 14".to_owned()), ..MarkPaid::default() })
        .await
        .unwrap()
}

fn refund_of(amount: &str) -> CreateRefund {
    CreateRefund { amount: Some(euro(amount)), reason: "damaged".to_owned(), ..CreateRefund::default() }
}

/// Returns the amounts in the list of refunds to make.
async fn amounts_due(shop: &Shop) -> Vec<String> {
    let due = shop.service.refunds_due(&admin()).await.unwrap();
    due.iter().map(|payment| payment.refund_due.unwrap().amount()).collect()
}

#[tokio::test]
async fn a_refund_to_record_later_is_due_until_staff_record_or_abandon_it() {
    let shop = Shop::open().await;
    let order = awaited(&shop).await;
    let id = mark_paid(&shop, &order).await.id;
    let refund = async |request: CreateRefund| shop.service.refund(&admin(), id, request).await;
    let later = |amount: &str| CreateRefund { record_later: true, ..refund_of(amount) };

    let by_item = ItemRefundRequested {
        order_total: None,
        destination: None,
        gift_cards_sold: Vec::new(),
        order_id: order.id,
        refund_id: RefundId::new(),
        amount: euro("3.00"),
        reason: "Return".to_owned(),
        asked_by: UserId::new(),
        record_later: true,
    };
    shop.send(vec![Draft::new(&by_item, 2, order.correlation, "orders")]).await;
    shop.wait_until_idle().await;
    let goodwill = refund(later("5.00")).await.unwrap();
    assert_eq!((goodwill.status, shop.shown(&order).await.refunded), (RefundStatus::Pending, euro("0.00")));
    assert_eq!(amounts_due(&shop).await, ["8.00"]);
    assert_eq!(shop.events_of(&order).await.len(), 1, "no refund is published yet");
    assert_eq!(refund(later("12.01")).await.unwrap_err().code, "refund_exceeds_captured");

    // An amount that covers no due refund is a refund of its own.
    refund(refund_of("1.00")).await.unwrap();
    assert_eq!(amounts_due(&shop).await, ["8.00"]);
    for part in ["2.00", "4.00", "7.99"] {
        let part = CreateRefund { expected_refund_due: Some(euro("8.00")), ..refund_of(part) };
        assert_eq!(refund(part).await.unwrap_err().code, "refund_due_not_covered");
    }
    let as_shown = CreateRefund { expected_refund_due: Some(euro("8.00")), ..refund_of("5.00") };
    let recorded = refund(as_shown.clone()).await.unwrap();
    assert_eq!(refund(as_shown).await.unwrap_err().code, "refunds_changed", "a second admin");
    assert_eq!((recorded.id, recorded.status), (goodwill.id, RefundStatus::Succeeded));
    assert_eq!(amounts_due(&shop).await, ["3.00"]);
    let mistake = TakeBackRefund { reason: "not sent".to_owned() };
    shop.service.take_back_refund(&admin(), id, goodwill.id, mistake).await.unwrap();
    assert_eq!(amounts_due(&shop).await, ["8.00"]);
    let abandon = ResolveRefund { resolution: RefundResolution::Abandon, reason: "wrong order".to_owned() };
    shop.service.resolve_refund(&admin(), id, goodwill.id, abandon).await.unwrap();
    assert_eq!(amounts_due(&shop).await, ["3.00"]);
    refund(CreateRefund { amount: None, ..refund_of("0") }).await.unwrap();
    assert_eq!((amounts_due(&shop).await.len(), shop.shown(&order).await.refunded), (0, euro("4.00")));

    // A cancellation adds the rest, even if that is nothing.
    refund(later("16.00")).await.unwrap();
    shop.request_refund(&order).await;
    shop.wait_until_idle().await;
    assert_eq!(shop.wait_for_event(&order, "PaymentRefunded", 4).await["complete"], true);
    assert_eq!(amounts_due(&shop).await, ["16.00"]);
    refund(refund_of("16.00")).await.unwrap();
    assert_eq!((amounts_due(&shop).await.len(), shop.status(&order).await.as_str()), (0, "refunded"));
    shop.close().await;
}

#[tokio::test]
async fn staff_mark_a_transfer_as_paid_once_and_record_its_refunds() {
    let shop = Shop::open().await;
    let order = awaited(&shop).await;
    assert_eq!(shop.status(&order).await, "pending");
    let long = MarkPaid { note: Some("x".repeat(501)), ..MarkPaid::default() };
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
    let later = CreateRefund { record_later: true, ..refund_of("1.00") };
    let refused = shop.service.refund(&admin(), shop.shown(&card).await.id, later).await.unwrap_err();
    assert_eq!(refused.fields[0].field, "record_later");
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

#[tokio::test]
async fn recording_money_that_buys_gift_cards_needs_the_refunds_permission() {
    let (shop, order) = (Shop::open().await, Order::new("bank_transfer", "500"));
    let request = json!({"order_id": order.id, "user_id": order.user, "statuses": [], "amount": order.amount,
        "payment_method": order.method, "due_at": order.due_at, "gift_cards_sold": [card_line("500")]});
    let request: PaymentRequested = serde_json::from_value(request).unwrap();
    shop.send(vec![Draft::new(&request, 1, order.correlation, "orders")]).await;
    let goods = awaited(&shop).await;
    let staff = |permissions: &[Permission]| {
        let mut claims = Claims::new(order.user, "sam@example.com", "sam", Role::User);
        claims.scopes = permissions.iter().copied().collect();
        Caller { claims: Some(claims.into()), ..admin() }
    };

    let packer = staff(&[Permission::OrdersWrite]);
    for amount in [None, Some(euro("499.99")), Some(euro("600"))] {
        let refused = shop.service.mark_paid(&packer, order.id, MarkPaid { amount, ..MarkPaid::default() }).await;
        assert_eq!(refused.unwrap_err().code, "forbidden");
    }
    assert!(balances(&shop, &order).await.is_empty());
    shop.service.mark_paid(&packer, goods.id, MarkPaid::default()).await.unwrap();

    let accountant = staff(&[Permission::OrdersWrite, Permission::RefundsWrite]);
    shop.service.mark_paid(&accountant, order.id, MarkPaid::default()).await.unwrap();
    assert_eq!(balances(&shop, &order).await, ["500.00"]);
}
