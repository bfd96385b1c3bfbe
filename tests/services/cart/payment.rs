//! Tests of the payment methods that checkout accepts, and of orders that wait for the shopper.

use cart::CartConfig;
use cart_client::{CartApi, CartStatus, CheckoutCart};
use domain::{GiftCardId, GiftCardUse, Money};
use events::{CartCheckoutInitiated, ReopenRequested};
use futures_util::future::join_all;
use shop_settings::BankTransfer;

use crate::cart::support::{Shop, checkout, default_config, eur, refusal, with_key};

fn paying(method: &str) -> CheckoutCart {
    CheckoutCart { payment_method: method.to_owned(), ..checkout() }
}

fn reopen(of: &CartCheckoutInitiated) -> ReopenRequested {
    ReopenRequested { order_id: of.order_id, user_id: of.user_id, cart_id: of.cart_id, statuses: vec![] }
}

#[tokio::test]
async fn an_unavailable_method_is_refused_unless_there_is_nothing_to_pay() {
    let shop = Shop::open().await;
    let (ada, coffee, sample) = (shop.shopper(), shop.product("4.00").await, shop.product("0.00").await);
    for method in ["bank_transfer", "cash_on_delivery", "pay_at_pickup", "gift_card", "none", "mollie", "BANK_TRANSFER"]
    {
        let cart = shop.cart_with(&ada, coffee, 1).await;
        assert_eq!(refusal(shop.carts.checkout(&ada, cart.id, paying(method)).await), "payment_method_unavailable");
        assert_eq!(shop.get(&ada, cart.id).await.status, CartStatus::Active);

        let cart = shop.cart_with(&ada, sample, 1).await;
        assert!(!shop.carts.checkout(&ada, cart.id, paying(method)).await.expect("free").waits_for_shopper());
    }
}

#[tokio::test]
async fn concurrent_guests_with_one_email_address_share_the_limit() {
    let shop = Shop::open().await;
    let coffee = shop.product("4.00").await;
    // All of the fixture's shoppers have the same email address.
    let mut guests = Vec::new();
    for _ in 0..12 {
        let guest = shop.shopper();
        let cart = shop.cart_with(&guest, coffee, 1).await.id;
        guests.push((guest, cart));
    }
    let results =
        join_all(guests.iter().map(|(guest, cart)| shop.carts.checkout(guest, *cart, paying("hosted")))).await;
    let (mut begun, mut refused) = (Vec::new(), Vec::new());
    for ((guest, cart), result) in guests.iter().zip(results) {
        match result {
            Ok(checkout) => begun.push((guest, checkout)),
            Err(error) => {
                assert_eq!(error.code, "too_many_open_orders");
                refused.push((guest, *cart));
            }
        }
    }
    assert_eq!((begun.len(), refused.len()), (5, 7));

    let (guest, first) = &begun[0];
    assert_eq!(first.email.as_deref(), Some("ada@example.com"));
    assert_eq!(&shop.carts.checkout(guest, first.cart_id, paying("hosted")).await.expect("a repeat"), first);
    let by_card = shop.carts.checkout(refused[0].0, refused[0].1, checkout()).await.expect("cards have no limit");
    assert_eq!(by_card.email, None);
    shop.deliver_event(&reopen(first), 5).await;
    shop.carts.checkout(refused[1].0, refused[1].1, paying("hosted")).await.expect("one order has ended");
    assert_eq!(
        refusal(shop.carts.checkout(refused[2].0, refused[2].1, paying("hosted")).await),
        "too_many_open_orders"
    );
}

#[tokio::test]
async fn a_bank_transfer_is_not_overdue_and_does_not_displace_the_next_cart() {
    let config = CartConfig { checkout_overdue_after: std::time::Duration::ZERO, ..default_config() };
    let settings = config.shop.clone();
    let shop = Shop::open_with(config).await;
    let bank_transfer = BankTransfer { enabled: true, days: 3, instructions: "IBAN DE02".to_owned() };
    settings.set(shop_settings::Shop { revision: 1, bank_transfer, ..Default::default() });
    let (ada, coffee) = (shop.shopper(), shop.product("4.00").await);
    let first = shop.cart_with(&ada, coffee, 1).await;
    let waiting = shop.carts.checkout(&ada, first.id, paying("bank_transfer")).await.expect("begun");
    assert_eq!(waiting.transfer_days, Some(3));
    assert_eq!(shop.carts.overdue_checkouts().await.expect("counted"), 0);

    let current =
        async || shop.carts.active_cart_of_user(&ada, waiting.user_id).await.expect("read").map(|cart| cart.id);
    assert_eq!(current().await, None);
    let second = shop.cart_with(&ada, coffee, 2).await;
    shop.deliver_event(&reopen(&waiting), 5).await;
    assert_eq!(current().await, Some(second.id));
    shop.carts.checkout(&ada, second.id, checkout()).await.expect("begun");
    assert_eq!(current().await, Some(first.id));
}

#[tokio::test]
async fn gift_cards_pay_no_more_than_the_total_and_their_checkout_can_be_repeated() {
    let shop = Shop::open().await;
    let (ada, coffee) = (shop.shopper(), shop.product("25.00").await);
    let cart = shop.cart_with(&ada, coffee, 1).await.id;
    let card = |amount| GiftCardUse { id: GiftCardId::new(), proof: uuid::Uuid::nil(), amount, debit: None };
    let pay = async |key: &str, cards: &[GiftCardUse]| {
        let input = CheckoutCart { gift_cards: cards.to_vec(), ..paying("none") };
        shop.carts.checkout(&with_key(&ada, key), cart, input).await
    };
    let cards = ["20", "20", "20"].map(eur).map(card);
    let emptied = cards.map(|card| GiftCardUse { amount: eur("0"), ..card });
    let francs = card(Money::parse("30", "CHF".parse().unwrap()).unwrap());
    assert_eq!(refusal(pay("short", &cards[..1]).await), "payment_method_unavailable");
    assert_eq!(refusal(pay("twice", &[cards[0], cards[0]]).await), "validation_failed");
    assert_eq!(refusal(pay("empty", &emptied).await), "gift_card_empty");
    assert_eq!(refusal(pay("francs", &[francs]).await), "gift_card_currency");

    let begun = pay("first", &cards).await.unwrap();
    assert_eq!(begun.gift_cards, [cards[0], GiftCardUse { amount: eur("5"), ..cards[1] }]);
    assert_eq!((begun.payment_method.as_str(), begun.total), ("gift_card", eur("25")));
    for key in ["first", "second"] {
        assert_eq!(pay(key, &emptied).await.unwrap(), begun);
    }
    assert_eq!(refusal(pay("other", &cards[1..]).await), "cart_has_open_order");
}
