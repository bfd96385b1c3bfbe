//! Discounts: codes, conditions, limits under concurrency, and the rate limit.

mod imports;

use std::collections::BTreeSet;
use std::sync::Arc;

use axum::routing::get;
use axum::{Json, Router};
use cart::{CartConfig, Carts};
use cart_client::demo_samples::DemoSamplesApi;
use cart_client::discounts::{
    BuyXGetY, CartCodesApi, CodePageQuery, Discount, DiscountFilter, DiscountStatus, DiscountTerms, DiscountsApi,
    EnteredCode, GenerateCodes, UpdateDiscount,
};
use cart_client::quotes::{QuotesApi, unpaid_order};
use cart_client::{CartApi, Region, SendTo};
use chrono::Utc;
use domain::{CartId, CategoryId, CorrelationId, DiscountSaving, DiscountTarget, ProductId, UserId};
use events::{CartCheckoutInitiated, DiscountReleaseRequested, Draft, OrderConfirmed, ReopenRequested};
use futures_util::future::join_all;
use products_client::Category;
use service::{Caller, Claims, Error, Page, PageQuery, Role};
use shop_settings::CurrentShop;

use crate::cart::support::{Shop, checkout, default_config, eur, listen, refusal};

const LIVE: &str = "SELECT count(*) FROM redemptions WHERE state <> 'released'";
const USED: &str = "SELECT sum(used) FROM discounts";

/// A shopper and their cart.
type Buyer = (Caller, CartId);

fn ten_percent(code: &str) -> DiscountTerms {
    DiscountTerms {
        code: Some(code.to_owned()),
        percent: "10".parse().ok(),
        ..DiscountTerms::new(DiscountTarget::Order)
    }
}

fn entered(code: &str) -> EnteredCode {
    EnteredCode { code: code.to_owned() }
}

async fn create(shop: &Shop, terms: DiscountTerms) -> Discount {
    shop.discounts.create_discount(&shop.someone(Role::Admin), terms).await.expect("created")
}

async fn reread(shop: &Shop, discount: &Discount) -> Discount {
    shop.discounts.get_discount(&shop.someone(Role::Admin), discount.id).await.expect("found")
}

/// Starts another instance of the service on the shop's database, whose products service has no categories.
async fn second_instance(shop: &Shop) -> Arc<Carts> {
    let list = || async { Json(Page::<Category> { items: Vec::new(), next_cursor: None, cursors: Vec::new() }) };
    let address = listen(Router::new().route("/categories", get(list))).await;
    let products = products_client::ProductsClient::http(&format!("http://{address}")).expect("a URL");
    Carts::new(
        shop.testbed.database(cart::SERVICE, cart::SCHEMA),
        Arc::new(products),
        shop.keys.clone(),
        default_config(),
    )
}

fn guest(shop: &Shop, email: &str) -> Caller {
    Caller { claims: Some(Arc::new(Claims::new(UserId::new(), email, "guest", Role::User))), ..shop.anonymous() }
}

async fn buyer(shop: &Shop, caller: Caller, product: ProductId, code: &str) -> Buyer {
    let cart = shop.cart_with(&caller, product, 1).await;
    shop.carts.apply_code(&caller, cart.id, entered(code)).await.expect("applied");
    (caller, cart.id)
}

async fn buyers(shop: &Shop, count: usize, code: &str) -> Vec<Buyer> {
    let (product, mut buyers) = (shop.product("10.00").await, Vec::new());
    for _ in 0..count {
        buyers.push(buyer(shop, shop.shopper(), product, code).await);
    }
    buyers
}

async fn buy(carts: &Carts, (caller, cart_id): &Buyer) -> Result<CartCheckoutInitiated, Error> {
    carts.checkout(caller, *cart_id, checkout()).await
}

/// Checks out all carts at once, on two instances in turn. Returns the checkouts; all others must fail with `refused`.
async fn race(shop: &Shop, buyers: &[Buyer], refused: &str) -> Vec<CartCheckoutInitiated> {
    let instances = [Arc::clone(&shop.carts), second_instance(shop).await];
    let mut begun = Vec::new();
    for result in join_all(buyers.iter().enumerate().map(|(at, buyer)| buy(&instances[at % 2], buyer))).await {
        match result {
            Ok(checkout) => begun.push(checkout),
            Err(error) => assert_eq!(error.code, refused, "{error:?}"),
        }
    }
    begun
}

