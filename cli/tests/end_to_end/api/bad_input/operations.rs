//! Invalid REST input: sends bad values for every parameter and body field, derived from the OpenAPI documents.

use std::collections::BTreeSet;

use reqwest::{Method, RequestBuilder};
use serde_json::{Value, json};
use service::Role;

use super::values::{Bad, Kind, MARKERS, Must, amounts, put, sample, values, without};
use crate::surface::access::Outcome;
use crate::surface::fields::OPERATED;
use crate::surface::fixtures::Fixtures;
use crate::surface::openapi::{self, Operation, resolve};
use crate::surface::operations::{Rule, rules};
use crate::surface::state::State;
use crate::surface::{Log, Person, World};

/// Above every body size limit.
const HUGE_BYTES: usize = 3 * 1024 * 1024;

const UNKNOWN_FIELD: &str = "an unknown field";

/// A field of a request body.
struct Input {
    pointer: String,
    schema: Value,
    is_required: bool,
}

/// One bad request.
struct BadRequest {
    what: String,
    request: RequestBuilder,
    /// The required status. If `None`, `must` decides.
    status: Option<u16>,
    must: Must,
}

/// An operation, a caller who may use it, and a valid request to derive bad ones from.
struct Target<'a> {
    world: &'a World,
    operation: &'a Operation,
    rule: &'a Rule,
    uri: String,
    body: Option<Value>,
    token: String,
    /// Whether to send every malformed body and idempotency key. All operations of a service parse them with the same
    /// code, so the others get a sample.
    is_exhaustive: bool,
}

impl<'a> Target<'a> {
    async fn new(world: &'a World, operation: &'a Operation, rule: &'a Rule) -> Target<'a> {
        let owner: Person = world.person(Role::User).await;
        let mut fixtures = Fixtures::of(world, operation.service, &owner);
        let uri = fixtures.fill(rule.uri).await;
        let body = match &rule.body {
            Some(body) => Some(fixtures.fill_json(body).await),
            None => None,
        };
        let is_owners = rule.access.owner == Outcome::Done;
        let token = if is_owners { owner.token.clone() } else { world.person(Role::Admin).await.token };
        Target { world, operation, rule, uri, body, token, is_exhaustive: false }
    }

    fn request(&self, method: Method, uri: &str) -> RequestBuilder {
        let request = self.world.request(self.operation.service, method, uri).bearer_auth(&self.token);
        self.rule.headers.iter().fold(request, |request, (name, value)| request.header(*name, *value))
    }

    /// Returns the valid request with another body.
    fn with_body(&self, body: impl Into<reqwest::Body>) -> RequestBuilder {
        let request = self.request(self.operation.method.clone(), &self.uri);
        request.header("content-type", "application/json").body(body)
    }

    /// Returns the valid request with another URI.
    fn at(&self, uri: &str) -> RequestBuilder {
        let request = self.request(self.operation.method.clone(), uri);
        match (&self.body, self.rule.upload) {
            (Some(body), _) => request.json(body),
            (None, Some((content_type, bytes))) => request.header("content-type", content_type).body(bytes),
            (None, None) => request,
        }
    }

    fn name(&self) -> String {
        let Operation { service, method, path, .. } = self.operation;
        format!("{service} {method} {path}")
    }

    /// Returns the cases with this required outcome.
    fn cases(&self, must: Must) -> impl Iterator<Item = BadRequest> {
        self.all_cases().into_iter().filter(move |case| case.must == must)
    }

    fn all_cases(&self) -> Vec<BadRequest> {
        let mut cases: Vec<BadRequest> =
            [self.in_path(), self.in_query(), self.in_headers()].into_iter().flatten().collect();
        if let Some(body) = &self.body {
            cases.extend(sample(self.whole_bodies(body), &self.name(), |case| {
                self.is_exhaustive || case.what == UNKNOWN_FIELD
            }));
            let schema = &self.operation.operation["requestBody"]["content"]["application/json"]["schema"];
            for input in inputs(resolve(schema, &self.operation.components), &self.operation.components, body, "") {
                cases.extend(self.in_body(body, &input));
            }
        }
        cases
    }

    fn whole_bodies(&self, body: &Value) -> Vec<BadRequest> {
        let case = |what: &str, request: RequestBuilder, status: u16| BadRequest {
            what: what.to_owned(),
            request,
            status: Some(status),
            must: Must::Refuse,
        };
        let text = body.to_string();
        let as_type = |content_type: &'static str| {
            let request = self.request(self.operation.method.clone(), &self.uri);
            request.header("content-type", content_type).body(text.clone())
        };
        let mut unknown = body.clone();
        unknown["no_such_field"] = json!({"role": "admin"});
        let mut cases = vec![
            case("half of the JSON", self.with_body(text[..text.len() / 2].to_owned()), 400),
            case("plain text", as_type("text/plain"), 415),
            case("a huge body", self.with_body(format!("{{\"a\": \"{}\"}}", "x".repeat(HUGE_BYTES))), 413),
        ];
        if self.is_exhaustive {
            cases.extend([
                case("two bodies", self.with_body(format!("{text}{text}")), 400),
                case("deeply nested lists", self.with_body("[".repeat(100_000)), 400),
                case("deeply nested objects", self.with_body("{\"a\":".repeat(100_000)), 400),
                case("invalid UTF-8", self.with_body(vec![0xff, 0xfe, 0x00]), 400),
                case("a form", as_type("application/x-www-form-urlencoded"), 415),
                case("XML", as_type("application/xml"), 415),
            ]);
        }
        for (what, raw) in [("a list", "[]"), ("a text", "\"x\""), ("a number", "7"), ("null", "null")] {
            cases.push(BadRequest {
                what: what.to_owned(),
                request: self.with_body(raw),
                status: None,
                must: Must::Survive,
            });
        }
        let unknown = self.with_body(unknown.to_string());
        cases.push(BadRequest { what: UNKNOWN_FIELD.to_owned(), request: unknown, status: None, must: Must::Survive });
        cases
    }

