//! The ways in which alerts reach the merchant: email and `ALERT_URL`.

use std::sync::Arc;
use std::time::Duration;

use admin_api::problems::{Alert, Channel};
use mail::{Language, Mailer};
use reqwest::Url;
use serde_json::json;
use service::{ConfigError, async_methods};
use shop_settings::{CurrentShop, OptionalShop, Shop};

const TIMEOUT: Duration = Duration::from_secs(10);

/// Returns an alert's text after the shop's name, since one person may run several shops.
fn text(shop: &Shop, alert: &Alert) -> String {
    let text = alert.text(shop.language(None));
    if shop.name.is_empty() { text } else { format!("[{}] {text}", shop.name) }
}

/// Emails the staff directly, because the email queue needs the database.
pub struct Email {
    pub mailer: Arc<Mailer>,
    pub shop: CurrentShop,
}

#[async_methods]
impl Channel for Email {
    fn recipients(&self) -> Vec<String> {
        if self.mailer.is_enabled() { self.shop.get().staff_emails().to_vec() } else { Vec::new() }
    }

    async fn send(&self, recipient: &str, alert: &Alert) -> Result<(), String> {
        let text = format!("{}\n\n{}/console\n", text(&self.shop.get(), alert), self.mailer.backend_url());
        Box::pin(self.mailer.send_now(recipient, text.lines().next().unwrap_or_default(), &text)).await
    }
}

/// Posts JSON with a `text`, as the incoming webhooks of Slack and Mattermost expect.
pub struct Post {
    url: Url,
    http: reqwest::Client,
    shop: OptionalShop,
}

impl Post {
    pub fn new(url: Url, shop: OptionalShop) -> Result<Post, ConfigError> {
        let http = service::client::plain_client(&url, TIMEOUT).map_err(|why| ConfigError::secret("ALERT_URL", why))?;
        Ok(Post { url, http, shop })
    }
}

#[async_methods]
impl Channel for Post {
    fn recipients(&self) -> Vec<String> {
        vec!["ALERT_URL".to_owned()]
    }

    async fn send(&self, _recipient: &str, alert: &Alert) -> Result<(), String> {
        // Slack reads `<…>` as a link or a mention, and a detail can quote another server.
        let text = self.shop.get().map_or_else(|_| alert.text(Language::English), |shop| text(&shop, alert));
        let text = text.replace('<', "&lt;");
        let body = json!({"text": text, "problems": alert.problems, "resolved": alert.resolved});
        match self.http.post(self.url.clone()).json(&body).send().await {
            Ok(response) if response.status().is_success() => Ok(()),
            Ok(response) => Err(format!("ALERT_URL responded with {}", response.status())),
            Err(error) => Err(format!("cannot reach ALERT_URL: {:?}", error.without_url())),
        }
    }
}
