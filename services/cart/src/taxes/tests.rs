//! Tests of the file reader and the table, from CSV text to the applied rate.

use cart_client::taxes::Place;
use events::{Percent, TaxCategory};

use super::{TaxTable, file};

const HEADINGS: &str =
    "Country code,State code,Postcode / ZIP,City,Rate %,Tax name,Priority,Compound,Shipping,Tax class";

fn read(rows: &str) -> file::RateFile {
    file::read(format!("{HEADINGS}\n{rows}").as_bytes()).unwrap()
}

fn errors(rows: &str) -> Vec<String> {
    let error = file::read(format!("{HEADINGS}\r\n{rows}").as_bytes()).unwrap_err();
    error.fields.iter().map(|field| field.message.to_string()).collect()
}

/// Parses `country/region/postal code/city`.
fn place(text: &str) -> Place {
    let mut parts = text.split('/');
    let country_code = parts.next().unwrap().parse().unwrap();
    let mut next = || parts.next().filter(|part| !part.is_empty()).map(str::to_owned);
    Place { country_code, region_code: next(), postal_code: next(), city: next() }
}

/// Returns the rate in a zone whose own rate is 99 %.
fn percent(table: &TaxTable, at: &str, class: Option<&str>) -> String {
    table.rates(&place(at), class, "99".parse().unwrap()).0.percent.to_string()
}

#[test]
fn the_most_specific_rate_of_a_priority_wins() {
    let file = read(
        "*,*,*,*,1.0000,,1,0,1,\nUS,,,,2,,1,0,1,\nUS,CA,,,3,,1,0,1,\nUS,CA,,St. Helena; NAPA,4,,1,0,1,\n\
         US,CA,902*,,5,,1,0,1,\nUS,CA,90210...90215; 90299...90301,,6,,1,0,1,\nUS,CA,90212,,7,,1,0,1,\n\
         US,MA,2134,Boston,8,,1,0,1,\nUK,,sw1*,,9,,1,0,1,\nDE,DE-BY,80331,,10,,1,0,1,\nJP,JP13,,,11,,1,0,1,",
    );
    assert_eq!(file.warnings, ["line 9: the postal code 2134 was read as 02134"]);
    let table = TaxTable::new(file.rates);
    for (at, expected) in [
        ("FR", "1"),
        ("*", "1"),
        ("US/OR/97201", "2"),
        ("US/California/94000", "3"),
        ("US/CA/94574/st helena", "4"),
        ("US/CA/90216/Napa", "5"),
        ("US/CA/90215-1234", "6"),
        ("US/CA/90300", "6"),
        ("US/CA/90302", "3"),
        ("US/CA/90212-1234", "7"),
        ("US//90212", "7"),
        ("US/MA/02134/BOSTON", "8"),
        ("US/MA/02134/Salem", "2"),
        ("GB//SW1Y 4JH", "9"),
        ("DE//D-80331", "10"),
        ("JP/Tokyo", "11"),
    ] {
        assert_eq!(percent(&table, at, None), expected, "{at}");
    }
}

#[test]
fn priorities_add_up_and_may_leave_shipping_untaxed() {
    let table = TaxTable::new(read("CA,,,,5,GST,1,0,1,\nCA,QC,,,9.9750,QST,2,0,0,\nUS,,,,6,,1,0,0,").rates);
    let (goods, shipping) = table.rates(&place("CA/QC"), None, Percent::ZERO);
    assert_eq!((goods.percent.thousandths(), goods.name.as_deref()), (14_975, Some("GST + QST")));
    assert_eq!(shipping.unwrap().percent.thousandths(), 5000);
    assert_eq!(table.rates(&place("CA/AB"), None, Percent::ZERO).1, None);
    assert_eq!(table.rates(&place("US"), None, Percent::ZERO).1.unwrap().category, TaxCategory::Zero);
}

