//! Fake Shopify storefront for tests.

use std::process::Stdio;

use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};

/// A per-test fake of a storefront's public lists, sitemaps and feeds. Stops when dropped.
///
/// A `POST` to its URL returns the requests since the last one, and takes a JSON object with any of these:
/// - `collections`, `products`, `pages` and `articles` replace those lists. `null` makes one respond with 404.
/// - `policies` lists objects with `handle`, `title` and `body`.
/// - `faults` lists the statuses of the next requests, with `null` for a normal response.
/// - `password` turns the password page on, and `feed_pages` set to `false` makes feeds ignore `page`.
pub struct Shopify {
    /// The URL of its home page.
    pub url: String,
    /// Killed on drop; also exits by itself when its stdin closes.
    _process: Child,
}

impl Shopify {
    /// Starts a server.
    pub async fn start() -> Shopify {
        let mut python = Command::new("python3");
        python.args(["-c", include_str!("shopify.py")]).stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut process = python.kill_on_drop(true).spawn().expect("start python3");
        let mut output = BufReader::new(process.stdout.take().expect("its stdout")).lines();
        let url = output.next_line().await.expect("read its URL").expect("the fake Shopify ended at once");
        Shopify { url, _process: process }
    }
}
