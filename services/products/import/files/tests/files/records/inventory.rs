//! Shopify's inventory.

use catalogue_files::StockLevel;

use super::*;

fn levels(file: &str) -> Vec<StockLevel> {
    records(file)
        .into_iter()
        .filter_map(|record| if let Record::Stock(one) = record { Some(one) } else { None })
        .collect()
}

#[test]
fn every_layout_gives_the_available_units_of_all_locations() {
    let expected = levels(&export("inventory"));
    assert_eq!([expected[0].available, expected[1].available], [1204, 5]);
    for (headings, small, large) in [
        ("HS Code,COO,Shop,Depot,Remarks,Variant Packed Length", "650500,DE,4,\"1,200\",ok,9", ",,5,not stocked,,"),
        ("Shop,Depot", "-1,1205", "5,0"),
        ("Location,Incoming,Committed,Available,On hand", "Shop,9,2,1204,1206", "Shop,0,0,5,5"),
        ("Location,Committed,On hand", "Shop,2,1206", "Shop,0,5"),
        ("Location,Available (not editable),On hand (current),On hand (new)", "Shop,4,6,1206", "Shop,5,6,"),
    ] {
        let file =
            format!("Handle,Option1 Value,Option3 Value,SKU,{headings}\ncap,S,,CAP-S,{small}\ncap,L,,CAP-L,{large}\n");
        assert_eq!(levels(&file), expected, "{headings}");
    }
}

#[test]
fn a_variant_with_an_unclear_location_gets_no_partial_sum() {
    let file = "Handle,Option1 Value,SKU,Location,Available\ncap,S,X,A,1\nCap,S,X,B,many\ncap,L,X,A,1\ncap,L,X,A,2\n\
                mug,Default Title,4.01E+12,A,-2\n";
    assert!(open(file).issues[0].message.contains("fewer locations"));
    assert_eq!(issues(file, Refused), [(3, IssueCode::InvalidValue), (5, IssueCode::DuplicateRecord)]);
    assert_eq!(
        levels(file),
        [StockLevel { handle: Some("mug".into()), options: Some(vec![]), sku: None, available: 0 }]
    );
}
