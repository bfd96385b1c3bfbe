//! Calls with 1,000 SKUs fit the default limits. Their effects are tested in the products service.

use axum::http::StatusCode;
use domain::ProductId;
use products_client::Product;
use products_client::sync::{
    MAX_SKUS, ProductChangePage, ProductPrivateMetadata, ProductSyncApi, SkuLookup, SkuResult, SkuUpdates,
};
use serde_json::{Value, json};
use service::changes::ChangeQuery;
use service::{Caller, Error, Role, async_methods};

use crate::gateway::shop::{euros, outside};
use crate::gateway::support::{Running, post};

/// A catalogue that has every SKU.
pub struct EverySku;

#[async_methods]
impl ProductSyncApi for EverySku {
    async fn products_by_sku(&self, _: &Caller, lookup: SkuLookup) -> Result<Vec<Product>, Error> {
        let product = |sku: String| Product::new(ProductId::new(), "Tea", sku, euros("5.00"));
        Ok(lookup.skus.into_iter().rev().map(product).collect())
    }

    async fn update_by_sku(&self, _: &Caller, updates: SkuUpdates) -> Result<Vec<SkuResult>, Error> {
        let results = updates.items.into_iter().map(|item| SkuResult {
            sku: item.sku,
            product_id: Some(ProductId::new()),
            changed: item.stock_quantity.is_some(),
            error: None,
        });
        Ok(results.collect())
    }

    async fn product_changes(&self, _: &Caller, _: &ChangeQuery) -> Result<ProductChangePage, Error> {
        outside()
    }

    async fn private_metadata(&self, _: &Caller, _: &[ProductId]) -> Result<Vec<ProductPrivateMetadata>, Error> {
        Ok(Vec::new())
    }
}

async fn data(query: &str, variables: Value) -> Value {
    let gateway = Running::new();
    let token = gateway.shop.token(Role::Admin);
    let request = post(json!({"query": query, "variables": variables}), "application/json", Some(&token));
    let (status, _, body) = gateway.send(request).await;
    let response: Value = serde_json::from_str(&body).unwrap();
    assert_eq!((status, &response["errors"]), (StatusCode::OK, &Value::Null));
    response["data"].clone()
}

fn skus() -> Vec<String> {
    (0..MAX_SKUS).map(|number| format!("{number:0>255}")).collect()
}

#[tokio::test]
async fn a_thousand_skus_are_found_in_their_order() {
    let query = "query ($skus: [String!]!) { productsBySku(skus: $skus) {
        id sku name stockQuantity price { amount currencyCode } metadata { key value } privateMetadata { key value } } }";
    let found = data(query, json!({"skus": skus()})).await;
    let found: Vec<&str> =
        found["productsBySku"].as_array().unwrap().iter().map(|product| product["sku"].as_str().unwrap()).collect();
    assert_eq!(found, skus());
}

#[tokio::test]
async fn a_thousand_skus_are_updated_and_an_invalid_amount_fails_only_its_item() {
    let query = "mutation ($items: [SkuUpdateInput!]!) { updateProductsBySku(input: { items: $items }) {
        updatedCount results { sku productId changed userErrors { code field message } } userErrors { code } } }";
    let money = |amount: &str| json!({"amount": amount, "currencyCode": "EUR"});
    let item = |sku: String| {
        json!({"sku": sku, "stockQuantity": 3, "expectedStockQuantity": 2, "price": money("5.00"),
               "compareAtPrice": money("6.00")})
    };
    let mut items: Vec<Value> = skus().into_iter().map(item).collect();
    items[7]["price"] = money("5.001");
    let updated = data(query, json!({"items": items})).await;
    let payload = &updated["updateProductsBySku"];
    assert_eq!(payload["updatedCount"], MAX_SKUS - 1);
    assert_eq!(payload["results"][7]["userErrors"][0]["code"], "VALIDATION_FAILED");
}
