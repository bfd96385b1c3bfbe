//! REST authorisation: calls every operation as the callers that its rule distinguishes. Also checks that the OpenAPI
//! documents state the same access.

use reqwest::{Method, RequestBuilder};
use serde_json::{Value, json};
use service::{Permissions, Role};

use super::callers::{Case, Who, cases};
use crate::surface::access::Outcome;
use crate::surface::fixtures::Fixtures;
use crate::surface::openapi::{self, Operation};
use crate::surface::operations::{Rule, file_rules, rules};
use crate::surface::state::State;
use crate::surface::{Person, Response, World};

/// A request for an owner's resources, without a token.
struct Call {
    service: &'static str,
    method: Method,
    uri: String,
    body: Option<Value>,
    upload: Option<(&'static str, &'static [u8])>,
    headers: &'static [(&'static str, &'static str)],
    status: u16,
    markers: Vec<String>,
}

impl Call {
    async fn about(world: &World, operation: &Operation, rule: &Rule, owner: &Person) -> Call {
        let mut fixtures = Fixtures::of(world, operation.service, owner);
        let uri = fixtures.fill(rule.uri).await;
        let body = match &rule.body {
            Some(body) => Some(fixtures.fill_json(body).await),
            None => None,
        };
        let Rule { method, upload, headers, status, .. } = rule.clone();
        Call { service: operation.service, method, uri, body, upload, headers, status, markers: fixtures.markers() }
    }

    /// Returns the request with its sample body.
    fn full_request(&self, world: &World) -> RequestBuilder {
        let request = self.request(world);
        match (&self.body, self.upload) {
            (Some(body), _) => request.json(body),
            (None, Some((content_type, bytes))) => request.header("content-type", content_type).body(bytes),
            (None, None) => request,
        }
    }

    /// Returns the request without a body.
    fn request(&self, world: &World) -> RequestBuilder {
        let request = world.request(self.service, self.method.clone(), &self.uri);
        self.headers.iter().fold(request, |request, (name, value)| request.header(*name, *value))
    }
}

fn with_token(request: RequestBuilder, token: Option<&str>) -> RequestBuilder {
    token.into_iter().fold(request, |request, token| request.bearer_auth(token))
}

/// Returns a failure message if the response is not the expected one.
fn verify(case: Case, call: &Call, response: &Response) -> Option<String> {
    let outcome = if case.may_be_forbidden && response.status == 403 { Outcome::Forbidden } else { case.outcome };
    let expected = match outcome {
        Outcome::Done | Outcome::Nothing => call.status,
        Outcome::Unknown => 401,
        Outcome::Forbidden => 403,
        Outcome::Hidden => 404,
    };
    if response.status != expected {
        return Some(format!("{} instead of {expected}: {}", response.status, response.start()));
    }
    let shown = response.shows(call.markers.iter().map(String::as_str)).filter(|_| outcome != Outcome::Done);
    response.violation().or_else(|| shown.map(|marker| format!("it shows {marker}: {}", response.start())))
}

struct Check<'a> {
    world: &'a World,
    operation: &'a Operation,
    rule: &'a Rule,
    /// The request that the refused callers send.
    call: Call,
    refused: Vec<(Case, Option<String>)>,
    failures: Vec<String>,
}

