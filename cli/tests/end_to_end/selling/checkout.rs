//! Checkout from cart to finished order, against the real binary, PostgreSQL and RabbitMQ.

use std::cell::Cell;
use std::time::Duration;

use crate::support::{Shop, Transport, oracle};
use futures_util::{StreamExt, stream};
use serde_json::{Value, json};
use service::Role;
use testkit::eventually;

const SOON: Duration = Duration::from_secs(60);

/// Register, browse, fill a cart, check out, and see each step live.
async fn journey(shop: Shop) {
    let admin = shop.client().signed_in(Role::Admin);
    let product = admin.create_product("Ethiopia Guji", "12.50", 10).await;
    let guest = shop.client();
    let cart = guest.cart_with(&product, 2).await;
    let registered = guest
        .graphql(
            "mutation($input: RegisterUserInput!) { registerUser(input: $input) { user { id email role } token userErrors { code } } }",
            json!({"input": {"email": "ada@example.com", "username": "ada", "password": "correct horse", "cartId": cart}}),
        )
        .await;
    let shopper = guest.with_token(registered["registerUser"]["token"].as_str().expect("a token"));

    let order = shopper.checkout(&cart, "pm_card_visa").await;
    let states = shopper.watch(&order, |_| ()).await;
    assert_eq!(states.last().map(String::as_str), Some("CONFIRMED"), "{states:?}");
    assert!(is_forward(&states), "{states:?}");

    let order = shopper.order(&order).await;
    assert_eq!(order["total"]["amount"], "25.00");
    assert_eq!(order["items"][0]["lineTotal"]["amount"], "25.00");
    let events: Vec<&str> =
        order["timeline"].as_array().expect("a timeline").iter().filter_map(|entry| entry["event"].as_str()).collect();
    for event in [
        "CartCheckoutInitiated",
        "OrderPlaced",
        "StockReserved",
        "PaymentRequested",
        "PaymentProcessed",
        "OrderConfirmed",
    ] {
        assert!(events.contains(&event), "{event} is missing in {events:?}");
    }
    oracle::holds(&shop, 0, SOON).await;
    let stock = shopper.graphql("query($id: ID!) { product(id: $id) { stockQuantity } }", json!({"id": product})).await;
    assert_eq!(stock["product"]["stockQuantity"], 8);
}

fn is_forward(states: &[String]) -> bool {
    let path = ["PENDING", "CART_VALIDATED", "INVENTORY_RESERVED", "PAYMENT_PROCESSED", "CONFIRMED"];
    let places: Option<Vec<usize>> = states.iter().map(|state| path.iter().position(|step| step == state)).collect();
    places.is_some_and(|places| places.windows(2).all(|pair| pair[0] < pair[1]))
}

#[tokio::test]
async fn checkout_works_in_one_process_on_postgres() {
    journey(Shop::in_one_process(Transport::Postgres).await).await;
}

#[tokio::test]
async fn checkout_works_in_separate_processes_on_postgres() {
    journey(Shop::in_processes(Transport::Postgres).await).await;
}

#[tokio::test]
async fn checkout_works_in_separate_processes_on_rabbitmq() {
    journey(Shop::in_processes(Transport::Rabbit).await).await;
}

#[tokio::test]
async fn failed_and_racing_checkouts_keep_stock_and_money_right() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    a_raised_price_fails_the_order_and_reopens_the_cart_at_the_new_price(&shop).await;
    a_declined_payment_releases_the_stock_and_reopens_the_cart(&shop).await;
    cancelling_refunds_the_payment_and_releases_the_stock(&shop).await;
    parallel_checkouts_of_a_cart_create_one_order(&shop).await;
    two_hundred_buyers_of_fifty_units_get_fifty_also_through_a_bundle(&shop).await;
    Box::pin(counting_during_sales_and_shipments_never_offers_a_sold_unit(&shop)).await;
    carts_with_two_products_in_opposite_order_sell_exactly_the_stock(&shop).await;
    shipping_and_taxes_are_quoted_charged_and_refunded(&shop).await;
}

