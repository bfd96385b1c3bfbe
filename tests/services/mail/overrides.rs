//! Tests of template overrides (`MAIL_TEMPLATES`).

use std::fs;

use super::*;
use service::jobs::Jobs;

fn config_with(url: &str, files: &[(&str, &str)]) -> Result<MailConfig, String> {
    let folder = std::env::temp_dir().join(format!("templates-{}", Uuid::new_v4()));
    fs::create_dir(&folder).unwrap();
    for (name, text) in files {
        fs::write(folder.join(name), text).unwrap();
    }
    let env = Env::map([
        ("SMTP_URL", url),
        ("MAIL_FROM", "tea@shop.test"),
        ("SHOP_URL", "https://shop.test"),
        ("MAIL_TEMPLATES", folder.to_str().unwrap()),
    ]);
    let loaded = MailConfig::from_env(&env, &[&TEMPLATES]).map(Option::unwrap).map_err(|error| error.to_string());
    fs::remove_dir_all(&folder).unwrap();
    loaded
}

#[test]
fn an_invalid_template_is_refused_at_startup() {
    for (name, text, reason) in [
        ("greeting.de.txt", "Gruß\n\n{% if guests %}\n", "greeting.de.txt, line 3: "),
        ("greeting.de.txt", "Gruß\nHallo,\n{{ guest }}\n", "greeting.de.txt, line 3: "),
        ("greeting.de.txt", "Gruß\nHallo\n{{ guests | money }}\n", "greeting.de.txt, line 3: "),
        ("greeting.en.txt", "Only a subject", "greeting.en.txt"),
        ("greeting.en.txt", "Hi\n{{ button('Go', '/cart') }}", "button needs an http or https URL"),
        ("letter.html", "{{ words }}", "letter.html, line 1: "),
        ("greetings.de.txt", "Gruß\nHallo", "unknown template greetings.de.txt; expected one of greeting.de.txt"),
    ] {
        let error = config_with("smtp://127.0.0.1:25", &[(name, text)]).map(drop).expect_err(name);
        assert!(error.starts_with("MAIL_TEMPLATES=") && error.contains(reason), "{error}");
    }
}

