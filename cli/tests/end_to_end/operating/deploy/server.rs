//! One server with HTTPS: runs the shipped Caddyfile and settings with Caddy, and checks the systemd unit.

use std::net::{Ipv4Addr, TcpStream};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use chrono::{Days, Utc};
use futures_util::{SinkExt, StreamExt};
use reqwest::header::{CONTENT_TYPE, ORIGIN, SET_COOKIE, STRICT_TRANSPORT_SECURITY, TRANSFER_ENCODING};
use reqwest::{Certificate, RequestBuilder, Response};
use serde_json::{Value, json};
use testkit::{MailServer, eventually, reserve_ports};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::protocol::Role;
use uuid::Uuid;

use super::compose::folder;
use crate::support::Shop;
use crate::support::client::http;
use crate::support::shop::SERVICES;

const SOON: Duration = Duration::from_secs(60);
/// The domain in the shipped files.
const DOMAIN: &str = "shop.example.org";
/// Keeps Caddy from contacting other hosts, changing the system's trust store and opening further ports.
const OFFLINE: &str =
    "{\nadmin off\nlocal_certs\nskip_install_trust\nocsp_stapling off\nauto_https disable_redirects\n}\n";
/// A PNG image of one pixel.
const PIXEL: &str = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAIAAACQd1PeAAAADElEQVR4nGP4z8AAAAMBAQDJ/pLvAAAAAElFTkSuQmCC";

fn shipped(file: &str) -> String {
    std::fs::read_to_string(folder().join(file)).unwrap_or_else(|error| panic!("{file}: {error}"))
}

fn temporary_folder() -> PathBuf {
    let path = std::env::temp_dir().join(format!("prost-server-{}", Uuid::new_v4().simple()));
    std::fs::create_dir(&path).expect("create a folder");
    path
}

/// Caddy with the shipped Caddyfile, on a loopback port and with its own certificate authority.
struct Caddy {
    process: Child,
    home: PathBuf,
    url: String,
}

impl Caddy {
    async fn start(url: &str, shop: &Shop) -> Caddy {
        let site = shipped("caddy/Caddyfile");
        let (domain, upstream) = (format!("\n{DOMAIN} {{"), "reverse_proxy 127.0.0.1:8080");
        assert!(site.contains(&domain) && site.contains(upstream), "{site}");
        let site = site
            .replace(&domain, &format!("\n{url} {{\nbind 127.0.0.1\ntls internal"))
            .replace(upstream, &format!("reverse_proxy 127.0.0.1:{}", shop.setting("GATEWAY_PORT")));
        let home = temporary_folder();
        std::fs::write(home.join("Caddyfile"), format!("{OFFLINE}{site}")).expect("write the Caddyfile");

        let mut command = Command::new(Caddy::program());
        command.args(["run", "--config", "Caddyfile"]).current_dir(&home).stdin(Stdio::null());
        command.envs(["HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME"].map(|name| (name, &home)));
        let caddy = Caddy { process: command.spawn().expect("start Caddy"), home, url: url.to_owned() };
        eventually(SOON, || async {
            let request = caddy.try_client(Ipv4Addr::LOCALHOST)?.get(url);
            request.send().await.map(drop).map_err(|error| format!("{error:?}"))
        })
        .await;
        caddy
    }

    /// Returns the Caddy that `./prost test` installed, or the system's.
    fn program() -> String {
        let variable = |name: &str| std::env::var(name).unwrap_or_default();
        let installed = |cache: &str| format!("{cache}/prost/caddy/bin/caddy");
        let user_cache = format!("{}/.cache", variable("HOME"));
        [installed("/var/cache"), installed(&user_cache), "caddy".to_owned()]
            .into_iter()
            .find(|program| Command::new(program).arg("version").output().is_ok_and(|output| output.status.success()))
            .expect("Caddy is missing: install it, or run ./prost test --extended")
    }

    fn try_client(&self, address: Ipv4Addr) -> Result<reqwest::Client, String> {
        // Installs the TLS provider.
        drop(http());
        let root = self.home.join("caddy/pki/authorities/local/root.crt");
        let root = std::fs::read(root).map_err(|error| error.to_string())?;
        let root = Certificate::from_pem(&root).map_err(|error| error.to_string())?;
        let builder = reqwest::Client::builder().no_proxy().http1_only().timeout(SOON).tls_certs_only([root]);
        builder.local_address(std::net::IpAddr::V4(address)).build().map_err(|error| error.to_string())
    }