async fn shipping_and_taxes_are_quoted_charged_and_refunded(shop: &Shop) {
    let admin = shop.client().signed_in(Role::Admin);
    let product = admin.create_product("Ethiopia Guji", "12.50", 10).await;
    let set = "mutation($input: SetDestinationInput!) { setDestination(input: $input) { userErrors { message } } }";
    let euros = |amount: &str| json!({"amount": amount, "currencyCode": "EUR"});
    let britain = json!({"countryCode": "GB", "shipping": euros("4.90"), "taxPercent": "20", "taxIncluded": false});
    assert_eq!(admin.graphql(set, json!({"input": britain})).await["setDestination"]["userErrors"], json!([]));

    let shopper = shop.client().signed_in(Role::User);
    let cart = shopper.cart_with(&product, 2).await;
    let quoted = "query($id: ID!) { cart(id: $id) { charges(countryCode: \"GB\") { total { amount } } } }";
    let quoted = shopper.graphql(quoted, json!({"id": cart})).await;
    assert_eq!(quoted["cart"]["charges"]["total"]["amount"], "35.88");

    let order = shopper.checkout(&cart, "pm_card_visa").await;
    shopper.order_in(&order, &["CONFIRMED"], SOON).await;
    let parts = "query($id: ID!) { order(id: $id) { subtotal { amount } shippingTotal { amount } taxTotal { amount }
        includedTax { amount } total { amount } payments { captured { amount } } } }";
    let amount = |amount: &str| json!({"amount": amount});
    let expected = json!({"subtotal": amount("25.00"), "shippingTotal": amount("4.90"), "taxTotal": amount("5.98"),
        "includedTax": amount("0.00"), "total": amount("35.88"), "payments": [{"captured": amount("35.88")}]});
    assert_eq!(shopper.graphql(parts, json!({"id": order})).await["order"], expected);
    oracle::holds(shop, 0, SOON).await;

    let cancel = "mutation($id: ID!) { cancelOrder(input: {id: $id}) { userErrors { message } } }";
    shopper.graphql(cancel, json!({"id": order})).await;
    shopper.order_in(&order, &["CANCELLED"], SOON).await;
    oracle::holds(shop, 0, SOON).await;
}

async fn a_declined_payment_releases_the_stock_and_reopens_the_cart(shop: &Shop) {
    let product = shop.client().signed_in(Role::Admin).create_product("Riesling", "9.90", 5).await;
    let shopper = shop.client().signed_in(Role::User);
    let cart = shopper.cart_with(&product, 3).await;
    let id = shopper.checkout(&cart, "pm_card_chargeDeclined").await;
    let order = shopper.order_in(&id, &["COMPENSATED"], SOON).await;
    assert_eq!(order["failureCode"], "PAYMENT_DECLINED");
    assert!(order["failureReason"].as_str().is_some_and(|reason| reason.contains(' ')), "{order}");

    // An order is COMPENSATED only once reads show the released stock and the reopened cart.
    let data = shopper
        .graphql(
            "query($cart: ID!, $product: ID!) { cart(id: $cart) { status itemCount } product(id: $product) { stockQuantity } }",
            json!({"cart": cart, "product": product}),
        )
        .await;
    assert_eq!(data, json!({"cart": {"status": "ACTIVE", "itemCount": 3}, "product": {"stockQuantity": 5}}));
    let owner = shop.database.owner().await;
    let rows = owner
        .query(
            "SELECT compensation_event, status FROM orders.compensation_log WHERE order_id::text = $1 ORDER BY id",
            &[&id],
        )
        .await
        .expect("read the compensation log");
    let log: Vec<(String, String)> = rows.iter().map(|row| (row.get(0), row.get(1))).collect();
    let done = |event: &str| (event.to_owned(), "completed".to_owned());
    assert_eq!(log, [done("ReleaseRequested"), done("ReopenRequested")]);
    oracle::holds(shop, 0, SOON).await;

    // The same cart, paid otherwise, becomes another order.
    let again = shopper.checkout(&cart, "pm_card_visa").await;
    assert_ne!(again, id);
    shopper.order_in(&again, &["CONFIRMED"], SOON).await;
    oracle::holds(shop, 0, SOON).await;
}

