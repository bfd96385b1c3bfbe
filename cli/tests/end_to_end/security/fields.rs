//! GraphQL authorisation: requests every field, with all its subfields, as the callers that its rule distinguishes.

use std::collections::BTreeSet;

use serde_json::Value;
use service::{Permission, Role};

use super::callers::{Case, Who, cases};
use crate::surface::access::Outcome;
use crate::surface::fields::{
    CROSSINGS, FieldRule, GUARDED, OPERATED, OPERATORS_TYPES, OWNED_TYPES, PUBLIC_TYPES, rules,
};
use crate::surface::graphql::{Yield, yielded};
use crate::surface::introspection::{Root, Schema, innermost};
use crate::surface::state::State;
use crate::surface::things::Things;
use crate::surface::{Person, World};

/// Queries that between them reach every field of [`GUARDED`] and [`CROSSINGS`]. Those fields check permissions in their
/// own resolvers, so these queries are tried with each permission.
const WITH_EACH_PERMISSION: [&str; 6] =
    ["Query.shop", "Query.product", "Query.cart", "Query.order", "Query.user", "Query.saga"];

/// An owner's resources, and the callers who may do nothing with them.
struct Guarded<'a> {
    things: Things<'a>,
    refused: Vec<(Case, Option<String>)>,
}

struct Trial<'a> {
    world: &'a World,
    schema: &'a Schema,
    root: &'a Root,
    rule: &'a FieldRule,
    wrong: Vec<String>,
}

