//! GraphQL documents. The input is a document, which the gateway parses under small limits and then executes. The
//! reference is async-graphql's parser on the unchanged text, with every fragment written out.

use std::collections::{BTreeSet, HashSet};
use std::sync::LazyLock;

use async_graphql::parser::parse_query;
use async_graphql::parser::types::{
    Directive, ExecutableDocument, Field, OperationDefinition, Selection, SelectionSet,
};
use async_graphql::{Positioned, ServerError, Value};
use async_graphql_value::Value as Argument;
use axum::body::{Body, to_bytes};
use axum::http::Request;
use gateway::{DocumentLimits, Documents};
use serde_json::json;
use tower::ServiceExt;

use crate::shop::SHOP;

/// Small, so that short inputs reach them.
const LIMITS: DocumentLimits = DocumentLimits { max_tokens: 100, max_aliases: 3, max_depth: 5 };

static DOCUMENTS: LazyLock<Documents> = LazyLock::new(|| Documents::new(LIMITS));

/// Checks that the gateway reads the same document as the reference, refuses it exactly if it breaks a limit, and
/// returns exactly the selected fields.
pub fn check(input: &[u8]) {
    let Ok(text) = str::from_utf8(input) else { return };
    SHOP.runtime.block_on(async {
        let parsed = DOCUMENTS.parse(text).await;
        let code = parsed.as_ref().err().map(code_of);
        if code.as_deref() == Some("TOKEN_LIMIT_EXCEEDED") {
            return assert!(text.chars().filter(|sign| !" \t\r\n,".contains(*sign)).count() > LIMITS.max_tokens);
        }
        // The reference parser is recursive.
        if text.matches(['{', '(', '[']).count() <= 64
            && !has_comment_after_on(text)
            && let Ok(reference) = parse_query(text)
            && let Some(broken) = broken_limits(&reference)
        {
            match &parsed {
                Ok(document) => assert_eq!((definitions(document), broken), (definitions(&reference), BTreeSet::new())),
                Err(error) => assert!(broken.contains(code_of(error).as_str()), "{error:?}, but {broken:?}"),
            }
        }
        match parsed {
            Ok(document) => check_response(text, &document).await,
            Err(_) => check_escapes(text).await,
        }
    });
}

/// The reference reads `... on #comment` as the spread of a fragment named `on`, which the specification forbids.
fn has_comment_after_on(text: &str) -> bool {
    let before_comments = text.split('#').rev().skip(1);
    before_comments
        .filter_map(|before| before.trim_end_matches([' ', ',', '\t', '\r', '\n', '\u{feff}']).strip_suffix("on"))
        .any(|before| !before.ends_with(|sign: char| sign.is_ascii_alphanumeric()))
}

fn code_of(error: &ServerError) -> String {
    json!(error)["extensions"]["code"].as_str().expect("a code").to_owned()
}

/// The operations and fragments with their positions, in a comparable form.
fn definitions(document: &ExecutableDocument) -> BTreeSet<String> {
    let operations = document.operations.iter().map(|operation| format!("{operation:?}"));
    operations.chain(document.fragments.iter().map(|fragment| format!("{fragment:?}"))).collect()
}

/// Any text can be passed as a string, with either kind of Unicode escape.
async fn check_escapes(text: &str) {
    let text: String = text.chars().filter(|sign| *sign != '\0').take(8).collect();
    let fixed: String = text.encode_utf16().map(|unit| format!("\\u{unit:04x}")).collect();
    let document = DOCUMENTS.parse(&format!("{{a(b: \"{fixed}{}\")}}", text.escape_unicode())).await.expect("valid");
    let (_, operation) = document.operations.iter().next().expect("an operation");
    let Selection::Field(field) = &operation.node.selection_set.node.items[0].node else { panic!("not a field") };
    assert_eq!(field.node.arguments[0].1.node, Argument::String(text.repeat(2)));
}

/// A field after the expansion of fragments.
struct Node<'a> {
    field: &'a Field,
    /// Its own, and those of the fragments around it.
    directives: Vec<&'a Directive>,
    children: Vec<Node<'a>>,
}

