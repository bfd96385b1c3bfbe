//! Email settings.

use std::net::IpAddr;
use std::num::NonZeroU32;
use std::path::PathBuf;
use std::time::Duration;

use include_dir::Dir;
use lettre::message::Mailbox;
use lettre::transport::smtp::authentication::Credentials;
use lettre::transport::smtp::client::{Tls, TlsParameters};
use lettre::transport::smtp::{SMTP_PORT, SUBMISSION_PORT, SUBMISSIONS_PORT};
use percent_encoding::percent_decode_str;
use service::{ConfigError, Env, email_address};
use shop_settings::Shop;
use url::Url;

use crate::branding;
use crate::fault::Effect;
use crate::smtp::{Server, Session, in_time};
use crate::templates::Templates;

/// Emails per second to a server on another machine, by default. Most providers allow no more.
const DEFAULT_RATE: u32 = 10;
const LEASE_RENEWAL: Duration = Duration::from_secs(20);

/// Email configuration: SMTP server, sender and templates.
pub struct MailConfig {
    pub(crate) server: Server,
    pub(crate) from: Mailbox,
    pub(crate) texts: Templates,
    /// Interval between renewals of the lease on the emails that are being sent.
    pub lease_renewal: Duration,
}

impl MailConfig {
    /// Reads `SMTP_URL`, `MAIL_FROM`, `SHOP_URL`, `BACKEND_URL` and `MAIL_TEMPLATES`; `None` if `SMTP_URL` is unset.
    /// `built_in` lists the template directories of all services that send email.
    ///
    /// Errors: a variable is missing or invalid, or a template fails to render with its example data.
    pub fn from_env(env: &Env, built_in: &[&Dir<'static>]) -> Result<Option<MailConfig>, ConfigError> {
        let (url, templates) = (env.get("SMTP_URL"), env.get("MAIL_TEMPLATES"));
        // Read even without `SMTP_URL`, so that they are not reported as misspelt.
        let (from, shop_url) = (from(env), shop_url(env));
        let Some(url) = url else { return Ok(None) };
        let expected = "smtps://user:password@mail.example.org, or smtp://user:password@mail.example.org:587";
        let mut server = server(&url).map_err(|why| ConfigError::secret("SMTP_URL", format!("{expected} ({why})")))?;
        let (from, shop_url) = (from?, shop_url?);
        if server.hello.is_empty() {
            server.hello = host_name(&shop_url, &from);
        }
        let folder = templates.as_ref().map(PathBuf::from);
        let backend_url = backend_url(env)?.unwrap_or_else(|| shop_url.clone());
        let texts = Templates::load(built_in, folder.as_deref(), &shop_url, &backend_url).map_err(|wrong| {
            let expected = format!("a directory of valid email templates; {wrong}");
            ConfigError::invalid("MAIL_TEMPLATES", templates.unwrap_or_default(), expected)
        })?;
        Ok(Some(MailConfig { server, from, texts, lease_renewal: LEASE_RENEWAL }))
    }

    /// Returns the mail server's name or IP address.
    pub fn host(&self) -> &str {
        &self.server.host
    }

    /// Checks that the server accepts the login, and the sender for an email to `to`. Sends nothing.
    pub async fn check_sender(&self, to: &str) -> Result<(), String> {
        let to = to.parse().unwrap_or_else(|_| self.from.email.clone());
        in_time(Box::pin(async {
            let mut session = Session::open(&self.server).await?;
            let accepted = session.addresses(&self.from.email, &to).await;
            session.close().await;
            // Greylisting or an unknown recipient says nothing about the settings.
            accepted.or_else(
                |fault| if fault.rejects_shop || fault.effect == Effect::Postpone { Err(fault) } else { Ok(()) },
            )
        }))
        .await
    }

    /// Returns the `From` mailbox, with the shop's name if it has none.
    pub(crate) fn sender(&self, shop: &Shop) -> Mailbox {
        let named = Mailbox::new(self.from.name.clone().or_else(|| branding::name(shop)), self.from.email.clone());
        // lettre parses the header again when it builds a message.
        if named.to_string().parse::<Mailbox>().is_ok() { named } else { self.from.clone() }
    }
}

/// Parses `SMTP_URL`. Its path, if any, is the name for `EHLO`. The error quotes at most a parameter's name.
fn server(url: &str) -> Result<Server, String> {
    let url = Url::parse(url).map_err(|error| error.to_string())?;
    let host = url.host_str().ok_or("the host is missing")?.trim_matches(['[', ']']).to_owned();
    // What looks like parameters is then the end of a password.
    if url.query().into_iter().chain(url.fragment()).any(|rest| rest.contains('@')) {
        return Err("percent-encode the special characters of the login".to_owned());
    }
    let (mut mode, mut rate) = (None, None);
    for (name, value) in url.query_pairs() {
        let parameter = match &*name {
            "tls" => &mut mode,
            "rate" => &mut rate,
            _ => return Err(format!("unknown parameter {name:?}; the parameters are tls and rate")),
        };
        if parameter.replace(value).is_some() {
            return Err(format!("the parameter {name:?} is repeated"));
        }
    }
    let verified = || TlsParameters::new(host.clone()).map_err(|error| error.to_string());
    // Optional TLS accepts any certificate (RFC 7435): an attacker who can present one can also hide the offer of
    // STARTTLS, and the certificate of a local relay is usually self-signed.
    let optional = || {
        let parameters = TlsParameters::builder(host.clone()).dangerous_accept_invalid_certs(true).build();
        parameters.map(Tls::Opportunistic).map_err(|error| error.to_string())
    };
    let (tls, port) = match (url.scheme(), mode.as_deref()) {
        ("smtps", None | Some("required")) => (Tls::Wrapper(verified()?), SUBMISSIONS_PORT),
        ("smtps", Some(_)) => return Err("smtps always uses TLS, so remove the parameter tls".to_owned()),
        ("smtp", Some("required")) => (Tls::Required(verified()?), SUBMISSION_PORT),
        ("smtp", Some("opportunistic")) => (optional()?, SUBMISSION_PORT),
        ("smtp", Some("none")) => (Tls::None, SMTP_PORT),
        ("smtp", Some(_)) => return Err("tls must be required, opportunistic or none".to_owned()),
        ("smtp", None) if url.password().is_some() => (Tls::Required(verified()?), SMTP_PORT),
        ("smtp", None) => (optional()?, SMTP_PORT),
        _ => return Err("the scheme must be smtp or smtps".to_owned()),
    };
    let rate = match rate {
        Some(rate) => Some(rate.parse().map_err(|_| "rate must be a whole number of emails per second, from 1")?),
        None if host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback()) => None,
        None => NonZeroU32::new(DEFAULT_RATE),
    };
    let decode = |text: &str| match percent_decode_str(text).decode_utf8() {
        Ok(text) => Ok(text.into_owned()),
        Err(_) => Err("the login is not UTF-8"),
    };
    let credentials = match url.password() {
        Some(password) => Some(Credentials::new(decode(url.username())?, decode(password)?)),
        None => None,
    };
    let hello = url.path().trim_matches('/').to_owned();
    Ok(Server { host, port: url.port().unwrap_or(port), tls, credentials, hello, rate })
}

