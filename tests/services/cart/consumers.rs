//! Tests of the event consumers with duplicate, late and out-of-order events.

use cart_client::{Cart, CartApi, CartStatus, UpdateItem};
use chrono::{Duration, Utc};
use domain::{CorrelationId, OrderId, OrderStatus, ProductId, ReservationId, StockLine};
use events::{
    CartCheckoutInitiated, CartReopened, Draft, OrderConfirmed, ProductUpdated, ReopenRequested, StockReleased,
    StockReserved,
};
use service::Caller;

use crate::cart::support::{SOON, Shop, checkout, eur, refusal, set, with_key};

async fn begun(shop: &Shop, caller: &Caller) -> (Cart, CartCheckoutInitiated) {
    let product = shop.product("10.00").await;
    let cart = shop.cart_with(caller, product, 2).await;
    let begun = shop.carts.checkout(caller, cart.id, checkout()).await.expect("begun");
    (cart, begun)
}

fn confirmed(of: &CartCheckoutInitiated) -> OrderConfirmed {
    OrderConfirmed {
        order_id: of.order_id,
        user_id: of.user_id,
        cart_id: of.cart_id,
        statuses: vec![OrderStatus::Confirmed],
        lines: of.lines.clone(),
        total: of.total,
        discounts: Vec::new(),
        test: false,
    }
}

fn reopen(of: &CartCheckoutInitiated) -> ReopenRequested {
    ReopenRequested { order_id: of.order_id, user_id: of.user_id, cart_id: of.cart_id, statuses: vec![] }
}

fn reserved(of: &CartCheckoutInitiated, reservation_id: ReservationId) -> StockReserved {
    StockReserved {
        bundles: Vec::new(),
        order_id: of.order_id,
        cart_id: of.cart_id,
        reservation_id,
        lines: stock_lines(of),
        expires_at: Utc::now() + Duration::hours(1),
        lowered_prices: Vec::new(),
    }
}

fn released(of: &CartCheckoutInitiated, reservation_id: ReservationId) -> StockReleased {
    StockReleased { order_id: of.order_id, reservation_id: Some(reservation_id), lines: stock_lines(of) }
}

fn stock_lines(of: &CartCheckoutInitiated) -> Vec<StockLine> {
    of.lines.iter().map(|line| StockLine { product_id: line.product_id, quantity: line.quantity }).collect()
}

fn repriced(product_id: ProductId, price: &str) -> ProductUpdated {
    ProductUpdated {
        product_id,
        sku: "S".to_owned(),
        name: "Morning Coffee".to_owned(),
        price: eur(price),
        category_id: None,
        image_url: None,
        draft: false,
        deleted: false,
        group_id: None,
        other_category_ids: Vec::new(),
        tax_class: None,
        shipping_class: None,
        weight_grams: None,
        needs_no_shipping: false,
        stock_change: None,
        rules: Default::default(),
    }
}

async fn locks(shop: &Shop) -> Vec<(String, i32)> {
    let db = shop.database.read().await.expect("connected");
    let rows = db.query("SELECT status, quantity FROM inventory_locks ORDER BY id", &[]).await.expect("read");
    rows.iter().map(|row| (row.get(0), row.get(1))).collect()
}

#[tokio::test]
async fn a_confirmed_order_makes_the_cart_ordered() {
    let shop = Shop::open().await;
    let ada = shop.shopper();
    let (cart, begun) = begun(&shop, &ada).await;
    shop.deliver_event(&confirmed(&begun), 3).await;
    assert_eq!(shop.get(&ada, cart.id).await.status, CartStatus::Ordered);
    assert_eq!(shop.number("SELECT count(*) FROM saga_states WHERE status = 'completed'").await, 1);
    assert_eq!(refusal(shop.carts.checkout(&ada, cart.id, checkout()).await), "cart_already_ordered");

    // A cancelled order leaves the cart ordered but still gets a reply.
    shop.deliver_event(&reopen(&begun), 9).await;
    assert_eq!(shop.get(&ada, cart.id).await.status, CartStatus::Ordered);
    assert_eq!(shop.recorded("CartReopened").await, 1);
}

