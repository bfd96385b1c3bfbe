//! Limits of files and values.

use std::io::{Cursor, Write};

use catalogue_files::Severity::{Notice, Refused};
use catalogue_files::{ErrorCode, Field, IssueCode};
use catalogue_values::limits;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::import_files::support::*;

#[test]
fn too_many_bytes_or_rows_name_the_limit() {
    let large = error(vec![0; limits::FILE_BYTES + 1]);
    assert_eq!((large.code, large.message.contains("200 MB")), (ErrorCode::FileTooLarge, true));
    let long = error(format!("sku\n{}", "a\n".repeat(limits::ROWS as usize + 1)));
    assert_eq!((long.code, long.message.contains("1,000,000")), (ErrorCode::TooManyRows, true));
}

#[test]
fn a_workbook_that_unpacks_beyond_the_limit_is_refused() {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    archive.start_file("0", SimpleFileOptions::default().compression_method(CompressionMethod::Deflated)).unwrap();
    archive.write_all(&vec![b' '; 1024 * 1024]).unwrap();
    (1..=200).for_each(|copy| archive.deep_copy_file("0", &copy.to_string()).unwrap());
    assert_eq!(error(archive.finish().unwrap().into_inner()).code, ErrorCode::FileTooLarge);
}

#[test]
fn long_texts_and_lists_are_cut_with_a_notice() {
    let many =
        |prefix: &str, separator: &str| (0..300).map(|n| format!("{prefix}{n}")).collect::<Vec<_>>().join(separator);
    let (name, description) = ("ä".repeat(300), format!("<p>{}</p>", "x".repeat(100_000)));
    let catalogue = read(format!(
        "sku;name;description;tags;images;category;more_categories\nA;{name};{description};{};{};{};{}\n",
        many("t", ","),
        many("/", " "),
        many("c", ">"),
        many("c", ",")
    ));
    let product = &catalogue.products[0];
    assert_eq!(product.name.as_ref().unwrap().chars().count(), limits::TEXT_CHARS);
    assert_eq!(product.description.value().unwrap().len(), limits::DESCRIPTION_CHARS);
    assert_eq!(product.description_html, Field::Absent);
    assert_eq!(product.tags.as_ref().unwrap().len(), limits::TAGS);
    assert_eq!(product.images.as_ref().unwrap().len(), limits::IMAGES);
    let categories = product.categories.as_ref().unwrap();
    assert_eq!((categories.len(), categories[0].len()), (limits::CATEGORIES, limits::CATEGORY_DEPTH));
    assert_eq!(issues(&catalogue, Notice), [(2, IssueCode::Truncated); 7]);
}

#[test]
fn variants_beyond_the_limit_are_refused() {
    let rows: String = (0..=limits::VARIANTS).map(|n| format!("cap,Cap,{n},{n},1\n")).collect();
    let catalogue = read(format!("Handle,Title,Option1 Value,Variant SKU,Variant Price\n{rows}"));
    assert_eq!(catalogue.products[0].variants.len(), limits::VARIANTS);
    assert_eq!(issues(&catalogue, Refused), [(2050, IssueCode::TooManyVariants)]);
}

#[test]
fn deeply_nested_html_refuses_its_row() {
    let (deep, long) = ("<div>".repeat(30_001), "<p><b>a</b><br><li><path/>".repeat(600));
    let catalogue = read(format!("sku,description\nA,{deep}\nB,{long}\n"));
    assert_eq!(
        (issues(&catalogue, Refused), summary(&catalogue)),
        (vec![(2, IssueCode::InvalidValue)], vec!["B".to_owned()])
    );
    assert!(catalogue.issues[0].message.contains("more than 500 deep"));
}
