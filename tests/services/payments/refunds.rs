use database::audit;
use futures_util::future::join_all;
use payments_client::{CreateRefund, PaymentStatus, PaymentsApi, RefundStatus, TakeBackRefund};
use testkit::eventually;

use crate::payments::support::{Order, SOON, Shop, admin, euro};

fn some(amount: &str) -> CreateRefund {
    CreateRefund { amount: Some(euro(amount)), reason: "damaged in transit".to_owned(), ..CreateRefund::default() }
}

fn rest() -> CreateRefund {
    CreateRefund { amount: None, reason: "goodwill".to_owned(), ..CreateRefund::default() }
}

fn mistaken() -> TakeBackRefund {
    TakeBackRefund { reason: "the transfer was never made".to_owned() }
}

async fn paid(shop: &Shop, amount: &str) -> Order {
    let order = Order::new("pm_card_visa", amount);
    shop.request(&order).await;
    shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    order
}

#[tokio::test]
async fn an_order_cancelled_after_its_charge_is_fully_refunded() {
    let shop = Shop::open().await;
    let order = paid(&shop, "20.00").await;
    let request = order.refund_requested();
    let cause = request.envelope.event_id;
    shop.send(vec![request]).await;

    let published = shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    assert_eq!((&published["amount"]["amount"], &published["complete"]), (&"20.00".into(), &true.into()));
    let (_, envelope) = shop.events_of(&order).await.remove(1);
    assert_eq!((&envelope["aggregate_version"], &envelope["causation_id"]), (&2.into(), &cause.to_string().into()));
    assert_eq!(shop.net(&order).await, "0.00");
    assert_eq!(shop.shown(&order).await.status, PaymentStatus::Refunded);

    shop.request_refund(&order).await;
    let again = shop.wait_for_event(&order, "PaymentRefunded", 2).await;
    assert_eq!(
        (&again["payment_id"], &again["complete"]),
        (&published["payment_id"], &true.into()),
        "the reply is repeated"
    );
    assert!(again["amount"].is_null(), "the amount was published before: {again}");
    assert_eq!(shop.shown(&order).await.refunds.len(), 1);
    shop.close().await;
}

#[tokio::test]
async fn a_refund_request_before_the_payment_request_prevents_the_charge() {
    let shop = Shop::open().await;
    let order = Order::new("pm_card_visa", "20.00");
    shop.request_refund(&order).await;
    let published = shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    assert_eq!(
        (&published["payment_id"], &published["amount"], &published["complete"]),
        (&().into(), &().into(), &true.into())
    );

    shop.request(&order).await;
    shop.wait_until_idle().await;
    shop.request_refund(&order).await;
    shop.wait_for_event(&order, "PaymentRefunded", 2).await;
    assert_eq!(shop.provider_charges(&order).await, []);
    assert_eq!(shop.events_of(&order).await.len(), 2);
    assert!(shop.service.payments_of_order(&admin(), order.id).await.unwrap().items.is_empty());
    shop.close().await;
}

#[tokio::test]
async fn concurrent_payment_and_refund_requests_leave_no_money_captured() {
    let shop = Shop::open().await;
    let methods = ["pm_card_visa", "pm_card_chargeDeclined", "pm_test_slow", "pm_test_timeout", "pm_test_error"];
    let orders: Vec<Order> = (0..40).map(|n| Order::new(methods[n % methods.len()], "4.00")).collect();
    for order in &orders {
        shop.request(order).await;
        shop.request_refund(order).await;
    }
    for order in &orders {
        let published = shop.wait_for_event(order, "PaymentRefunded", 1).await;
        assert_eq!(published["complete"], true);
        assert_eq!(shop.net(order).await, "0.00", "{}", order.method);
    }
    shop.close().await;
}

#[tokio::test]
async fn a_failing_charge_is_voided_when_the_order_requests_a_refund() {
    let shop = Shop::open().await;
    let order = Order::new("pm_test_error", "4.00");
    shop.request(&order).await;
    eventually(SOON, || async {
        let charges = shop.provider_charges(&order).await;
        if charges.is_empty() { Err("not called yet".to_owned()) } else { Ok(()) }
    })
    .await;
    shop.request_refund(&order).await;
    let published = shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    assert_eq!((&published["amount"], &published["complete"]), (&().into(), &true.into()));
    assert_eq!(shop.provider_charges(&order).await[0].0, "voided");
    assert_eq!(shop.status(&order).await, "failed");
    shop.close().await;
}

