//! Translations through the gateway: `setTranslation` and CSV files.

use serde_json::json;

use super::{Desk, Processes, assert_refused};

#[tokio::test]
async fn translations_reach_their_service_and_survive_a_csv_round_trip() {
    let desk = Desk::open(Processes::One).await;
    let admin = &desk.admin;
    let zone = json!({"countryCode": "FR", "shipping": {"amount": "5.00", "currencyCode": "EUR"}, "taxPercent": "0", "taxIncluded": true});
    let express = json!({"countryCode": "FR", "name": "Express", "price": zone["shipping"]});
    admin.mutate("SetDestination", "", zone).await;
    let method = admin.mutate("CreateShippingMethod", "shippingMethod { id }", express).await;
    let input = json!({"id": method["shippingMethod"]["id"], "language": "fr", "name": "Rapide"});
    let saved = admin.mutate("SetTranslation", "translation { objectId status }", input).await;
    assert_eq!(saved["translation"], json!({"objectId": "shipping:Express", "status": "TRANSLATED"}));
    assert_refused(
        admin,
        "SetTranslation",
        json!({"id": "page:none", "language": "fr", "name": "A"}),
        "TRANSLATABLE_NOT_FOUND",
    )
    .await;

    let products = r#"translations(filter: {language: "fr", kind: PRODUCT})"#;
    let id = desk.list(products, "objectId").await.remove(0);
    admin
        .mutate(
            "SetTranslation",
            "",
            json!({"id": id, "language": "fr", "name": "=Thé", "description": "Fort,\n\"malté\""}),
        )
        .await;
    let export = desk.get(r#"translationExport(filter: {language: "fr", kind: PRODUCT}) { csv }"#).await;
    let csv = export["csv"].as_str().expect("a file");
    assert!(csv.contains("\"'=Thé\""), "{csv}");

    admin.mutate("UpdateProduct", "", json!({"id": desk.product, "name": "Ceylon"})).await;
    for (file, imported) in [(csv.to_owned(), 0), (csv.replace("'=Thé", "Thé noir"), 1)] {
        let result = admin.mutate("ImportTranslations", "imported", json!({"language": "fr", "file": file})).await;
        assert_eq!(result["imported"], imported);
        assert_eq!(desk.list(products, "status").await, ["OUTDATED"], "the file translates the earlier name");
    }
    for (language, file, reason) in [
        ("it", csv.to_owned(), "Line 2: the row's language"),
        ("fr", csv.replace("description", "slug"), "Line 3: Field"),
        ("fr", format!("{csv}shop,name,fr,,,A,\n"), "Line 5: ID"),
        ("fr", "ID,Field,Translation\nshop,name,a,b".to_owned(), "more cells"),
        ("fr", "SKU,Name\n".to_owned(), "needs the columns"),
    ] {
        assert_refused(admin, "ImportTranslations", json!({"language": language, "file": file}), reason).await;
    }
    let found =
        desk.get(r#"products(filter: {language: "fr", q: "thé"}) { edges { node { name group { name } } } }"#).await;
    assert_eq!(found["edges"], json!([{"node": {"name": "Thé noir", "group": {"name": "Thé noir"}}}]));
}
