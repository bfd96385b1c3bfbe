//! Sales with dates, which become price lists.

use products_client::price_lists::{PriceList, PriceListsApi};
use products_client::{ProductsApi, imports::ImportOptions};
use serde_json::json;

use super::{Importer, Outcome};

const RUNNING: &str = "2020-01-01 0:00:00,2090-01-31 23:59:59";
const FUTURE: &str = "2090-03-01,2090-03-31";

impl Importer {
    /// Imports products that cost 10, each given as its SKU and its sale's cells.
    async fn import_sales(&self, rows: &[(&str, &str)]) -> Outcome {
        let headings = "Type,SKU,Name,Regular price,Sale price,Date sale price starts,Date sale price ends\n";
        let rows: String = rows.iter().map(|(sku, sale)| format!("simple,{sku},{sku},10,{sale}\n")).collect();
        self.import_with(&format!("{headings}{rows}"), ImportOptions { keep_edits: true, ..Default::default() }).await
    }

    async fn charged(&self, sku: &str) -> String {
        let id = self.variant(sku).await.id;
        self.shop.products.product(&self.shop.anyone, id).await.unwrap().price.amount()
    }

    async fn lists(&self) -> Vec<PriceList> {
        self.shop.products.price_lists(&self.shop.admin).await.unwrap()
    }
}

#[tokio::test]
async fn each_period_becomes_a_price_list_that_follows_the_source() {
    let importer = Importer::new().await;
    let (running, future) = (format!("8,{RUNNING}"), format!("5,{FUTURE}"));
    let rows = [("A", running.as_str()), ("B", &running), ("C", &future), ("D", "7,,"), ("E", "6,,2020-01-01")];
    importer.import_sales(&rows).await.has([5, 0, 0, 0]).says("list \"Sale from 2090-03-01 until 2090-03-31\"");
    for (sku, price) in [("A", "8.00"), ("C", "10.00"), ("D", "7.00"), ("E", "10.00")] {
        assert_eq!(importer.charged(sku).await, price, "{sku}");
    }
    assert_eq!(importer.prices().await, ["A 10", "B 10", "C 10", "D 7", "E 10"]);
    let lists = importer.lists().await;
    assert_eq!(lists.iter().map(|list| list.price_count).sum::<i64>(), 3);
    importer.import_sales(&rows).await.has([0, 0, 5, 0]);
    assert_eq!(importer.lists().await, lists);

    let cheaper = format!("6,{RUNNING}");
    importer.import_sales(&[("A", &cheaper), ("B", ",,"), ("C", &running)]).await.has([0, 3, 0, 0]);
    for (sku, price) in [("A", "6.00"), ("B", "10.00"), ("C", "8.00")] {
        assert_eq!(importer.charged(sku).await, price, "{sku}");
    }
    assert_eq!(importer.lists().await.len(), 1, "a list without prices is deleted");
}

#[tokio::test]
async fn edited_and_deleted_lists_stay_so() {
    let importer = Importer::new().await;
    let (products, admin) = (&importer.shop.products, &importer.shop.admin);
    let import = async |price: u32| {
        let sales = [RUNNING, "2020-01-01,", ",2090-01-01"].map(|dates| format!("{price},{dates}"));
        importer.import_sales(&[("A", &sales[0]), ("B", &sales[1]), ("C", &sales[2])]).await
    };
    import(8).await;
    let lists = importer.lists().await;
    let id = |name: &str| lists.iter().find(|list| list.terms.name == name).unwrap().id;
    let edit =
        async |list, fields| products.update_price_list(admin, list, serde_json::from_value(fields).unwrap()).await;
    let price = json!({"prices": [{"product_id": importer.variant("A").await.id, "amount": "9"}]});
    edit(id("Sale from 2020-01-01 until 2090-01-31"), price).await.unwrap();
    edit(id("Sale from 2020-01-01"), json!({"ends_at": "2080-01-01T00:00:00Z"})).await.unwrap();
    products.delete_price_list(admin, id("Sale until 2090-01-01")).await.unwrap();

    let edited = importer.lists().await;
    import(8).await.has([0, 0, 3, 0]);
    import(5).await.has([0, 0, 3, 0]).says("2: Kept as edited").says("3: Kept as edited").says("stays deleted");
    assert_eq!(importer.lists().await, edited);
    assert_eq!(importer.charged("C").await, "10.00");
}

#[tokio::test]
async fn sales_beyond_the_limit_of_price_lists_are_named() {
    let importer = Importer::new().await;
    let rows = Vec::from_iter((0..181).map(|n| (format!("A{n}"), format!("8,{}-01-01,", 2400 - n))));
    let rows = Vec::from_iter(rows.iter().map(|(sku, sale)| (sku.as_str(), sale.as_str())));
    importer.import_sales(&rows).await.has([181, 0, 0, 0]).says("2: The sale is left out");
    importer.import_sales(&rows).await.has([0, 0, 181, 0]).says("2: The sale is left out");
    assert_eq!(importer.lists().await.len(), 180);
}
