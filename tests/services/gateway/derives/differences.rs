//! The intended differences from async-graphql's macros, which the module comment of `graphql` lists.

use async_graphql::{EmptyMutation, EmptySubscription, ObjectType, Schema};
use graphql::{Adapter, DateTime, InputObject, MergedObject, Object, Output, SimpleObject};
use serde_json::{Value, json};

use super::{library, ours, run};

fn schema<Query: ObjectType + 'static>(query: Query) -> Schema<Query, EmptyMutation, EmptySubscription> {
    Schema::new(query, EmptyMutation, EmptySubscription)
}

async fn respond(query: impl ObjectType + 'static, document: &str) -> Value {
    json!(schema(query).execute(document).await)
}

macro_rules! declarations {
    ($macros:ident) => {
        use $macros::{Enum, Object, SimpleObject};

        #[derive(Clone, Copy, PartialEq, Eq, Enum)]
        pub enum Period {
            Last30Days,
        }

        #[derive(Default, SimpleObject)]
        pub struct Part {
            inner: bool,
        }

        #[derive(Default, SimpleObject)]
        pub struct Whole {
            line1a: bool,
            #[graphql(flatten)]
            part: Part,
        }

        pub struct Query;

        #[Object]
        impl Query {
            async fn whole(&self, period: Option<Period>) -> Whole {
                tokio::task::yield_now().await;
                Whole { line1a: period.is_some(), part: Part::default() }
            }
        }
    };
}

mod by_library {
    declarations!(async_graphql);
}

mod by_us {
    declarations!(graphql);
}

