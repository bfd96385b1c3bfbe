//! Counts, locations and bundles in files. Each case continues in the shop of another test.

use products_client::imports::{ImportOptions, ImportsApi, LineKind};
use products_client::stockroom::{StockExportQuery, StockroomApi};
use service::PageQuery;

use super::Importer;

impl Importer {
    /// The available stock, and the units on hand at each location.
    pub(super) async fn levels(&self, sku: &str) -> (i32, Vec<i32>) {
        let ids = [self.variant(sku).await.id];
        let stock = self.shop.products.stock_of_products(&self.shop.admin, &ids).await.unwrap().remove(0);
        (stock.available, stock.levels.iter().map(|level| level.on_hand).collect())
    }
}

/// `C-1` has 20 available units, and 3 in an open order.
pub async fn a_count_keeps_sold_units_sold(importer: &Importer) {
    let admin = &importer.shop.admin;
    let export = importer.shop.products.export_stock(admin, &StockExportQuery::default()).await.unwrap().csv;
    importer.import(&export).await.has([0, 0, 1, 0]);
    importer.import(&export.replace(",23,23,", ",13,23,")).await.has([0, 1, 0, 0]);
    assert_eq!(importer.levels("C-1").await, (10, vec![13]));
    importer.import(&export.replace(",23,23,", ",12,23,")).await.has([0, 0, 0, 1]).says("and 13 are now");
    importer.import(&export).await.has([0, 0, 1, 0]);

    let products = "sku,name,price,barcode,on_hand\nC-1,Cap,10,042,7\nX,Pin,1,9,1\nY,Pin,1,09,\n";
    importer.import(products).await.has([2, 1, 0, 0]);
    assert_eq!([importer.levels("C-1").await, importer.levels("X").await], [(4, vec![7]), (1, vec![1])]);
    let unknown = importer.import("sku,barcode,location,on_hand\nZ,,,1\n,8,,1\n,9,,1\nX,,Attic,1\n").await;
    unknown.has([0, 0, 0, 4]).says("SKU \"Z\"").says("barcode \"8\"").says("belongs to both").says("\"Attic\"");
    importer.import("sku,barcode,on_hand\nC-1,,5\n,42,1\n").await.has([0, 0, 0, 2]).says("Another row counts");

    let short = "barcode,on_hand\n42,1\n";
    let id = importer.upload(short).await;
    importer.preview(id, ImportOptions::default()).await;
    let lines = importer.imports.import_lines(admin, id, LineKind::Changed, &PageQuery::default()).await.unwrap();
    let (line, change) = (&lines.items[0], &lines.items[0].changes[0]);
    assert_eq!(
        (line.sku.as_deref(), &*change.from, &*change.to, line.short_order_ids.len()),
        (Some("C-1"), "7", "1", 1)
    );
    assert_eq!(importer.levels("C-1").await, (4, vec![7]));
    importer.import(short).await.says("short by 2");
    importer.import("sku,price\nC-1,11\n").await.has([0, 1, 0, 0]);
    assert_eq!(importer.levels("C-1").await, (-2, vec![1]));
    assert_eq!(importer.count("moved_files WHERE kind = 'inventory'").await, 0, "counts are not part of a move");
}

/// Both shops have `A-0`, with 2 units.
pub async fn a_bundle_moves_with_its_contents_and_without_stock(source: &Importer, target: &Importer) {
    let parts = r#""[{""sku"":""NEW"",""quantity"":2},{""sku"":""A-0"",""quantity"":1}]""#;
    let file = format!("sku,name,price,stock,low_stock_threshold,components\nBOX,Box,9,50,,{parts}\nNEW,Tea,3,3,7,\n");
    source.import(&file).await.has([2, 0, 0, 0]).says("A bundle has no stock");
    source.import("sku,stock_policy,on_hand\nBOX,untracked,5\n").await.has([0, 0, 1, 0]).says("A bundle has no stock");
    source.import("sku,on_hand\nBOX,5\n").await.has([0, 0, 0, 1]).says("\"Box\" is a bundle");
    source.import(&file.replace("\"A-0", "\"A-X")).await.has([0, 0, 1, 1]).says("\"A-X\"");

    let export = source.export().await;
    let is_new = |line: &&str| ["\u{feff}sku,", "BOX,", "NEW,"].iter().any(|start| line.starts_with(start));
    let export: String = export.split_inclusive('\n').filter(is_new).collect();
    assert_eq!(source.import(&export).await.has([0, 0, 2, 0]).messages, "");
    target.import(&export).await.has([2, 0, 0, 0]);
    let bundle = target.variant("BOX").await;
    let contents = Vec::from_iter(bundle.components.iter().map(|one| (one.sku.as_str(), one.quantity)));
    assert_eq!((contents, bundle.stock_quantity), (vec![("NEW", 2), ("A-0", 1)], 1));
    assert_eq!(target.variant("NEW").await.low_stock_threshold, Some(7));

    source.import("sku,name,price,stock\nSET,Set,9,5\n").await;
    source.import(&format!("sku,components\nSET,{parts}\n")).await.has([0, 1, 0, 0]).says("stock of 5 is removed");
}
