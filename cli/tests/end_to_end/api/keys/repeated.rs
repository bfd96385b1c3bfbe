//! Sequential repeats of every operation that accepts an idempotency key.

use nix::sys::signal::Signal;
use reqwest::Method;
use service::Role;
use uuid::Uuid;

use super::request::{Request, difference};
use crate::surface::openapi::{self, Operation};
use crate::surface::operations::{Rule, rules};
use crate::surface::state::{RowVersions, State, until_idle};
use crate::surface::{Response, World};

/// Operations other than GET that take no key. Each login returns a new token, and a refresh token is its own key. A
/// rebuild cannot be stopped twice, and a payment webhook only triggers a read. Viewing an order by its link, previews
/// and tax comparisons change nothing. Removing the demo and sending a test email can simply be repeated.
const WITHOUT_KEY: &[(&str, Method, &str)] = &[
    ("cart", Method::POST, "/customer-tags"),
    ("payments", Method::PUT, "/unshipped-orders"),
    ("users", Method::POST, "/guests/join"),
    ("cart", Method::POST, "/edit-discounts"),
    ("cart", Method::POST, "/edit-prices"),
    ("cart", Method::POST, "/edit-shipping"),
    ("cart", Method::POST, "/purchase-rules/refresh"),
    ("cart", Method::POST, "/order-checks"),
    ("cart", Method::POST, "/order-prices"),
    ("cart", Method::POST, "/draft-prices"),
    ("cart", Method::POST, "/redemptions"),
    ("orders", Method::POST, "/labels/quotes"),
    ("orders", Method::POST, "/draft-order-previews"),
    ("orders", Method::POST, "/tracking-file-previews"),
    ("orders", Method::POST, "/imported-customers"),
    ("orders", Method::POST, "/imported-orders"),
    ("orders", Method::POST, "/imported-customers/emails"),
    ("orders", Method::POST, "/gift-card-emails"),
    ("payments", Method::POST, "/imported-gift-cards"),
    ("payments", Method::POST, "/imported-gift-cards/sent"),
    ("cart", Method::DELETE, "/demo-samples"),
    ("cart", Method::POST, "/page-previews"),
    ("cart", Method::POST, "/section-previews"),
    ("cart", Method::POST, "/price-trials"),
    ("cart", Method::POST, "/tax-comparisons"),
    ("users", Method::DELETE, "/setup/demo-logins"),
    ("users", Method::POST, "/setup/email-previews"),
    ("users", Method::POST, "/setup/test-email"),
    ("products", Method::DELETE, "/demo-data"),
    ("products", Method::POST, "/products/costs"),
    ("products", Method::POST, "/products/headings"),
    ("products", Method::POST, "/products/sku-lookup"),
    ("products", Method::POST, "/redirects/lookup"),
    ("products", Method::POST, "/prices/lookup"),
    ("products", Method::POST, "/prices/regular"),
    ("users", Method::POST, "/api-keys/token"),
    ("users", Method::POST, "/login"),
    ("users", Method::POST, "/provider-login/begin"),
    ("users", Method::POST, "/provider-login/complete"),
    ("users", Method::POST, "/refresh"),
    ("orders", Method::POST, "/orders/{id}/view"),
    ("orders", Method::POST, "/orders/{id}/refund-preview"),
    ("analytics", Method::DELETE, "/admin/reports/rebuild"),
    ("payments", Method::POST, "/payment-erasures"),
    ("payments", Method::POST, "/webhooks/stripe"),
    // A check only triggers a read, and a test page is paid at most once.
    ("payments", Method::POST, "/order-payments/{order_id}/check"),
    ("payments", Method::POST, "/app-payments/{id}/callback"),
    ("payments", Method::POST, "/test-payments/{token}"),
    // A hold is captured at most once.
    ("orders", Method::POST, "/orders/{id}/capture"),
    ("payments", Method::POST, "/order-payments/{order_id}/capture"),
    // A page closes once, and a repeated block must last its full time.
    ("payments", Method::POST, "/order-payments/{order_id}/close-page"),
    ("payments", Method::POST, "/order-payments/{order_id}/block-gift-cards"),
    ("users", Method::POST, "/invitation/preview"),
    ("payments", Method::POST, "/webhooks/paypal"),
    ("orders", Method::POST, "/orders/{id}/edit-preview"),
    // Each request continues the fetch.
    ("products", Method::POST, "/woocommerce-fetches"),
    ("products", Method::POST, "/shop-fetches"),
    // A report states the present, so a repeat changes nothing.
    ("users", Method::POST, "/admin/problem-reports"),
    ("cart", Method::PUT, "/app-replicas/{id}"),
    ("payments", Method::PUT, "/order-payments/{order_id}/delivery"),
    // These only read a gift card or its code.
    ("payments", Method::POST, "/gift-cards/check"),
    ("payments", Method::POST, "/gift-cards/resolve"),
    ("payments", Method::POST, "/gift-cards/{id}/code"),
    ("orders", Method::POST, "/orders/{id}/gift-card-code"),
    // These only read an order's downloads.
    ("orders", Method::POST, "/orders/{id}/downloads"),
    ("orders", Method::POST, "/orders/{id}/download-check"),
    // These only read labels or trigger a read, and the request to an app has a key of its own.
    ("orders", Method::POST, "/labels/pdf"),
    ("orders", Method::POST, "/labels/{id}/callback"),
    ("payments", Method::POST, "/apps/{id}/calls"),
    // A panel only reads, and an action's key goes to the app.
    ("payments", Method::POST, "/apps/{id}/panel"),
    ("payments", Method::POST, "/apps/{id}/actions"),
    // These read reviews, or delete those that are left.
    ("orders", Method::POST, "/orders/{id}/reviewable-products"),
    ("products", Method::POST, "/reviews/lookup"),
    ("products", Method::POST, "/reviews/erasure"),
    // Each imported record has a key of its own.
    ("users", Method::POST, "/imported-people"),
    ("users", Method::POST, "/imported-passwords"),
    ("cart", Method::POST, "/imported-discounts"),
    ("cart", Method::POST, "/imported-code-uses"),
    // The part's number is the key.
    ("products", Method::PUT, "/file-uploads/{id}/parts/{number}"),
    // The edit's id is the key.
    ("products", Method::POST, "/order-stock/take"),
    ("products", Method::POST, "/order-stock/give-back"),
    // An order's version is the key, and a check only reads.
    ("products", Method::POST, "/order-stock/units"),
    ("products", Method::POST, "/order-stock/parcel-checks"),
    // Nothing of a request with a provider's key is stored for a replay.
    ("users", Method::POST, "/connections/confirm"),
    ("users", Method::PUT, "/connections/email"),
    ("users", Method::POST, "/connections/email/disconnect"),
    ("users", Method::PUT, "/connections/login"),
    ("users", Method::POST, "/connections/login/disconnect"),
    ("users", Method::PUT, "/connections/backups"),
    ("users", Method::POST, "/connections/backups/disconnect"),
    ("users", Method::POST, "/connections/backups/key"),
    ("users", Method::POST, "/connections/backups/test"),
    ("payments", Method::PUT, "/connections/stripe"),
    ("payments", Method::PUT, "/connections/paypal"),
    ("payments", Method::POST, "/connections/disconnect"),
];

