//! Tests of the schema: it matches the committed file, and every part has a description.

use serde_json::Value;

use crate::gateway::support::Running;

/// `./prost generate` runs this test with `UPDATE_SCHEMA` set, which writes the files.
#[test]
fn the_committed_schema_matches_the_code() {
    let sdl = gateway::sdl();
    for (file, text) in [("storefront.graphql", gateway::storefront_sdl(&sdl)), ("schema.graphql", sdl)] {
        let path = format!("{}/../gateway/{file}", env!("CARGO_MANIFEST_DIR"));
        if std::env::var_os("UPDATE_SCHEMA").is_some() {
            std::fs::write(&path, &text).unwrap();
        }
        assert!(std::fs::read_to_string(path).unwrap() == text, "{file} is out of date; run ./prost generate");
    }
}

#[tokio::test]
async fn the_storefront_schema_is_served_without_fields_for_staff() {
    let (_, _, sdl) = Running::new().get("/storefront.graphql").await;
    async_graphql::parser::parse_schema(&sdl).unwrap();
    for kept in ["\tcheckout(", "\torderStatus(", "input CheckoutInput ", "enum OrderStatus ", "scalar DateTime"] {
        assert!(sdl.contains(kept), "{kept}");
    }
    for dropped in [
        "\tcreateApp(",
        "\tcreateFirstAdmin(",
        "\tprivateMetadata:",
        "\tincludeDrafts:",
        "type OrderNote ",
        "type Stock ",
        "type StockMovement ",
        "type Location ",
    ] {
        assert!(!sdl.contains(dropped), "{dropped}");
    }
}

#[tokio::test]
async fn every_schema_element_has_a_description() {
    let query = "{__schema{types{name kind description
        fields(includeDeprecated:true){name description args{name description}}
        inputFields{name description}
        enumValues{name description}}}}";
    let response = Running::new().post(query, None).await;
    let types = response["data"]["__schema"]["types"].as_array().unwrap();
    let mut silent = Vec::new();
    // `ID` is a built-in scalar.
    let ours = |of: &&Value| of["name"].as_str().is_some_and(|name| !name.starts_with("__") && name != "ID");
    for of in types.iter().filter(ours) {
        note(&mut silent, of["name"].as_str().unwrap(), of);
        for part in ["fields", "inputFields", "enumValues"] {
            for member in of[part].as_array().into_iter().flatten() {
                let path = format!("{}.{}", of["name"], member["name"]);
                note(&mut silent, &path, member);
                for argument in member["args"].as_array().into_iter().flatten() {
                    note(&mut silent, &format!("{path}({})", argument["name"]), argument);
                }
            }
        }
    }
    assert_eq!(silent, Vec::<String>::new());
}

fn note(silent: &mut Vec<String>, path: &str, of: &Value) {
    if of["description"].as_str().is_none_or(str::is_empty) {
        silent.push(path.to_owned());
    }
}

#[tokio::test]
async fn the_schema_is_served() {
    let request = axum::http::Request::get("/schema.graphql").body(axum::body::Body::empty()).unwrap();
    let (status, _, body) = Running::new().send(request).await;
    assert_eq!((status.as_u16(), body), (200, gateway::sdl()));
}

#[tokio::test]
async fn event_schemas_are_served() {
    let request = axum::http::Request::get("/asyncapi.json").body(axum::body::Body::empty()).unwrap();
    let (status, headers, body) = Running::new().send(request).await;
    assert_eq!((status.as_u16(), &headers["content-type"]), (200, &"application/json".parse().unwrap()));
    assert_eq!(body, asyncapi::DOCUMENT);
}

/// Every mutation is `x(input: XInput!): XPayload!`, with an idempotency key in the input. The input is optional if it
/// has no required field. Login and refresh have no key, because each call issues new tokens. The connection test has
/// none either. A fetch continues where it stopped, and nothing of its request is stored.
#[tokio::test]
async fn mutations_follow_the_input_and_payload_convention() {
    const WITHOUT_KEY: [&str; 8] = [
        "fetchShop",
        "fetchWooCommerce",
        "testConnection",
        "renderEmail",
        "loginUser",
        "beginProviderLogin",
        "completeProviderLogin",
        "refreshSession",
    ];
    let query =
        "{__schema{mutationType{fields(includeDeprecated:true){name type{kind ofType{name fields{name type{kind}}}}
        args{name type{kind name inputFields{...F} ofType{name inputFields{...F}}}}}}}}
        fragment F on __InputValue{name type{kind name}}";
    let response = Running::new().post(query, None).await;
    let mutations = response["data"]["__schema"]["mutationType"]["fields"].as_array().unwrap();
    assert!(mutations.len() > 25, "{}", mutations.len());
    for mutation in mutations {
        let name = mutation["name"].as_str().unwrap();
        let capital = name[..1].to_uppercase() + &name[1..];
        let [input] = mutation["args"].as_array().unwrap().as_slice() else {
            panic!("{name} must have exactly one argument")
        };
        let (kind, is_optional) = (&input["type"], input["type"]["kind"] != "NON_NULL");
        let kind = if is_optional { kind } else { &kind["ofType"] };
        assert_eq!((&input["name"], &kind["name"]), (&"input".into(), &format!("{capital}Input").into()), "{name}");
        let fields = kind["inputFields"].as_array().unwrap();
        let is_required = fields.iter().any(|field| field["type"]["kind"] == "NON_NULL");
        assert!(!is_optional || !is_required, "{name} needs an input");
        let key = fields.iter().find(|field| field["name"] == "idempotencyKey").map(|key| &key["type"]["name"]);
        assert_eq!(key, (!WITHOUT_KEY.contains(&name)).then_some(&"String".into()), "{name}");

        assert_eq!(mutation["type"]["kind"], "NON_NULL", "{name}");
        let payload = &mutation["type"]["ofType"];
        assert_eq!(payload["name"], format!("{capital}Payload"), "{name}");
        let fields = payload["fields"].as_array().unwrap();
        assert!(fields.iter().any(|field| field["name"] == "userErrors"), "{name}");
    }
}

/// Remembered validations distinguish only such strings.
#[test]
fn enum_values_are_in_upper_case() {
    use async_graphql::parser::types::{TypeKind, TypeSystemDefinition};
    let mut count = 0;
    for definition in async_graphql::parser::parse_schema(gateway::sdl()).unwrap().definitions {
        let TypeSystemDefinition::Type(definition) = definition else { continue };
        let TypeKind::Enum(of) = definition.node.kind else { continue };
        for name in of.values.iter().map(|value| value.node.value.node.as_str()) {
            assert!(name.starts_with(char::is_uppercase) && !name.contains(char::is_lowercase), "{name}");
            count += 1;
        }
    }
    assert!(count > 100);
}
