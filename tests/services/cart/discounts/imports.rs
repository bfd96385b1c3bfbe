//! Discounts from another shop.

use cart_client::imports::{CodeUse, DiscountImportsApi, ImportCodeUses, ImportDiscounts, ImportedDiscount};
use service::imports::Effect::{self, Changed, Created, Refused, Skipped, Unchanged};
use service::imports::{Batch, Source};

use super::*;

fn batch() -> Batch {
    Batch { import_id: uuid::Uuid::now_v7(), source: Source::Shopify, dry_run: false }
}

async fn open_in_berlin() -> Shop {
    let settings = shop_settings::Shop { time_zone: "Europe/Berlin".parse().expect("a zone"), ..Default::default() };
    Shop::open_with(CartConfig { shop: CurrentShop::from(settings), ..default_config() }).await
}

async fn import(shop: &Shop, batch: Batch, records: &[ImportedDiscount]) -> Vec<Effect> {
    let input = ImportDiscounts { batch, records: records.to_vec() };
    let outcomes = shop.discounts.import_discounts(&shop.someone(Role::Admin), input).await.expect("imported");
    outcomes.items.iter().map(|outcome| outcome.effect).collect()
}

async fn find(shop: &Shop, code: &str) -> Discount {
    let filter = DiscountFilter { search: Some(code.to_owned()) };
    let found = shop.discounts.list_discounts(&shop.someone(Role::Admin), &filter, &PageQuery::first(1)).await;
    found.expect("listed").items.remove(0)
}

#[tokio::test]
async fn each_record_has_the_same_outcome_in_a_preview_an_import_and_its_repetition() {
    let shop = open_in_berlin().await;
    create(&shop, ten_percent("OWN")).await;
    let plain = |code: &str| ImportedDiscount::new(ten_percent(code));
    let records = [
        ImportedDiscount {
            starts_at: "2024-04-30T22:00:00Z".parse().ok(),
            ends_at: "2024-05-31T22:00:00Z".parse().ok(),
            ..plain("may")
        },
        ImportedDiscount { unsupported: vec!["It has a maximum spend.".to_owned()], ..plain("partial") },
        plain("MAY"),
        plain("own"),
        plain(&"x".repeat(65)),
    ];
    let first = batch();
    for (batch, effect, stored) in [
        (Batch { dry_run: true, ..first }, Created, 1),
        (first, Created, 3),
        (first, Created, 3),
        (batch(), Unchanged, 3),
    ] {
        assert_eq!(import(&shop, batch, &records).await, [effect, effect, Skipped, Skipped, Refused]);
        assert_eq!(shop.number("SELECT count(*) FROM discounts").await, stored);
    }
    let may = find(&shop, "may").await.terms;
    assert_eq!((may.starts_on, may.ends_on), ("2024-05-01".parse().ok(), "2024-05-31".parse().ok()));
    assert_eq!(find(&shop, "partial").await.status, DiscountStatus::Disabled);
}

#[tokio::test]
async fn uses_in_both_shops_count_against_both_limits() {
    let shop = open_in_berlin().await;
    let used = CodeUse { code: "once".to_owned(), order: "#1001".to_owned(), email: "Ada@example.com".to_owned() };
    let uses = ImportCodeUses { records: vec![used; 2] };
    shop.discounts.import_code_uses(&shop.someone(Role::Admin), uses).await.expect("recorded");
    let terms = DiscountTerms { usage_limit: Some(5), per_customer_limit: Some(1), ..ten_percent("ONCE") };
    let mut records = [ImportedDiscount { used: 3, ..ImportedDiscount::new(terms) }];
    import(&shop, batch(), &records).await;

    let (product, ada) = (shop.product("10.00").await, shop.shopper());
    let cart = shop.cart_with(&ada, product, 1).await;
    assert_eq!(refusal(shop.carts.apply_code(&ada, cart.id, entered("once")).await), "discount_customer_limit");
    let mut others = Vec::new();
    for number in 0..4 {
        others.push(buyer(&shop, guest(&shop, &format!("{number}@example.com")), product, "once").await);
    }
    assert_eq!(race(&shop, &others, "discount_exhausted").await.len(), 2);

    (records[0].used, records[0].terms.usage_limit) = (4, Some(1));
    assert_eq!(import(&shop, batch(), &records).await, [Changed]);
    let discount = find(&shop, "once").await;
    assert_eq!((discount.usage_count, discount.status), (6, DiscountStatus::Exhausted));
}

