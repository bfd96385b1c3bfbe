//! GraphQL authorisation: requests every field, with all its subfields, as the callers that its rule distinguishes.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;
use service::{Permission, Role};

use super::callers::{Case, Who, cases};
use crate::surface::access::Outcome;
use crate::surface::fields::{CROSSINGS, FieldRule, GUARDED, OPERATED, OWNED_TYPES, PUBLIC_TYPES, STAFF_TYPES, rules};
use crate::surface::fixtures::Fixtures;
use crate::surface::graphql::{GraphqlResult, parse_result};
use crate::surface::introspection::{LARGE_DOCUMENTS, Root, Schema, innermost};
use crate::surface::state::State;
use crate::surface::{Person, World};

/// Queries that between them reach every field of [`GUARDED`] and [`CROSSINGS`]. Those fields check permissions in
/// their own resolvers, so these queries are tried with each permission.
const WITH_EACH_PERMISSION: [&str; 6] =
    ["Query.shop", "Query.product", "Query.cart", "Query.order", "Query.user", "Query.saga"];

/// An owner's resources, and the callers who may do nothing with them.
struct Guarded<'a> {
    fixtures: Fixtures<'a>,
    refused: Vec<(Case, Option<String>)>,
}

struct Check<'a> {
    world: &'a World,
    schema: &'a Schema,
    root: &'a Root,
    rule: &'a FieldRule,
    failures: Vec<String>,
}

impl<'a> Check<'a> {
    /// Returns the callers for this field. Reads are also tried as an admin, who can resolve every subfield.
    fn cases(&self) -> Vec<Case> {
        let access = &self.rule.access;
        let mut more = Vec::new();
        if self.root.kind != "mutation" {
            more.push(Case::new(Who::Admin, access.admin));
        }
        if WITH_EACH_PERMISSION.contains(&self.rule.name) {
            more.extend(Permission::ALL.map(|permission| Case::staff(access, permission)));
        }
        let mut all = cases(access);
        more.retain(|case| all.iter().all(|known| known.who != case.who));
        all.append(&mut more);
        all
    }

