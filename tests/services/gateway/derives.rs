//! Compares the derive macros of `graphql` with async-graphql's own. These tests also prove an upgrade (ADR 83).

mod differences;
mod shop;

use std::sync::{Arc, Mutex};

use async_graphql::async_trait::async_trait;
use async_graphql::extensions::{
    Analyzer, Extension, ExtensionContext, ExtensionFactory, NextParseQuery, NextResolve, ResolveInfo,
};
use async_graphql::parser::types::ExecutableDocument;
use async_graphql::{
    EmptySubscription, ObjectType, Request, SDLExportOptions, Schema, SchemaBuilder, ServerResult, Variables,
};
use graphql::Adapter;
use serde_json::{Value, json};

use self::shop::{library, ours};

type Builder<Query, Mutation> = SchemaBuilder<Query, Mutation, EmptySubscription>;

fn library() -> Builder<library::Queries, library::Mutations> {
    Schema::build(Default::default(), Default::default(), EmptySubscription)
}

fn ours() -> Builder<Adapter<ours::Queries>, Adapter<ours::Mutations>> {
    Schema::build(Default::default(), Default::default(), EmptySubscription)
}

/// Records what an extension sees: the document without its secrets, and the types of each resolved value.
#[derive(Clone, Default)]
struct Observer(Arc<Mutex<Vec<String>>>);

impl ExtensionFactory for Observer {
    fn create(&self) -> Arc<dyn Extension> {
        Arc::new(self.clone())
    }
}

#[async_trait]
impl Extension for Observer {
    async fn parse_query(
        &self,
        ctx: &ExtensionContext<'_>,
        query: &str,
        variables: &Variables,
        next: NextParseQuery<'_>,
    ) -> ServerResult<ExecutableDocument> {
        let document = next.run(ctx, query, variables).await?;
        self.0.lock().unwrap().push(ctx.stringify_execute_doc(&document, variables));
        Ok(document)
    }

    async fn resolve(
        &self,
        ctx: &ExtensionContext<'_>,
        info: ResolveInfo<'_>,
        next: NextResolve<'_>,
    ) -> ServerResult<Option<async_graphql::Value>> {
        let seen = format!("{}: {} in {}", info.path_node, info.return_type, info.parent_type);
        self.0.lock().unwrap().push(seen);
        next.run(ctx, info).await
    }
}

/// Returns the response without extensions, the response with its complexity, and what an extension saw. The executor
/// takes another path if there are extensions.
async fn run<Query: ObjectType + 'static, Mutation: ObjectType + 'static>(
    builder: fn() -> Builder<Query, Mutation>,
    document: &str,
    variables: &Value,
) -> Value {
    let request = || Request::new(document).variables(Variables::from_json(variables.clone()));
    let observer = Observer::default();
    let plain = builder().finish().execute(request()).await;
    let observed = builder().extension(Analyzer).extension(observer.clone()).finish().execute(request()).await;
    let mut seen = observer.0.lock().unwrap().clone();
    seen.sort();
    json!({"plain": plain, "observed": observed, "seen": seen})
}

/// Asserts that both schemas behave alike, and returns the response with its complexity.
async fn compare(document: &str, variables: Value) -> Value {
    let (found, expected) = (run(ours, document, &variables).await, run(library, document, &variables).await);
    // The library reports nullable items as non-null, and names a flattened input. `differences` tests both.
    let expected = format!("{expected:#}").replace("Dimensions! in [Dimensions!]", "Dimensions in [Dimensions]");
    let expected = expected.replace(r#" (occurred while parsing \"Login\")"#, "");
    for (found, expected) in format!("{found:#}").lines().zip(expected.lines()) {
        assert_eq!(found, expected, "{document} with {variables}");
    }
    found["observed"].clone()
}

#[test]
fn the_schemas_are_the_same() {
    let sorted = SDLExportOptions::new().sorted_fields();
    assert_eq!(ours().finish().sdl_with_options(sorted), library().finish().sdl_with_options(sorted));
}

#[tokio::test]
async fn introspection_is_the_same() {
    let ty = "type { kind name ofType { kind name ofType { kind name ofType { kind name } } } }";
    let (all, texts) = ("(includeDeprecated: true)", "name description isDeprecated deprecationReason");
    let document = &format!(
        "query($name: String!) {{ __type(name: $name) {{ kind name description enumValues{all} {{ {texts} }}
            fields{all} {{ {texts} {ty} args{all} {{ {texts} {ty} defaultValue }} }}
            inputFields{all} {{ {texts} {ty} defaultValue }} }} }}"
    );
    for name in ["Mutation", "Product", "ProductInput", "Dimensions", "DimensionsInput", "Stock", "SaleUnit"] {
        assert_eq!(compare(document, json!({"name": name})).await["data"]["__type"]["name"], name);
    }
}

