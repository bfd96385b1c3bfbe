//! A shopper's WebSocket for order status updates.

use futures_util::{SinkExt, StreamExt};
use serde_json::{Value, json};
use tokio::net::TcpStream;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::tungstenite::protocol::WebSocketConfig;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, connect_async_with_config};

use super::connection::{Failure, TIMEOUT, failed};

/// An authenticated `graphql-transport-ws` connection.
pub struct OrderSocket {
    socket: WebSocketStream<MaybeTlsStream<TcpStream>>,
    subscriptions: u64,
}

impl OrderSocket {
    /// Connects with `token`.
    pub async fn open(gateway: &str, token: &str) -> Result<OrderSocket, Failure> {
        let url = format!("{}/graphql", gateway.replacen("http", "ws", 1));
        let mut request = url.into_client_request().map_err(failed)?;
        let protocol = "graphql-transport-ws".parse().map_err(failed)?;
        request.headers_mut().insert("sec-websocket-protocol", protocol);
        // A small buffer keeps the load generator's CPU use low.
        let config = WebSocketConfig::default().read_buffer_size(4096);
        let (mut socket, _) = connect_async_with_config(request, Some(config), false).await.map_err(failed)?;
        let init = json!({"type": "connection_init", "payload": {"authorization": format!("Bearer {token}")}});
        socket.send(Message::text(init.to_string())).await.map_err(failed)?;
        let mut opened = OrderSocket { socket, subscriptions: 0 };
        match opened.message().await? {
            message if message["type"] == "connection_ack" => Ok(opened),
            message => Err(message.to_string()),
        }
    }

    /// Subscribes to an order with `document`, and waits until it is CONFIRMED.
    pub async fn wait_for(&mut self, document: &str, order: &str) -> Result<(), Failure> {
        tokio::time::timeout(TIMEOUT, self.until_confirmed(document, order))
            .await
            .map_err(|_| format!("order {order} was not confirmed in {TIMEOUT:?}"))?
    }

    async fn until_confirmed(&mut self, document: &str, order: &str) -> Result<(), Failure> {
        self.subscriptions += 1;
        let id = self.subscriptions.to_string();
        let subscribe =
            json!({"id": id, "type": "subscribe", "payload": {"query": document, "variables": {"id": order}}});
        self.socket.send(Message::text(subscribe.to_string())).await.map_err(failed)?;
        let mut status = String::new();
        loop {
            let message = self.message().await?;
            match message["type"].as_str() {
                Some("next") => {
                    let seen = &message["payload"]["data"]["orderStatus"]["status"];
                    status = seen.as_str().map(str::to_owned).ok_or_else(|| message.to_string())?;
                }
                Some("complete") if status == "CONFIRMED" => return Ok(()),
                Some("ping") => self.socket.send(Message::text(r#"{"type":"pong"}"#)).await.map_err(failed)?,
                _ => return Err(format!("order {order}: {status}: {message}")),
            }
        }
    }

    async fn message(&mut self) -> Result<Value, Failure> {
        loop {
            match self.socket.next().await {
                Some(Ok(Message::Text(text))) => return json::from_str(&text).map_err(failed),
                Some(Ok(Message::Close(frame))) => return Err(format!("the socket was closed: {frame:?}")),
                Some(Ok(_)) => {}
                Some(Err(error)) => return Err(failed(error)),
                None => return Err("the socket ended".to_owned()),
            }
        }
    }
}
