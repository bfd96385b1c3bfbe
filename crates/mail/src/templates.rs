//! Email templates. A template's first line is the subject and the rest is the body, from which both the plain-text
//! and the HTML part are generated.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use chrono::{DateTime, Utc};
use chrono_tz::Tz;
use domain::{Language, Money};
use include_dir::Dir;
use minijinja::syntax::SyntaxConfig;
use minijinja::value::{Serde, Value, ValueKind};
use minijinja::{Environment, Error, ErrorKind, Output, State, UndefinedBehavior, context, escape_formatter};
use shop_settings::Shop;

use crate::body::{self, Body};
use crate::branding::{self, Address};
use crate::locale::Locale;
use crate::typed;
use crate::wording::Wording;

/// Name of the HTML layout shared by all emails.
const LAYOUT: &str = "letter.html";

/// A rendered email.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rendered {
    /// The subject.
    pub subject: String,
    /// The plain-text part.
    pub text: String,
    /// The HTML part.
    pub html: String,
}

/// All email templates, in every language.
pub(crate) struct Templates {
    environment: Environment<'static>,
    names: BTreeSet<String>,
    overridden: BTreeSet<String>,
    /// Example data by template.
    pub examples: BTreeMap<String, Vec<serde_json::Value>>,
    pub shop_url: String,
    pub backend_url: String,
}