#[tokio::test]
async fn cancelling_refunds_what_remains_after_partial_refunds_by_an_admin() {
    let shop = Shop::open().await;
    let order = paid(&shop, "10.00").await;
    let payment = shop.shown(&order).await;

    let refund = shop.service.refund(&admin(), payment.id, some("3.00")).await.unwrap();
    assert_eq!((refund.status, refund.amount), (RefundStatus::Pending, euro("3.00")));
    let published = shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    assert_eq!((&published["amount"]["amount"], &published["complete"]), (&"3.00".into(), &false.into()));
    let shown = shop.shown(&order).await;
    assert_eq!((shown.status, shown.refunded), (PaymentStatus::PartiallyRefunded, euro("3.00")));
    assert_eq!(shown.refunds[0].status, RefundStatus::Succeeded);

    let too_much = shop.service.refund(&admin(), payment.id, some("7.01")).await.unwrap_err();
    assert_eq!((too_much.code.as_ref(), too_much.status.as_u16()), ("refund_exceeds_captured", 409));
    let entries =
        audit::list(&shop.database.read().await.unwrap(), Some(order.correlation.uuid()), None, 10).await.unwrap();
    let published: Vec<_> =
        entries.iter().map(|entry| (entry.subject.id, entry.action.as_str(), entry.reason.as_deref())).collect();
    assert_eq!(
        published,
        [(payment.id.uuid(), "payment.refund", Some("damaged in transit"))],
        "rejected requests are not audited"
    );

    shop.request_refund(&order).await;
    let published = shop.wait_for_event(&order, "PaymentRefunded", 2).await;
    assert_eq!((&published["amount"]["amount"], &published["complete"]), (&"7.00".into(), &true.into()));
    assert_eq!(shop.net(&order).await, "0.00");
    assert_eq!(shop.service.refund(&admin(), payment.id, rest()).await.unwrap_err().code, "refund_exceeds_captured");
    shop.close().await;
}

#[tokio::test]
async fn cancelling_a_fully_refunded_order_publishes_no_second_amount() {
    let shop = Shop::open().await;
    let order = paid(&shop, "10.00").await;
    shop.service.refund(&admin(), shop.shown(&order).await.id, rest()).await.unwrap();
    let published = shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    assert_eq!((&published["amount"]["amount"], &published["complete"]), (&"10.00".into(), &true.into()));

    shop.request_refund(&order).await;
    let published = shop.wait_for_event(&order, "PaymentRefunded", 2).await;
    assert_eq!((&published["amount"], &published["complete"]), (&().into(), &true.into()));
    shop.close().await;
}

#[tokio::test]
async fn a_manual_refund_record_can_be_reversed_once() {
    let shop = Shop::open().await;
    let order = paid(&shop, "10.00").await;
    let (payment, admin) = (shop.shown(&order).await.id, admin());
    let transferred = CreateRefund { returned_elsewhere: true, ..rest() };
    let booked = shop.service.refund(&admin, payment, transferred).await.unwrap();
    assert_eq!((booked.status, booked.returned_elsewhere), (RefundStatus::Succeeded, true));
    assert_eq!(shop.service.refund(&admin, payment, rest()).await.unwrap_err().code, "refund_exceeds_captured");

    let at_once = (0..20).map(|_| shop.service.take_back_refund(&admin, payment, booked.id, mistaken()));
    for response in join_all(at_once).await {
        let refund = response.unwrap();
        assert_eq!((refund.status, refund.returned_elsewhere), (RefundStatus::Failed, false));
        assert!(refund.failure_reason.is_some());
    }
    let published = shop.events_of(&order).await;
    let published: Vec<_> =
        published.iter().map(|(name, event)| (name.as_str(), &event["aggregate_version"])).collect();
    let versions = [1, 2, 3].map(serde_json::Value::from);
    let expected = ["PaymentProcessed", "PaymentRefunded", "RefundReturned"].into_iter().zip(&versions);
    assert_eq!(published, expected.collect::<Vec<_>>());
    assert_eq!(shop.wait_for_event(&order, "RefundReturned", 1).await["amount"]["amount"], "10.00");
    let shown = shop.shown(&order).await;
    assert_eq!((shown.status, shown.refunded), (PaymentStatus::Captured, euro("0.00")));
    let entries = audit::list(&shop.database.read().await.unwrap(), Some(payment.uuid()), None, 10).await.unwrap();
    let entries: Vec<_> = entries.iter().map(|entry| (entry.action.as_str(), entry.reason.as_deref())).collect();
    let taken_back = ("payment.take_back", Some("the transfer was never made"));
    assert_eq!(entries, [taken_back, ("payment.refund", Some("goodwill"))]);

    shop.service.refund(&admin, payment, rest()).await.unwrap();
    assert_eq!(shop.wait_for_event(&order, "PaymentRefunded", 2).await["complete"], true);
    assert_eq!(shop.net(&order).await, "0.00", "the payment is fully refunded");
    shop.close().await;
}