    /// Creates the resources that the arguments name, and the tokens of the callers who must be refused.
    async fn prepare(&self, owner: &'a Person) -> Guarded<'a> {
        let mut fixtures = Fixtures::of(self.world, OPERATED, owner);
        fixtures.fill_json(&self.rule.arguments).await;
        let mut refused = Vec::new();
        for case in self.cases().into_iter().filter(|case| case.outcome != Outcome::Done) {
            refused.push((case, case.who.token(self.world, owner).await));
        }
        Guarded { fixtures, refused }
    }

    async fn call(&self, fixtures: &mut Fixtures<'_>, token: Option<&str>) -> Result<GraphqlResult, String> {
        let arguments = fixtures.fill_json(&self.rule.arguments).await;
        let document = self.schema.document(self.root, &arguments);
        if self.root.kind == "subscription" {
            return self.world.subscribe(&document, &arguments.to_string(), token).await;
        }
        let mut request = self.world.query(&document, &arguments, token);
        if let Some(cookie) = self.rule.cookie {
            let origin = self.world.shop.url("gateway");
            request = request.header("cookie", fixtures.fill(cookie).await).header("origin", origin);
        }
        parse_result(&self.world.send(request).await?)
    }

    /// Calls as everybody who must be refused. They must see none of the owner's data.
    async fn refusals(&mut self, guarded: Guarded<'a>) {
        let Guarded { mut fixtures, refused } = guarded;
        for (case, token) in refused {
            let result = self.call(&mut fixtures, token.as_deref()).await;
            let violation = result.and_then(|result| self.verify(case, &result, &fixtures.markers()));
            self.note(case.who, violation);
        }
    }

    /// Calls as everybody who may. Each mutation is about the resources of a new owner.
    async fn successes(&mut self) {
        let permitted: Vec<Case> = self.cases().into_iter().filter(|case| case.outcome == Outcome::Done).collect();
        let per_owner = if self.root.kind == "mutation" { 1 } else { usize::MAX };
        for group in permitted.chunks(per_owner) {
            let owner = self.world.person(Role::User).await;
            let mut fixtures = Fixtures::of(self.world, OPERATED, &owner);
            for case in group {
                let token = case.who.token(self.world, &owner).await;
                let result = self.call(&mut fixtures, token.as_deref()).await;
                let violation = result.and_then(|result| self.verify(*case, &result, &[]));
                self.note(case.who, violation);
            }
        }
    }

    /// The rule must name a permission, and the description of a field for staff must name the same.
    fn declared_permission(&mut self) {
        let (access, description) = (self.rule.access, self.root.field["description"].as_str().unwrap_or_default());
        if access.lacks_permission() {
            self.failures.push(format!("{} declares no permission", self.rule.name));
        }
        if let [permission] = access.permissions.names()[..]
            && access.other == Outcome::Forbidden
            && !description.contains(permission)
        {
            self.failures.push(format!("the description of {} does not name {permission}", self.rule.name));
        }
    }

    fn note(&mut self, who: Who, judged: Result<(), String>) {
        if let Err(violation) = judged {
            self.failures.push(format!("{} by {who:?}: {violation:.700}", self.rule.name));
        }
    }

    fn verify(&self, case: Case, result: &GraphqlResult, markers: &[String]) -> Result<(), String> {
        let text = result.response.to_string();
        if let Some(marker) = markers.iter().find(|marker| text.contains(marker.as_str())) {
            return Err(format!("it shows {marker}: {text}"));
        }
        let field = self.root.field["name"].as_str().expect("a name");
        let data = result.data(field);
        let refusals = data["userErrors"].as_array().map(Vec::as_slice).unwrap_or_default();
        let is_hidden = match self.root.kind {
            "query" => data.is_null() && result.errors().is_empty(),
            "mutation" => !refusals.is_empty() && refusals.iter().all(|one| ends_as_absent(&one["code"])),
            _ => result.errors().iter().all(|error| ends_as_absent(&error["extensions"]["code"])),
        };
        let is_forbidden = result.codes() == ["FORBIDDEN"] && data.is_null();
        let outcome = if case.may_be_forbidden && is_forbidden { Outcome::Forbidden } else { case.outcome };
        // A payload with a token is resolved as the customer whom it logs in.
        let closed = self.closed_to(if data["token"].is_string() && data["user"]["role"] != "ADMIN" {
            Who::Other
        } else {
            case.who
        });
        if let Some(shown) = self.shown(&closed, innermost(&self.root.field["type"]), data) {
            return Err(format!("it shows {shown}"));
        }
        let is_as_expected = match outcome {
            Outcome::Done => !data.is_null() && refusals.is_empty() && self.only_refuses(&closed, result),
            Outcome::Nothing => self.only_refuses(&closed, result),
            Outcome::Unknown => result.codes() == ["UNAUTHENTICATED"] && data.is_null(),
            Outcome::Forbidden => is_forbidden,
            Outcome::Hidden => is_hidden,
        };
        if is_as_expected { Ok(()) } else { Err(format!("not {outcome:?}: {} {text}", result.response["errors"])) }
    }

    /// Returns the nested fields that the caller may not read.
    fn closed_to(&self, who: Who) -> Vec<&'static str> {
        let sees_others = self.rule.access.opens_to(who.permissions());
        let crossings = CROSSINGS.iter().filter(|_| sees_others);
        let is_closed = |(_, permission): &&(&str, Permission)| !who.permissions().allows(*permission);
        GUARDED.iter().chain(crossings).filter(is_closed).map(|(field, _)| *field).collect()
    }

    /// Returns one of the `closed` fields that has a value in the data of this type, if there is one.
    fn shown(&self, closed: &[&str], type_name: &str, data: &Value) -> Option<String> {
        if let Some(items) = data.as_array() {
            return items.iter().find_map(|item| self.shown(closed, type_name, item));
        }
        self.schema.fields(type_name).into_iter().find_map(|field| {
            let name = field["name"].as_str()?;
            let (value, path) = (data.get(name).filter(|value| !is_empty(value))?, format!("{type_name}.{name}"));
            if closed.contains(&path.as_str()) {
                Some(path)
            } else {
                self.shown(closed, innermost(&field["type"]), value)
            }
        })
    }

    /// Whether all errors are refusals of `closed` fields.
    fn only_refuses(&self, closed: &[&str], result: &GraphqlResult) -> bool {
        result.errors().iter().all(|error| {
            let path: Vec<&str> = error["path"].as_array().into_iter().flatten().filter_map(Value::as_str).collect();
            let is_refusal = ["UNAUTHENTICATED", "FORBIDDEN"].iter().any(|code| error["extensions"]["code"] == *code);
            is_refusal && closed.contains(&self.field_at(&path).as_str())
        })
    }

    /// `Product.stockHistory` for a path that ends there.
    fn field_at(&self, path: &[&str]) -> String {
        let mut parent = "";
        let mut field = &self.root.field;
        for name in path.iter().skip(1) {
            parent = innermost(&field["type"]);
            field = self.schema.fields(parent).into_iter().find(|field| field["name"] == *name).unwrap_or(&Value::Null);
        }
        format!("{parent}.{}", path.last().copied().unwrap_or_default())
    }
}

