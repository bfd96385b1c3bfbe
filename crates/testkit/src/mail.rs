//! SMTP server for tests, based on aiosmtpd.

use std::process::Stdio;
use std::time::Duration;

use serde::Deserialize;
use servers::install::python;
use tokio::io::{AsyncBufReadExt, BufReader, Lines};
use tokio::process::{Child, ChildStdout, Command};

use crate::shared;

const PROGRAM: &str = include_str!("mail.py");
const PACKAGE: &str = "aiosmtpd==1.4.6";
/// Timeout for the next email.
const RECEIVE_TIMEOUT: Duration = Duration::from_secs(30);

/// A per-test SMTP server. It rejects `nobody@…` permanently and `later@…` temporarily, once. It accepts the first
/// email to `silence@…` without replying. All other emails are accepted.
pub struct MailServer {
    url: String,
    output: Lines<BufReader<ChildStdout>>,
    /// Killed on drop; also exits by itself when its stdin closes.
    _process: Child,
}

/// An email that the server received.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub struct ReceivedEmail {
    /// Recipient addresses.
    pub to: Vec<String>,
    /// The `From` header.
    pub from: String,
    /// The `Subject` header.
    pub subject: String,
    /// The `Message-ID` header.
    pub message_id: String,
    /// The plain-text body.
    pub text: String,
    /// The HTML body.
    pub html: String,
    /// The name and media type of each attachment.
    pub attachments: Vec<(String, String)>,
    /// Identifies the SMTP connection that it arrived on.
    pub connection: u16,
}

impl MailServer {
    /// Starts a server, installing aiosmtpd from PyPI if needed.
    pub async fn start() -> MailServer {
        let packages = python::package("aiosmtpd", PACKAGE, &shared::progress()).await;
        let packages = packages.unwrap_or_else(|error| panic!("testkit cannot install aiosmtpd: {error}"));
        let mut process = Command::new("python3")
            .args(["-c", PROGRAM])
            .env("PYTHONPATH", packages)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .kill_on_drop(true)
            .spawn()
            .expect("start python3");
        let mut output = BufReader::new(process.stdout.take().expect("its stdout")).lines();
        let port = output.next_line().await.expect("read its port").expect("aiosmtpd ended at once");
        MailServer { url: format!("smtp://127.0.0.1:{port}"), output, _process: process }
    }

    /// Returns the value for `SMTP_URL`.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Waits for the next accepted email.
    #[expect(clippy::disallowed_methods, reason = "tests read JSON independently of the shop")]
    pub async fn next_email(&mut self) -> ReceivedEmail {
        let line = tokio::time::timeout(RECEIVE_TIMEOUT, self.output.next_line()).await.expect("no email arrived");
        let line = line.expect("read an email").expect("the mail server ended");
        serde_json::from_str(&line).expect("an email in mail.py's format")
    }
}
