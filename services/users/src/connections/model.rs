//! Validation of the mail server's form.

use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use service::Error;
use url::{Host, Url};
use users_client::connections::{ConnectEmail, MailSecurity, Variables, checked, is_loopback};

pub(super) const SMTP_URL: &str = "SMTP_URL";
pub(super) const MAIL_FROM: &str = "MAIL_FROM";

/// Converts the form to the variables that would configure the same server.
pub(super) fn variables(input: &ConnectEmail, environment: &Variables) -> Result<Variables, Error> {
    let mut variables = Variables::default();
    variables.set(SMTP_URL, Some(&smtp_url(input)?));
    variables.set(MAIL_FROM, Some(checked("sender", input.sender.trim())?));
    variables.set_shop_url(environment, input.shop_url.as_deref())?;
    Ok(variables)
}

/// Returns saved variables as the mailer must read them. A saved login without `tls` is the form's choice of optional
/// encryption, whereas in `SMTP_URL` it requires STARTTLS.
pub(super) fn for_mailer(saved: &Variables) -> Variables {
    let mut variables = saved.clone();
    if let Some(url) = saved.get(SMTP_URL).and_then(|url| Url::parse(url).ok())
        && (url.scheme(), url.query()) == ("smtp", None)
        && url.host_str().is_some_and(is_loopback)
    {
        let port = if url.port().is_some() { "" } else { ":25" };
        variables.set(SMTP_URL, Some(&format!("{url}{port}?tls=opportunistic")));
    }
    variables
}

fn smtp_url(input: &ConnectEmail) -> Result<String, Error> {
    let host = checked("host", input.host.trim())?;
    let host = host
        .parse()
        .map(Host::Ipv6)
        .or_else(|_| Host::parse(host))
        .map_err(|_| Error::invalid("host", "invalid", "must be a name such as smtp.example.com, without a port"))?
        .to_string();
    let port = match input.port {
        None => String::new(),
        Some(port @ 1..=65_535) => format!(":{port}"),
        Some(_) => return Err(Error::invalid("port", "invalid", "must be from 1 to 65535")),
    };
    let login = match (&input.username, &input.smtp_password) {
        (None, None) => String::new(),
        (None, Some(_)) => return Err(Error::invalid("username", "required", "is required with a password")),
        (Some(_), None) => return Err(Error::invalid("smtp_password", "required", "is required with a user name")),
        _ if input.security == MailSecurity::None && !is_loopback(&host) => {
            return Err(Error::invalid("security", "invalid", "must be TLS or STARTTLS, to protect the login"));
        }
        (Some(name), Some(password)) => format!(
            "{}:{}@",
            utf8_percent_encode(checked("username", name.trim())?, NON_ALPHANUMERIC),
            utf8_percent_encode(checked("smtp_password", password.reveal())?, NON_ALPHANUMERIC)
        ),
    };
    Ok(match input.security {
        MailSecurity::Tls => format!("smtps://{login}{host}{port}"),
        MailSecurity::Starttls => format!("smtp://{login}{host}{port}?tls=required"),
        MailSecurity::None => format!("smtp://{login}{host}{port}"),
    })
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};
    use users_client::connections::ConsoleConnections;

    use super::*;
    use crate::connections::Console;

    fn form(field: &str, value: Value) -> Result<Variables, Error> {
        let mut form = json!({"password": "x", "host": " Mail.example.com", "security": "starttls", "username": "a@b",
            "smtp_password": " %41/?#", "sender": "shop@example.com", "shop_url": "https://example.com/"});
        form[field] = value;
        variables(&serde_json::from_value(form).unwrap(), &Variables::default())
    }

    #[test]
    fn any_login_survives_the_url() {
        let url = "smtp://a%40b:%20%2541%2F%3F%23@mail.example.com:2525?tls=required";
        assert_eq!(form("port", json!(2525)).unwrap().get(SMTP_URL), Some(url));
    }

    #[test]
    fn a_saved_login_goes_without_tls_only_to_this_machine() {
        for (saved, added) in [
            ("smtp://a:b@localhost", ":25?tls=opportunistic"),
            ("smtp://a:b@[::1]:1025", "?tls=opportunistic"),
            ("smtp://a:b@localhost?tls=required", ""),
            ("smtps://a:b@localhost", ""),
            ("smtp://a:b@mail.example.com", ""),
        ] {
            let mut variables = Variables::default();
            variables.set(SMTP_URL, Some(saved));
            assert_eq!(for_mailer(&variables).get(SMTP_URL), Some(format!("{saved}{added}").as_str()));
        }
    }

    #[test]
    fn an_invalid_field_is_named() {
        for (field, value) in [
            ("host", json!("localhost@example.com")),
            ("host", json!("example.com:25")),
            ("host", json!("x".repeat(501))),
            ("port", json!(0)),
            ("security", json!("none")),
            ("username", Value::Null),
            ("smtp_password", json!("a\r\nb")),
            ("sender", json!(" ")),
            ("shop_url", Value::Null),
            ("shop_url", json!("javascript:x")),
            ("shop_url", json!("https://a@example.com")),
        ] {
            assert_eq!(form(field, value).unwrap_err().fields[0].field, field);
        }
    }

    /// Parsing opens no connection.
    #[tokio::test]
    async fn only_the_setting_on_yields_settings_for_another_machine() {
        use ConsoleConnections::{Local, Off, On};
        for (allowed, host, is_allowed) in [
            (On, "mail.example.com", true),
            (Local, "mail.example.com", false),
            (Local, "localhost.example.com", false),
            (Local, "192.0.2.1", false),
            (Local, "::1", true),
            (Off, "127.0.0.1", false),
        ] {
            let console = Console {
                allowed,
                keyring: Default::default(),
                environment: Variables::default(),
                templates: Vec::new(),
            };
            let refusal = console.parse(&form("host", json!(host)).unwrap()).await.err();
            assert_eq!(
                refusal.as_ref().map(|error| &*error.code),
                (!is_allowed).then_some("connections_restricted"),
                "{host}"
            );
        }
    }
}
