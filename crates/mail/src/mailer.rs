//! The mailer: renders a queued email as a MIME message, and holds the server that it goes to.

use std::sync::{Arc, PoisonError, RwLock};
use std::time::Duration;

use database::Database;
use include_dir::Dir;
use lettre::message::header::{HeaderName, HeaderValue};
use lettre::message::{Mailbox, MultiPart};
use lettre::{Address, Message};
use serde_json::Value;
use shop_settings::{CurrentShop, EmailText, Shop};
use tokio::time::timeout;

use crate::enclosures::Enclosures;
use crate::fault::{Effect, Fault};
use crate::smtp::{Session, in_time};
use crate::table::{self, Claimed};
use crate::templates::Templates;
use crate::{Dispatch, Due, Enabled, Language, MailConfig, Preview, Recipient, Recipients};

/// Timeout for looking up an email's recipient and data, and for its attachments.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(15);
/// Timeout of [`Mailer::check`], for which a person waits.
const CHECK_TIMEOUT: Duration = Duration::from_secs(60);

/// The origin of the links in a preview while the shop has no mail server.
const EXAMPLE_URL: &str = "https://shop.example";

const NO_SERVER: &str = "no mail server is connected, or its saved settings cannot be read";

/// SMTP client with the sender address, the templates and the shop settings.
pub struct Mailer {
    config: RwLock<Option<Arc<MailConfig>>>,
    enabled: Enabled,
    shop: CurrentShop,
}

/// An email that is ready to be sent.
pub(crate) struct Rendered {
    pub to: Address,
    pub content: Vec<u8>,
    /// The record of its enclosures.
    pub enclosed: Option<Value>,
}

/// The recipient and template data of an email.
pub(crate) struct Addressed {
    recipient: Recipient,
    data: Value,
    enclosures: Enclosures,
}

/// The result of looking up a due email.
pub(crate) enum Found {
    Ready(Addressed),
    Waiting,
    Obsolete,
}

impl Addressed {
    /// Looks them up.
    pub async fn find(email: &Due, recipients: &dyn Recipients) -> Result<Found, Fault> {
        let enclosed = match look_up("enclosure", recipients.dispatch(email)).await? {
            Dispatch::Send(enclosed) => enclosed,
            Dispatch::Wait => return Ok(Found::Waiting),
            Dispatch::Skip => return Ok(Found::Obsolete),
        };
        let own = look_up("recipient", async {
            let Some(recipient) = recipients.addressee(email).await? else { return Ok(None) };
            Ok(recipients.data(email).await?.map(|data| (recipient, data)))
        });
        let (own, enclosures) = tokio::join!(own, Enclosures::find(enclosed, recipients));
        Ok(own?.map_or(Found::Obsolete, |(recipient, data)| Found::Ready(Addressed { recipient, data, enclosures })))
    }
}

pub(crate) async fn look_up<T>(
    subject: &str,
    lookup: impl Future<Output = Result<T, service::Error>>,
) -> Result<T, Fault> {
    timeout(LOOKUP_TIMEOUT, lookup)
        .await
        .map_err(|_| Fault::local(Effect::Defer, format!("{subject} lookup timed out")))?
        .map_err(|error| Fault::local(Effect::Defer, format!("{subject} lookup failed: {error:?}")))
}

impl Mailer {
    /// Creates a mailer. It connects only when there is something to send.
    pub fn new(config: MailConfig, shop: CurrentShop) -> Arc<Mailer> {
        let mailer = Mailer::unconnected(Enabled::default(), shop);
        mailer.set(Some(config));
        mailer
    }

    /// Creates a mailer without a server. It keeps `enabled` up to date.
    pub fn unconnected(enabled: Enabled, shop: CurrentShop) -> Arc<Mailer> {
        Arc::new(Mailer { config: RwLock::default(), enabled, shop })
    }

    /// Replaces the server, from the next batch on. Without one, no further emails are queued.
    pub fn set(&self, config: Option<MailConfig>) {
        self.enabled.set(config.is_some());
        *self.config.write().unwrap_or_else(PoisonError::into_inner) = config.map(Arc::new);
    }

    /// Queues emails without sending them, because the shop has a server whose settings this process cannot read.
    pub fn suspend(&self) {
        self.enabled.set(true);
        *self.config.write().unwrap_or_else(PoisonError::into_inner) = None;
    }

    /// Returns whether the shop queues emails.
    pub fn is_enabled(&self) -> bool {
        self.enabled.get()
    }

    /// Returns whether emails are queued although this process has no server for them.
    pub fn is_suspended(&self) -> bool {
        self.is_enabled() && self.config().is_none()
    }

