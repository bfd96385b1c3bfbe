//! An app with every capability, whose payment provider and carrier are in memory. It has the control routes of the
//! PayPal double.

pub mod carrier;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::Redirect;
use axum::routing::{get, post};
use axum::{Form, Json, Router};
use serde_json::{Value, json};
use testkit::eventually;
use tokio::net::TcpListener;

use self::carrier::{Carrier, Pause};
use super::client::http;
use super::{Client, oracle};

/// Longer than the fault tests' timeout of a payment call.
const LATE: Duration = Duration::from_secs(3);

#[derive(Clone)]
pub struct App {
    pub url: String,
    books: Arc<Mutex<Books>>,
}

#[derive(Default)]
pub struct Books {
    /// The state of each payment, by its key.
    payments: BTreeMap<String, Value>,
    /// The shop's URL, if the app is unreliable: it then loses or delays the first response to each request that has
    /// an effect, and calls back three times.
    pub unreliable_for: Option<String>,
    /// While this is set, requests take effect and get no response. It collects their types.
    pub stalled: Option<BTreeSet<String>>,
    seen: BTreeSet<String>,
    /// The requests for checkout rules.
    pub validated: Vec<Value>,
    pub carrier: Carrier,
}

impl App {
    pub async fn start() -> App {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let app = App { url: format!("http://{}", listener.local_addr().expect("an address")), books: Arc::default() };
        let routes = Router::new().route("/", post(respond)).route("/pay/{key}", get(async || "Pay").post(pay));
        let routes = routes.fallback(act).with_state(app.clone());
        tokio::spawn(axum::serve(listener, routes).into_future());
        app
    }

    /// Connects the app to a shop, and returns its payment method if it has one.
    pub async fn connect(&self, admin: &Client, capabilities: &[&str]) -> Value {
        let input = json!({"name": capabilities.join(" "), "url": self.url, "capabilities": capabilities});
        admin.mutate("CreateApp", "app { paymentMethod }", input).await["app"]["paymentMethod"].take()
    }

    pub fn books(&self) -> MutexGuard<'_, Books> {
        self.books.lock().expect("not poisoned")
    }

    /// Returns the money that the provider has taken and not refunded, in minor units.
    pub fn held(&self) -> i64 {
        let minor = |it: &Value| text(&it["amount"]["amount"]).replace('.', "").parse::<i64>().expect("a decimal");
        let net = |it: &Value| minor(it) - it["refunds"].as_array().expect("a list").iter().map(minor).sum::<i64>();
        self.books().payments.values().filter(|payment| payment["status"] == "paid").map(net).sum()
    }

    /// Waits until the provider holds exactly what the shop has recorded.
    pub async fn agrees_with(&self, owner: &tokio_postgres::Client, limit: Duration) {
        let recorded = "SELECT coalesce(sum(captured - refunded) * 100, 0)::bigint FROM payments.payments
                        WHERE starts_with(provider, 'app_')";
        eventually(limit, || async {
            let (held, recorded) = (self.held(), oracle::count(owner, recorded).await);
            if held == recorded { Ok(()) } else { Err(format!("the app holds {held}, the shop recorded {recorded}")) }
        })
        .await;
    }

    fn reply(&self, kind: &str, data: &Value) -> Value {
        let mut books = self.books();
        match kind {
            "checkout.validate" => {
                books.validated.push(data.clone());
                json!({"errors": []})
            }
            "shipping.rates" => {
                let amount = if data["currencyCode"] == "JPY" { "695" } else { "6.95" };
                let price = json!({"amount": amount, "currencyCode": data["currencyCode"]});
                json!({"options": [{"id": "courier", "name": "Courier", "price": price}]})
            }
            "discounts.list" => discounts(data),
            "tax.rates" => tax_rates(data),
            "label.buy" | "label.void" | "tracking.read" => books.carrier.reply(kind, data),
            "payment.refund" => {
                let payment = books.payments.get_mut(text(&data["paymentKey"])).expect("a known payment");
                let refunds = payment["refunds"].as_array_mut().expect("a list");
                let refund = json!({"status": "succeeded", "key": data["key"], "reference": data["key"], "amount": data["amount"]});
                if !refunds.contains(&refund) {
                    refunds.push(refund.clone());
                }
                refund
            }
            _ => {
                let key = text(&data["key"]);
                let payment = books.payments.entry(key.to_owned()).or_insert_with(|| {
                    json!({"status": "open", "reference": key, "test": true, "url": format!("{}/pay/{key}", self.url),
                        "amount": data["amount"], "refunds": [], "callback": data["callbackUrl"]})
                });
                // Like many providers, it cannot close a page that a shopper may have open.
                if kind == "payment.void" && data["reference"].is_null() {
                    payment["status"] = json!("voided");
                }
                payment.clone()
            }
        }
    }
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a string")
}