#[tokio::test]
async fn a_refund_paid_by_the_provider_cannot_be_reversed() {
    let shop = Shop::open().await;
    let order = paid(&shop, "10.00").await;
    let payment = shop.shown(&order).await.id;
    let refund = shop.service.refund(&admin(), payment, some("3.00")).await.unwrap().id;
    shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    let before = shop.shown(&order).await;
    let refused = shop.service.take_back_refund(&admin(), payment, refund, mistaken()).await.unwrap_err();
    assert_eq!((refused.code.as_ref(), refused.status.as_u16()), ("refund_not_booked", 409));
    assert_eq!(shop.shown(&order).await, before);
    assert_eq!(shop.events_of(&order).await.len(), 2);
    shop.close().await;
}

#[tokio::test]
async fn concurrent_refunds_with_the_same_precondition_refund_once() {
    let shop = Shop::open().await;
    let order = paid(&shop, "10.00").await;
    let (id, admin) = (shop.shown(&order).await.id, admin());
    let shown = |refunded| CreateRefund { expected_refunded: Some(euro(refunded)), ..some("3.00") };
    let results = join_all((0..10).map(|_| shop.service.refund(&admin, id, shown("0.00")))).await;
    let refusals: Vec<_> = results.into_iter().filter_map(Result::err).collect();
    assert_eq!(refusals.len(), 9);
    for refused in refusals {
        assert_eq!((refused.code.as_ref(), refused.status.as_u16()), ("refunds_changed", 409));
    }
    let elsewhere = CreateRefund { returned_elsewhere: true, ..shown("0.00") };
    assert_eq!(shop.service.refund(&admin, id, elsewhere).await.unwrap_err().code, "refunds_changed");
    shop.service.refund(&admin, id, shown("3.00")).await.unwrap();
    shop.wait_for_event(&order, "PaymentRefunded", 2).await;
    assert_eq!(shop.net(&order).await, "4.00");
    shop.close().await;
}

#[tokio::test]
async fn a_thousand_concurrent_refunds_never_exceed_the_capture() {
    let shop = Shop::open().await;
    let order = paid(&shop, "50.00").await;
    let id = shop.shown(&order).await.id;
    let admin = admin();
    // The refunds queue for one row, so on a slow machine the last ones time out waiting for a connection.
    let refund = || async {
        match shop.service.refund(&admin, id, some("1.00")).await {
            Err(error) if error.code == "unavailable" => Err(error.to_string()),
            result => Ok(result),
        }
    };
    let results = join_all((0..1000).map(|_| testkit::eventually(std::time::Duration::from_secs(120), refund))).await;
    let granted = results.iter().filter(|result| result.is_ok()).count();
    assert_eq!(granted, 50);
    for error in results.into_iter().filter_map(Result::err) {
        assert_eq!(error.code, "refund_exceeds_captured");
    }
    shop.wait_for_event(&order, "PaymentRefunded", 50).await;
    let published = shop.events_of(&order).await;
    let complete = published.iter().filter(|(_, envelope)| envelope["payload"]["complete"] == true).count();
    assert_eq!(complete, 1, "only the last refund is marked complete");
    assert_eq!(shop.shown(&order).await.status, PaymentStatus::Refunded);
    assert_eq!(shop.net(&order).await, "0.00");
    shop.close().await;
}

#[tokio::test]
async fn a_payment_agrees_with_its_refunds_while_both_change() {
    let shop = Shop::open().await;
    let order = paid(&shop, "20.00").await;
    shop.request_refund(&order).await;
    shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    let touch = "SET LOCAL synchronous_commit = off;
                 UPDATE payments.payments SET updated_at = now(); UPDATE payments.refunds SET updated_at = now()";
    shop.owner.batch_execute(touch).await.unwrap();
    let reads = async {
        for _ in 0..50 {
            let listed = shop.shown(&order).await;
            for payment in [shop.service.payment(&admin(), listed.id).await.unwrap(), listed] {
                assert_eq!(payment.updated_at, payment.refunds[0].updated_at);
            }
        }
    };
    tokio::select! { () = reads => {}, () = async { loop { shop.owner.batch_execute(touch).await.unwrap() } } => {} }
    shop.close().await;
}