    /// Returns a client that connects from `127.0.0.{host}`.
    fn client(&self, host: u8) -> reqwest::Client {
        self.try_client(Ipv4Addr::new(127, 0, 0, host)).expect("a client")
    }

    fn get(&self, path: &str) -> RequestBuilder {
        self.client(2).get(format!("{}{path}", self.url))
    }

    /// Builds the request that a page of the shop would send from `127.0.0.{host}`.
    fn graphql(&self, host: u8, query: &str) -> RequestBuilder {
        let request = self.client(host).post(format!("{}/graphql", self.url));
        request.header(ORIGIN, &self.url).json(&json!({"query": query}))
    }
}

impl Drop for Caddy {
    fn drop(&mut self) {
        let stopped = self.process.kill().and_then(|()| self.process.wait());
        if let Err(error) = stopped.and_then(|_| std::fs::remove_dir_all(&self.home)) {
            eprintln!("cannot clean up after Caddy: {error}");
        }
    }
}

async fn send(request: RequestBuilder) -> Response {
    request.send().await.expect("a response")
}

#[tokio::test]
async fn a_shop_works_behind_caddy() {
    let url = format!("https://localhost:{}", reserve_ports().start);
    let mut mail = MailServer::start().await;
    let file = shipped("systemd/prost.env").replace(&format!("https://{DOMAIN}"), &url);
    let mut settings: Vec<(&str, &str)> =
        file.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once('=')).collect();
    settings.extend([("SMTP_URL", mail.url()), ("MAIL_FROM", "orders@shop.test"), ("LOGIN_FAILURES", "2")]);
    let shop = Shop::with_settings(&settings, None).await;
    let caddy = Caddy::start(&url, &shop).await;

    let token = the_first_admin_gets_a_secure_cookie(&caddy, &shop).await;
    clients_cannot_choose_their_address(&caddy).await;
    websockets_work(&caddy, &token).await;
    files_pass_in_both_directions(&caddy, &token).await;
    internal_endpoints_are_hidden(&caddy, &shop).await;

    let reset = r#"mutation { requestPasswordReset(input: {email: "ada@shop.test"}) { userErrors { code } } }"#;
    send(caddy.graphql(4, reset).header("x-forwarded-host", "other.example")).await;
    let text = mail.next_email().await.text;
    assert!(text.contains(&format!("{url}/reset-password#token=")), "{text}");
}

/// Returns the admin's access token.
async fn the_first_admin_gets_a_secure_cookie(caddy: &Caddy, shop: &Shop) -> String {
    let printed = shop.run(&["users", "setup-link"]);
    let (_, rest) = printed.split_once(&format!("{}/setup#token=", caddy.url)).expect("a public link");
    let token = rest.lines().next().expect("a token");
    let create = format!(
        r#"mutation {{ createFirstAdmin(input: {{token: "{token}", email: "ada@shop.test", username: "ada",
            password: "a long enough password"}}) {{ token }} }}"#
    );
    let response = send(caddy.graphql(2, &create)).await;
    assert!(response.headers().contains_key(STRICT_TRANSPORT_SECURITY));
    let cookie = response.headers()[SET_COOKIE].to_str().expect("ASCII");
    assert!(cookie.contains("; Secure") && cookie.contains("; HttpOnly"), "{cookie}");
    let body: Value = response.json().await.expect("JSON");
    body["data"]["createFirstAdmin"]["token"].as_str().unwrap_or_else(|| panic!("{body}")).to_owned()
}

/// Failed logins are limited per account and client address.
async fn clients_cannot_choose_their_address(caddy: &Caddy) {
    let login = r#"mutation { loginUser(input: {email: "ada@shop.test", password: "wrong"}) { userErrors { code } } }"#;
    for (host, claimed, code) in [
        (2, "203.0.113.1", "INVALID_CREDENTIALS"),
        (2, "203.0.113.2", "INVALID_CREDENTIALS"),
        (2, "203.0.113.3", "RATE_LIMITED"),
        (3, "127.0.0.2", "INVALID_CREDENTIALS"),
    ] {
        let response = send(caddy.graphql(host, login).header("x-forwarded-for", claimed)).await;
        let body = response.text().await.expect("a body");
        assert!(body.contains(code), "127.0.0.{host} as {claimed}: {body}");
    }
}