#[derive(Default)]
struct Expansion<'a> {
    /// The fragments that are being expanded.
    path: Vec<&'a str>,
    used: HashSet<&'a str>,
    broken: BTreeSet<&'static str>,
    aliases: usize,
    fields: usize,
    repeats_argument: bool,
}

impl<'a> Expansion<'a> {
    fn expand(&mut self, selection: &'a SelectionSet, document: &'a ExecutableDocument, level: usize) -> Vec<Node<'a>> {
        self.refuse_if(level > 32 && !selection.items.is_empty(), "DEPTH_LIMIT_EXCEEDED");
        let mut all = Vec::new();
        for item in &selection.items {
            let mut nodes = match &item.node {
                Selection::Field(Positioned { node: field, .. }) => {
                    self.fields += 1;
                    self.aliases += usize::from(field.alias.is_some());
                    let names: HashSet<_> = field.arguments.iter().map(|(name, _)| &name.node).collect();
                    self.repeats_argument |= names.len() < field.arguments.len();
                    let children = self.expand(&field.selection_set.node, document, level + 1);
                    vec![Node { field, directives: Vec::new(), children }]
                }
                Selection::InlineFragment(inline) => self.expand(&inline.node.selection_set.node, document, level + 1),
                Selection::FragmentSpread(spread) => self.spread(&spread.node.fragment_name.node, document, level + 1),
            };
            for node in &mut nodes {
                node.directives.extend(item.node.directives().iter().map(|directive| &directive.node));
            }
            all.extend(nodes);
        }
        all
    }

    fn spread(&mut self, name: &'a str, document: &'a ExecutableDocument, level: usize) -> Vec<Node<'a>> {
        self.used.insert(name);
        self.refuse_if(self.path.contains(&name), "GRAPHQL_VALIDATION_FAILED");
        self.refuse_if(level > 32, "DEPTH_LIMIT_EXCEEDED");
        let Some(fragment) = document.fragments.get(name).filter(|_| !self.path.contains(&name)) else {
            self.fields += 1;
            return Vec::new();
        };
        self.path.push(name);
        let nodes = self.expand(&fragment.node.selection_set.node, document, level);
        self.path.pop();
        nodes
    }

    fn refuse_if(&mut self, is_broken: bool, code: &'static str) {
        self.broken.extend(is_broken.then_some(code));
    }
}

/// Returns the error codes of all limits that a document breaks; `None` if it repeats an argument, which either this
/// stage or validation may refuse.
fn broken_limits(document: &ExecutableDocument) -> Option<BTreeSet<&'static str>> {
    let mut expansion = Expansion::default();
    for (_, operation) in document.operations.iter() {
        let nodes = expansion.expand(&operation.node.selection_set.node, document, 0);
        let is_deep = depth(&nodes) > LIMITS.max_depth || introspection_depth(&nodes) > 2;
        expansion.refuse_if(is_deep, "DEPTH_LIMIT_EXCEEDED");
        expansion.refuse_if(has_conflict(&nodes.iter().collect::<Vec<_>>()), "GRAPHQL_VALIDATION_FAILED");
    }
    let has_unused = document.fragments.keys().any(|name| !expansion.used.contains(name.as_str()));
    expansion.refuse_if(has_unused, "GRAPHQL_VALIDATION_FAILED");
    expansion.refuse_if(expansion.aliases > LIMITS.max_aliases, "ALIAS_LIMIT_EXCEEDED");
    expansion.refuse_if(expansion.fields > 5_000, "COMPLEXITY_LIMIT_EXCEEDED");
    (!expansion.repeats_argument).then_some(expansion.broken)
}