async fn a_raised_price_fails_the_order_and_reopens_the_cart_at_the_new_price(shop: &Shop) {
    let admin = shop.client().signed_in(Role::Admin);
    let product = admin.create_product("Darjeeling", "9.90", 5).await;
    let shopper = shop.client().signed_in(Role::User);
    let cart = shopper.cart_with(&product, 2).await;
    let change = "mutation($input: UpdateProductInput!) { updateProduct(input: $input) { userErrors { code } } }";
    let price = json!({"amount": "12.00", "currencyCode": "EUR"});
    let changed = admin.graphql(change, json!({"input": {"id": product, "price": price}})).await;
    assert_eq!(changed["updateProduct"]["userErrors"], json!([]));

    let id = shopper.checkout(&cart, "pm_card_visa").await;
    let order = shopper.order_in(&id, &["COMPENSATED"], SOON).await;
    assert_eq!((&order["failureCode"], &order["total"]["amount"]), (&json!("PRICE_CHANGED"), &json!("19.80")));
    assert!(order["failureReason"].as_str().is_some_and(|reason| reason.contains("Darjeeling")), "{order}");
    let owner = shop.database.owner().await;
    assert_eq!(oracle::count(&owner, "SELECT count(*) FROM payments.payments").await, 0, "nobody was charged");

    // The price event may reach the cart service after the cart has reopened.
    let shown = json!({"cart": {"status": "ACTIVE", "items": [{"quantity": 2, "unitPrice": {"amount": "12.00"}}],
        "total": {"amount": "24.00"}}, "product": {"stockQuantity": 5}});
    let read = "query($cart: ID!, $product: ID!) {
        cart(id: $cart) { status items { quantity unitPrice { amount } } total { amount } }
        product(id: $product) { stockQuantity } }";
    eventually(SOON, || async {
        let data = shopper.try_graphql(read, json!({"cart": cart, "product": product})).await?;
        if data == shown { Ok(()) } else { Err(data.to_string()) }
    })
    .await;

    let again = shopper.checkout(&cart, "pm_card_visa").await;
    assert_ne!(again, id);
    let order = shopper.order_in(&again, &["CONFIRMED"], SOON).await;
    assert_eq!(order["total"]["amount"], "24.00");
    oracle::holds(shop, 0, SOON).await;
}

