//! Vendure's format.

use catalogue_files::{Format, StockPolicy};

use crate::import_files::support::*;

#[test]
fn a_row_without_a_name_adds_a_variant() {
    let catalogue = read(fixture("vendure.csv"));
    assert_eq!(catalogue.format, Format::Vendure);
    assert_eq!(summary(&catalogue), ["Cap [size=S] CAP-S 10.00 x3", "Cap [size=L] CAP-L 12.00 x5"]);
}

#[test]
fn the_first_language_and_facets_are_imported() {
    let catalogue = read(
        "name:en ,name:de,slug:en,facets:en,optionGroups:en,optionValues:en,sku,price,trackInventory,product:care\n\
         Cap ,Mütze,cap,category:Hats|brand:Acme|fabric:wool,\"a|b|c|d\" ,\"1|2|3|4\" ,A,5,false,dry\n\
         Hat ,Hut,cap,,,,A,6,,\n",
    );
    assert_eq!(summary(&catalogue), ["Cap [a=1, b=2, c / d=3 / 4] A 5.00", "Hat * 6.00"]);
    let cap = &catalogue.products[0];
    assert_eq!((&cap.brand, &cap.tags, Some(categories(cap))), (&text("Acme"), &list(&["wool"]), list(&["Hats"])));
    assert_eq!(cap.variants[0].stock_policy, Some(StockPolicy::Untracked));
    assert_eq!(catalogue.products[1].handle.as_deref(), Some("cap-2"));
    assert_eq!(catalogue.unused_columns, ["name:de", "product:care"]);
}

#[test]
fn the_labels_of_the_console_say_whether_stock_is_tracked() {
    let catalogue = read("name,sku,price,trackInventory\nCap,A,5,Inherit from global settings\nHat,B,5,Do not track\n");
    let policies: Vec<_> = variants(&catalogue).iter().flat_map(|variant| variant.stock_policy).collect();
    assert_eq!(policies, [StockPolicy::Tracked, StockPolicy::Untracked]);
}