    fn in_body(&self, body: &Value, input: &Input) -> Vec<BadRequest> {
        let kind = kind(&input.schema);
        let is_amount = input.pointer.ends_with("/amount") && kind == Kind::Formatted;
        let mut all = values(kind, &format!("{}{}", self.name(), input.pointer));
        all.extend(if is_amount { amounts() } else { Vec::new() });
        let case = |bad: Bad| BadRequest {
            what: format!("{} at {}", bad.what, input.pointer),
            request: self.with_body(put(body, &input.pointer, &bad.raw)),
            status: None,
            must: self.must(&bad, input),
        };
        let mut cases: Vec<BadRequest> = all.into_iter().map(case).collect();
        let must = if input.is_required { Must::Refuse } else { Must::Survive };
        // Leaving out a field that the valid request lacks would only repeat that request.
        let missing = body.pointer(&input.pointer).map(|_| ("nothing at all", without(body, &input.pointer)));
        for (what, body) in [("null", put(body, &input.pointer, "null"))].into_iter().chain(missing) {
            let what = format!("{what} at {}", input.pointer);
            cases.push(BadRequest { what, request: self.with_body(body), status: None, must });
        }
        cases
    }

    fn must(&self, bad: &Bad, input: &Input) -> Must {
        let is_allowed = self.rule.takes_any.contains(&input.pointer.as_str()) && bad.what.starts_with("too long");
        match is_out_of_bounds(&bad.raw, &input.schema) {
            _ if is_allowed => Must::Survive,
            true => Must::Refuse,
            false => bad.must,
        }
    }