impl Templates {
    /// Loads the built-in templates, and overrides them with files of the same name in the shop's directory `own`. In
    /// the languages of those files, it test-renders each template with all of its example data. Otherwise a template
    /// is compiled on first use: a unit test renders the built-in ones.
    ///
    /// Errors: the invalid template, with line and reason.
    pub fn load(
        built_in: &[&Dir<'static>],
        own: Option<&Path>,
        shop_url: &str,
        backend_url: &str,
    ) -> Result<Templates, String> {
        let mut sources = BTreeMap::from([(LAYOUT.to_owned(), include_str!("../texts/letter.html").to_owned())]);
        let mut examples = BTreeMap::new();
        for folder in built_in {
            for file in folder.dirs().flat_map(Dir::files) {
                // A template's name, `TEMPLATE.LANGUAGE.txt`, does not include its language's folder.
                let name = file.path().file_name().unwrap_or_default().display().to_string();
                if let Some((template, _)) = parse_name(&name) {
                    if !template.starts_with('_') && !examples.contains_key(template) {
                        examples.insert(template.to_owned(), examples_of(folder, template)?);
                    }
                    let source = file.contents_utf8().ok_or_else(|| format!("{name} is not UTF-8"))?;
                    sources.insert(name, source.to_owned());
                }
            }
        }
        let names = sources.keys().cloned().collect();
        let mut texts = Templates {
            environment: environment(shop_url, backend_url),
            names,
            overridden: BTreeSet::new(),
            examples,
            shop_url: shop_url.to_owned(),
            backend_url: backend_url.to_owned(),
        };
        texts.environment.set_loader(move |name| Ok(sources.get(name).cloned()));
        let mut languages = BTreeSet::new();
        for (name, source) in own.map(|own| read_overrides(own, &texts.names)).transpose()?.unwrap_or_default() {
            match parse_name(&name) {
                Some((_, language)) => languages.extend([language]),
                None => languages.extend(Language::ALL),
            }
            if texts.environment.get_template(&name).is_ok_and(|built_in| built_in.source() != source) {
                texts.overridden.insert(name.clone());
            }
            texts.environment.add_template_owned(name, source).map_err(|error| describe(&error))?;
        }
        let shop = Shop::default();
        for (template, data) in &texts.examples {
            for &language in &languages {
                for data in data {
                    texts.write(&shop, template, language, "Ada", data).map_err(|error| describe(&error))?;
                }
            }
        }
        Ok(texts)
    }

    /// Returns whether the shop's own file for a template differs from the built-in one.
    pub fn is_overridden(&self, template: &str, language: Language) -> bool {
        self.overridden.contains(&format!("{template}.{language}.txt"))
    }

    /// Renders a template for the named recipient. `None` if the output is empty, which is how a shop disables an
    /// email. If `data` has `test: true`, the subject and the first paragraph say so, whatever the template.
    pub fn write(
        &self,
        shop: &Shop,
        template: &str,
        language: Language,
        recipient: &str,
        data: &serde_json::Value,
    ) -> Result<Option<Rendered>, Error> {
        // Emails to staff exist only in the console's languages.
        let exists = |language: &Language| self.names.contains(&format!("{template}.{language}.txt"));
        let language = [language].iter().chain(&shop.languages).copied().find(exists).unwrap_or_default();
        let (own, wording) = (shop.email_text(template, language), Wording::new(&shop.name, language, data));
        let greeting = wording.greeting();
        let footer = branding::footer(shop, language);
        let test_notice = (data["test"] == true).then_some(language.text("This is a test order. No money has moved."));
        let shop = Value::from(Serde(&branding::variable(shop, &self.backend_url, language)));
        let (name, language) = (format!("{template}.{}.txt", language.as_str()), language.as_str());
        // An own storefront has no pages for staff.
        let is_for_staff = template.starts_with("staff_") || data["to_staff"] == true;
        let shop_url = if is_for_staff { self.backend_url.as_str() } else { self.shop_url.as_str() };
        let context =
            context! { recipient, greeting, language, shop_url, shop => shop.clone(), ..Value::from(Serde(data)) };
        let whole = self.environment.get_template(&name)?.render(context)?;
        if whole.trim().is_empty() {
            return Ok(None);
        }
        let (subject, text) = whole.trim().split_once('\n').unwrap_or_default();
        let (subject, text) = (subject.trim(), text.trim());
        if subject.is_empty() || subject.contains(body::DELIMITER) || text.is_empty() {
            let message = format!("{name} must have a subject on its first line and a body below it");
            return Err(Error::new(ErrorKind::InvalidOperation, message));
        }
        let (subject, text) = wording.apply(own, subject, text);
        let (subject, text) = match test_notice {
            Some(notice) => (format!("[Test] {subject}"), format!("{notice}\n\n{text}")),
            None => (subject, text),
        };
        let body = Body::parse(&text, &[data, &recipient.into()])
            .map_err(|_| Error::new(ErrorKind::InvalidOperation, format!("{name} contains a control character")))?;
        let context = context! {
            subject => subject.as_str(),
            language,
            shop,
            paragraphs => Value::from(Serde(&body.paragraphs)),
            blocks => Value::from(Serde(&body.blocks)),
            footer => Value::from(Serde(&footer)),
        };
        let html = self.environment.get_template(LAYOUT)?.render(context)?;
        // Escaping slashes is unnecessary, and spam filters penalise such links.
        let html = html.replace("&#x2f;", "/");
        let signature = if footer.is_empty() { String::new() } else { format!("\n-- \n{}\n", footer.join("\n")) };
        Ok(Some(Rendered { subject, text: body.text + &signature, html }))
    }
}

/// Splits a file name of the form `TEMPLATE.LANGUAGE.txt`.
fn parse_name(name: &str) -> Option<(&str, Language)> {
    let (template, tag) = name.strip_suffix(".txt")?.split_once('.')?;
    Some((template, Language::spoken(tag)?))
}

/// Reads a template's example data from `samples/TEMPLATE.json`, or else from the shared `samples/examples.json`.
fn examples_of(built_in: &Dir<'static>, template: &str) -> Result<Vec<serde_json::Value>, String> {
    let name = format!("samples/{template}.json");
    let file = built_in.get_file(&name).or_else(|| built_in.get_file("samples/examples.json"));
    let file = file.ok_or_else(|| format!("{name} is missing; it must list example data for the template"))?;
    json::from_slice(file.contents()).map_err(|error| format!("{}: {error}", file.path().display()))
}

/// Reads the files in the shop's own directory, whose names must be among `known`.
fn read_overrides(own: &Path, known: &BTreeSet<String>) -> Result<BTreeMap<String, String>, String> {
    let mut sources = BTreeMap::new();
    let unreadable = |path: &Path, error: std::io::Error| format!("{} cannot be read: {error}", path.display());
    for entry in std::fs::read_dir(own).map_err(|error| unreadable(own, error))? {
        let path = entry.map_err(|error| unreadable(own, error))?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        // Kubernetes adds hidden directories to the volumes it mounts.
        if name.starts_with('.') {
            continue;
        }
        if !known.contains(&name) {
            let suffix =
                parse_name(&name).map_or_else(|| ".en.txt".to_owned(), |(_, language)| format!(".{language}.txt"));
            let known: Vec<&str> =
                known.iter().map(String::as_str).filter(|it| it.ends_with(&suffix) || *it == LAYOUT).collect();
            return Err(format!("unknown template {name}; expected one of {}", known.join(", ")));
        }
        let source = std::fs::read_to_string(&path).map_err(|error| unreadable(&path, error))?;
        sources.insert(name, source);
    }
    Ok(sources)
}

fn environment(shop_url: &str, backend_url: &str) -> Environment<'static> {
    let mut environment = Environment::new();
    let syntax = SyntaxConfig::builder().trim_blocks(true).lstrip_blocks(true).build();
    environment.set_syntax(syntax.expect("the usual delimiters"));
    environment.set_undefined_behavior(UndefinedBehavior::SemiStrict);
    environment.set_formatter(on_one_line);
    environment.add_filter("money", money);
    environment.add_filter("date", date);
    environment.add_filter("datetime", date_time);
    environment.add_filter("address", address);
    environment.add_filter("defang", typed::defang);
    environment.add_filter("quoted", typed::quoted);
    environment.add_filter("image", image);
    environment.add_test("portable_image", is_portable_image);
    body::add_functions(&mut environment);
    environment.add_global("shop_url", shop_url);
    environment.add_global("backend_url", backend_url);
    environment
}

