//! Tests of `#[service::api]`: the routes and the client that follow from a declaration.

use domain::{CorrelationId, ProductId, UserId};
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