    /// Sends a case, and returns a failure message if the response is wrong.
    async fn check(&self, case: BadRequest) -> Option<String> {
        let response = match self.world.send(case.request).await {
            Ok(response) => response,
            Err(error) => return Some(format!("{}: {}: {error}", self.name(), case.what)),
        };
        let is_refused = (400..500).contains(&response.status);
        let expected = match (case.status, case.must) {
            (Some(status), _) if response.status != status => Some(format!("{status}")),
            (None, Must::Refuse) if !is_refused => Some("a refusal".to_owned()),
            _ => None,
        };
        let unexpected =
            expected.map(|expected| format!("{} instead of {expected}: {}", response.status, response.start()));
        response.violation().or(unexpected).map(|violation| format!("{}: {}: {violation}", self.name(), case.what))
    }

    /// Returns bad values for each path parameter.
    fn in_path(&self) -> Vec<BadRequest> {
        let (path, query) = self.uri.split_once('?').map_or((self.uri.as_str(), ""), |(path, query)| (path, query));
        let described: Vec<&str> = self.operation.path.split('/').collect();
        let segments: Vec<&str> = path.split('/').collect();
        let mut cases = Vec::new();
        for (index, _) in described.iter().enumerate().filter(|(_, segment)| segment.starts_with('{')) {
            let long = "x".repeat(5_000);
            let all = ["nope", "%00", "%ff", "..%2f..%2fetc", "'%20or%201=1--", &long, "-1", "%20"];
            for bad in sample(all, &self.name(), |bad| ["nope", "%00"].contains(bad)) {
                let mut changed = segments.clone();
                changed[index] = bad;
                let what = format!("{} in the path", &bad[..bad.len().min(20)]);
                let request = self.at(&format!("{}?{query}", changed.join("/")));
                cases.push(BadRequest { what, request, status: None, must: Must::Refuse });
            }
        }
        cases
    }

    fn in_query(&self) -> Vec<BadRequest> {
        let path = self.uri.split('?').next().unwrap_or_default();
        let parameters = self.operation.operation["parameters"].as_array().cloned().unwrap_or_default();
        let mut cases = Vec::new();
        for parameter in parameters.iter().filter(|parameter| parameter["in"] == "query") {
            let name = parameter["name"].as_str().expect("a name");
            let schema = resolve(&parameter["schema"], &self.operation.components);
            // The others stay as they are, so that this one alone is wrong.
            let others: Vec<&str> = self.parameters().filter(|other| !other.starts_with(&format!("{name}="))).collect();
            let mut add = |what: String, value: &str, must: Must| {
                let all: Vec<String> =
                    others.iter().map(|other| (*other).to_owned()).chain([value.to_owned()]).collect();
                let request = self.at(&format!("{path}?{}", all.join("&")));
                cases.push(BadRequest { what, request, status: None, must });
            };
            // Bounds, lengths and NUL need a check for each parameter.
            let is_needed = |(bad, _): &(String, Must)| bad == "%00" || bad.len() > 100 || bad.parse::<i64>().is_ok();
            for (bad, must) in sample(query_values(name, schema), &format!("{}{name}", self.name()), is_needed) {
                add(format!("{name}={}", &bad[..bad.len().min(20)]), &format!("{name}={bad}"), must);
            }
            let given = self.parameters().find(|other| other.starts_with(&format!("{name}=")));
            if let Some(given) = given {
                add(format!("{name} twice"), &format!("{given}&{given}"), Must::Refuse);
            }
        }
        cases
    }

    /// Returns the query parameters of the valid request.
    fn parameters(&self) -> impl Iterator<Item = &str> {
        self.uri.split_once('?').map_or("", |(_, query)| query).split('&').filter(|one| one.contains('='))
    }

