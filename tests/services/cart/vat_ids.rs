//! VAT IDs and reverse charge, against a double of VIES.

use std::sync::{Arc, Mutex};

use axum::routing::post;
use axum::{Json, Router};
use cart::CartConfig;
use cart_client::discounts::{DiscountTerms, DiscountsApi};
use cart_client::quotes::QuotesApi;
use cart_client::shipping::ShippingApi;
use cart_client::vat_ids::{SetVatId, VatIdsApi};
use cart_client::zones::ZonesApi;
use cart_client::{CartApi, CheckoutCart, SendTo};
use domain::{CartId, DiscountTarget, ProductPrice, VatIdCheck};
use serde_json::{Value, from_value, json};
use service::{Caller, Error, Role};
use shop_settings::{CurrentShop, Seller};

use crate::cart::support::{Shop, checkout, default_config, eur, listen, refusal};

const FRENCH: &str = "FR40303265045";

/// A German shop with 20 % tax included and shipping for 6.00, and a cart with 3 × 12.00.
struct Fixture {
    shop: Shop,
    settings: CurrentShop,
    ada: Caller,
    cart: CartId,
    /// The responses of VIES, which repeats the last one.
    responses: Arc<Mutex<Vec<Value>>>,
}

impl Fixture {
    async fn open() -> Fixture {
        let responses = Arc::new(Mutex::new(vec![json!({"valid": true, "name": "---", "requestIdentifier": "WAPI1"})]));
        let next = Arc::clone(&responses);
        let vies = move |Json(request): Json<Value>| {
            assert_eq!([&request["requesterMemberStateCode"], &request["requesterNumber"]], ["DE", "123456789"]);
            assert_eq!(request["countryCode"] == "FR", request["vatNumber"] == "40303265045");
            let mut next = next.lock().expect("not poisoned");
            std::future::ready(Json(if next.len() > 1 { next.remove(0) } else { next[0].clone() }))
        };
        let address = listen(Router::new().route("/", post(vies))).await;
        let config = CartConfig { vies_url: Some(format!("http://{address}")), ..default_config() };
        let settings = config.shop.clone();
        let seller = Seller { vat_id: Some("DE 123 456 789".to_owned()), ..Seller::default() };
        settings.set(shop_settings::Shop { seller, reverse_charge: true, ..shop_settings::Shop::default() });
        let shop = Shop::open_with(config).await;
        let rate = json!({"shipping": eur("6"), "tax_percent": "20", "tax_included": true});
        let zone = from_value(json!({"country_codes": ["AT", "DE", "FR"], "rate": rate})).expect("valid");
        shop.pricing.set_zone(&shop.someone(Role::Admin), zone).await.expect("accepted");
        let ada = shop.shopper();
        let cart = shop.cart_with(&ada, shop.product("12.00").await, 3).await.id;
        Fixture { shop, settings, ada, cart, responses }
    }

    fn respond(&self, response: Value) {
        *self.responses.lock().expect("not poisoned") = vec![response];
    }

    async fn enter(&self, vat_id: &str) -> Result<Option<VatIdCheck>, Error> {
        let input = SetVatId { vat_id: Some(vat_id.to_owned()) };
        Ok(self.shop.carts.set_vat_id(&self.ada, self.cart, input).await?.vat_id_check)
    }

    async fn total(&self, country: &str) -> String {
        self.shop
            .carts
            .quote(&self.ada, self.cart, &SendTo::country(country.parse().expect("valid")))
            .await
            .expect("accepted")
            .total
            .amount()
    }
}

fn to_paris(vat_id: Option<&str>) -> CheckoutCart {
    let mut input = CheckoutCart { vat_id: vat_id.map(str::to_owned), ..checkout() };
    (input.shipping_address.country_code, input.shipping_address.postal_code) = ("FR".into(), "75001".into());
    input
}

fn failure(code: &str) -> Value {
    json!({"actionSucceed": false, "errorWrappers": [{"error": code}]})
}

#[tokio::test]
async fn only_goods_sent_abroad_for_a_foreign_vat_id_are_free_of_vat() {
    let f = Fixture::open().await;
    f.enter("DE987654321").await.unwrap();
    assert_eq!([f.total("DE").await, f.total("FR").await], ["42.00", "42.00"]);
    let check = f.enter("fr 40 303 265 045").await.unwrap().unwrap();
    assert_eq!((&*check.vat_id, check.name, check.consultation_number.as_deref()), (FRENCH, None, Some("WAPI1")));
    assert_eq!([f.total("FR").await, f.total("AT").await, f.total("DE").await], ["35.00", "35.00", "42.00"]);

    let pickup =
        from_value(json!({"country_code": "DE", "name": "Pickup", "pickup": true, "price": eur("0")})).unwrap();
    let pickup = f.shop.pricing.create_shipping_method(&f.shop.someone(Role::Admin), pickup).await.unwrap();
    let to = SendTo { shipping_method_id: Some(pickup.id), ..SendTo::country("FR".parse().unwrap()) };
    assert_eq!(f.shop.carts.quote(&f.ada, f.cart, &to).await.unwrap().total, eur("36"));

    f.settings.set(shop_settings::Shop::default());
    assert_eq!(f.total("FR").await, "42.00");
    assert_eq!(refusal(f.enter(FRENCH).await), "vat_id_not_accepted");
    assert_eq!(f.enter("").await.unwrap(), None);
}

