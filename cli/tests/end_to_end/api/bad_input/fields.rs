//! Invalid GraphQL input: sends bad values for every argument of every field, derived from the schema.

use std::collections::HashSet;

use reqwest::Method;
use serde_json::{Value, json};
use service::Role;

use super::values::{Bad, Kind, MARKERS, Must, amounts, put, values, without};
use crate::surface::access::Outcome;
use crate::surface::fields::{FieldRule, OPERATED, rules};
use crate::surface::fixtures::Fixtures;
use crate::surface::graphql::parse_result;
use crate::surface::introspection::{LARGE_DOCUMENTS, Root, Schema, innermost};
use crate::surface::state::State;
use crate::surface::{Log, Response, World};

/// How the gateway closes a WebSocket after a malformed or oversized message.
const CLOSED: &str = "closed: 4400";
/// The size limit of a message, less the text around its variables.
const MAX_MESSAGE_BYTES: usize = 60_000;
/// Variables that are not an object are rejected before any field is resolved, so one field of each kind gets them.
const WITH_MALFORMED_VARIABLES: [&str; 3] = ["Query.product", "Mutation.addToCart", "Subscription.orderStatus"];

/// An argument or input field.
struct Input {
    pointer: String,
    kind: Kind,
    type_name: String,
    is_required: bool,
}

/// Invalid variables for a valid document.
struct BadRequest {
    what: String,
    variables: String,
    must: Must,
    /// Identifies a case that the gateway refuses by its type alone, before any resolver runs. It is sent only once.
    central: Option<String>,
}

/// A field, and a caller who may request it.
struct Target<'a> {
    world: &'a World,
    root: &'a Root,
    rule: &'a FieldRule,
    document: String,
    arguments: Value,
    inputs: Vec<Input>,
    token: String,
}

