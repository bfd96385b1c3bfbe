//! Gift cards: codes, the limit on wrong ones, the ledger and the report.

use chrono::{TimeDelta, Utc};
use domain::{GiftCardId, GiftCardUse, ProductId, RefundId, UserId};
use events::{Draft, ItemRefundRequested, PaymentRequested};
use futures_util::future::join_all;
use payments::Providers;
use payments_client::gift_cards::{
    CheckGiftCard, CreateGiftCard, GiftCard, GiftCardCode, GiftCardFilter, GiftCardPeriod, GiftCardWithCode,
    GiftCardsApi, ResolveGiftCards, UpdateGiftCard,
};
use payments_client::{CreateRefund, PaymentsApi, TakeBackRefund};
use serde_json::{Value, json};
use service::{IdempotencyKey, PageQuery, Role};
use testkit::eventually;

use crate::payments::support::{Order, SOON, Shop, admin, caller, euro, fast_polling, test_provider};

pub async fn create(shop: &Shop, amount: &str) -> GiftCardWithCode {
    shop.service.create_gift_card(&admin(), CreateGiftCard { amount: euro(amount), note: None }).await.unwrap()
}

async fn read(shop: &Shop, id: GiftCardId) -> GiftCard {
    shop.service.gift_card(&admin(), id).await.unwrap()
}

/// Returns the balance, or the error code.
async fn check(shop: &Shop, code: &str) -> String {
    let request = CheckGiftCard { code: GiftCardCode(code.to_owned()) };
    let result = shop.service.check_gift_card(&caller(UserId::new(), Role::User), request).await;
    result.map_or_else(|error| error.code.to_string(), |card| card.balance.amount())
}

pub async fn resolve(shop: &Shop, order: &Order, codes: &[&GiftCardCode]) -> Vec<GiftCardUse> {
    let request = ResolveGiftCards { user_id: None, gift_card_codes: codes.iter().copied().cloned().collect() };
    shop.service.resolve_gift_cards(&caller(order.user, Role::User), request).await.unwrap()
}

/// Requests an order's payment, and returns the type of the reply.
pub async fn pay(shop: &Shop, order: &Order, cards: &[GiftCardUse], sold: &[Value]) -> String {
    let request = json!({"order_id": order.id, "user_id": order.user, "statuses": [], "amount": order.amount,
        "payment_method": order.method, "due_at": order.due_at, "gift_cards": cards, "gift_cards_sold": sold});
    let request: PaymentRequested = serde_json::from_value(request).unwrap();
    shop.send(vec![Draft::new(&request, 1, order.correlation, "orders")]).await;
    eventually(SOON, || async {
        let mut names = shop.events_of(order).await.into_iter().map(|(name, _)| name);
        names.find(|name| name == "PaymentProcessed" || name == "PaymentFailed").ok_or_else(|| "no reply".to_owned())
    })
    .await
}

/// Returns an order line that sells one card.
pub fn card_line(value: &str) -> Value {
    json!({"product_id": ProductId::new(), "quantity": 1, "value": euro(value)})
}

/// Returns the balances of an order's cards.
pub async fn balances(shop: &Shop, order: &Order) -> Vec<String> {
    let cards = shop.service.gift_cards_of_orders(&admin(), &[order.id]).await.unwrap();
    cards.iter().map(|card| card.balance.amount()).collect()
}

pub async fn wait_for_balances(shop: &Shop, order: &Order, expected: &[&str]) {
    eventually(SOON, || async {
        let left = balances(shop, order).await;
        if left == expected { Ok(()) } else { Err(format!("{left:?}, not {expected:?}")) }
    })
    .await;
}

/// Resolves the first card of `issuer` for another order.
pub async fn card_of(shop: &Shop, issuer: &Order, order: &Order) -> GiftCardUse {
    let card = shop.service.gift_cards_of_orders(&admin(), &[issuer.id]).await.unwrap()[0].id;
    resolve(shop, order, &[&shop.service.gift_card_code(&admin(), card).await.unwrap().code]).await[0]
}

/// Requests a refund by line with these fields.
pub async fn refund_lines(shop: &Shop, order: &Order, mut fields: Value) {
    (fields["order_id"], fields["refund_id"]) = (json!(order.id), json!(RefundId::new()));
    (fields["reason"], fields["asked_by"]) = (json!("unwanted"), json!(UserId::new()));
    let refund: ItemRefundRequested = serde_json::from_value(fields).unwrap();
    shop.send(vec![Draft::new(&refund, 2, order.correlation, "orders")]).await;
    shop.wait_until_idle().await;
}

