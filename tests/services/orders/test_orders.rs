//! Test orders: their mark, their invoices, and where a live shop leaves them out.

use chrono::{Datelike, Utc};
use domain::OrderStatus;
use orders::OrdersConfig;
use orders::after_sale::returns::Returns;
use orders::after_sale::withdrawals::Withdrawals;
use orders_client::books::Book;
use orders_client::returns::{ReturnFilter, ReturnStatus, ReturnsApi};
use orders_client::withdrawals::{SubmitWithdrawal, WithdrawalsApi};
use orders_client::{OrderFilter, OrdersApi};
use service::PageQuery;

use crate::orders::books::{around, file, summary};
use crate::orders::invoices::seller;
use crate::orders::payments::FakePayments;
use crate::orders::support::{Checkout, Shop, default_config};

fn settings() -> shop_settings::Shop {
    shop_settings::Shop { seller: seller(), withdrawal_form: true, ..Default::default() }
}

/// Opens a shop with a test order, and then a real one.
async fn with_both_kinds() -> (Shop, Checkout, Checkout) {
    let shop = Shop::closed(OrdersConfig { issues_invoices: true, ..default_config() }).await;
    shop.load_settings(settings());
    shop.consume(&shop.orders);
    let test = shop.order_in(OrderStatus::InventoryReserved).await;
    shop.deliver_events(vec![test.processed_as_test()]).await;
    let real = shop.order_in(OrderStatus::Confirmed).await;
    (shop, test, real)
}

#[tokio::test]
async fn a_test_order_has_its_own_invoice_series_and_leaves_the_books_of_a_live_shop() {
    let (shop, test, real) = with_both_kinds().await;
    for (it, is_test) in [(&test, true), (&real, false)] {
        let filter = OrderFilter { test: Some(is_test), ..OrderFilter::default() };
        let listed = shop.orders.orders(&shop.admin, filter, PageQuery::first(10)).await.unwrap().items;
        assert_eq!(Vec::from_iter(listed.iter().map(|order| (order.id, order.test))), [(it.id(), is_test)]);
    }
    let payments = FakePayments::of(&shop);
    payments.refund_amount(&test, "4.00").await;
    payments.settle(&shop, &test).await;
    let now = Utc::now();
    shop.orders.issue_due_invoices(now).await.unwrap();

    let documents = ["TEST-INV-YEAR-000001 true", "TEST-CN-YEAR-000001 true", "INV-YEAR-000001 false"];
    let documents = documents.map(|row| row.replace("YEAR", &now.year().to_string()));
    assert_eq!(file(&shop, Book::Invoices, around(0), &["document_number", "test"]).await, documents);
    assert_eq!(file(&shop, Book::Orders, around(0), &["test"]).await, ["true", "false"]);
    assert_eq!(file(&shop, Book::Refunds, around(0), &["test"]).await, ["true"]);
    assert_eq!(summary(&shop, around(0)).await.1[6], "44.96");

    shop.load_settings(shop_settings::Shop { live: true, ..settings() });
    assert_eq!(file(&shop, Book::Invoices, around(0), &["document_number", "test"]).await, documents[2..]);
    assert_eq!(file(&shop, Book::Orders, around(0), &["test"]).await, ["false"]);
    assert!(file(&shop, Book::Refunds, around(0), &["test"]).await.is_empty());
    assert_eq!(summary(&shop, around(0)).await.1[6], "24.48");
}

#[tokio::test]
async fn a_live_shop_has_no_returns_or_withdrawals_of_test_orders_to_do() {
    let (shop, test, real) = with_both_kinds().await;
    let links = crate::orders::returns::links(&shop).await;
    let returns = Returns::new(links.clone(), FakePayments::of(&shop), crate::orders::returns::products().await);
    let withdrawals = Withdrawals::new(links);
    for it in [&test, &real] {
        let (name, email) = ("Ada".to_owned(), "ada@example.com".to_owned());
        let order_number = shop.order(it).await.number_or_short();
        let statement = SubmitWithdrawal { name, order_number, email, language: None };
        withdrawals.submit_withdrawal(&shop.user(it.0.user_id), statement).await.unwrap();
    }
    for (live, open) in [(false, 2), (true, 1)] {
        shop.load_settings(shop_settings::Shop { live, ..settings() });
        assert_eq!(returns.open_returns(&shop.admin).await.unwrap().count, open);
        assert_eq!(withdrawals.open_withdrawals(&shop.admin).await.unwrap().count, open);
        for (status, count) in [(Some(ReturnStatus::Requested), open), (None, 2)] {
            let listed = returns.returns(&shop.admin, ReturnFilter { status }, PageQuery::first(10)).await.unwrap();
            assert_eq!(i32::try_from(listed.items.len()), Ok(count), "{status:?}");
        }
    }
}
