//! Access to an app's panels, and an action's request and audit entry.

use std::sync::{Arc, Mutex};

use ::app_registry::AppPanels;
use apps::Capability;
use apps::api::{AppsApi, CreateApp, UpdateApp};
use apps::panels::{ActionRequest, AppPanel, AppPanelsApi, SignedSubject};
use apps::protocol::{PanelCustomer, PanelSubject, Place};
use axum::Json;
use axum::http::StatusCode;
use database::audit;
use domain::{AppId, CorrelationId, CustomerId, UserId};
use serde_json::{Value, json};
use service::Permission::{self, *};
use service::{Caller, Claims, Role, TokenKeys};

use crate::payments::app_registry::{Fixture, KEY, config, keys, new};

#[derive(Default)]
struct Double {
    requests: Vec<Value>,
    /// The type of the requests that fail.
    fails: &'static str,
}

/// Connects an app with a panel and two actions for customers, and a panel for shoppers.
async fn start() -> (Fixture, Arc<AppPanels>, AppId, Arc<Mutex<Double>>) {
    let (shop, double) = (Fixture::new().await, Arc::new(Mutex::new(Double::default())));
    let shared = Arc::clone(&double);
    let router = axum::Router::new().fallback(move |Json(request): Json<Value>| {
        let mut double = shared.lock().unwrap();
        double.requests.push(request.clone());
        std::future::ready(match request["type"].as_str().unwrap() {
            kind if kind == double.fails => Err(StatusCode::INTERNAL_SERVER_ERROR),
            "panel.list" => Ok(Json(json!({
                "panels": [
                    {"place": "customer", "title": "Loyalty", "permission": "DISCOUNTS_READ"},
                    {"place": "account", "title": "Points"},
                ],
                "actions": [
                    {"id": "bonus", "place": "customer", "label": "Add points"},
                    {"id": "pay", "place": "customer", "label": "Pay out", "permission": "REFUNDS_WRITE"},
                ],
            }))),
            "panel.get" => Ok(Json(json!({"rows": [{"label": "Balance", "value": 420}]}))),
            _ => Ok(Json(json!({"message": "Done"}))),
        })
    });
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let app = CreateApp { url: format!("http://{}", listener.local_addr().unwrap()), ..new(Capability::Panels) };
    tokio::spawn(async { axum::serve(listener, router).await });
    let id = shop.registry(KEY).create_app(&shop.admin, app).await.unwrap().app.id;
    let panels = AppPanels::new(shop.database.clone(), config(), keys());
    (shop, panels, id, double)
}

fn person(permissions: &[Permission]) -> Caller {
    let scopes = permissions.iter().copied().collect();
    let claims = Claims { scopes, ..Claims::new(UserId::new(), "grace@shop.test", "Grace", Role::User) };
    Caller { claims: Some(Arc::new(claims)), ..Caller::anonymous(CorrelationId::new()) }
}

fn subject(place: Place, id: Option<UserId>, record_id: Option<CustomerId>) -> PanelSubject {
    PanelSubject { place, order: None, product: None, customer: Some(PanelCustomer { id, record_id, email: None }) }
}

fn signed(subject: &PanelSubject) -> SignedSubject {
    SignedSubject::new(subject, &keys()).unwrap()
}

fn sent(double: &Mutex<Double>, kind: &str) -> Vec<Value> {
    double.lock().unwrap().requests.iter().filter(|it| it["type"] == kind).map(|it| it["data"].clone()).collect()
}

