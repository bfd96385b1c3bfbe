//! Tests of the XML and PDF, with the official Factur-X rules as an independent check.

mod samples;

use std::fs;
use std::path::Path;

use invoice::{Invoice, Logo, Party, Renderer, xml};
use serde_json::{Value, json};
use servers::{Progress, install::python};

/// The first folder that has a package wins, so factur-x comes after its pinned dependencies.
const PACKAGES: [&str; 4] = ["lxml==6.2.1", "pypdf==7.4.2", "saxonche==13.1.1", "factur-x==7.10"];
const RANDOM_ORDERS: u64 = 60;

/// Runs `validate.py` on a folder, after installing its packages from PyPI if needed.
async fn validate(folder: &Path) -> Value {
    let progress = Progress::new(|step| eprintln!("{step}"));
    let mut packages = Vec::new();
    for requirement in PACKAGES {
        packages.push(python::package("the Factur-X validator", requirement, &progress).await.unwrap());
    }
    let mut python = tokio::process::Command::new("python3");
    python.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/infrastructure/invoice/validate.py")).arg(folder);
    let output = python.env("PYTHONPATH", std::env::join_paths(packages).unwrap()).output().await.unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).unwrap()
}

/// A German invoice that release 0.2.0 issued before a supply abroad.
fn version_1_advance() -> Invoice {
    let mut stored: Value = serde_json::from_str(include_str!("invoice/version-1.json")).unwrap();
    (stored["language"], stored["delivered_on"]) = (json!("de"), Value::Null);
    stored["ship_to"]["country_code"] = json!("AT");
    serde_json::from_value(stored).unwrap()
}

/// One test, because the schematron takes seconds to compile. It leaves the documents in `target/tmp/invoices`.
#[tokio::test]
async fn documents_pass_the_official_rules_and_state_what_was_charged() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("invoices");
    fs::remove_dir_all(&folder).ok();
    fs::create_dir_all(&folder).unwrap();
    let save = |name: &str, bytes: &[u8]| fs::write(folder.join(name), bytes).unwrap();
    let renderer = Renderer::new();
    let logo = Logo::from_file(include_bytes!("invoice/logo.png")).unwrap();
    let mut expected = Vec::new();
    for (name, invoice, amounts) in samples::all() {
        save(&format!("{name}.pdf"), &renderer.pdf(&invoice, invoice.logo.as_ref().map(|_| &logo)).unwrap());
        expected.push((format!("{name}.pdf"), json!(amounts)));
    }
    for seed in 0..RANDOM_ORDERS {
        let (invoice, price) = samples::random(seed);
        assert_eq!(invoice.totals().unwrap().tax_lines, price.tax_lines, "seed {seed}");
        let tax = price.charges.tax_total.plus(price.charges.included_tax).unwrap();
        let amounts = [price.total.minus(tax).unwrap(), tax, price.total].map(|amount| amount.amount());
        save(&format!("seed-{seed}.xml"), xml(&invoice).unwrap().as_bytes());
        expected.push((format!("seed-{seed}.xml"), json!(amounts)));
    }
    let test = Invoice { test: true, number: "TEST-INV-2026-000001".to_owned(), ..samples::order() };
    save("test.pdf", &renderer.pdf(&test, None).unwrap());
    expected.push(("test.pdf".to_owned(), json!(["37.44", "5.68", "43.12"])));
    let valid = xml(&samples::order()).unwrap();
    save("wrong-total.xml", valid.replace("GrandTotalAmount>43.12", "GrandTotalAmount>43.13").as_bytes());
    save("wrong-element.xml", valid.replace("ram:CityName", "ram:Town").as_bytes());
    save("version-1.pdf", &renderer.pdf(&version_1_advance(), None).unwrap());
    save(
        "stored.pdf",
        &renderer.pdf(&serde_json::from_str(include_str!("invoice/version-1.json")).unwrap(), None).unwrap(),
    );
    save("dinar.pdf", &renderer.pdf(&samples::in_currency("KWD", 1_100, 100), None).unwrap());

    let results = validate(&folder).await;
    for (name, amounts) in &expected {
        assert_eq!(results[name]["errors"], json!([]), "{name}");
        assert_eq!(&results[name]["amounts"], amounts, "{name}");
    }
    assert!(results["wrong-total.xml"]["errors"].to_string().contains("BR-CO-15"));
    assert!(results["wrong-element.xml"]["errors"].to_string().contains("Town"));
    assert_eq!(results["order.pdf"]["profile"], "EN 16931");
    assert!(results["dinar.pdf"]["profile"].is_null() && results["dinar.pdf"]["amounts"].is_null());

    for (name, texts) in [
        ("included-tax.pdf", &["Invoice INV-2026-000001", "Zoë Müller", "66.55", "12.65", "79.20", "VAT ID"][..]),
        ("german.pdf", &["Rechnung", "02.03.2026", "Steuernummer: 12/345/67890", "9,99", "-3,00", "43,12"]),
        ("credit-note.pdf", &["Rechnungskorrektur CN-2026-000001", "Rechnung INV-2026-000001", "Bereits gut"]),
        ("test.pdf", &["Test invoice TEST-INV-2026-000001", "no money has moved"]),
        ("advance.pdf", &["Advance payment, received on 1 March 2026", "after discount: 7.5533", "Austria"]),
        ("german-advance.pdf", &["Vorauszahlung, erhalten am 01.03.2026", "nach Rabatt: 10,51", "Österreich"]),
        ("stored.pdf", &["Invoice INV-2026-000001", "43.12"]),
        ("version-1.pdf", &["Austria", "Germany"]),
        ("two-taxes.pdf", &["GST 5%", "140.00", "7.00", "PST 7%", "8.40", "8.4375%"]),
        ("exempt.pdf", &["Education; Postage"]),
        ("scripts.pdf", &["Русский", "山田", "녹차", "<b>A & B</b> ]]> control"]),
        ("dinar.pdf", &["1.100"]),
        ("reverse-charge.pdf", &["VAT ID: FR40303265045", "Reverse charge", "138", "196", "ce: “PO <4711> R&D”"]),
        ("francs.pdf", &["Total TVA en EUR", "10,53", "0,95"]),
        ("order.pdf", &["Paid in full by card."]),
        ("unpaid.pdf", &["Paid by gift card: 10.00", "Amount due on delivery: 33.12"]),
        ("supplement.pdf", &["adds items to invoice INV-2026-000001", "or offset: 8.06", "Amount due: 2.00"]),
        ("offset.pdf", &["INV-2026-000002", "invoices: 2.00", "Refunded: 8.06"]),
        ("gift-cards.pdf", &["Voucher", "For: Anna", "Paid with PayPal: 58.12"]),
    ] {
        let page = results[name]["pages"][0].as_str().unwrap();
        texts.iter().for_each(|text| assert!(page.contains(text), "{name} lacks {text}: {page}"));
    }
    let old = results["version-1.pdf"]["pages"][0].as_str().unwrap();
    assert!(["Einzelpreis netto", "geliefert", "Zahlungseingang"].iter().all(|new| !old.contains(new)), "{old}");
    assert!(!results["order.pdf"]["pages"][0].as_str().unwrap().contains("Advance"));
    assert_eq!(results["advance.pdf"]["images"], json!([[600, 200]]));
    assert_eq!(results["german-advance.pdf"]["pages"].as_array().unwrap().len(), 1);
    let pages = results["long.pdf"]["pages"].as_array().unwrap();
    assert!(pages.len() >= 3);
    for (page, number) in pages.iter().map(|page| page.as_str().unwrap()).zip(1..) {
        assert!(page.contains(&format!("Page {number} of {}", pages.len())), "{page}");
        assert_eq!(page.contains("Unit price"), page.contains("Tea no."), "{page}");
    }
}

