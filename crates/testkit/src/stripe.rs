//! Fake Stripe server for tests, based on localstripe.

use std::process::Stdio;

use servers::install::python;
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};

use crate::shared;

const PROGRAM: &str = include_str!("stripe.py");
const PACKAGE: &str = "localstripe==1.15.10";

/// A per-test fake Stripe that tracks payment intents, refunds and disputes, and signs its webhooks. Stops when dropped.
///
/// Besides the API under `/v1`, it has these control routes:
/// - `POST /_config/webhooks/NAME` (`url`, `secret`) registers a webhook.
/// - `POST /_config/faults` (`path`, `how`, `times`) injects a fault into the next requests whose method and path (e.g.
///   `POST /v1/refunds`) end with `path`. `lose` executes them without responding, `fail` executes them and returns
///   500, `refuse` only returns 500, `late` returns 500 and executes them on `POST /_config/complete`, and `reject`
///   returns 400 with the error `code`. Like any response, a 500 is stored under its idempotency key.
/// - `POST /_config/forget` expires all idempotency keys, as Stripe does after a day.
/// - `POST /_config/hold_refunds` leaves new refunds pending, until `POST /_config/pay_refunds`.
/// - `POST /_config/return_refunds` fails all refunds so far, as when the shopper's bank returns the money.
/// - `POST /_config/disputes` (`payment_intent`, `status`) opens or updates the payment's dispute, and returns it.
pub struct StripePeer {
    url: String,
    /// Killed on drop; also exits by itself when its stdin closes.
    _process: Child,
}

impl StripePeer {
    /// Starts a server in about a second, installing localstripe from PyPI if needed.
    pub async fn start() -> StripePeer {
        let packages = python::package("localstripe", PACKAGE, &shared::progress()).await;
        let packages = packages.unwrap_or_else(|error| panic!("testkit cannot install localstripe: {error}"));
        let mut process = Command::new("python3")
            .args(["-c", PROGRAM])
            .env("PYTHONPATH", packages)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .kill_on_drop(true)
            .spawn()
            .expect("start python3");
        let mut said = BufReader::new(process.stdout.take().expect("its stdout")).lines();
        let port = said.next_line().await.expect("read its port").expect("localstripe ended at once");
        StripePeer { url: format!("http://127.0.0.1:{port}"), _process: process }
    }

    /// Returns the value for `STRIPE_API_BASE`.
    pub fn url(&self) -> &str {
        &self.url
    }
}
