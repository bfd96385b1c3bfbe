//! Checkout rules, shipping rates and tax from an app, against a double.

mod discounts;

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use apps::Capability::{CheckoutRules, Payment, ShippingRates, Tax};
use apps::{App, AppsConfig, Capability};
use axum::extract::State;
use axum::http::StatusCode;
use axum::routing::post;
use axum::{Json, Router};
use cart::CartConfig;
use cart_client::customer_tags::CustomerTagsApi;
use cart_client::quotes::{QuotesApi, ShippingOption};
use cart_client::shipping::ShippingApi;
use cart_client::vat_ids::{SetVatId, VatIdsApi};
use cart_client::zones::ZonesApi;
use cart_client::{AddItem, Cart, CartApi, CheckoutCart, Quote, SendTo};
use domain::{ProductId, ProductPrice, ShippingMethodId, TaxLine};
use events::{CartCheckoutInitiated, ProductCreated};
use serde_json::{Value, from_value, json};
use service::guarded_client::Hosts;
use service::{Caller, Error, Role};
use shop_settings::CurrentShop;
use tokio::sync::{Notify, RwLock};

use crate::cart::support::{SOON, Shop, checkout, created, default_config, eur, listen, refusal, set, with_key};

const RATES: &str = "shipping.rates";
const TAX: &str = "tax.rates";
const RULES: &str = "checkout.validate";

/// Ships for 3.00 a unit, taxes goods with 6 + 4 % and shipping with 6 %, and allows up to 5 units.
#[derive(Default)]
struct Double {
    requests: Mutex<Vec<Value>>,
    /// Replaces the reply to a type of request. Null is status 500.
    replies: Mutex<HashMap<&'static str, Value>>,
    called: Notify,
    /// Replies wait while a test holds this.
    pause: RwLock<()>,
}

async fn respond(State(app): State<Arc<Double>>, Json(request): Json<Value>) -> Result<Json<Value>, StatusCode> {
    app.requests.lock().expect("not poisoned").push(request.clone());
    app.called.notify_one();
    drop(app.pause.read().await);
    let (kind, lines) =
        (request["type"].as_str().expect("a type"), request["data"]["lines"].as_array().expect("lines"));
    let units: u64 = lines.iter().filter_map(|line| line["quantity"].as_u64()).sum();
    let (state, city) = (json!({"name": "State", "percent": "6"}), json!({"name": "City", "percent": "4"}));
    let price = json!({"amount": (3 * units).to_string(), "currencyCode": "EUR"});
    let taxed = Vec::from_iter(lines.iter().map(|line| json!({"id": line["id"], "rates": [state, city]})));
    let usual = match kind {
        RATES => json!({"options": [{"id": "bike", "name": "Bike", "price": price}]}),
        TAX => json!({"lines": taxed, "shipping": {"rates": [state]}}),
        _ if units > 5 => json!({"errors": [{"message": "At most <5> units."}, {"message": "Call us."}]}),
        _ => json!({"errors": []}),
    };
    let reply = app.replies.lock().expect("not poisoned").get(kind).cloned().unwrap_or(usual);
    if reply.is_null() { Err(StatusCode::INTERNAL_SERVER_ERROR) } else { Ok(Json(reply)) }
}

/// A shop without zones, an app, and a cart with 2 × 11.00.
struct Fixture {
    shop: Shop,
    settings: CurrentShop,
    double: Arc<Double>,
    app: App,
    ada: Caller,
    cart: Cart,
}

