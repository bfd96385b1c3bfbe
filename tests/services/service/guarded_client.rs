use std::time::Duration;

use reqwest::{Method, Url};
use service::guarded_client::{GuardedClient, Hosts, Policy};
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};

const POLICY: Policy = Policy { allow_private_setting: "", timeout: Duration::from_secs(60), connect_timeout: None };

/// Responds to the first request. The connection closes just as the next one arrives.
async fn respond_once(stream: TcpStream) {
    let mut lines = BufReader::new(stream).lines();
    while !lines.next_line().await.unwrap().unwrap().is_empty() {}
    lines.get_mut().write_all(b"HTTP/1.1 204 No Content\r\n\r\n").await.unwrap();
    lines.next_line().await.unwrap();
}

#[tokio::test]
async fn a_request_does_not_race_a_server_that_closes_connections_after_two_idle_seconds() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = Url::parse(&format!("http://{}/token", listener.local_addr().unwrap())).unwrap();
    tokio::spawn(async move {
        loop {
            tokio::spawn(respond_once(listener.accept().await.unwrap().0));
        }
    });
    let client = GuardedClient::new(Hosts::Any, POLICY);
    let post = async || client.request(Method::POST, url.clone()).unwrap().send().await.unwrap().status();

    assert_eq!(post().await, 204);
    tokio::time::sleep(Duration::from_secs(2)).await;
    assert_eq!(post().await, 204);
}
