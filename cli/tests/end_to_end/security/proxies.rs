//! Requests through a trusted reverse proxy.

use reqwest::header::SET_COOKIE;
use serde_json::json;

use crate::support::Shop;
use crate::support::client::http;
use crate::surface::Log;

#[tokio::test]
async fn clients_and_their_host_are_read_from_a_trusted_proxy() {
    let (log, file) = Log::new();
    let settings = [("TRUSTED_PROXIES", "127.0.0.1"), ("RATE_LIMIT_PER_ADDRESS", "2"), ("RUST_LOG", "warn")];
    let shop = Shop::with_settings(&settings, Some(file)).await;
    let guest = json!({"query": "mutation { continueAsGuest(input: {email: \"ada@example.com\"}) { token } }"});
    let cases = [
        ("203.0.113.1:50986", "shop.example", true),
        ("203.0.113.2:50986", "shop.example:443", true),
        ("[2001:db8:1::1]:50986", "shop.example, edge.internal", true),
        ("[2001:db8:2::1]", "other.example", false),
    ];
    for (client, host, has_cookie) in cases {
        let request = http().post(format!("{}/graphql", shop.url("gateway"))).json(&guest);
        let request = request.header("origin", "https://shop.example").header("x-forwarded-host", host);
        let response = request.header("x-forwarded-for", client).send().await.expect("a response");
        assert_eq!(response.status(), 200, "{client} is a client of its own");
        assert_eq!(response.headers().contains_key(SET_COOKIE), has_cookie, "{host}");
    }
    testkit::eventually(std::time::Duration::from_secs(30), || async {
        let text = log.read();
        if text.contains("no session cookie was set") && text.contains("other.example") { Ok(()) } else { Err(text) }
    })
    .await;
}