/// Takes an eighth off the category `ByApp`, and gives its buyer points once.
fn discounts(data: &Value) -> Value {
    let is_listed = |line: &&Value| line["categories"].to_string().contains("ByApp");
    let lines = Vec::from_iter(data["lines"].as_array().expect("a list").iter().filter(is_listed));
    let Some((buyer, _)) =
        data["customer"]["email"].as_str().and_then(|it| it.split_once('@')).filter(|_| !lines.is_empty())
    else {
        return json!({"discounts": []});
    };
    let minor = |line: &&Value| text(&line["total"]["amount"]).replace('.', "").parse::<i64>().expect("a decimal");
    let money = |minor: i64| {
        let amount = if data["currencyCode"] == "JPY" {
            minor.to_string()
        } else {
            format!("{}.{:02}", minor / 100, minor % 100)
        };
        json!({"amount": amount, "currencyCode": data["currencyCode"]})
    };
    let (eighth, ids) =
        (lines.iter().map(minor).sum::<i64>() / 8, Vec::from_iter(lines.iter().map(|line| &line["id"])));
    json!({"discounts": [{"id": "club", "name": "Club price", "amount": money(eighth), "lineIds": ids},
        {"id": "points", "name": "Loyalty points", "amount": money(333), "key": buyer}]})
}

/// Two rates, one for books, and none for a delivery to Spain.
fn tax_rates(data: &Value) -> Value {
    let is_export = data["shippingAddress"]["countryCode"] == "ES" && data["shipping"]["pickup"] != true;
    let rates = |line: &Value| match line["taxClass"].as_str() {
        _ if is_export => json!([]),
        Some("books") => json!([{"name": "State", "percent": "3"}]),
        _ => json!([{"name": "State", "percent": "6.25"}, {"name": "City", "percent": "2.5"}]),
    };
    let lines =
        data["lines"].as_array().expect("a list").iter().map(|line| json!({"id": line["id"], "rates": rates(line)}));
    json!({"lines": Vec::from_iter(lines), "shipping": {"rates": rates(&data["shipping"])}})
}

async fn respond(State(app): State<App>, Json(request): Json<Value>) -> Result<Json<Value>, StatusCode> {
    let (kind, data) = (text(&request["type"]), &request["data"]);
    let pause = app.books().carrier.pause(kind, data);
    if let Some((order, pause)) = pause {
        // A task of its own goes on after the shop has closed the connection.
        return Ok(Json(tokio::spawn(reply_after_pause(app, request, order, pause)).await.expect("no panic")));
    }
    let reply = app.reply(kind, data);
    let (is_stalled, is_first, count) = {
        let mut books = app.books();
        let is_stalled = books.stalled.as_mut().map(|kinds| kinds.insert(kind.to_owned())).is_some();
        let is_risky = books.unreliable_for.is_some() && kind != "payment.get";
        (is_stalled, is_risky && books.seen.insert(format!("{kind} {}", data["key"])), books.seen.len())
    };
    if is_stalled || (is_first && count.is_multiple_of(4)) {
        tokio::time::sleep(LATE).await;
    } else if is_first {
        return Err(StatusCode::BAD_GATEWAY);
    }
    Ok(Json(reply))
}

async fn reply_after_pause(app: App, request: Value, order: String, pause: Pause) -> Value {
    let reply = || app.reply(text(&request["type"]), &request["data"]);
    let early = (pause == Pause::AfterEffect).then(reply);
    while app.books().carrier.pauses.contains_key(&order) {
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    early.unwrap_or_else(reply)
}

/// Takes the form of a payment page.
async fn pay(app: State<App>, Path(key): Path<String>, Form(mut form): Form<BTreeMap<String, String>>) -> Redirect {
    form.insert("id".to_owned(), key);
    drop(act(app, Form(form)).await);
    Redirect::to("/")
}

/// The shopper or the bank acts on a payment.
async fn act(State(app): State<App>, Form(form): Form<BTreeMap<String, String>>) -> Json<Value> {
    let callback = {
        let mut books = app.books();
        let shop = books.unreliable_for.clone();
        let payment = books.payments.get_mut(&form["id"]).expect("a known payment");
        payment["status"] = json!(match form["outcome"].as_str() {
            "pay" | "succeeded" => "paid",
            "delay" => "processing",
            _ => "failed",
        });
        shop.map(|shop| shop + reqwest::Url::parse(text(&payment["callback"])).expect("a URL").path())
    };
    for url in callback.iter().cycle().take(3) {
        let url = url.clone();
        tokio::spawn(async move {
            while !http().post(&url).send().await.is_ok_and(|response| response.status().is_success()) {
                tokio::time::sleep(Duration::from_millis(500)).await;
            }
        });
    }
    Json(json!({}))
}