fn declined(of: &CartCheckoutInitiated) -> ReopenRequested {
    ReopenRequested { order_id: of.order_id, user_id: of.user_id, cart_id: of.cart_id, statuses: vec![] }
}

fn confirmed(of: &CartCheckoutInitiated) -> OrderConfirmed {
    let applied = &of.breakdown.as_ref().expect("a breakdown").discounts;
    OrderConfirmed {
        order_id: of.order_id,
        user_id: of.user_id,
        cart_id: of.cart_id,
        statuses: vec![],
        lines: of.lines.clone(),
        total: of.total,
        discounts: applied.iter().map(|one| DiscountSaving { discount_id: one.id, amount: one.amount }).collect(),
        test: false,
    }
}

#[tokio::test]
async fn of_200_parallel_checkouts_on_two_instances_exactly_10_get_a_code_limited_to_10() {
    let shop = Shop::open().await;
    let discount = create(&shop, DiscountTerms { usage_limit: Some(10), ..ten_percent("TEN") }).await;
    let begun = race(&shop, &buyers(&shop, 200, "TEN").await, "discount_exhausted").await;
    assert_eq!(begun.iter().map(|checkout| checkout.total).collect::<Vec<_>>(), [eur("9.00"); 10]);
    assert_eq!((shop.number(USED).await, shop.number(LIVE).await), (10, 10));
    assert_eq!(shop.number("SELECT count(*) FROM carts WHERE status = 'active'").await, 190);
    assert_eq!(reread(&shop, &discount).await.status, DiscountStatus::Exhausted);
}

#[tokio::test]
async fn a_checkout_sent_twice_takes_the_last_use_once() {
    let shop = Shop::open().await;
    create(&shop, DiscountTerms { usage_limit: Some(1), ..ten_percent("LAST") }).await;
    let ada = buyers(&shop, 1, "LAST").await.remove(0);
    let begun = race(&shop, &[ada.clone(), ada.clone(), ada.clone()], "no refusal").await;
    let again = buy(&shop.carts, &ada).await.expect("repeated");
    assert!(begun.iter().all(|checkout| checkout.order_id == again.order_id));
    assert_eq!((shop.number(USED).await, shop.number(LIVE).await), (1, 1));
}

#[tokio::test]
async fn a_cart_with_an_order_is_quoted_with_the_discounts_of_that_order() {
    let shop = Shop::open().await;
    let last = create(&shop, DiscountTerms { usage_limit: Some(1), ..ten_percent("LAST") }).await;
    let ada = buyers(&shop, 1, "LAST").await.remove(0);
    let begun = buy(&shop.carts, &ada).await.expect("begun");
    create(&shop, DiscountTerms { code: None, ..ten_percent("") }).await;

    let quotes = shop.carts.quotes(&ada.0, &SendTo::country(Region::GB), &[ada.1], false).await.expect("quoted");
    assert_eq!(quotes[0].quote.as_ref().map(|quote| quote.total), Some(begun.total));
    let price = shop.carts.cart_prices(&ada.0, &[ada.1], false).await.expect("priced").remove(0);
    assert_eq!(price.discounts.iter().map(|applied| applied.id).collect::<Vec<_>>(), [last.id]);
    assert_eq!(price.discount_codes[0].problem_code, None);
}

#[tokio::test]
async fn declined_orders_give_their_uses_back_while_others_take_them() {
    let shop = Shop::open().await;
    create(&shop, DiscountTerms { usage_limit: Some(10), ..ten_percent("TEN") }).await;
    let all = buyers(&shop, 50, "TEN").await;
    let first = race(&shop, &all[..10], "no refusal").await;
    let declines = first.iter().map(|of| Draft::new(&declined(of), 1, CorrelationId::new(), "orders")).collect();
    let take = async {
        for pair in all[10..40].chunks(2) {
            for result in join_all(pair.iter().map(|buyer| buy(&shop.carts, buyer))).await {
                assert!(result.as_ref().err().is_none_or(|error| error.code == "discount_exhausted"), "{result:?}");
            }
        }
    };
    tokio::join!(shop.deliver_events(declines), take);
    assert_eq!(shop.number(USED).await, shop.number(LIVE).await);
    // The orders service repeats its request, with a new event id, until it gets a reply.
    shop.deliver_event(&declined(&first[0]), 2).await;
    race(&shop, &all[40..], "discount_exhausted").await;
    assert_eq!((shop.number(USED).await, shop.number(LIVE).await), (10, 10));
    assert_eq!(shop.number("SELECT count(*) FROM redemptions WHERE state = 'released'").await, 10);
}