impl Fixture {
    async fn open(capabilities: &[Capability]) -> Fixture {
        let double = Arc::new(Double::default());
        let vies = post(async || Json(json!({"valid": true, "name": "---", "requestIdentifier": "WAPI1"})));
        let router = Router::new().route("/app", post(respond)).route("/", vies).with_state(Arc::clone(&double));
        let url = format!("http://{}", listen(router).await);
        let keyring = secrets::Keyring::of_jwt_secret("a secret of at least thirty-two bytes");
        let (app, _) = App::new("Double", &format!("{url}/app"), capabilities, &keyring).expect("valid");
        let config =
            CartConfig { apps: AppsConfig { hosts: Hosts::Any, keyring }, vies_url: Some(url), ..default_config() };
        let (settings, shop) = (config.shop.clone(), Shop::open_with(config).await);
        let ada = with_key(&shop.shopper(), "one key for all attempts");
        let cart = shop.cart_with(&ada.with_idempotency_key(None), shop.product("11.00").await, 2).await;
        let mut fixture = Fixture { shop, settings, double, app, ada, cart };
        fixture.save_app().await;
        fixture.store_tags(0, 0, json!([])).await;
        fixture
    }

    /// Sends the last page of the feed of tags. Returns cart's position.
    async fn store_tags(&self, after: i64, until: i64, customers: Value) -> i64 {
        let page = from_value(json!({"after": after, "until": until, "is_last": true, "customers": customers}));
        let cart = self.shop.over_http().await;
        cart.store_customer_tags(&self.shop.someone(Role::Admin), page.expect("valid")).await.expect("stored").position
    }

    /// Saves the app as another process would.
    async fn save_app(&mut self) {
        self.app.version += 1;
        let app = self.app.clone();
        let save = self.shop.database.write(move |tx| Box::pin(async move { apps::repository::save(tx, &app).await }));
        assert!(save.await.expect("saved"));
        let revise = "INSERT INTO cart.destination_revisions (revision) VALUES (gen_random_uuid())
            ON CONFLICT (latest) DO UPDATE SET revision = excluded.revision";
        self.shop.testbed.owner().await.batch_execute(revise).await.expect("revised");
    }

    /// Adds a zone with shipping for 5.30, whose prices include 20 % tax.
    async fn add_zone(&self) {
        let rate =
            json!({"shipping": eur("5.30"), "tax_percent": "20", "tax_included": true, "shipping_tax": "untaxed"});
        let zone = from_value(json!({"country_codes": ["DE", "FR", "GB"], "rate": rate})).expect("valid");
        self.shop.pricing.set_zone(&self.shop.someone(Role::Admin), zone).await.expect("accepted");
    }

    fn reply(&self, kind: &'static str, reply: Value) {
        self.double.replies.lock().expect("not poisoned").insert(kind, reply);
    }

    fn recover(&self) {
        self.double.replies.lock().expect("not poisoned").clear();
    }

    /// Takes the requests since the last call.
    fn requests(&self) -> Vec<Value> {
        std::mem::take(&mut *self.double.requests.lock().expect("not poisoned"))
    }

    async fn options(&self, to: &SendTo) -> Vec<ShippingOption> {
        self.shop.carts.shipping_options(&self.ada, to, &[self.cart.id]).await.expect("listed").remove(0).options
    }

    async fn bike(&self) -> Option<ShippingMethodId> {
        Some(self.options(&london(None)).await[1].method.id)
    }

    async fn quote(&self, to: &SendTo) -> Result<Quote, Error> {
        self.shop.carts.quote(&self.ada, self.cart.id, to).await
    }

    async fn check_out(&self, shipping_method_id: Option<ShippingMethodId>) -> Result<CartCheckoutInitiated, Error> {
        self.shop.carts.checkout(&self.ada, self.cart.id, CheckoutCart { shipping_method_id, ..checkout() }).await
    }

    fn without_key(&self) -> Caller {
        self.ada.with_idempotency_key(None)
    }

    /// Checks out, and changes the quantity while the first call waits for its reply.
    async fn check_out_while_changing(
        &self,
        method: Option<ShippingMethodId>,
        quantity: i32,
    ) -> Result<CartCheckoutInitiated, Error> {
        self.requests();
        let paused = self.double.pause.write().await;
        let change = async {
            self.wait_for_calls(1).await;
            self.shop
                .carts
                .update_item(&self.without_key(), self.cart.items[0].id, set(quantity))
                .await
                .expect("not locked");
            drop(paused);
        };
        tokio::join!(self.check_out(method), change).0
    }

