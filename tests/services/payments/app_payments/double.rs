//! A payment app without storage, whose provider forgets keys: each `payment.create` opens another page.

use std::sync::{Arc, Mutex, MutexGuard};

use axum::extract::State;
use axum::http::StatusCode;
use axum::routing::post;
use axum::{Json, Router};
use serde_json::{Value, json};
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

#[derive(Clone)]
pub struct Double {
    pub url: String,
    books: Arc<Mutex<Books>>,
}

#[derive(Default)]
pub struct Books {
    /// The state of each page. Its position is its reference.
    pub pages: Vec<Value>,
    pub requests: Vec<Value>,
    /// Types of requests that take effect and lose their response, once per entry.
    pub lose: Vec<&'static str>,
    /// The next response waits for this.
    pub delay: Option<CancellationToken>,
    pub cannot_cancel: bool,
    pub delays_refunds: bool,
    pub has_live_key: bool,
}

impl Double {
    pub async fn start() -> Double {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let double = Double { url: format!("http://{}", listener.local_addr().unwrap()), books: Arc::default() };
        let routes = Router::new().route("/", post(respond)).with_state(double.clone());
        tokio::spawn(axum::serve(listener, routes).into_future());
        double
    }

    pub fn books(&self) -> MutexGuard<'_, Books> {
        self.books.lock().unwrap()
    }

    /// Returns the data of the requests of one type.
    pub fn requests(&self, kind: &str) -> Vec<Value> {
        self.books().requests.iter().filter(|it| it["type"] == kind).map(|it| it["data"].clone()).collect()
    }

    /// Returns the amounts of a page's refunds.
    pub fn refunds(&self, page: usize) -> Vec<Value> {
        self.books().pages[page]["refunds"].as_array().unwrap().iter().map(|it| it["amount"].clone()).collect()
    }
}

impl Books {
    fn reply(&mut self, kind: &str, data: &Value) -> Value {
        if kind == "payment.create" {
            let at = self.pages.len();
            self.pages
                .push(json!({"status": "open", "reference": at.to_string(), "url": format!("https://pay.test/{at}"),
                "key": data["key"], "test": !self.has_live_key, "amount": data["amount"], "refunds": []}));
            return self.pages[at].clone();
        }
        let Some(reference) = data["reference"].as_str() else { return json!({"status": "voided"}) };
        let page = &mut self.pages[reference.parse::<usize>().unwrap()];
        if kind == "payment.refund" {
            let refunds = page["refunds"].as_array_mut().unwrap();
            if let Some(known) = refunds.iter().find(|it| it["reference"] == data["key"]) {
                return known.clone();
            }
            let status = if self.delays_refunds { "pending" } else { "succeeded" };
            let refund =
                json!({"status": status, "reference": data["key"], "key": data["key"], "amount": data["amount"]});
            refunds.push(refund.clone());
            return refund;
        }
        if kind == "payment.void" && page["status"] == "open" && !self.cannot_cancel {
            page["status"] = json!("voided");
        }
        page.clone()
    }
}

async fn respond(State(double): State<Double>, Json(request): Json<Value>) -> Result<Json<Value>, StatusCode> {
    let kind = request["type"].as_str().unwrap();
    let (reply, delay) = {
        let mut books = double.books();
        books.requests.push(request.clone());
        let reply = books.reply(kind, &request["data"]);
        if let Some(at) = books.lose.iter().position(|lost| *lost == kind) {
            books.lose.remove(at);
            return Err(StatusCode::BAD_GATEWAY);
        }
        (reply, books.delay.take())
    };
    if let Some(delay) = delay {
        delay.cancelled().await;
    }
    Ok(Json(reply))
}
