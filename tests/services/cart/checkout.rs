//! Tests that a cart checks out exactly once, even with repeated or concurrent requests.

use std::collections::HashSet;

use cart_client::{AddItem, CartApi, CartStatus, CheckoutCart};
use domain::{CartId, Money};
use events::CartCheckoutInitiated;
use futures_util::future::join_all;
use tokio::sync::oneshot;

use crate::cart::support::{Shop, checkout, created, eur, refusal, set, with_key};

#[tokio::test]
async fn a_checkout_fixes_the_order_and_freezes_the_cart() {
    let shop = Shop::open().await;
    let (ada, product) = (shop.shopper(), shop.product("12.50").await);
    let cart = shop.cart_with(&ada, product, 2).await;
    let begun = shop.carts.checkout(&ada, cart.id, checkout()).await.expect("begun");

    assert_eq!((begun.cart_id, Some(begun.user_id), begun.total), (cart.id, ada.user_id(), eur("25.00")));
    assert_eq!((begun.lines.len(), begun.lines[0].quantity, begun.lines[0].unit_price), (1, 2, eur("12.50")));
    assert_eq!(begun.lines[0].name, "Morning Coffee");
    assert_eq!(begun.lines[0].sku, Some(format!("SKU-{product}")));
    assert_eq!(begun.shipping_address.country_code, "GB");
    assert_ne!(begun.correlation_id, ada.correlation_id, "a saga has its own id");
    let (envelope, event): (_, CartCheckoutInitiated) = shop.latest().await;
    assert_eq!(event, begun);
    assert_eq!((envelope.correlation_id, envelope.aggregate_version), (begun.correlation_id, 2));

    assert_eq!(shop.get(&ada, cart.id).await.status, CartStatus::CheckingOut);
    let item = cart.items[0].id;
    let add = AddItem { cart_id: Some(cart.id), product_id: product, quantity: 1, metadata: Vec::new() };
    assert_eq!(refusal(shop.carts.add_item(&ada, add).await), "cart_not_active");
    assert_eq!(refusal(shop.carts.update_item(&ada, item, set(1)).await), "cart_not_active");
    assert_eq!(refusal(shop.carts.remove_item(&ada, item).await), "cart_not_active");
    assert_eq!(refusal(shop.carts.clear(&ada, cart.id).await), "cart_not_active");
    assert_eq!(refusal(shop.carts.delete(&ada, cart.id).await), "cart_not_active");
}

#[tokio::test]
async fn twenty_parallel_checkouts_create_one_order() {
    let shop = Shop::open().await;
    let (ada, product) = (shop.shopper(), shop.product("1.00").await);
    let cart = shop.cart_with(&ada, product, 1).await;
    let keyed = with_key(&ada, "checkout-1");
    let tries = (0..20).map(|number| {
        let caller = if number % 2 == 0 { &ada } else { &keyed };
        shop.carts.checkout(caller, cart.id, checkout())
    });
    let results = join_all(tries).await;
    let orders: HashSet<_> = results.into_iter().map(|response| response.expect("a response").order_id).collect();
    assert_eq!(orders.len(), 1);
    assert_eq!(shop.recorded("CartCheckoutInitiated").await, 1);
    assert_eq!(shop.number("SELECT count(*) FROM saga_states WHERE status = 'started'").await, 1);
}

#[tokio::test]
async fn concurrent_shoppers_each_get_their_own_result() {
    let shop = Shop::open().await;
    let (eve, product) = (shop.shopper(), shop.product("1.00").await);
    let mut shoppers = Vec::new();
    for quantity in 1..=20 {
        let shopper = shop.shopper();
        shoppers.push((shop.cart_with(&shopper, product, quantity).await, shopper));
    }
    let empty = shop.carts.create(&eve).await.expect("created");
    let (refused, results) = tokio::join!(
        join_all([
            shop.carts.checkout(&eve, empty.id, checkout()),
            shop.carts.checkout(&eve, shoppers[0].0.id, checkout())
        ]),
        join_all(shoppers.iter().map(|(cart, shopper)| shop.carts.checkout(shopper, cart.id, checkout()))),
    );
    let refused: Vec<String> = refused.into_iter().map(refusal).collect();
    assert_eq!(refused, ["cart_empty", "cart_not_found"]);
    for ((cart, shopper), response) in shoppers.iter().zip(results) {
        let begun = response.expect("begun");
        assert_eq!((begun.cart_id, Some(begun.user_id), begun.total), (cart.id, shopper.user_id(), cart.total));
        assert_eq!(shop.carts.checkout(shopper, cart.id, checkout()).await.expect("the same"), begun);
    }
    assert_eq!(shop.recorded("CartCheckoutInitiated").await, 20);
    assert_eq!(shop.number("SELECT count(*) FROM carts WHERE status = 'checking_out' AND version = 2").await, 20);
}