#[tokio::test]
async fn a_panel_has_only_what_the_caller_may_see() {
    let (shop, panels, id, double) = start().await;
    let customer = subject(Place::Customer, None, Some(CustomerId::new()));
    let show = async |caller: &Caller, subject| panels.app_panel(caller, id, subject).await.map_err(|it| it.code);
    let parts = |panel: AppPanel| (panel.rows.len(), Vec::from_iter(panel.actions.into_iter().map(|it| it.action_id)));

    let shopper = person(&[]);
    let own = subject(Place::Account, shopper.user_id(), None);
    let forged = SignedSubject::new(&own, &TokenKeys::new("another key, also of 32 bytes or more", None).unwrap());
    assert_eq!(show(&shopper, forged.unwrap()).await.unwrap_err(), "forbidden");
    assert_eq!(show(&shopper, signed(&customer)).await.unwrap_err(), "forbidden");
    for stranger in [person(&[]), person(&Permission::ALL)] {
        assert_eq!(show(&stranger, signed(&own)).await.unwrap_err(), "forbidden");
    }
    assert_eq!(show(&person(&[DiscountsRead]), signed(&customer)).await.unwrap_err(), "forbidden");
    assert_eq!(show(&person(&[CustomersRead]), signed(&customer)).await.unwrap_err(), "app_panel_not_found");
    let buttons = show(&person(&[CustomersWrite]), signed(&customer)).await.unwrap();
    assert_eq!(parts(buttons), (0, vec!["bonus".to_owned()]));
    assert_eq!(sent(&double, "panel.get").len(), 0);

    assert_eq!(parts(show(&person(&[CustomersRead, DiscountsRead]), signed(&customer)).await.unwrap()), (1, vec![]));
    assert_eq!(parts(show(&shopper, signed(&own)).await.unwrap()), (1, vec![]));
    let requests = sent(&double, "panel.get");
    assert_eq!([&requests[0]["staff"]["name"], &requests[1]["staff"]], [&json!("Grace"), &Value::Null]);
    assert_eq!(sent(&double, "panel.list").len(), 1);
    assert_eq!(panels.panel_apps(&shopper).await.unwrap()[0].name, None);

    double.lock().unwrap().fails = "panel.get";
    let failed = AppPanel { title: Some("Points".to_owned()), unavailable: true, ..AppPanel::default() };
    assert_eq!(show(&shopper, signed(&own)).await, Ok(failed));
    let disable = UpdateApp { enabled: Some(false), ..UpdateApp::default() };
    shop.registry(KEY).update_app(&shop.admin, id, disable).await.unwrap();
    assert_eq!(show(&shopper, signed(&own)).await.unwrap_err(), "app_not_found");
    assert_eq!(panels.panel_apps(&shopper).await.unwrap().len(), 0);
}

#[tokio::test]
async fn an_action_needs_its_permission_keeps_its_key_and_is_audited() {
    let (shop, panels, id, double) = start().await;
    let (record, member) = (CustomerId::new(), person(&[CustomersWrite]));
    let run = async |caller: &Caller, action: &str, record, key: Option<&str>| {
        let subject = signed(&subject(Place::Customer, None, Some(record)));
        let request = ActionRequest { subject, action_id: action.to_owned(), key: key.map(str::to_owned) };
        panels.run_app_action(caller, id, request).await.map(|result| result.message.unwrap()).map_err(|it| it.code)
    };
    assert_eq!(run(&person(&[CustomersRead]), "bonus", record, None).await.unwrap_err(), "forbidden");
    assert_eq!(run(&person(&[RefundsWrite]), "pay", record, None).await.unwrap_err(), "forbidden");
    assert_eq!(run(&member, "pay", record, None).await.unwrap_err(), "forbidden");
    assert_eq!(run(&member, "undeclared", record, None).await.unwrap_err(), "app_action_not_found");

    double.lock().unwrap().fails = "action.run";
    assert_eq!(run(&member, "bonus", record, Some("1")).await.unwrap_err(), "app_failed");
    double.lock().unwrap().fails = "";
    assert_eq!(run(&member, "bonus", record, Some("1")).await.unwrap(), "Done");
    let log = audit::list(&shop.database.read().await.unwrap(), Some(record.uuid()), None, 10).await.unwrap();
    assert_eq!(Vec::from_iter(log.iter().map(|entry| entry.outcome.as_str())), ["done", "begun"]);
    assert_eq!((&log[0].actor, log[0].reason.as_deref()), (&member.actor().unwrap(), Some("Acme: Add points")));

    run(&person(&[CustomersWrite]), "bonus", record, Some("1")).await.unwrap();
    run(&member, "bonus", CustomerId::new(), Some("1")).await.unwrap();
    for key in [Some("2"), None, None] {
        run(&member, "bonus", record, key).await.unwrap();
    }
    let keys = Vec::from_iter(sent(&double, "action.run").iter().map(|data| data["key"].to_string()));
    assert_eq!(keys[0], keys[1]);
    assert_eq!((keys.len(), std::collections::BTreeSet::from_iter(&keys).len()), (7, 6));
}
