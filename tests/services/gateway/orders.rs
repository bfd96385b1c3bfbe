//! Tests of orders for admins and shoppers: payments, customers, search and mutations.

use serde_json::{Value, json};
use service::{Claims, Permission, Role};

use crate::gateway::support::{Running, keys};

#[tokio::test]
async fn payments_and_customers_of_all_orders_are_one_call_each() {
    let running = Running::new();
    let token = running.shop.token(Role::User);
    let query = "{ orders { edges { node { id cancellable customer { email } payments { status method amount { amount }
        captured { amount } refunded { amount } createdAt failureCode failureReason
        refunds { amount { amount } status reason failureReason returnedElsewhere } } } } } }";
    let response = running.post(query, Some(&token)).await;
    assert_eq!(response["errors"], Value::Null, "{response}");
    let edges = response["data"]["orders"]["edges"].as_array().unwrap();
    assert_eq!(edges.len(), 3);
    for edge in edges {
        let node = &edge["node"];
        assert_eq!((&node["cancellable"], &node["customer"]["email"]), (&json!(true), &json!("ann@example.com")));
        let payment = &node["payments"][0];
        assert_eq!((&payment["status"], &payment["captured"]["amount"]), (&json!("CAPTURED"), &json!("75.00")));
        let refund = json!({"amount": {"amount": "5.00"}, "status": "PENDING", "reason": null,
                            "failureReason": null, "returnedElsewhere": false});
        assert_eq!(payment["refunds"], json!([refund]));
    }
    let mut calls = running.shop.take_calls();
    calls.sort_unstable();
    assert_eq!(calls, ["orders", "payments_of_orders", "users_by_ids"]);

    let query = "{ orders { edges { node { payments { refunds { reason failureReason } } } } } }";
    let response = running.post(query, Some(&running.shop.token(Role::Admin))).await;
    let refunds = &response["data"]["orders"]["edges"][0]["node"]["payments"][0]["refunds"];
    assert_eq!(*refunds, json!([{"reason": "damaged", "failureReason": "the card was closed"}]), "{response}");
}

#[tokio::test]
async fn order_items_have_names_without_a_catalogue_call() {
    let running = Running::new();
    let query = "{ orders(first: 1) { edges { node { items { productId sku } } } } }";
    let response = running.post(query, Some(&running.shop.token(Role::User))).await;
    let bought = &running.shop.products[0];
    let items = &response["data"]["orders"]["edges"][0]["node"]["items"];
    assert_eq!(items[0], json!({"productId": bought.id, "sku": bought.sku}), "{response}");
    assert_eq!(running.shop.take_calls(), ["orders"]);
}

#[tokio::test]
async fn orders_are_searched_by_ids_by_email_and_by_time() {
    let running = Running::new();
    let (admin, customer) = (running.shop.token(Role::Admin), running.shop.token(Role::User));
    let search = async |arguments: &str, token: &str| {
        let query = format!("{{ orders({arguments}) {{ edges {{ node {{ id }} }} }} }}");
        let response = running.post(&query, Some(token)).await;
        (response, running.shop.take_calls(), running.shop.order_filter.lock().unwrap().take())
    };
    let id = uuid::Uuid::now_v7();
    let (_, calls, filter) = search(&format!("q: \" {id} \""), &customer).await;
    assert_eq!((calls, filter.unwrap().about), (vec!["orders"], Some(id)));
    let (_, calls, filter) = search("q: \"F30C4DBD\"", &customer).await;
    assert_eq!((calls, filter.unwrap().number), (vec!["orders"], "f30c4dbd".parse().ok()));
    let (_, calls, filter) = search("q: \"Ann@Example.com\"", &admin).await;
    assert_eq!((calls, filter), (vec!["users"], None), "no email address has this prefix");
    let (_, calls, filter) = search("q: \"ann@example.com\"", &admin).await;
    assert_eq!((calls, filter.unwrap().user_id), (vec!["users", "orders"], Some(running.shop.buyer.id)));
    let (response, _, filter) = search("q: \"ann@example\"", &admin).await;
    assert_eq!(
        (&response["data"]["orders"]["edges"], filter),
        (&json!([]), None),
        "only the complete email address matches"
    );
    let (response, _, filter) = search("q: \"ann@example.com\"", &customer).await;
    assert_eq!((&response["errors"][0]["extensions"]["code"], filter), (&json!("FORBIDDEN"), None));
    let (_, calls, filter) =
        search("q: \"\", from: \"2026-03-01T00:00:00Z\", to: \"2026-04-01T00:00:00+02:00\"", &customer).await;
    let filter = filter.unwrap();
    assert_eq!((calls, filter.about, filter.user_id), (vec!["orders"], None, None));
    assert_eq!(filter.from.unwrap().to_rfc3339(), "2026-03-01T00:00:00+00:00");
    assert_eq!(filter.to.unwrap().to_rfc3339(), "2026-03-31T22:00:00+00:00");
    let (response, calls, _) = search("from: \"yesterday\"", &customer).await;
    assert_eq!((response["data"].is_null(), calls), (true, vec![]), "{response}");
}

#[tokio::test]
async fn the_search_reads_only_the_sources_that_the_caller_may_read() {
    let running = Running::new();
    let id = domain::UserId::new();
    let query =
        format!("{{ search(text: \"{id}\") {{ orders {{ customer {{ id }} }} users {{ id }} acts {{ id }} }} }}");
    for (permission, calls) in [
        (Permission::CatalogueWrite, vec![]),
        (Permission::OrdersRead, vec!["orders"]),
        (Permission::CustomersRead, vec!["profile"]),
    ] {
        let scopes = [permission].into_iter().collect();
        let token = keys().sign(&Claims { scopes, ..Claims::new(id, "sam@example.com", "sam", Role::User) }).unwrap();
        let response = running.post(&query, Some(token.reveal())).await;
        assert_eq!(response["errors"], Value::Null, "{response}");
        assert_eq!(running.shop.take_calls(), calls, "{permission}");
    }
}
