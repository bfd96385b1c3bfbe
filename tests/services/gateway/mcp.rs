//! Tests of the MCP endpoint's protocol. The official client calls the tools in `web/shop/test/browser/api`.

use axum::http::header::{ALLOW, AUTHORIZATION, CONTENT_TYPE, WWW_AUTHENTICATE};
use axum::http::{Request, StatusCode};
use serde_json::{Value, json};

use crate::gateway::api_keys::KEY;
use crate::gateway::support::Running;

async fn send(running: &Running, headers: &[(&str, &str)], body: &str) -> (u16, Value) {
    let request = Request::post("/mcp").header(CONTENT_TYPE, "application/json");
    let request = headers.iter().fold(request, |request, (name, value)| request.header(*name, *value));
    let request = request.header(AUTHORIZATION, format!("Bearer {KEY}")).body(body.to_owned().into());
    let (status, _, body) = running.send(request.unwrap()).await;
    (status.as_u16(), if body.is_empty() { Value::Null } else { serde_json::from_str(&body).unwrap() })
}

async fn request(running: &Running, method: &str, params: Value) -> Value {
    let body = json!({"jsonrpc": "2.0", "id": "a", "method": method, "params": params});
    let (status, response) = send(running, &[], &body.to_string()).await;
    assert_eq!((status, &response["id"]), (200, &json!("a")), "{response}");
    response
}

const PING: &str = r#"{"jsonrpc": "2.0", "id": 1, "method": "ping"}"#;

#[tokio::test]
async fn the_mcp_endpoint_follows_the_transport_specification() {
    let running = Running::with(|config| config.allowed_origins = vec!["https://allowed.example".parse().unwrap()]);
    for (wanted, agreed) in [("2025-06-18", "2025-06-18"), ("2099-01-01", "2025-11-25")] {
        let response = request(&running, "initialize", json!({"protocolVersion": wanted})).await;
        assert_eq!(response["result"]["protocolVersion"], agreed);
    }
    let notification = r#"{"jsonrpc": "2.0", "method": "notifications/initialized"}"#;
    assert_eq!(send(&running, &[], notification).await, (202, Value::Null));
    assert_eq!(request(&running, "resources/list", json!({})).await["error"]["code"], -32601);
    assert_eq!(request(&running, "tools/call", json!({"name": "delete_shop"})).await["error"]["code"], -32602);

    for (header, status) in [
        (("mcp-protocol-version", "2025-11-25"), 200),
        (("mcp-protocol-version", "2026-07-28"), 400),
        (("origin", "https://allowed.example"), 200),
        (("origin", "https://other.example"), 403),
    ] {
        assert_eq!(send(&running, &[header], PING).await.0, status, "{header:?}");
    }
    let batch = format!("[{PING}]");
    for (body, code) in [("{", -32700), ("7", -32600), (r#"{"id": 1, "method": "ping"}"#, -32600), (&batch, -32600)] {
        let (status, response) = send(&running, &[], body).await;
        assert_eq!((status, &response["error"]["code"]), (400, &json!(code)), "{body}");
    }

    // Not the storefront's page, even for a browser.
    let page = Request::get("/mcp").header("accept", "text/html, text/event-stream");
    let (status, headers, _) = running.send(page.body(String::new().into()).unwrap()).await;
    assert_eq!((status, headers[ALLOW].to_str().unwrap()), (StatusCode::METHOD_NOT_ALLOWED, "POST"));
    for anonymous in [Request::post("/mcp"), Request::post("/mcp").header(AUTHORIZATION, "Bearer prost_sk_unknown")] {
        let (status, headers, _) = running.send(anonymous.body(PING.into()).unwrap()).await;
        assert_eq!((status, headers[WWW_AUTHENTICATE].to_str().unwrap()), (StatusCode::UNAUTHORIZED, "Bearer"));
    }
}

#[tokio::test]
async fn an_mcp_tool_error_names_the_argument_the_permission_or_the_limit() {
    let running = Running::with(|config| config.max_complexity = 20);
    for (name, arguments, reason) in [
        ("get_sales_summary", json!({"from": "2026-03-01"}), "`to` must be a date"),
        ("get_sales_summary", json!({"from": "last week", "to": "2026-03-01"}), "`from` must be a date"),
        ("find_orders", json!({"to": "2026-02-30"}), "`to` must be a date"),
        ("find_orders", json!({"first": 51}), "`first` must be a whole number from 1 to 50"),
        ("find_orders", json!({"view": "LATE"}), "`view` must be one of ALL, TO_SHIP"),
        ("find_orders", json!({"q": "a".repeat(255)}), "`q` must be a string of at most 254"),
        ("find_orders", json!({"number": "1042"}), "`number` is not an argument"),
        ("find_orders", json!(["1042"]), "`arguments` must be an object"),
        ("get_order", json!({"id": "P-100042"}), "`id` must be an `id` from an earlier result"),
        ("find_customers", json!({}), "needs the permission CUSTOMERS_READ"),
        ("find_orders", json!({"q": null}), "the operation is too complex"),
    ] {
        let result =
            request(&running, "tools/call", json!({"name": name, "arguments": arguments})).await["result"].take();
        let text = result["content"][0]["text"].as_str().unwrap();
        assert!(result["isError"] == true && text.contains(reason), "{name} {arguments}: {result}");
    }
}
