//! Discounts from an app.

use std::time::Duration;

use apps::Capability::Discounts;
use cart_client::quotes::QuotesApi;
use cart_client::{CartApi, CheckoutCart};
use events::ReopenRequested;
use futures_util::future::join_all;
use serde_json::{Value, json};

use super::{Fixture, london};
use crate::cart::support::{checkout, eur, refusal};

const DISCOUNTS: &str = "discounts.list";
const LOST: &str = "app_discount_unavailable";

fn points() -> Value {
    let amount = json!({"amount": "5", "currencyCode": "EUR"});
    json!({"discounts": [{"id": "points", "name": "Points", "amount": amount, "key": "ada:0"}]})
}

#[tokio::test]
async fn of_parallel_checkouts_one_spends_a_key_and_its_failure_gives_it_back() {
    let it = Fixture::open(&[Discounts]).await;
    it.reply(DISCOUNTS, points());
    // Only the points take the carts below this minimum.
    it.settings.set(shop_settings::Shop { minimum_order_value: Some(eur("20")), ..Default::default() });
    let mut buyers = Vec::new();
    for _ in 0..8 {
        let buyer = it.shop.shopper();
        let cart = it.shop.cart_with(&buyer, it.cart.items[0].product_id, 2).await;
        assert_eq!(it.shop.carts.cart_prices(&buyer, &[cart.id], false).await.unwrap()[0].subtotal, eur("17.00"));
        buyers.push((buyer, cart.id));
    }
    assert_eq!(it.shop.number("SELECT count(*) FROM redemptions").await, 0, "a quote holds nothing");

    it.requests();
    let paused = it.double.pause.write().await;
    let resume = async {
        it.wait_for_calls(buyers.len()).await;
        drop(paused);
    };
    let checkouts = join_all(buyers.iter().map(|(buyer, cart)| it.shop.carts.checkout(buyer, *cart, checkout())));
    let (won, lost): (Vec<_>, Vec<_>) = tokio::join!(checkouts, resume).0.into_iter().partition(Result::is_ok);
    assert_eq!(Vec::from_iter(lost.into_iter().map(refusal)), [LOST; 7]);
    let won = won[0].as_ref().unwrap();
    assert_eq!(won.total, eur("17.00"));
    assert_eq!(it.quote(&london(None)).await.unwrap().total, eur("22.00"));

    let (order_id, user_id, cart_id) = (won.order_id, won.user_id, won.cart_id);
    it.shop.deliver_event(&ReopenRequested { order_id, user_id, cart_id, statuses: vec![] }, 1).await;
    assert_eq!(it.quote(&london(None)).await.unwrap().total, eur("17.00"));

    // Another process takes the key while this checkout runs. The refusal is not stored under the idempotency key.
    let rival = it.shop.testbed.owner().await;
    rival.batch_execute("BEGIN; UPDATE cart.redemptions SET state = 'held'").await.unwrap();
    let observer = it.shop.testbed.owner().await;
    let commit = async {
        let waiting = "SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
        let waits = || async { observer.query(waiting, &[]).await.unwrap().pop().ok_or("no wait".to_owned()) };
        testkit::eventually(Duration::from_secs(30), waits).await;
        rival.batch_execute("COMMIT").await.unwrap();
    };
    assert_eq!(refusal(tokio::join!(it.check_out(None), commit).0), LOST);
    rival.batch_execute("UPDATE cart.redemptions SET state = 'released'").await.unwrap();
    assert_eq!(it.check_out(None).await.unwrap().total, eur("17.00"));
    it.reply(DISCOUNTS, Value::Null);
    assert_eq!(it.quote(&london(None)).await.unwrap().total, eur("17.00"), "an order keeps its discount");
}

#[tokio::test]
async fn an_app_that_is_down_refuses_only_a_checkout_that_was_quoted_its_discount() {
    let it = Fixture::open(&[Discounts]).await;
    let (shop, product) = (&it.shop, it.cart.items[0].product_id);
    let (unquoted, insisting) = (shop.shopper(), shop.shopper());
    let (first, second) = (shop.cart_with(&unquoted, product, 2).await, shop.cart_with(&insisting, product, 2).await);
    it.reply(DISCOUNTS, points());
    assert_eq!(it.quote(&london(None)).await.unwrap().total, eur("17.00"));
    shop.carts.cart_prices(&insisting, &[second.id], false).await.unwrap();
    shop.carts.cart_prices(&shop.someone(service::Role::Admin), &[first.id], false).await.unwrap();

    it.reply(DISCOUNTS, Value::Null);
    assert_eq!(shop.carts.checkout(&unquoted, first.id, checkout()).await.unwrap().total, eur("22.00"));
    let expecting = |total| CheckoutCart { expected_total: Some(eur(total)), ..checkout() };
    assert_eq!(refusal(shop.carts.checkout(&insisting, second.id, expecting("17.00")).await), LOST);
    shop.carts.checkout(&insisting, second.id, expecting("22.00")).await.unwrap();

    assert_eq!(refusal(it.check_out(None).await), LOST);
    shop.carts.cart_prices(&it.ada, &[it.cart.id], true).await.unwrap();
    shop.over_http().await.quotes(&it.ada, &london(None), &[it.cart.id], true).await.unwrap();
    assert_eq!(refusal(it.check_out(None).await), LOST, "a retry has not seen the new price");
    assert_eq!(it.quote(&london(None)).await.unwrap().total, eur("22.00"));
    assert_eq!(it.check_out(None).await.unwrap().total, eur("22.00"));
}
