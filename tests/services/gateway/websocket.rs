//! Tests of `graphql-transport-ws` over a real connection, including the `orderStatus` subscription.

use std::time::Duration;

use domain::OrderStatus::{self, *};
use futures_util::{SinkExt, StreamExt};
use messaging::Tapped;
use serde_json::{Value, json};
use service::Role;
use tokio::net::{TcpListener, TcpStream};
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::tungstenite::protocol::frame::Frame;
use tokio_tungstenite::tungstenite::protocol::frame::coding::{Data, OpCode};
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, connect_async};

use crate::gateway::support::{Running, TapIs};

/// Timeout for anything that a test waits for.
const TIMEOUT: Duration = Duration::from_secs(20);

struct Client(WebSocketStream<MaybeTlsStream<TcpStream>>);

impl Client {
    async fn open(running: &Running) -> Client {
        Client::open_with(running, &[]).await.unwrap()
    }

    /// Fails with the HTTP status if the handshake is rejected.
    async fn open_with(running: &Running, headers: &[(&'static str, &str)]) -> Result<Client, u16> {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let serving = service::server::serve(listener, running.router.clone(), running.shutdown.token(), TIMEOUT);
        tokio::spawn(serving);
        let mut request = format!("ws://{address}/graphql").into_client_request().unwrap();
        for (name, value) in [("sec-websocket-protocol", "graphql-transport-ws")].iter().chain(headers) {
            request.headers_mut().insert(*name, value.parse().unwrap());
        }
        match connect_async(request).await {
            Ok((socket, _)) => Ok(Client(socket)),
            Err(tokio_tungstenite::tungstenite::Error::Http(response)) => Err(response.status().as_u16()),
            Err(error) => panic!("{error}"),
        }
    }

    /// Opens a connection and initialises it with a token.
    async fn ready(running: &Running, token: &str) -> Client {
        let mut client = Client::open(running).await;
        client.send(json!({"type": "connection_init", "payload": {"authorization": format!("Bearer {token}")}})).await;
        assert_eq!(client.receive().await, json!({"type": "connection_ack"}));
        client
    }

    async fn send(&mut self, message: Value) {
        self.0.send(Message::text(message.to_string())).await.unwrap();
    }

    /// Sends one message in frames of `bytes` bytes.
    async fn send_fragmented(&mut self, message: Value, bytes: usize) {
        let text = message.to_string();
        let pieces: Vec<&[u8]> = text.as_bytes().chunks(bytes).collect();
        for (index, piece) in pieces.iter().enumerate() {
            let kind = if index == 0 { Data::Text } else { Data::Continue };
            let is_last = index + 1 == pieces.len();
            let frame = Frame::message(piece.to_vec(), OpCode::Data(kind), is_last);
            self.0.send(Message::Frame(frame)).await.unwrap();
        }
    }

    async fn subscribe(&mut self, id: &str, query: &str) {
        self.send(json!({"id": id, "type": "subscribe", "payload": {"query": query}})).await;
    }

    async fn next(&mut self) -> Message {
        loop {
            let message = tokio::time::timeout(TIMEOUT, self.0.next()).await.expect("the gateway sent nothing in time");
            match message.unwrap().unwrap() {
                Message::Ping(_) | Message::Pong(_) => {}
                message => return message,
            }
        }
    }

    async fn receive(&mut self) -> Value {
        serde_json::from_str(self.next().await.to_text().unwrap()).unwrap()
    }

    async fn status(&mut self) -> String {
        let message = self.receive().await;
        let status = message["payload"]["data"]["orderStatus"]["status"].as_str();
        status.unwrap_or_else(|| panic!("{message}")).to_owned()
    }

    async fn close_code(&mut self) -> u16 {
        loop {
            match self.next().await {
                Message::Close(Some(frame)) => return frame.code.into(),
                Message::Close(None) => panic!("closed without a code"),
                _ => {}
            }
        }
    }
}

fn order_status(running: &Running) -> String {
    let id = running.shop.order.lock().unwrap().id;
    format!(
        "subscription {{ orderStatus(orderId: \"{id}\") {{ id status failureCode items {{ product {{ name }} }} }} }}"
    )
}

async fn tap(running: &mut Running) -> TapIs {
    tokio::time::timeout(TIMEOUT, running.tap.recv())
        .await
        .expect("the tap was neither opened nor closed in time")
        .unwrap()
}

fn publish(running: &Running, statuses: &[OrderStatus]) {
    running.events.send(running.shop.move_order(statuses)).unwrap();
}

#[tokio::test]
async fn every_state_of_an_order_arrives_and_the_stream_ends() {
    let mut running = Running::new();
    let mut client = Client::ready(&running, &running.shop.token(Role::User)).await;
    client.subscribe("1", &order_status(&running)).await;
    let first = client.receive().await;
    assert_eq!((&first["id"], &first["type"]), (&json!("1"), &json!("next")));
    assert_eq!(first["payload"]["data"]["orderStatus"]["status"], "PENDING");
    assert_eq!(first["payload"]["data"]["orderStatus"]["items"][5]["product"]["name"], "Product 5");
    assert_eq!(tap(&mut running).await, TapIs::Open);
    publish(&running, &[CartValidated]);
    publish(&running, &[InventoryReserved]);
    publish(&running, &[PaymentProcessed, Confirmed]);
    for status in ["CART_VALIDATED", "INVENTORY_RESERVED", "PAYMENT_PROCESSED", "CONFIRMED"] {
        assert_eq!(client.status().await, status);
    }
    assert_eq!(client.receive().await, json!({"id": "1", "type": "complete"}));
}

#[tokio::test]
async fn a_payment_page_that_opens_late_is_sent_without_a_change_of_status() {
    let running = Running::new();
    running.shop.order.lock().unwrap().payment_method_kind = orders_client::PaymentMethodKind::Hosted;
    running.shop.move_order(&[CartValidated, InventoryReserved]);
    let id = running.shop.order.lock().unwrap().id;
    let mut client = Client::ready(&running, &running.shop.token(Role::User)).await;
    let query =
        format!("subscription {{ orderStatus(orderId: \"{id}\") {{ status ... on Order {{ url: paymentUrl }} }} }}");
    client.subscribe("1", &query).await;
    for url in [None, Some("/page".to_owned())] {
        running.shop.payment_url.lock().unwrap().clone_from(&url);
        let update = client.receive().await;
        assert_eq!(update["payload"]["data"]["orderStatus"], json!({"status": "INVENTORY_RESERVED", "url": url}));
    }
    publish(&running, &[PaymentProcessed, Confirmed]);
    assert_eq!(client.status().await, "PAYMENT_PROCESSED");
}

#[tokio::test]
async fn a_close_frame_is_acknowledged() {
    use tokio_tungstenite::tungstenite::protocol::CloseFrame;

    let running = Running::new();
    for code in [1000, 4000] {
        let mut client = Client::ready(&running, &running.shop.token(Role::User)).await;
        client.0.close(Some(CloseFrame { code: code.into(), reason: "done".into() })).await.unwrap();
        assert_eq!(client.close_code().await, code);
    }
}

#[tokio::test]
async fn each_event_is_metered_and_has_its_nulls_propagated() {
    let mut running = Running::with(|config| config.response.max_cost = 300);
    let mut client = Client::ready(&running, &running.shop.token(Role::User)).await;
    let id = running.shop.order.lock().unwrap().id;
    let subscription = |selection: &str| format!("subscription {{ orderStatus(orderId: \"{id}\") {{ {selection} }} }}");
    client.subscribe("1", &subscription("status timeline { event } items { product { name } }")).await;
    assert_eq!(client.status().await, "PENDING");
    assert_eq!(tap(&mut running).await, TapIs::Open);
    // Together, these events cost more than the limit.
    for (status, name) in [(CartValidated, "CART_VALIDATED"), (InventoryReserved, "INVENTORY_RESERVED")].repeat(5) {
        publish(&running, &[status]);
        assert_eq!(client.status().await, name);
    }
    running.shop.refuse("timelines", service::Error::unavailable("it restarts"));
    publish(&running, &[PaymentProcessed]);
    let failed = client.receive().await;
    assert_eq!((&failed["type"], failed["payload"].get("data")), (&json!("next"), Some(&Value::Null)), "{failed}");

    client.subscribe("2", &subscription("items { product { related { related { id } } } }")).await;
    let refused = client.receive().await;
    assert_eq!(refused["payload"][0]["extensions"]["code"], "COMPLEXITY_LIMIT_EXCEEDED", "{refused}");
}

#[tokio::test]
async fn a_missed_event_causes_the_order_to_be_reloaded() {
    let mut running = Running::new();
    let mut client = Client::ready(&running, &running.shop.token(Role::User)).await;
    client.subscribe("1", &order_status(&running)).await;
    assert_eq!(client.status().await, "PENDING");
    assert_eq!(tap(&mut running).await, TapIs::Open);
    running.shop.move_order(&[CartValidated]);
    running.shop.move_order(&[InventoryReserved]);
    running.events.send(Tapped::Gap).unwrap();
    assert_eq!(client.status().await, "CART_VALIDATED");
    assert_eq!(client.status().await, "INVENTORY_RESERVED");
    publish(&running, &[Failed]);
    publish(&running, &[Compensated]);
    assert_eq!(client.receive().await["payload"]["data"]["orderStatus"]["failureCode"], "PAYMENT_DECLINED");
    assert_eq!(client.status().await, "COMPENSATED");
    assert_eq!(client.receive().await["type"], "complete");
}

#[tokio::test]
async fn a_service_that_fails_for_a_moment_does_not_end_the_stream() {
    let mut running = Running::new();
    let mut client = Client::ready(&running, &running.shop.token(Role::User)).await;
    let id = running.shop.order.lock().unwrap().id;
    client
        .subscribe("1", &format!("subscription {{ orderStatus(orderId: \"{id}\") {{ status payments {{ id }} }} }}"))
        .await;
    assert_eq!(client.status().await, "PENDING");
    assert_eq!(tap(&mut running).await, TapIs::Open);
    running.shop.refuse("payments_of_orders", service::Error::unavailable("it restarts"));
    publish(&running, &[CartValidated]);
    let failed = client.receive().await;
    assert_eq!(
        failed["payload"]["data"],
        json!({"orderStatus": {"status": "CART_VALIDATED", "payments": null}}),
        "{failed}"
    );
    assert_eq!(failed["payload"]["errors"][0]["extensions"]["code"], "UNAVAILABLE", "{failed}");
    running.shop.stop_refusing("payments_of_orders");
    publish(&running, &[InventoryReserved]);
    assert_eq!(client.status().await, "INVENTORY_RESERVED");
}

#[tokio::test]
async fn subscriptions_share_one_tap_that_closes_after_the_last_unsubscribes() {
    let mut running = Running::new();
    let token = running.shop.token(Role::User);
    let mut clients = [Client::ready(&running, &token).await, Client::ready(&running, &token).await];
    for client in &mut clients {
        client.subscribe("1", &order_status(&running)).await;
        assert_eq!(client.status().await, "PENDING");
    }
    assert_eq!(tap(&mut running).await, TapIs::Open);
    assert!(running.tap.try_recv().is_err(), "a second tap was opened");
    publish(&running, &[CartValidated]);
    for client in &mut clients {
        assert_eq!(client.status().await, "CART_VALIDATED");
        client.send(json!({"id": "1", "type": "complete"})).await;
        client.send(json!({"type": "ping", "payload": {"n": 1}})).await;
        assert_eq!(client.receive().await, json!({"type": "pong", "payload": {"n": 1}}));
    }
    // No subscription is left.
    assert_eq!(tap(&mut running).await, TapIs::Closed);
    clients[0].subscribe("2", &order_status(&running)).await;
    assert_eq!(clients[0].status().await, "CART_VALIDATED");
    assert_eq!(tap(&mut running).await, TapIs::Open);
}

#[tokio::test]
async fn subscriptions_are_authorised_per_order() {
    let running = Running::new();
    let foreign = "subscription { orderStatus(orderId: \"01951e7a-0000-7000-8000-000000000001\") { id } }";
    let mut client = Client::ready(&running, &running.shop.token(Role::User)).await;
    client.subscribe("1", foreign).await;
    let message = client.receive().await;
    assert_eq!((&message["id"], &message["type"]), (&json!("1"), &json!("error")));
    assert_eq!(message["payload"][0]["extensions"]["code"], "ORDER_NOT_FOUND");
    // The connection and the id are still usable.
    client.subscribe("1", "{ __typename }").await;
    assert_eq!(client.receive().await["payload"], json!({"data": {"__typename": "Query"}}));
    assert_eq!(client.receive().await["type"], "complete");

    let mut anonymous = Client::open(&running).await;
    anonymous.send(json!({"type": "connection_init"})).await;
    assert_eq!(anonymous.receive().await["type"], "connection_ack");
    anonymous.subscribe("1", &order_status(&running)).await;
    assert_eq!(anonymous.receive().await["payload"][0]["extensions"]["code"], "UNAUTHENTICATED");
}

#[tokio::test]
async fn mutations_and_bad_documents_are_refused() {
    let running = Running::new();
    let mut client = Client::ready(&running, &running.shop.token(Role::User)).await;
    let refused = [
        ("mutation { createCart { cart { id } } }", "OPERATION_NOT_ALLOWED"),
        ("{", "GRAPHQL_PARSE_FAILED"),
        ("subscription { nothing }", "GRAPHQL_VALIDATION_FAILED"),
        ("", "BAD_REQUEST"),
    ];
    for (query, code) in refused {
        client.subscribe("1", query).await;
        let message = client.receive().await;
        assert_eq!((&message["type"], &message["payload"][0]["extensions"]["code"]), (&json!("error"), &json!(code)));
    }
    assert_eq!(running.shop.take_calls(), Vec::<&str>::new());
}

/// The message exceeds the read buffer, and is split inside a character.
#[tokio::test]
async fn a_fragmented_message_is_reassembled() {
    let running = Running::new();
    let mut client = Client::ready(&running, &running.shop.token(Role::User)).await;
    for characters in [1_000, 3_000, 30_000] {
        let payload = json!({"x": "ü".repeat(characters)});
        let (ping, pong) = (json!({"type": "ping", "payload": payload}), json!({"type": "pong", "payload": payload}));
        client.send(ping.clone()).await;
        assert_eq!(client.receive().await, pong);
        for bytes in [501, 4_097, 20_001] {
            client.send_fragmented(ping.clone(), bytes).await;
            assert_eq!(client.receive().await, pong);
        }
    }
    // The size limit applies to messages, not to frames.
    client.send_fragmented(json!({"type": "ping", "payload": {"x": "x".repeat(64 * 1024)}}), 20_001).await;
    assert_eq!(client.close_code().await, 4400);
}

#[tokio::test]
async fn protocol_violations_close_the_connection() {
    let running = Running::new();
    let token = running.shop.token(Role::User);
    let init = json!({"type": "connection_init"});
    let subscribe = json!({"id": "1", "type": "subscribe", "payload": {"query": order_status(&running)}});
    let large = json!({"type": "ping", "payload": {"x": "x".repeat(64 * 1024)}});
    let breaches: [(&[&Value], u16); 5] = [
        (&[&subscribe], 4401),
        (&[&init, &init], 4429),
        (&[&init, &json!({"type": "nothing"})], 4400),
        (&[&init, &large], 4400),
        (&[&json!({"type": "connection_init", "payload": {"Authorization": "Bearer x.y.z"}})], 4403),
    ];
    for (messages, code) in breaches {
        let mut client = Client::open(&running).await;
        for message in messages {
            client.send((*message).clone()).await;
        }
        assert_eq!(client.close_code().await, code);
    }
    let mut client = Client::ready(&running, &token).await;
    client.send(subscribe.clone()).await;
    client.send(subscribe).await;
    assert_eq!(client.close_code().await, 4409);
    let short_timeout = Running::with(|config| config.websocket.init_timeout = Duration::from_millis(100));
    let mut silent = Client::open(&short_timeout).await;
    assert_eq!(silent.close_code().await, 4408);
}

#[tokio::test]
async fn an_expired_token_and_a_shutdown_end_the_connection() {
    let running = Running::new();
    let soon = running.shop.token_until(Role::User, chrono::Utc::now().timestamp() + 5);
    let mut client = Client::ready(&running, &soon).await;
    client.subscribe("1", &order_status(&running)).await;
    assert_eq!(client.status().await, "PENDING");
    assert_eq!(client.close_code().await, 4403);

    let mut client = Client::ready(&running, &running.shop.token(Role::User)).await;
    running.shutdown.begin();
    assert_eq!(client.close_code().await, 1001);
}

#[tokio::test]
async fn operations_and_connections_are_bounded() {
    let running = Running::with(|config| {
        config.websocket.max_operations = 2;
        config.websocket.max_connections = 1;
    });
    let mut client = Client::ready(&running, &running.shop.token(Role::User)).await;
    for id in ["1", "2"] {
        client.subscribe(id, &order_status(&running)).await;
        assert_eq!(client.status().await, "PENDING");
    }
    client.subscribe("3", &order_status(&running)).await;
    assert_eq!(client.receive().await["payload"][0]["extensions"]["code"], "TOO_MANY_OPERATIONS");
    assert_eq!(Client::open_with(&running, &[]).await.err(), Some(503));
}

#[tokio::test]
async fn one_client_address_cannot_take_all_connections() {
    let running = Running::with(|config| config.websocket.max_connections = 8);
    let from = async |address: &str| Client::open_with(&running, &[("x-forwarded-for", address)]).await;
    let mut greedy = Vec::new();
    for n in 0..4 {
        greedy.push(from(&format!("2001:db8::{n}")).await.expect("no limit below half of the maximum"));
    }
    assert_eq!(from("2001:db8::4").await.err(), Some(503), "these addresses belong to one client network");
    let mut others = Vec::new();
    for n in 0..4 {
        others.push(from(&format!("203.0.113.{n}")).await.expect("other addresses can still connect"));
    }
    assert_eq!(from("203.0.113.4").await.err(), Some(503), "all connections are in use");

    // A connection's permit is released whether the client drops it or the gateway closes it.
    drop(greedy);
    let mut rude = others.remove(0);
    rude.send(json!({"type": "nothing"})).await;
    assert_eq!(rude.close_code().await, 4400);
    let five_more = async {
        let mut again = Vec::new();
        while again.len() < 5 {
            again.extend(from(&format!("198.51.100.{}", again.len())).await);
        }
    };
    tokio::time::timeout(TIMEOUT, five_more).await.expect("permits are released");
}

#[tokio::test]
async fn a_foreign_origin_is_rejected() {
    let running = Running::new();
    let foreign = Client::open_with(&running, &[("origin", "https://evil.example")]).await;
    assert_eq!(foreign.err(), Some(403));
}

#[tokio::test]
async fn an_api_key_opens_a_connection_until_it_is_revoked() {
    let revocations = service::Revocations::default();
    let running =
        Running::with(|config| config.keys = crate::gateway::support::keys().with_revocations(revocations.clone()));
    let mut client = Client::ready(&running, crate::gateway::api_keys::KEY).await;
    client.subscribe("1", "{ apiKeys { edges { node { id } } } }").await;
    assert_eq!(client.receive().await["payload"], json!({"data": {"apiKeys": {"edges": []}}}));
    running.api_keys.revoke(&revocations);
    assert_eq!(client.close_code().await, 4403);

    let init = json!({"type": "connection_init", "payload": {"authorization": "Bearer prost_sk_other"}});
    let mut refused = Client::open(&running).await;
    refused.send(init.clone()).await;
    assert_eq!(refused.close_code().await, 4403);
    *running.api_keys.failure.lock().unwrap() = Some(service::Error::unavailable("users is down"));
    let mut postponed = Client::open(&running).await;
    postponed.send(init).await;
    assert_eq!(postponed.close_code().await, 1013);
}
