//! The mailer: renders a queued email as a MIME message, and holds the server that it goes to.

use std::sync::Arc;
use std::time::Duration;

use lettre::message::header::{HeaderName, HeaderValue};
use lettre::message::{Mailbox, MultiPart};
use lettre::{Address, Message};
use serde_json::Value;
use shop_settings::{CurrentShop, Shop};
use tokio::time::{sleep, timeout};

use crate::fault::{Effect, Fault};
use crate::smtp::{Server, Session};
use crate::table::Claimed;
use crate::templates::Templates;
use crate::{Due, MailConfig, Recipient, Recipients, branding};

/// Timeout for looking up an email's recipient and data, and for its attachments.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(15);
/// Timeout of [`Mailer::check`], for which a person waits.
const CHECK_TIMEOUT: Duration = Duration::from_secs(60);
/// Timeout of [`Mailer::send_test`], which must end before the HTTP request that asks for it.
const TEST_TIMEOUT: Duration = Duration::from_secs(20);
/// How long after a start emails wait for the shop settings, before they are sent with the defaults.
const SETTINGS_TIMEOUT: Duration = Duration::from_secs(120);

/// SMTP client with the sender address, the templates and the shop settings.
pub struct Mailer {
    pub(crate) server: Server,
    pub(crate) from: Mailbox,
    texts: Templates,
    shop: CurrentShop,
}

/// An email that is ready to be sent.
pub(crate) struct Rendered {
    pub to: Address,
    pub content: Vec<u8>,
}

/// The recipient and template data of an email.
pub(crate) struct Addressed {
    recipient: Recipient,
    data: Value,
}

impl Addressed {
    /// Looks them up. `None` if the email is obsolete.
    pub async fn find(email: &Due, recipients: &dyn Recipients) -> Result<Option<Addressed>, Fault> {
        look_up("recipient", async {
            let Some(recipient) = recipients.addressee(email).await? else { return Ok(None) };
            Ok(recipients.data(email).await?.map(|data| Addressed { recipient, data }))
        })
        .await
    }
}

async fn look_up<T>(subject: &str, lookup: impl Future<Output = Result<T, service::Error>>) -> Result<T, Fault> {
    timeout(LOOKUP_TIMEOUT, lookup)
        .await
        .map_err(|_| Fault::local(Effect::Defer, format!("{subject} lookup timed out")))?
        .map_err(|error| Fault::local(Effect::Defer, format!("{subject} lookup failed: {error:?}")))
}

impl Mailer {
    /// Creates a mailer. It connects only when there is something to send.
    pub fn new(config: MailConfig, shop: CurrentShop) -> Arc<Mailer> {
        let MailConfig { server, from, texts } = config;
        Arc::new(Mailer { server, from, texts, shop })
    }

    /// Returns the storefront's URL, without a final slash.
    pub fn shop_url(&self) -> &str {
        &self.texts.shop_url
    }

    /// Waits until the shop settings are loaded, unless the cart service stays unreachable.
    pub(crate) async fn wait_for_settings(&self) {
        let loaded = async {
            while self.shop.loaded().is_none() {
                sleep(Duration::from_millis(100)).await;
            }
        };
        if timeout(SETTINGS_TIMEOUT, loaded).await.is_err() {
            tracing::warn!("the cart service is unreachable; emails use the default shop settings until it responds");
        }
    }

    /// Returns the `From` mailbox: `MAIL_FROM`, with the shop's name if it has none.
    pub(crate) fn sender(&self, shop: &Shop) -> Mailbox {
        let named = Mailbox::new(self.from.name.clone().or_else(|| branding::name(shop)), self.from.email.clone());
        // lettre parses the header again when it builds a message.
        if named.to_string().parse::<Mailbox>().is_ok() { named } else { self.from.clone() }
    }

    /// Checks that the server accepts a connection and login; returns the reason if not.
    pub async fn check(&self) -> Result<(), String> {
        let too_slow = |_| format!("no login after {} s", CHECK_TIMEOUT.as_secs());
        let opened = timeout(CHECK_TIMEOUT, Session::open(&self.server)).await.map_err(too_slow)?;
        opened.map_err(|fault| fault.reason)?.close().await;
        Ok(())
    }

    /// Sends a test email at once, without the queue; returns the reason if the server does not accept it.
    pub async fn send_test(&self, to: &str) -> Result<(), String> {
        let to = to.parse::<Address>().map_err(|error| error.to_string())?;
        let message = Message::builder()
            .from(self.sender(&self.shop.get()))
            .to(Mailbox::new(None, to.clone()))
            .subject("Test email from your shop")
            .message_id(Some(format!("<{}@{}>", uuid::Uuid::now_v7(), self.from.email.domain())))
            .singlepart(lettre::message::SinglePart::plain("Your shop can send email.\n".to_owned()))
            .map_err(|error| error.to_string())?;
        let send = async {
            let mut session = Session::open(&self.server).await?;
            session.envelope(&self.from.email, &to).await?;
            session.content(&to, &message.formatted()).await?;
            session.close().await;
            Ok::<(), Fault>(())
        };
        let too_slow = |_| format!("no reply from the mail server after {} s", TEST_TIMEOUT.as_secs());
        timeout(TEST_TIMEOUT, send).await.map_err(too_slow)?.map_err(|fault| fault.reason)
    }

    /// Renders an email. `None` if its template is empty.
    pub(crate) async fn render(
        &self,
        claimed: &Claimed,
        Addressed { recipient, mut data }: Addressed,
        recipients: &dyn Recipients,
    ) -> Result<Option<Rendered>, Fault> {
        let email = &claimed.email;
        let files = look_up("attachment", recipients.attachments(email, &data)).await?;
        if !files.is_empty() {
            data["attachments"] = files.iter().map(|file| file.name.as_str()).collect();
        }
        let to = recipient.email.parse::<Address>().map_err(|error| Fault::local(Effect::Fail, error))?;
        let shop = self.shop.get();
        let written = self
            .texts
            .write(&shop, &email.template, shop.language(Some(email.language)), &recipient.name, &data)
            .map_err(|error| Fault::local(Effect::Fail, error))?;
        let Some(written) = written else { return Ok(None) };
        let mut builder = Message::builder().from(self.sender(&shop));
        let reply_to = data["reply_to"].as_str().or(shop.seller.email.as_deref());
        if let Some(address) = reply_to.and_then(|email| email.parse::<Address>().ok()) {
            builder = builder.reply_to(Mailbox::new(None, address));
        }
        let mut body = MultiPart::alternative_plain_html(written.text, written.html);
        if !files.is_empty() {
            body = files.into_iter().fold(MultiPart::mixed().multipart(body), |body, file| body.singlepart(file.part));
        }
        let message = builder
            .to(Mailbox::new(None, to.clone()))
            .subject(written.subject)
            .date(claimed.recorded_at.into())
            // Stable across attempts, so that mail clients hide a duplicate sent after a crash.
            .message_id(Some(format!("<{}@{}>", email.id, self.from.email.domain())))
            // Suppresses auto-replies such as out-of-office messages.
            .raw_header(HeaderValue::new(HeaderName::new_from_ascii_str("Auto-Submitted"), "auto-generated".to_owned()))
            .multipart(body)
            .map_err(|error| Fault::local(Effect::Fail, error))?;
        Ok(Some(Rendered { to, content: message.formatted() }))
    }
}