#[tokio::test]
async fn usage_and_revenue_follow_order_events_in_any_order_and_outlive_the_carts() {
    let shop = Shop::open().await;
    let discount = create(&shop, DiscountTerms { usage_limit: Some(9), ..ten_percent("SALE") }).await;
    let begun = race(&shop, &buyers(&shop, 5, "SALE").await, "no refusal").await;
    let cancelled = |at: usize| DiscountReleaseRequested { order_id: begun[at].order_id };
    let mut cheaper = confirmed(&begun[0]);
    (cheaper.total, cheaper.discounts[0].amount) = (eur("4.50"), eur("0.50"));
    shop.deliver_event(&cheaper, 1).await;
    shop.deliver_event(&confirmed(&begun[1]), 1).await;
    let prune = "DELETE FROM cart.saga_states; DELETE FROM cart.carts";
    shop.testbed.owner().await.batch_execute(prune).await.expect("pruned");
    shop.deliver_event(&cancelled(1), 2).await;
    shop.deliver_event(&cancelled(2), 2).await;
    shop.deliver_event(&confirmed(&begun[2]), 1).await;
    shop.deliver_event(&declined(&begun[3]), 1).await;

    let found = reread(&shop, &discount).await;
    assert_eq!((found.usage_count, found.revenue, found.discounted), (2, vec![eur("4.50")], vec![eur("0.50")]));
    assert_eq!(shop.number(USED).await, 2);
}

#[tokio::test]
async fn guests_with_one_email_address_are_one_customer() {
    let shop = Shop::open().await;
    create(&shop, DiscountTerms { per_customer_limit: Some(1), ..ten_percent("ONCE") }).await;
    let (product, mut guests) = (shop.product("10.00").await, Vec::new());
    for email in ["ines@example.com", "Ines@Example.com", "INES@example.com", "ines@example.com"] {
        guests.push(buyer(&shop, guest(&shop, email), product, "ONCE").await);
    }
    let begun = race(&shop, &guests, "discount_customer_limit").await;
    assert_eq!(begun.len(), 1);
    let other = buyer(&shop, guest(&shop, "omar@example.com"), product, "ONCE").await;
    buy(&shop.carts, &other).await.expect("another customer");

    let late = guest(&shop, "ines@example.com");
    let cart = shop.cart_with(&late, product, 1).await;
    assert_eq!(refusal(shop.carts.apply_code(&late, cart.id, entered("ONCE")).await), "discount_customer_limit");
    shop.deliver_event(&declined(&begun[0]), 1).await;
    shop.carts.apply_code(&late, cart.id, entered("ONCE")).await.expect("the use is released");
}

#[tokio::test]
async fn a_generated_code_serves_one_order() {
    let shop = Shop::open().await;
    let (admin, http) = (shop.someone(Role::Admin), shop.over_http().await);
    let discount = create(&shop, DiscountTerms { code: None, requires_code: true, ..ten_percent("") }).await;
    let wanted = GenerateCodes { count: 1_001, prefix: Some("vip-".to_owned()) };
    let generated = http.generate_codes(&admin, discount.id, wanted).await.expect("generated");
    let codes = generated.codes;
    assert_eq!((generated.discount.generated_code_count, BTreeSet::from_iter(&codes).len()), (1_001, 1_001));
    let is_clear = |random: &str| random.len() == 12 && !random.contains(['0', 'O', '1', 'I', 'L', '5', 'S']);
    assert!(codes.iter().all(|code| code.strip_prefix("VIP-").is_some_and(is_clear)));

    let all = buyers(&shop, 20, &codes[0].to_lowercase()).await;
    let second = shop.carts.apply_code(&all[0].0, all[0].1, entered(&codes[1])).await;
    assert_eq!(refusal(second), "discount_already_applied");
    let begun = race(&shop, &all, "discount_exhausted").await;
    assert_eq!(begun.len(), 1);

    let mut query = CodePageQuery { limit: Some(1_000), cursor: None };
    let first = http.list_codes(&admin, discount.id, &query).await.expect("listed");
    query.cursor = first.next_cursor;
    let last = http.list_codes(&admin, discount.id, &query).await.expect("listed");
    assert_eq!((first.items.len(), last.items.len(), last.next_cursor), (1_000, 1, None));
    let used: Vec<_> = first.items.iter().chain(&last.items).filter(|one| one.used).map(|one| &one.code).collect();
    assert_eq!(used, [&codes[0]]);

    shop.deliver_event(&declined(&begun[0]), 1).await;
    assert_eq!(race(&shop, &all, "discount_exhausted").await.len(), 1);
}

