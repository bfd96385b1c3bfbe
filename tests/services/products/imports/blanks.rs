//! Empty and missing cells in rows that update a product.

use products_client::StockPolicy::{Backorder, Tracked, Untracked};

use super::Importer;
use crate::products::support::euros;

#[tokio::test]
async fn only_a_filled_cell_changes_the_stock_policy_or_status() {
    let importer = Importer::new().await;
    let shop = "sku,name,price,stock,stock_policy\nT,Mug,20,9,tracked\nB,Jug,20,9,backorder\nU,Song,20,,untracked\n";
    importer.import(shop).await.has([3, 0, 0, 0]);
    for file in [
        "SKU,Regular price,Stock\nT,20,\nB,20,\nU,20,\n",
        "SKU,In stock?\nT,1\nB,1\nU,1\n",
        "Type,SKU,Regular price,In stock?,Stock,Published\nsimple,T,20,1,,\nsimple,B,20,,9,\nsimple,U,20,,,\n",
        "Variant SKU,Variant Price,Variant Inventory Tracker\nT,20,\nB,20,shopify\nU,20,\n",
        "Variant SKU,Variant Price,Variant Inventory Policy\nT,20,deny\nB,20,\nU,20,deny\n",
        "Product Title,Product Status,Variant SKU,Variant Allow Backorder\nMug,,T,false\nJug,,B,\nSong,,U,true\n",
    ] {
        assert_eq!(importer.import(file).await.summary.unchanged, 3, "{file}");
    }
    importer.import("SKU,Regular price,Stock\nT,22,\n").await.has([0, 1, 0, 0]).says("stays tracked");
    importer.import("SKU,Stock,Backorders allowed?\nT,,1\nB,,0\n").await.has([0, 2, 0, 0]);
    let policy = async |sku: &str| importer.variant(sku).await.stock_policy;
    assert_eq!([policy("T").await, policy("B").await], [Backorder, Tracked]);

    for stock in ["0", ""] {
        importer.import(&format!("Type,SKU,Name,Regular price,In stock?,Stock\nsimple,C,Cup,5,1,{stock}\n")).await;
        assert_eq!(policy("C").await, Tracked, "a counted stock of 0 stays counted");
    }
    for (is_in_stock, expected) in [(1, Untracked), (0, Tracked), (1, Untracked)] {
        importer.import(&format!("Type,SKU,Name,Regular price,In stock?,Stock\nsimple,W,Tea,5,{is_in_stock},\n")).await;
        assert_eq!(policy("W").await, expected);
    }
}

#[tokio::test]
async fn a_sale_price_alone_keeps_the_regular_price() {
    let importer = Importer::new().await;
    importer.import("sku,name,price\nMUG-1,Mug,20\n").await;
    for (sale, price, is_reduced) in
        [("15", "15", true), ("15", "15", true), ("17", "17", true), ("25", "17", true), ("20", "20", false)]
    {
        importer.import(&format!("SKU,Sale price\nMUG-1,{sale}\n")).await;
        let mug = importer.variant("MUG-1").await;
        assert_eq!((mug.price, mug.compare_at_price), (euros(price), is_reduced.then(|| euros("20"))), "{sale}");
    }
}

#[tokio::test]
async fn missing_columns_keep_further_categories_and_formatting() {
    let importer = Importer::new().await;
    importer
        .import("sku,name,price,category,more_categories,description_html\nA,Mug,5,Kitchen,Gifts,<b>Heavy</b>\n")
        .await;
    importer.import("sku,category,description\nA,Kitchen,Heavy\n").await.has([0, 0, 1, 0]);
    importer.import("sku,category,description\nA,Garden,Light\n").await.has([0, 1, 0, 0]);
    let export = importer.export().await;
    assert!(export.contains(",Garden,Light,") && export.contains(",Gifts,") && !export.contains("Heavy"), "{export}");
}
