//! A bundle has the weight, cost, customs data and translations of its contents.

use std::sync::{Arc, Mutex};

use axum::routing::post;
use axum::{Json, Router};
use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::{Value, json};
use testkit::eventually;
use tokio::net::TcpListener;

use super::{Desk, SOON, assert_refused, get};
use crate::support::drafts::eur;
use crate::support::stock::bundle_input;

const BUYER: &str = "coffret@example.com";

/// Adds French, a seller in Berlin, a zone for Switzerland and a label app.
pub async fn check(desk: &mut Desk) {
    let admin = desk.admin.clone();
    let seller = json!({"company": "Teahouse GmbH", "line1": "Teeweg 1", "city": "Berlin", "postalCode": "10115", "countryCode": "DE"});
    admin
        .mutate("UpdateShop", "", json!({"languages": ["en", "fr"], "seller": seller, "returns": {"instructions": ""}}))
        .await;
    admin
        .mutate(
            "SetDestination",
            "",
            json!({"countryCode": "CH", "shipping": eur("20"), "taxPercent": "0", "taxIncluded": false}),
        )
        .await;
    let letter = json!({"countryCode": "CH", "name": "Letter", "price": eur("1.80"), "maxWeightGrams": 2000});
    admin.mutate("CreateShippingMethod", "", letter).await;
    let (tea, pot) = (admin.create_product("Oolong", "5.00", 30).await, admin.create_product("Pot", "30.00", 30).await);
    for (id, grams, cost, code) in [(&tea, 500, "2.00", "090230"), (&pot, 1500, "11.00", "691200")] {
        let facts =
            json!({"id": id, "weightGrams": grams, "cost": eur(cost), "tariffCode": code, "originCountry": "CN"});
        admin.mutate("UpdateProduct", "", facts).await;
    }
    admin.mutate("UpdateProduct", "", json!({"id": tea, "draft": true})).await;
    admin.mutate("SetTranslation", "", json!({"id": tea, "language": "fr", "name": "Thé bleu"})).await;
    let bundle = admin.create_bundle("Tea set", "36.00", &[(&tea, 2), (&pot, 1)]).await;
    admin.mutate("UpdateProductGroup", "", json!({"id": bundle, "finalSale": true})).await;
    assert_refused(&admin, "SetBundle", bundle_input(&bundle, &[(&tea, 999), (&tea, 1)]), "999").await;

    let shopper = desk.shop.client().as_guest(BUYER).await;
    let cart = shopper.cart_with(&bundle, 1).await;
    let offers_letter = async |expected: bool| {
        let field = format!(r#"cart(id: "{cart}") {{ shippingOptions(countryCode: "CH") {{ name available }} }}"#);
        eventually(SOON, || async {
            let options = get(&shopper, &field).await["shippingOptions"].take();
            let is_offered =
                options.as_array().is_some_and(|all| all.contains(&json!({"name": "Letter", "available": true})));
            if is_offered == expected { Ok(()) } else { Err(options.to_string()) }
        })
        .await;
    };
    offers_letter(false).await;
    admin.mutate("UpdateProduct", "", json!({"id": pot, "weightGrams": 900})).await;
    offers_letter(true).await;

    let address =
        json!({"fullName": "Léa", "line1": "Rue 1", "city": "Genève", "postalCode": "1201", "countryCode": "CH"});
    let input = json!({"cartId": cart, "paymentMethod": "pm_card_visa", "shippingAddress": address, "language": "fr"});
    let order = shopper.mutate("Checkout", "order { id }", input).await["order"]["id"].take();
    let confirmation = next_email(desk, "Chaque lot contient").await;
    assert!(confirmation.contains("2 × Thé bleu") && confirmation.contains("Vente définitive"), "{confirmation}");
    let today = chrono::Utc::now().date_naive();
    let report = format!(
        r#"marginReport(from: "{}", to: "{}") {{ products {{ name margin {{ cost {{ amount }} }} }} }}"#,
        today - chrono::Days::new(1),
        today + chrono::Days::new(1)
    );
    let margins = get(&admin, &report).await;
    let with_cost = json!({"name": "Tea set", "margin": {"cost": {"amount": "15.00"}}});
    assert!(margins[0]["products"].as_array().is_some_and(|all| all.contains(&with_cost)), "{margins}");

    let gift = json!({"orderId": order, "add": [{"productId": pot, "quantity": 1, "unitPrice": eur("0")}]});
    admin.mutate("EditOrder", "", gift).await;
    a_label_declares_the_contents_and_the_value_of_a_gift(desk, &order).await;

    let link = confirmation
        .split_whitespace()
        .find_map(|word| word.contains("/orders/").then(|| word.split_once("#token="))?);
    let field = format!(
        r#"linkedOrder(id: {order}, token: "{}") {{ fulfillments {{ locationId }} }}"#,
        link.expect("a link").1
    );
    assert_eq!(get(&desk.shop.client(), &field).await["fulfillments"], json!([{"locationId": null}]));

    let item = admin.items_of(order.as_str().expect("an id")).await[0]["id"].take();
    let request = json!({"orderId": order, "items": [{"itemId": item, "quantity": 1}], "reason": "DAMAGED"});
    let id = admin.mutate("RequestReturn", "return { id }", request).await["return"]["id"].take();
    admin.mutate("ApproveReturn", "", json!({"id": id})).await;
    let approval = next_email(desk, "Adresse de retour").await;
    assert!(approval.contains("Teahouse GmbH\nTeeweg 1\n10115 Berlin"), "{approval}");
}

/// The app's first PDF has too many pages, so that label is voided.
async fn a_label_declares_the_contents_and_the_value_of_a_gift(desk: &Desk, order: &Value) {
    let (admin, purchases) = (&desk.admin, Arc::<Mutex<Vec<Value>>>::default());
    let seen = Arc::clone(&purchases);
    let app = move |Json(mut request): Json<Value>| async move {
        if request["type"] != "label.buy" {
            return Json(json!({"status": if request["type"] == "label.void" { "voided" } else { "pending" }}));
        }
        let mut seen = seen.lock().expect("not poisoned");
        seen.push(request["data"].take());
        let pages = "<</Type/Page/MediaBox[0 0 9 9]>>".repeat(if seen.len() == 1 { 51 } else { 1 });
        let pdf = format!(
            "%PDF-1.4\n1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj\n2 0 obj<</Type/Pages/Kids[{pages}]>>endobj\ntrailer<</Root 1 0 R>>"
        );
        Json(
            json!({"status": "bought", "reference": seen.len().to_string(), "test": true, "pdf": BASE64_STANDARD.encode(pdf),
            "tracking": {"carrier": "DHL", "number": seen.len().to_string()}}),
        )
    };
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let url = format!("http://{}/", listener.local_addr().expect("an address"));
    tokio::spawn(axum::serve(listener, Router::new().route("/", post(app))).into_future());
    admin
        .mutate("CreateApp", "", json!({"name": "Labels", "url": url, "capabilities": ["LABELS"], "testMode": true}))
        .await;

    let location = get(admin, "locations { id }").await[0]["id"].take();
    for states in [&["VOIDED"][..], &["VOIDED", "BOUGHT"]] {
        let input = json!({"orders": [{"orderId": order}], "locationId": location});
        let bought =
            eventually(SOON, || admin.try_mutate("BuyLabels", "results { userErrors { message } }", input.clone()))
                .await;
        assert_eq!(bought["results"][0]["userErrors"], json!([]));
        admin.labels_in(order.as_str().expect("an id"), states).await;
    }
    let request = purchases.lock().expect("not poisoned").pop().expect("a request");
    let describe = |it: &Value| json!([it["quantity"], it["tariffCode"], it["unitValue"]["amount"], it["weightGrams"]]);
    let items = Vec::from_iter(request["items"].as_array().expect("items").iter().map(describe));
    assert_eq!(
        json!(items),
        json!([[2, "090230", "4.50", 500], [1, "691200", "27.00", 900], [1, "691200", "30.00", 900]])
    );
    assert_eq!(request["weightGrams"], 2800);
}

/// Returns the text of the buyer's next email that has these words.
async fn next_email(desk: &mut Desk, words: &str) -> String {
    loop {
        let email = desk.mail.next_email().await;
        if email.to == [BUYER] && email.text.contains(words) {
            return email.text.replace('\r', "");
        }
    }
}