    async fn wait_for_calls(&self, count: usize) {
        while self.double.requests.lock().expect("not poisoned").len() < count {
            self.double.called.notified().await;
        }
    }
}

fn london(shipping_method_id: Option<ShippingMethodId>) -> SendTo {
    SendTo { shipping_method_id, ..SendTo::address(&checkout().shipping_address) }
}

fn country(code: &str) -> SendTo {
    SendTo::country(code.parse().expect("a country"))
}

fn types(requests: &[Value]) -> Vec<&str> {
    requests.iter().filter_map(|request| request["type"].as_str()).collect()
}

#[tokio::test]
async fn an_order_has_the_quoted_rate_and_taxes_and_keeps_them_at_a_lower_price() {
    let it = Fixture::open(&[CheckoutRules, ShippingRates, Tax]).await;
    let (bike, client) = (it.bike().await, it.shop.over_http().await);
    assert_eq!(it.quote(&london(bike)).await.unwrap().total, eur("30.56"));
    assert_eq!(client.quote(&it.ada, it.cart.id, &london(bike)).await.unwrap().total, eur("30.56"));
    let quoted = it.requests();
    assert_eq!(types(&quoted), [RATES, TAX], "quotes share their replies");
    assert_eq!(quoted[0]["data"]["shippingAddress"]["line1"], "St James's Square 12");

    let order = it.check_out(bike).await.unwrap();
    let asked = it.requests();
    assert_eq!((types(&asked), &asked[..2]), (vec![RATES, TAX, RULES], &quoted[..]));
    let checked = &asked[2]["data"];
    assert_eq!(
        [&checked["total"]["amount"], &checked["shipping"]["optionId"], &checked["customer"]["email"]],
        ["30.56", "bike", "ada@example.com"]
    );
    let taxes = TaxLine::per_tax(&order.breakdown.as_ref().unwrap().tax_lines);
    let taxes = Vec::from_iter(taxes.iter().map(|tax| (tax.rate.name.as_deref().unwrap(), tax.amount)));
    assert_eq!(taxes, [("State", eur("1.68")), ("City", eur("0.88"))]);

    let repeat = CheckoutCart { shipping_method_id: bike, ..checkout() };
    assert_eq!(it.shop.carts.checkout(&it.without_key(), it.cart.id, repeat).await.unwrap(), order);
    assert!(it.requests().is_empty());
    let lower = ProductPrice { product_id: order.lines[0].product_id, unit_price: eur("10"), surcharges: Vec::new() };
    assert_eq!(pricing::with_lower_prices(&order, &[lower]).unwrap().total, eur("28.36"));
}

#[tokio::test]
async fn a_failed_tax_call_refuses_the_price_until_the_app_recovers() {
    let it = Fixture::open(&[Tax]).await;
    it.add_zone().await;
    for reply in [Value::Null, json!({}), json!({"lines": [], "shipping": {"rates": []}})] {
        it.reply(TAX, reply);
        assert_eq!(
            refusal(it.shop.carts.quotes(&it.ada, &london(None), &[it.cart.id], false).await),
            "tax_unavailable"
        );
        assert_eq!(refusal(it.check_out(None).await), "tax_unavailable");
    }
    assert_eq!(it.options(&london(None)).await.len(), 1);
    it.recover();
    let order = it.check_out(None).await.unwrap();
    assert_eq!([order.total, order.due().included_tax], ["27.30", "2.30"].map(eur));
}

#[tokio::test]
async fn a_rate_without_a_valid_amount_leaves_the_stored_methods() {
    let it = Fixture::open(&[ShippingRates]).await;
    it.add_zone().await;
    for price in [json!({"currencyCode": "EUR"}), json!({"amount": "3", "currencyCode": "USD"}), Value::Null] {
        it.reply(RATES, json!({"options": [{"id": "bike", "name": "Bike", "price": price}]}));
        assert_eq!(Vec::from_iter(it.options(&london(None)).await.iter().map(|option| option.price)), [eur("5.30")]);
    }
    it.recover();
    assert!(it.options(&country("US")).await.is_empty(), "zones decide where the shop ships");
    assert_eq!(it.check_out(None).await.unwrap().total, eur("27.30"));
    assert_eq!(it.requests().len(), 3, "a stored method needs no call");
}