impl<'a> Trial<'a> {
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
        let mut things = Things::of(self.world, OPERATED, owner);
        things.fill_json(&self.rule.arguments).await;
        let mut refused = Vec::new();
        for case in self.cases().into_iter().filter(|case| case.outcome != Outcome::Done) {
            refused.push((case, case.who.token(self.world, owner).await));
        }
        Guarded { things, refused }
    }

    async fn ask(&self, things: &mut Things<'_>, token: Option<&str>) -> Result<Yield, String> {
        let arguments = things.fill_json(&self.rule.arguments).await;
        let document = self.schema.document(self.root, &arguments);
        if self.root.kind == "subscription" {
            return self.world.subscribe(&document, &arguments.to_string(), token).await;
        }
        let mut request = self.world.query(&document, &arguments, token);
        if let Some(cookie) = self.rule.cookie {
            let origin = self.world.shop.url("gateway");
            request = request.header("cookie", things.fill(cookie).await).header("origin", origin);
        }
        yielded(&self.world.send(request).await?)
    }

    /// Calls as everybody who must be refused. They must see none of the owner's data.
    async fn refusals(&mut self, guarded: Guarded<'a>) {
        let Guarded { mut things, refused } = guarded;
        for (case, token) in refused {
            let yielded = self.ask(&mut things, token.as_deref()).await;
            let complaint = yielded.and_then(|yielded| self.judge(case, &yielded, &things.markers()));
            self.note(case.who, complaint);
        }
    }

    /// Calls as everybody who may. Each mutation is about the resources of a new owner.
    async fn successes(&mut self) {
        let permitted: Vec<Case> = self.cases().into_iter().filter(|case| case.outcome == Outcome::Done).collect();
        let per_owner = if self.root.kind == "mutation" { 1 } else { usize::MAX };
        for group in permitted.chunks(per_owner) {
            let owner = self.world.person(Role::User).await;
            let mut things = Things::of(self.world, OPERATED, &owner);
            for case in group {
                let token = case.who.token(self.world, &owner).await;
                let yielded = self.ask(&mut things, token.as_deref()).await;
                let complaint = yielded.and_then(|yielded| self.judge(*case, &yielded, &[]));
                self.note(case.who, complaint);
            }
        }
    }

    /// The rule must name a permission, and the description of a field for staff must name the same.
    fn declared_permission(&mut self) {
        let (access, description) = (self.rule.access, self.root.field["description"].as_str().unwrap_or_default());
        if access.lacks_permission() {
            self.wrong.push(format!("{} declares no permission", self.rule.name));
        }
        if let [permission] = access.permissions.names()[..]
            && access.other == Outcome::Forbidden
            && !description.contains(permission)
        {
            self.wrong.push(format!("the description of {} does not name {permission}", self.rule.name));
        }
    }

    fn note(&mut self, who: Who, judged: Result<(), String>) {
        if let Err(complaint) = judged {
            self.wrong.push(format!("{} by {who:?}: {complaint:.700}", self.rule.name));
        }
    }

    fn judge(&self, case: Case, yielded: &Yield, markers: &[String]) -> Result<(), String> {
        let text = yielded.answer.to_string();
        if let Some(marker) = markers.iter().find(|marker| text.contains(marker.as_str())) {
            return Err(format!("it shows {marker}: {text}"));
        }
        let field = self.root.field["name"].as_str().expect("a name");
        let data = yielded.data(field);
        let refusals = data["userErrors"].as_array().map(Vec::as_slice).unwrap_or_default();
        let is_hidden = match self.root.kind {
            "query" => data.is_null() && yielded.errors().is_empty(),
            "mutation" => !refusals.is_empty() && refusals.iter().all(|one| ends_as_absent(&one["code"])),
            _ => yielded.errors().iter().all(|error| ends_as_absent(&error["extensions"]["code"])),
        };
        let is_forbidden = yielded.codes() == ["FORBIDDEN"] && data.is_null();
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
            Outcome::Done => !data.is_null() && refusals.is_empty() && self.only_refuses(&closed, yielded),
            Outcome::Nothing => self.only_refuses(&closed, yielded),
            Outcome::Unknown => yielded.codes() == ["UNAUTHENTICATED"] && data.is_null(),
            Outcome::Forbidden => is_forbidden,
            Outcome::Hidden => is_hidden,
        };
        if is_as_expected { Ok(()) } else { Err(format!("not {outcome:?}: {} {text}", yielded.answer["errors"])) }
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
    fn only_refuses(&self, closed: &[&str], yielded: &Yield) -> bool {
        yielded.errors().iter().all(|error| {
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

/// What this shop or this caller has not got at all.
const ABSENT: [&str; 8] = [
    "WITHDRAWAL_FORM_DISABLED",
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
async fn every_field_shows_and_changes_only_what_the_caller_may() {
    let world = World::open().await;
    let (schema, rules) = (Schema::of(&world).await, rules());
    let roots = schema.roots();
    let (mut trials, mut owners, mut wrong) = (Vec::new(), Vec::new(), Vec::new());
    for root in &roots {
        let Some(rule) = rules.iter().find(|rule| rule.name == root.name()) else {
            wrong.push(format!("{} is not described", root.name()));
            continue;
        };
        trials.push(Trial { world: &world, schema: &schema, root, rule, wrong: Vec::new() });
        owners.push(world.person(Role::User).await);
    }
    // Everything is made beforehand, so that rest is waited for once.
    let mut guarded = Vec::new();
    for (trial, owner) in trials.iter().zip(&owners) {
        guarded.push(trial.prepare(owner).await);
    }
    let before = State::at_rest(&world).await;
    for (trial, guarded) in trials.iter_mut().zip(guarded) {
        trial.refusals(guarded).await;
    }
    wrong.extend(before.unexpected_changes(&world, "refused calls").await);
    for mut trial in trials {
        trial.declared_permission();
        trial.successes().await;
        wrong.append(&mut trial.wrong);
    }
    let gone = rules.iter().filter(|rule| !roots.iter().any(|root| root.name() == rule.name));
    wrong.extend(gone.map(|rule| format!("{} is described, but does not exist", rule.name)));
    wrong.extend(unclassified(&schema));
    assert!(wrong.is_empty(), "{} surprises:\n{}", wrong.len(), wrong.join("\n"));
}

/// Types of which nobody has said who may see them, and ways from public types to others that nobody guards.
fn unclassified(schema: &Schema) -> Vec<String> {
    let known: BTreeSet<&str> = [PUBLIC_TYPES, OWNED_TYPES, OPERATORS_TYPES].concat().into_iter().collect();
    let mut wrong = Vec::new();
    for name in schema.objects().filter(|name| !name.ends_with("Payload") && !known.contains(name)) {
        wrong.push(format!("of the type {name} nobody has said who may see it"));
    }
    for name in PUBLIC_TYPES {
        for field in schema.fields(name) {
            let (target, field) =
                (innermost(&field["type"]), format!("{name}.{}", field["name"].as_str().expect("a name")));
            let is_private = OWNED_TYPES.contains(&target) || OPERATORS_TYPES.contains(&target);
            if is_private && !GUARDED.iter().any(|(guarded, _)| *guarded == field) {
                wrong.push(format!("{field} leads from everybody to {target}, unguarded"));
            }
        }
    }
    wrong
}
