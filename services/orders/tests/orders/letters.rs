//! Order emails: which are queued, and when. Delivery is tested in the `mail` crate, and content in the end-to-end
//! tests.

use events::{Language, OrderStatus};
use mail::{Email, EmailFilter};
use orders::OrdersConfig;

use crate::support::{Checkout, Shop};

async fn writing() -> Shop {
    let shop = Shop::closed(OrdersConfig { sends_email: true, ..OrdersConfig::default() }).await;
    shop.consume(&shop.orders);
    shop
}

/// Letters about an order, oldest first.
async fn letters(shop: &Shop, it: &Checkout) -> Vec<Email> {
    let db = shop.database.read().await.unwrap();
    let filter = EmailFilter { about: Some(it.id().uuid()), status: None };
    let mut letters = mail::list(&db, &filter, 100).await.unwrap();
    letters.reverse();
    assert!(letters.iter().all(|letter| letter.user_id == it.0.user_id));
    letters
}

#[tokio::test]
async fn a_shopper_is_written_to_once_for_each_occasion() {
    let shop = writing().await;
    for (status, written) in [
        (OrderStatus::InventoryReserved, &[][..]),
        (OrderStatus::Confirmed, &["order_confirmed"]),
        (OrderStatus::Delivered, &["order_confirmed", "order_shipped"]),
        (OrderStatus::Cancelling, &[]),
        (OrderStatus::Cancelled, &["order_cancelled"]),
        (OrderStatus::Failed, &[]),
        (OrderStatus::Compensated, &["order_failed"]),
    ] {
        let it = shop.order_in(status).await;
        let found = letters(&shop, &it).await;
        let found: Vec<&str> = found.iter().map(|letter| letter.template.as_str()).collect();
        assert_eq!(found, written, "{status}");
    }
}

#[tokio::test]
async fn an_order_that_only_an_event_tells_of_keeps_its_shoppers_language() {
    let shop = writing().await;
    let mut it = Checkout::new();
    it.0.language = Some(Language::German);
    for word in [it.initiated(), it.reserved(), it.processed()] {
        shop.tell(vec![word]).await;
    }
    let [letter] = &letters(&shop, &it).await[..] else { panic!("one letter") };
    assert_eq!((letter.template.as_str(), letter.language.as_str()), ("order_confirmed", "de"));
}

#[tokio::test]
async fn a_shop_without_mail_records_no_letter() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::Shipped).await;
    assert!(letters(&shop, &it).await.is_empty());
}
