//! Fake WooCommerce shop for tests.

use std::process::Stdio;

use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};

/// A per-test fake of WooCommerce's REST API, with two products, a customer, two orders and a coupon. Stops when dropped.
///
/// A `POST` to its URL returns the requests since the last one, and takes a JSON object with any of these:
/// - `lists` replaces the records of routes such as `orders`. Missing fields get default values.
///   WordPress's routes, such as `wp/v2/pages`, need no key, and `null` closes one.
/// - `faults` lists what happens to the next requests: `null` for nothing, a status for an HTML page, `"empty"` for a
///   page without its records, or `"warning"` for PHP's output before the JSON.
/// - `authentication` is `oauth`, as over http or if the `Authorization` header is dropped, or `basic`.
/// - `permalinks` is `pretty`, `index` for `/index.php/`, or `plain`.
/// - `link` replaces the API's root in the `Link` header of web pages, and `null` removes the header.
/// - `redirect` sends every request to another origin.
/// - `folder` moves the site to a path such as `/store`, and redirects there.
pub struct WooCommerce {
    /// The URL of its home page.
    pub url: String,
    /// Killed on drop; also exits by itself when its stdin closes.
    _process: Child,
}

impl WooCommerce {
    /// The consumer key.
    pub const KEY: &str = "ck_example";
    /// The consumer secret.
    pub const SECRET: &str = "cs_example";

    /// Starts a server.
    pub async fn start() -> WooCommerce {
        let mut python = Command::new("python3");
        python.args(["-c", include_str!("woocommerce.py")]).stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut process = python.kill_on_drop(true).spawn().expect("start python3");
        let mut output = BufReader::new(process.stdout.take().expect("its stdout")).lines();
        let url = output.next_line().await.expect("read its URL").expect("the fake WooCommerce ended at once");
        WooCommerce { url, _process: process }
    }
}
