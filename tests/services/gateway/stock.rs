//! Tests of the stock and bundle fields. The effects of their operations are tested in the products service.

use domain::{IncomingStockId, OrderId, ProductId};
use products_client::stockroom::*;
use serde_json::{Value, json};
use service::{Caller, Error, Page, PageQuery, Role, async_methods};

use crate::gateway::shop::{Shop, outside};
use crate::gateway::support::{Running, post};

fn stock(product_id: ProductId) -> Stock {
    let short_orders = vec![ShortOrder { order_id: OrderId::new(), quantity: 1 }];
    Stock {
        product_id,
        on_hand: 3,
        committed: 4,
        available: -1,
        incoming: 0,
        levels: vec![],
        short_orders,
        complete: true,
    }
}

#[async_methods]
impl StockroomApi for Shop {
    async fn shortages(
        &self,
        _: &Caller,
        _: &[domain::OrderId],
    ) -> Result<Vec<products_client::stockroom::Shortage>, Error> {
        Ok(Vec::new())
    }
    async fn shipped_stock(&self, _: &Caller, _: &[OrderId]) -> Result<Vec<ShippedStock>, Error> {
        Ok(Vec::new())
    }
    async fn stock_of_products(&self, caller: &Caller, ids: &[ProductId]) -> Result<Vec<Stock>, Error> {
        self.called(caller, "stock_of_products")?;
        Ok(ids.iter().copied().map(stock).collect())
    }
    async fn count_stock(&self, caller: &Caller, input: CountStock) -> Result<Vec<CountResult>, Error> {
        self.called(caller, "count_stock")?;
        let result = |item: CountedUnits| CountResult {
            product_id: item.product_id,
            change: 0,
            stock: Some(stock(item.product_id)),
            error: item.expected_on_hand.map(|_| Error::conflict("stock_changed", "it has changed").body()),
        };
        Ok(input.items.into_iter().map(result).collect())
    }
    async fn adjust_on_hand(&self, _: &Caller, _: AdjustOnHand) -> Result<Stock, Error> {
        outside()
    }
    async fn transfer_stock(&self, _: &Caller, _: TransferStock) -> Result<(), Error> {
        outside()
    }
    async fn incoming_stock(&self, _: &Caller, _: &OfProduct, _: &PageQuery) -> Result<Page<IncomingStock>, Error> {
        outside()
    }
    async fn create_incoming_stock(&self, _: &Caller, _: CreateIncomingStock) -> Result<Vec<IncomingStock>, Error> {
        outside()
    }
    async fn update_incoming_stock(
        &self,
        _: &Caller,
        _: IncomingStockId,
        _: UpdateIncomingStock,
    ) -> Result<IncomingStock, Error> {
        outside()
    }
    async fn receive_stock(&self, _: &Caller, _: ReceiveStock) -> Result<Vec<IncomingStock>, Error> {
        outside()
    }
    async fn stock_movements(&self, _: &Caller, _: ProductId, _: &PageQuery) -> Result<Page<StockMovement>, Error> {
        outside()
    }
    async fn export_stock(&self, _: &Caller, _: &StockExportQuery) -> Result<StockExport, Error> {
        outside()
    }
}

#[tokio::test]
async fn the_stock_of_a_page_is_one_call() {
    let running = Running::new();
    let query = "{ products { edges { node { availability stock { onHand available shortOrders { quantity } } } } } }";
    let response = running.post(query, Some(&running.shop.token(Role::Admin))).await;
    let stock = json!({"onHand": 3, "available": -1, "shortOrders": [{"quantity": 1}]});
    let node = &response["data"]["products"]["edges"][5]["node"];
    assert_eq!(node, &json!({"availability": "IN_STOCK", "stock": stock}), "{response}");
    assert_eq!(running.shop.take_calls(), ["products", "stock_of_products"]);
}

#[tokio::test]
async fn a_skipped_item_of_a_count_is_a_user_error_of_the_payload_too() {
    let running = Running::new();
    let (id, admin) = (running.shop.products[0].id, running.shop.token(Role::Admin));
    let count = async |second: &str| {
        let query = format!(
            "mutation {{ countStock(input: {{items: [{{productId: \"{id}\", onHand: 3}}, {{onHand: 3, {second}}}]}}) {{
                results {{ userErrors {{ code }} }} userErrors {{ code field }} }} }}"
        );
        running.post(&query, Some(&admin)).await["data"]["countStock"].take()
    };
    assert_eq!(
        count(&format!("productId: \"{id}\", expectedOnHand: 2")).await,
        json!({"results": [{"userErrors": []}, {"userErrors": [{"code": "STOCK_CHANGED"}]}],
               "userErrors": [{"code": "STOCK_CHANGED", "field": ["items", "1"]}]})
    );
    assert_eq!(
        count("productId: \"nope\"").await,
        json!({"results": null, "userErrors": [{"code": "VALIDATION_FAILED", "field": ["items", "1", "productId"]}]})
    );
}

#[tokio::test]
async fn a_bundle_names_all_its_components_and_links_to_the_visible_ones() {
    let running = Running::new();
    let query = "{ products { edges { node { components { name quantity product { sku } } } } } }";
    let mut request = post(json!({"query": query}), "application/json", None);
    request.headers_mut().insert("prost-language", "de".parse().unwrap());
    let response: Value = serde_json::from_str(&running.send(request).await.2).unwrap();
    let components = json!([
        {"name": "Untranslated", "quantity": 2, "product": {"sku": "SKU-0"}},
        {"name": "Untranslated", "quantity": 2, "product": null},
    ]);
    assert_eq!(response["data"]["products"]["edges"][5]["node"]["components"], components, "{response}");
    assert_eq!(running.shop.take_calls(), ["products", "products_by_ids"]);
}
