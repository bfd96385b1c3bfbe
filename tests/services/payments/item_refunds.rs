//! Refunds by line item, which the orders service requests.

use domain::{RefundId, UserId};
use events::{Draft, ItemRefundRequested};
use payments_client::hosted::{HostedPaymentsApi, MarkPaid};
use payments_client::{PaymentsApi, RefundStatus};
use service::Role;

use crate::payments::support::{Order, Shop, admin, caller, euro};

fn request(order: &Order, refund_id: RefundId, amount: &str) -> Draft {
    let (amount, reason, asked_by) = (euro(amount), "damaged".to_owned(), UserId::new());
    let event = ItemRefundRequested {
        order_id: order.id,
        refund_id,
        amount,
        reason,
        asked_by,
        record_later: false,
        order_total: None,
        destination: None,
        gift_cards_sold: Vec::new(),
    };
    Draft::new(&event, 2, order.correlation, "orders")
}

#[tokio::test]
async fn a_refund_by_item_is_made_once_under_its_id_and_never_exceeds_the_capture() {
    let shop = Shop::open().await;
    let order = Order::new("pm_card_visa", "20.00");
    shop.request(&order).await;
    shop.wait_for_event(&order, "PaymentProcessed", 1).await;

    let (first, second) = (RefundId::new(), RefundId::new());
    shop.send(vec![request(&order, first, "12.00"), request(&order, first, "12.00")]).await;
    assert_eq!(shop.wait_for_event(&order, "PaymentRefunded", 1).await["complete"], false);
    shop.send(vec![request(&order, first, "12.00"), request(&order, second, "8.01")]).await;
    shop.wait_until_idle().await;

    let refunds = shop.shown(&order).await.refunds;
    let found: Vec<_> = refunds.iter().map(|refund| (refund.id, refund.status)).collect();
    assert_eq!(found, [(first, RefundStatus::Succeeded), (second, RefundStatus::Failed)]);
    assert!(refunds[1].failure_reason.as_ref().unwrap().contains("8.00"), "{refunds:?}");
    assert_eq!(shop.net(&order).await, "8.00");

    // Only staff read the reasons.
    assert_eq!(refunds[0].reason, "damaged");
    let shopper = caller(order.user, Role::User);
    for own in [
        shop.service.payments_of_order(&shopper, order.id).await.unwrap().items.remove(0),
        shop.service.payment(&shopper, refunds[0].payment_id).await.unwrap(),
        shop.service.check_payment(&shopper, order.id).await.unwrap(),
    ] {
        let texts: Vec<_> = own.refunds.iter().map(|it| (it.reason.as_str(), it.failure_reason.as_deref())).collect();
        assert_eq!(texts, [("", None); 2]);
    }

    shop.request_refund(&order).await;
    assert_eq!(shop.wait_for_event(&order, "PaymentRefunded", 2).await["complete"], true);
    assert_eq!(shop.net(&order).await, "0.00");
}

#[tokio::test]
async fn a_refund_by_item_of_a_bank_transfer_is_recorded_as_made_by_hand() {
    let shop = Shop::open().await;
    let order = Order::new("bank_transfer", "20.00");
    shop.request(&order).await;
    shop.wait_until_idle().await;
    shop.service.mark_paid(&admin(), order.id, MarkPaid::default()).await.unwrap();

    shop.send(vec![request(&order, RefundId::new(), "5.00")]).await;
    shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    let payment = shop.shown(&order).await;
    assert_eq!((payment.refunded, payment.refunds[0].returned_elsewhere), (euro("5.00"), true));
    assert!(shop.provider_charges(&order).await.is_empty(), "no provider is called");
}