/// These callers have no account yet, so the key is not scoped to a user.
const ANONYMOUS: [&str; 3] = ["/register", "/guests", "/invitation/accept"];

/// This shop refuses these, for example because it sends no email. The services' tests cover them.
const REFUSED: &[(Method, &str)] = &[
    (Method::POST, "/order-payments/{order_id}/pay-balance"),
    (Method::POST, "/labels"),
    (Method::POST, "/contact-messages"),
    (Method::POST, "/newsletter/sign-ups"),
    (Method::POST, "/newsletter/confirmations"),
    (Method::POST, "/reminders/checkouts"),
    (Method::POST, "/reminders/recoveries"),
    (Method::POST, "/reminders/stock-requests"),
    (Method::POST, "/reminders/stock-confirmations"),
    (Method::POST, "/reminders/unsubscriptions"),
    (Method::POST, "/email/verify"),
    (Method::POST, "/email/verification"),
    (Method::POST, "/orders/{id}/emails"),
    (Method::POST, "/gift-card-emails/{id}"),
    (Method::POST, "/withdrawals"),
    (Method::POST, "/setup/admin"),
    (Method::POST, "/password/forgotten"),
    (Method::POST, "/password/reset"),
    (Method::DELETE, "/destinations/{country_code}"),
    (Method::DELETE, "/zones/{id}"),
];

/// Another user's account returns 404 before the key is checked.
const OWN_ACCOUNT: &str = "/profile/{id}";

/// Operations that revoke the token that they are sent with. A repeat gets the first response or, soon, a 401.
const REVOKING: [&str; 4] = ["/password", "/logout", "/close-account", "/profile/"];

fn is_revoked(request: &Request, response: &Response) -> bool {
    let revokes = request.method != Method::PATCH && REVOKING.iter().any(|path| request.uri.starts_with(path));
    revokes && response.status == 401 && response.text.contains("revoked")
}

/// A request and its first response.
struct Exchange {
    request: Request,
    response: Response,
}

/// An operation that was carried out under this key.
struct Done<'a> {
    operation: &'a Operation,
    rule: &'a Rule,
    key: String,
    sent: Exchange,
}

struct Trial<'a> {
    world: &'a World,
    sent: Vec<Exchange>,
    failures: Vec<String>,
}

