//! Email delivery tests, with a real database and SMTP server.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use database::{Database, Transaction};
use domain::UserId;
use include_dir::{Dir, include_dir};
use mail::{Dispatch, Due, Email, EmailFilter, EmailStatus, Language, Mail, MailConfig, Mailer, Recipient, Recipients};
use serde_json::json;
use service::jobs::Jobs;
use service::{Env, Error, async_methods};
use shop_settings::{CurrentShop, Seller, Shop};
use testkit::{FaultProxy, MailServer, TestDatabase, eventually, foundation_with};
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

mod overrides;
mod smtp;

const TABLE: &str = include_str!("../../services/orders/migrations/0017_mails.up.sql");
static TEMPLATES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/services/mail/templates");

fn config(url: &str) -> MailConfig {
    let env =
        Env::map([("SMTP_URL", url), ("MAIL_FROM", "Teahouse <tea@shop.test>"), ("SHOP_URL", "https://shop.test/")]);
    MailConfig::from_env(&env, &[&TEMPLATES]).unwrap().expect("SMTP_URL is set")
}

fn mailer(url: &str) -> Arc<Mailer> {
    let shop = CurrentShop::from(Shop::default());
    let mut config = config(url);
    config.lease_renewal = Duration::from_millis(500);
    Mailer::new(config, shop)
}