#[tokio::test]
async fn an_app_hides_stored_methods_if_the_merchant_lets_it() {
    let mut it = Fixture::open(&[ShippingRates]).await;
    it.add_zone().await;
    let default = it.options(&london(None)).await[0].method.id;
    let hiding = json!({"options": [], "hiddenMethodIds": [default]});
    for (hides_methods, allow_on_failure, reply, is_offered) in [
        (false, false, hiding.clone(), true),
        (true, true, hiding, false),
        (true, false, Value::Null, false),
        (true, false, json!({"options": []}), true),
        (true, true, Value::Null, true),
    ] {
        (it.app.hides_methods, it.app.allow_on_failure) = (hides_methods, allow_on_failure);
        it.save_app().await;
        it.reply(RATES, reply);
        it.requests();
        assert_eq!(it.options(&london(None)).await.len(), usize::from(is_offered));
        assert_eq!(it.requests()[0]["data"]["methods"][0]["id"] == json!(default), hides_methods);
        for method in [None, Some(default)].into_iter().filter(|_| !is_offered) {
            assert_eq!(refusal(it.check_out(method).await), "shipping_method_unavailable");
        }
    }
    it.check_out(None).await.unwrap();
}

#[tokio::test]
async fn a_chosen_rate_that_rises_or_disappears_is_refused_and_no_longer_quoted() {
    let it = Fixture::open(&[ShippingRates]).await;
    let bike = it.bike().await;
    let estimate = SendTo { shipping_method_id: bike, ..country("GB") };
    let expected_total = Some(it.quote(&estimate).await.unwrap().total);
    it.reply(
        RATES,
        json!({"options": [{"id": "bike", "name": "Bike", "price": {"amount": "9", "currencyCode": "EUR"}}]}),
    );
    let input = CheckoutCart { shipping_method_id: bike, expected_total, ..checkout() };
    // No refusal is stored under the idempotency key, which all these checkouts share.
    assert_eq!(refusal(it.shop.carts.checkout(&it.ada, it.cart.id, input).await), "cart_changed");
    assert_eq!(it.quote(&estimate).await.unwrap().total, eur("31"));
    for reply in [json!({"options": []}), Value::Null] {
        it.reply(RATES, reply);
        assert_eq!(refusal(it.check_out(bike).await), "shipping_method_unavailable");
        assert_eq!(it.options(&london(None)).await.len(), 1);
    }
    it.recover();
    assert_eq!(it.check_out(bike).await.unwrap().total, eur("28"));
}

#[tokio::test]
async fn a_cart_that_changes_during_a_call_is_checked_and_priced_again() {
    let it = Fixture::open(&[CheckoutRules, ShippingRates]).await;
    let bike = it.bike().await;
    let refused = it.check_out_while_changing(None, 6).await.unwrap_err();
    assert_eq!((&*refused.code, &*refused.message), ("checkout_refused", "At most <5> units.\nCall us."));
    assert_eq!(it.check_out_while_changing(bike, 4).await.unwrap().due().shipping_total, eur("12"));
}