impl<'a> Target<'a> {
    async fn new(world: &'a World, schema: &Schema, root: &'a Root, rule: &'a FieldRule) -> Target<'a> {
        let owner = world.person(Role::User).await;
        let mut fixtures = Fixtures::of(world, OPERATED, &owner);
        let arguments = fixtures.fill_json(&rule.arguments).await;
        let is_owners = rule.access.owner == Outcome::Done;
        let token = if is_owners { owner.token.clone() } else { world.person(Role::Admin).await.token };
        // Some queries use their arguments only in nested fields.
        let document = if root.kind == "mutation" {
            Schema::selecting(root, &arguments, " { userErrors { code field message } }")
        } else {
            schema.document(root, &arguments)
        };
        let inputs = inputs(schema, &root.field["args"], &arguments, "");
        Target { world, root, rule, document, arguments, inputs, token }
    }

    /// Returns the cases with this required outcome.
    fn cases(&self, must: Must) -> impl Iterator<Item = BadRequest> {
        self.all_cases().into_iter().filter(move |case| case.must == must)
    }

    fn all_cases(&self) -> Vec<BadRequest> {
        let mut cases = Vec::new();
        for input in &self.inputs {
            // A percentage or rate may have more digits than money.
            let is_ratio =
                ["percent", "percentoff", "rate"].iter().any(|end| input.pointer.to_lowercase().ends_with(end));
            let is_amount = input.type_name == "Decimal" && !is_ratio;
            let field = format!("{}{}", self.rule.name, input.pointer);
            let bad = values(input.kind, &field).into_iter().chain(is_amount.then(amounts).into_iter().flatten());
            cases.extend(bad.map(|bad| self.case(input, &bad)));
            let must = if input.is_required { Must::Refuse } else { Must::Survive };
            let what = |what: &str| format!("{what} at {}", input.pointer);
            // Leaving out an input that the valid request lacks would only repeat that request.
            let missing =
                self.arguments.pointer(&input.pointer).map(|_| ("nothing", without(&self.arguments, &input.pointer)));
            for (value, variables) in
                [("null", put(&self.arguments, &input.pointer, "null"))].into_iter().chain(missing)
            {
                let is_central = input.is_required && !testkit::is_exhaustive();
                let central = is_central.then(|| format!("{value} as {} in a {}", input.type_name, self.root.kind));
                cases.push(BadRequest { what: what(value), variables, must, central });
            }
        }
        if !WITH_MALFORMED_VARIABLES.contains(&self.rule.name) {
            return cases;
        }
        for (what, variables) in [("a list", "[]"), ("a text", "\"x\""), ("nesting", &"[".repeat(100_000))] {
            cases.push(BadRequest {
                what: format!("{what} as variables"),
                variables: variables.to_owned(),
                must: Must::Refuse,
                central: None,
            });
        }
        cases
    }

    fn case(&self, input: &Input, bad: &Bad) -> BadRequest {
        // GraphQL coerces a number to an id, and a single value to a list.
        let is_coerced = (input.type_name == "ID" && bad.what == "a number") || input.kind == Kind::List;
        let is_search_term = self.root.kind == "query" && bad.raw.starts_with('"');
        let non_fatal_inputs = self.rule.non_fatal_inputs.contains(&input.pointer.as_str());
        let must = if is_coerced || is_search_term || non_fatal_inputs { Must::Survive } else { bad.must };
        let what = format!("{} at {}", bad.what, input.pointer);
        let central = (bad.is_ill_typed && must == Must::Refuse)
            .then(|| format!("{} as {} in a {}", bad.what, input.type_name, self.root.kind));
        BadRequest { what, variables: put(&self.arguments, &input.pointer, &bad.raw), must, central }
    }

    /// Sends a case, and returns a failure message if the response is wrong.
    async fn check(&self, case: &BadRequest) -> Option<String> {
        let violation = match self.root.kind {
            "subscription" => self.check_over_websocket(case).await,
            _ => self.check_over_http(case).await,
        };
        violation.map(|violation| format!("{}: {}: {violation}", self.root.name(), case.what))
    }

    /// The gateway may close the WebSocket if the message is malformed or too long.
    async fn check_over_websocket(&self, case: &BadRequest) -> Option<String> {
        match self.world.subscribe(&self.document, &case.variables, Some(&self.token)).await {
            Ok(live) => {
                let is_accepted = case.must == Must::Refuse && live.errors().is_empty();
                live.violation().or_else(|| is_accepted.then(|| format!("was accepted: {}", live.response)))
            }
            Err(ending) => {
                let is_no_message = serde_json::from_str::<Value>(&case.variables).is_err();
                let may_close = is_no_message || case.variables.len() > MAX_MESSAGE_BYTES;
                (!may_close || ending != CLOSED).then_some(ending)
            }
        }
    }

    async fn check_over_http(&self, case: &BadRequest) -> Option<String> {
        let body = format!("{{\"query\": {}, \"variables\": {}}}", json!(self.document), case.variables);
        let request = self.world.request("gateway", Method::POST, "/graphql").bearer_auth(&self.token);
        let response = match self.world.send(request.header("content-type", "application/json").body(body)).await {
            Ok(response) => response,
            Err(error) => return Some(error),
        };
        let is_refused = self.is_refused(&response);
        match (response.status, parse_result(&response)) {
            (400.., _) => response.common_violation(),
            (_, Err(violation)) => Some(violation),
            (_, Ok(_)) if case.must == Must::Refuse && !is_refused => {
                Some(format!("was accepted: {}", response.start()))
            }
            (_, Ok(_)) => None,
        }
    }

    fn is_refused(&self, response: &Response) -> bool {
        let data = &response.json["data"][self.root.field["name"].as_str().expect("a name")];
        let has_user_errors = data["userErrors"].as_array().is_some_and(|errors| !errors.is_empty());
        response.status >= 400 || response.json["errors"].is_array() || data.is_null() || has_user_errors
    }
}

/// Returns every input in the schema whose parent is present in the sample arguments.
fn inputs(schema: &Schema, described: &Value, good: &Value, at: &str) -> Vec<Input> {
    let mut found = Vec::new();
    for one in described.as_array().into_iter().flatten() {
        let name = one["name"].as_str().expect("a name");
        // A document declares only the variables that it is given.
        if at.is_empty() && good.get(name).is_none() {
            continue;
        }
        let (pointer, type_name) = (format!("{at}/{name}"), innermost(&one["type"]).to_owned());
        let fields = &schema.named(&type_name)["inputFields"];
        if let Some(good) = good.get(name).filter(|good| good.is_object() && fields.is_array()) {
            found.extend(inputs(schema, fields, good, &pointer));
        }
        let is_required = one["type"]["kind"] == "NON_NULL" && one["defaultValue"].is_null();
        found.push(Input { pointer, kind: kind(&one["type"]), type_name, is_required });
    }
    found
}

fn kind(type_: &Value) -> Kind {
    match (type_["kind"].as_str(), type_["name"].as_str()) {
        (Some("NON_NULL"), _) => kind(&type_["ofType"]),
        (Some("LIST"), _) => Kind::List,
        (_, Some("String")) => Kind::Text,
        (_, Some("Int")) => Kind::Integer,
        (_, Some("Boolean")) => Kind::Boolean,
        (Some("INPUT_OBJECT"), _) => Kind::Object,
        _ => Kind::Formatted,
    }
}

#[tokio::test]
async fn every_field_handles_invalid_input_safely() {
    let (log, file) = Log::new();
    let world = World::with(&[&LARGE_DOCUMENTS[..], &[("RUST_LOG", "debug")]].concat(), Some(file)).await;
    let (schema, rules) = (Schema::of(&world).await, rules());
    let (roots, mut targets) = (schema.roots(), Vec::new());
    for root in &roots {
        // A field without a rule fails another test.
        if let Some(rule) = rules.iter().find(|rule| rule.name == root.name()) {
            targets.push(Target::new(&world, &schema, root, rule).await);
        }
    }
    let (mut failures, mut sent, mut seen) = (Vec::new(), 0, HashSet::new());
    // All fixtures exist by now, so the test waits for an idle shop only once.
    let before = State::when_idle(&world).await;
    for target in &targets {
        for case in target.cases(Must::Refuse).filter(|case| case.central.clone().is_none_or(|key| seen.insert(key))) {
            sent += 1;
            failures.extend(target.check(&case).await);
        }
    }
    failures.extend(before.unexpected_changes(&world, "refused requests").await);
    for target in &targets {
        for case in target.cases(Must::Survive) {
            sent += 1;
            failures.extend(target.check(&case).await);
        }
    }
    failures.extend(log.violations(&MARKERS));
    assert!(failures.is_empty(), "{} of {sent} requests failed:\n{}", failures.len(), failures.join("\n"));
    assert!(sent > 1_000, "only {sent} bad requests were made");
}
