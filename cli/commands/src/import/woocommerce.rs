//! Fetches the records of another shop. An API key is never an argument, which other users could read.

use std::io::IsTerminal;
use std::time::Duration;

use console::Term;
use products_client::imports::Import;
use products_client::woocommerce::{FetchShop, WooCommerceApi};
use servers::Progress;
use service::imports::Source;
use service::{Caller, Env};

use crate::error::{Error, Result};
use crate::terminal;

/// One request per kind of records, with WooCommerce's key from the environment or the terminal.
pub fn requests(source: Source, url: &str) -> Result<Vec<FetchShop>> {
    let secret = |variable, name| (source == Source::WooCommerce).then(|| credential(variable, name)).transpose();
    let (key, secret) = (secret("WOOCOMMERCE_KEY", "Consumer key")?, secret("WOOCOMMERCE_SECRET", "Consumer secret")?);
    let request = |&records| FetchShop {
        source,
        records,
        url: url.to_owned(),
        consumer_key: key.clone(),
        consumer_secret: secret.clone(),
    };
    Ok(FetchShop::kinds(source).iter().map(request).collect())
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
    request: FetchShop,
    progress: &Progress,
) -> Result<Import> {
    let name = request.records.as_str();
    progress.step(format!("fetching {name}"));
    loop {
        let step = api.fetch_shop(caller, request.clone()).await?;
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