#[tokio::test]
async fn a_limit_set_later_counts_past_and_concurrent_checkouts() {
    let shop = Shop::open().await;
    let discount = create(&shop, ten_percent("OPEN")).await;
    let (admin, all) = (shop.someone(Role::Admin), buyers(&shop, 45, "OPEN").await);
    let limit = |limit: Option<i32>| {
        let change = UpdateDiscount { usage_limit: Some(limit), ..Default::default() };
        shop.discounts.update_discount(&admin, discount.id, change)
    };
    race(&shop, &all[..3], "no refusal").await;
    assert_eq!(shop.number(USED).await, 0, "an unlimited discount has no counter");
    assert_eq!(limit(Some(2)).await.expect_err("below the usage").fields[0].field, "usage_limit");

    let (_, limited) = tokio::join!(race(&shop, &all[3..40], "no refusal"), limit(Some(42)));
    limited.expect("limited");
    assert_eq!(race(&shop, &all[40..], "discount_exhausted").await.len(), 2);
    assert_eq!((shop.number(USED).await, shop.number(LIVE).await), (42, 42));
    assert_eq!(limit(None).await.expect("unlimited").status, DiscountStatus::Active);
}

#[tokio::test]
async fn an_automatic_discount_is_left_out_once_it_is_exhausted() {
    let shop = Shop::open().await;
    create(&shop, DiscountTerms { code: None, usage_limit: Some(2), ..ten_percent("") }).await;
    let (product, mut all) = (shop.product("10.00").await, Vec::new());
    for _ in 0..6 {
        let caller = shop.shopper();
        all.push((caller.clone(), shop.cart_with(&caller, product, 1).await.id));
    }
    let begun = race(&shop, &all, "no refusal").await;
    assert_eq!(begun.iter().filter(|checkout| checkout.total == eur("9.00")).count(), 2);
}

#[tokio::test]
async fn dates_are_days_in_the_time_zone_of_the_shop() {
    // These zones are 25 hours apart, so they never have the same date.
    let in_zone = |zone: &str, revision| shop_settings::Shop {
        time_zone: zone.parse().expect("a time zone"),
        revision,
        ..Default::default()
    };
    let (east, west) = (in_zone("Pacific/Kiritimati", 1), in_zone("Pacific/Pago_Pago", 2));
    let today = Utc::now().with_timezone(&east.time_zone).date_naive();
    let settings = CurrentShop::from(shop_settings::Shop::default());
    let shop = Shop::open_with(CartConfig { shop: settings.clone(), ..default_config() }).await;
    settings.set(east);
    create(&shop, DiscountTerms { starts_on: Some(today), ..ten_percent("NEW") }).await;
    create(&shop, DiscountTerms { ends_on: today.pred_opt(), ..ten_percent("OLD") }).await;
    let ada = buyers(&shop, 1, "NEW").await.remove(0);
    assert_eq!(refusal(shop.carts.apply_code(&ada.0, ada.1, entered("OLD")).await), "discount_expired");

    settings.set(west);
    shop.carts.apply_code(&ada.0, ada.1, entered("OLD")).await.expect("not over yet");
    assert_eq!(refusal(buy(&shop.carts, &ada).await), "discount_not_started");
    shop.carts.remove_code(&ada.0, ada.1, entered("new")).await.expect("removed");
    assert_eq!(buy(&shop.carts, &ada).await.expect("begun").total, eur("9.00"));
}