    pub(crate) fn config(&self) -> Option<Arc<MailConfig>> {
        self.config.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Returns the storefront's URL, without a final slash. It is empty while there is no server.
    pub fn shop_url(&self) -> String {
        self.config().map(|config| config.texts.shop_url.clone()).unwrap_or_default()
    }

    /// Returns the gateway's URL, in the form of [`Self::shop_url`].
    pub fn backend_url(&self) -> String {
        self.config().map(|config| config.texts.backend_url.clone()).unwrap_or_default()
    }

    /// Describes why the emails in `database` cannot be sent, unless only single recipients are affected.
    pub async fn problem(&self, database: &Database) -> Result<Option<String>, database::Error> {
        if !self.is_enabled() {
            return Ok(None);
        }
        let db = database.read().await?;
        if self.is_suspended() && table::backlog(&db).await?.pending > 0 {
            return Ok(Some("the saved settings of the mail server cannot be read".to_owned()));
        }
        table::outage(&db).await
    }

    /// Renders an email with example data and this wording; `None` if its template file is empty. Without a server, it
    /// first loads the templates in `built_in`, which blocks.
    pub fn preview(&self, built_in: &[&Dir<'static>], text: &EmailText) -> Result<Option<Preview>, String> {
        let mut shop = Shop::clone(&self.shop.get());
        shop.set_email_text(text.clone());
        let write = |texts: &Templates| -> Result<Option<Preview>, String> {
            let data = texts.examples.get(&text.template).and_then(|all| all.first()).ok_or("unknown template")?;
            let language = Language::spoken(&text.language).unwrap_or_default();
            texts.write(&shop, &text.template, language, "Ada", data).map_err(|error| error.to_string())
        };
        match self.config() {
            Some(config) => write(&config.texts),
            None => write(&Templates::load(built_in, None, EXAMPLE_URL, EXAMPLE_URL)?),
        }
    }

    /// Sends a plain email at once, without the queue; returns the reason if the server does not accept it.
    pub async fn send_now(&self, to: &str, subject: &str, text: &str) -> Result<(), String> {
        self.send_parts(to, subject, text, None).await
    }

    /// Like [`Self::send_now`], with an optional HTML part.
    pub async fn send_parts(&self, to: &str, subject: &str, text: &str, html: Option<&str>) -> Result<(), String> {
        let config = self.config().ok_or(NO_SERVER)?;
        let to = to.parse::<Address>().map_err(|error| error.to_string())?;
        let message = Message::builder()
            .from(config.sender(&self.shop.get()))
            .to(Mailbox::new(None, to.clone()))
            .subject(subject)
            .message_id(Some(format!("<{}@{}>", uuid::Uuid::now_v7(), config.from.email.domain())));
        let message = match html {
            Some(html) => message.multipart(MultiPart::alternative_plain_html(text.to_owned(), html.to_owned())),
            None => message.singlepart(lettre::message::SinglePart::plain(text.to_owned())),
        };
        let message = message.map_err(|error| error.to_string())?;
        in_time(Box::pin(async {
            let mut session = Session::open(&config.server).await?;
            session.envelope(&config.from.email, &to).await?;
            session.content(&to, &message.formatted()).await?;
            session.close().await;
            Ok(())
        }))
        .await
    }

    /// Renders an email. `None` if its template is empty.
    pub(crate) async fn render(
        &self,
        config: &MailConfig,
        claimed: &Claimed,
        Addressed { recipient, mut data, mut enclosures }: Addressed,
        recipients: &dyn Recipients,
    ) -> Result<Option<Rendered>, Fault> {
        let email = &claimed.email;
        let shop = self.shop.get();
        let language = shop.language(Some(email.language));
        let mut files = look_up("attachment", recipients.attachments(email, &data)).await?;
        files.extend(enclosures.attach(&config.texts, &shop, language, recipients).await);
        enclosures.add_to(&mut data);
        if !files.is_empty() {
            data["attachments"] = files.iter().map(|file| file.name.as_str()).collect();
        }
        let to = recipient.email.parse::<Address>().map_err(|error| Fault::local(Effect::Fail, error))?;
        let written = config
            .texts
            .write(&shop, &email.template, language, &recipient.name, &data)
            .map_err(|error| Fault::local(Effect::Fail, error))?;
        let Some(written) = written else { return Ok(None) };
        let enclosed = enclosures.delivered_by(&written.text);
        let mut builder = Message::builder().from(config.sender(&shop));
        let reply_to = data["reply_to"].as_str().or(shop.seller.email.as_deref());
        if let Some(address) = reply_to.and_then(|email| email.parse::<Address>().ok()) {
            builder = builder.reply_to(Mailbox::new(None, address));
        }
        if let Some(url) = data[crate::UNSUBSCRIBE_URL].as_str() {
            let header = |name, value| HeaderValue::new(HeaderName::new_from_ascii_str(name), value);
            builder = builder
                .raw_header(header("List-Unsubscribe", format!("<{url}>")))
                .raw_header(header("List-Unsubscribe-Post", "List-Unsubscribe=One-Click".to_owned()));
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
            .message_id(Some(format!("<{}@{}>", email.id, config.from.email.domain())))
            // Suppresses auto-replies such as out-of-office messages.
            .raw_header(HeaderValue::new(HeaderName::new_from_ascii_str("Auto-Submitted"), "auto-generated".to_owned()))
            .multipart(body)
            .map_err(|error| Fault::local(Effect::Fail, error))?;
        Ok(Some(Rendered { to, content: message.formatted(), enclosed }))
    }
}

impl MailConfig {
    /// Checks that the server accepts a connection and login; returns the reason if not.
    pub async fn check(&self) -> Result<(), String> {
        let too_slow = |_| format!("no login after {} s", CHECK_TIMEOUT.as_secs());
        let opened = timeout(CHECK_TIMEOUT, Session::open(&self.server)).await.map_err(too_slow)?;
        opened.map_err(|fault| fault.reason)?.close().await;
        Ok(())
    }
}