#[tokio::test]
async fn a_rejected_order_reopens_the_cart() {
    let shop = Shop::open().await;
    let ada = shop.shopper();
    let (cart, first) = begun(&shop, &ada).await;
    let request = Draft::new(&reopen(&first), 4, first.correlation_id, "orders");
    shop.deliver_events(vec![request.clone()]).await;

    let back = shop.get(&ada, cart.id).await;
    assert_eq!((back.status, back.items.len(), back.total), (CartStatus::Active, 1, eur("20.00")));
    let (reply, event): (_, CartReopened) = shop.latest().await;
    assert_eq!(event, CartReopened { cart_id: cart.id, order_id: first.order_id });
    assert_eq!((reply.correlation_id, reply.causation_id), (first.correlation_id, Some(request.envelope.event_id)));
    assert_eq!(reply.aggregate_version, 3);
    let logged =
        "SELECT count(*) FROM saga_states WHERE status = 'compensated' AND jsonb_array_length(compensation_log) = 1";
    assert_eq!(shop.number(logged).await, 1);

    let second = shop.carts.checkout(&ada, cart.id, checkout()).await.expect("again");
    assert_ne!(second.order_id, first.order_id);
    assert_ne!(second.correlation_id, first.correlation_id);
    // The orders service retries for the first order: it gets a reply, and the second checkout is untouched.
    shop.deliver_event(&reopen(&first), 5).await;
    shop.deliver_event(&confirmed(&first), 6).await;
    assert_eq!(shop.get(&ada, cart.id).await.status, CartStatus::CheckingOut);
    assert_eq!(shop.recorded("CartReopened").await, 2);
    shop.deliver_event(&confirmed(&second), 3).await;
    assert_eq!(shop.get(&ada, cart.id).await.status, CartStatus::Ordered);
}

#[tokio::test]
async fn a_reopen_request_for_a_deleted_cart_gets_a_reply() {
    let shop = Shop::open().await;
    let ada = shop.shopper();
    let (cart, first) = begun(&shop, &ada).await;
    shop.deliver_event(&reopen(&first), 4).await;
    shop.carts.delete(&ada, cart.id).await.expect("deleted");
    shop.deliver_event(&reopen(&first), 5).await;
    assert_eq!(shop.recorded("CartReopened").await, 2);
    let unknown = ReopenRequested { order_id: OrderId::new(), ..reopen(&first) };
    shop.deliver_event(&unknown, 1).await;
    assert_eq!(shop.recorded("CartReopened").await, 3);
    assert_eq!(shop.number("SELECT count(*) FROM saga_states WHERE cart_id IS NULL").await, 1);
}

#[tokio::test]
async fn the_price_stays_until_an_order_is_refused() {
    let shop = Shop::open().await;
    let ada = shop.shopper();
    let product = shop.product("10.00").await;
    let cart = shop.cart_with(&ada, product, 2).await;
    shop.deliver_event(&repriced(product, "11.00"), 2).await;
    assert_eq!(shop.get(&ada, cart.id).await.total, eur("20.00"));
    let begun = shop.carts.checkout(&ada, cart.id, checkout()).await.expect("begun");
    assert_eq!(begun.lines[0].unit_price, eur("10.00"));
    shop.deliver_event(&reopen(&begun), 4).await;
    let back = shop.get(&ada, cart.id).await;
    assert_eq!((back.items[0].unit_price, back.total), (eur("11.00"), eur("22.00")));
}

#[tokio::test]
async fn a_price_event_that_arrives_after_the_rejection_it_caused_updates_the_cart() {
    let shop = Shop::open().await;
    let ada = shop.shopper();
    let (cart, begun) = begun(&shop, &ada).await;
    shop.deliver_event(&reopen(&begun), 4).await;
    shop.deliver_event(&repriced(begun.lines[0].product_id, "12.00"), 2).await;
    let back = shop.get(&ada, cart.id).await;
    assert_eq!((back.items[0].unit_price, back.total), (eur("12.00"), eur("24.00")));
}

