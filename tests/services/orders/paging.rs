//! Pagination of every list while orders are created and changed.

use domain::{OrderStatus, UserId};
use orders_client::{Order, OrderFilter, OrdersApi, SagaFilter};
use serde_json::json;
use service::{Caller, Page, PageQuery};
use testkit::{NewIds, PageOfIds, copy_row, pages_survive_writes};
use uuid::Uuid;

use crate::orders::support::{Checkout, Shop};

/// Creates orders of one user that all wait for their stock, and returns that user.
async fn orders_of_one_user(shop: &Shop) -> UserId {
    let user = UserId::new();
    let checkouts: Vec<Checkout> = (0..6)
        .map(|_| {
            let mut it = Checkout::new();
            it.0.user_id = user;
            it
        })
        .collect();
    shop.deliver_events(checkouts.iter().map(Checkout::initiated).collect()).await;
    user
}

fn two_after(cursor: Option<String>) -> PageQuery {
    PageQuery { cursor, ..PageQuery::first(2) }
}

fn of_orders(page: Page<Order>) -> PageOfIds {
    (page.items.iter().map(|order| order.id.uuid()).collect(), page.next_cursor)
}

/// Adds orders next to the last one read and at both ends of the time range, and advances all others.
async fn write_between_pages(shop: &Shop, last: Uuid, new: NewIds) {
    for id in [new.beside, new.at_the_ends].concat() {
        let other = json!({"id": id, "saga_correlation_id": Uuid::new_v4()});
        copy_row(&shop.owner, "orders.orders", "id", last, other).await;
    }
    let moved = "UPDATE orders.orders SET version = version + 1, updated_at = now()";
    shop.owner.execute(moved, &[]).await.unwrap();
}

#[tokio::test]
async fn pages_of_orders_survive_writes() {
    let shop = Shop::open().await;
    let user_id = orders_of_one_user(&shop).await;
    let all = OrderFilter::default();
    let lists: [(Caller, OrderFilter); 4] = [
        (shop.user(user_id), all.clone()),
        (shop.admin.clone(), all.clone()),
        (shop.admin.clone(), OrderFilter { user_id: Some(user_id), ..all.clone() }),
        (shop.admin.clone(), OrderFilter { status: Some(OrderStatus::CartValidated), ..all }),
    ];
    for (caller, filter) in &lists {
        let read =
            async |cursor| of_orders(shop.orders.orders(caller, filter.clone(), two_after(cursor)).await.unwrap());
        pages_survive_writes(read, async |last, new| write_between_pages(&shop, last, new).await).await;
    }
    let read = async |cursor| {
        let mut pages = shop.orders.orders_of_users(&shop.admin, &[user_id], &two_after(cursor)).await.unwrap();
        of_orders(pages.remove(0).orders)
    };
    pages_survive_writes(read, async |last, new| write_between_pages(&shop, last, new).await).await;
}

#[tokio::test]
async fn orders_are_listed_by_the_time_when_they_were_placed() {
    let shop = Shop::open().await;
    orders_of_one_user(&shop).await;
    let count = async |from, to| {
        let filter = OrderFilter { from, to, ..OrderFilter::default() };
        shop.orders.orders(&shop.admin, filter, PageQuery::default()).await.unwrap().items.len()
    };
    let (now, hour) = (chrono::Utc::now(), chrono::TimeDelta::hours(1));
    let all = count(None, None).await;
    assert!(all > 0);
    assert_eq!(count(Some(now - hour), Some(now + hour)).await, all);
    assert_eq!(count(Some(now + hour), None).await, 0);
    assert_eq!(count(None, Some(now - hour)).await, 0);
    let (dawn, dusk) = (chrono::DateTime::UNIX_EPOCH, now + chrono::TimeDelta::days(365 * 10_000));
    assert_eq!(count(Some(dawn), Some(dusk)).await, all, "extreme times are accepted");
}

#[tokio::test]
async fn pages_of_sagas_survive_writes() {
    let shop = Shop::open().await;
    let user_id = orders_of_one_user(&shop).await;
    let all = SagaFilter { status: None, user_id: None };
    let open = SagaFilter { status: Some("CART_VALIDATED".to_owned()), ..all.clone() };
    for filter in [all.clone(), open, SagaFilter { user_id: Some(user_id), ..all }] {
        let read = async |cursor| {
            let page = shop.orders.sagas(&shop.admin, filter.clone(), two_after(cursor)).await.unwrap();
            (page.items.iter().map(|saga| saga.id).collect(), page.next_cursor)
        };
        pages_survive_writes(read, async |last, new| {
            let its_order = "SELECT order_id FROM orders.saga_states WHERE id = $1";
            let order: Uuid = shop.owner.query_one(its_order, &[&last]).await.unwrap().get(0);
            for id in [new.beside, new.at_the_ends].concat() {
                let correlation_id = Uuid::new_v4();
                let other = json!({"id": id, "saga_correlation_id": correlation_id});
                copy_row(&shop.owner, "orders.orders", "id", order, other).await;
                let other = json!({"id": id, "order_id": id, "correlation_id": correlation_id});
                copy_row(&shop.owner, "orders.saga_states", "id", last, other).await;
            }
            let moved = "UPDATE orders.saga_states SET asked = asked + 1, updated_at = now()";
            shop.owner.execute(moved, &[]).await.unwrap();
        })
        .await;
    }
}