fn plain_refund(amount: &str) -> CreateRefund {
    CreateRefund { amount: Some(euro(amount)), reason: "unwanted".to_owned(), ..CreateRefund::default() }
}

/// Returns opening, sold, given, spent, refunded, withdrawn and outstanding, for days relative to today.
async fn report(shop: &Shop, from: i64, to: i64) -> Option<[i64; 7]> {
    let [from, to] = [from, to].map(|days| Utc::now().date_naive() + TimeDelta::days(days));
    let row = shop.service.gift_card_report(&admin(), GiftCardPeriod { from, to }).await.unwrap().pop()?;
    let amounts = [row.opening, row.sold, row.given, row.spent, row.refunded, row.withdrawn, row.outstanding];
    Some(amounts.map(|amount| amount.minor() / 100))
}

#[tokio::test]
async fn a_code_is_replayed_without_being_stored_and_survives_a_new_secret() {
    let shop = Shop::open().await;
    let staff = admin().with_idempotency_key(Some(IdempotencyKey::new("1").unwrap()));
    let request = CreateGiftCard { amount: euro("50"), note: Some("Raffle prize".to_owned()) };
    let created = shop.service.create_gift_card(&staff, request.clone()).await.unwrap();
    assert_eq!(shop.service.create_gift_card(&staff, request).await.unwrap(), created);
    let (id, code) = (created.gift_card.id, &created.code.0);
    let dump = "SELECT schema_to_xml('payments', false, false, '')::text";
    let stored = shop.owner.query_one(dump, &[]).await.unwrap().get::<_, String>(0).replace('-', "");
    assert!(stored.contains("gift_card.create") && !stored.contains(&code[..19].replace('-', "")));
    assert_eq!(check(&shop, &code.to_lowercase().replace('-', " ").replace('0', "o")).await, "50.00");
    for (search, count) in [(code[20..].to_lowercase(), 1), ("RAFFLE".to_owned(), 1), ("%".to_owned(), 0)] {
        let page = shop.service.gift_cards(&staff, GiftCardFilter { search: Some(search) }, PageQuery::default()).await;
        assert_eq!(page.unwrap().items.len(), count);
    }

    // Each default configuration has its own secret.
    let shop = Shop::open_on(shop.close().await, fast_polling(), |db| Providers::new(test_provider(db))).await;
    let second = shop.service.gift_card_code(&admin(), id).await.unwrap().code;
    assert!(second != created.code && second.0.ends_with(&created.gift_card.last_characters));
    assert_eq!(resolve(&shop, &Order::new("gift_card", "1"), &[&created.code, &second]).await.len(), 1);
}

#[tokio::test]
async fn parallel_wrong_codes_stop_at_the_limit_which_also_blocks_valid_ones() {
    let shop = Shop::open().await;
    let code = create(&shop, "5").await.code.0;
    let results = join_all((0..30).map(|_| check(&shop, "WRONG"))).await;
    assert_eq!(results.iter().filter(|code| *code == "gift_card_not_found").count(), 10);
    assert_eq!(check(&shop, &code).await, "too_many_gift_card_attempts");
    shop.owner.batch_execute("UPDATE payments.gift_card_attempts SET window_ends = now()").await.unwrap();
    assert_eq!(check(&shop, &code).await, "5.00");
}

#[tokio::test]
async fn no_card_is_debited_if_one_is_disabled_short_repeated_or_resolved_by_another_user() {
    let shop = Shop::open().await;
    let (good, other) = (create(&shop, "10").await, create(&shop, "10").await);
    let order = Order::new("pm_card_visa", "30");
    let uses = resolve(&shop, &order, &[&good.code, &other.code]).await;
    let foreign = resolve(&shop, &Order::new("gift_card", "10"), &[&other.code]).await[0];
    for second in [foreign, uses[0], GiftCardUse { amount: euro("10.01"), ..uses[1] }] {
        let order = Order { user: order.user, ..Order::new("pm_card_visa", "30") };
        assert_eq!(pay(&shop, &order, &[uses[0], second], &[]).await, "PaymentFailed");
    }
    let disable = UpdateGiftCard { disabled: Some(true), note: None };
    shop.service.update_gift_card(&admin(), other.gift_card.id, disable).await.unwrap();
    assert_eq!(pay(&shop, &order, &uses, &[]).await, "PaymentFailed");
    assert_eq!(check(&shop, &other.code.0).await, "gift_card_disabled");
    assert_eq!(read(&shop, good.gift_card.id).await, good.gift_card);
}