async fn two_hundred_buyers_of_fifty_units_get_fifty_also_through_a_bundle(shop: &Shop) {
    let admin = shop.client().signed_in(Role::Admin);
    let (product, bow) =
        (admin.create_product("The last crate", "30.00", 50).await, admin.create_product("Bow", "1.00", 500).await);
    let bundle = admin.create_bundle("Gift crate", "31.00", &[(&product, 1), (&bow, 2)]).await;
    // Either kind of buyer can win the whole race, so one of each buys first.
    let mut orders = Vec::new();
    for wanted in [&bundle, &product] {
        let shopper = admin.signed_in(Role::User);
        let id = shopper.checkout(&shopper.cart_with(wanted, 1).await, "pm_card_visa").await;
        shopper.order_in(&id, &["CONFIRMED"], SOON).await;
        orders.push(id);
    }
    let mut buyers = tokio::task::JoinSet::new();
    for wanted in [&bundle, &product, &product].into_iter().cycle().take(198) {
        let (shopper, wanted) = (admin.signed_in(Role::User), wanted.clone());
        buyers.spawn(async move { shopper.checkout(&shopper.cart_with(&wanted, 1).await, "pm_card_visa").await });
    }
    orders.extend(buyers.join_all().await);
    // Polling each of these orders would take longer than the race.
    let owner = shop.database.owner().await;
    let outcomes = "SELECT ARRAY[count(*) FILTER (WHERE status = 'CONFIRMED'),
            count(*) FILTER (WHERE status = 'COMPENSATED' AND upper(failure_code) = 'OUT_OF_STOCK'),
            count(*) FILTER (WHERE status = 'CONFIRMED' AND product_id::text = $2)]
        FROM orders.orders o JOIN orders.order_items ON order_id = o.id WHERE o.id::text = ANY ($1)";
    let (sold, bundles) = eventually(SOON, || async {
        let counts: Vec<i64> = owner.query_one(outcomes, &[&orders, &bundle]).await.expect("count orders").get(0);
        if counts[0] + counts[1] == 200 { Ok((counts[0], counts[2])) } else { Err(format!("{counts:?}")) }
    })
    .await;
    assert!(sold == 50 && (1..50).contains(&bundles), "{sold} sold, {bundles} of them in bundles");
    admin.wait_for_stock(&product, [50, 50, 0]).await;
    admin.wait_for_stock(&bow, [500, 2 * bundles, 500 - 2 * bundles]).await;
    oracle::holds(shop, 0, SOON).await;
}

/// Staff count the shelf without pause, while 18 shoppers want its 12 units and half of the orders ship.
async fn counting_during_sales_and_shipments_never_offers_a_sold_unit(shop: &Shop) {
    const UNITS: u32 = 12;
    let admin = shop.client().signed_in(Role::Admin);
    let product = admin.create_product("Saddle", "80.00", UNITS).await;
    let (shelf, sold, is_selling) = (Cell::new(UNITS), Cell::new(0), Cell::new(true));
    let sell = async |number: u32| {
        let shopper = admin.signed_in(Role::User);
        let order = shopper.checkout(&shopper.cart_with(&product, 1).await, "pm_card_visa").await;
        if shopper.order_in(&order, &["CONFIRMED", "COMPENSATED"], SOON).await["status"] == "CONFIRMED" {
            sold.set(sold.get() + 1);
            if number.is_multiple_of(2) {
                shelf.set(shelf.get() - 1);
                admin.mutate("ShipOrder", "", json!({"id": order})).await;
            }
        }
    };
    let sales = async {
        stream::iter(0..18).for_each_concurrent(3, |number| Box::pin(sell(number))).await;
        is_selling.set(false);
    };
    let counts = async {
        while is_selling.get() {
            let read = admin.stock_of(&product).await["onHand"].take();
            let item = json!({"productId": product, "onHand": shelf.get(), "expectedOnHand": read});
            let unsold = i64::from(UNITS) - sold.get();
            match admin.try_mutate("CountStock", "results { stock { available } }", json!({"items": [item]})).await {
                Ok(count) => {
                    let available = count["results"][0]["stock"]["available"].as_i64().expect("a number");
                    assert!(available <= unsold, "{available} offered, {unsold} unsold");
                }
                Err(error) => assert!(error.contains("STOCK_CHANGED"), "{error}"),
            }
        }
    };
    tokio::join!(sales, counts);
    assert!((1..=i64::from(UNITS)).contains(&sold.get()), "{} sold", sold.get());

    // A count between a unit's packing and its parcel subtracts it twice, until the next count.
    oracle::holds(shop, 0, SOON).await;
    admin.count(&product, shelf.get()).await;
    let (on_hand, unsold) = (i64::from(shelf.get()), i64::from(UNITS) - sold.get());
    admin.wait_for_stock(&product, [on_hand, on_hand - unsold, unsold]).await;
}

