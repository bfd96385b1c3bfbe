//! Custom fields of orders and customers.

use serde_json::{Value, json};

use super::{Desk, assert_refused, get};
use crate::support::drafts::{address_of, draft_input};

pub(super) async fn values_are_checked_and_shown_by_label(desk: &mut Desk) {
    let (admin, guest) = (desk.admin.clone(), desk.shop.client().as_guest("fields@example.com").await);
    let day = |value: &str| json!([{"key": "day", "value": value}]);
    let cart = guest.cart_with(&desk.product, 1).await;
    let of_cart = |value: &str| json!({"cartId": cart, "metadata": day(value)});
    guest.mutate("UpdateCartMetadata", "", of_cart("soon")).await;
    let asked = json!({"owner": "ORDER", "key": "day", "type": "DATE", "label": "Delivery day", "askAtCheckout": true, "required": true,
        "leadDays": 2, "excludedWeekdays": ["SUNDAY"]});
    let birthday = json!({"owner": "CUSTOMER", "key": "day", "type": "DATE", "label": "Birthday"});
    tokio::join!(admin.mutate("DefineField", "", asked), admin.mutate("DefineField", "", birthday));
    assert_eq!(get(&guest, "checkoutFields { label }").await, json!([{"label": "Delivery day"}]));

    let wrong = "(day) must be a date";
    let checkout = json!({"cartId": cart, "paymentMethod": "pm_card_visa", "shippingAddress": address_of("Ada")});
    assert_refused(&guest, "Checkout", checkout.clone(), wrong).await;
    assert_refused(&guest, "UpdateCartMetadata", of_cart("later"), wrong).await;
    guest.mutate("UpdateCartMetadata", "", of_cart("")).await;
    assert_refused(&guest, "Checkout", checkout.clone(), "(day) is required").await;
    let earliest = get(&guest, "checkoutFields { earliestDate }").await;
    assert!(earliest[0]["earliestDate"].as_str() > Some(&chrono::Utc::now().date_naive().to_string()));
    for (day, rule) in [("2020-01-06", "or later"), ("2031-12-28", "(day) must not be a Sunday")] {
        guest.mutate("UpdateCartMetadata", "", of_cart(day)).await;
        assert_refused(&guest, "Checkout", checkout.clone(), rule).await;
    }
    guest.mutate("UpdateCartMetadata", "", of_cart("2031-12-24")).await;
    let order: Value = guest.mutate("Checkout", "order { id fields { label text } }", checkout).await["order"].take();
    assert_eq!(order["fields"], json!([{"label": "Delivery day", "text": "2031-12-24"}]));
    let text = loop {
        let text = desk.mail.next_email().await.text;
        if text.contains("Assam") {
            break text.to_lowercase();
        }
    };
    assert!(text.contains("delivery day") && text.contains("2031") && !text.contains("2031-12"), "{text}");

    let record = admin.mutate("CreateCustomer", "customer { id }", json!({"email": "record@example.com"})).await;
    let user = get(&guest, "me { id }").await;
    for list in ["metadata", "privateMetadata"] {
        assert_refused(&admin, "UpdateOrderMetadata", json!({"orderId": order["id"], list: day("x")}), wrong).await;
        for id in [&record["customer"]["id"], &user["id"]] {
            assert_refused(&admin, "UpdateCustomerMetadata", json!({"id": id, list: day("x")}), wrong).await;
        }
    }

    let draft = |value: &str| draft_input("", json!({"metadata": day(value)}));
    assert_refused(&admin, "CreateDraftOrder", draft("x"), wrong).await;
    let saved = admin.mutate("CreateDraftOrder", "draftOrder { id metadata { key value } }", draft("2031-12-06")).await;
    assert_eq!(saved["draftOrder"]["metadata"], day("2031-12-06"));
    let entered = admin.complete(&saved["draftOrder"]["id"], "paid").await;
    let read = format!("order(id: {entered:?}) {{ fields {{ text }} }}");
    assert_eq!(desk.get(&read).await, json!({"fields": [{"text": "2031-12-06"}]}));

    admin.mutate("RemoveField", "", json!({"owner": "ORDER", "key": "day"})).await;
    let read = format!("order(id: {}) {{ fields {{ key }} metadata {{ key value }} }}", order["id"]);
    assert_eq!(desk.get(&read).await, json!({"fields": [], "metadata": day("2031-12-24")}));
}
