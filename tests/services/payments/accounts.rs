//! Orders with several payments or a balance due.

use domain::{RefundId, UserId};
use events::{Draft, ItemRefundRequested};
use payments_client::accounts::{AccountsApi, PayBalance, account_of, refunds_of_sale};
use payments_client::hosted::{HostedPaymentsApi, MarkPaid};
use payments_client::{Payment, PaymentsApi, RefundStatus};
use testkit::eventually;

use crate::payments::support::{Order, SOON, Shop, admin, euro};

async fn place(shop: &Shop, method: &str) -> Order {
    let order = Order::new(method, "20.00");
    shop.request(&order).await;
    shop.wait_until_idle().await;
    if method != "bank_transfer" {
        shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    }
    order
}

/// Requests a refund twice, for an order whose edits have brought it to `total`.
pub async fn refund(shop: &Shop, order: &Order, total: &str, amount: &str) {
    let event = ItemRefundRequested {
        order_id: order.id,
        refund_id: RefundId::new(),
        amount: euro(amount),
        reason: "swapped".to_owned(),
        asked_by: UserId::new(),
        record_later: false,
        order_total: Some(euro(total)),
        destination: None,
        gift_cards_sold: Vec::new(),
    };
    shop.send([2, 3].map(|version| Draft::new(&event, version, order.correlation, "orders")).to_vec()).await;
    shop.wait_until_idle().await;
}

async fn payments(shop: &Shop, order: &Order) -> Vec<Payment> {
    shop.service.payments_of_orders(&admin(), &[order.id]).await.unwrap()
}

/// Waits for a balance, and for each payment's status, amount and refunded amount.
pub async fn reaches(shop: &Shop, order: &Order, due: &str, expected: &[&str]) -> Vec<Payment> {
    eventually(SOON, || async {
        let payments = payments(shop, order).await;
        let describe = |it: &Payment| format!("{} {} {}", it.status.as_str(), it.amount.amount(), it.refunded.amount());
        let found: Vec<String> = payments.iter().map(describe).collect();
        let balance = account_of(&payments).map(|account| account.balance_due);
        if found == expected && balance == Some(euro(due)) {
            Ok(payments)
        } else {
            Err(format!("{balance:?} {found:?}"))
        }
    })
    .await
}

async fn page_token(shop: &Shop, order: &Order) -> String {
    let url = eventually(SOON, || async {
        payments(shop, order).await.into_iter().find_map(|it| it.payment_url).ok_or_else(|| "no page".to_owned())
    })
    .await;
    url.rsplit('/').next().unwrap().to_owned()
}

fn received(amount: &str) -> MarkPaid {
    MarkPaid { amount: Some(euro(amount)), ..MarkPaid::default() }
}

#[tokio::test]
async fn an_edit_moves_only_the_difference_and_a_refund_is_split() {
    let shop = Shop::open().await;
    let order = place(&shop, "pm_card_visa").await;
    refund(&shop, &order, "45.00", "20.00").await;
    reaches(&shop, &order, "5.00", &["captured 20.00 0.00", "pending 5.00 0.00"]).await;

    refund(&shop, &order, "45.00", "2.00").await;
    let all = reaches(&shop, &order, "3.00", &["captured 20.00 0.00", "failed 5.00 0.00", "pending 3.00 0.00"]).await;
    let hosted = PayBalance { payment_method: "hosted".to_owned(), language: None, shipping_address: None };
    assert_eq!(shop.service.pay_balance(&admin(), order.id, hosted.clone()).await.unwrap().id, all[2].id);
    shop.service.pay_test_page(&admin(), &page_token(&shop, &order).await).await.unwrap();
    reaches(&shop, &order, "0.00", &["captured 20.00 0.00", "failed 5.00 0.00", "captured 3.00 0.00"]).await;
    assert_eq!(shop.service.pay_balance(&admin(), order.id, hosted).await.unwrap_err().code, "nothing_due");

    refund(&shop, &order, "45.00", "23.01").await;
    refund(&shop, &order, "45.00", "10.00").await;
    let mut all =
        reaches(&shop, &order, "0.00", &["partially_refunded 20.00 7.00", "failed 5.00 0.00", "refunded 3.00 3.00"])
            .await;
    assert_eq!(shop.net(&order).await, "13.00");
    let standing = |all: &[Payment]| -> Vec<String> {
        let refunds = refunds_of_sale(all).into_iter().filter(|(it, _)| it.status != RefundStatus::Failed);
        refunds.map(|(it, offset)| format!("{} {}", it.amount.amount(), offset.amount())).collect()
    };
    assert_eq!(standing(&all), ["20.00 20.00", "2.00 2.00", "10.00 0.00"]);
    all[2].refunds[0].status = RefundStatus::Failed;
    assert_eq!(standing(&all), ["20.00 20.00", "2.00 2.00", "7.00 0.00"]);

    refund(&shop, &order, "50.00", "1.00").await;
    let paid = ["partially_refunded 20.00 7.00", "failed 5.00 0.00", "refunded 3.00 3.00", "pending 4.00 0.00"];
    reaches(&shop, &order, "4.00", &paid).await;
    shop.service.pay_test_page(&admin(), &page_token(&shop, &order).await).await.unwrap();
    reaches(&shop, &order, "0.00", &[paid[0], paid[1], paid[2], "captured 4.00 0.00"]).await;
    shop.request_refund(&order).await;
    let all = reaches(&shop, &order, "0.00", &["refunded 20.00 20.00", paid[1], paid[2], "refunded 4.00 4.00"]).await;
    assert_eq!(standing(&all)[3..], ["1.00 1.00", "17.00 0.00"], "cancelling two payments is one refund");
}