#[tokio::test]
async fn codes_match_in_any_letter_case_until_they_are_changed_or_disabled() {
    let shop = Shop::open().await;
    let (admin, http) = (shop.someone(Role::Admin), shop.over_http().await);
    let discount = create(&shop, ten_percent(" Grüße ")).await;
    assert_eq!(refusal(http.create_discount(&admin, ten_percent("GRÜSSE")).await), "discount_code_taken");
    create(&shop, ten_percent("OTHER")).await;
    let filter = DiscountFilter { search: Some("grüsse".to_owned()) };
    let found = http.list_discounts(&admin, &filter, &PageQuery::default()).await.expect("listed");
    assert_eq!(found.items, std::slice::from_ref(&discount));

    let all = buyers(&shop, 2, " GRÜSSE").await;
    http.apply_code(&all[0].0, all[0].1, entered("grüße")).await.expect("no error the second time");
    let applied = buy(&shop.carts, &all[0]).await.expect("begun").breakdown.expect("a breakdown").discounts;
    assert_eq!(applied.iter().map(|one| one.code.as_deref()).collect::<Vec<_>>(), [Some("Grüße")]);

    let renamed = UpdateDiscount { code: Some(Some("HELLO".to_owned())), ..Default::default() };
    http.update_discount(&admin, discount.id, renamed).await.expect("renamed");
    assert_eq!(refusal(buy(&shop.carts, &all[1]).await), "discount_code_not_found");
    http.remove_code(&all[1].0, all[1].1, entered("grüße")).await.expect("removed");
    http.apply_code(&all[1].0, all[1].1, entered("hello")).await.expect("applied");
    let disabled = UpdateDiscount { disabled: Some(true), ..Default::default() };
    http.update_discount(&admin, discount.id, disabled).await.expect("disabled");
    assert_eq!(refusal(buy(&shop.carts, &all[1]).await), "discount_code_not_found");
}

#[tokio::test]
async fn a_code_that_does_not_apply_is_not_stored_and_a_cart_has_at_most_five() {
    let shop = Shop::open().await;
    create(&shop, DiscountTerms { min_subtotal: Some(eur("10.01")), ..ten_percent("BIG") }).await;
    for code in ["A", "B", "C", "D", "E", "F"] {
        create(&shop, ten_percent(code)).await;
    }
    let (ada, cart_id) = buyers(&shop, 1, "A").await.remove(0);
    let apply = |code: &str| shop.carts.apply_code(&ada, cart_id, entered(code));
    assert_eq!(refusal(apply("BIG").await), "discount_minimum_subtotal");
    for code in ["B", "C", "D", "E"] {
        apply(code).await.expect("applied");
    }
    assert_eq!(refusal(apply("F").await), "too_many_discount_codes");
}

#[tokio::test]
async fn an_unknown_category_and_buy_x_get_y_on_the_order_are_refused() {
    let shop = Shop::open().await;
    let (carts, admin) = (second_instance(&shop).await, shop.someone(Role::Admin));
    let offer = BuyXGetY { buy_quantity: 2, get_quantity: 1, ..BuyXGetY::default() };
    for terms in [
        DiscountTerms { category_ids: vec![CategoryId::new()], ..ten_percent("TEA") },
        DiscountTerms { buy_x_get_y: Some(offer), ..ten_percent("TEA") },
    ] {
        assert_eq!(refusal(carts.pricing.discounts.create_discount(&admin, terms).await), "validation_failed");
    }
}

#[tokio::test]
async fn wrong_codes_are_limited_per_network_across_instances() {
    let shop = Shop::open().await;
    create(&shop, ten_percent("RIGHT")).await;
    let instances = [Arc::clone(&shop.carts), second_instance(&shop).await];
    // The addresses are only labels of the callers.
    let from = |address: &str| Caller { address: address.parse().ok(), ..shop.anonymous() };
    let (guesser, neighbour, other) = (from("2001:db8::1"), from("2001:db8::2"), from("2001:db8:1::1"));
    let cart_id = shop.cart_with(&guesser, shop.product("10.00").await, 1).await.id;
    for _ in 0..11 {
        shop.carts.apply_code(&guesser, cart_id, entered("RIGHT")).await.expect("valid codes never count");
    }
    let guesses = (0..30_usize).map(|at| instances[at % 2].apply_code(&guesser, cart_id, entered("WRONG")));
    let refusals: Vec<String> = join_all(guesses).await.into_iter().map(refusal).collect();
    let count = |code: &str| refusals.iter().filter(|refusal| *refusal == code).count();
    assert_eq!((count("discount_code_not_found"), count("too_many_requests")), (10, 20));

    let blocked = shop.carts.apply_code(&neighbour, cart_id, entered("RIGHT")).await.expect_err("blocked");
    assert!(blocked.retry_after.is_some(), "{blocked:?}");
    shop.carts.apply_code(&other, cart_id, entered("RIGHT")).await.expect("another network");
    let end_window = "UPDATE cart.wrong_codes SET window_ends = now()";
    shop.testbed.owner().await.batch_execute(end_window).await.expect("ended");
    assert_eq!(refusal(shop.carts.apply_code(&guesser, cart_id, entered("WRONG")).await), "discount_code_not_found");
    shop.carts.apply_code(&guesser, cart_id, entered("RIGHT")).await.expect("a new window");
}

