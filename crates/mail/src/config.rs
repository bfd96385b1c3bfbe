//! Email settings.

use std::path::PathBuf;

use include_dir::Dir;
use lettre::message::Mailbox;
use lettre::transport::smtp::AsyncSmtpTransportBuilder;
use lettre::{AsyncSmtpTransport, Tokio1Executor};
use service::{ConfigError, Env};

use crate::templates::Templates;

/// Email configuration: SMTP server, sender and templates.
pub struct MailConfig {
    pub(crate) server: AsyncSmtpTransportBuilder,
    pub(crate) from: Mailbox,
    pub(crate) texts: Templates,
}

impl MailConfig {
    /// Reads `SMTP_URL`, `MAIL_FROM`, `SHOP_URL` and `MAIL_TEMPLATES`; `None` if `SMTP_URL` is unset. `letters` lists
    /// the template directories of all services that send email.
    ///
    /// Errors: a variable is missing or invalid, or a template fails to render with its example data.
    pub fn from_env(env: &Env, letters: &[&Dir<'static>]) -> Result<Option<MailConfig>, ConfigError> {
        let (url, templates) = (env.get("SMTP_URL"), env.get("MAIL_TEMPLATES"));
        // Read even without `SMTP_URL`, so that they are not reported as misspelt.
        let (from, shop_url) = (from(env), shop_url(env));
        let Some(url) = url else { return Ok(None) };
        let expected =
            "smtps://user:password@mail.example.org, or smtp://user:password@mail.example.org:587?tls=required";
        let server = AsyncSmtpTransport::<Tokio1Executor>::from_url(&url)
            .map_err(|error| ConfigError::secret("SMTP_URL", format!("{expected} ({error})")))?;
        let (from, shop_url) = (from?, shop_url?);
        let folder = templates.as_ref().map(PathBuf::from);
        let texts = Templates::load(letters, folder.as_deref(), &shop_url).map_err(|wrong| {
            let expected = format!("a directory of valid email templates; {wrong}");
            ConfigError::invalid("MAIL_TEMPLATES", templates.unwrap_or_default(), expected)
        })?;
        Ok(Some(MailConfig { server, from, texts }))
    }
}

fn from(env: &Env) -> Result<Mailbox, ConfigError> {
    let expected = "the sender address of emails, e.g. Teahouse <orders@example.org>";
    let from = env.required("MAIL_FROM", expected)?;
    from.parse().map_err(|_| ConfigError::invalid("MAIL_FROM", from, expected))
}

fn shop_url(env: &Env) -> Result<String, ConfigError> {
    let expected = "the public URL of the storefront, e.g. https://shop.example.org";
    let url = env.required("SHOP_URL", expected)?;
    let host = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"));
    match host {
        Some(host) if !host.is_empty() && !url.contains(char::is_whitespace) => {
            Ok(url.trim_end_matches('/').to_owned())
        }
        _ => Err(ConfigError::invalid("SHOP_URL", url, expected)),
    }
}
