//! Withdrawals, and the terms that an order keeps.

use std::sync::Arc;

use domain::CorrelationId;
use orders::OrdersConfig;
use orders::after_sale::links::Links;
use orders::after_sale::withdrawals::Withdrawals;
use orders_client::withdrawals::{SubmitWithdrawal, WithdrawalFilter, WithdrawalStatus, WithdrawalsApi};
use service::{Caller, PageQuery};
use uuid::Uuid;

use crate::orders::support::{Checkout, Shop, default_config, listen, refusal, with_key};

async fn offering_the_form() -> (Shop, Arc<Withdrawals>) {
    let config = OrdersConfig { sends_email: true.into(), ..default_config() };
    let notification_emails = vec!["staff@example.com".to_owned()];
    config.shop.set(shop_settings::Shop { withdrawal_form: true, notification_emails, ..Default::default() });
    let shop = Shop::closed(config).await;
    let withdrawals = Withdrawals::new(crate::orders::returns::links(&shop).await);
    (shop, withdrawals)
}

fn from(address: &str) -> Caller {
    Caller { address: Some(address.parse().unwrap()), ..Caller::anonymous(CorrelationId::new()) }
}

fn statement(order_number: &str) -> SubmitWithdrawal {
    let (name, email) = ("Ines Probst".to_owned(), " ines@example.com ".to_owned());
    SubmitWithdrawal { name, order_number: order_number.to_owned(), email, language: None }
}

#[tokio::test]
async fn a_withdrawal_is_kept_and_acknowledged_with_or_without_a_matching_order() {
    let (shop, withdrawals) = offering_the_form().await;
    let order = shop.place(&shop.cart()).await;
    let stranger = with_key(&from("203.0.113.1"), &Uuid::new_v4().to_string());
    let number = format!("#{}", order.number_or_short().to_lowercase());
    let matched = withdrawals.submit_withdrawal(&stranger, statement(&number)).await.unwrap();
    assert_eq!(withdrawals.submit_withdrawal(&stranger, statement(&number)).await.unwrap(), matched);
    let ines = shop.shopper();
    let mistyped = withdrawals.submit_withdrawal(&ines, statement("the blue teapot")).await.unwrap();
    assert!(matched.emailed && mistyped.emailed);
    for template in ["withdrawal_received", "staff_withdrawal"] {
        assert_eq!(shop.number(&format!("SELECT count(*) FROM orders.mails WHERE template = '{template}'")).await, 2);
    }

    let open = WithdrawalFilter { status: Some(WithdrawalStatus::Open) };
    let listed = withdrawals.withdrawals(&shop.admin, open, PageQuery::default()).await.unwrap().items;
    assert_eq!(listed.iter().map(|one| one.order_id).collect::<Vec<_>>(), [None, Some(order.id)]);
    assert_eq!(withdrawals.own_withdrawals(&ines).await.unwrap().items, listed[..1]);
    assert!(withdrawals.own_withdrawals(&shop.shopper()).await.unwrap().items.is_empty());

    for _ in 0..2 {
        withdrawals.complete_withdrawal(&shop.admin, matched.id).await.unwrap();
    }
    assert_eq!(withdrawals.open_withdrawals(&shop.admin).await.unwrap().count, 1);
    assert_eq!(shop.number("SELECT count(*) FROM orders.operator_acts WHERE action = 'withdrawal.complete'").await, 1);
    assert_eq!(refusal(withdrawals.complete_withdrawal(&shop.admin, Uuid::new_v4()).await), "withdrawal_not_found");
}

#[tokio::test]
async fn a_withdrawal_opens_its_return_while_users_is_down() {
    let (shop, _) = offering_the_form().await;
    shop.consume(&shop.orders);
    let it = shop.order_in(domain::OrderStatus::Confirmed).await;
    let record = format!(
        "INSERT INTO orders.customers (id, email) VALUES ('{0}', 'ines@example.com');
         INSERT INTO orders.customer_users (user_id, customer_id) VALUES ('{0}', '{0}')",
        it.0.user_id
    );
    shop.test.owner().await.batch_execute(&record).await.unwrap();
    let down = axum::Router::new().fallback(async || axum::http::StatusCode::SERVICE_UNAVAILABLE);
    let users = Arc::new(users_client::UsersClient::http(&listen(down).await).unwrap());
    let withdrawals = Withdrawals::new(Links::new(shop.orders.clone(), users, crate::orders::returns::keys()));
    let own = statement(&shop.order(&it).await.number_or_short());
    for (email, returns) in [("other@example.com", 0), ("ines@example.com", 1)] {
        let sent = SubmitWithdrawal { email: email.to_owned(), ..own.clone() };
        withdrawals.submit_withdrawal(&from("203.0.113.1"), sent).await.unwrap();
        assert_eq!(shop.number("SELECT count(*) FROM orders.returns").await, returns);
    }
}

#[tokio::test]
async fn the_withdrawal_form_cannot_send_spam() {
    let (_shop, withdrawals) = offering_the_form().await;
    let spammer = from("203.0.113.1");
    let advert = SubmitWithdrawal { name: "See https://shop.example".to_owned(), ..statement("1") };
    assert_eq!(refusal(withdrawals.submit_withdrawal(&spammer, advert).await), "validation_failed");
    for sent in 0..10 {
        assert_eq!(withdrawals.submit_withdrawal(&spammer, statement("1")).await.unwrap().emailed, sent < 5);
    }
    assert_eq!(withdrawals.submit_withdrawal(&spammer, statement("1")).await.unwrap_err().status.as_u16(), 429);
    withdrawals.submit_withdrawal(&from("203.0.113.2"), statement("1")).await.unwrap();
}

#[tokio::test]
async fn an_order_keeps_the_accepted_terms() {
    let shop = Shop::open().await;
    let mut checkout = Checkout::new();
    checkout.0.terms_version = Some(Uuid::now_v7());
    let checkout = shop.cart_of(checkout);
    assert_eq!(shop.place(&checkout).await.terms_version, checkout.0.terms_version);
    assert_eq!(shop.order(&checkout).await.terms_version, checkout.0.terms_version);
}
