//! Tax rates: storage, import and the comparison of places.

use cart_client::taxes::{CompareTaxes, Place, SetTaxRate, TaxImportOptions, TaxRateFilter, TaxesApi};
use cart_client::zones::ZonesApi;
use domain::Currency;
use serde_json::json;
use service::{PageQuery, Role};

use crate::cart::support::{Shop, refusal};

fn rate(country: &str, percent: &str) -> SetTaxRate {
    SetTaxRate { country_code: Some(country.to_owned()), ..SetTaxRate::new(percent.parse().expect("a percentage")) }
}

#[tokio::test]
async fn a_rate_is_replaced_by_its_scope_or_its_id() {
    let shop = Shop::open().await;
    let (taxes, admin) = (shop.over_http().await, shop.someone(Role::Admin));
    let first = taxes.set_tax_rate(&admin, rate("uk", "17.5")).await.expect("saved");
    assert!(first.warnings[0].contains("no shipping zones"));
    let id = taxes.set_tax_rate(&admin, rate("GB", "20")).await.expect("saved").tax_rate.id;
    assert_eq!(id, first.tax_rate.id);

    let books = SetTaxRate { tax_class: Some("Reduced rate".to_owned()), ..rate("DE", "7") };
    let books_rate = taxes.set_tax_rate(&admin, books.clone()).await.expect("saved").tax_rate;
    assert_eq!(taxes.tax_classes(&admin).await.expect("listed").items, ["standard", "zero-rate", "reduced-rate"]);
    assert_eq!(refusal(taxes.set_tax_rate(&admin, SetTaxRate { id: Some(id), ..books }).await), "tax_rate_exists");
    let moved = taxes.set_tax_rate(&admin, SetTaxRate { id: Some(id), ..rate("FR", "20") }).await.expect("moved");
    let excessive = SetTaxRate { priority: Some(2), ..rate("*", "81") };
    assert_eq!(refusal(taxes.set_tax_rate(&admin, excessive).await), "validation_failed");

    let all = TaxRateFilter::default();
    let page = taxes.tax_rates(&admin, &all, &PageQuery::first(1)).await.expect("listed");
    assert_eq!(page.items, [books_rate]);
    let next = PageQuery { cursor: page.next_cursor, ..PageQuery::default() };
    assert_eq!(taxes.tax_rates(&admin, &all, &next).await.expect("listed").items, [moved.tax_rate]);

    taxes.remove_tax_rate(&admin, id).await.expect("removed");
    assert_eq!(refusal(taxes.remove_tax_rate(&admin, id).await), "tax_rate_not_found");
}

#[tokio::test]
async fn a_zone_without_its_own_rate_reports_the_rates_within_it() {
    let shop = Shop::open().await;
    let (pricing, admin) = (&shop.pricing, shop.someone(Role::Admin));
    let add_zone = async |country: &str| {
        let zone =
            json!({"shipping": {"amount": "5.00", "currency": "EUR"}, "tax_percent": "0", "tax_included": false});
        let zone = serde_json::from_value(zone).expect("a rate");
        pricing.set_destination(&admin, country.parse().expect("a country"), zone).await.expect("saved").taxed_by_rates
    };
    let taxed = async || {
        let zones = pricing.destinations(&admin).await.expect("listed");
        zones.iter().map(|zone| zone.taxed_by_rates).collect::<Vec<_>>()
    };
    assert!(!add_zone("*").await);
    let california = SetTaxRate { region_code: Some("CA".to_owned()), ..rate("US", "7.25") };
    pricing.set_tax_rate(&admin, california).await.expect("saved");
    pricing.set_tax_rate(&admin, rate("CH", "0")).await.expect("saved");
    assert_eq!(taxed().await, [true]);
    assert!(add_zone("US").await);
    assert_eq!(taxed().await, [true, false]);
}