#[tokio::test]
async fn a_slow_app_delays_no_request_that_does_not_need_it() {
    let it = Fixture::open(&[ShippingRates]).await;
    let (bike, bob, ada) = (it.bike().await, it.shop.shopper(), it.without_key());
    let other = it.shop.cart_with(&bob, it.cart.items[0].product_id, 1).await;
    it.requests();
    let paused = it.double.pause.write().await;
    let input = CheckoutCart { shipping_method_id: bike, ..checkout() };
    let waiting =
        futures_util::future::try_join_all((0..20).map(|_| it.shop.carts.checkout(&ada, it.cart.id, input.clone())));
    let others = async {
        it.wait_for_calls(20).await;
        it.quote(&london(None)).await.unwrap();
        it.shop.carts.checkout(&bob, other.id, checkout()).await.unwrap();
        drop(paused);
    };
    // Had the others waited for these calls, the calls would have timed out.
    let orders = tokio::join!(waiting, others).0.unwrap();
    assert!(orders.iter().all(|order| *order == orders[0]));
}

#[tokio::test]
async fn many_quotes_leave_room_for_a_checkout() {
    let it = Fixture::open(&[Tax]).await;
    let places = Vec::from_iter((0..40).map(|n| SendTo { line1: Some(format!("{n} High Street")), ..london(None) }));
    let paused = it.double.pause.write().await;
    let quotes = futures_util::future::join_all(places.iter().map(|to| it.quote(to)));
    let buy = async {
        it.wait_for_calls(24).await;
        it.check_out(None).await.unwrap();
    };
    let resume = async {
        testkit::eventually(SOON, || async {
            let requests = it.double.requests.lock().unwrap();
            let is_checkout = |request: &Value| request["data"]["shippingAddress"]["line1"] == "St James's Square 12";
            requests.iter().any(is_checkout).then_some(()).ok_or_else(|| "the checkout has not called".to_owned())
        })
        .await;
        drop(paused);
    };
    tokio::join!(quotes, buy, resume);
}

#[tokio::test]
async fn apps_get_all_facts_or_are_not_asked() {
    let it = Fixture::open(&[CheckoutRules, Capability::Discounts]).await;
    it.reply(RULES, json!({"errors": [{"message": "Blocked."}]}));
    it.reply("discounts.list", json!({"discounts": []}));
    it.shop.testbed.owner().await.batch_execute("UPDATE cart.customer_tag_feed SET is_complete = false").await.unwrap();
    assert_eq!(refusal(it.quote(&london(None)).await), "unavailable");
    assert_eq!(refusal(it.check_out(None).await), "unavailable");
    assert!(it.requests().is_empty());

    let user = it.ada.user().unwrap().user_id;
    for (after, until, tags, position, expected) in [
        (0, 5, json!(["blocked"]), 5, json!(["blocked"])),
        (0, 3, json!(["late"]), 5, json!(["blocked"])),
        (5, 6, json!([]), 6, json!([])),
    ] {
        assert_eq!(it.store_tags(after, until, json!([{"id": user, "keys": [user], "tags": tags}])).await, position);
        assert_eq!(refusal(it.check_out(None).await), "checkout_refused");
        assert_eq!(Vec::from_iter(it.requests().iter().map(|it| &it["data"]["customer"]["tags"])), [&expected; 2]);
    }
    assert_eq!(it.shop.number("SELECT count(*) FROM customer_tags").await, 0);

    // Without categories and groups, the quote would lack the app's discounts.
    it.shop.catalogue.is_down.store(true, std::sync::atomic::Ordering::Relaxed);
    assert_eq!(refusal(it.quote(&london(None)).await), "unavailable");
}

#[tokio::test]
async fn rules_that_fail_refuse_unless_the_merchant_allows_it() {
    let mut it = Fixture::open(&[CheckoutRules]).await;
    it.reply(RULES, json!({}));
    assert_eq!(refusal(it.check_out(None).await), "checkout_rules_unavailable");
    it.app.allow_on_failure = true;
    it.save_app().await;
    it.reply(RULES, json!({"errors": [{"message": "Closed."}]}));
    assert_eq!(refusal(it.check_out(None).await), "checkout_refused");
    it.reply(RULES, Value::Null);
    it.shop.catalogue.is_down.store(true, std::sync::atomic::Ordering::Relaxed);
    assert_eq!(refusal(it.check_out(None).await), "unavailable", "it is not the app that has failed");
    it.shop.catalogue.is_down.store(false, std::sync::atomic::Ordering::Relaxed);
    it.check_out(None).await.unwrap();
}