/// Returns the shop's host name. Servers expect a full domain name, so the sender's replaces `localhost` or an IP address.
fn host_name(shop_url: &str, from: &Mailbox) -> String {
    let url = Url::parse(shop_url).ok();
    let domain = url.as_ref().and_then(Url::domain).map(|domain| domain.trim_end_matches('.'));
    domain.filter(|domain| domain.contains('.')).unwrap_or(from.email.domain()).to_owned()
}

fn from(env: &Env) -> Result<Mailbox, ConfigError> {
    let expected = "one sender address, optionally after a name on the same line, e.g. Teahouse <orders@example.org>";
    let from = env.required("MAIL_FROM", expected)?;
    mailbox(&from).ok_or_else(|| ConfigError::invalid("MAIL_FROM", from, expected))
}

/// Parses `address` or `name <address>`. Unlike in a header, the name may contain any punctuation without quotes.
fn mailbox(text: &str) -> Option<Mailbox> {
    let (name, address) = match text.rsplit_once('<') {
        Some((name, rest)) => {
            let (address, after) = rest.split_once('>')?;
            email_address::normalize(after).is_empty().then_some((name.trim(), address))?
        }
        None => ("", text),
    };
    let is_list = name.contains('@') && name.contains('>');
    if is_list || name.contains(['\r', '\n']) {
        return None;
    }
    let name = unquoted(name).unwrap_or_else(|| name.to_owned());
    let name = Some(name).filter(|name| !name.trim().is_empty());
    let mailbox = Mailbox::new(name, email_address::normalize(address).parse().ok()?);
    // lettre parses the header again when it builds a message.
    mailbox.to_string().parse::<Mailbox>().is_ok().then_some(mailbox)
}

/// Returns the content of `text` if it is one quoted string.
fn unquoted(text: &str) -> Option<String> {
    let mut chars = text.strip_prefix('"')?.strip_suffix('"')?.chars();
    let mut content = String::new();
    while let Some(c) = chars.next() {
        content.push(match c {
            '"' => return None,
            '\\' => chars.next()?,
            c => c,
        });
    }
    Some(content)
}

