//! Tests against a loopback SMTP server whose replies each test chooses.

use service::jobs::Jobs;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};

use super::*;

const ADA: &str = "ada@reader.test";
/// The starts of the lines that the shop sends for one email, each with the reply that accepts it.
const DIALOGUE: [(&str, &str); 6] = [
    ("EHLO shop.test\r\n", "250-mail.test\r\n250 AUTH PLAIN"),
    ("AUTH PLAIN", "235 welcome"),
    ("MAIL FROM:<tea@shop.test>", "250 ok"),
    ("RCPT TO:<ada@reader.test>", "250 ok"),
    ("DATA", "354 go on"),
    (".\r\n", "250 queued"),
];

async fn listen() -> (TcpListener, String) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("smtp://me:secret@{}?tls=opportunistic", listener.local_addr().unwrap());
    (listener, url)
}

/// Accepts a connection and follows the dialogue, until the shop waits for the reply to the line `last`.
async fn accept_until(listener: &TcpListener, last: &str) -> BufReader<TcpStream> {
    let mut peer = BufReader::new(listener.accept().await.unwrap().0);
    reply(&mut peer, "220 mail.test").await;
    for (expected, accepted) in DIALOGUE {
        let mut line = String::new();
        while !line.starts_with(expected) {
            assert!(line.is_empty() || expected.starts_with('.'), "{line:?} instead of {expected:?}");
            line.clear();
            assert_ne!(peer.read_line(&mut line).await.unwrap(), 0, "closed before {expected:?}");
        }
        if expected.starts_with(last) {
            break;
        }
        reply(&mut peer, accepted).await;
    }
    peer
}

async fn reply(peer: &mut BufReader<TcpStream>, text: &str) {
    peer.write_all(format!("{text}\r\n").as_bytes()).await.unwrap();
}

impl Service {
    fn deliver_until(&self, url: &str, shutdown: &CancellationToken) -> JoinHandle<()> {
        let (database, accounts) = (self.database.clone(), self.accounts.clone());
        tokio::spawn(mail::deliver("orders", database, accounts, mailer(url), Jobs::new("orders", shutdown.clone())))
    }

    async fn due(&self) -> i64 {
        let sql = "SELECT count(*) FROM mails WHERE sent_at IS NULL AND next_attempt_at <= now()";
        self.db().await.query_one(sql, &[]).await.unwrap().get(0)
    }
}

#[tokio::test]
async fn starttls_is_used_if_offered_and_a_login_in_clear_only_if_asked_for() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let (offered, plain) = ("250-mail.test\r\n250-STARTTLS\r\n250 AUTH PLAIN", DIALOGUE[0].1);
    for (login, query, features, expected) in [
        ("me:secret@", "", offered, Some("STARTTLS")),
        ("", "", offered, Some("STARTTLS")),
        ("me:secret@", "?tls=opportunistic", offered, Some("STARTTLS")),
        ("me:secret@", "", plain, None),
        ("", "", plain, Some("MAIL")),
        ("me:secret@", "?tls=none", offered, Some("AUTH")),
    ] {
        let url = format!("smtp://{login}{}{query}", listener.local_addr().unwrap());
        let server = async {
            let (mut peer, mut line) = (accept_until(&listener, "EHLO").await, String::new());
            reply(&mut peer, features).await;
            peer.read_line(&mut line).await.unwrap();
            line
        };
        let config = config(&url);
        let (line, checked) = tokio::join!(server, config.check_sender(ADA));
        assert_eq!(line.split_whitespace().next(), expected, "{url}");
        assert_eq!(checked.unwrap_err().contains("tls=none"), expected.is_none(), "{url}");
    }
}

#[tokio::test]
async fn a_stalled_reminder_delays_no_other_email_and_has_one_click_headers() {
    let (listener, url) = listen().await;
    let service = Service::new(&[ADA]).await;
    let link = format!("https://shop.test/unsubscribe/{}?language=en", "a".repeat(65));
    let data = json!({ "guests": [], mail::REMINDER: "1", mail::UNSUBSCRIBE_URL: link });
    let reminder = Mail::new("greeting", Uuid::now_v7(), service.user(ADA), Language::English, data);
    mail::record(&service.db().await, &[reminder]).await.unwrap();
    service.deliver(&url);
    let (mut stalled, mut content) = (accept_until(&listener, "DATA").await, String::new());
    reply(&mut stalled, "354 go on").await;
    while !content.ends_with("\r\n\r\n") {
        assert_ne!(stalled.read_line(&mut content).await.unwrap(), 0);
    }
    assert!(content.contains(&format!(" <{link}>\r\nList-Unsubscribe-Post: List-Unsubscribe=One-Click")), "{content}");

    service.write_to(service.user(ADA), Uuid::now_v7(), Language::English).await;
    reply(&mut accept_until(&listener, ".").await, "250 queued").await;
    service.wait_for("the other is sent", |email| email.status == EmailStatus::Sent).await;
}

