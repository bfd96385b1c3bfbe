//! Fake PayPal server for tests.

use std::process::Stdio;

use servers::install::node;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::process::{Child, Command};

use crate::shared;

const SDK: [&str; 1] = ["@paypal/paypal-server-sdk@2.5.0"];

/// A per-test fake PayPal that tracks orders, captures and refunds. Stops when dropped. An order's URL ends with
/// `=ID`, and is a page whose form posts an `outcome`: `pay`, `delay` for a pending capture, `decline` for a declined
/// card, `challenge` for a second approval, or `refuse` for a final refusal.
///
/// Its control routes take a form at `POST /_config/NAME`:
/// - `settings` sets any of these. `webhook` is a URL for events. `hours` puts the clock ahead, so that unpaid orders
///   lapse (3), request ids are forgotten (6, or 45 days for refunds) and access tokens expire (9). `refunds=PENDING`
///   holds new refunds. `paid_orders=gone` hides captured orders. `stall` withholds responses to changes until it is empty.
///   `dispute_events=off` sends no events of disputes, and `disputes=forbidden` refuses to list them, and `page_size` limits
///   that list's pages.
/// - `faults` (`path`, `how`) breaks the next request whose path ends with `path`. `lose` executes it without responding,
///   `late` returns 500 and executes it on `complete`, `PERMISSION_DENIED` returns 403, and any other word is
///   the issue of a 422.
/// - `approve` (`id`, `outcome`, optionally another `amount`, or the `reason` of a delay) acts as the page does.
/// - `settle` (`id`, `outcome`: `succeeded` or `failed`) ends an order's pending capture or refunds.
/// - `refund` (`id`, `amount`) refunds as the merchant does at PayPal.
/// - `dispute` (`id`, optionally `stage`, an `outcome` code and the `amount` lost) opens or changes an order's dispute.
///   The amount `0` resolves it by a replacement.
/// - `delivery` (`id`) returns an order's shipping `preference`, `name`, `address` and `parcels`.
/// - `books` (optionally `id`) returns the `net` amount in cents, the `stalled` requests and the `delivered` events.
/// - `traffic` returns all requests, responses and events so far, for [`PayPalPeer::misfits`].
pub struct PayPalPeer {
    url: String,
    /// Killed on drop; also exits by itself when its stdin closes.
    _process: Child,
}

impl PayPalPeer {
    /// Starts a server.
    pub async fn start() -> PayPalPeer {
        let mut process = spawn(Command::new("python3").args(["-c", include_str!("paypal.py")]));
        let mut output = BufReader::new(process.stdout.take().expect("its stdout")).lines();
        let port = output.next_line().await.expect("read its port").expect("the fake PayPal ended at once");
        PayPalPeer { url: format!("http://127.0.0.1:{port}"), _process: process }
    }

    /// Returns the parts of recorded traffic that do not fit PayPal's official SDK, installing it from npm if needed.
    pub async fn misfits(traffic: &str) -> Vec<String> {
        let sdk = node::packages("PayPal's SDK", &SDK, &shared::progress()).await;
        let sdk = sdk.unwrap_or_else(|error| panic!("testkit cannot install PayPal's SDK: {error}"));
        let mut process =
            spawn(Command::new(node::program()).args(["-e", include_str!("paypal_schemas.cjs")]).current_dir(sdk));
        process.stdin.take().expect("its stdin").write_all(traffic.as_bytes()).await.expect("send the traffic");
        let output = process.wait_with_output().await.expect("wait for node");
        assert!(output.status.success(), "the check of PayPal's schemas did not run");
        String::from_utf8_lossy(&output.stdout).lines().map(str::to_owned).collect()
    }

    /// Returns the server's URL.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Returns the settings of a shop that uses this server.
    pub fn settings(&self) -> [(&'static str, &str); 4] {
        [
            ("PAYPAL_CLIENT_ID", "client_of_the_tests"),
            ("PAYPAL_CLIENT_SECRET", "secret_of_the_tests"),
            ("PAYPAL_WEBHOOK_ID", "WEBHOOKOFTHETESTS"),
            ("PAYPAL_API_BASE", &self.url),
        ]
    }
}

fn spawn(command: &mut Command) -> Child {
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).kill_on_drop(true).spawn().expect("start python3 or node")
}