/// Returns the names in a type's list of `fields` or `enumValues`.
async fn names(query: impl ObjectType + 'static, ty: &str, list: &str) -> Vec<String> {
    let response = respond(query, &format!(r#"{{ __type(name: "{ty}") {{ {list} {{ name }} }} }}"#)).await;
    let items = response["data"]["__type"][list].as_array().unwrap();
    items.iter().map(|item| item["name"].as_str().unwrap().to_owned()).collect()
}

#[tokio::test]
async fn a_digit_does_not_start_or_end_a_word() {
    assert_eq!(names(Adapter(by_us::Query), "Period", "enumValues").await, ["LAST30_DAYS"]);
    assert_eq!(names(by_library::Query, "Period", "enumValues").await, ["LAST_30_DAYS"]);
    assert!(names(Adapter(by_us::Query), "Whole", "fields").await.contains(&"line1a".to_owned()));
    assert!(names(by_library::Query, "Whole", "fields").await.contains(&"line1A".to_owned()));
}

#[tokio::test]
async fn flattened_fields_come_first() {
    assert_eq!(names(Adapter(by_us::Query), "Whole", "fields").await[0], "inner");
    assert_eq!(names(by_library::Query, "Whole", "fields").await[1], "inner");
}

#[tokio::test]
async fn an_extension_sees_that_a_lists_items_are_nullable() {
    let (document, variables) = ("{ product(number: 1) { sizes { widthCm } } }", json!({}));
    let saw = |run: Value, item: &str| run["seen"].as_array().unwrap().contains(&json!(item));
    assert!(saw(run(ours, document, &variables).await, "product.sizes.1: Dimensions in [Dimensions]"));
    assert!(saw(run(library, document, &variables).await, "product.sizes.1: Dimensions! in [Dimensions!]"));
}

#[derive(Default, SimpleObject)]
struct Stock {
    on_hand: u32,
}

#[derive(Default, SimpleObject)]
struct Wrapper(#[graphql(flatten)] Stock, #[expect(dead_code, reason = "not a field")] u32);

#[derive(Default, SimpleObject)]
struct Edge<T: Output> {
    #[graphql(nullable)]
    node: T,
}

#[derive(InputObject)]
struct Filter {
    #[graphql(default = [])]
    times: Vec<DateTime>,
}

struct Additions;

#[Object]
impl Additions {
    fn edge(&self) -> Edge<Wrapper> {
        Edge::default()
    }

    fn times(&self, filter: Filter) -> Vec<DateTime> {
        filter.times
    }
}

#[tokio::test]
async fn our_own_syntax_is_described_and_resolved() {
    let sdl = schema(Adapter(Additions)).sdl();
    for declaration in
        ["type WrapperEdge {\n\tnode: Wrapper\n}", "type Wrapper {\n\tonHand: Int!\n}", "times: [DateTime!]! = []"]
    {
        assert!(sdl.contains(declaration), "{sdl} lacks {declaration}");
    }
    let response = respond(Adapter(Additions), "{ edge { __typename node { onHand } } times(filter: {}) }").await;
    assert_eq!(response["data"], json!({"edge": {"__typename": "WrapperEdge", "node": {"onHand": 0}}, "times": []}));
}

#[tokio::test]
async fn a_time_in_utc_ends_with_z() {
    let response = respond(Adapter(Additions), r#"{ times(filter: {times: "2026-03-01T10:30:00+01:00"}) }"#).await;
    assert_eq!(response["data"]["times"], json!(["2026-03-01T09:30:00Z"]));
}

#[test]
#[should_panic(expected = "repeats the field onHand")]
fn a_repeated_field_is_refused() {
    #[derive(Default, MergedObject)]
    struct Twice(Stock, Wrapper);
    schema(Adapter(Twice::default()));
}

#[derive(Debug, serde::Deserialize, InputObject)]
#[expect(dead_code, reason = "only printed")]
struct Request {
    /// With `is_gift`, it fails with `no_wrapping`.
    #[serde(default = "one")]
    units: u32,
    #[serde(default)]
    is_gift: bool,
    #[serde(default)]
    #[graphql(required)]
    ids: Vec<uuid::Uuid>,
    #[graphql(with = graphql::input::null_clears)]
    note: Option<String>,
    parts: Option<Vec<Request>>,
}

fn one() -> u32 {
    1
}

#[derive(Debug, InputObject)]
struct Outer {
    #[graphql(flatten)]
    request: Request,
}

struct Requests;

#[Object]
impl Requests {
    fn echo(&self, input: graphql::input::Deferred<Outer>) -> String {
        input.0.map_or_else(|it| format!("{}: {}", it.path, it.message), |it| format!("{:?}", it.request))
    }
}

async fn echo(input: &str) -> Value {
    respond(Adapter(Requests), &format!("{{ echo(input: {input}) }}")).await
}

#[tokio::test]
async fn a_request_has_the_defaults_and_descriptions_of_rest() {
    let sdl = schema(Adapter(Requests)).sdl();
    for part in ["With `isGift`, it fails with `NO_WRAPPING`.", "\tunits: Int\n", "\tisGift: Boolean\n", "ids: [ID!]!"]
    {
        assert!(sdl.contains(part), "{sdl} lacks {part}");
    }
    let printed = r#"Request { units: 1, is_gift: false, ids: [], note: Some(""), parts: None }"#;
    assert_eq!(echo("{ids: [], units: null, note: null}").await["data"]["echo"], printed);
}

#[tokio::test]
async fn an_invalid_value_reaches_the_resolver_with_its_path() {
    assert_eq!(echo(r#"{ids: ["x"]}"#).await["data"]["echo"], "ids: must be a valid id");
    let nested = echo("{ids: [], parts: [{ids: []}, {ids: [], units: -1}]}").await;
    assert_eq!(nested["data"]["echo"], "parts[1].units: must not be negative");
}

#[tokio::test]
async fn an_error_does_not_name_a_flattened_input() {
    let response = echo("{ids: [], units: 2147483648}").await;
    let message = response["errors"][0]["message"].as_str().unwrap();
    assert!(message.ends_with(r#"(occurred while parsing "Outer")"#) && !message.contains("Request"), "{message}");
}
