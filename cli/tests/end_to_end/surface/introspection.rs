//! The gateway's GraphQL schema, read by introspection.

use std::collections::BTreeMap;

use reqwest::Method;
use serde_json::{Value, json};

use super::World;

const QUERY: &str = "{ __schema { types { kind name fields(includeDeprecated: true) {
    name description args { name type { ...T } defaultValue } type { ...T } }
    inputFields { name type { ...T } defaultValue } enumValues { name } } } }
    fragment T on __Type { kind name ofType { kind name ofType { kind name ofType { kind name } } } }";

/// The depth of a selection, and the page size of nested lists.
const DEPTH: usize = 4;
const NESTED: usize = 1;

/// These types get a smaller depth, to stay within the complexity limit. Other fields reach their subtypes.
const SHALLOW: ([&str; 3], usize) = (["Findings", "ProductGroup", "Section"], 2);

/// Settings under which the gateway accepts a selection of all subfields.
pub const LARGE_DOCUMENTS: [(&str, &str); 2] = [("GRAPHQL_MAX_TOKENS", "4000"), ("GRAPHQL_MAX_COMPLEXITY", "40000")];

/// The types of the gateway's schema, by name.
pub struct Schema(BTreeMap<String, Value>);

/// A field of Query, Mutation or Subscription.
#[derive(Debug, Clone)]
pub struct Root {
    /// `query`, `mutation` or `subscription`.
    pub kind: &'static str,
    pub field: Value,
}

impl Root {
    /// Returns a label such as `Query.order`.
    pub fn name(&self) -> String {
        let of = match self.kind {
            "query" => "Query",
            "mutation" => "Mutation",
            _ => "Subscription",
        };
        format!("{of}.{}", self.field["name"].as_str().unwrap_or_default())
    }
}

impl Schema {
    pub async fn of(world: &World) -> Schema {
        let request = world.request("gateway", Method::POST, "/graphql").json(&json!({"query": QUERY}));
        let response = world.succeed(request).await.json;
        let types = response["data"]["__schema"]["types"].as_array().unwrap_or_else(|| panic!("{response}"));
        Schema(types.iter().map(|one| (one["name"].as_str().expect("a name").to_owned(), one.clone())).collect())
    }

    pub fn roots(&self) -> Vec<Root> {
        let of = |kind, name: &str| {
            let fields = self.fields(name).into_iter();
            fields.map(|field| Root { kind, field: field.clone() }).collect::<Vec<_>>()
        };
        [of("query", "Query"), of("mutation", "Mutation"), of("subscription", "Subscription")].concat()
    }

    /// Returns the object types, excluding root and introspection types.
    pub fn objects(&self) -> impl Iterator<Item = &str> {
        let is_own = |name: &str| !["Query", "Mutation", "Subscription"].contains(&name) && !name.starts_with("__");
        let objects = self.0.values().filter(|one| one["kind"] == "OBJECT");
        objects.filter_map(|one| one["name"].as_str()).filter(move |name| is_own(name))
    }

    pub fn fields(&self, of: &str) -> Vec<&Value> {
        self.0.get(of).and_then(|one| one["fields"].as_array()).into_iter().flatten().collect()
    }

    /// A named type.
    pub fn named(&self, name: &str) -> &Value {
        self.0.get(name).unwrap_or(&Value::Null)
    }

    /// Returns a selection set with all subfields of a type; empty for a leaf type.
    pub fn selection(&self, type_name: &str) -> String {
        self.select(type_name, &mut Vec::new())
    }

    fn select(&self, type_name: &str, above: &mut Vec<String>) -> String {
        if self.named(type_name)["kind"] != "OBJECT" {
            return String::new();
        }
        let depth =
            if above.first().is_some_and(|first| SHALLOW.0.contains(&first.as_str())) { SHALLOW.1 } else { DEPTH };
        // Far below a root, categories would only repeat public fields, at great cost.
        let is_far_category = type_name == "Category" && above.len() > 1;
        if is_far_category || above.len() == depth || above.iter().any(|name| name == type_name) {
            return " { __typename }".to_owned();
        }
        above.push(type_name.to_owned());
        let selected: String = self.fields(type_name).iter().map(|field| self.select_field(field, above)).collect();
        above.pop();
        format!(" {{{selected} }}")
    }

    fn select_field(&self, field: &Value, above: &mut Vec<String>) -> String {
        let arguments = field["args"].as_array().expect("arguments");
        let is_required =
            |argument: &Value| argument["type"]["kind"] == "NON_NULL" && argument["defaultValue"].is_null();
        // A quote needs its `address` or its `countryCode`.
        if arguments.iter().any(|argument| is_required(argument) || argument["name"] == "address") {
            return String::new();
        }
        let is_list = arguments.iter().any(|argument| argument["name"] == "first");
        let first = if is_list { format!("(first: {NESTED})") } else { String::new() };
        let name = field["name"].as_str().expect("a name");
        format!(" {name}{first}{}", self.select(innermost(&field["type"]), above))
    }

    /// A document for a root field, with a variable for each of these arguments.
    pub fn document(&self, root: &Root, arguments: &Value) -> String {
        Schema::selecting(root, arguments, &self.selection(innermost(&root.field["type"])))
    }

    /// Like [`Schema::document`], with this selection.
    pub fn selecting(root: &Root, arguments: &Value, selection: &str) -> String {
        let given = |argument: &&Value| arguments.get(argument["name"].as_str().unwrap_or_default()).is_some();
        let given: Vec<&Value> = root.field["args"].as_array().into_iter().flatten().filter(given).collect();
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let list =
            |parts: Vec<String>| if parts.is_empty() { String::new() } else { format!("({})", parts.join(", ")) };
        let declared = given.iter().map(|one| format!("${}: {}", text(&one["name"]), written(&one["type"]))).collect();
        let passed = given.iter().map(|one| format!("{0}: ${0}", text(&one["name"]))).collect();
        format!("{}{} {{ {}{}{selection} }}", root.kind, list(declared), text(&root.field["name"]), list(passed))
    }
}

/// The named type within lists and non-nulls.
pub fn innermost(type_: &Value) -> &str {
    match type_["name"].as_str() {
        Some(name) => name,
        None if type_["ofType"].is_object() => innermost(&type_["ofType"]),
        None => "",
    }
}

/// A type as it is written in a document.
pub fn written(type_: &Value) -> String {
    match type_["kind"].as_str() {
        Some("NON_NULL") => format!("{}!", written(&type_["ofType"])),
        Some("LIST") => format!("[{}]", written(&type_["ofType"])),
        _ => type_["name"].as_str().unwrap_or_default().to_owned(),
    }
}