#[tokio::test]
async fn a_table_of_all_zip_codes_is_imported_whole_or_not_at_all() {
    let shop = Shop::open().await;
    let (taxes, admin) = (&shop.pricing, shop.someone(Role::Admin));
    let zone = json!({"shipping": {"amount": "5.00", "currency": "EUR"}, "tax_percent": "0", "tax_included": false});
    let zone = serde_json::from_value(zone).expect("a rate");
    taxes.set_destination(&admin, "US".parse().expect("a country"), zone).await.expect("saved");
    let same = async |from: &str, to: &str| {
        let place = |zip: &str| Place {
            country_code: "US".parse().expect("a country"),
            region_code: None,
            postal_code: Some(zip.to_owned()),
            city: None,
        };
        let input = CompareTaxes { from: place(from), to: place(to), tax_classes: vec![], currency: Currency::EUR };
        taxes.compare_taxes(&shop.shopper(), input).await.expect("compared").same
    };
    assert!(same("10001", "10002").await);

    let count = if testkit::is_exhaustive() { 70_000 } else { 7_000 };
    let file: String =
        (10_000..10_000 + count).map(|zip| format!("US,AL,{zip},,{}.2500,Tax {zip},1,0,1,\n", zip % 10)).collect();
    let imported = taxes.import_tax_rates(&admin, file.into(), TaxImportOptions::default()).await.expect("imported");
    assert_eq!((imported.imported, imported.warnings.len()), (count, 0));
    assert!(!same("10001", "10002").await && same("10001", &format!("{}-1234", 9_991 + count)).await);

    let excessive = "US,AL,10002,,1.25,,1,0,1,\nUS,,,,95,,2,0,1,";
    let refused = taxes.import_tax_rates(&admin, excessive.into(), TaxImportOptions::default()).await;
    assert!(refused.expect_err("refused").message.contains("line 2: the rates of the class `standard` in US-AL"));
    assert!(!same("10001", "10002").await);

    let replace = TaxImportOptions { replace: true };
    let imported = taxes.import_tax_rates(&admin, "FR,,,,20,,1,0,1,".into(), replace).await.expect("imported");
    assert!(imported.warnings[0].contains("no shipping zone covers FR"));
    assert!(same("10001", "10002").await);
}

#[tokio::test]
async fn saving_a_rate_gives_the_resulting_rate_with_four_decimals() {
    let shop = Shop::open().await;
    let (taxes, admin) = (&shop.pricing, shop.someone(Role::Admin));
    let zone =
        json!({"shipping": {"amount": "5.00", "currency": "EUR"}, "tax_percent": "5.0625", "tax_included": false});
    let zone = serde_json::from_value(zone).expect("a rate");
    taxes.set_destination(&admin, "CA".parse().expect("a country"), zone).await.expect("saved");
    let provincial = SetTaxRate { region_code: Some("BC".to_owned()), priority: Some(2), ..rate("CA", "7.0625") };
    let alone = taxes.set_tax_rate(&admin, provincial.clone()).await.expect("saved");
    assert_eq!(alone.resulting_percent, "7.0625".parse().ok());
    assert!(alone.warnings[0].contains("replaces the shipping zone's 5.0625 %"), "{:?}", alone.warnings);

    taxes.set_tax_rate(&admin, rate("CA", "5")).await.expect("saved");
    // As an earlier release changes a rate.
    let change = shop.database.write(|tx| {
        Box::pin(async move { tx.execute("UPDATE tax_rates SET percent = 6 WHERE priority = 1", &[]).await })
    });
    change.await.expect("changed");
    let added = taxes.set_tax_rate(&admin, provincial).await.expect("saved");
    assert_eq!((added.resulting_percent, added.warnings), ("13.0625".parse().ok(), vec![]));

    let compound = taxes.import_tax_rates(&admin, "CA,QC,,,9.5,QST,2,1,1,".into(), TaxImportOptions::default()).await;
    assert!(compound.expect_err("refused").message.contains("line 1: the rate is compound"));
}