fn depth(nodes: &[Node<'_>]) -> usize {
    let counted = nodes.iter().filter(|node| !node.field.name.node.starts_with("__"));
    counted.map(|node| 1 + depth(&node.children)).max().unwrap_or(0)
}

fn introspection_depth(nodes: &[Node<'_>]) -> usize {
    let is_list = |name: &str| matches!(name, "fields" | "inputFields" | "interfaces" | "possibleTypes");
    let depths =
        nodes.iter().map(|node| usize::from(is_list(&node.field.name.node)) + introspection_depth(&node.children));
    depths.max().unwrap_or(0)
}

/// Groups fields by response key, in the order of their first appearance.
fn by_key<'n, 'a>(nodes: &[&'n Node<'a>]) -> Vec<(&'a str, Vec<&'n Node<'a>>)> {
    let mut groups: Vec<(&str, Vec<_>)> = Vec::new();
    for node in nodes {
        let key = node.field.response_key().node.as_str();
        match groups.iter_mut().find(|(other, _)| *other == key) {
            Some((_, group)) => group.push(*node),
            None => groups.push((key, vec![*node])),
        }
    }
    groups
}

fn children<'n, 'a>(group: &[&'n Node<'a>]) -> Vec<&'n Node<'a>> {
    group.iter().flat_map(|node| &node.children).collect()
}

fn has_conflict(nodes: &[&Node<'_>]) -> bool {
    let is_within =
        |one: &Field, other: &Field| one.arguments.iter().all(|argument| other.arguments.contains(argument));
    let is_same = |one: &Field, other: &Field| {
        (&one.name, one.arguments.len()) == (&other.name, other.arguments.len())
            && is_within(one, other)
            && is_within(other, one)
    };
    let differs = |group: &[&Node<'_>]| group.iter().any(|node| !is_same(group[0].field, node.field));
    by_key(nodes).iter().any(|(_, group)| differs(group) || has_conflict(&children(group)))
}

/// Executes a document. There is no response to check if it needs a service.
async fn check_response(text: &str, document: &ExecutableDocument) {
    let variables = json!({"t": true, "f": false, "n": 1, "s": "1.50", "l": [null, {"a": 1}]});
    let body = json!({"query": text, "variables": variables}).to_string();
    let request = Request::post("/graphql").header("content-type", "application/json").body(Body::from(body));
    let waits_for_a_service = async {
        for _ in 0..10 {
            tokio::task::yield_now().await;
        }
    };
    let response = tokio::select! {
        biased;
        response = SHOP.router.clone().oneshot(request.expect("a request")) => response.expect("a response"),
        () = waits_for_a_service => return,
    };
    assert!(!response.status().is_server_error());
    let body = to_bytes(response.into_body(), usize::MAX).await.expect("a body");
    let response: async_graphql::Response = serde_json::from_slice(&body).expect("a GraphQL response");
    assert!(response.errors.iter().all(|error| code_of(error) != "INTERNAL"), "{response:?}");
    if response.errors.is_empty() {
        let (_, operation) = document.operations.iter().next().expect("an operation");
        let nodes = Expansion::default().expand(&operation.node.selection_set.node, document, 0);
        let is_included = |node: &Node<'_>| {
            let is_met = |directive: &Directive| condition(directive, &operation.node, &variables);
            node.directives.iter().all(|directive| is_met(directive) == (directive.name.node == "include"))
        };
        check_data(&response.data, &nodes.iter().collect::<Vec<_>>(), &is_included);
    }
}

fn condition(directive: &Directive, operation: &OperationDefinition, variables: &serde_json::Value) -> bool {
    match directive.get_argument("if").map(|argument| &argument.node) {
        Some(Argument::Variable(name)) if variables.get(name.as_str()).is_some() => variables[name.as_str()] == true,
        Some(Argument::Variable(name)) => {
            let declared = operation.variable_definitions.iter().filter(|one| one.node.name.node == *name);
            let mut defaults = declared.filter_map(|one| one.node.default_value.as_ref());
            defaults.next().is_some_and(|default| default.node == Value::Boolean(true))
        }
        argument => argument == Some(&Argument::Boolean(true)),
    }
}

fn check_data(data: &Value, nodes: &[&Node<'_>], is_included: &dyn Fn(&Node<'_>) -> bool) {
    match data {
        Value::List(items) => items.iter().for_each(|item| check_data(item, nodes, is_included)),
        Value::Object(fields) => {
            let groups = by_key(&nodes.iter().copied().filter(|node| is_included(node)).collect::<Vec<_>>());
            let keys: Vec<_> = groups.iter().map(|(key, _)| *key).collect();
            assert_eq!(fields.keys().map(|key| key.as_str()).collect::<Vec<_>>(), keys);
            for (key, group) in groups {
                check_data(&fields[key], &children(&group), is_included);
            }
        }
        _ => {}
    }
}