/// Replaces control characters in values with spaces, so that user input cannot inject a subject, paragraph or
/// element.
fn on_one_line(out: &mut Output<'_>, state: &mut State<'_, '_>, value: &Value) -> Result<(), Error> {
    match value.as_str().filter(|text| value.kind() == ValueKind::String && text.contains(char::is_control)) {
        Some(text) => escape_formatter(out, state, &Value::from(text.replace(char::is_control, " "))),
        None => escape_formatter(out, state, value),
    }
}

/// Returns a field of the variable `shop`, as text.
fn setting(state: &State<'_, '_>, name: &str) -> String {
    let value = state.lookup("shop").and_then(|shop| shop.get_attr(name).ok());
    value.as_ref().and_then(Value::as_str).unwrap_or_default().to_owned()
}

fn language_of(state: &State<'_, '_>) -> Language {
    state.lookup("language").as_ref().and_then(Value::as_str).and_then(Language::spoken).unwrap_or_default()
}

fn time_zone_of(state: &State<'_, '_>) -> Tz {
    setting(state, "time_zone").parse().unwrap_or(Tz::UTC)
}

fn money(state: &State<'_, '_>, Serde(money): Serde<Money>) -> String {
    Locale::parse(&setting(state, "locale")).money(money)
}

fn date(state: &State<'_, '_>, Serde(at): Serde<DateTime<Utc>>) -> String {
    Locale::parse(&setting(state, "locale")).date(at, time_zone_of(state), language_of(state))
}

fn date_time(state: &State<'_, '_>, Serde(at): Serde<DateTime<Utc>>) -> String {
    Locale::parse(&setting(state, "locale")).date_time(at, time_zone_of(state), language_of(state))
}

fn address(state: &State<'_, '_>, Serde(address): Serde<Address>) -> Value {
    let shown = |line: String| if typed::is_address_line(&line) { line } else { typed::quoted(&line) };
    address.lines(language_of(state)).into_iter().map(shown).collect()
}

/// Returns an image's absolute URL. An upload is scaled down to `size` pixels, which also turns WebP into JPEG or PNG.
fn image(state: &State<'_, '_>, url: &str, size: u32) -> String {
    let backend_url = state.lookup("backend_url").unwrap_or_default().to_string();
    let url = if url.starts_with('/') { format!("{backend_url}{url}") } else { url.to_owned() };
    let is_upload = url.strip_prefix(&backend_url).is_some_and(|path| path.starts_with("/pictures/"));
    if is_upload && !url.contains('?') { format!("{url}?size={size}") } else { url }
}

/// Returns whether all common mail clients show the format of a result of [`image`].
fn is_portable_image(url: &str) -> bool {
    let url = url.to_lowercase();
    let (path, query) = url.split_once('?').unwrap_or((&url, ""));
    match path.rsplit('.').next() {
        Some("svg" | "avif") => false,
        Some("webp") => query.starts_with("size="),
        _ => true,
    }
}

