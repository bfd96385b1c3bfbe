//! Tests of template overrides (`MAIL_TEMPLATES`).

use std::fs;

use super::*;

fn load(files: &[(&str, &str)]) -> Result<(), String> {
    let folder = std::env::temp_dir().join(format!("templates-{}", Uuid::new_v4()));
    fs::create_dir(&folder).unwrap();
    for (name, text) in files {
        fs::write(folder.join(name), text).unwrap();
    }
    let env = Env::map([
        ("SMTP_URL", "smtp://127.0.0.1:25"),
        ("MAIL_FROM", "tea@shop.test"),
        ("SHOP_URL", "https://shop.test"),
        ("MAIL_TEMPLATES", folder.to_str().unwrap()),
    ]);
    let loaded = MailConfig::from_env(&env, &[&TEMPLATES]).map(drop).map_err(|error| error.to_string());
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
        ("letter.html", "{{ words }}", "letter.html, line 1: "),
        ("greetings.de.txt", "Gruß\nHallo", "unknown template greetings.de.txt; expected one of greeting.de.txt"),
    ] {
        let error = load(&[(name, text)]).expect_err(name);
        assert!(error.starts_with("MAIL_TEMPLATES=") && error.contains(reason), "{error}");
    }
}

#[test]
fn a_shop_can_override_or_disable_single_templates() {
    load(&[("greeting.de.txt", "Gruß\nHallo {{ recipient }}"), ("letter.html", "{{ subject }}")]).unwrap();
    load(&[("greeting.de.txt", "")]).unwrap();
    load(&[]).unwrap();
}
