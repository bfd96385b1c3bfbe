//! The test provider's payment page, through the gateway.

use std::time::Duration;

use serde_json::json;
use service::Role;
use testkit::eventually;

use crate::support::Shop;

const SOON: Duration = Duration::from_secs(60);

#[tokio::test]
async fn a_shopper_is_declined_and_then_pays_on_the_test_page() {
    let shop = Shop::with_settings(&[], None).await;
    let product = shop.client().signed_in(Role::Admin).create_product("Ethiopia Guji", "12.50", 10).await;
    let shopper = shop.client().signed_in(Role::User);
    let options = shopper.graphql("{ paymentOptions { hosted testCards testMode } }", json!({})).await;
    assert_eq!(options["paymentOptions"], json!({"hosted": true, "testCards": true, "testMode": true}));
    let cart = shopper.cart_with(&product, 2).await;
    let order = shopper.checkout(&cart, "hosted").await;
    let path = eventually(SOON, || async {
        let found = shopper.graphql("query($id: ID!) { order(id: $id) { paymentUrl } }", json!({"id": order})).await;
        found["order"]["paymentUrl"].as_str().map(str::to_owned).ok_or_else(|| "no page yet".to_owned())
    })
    .await;

    let gateway = shop.url("gateway");
    // This client follows no redirects.
    let http = service::client::plain_client(&gateway.parse::<reqwest::Url>().expect("a URL"), SOON).expect("a client");
    let get = async |path: &str| {
        let response = http.get(format!("{gateway}{path}")).send().await.expect("a response");
        (response.status().as_u16(), response.text().await.expect("a page"))
    };
    let submit = async |outcome: &str| {
        let request = http.post(format!("{gateway}{path}")).header("Content-Type", "application/x-www-form-urlencoded");
        let response = request.body(format!("outcome={outcome}")).send().await.expect("a response");
        let location = response.headers().get("location").map(|value| value.to_str().expect("a path").to_owned());
        (response.status().as_u16(), location)
    };
    let (status, page) = get(&path).await;
    assert!(status == 200 && page.contains("This is a test") && page.contains("25.00 EUR"), "{page}");
    assert!(page.contains(&format!("/orders/{order}?payment=left")), "{page}");
    assert_eq!(get("/test-payments/0123456789abcdef0123456789abcdef").await.0, 404);
    assert_eq!(submit("later").await, (422, None));

    let declined = format!("{path}?declined");
    assert_eq!(submit("decline").await, (303, Some(declined.clone())));
    assert!(get(&declined).await.1.contains("The card was declined"));
    for _ in 0..2 {
        assert_eq!(submit("pay").await, (303, Some(format!("/orders/{order}?payment=returned"))));
    }
    shopper.order_in(&order, &["CONFIRMED"], SOON).await;
    assert!(get(&path).await.1.contains("has been paid"));
}