#[tokio::test]
async fn a_locked_cart_does_not_block_other_checkouts() {
    let shop = Shop::open().await;
    let (ada, bob, product) = (shop.shopper(), shop.shopper(), shop.product("1.00").await);
    let (locked, free) = (shop.cart_with(&ada, product, 1).await, shop.cart_with(&bob, product, 1).await);
    let (taken, is_taken) = oneshot::channel();
    let (release, is_released) = oneshot::channel::<()>();
    let id = locked.id;
    let locker = shop.database.write(move |tx| {
        Box::pin(async move {
            tx.query("SELECT FROM carts WHERE id = $1 FOR UPDATE", &[&id]).await?;
            taken.send(()).expect("awaited");
            is_released.await.expect("published");
            Ok::<(), database::Error>(())
        })
    });
    let shoppers = async {
        is_taken.await.expect("taken");
        let waiting = shop.carts.checkout(&ada, locked.id, checkout());
        let passing = async {
            let begun = shop.carts.checkout(&bob, free.id, checkout()).await;
            release.send(()).expect("the lock is still held");
            begun
        };
        // The first request is the one that is blocked.
        tokio::join!(biased; waiting, passing)
    };
    let (kept, (waited, passed)) = tokio::join!(locker, shoppers);
    kept.expect("committed");
    assert_eq!((waited.expect("begun").cart_id, passed.expect("begun").cart_id), (locked.id, free.id));
}

#[tokio::test]
async fn a_second_checkout_with_other_input_is_refused_and_names_the_open_order() {
    let shop = Shop::open().await;
    let (ada, product) = (shop.shopper(), shop.product("1.00").await);
    let cart = shop.cart_with(&ada, product, 1).await;
    let first = shop.carts.checkout(&ada, cart.id, checkout()).await.expect("begun");
    let elsewhere = domain::Address { line1: "High Street 1".to_owned(), ..checkout().shipping_address };
    for (difference, other) in [
        ("payment method", CheckoutCart { payment_method: "hosted".to_owned(), ..checkout() }),
        ("shipping address", CheckoutCart { shipping_address: elsewhere.clone(), ..checkout() }),
        ("billing address", CheckoutCart { billing_address: Some(elsewhere), ..checkout() }),
        ("note", CheckoutCart { note: Some("Ring twice".to_owned()), ..checkout() }),
        ("newsletter choice", CheckoutCart { newsletter_consent: true, ..checkout() }),
        ("download consent", CheckoutCart { download_consent: true, ..checkout() }),
        ("shipping method", CheckoutCart { shipping_method_id: Some(domain::ShippingMethodId::new()), ..checkout() }),
    ] {
        let error = shop.carts.checkout(&ada, cart.id, other).await.expect_err(difference);
        assert_eq!(error.code, "cart_has_open_order");
        assert!(error.message.contains(&format!("{} with another {difference}", first.order_id)), "{error:?}");
    }
    let mut same = checkout();
    same.shipping_address.city = " London ".to_owned();
    assert_eq!(shop.carts.checkout(&ada, cart.id, same).await.expect("the first order"), first);
}

#[tokio::test]
async fn checkout_is_rejected_if_the_expected_total_differs() {
    let shop = Shop::open().await;
    let (ada, product) = (shop.shopper(), shop.product("10.00").await);
    let shown = shop.cart_with(&ada, product, 1).await;
    let in_another_tab = AddItem { cart_id: Some(shown.id), product_id: product, quantity: 1, metadata: Vec::new() };
    let changed = shop.carts.add_item(&ada, in_another_tab).await.expect("added");
    let order = |total| CheckoutCart { expected_total: Some(total), ..checkout() };
    assert_eq!(refusal(shop.carts.checkout(&ada, shown.id, order(shown.total)).await), "cart_changed");
    assert_eq!(shop.get(&ada, shown.id).await, changed, "the checkout has not begun");
    let begun = shop.carts.checkout(&ada, shown.id, order(changed.total)).await.expect("begun");
    assert_eq!(begun.total, changed.total);
}

#[tokio::test]
async fn a_second_checkout_must_expect_the_total_of_the_first() {
    let shop = Shop::open().await;
    let (ada, product) = (shop.shopper(), shop.product("10.00").await);
    let cart = shop.cart_with(&ada, product, 1).await;
    let order = async |key, expected_total| {
        shop.carts.checkout(&with_key(&ada, key), cart.id, CheckoutCart { expected_total, ..checkout() }).await
    };
    let first = order("first", Some(eur("10.00"))).await.expect("begun");
    let dollars = Money::parse("10.00", "USD".parse().expect("a currency")).expect("an amount");
    for (key, total) in [("less", eur("1.00")), ("more", eur("11.00")), ("dollars", dollars)] {
        assert_eq!(refusal(order(key, Some(total)).await), "cart_changed", "{key}");
    }
    for (key, total) in [("first", Some(eur("10.00"))), ("again", Some(eur("10.00"))), ("any", None)] {
        assert_eq!(order(key, total).await.expect("the first order"), first, "{key}");
    }
}