#[tokio::test]
async fn a_checkout_is_net_also_when_it_is_repeated_or_a_price_falls() {
    let f = Fixture::open().await;
    let discount = DiscountTerms { amount: Some(eur("1.20")), ..DiscountTerms::new(DiscountTarget::Order) };
    f.shop.discounts.create_discount(&f.shop.someone(Role::Admin), discount).await.unwrap();
    let order = f.shop.carts.checkout(&f.ada, f.cart, to_paris(Some(FRENCH))).await.unwrap();
    assert_eq!((order.total, order.lines[0].unit_price), (eur("34"), eur("10")));
    assert_eq!(order.catalogue_lines()[0].unit_price, eur("12"));
    assert_eq!(order.breakdown.as_ref().unwrap().tax_lines[0].rate.code(), "K");
    assert_eq!(f.total("FR").await, "34.00");
    assert_eq!(f.shop.carts.checkout(&f.ada, f.cart, to_paris(Some(FRENCH))).await.unwrap(), order);
    assert_eq!(refusal(f.shop.carts.checkout(&f.ada, f.cart, to_paris(Some(""))).await), "cart_has_open_order");
    let lower =
        ProductPrice { product_id: order.lines[0].product_id, unit_price: eur("10.80"), surcharges: Vec::new() };
    assert_eq!(pricing::with_lower_prices(&order, &[lower]).unwrap().total, eur("31"));
}

#[tokio::test]
async fn a_rejected_vat_id_is_refused_and_an_unverified_one_pays_vat() {
    let f = Fixture::open().await;
    for response in [json!({"valid": false}), failure("INVALID_INPUT")] {
        f.respond(response);
        assert_eq!(refusal(f.enter(FRENCH).await), "vat_id_invalid");
    }
    for response in
        [failure("MS_UNAVAILABLE"), json!("Maintenance"), json!({"valid": true, "name": "x".repeat(20_000)})]
    {
        f.respond(response);
        assert!(!f.enter(FRENCH).await.unwrap().unwrap().verified);
        assert_eq!(f.total("FR").await, "42.00");
    }
    f.respond(failure("VAT_BLOCKED"));
    for _ in 5..20 {
        f.enter(FRENCH).await.unwrap();
    }
    assert_eq!(f.enter(FRENCH).await.unwrap_err().status, 429);
    assert_eq!(f.shop.carts.checkout(&f.ada, f.cart, to_paris(None)).await.unwrap().total, eur("42"));
}

#[tokio::test]
async fn an_old_check_is_repeated_and_never_raises_the_total_unseen() {
    let f = Fixture::open().await;
    f.enter(FRENCH).await.unwrap();
    let age = r#"UPDATE cart.carts SET vat_id_check = vat_id_check || '{"checked_at": "2020-01-01T00:00:00Z"}'"#;
    f.shop.testbed.owner().await.batch_execute(age).await.unwrap();
    f.respond(failure("TIMEOUT"));
    assert_eq!(refusal(f.shop.carts.checkout(&f.ada, f.cart, to_paris(None)).await), "cart_changed");
    let order = f.shop.carts.checkout(&f.ada, f.cart, to_paris(None)).await.unwrap();
    assert_eq!((order.total, order.vat.buyer.unwrap().verified), (eur("42"), false));
}

#[tokio::test]
async fn a_busy_vies_is_retried_a_refusal_is_reported_and_checkout_repeats_a_failed_check() {
    let f = Fixture::open().await;
    let fail_once = |code| f.responses.lock().unwrap().insert(0, failure(code));
    fail_once("MS_MAX_CONCURRENT_REQ");
    assert!(f.enter(FRENCH).await.unwrap().unwrap().verified);
    fail_once("INVALID_REQUESTER_INFO");
    assert!(!f.enter(FRENCH).await.unwrap().unwrap().verified);
    assert!(f.shop.pricing.vies_refusal().unwrap().contains("INVALID_REQUESTER_INFO"));
    assert_eq!(f.shop.carts.checkout(&f.ada, f.cart, to_paris(None)).await.unwrap().total, eur("35"));
    assert_eq!(f.shop.pricing.vies_refusal(), None);
}