#[tokio::test]
async fn a_discount_follows_its_source_until_it_is_edited() {
    let shop = open_in_berlin().await;
    let mut records = [ImportedDiscount::new(ten_percent("OLD"))];
    records[0].unsupported.push("Its products are unknown.".to_owned());
    import(&shop, batch(), &records).await;
    records[0].terms.percent = "20".parse().ok();
    for repeated in [batch(); 2] {
        assert_eq!(import(&shop, repeated, &records).await, [Changed]);
    }
    let renamed = UpdateDiscount { code: Some(Some("NEW".to_owned())), disabled: Some(false), ..Default::default() };
    shop.discounts
        .update_discount(&shop.someone(Role::Admin), find(&shop, "old").await.id, renamed)
        .await
        .expect("saved");
    records[0].terms.percent = "30".parse().ok();
    assert_eq!(import(&shop, batch(), &records).await, [Unchanged]);
    records[0].ends_at = "2024-05-31T22:00:00Z".parse().ok();
    import(&shop, batch(), &records).await;
    assert_eq!(find(&shop, "new").await.status, DiscountStatus::Expired);
    records[0].disabled = true;
    assert_eq!(import(&shop, batch(), &records).await, [Changed]);
    let discount = find(&shop, "new").await;
    assert_eq!((discount.terms.percent, discount.status), ("20".parse().ok(), DiscountStatus::Expired));
}

#[tokio::test]
async fn a_withdrawn_discount_is_disabled_until_it_returns_or_the_merchant_enables_it() {
    let (shop, codes) = (open_in_berlin().await, ["PLAIN", "EDITED"]);
    let offered = codes.map(|code| ImportedDiscount::new(ten_percent(code)));
    let withdrawn = offered.clone().map(|one| ImportedDiscount { withdrawn: true, ..one });
    assert_eq!(import(&shop, batch(), &withdrawn).await, [Skipped; 2]);
    import(&shop, batch(), &offered).await;
    let (admin, id) = (shop.someone(Role::Admin), find(&shop, "edited").await.id);
    let edit = UpdateDiscount { usage_limit: Some(Some(5)), ..Default::default() };
    shop.discounts.update_discount(&admin, id, edit).await.expect("saved");
    for (records, disabled) in [(&withdrawn, 2), (&offered, 0), (&withdrawn, 2)] {
        assert_eq!(import(&shop, batch(), records).await, [Changed; 2]);
        assert_eq!(shop.number("SELECT count(*) FROM discounts WHERE disabled").await, disabled);
    }
    let enable = UpdateDiscount { disabled: Some(false), ..Default::default() };
    shop.discounts.update_discount(&admin, id, enable).await.expect("saved");
    assert_eq!(import(&shop, batch(), &withdrawn).await, [Unchanged; 2]);
    assert_eq!(find(&shop, "edited").await.status, DiscountStatus::Active);
}

#[tokio::test]
async fn a_use_that_an_order_and_the_coupon_both_list_counts_once() {
    let shop = open_in_berlin().await;
    let terms = DiscountTerms { per_customer_limit: Some(2), ..ten_percent("TWICE") };
    import(&shop, batch(), &[ImportedDiscount::new(terms)]).await;
    let (product, ada) = (shop.product("10.00").await, shop.shopper());
    let cart = shop.cart_with(&ada, product, 1).await;
    for (order, is_accepted) in [("#1001", true), ("use 1", true), ("use 2", false)] {
        let used = CodeUse { code: "twice".to_owned(), order: order.to_owned(), email: "ada@example.com".to_owned() };
        shop.discounts
            .import_code_uses(&shop.someone(Role::Admin), ImportCodeUses { records: vec![used] })
            .await
            .expect("recorded");
        assert_eq!(shop.carts.apply_code(&ada, cart.id, entered("twice")).await.is_ok(), is_accepted, "{order}");
        shop.carts.remove_code(&ada, cart.id, entered("twice")).await.expect("removed");
    }
}