#[test]
fn a_class_without_a_rate_gets_the_standard_rate_and_then_the_zones() {
    let table = TaxTable::new(read("DE,,,,19,,1,0,1,\nDE,,,,7,,1,0,1,Reduced rate").rates);
    assert_eq!(percent(&table, "DE", Some("reduced-rate")), "7");
    assert_eq!(percent(&table, "DE", Some("books")), "19");
    assert_eq!(percent(&table, "DE", Some("Zero rate")), "0");
    assert_eq!(percent(&table, "FR", Some("reduced-rate")), "99");
}

#[test]
fn every_invalid_row_is_refused_with_its_line() {
    let rows = [
        ("DE,,,,19,,1,1,1,", "compound"),
        ("DE,,,,7.1234,,1,0,1,", "three decimals"),
        ("DE,,,,,,1,0,1,", "the rate"),
        ("XX,,,,1,,1,0,1,", "not a country"),
        ("US,ZZ,,,1,,1,0,1,", "not a region"),
        ("US,,90215...90210,,1,,1,0,1,", "rising range"),
        ("US,,9*1,,1,,1,0,1,", "not a postal code"),
        ("US,,,,1,,first,0,1,", "priority"),
        ("US,,,,1,,1,0,maybe,", "shipping column"),
        ("US,,,,1", "5 columns"),
        ("fr,*,,,21,,1,0,1,standard", "line 2 has another rate"),
    ];
    let found = errors(&format!("FR,,,,20,,1,0,1,\r\n\r\n{}", rows.map(|(row, _)| row).join("\r\n")));
    assert_eq!(found.len(), rows.len(), "{found:?}");
    for ((error, (_, reason)), line) in found.iter().zip(rows).zip(4..) {
        assert!(error.starts_with(&format!("line {line}: ")) && error.contains(reason), "{error}");
    }
    assert_eq!(errors(""), ["the file has headings but no rates"]);
    assert_eq!(errors(&"XX,,,,1,,1,0,1,\n".repeat(150)).last().unwrap(), "and 50 more");
}

#[test]
fn rows_that_cannot_apply_give_warnings() {
    let file = read(
        "FR,,,,20,,1,0,1,\nFR,,,,20,,1,0,1,\nDE,DE-BY,,,19,,1,0,1,\nUS,,123456,,1,,1,0,1,\n\
         US,,10001;10002,,2,,1,0,1,\nUS,,10002;10003,,3,,1,0,1,",
    );
    let lines: Vec<_> = file.warnings.iter().map(|warning| &warning[..6]).collect();
    assert_eq!(lines, ["line 3", "line 4", "line 5", "line 7"]);
    assert_eq!(percent(&TaxTable::new(file.rates), "US//10002", None), "2");
}

#[test]
fn spreadsheet_dialects_give_the_same_rate() {
    let row = "DE,,50667;50668,Köln,7.5000,MwSt,1,0,1,";
    let german = "Ländercode;Bundesland;PLZ;Ort;Satz %;Name;Priorität;Zusammengesetzt;Versand;Klasse\r\n\
                  DE;*;\"50667; 50668\";Köln;7,5;MwSt;1;0;1;\r\n;;;;;;;;;\r\n";
    let files: [Vec<u8>; 7] = [
        row.into(),
        format!("\u{feff}{HEADINGS}\r{row}\r").into(),
        format!("sep=;\r\n{german}").into(),
        encoding_rs::WINDOWS_1252.encode(german).0.into_owned(),
        format!("\u{feff}{HEADINGS}\n{row}").replace(',', "\t").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        german.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        "City,Country,State,ZIP,Rate,Name,Priority,Shipping,Compound,Class\nKöln,DE,,50667;50668,7.5%,MwSt,1,1,0,"
            .into(),
    ];
    for (number, bytes) in files.iter().enumerate() {
        let table = TaxTable::new(file::read(bytes).unwrap().rates);
        assert_eq!(percent(&table, "DE//50668/KÖLN", None), "7.5", "file {number}");
    }
    for other in ["", "sku,price\nA,1", "PK\x03\x04", "\"", "\0\0\0"] {
        assert_eq!(file::read(other.as_bytes()).unwrap_err().code, "validation_failed");
    }
}