#[tokio::test]
async fn the_shop_decides_the_place_of_supply_and_the_exemptions() {
    let it = Fixture::open(&[Tax]).await;
    it.add_zone().await;
    let seller = from_value(json!({"country_code": "DE", "postal_code": "10115", "vat_id": "DE123456789"})).unwrap();
    it.settings.set(shop_settings::Shop { seller, reverse_charge: true, home_vat: true, ..Default::default() });
    let product_id = ProductId::new();
    let tax_class = Some(domain::GIFT_CARD_TAX_CLASS.to_owned());
    it.shop.deliver_event(&ProductCreated { tax_class, ..created(product_id, "50") }, 1).await;
    let card = AddItem { cart_id: Some(it.cart.id), product_id, quantity: 1, metadata: Vec::new() };
    it.shop.carts.add_item(&it.without_key(), card).await.unwrap();
    let pickup = from_value(json!({"country_code": "GB", "name": "Shop", "pickup": true, "price": eur("0")})).unwrap();
    let pickup = it.shop.pricing.create_shipping_method(&it.shop.someone(Role::Admin), pickup).await.unwrap();
    for (to, tax) in [(country("FR"), "2.30"), (london(Some(pickup.id)), "2")] {
        assert_eq!(it.quote(&to).await.unwrap().charges.included_tax, eur(tax));
        let asked = &it.requests()[0]["data"];
        assert_eq!([&asked["shippingAddress"]["postalCode"], &asked["subtotal"]["amount"]], ["10115", "22.00"]);
    }

    let vat_id = SetVatId { vat_id: Some("FR40303265045".to_owned()) };
    it.shop.carts.set_vat_id(&it.without_key(), it.cart.id, vat_id).await.unwrap();
    let net = it.quote(&country("FR")).await.unwrap();
    assert_eq!(
        [net.total, net.charges.included_tax, it.options(&country("FR")).await[0].price],
        ["75", "0", "5"].map(eur)
    );
}

#[tokio::test]
async fn the_app_gives_the_home_rate_that_comes_off_prices_abroad() {
    let it = Fixture::open(&[Tax]).await;
    it.add_zone().await;
    let seller = from_value(json!({"country_code": "DE", "postal_code": "10115"})).unwrap();
    it.settings.set(shop_settings::Shop { seller, same_net_prices: true, ..Default::default() });
    let items = async |to: SendTo| it.quote(&to).await.unwrap().breakdown.unwrap().items_total;
    assert_eq!(items(london(None)).await, eur("22"));
    let asked = Vec::from_iter(it.requests().iter().map(|it| it["data"]["shippingAddress"]["countryCode"].clone()));
    assert!(asked.len() == 2 && asked.contains(&json!("DE")), "{asked:?}");
    // Heligoland is an export only by Prost's own rules, so the app's 10 % come off and not the zone's 20 %.
    assert_eq!(items(SendTo { postal_code: Some("27498".to_owned()), ..country("DE") }).await, eur("20"));
}

#[tokio::test]
async fn a_live_shop_takes_only_an_enabled_live_payment_app() {
    let mut it = Fixture::open(&[Payment]).await;
    // Its method must not be taken for a card number.
    it.app.id = domain::AppId(uuid::Uuid::from_u128(1));
    it.settings.set(shop_settings::Shop { live: true, ..Default::default() });
    for (enabled, test_mode) in [(true, true), (false, false), (true, false)] {
        (it.app.enabled, it.app.test_mode) = (enabled, test_mode);
        it.save_app().await;
        let input = CheckoutCart { payment_method: it.app.payment_method(), ..checkout() };
        let refused = it.shop.carts.checkout(&it.without_key(), it.cart.id, input).await.err();
        assert_eq!(
            refused.map(|error| error.code),
            (test_mode || !enabled).then_some("payment_method_unavailable".into())
        );
    }
}
