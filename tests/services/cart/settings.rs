//! Shop settings: defaults, partial changes, conflicts and the audit log.

use content::ShopSettings;
use domain::Currency;
use serde_json::{Value, json};
use service::{Caller, Claims, Permissions, Role};
use shop_settings::{CurrentShop, SettingsApi, ShopChanges};

use crate::cart::support::{Shop, eur, with_key};

fn changes(json: Value) -> ShopChanges {
    serde_json::from_value(json).expect("well-formed changes")
}

fn defaults(currency: &str) -> shop_settings::Shop {
    shop_settings::Shop { currency: currency.parse().expect("a currency"), ..Default::default() }
}

#[tokio::test]
async fn a_change_keeps_other_settings_and_unset_ones_follow_the_defaults() {
    let shop = Shop::open().await;
    let (admin, current) = (shop.someone(Role::Admin), CurrentShop::from(shop_settings::Shop::default()));
    let products = std::sync::Arc::new(service::Api::default().client::<products_client::ProductsClient>());
    let settings = ShopSettings::new(shop.database.clone(), defaults("CHF"), current.clone(), products);
    assert_eq!(settings.shop(&admin).await.unwrap(), defaults("CHF"));

    let first = json!({"name": " Oak ", "locale": "en-GB", "seller": {"city": "Leeds", "country_code": "uk"}});
    settings.update_shop(&admin, changes(first)).await.unwrap();
    let second = json!({"live": true, "locale": "", "seller": {"company": "Oak Ltd"}});
    let saved = settings.update_shop(&admin, changes(second)).await.unwrap();
    assert_eq!((saved.revision, saved.name.as_str(), saved.live, saved.locale.as_deref()), (2, "Oak", true, None));
    let seller = [&saved.seller.company, &saved.seller.city, &saved.seller.country_code].map(Option::as_deref);
    assert_eq!(seller, [Some("Oak Ltd"), Some("Leeds"), Some("GB")]);
    assert_eq!(*current.get(), saved);
    let logged = "SELECT count(*) FROM cart.operator_acts WHERE action = 'shop.update' AND reason LIKE '%live: true%'";
    assert_eq!(shop.number(logged).await, 1);

    let restarted = shop.settings(defaults("EUR")).await;
    assert_eq!(restarted.shop(&admin).await.unwrap(), shop_settings::Shop { currency: Currency::EUR, ..saved });
}

#[tokio::test]
async fn a_refused_or_repeated_change_saves_nothing() {
    let shop = Shop::open().await;
    let admin = shop.someone(Role::Admin);
    let settings = shop.settings(defaults("EUR")).await;
    let (keyed, rename) = (with_key(&admin, "rename-the-shop-once"), json!({"name": "Oak", "expected_revision": 0}));
    let saved = settings.update_shop(&keyed, changes(rename.clone())).await.unwrap();
    assert_eq!(settings.update_shop(&keyed, changes(rename.clone())).await.unwrap(), saved);

    assert_eq!(settings.update_shop(&admin, changes(rename)).await.unwrap_err().code, "settings_changed");
    let error = settings.update_shop(&admin, changes(json!({"bank_transfer": {"enabled": true}}))).await.unwrap_err();
    assert_eq!(error.fields[0].field, "bank_transfer.instructions");
    assert_eq!(settings.shop(&admin).await.unwrap(), saved);
}

#[tokio::test]
async fn only_an_admin_switches_to_test_mode() {
    let shop = Shop::open().await;
    let (admin, user) = (shop.someone(Role::Admin), shop.someone(Role::User));
    let claims = Claims { scopes: Permissions::ALL, ..user.user().unwrap().clone() };
    let staff = Caller { claims: Some(claims.into()), ..user };
    let settings = shop.settings(defaults("EUR")).await;
    assert!(settings.update_shop(&staff, changes(json!({"live": true}))).await.unwrap().live);
    assert_eq!(settings.update_shop(&staff, changes(json!({"live": false}))).await.unwrap_err().code, "forbidden");
    assert!(!settings.update_shop(&admin, changes(json!({"live": false}))).await.unwrap().live);
}

#[tokio::test]
async fn cash_on_delivery_keeps_its_maximum_until_null_clears_it() {
    let shop = Shop::open().await;
    let admin = shop.someone(Role::Admin);
    let settings = shop.settings(defaults("EUR")).await;
    let save = async |cash: Value| {
        let saved = settings.update_shop(&admin, changes(json!({"cash_on_delivery": cash}))).await;
        saved.map(|shop| shop.cash_on_delivery)
    };
    save(json!({"country_codes": ["de", "uk"], "max_total": eur("200")})).await.unwrap();
    let saved = save(json!({"enabled": true})).await.unwrap();
    assert_eq!((saved.country_codes.join(" "), saved.max_total), ("DE GB".to_owned(), Some(eur("200"))));
    assert_eq!(save(json!({"max_total": null})).await.unwrap().max_total, None);
    for invalid in [json!({"max_total": eur("0")}), json!({"country_codes": [""]}), json!({"country_codes": ["QQ"]})] {
        assert_eq!(save(invalid).await.unwrap_err().code, "validation_failed");
    }
}

#[tokio::test]
async fn the_minimum_order_value_is_positive_and_in_the_shops_currency() {
    let shop = Shop::open().await;
    let admin = shop.someone(Role::Admin);
    let settings = shop.settings(defaults("EUR")).await;
    let save = async |json: Value| settings.update_shop(&admin, changes(json)).await.map(|it| it.minimum_order_value);
    let yen = domain::Money::parse("3000", "JPY".parse().unwrap()).unwrap();
    assert_eq!(save(json!({"minimum_order_value": eur("20")})).await.unwrap(), Some(eur("20")));
    for invalid in
        [json!({"minimum_order_value": eur("0")}), json!({"minimum_order_value": yen}), json!({"currency": "JPY"})]
    {
        assert_eq!(save(invalid).await.unwrap_err().fields[0].field, "minimum_order_value");
    }
    assert_eq!(save(json!({"currency": "JPY", "minimum_order_value": yen})).await.unwrap(), Some(yen));
}