#[tokio::test]
async fn valid_documents_get_the_same_data_and_complexity() {
    for document in [
        "{ products { id title label type weight onHand slug shelves sizes { widthCm isBulky } ownStock { onHand } } }",
        "{ __typename products { __typename next { __typename sizes { __typename } next { id next { id } } } } }",
        "{ a: product(number: 1) { margin optionalMargin } b: product(number: 0) { id } none: products(first: 0) { id } }",
        "{ products { ...Own ... on Product { next { id } } ... { next { title } } } } fragment Own on Product { onHand }",
        "{ products { id @skip(if: true) title @include(if: true) next @include(if: true) { onHand @skip(if: false) } } }",
        "query($first: Int! = 2) { products(first: $first) { label next { label } } }",
        "{ echo }",
        r#"{ echo(smallNumbers: [[1], [], [2, 3]], units: [KG, null], note: null, limit: null, token: "t") }"#,
        "{ echo(smallNumbers: 1, units: POUND) }",
        r#"mutation { change(input: {id: 1, title: null, password: "p", sizes: [{}, {widthCm: 9}], unit: BY_PIECE}) }"#,
        "mutation { first: append(delay: 9) second: append(delay: 0) }",
    ] {
        let response = compare(document, json!({})).await;
        assert!(
            response["errors"].is_null() && response["extensions"]["analyzer"].is_object(),
            "{document}: {response}"
        );
    }
}

#[tokio::test]
async fn an_error_has_the_same_path_and_removes_the_same_data() {
    for document in [
        "{ product(number: 2) { id margin } }",
        "{ product(number: 2) { margin } }",
        "{ product(number: 2) { id renamed: optionalMargin } }",
        "{ echo products { id margin } }",
        "{ products { id next { id margin } } }",
    ] {
        let response = compare(document, json!({})).await;
        assert_eq!(response["errors"][0]["message"], "no cost", "{document}");
    }
}

#[tokio::test]
async fn invalid_documents_get_the_same_errors() {
    for document in [
        "{ products { cost } }",
        "{ products { stock { onHand } } }",
        "{ products }",
        "{ products { ... on Stock { onHand } } }",
        "{ product { id } }",
        "{ product(number: -1) { id } }",
        "{ products(first: 256) { id } }",
        "{ products(first: null) { id } }",
        "{ echo(smallNumbers: [[1, 256]]) }",
        "{ echo(units: KILOGRAM) }",
        "{ echo(limit: 2147483648) }",
        "mutation { change(input: {}) }",
        "mutation { change(input: {id: 1, revision: 1}) }",
        "mutation { change(input: {id: 1, sizes: {isBulky: true}}) }",
        "mutation { change(input: {id: 1, sizes: [{widthCm: 256}]}) }",
    ] {
        assert!(compare(document, json!({})).await["errors"].is_array(), "{document}");
    }
}

#[tokio::test]
async fn every_value_of_every_variable_is_accepted_or_refused_alike() {
    let values = json!([
        null, true, 0, 2, 256, -1, 1.5, u64::MAX, "", "KG", [], [null], [1], [[256]], ["KG", "kg"], {}, {"id": 1},
        {"widthCm": 256}, [{"widthCm": null}]
    ]);
    let changes = ["title", "password", "isActive", "language", "unit", "weight", "sizes"];
    let mut documents = vec![
        "query($v: Int! = 1) { products(first: $v) { id } }".to_owned(),
        "query($v: Int) { products(first: $v) { id } }".to_owned(),
        "query($v: [[Int!]!]) { echo(smallNumbers: $v) }".to_owned(),
        "query($v: [SaleUnit]) { echo(units: $v) }".to_owned(),
        "query($v: String) { echo(note: $v) }".to_owned(),
        "query($v: Int) { echo(limit: $v) }".to_owned(),
        "mutation($v: ProductInput!) { change(input: $v) }".to_owned(),
    ];
    // Validation skips an argument in which a variable has its default, so these values reach the parsers.
    documents.extend(
        changes
            .map(|field| format!("mutation($v: String, $id: ID = 1) {{ change(input: {{ id: $id, {field}: $v }}) }}")),
    );
    let mut accepted = 0;
    for document in &documents {
        for variables in values.as_array().unwrap().iter().map(|value| json!({"v": value})).chain([json!({})]) {
            accepted += usize::from(compare(document, variables).await["errors"].is_null());
        }
    }
    assert!(accepted > 30, "{accepted}");
}
