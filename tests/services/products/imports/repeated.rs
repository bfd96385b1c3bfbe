//! Inventory files, and imports that keep the shop's edits.

use products_client::UpdateProduct;
use products_client::imports::ImportOptions;

use super::{Importer, Outcome, SHOPIFY};
use crate::products::support::{euros, stock};

impl Importer {
    async fn keeping_edits(&self, file: &str) -> Outcome {
        self.import_with(file, ImportOptions { keep_edits: true, ..ImportOptions::default() }).await
    }
}

fn inventory(small: u32) -> String {
    format!(
        "Handle,Title,Option1 Name,Option1 Value,SKU,HS Code,COO,Location,Available (not editable)\n\
         hat,Hat,Size,S,S,650500,PT,Shop,{small}\nhat,Hat,Size,M,,,,Shop,1\nhat,Hat,Size,M,,,,Depot,3\n\
         mug,Mug,Title,Default Title,MUG,,,Shop,1\nmug,Mug,Title,Default Title,MUG,,,Depot,5\n"
    )
}

#[tokio::test]
async fn inventory_applies_before_or_after_the_products_and_then_as_differences() {
    let products = format!(
        "{SHOPIFY}hat,Hat,Size,S,S,shopify,,5\nhat,,,M,M,shopify,,5\nmug,Mug,Title,Default Title,MUG,shopify,2,5\n"
    );
    for files in [[products.clone(), inventory(10)], [inventory(10), products.clone()]] {
        let importer = Importer::new().await;
        for file in &files {
            importer.keeping_edits(file).await;
        }
        for file in &files {
            importer.keeping_edits(file).await.has([0, 0, 3, 0]);
        }
        for (sku, units) in [("S", 10), ("M", 4), ("MUG", 6)] {
            assert_eq!(importer.shop.stock_of(importer.variant(sku).await.id).await, stock(units, 0, 0), "{sku}");
        }
        assert_eq!(importer.count("waiting_stock").await, 0);
        let hat = importer.variant("S").await;
        assert_eq!((hat.tariff_code.as_deref(), hat.origin_country.as_deref()), (Some("650500"), Some("PT")));
        assert_eq!([importer.levels("M").await, importer.levels("MUG").await], [(4, vec![1, 3]), (6, vec![1, 5])]);
        importer.import("sku,location,on_hand\nM,depot,2\nM,,2\n").await.has([0, 2, 0, 0]);
        importer.keeping_edits(&inventory(10)).await.has([0, 0, 3, 0]);
        for (only, lacks) in [("Depot", "\"Shop\""), ("Annex", "\"Shop\""), ("Shop", "\"Depot\"")] {
            let file = format!("Handle,Option1 Value,Location,Available\nhat,M,{only},6\n");
            importer.import(&file).await.has([0, 0, 0, 1]).says(lacks);
        }
        assert_eq!(importer.count("locations").await, 2);
        assert_eq!(importer.levels("M").await, (4, vec![2, 2]));

        let id = importer.variant("S").await.id;
        importer.shop.adjust(id, -3).await.unwrap();
        let edit =
            "UPDATE catalog.products SET sku = sku || '-1'; UPDATE catalog.product_groups SET slug = slug || 's'";
        importer.shop.owner.batch_execute(edit).await.unwrap();
        importer.keeping_edits(&inventory(7)).await.has([0, 1, 2, 0]).says("The stock is 4, not 7");
        assert_eq!(importer.shop.stock_of(id).await, stock(4, 0, 0));
    }
}

fn catalogue(brand: &str, price: u32) -> String {
    format!(
        "Handle,Title,Vendor,Type,Option1 Name,Option1 Value,Variant SKU,Variant Price\n\
         hat,Hat,{brand},Hats,Size,S,S,{price}\nhat,,,,,M,M,{price}\nhat,,,,,L,L,{price}\n\
         mug,Mug,{brand},,Title,Default Title,MUG,{price}\npot,Pot,{brand},,Title,Default Title,POT,{price}\n"
    )
}

#[tokio::test]
async fn edits_and_deletions_are_kept_while_other_fields_follow_the_file() {
    let importer = Importer::new().await;
    importer.import(&catalogue("Old", 5)).await.has([5, 0, 0, 0]);
    let cheaper = UpdateProduct { price: Some(euros("3.00")), ..Default::default() };
    importer.shop.update(importer.variant("S").await.id, cheaper).await.unwrap();
    let edits = "SET search_path = catalog;
        UPDATE products SET deleted_at = now() WHERE sku IN ('L', 'POT');
        UPDATE products SET sku = 'CUP', name = 'Cup' WHERE sku = 'MUG';
        UPDATE product_groups SET slug = 'cup' WHERE slug = 'mug';
        UPDATE categories SET name = 'Headwear'";
    importer.shop.owner.batch_execute(edits).await.unwrap();

    let file = catalogue("New", 6) + "cap,Cap,New,Hats,Title,Default Title,CAP,6\n";
    let outcome = importer.keeping_edits(&file).await;
    outcome
        .has([1, 3, 0, 0])
        .says("2: Kept as edited in Prost: price.")
        .says("5: Kept as edited in Prost: handle, name, SKU.");
    assert_eq!((outcome.summary.skipped, outcome.summary.created_categories), (2, 0));
    importer.keeping_edits(&file).await.has([0, 0, 4, 0]);
    importer.keeping_edits(&catalogue("Newer", 7)).await.has([0, 3, 0, 0]);
    for (sku, price) in [("S", "3.00"), ("M", "7.00"), ("CUP", "7.00")] {
        let variant = importer.variant(sku).await;
        assert_eq!((variant.price, variant.brand.as_deref()), (euros(price), Some("Newer")), "{sku}");
    }

    importer.import(&catalogue("Newer", 7)).await;
    importer.keeping_edits(&catalogue("Newer", 8)).await;
    for sku in ["S", "L"] {
        assert_eq!(importer.variant(sku).await.price, euros("8.00"), "a plain import overwrites and restores");
    }
}

#[tokio::test]
async fn without_a_baseline_only_unchanged_variants_follow_the_file() {
    let importer = Importer::new().await;
    importer.import(&catalogue("Old", 5)).await;
    importer.shop.owner.batch_execute("DELETE FROM catalog.import_baselines").await.unwrap();
    importer.import("sku,price\nMUG,3\n").await.has([0, 1, 0, 0]);
    for price in [6, 7] {
        importer.keeping_edits(&catalogue("Old", price)).await.has([0, 4, 1, 0]);
    }
}
