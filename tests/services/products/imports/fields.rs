//! Columns of custom fields, costs and selling rules.

use domain::{MetadataChange, QuantityRule};
use products_client::imports::ImportOptions;
use products_client::{GroupsApi, UpdateGroup};

use super::Importer;
use crate::products::fields::define;

#[tokio::test]
async fn fields_costs_and_selling_rules_survive_an_export() {
    let (first, second) = (Importer::new().await, Importer::new().await);
    define(&first.shop);
    define(&second.shop);
    let file = r#"sku;slug;name;price;status;cost;quantity_step;related;inputs;Material;width
A;mug;Mug;5,50;unlisted;2,25;6;cup, gone;"[{""key"":""name"",""label"":""Name"",""type"":""text""}]";007;8,50
B;cup;Cup;5,50;active;;;mug;;;
C;pot;Pot;5,50;active;;;;;;wide
D;jar;Jar;5,50;active;;0;;;;
"#;
    first
        .import(file)
        .await
        .has([2, 0, 0, 2])
        .says("products: gone.")
        .says("4: The field WIDTH (width) must be a number")
        .says("5: Order quantity");
    let export = first.export().await;
    first.import(&export).await.has([0, 0, 2, 0]);
    second.import(&export).await.has([2, 0, 0, 0]);
    let mug = second.variant("A").await;
    assert_eq!((mug.unlisted, mug.draft, mug.rules.inputs.len()), (true, false, 1));
    assert_eq!(mug.rules.quantity, Some(QuantityRule { min: 6, max: None, step: 6 }));
    assert_eq!((mug.metadata.get("material"), mug.metadata.get("width")), (Some("007"), Some("8.50")));
    assert!(second.export().await.contains(",2.25,6,,6,cup,"));

    second.import("sku,cost,width\nA,,\n").await.has([0, 1, 0, 0]);
    assert_eq!(second.variant("A").await.metadata.get("width"), None);
    assert!(second.export().await.contains(",,6,,6,cup,"));
}

#[tokio::test]
async fn a_repeated_import_keeps_edited_fields_and_updates_the_cost() {
    let importer = Importer::new().await;
    let file = |cost: u32| {
        format!(
            "Handle,Title,Variant SKU,Variant Price,Status,Cost per item,Size (product.metafields.custom.size),\
             Story (product.metafields.custom.story)\nbook,Book,A,9,active,{cost},A5,{}\n",
            "x".repeat(2001)
        )
    };
    importer.import(&file(3)).await.has([1, 0, 0, 0]).says("custom.story is left out");
    let metadata = vec![MetadataChange::set("custom.size", "A4")];
    let edit = UpdateGroup { metadata, unlisted: Some(true), ..Default::default() };
    importer
        .shop
        .products
        .update_group(&importer.shop.admin, importer.variant("A").await.group_id, edit)
        .await
        .unwrap();
    importer.import_with(&file(4), ImportOptions { keep_edits: true, ..Default::default() }).await.has([0, 1, 0, 0]);
    let book = importer.variant("A").await;
    assert_eq!((book.unlisted, book.metadata.get("custom.size")), (true, Some("A4")));
}