/// Reads `SHOP_URL`, without a trailing slash. Errors: it is unset, or not an `http` or `https` URL.
pub fn shop_url(env: &Env) -> Result<String, ConfigError> {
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

/// Reads `BACKEND_URL`, the gateway's public origin in a shop whose `SHOP_URL` is a storefront of its own.
///
/// Errors: it is not an `http` or `https` URL, or has more than a host and a port.
pub fn backend_url(env: &Env) -> Result<Option<String>, ConfigError> {
    let Some(text) = env.get("BACKEND_URL") else { return Ok(None) };
    let url = Url::parse(&text).ok().filter(|url| matches!(url.scheme(), "http" | "https"));
    match url.map(|url| (url.origin().ascii_serialization(), url)) {
        Some((origin, url)) if url.as_str().trim_end_matches('/') == origin => Ok(Some(origin)),
        _ => Err(ConfigError::secret("BACKEND_URL", "Prost's public URL without a path, e.g. https://api.example.org")),
    }
}

#[cfg(test)]
mod tests {
    use lettre::Message;

    use super::*;

    #[test]
    fn the_backend_url_is_an_origin() {
        let read = |url: &str| backend_url(&Env::map([("BACKEND_URL", url)]));
        assert_eq!(read("https://API.test:8443/").unwrap().unwrap(), "https://api.test:8443");
        for url in
            ["api.test", "ftp://api.test", "https://api.test/graphql", "https://a:b@api.test", "https://api.test?a"]
        {
            assert!(read(url).is_err(), "{url}");
        }
    }

    #[test]
    fn only_a_server_on_another_machine_has_a_default_rate() {
        let rate = |host: &str| server(&format!("smtp://{host}")).map(|server| server.rate.map(NonZeroU32::get));
        for (host, expected) in
            [("mail.test", Some(10)), ("[::1]", None), ("localhost", None), ("localhost?rate=3", Some(3))]
        {
            assert_eq!(rate(host), Ok(expected), "{host}");
        }
        assert!(rate("mail.test?rate=0").unwrap_err().starts_with("rate must be"));
    }

    #[test]
    fn a_sender_may_have_any_name() {
        let plain = [
            "Rincón Casa, muebles y más",
            "Tea & Co. (Berlin)",
            "Shop: tea; cups [24/7]",
            r#""Post" Café "Süd""#,
            r"We <3 tea \ 9",
            "tea@home",
            "お茶 🍵",
        ];
        let quoted = [(r#""Tea, \"Inc.\"""#, r#"Tea, "Inc.""#)];
        for (typed, name) in plain.map(|name| (name, name)).into_iter().chain(quoted) {
            let from = mailbox(&format!("{typed} <orders@bücher.example>")).unwrap_or_else(|| panic!("{typed}"));
            assert_eq!(from.name.as_deref(), Some(name));
            let message = Message::builder().from(from.clone()).to(from).body(String::new()).unwrap();
            assert_eq!(message.envelope().from().unwrap().to_string(), "orders@xn--bcher-kva.example");
            assert!(message.formatted().is_ascii(), "{typed}");
        }
        for bare in ["tea@shop.test", "<tea@shop.test>", "\u{202A}tea@shop.test\u{202C}"] {
            assert_eq!(mailbox(bare).unwrap().to_string(), "tea@shop.test");
        }
        for wrong in ["Tea", "Tea <tea>", "Tea <a@b.test> x", "A <a@b.test>, B <b@b.test>", "A\nBcc: x <a@b.test>"] {
            assert!(mailbox(wrong).is_none(), "{wrong}");
        }
    }

    #[test]
    fn the_url_names_port_encryption_and_login() {
        let parts = |url| {
            let server = server(url).unwrap();
            (server.port, format!("{:?}", server.tls), server.credentials)
        };
        let login = Some(Credentials::new("me@shop.test".to_owned(), "a/b".to_owned()));
        assert_eq!(parts("smtp://me%40shop.test:a%2Fb@mail.test"), (25, "Required".to_owned(), login.clone()));
        assert_eq!(parts("smtp://me%40shop.test:a%2Fb@mail.test?tls=none"), (25, "None".to_owned(), login));
        assert_eq!(parts("smtp://mail.test"), (25, "Opportunistic".to_owned(), None));
        assert_eq!(parts("smtp://mail.test?tls=required"), (587, "Required".to_owned(), None));
        assert_eq!(parts("smtps://mail.test"), (465, "Wrapper".to_owned(), None));
        assert_eq!(server("smtp://mail.test:2525/out.shop.test").unwrap().hello, "out.shop.test");
    }

    #[test]
    fn a_wrong_parameter_is_named_and_the_password_is_not() {
        for (url, expected) in [
            ("smtp://me:hidden@mail.test?tsl=required", r#"unknown parameter "tsl""#),
            ("smtp://mail.test?password=hidden", r#"unknown parameter "password""#),
            ("smtp://mail.test?tls=none&tls=required", r#""tls" is repeated"#),
            ("smtp://mail.test?tls=true", "tls must be"),
            ("smtps://mail.test?tls=none", "remove the parameter tls"),
            ("smtp://me:12?hidden@mail.test", "percent-encode"),
        ] {
            let error = server(url).err().expect(url);
            assert!(error.contains(expected) && !error.contains("hidden"), "{error}");
        }
    }

    #[test]
    fn the_host_name_is_a_full_domain_name() {
        let from = mailbox("tea@sender.test").unwrap();
        assert_eq!(host_name("https://bücher.example:8443/shop", &from), "xn--bcher-kva.example");
        for url in ["http://localhost:8080", "http://127.0.0.1:8080"] {
            assert_eq!(host_name(url, &from), "sender.test");
        }
    }
}