impl<'a> Check<'a> {
    async fn new(world: &'a World, operation: &'a Operation, rule: &'a Rule) -> Check<'a> {
        let owner = world.person(Role::User).await;
        let call = Call::about(world, operation, rule, &owner).await;
        let mut refused = Vec::new();
        for case in cases(&rule.access).into_iter().filter(|case| case.outcome != Outcome::Done) {
            refused.push((case, case.who.token(world, &owner).await));
        }
        Check { world, operation, rule, call, refused, failures: Vec::new() }
    }

    fn note(&mut self, who: Who, violation: Option<String>) {
        let Operation { service, method, path, .. } = self.operation;
        self.failures.extend(violation.map(|violation| format!("{service} {method} {path} by {who:?}: {violation}")));
    }

    /// Compares the documented access with the rule, which the other checks compare with the service. The rule does not
    /// say whether a public operation reads a token, so an invalid one is sent to find out.
    async fn documented_access(&mut self) {
        let Operation { service, method, path, operation, .. } = self.operation;
        let access = self.rule.access;
        let request = self.call.request(self.world).bearer_auth("invalid");
        let reads_token = self.world.send(request).await.expect("a response").status == 401;
        let security = match (access.anonymous, reads_token) {
            (Outcome::Unknown, _) => json!([{"bearer": []}]),
            (_, true) => json!([{}, {"bearer": []}]),
            (_, false) => json!([]),
        };
        if operation["security"] != security {
            self.failures
                .push(format!("{service} {method} {path} documents {}, not {security}", operation["security"]));
        }
        let is_for_staff = access.other == Outcome::Forbidden;
        let may_forbid = self.refused.iter().any(|(case, _)| case.outcome == Outcome::Forbidden);
        if (is_for_staff || may_forbid) && !operation["responses"]["403"].is_object() {
            self.failures.push(format!("{service} {method} {path}: 403 is not documented"));
        }
        let documented: Permissions = serde_json::from_value(operation["x-permissions"].clone()).unwrap_or_default();
        // A handler that checks ownership as well need not document its permission, but may not name another.
        if (is_for_staff || !documented.is_empty()) && documented != access.permissions {
            self.failures
                .push(format!("{service} {method} {path} documents {documented:?}, not {:?}", access.permissions));
        }
        if access.lacks_permission() {
            self.failures.push(format!("{service} {method} {path} declares no permission"));
        }
    }

    /// Calls as everybody who must be refused. A 401 or 403 must come before the body is parsed.
    async fn refusals(&mut self) {
        for (case, token) in std::mem::take(&mut self.refused) {
            let request = with_token(self.call.full_request(self.world), token.as_deref());
            let violation = self.violation(case, &self.call, request).await;
            self.note(case.who, violation);
            let is_refused_early = matches!(case.outcome, Outcome::Unknown | Outcome::Forbidden);
            if self.call.body.is_some() && is_refused_early && !matches!(case.who, Who::Key(_)) {
                let request = with_token(self.call.request(self.world), token.as_deref());
                let nonsense = request.header("content-type", "application/json").body("{");
                let violation = self.violation(case, &self.call, nonsense).await;
                self.note(case.who, violation);
            }
        }
    }

    /// Calls as everybody who may. Each call that can change something is about the resources of a new owner.
    async fn successes(&mut self) {
        let mut reusable = None;
        for case in cases(&self.rule.access).into_iter().filter(|case| case.outcome == Outcome::Done) {
            let (owner, call) = match reusable.take() {
                Some(made) => made,
                None => {
                    let owner = self.world.person(Role::User).await;
                    let call = Call::about(self.world, self.operation, self.rule, &owner).await;
                    (owner, call)
                }
            };
            let token = case.who.token(self.world, &owner).await;
            let request = with_token(call.full_request(self.world), token.as_deref());
            let violation = self.violation(case, &call, request).await;
            self.note(case.who, violation);
            reusable = (call.method == Method::GET).then_some((owner, call));
        }
    }

    async fn violation(&self, case: Case, call: &Call, request: RequestBuilder) -> Option<String> {
        match self.world.send(request).await {
            Ok(response) => verify(case, call, &response),
            Err(error) => Some(error),
        }
    }
}

#[tokio::test]
async fn every_operation_enforces_and_documents_its_access_rule() {
    let world = World::open().await;
    let operations = [openapi::operations(&world).await, openapi::file_routes(&world).await].concat();
    let rules = [rules(), file_rules()].concat();
    let (mut checks, mut failures) = (Vec::new(), Vec::new());
    for operation in &operations {
        let Some(rule) = rules.iter().find(|rule| rule.describes(operation)) else {
            failures.push(format!("{} {} {} is not described", operation.service, operation.method, operation.path));
            continue;
        };
        checks.push(Check::new(&world, operation, rule).await);
    }
    // All fixtures exist by now, so the test waits for an idle shop only once.
    let before = State::when_idle(&world).await;
    for check in &mut checks {
        check.documented_access().await;
        check.refusals().await;
    }
    failures.extend(before.unexpected_changes(&world, "refused calls").await);
    for mut check in checks {
        check.successes().await;
        failures.append(&mut check.failures);
    }
    for rule in rules.iter().filter(|rule| !operations.iter().any(|operation| rule.describes(operation))) {
        failures.push(format!("{} {} {} is described, but does not exist", rule.service, rule.method, rule.path));
    }
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));
}