    fn in_headers(&self) -> Vec<BadRequest> {
        let good = || self.at(&self.uri);
        let mut cases = Vec::new();
        let mut add = |what: &str, request: RequestBuilder, status: u16| {
            cases.push(BadRequest { what: what.to_owned(), request, status: Some(status), must: Must::Refuse });
        };
        add("too long a key", good().header("idempotency-key", "k".repeat(256)), 400);
        if self.is_exhaustive {
            for key in ["", " ", "a\tb"] {
                add("a bad key", good().header("idempotency-key", key), 400);
            }
            add("a non-ASCII key", good().header("idempotency-key", b"caf\xe9".as_slice()), 400);
            add("two keys", good().header("idempotency-key", "one").header("idempotency-key", "two"), 400);
        }
        cases
    }
}

fn query_values(name: &str, schema: &Value) -> Vec<(String, Must)> {
    let always = |values: &[&str]| values.iter().map(|value| ((*value).to_owned(), Must::Refuse)).collect::<Vec<_>>();
    if name == "cursor" {
        return always(&["!", "e30", "%00", "bnVsbA", "WzFd", "W10", "eyJhIjoxfQ"]);
    }
    match (kind(schema), schema["minimum"].is_number()) {
        // Any number of pixels is rounded to a size that exists.
        (Kind::Integer, true) if name == "size" => always(&["-1", "abc", "1.5", "1e3", "", "%00", "4294967296"]),
        (Kind::Integer, true) => {
            let too_large = (schema["maximum"].as_i64().unwrap_or(100) + 1).to_string();
            let too_small = (schema["minimum"].as_i64().unwrap_or(1) - 1).to_string();
            always(&["-1", &too_small, "abc", "1.5", "1e3", "", "%00", "99999999999999999999", &too_large])
        }
        (Kind::Integer, false) => always(&["abc", "1.5", "1e3", "%00", "99999999999999999999999"]),
        (Kind::Boolean, _) => always(&["maybe", "1", "%00", "TRUE!"]),
        (Kind::Formatted, _) => always(&["nope", "%00", "'%20or%201=1--", "%ff"]),
        _ => {
            let long = "x".repeat(20_000);
            let odd = ["%00", "%ff%fe", "'%20or%201=1--", "%E2%80%AE", "%25%5f", "", long.as_str()];
            odd.into_iter().map(|value| (value.to_owned(), Must::Survive)).collect()
        }
    }
}

/// Returns every field in the schema whose parent is present in the sample body.
fn inputs(schema: &Value, components: &Value, body: &Value, at: &str) -> Vec<Input> {
    let required: Vec<&str> = schema["required"].as_array().into_iter().flatten().filter_map(Value::as_str).collect();
    let mut found = Vec::new();
    for (name, property) in schema["properties"].as_object().into_iter().flatten() {
        let (pointer, property) = (format!("{at}/{name}"), resolve(property, components));
        if let Some(value) = body.get(name).filter(|_| property["properties"].is_object()) {
            found.extend(inputs(property, components, value, &pointer));
        }
        let is_required = required.contains(&name.as_str());
        found.push(Input { pointer, schema: property.clone(), is_required });
    }
    found
}

fn kind(schema: &Value) -> Kind {
    let types: Vec<&str> = match &schema["type"] {
        Value::String(one) => vec![one],
        Value::Array(several) => several.iter().filter_map(Value::as_str).collect(),
        _ => Vec::new(),
    };
    let is_formatted =
        schema["enum"].is_array() || ["uuid", "date", "date-time"].iter().any(|format| schema["format"] == *format);
    match types.iter().find(|one| **one != "null") {
        Some(&"string") if is_formatted => Kind::Formatted,
        Some(&"string") => Kind::Text,
        Some(&"integer") => Kind::Integer,
        Some(&"boolean") => Kind::Boolean,
        Some(&"array") => Kind::List,
        _ => Kind::Object,
    }
}

