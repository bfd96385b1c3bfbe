//! Files of other kinds than products: detection, archives and damaged files.

mod customers;
mod discounts;
mod gift_cards;
mod inventory;
mod orders;
mod reviews;

use std::io::{Cursor, Write};

use catalogue_files::Severity::{Notice, Refused, Skipped};
use catalogue_files::{Contents, ErrorCode, IssueCode, Kind, ReadOptions, Record, RecordFile, Redirect, Severity};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use crate::import_files::support::{error, fixture, mapping, options, read};

fn export(name: &str) -> String {
    String::from_utf8(fixture(&format!("shop/{name}.csv"))).expect("UTF-8")
}

#[track_caller]
fn open_with(file: impl AsRef<[u8]>, options: &ReadOptions) -> RecordFile {
    match catalogue_files::open(file.as_ref().to_vec(), options).expect("a readable file") {
        Contents::Records(file) => *file,
        Contents::Products(catalogue) => panic!("read as products: {:?}", catalogue.headings),
    }
}

#[track_caller]
fn open(file: impl AsRef<[u8]>) -> RecordFile {
    open_with(file, &ReadOptions { time_zone: chrono_tz::Europe::Berlin, ..options() })
}

#[track_caller]
fn records(file: impl AsRef<[u8]>) -> Vec<Record> {
    open(file).entries().filter_map(|entry| entry.record).collect()
}

#[track_caller]
fn issues(file: impl AsRef<[u8]>, severity: Severity) -> Vec<(u32, IssueCode)> {
    let file = open(file);
    let matching = file.entries().flat_map(|entry| entry.issues).filter(|issue| issue.severity == severity);
    matching.map(|issue| (issue.line, issue.code)).collect()
}

fn zip(files: &[(&str, &str)]) -> Vec<u8> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in files {
        archive.start_file(*name, SimpleFileOptions::default()).expect("an entry");
        archive.write_all(text.as_bytes()).expect("its contents");
    }
    archive.finish().expect("an archive").into_inner()
}

#[test]
fn each_kind_is_recognised_and_a_file_joined_to_itself_doubles_nothing() {
    let names = ["wp_users", "orders", "reviews", "gift_cards", "inventory", "redirects", "customers", "discounts"];
    let kinds = Kind::ALL.into_iter().filter(|kind| *kind != Kind::Translations);
    for ((text, kind), count) in names.map(export).into_iter().zip(kinds).zip([2, 3, 3, 4, 2, 2, 3, 4]) {
        let (file, once) = (open(&text), records(&text));
        assert_eq!((file.kind, once.len(), file.issues), (kind, count, vec![]));
        assert_eq!((records(text.repeat(2)), issues(text.repeat(2), Refused)), (once, vec![]));
    }
}

#[test]
fn product_files_with_headings_of_other_kinds_are_products() {
    for file in [
        "Email,Phone,Note\nsku,price\nA,1\n",
        "sku,name,price,First Name,Email,Value,Value Type\nA,Cap,1,,,,\n",
        "Handle,Title,SKU,HS Code,COO,Price,Available\ncap,Cap,A,,,1,3\n",
        "SKU,Stock,Location,Available\nA,3,Shop,1\n",
    ] {
        assert_eq!(read(file).products.len(), 1, "{file}");
    }
}

#[test]
fn an_unknown_kind_of_file_is_not_read_as_products() {
    for file in [
        "product_handle,question,answer\ncap,Wool?,Yes\n",
        "ID,Handle,Command,Title,Author,Body HTML,Template Suffix\n1,about,MERGE,About,Ada,Hello,\n",
        "Product title,Variant SKU,Net quantity,Gross sales\nCap,A,3,30\n",
        "Order number,SKU,Name,Price,Quantity\n7,A,Cap,10,1\n",
    ] {
        assert_eq!(
            catalogue_files::open(file.into(), &options()).unwrap_err().code,
            ErrorCode::UnknownFormat,
            "{file}"
        );
    }
    assert_eq!(read("Handle,Title,Tags,Checked by\ncap,Cap,wool,Ada\n").format, catalogue_files::Format::Shopify);
    assert_eq!(read("SKU,Title,Author,Body,Rating,Price\nB,Tea,Ada,Text,5,10\n").products.len(), 1);
}

#[test]
fn a_missing_column_is_named_and_can_be_mapped() {
    let renamed = export("orders").replace(",Total,", ",Summe,");
    assert!(error(&renamed).message.contains("orders needs the column \"Total\""));
    assert_eq!(open_with(renamed, &mapping(&[("Summe", "Total")])).count, 3);
    let file = open_with("Neu;Alt\n/b;/a\n", &mapping(&[("Alt", "Redirect from"), ("Neu", "Redirect to")]));
    assert_eq!(file.entry(0).record, Some(Record::Redirect(Redirect { from: "/a".into(), to: "/b".into() })));
}

#[test]
fn repeated_incomplete_and_shifted_rows_are_named_by_line() {
    let file = "Redirect from,Redirect to\n/a,/b\n/a,/b\nhttps://example.com/%41/,/c\n/d,\n/e,f,/g\n/h,/i";
    assert_eq!(issues(file, Skipped), [(3, IssueCode::DuplicateRecord)]);
    assert_eq!(
        issues(file, Refused),
        [(4, IssueCode::DuplicateRecord), (5, IssueCode::MissingValue), (6, IssueCode::CellCount)]
    );
    assert!(open(file).issues.iter().any(|issue| (issue.line, issue.severity) == (7, Notice)));
    let joined = format!("{file}\nRedirect to,Redirect from\n/y,/x\n");
    assert_eq!(catalogue_files::open(joined.into_bytes(), &options()).unwrap_err().line, Some(8));
}

#[test]
fn an_archive_is_one_file_if_its_parts_have_the_same_headings() {
    let first = ("redirects_1.csv", "Redirect from,Redirect to\n/a,/b");
    let file = open(zip(&[first, ("__MACOSX/._redirects_1.csv", "?"), ("redirects_2.csv", &export("redirects"))]));
    assert_eq!(file.entries().map(|entry| entry.line).collect::<Vec<_>>(), [2, 4, 5]);
    assert!(file.issues[0].line == 3 && file.issues[0].message.contains("redirects_2.csv"));
    assert_eq!(error(zip(&[first, ("orders.csv", &export("orders"))])).code, ErrorCode::UnsupportedFile);
}

#[test]
fn no_error_or_issue_shows_a_password_hash() {
    let users = export("wp_users");
    let without_headings = error(users.split_once('\n').unwrap().1);
    let swapped =
        open(users.replace("user_email", "x").replace("user_pass", "user_email").replace("user_login", "user_pass"));
    let shown = format!("{without_headings:?} {:?}", swapped.entries().collect::<Vec<_>>());
    assert!(shown.contains("column names") && shown.contains("Refused") && !shown.contains("salt"), "{shown}");
    assert_eq!(issues("user_email,user_pass,spam\nNULL,x,0\na@example.com,x,1\n", Skipped).len(), 2);
}
