//! Tests of the file reader and the table, from CSV text to the applied rate.

use cart_client::taxes::Place;
use domain::{AppliedRate, Percent, TaxCategory};

use super::{TaxTable, file, review};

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
fn a_british_district_is_not_a_sector_of_another() {
    let table = TaxTable::new(
        read("GB,,PH42*,,1,,1,0,1,\nGB,,PH4 2*,,2,,1,0,1,\nGB,,PH4*,,3,,1,0,1,\nGB,,PH4 *,,4,,1,0,1,").rates,
    );
    let found = ["PH42 4RL", "PH42AA", "PH43 4RN", "PH4 3AA"].map(|code| percent(&table, &format!("GB//{code}"), None));
    assert_eq!(found, ["1", "2", "3", "4"]);
    let table = TaxTable::new(read("GB,,BT1...BT9,,5,,1,0,1,").rates);
    assert_eq!(["BT1 5GS", "BT48 6DQ"].map(|code| percent(&table, &format!("GB//{code}"), None)), ["5", "5"]);
}

#[test]
fn priorities_add_up_and_may_leave_shipping_untaxed() {
    let table = TaxTable::new(read("CA,,,,5,GST,1,0,1,\nCA,QC,,,9.9750,QST,2,0,0,\nUS,,,,6,,1,0,0,").rates);
    let (goods, shipping) = table.rates(&place("CA/QC"), None, Percent::ZERO);
    assert_eq!((goods.percent.thousandths(), goods.name.as_deref()), (14_975, Some("GST + QST")));
    let taxes = |rate: &AppliedRate| {
        Vec::from_iter(rate.components.iter().map(|tax| format!("{} {}", tax.name.as_deref().unwrap(), tax.percent)))
    };
    assert_eq!(taxes(&goods), ["GST 5", "QST 9.975"]);
    assert_eq!(taxes(&table.rates(&place("CA/AB"), None, Percent::ZERO).0), ["GST 5"]);
    assert_eq!(table.rates(&place("US"), None, Percent::ZERO).0.components, []);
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
        ("DE,,,,7,5,,1,0,1,", "write 7.5"),
        ("DE,,,,7.12345,,1,0,1,", "four decimals"),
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
    let files: [Vec<u8>; 14] = [
        row.into(),
        format!("Rates for 2027,,,,,,,,,\n\n{HEADINGS}\n{row}\n{HEADINGS}").into(),
        format!("Steuersätze\r\n{german}").into(),
        format!("{HEADINGS},Notes\n{row},checked").into(),
        format!("{HEADINGS}\nDE,,50668.0,Köln,7.5000000000000009,MwSt,1.0,0.0,1.0").into(),
        format!("{HEADINGS}\nDE,,50668,Köln,7.5,MwSt,1,1,TRUE,,").into(),
        "Rate %,Country\n7.5,DE".into(),
        "Steuersatz;Bundesland;Ländercode\n７，５;;ＤＥ".into(),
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
    for other in ["", "sku,price\nA,1", "Country,County,Rate\nUS,Kent,1", "PK\x03\x04", "\"", "\0\0\0"] {
        assert_eq!(file::read(other.as_bytes()).unwrap_err().code, "validation_failed");
    }
}

#[test]
fn rows_and_columns_that_are_not_read_give_warnings() {
    let file = file::read(format!("Rates\n{HEADINGS},Notes\nDE,,,,0.19,,1,0,1,,checked").as_bytes()).unwrap();
    let expected = [
        "line 1: skipped, because it is above the table",
        "line 3: column 11 (`Notes`) is not read",
        "line 3: the highest rate is only 0.19 %; write 19 for 19 %, not 0.19",
    ];
    assert_eq!(file.warnings, expected);
}

#[test]
fn a_compound_rate_is_refused_only_where_it_meets_another() {
    let compounded = |rows: &str| {
        let file = read(rows);
        review::compounded_line(&TaxTable::new(file.rates), &file.compound)
    };
    assert_eq!(compounded("US,CT,06101,,6.35,Tax,1,1,0,\nUS,CT,06102,,1,,2,0,0,\nUS,NY,,,4,,2,0,0,"), None);
    assert_eq!(compounded("CA,,,,5,GST,1,0,1,\nCA,QC,,,9.5,QST,2,1,1,"), Some(3));
    assert_eq!(compounded("US,NY,,,4,,2,1,1,\nUS,,10001,,4.5,,1,0,1,"), Some(2));
}

#[test]
fn a_city_matches_with_or_without_accents() {
    let table = TaxTable::new(read("US,,,Cañon City; Saint Paul; Lodz; Büsingen; İzmir,3,,1,0,1,").rates);
    for city in ["Canon City", "CAN\u{303}ON CITY", "St. Paul", "Łódź", "Buesingen", "Busingen", "izmir"] {
        assert_eq!(percent(&table, &format!("US///{city}"), None), "3", "{city}");
    }
    assert_eq!(percent(&table, "US///Canyon City", None), "99");
}

#[test]
fn the_postal_code_gives_the_region_unless_that_leaves_the_tax_open() {
    let table = TaxTable::new(read("US,NY,,,4,,1,0,1,\nUS,NY,,Albany,8,,1,0,1,\nCA,QC,,,14.975,,1,0,1,").rates);
    for (at, expected) in [
        ("US//10001", "4"),
        ("US/New York State/10001", "4"),
        ("US/N.Y.", "4"),
        ("US//12207/Albany", "8"),
        ("US//97321/Albany", "99"),
        ("CA/Québec", "14.975"),
    ] {
        assert_eq!(percent(&table, at, None), expected, "{at}");
    }
    let lacks_region = |at: &str| table.lacks_region(&place(at), &[None], Percent::ZERO);
    // 06390 can lie in Connecticut or New York, and 83414 in Idaho or Wyoming.
    assert_eq!(["US//06390", "US//00000"].map(lacks_region), [true; 2]);
    assert_eq!(["US//10001", "US/CT/06390", "US//83414", "AU//0000"].map(lacks_region), [false; 4]);
}