#[tokio::test]
async fn a_page_paid_just_before_the_balance_fell_returns_the_overpayment() {
    let shop = Shop::open().await;
    shop.stop_polling().await;
    let order = place(&shop, "pm_card_visa").await;
    refund(&shop, &order, "45.00", "20.00").await;
    page_token(&shop, &order).await;
    let pay = "INSERT INTO payments.test_provider_charges (key, order_id, amount, currency, payment_method, status)
               SELECT key, order_id, amount, currency, 'hosted', 'captured' FROM payments.test_provider_pages";
    shop.owner.batch_execute(pay).await.unwrap();
    refund(&shop, &order, "45.00", "2.00").await;
    let all =
        reaches(&shop, &order, "0.00", &["captured 20.00 0.00", "partially_refunded 5.00 2.00", "failed 3.00 0.00"])
            .await;
    assert_eq!((refunds_of_sale(&all).len(), shop.net(&order).await.as_str()), (2, "23.00"));
}

#[tokio::test]
async fn a_short_transfer_keeps_the_order_waiting_and_an_excess_becomes_due() {
    let shop = Shop::open().await;
    let order = place(&shop, "bank_transfer").await;
    let short = shop.service.mark_paid(&admin(), order.id, received("15.00")).await.unwrap();
    let back = payments_client::CreateRefund { reason: "mistyped".to_owned(), ..Default::default() };
    assert_eq!(shop.service.refund(&admin(), short.id, back).await.unwrap_err().code, "payment_not_captured");
    reaches(&shop, &order, "5.00", &["pending 5.00 0.00", "captured 15.00 0.00"]).await;
    assert!(shop.events_of(&order).await.iter().all(|(name, _)| name == "BalanceChanged"));
    let outdated = MarkPaid { expected_balance_due: Some(euro("20.00")), ..received("15.00") };
    assert_eq!(shop.service.mark_paid(&admin(), order.id, outdated).await.unwrap_err().code, "balance_changed");

    let payment = shop.service.mark_paid(&admin(), order.id, received("6.00")).await.unwrap();
    assert_eq!(payment.captured, euro("6.00"));
    shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    let due = shop.service.refunds_due(&admin()).await.unwrap();
    assert_eq!(Vec::from_iter(due.iter().map(|it| it.refund_due)), [Some(euro("1.00"))]);

    let other = place(&shop, "bank_transfer").await;
    shop.service.mark_paid(&admin(), other.id, MarkPaid { confirm: true, ..received("19.00") }).await.unwrap();
    assert_eq!(shop.wait_for_event(&other, "PaymentProcessed", 1).await["balance_due"]["amount"], "1.00");
}

#[tokio::test]
async fn cash_on_delivery_collects_only_what_is_still_sold() {
    let shop = Shop::open().await;
    let order = place(&shop, "cash_on_delivery").await;
    refund(&shop, &order, "20.00", "8.00").await;
    reaches(&shop, &order, "12.00", &["pending 12.00 0.00"]).await;
    for _ in 0..2 {
        shop.service.mark_paid(&admin(), order.id, MarkPaid::default()).await.unwrap();
    }
    reaches(&shop, &order, "0.00", &["captured 12.00 0.00"]).await;

    let cancelled = place(&shop, "cash_on_delivery").await;
    shop.request_refund(&cancelled).await;
    assert_eq!(shop.wait_for_event(&cancelled, "PaymentRefunded", 1).await["complete"], true);
    let all = reaches(&shop, &cancelled, "0.00", &["failed 20.00 0.00"]).await;
    assert_eq!(refunds_of_sale(&all)[0].1, euro("20.00"));
    let late = shop.service.mark_paid(&admin(), cancelled.id, MarkPaid::default()).await.unwrap();
    assert_eq!((late.refund_due, late.refunds[0].overpayment), (Some(euro("20.00")), true));
}
