//! Carts and orders at the start and the end of a sale.

use chrono::{DateTime, SubsecRound, TimeDelta, Utc};
use futures_util::future::join_all;
use serde_json::{Value, json};
use service::Role;

use super::{MONEY, SOON, add, buy, change, create_list, get, page_price, pay, shown, text, total_of};
use crate::support::drafts::eur;
use crate::support::{Shop, Transport, oracle};

const REGULAR: &str = "10.00 EUR";
const REDUCED: &str = "8.00 EUR";

#[tokio::test]
async fn checkouts_that_race_a_sale_pay_a_price_of_their_time_and_never_more_than_shown() {
    let shop = Shop::in_processes_with(Transport::Postgres, &[("REDIS_URL", &testkit::redis_url().await)]).await;
    let (visitor, admin) = (shop.client(), shop.client().signed_in(Role::Admin));
    let product = admin.create_product("Tea", "10.00", 10_000).await;
    assert_eq!(pay(&admin, &add(&admin, &Value::Null, &product, 1).await, "DE", None).await, REGULAR);
    let start = Utc::now().trunc_subsecs(3) + TimeDelta::seconds(1);
    let end = start + TimeDelta::milliseconds(1_500);
    create_list(&admin, "EUR", json!({"percentOff": "20", "startsAt": start, "endsAt": end})).await;
    // Saves the wait for the cart service's next poll.
    assert_eq!(get(&visitor, "markets { currencyCode }").await, json!([]));

    let assert_current = |what: &str, price: &str, since: DateTime<Utc>| {
        let now = Utc::now();
        let was_valid = match price {
            REDUCED => since < end && start <= now,
            REGULAR => since < start || end <= now,
            _ => false,
        };
        assert!(was_valid, "{what}: {price} between {since} and {now}, with a sale from {start} to {end}");
    };
    let keep_buying = async |number: u32| {
        let shopper = visitor.signed_in(Role::User);
        loop {
            let began = Utc::now();
            assert_current("page", &page_price(&visitor, &product).await, began);
            let cart = add(&shopper, &Value::Null, &product, 1).await;
            let (seen, ordered_at) = (shown(&cart["total"]), Utc::now());
            assert_current("cart", &seen, began);
            let paid = pay(&shopper, &cart, "DE", number.is_multiple_of(2).then_some(&cart["total"])).await;
            if paid == "PRICE_CHANGED" {
                assert_eq!((seen.as_str(), total_of(&shopper, &cart).await.as_str()), (REDUCED, REGULAR));
            } else {
                assert_current("order", &paid, ordered_at);
                assert!(paid == seen || paid == REDUCED, "saw {seen}, paid {paid}");
            }
            if began > end {
                break;
            }
        }
    };
    join_all((0..6).map(&keep_buying)).await;
    oracle::holds(&shop, 0, SOON).await;
}

#[tokio::test]
async fn a_cart_follows_a_sale_but_rises_only_when_its_shopper_sees_it() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    let (admin, shopper) = (shop.client().signed_in(Role::Admin), shop.client().signed_in(Role::User));
    let create = async |size: &str, group: &Value| {
        let input = json!({"name": "Shirt", "sku": size, "price": eur("10.00"), "stockQuantity": 50, "groupId": group,
            "options": [{"name": "Size", "value": size}]});
        admin.mutate("CreateProduct", "product { id group { id } }", input).await["product"].take()
    };
    let small = create("S", &Value::Null).await;
    let large = create("L", &small["group"]["id"]).await;
    let fill = async || add(&shopper, &Value::Null, text(&small["id"]), 1).await;
    let (unread, read) = (fill().await, fill().await);

    let sale =
        create_list(&admin, "EUR", json!({"percentOff": "20", "startsAt": Utc::now() - TimeDelta::hours(1)})).await;
    assert_eq!(pay(&shopper, &unread, "DE", Some(&unread["total"])).await, REDUCED);
    assert_eq!(total_of(&shopper, &read).await, REDUCED);
    let (agreed, with_code) = (fill().await, fill().await);
    let anonymous = add(&shop.client(), &Value::Null, text(&small["id"]), 1).await;
    admin.mutate("CreateDiscount", "", json!({"target": "ORDER", "percent": "50", "code": "HALF"})).await;
    change(&shopper, "ApplyDiscountCode", json!({"cartId": with_code["id"], "code": "HALF"})).await;
    let order = buy(&shopper, &with_code, "DE", Some(&eur("4.00"))).await.unwrap();

    admin.mutate("DeletePriceList", "", json!({"id": sale})).await;
    let lines = format!("order(id: {}) {{ items {{ compareAtPrice {MONEY} }} }}", order["id"]);
    assert_eq!(shown(&get(&shopper, &lines).await["items"][0]["compareAtPrice"]), REGULAR);
    assert_eq!(total_of(&admin, &read).await, REDUCED);
    for _ in 0..2 {
        assert_eq!(pay(&shopper, &read, "DE", None).await, "PRICE_CHANGED");
    }
    assert_eq!(total_of(&shopper, &read).await, REGULAR);
    assert_eq!(pay(&shopper, &read, "DE", None).await, REGULAR);
    assert!(pay(&shopper, &agreed, "DE", Some(&eur("9.00"))).await.contains("CART_CHANGED"));
    assert_eq!(pay(&shopper, &agreed, "DE", Some(&eur("10.00"))).await, REGULAR);
    assert_eq!(total_of(&shopper, &agreed).await, REGULAR);
    // Signing in merges carts without showing the result.
    fill().await;
    assert_eq!(shown(&change(&shopper, "MergeCart", json!({"cartId": anonymous["id"]})).await["total"]), "16.00 EUR");

    let swap = json!({"orderId": order["id"], "add": [{"productId": large["id"], "quantity": 1}],
        "remove": [{"itemId": order["items"][0]["id"], "quantity": 1}]});
    let edited = admin.mutate("EditOrder", &format!("edit {{ difference {MONEY} }}"), swap).await;
    assert_eq!(shown(&edited["edit"]["difference"]), "0.00 EUR");
    oracle::holds(&shop, 0, SOON).await;
}
