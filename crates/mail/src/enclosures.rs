//! Enclosures: queued emails that another email delivers, such as the invoice of an order confirmation.
//!
//! An enclosure keeps its own row until the enclosing email is recorded as sent, so it can always be sent alone.

use serde_json::{Value, json};
use shop_settings::Shop;

use crate::mailer::look_up;
use crate::templates::Templates;
use crate::{Attachment, Due, Language, Recipients};

/// Key in a sent email's data, which lists the `id`, `template` and `data` of each email that it enclosed. In a template,
/// this variable has their template data by template name.
pub const ENCLOSED: &str = "enclosed";
/// Key in an enclosure's template data. It counts as delivered only if the enclosing email has this text, which a shop's
/// own template may leave out.
pub const MUST_MENTION: &str = "must_mention";

/// The decision about a due email.
#[derive(Debug, Clone, PartialEq)]
pub enum Dispatch {
    /// Send it, and enclose these emails.
    Send(Vec<Due>),
    /// Ask again soon. This does not count as an attempt, so the service must limit the wait.
    Wait,
    /// Delete it unsent.
    Skip,
}

/// The enclosures of one email, with their template data. One that fails is left out, so that it delays nothing else.
pub(crate) struct Enclosures(Vec<(Due, Value)>);

impl Enclosures {
    /// Looks up the data of those that are not obsolete.
    pub async fn find(emails: Vec<Due>, recipients: &dyn Recipients) -> Enclosures {
        let mut found = Vec::new();
        for email in emails {
            match look_up("data", recipients.data(&email)).await {
                Ok(data) => found.extend(data.map(|data| (email, data))),
                Err(fault) => tracing::warn!(id = %email.id, reason = fault.reason, "an email is not enclosed"),
            }
        }
        Enclosures(found)
    }

    /// Leaves out the emails that the shop has reworded or turned off, and returns the attachments of the others.
    pub async fn attach(
        &mut self,
        texts: &Templates,
        shop: &Shop,
        language: Language,
        recipients: &dyn Recipients,
    ) -> Vec<Attachment> {
        self.0.retain(|(email, _)| {
            !texts.is_overridden(&email.template, language) && shop.email_text(&email.template, language).is_none()
        });
        let mut files = Vec::new();
        for (email, data) in std::mem::take(&mut self.0) {
            match look_up("attachment", recipients.attachments(&email, &data)).await {
                Ok(own) => {
                    files.extend(own);
                    self.0.push((email, data));
                }
                Err(fault) => tracing::warn!(id = %email.id, reason = fault.reason, "an email is not enclosed"),
            }
        }
        files
    }

    /// Adds the variable [`ENCLOSED`] to the template data of the enclosing email.
    pub fn add_to(&self, enclosing: &mut Value) {
        for (email, data) in &self.0 {
            enclosing[ENCLOSED][&email.template] = data.clone();
        }
    }

    /// Returns the addition to the stored data of an email that is sent with this text; `None` if it encloses nothing.
    pub fn delivered_by(&self, text: &str) -> Option<Value> {
        let delivered =
            self.0.iter().filter(|(_, data)| data[MUST_MENTION].as_str().is_none_or(|it| text.contains(it)));
        let listed: Vec<Value> = delivered
            .map(|(email, _)| json!({ "id": email.id, "template": email.template, "data": email.data }))
            .collect();
        (!listed.is_empty()).then(|| json!({ ENCLOSED: listed }))
    }
}
