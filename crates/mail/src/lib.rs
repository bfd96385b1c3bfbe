//! Transactional email. The `mails` table is an outbox for emails to shoppers and staff.
//!
//! [`record`] queues an email in the transaction of the change that it reports. [`deliver`] runs beside the service: it
//! claims due emails, looks up their recipients ([`Recipients`]) and sends them through a [`Mailer`]. If email is not
//! configured, a service queues nothing ([`Enabled`]).
//!
//! The table is in the service's own schema; its migration is a copy of `services/orders/migrations/0017_mails.up.sql`.
//! Each service also has its own directory of templates. A template is named `TEMPLATE.LANGUAGE.txt`, and its first
//! line is the subject. `TEMPLATE.json` (or one `examples.json` for all templates) lists example data, with which every
//! template is test-rendered at startup. A file whose name starts with `_` is a part that templates include.

#![cfg_attr(test, allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop"))]

mod body;
mod branding;
mod config;
mod delivery;
mod enabled;
mod enclosures;
mod fault;
mod locale;
mod mailer;
mod operators;
mod smtp;
mod table;
mod templates;
mod typed;
mod wording;

use domain::UserId;
use lettre::message::SinglePart;
use lettre::message::header::ContentType;
use serde_json::Value;
use service::{Error, async_methods};
use uuid::Uuid;

pub use config::{MailConfig, backend_url, shop_url};
pub use delivery::deliver;
pub use domain::Language;
pub use enabled::Enabled;
pub use enclosures::{Dispatch, ENCLOSED, MUST_MENTION};
pub use mailer::Mailer;
pub use operators::{Email, EmailFilter, EmailStatus, list, retry};
pub use table::{is_used, record, recording};
pub use templates::Rendered as Preview;
pub use typed::{defang, defang_address, is_address_line, is_name, quoted};

/// Name of the table that a service needs in its schema to send email.
pub const TABLE: &str = "mails";

/// Key in an email's data for the address of a recipient without an account.
const TO: &str = "to";

/// Key in a queued email's data that marks it as a reminder. Reminders are sent singly, over a connection of their own,
/// and only while no other email is waiting.
pub const REMINDER: &str = "reminder_id";
/// Key in template data for the URL that unsubscribes on a POST. It becomes the headers of RFC 8058.
pub const UNSUBSCRIBE_URL: &str = "unsubscribe_url";

/// Returns every SQL statement by name, for the test that prepares a service's statements.
pub fn statements() -> Vec<(&'static str, &'static str)> {
    [table::ALL, operators::ALL].concat()
}

/// An email to queue.
#[derive(Debug, Clone, PartialEq)]
pub struct Mail {
    /// Id derived from the template and the occasion ([`Mail::new`]), so that one occasion never sends twice.
    pub id: Uuid,
    /// The recipient, whose address is looked up at send time. Nil for [`Mail::to_address`].
    pub user_id: UserId,
    /// Template name, e.g. `order_confirmed`.
    pub template: &'static str,
    /// Language of the template.
    pub language: Language,
    /// Template data. It stays in the table for 30 days, so include no secrets and as little personal data as possible.
    pub data: Value,
}

impl Mail {
    /// Creates the email with this template for `occasion`, e.g. an order's id.
    pub fn new(template: &'static str, occasion: Uuid, user_id: UserId, language: Language, data: Value) -> Mail {
        Mail { id: Uuid::new_v5(&occasion, template.as_bytes()), user_id, template, language, data }
    }

    /// Creates an email to an address instead of an account, e.g. to staff. `data` must be an object; it stores the
    /// address as `to`. One occasion sends once to each address.
    pub fn to_address(template: &'static str, occasion: Uuid, to: &str, language: Language, mut data: Value) -> Mail {
        data[TO] = Value::from(to);
        Mail::new(template, Uuid::new_v5(&occasion, to.as_bytes()), UserId(Uuid::nil()), language, data)
    }
}

/// A queued email that is due to be sent.
#[derive(Debug, Clone, PartialEq)]
pub struct Due {
    /// Id of the original [`Mail`].
    pub id: Uuid,
    /// The recipient.
    pub user_id: UserId,
    /// Template name.
    pub template: String,
    /// Language of the template.
    pub language: Language,
    /// Template data, as queued.
    pub data: Value,
}

/// The recipient of an email.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Recipient {
    /// Email address.
    pub email: String,
    /// Name, available to templates as `{{ recipient }}`.
    pub name: String,
}

/// A file attached to an email. It is encoded once, so clone it to attach it to many.
#[derive(Debug, Clone)]
pub struct Attachment {
    name: String,
    part: SinglePart,
}

impl Attachment {
    /// Creates a PDF attachment with this file name.
    pub fn pdf(name: String, bytes: Vec<u8>) -> Attachment {
        let kind = ContentType::parse("application/pdf").expect("a valid media type");
        Attachment { part: lettre::message::Attachment::new(name.clone()).body(bytes, kind), name }
    }
}

/// Lookups that a service provides at send time. After an error the email is retried later. The recipients and data of
/// a batch of emails are requested concurrently, so that a batcher can combine the reads.
#[async_methods]
pub trait Recipients: Send + Sync {
    /// Returns the user's current address and name. `None` means that the account is closed, and nothing is sent.
    async fn recipient(&self, user: UserId) -> Result<Option<Recipient>, Error>;

    /// Returns the address that an email goes to instead of its user's. Override it for one that must not be stored.
    async fn address(&self, _email: &Due) -> Result<Option<String>, Error> {
        Ok(None)
    }

    /// Returns an email's recipient: [`Self::address`], that of [`Mail::to_address`], or else [`Self::recipient`].
    async fn addressee(&self, email: &Due) -> Result<Option<Recipient>, Error> {
        match self.address(email).await?.as_deref().or(email.data[TO].as_str()) {
            Some(address) => Ok(Some(Recipient { email: address.to_owned(), name: String::new() })),
            None => self.recipient(email.user_id).await,
        }
    }

    /// Returns whether the service currently queues emails with [`REMINDER`], which then get a poll of their own.
    fn sends_reminders(&self) -> bool {
        false
    }

    /// Decides whether a due email is sent now, and which other emails it encloses.
    async fn dispatch(&self, _email: &Due) -> Result<Dispatch, Error> {
        Ok(Dispatch::Send(Vec::new()))
    }

    /// Returns the template data, just before each attempt. Override it to add values that must be current or must not
    /// be stored. `None` means that the email is obsolete, and nothing is sent.
    async fn data(&self, email: &Due) -> Result<Option<Value>, Error> {
        Ok(Some(email.data.clone()))
    }

    /// Returns the files to attach to the email with this result of [`Self::data`]. They are not stored. Templates get
    /// their names as `attachments`.
    async fn attachments(&self, _email: &Due, _data: &Value) -> Result<Vec<Attachment>, Error> {
        Ok(Vec::new())
    }
}