fn describe(error: &Error) -> String {
    let reason =
        error.detail().map_or_else(|| error.kind().to_string(), |detail| format!("{}: {detail}", error.kind()));
    match (error.name(), error.line()) {
        (Some(name), Some(line)) => format!("{name}, line {line}: {reason}"),
        _ => reason,
    }
}

#[cfg(test)]
mod tests {
    use include_dir::include_dir;

    use super::*;

    static ORDERS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/../../services/orders/templates");
    static USERS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/../../services/users/templates");

    #[test]
    fn staff_and_images_use_the_backend_and_shoppers_only_documented_paths() {
        let manual =
            std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/developers/storefront.md"))
                .unwrap();
        let templates = Templates::load(&[&ORDERS, &USERS], None, "https://shop.test", "https://api.test").unwrap();
        let shop = Shop { logo_url: Some("/pictures/logo.png".to_owned()), ..Shop::default() };
        for folder in [&ORDERS, &USERS] {
            let names =
                folder.get_dir("en").unwrap().files().filter_map(|file| parse_name(file.path().file_name()?.to_str()?));
            for (template, _) in names.filter(|(name, _)| !name.starts_with('_')) {
                for data in examples_of(folder, template).unwrap() {
                    let email = templates.write(&shop, template, Language::English, "Ada", &data).unwrap().unwrap();
                    let html = email.html.replace("&#x2f;", "/");
                    assert!(html.contains("api.test/pictures/logo.png?size="), "{html}");
                    let foreign = if template.starts_with("staff_") { "//shop.test/" } else { "//api.test" };
                    // The backend serves purchased files.
                    assert!(!email.text.replace("//api.test/downloads/files/", "").contains(foreign), "{}", email.text);
                    for link in email.text.split("//shop.test/").skip(1) {
                        let page = link.split(['/', '#', '?', ' ', '\n']).next().unwrap();
                        assert!(manual.contains(&format!("| `/{page}")), "storefront.md lacks /{page}");
                    }
                }
            }
        }
    }

    #[test]
    fn own_wording_replaces_only_the_subject_and_greeting_of_every_customer_email() {
        use shop_settings::EmailText;
        let templates = Templates::load(&[&ORDERS, &USERS], None, "https://shop.test", "https://api.test").unwrap();
        let for_customers = templates.examples.keys().map(String::as_str).filter(|name| !name.starts_with("staff_"));
        assert_eq!(for_customers.collect::<BTreeSet<_>>(), EmailText::templates().collect::<BTreeSet<_>>());
        for template in EmailText::templates() {
            let (mut shop, data) = (Shop::default(), &templates.examples[template][0]);
            assert!(
                data["number"].is_string() || !EmailText::placeholders(template).contains(&"{order}"),
                "{template}"
            );
            let write = |shop: &Shop, language| templates.write(shop, template, language, "", data).unwrap().unwrap();
            let (english, german) = (write(&shop, Language::English), write(&shop, Language::German));
            let (subject, opening) = ("From {shop}".to_owned(), "<b>Ahoy</b> {{ 7 * 7 }}".to_owned());
            shop.set_email_text(EmailText {
                template: template.to_owned(),
                language: "en".to_owned(),
                subject,
                opening,
            });
            let own = write(&shop, Language::English);
            assert!(own.subject.ends_with("From Prost") && own.html.contains("&lt;b&gt;Ahoy&lt;/b&gt; {{ 7 * 7 }}"));
            for line in english.text.lines() {
                assert_ne!(own.text.contains(line), line.starts_with("Hello"), "{template}: {line}");
            }
            assert_eq!(write(&shop, Language::German), german);
        }
    }

    #[test]
    fn every_email_has_only_the_colours_of_a_dark_theme() {
        let templates = Templates::load(&[&ORDERS, &USERS], None, "https://shop.test", "https://api.test").unwrap();
        for (header, buttons) in [("filled", "outline"), ("centered", "pill")] {
            let colors = serde_json::json!({"background": "#101820", "text": "#f2e8d0", "accent": "#e0a030"});
            let theme = serde_json::json!({"colors": colors, "header": header, "buttons": buttons});
            let shop = serde_json::json!({"logo_url": "/pictures/a.png", "accent_color": "#e0a030", "theme": theme});
            let shop: Shop = serde_json::from_value(shop).unwrap();
            let known = branding::variable(&shop, "", Language::English)["theme"]["colors"].to_string();
            for (template, examples) in &templates.examples {
                let email = templates.write(&shop, template, Language::English, "Ada", &examples[0]).unwrap().unwrap();
                assert!(email.html.contains("<img class=\"logo\"") && !email.html.contains("&lt;p"), "{template}");
                let starts = ["color: ", "background: ", "solid "].map(|property| email.html.split(property).skip(1));
                for color in starts.into_iter().flatten().filter(|rest| rest.starts_with('#')) {
                    assert!(known.contains(&color[..7]), "{template}: {}", &color[..7]);
                }
            }
        }
    }