#[test]
fn a_document_that_en_16931_cannot_express_has_a_pdf_but_no_xml() {
    let export = Invoice { seller: samples::with_tax_number("12/345/67890").seller, ..samples::export() };
    let erased = Invoice { buyer: Party::default(), ..samples::order() };
    let renderer = Renderer::new();
    for invoice in [samples::in_currency("KWD", 1_100, 100), samples::in_currency("JPY", 1_100, 102), export, erased] {
        assert_eq!(xml(&invoice), None);
        assert!(renderer.pdf(&invoice, None).unwrap().starts_with(b"%PDF-1.7"));
    }
}

/// Factur-X allows several references, but CEN's schema (D16B) does not.
#[test]
fn a_credit_note_for_two_invoices_references_one_and_names_the_other_in_a_note() {
    let (_, note, _) = samples::all().into_iter().find(|(_, it, _)| !it.also_corrects.is_empty()).unwrap();
    let xml = xml(&note).unwrap();
    assert_eq!(xml.matches("<ram:InvoiceReferencedDocument>").count(), 1);
    assert!(xml.lines().any(|line| line.contains("<ram:Content>") && line.contains("INV-2026-000002")), "{xml}");
}

#[test]
fn only_a_number_with_a_country_prefix_is_a_vat_id() {
    for (number, element) in [
        ("de 123.456.789", r#""VA">DE123456789<"#),
        ("ATU12345678", r#""VA">ATU12345678<"#),
        ("St.-Nr. 1234567890", r#""FC">St.-Nr. 1234567890<"#),
        ("12-3456789", r#""FC">12-3456789<"#),
        ("税1", r#""FC">税1<"#),
    ] {
        assert!(xml(&samples::with_tax_number(number)).unwrap().contains(element), "{number}");
    }
}

#[test]
fn a_stored_document_always_gives_the_same_pdf() {
    let stored: Invoice = serde_json::from_str(include_str!("invoice/version-1.json")).unwrap();
    assert_eq!(stored, Invoice { version: 1, paid_on: None, ..samples::order() });
    assert!(Renderer::new().pdf(&stored, None).unwrap() == Renderer::new().pdf(&stored, None).unwrap());
    assert!(!xml(&version_1_advance()).unwrap().contains("geliefert"));
    let (_, note, _) = samples::all().into_iter().find(|(name, ..)| *name == "credit-note").unwrap();
    let without_units = |version| xml(&Invoice { version, ..note.clone() }).unwrap().matches(r#""C62">0<"#).count();
    assert_eq!([2, 3].map(without_units), [0, 2]);
}
