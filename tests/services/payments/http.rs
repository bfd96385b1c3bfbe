use domain::{CorrelationId, PaymentId, RefundId, UserId};
use payments_client::{CreateRefund, PaymentsApi, PaymentsClient, TakeBackRefund};
use service::server::{AppConfig, DRAIN_TIMEOUT, app, serve};
use service::{Caller, Claims, IdempotencyKey, Role, TokenKeys};
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

use crate::payments::support::{Order, Shop, euro};

fn keys() -> TokenKeys {
    TokenKeys::new("a secret of the tests, long enough for HS256", None).unwrap()
}

fn caller(user: UserId, role: Role) -> Caller {
    let token = keys().sign(&Claims::new(user, "someone@example.com", "someone", role)).unwrap();
    Caller::anonymous(CorrelationId::new()).with_token(&keys(), token.reveal()).unwrap()
}

async fn client(shop: &Shop, shutdown: &CancellationToken) -> PaymentsClient {
    let router = payments::api(shop.service.clone()).into_router();
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(serve(listener, app(router, AppConfig::new("payments", keys())), shutdown.clone(), DRAIN_TIMEOUT));
    PaymentsClient::http(&url).unwrap()
}

fn mistaken(reason: &str) -> TakeBackRefund {
    TakeBackRefund { reason: reason.to_owned() }
}

#[tokio::test]
async fn reading_and_refunding_payments_require_authorisation() {
    let (shop, shutdown) = (Shop::open().await, CancellationToken::new());
    let http = client(&shop, &shutdown).await;
    let order = Order::new("pm_card_visa", "8.00");
    shop.request(&order).await;
    shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    let request = CreateRefund { amount: Some(euro("1.00")), reason: "late".to_owned(), ..CreateRefund::default() };

    let nobody = Caller::anonymous(CorrelationId::new());
    let (owner, stranger) = (caller(order.user, Role::User), caller(UserId::new(), Role::User));
    assert_eq!(http.payments_of_order(&nobody, order.id).await.unwrap_err().status.as_u16(), 401);
    assert!(http.payments_of_order(&stranger, order.id).await.unwrap().items.is_empty());
    let payment = http.payments_of_order(&owner, order.id).await.unwrap().items.remove(0);
    assert_eq!((payment.captured, payment.payment_method.as_str()), (euro("8.00"), "pm_card_visa"));
    assert_eq!(http.payment(&nobody, payment.id).await.unwrap_err().status.as_u16(), 401);
    assert_eq!(http.payment(&stranger, payment.id).await.unwrap_err().code, "payment_not_found");
    assert_eq!(http.payment(&owner, payment.id).await.unwrap(), payment);

    for (who, status) in [(&nobody, 401), (&stranger, 403), (&owner, 403)] {
        assert_eq!(http.refund(who, payment.id, request.clone()).await.unwrap_err().status.as_u16(), status);
        let refused = http.take_back_refund(who, payment.id, RefundId::new(), mistaken("not sent")).await.unwrap_err();
        assert_eq!(refused.status.as_u16(), status);
    }
    let admin = caller(UserId::new(), Role::Admin);
    let unknown = http.refund(&admin, PaymentId::new(), request.clone()).await.unwrap_err();
    assert_eq!((unknown.code.as_ref(), unknown.status.as_u16()), ("payment_not_found", 404));
    for (amount, reason) in [(Some(euro("0.00")), "late"), (Some(euro("1.00")), "  ")] {
        let request = CreateRefund { amount, reason: reason.to_owned(), ..CreateRefund::default() };
        let refused = http.refund(&admin, payment.id, request).await.unwrap_err();
        assert_eq!((refused.code.as_ref(), refused.status.as_u16()), ("validation_failed", 422));
    }
    for (reason, code) in [("not sent", "refund_not_found"), (" ", "validation_failed")] {
        let refused = http.take_back_refund(&admin, payment.id, RefundId::new(), mistaken(reason)).await.unwrap_err();
        assert_eq!(refused.code, code);
    }
    shutdown.cancel();
    shop.close().await;
}

#[tokio::test]
async fn a_batch_read_returns_only_the_callers_own_payments() {
    let (shop, shutdown) = (Shop::open().await, CancellationToken::new());
    let http = client(&shop, &shutdown).await;
    let orders = [Order::new("pm_card_visa", "8.00"), Order::new("pm_card_chargeDeclined", "9.00")];
    for (order, response) in orders.iter().zip(["PaymentProcessed", "PaymentFailed"]) {
        shop.request(order).await;
        shop.wait_for_event(order, response, 1).await;
    }
    let ids = [orders[0].id, orders[1].id, domain::OrderId::new()];
    let admin = caller(UserId::new(), Role::Admin);
    let refund = CreateRefund { amount: Some(euro("3.00")), reason: "late".to_owned(), ..CreateRefund::default() };
    http.refund(&admin, shop.shown(&orders[0]).await.id, refund).await.unwrap();

    let mut all = http.payments_of_orders(&admin, &ids).await.unwrap();
    all.sort_by_key(|payment| payment.order_id != orders[0].id);
    assert_eq!(
        all.iter().map(|payment| payment.refunds.len()).collect::<Vec<_>>(),
        [1, 0],
        "each payment has its own refunds"
    );
    assert_eq!((all[0].refunds[0].amount, all[1].failure_code.as_deref()), (euro("3.00"), Some("PAYMENT_DECLINED")));
    let own = http.payments_of_orders(&caller(orders[1].user, Role::User), &ids).await.unwrap();
    assert_eq!(own.iter().map(|payment| payment.order_id).collect::<Vec<_>>(), [orders[1].id]);

    assert!(http.payments_of_orders(&admin, &[]).await.unwrap().is_empty());
    let nobody = Caller::anonymous(CorrelationId::new());
    assert_eq!(http.payments_of_orders(&nobody, &ids).await.unwrap_err().status.as_u16(), 401);
    let many: Vec<_> = (0..101).map(|_| domain::OrderId::new()).collect();
    assert_eq!(http.payments_of_orders(&admin, &many).await.unwrap_err().status.as_u16(), 422);
    shutdown.cancel();
    shop.close().await;
}

#[tokio::test]
async fn creating_a_refund_is_idempotent() {
    let (shop, shutdown) = (Shop::open().await, CancellationToken::new());
    let http = client(&shop, &shutdown).await;
    let order = Order::new("pm_card_visa", "8.00");
    shop.request(&order).await;
    shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    let payment = shop.shown(&order).await;
    let key = IdempotencyKey::new("refund-1").unwrap();
    let admin = caller(UserId::new(), Role::Admin).with_idempotency_key(Some(key));
    let request = CreateRefund { amount: Some(euro("2.00")), reason: "late".to_owned(), ..CreateRefund::default() };

    let first = http.refund(&admin, payment.id, request.clone()).await.unwrap();
    let second = http.refund(&admin, payment.id, request.clone()).await.unwrap();
    assert_eq!(first, second);
    let other = CreateRefund { amount: None, ..request };
    assert_eq!(http.refund(&admin, payment.id, other).await.unwrap_err().code, "idempotency_key_reused");
    shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    assert_eq!(shop.net(&order).await, "6.00");
    shutdown.cancel();
    shop.close().await;
}
