//! The carts that need the products service in a shop with price lists.

use std::sync::Arc;

use axum::http::StatusCode;
use axum::routing::get;
use axum::{Json, Router};
use cart::Carts;
use cart_client::markets::MarketsApi;
use cart_client::{AddItem, CartApi};
use domain::UserId;
use serde_json::{Value, json};
use service::{Claims, Role};

use crate::cart::support::{Shop, checkout, default_config, eur, listen, refusal, set};

/// Starts another instance. Of its products service, only the poll responds, and only if there are `lists`.
async fn instance(shop: &Shop, lists: Option<Value>) -> Arc<Carts> {
    let mut routes = Router::new().fallback(async || StatusCode::SERVICE_UNAVAILABLE);
    if let Some(lists) = lists {
        let markets = json!({"revision": 1, "lists": lists});
        routes = routes.route("/prices/markets", get(move || std::future::ready(Json(markets.clone()))));
    }
    let products = products_client::ProductsClient::http(&format!("http://{}", listen(routes).await)).expect("a URL");
    Carts::new(shop.database.clone(), Arc::new(products), shop.keys.clone(), default_config())
}

#[tokio::test]
async fn lists_for_groups_let_a_guest_check_out_without_products_after_a_restart() {
    let shop = Shop::open().await;
    let claims = Claims { guest: true, ..Claims::new(UserId::new(), "ada@example.com", "ada", Role::User) };
    let guest = shop.anonymous().with_token(&shop.keys, shop.keys.sign(&claims).unwrap().reveal()).unwrap();
    let (anyone, account, product_id) = (shop.anonymous(), shop.shopper(), shop.product("12.50").await);
    let add = AddItem { cart_id: None, product_id, quantity: 1, metadata: Vec::new() };
    let restarted_with = async |lists| {
        instance(&shop, Some(lists)).await.markets(&anyone).await.unwrap();
        instance(&shop, None).await
    };
    let for_all = json!({"currency": "EUR", "country_codes": [], "opens_market": false});
    let mut for_group = for_all.clone();
    for_group["is_for_group"] = json!(true);

    let polling = instance(&shop, Some(json!([for_group]))).await;
    polling.markets(&anyone).await.unwrap();
    assert_eq!(refusal(polling.add_item(&guest, add.clone()).await), "unavailable", "it asks for the guest's prices");

    let carts = restarted_with(json!([for_group])).await;
    let cart = carts.add_item(&anyone, add.clone()).await.unwrap();
    carts.update_item(&guest, cart.items[0].id, set(2)).await.unwrap();
    assert_eq!(refusal(carts.checkout(&account, cart.id, checkout()).await), "unavailable");
    let begun = carts.checkout(&guest, cart.id, checkout()).await.unwrap();
    assert_eq!((begun.total, begun.market.country_code.as_deref()), (eur("25.00"), Some("GB")));

    let carts = restarted_with(json!([for_group, for_all])).await;
    assert_eq!(refusal(carts.add_item(&anyone, add).await), "unavailable");
}
