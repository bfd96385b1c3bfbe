//! Matching by WooCommerce's ids.

use super::Importer;

fn woo(rows: &str) -> String {
    format!("ID,Type,SKU,Name,Regular price\n{rows}\n")
}

#[tokio::test]
async fn products_without_skus_are_matched_by_id() {
    let importer = Importer::new().await;
    importer.import(&woo("1,simple,,Vase,30\n2,simple,,Vase,90\n3,simple,,Jug,5")).await.has([3, 0, 0, 0]);
    importer.import(&woo("2,simple,,Vase,91")).await.has([0, 1, 0, 0]);
    importer.import(&woo("3,simple,,Blue jug,6")).await.has([0, 1, 0, 0]).says("so it is renamed");
    for counts in [[1, 0, 0, 0], [0, 0, 1, 0]] {
        importer.import(&woo("4,simple,,Vase,7")).await.has(counts);
    }
    importer.import(&woo("3,simple,,Chair,200")).await.has([1, 0, 0, 0]).says("is a different product");
    importer.import(&woo("3,simple,,Chair,6")).await.has([0, 1, 0, 0]);
    importer.import(&woo("1,simple,V-1,Vase,30")).await.has([0, 1, 0, 0]);
    assert_eq!(importer.prices().await, ["Vase 30", "Vase 91", "Blue jug 6", "Vase 7", "Chair 6"]);
}

#[tokio::test]
async fn variations_without_skus_are_matched_by_id() {
    let importer = Importer::new().await;
    let file = |name: &str, size: &str| {
        format!(
            "ID,Type,Name,Regular price,Parent,Attribute 1 name,Attribute 1 value(s)\n1,variable,{name},,,Size,\n\
             2,variation,,10,id:1,Size,{size}\n3,variation,,12,id:1,Size,L\n"
        )
    };
    importer.import(&file("Cap", "S")).await.has([2, 0, 0, 0]);
    importer.import(&file("Hat", "Small")).await.has([0, 2, 0, 0]);
    assert_eq!(importer.prices().await, ["Hat - Small 10", "Hat - L 12"]);
}

#[tokio::test]
async fn an_id_with_another_sku_and_name_is_another_product() {
    let importer = Importer::new().await;
    importer.import(&woo("1,simple,A,Mug,5\n2,simple,B,Mug,6\n3,simple,B,Fern,15")).await.has([3, 0, 0, 0]);
    importer.import(&woo("3,simple,B,Fern,16")).await.has([0, 1, 0, 0]);
    importer.import(&woo("1,simple,B,Mug,6\n2,simple,A,Mug,5")).await.has([0, 0, 2, 0]);
    importer.import(&woo("1,simple,X,Bicycle,900")).await.has([1, 0, 0, 0]).says("with the ID 1 too");
    assert_eq!(importer.prices().await, ["Mug 5", "Mug 6", "Fern 16", "Bicycle 900"]);
}

#[tokio::test]
async fn namesakes_without_recorded_ids_need_the_whole_file() {
    let importer = Importer::new().await;
    let (both, second) = (woo("1,simple,,Vase,30\n2,simple,,Vase,90"), woo("2,simple,,Vase,91"));
    importer.import(&both).await;
    // As release 0.2.0 leaves them.
    let forget = "UPDATE catalog.imported_variants SET source_product_id = NULL, source_variant_id = NULL";
    importer.shop.owner.batch_execute(forget).await.unwrap();
    importer.import(&second).await.has([0, 0, 0, 1]).says("Import them together");
    importer.import(&both).await.has([0, 0, 2, 0]);
    importer.import(&second).await.has([0, 1, 0, 0]);
    assert_eq!(importer.prices().await, ["Vase 30", "Vase 91"]);
}

#[tokio::test]
async fn a_product_that_was_imported_without_its_sku_gets_it() {
    let importer = Importer::new().await;
    // Release 0.2.0 recorded no IDs, and did not recognise the heading COD.
    importer.import("Tipo,Nome,Prezzo di listino\nsimple,Vaso,30\n").await.has([1, 0, 0, 0]);
    importer.import("ID,Tipo,COD,Nome,Prezzo di listino\n1,simple,V-1,Vaso,30\n").await.has([0, 1, 0, 0]);
    assert_eq!(importer.variant("V-1").await.name, "Vaso");
}