#[tokio::test]
async fn a_checkout_that_resumes_after_a_restore_uses_its_earlier_debit() {
    let shop = Shop::open().await;
    let (card, order) = (create(&shop, "30").await, Order::new("gift_card", "10"));
    let uses = resolve(&shop, &order, &[&card.code]).await;
    let debit = "WITH card AS (UPDATE payments.gift_cards SET balance = 20 RETURNING id)
        INSERT INTO payments.gift_card_entries SELECT gen_random_uuid(), id, 'spent', -10, $1 FROM card";
    shop.owner.execute(debit, &[&order.id]).await.unwrap();
    assert_eq!(pay(&shop, &order, &uses, &[]).await, "PaymentProcessed");
    assert_eq!(check(&shop, &card.code.0).await, "20.00");
}

#[tokio::test]
async fn a_live_shop_refuses_test_cards_and_leaves_them_out_of_the_report() {
    let config = fast_polling();
    let settings = config.shop.clone();
    let shop = Shop::open_with(config, |provider| provider).await;
    let (early, order) = (create(&shop, "50").await, Order::new("gift_card", "50"));
    let uses = resolve(&shop, &order, &[&early.code]).await;
    settings.set(shop_settings::Shop { live: true, ..Default::default() });
    assert_eq!(check(&shop, &early.code.0).await, "gift_card_disabled");
    assert_eq!(pay(&shop, &order, &uses, &[]).await, "PaymentFailed");
    assert!(!shop.service.gift_card_status(&admin()).await.unwrap().issued);

    let (real, order) = (create(&shop, "20").await, Order::new("gift_card", "5"));
    assert_eq!(pay(&shop, &order, &resolve(&shop, &order, &[&real.code]).await, &[]).await, "PaymentProcessed");
    assert_eq!(report(&shop, -3, -2).await, None);
    assert_eq!(report(&shop, -1, 0).await, Some([0, 0, 20, 5, 0, 0, 15]));
    assert_eq!(report(&shop, 1, 1).await, Some([15, 0, 0, 0, 0, 0, 15]));
}

#[tokio::test]
async fn refunding_a_purchase_withdraws_only_unspent_value_and_cancelling_it_revokes_the_cards() {
    let shop = Shop::open().await;
    let (purchase, product) = (Order::new("pm_card_visa", "50"), ProductId::new());
    pay(&shop, &purchase, &[], &[json!({"product_id": product, "quantity": 2, "value": euro("25")})]).await;
    let cards_for =
        async |user| shop.service.gift_cards_of_orders(&caller(user, Role::User), &[purchase.id]).await.unwrap();
    let cards = cards_for(purchase.user).await;
    assert!(cards.len() == 2 && cards.iter().all(|card| card.test && card.transactions.is_none()));
    assert_eq!(cards_for(UserId::new()).await, []);
    let code = shop.service.gift_card_code(&admin(), cards[1].id).await.unwrap().code;
    let spending = Order::new("gift_card", "10");
    pay(&shop, &spending, &resolve(&shop, &spending, &[&code]).await, &[]).await;

    // The second refund would need the spent amount.
    for total in ["25", "50"] {
        let lines = json!([{"product_id": product, "total": euro(total)}]);
        refund_lines(&shop, &purchase, json!({"amount": euro("25"), "gift_cards_sold": lines})).await;
        assert_eq!(check(&shop, &code.0).await, "15.00");
        assert_eq!(report(&shop, -1, 0).await, Some([0, 50, 0, 10, 0, 25, 15]));
    }

    for (order, expected) in [(&purchase, [0, 50, 0, 10, 0, 40, 0]), (&spending, [0, 50, 0, 10, 10, 50, 0])] {
        shop.request_refund(order).await;
        eventually(SOON, || async {
            let totals = report(&shop, -1, 0).await;
            if totals == Some(expected) { Ok(()) } else { Err(format!("{totals:?}")) }
        })
        .await;
    }
    let enable = UpdateGiftCard { disabled: Some(false), note: None };
    let refused = shop.service.update_gift_card(&admin(), cards[1].id, enable).await.unwrap_err();
    assert_eq!(refused.code, "gift_card_disabled");
}

#[tokio::test]
async fn a_plain_refund_beyond_the_goods_reduces_the_cards_in_proportion() {
    let (shop, order) = (Shop::open().await, Order::new("pm_card_visa", "62.50"));
    pay(&shop, &order, &[], &[card_line("40"), card_line("10")]).await;
    let payment = shop.shown(&order).await.id;
    for (amount, expected) in [("12.50", ["40.00", "10.00"]), ("37.50", ["10.00", "2.50"]), ("0.01", ["10.00", "2.49"])]
    {
        shop.service.refund(&admin(), payment, plain_refund(amount)).await.unwrap();
        assert_eq!(balances(&shop, &order).await, expected);
    }
}

