//! Fake Stripe server for tests, based on localstripe.

use std::process::Stdio;

use servers::install::{node, python};
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};

use crate::shared;

const PROGRAM: &str = include_str!("stripe.py");
const PACKAGE: &str = "localstripe==1.15.10";
/// Stripe's official types of the API version that payments pins, and what it takes to check them.
const TYPES: [&str; 3] = ["stripe@20.1.0", "typescript@7.1.2", "@types/node@26.6.13"];

/// A per-test fake Stripe that tracks Checkout Sessions, payment intents, refunds and disputes, and signs its webhooks.
/// Stops when dropped. A session's URL is a page whose form posts `outcome=pay` or `outcome=decline`.
///
/// Besides the API under `/v1`, it has these control routes:
/// - `POST /_config/webhooks/NAME` (`url`, `secret`) registers a webhook.
/// - `POST /_config/faults` (`path`, `how`, `times`) injects a fault into the next requests whose method and path (e.g.
///   `POST /v1/refunds`) end with `path`. `lose` executes them without responding, `fail` executes them and returns
///   500, `refuse` only returns 500, `late` returns 500 and executes them on `POST /_config/complete`, `forbid`
///   returns 403, `revoke` 401, and `reject` 400 with the error `code`. Like any response, a 500 is stored under its
///   idempotency key. `POST /_config/repair` removes the faults that are left.
/// - `POST /_config/account` (`managed_payments`) sets the account's Managed Payments. With `default`, as at the start,
///   a session that does not turn it off is refused. `unknown` refuses the parameter, and `enforced` ignores it.
///   `events=thin` switches webhooks and `GET /v1/events` to thin events. `settlement_minimum` is the smallest capture,
///   and `page_size` limits the pages of lists that are filtered by time.
/// - `POST /_config/age` (`days`) moves all refunds and disputes so far into the past.
/// - `POST /_config/forget` expires all idempotency keys, as Stripe does after a day.
/// - `POST /_config/hold_refunds` leaves new refunds pending, until `POST /_config/pay_refunds`.
/// - `POST /_config/return_refunds` fails all refunds so far, as when the shopper's bank returns the money.
/// - `POST /_config/disputes` (`payment_intent`, `status`) opens or updates the payment's dispute, and returns it.
/// - `POST /_config/pay_session` (`id`, optionally another `amount`) pays a session, even an expired one.
///   With `method=sepa_debit`, it stays unpaid until `POST /_config/settle` (`id`, `outcome`: `succeeded` or `failed`).
/// - `POST /_config/age_session` (`id`) lets a session reach its `expires_at`.
/// - `POST /_config/typescript` returns the shop's requests, their responses and all events so far, for
///   [`StripePeer::check_types`].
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
        let mut output = BufReader::new(process.stdout.take().expect("its stdout")).lines();
        let port = output.next_line().await.expect("read its port").expect("localstripe ended at once");
        StripePeer { url: format!("http://127.0.0.1:{port}"), _process: process }
    }

    /// Checks recorded traffic against Stripe's official types, installing them from npm if needed. Takes some seconds.
    ///
    /// Errors: the compiler's messages, each of which starts with `traffic.ts(LINE,COLUMN)`.
    pub async fn check_types(source: &str) -> Result<(), String> {
        let tools = node::packages("Stripe's types", &TYPES, &shared::progress()).await;
        let tools = tools.unwrap_or_else(|error| panic!("testkit cannot install Stripe's types: {error}"));
        // Below the packages, so that the import finds them.
        let folder = tools.join(uuid::Uuid::new_v4().to_string());
        std::fs::create_dir(&folder).expect("create a folder");
        std::fs::write(folder.join("traffic.ts"), source).expect("write the traffic");
        let output = Command::new(node::program())
            .arg(tools.join("node_modules/typescript/bin/tsc"))
            .args(["--noEmit", "--strict", "--skipLibCheck", "--module", "node16", "--lib", "es2022", "traffic.ts"])
            .current_dir(&folder)
            .output()
            .await
            .expect("start node");
        std::fs::remove_dir_all(&folder).expect("remove the folder");
        if output.status.success() {
            return Ok(());
        }
        Err(String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
    }

    /// Returns the value for `STRIPE_API_BASE`.
    pub fn url(&self) -> &str {
        &self.url
    }
}
