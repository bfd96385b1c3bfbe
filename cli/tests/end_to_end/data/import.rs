//! `prost import` and `prost export` beside a running shop.

mod settings;
mod whole_shop;

use std::process::Output;
use std::time::Duration;

use serde_json::{Value, json};
use service::Role;
use uuid::Uuid;

use crate::support::{Client, Shop, Transport, client, oracle};

const SOON: Duration = Duration::from_secs(60);

const CAPS: &str = "\
Handle,Title,Option1 Name,Option1 Value,Variant SKU,Variant Inventory Tracker,Variant Inventory Qty,Variant Price
cap,Cap,Size,S,Cap / S,shopify,3,10.00
cap,,,L,Cap / L,shopify,5,12.00
";

fn import(shop: &Shop, content: &str, flags: &[&str]) -> (Option<i32>, String) {
    let path = std::env::temp_dir().join(format!("prost-import-{}.csv", Uuid::new_v4()));
    std::fs::write(&path, content).expect("write the file");
    let Output { status, stdout, stderr } =
        shop.command(&["import"]).arg(&path).args(flags).output().expect("run prost");
    std::fs::remove_file(path).expect("delete the file");
    (status.code(), String::from_utf8_lossy(&[stdout, stderr].concat()).into_owned())
}

async fn variants(shopper: &Client) -> Vec<Value> {
    let query = "{ products(first: 10, sort: PRICE_ASC) { edges { node { id stockQuantity } } } }";
    let page = shopper.graphql(query, json!({})).await;
    page["products"]["edges"].as_array().expect("edges").iter().map(|edge| edge["node"].clone()).collect()
}

#[tokio::test]
async fn an_imported_variant_is_sold_and_stays_sold() {
    let shop = Shop::in_processes(Transport::Postgres).await;
    let shopper = shop.client().signed_in(Role::User);
    let stock = async || variants(&shopper).await.iter().map(|one| one["stockQuantity"].clone()).collect::<Value>();

    assert_eq!(import(&shop, CAPS, &["--dry-run"]).0, Some(0));
    let (code, text) = import(&shop, CAPS, &[]);
    assert!(code == Some(2) && text.contains("--yes"), "{text}");
    assert_eq!(stock().await, json!([]));

    let (code, text) = import(&shop, CAPS, &["--yes"]);
    assert!(code == Some(0) && text.contains("1 product and 2 variants created"), "{text}");
    let large = variants(&shopper).await[1]["id"].as_str().expect("an id").to_owned();
    let order = shopper.checkout(&shopper.cart_with(&large, 2).await, "pm_card_visa").await;
    shopper.order_in(&order, &["CONFIRMED"], SOON).await;

    for file in [CAPS.to_owned(), shop.run(&["export"])] {
        let (code, text) = import(&shop, &file, &["--yes"]);
        assert!(code == Some(0) && text.contains("0 changed, 2 unchanged"), "{text}");
    }
    assert_eq!(stock().await, json!([3, 3]));
    let (code, text) = import(&shop, &format!("{CAPS}cap,,,XL,Cap / XL,shopify,1,free\n"), &["--yes", "--reset-stock"]);
    assert!(code == Some(1) && text.contains("line 4"), "{text}");
    assert_eq!(stock().await, json!([3, 5]));
    oracle::holds(&shop, 0, SOON).await;

    let change = r#"mutation { updateShop(input: {currency: "USD"}) { userErrors { code } } }"#;
    shop.client().signed_in(Role::Admin).graphql(change, json!({})).await;
    shop.settings_are_known().await;
    let (code, text) = import(&shop, &CAPS.replace("cap", "hat").replace("Cap", "Hat"), &["--dry-run"]);
    assert!(code == Some(0) && text.contains("10.00 USD"), "{text}");

    let upload = client::http().put(format!("{}/imports/{}/chunks/0", shop.url("gateway"), Uuid::new_v4()));
    assert_eq!(upload.body(CAPS).send().await.expect("a response").status(), 401);
    let upload = client::http().post(format!("{}/tax-rate-imports", shop.url("gateway")));
    assert_eq!(upload.body("DE,,,,19,,1,0,1,").send().await.expect("a response").status(), 401);
}