#[tokio::test]
async fn a_code_matches_without_its_accents_and_with_invisible_characters() {
    let shop = Shop::open().await;
    for code in ["İNDİRİM10", "SAVE-10", "ÉTÉ", "ÈTÈ"] {
        create(&shop, ten_percent(code)).await;
    }
    let (ada, product) = (shop.shopper(), shop.product("10.00").await);
    let cart = shop.cart_with(&ada, product, 1).await.id;
    let codes = async || {
        let price = shop.carts.cart_prices(&ada, &[cart], false).await.expect("priced").remove(0);
        Vec::from_iter(price.discounts.into_iter().filter_map(|discount| discount.code))
    };
    for (typed, meant) in [
        ("indirim10", "İNDİRİM10"),
        ("ındırım10", "İNDİRİM10"),
        ("\u{200b}SAVE-10\u{feff}", "SAVE-10"),
        ("ｓａｖｅ\u{2013}\u{a0}10", "SAVE-10"),
        ("été", "ÉTÉ"),
    ] {
        shop.carts.apply_code(&ada, cart, entered(typed)).await.expect(typed);
        assert_eq!(codes().await, [meant]);
        shop.carts.remove_code(&ada, cart, entered(typed)).await.expect("removed");
        assert!(codes().await.is_empty(), "{typed}");
    }
    let ambiguous = shop.carts.apply_code(&ada, cart, entered("ete")).await;
    assert_eq!(refusal(ambiguous), "discount_code_not_found");
}

#[tokio::test]
async fn a_code_that_an_unpaid_order_holds_points_to_that_order() {
    let shop = Shop::open().await;
    create(&shop, DiscountTerms { per_customer_limit: Some(1), ..ten_percent("ONCE") }).await;
    create(&shop, DiscountTerms { usage_limit: Some(1), ..ten_percent("LAST") }).await;
    let product = shop.product("10.00").await;
    let error = async |caller: &Caller, code: &str| {
        let cart = shop.cart_with(caller, product, 1).await;
        shop.carts.apply_code(caller, cart.id, entered(code)).await.expect_err("refused")
    };
    for code in ["ONCE", "LAST"] {
        let ines = buyer(&shop, guest(&shop, "ines@example.com"), product, code).await;
        let unpaid = buy(&shop.carts, &ines).await.expect("begun");
        assert_eq!(unpaid_order(&error(&ines.0, code).await), Some(unpaid.order_id), "{code}");
        let same_email = error(&guest(&shop, "ines@example.com"), code).await;
        assert!(same_email.message.contains("an unpaid order") && unpaid_order(&same_email).is_none());
        shop.deliver_event(&confirmed(&unpaid), 1).await;
        assert!(!error(&ines.0, code).await.message.contains("unpaid"));
    }
}

#[tokio::test]
async fn a_sample_code_is_disabled_for_an_owner_who_kept_the_demo_account() {
    let shop = Shop::open().await;
    let claims = Claims::new(UserId::new(), "admin@prost.example", "admin", Role::Admin);
    let owner = Caller { claims: Some(Arc::new(claims)), ..shop.anonymous() };
    let terms = DiscountTerms { name: Some("Welcome discount".to_owned()), ..ten_percent("WELCOME10") };
    let sample = shop.discounts.create_discount(&owner, terms).await.expect("created");
    shop.pricing.remove_demo_samples(&owner).await.expect("removed");
    assert_eq!(reread(&shop, &sample).await.status, DiscountStatus::Disabled);
}
