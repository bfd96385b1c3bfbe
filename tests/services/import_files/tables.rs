//! Separators, quotes, line numbers, encodings, headings and xlsx.

use catalogue_files::Severity::{Notice, Refused, Skipped};
use catalogue_files::{ErrorCode, IssueCode, ReadOptions, standard_headings};

use crate::import_files::support::*;

#[test]
fn resaved_files_give_the_same_products() {
    for name in ["sep-line.csv", "title-row.csv", "utf-16.csv"] {
        assert_eq!(summary(&read(fixture(name))), ["Mug A-1 5.00"], "{name}");
    }
    for file in
        ["sku|name|price\nA-1|Mug|5", "\n\nSKU\tName \tPrice\rA-1\tMug\t5\r", "sku,name,price\nA-1,Mug,5,\n,,\n"]
    {
        assert_eq!(summary(&read(file)), ["Mug A-1 5.00"], "{file:?}");
    }
    assert_eq!(read(fixture("mixed-line-ends.csv")).products.len(), 3);
    assert_eq!(summary(&read(fixture("space-before-quote.csv"))), ["Mug Q-1 5.00", "Jug, large Q-2 6.00"]);
}

#[test]
fn line_numbers_are_those_of_an_editor() {
    assert_eq!(issues(&read(fixture("blank-line-number.csv")), Refused), [(5, IssueCode::InvalidValue)]);
    for end in ["\n", "\r\n", "\r"] {
        let catalogue = read("sep=,\nsku,name,price,description\nA,Mug,5,\"a\nb\"\nB,Jug,x,\n".replace('\n', end));
        assert_eq!(issues(&catalogue, Refused), [(5, IssueCode::InvalidValue)]);
        assert_eq!(catalogue.products[0].description, text("a\nb"));
    }
}

#[test]
fn a_misplaced_quote_refuses_the_file() {
    for (rows, line) in [
        ("A-1,\"Monitor 27\"\",199.00,5\nB-2,\"Keyboard\",49.00,9", 2),
        ("A-1,\"Monitor 27\"\",199.00,5\nB-2,Keyboard,49.00,9", 2),
        ("A-1,\"Desk,\noak\",99.00,1\n\nB-2,\"27\" monitor\",199.00,5", 5),
    ] {
        let error = error(format!("sku,name,price,stock\n{rows}"));
        assert_eq!((error.code, error.line), (ErrorCode::InvalidQuotes, Some(line)));
    }
}

#[test]
fn rows_with_shifted_or_missing_cells_are_refused() {
    let catalogue = read("sku,name,price,description\nA,Mug,5,\nB,Jug,5,50,\nC,Pan,large,5,x\nD,Tea\n");
    assert_eq!(issues(&catalogue, Refused), [3, 4, 5].map(|line| (line, IssueCode::CellCount)));
    let cut_off = read("Handle,Title,Variant Price,Tags\na,Mug,5,\nb,Jug,12");
    assert_eq!(issues(&cut_off, Refused), [(3, IssueCode::CellCount)]);
}

#[test]
fn repeated_headings_and_totals_are_skipped() {
    let catalogue = read("sku,name,price\nA,Mug,5\nsku,name,price\nB,Jug,6\nTotal,,11\n");
    assert_eq!(summary(&catalogue), ["Mug A 5.00", "Jug B 6.00"]);
    assert_eq!(issues(&catalogue, Skipped), [(3, IssueCode::RowsIgnored), (5, IssueCode::RowsIgnored)]);
}

#[test]
fn a_guessed_encoding_is_reported_and_can_be_chosen() {
    let mac = read(fixture("mac-roman.csv"));
    assert_eq!(summary(&mac), ["Käse E-2 5.00"]);
    assert_eq!(issues(&mac, Notice), [(1, IssueCode::NoStockColumn), (2, IssueCode::EncodingGuessed)]);
    assert_eq!(summary(&read(b"sku,name,price\r\nA,K\xF6lsch,5\r\n")), ["Kölsch A 5.00"]);

    let polish = fixture("windows-1250.csv");
    let with = |label: &str| ReadOptions { encoding: Some(label.to_owned()), ..options() };
    assert_eq!(issues(&read(&polish), Notice), [(1, IssueCode::NoStockColumn), (2, IssueCode::EncodingGuessed)]);
    assert_eq!(summary(&read_with(&polish, &with("windows-1250"))), ["Łyżka E-1 5.00"]);
    assert_eq!(error_with(&polish, &with("polish")).code, ErrorCode::InvalidEncoding);
}