#[tokio::test]
async fn a_line_takes_the_current_price_on_request_once_per_key() {
    let shop = Shop::open().await;
    let (http, ada, product) = (shop.over_http().await, shop.shopper(), shop.product("2.00").await);
    let line = shop.cart_with(&ada, product, 999).await.items[0].id;
    shop.deliver_event(&repriced(product, "3.00"), 2).await;
    assert_eq!(http.update_item(&ada, line, set(998)).await.expect("changed").items[0].unit_price, eur("2.00"));

    let accept = UpdateItem { take_present_price: true, ..set(999) };
    let keyed = with_key(&ada, "accept-1");
    let accepted = http.update_item(&keyed, line, accept.clone()).await.expect("accepted");
    assert_eq!((accepted.items[0].unit_price, accepted.item_count), (eur("3.00"), 999));
    shop.deliver_event(&repriced(product, "4.00"), 3).await;
    assert_eq!(http.update_item(&keyed, line, accept.clone()).await.expect("replayed"), accepted);
    assert_eq!(shop.get(&ada, accepted.id).await, accepted, "the repetition took no newer price");

    shop.deliver_event(&ProductUpdated { deleted: true, ..repriced(product, "4.00") }, 4).await;
    assert_eq!(refusal(http.update_item(&ada, line, accept).await), "product_not_found");
}

/// Builds a price change event dated relative to the cart's reopening; a negative offset means before it.
fn repriced_after(back: &Cart, seconds: i64, product_id: ProductId, price: &str, version: i64) -> Draft {
    let mut draft = Draft::new(&repriced(product_id, price), version, CorrelationId::new(), "products");
    draft.envelope.timestamp = back.updated_at + Duration::seconds(seconds);
    draft
}

#[tokio::test]
async fn a_late_price_event_applies_only_if_it_predates_the_reopening() {
    let shop = Shop::open().await;
    let ada = shop.shopper();
    let owner = shop.testbed.owner().await;
    for (reopened_s_ago, changed_s_later, total) in
        [(120, -1, "24.00"), (590, -30, "24.00"), (610, -30, "20.00"), (300, 61, "20.00")]
    {
        let (cart, begun) = begun(&shop, &ada).await;
        shop.deliver_event(&reopen(&begun), 4).await;
        let long_ago = "UPDATE cart.carts SET reopened_at = now() - $2 * interval '1 second',
            updated_at = now() - $2 * interval '1 second' WHERE id = $1";
        owner.execute(long_ago, &[&cart.id, &f64::from(reopened_s_ago)]).await.expect("aged");
        let back = shop.get(&ada, cart.id).await;
        let product = begun.lines[0].product_id;
        shop.deliver_events(vec![repriced_after(&back, changed_s_later, product, "12.00", 2)]).await;
        assert_eq!(
            shop.get(&ada, cart.id).await.total,
            eur(total),
            "{reopened_s_ago} s ago, {changed_s_later} s later"
        );
    }
}

/// Whether any session waits for a lock in this database. Runs as the owner, because a service role cannot see other
/// sessions.
async fn is_waiting(owner: &tokio_postgres::Client) -> bool {
    let sql = "SELECT EXISTS (SELECT 1 FROM pg_stat_activity
        WHERE datname = current_database() AND wait_event_type = 'Lock')";
    owner.query_one(sql, &[]).await.expect("requested").get(0)
}

#[tokio::test]
async fn a_price_written_while_the_cart_reopens_is_not_lost() {
    let shop = Shop::open().await;
    let ada = shop.shopper();
    let (cart, begun) = begun(&shop, &ada).await;
    let (mut owner, observer) = (shop.testbed.owner().await, shop.testbed.owner().await);
    // Another process has written the price and looked for reopened carts, but has not committed yet.
    let writing = owner.transaction().await.expect("begun");
    let put = "UPDATE cart.products SET price = 12, version = 2 WHERE product_id = $1";
    writing.execute(put, &[&begun.lines[0].product_id]).await.expect("written");
    let request = reopen(&begun);
    let reopening = shop.deliver_event(&request, 4);
    let committing = async {
        testkit::eventually(SOON, || async {
            let came_back = shop.get(&ada, cart.id).await.status == CartStatus::Active;
            if came_back || is_waiting(&observer).await {
                Ok(())
            } else {
                Err("the cart is neither blocked nor reopened".to_owned())
            }
        })
        .await;
        writing.commit().await.expect("committed");
    };
    futures_util::join!(reopening, committing);
    let back = shop.get(&ada, cart.id).await;
    assert_eq!((back.status, back.total), (CartStatus::Active, eur("24.00")));
}