/// Whether the schema's own bounds forbid the value.
fn is_out_of_bounds(raw: &str, schema: &Value) -> bool {
    let Ok(value) = serde_json::from_str::<Value>(raw) else { return true };
    if let Some(number) = value.as_i64() {
        let is_small = schema["format"] == "int32" && i32::try_from(number).is_err();
        let below = schema["minimum"].as_i64().is_some_and(|minimum| number < minimum);
        return is_small || below || schema["maximum"].as_i64().is_some_and(|maximum| number > maximum);
    }
    value.as_str().is_some_and(|text| {
        let length = text.chars().count() as u64;
        schema["minLength"].as_u64().is_some_and(|least| length < least)
            || schema["maxLength"].as_u64().is_some_and(|most| length > most)
    })
}

#[tokio::test]
async fn every_operation_handles_invalid_input_safely() {
    let (log, file) = Log::new();
    let world = World::with(&[("RUST_LOG", "debug")], Some(file)).await;
    let (operations, rules) = (openapi::operations(&world).await, rules());
    let (mut targets, mut covered_services) = (Vec::new(), BTreeSet::new());
    for operation in &operations {
        // An operation without a rule fails another test.
        let Some(rule) = rules.iter().find(|rule| rule.describes(operation)) else { continue };
        // All services share the code of these operations.
        if rule.service == "*" && operation.service != OPERATED {
            continue;
        }
        let is_exhaustive = rule.body.is_some() && covered_services.insert(operation.service);
        targets.push(Target { is_exhaustive, ..Target::new(&world, operation, rule).await });
    }
    let (mut failures, mut sent) = (Vec::new(), 0);
    // All fixtures exist by now, so the test waits for an idle shop only once.
    let before = State::when_idle(&world).await;
    for target in &targets {
        for case in target.cases(Must::Refuse) {
            sent += 1;
            failures.extend(target.check(case).await);
        }
    }
    failures.extend(before.unexpected_changes(&world, "refused requests").await);
    for target in &targets {
        for case in target.cases(Must::Survive) {
            sent += 1;
            failures.extend(target.check(case).await);
        }
    }
    failures.extend(wrong_methods(&world, &operations).await);
    failures.extend(log.violations(&MARKERS));
    assert!(failures.is_empty(), "{} of {sent} requests failed:\n{}", failures.len(), failures.join("\n"));
    assert!(sent > 2_000, "only {sent} bad requests were made");
}

/// An unsupported method must get 405 with an `Allow` header.
async fn wrong_methods(world: &World, operations: &[Operation]) -> Vec<String> {
    let mut failures = Vec::new();
    let mut seen = BTreeSet::new();
    for operation in operations.iter().filter(|operation| seen.insert((operation.service, operation.path.clone()))) {
        let path = operation.path.replace(['{', '}'], "");
        let is_accepted = |method: &Method| {
            let of_service = operations.iter().filter(|one| one.service == operation.service);
            of_service.clone().any(|one| one.method == *method && fits(&one.path, &path))
        };
        let mut wrong = vec![Method::GET, Method::POST, Method::PUT, Method::PATCH, Method::DELETE];
        wrong.retain(|method| !is_accepted(method));
        let first = wrong.first().cloned();
        for method in sample(wrong, &path, |method| Some(method) == first.as_ref()) {
            let violation = match world.send(world.request(operation.service, method.clone(), &path)).await {
                Ok(response) if response.status != 405 || response.header("allow").is_empty() => {
                    Some(format!("{} {:?} {}", response.status, response.header("allow"), response.start()))
                }
                Ok(response) => response.violation(),
                Err(error) => Some(error),
            };
            failures.extend(violation.map(|violation| format!("{} {method} {path}: {violation}", operation.service)));
        }
    }
    failures
}

/// Whether the path matches the template.
fn fits(template: &str, path: &str) -> bool {
    let (template, path) = (template.split('/').collect::<Vec<_>>(), path.split('/').collect::<Vec<_>>());
    template.len() == path.len() && template.iter().zip(path).all(|(one, other)| one.starts_with('{') || *one == other)
}
