//! Fetches the records of a WooCommerce shop. Its API key is never an argument, which other users could read.

use std::io::IsTerminal;
use std::time::Duration;

use console::Term;
use products_client::imports::Import;
use products_client::woocommerce::{FetchWooCommerce, WooCommerceApi, WooCommerceKind};
use servers::Progress;
use service::{Caller, Env};

use crate::error::{Error, Result};
use crate::terminal;

/// One request per kind of records, with the key from the environment or the terminal.
pub fn requests(url: &str) -> Result<[FetchWooCommerce; 4]> {
    let (key, secret) =
        (credential("WOOCOMMERCE_KEY", "Consumer key")?, credential("WOOCOMMERCE_SECRET", "Consumer secret")?);
    Ok(WooCommerceKind::ALL.map(|kind| FetchWooCommerce {
        kind,
        url: url.to_owned(),
        consumer_key: key.clone(),
        consumer_secret: secret.clone(),
    }))
}

fn credential(variable: &str, name: &str) -> Result<String> {
    if let Some(value) = Env::process().get(variable) {
        return Ok(value);
    }
    let terminal = Term::stderr();
    if !terminal.is_term() || !std::io::stdin().is_terminal() {
        let message = "there is no terminal to ask for the API key. Set WOOCOMMERCE_KEY and WOOCOMMERCE_SECRET";
        return Err(Error::Usage(message.to_owned()));
    }
    let typed = terminal.write_str(&format!("{name} (not shown): ")).and_then(|()| terminal.read_secure_line());
    Ok(typed.map_err(Error::system("reading the API key"))?.trim().to_owned())
}

/// Fetches all records of one kind, and returns the import that stores them.
pub async fn fetch(
    api: &dyn WooCommerceApi,
    caller: &Caller,
    request: FetchWooCommerce,
    progress: &Progress,
) -> Result<Import> {
    let name = request.kind.name();
    progress.step(format!("fetching {name}"));
    loop {
        let step = api.fetch_woocommerce(caller, request.clone()).await?;
        if step.complete {
            terminal::finish(progress);
            return Ok(step.import);
        }
        let total = step.total.map(|total| format!(" of {total}")).unwrap_or_default();
        let retry = step.retry_reason.map(|reason| format!("; retrying in {} s: {reason}", step.retry_after_seconds));
        progress.step(format!("fetching {name}: {}{total}{}", step.fetched, retry.unwrap_or_default()));
        tokio::time::sleep(Duration::from_secs(step.retry_after_seconds.into())).await;
    }
}
