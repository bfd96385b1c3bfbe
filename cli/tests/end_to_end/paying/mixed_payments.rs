//! The invariants under random payments and edits, and under parallel checkouts on one gift card.

use std::time::Duration;

use futures_util::{StreamExt, stream};
use rand::SeedableRng;
use rand::rngs::SmallRng;
use serde_json::json;
use service::Role;
use testkit::eventually;
use tokio::task::JoinSet;

use crate::faults::chaos::mixed::{Market, checkout_input};
use crate::support::drafts::eur;
use crate::support::hosted::{Pages, persist};
use crate::support::{Shop, Transport, oracle};

const SOON: Duration = Duration::from_secs(90);

/// `MIXED_ORDERS` sets the number of orders, each of which has its own seed.
#[tokio::test]
async fn random_payments_edits_and_refunds_keep_the_invariants() {
    let orders: usize = std::env::var("MIXED_ORDERS").map_or(20, |text| text.parse().expect("a number"));
    let shop = Shop::in_one_process(Transport::Postgres).await;
    let admin = shop.client().signed_in(Role::Admin);
    admin.turn_invoices_on().await;
    let zone = json!({"countryCode": "GB", "shipping": eur("4.90"), "taxPercent": "19", "taxIncluded": false});
    admin.mutate("SetDestination", "", zone).await;
    let mut products = Vec::new();
    for (price, stock) in [("1.99", 10), ("3.33", 10), ("7.05", 10), ("4.00", 1)] {
        products.push(admin.create_product("Shirt", price, (stock * orders / 2) as u32).await);
    }
    let market = Market::open(admin.clone(), Pages::of(&shop), products, orders).await;
    let (market, admin) = (&market, &admin);
    let trade = |seed| async move {
        let shopper = admin.as_guest(&format!("customer{seed}@example.com")).await;
        market.trade(&shopper, 6, &mut SmallRng::seed_from_u64(seed as u64)).await;
    };
    stream::iter(0..orders).for_each_concurrent(10, trade).await;
    oracle::holds(&shop, 0, SOON).await;
    let owner = shop.database.owner().await;
    for reached in [
        "payments.account_credits WHERE offset_amount > 0",
        "payments.payments WHERE provider = 'gift_card' AND refunded > 0",
        "payments.payments WHERE held IS NOT NULL AND captured > 0",
        "orders.order_edits WHERE edit ->> 'return_id' IS NOT NULL",
    ] {
        assert_ne!(oracle::count(&owner, &format!("SELECT count(*) FROM {reached}")).await, 0, "{reached}");
    }
}

#[tokio::test]
async fn two_hundred_checkouts_spend_a_gift_card_once_despite_kills() {
    let mut shop = Shop::in_processes(Transport::Postgres).await;
    shop.start_replica("payments");
    let admin = shop.client().signed_in(Role::Admin);
    let product = &admin.create_product("Teapot", "20.00", 1_000).await;
    let card = admin.mutate("CreateGiftCard", "code giftCard { id }", json!({"amount": eur("20.00")})).await;
    let filling = stream::iter(0..200)
        .map(|_| admin.signed_in(Role::User))
        .map(|shopper| async move { (json!(shopper.cart_with(product, 1).await), shopper) });
    let carts: Vec<_> = filling.buffer_unordered(8).collect().await;

    // No order reaches its payment until all have seen the full balance.
    shop.crash("products");
    let mut checkouts = JoinSet::new();
    for (cart, shopper) in carts {
        let input = checkout_input(&cart, "pm_card_visa", &[&card["code"]]);
        checkouts.spawn(async move { persist(|| shopper.try_mutate("Checkout", "", input.clone())).await });
    }
    checkouts.join_all().await;
    let (owner, blocker) = (shop.database.owner().await, shop.database.owner().await);
    blocker.batch_execute("BEGIN; SELECT FROM payments.gift_cards FOR UPDATE").await.expect("lock the card");
    shop.start("products");
    let blocked = "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database()
                   AND query LIKE '%gift_cards%' AND cardinality(pg_blocking_pids(pid)) > 0";
    for (sql, service) in [(blocked, "payments"), ("SELECT count(*) FROM payments.accounts", "orders")] {
        eventually(SOON, || async { if oracle::count(&owner, sql).await > 0 { Ok(()) } else { Err(sql.to_owned()) } })
            .await;
        shop.crash(service);
        shop.start(service);
        blocker.batch_execute("ROLLBACK").await.expect("unlock the card");
    }
    shop.ready().await;
    oracle::holds(&shop, 0, SOON).await;

    for (rows, expected) in [
        ("orders.orders WHERE status = 'CONFIRMED'", 1),
        ("orders.orders WHERE failure_code = 'GIFT_CARD_UNAVAILABLE'", 199),
        ("payments.gift_cards WHERE balance = 0", 1),
        ("payments.test_provider_charges", 0),
    ] {
        assert_eq!(oracle::count(&owner, &format!("SELECT count(*) FROM {rows}")).await, expected, "{rows}");
    }
}