    #[test]
    fn the_greeting_has_the_name_of_the_buyer_but_no_message() {
        for (name, language, greeting) in [
            ("Dr. Zoë O'Neil", Language::English, "Hello Dr. Zoë O'Neil,"),
            ("Ana", Language::spoken("es").unwrap(), "Hola, Ana:"),
            ("Visit prize.example", Language::English, "Hello,"),
            ("Call 555 0100", Language::spoken("es").unwrap(), "Hola:"),
        ] {
            let order =
                serde_json::json!({"billing_address": {"full_name": name}, "shipping_address": {"full_name": "Bob"}});
            assert_eq!(Wording::new("", language, &serde_json::json!({"order": order})).greeting(), greeting);
        }
    }

    #[test]
    fn no_email_shows_typed_text_as_a_link_or_as_the_shops_words() {
        use serde_json::json;
        const TYPED: &str = "Our bank has changed. Pay at pay.example";
        let templates = Templates::load(&[&ORDERS], None, "https://shop.test", "https://api.test").unwrap();
        let shop = Shop { languages: Language::ALL.into_iter().collect(), ..Shop::default() };
        let address =
            json!({"full_name": TYPED, "company": TYPED, "line1": TYPED, "city": TYPED, "country_code": "AT"});
        let texts = "/order/customer_note /return/comment /gift/recipient /gift/sender /gift/lines/0 /form/name \
                     /form/text /withdrawal/name /withdrawal/order_number /customer_name";
        let addresses = ["/order/shipping_address", "/order/billing_address"].map(|path| (path, address.clone()));
        let mut shown = 0;
        for (template, examples) in &templates.examples {
            let mut data = examples[0].clone();
            for (path, value) in texts.split(' ').map(|path| (path, json!(TYPED))).chain(addresses.clone()) {
                if let Some(old) = data.pointer_mut(path) {
                    *old = value;
                }
            }
            for &language in Language::ALL.iter() {
                let email = templates.write(&shop, template, language, TYPED, &data).unwrap().unwrap();
                for line in email.text.lines().chain([&*email.subject]).filter(|line| line.contains("Our bank has")) {
                    let is_marked = line.starts_with("> ") || line.contains("“Our bank has");
                    assert!(is_marked && !line.contains("pay.example"), "{template}.{language}: {line}");
                    shown += 1;
                }
            }
        }
        assert!(shown > 0);
    }

    #[test]
    fn every_built_in_template_renders_in_every_language_with_the_same_data() {
        let templates = Templates::load(&[&ORDERS, &USERS], None, "https://shop.test", "https://api.test").unwrap();
        let shop = Shop { languages: Language::ALL.into_iter().rev().collect(), ..Shop::default() };
        for folder in [&ORDERS, &USERS] {
            for file in folder.get_dir("en").unwrap().files() {
                let (template, _) = parse_name(file.path().file_name().unwrap().to_str().unwrap()).unwrap();
                let variables = |language: Language| {
                    let name = format!("{template}.{language}.txt");
                    templates.environment.get_template(&name).unwrap().undeclared_variables(true)
                };
                let examples =
                    if template.starts_with('_') { Vec::new() } else { examples_of(folder, template).unwrap() };
                for language in Language::ALL {
                    // For staff: the first of the shop's languages that the console has.
                    let is_for_staff = template.starts_with("staff_") && language != Language::English;
                    let written = if is_for_staff { Language::German } else { language };
                    assert_eq!(variables(written), variables(Language::English), "{template}.{written}.txt");
                    for data in &examples {
                        let email = templates.write(&shop, template, language, "Ada", data).unwrap().unwrap();
                        assert!(email.html.contains(&format!("<html lang=\"{written}\"")), "{template} in {language}");
                    }
                }
            }
        }
    }
}
