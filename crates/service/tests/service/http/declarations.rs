//! Tests of `#[service::api]`: the routes, the OpenAPI document and the client that follow from a declaration.

use events::{CorrelationId, ProductId, UserId};
use serde_json::{Value, json};
use service::server::{DRAIN_TIMEOUT, app, serve};
use service::{Api, Caller, Claims, Error, Permission, Permissions, Role};
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

use super::support::{config, keys, routes};
use super::things::{Thing, ThingsApi, ThingsClient, api};

async fn over_http() -> ThingsClient {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(serve(listener, app(routes(), config()), CancellationToken::new(), DRAIN_TIMEOUT));
    ThingsClient::http(&url).unwrap()
}

fn anonymous() -> Caller {
    Caller::anonymous(CorrelationId::new())
}

fn caller(role: Role, permissions: Permissions, change: fn(&mut Claims)) -> Caller {
    let mut claims = Claims { scopes: permissions, ..Claims::new(UserId::new(), "ann@example.com", "ann", role) };
    change(&mut claims);
    anonymous().with_token(&keys(), keys().sign(&claims).unwrap().reveal()).unwrap()
}

/// Returns the statuses of a signed-in, two staff and an admin operation.
async fn statuses(things: &ThingsClient, caller: &Caller) -> [u16; 4] {
    let status = |error: Option<Error>| error.map_or(200, |error| error.status.as_u16());
    [
        status(things.mine(caller).await.err()),
        status(things.count(caller).await.err()),
        status(things.upload(caller, "a", "x".into()).await.err()),
        status(things.create(caller, Thing::default()).await.err()),
    ]
}

#[tokio::test]
async fn access_is_the_same_within_a_process_and_over_http() {
    use Permission::*;
    for things in [api().client(), over_http().await] {
        assert_eq!(statuses(&things, &anonymous()).await, [401; 4]);
        assert_eq!(statuses(&things, &caller(Role::User, Permissions::NONE, |_| {})).await, [200, 403, 403, 403]);
        assert_eq!(statuses(&things, &caller(Role::User, Permissions::ALL, |_| {})).await, [200, 200, 200, 403]);
        assert_eq!(statuses(&things, &caller(Role::Admin, Permissions::NONE, |_| {})).await, [200; 4]);
        for permission in Permission::ALL {
            let allowed_by = |permissions: &[Permission]| if permissions.contains(&permission) { 200 } else { 403 };
            let count = allowed_by(&[OrdersRead, OrdersWrite, RefundsRead, RefundsWrite]);
            let expected = [200, count, allowed_by(&[CatalogueWrite, SettingsWrite]), 403];
            let only = Permissions::from_iter([permission]);
            for caller in [caller(Role::User, only, |_| {}), caller(Role::User, only, |claims| claims.api_key = true)] {
                assert_eq!(statuses(&things, &caller).await, expected, "{permission:?}");
            }
        }
    }
}

#[tokio::test]
async fn a_path_parameter_cannot_change_the_path() {
    let (things, admin) = (over_http().await, caller(Role::Admin, Permissions::NONE, |_| {}));
    for name in ["../things", "a/b?c=d#e", "50%2F ü"] {
        assert_eq!(things.upload(&admin, name, "xy".into()).await.unwrap(), format!("{name}: 2 bytes"));
    }
    for name in ["", ".", ".."] {
        assert!(things.upload(&admin, name, "xy".into()).await.unwrap_err().is_not_found(), "{name}");
    }
}

#[tokio::test]
async fn a_long_list_of_ids_is_sent_in_batches() {
    let (things, ids) = (over_http().await, Vec::from_iter((0..230).map(|_| ProductId::new())));
    assert_eq!(things.batch_sizes(&anonymous(), &ids).await.unwrap(), [100, 100, 30]);
    assert!(things.batch_sizes(&anonymous(), &[]).await.unwrap().is_empty());
}

#[tokio::test]
async fn calling_an_operation_that_is_not_served_is_an_internal_error() {
    let things: ThingsClient = Api::default().client();
    assert_eq!(things.thing(&anonymous(), ProductId::new()).await.unwrap_err().code, "internal_error");
}

fn described(path: &str, method: &str) -> Value {
    serde_json::to_value(api().into_parts().1).unwrap()["paths"][path][method].clone()
}

#[test]
fn security_and_error_responses_follow_from_access_and_inputs() {
    let (none, optional, required) = (json!([]), json!([{}, {"bearer": []}]), json!([{"bearer": []}]));
    for (path, method, security, expected) in [
        ("/maybe", "post", &none, "200 400 412 413 415 422 500 503"),
        ("/things", "get", &optional, "200 400 401 422 500 503"),
        ("/things/{id}", "get", &optional, "200 400 401 404 500 503"),
        ("/mine", "get", &required, "200 400 401 403 500 503"),
        ("/count", "get", &required, "200 400 401 403 500 503"),
        ("/images/{name}", "put", &required, "200 400 401 403 409 412 413 422 500 503"),
        ("/things", "post", &required, "201 400 401 403 409 412 413 415 422 500 503"),
    ] {
        let operation = described(path, method);
        let statuses: Vec<String> = operation["responses"].as_object().unwrap().keys().cloned().collect();
        assert_eq!((&operation["security"], statuses.join(" ").as_str()), (security, expected), "{method} {path}");
    }
}

#[test]
fn a_staff_operation_names_its_permission() {
    let operation = described("/count", "get");
    assert_eq!(operation["summary"], "Counts things (ORDERS_READ).");
    assert_eq!(operation["x-permissions"], json!(["ORDERS_READ"]));
    assert_eq!(
        operation["responses"]["403"]["description"],
        "Returned if the caller lacks the permission ORDERS_READ."
    );
}

#[test]
fn an_operation_keeps_its_own_id_and_responses() {
    assert_eq!(described("/things/{id}", "get")["operationId"], "get_thing");
    let responses = &described("/things", "post")["responses"];
    assert_eq!(responses["201"]["description"], "Created");
    assert_eq!(
        responses["409"]["description"],
        "The name is taken. Also returned if a request with the same idempotency key is still in progress."
    );
    assert_eq!(responses["403"]["content"], responses["409"]["content"]);
}

#[test]
fn a_file_is_described_as_binary() {
    let content = &described("/images/{name}", "put")["requestBody"]["content"];
    assert_eq!(content["image/*"]["schema"], json!({"type": "string", "format": "binary"}));
}