/// Email addresses of the open accounts.
struct Accounts(HashMap<UserId, &'static str>);

#[async_methods]
impl Recipients for Accounts {
    async fn recipient(&self, user: UserId) -> Result<Option<Recipient>, Error> {
        Ok(self.0.get(&user).map(|email| Recipient { email: (*email).to_owned(), name: "Ada".to_owned() }))
    }

    fn sends_reminders(&self) -> bool {
        true
    }

    /// Encloses one greeting for each guest in `encloses`.
    async fn dispatch(&self, email: &Due) -> Result<Dispatch, Error> {
        let guests = email.data["encloses"].as_array().into_iter().flatten();
        Ok(Dispatch::Send(
            guests.map(|guest| Due { data: json!({ mail::MUST_MENTION: guest }), ..email.clone() }).collect(),
        ))
    }
}

/// A service that sends emails to a fixed set of addresses.
struct Service {
    database: Database,
    accounts: Arc<Accounts>,
    _db: TestDatabase,
}

impl Service {
    async fn new(addresses: &[&'static str]) -> Service {
        let db = TestDatabase::reused(&[foundation_with("orders", "orders", TABLE)]).await;
        let accounts = addresses.iter().map(|address| (UserId::new(), *address)).collect();
        Service { database: db.database("orders", "orders"), accounts: Arc::new(Accounts(accounts)), _db: db }
    }

    fn user(&self, address: &str) -> UserId {
        *self.accounts.0.iter().find(|(_, email)| **email == address).expect("an account").0
    }

    async fn write_to(&self, user: UserId, occasion: Uuid, language: Language) {
        let mail = Mail::new("greeting", occasion, user, language, json!({ "guests": ["Bob"] }));
        self.database
            .write(move |tx| Box::pin(async move { Ok::<_, Error>(mail::record(tx, &[mail]).await?) }))
            .await
            .unwrap();
    }

    /// Starts delivery. Aborting the task simulates a crash.
    fn deliver(&self, url: &str) -> JoinHandle<()> {
        let (database, accounts) = (self.database.clone(), self.accounts.clone());
        let mailer = mailer(url);
        tokio::spawn(mail::deliver("orders", database, accounts, mailer, Jobs::new("orders", CancellationToken::new())))
    }

    async fn db(&self) -> Transaction {
        self.database.write_autocommit().await.unwrap()
    }

    async fn emails(&self) -> Vec<Email> {
        let db = self.db().await;
        mail::list(&db, &EmailFilter::default(), 100).await.unwrap()
    }

    async fn wait_for(&self, what: &str, is_so: impl Fn(&Email) -> bool) {
        let is_so = &is_so;
        eventually(Duration::from_secs(30), async || {
            let emails = self.emails().await;
            if emails.iter().any(is_so) { Ok(()) } else { Err(format!("{what}: {emails:?}")) }
        })
        .await;
    }

    /// Makes all emails due now, including deferred ones and those leased by a crashed process.
    async fn let_time_pass(&self) {
        self.db().await.execute("UPDATE mails SET next_attempt_at = now()", &[]).await.unwrap();
    }
}

#[tokio::test]
async fn an_email_is_sent_once_per_occasion_in_the_recipients_language() {
    let mut server = MailServer::start().await;
    let service = Service::new(&["ada@reader.test"]).await;
    let (ada, occasion) = (service.user("ada@reader.test"), Uuid::now_v7());
    service.write_to(ada, occasion, Language::English).await;
    service.write_to(ada, occasion, Language::English).await;
    service.write_to(ada, Uuid::now_v7(), Language::German).await;
    service.deliver(server.url());
    let email = server.next_email().await;
    assert_eq!((&*email.to, &*email.from), (&["ada@reader.test".to_owned()][..], "Teahouse <tea@shop.test>"));
    let text = "Hello Ada,\n\nBob comes, too:\nhttps://shop.test/guests\n";
    assert_eq!((&*email.subject, &*email.text), ("A greeting", text));
    assert!(email.html.contains(r#"<a href="https://shop.test/guests""#), "{}", email.html);

    let next = server.next_email().await;
    assert_eq!(next.subject, "Ein Gruß", "only the first email for the occasion is sent");
    assert!(next.text.starts_with("Guten Tag Ada,"), "{}", next.text);
    assert_eq!(next.connection, email.connection, "both use one connection");
    assert_ne!(next.message_id, email.message_id);

    service.wait_for("both are sent", |email| email.language == "de" && email.status == EmailStatus::Sent).await;
    service.write_to(ada, occasion, Language::English).await;
    assert!(
        service.emails().await.iter().all(|email| email.status == EmailStatus::Sent),
        "a later repeat queues no email"
    );
}

#[tokio::test]
async fn a_backlog_is_sent_once_over_several_connections_and_in_order_per_account() {
    let mut server = MailServer::start().await;
    let service = Service::new(&["ada@reader.test"]).await;
    for number in 0..100 {
        let (occasion, data) = (Uuid::now_v7(), json!({ "guests": [number] }));
        let mail = match number % 4 {
            0 => Mail::new("greeting", occasion, service.user("ada@reader.test"), Language::English, data),
            _ => Mail::to_address("greeting", occasion, "staff@reader.test", Language::English, data),
        };
        mail::record(&service.db().await, &[mail]).await.unwrap();
    }
    service.deliver(server.url());
    let (mut numbers, mut connections) = (Vec::<u32>::new(), HashMap::<u16, u32>::new());
    for _ in 0..100 {
        let email = server.next_email().await;
        numbers.push(email.text.split_whitespace().find_map(|word| word.parse().ok()).unwrap());
        *connections.entry(email.connection).or_default() += 1;
    }
    assert!(numbers.iter().filter(|number| *number % 4 == 0).is_sorted(), "{numbers:?}");
    numbers.sort_unstable();
    assert_eq!(numbers, Vec::from_iter(0..100));
    assert_eq!(connections.values().max(), Some(&10));
    eventually(Duration::from_secs(30), async || {
        let unsent = service.emails().await.into_iter().find(|email| email.status != EmailStatus::Sent);
        unsent.map_or(Ok(()), |email| Err(format!("{email:?}")))
    })
    .await;
}

#[tokio::test]
async fn an_email_follows_the_shop_settings() {
    let mut server = MailServer::start().await;
    let service = Service::new(&[]).await;
    let data = json!({ "guests": ["Bob"] });
    let mail = Mail::to_address("greeting", Uuid::now_v7(), "staff@reader.test", Language::German, data);
    mail::record(&service.db().await, &[mail]).await.unwrap();
    let env = Env::map([("SMTP_URL", server.url()), ("MAIL_FROM", "tea@shop.test"), ("SHOP_URL", "https://shop.test")]);
    let shop = CurrentShop::from(Shop {
        name: "Teahouse".to_owned(),
        logo_url: Some("/pictures/logo.png".to_owned()),
        accent_color: Some("#1f5c45".to_owned()),
        languages: vec![Language::English],
        seller: Seller { company: Some("Tea <&> Co".to_owned()), ..Seller::default() },
        ..Shop::default()
    });
    let mailer = Mailer::new(MailConfig::from_env(&env, &[&TEMPLATES]).unwrap().unwrap(), shop);
    let (database, accounts) = (service.database.clone(), service.accounts.clone());
    tokio::spawn(mail::deliver("orders", database, accounts, mailer, Jobs::new("orders", CancellationToken::new())));
    let email = server.next_email().await;
    assert_eq!((&*email.to, &*email.from), (&["staff@reader.test".to_owned()][..], "Teahouse <tea@shop.test>"));
    assert_eq!(email.subject, "A greeting", "the shop does not offer German");
    assert!(email.text.ends_with("\nTea <&> Co\n"), "{}", email.text);
    for expected in [r#"src="https://shop.test/pictures/logo.png?size=400""#, "color: #1f5c45", "Tea &lt;&amp;&gt; Co"]
    {
        assert!(email.html.contains(expected), "{expected} is missing in {}", email.html);
    }
}

#[tokio::test]
async fn emails_wait_while_the_server_is_unreachable() {
    let mut server = MailServer::start().await;
    let proxy = FaultProxy::of_url(server.url()).await;
    proxy.cut();
    let service = Service::new(&["ada@reader.test"]).await;
    service.deliver(&proxy.rewrite(server.url()));
    service.write_to(service.user("ada@reader.test"), Uuid::now_v7(), Language::English).await;
    service.wait_for("it was tried", |email| email.last_error.is_some()).await;
    let [email] = &service.emails().await[..] else { panic!("expected one email") };
    assert_eq!((email.status, email.attempts), (EmailStatus::Pending, 0), "an outage is not an attempt");

    proxy.pass();
    service.let_time_pass().await;
    assert_eq!(server.next_email().await.subject, "A greeting");
    service.wait_for("it is sent", |email| email.status == EmailStatus::Sent).await;
}

#[tokio::test]
async fn a_rejected_email_fails_alone_and_an_operator_can_retry_it() {
    let mut server = MailServer::start().await;
    let service = Service::new(&["nobody@reader.test", "later@reader.test", "ada@reader.test"]).await;
    service.write_to(UserId::new(), Uuid::now_v7(), Language::English).await;
    for address in ["nobody@reader.test", "later@reader.test", "ada@reader.test"] {
        service.write_to(service.user(address), Uuid::now_v7(), Language::English).await;
    }
    service.deliver(server.url());
    assert_eq!(server.next_email().await.to, ["ada@reader.test"]);
    service.wait_for("it is sent", |email| email.status == EmailStatus::Sent).await;
    let emails = service.emails().await;
    assert_eq!(emails.len(), 3, "the email to a closed account is deleted: {emails:?}");
    let of = |address| emails.iter().find(|email| email.user_id == service.user(address)).unwrap();
    let refused = of("nobody@reader.test");
    assert_eq!((refused.status, refused.attempts), (EmailStatus::Failed, 1));
    let text = refused.last_error.as_deref().unwrap();
    assert!(text.contains("no such mailbox") && !text.contains("nobody@"), "{text}");
    assert_eq!(of("later@reader.test").status, EmailStatus::Pending);
    service.let_time_pass().await;
    assert_eq!(server.next_email().await.to, ["later@reader.test"]);

    let id = refused.id;
    let retried = service.database.write(move |tx| {
        let operator = database::audit::Operator { actor: "shell:ada".to_owned(), reason: None };
        Box::pin(async move { mail::retry(tx, &operator, None).await })
    });
    assert_eq!(retried.await.unwrap(), [id]);
    service.wait_for("it is tried again", |email| email.id == id && email.status == EmailStatus::Failed).await;
}

#[tokio::test]
async fn an_email_resent_after_a_crash_has_the_same_message_id() {
    let mut server = MailServer::start().await;
    let service = Service::new(&["silence@reader.test"]).await;
    let first = service.deliver(server.url());
    service.write_to(service.user("silence@reader.test"), Uuid::now_v7(), Language::English).await;
    let taken = server.next_email().await;
    first.abort();
    assert_eq!(service.emails().await[0].status, EmailStatus::Pending, "the delivery was not recorded");

    service.deliver(server.url());
    service.let_time_pass().await;
    let copy = server.next_email().await;
    assert_eq!(copy.message_id, taken.message_id);
    service.wait_for("the delivery is recorded", |email| email.status == EmailStatus::Sent).await;
}

#[tokio::test]
async fn statements_fit_the_table() {
    let service = Service::new(&[]).await;
    testkit::prepare_all(&service.database, &mail::statements()).await;
}

#[tokio::test]
async fn an_outage_is_a_problem_until_a_new_server_takes_the_waiting_emails() {
    let (service, mut server) = (Service::new(&["ada@example.com"]).await, MailServer::start().await);
    // This server offers no encryption.
    let mailer = mailer(&format!("{}?tls=required", server.url()));
    let (database, accounts) = (service.database.clone(), service.accounts.clone());
    tokio::spawn(mail::deliver(
        "orders",
        database,
        accounts,
        mailer.clone(),
        Jobs::new("orders", CancellationToken::new()),
    ));
    let until_problem_is = async |expected: bool| {
        eventually(Duration::from_secs(20), || async {
            let problem = mailer.problem(&service.database).await.unwrap();
            if problem.is_some() == expected { Ok(()) } else { Err(format!("{problem:?}")) }
        })
        .await;
    };
    service.write_to(service.user("ada@example.com"), Uuid::new_v4(), Language::English).await;
    until_problem_is(true).await;
    let expire = "UPDATE mails SET failed_at = now()";
    service.database.write_autocommit().await.unwrap().execute(expire, &[]).await.unwrap();
    until_problem_is(true).await;

    let working = config(server.url());
    assert_eq!(
        working.check_sender("nobody@example.com").await,
        Ok(()),
        "an unknown recipient is no fault of the shop"
    );
    mailer.set(Some(working));
    assert_eq!(server.next_email().await.to, ["ada@example.com"]);
    until_problem_is(false).await;
}