#[tokio::test]
async fn an_email_is_not_enclosed_if_the_shop_rewords_it_or_the_text_leaves_it_out() {
    let service = Service::new(&["ada@reader.test"]).await;
    let (ada, data) = (service.user("ada@reader.test"), json!({ "guests": ["Bob"], "encloses": ["Bob", "Eve"] }));
    let emails =
        [Language::English, Language::German].map(|it| Mail::new("greeting", Uuid::now_v7(), ada, it, data.clone()));
    mail::record(&service.db().await, &emails).await.unwrap();
    let unchanged = include_str!("templates/en/greeting.en.txt");
    let _server =
        deliver_with(&service, &[("greeting.en.txt", unchanged), ("greeting.de.txt", "Gruß\nBob, Eve")]).await;
    let sent = "SELECT jsonb_path_query_array(data, '$.enclosed[*].data.must_mention')::text FROM mails
        WHERE sent_at IS NOT NULL ORDER BY language";
    eventually(Duration::from_secs(30), async || {
        let enclosed: Vec<String> =
            service.db().await.query(sent, &[]).await.unwrap().iter().map(|row| row.get(0)).collect();
        if enclosed == ["[]", r#"["Bob"]"#] { Ok(()) } else { Err(format!("{enclosed:?}")) }
    })
    .await;
}

#[tokio::test]
async fn a_shop_can_override_or_disable_single_templates() {
    let greet_twice = async |files: &[(&str, &str)]| {
        let service = Service::new(&["ada@reader.test"]).await;
        for language in [Language::German, Language::English] {
            service.write_to(service.user("ada@reader.test"), Uuid::now_v7(), language).await;
        }
        (deliver_with(&service, files).await, service)
    };
    let own = [("greeting.de.txt", "Gruß\nHallo {{ recipient }}"), ("letter.html", "<h1>{{ subject }}</h1>")];
    let (mut server, _service) = greet_twice(&own).await;
    let (german, english) = (server.next_email().await, server.next_email().await);
    assert_eq!((&*german.subject, german.text.trim(), german.html.trim()), ("Gruß", "Hallo Ada", "<h1>Gruß</h1>"));
    assert!(english.text.starts_with("Hello Ada,"), "{}", english.text);
    assert_eq!(english.html.trim(), "<h1>A greeting</h1>");

    let (mut server, service) = greet_twice(&[("greeting.de.txt", "")]).await;
    assert_eq!(server.next_email().await.subject, "A greeting", "the German email would have come first");
    eventually(Duration::from_secs(30), async || match &service.emails().await[..] {
        [only] if only.language == "en" => Ok(()),
        emails => Err(format!("the disabled email is still queued: {emails:?}")),
    })
    .await;
}

/// Delivers the service's emails with these templates, to the returned server.
async fn deliver_with(service: &Service, files: &[(&str, &str)]) -> MailServer {
    let (server, shop) = (MailServer::start().await, CurrentShop::from(shop_settings::Shop::default()));
    let mailer = Mailer::new(config_with(server.url(), files).unwrap(), shop);
    let (database, accounts) = (service.database.clone(), service.accounts.clone());
    tokio::spawn(mail::deliver("orders", database, accounts, mailer, Jobs::new("orders", CancellationToken::new())));
    server
}

/// Sends the greeting with these templates and this data.
async fn receive(files: &[(&str, &str)], data: serde_json::Value) -> testkit::ReceivedEmail {
    let service = Service::new(&[]).await;
    let mail = Mail::to_address("greeting", Uuid::now_v7(), "ada@reader.test", Language::English, data);
    mail::record(&service.db().await, &[mail]).await.unwrap();
    deliver_with(&service, files).await.next_email().await
}

const ELEMENTS: (&str, &str) = (
    "greeting.en.txt",
    "Hi\n{{ heading('Items') }}\n{{ item_row('Tea', 2, '/pictures/a.webp', '€4') }}\n{{ detail('loose') }}\n\
     {{ item_row('Cup', 1, '/images/b.svg') }}\n{{ total_row('Total', '€9') }}\n\n{{ button('Go', shop_url) }}",
);

#[tokio::test]
async fn elements_appear_in_both_parts() {
    let email = receive(&[ELEMENTS], json!({})).await;
    assert_eq!(email.text, "Items:\n2 × Tea: €4\n(loose)\n1 × Cup\nTotal: €9\n\nGo:\nhttps://shop.test\n");
    for expected in [
        r#"<img src="https://shop.test/pictures/a.webp?size=200""#,
        r#"background="https://shop.test/images/b.svg""#,
        ">loose</div>",
        ">€9</td>",
        ">Go</a>",
    ] {
        assert!(email.html.contains(expected), "{expected} is missing in {}", email.html);
    }
}

#[tokio::test]
async fn a_layout_that_reads_only_paragraphs_shows_elements_as_text() {
    let layout = "{% for lines in paragraphs %}<p>{% for line in lines %}\
                  {% if line.is_link %}<a>{% endif %}{{ line.text }}|{% endfor %}{% endfor %}";
    let html = receive(&[ELEMENTS, ("letter.html", layout)], json!({})).await.html;
    assert_eq!(html.trim(), "<p>Items:|2 × Tea: €4|(loose)|1 × Cup|Total: €9|<p>Go:|<a>https://shop.test|");
}

#[tokio::test]
async fn the_text_of_users_becomes_no_markup_link_or_button() {
    let template = "Hi\n{% for guest in guests %}\n{{ guest }}\n{{ row(guest, guest) }}\n{{ quote(guest | defang) }}\n\
                    {% endfor %}\nhttps://help.test\n{{ instructions or '' }}";
    let button = json!({"kind": "button", "text": "Pay", "url": "https://other.test", "details": []});
    let guests = ["https://other.test", "<a href=\"x\">", &format!("\u{1e}{button}\u{1e}"), "."];
    let data = json!({ "guests": guests, "instructions": "https://label.test" });
    let email = receive(&[("greeting.en.txt", template)], data).await;
    let links: Vec<_> = email.html.split("<a ").skip(1).filter_map(|rest| rest.split('"').nth(1)).collect();
    assert_eq!(links, ["https://help.test", "https://label.test"]);
    assert!(
        email.text.contains("\n> https[:]//other[.]test\n") && email.text.contains("\n.\n.: .\n"),
        "{}",
        email.text
    );
}