async fn websockets_work(caddy: &Caddy, token: &str) {
    let open = |origin: &str| {
        let request = caddy.get("/graphql").header(ORIGIN, origin);
        let request = request.header("connection", "upgrade").header("upgrade", "websocket");
        let request = request.header("sec-websocket-key", STANDARD.encode([7_u8; 16]));
        send(request.header("sec-websocket-version", "13").header("sec-websocket-protocol", "graphql-transport-ws"))
    };
    assert_eq!(open("https://other.example").await.status(), 403);
    let stream = open(&caddy.url).await.upgrade().await.expect("an upgrade");
    let mut socket = WebSocketStream::from_raw_socket(stream, Role::Client, None).await;
    let init = json!({"type": "connection_init", "payload": {"authorization": format!("Bearer {token}")}});
    let query = json!({"id": "1", "type": "subscribe", "payload": {"query": "{ me { email } }"}});
    for (message, expected) in [(init, "connection_ack"), (query, "ada@shop.test")] {
        socket.send(Message::text(message.to_string())).await.expect("send");
        let reply = loop {
            if let Message::Text(text) = socket.next().await.expect("an open socket").expect("a message") {
                break text;
            }
        };
        assert!(reply.as_str().contains(expected), "{reply}");
    }
}

async fn files_pass_in_both_directions(caddy: &Caddy, token: &str) {
    // Decoders ignore the padding.
    let mut image = STANDARD.decode(PIXEL).expect("Base64");
    image.resize(24_000_000, 0);
    let upload = caddy.client(2).post(format!("{}/pictures", caddy.url)).bearer_auth(token);
    assert_eq!(send(upload.header(CONTENT_TYPE, "image/png").body(image)).await.status(), 201);

    let today = Utc::now().date_naive();
    let path = format!("/downloads/books/orders.csv?from={}&to={today}", today - Days::new(1));
    let download = send(caddy.get(&path).bearer_auth(token)).await;
    assert_eq!(download.headers()[TRANSFER_ENCODING], "chunked", "the file is streamed");
    assert!(download.text().await.expect("the whole file").contains("order_number"));
}

async fn internal_endpoints_are_hidden(caddy: &Caddy, shop: &Shop) {
    for path in ["/metrics", "/health", "/livez", "/readyz", "/docs/", "/openapi.json"] {
        assert_eq!(send(http().get(format!("{}{path}", shop.url("gateway")))).await.status(), 200, "{path}");
        assert_eq!(send(caddy.get(path)).await.status(), 404, "{path}");
    }
    let status = send(caddy.get("/health/shop")).await.status();
    assert!(matches!(status.as_u16(), 200 | 503), "uptime monitors get {status}");
    for path in ["//metrics", "/%6detrics", "/metrics/", "/revocations"] {
        assert_eq!(send(caddy.get(path)).await.status(), 404, "{path}");
    }
    // A port that is open on every interface would accept a connection on this address too.
    for service in SERVICES {
        let port: u16 = shop.setting(&format!("{}_PORT", service.to_uppercase())).parse().expect("a port");
        assert!(TcpStream::connect((Ipv4Addr::new(127, 0, 0, 2), port)).is_err(), "{service} listens everywhere");
    }
}

#[test]
fn systemd_accepts_the_unit() {
    let unit = shipped("systemd/prost.service");
    assert!(unit.contains("/etc/prost/prost.env"), "{unit}");
    // The check requires that the program exists.
    let unit = unit.replace("/usr/local/bin/prost", env!("CARGO_BIN_EXE_prost"));
    let directory = temporary_folder();
    let file = directory.join("prost.service");
    std::fs::write(&file, unit).expect("write the unit");
    let output = Command::new("systemd-analyze").arg("verify").arg(&file).output().expect("run systemd-analyze");
    std::fs::remove_dir_all(directory).expect("clean up");
    // A misspelt setting is only a warning. Warnings about the system's own units do not count.
    let warnings = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && !warnings.contains("prost.service"), "{warnings}");
}