impl Trial<'_> {
    fn note(&mut self, request: &Request, violation: Option<String>) {
        self.failures.extend(violation.map(|violation| format!("{}: {violation}", request.name())));
    }

    async fn send(&mut self, request: &Request) -> Option<Response> {
        match request.send(self.world).await {
            Ok(response) => Some(response),
            Err(error) => {
                self.note(request, Some(error));
                None
            }
        }
    }

    /// Sends a request whose key was used before. `None` if its first use revoked its token.
    async fn repeat(&mut self, request: &Request) -> Option<Response> {
        self.send(request).await.filter(|response| !is_revoked(request, response))
    }

    /// Sends the request for the first time.
    async fn first<'b>(&mut self, operation: &'b Operation, rule: &'b Rule) -> Option<Done<'b>> {
        let (key, owner) = (Uuid::now_v7().to_string(), self.world.person(Role::User).await);
        let request = Request::good(self.world, operation, rule, &owner, &key).await;
        let response = self.send(&request).await?;
        let is_done = response.status == rule.status;
        let refused = || format!("{} instead of {}: {}", response.status, rule.status, response.start());
        self.note(&request, response.violation().or((!is_done).then(refused)));
        Some(Done { operation, rule, key, sent: Exchange { request, response } })
    }

    /// Repeats the request, then reuses its key with other input.
    async fn again(&mut self, done: &Done<'_>) {
        let Done { rule, sent: Exchange { request, response }, .. } = done;
        if let Some(again) = self.repeat(request).await {
            self.note(request, difference(response, &again));
        }
        if let Some(other) = request.with_other_input()
            && let Some(refusal) = self.repeat(&other).await
        {
            let is_refused = (refusal.status, refusal.json["error"].as_str()) == (422, Some("idempotency_key_reused"));
            let is_hidden = rule.path.starts_with(OWN_ACCOUNT) && refusal.status == 404;
            let violation =
                (!is_refused && !is_hidden).then(|| format!("with other input: {} {}", refusal.status, refusal.text));
            self.note(&other, violation);
        }
    }

    /// The same key from another user is a different key.
    async fn as_another_user(&mut self, operation: &Operation, rule: &Rule, key: &str, versions: &RowVersions) {
        let other = self.world.person(Role::User).await;
        let request = Request::good(self.world, operation, rule, &other, key).await;
        until_idle(self.world).await;
        let before = versions.read(self.world).await;
        let Some(response) = self.send(&request).await else { return };
        let is_done = response.status == rule.status;
        let violation = (!is_done).then(|| format!("as another user: {} {}", response.status, response.start()));
        self.note(&request, violation);
        let is_without_effect = versions.read(self.world).await == before;
        self.note(&request, is_without_effect.then(|| "as another user it had no effect".to_owned()));
    }

    /// Repeats all requests. They must get the same responses and change nothing.
    async fn all_again(&mut self, when: &str) {
        let before = State::when_idle(self.world).await;
        for Exchange { request, response } in std::mem::take(&mut self.sent) {
            if let Some(again) = self.repeat(&request).await {
                self.note(&request, difference(&response, &again).map(|found| format!("after {when}: {found}")));
            }
            self.sent.push(Exchange { request, response });
        }
        let after = State::now(self.world).await;
        let changed = after.changed(&before);
        if !changed.is_empty() {
            self.failures.push(format!("after {when} repetitions changed {changed:?}"));
        }
    }
}

fn declares_key(operation: &Operation) -> bool {
    let parameters = operation.operation["parameters"].as_array();
    parameters.into_iter().flatten().any(|one| one["name"] == "Idempotency-Key" && one["in"] == "header")
}

#[tokio::test]
async fn a_key_has_one_effect_and_one_response_even_after_a_crash() {
    let mut world = World::open().await;
    let (operations, rules) = (openapi::operations(&world).await, rules());
    let (mut trial, mut done) = (Trial { world: &world, sent: Vec::new(), failures: Vec::new() }, Vec::new());
    for operation in &operations {
        let is_without_key =
            WITHOUT_KEY.contains(&(operation.service, operation.method.clone(), operation.path.as_str()));
        let is_keyed = operation.method != Method::GET && !is_without_key;
        if declares_key(operation) != is_keyed {
            let Operation { service, method, path, .. } = operation;
            trial.failures.push(format!("{service} {method} {path}: should document a key: {is_keyed}"));
        }
        // An operation without a rule fails another test.
        let rule = rules.iter().find(|rule| rule.describes(operation));
        let is_refused = REFUSED.contains(&(operation.method.clone(), operation.path.as_str()));
        if let Some(rule) = rule.filter(|_| is_keyed && !is_refused) {
            done.extend(trial.first(operation, rule).await);
        }
    }
    // All first requests are done by now, so the test waits for an idle shop only once.
    let before = State::when_idle(&world).await;
    for done in &done {
        trial.again(done).await;
    }
    trial.failures.extend(before.unexpected_changes(&world, "repeated requests").await);
    let versions = RowVersions::prepare(&world).await;
    for Done { operation, rule, key, sent } in done {
        if !ANONYMOUS.contains(&rule.path) {
            trial.as_another_user(operation, rule, &key, &versions).await;
        }
        trial.sent.push(sent);
    }
    let Trial { sent, failures, .. } = trial;
    assert!(sent.len() > 40, "only {} operations took a key", sent.len());
    world.shop.end("all", Signal::SIGKILL);
    world.shop.start("all");
    world.shop.ready().await;
    let mut trial = Trial { world: &world, sent, failures };
    trial.all_again("a kill -9").await;
    let failures = trial.failures;
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));
}
