//! The test provider's payment page, through the gateway.

use std::time::Duration;

use serde_json::json;
use service::Role;
use testkit::{MailServer, eventually};

use crate::support::client::http_without_redirects;
use crate::support::{Client, Shop};

const SOON: Duration = Duration::from_secs(60);

async fn payment_url(shopper: &Client, order: &str) -> String {
    eventually(SOON, || async {
        let found = shopper.graphql("query($id: ID!) { order(id: $id) { paymentUrl } }", json!({"id": order})).await;
        found["order"]["paymentUrl"].as_str().map(str::to_owned).ok_or_else(|| "no page yet".to_owned())
    })
    .await
}

#[tokio::test]
async fn a_shopper_is_declined_and_then_pays_on_the_test_page() {
    let shop = Shop::with_settings(&[], None).await;
    let product = shop.client().signed_in(Role::Admin).create_product("Ethiopia Guji", "12.50", 10).await;
    let shopper = shop.client().signed_in(Role::User);
    let options = shopper.graphql("{ paymentOptions { hosted testCards testMode } }", json!({})).await;
    assert_eq!(options["paymentOptions"], json!({"hosted": true, "testCards": true, "testMode": true}));
    let cart = shopper.cart_with(&product, 2).await;
    let order = shopper.checkout(&cart, "hosted").await;
    let path = payment_url(&shopper, &order).await;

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

#[tokio::test]
async fn with_an_own_storefront_shoppers_return_to_it_and_staff_go_to_the_backend() {
    let mut mail = MailServer::start().await;
    let settings = [
        ("SMTP_URL", mail.url()),
        ("MAIL_FROM", "tea@shop.test"),
        ("SHOP_URL", "https://shop.test"),
        ("BACKEND_URL", "https://api.test"),
    ];
    let shop = Shop::with_settings(&settings, None).await;
    let accounts = "INSERT INTO users.users (id, email, username, password_hash, role)
        SELECT gen_random_uuid(), role || '@shop.test', role, '', role FROM unnest(ARRAY['admin', 'user']) AS role";
    shop.database.owner().await.batch_execute(accounts).await.expect("two accounts");
    for (email, origin) in [("admin@shop.test", "https://api.test"), ("user@shop.test", "https://shop.test")] {
        shop.client().mutate("RequestPasswordReset", "", json!({"email": email})).await;
        let text = mail.next_email().await.text;
        assert!(text.contains(&format!("{origin}/reset-password#token=")), "{text}");
    }

    let product = shop.client().signed_in(Role::Admin).create_product("Assam", "8.00", 1).await;
    let shopper = shop.client().signed_in(Role::User);
    let order = shopper.checkout(&shopper.cart_with(&product, 1).await, "hosted").await;
    let url = payment_url(&shopper, &order).await;
    let url = shop.url("gateway") + url.strip_prefix("https://api.test").expect("a page at the backend");
    let (http, back) = (http_without_redirects(), format!("https://shop.test/orders/{order}?payment="));
    let page = http.get(&url).send().await.expect("a response").text().await.expect("a page");
    assert!(page.contains(&format!("{back}left")), "{page}");
    let paid = http.post(&url).form(&[("outcome", "pay")]).send().await.expect("a response");
    assert_eq!(paid.headers()["location"], format!("{back}returned"));
}