#[tokio::test]
async fn the_shopper_may_expect_the_old_or_the_lowered_total() {
    let shop = Shop::open().await;
    let (ada, product) = (shop.shopper(), shop.product("12.50").await);
    let (one, other) = (shop.cart_with(&ada, product, 2).await, shop.cart_with(&ada, product, 2).await);
    shop.deliver_event(&created(product, "10.00"), 2).await;
    let order = async |cart_id, total| {
        shop.carts.checkout(&ada, cart_id, CheckoutCart { expected_total: Some(eur(total)), ..checkout() }).await
    };
    assert_eq!(refusal(order(one.id, "22.00").await), "cart_changed");
    let lowered = order(one.id, "20.00").await.expect("begun");
    assert_eq!((lowered.total, lowered.lines[0].unit_price), (eur("20.00"), eur("10.00")));
    let shown = order(other.id, "25.00").await.expect("begun");
    assert_eq!(shown.total, eur("25.00"), "the stock reservation lowers it");
    assert_eq!(order(other.id, "20.00").await.expect("the same order"), shown);
}

#[tokio::test]
async fn checkout_assigns_an_anonymous_cart_to_the_buyer() {
    let shop = Shop::open().await;
    let (ada, bob, anonymous, product) = (shop.shopper(), shop.shopper(), shop.anonymous(), shop.product("1.00").await);
    let cart = shop.cart_with(&anonymous, product, 1).await;
    let refused = shop.carts.checkout(&anonymous, cart.id, checkout()).await.expect_err("needs a login");
    assert_eq!(refused.status.as_u16(), 401);
    shop.carts.checkout(&ada, cart.id, checkout()).await.expect("begun");
    assert_eq!(shop.get(&ada, cart.id).await.user_id, ada.user_id());
    assert_eq!(refusal(shop.carts.checkout(&bob, cart.id, checkout()).await), "cart_not_found");
    assert_eq!(refusal(shop.carts.get(&anonymous, cart.id).await), "cart_not_found");
}

#[tokio::test]
async fn an_invalid_checkout_is_rejected_immediately() {
    let shop = Shop::open().await;
    let (ada, bob, product) = (shop.shopper(), shop.shopper(), shop.product("1.00").await);
    let empty = shop.carts.create(&ada).await.expect("created");
    assert_eq!(refusal(shop.carts.checkout(&ada, empty.id, checkout()).await), "cart_empty");
    let hers = shop.cart_with(&ada, product, 1).await;
    assert_eq!(refusal(shop.carts.checkout(&bob, hers.id, checkout()).await), "cart_not_found");
    assert_eq!(refusal(shop.carts.checkout(&ada, CartId::new(), checkout()).await), "cart_not_found");

    let mut wrong = CheckoutCart { payment_method: "  ".to_owned(), ..checkout() };
    wrong.shipping_address.city = String::new();
    wrong.shipping_address.country_code = "England".to_owned();
    let error = shop.carts.checkout(&ada, hers.id, wrong).await.expect_err("refused");
    let mut fields: Vec<&str> = error.fields.iter().map(|field| field.field.as_str()).collect();
    fields.sort_unstable();
    assert_eq!(fields, ["payment_method", "shipping_address.city", "shipping_address.country_code"]);
    for card in ["4242424242424242", "4000 0566 5566 5556", "4242-4242-4242-4242", "pm_4242424242424242"] {
        let with_card = CheckoutCart { payment_method: card.to_owned(), ..checkout() };
        assert_eq!(refusal(shop.carts.checkout(&ada, hers.id, with_card).await), "validation_failed", "{card}");
    }
    assert_eq!(shop.get(&ada, hers.id).await.status, CartStatus::Active);
    assert_eq!(shop.recorded("CartCheckoutInitiated").await, 0);
}

#[tokio::test]
async fn a_note_is_trimmed_and_limited_to_1000_characters() {
    let shop = Shop::open().await;
    let product = shop.product("1.00").await;
    let with_note = async |note: &str| {
        let ada = shop.shopper();
        let cart = shop.cart_with(&ada, product, 1).await;
        shop.carts.checkout(&ada, cart.id, CheckoutCart { note: Some(note.to_owned()), ..checkout() }).await
    };
    let longest = "ü".repeat(1000);
    for (note, stored) in [(" \n", None), (" <b>Ring\ntwice ", Some("<b>Ring\ntwice")), (&longest, Some(&longest))] {
        assert_eq!(with_note(note).await.expect("begun").customer_note.as_deref(), stored);
    }
    for note in [format!("{longest}!"), "bell\u{7}".to_owned()] {
        assert_eq!(with_note(&note).await.expect_err("refused").fields[0].field, "note");
    }
}