fn is_empty(value: &Value) -> bool {
    value.is_null() || value["edges"].as_array().is_some_and(Vec::is_empty)
}

/// Error codes for a feature or resource that this shop or caller lacks.
const ABSENT: [&str; 15] = [
    "NO_LABEL_APP",
    "NO_LOGIN_PROVIDER",
    "CONNECTIONS_RESTRICTED",
    "NOTHING_DUE",
    "INVALID_VERIFICATION_TOKEN",
    "WITHDRAWAL_FORM_DISABLED",
    "FORM_UNAVAILABLE",
    "INVALID_LINK",
    "INVALID_SETUP_TOKEN",
    "NO_DEMO",
    "NO_GUEST",
    "NO_MAIL",
    "INVALID_RESET_TOKEN",
    "TOTP_NOT_ENABLED",
    "TOTP_SETUP_NOT_BEGUN",
];

fn ends_as_absent(code: &Value) -> bool {
    code.as_str().is_some_and(|code| code.ends_with("_NOT_FOUND") || ABSENT.contains(&code))
}

#[tokio::test]
async fn every_field_enforces_its_access_rule() {
    let world = World::with(&LARGE_DOCUMENTS, None).await;
    let (schema, rules) = (Schema::of(&world).await, rules());
    let roots = schema.roots();
    let (mut checks, mut owners, mut failures) = (Vec::new(), Vec::new(), Vec::new());
    for root in &roots {
        let Some(rule) = rules.iter().find(|rule| rule.name == root.name()) else {
            failures.push(format!("{} is not described", root.name()));
            continue;
        };
        checks.push(Check { world: &world, schema: &schema, root, rule, failures: Vec::new() });
        owners.push(world.person(Role::User).await);
    }
    // Creates all fixtures first, so that the test waits for an idle shop only once.
    let mut guarded = Vec::new();
    for (check, owner) in checks.iter().zip(&owners) {
        guarded.push(check.prepare(owner).await);
    }
    let before = State::when_idle(&world).await;
    for (check, guarded) in checks.iter_mut().zip(guarded) {
        check.refusals(guarded).await;
    }
    failures.extend(before.unexpected_changes(&world, "refused calls").await);
    for mut check in checks {
        check.declared_permission();
        check.successes().await;
        failures.append(&mut check.failures);
    }
    let gone = rules.iter().filter(|rule| !roots.iter().any(|root| root.name() == rule.name));
    failures.extend(gone.map(|rule| format!("{} is described, but does not exist", rule.name)));
    failures.extend(unclassified(&schema));
    failures.extend(undeclared(&schema));
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));
}

/// Returns the types without a declared visibility, and the unguarded fields from public to private types.
fn unclassified(schema: &Schema) -> Vec<String> {
    let known: BTreeSet<&str> = [PUBLIC_TYPES, OWNED_TYPES, STAFF_TYPES].concat().into_iter().collect();
    let mut failures = Vec::new();
    for name in schema.objects().filter(|name| !name.ends_with("Payload") && !known.contains(name)) {
        failures.push(format!("the type {name} has no declared visibility"));
    }
    for name in PUBLIC_TYPES {
        for field in schema.fields(name) {
            let (target, field) =
                (innermost(&field["type"]), format!("{name}.{}", field["name"].as_str().expect("a name")));
            let is_private = OWNED_TYPES.contains(&target) || STAFF_TYPES.contains(&target);
            if is_private && !GUARDED.iter().any(|(guarded, _)| *guarded == field) {
                failures.push(format!("the public field {field} leads to {target} without a guard"));
            }
        }
    }
    failures
}

/// Returns the types whose fields for shoppers are not those in `shoppers_fields.txt`. A new field of a response type
/// reaches GraphQL by itself, so somebody has to decide who may read it.
fn undeclared(schema: &Schema) -> Vec<String> {
    let declared = include_str!("../surface/shoppers_fields.txt").lines().filter_map(|line| line.split_once(": "));
    let declared: BTreeMap<&str, BTreeSet<&str>> =
        declared.map(|(name, all)| (name, all.split(' ').collect())).collect();
    let differing = |name: &&str| {
        let fields = schema.fields(name).into_iter().filter_map(|field| field["name"].as_str());
        let open =
            fields.filter(|field| GUARDED.iter().all(|(guarded, _)| *guarded != format!("{name}.{field}"))).collect();
        let names =
            Vec::from_iter(declared.get(name).cloned().unwrap_or_default().symmetric_difference(&open).copied());
        (!names.is_empty()).then(|| format!("shoppers_fields.txt or GUARDED must say who reads {names:?} of {name}"))
    };
    [PUBLIC_TYPES, OWNED_TYPES].concat().iter().filter_map(differing).collect()
}
