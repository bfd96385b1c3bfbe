//! HTTP requests that can be repeated byte for byte.

use reqwest::Method;
use reqwest::header::HeaderMap;
use serde_json::{Value, json};
use service::Role;

use crate::surface::access::Outcome;
use crate::surface::fixtures::Fixtures;
use crate::surface::openapi::Operation;
use crate::surface::operations::Rule;
use crate::surface::{Person, Response, World};

/// Body fields that stay valid with one more character.
const FREE: [&str; 20] = [
    "phone",
    "description",
    "value",
    "comment",
    "message",
    "text",
    "tax_class",
    "code",
    "note",
    "title",
    "city",
    "email",
    "reason",
    "username",
    "password",
    "new_password",
    "name",
    "full_name",
    "refresh_token",
    "carrier",
];

/// Headers that differ between otherwise identical responses.
const VARYING_HEADERS: [&str; 2] = ["date", "x-correlation-id"];

/// A request with its token and key.
#[derive(Debug, Clone)]
pub struct Request {
    pub service: &'static str,
    pub method: Method,
    pub uri: String,
    pub body: Body,
    pub headers: &'static [(&'static str, &'static str)],
    /// Bearer token; `None` for an anonymous request.
    pub token: Option<String>,
    pub key: String,
}

/// A request body.
#[derive(Debug, Clone)]
pub enum Body {
    None,
    Json(Value),
    Upload(&'static str, Vec<u8>),
}

impl Request {
    /// Builds a valid request for this owner's resources, from an authorised caller.
    pub async fn good(world: &World, operation: &Operation, rule: &Rule, owner: &Person, key: &str) -> Request {
        let mut fixtures = Fixtures::of(world, operation.service, owner);
        let uri = fixtures.fill(rule.uri).await;
        let body = match (&rule.body, rule.upload) {
            (Some(body), _) => Body::Json(fixtures.fill_json(body).await),
            (None, Some((content_type, bytes))) => Body::Upload(content_type, bytes.to_vec()),
            (None, None) => Body::None,
        };
        let is_owners = rule.access.owner == Outcome::Done;
        let token = if is_owners { owner.token.clone() } else { world.person(Role::Admin).await.token };
        let (method, headers) = (rule.method.clone(), rule.headers);
        Request { service: operation.service, method, uri, body, headers, token: Some(token), key: key.to_owned() }
    }

    /// Returns a label such as `orders POST /orders`.
    pub fn name(&self) -> String {
        format!("{} {} {}", self.service, self.method, self.uri)
    }

    pub async fn send(&self, world: &World) -> Result<Response, String> {
        let mut request =
            world.request(self.service, self.method.clone(), &self.uri).header("idempotency-key", &self.key);
        for (name, value) in self.headers {
            request = request.header(*name, *value);
        }
        if let Some(token) = &self.token {
            request = request.bearer_auth(token);
        }
        let request = match &self.body {
            Body::None => request,
            Body::Json(body) => request.json(body),
            Body::Upload(content_type, bytes) => request.header("content-type", *content_type).body(bytes.clone()),
        };
        world.send(request).await
    }

    /// Returns a different valid request, or `None` if the operation has no input to vary.
    pub fn with_other_input(&self) -> Option<Request> {
        let mut other = self.clone();
        match &mut other.body {
            Body::Json(body) => assert!(vary(body), "nothing can be changed in {body}"),
            Body::Upload(_, bytes) => bytes.push(b'x'),
            // The resource with the other id need not exist.
            Body::None => other.uri = self.with_another_id()?,
        }
        Some(other)
    }

    fn with_another_id(&self) -> Option<String> {
        let is_id = |segment: &&str| uuid::Uuid::parse_str(segment).is_ok();
        let id = self.uri.split('/').find(is_id)?;
        Some(self.uri.replace(id, &uuid::Uuid::now_v7().to_string()))
    }
}

/// Changes one value of a body so that it stays valid.
fn vary(body: &mut Value) -> bool {
    let Value::Object(members) = body else { return false };
    if members.contains_key("ids") || members.contains_key("all") {
        members.insert("dry_run".to_owned(), json!(true));
        return true;
    }
    let is_alone = members.len() == 1;
    members.iter_mut().any(|(name, value)| match value {
        Value::String(text) if FREE.contains(&name.as_str()) || (name == "to" && text.starts_with('/')) => {
            text.push('x');
            true
        }
        Value::String(id) if name == "role_id" || name == "group_id" => {
            *id = uuid::Uuid::now_v7().to_string();
            true
        }
        Value::String(code) if is_alone && name == "country_code" => {
            "FR".clone_into(code);
            true
        }
        Value::String(font) if name == "content_base64" => {
            font.pop();
            font.push('B');
            true
        }
        Value::String(id) if name == "vat_id" => {
            id.push(' ');
            true
        }
        Value::String(role) if name == "role" => {
            "user".clone_into(role);
            true
        }
        Value::String(method) if method == "paid" => {
            "hosted".clone_into(method);
            true
        }
        Value::Bool(flag)
            if ["tax_included", "reset_stock", "refund_shipping", "restock", "draft", "notify_customer", "consent"]
                .contains(&name.as_str()) =>
        {
            *flag = !*flag;
            true
        }
        Value::Number(number) => {
            *value = json!(number.as_i64().unwrap_or_default() + 1);
            true
        }
        Value::Object(_) => vary(value),
        Value::Array(list) if name == "changes" && list.len() > 1 => list.pop().is_some(),
        Value::Array(list) if ["orders", "metadata", "components", "items"].contains(&name.as_str()) => {
            list.iter_mut().any(vary)
        }
        Value::Array(list) if name == "sources" || list.iter().any(|one| one["link"].is_object()) => {
            list.pop().is_some()
        }
        Value::Array(ids) if name == "user_ids" || name == "add" => ids.pop().is_some(),
        _ => false,
    })
}

/// Describes how two responses differ, or returns `None` if they match.
pub fn difference(first: &Response, again: &Response) -> Option<String> {
    if (first.status, &first.text) != (again.status, &again.text) {
        let (before, now) = (first.start(), again.start());
        return Some(format!("first {} {before}\n    then {} {now}", first.status, again.status));
    }
    let (first, again) = (stable_headers(&first.headers), stable_headers(&again.headers));
    (first != again).then(|| format!("first {first:?}\n    then {again:?}"))
}

fn stable_headers(headers: &HeaderMap) -> HeaderMap {
    let mut headers = headers.clone();
    for name in VARYING_HEADERS {
        headers.remove(name);
    }
    headers
}
