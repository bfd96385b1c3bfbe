//! Tests that `#[derive(Bounds)]` copies garde's limits to a document.

use domain::rules::lines;
use garde::Validate;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use serde_json::json;
use service::{Caller, Error};

const MAX_NAME: usize = 60;

#[derive(Clone, Serialize, Deserialize, Validate, ToSchema, Bounds)]
pub struct NewBox {
    #[garde(length(chars, min = 1, max = MAX_NAME))]
    name: String,
    #[garde(inner(custom(lines(500))))]
    note: Option<String>,
    #[garde(range(min = 1, max = 99))]
    count: u32,
    #[garde(length(max = 5), inner(length(max = 20)))]
    tags: Vec<String>,
    #[garde(length(max = 40))]
    #[schema(max_length = 8)]
    code: String,
}

service::client! {
    /// Calls the service.
    BoxesClient, "boxes"
}

#[service::api(client = BoxesClient)]
pub trait BoxesApi: Send + Sync {
    #[post("/boxes", admin)]
    async fn create_box(&self, caller: &Caller, request: NewBox) -> Result<(), Error>;
}

#[test]
fn a_fields_limits_reach_its_schema() {
    let document = json!(openapi::of_service("boxes", "1.2.3", |endpoint| endpoint.service == "boxes"));
    let expected = json!({
        "name": {"type": "string", "minLength": 1, "maxLength": 60},
        "note": {"type": ["string", "null"], "maxLength": 500},
        "count": {"type": "integer", "format": "int32", "minimum": 1, "maximum": 99},
        // The limit of the items is not that of the list.
        "tags": {"type": "array", "items": {"type": "string"}, "maxItems": 5},
        // `#[schema(…)]` takes precedence.
        "code": {"type": "string", "maxLength": 8},
    });
    assert_eq!(document["components"]["schemas"]["NewBox"]["properties"], expected);
}
