//! Tests of the audit entries of changed prices and deleted products.

use axum::body::Bytes;
use products_client::price_lists::PriceListsApi;
use products_client::sync::ProductSyncApi;
use products_client::{GroupsApi, Precondition, ProductsApi};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::products::support::{Shop, euros};

fn input<T: DeserializeOwned>(json: Value) -> T {
    serde_json::from_value(json).unwrap()
}

impl Shop {
    /// Removes and returns the audit entries, oldest first. The admin must be the actor of each.
    pub async fn take_audit(&self) -> Vec<String> {
        let sql = "WITH taken AS (DELETE FROM catalog.operator_acts RETURNING *)
            SELECT action || ' ' || reason, actor FROM taken ORDER BY id";
        let rows = self.owner.query(sql, &[]).await.unwrap();
        assert!(rows.iter().all(|row| row.get::<_, &str>(1) == self.admin.actor().unwrap()));
        rows.iter().map(|row| row.get(0)).collect()
    }
}

#[tokio::test]
async fn every_edit_of_a_price_and_every_deletion_is_audited() {
    let shop = Shop::without_consumers().await;
    let (api, admin) = (&shop.products, &shop.admin);
    let (tea, mug) = (shop.product("TEA", 1).await, shop.product("MUG", 1).await);
    let edit = async |change| api.update_product(admin, tea.id, Precondition::Exists, input(change)).await.unwrap();
    edit(json!({"weight_grams": 10, "price": euros("5")})).await;
    edit(json!({"price": euros("6"), "compare_at_price": euros("20")})).await;
    api.update_by_sku(admin, input(json!({"items": [{"sku": "TEA", "price": euros("7")}]}))).await.unwrap();
    api.update_in_bulk(admin, input(json!({"group_ids": [mug.group_id], "price": euros("8")}))).await.unwrap();
    let engraving = json!({"key": "engraving", "label": "Engraving", "type": "text", "surcharge": euros("2")});
    api.update_group(admin, mug.group_id, input(json!({"inputs": [engraving]}))).await.unwrap();
    api.delete_product_if(admin, tea.id, Precondition::Exists).await.unwrap();
    api.delete_group(admin, mug.group_id).await.unwrap();
    let expected = [
        "product.set_price Product TEA (TEA): 5.00 EUR → 6.00 EUR",
        "product.set_compare_at_price Product TEA (TEA): – → 20.00 EUR",
        "product.set_price Product TEA (TEA): 6.00 EUR → 7.00 EUR",
        "product.set_price Product MUG (MUG): 5.00 EUR → 8.00 EUR",
        "product.set_surcharge Product MUG (MUG): engraving – → 2.00 EUR",
        "product.delete Product TEA (TEA): 7.00 EUR",
        "product.delete Product MUG (MUG): 8.00 EUR",
    ];
    assert_eq!(shop.take_audit().await, expected);
}

#[tokio::test]
async fn a_price_list_audits_its_fixed_prices_and_terms() {
    let shop = Shop::without_consumers().await;
    let (api, admin, tea) = (&shop.products, &shop.admin, shop.product("TEA", 1).await);
    let fixed = |amount: Option<&str>| json!([{"product_id": tea.id, "amount": amount}]);
    let new = json!({"name": "Sale", "currency_code": "EUR", "percent_off": "10", "prices": fixed(Some("4"))});
    let id = api.create_price_list(admin, input(new)).await.unwrap().id;
    api.import_prices(admin, id, Bytes::from_static(b"sku,price\nTEA,3\n")).await.unwrap();
    api.update_price_list(admin, id, input(json!({"percent_off": "20", "prices": fixed(None)}))).await.unwrap();
    let expected = [
        "price_list.set_price Sale, Product TEA (TEA): – → 4.00 EUR",
        "price_list.create Sale\nPercentage off: – → 10 %",
        "price_list.set_price Sale, Product TEA (TEA): 4.00 EUR → 3.00 EUR",
        "price_list.update Sale: imported 1 prices and removed 0",
        "price_list.set_price Sale, Product TEA (TEA): 3.00 EUR → –",
        "price_list.update Sale\nPercentage off: 10 % → 20 %",
    ];
    assert_eq!(shop.take_audit().await, expected);
}

#[tokio::test]
async fn only_the_newest_price_changes_are_kept() {
    let shop = Shop::without_consumers().await;
    let (api, admin) = (&shop.products, &shop.admin);
    api.delete_group(admin, shop.product("MUG", 1).await.group_id).await.unwrap();
    let tea = shop.product("TEA", 1).await;
    for price in ["6", "7"] {
        api.update_product(admin, tea.id, Precondition::Exists, input(json!({"price": euros(price)}))).await.unwrap();
    }
    let (_, prune) = products::statements().into_iter().find(|(name, _)| *name == "PRUNE_PRICE_AUDIT").unwrap();
    shop.owner.batch_execute("SET search_path = catalog").await.unwrap();
    shop.owner.execute(prune, &[&vec!["product.set_price"], &1_i64]).await.unwrap();
    let kept =
        ["product.delete Product MUG (MUG): 5.00 EUR", "product.set_price Product TEA (TEA): 6.00 EUR → 7.00 EUR"];
    assert_eq!(shop.take_audit().await, kept);
}