#[test]
fn one_stray_byte_does_not_spoil_a_utf_8_file() {
    let catalogue = read(fixture("one-stray-byte.csv"));
    assert_eq!(summary(&catalogue), ["Käse E-3 5.00", "Café E-4 5.00"]);
    assert_eq!(issues(&catalogue, Notice), [(1, IssueCode::NoStockColumn), (3, IssueCode::EncodingMixed)]);
}

#[test]
fn files_that_cannot_be_read_name_the_cause() {
    assert_eq!(error("").code, ErrorCode::EmptyFile);
    assert_eq!(error("sku,name\n").code, ErrorCode::EmptyFile);
    assert_eq!(error("%PDF-1.7").code, ErrorCode::UnsupportedFile);
    assert_eq!(error(&fixture("workbook.xlsx")[..2000]).code, ErrorCode::UnsupportedFile);
    assert_eq!(error(fixture("price-twice.csv")).code, ErrorCode::DuplicateColumn);
    assert_eq!(error("Nr;Artikel;Preis\n1;Krug;5,00\n").unknown_headings, ["Nr", "Artikel", "Preis"]);
}

#[test]
fn a_mapping_renames_and_ignores_columns() {
    let file = "Liste\nNr;Artikel;Preis;Lager;currency\n1;Krug;5,00;x;chf\n";
    let map = mapping(&[("Nr", "SKU"), ("artikel", "name"), ("Preis", "Regular price"), ("Lager", "")]);
    let catalogue = read_with(file, &map);
    assert_eq!(summary(&catalogue), ["Krug 1 5.00"]);
    assert_eq!(catalogue.unused_columns, ["Lager"]);
    assert_eq!(variants(&catalogue)[0].currency.map(|currency| currency.code()), Some("CHF"));
    assert_eq!(summary(&read_with(fixture("price-twice.csv"), &mapping(&[("price", "")]))), ["Mug D-1 12.50"]);
    assert_eq!(error_with(file, &mapping(&[("Nummer", "SKU")])).code, ErrorCode::InvalidMapping);
    assert_eq!(error_with(file, &mapping(&[("Nr", "Number")])).code, ErrorCode::InvalidMapping);
}

#[test]
fn every_standard_heading_can_be_mapped_to() {
    for heading in standard_headings() {
        let result = catalogue_files::read(b"sku,Extra\nA,1\n", &mapping(&[("Extra", &heading)]));
        assert_ne!(result.err().map(|error| error.code), Some(ErrorCode::InvalidMapping), "{heading}");
    }
}

#[test]
fn a_workbook_keeps_its_numbers_dates_and_row_numbers() {
    let catalogue = read(fixture("workbook.xlsx"));
    assert_eq!(summary(&catalogue), ["Käse 00123 19.99 x1200", "Jug 4711 1299.00 (sale 999.00) x3 draft"]);
    let cheese = variants(&catalogue)[0];
    assert_eq!((cheese.weight_grams.value(), &cheese.barcode), (Some(&1125), &text("4006381333931")));
    assert_eq!(issues(&catalogue, Refused), [(6, IssueCode::InvalidValue)]);
    assert_eq!(issues(&catalogue, Notice), [(1, IssueCode::RowsIgnored), (3, IssueCode::RowsIgnored)]);
}

#[test]
fn a_sheet_with_a_huge_range_costs_only_its_cells() {
    let catalogue = read(fixture("sparse.xlsx"));
    assert_eq!(summary(&catalogue), ["Mug A-1 5.00", "Jug A-2 6.00"]);
    assert_eq!(catalogue.products[1].line, 1_048_576);
    assert_eq!(catalogue.unused_columns, ["Column 16384"]);
}