#[tokio::test]
async fn spent_value_is_not_refunded_and_if_it_was_refunded_elsewhere_it_never_returns_to_the_card() {
    let (shop, purchase) = (Shop::open().await, Order::new("pm_card_visa", "62.50"));
    pay(&shop, &purchase, &[], &[card_line("50")]).await;
    let card = shop.service.gift_cards_of_orders(&admin(), &[purchase.id]).await.unwrap()[0].id;
    let code = shop.service.gift_card_code(&admin(), card).await.unwrap().code;
    let spending = Order::new("gift_card", "30");
    pay(&shop, &spending, &resolve(&shop, &spending, &[&code]).await, &[]).await;

    let payment = shop.shown(&purchase).await.id;
    for amount in ["32.51", "62.50"] {
        let staff = admin().with_idempotency_key(Some(IdempotencyKey::new("1").unwrap()));
        let refused = shop.service.refund(&staff, payment, plain_refund(amount)).await.unwrap_err();
        assert_eq!(refused.code, "gift_card_spent");
    }
    assert!(shop.shown(&purchase).await.refunds.is_empty());
    assert_eq!(balances(&shop, &purchase).await, ["20.00"]);

    let made = CreateRefund { returned_elsewhere: true, ..plain_refund("50") };
    shop.service.refund(&admin(), payment, made).await.unwrap();
    assert_eq!(balances(&shop, &purchase).await, ["0.00"]);
    shop.request_refund(&spending).await;
    shop.wait_for_event(&spending, "PaymentRefunded", 2).await;
    assert_eq!(balances(&shop, &purchase).await, ["12.50"]);
}

#[tokio::test]
async fn a_reverted_refund_gives_the_value_back_and_keeps_a_stolen_card_disabled() {
    let (shop, order) = (Shop::open().await, Order::new("pm_card_visa", "62.50"));
    pay(&shop, &order, &[], &[card_line("40"), card_line("10")]).await;
    let cards = async || shop.service.gift_cards_of_orders(&admin(), &[order.id]).await.unwrap();
    let disable = UpdateGiftCard { disabled: Some(true), note: None };
    shop.service.update_gift_card(&admin(), cards().await[1].id, disable).await.unwrap();
    let payment = shop.shown(&order).await.id;
    for (amount, left, is_revoked) in [("50", ["10.00", "2.50"], false), ("62.50", ["0.00", "0.00"], true)] {
        let made = CreateRefund { returned_elsewhere: true, ..plain_refund(amount) };
        let refund = shop.service.refund(&admin(), payment, made).await.unwrap();
        assert_eq!(balances(&shop, &order).await, left);
        assert_eq!(cards().await[0].disabled, is_revoked);
        let mistake = TakeBackRefund { reason: "never sent".to_owned() };
        shop.service.take_back_refund(&admin(), payment, refund.id, mistake).await.unwrap();
        assert_eq!(balances(&shop, &order).await, ["40.00", "10.00"]);
        assert_eq!(Vec::from_iter(cards().await.iter().map(|card| card.disabled)), [false, true]);
    }
}

#[tokio::test]
async fn unpaid_goods_do_not_cover_a_card_and_a_later_edit_gives_nothing_back() {
    let (shop, order) = (Shop::open().await, Order::new("pm_card_visa", "62.50"));
    pay(&shop, &order, &[], &[card_line("50")]).await;
    let payment = shop.shown(&order).await.id;
    // An edit replaces goods of 10.00 with goods of 40.00.
    refund_lines(&shop, &order, json!({"amount": euro("10"), "order_total": euro("102.50")})).await;
    for (amount, left) in [("12.50", "50.00"), ("5", "45.00")] {
        shop.service.refund(&admin(), payment, plain_refund(amount)).await.unwrap();
        assert_eq!(balances(&shop, &order).await, [left]);
    }
    refund_lines(&shop, &order, json!({"amount": euro("1"), "order_total": euro("200")})).await;
    assert_eq!(balances(&shop, &order).await, ["45.00"]);
}