/// Every buyer wants both products, half of them in the opposite order. Each gets both or neither.
async fn carts_with_two_products_in_opposite_order_sell_exactly_the_stock(shop: &Shop) {
    let admin = shop.client().signed_in(Role::Admin);
    let pair =
        [admin.create_product("The last cup", "6.00", 15).await, admin.create_product("Its saucer", "3.00", 15).await];
    let mut buyers = tokio::task::JoinSet::new();
    for number in 0..30 {
        let (shopper, mut wanted) = (shop.client().signed_in(Role::User), pair.clone());
        if number % 2 == 0 {
            wanted.reverse();
        }
        buyers.spawn(async move {
            let cart = shopper.cart_with(&wanted[0], 1).await;
            shopper.add(Some(&cart), &wanted[1], 1).await;
            let order = shopper.checkout(&cart, "pm_card_visa").await;
            shopper.order_in(&order, &["CONFIRMED", "COMPENSATED"], SOON).await["status"] == "CONFIRMED"
        });
    }
    let sold = buyers.join_all().await.into_iter().filter(|bought| *bought).count();
    assert_eq!(sold, 15);
    oracle::holds(shop, 0, SOON).await;
}

async fn parallel_checkouts_of_a_cart_create_one_order(shop: &Shop) {
    let product = shop.client().signed_in(Role::Admin).create_product("Cola", "1.40", 100).await;
    let owner = shop.database.owner().await;
    let before = oracle::count(&owner, "SELECT count(*) FROM orders.orders").await;
    for key in [Some("one and the same"), None] {
        let shopper = shop.client().signed_in(Role::User);
        let cart = shopper.cart_with(&product, 1).await;
        let mut checkouts = tokio::task::JoinSet::new();
        for _ in 0..20 {
            let (shopper, cart) = (shopper.clone(), cart.clone());
            checkouts.spawn(async move { shopper.try_checkout(&cart, "pm_card_visa", key).await.expect("checkout") });
        }
        let responses: Vec<Value> = checkouts.join_all().await;
        let first = &responses[0]["order"]["id"];
        assert!(first.is_string(), "{responses:?}");
        assert!(responses.iter().all(|response| response["order"]["id"] == *first), "{key:?}: {responses:?}");
    }
    oracle::holds(shop, 0, SOON).await;
    assert_eq!(oracle::count(&owner, "SELECT count(*) FROM orders.orders").await, before + 2);
}

async fn cancelling_refunds_the_payment_and_releases_the_stock(shop: &Shop) {
    let product = shop.client().signed_in(Role::Admin).create_product("Tonic", "2.10", 10).await;
    let shopper = shop.client().signed_in(Role::User);
    let cancel =
        "mutation($input: CancelOrderInput!) { cancelOrder(input: $input) { order { status } userErrors { code } } }";

    let cart = shopper.cart_with(&product, 2).await;
    let paid = shopper.checkout(&cart, "pm_card_visa").await;
    shopper.order_in(&paid, &["CONFIRMED"], SOON).await;
    let data = shopper.graphql(cancel, json!({"input": {"id": paid, "reason": "changed my mind"}})).await;
    assert_eq!(data["cancelOrder"]["order"]["status"], "CANCELLING");
    shopper.order_in(&paid, &["CANCELLED"], SOON).await;

    let cart = shopper.cart_with(&product, 2).await;
    let unpaid = shopper.checkout(&cart, "pm_test_slow").await;
    shopper.order_in(&unpaid, &["INVENTORY_RESERVED"], SOON).await;
    shopper.graphql(cancel, json!({"input": {"id": unpaid}})).await;
    shopper.order_in(&unpaid, &["CANCELLED"], SOON).await;

    oracle::holds(shop, 0, SOON).await;
    let stranger = shop.client().signed_in(Role::User);
    let data = stranger.graphql(cancel, json!({"input": {"id": paid}})).await;
    assert_eq!(data["cancelOrder"]["userErrors"][0]["code"], "ORDER_NOT_FOUND");
}