#[tokio::test]
async fn an_email_waits_and_is_a_problem_while_the_server_rejects_the_shop() {
    let (listener, url) = listen().await;
    let service = Service::new(&[ADA]).await;
    service.write_to(service.user(ADA), Uuid::now_v7(), Language::English).await;
    service.deliver(&url);
    for (line, code, text) in [
        ("AUTH", 535, "wrong password"),
        ("MAIL", 550, "unknown account"),
        ("RCPT", 553, "sender not yours"),
        (".", 554, "address is not verified"),
        ("RCPT", 550, "Sending quota exceeded"),
        (".", 554, "5.2.2 mailbox full; STOREDRV.Submission"),
        ("RCPT", 550, "Kontingent aufgebraucht"),
    ] {
        let (mut peer, rejection) = (accept_until(&listener, line).await, format!("{code} {text}"));
        reply(&mut peer, &rejection).await;
        let mut next = String::new();
        peer.read_line(&mut next).await.unwrap();
        if next.starts_with("RCPT TO:<tea@shop.test>") {
            reply(&mut peer, &rejection).await;
        }
        drop(peer);
        service.wait_for(text, |email| email.last_error.as_ref().is_some_and(|error| error.contains(text))).await;
        assert_eq!(service.emails().await[0].status, EmailStatus::Pending, "{text}");
        let problem = mailer(&url).problem(&service.database).await.unwrap();
        assert!(problem.is_some_and(|problem| problem.contains(text)), "{text}");
        service.let_time_pass().await;
    }
    reply(&mut accept_until(&listener, ".").await, "250 queued").await;
    service.wait_for("it is sent", |email| email.status == EmailStatus::Sent).await;
}

#[tokio::test]
async fn the_rest_of_a_batch_is_sent_after_the_server_ends_a_connection() {
    let (listener, url) = listen().await;
    let service = Service::new(&[ADA]).await;
    for language in [Language::English, Language::German] {
        service.write_to(service.user(ADA), Uuid::now_v7(), language).await;
    }
    service.deliver(&url);
    for language in ["en", "de"] {
        reply(&mut accept_until(&listener, ".").await, "250 queued").await;
        service.wait_for(language, |email| email.language == language && email.status == EmailStatus::Sent).await;
    }
}

#[tokio::test]
async fn a_slow_acknowledgement_outlasts_the_lease_and_a_shutdown() {
    let (listener, url) = listen().await;
    let (service, shutdown) = (Service::new(&[ADA]).await, CancellationToken::new());
    for _ in 0..2 {
        service.write_to(service.user(ADA), Uuid::now_v7(), Language::English).await;
    }
    let delivery = service.deliver_until(&url, &shutdown);
    let mut peer = accept_until(&listener, ".").await;

    service.let_time_pass().await;
    eventually(Duration::from_secs(60), async || match service.due().await {
        0 => Ok(()),
        due => Err(format!("the lease is not renewed: {due} emails are due")),
    })
    .await;

    shutdown.cancel();
    reply(&mut peer, "250 queued").await;
    drop(peer);
    delivery.await.unwrap();
    let emails = service.emails().await;
    let sent: Vec<_> = emails.iter().filter(|email| email.status == EmailStatus::Sent).collect();
    assert!(matches!(sent[..], [email] if email.attempts == 1), "{emails:?}");
    assert_eq!(service.due().await, 1, "another process can send the second email at once");
}

#[tokio::test]
async fn a_shutdown_releases_an_email_that_the_server_has_not_received() {
    let (listener, url) = listen().await;
    let (service, shutdown) = (Service::new(&[ADA]).await, CancellationToken::new());
    service.write_to(service.user(ADA), Uuid::now_v7(), Language::English).await;
    let delivery = service.deliver_until(&url, &shutdown);
    let _silent = accept_until(&listener, "RCPT").await;
    shutdown.cancel();
    delivery.await.unwrap();
    assert_eq!((service.due().await, service.emails().await[0].attempts), (1, 0));
}

#[tokio::test]
async fn a_test_email_returns_the_error_of_the_server() {
    let (listener, url) = listen().await;
    let mailer = Mailer::new(config(&url), shop_settings::CurrentShop::from(shop_settings::Shop::default()));
    for (line, text, is_sent) in [("AUTH", "535 wrong password", false), (".", "250 queued", true)] {
        let server = async { reply(&mut accept_until(&listener, line).await, text).await };
        let (sent, ()) = tokio::join!(mailer.send_now(ADA, "Test email from your shop", "Hello"), server);
        assert_eq!(sent.is_ok(), is_sent, "{sent:?}");
        assert!(sent.err().is_none_or(|reason| reason.contains("wrong password")));
    }
}