#[tokio::test]
async fn deleting_a_cart_takes_locks_in_the_same_order_as_its_event_handler() {
    let shop = Shop::open().await;
    let ada = shop.shopper();
    let (cart, begun) = begun(&shop, &ada).await;
    shop.deliver_event(&reopen(&begun), 4).await;
    let (mut owner, observer) = (shop.testbed.owner().await, shop.testbed.owner().await);
    // An event for its checkout is being applied: the checkout is locked, and the cart is next.
    let applying = owner.transaction().await.expect("begun");
    let lock = "SELECT 1 FROM cart.saga_states WHERE order_id = $1 FOR NO KEY UPDATE";
    applying.execute(lock, &[&begun.order_id]).await.expect("locked");
    let committing = async {
        testkit::eventually(SOON, || async {
            if is_waiting(&observer).await { Ok(()) } else { Err("the deletion is not blocked".to_owned()) }
        })
        .await;
        let lock = "SELECT 1 FROM cart.carts WHERE id = $1 FOR NO KEY UPDATE NOWAIT";
        applying
            .execute(lock, &[&cart.id])
            .await
            .expect("a transaction that waits for the checkout has not locked the cart");
        applying.commit().await.expect("committed");
    };
    let (deleted, ()) = futures_util::join!(shop.carts.delete(&ada, cart.id), committing);
    deleted.expect("deleted");
}

#[tokio::test]
async fn stock_reservations_are_mirrored_in_any_event_order() {
    let shop = Shop::open().await;
    let ada = shop.shopper();
    let (_, first) = begun(&shop, &ada).await;
    let reservation = ReservationId::new();
    shop.deliver_event(&reserved(&first, reservation), 1).await;
    assert_eq!(locks(&shop).await, [("held".to_owned(), 2)]);
    shop.deliver_event(&confirmed(&first), 3).await;
    assert_eq!(locks(&shop).await, [("committed".to_owned(), 2)]);
    shop.deliver_event(&released(&first, reservation), 2).await;
    assert_eq!(locks(&shop).await, [("released".to_owned(), 2)]);
    shop.deliver_event(&reserved(&first, reservation), 1).await;
    assert_eq!(
        locks(&shop).await,
        [("released".to_owned(), 2)],
        "a late reservation event does not override the release"
    );

    let (_, second) = begun(&shop, &ada).await;
    shop.deliver_event(&confirmed(&second), 3).await;
    shop.deliver_event(&reserved(&second, ReservationId::new()), 1).await;
    assert_eq!(locks(&shop).await[1].0, "committed", "a late reservation event does not override the sale");
    let nothing = StockReleased { order_id: second.order_id, reservation_id: None, lines: vec![] };
    shop.deliver_event(&nothing, 2).await;
    assert_eq!(locks(&shop).await.len(), 2);
}

#[tokio::test]
async fn one_batch_may_contain_events_of_many_orders() {
    let shop = Shop::open().await;
    let ada = shop.shopper();
    let product = shop.product("10.00").await;
    let mut drafts = Vec::new();
    let mut carts = Vec::new();
    for number in 0..30 {
        let cart = shop.cart_with(&ada, product, 1).await;
        let begun = shop.carts.checkout(&ada, cart.id, checkout()).await.expect("begun");
        carts.push((cart.id, number % 2 == 0));
        let correlation = CorrelationId::new();
        drafts.push(match number % 2 {
            0 => Draft::new(&confirmed(&begun), 3, correlation, "orders"),
            _ => Draft::new(&reopen(&begun), 4, correlation, "orders"),
        });
    }
    shop.deliver_events(drafts).await;
    for (cart_id, is_ordered) in carts {
        let expected = if is_ordered { CartStatus::Ordered } else { CartStatus::Active };
        assert_eq!(shop.get(&ada, cart_id).await.status, expected);
    }
    assert_eq!(shop.recorded("CartReopened").await, 15);
}
