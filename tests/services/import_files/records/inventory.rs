//! Shopify's inventory, and stock counts.

use catalogue_files::{StockCount, StockLevel};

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
    assert_eq!([&expected[0].by_location[..], &expected[1].by_location[..]], [[4, 1200], [5, 0]]);
    assert_eq!(open(export("inventory")).locations, ["Shop", "Depot"]);
    let totals = |levels: &[StockLevel]| {
        Vec::from_iter(levels.iter().map(|level| StockLevel { by_location: Vec::new(), ..level.clone() }))
    };
    for (headings, small, large) in [
        ("HS Code,COO,Shop,Depot,Remarks,Variant Packed Length", ",,4,\"1,200\",ok,9", ",,5,not stocked,,"),
        ("Shop,Depot", "-1,1205", "5,0"),
        ("Location,Incoming,Committed,Available,On hand", "Shop,9,2,1204,1206", "Shop,0,0,5,5"),
        ("Location,Committed,On hand", "Shop,2,1206", "Shop,0,5"),
        ("Location,Available (not editable),On hand (current),On hand (new)", "Shop,4,6,1206", "Shop,5,6,"),
    ] {
        let file =
            format!("Handle,Option1 Value,Option3 Value,SKU,{headings}\ncap,S,,CAP-S,{small}\ncap,L,,CAP-L,{large}\n");
        assert_eq!(totals(&levels(&file)), totals(&expected), "{headings}");
        if headings.starts_with("HS Code") {
            assert_eq!((open(&file).locations, levels(&file)), (vec!["Shop".into(), "Depot".into()], expected.clone()));
        }
    }
}

#[test]
fn customs_data_is_read_beside_the_stock() {
    let level = levels("Handle,Option1 Value,SKU,HS Code,COO,Shop\ncap,S,CAP-S,650500,DE,4\n").remove(0);
    assert_eq!((level.tariff_code.as_deref(), level.origin_country.as_deref()), (Some("650500"), Some("DE")));
    assert_eq!(level.by_location, [4]);
}

#[test]
fn a_variant_with_an_unclear_location_gets_no_partial_sum() {
    let file = "Handle,Option1 Value,SKU,Location,Available\ncap,S,X,A,1\nCap,S,X,B,many\ncap,L,X,A,1\ncap,L,X,A,2\n\
                mug,Default Title,4.01E+12,A,-2\n";
    assert!(open(file).issues[0].message.contains("fewer locations"));
    assert_eq!(issues(file, Refused), [(3, IssueCode::InvalidValue), (5, IssueCode::DuplicateRecord)]);
    assert_eq!(
        levels(file),
        [StockLevel {
            handle: Some("mug".into()),
            options: Some(vec![]),
            sku: None,
            available: 0,
            by_location: vec![0, 0],
            tariff_code: None,
            origin_country: None,
        }]
    );
}

#[test]
fn a_count_names_its_variant_by_sku_or_else_by_barcode() {
    let file = "sku,barcode,name,location,on_hand,expected_on_hand,committed,available,incoming,cost,value,currency\n\
                '007,1,Saddle,Shop,13,12,4,8,0,5.00,60.00,EUR\n,'0042,Bell,,-1,-1,,,,,,\nB,,,Shop,,3,,,,,,\n\
                C,,,Shop,-2,3,,,,,,\n,4.01E+12,,,1,,,,,,,\nD,,,,1,1,,,,,,\nD,,,,1,,,,,,,\n";
    let count = |sku: Option<&str>, barcode: Option<&str>, location: Option<&str>, on_hand, expected| {
        let [sku, barcode, location] = [sku, barcode, location].map(|text| text.map(str::to_owned));
        Record::Count(StockCount { sku, barcode, location, on_hand, expected_on_hand: Some(expected) })
    };
    assert_eq!(
        records(file),
        [count(Some("007"), None, Some("Shop"), 13, 12), count(None, Some("0042"), None, -1, -1)]
    );
    assert_eq!(issues(file, Skipped), [(4, IssueCode::MissingValue)]);
    assert_eq!(issues(file, Refused).into_iter().map(|(line, _)| line).collect::<Vec<_>>(), [5, 6, 8]);

    let scans = records("sku,barcode,on_hand\n,7,1\n7,,5\n,7,1\n,7,2\nA,,1\nA,,many\n");
    let units = scans.iter().map(|record| if let Record::Count(count) = record { count.on_hand } else { -1 });
    assert_eq!(Vec::from_iter(units), [4, 5], "rows add up, unless one cannot be read");
}

#[test]
fn the_headings_tell_a_count_from_products_and_from_shopifys_inventory() {
    for (file, is_count) in [
        ("sku,on_hand\nA,1\n", true),
        ("EAN;On hand\n1;1\n", true),
        ("sku,location,on_hand,available,cost\nA,Shop,1,1,1\n", true),
        ("SKU,Location,Committed,On hand\nA,Shop,1,3\n", false),
        ("Handle,SKU,On hand\na,A,3\n", false),
    ] {
        assert_eq!(matches!(records(file)[0], Record::Count(_)), is_count, "{file}");
    }
    assert_eq!(read("sku,price,on_hand\nA,5,3\n").products[0].variants[0].on_hand, Some(3));
    let list = read("sku,name,price,stock,On hand\nA,Cap,5,2,3\n");
    assert_eq!((list.products[0].variants[0].on_hand, list.unused_columns), (None, vec!["On hand".to_owned()]));
    assert_eq!(read("SKU,Quantity\nA,3\n").products.len(), 1);
    assert_eq!(open("Handle,Option1 Value,Option3 Value,SKU,Warehouse,Store\ncap,S,,A,1,2\n").locations.len(), 2);
}

#[test]
fn a_count_has_its_columns_in_any_order_and_spelling() {
    for (file, location) in [
        ("SKU,Location,On hand\nA,Shop,3\n", Some("Shop")),
        ("ON-HAND;Notes;location;Variant SKU\n3;Top shelf;Shop;A\n", Some("Shop")),
        ("Warehouse,Title,SKU,Description,Qty on hand\nShop,Cap,A,Red,3\n", Some("Shop")),
        ("SKU,Location name,Quantity\nA,Shop,3\n", Some("Shop")),
        ("SKU,Location,Stock,Counted\nA,Shop,9,3\n", Some("Shop")),
        ("SKU,Location,On hand (current),On hand (new)\nA,Shop,9,3\n", Some("Shop")),
        ("Artikelnummer;Standort;Bestand\nA;Shop;3\n", Some("Shop")),
        ("SKU,Name,On hand\nA,Cap,3\n", None),
        ("Stock on hand,SKU\n3,A\n", None),
    ] {
        let (sku, location) = (Some("A".to_owned()), location.map(str::to_owned));
        let count = StockCount { sku, barcode: None, location, on_hand: 3, expected_on_hand: None };
        assert_eq!(records(file), [Record::Count(count)], "{file}");
    }
}
