//! Tests of the description that follows from a declaration.

use axum::body::Bytes;
use domain::{ProductId, UserId};
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use service::ids::UpTo1000;
use service::{Caller, Error, Page, PageQuery};

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct Thing {
    pub name: String,
    pub count: u32,
    pub place: Place,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct Place {
    pub city: String,
}

service::client! {
    /// Calls the service.
    ThingsClient, "things"
}

#[service::api(client = ThingsClient, tag = "things")]
pub trait ThingsApi: Send + Sync {
    #[post("/things", admin, status = 201, errors(409 = "The name is taken"))]
    async fn create(&self, caller: &Caller, thing: Thing) -> Result<Thing, Error>;

    #[get("/things", public)]
    async fn list(&self, caller: &Caller, page: &PageQuery) -> Result<Page<u32>, Error>;

    #[get("/things/{id}", public, id = "get_thing")]
    async fn thing(&self, caller: &Caller, id: ProductId) -> Result<ProductId, Error>;

    #[get("/batch", public)]
    async fn batch_sizes(&self, caller: &Caller, #[param(UpTo1000)] ids: &[ProductId]) -> Result<Vec<usize>, Error>;

    #[get("/mine", signed_in)]
    async fn mine(&self, caller: &Caller) -> Result<Option<UserId>, Error>;

    #[post("/maybe", anonymous, ignores_key)]
    async fn maybe(&self, caller: &Caller, #[optional] thing: Thing) -> Result<String, Error>;

    /// Counts things ({access}).
    #[get("/count", staff(OrdersRead))]
    async fn count(&self, caller: &Caller) -> Result<u32, Error>;

    #[put("/images/{name}", staff(CatalogueWrite, SettingsWrite))]
    async fn upload(&self, caller: &Caller, name: &str, #[file("image/*")] image: Bytes) -> Result<String, Error>;
}

fn document() -> Value {
    json!(openapi::of_service("things", "1.2.3", |endpoint| endpoint.service == "things"))
}

fn described(path: &str, method: &str) -> Value {
    document()["paths"][path][method].clone()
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

#[test]
fn a_document_has_the_common_parts() {
    let document = document();
    let info = &document["info"];
    assert_eq!((&info["title"], &info["version"]), (&json!("Prost: things"), &json!("1.2.3")));
    assert_eq!((&info["license"]["name"], &info["contact"]), (&json!("Apache-2.0"), &json!(null)), "{info}");
    assert!(info["description"].as_str().is_some_and(|text| text.contains("POST /login")), "{info}");
    assert_eq!(document["components"]["securitySchemes"]["bearer"]["scheme"], "bearer");
    assert!(document["components"]["schemas"]["ErrorBody"]["properties"]["error"].is_object());
    assert!(document["paths"]["/readyz"]["get"]["responses"]["503"].is_object());
}

#[test]
fn a_services_own_tags_come_before_the_common_ones() {
    let with_admin = |endpoint: &service::Endpoint| ["things", "operations"].contains(&endpoint.service);
    let tags = openapi::of_service("things", "1.2.3", with_admin).tags.into_iter().flatten();
    assert_eq!(Vec::from_iter(tags.map(|tag| tag.name)), ["things", "operators", "process"]);
}