#[tokio::test]
async fn a_card_cannot_pay_while_its_purchase_is_being_cancelled() {
    let (shop, purchase) = (Shop::open().await, Order::new("pm_card_visa", "50"));
    pay(&shop, &purchase, &[], &[card_line("50")]).await;
    let spend = async || {
        let order = Order::new("gift_card", "10");
        pay(&shop, &order, &[card_of(&shop, &purchase, &order).await], &[]).await
    };
    shop.service.block_gift_cards(&admin(), purchase.id).await.unwrap();
    assert_eq!(spend().await, "PaymentFailed");
    let expire = "UPDATE payments.gift_cards SET blocked_until = blocked_until - interval '2 minutes'";
    shop.owner.batch_execute(expire).await.unwrap();
    assert_eq!(spend().await, "PaymentProcessed", "the cancellation never came");
}

#[tokio::test]
async fn an_imported_card_is_real_is_issued_once_and_only_ever_loses_value() {
    use payments_client::gift_cards::{GiftCardImportsApi, ImportGiftCards, ImportedGiftCard, SentGiftCards};
    use service::imports::Effect::{Changed, Created, Skipped, Unchanged};
    use service::imports::{Batch, Source};

    let config = fast_polling();
    let settings = config.shop.clone();
    let shop = Shop::open_with(config, |provider| provider).await;
    let imports: payments_client::PaymentsClient = payments::api(shop.service.clone()).client();
    let card = |id: &str, balance: &str| ImportedGiftCard {
        source_id: id.to_owned(),
        last_characters: format!("abc{id}"),
        balance: euro(balance),
        disabled: id == "3",
        expired: id == "4",
        user_id: (id == "1").then(UserId::new),
    };
    // A preview, the import and its repetition agree.
    let import = async |records: Vec<ImportedGiftCard>| {
        let (import_id, mut runs) = (uuid::Uuid::now_v7(), Vec::new());
        for dry_run in [true, false, false] {
            let input = ImportGiftCards {
                batch: Batch { import_id, source: Source::Shopify, dry_run },
                records: records.clone(),
            };
            runs.push(imports.import_gift_cards(&admin(), input).await.unwrap().items);
        }
        assert!(runs.iter().all(|run| *run == runs[0]), "{runs:?}");
        runs.remove(0)
    };
    let all = vec![card("1", "50"), card("2", "5"), card("3", "5"), card("4", "5"), card("5", "0")];
    for effect in [Created, Unchanged] {
        let effects: Vec<_> = import(all.clone()).await.iter().map(|it| it.effect).collect();
        assert_eq!(effects, [effect, effect, Skipped, Skipped, Skipped]);
    }
    let unsent = shop.service.unsent_gift_cards(&admin()).await.unwrap();
    assert_eq!((unsent.with_email, unsent.without_email), (1, 1));
    let id = unsent.next[0].id;
    shop.service.mark_gift_cards_sent(&admin(), SentGiftCards { ids: vec![id] }).await.unwrap();

    settings.set(shop_settings::Shop { live: true, ..Default::default() });
    let (code, order) = (shop.service.gift_card_code(&admin(), id).await.unwrap().code, Order::new("gift_card", "10"));
    assert_eq!(pay(&shop, &order, &resolve(&shop, &order, &[&code]).await, &[]).await, "PaymentProcessed");
    for (balance, effect, left, notices) in
        [("35", Changed, "25.00", 0), ("50", Unchanged, "25.00", 1), ("5", Changed, "0.00", 1)]
    {
        let outcome = import(vec![card("1", balance)]).await.remove(0);
        assert_eq!(
            (outcome.effect, check(&shop, &code.0).await.as_str(), outcome.messages.len()),
            (effect, left, notices)
        );
    }
    let disabled = vec![ImportedGiftCard { disabled: true, ..card("1", "5") }];
    import(disabled.clone()).await;
    assert_eq!(check(&shop, &code.0).await, "gift_card_disabled");
    shop.service.update_gift_card(&admin(), id, UpdateGiftCard { disabled: Some(false), note: None }).await.unwrap();
    assert_eq!(import(disabled).await[0].effect, Unchanged);

    let today = Utc::now().date_naive();
    let period = GiftCardPeriod { from: today - TimeDelta::days(1), to: today + TimeDelta::days(1) };
    let totals = shop.service.gift_card_report(&admin(), period).await.unwrap().remove(0);
    assert_eq!([totals.sold, totals.given, totals.outstanding], ["0", "55", "5"].map(euro));
    assert_eq!(shop.service.unsent_gift_cards(&admin()).await.unwrap().next, []);
    let found = shop
        .service
        .gift_cards(&admin(), GiftCardFilter { search: Some("abc1".to_owned()) }, PageQuery::default())
        .await;
    assert_eq!(found.unwrap().items[0].replaces.as_deref(), Some("ABC1"));
}
