//! The check against a payment, tax and label app with one defect at a time.

use std::sync::{Arc, Mutex};

use axum::http::{HeaderMap, StatusCode};
use serde_json::{Value, json};

use super::*;

#[derive(Debug, Clone, Copy, PartialEq)]
enum Quirk {
    AcceptsAnySignature,
    AcceptsOldSignatures,
    ReadsOneSignature,
    HasAnotherSecret,
    NeedsPostalCode,
    OmitsShippingTax,
    HasDiscounts,
    ChangesItsKey,
    IsLive,
    CreatesTwice,
    KeysByOrder,
    FailsUnknownVoid,
    ForgetsVoid,
    VoidsPaid,
    RefundsTwice,
    EchoesRefundKey,
    ListsNoKeys,
    IsNeverPaid,
    BuysRealLabels,
    BuysTwice,
    ValidatesFirst,
    KeepsFailures,
    BuysVoidedKey,
    LosesFirstLabel,
    RefusesVoids,
    QuotesNoName,
    HasPanels,
    NeedsAccount,
    IgnoresActionKeys,
}
use Quirk::*;

struct App {
    quirks: &'static [Quirk],
    secret: Token,
    /// Each payment's key and status. Its reference is its index.
    payments: Vec<(Value, &'static str)>,
    refunds: Vec<Value>,
    /// The same for labels.
    labels: Vec<(Value, &'static str)>,
}

impl App {
    fn has(&self, quirk: Quirk) -> bool {
        self.quirks.contains(&quirk)
    }

    fn verifies(&self, headers: &HeaderMap, body: &str) -> bool {
        let header = |name: &str| headers.get(name).map_or("", |value| value.to_str().unwrap());
        let at: i64 = header("webhook-timestamp").parse().unwrap();
        let secret = if self.has(HasAnotherSecret) { signature::new_secret() } else { self.secret.clone() };
        let expected = signature::signatures(&[secret], header("webhook-id"), at, body).unwrap();
        let mut given = header("webhook-signature").split(' ').take(if self.has(ReadsOneSignature) { 1 } else { 2 });
        let is_recent = chrono::Utc::now().timestamp() - at < 300 || self.has(AcceptsOldSignatures);
        self.has(AcceptsAnySignature) || (is_recent && given.any(|it| it == expected))
    }

    fn reply(&mut self, headers: &HeaderMap, body: &str) -> Result<Value, StatusCode> {
        if !self.verifies(headers, body) {
            return Err(StatusCode::UNAUTHORIZED);
        }
        let request: Value = serde_json::from_str(body).unwrap();
        let data = &request["data"];
        let index = data["reference"].as_str().map(|it| it.parse::<usize>().unwrap());
        Ok(match (request["type"].as_str().unwrap(), index) {
            ("tax.rates", _) if self.has(NeedsPostalCode) && data["shippingAddress"]["postalCode"].is_null() => {
                return Err(StatusCode::INTERNAL_SERVER_ERROR);
            }
            ("tax.rates", _) => {
                let lines = data["lines"].as_array().unwrap().iter().map(|line| json!({"id": line["id"], "rates": []}));
                let shipping = (!self.has(OmitsShippingTax)).then(|| json!({"rates": []}));
                json!({"lines": lines.collect::<Vec<_>>(), "shipping": shipping})
            }
            ("discounts.list", _) if self.has(HasDiscounts) => {
                let key = if self.has(ChangesItsKey) { domain::OrderId::new().to_string() } else { "ada:0".to_owned() };
                json!({"discounts": [{"id": "points", "name": "Points", "amount": data["subtotal"], "key": key}]})
            }
            ("payment.create", _) => self.create(data),
            ("payment.get", Some(index)) => self.end(index, if self.has(IsNeverPaid) { "open" } else { "paid" }, data),
            ("payment.void", None) if self.has(FailsUnknownVoid) => return Err(StatusCode::NOT_FOUND),
            ("payment.void", None) => json!({"status": "voided"}),
            ("payment.void", Some(index)) => {
                let state = self.end(index, if self.has(ForgetsVoid) { "open" } else { "voided" }, data);
                if self.has(ForgetsVoid) || self.has(VoidsPaid) { json!({"status": "voided"}) } else { state }
            }
            ("payment.refund", _) => self.refund(data),
            ("label.buy", _) if self.has(LosesFirstLabel) && self.labels.is_empty() => {
                self.buy(data);
                return Err(StatusCode::INTERNAL_SERVER_ERROR);
            }
            ("label.quote", _) if self.has(QuotesNoName) => json!({"services": [{"id": "post"}]}),
            ("label.buy", _) => self.buy(data),
            ("label.void", _) if self.has(RefusesVoids) => json!({"status": "refused", "message": "Too late"}),
            ("label.void", Some(index)) => {
                self.labels[index].1 = "voided";
                json!({"status": "voided"})
            }
            ("panel.list", _) if self.has(HasPanels) => json!({
                "panels": [{"place": "customer", "title": "Points"}, {"place": "account", "title": "Points"}],
                "actions": [{"id": "bonus", "place": "customer", "label": "Add points"}],
            }),
            ("panel.get", _) if !(self.has(NeedsAccount) && data["customer"]["id"].is_null()) => json!({"rows": []}),
            ("action.run", _) if self.has(IgnoresActionKeys) => {
                json!({"message": headers["webhook-id"].to_str().unwrap()})
            }
            ("action.run", _) => json!({"message": data["key"]}),
            ("tracking.read", _) => json!({"status": "pending"}),
            _ => return Err(StatusCode::BAD_REQUEST),
        })
    }

    fn buy(&mut self, data: &Value) -> Value {
        assert_eq!(data["test"], true);
        let is_valid = data["recipient"]["postalCode"] != "0";
        let lasts = |status: &str| match status {
            "bought" => !self.has(BuysTwice) && (is_valid || !self.has(ValidatesFirst)),
            "voided" => !self.has(BuysVoidedKey),
            _ => self.has(KeepsFailures),
        };
        let known = self.labels.iter().position(|(key, status)| *key == data["key"] && lasts(status));
        let index = known.unwrap_or_else(|| {
            self.labels.push((data["key"].clone(), if is_valid { "bought" } else { "failed" }));
            self.labels.len() - 1
        });
        json!({
            "status": self.labels[index].1, "reference": index.to_string(), "test": !self.has(BuysRealLabels),
            "tracking": {"carrier": "DHL", "number": "1"}, "pdf": "JVBERi0x", "message": "No house number",
        })
    }

    fn create(&mut self, data: &Value) -> Value {
        let key = &data[if self.has(KeysByOrder) { "orderId" } else { "key" }];
        let known = self.payments.iter().position(|(it, _)| it == key).filter(|_| !self.has(CreatesTwice));
        let index = known.unwrap_or_else(|| {
            self.payments.push((key.clone(), "open"));
            self.payments.len() - 1
        });
        json!({"status": "open", "reference": index.to_string(), "test": !self.has(IsLive), "url": data["returnUrl"]})
    }

    /// Gives an open payment this status, and returns its state.
    fn end(&mut self, index: usize, status: &'static str, data: &Value) -> Value {
        if self.payments[index].1 == "open" {
            self.payments[index].1 = status;
        }
        let mut refunds = self.refunds.clone();
        if self.has(ListsNoKeys) {
            refunds.iter_mut().for_each(|refund| refund["key"] = Value::Null);
        }
        let (status, reference) = (self.payments[index].1, index.to_string());
        json!({"status": status, "reference": reference, "test": true, "amount": data["amount"], "refunds": refunds})
    }

    fn refund(&mut self, data: &Value) -> Value {
        if let Some(known) = self.refunds.iter().find(|it| it["key"] == data["key"] && !self.has(RefundsTwice)) {
            return known.clone();
        }
        let minor = |it: &Value| it["amount"]["amount"].as_str().unwrap().replace('.', "").parse::<u16>().unwrap();
        if self.refunds.iter().chain([data]).map(minor).sum::<u16>() > samples::PAYMENT_MINOR {
            return json!({"status": "failed"});
        }
        let reference =
            if self.has(EchoesRefundKey) { data["key"].clone() } else { self.refunds.len().to_string().into() };
        let refund =
            json!({"status": "succeeded", "reference": reference, "key": data["key"], "amount": data["amount"]});
        self.refunds.push(refund.clone());
        refund
    }
}

/// Starts an app, and returns the options that check it.
async fn start(quirks: &'static [Quirk]) -> Options {
    start_shared(quirks).await.0
}

async fn start_shared(quirks: &'static [Quirk]) -> (Options, Arc<Mutex<App>>) {
    service::client::install_tls();
    let secret = signature::new_secret();
    let app = App { quirks, secret: secret.clone(), payments: Vec::new(), refunds: Vec::new(), labels: Vec::new() };
    let shared = Arc::new(Mutex::new(app));
    let app = Arc::clone(&shared);
    let router = axum::Router::new().fallback(move |headers: HeaderMap, body: String| {
        std::future::ready(app.lock().unwrap().reply(&headers, &body).map(axum::Json))
    });
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}/", listener.local_addr().unwrap());
    tokio::spawn(axum::serve(listener, router).into_future());
    let options = Options {
        url,
        secret: Some(secret.reveal().to_owned()),
        capabilities: Vec::new(),
        currency: Currency::EUR,
        wait_s: 0,
    };
    (options, shared)
}

/// Returns the output, as an error if the command fails.
async fn output(options: Options) -> Result<String, String> {
    let report = check(&options).await.map_err(|error| error.to_string())?;
    let text = report.render(Paint::none());
    report.verdict().map_err(|error| format!("{text}{error}"))?;
    Ok(text)
}

#[tokio::test]
async fn a_correct_app_passes_in_any_currency() {
    for code in ["EUR", "JPY", "KWD"] {
        let text = output(Options { currency: code.parse().unwrap(), ..start(&[]).await }).await.unwrap();
        assert!(
            text.contains("SHIPPING_RATES: skipped") && text.ends_with("25 passed, 0 failed, 0 not checked\n"),
            "{text}"
        );
    }
}

#[tokio::test]
async fn each_defect_fails_with_its_cause() {
    let cases: [(&[Quirk], &str); 16] = [
        (&[AcceptsAnySignature], "with no signature must get a 4xx status"),
        (&[AcceptsOldSignatures], "an hour old must get a 4xx status"),
        (&[ReadsOneSignature], "with two signatures"),
        (&[HasAnotherSecret], "the app refused every request"),
        (&[NeedsPostalCode], "FAILED  Replies if the optional fields are null"),
        (&[OmitsShippingTax], "invalid reply: shipping"),
        (&[IsLive], "test must be true"),
        (&[CreatesTwice], "one key created two payments"),
        (&[KeysByOrder], "two keys share the payment"),
        (&[FailsUnknownVoid], "payment.void: the app replied with status 404"),
        (&[ForgetsVoid], "then voided, and payment.get replied paid"),
        (&[VoidsPaid], "a paid payment must stay paid"),
        (&[RefundsTwice], "one key was refunded twice"),
        (&[RefundsTwice, IsNeverPaid], "one key was refunded twice"),
        (&[RefundsTwice, EchoesRefundKey], "a part may have been refunded twice"),
        (&[ListsNoKeys], "payment.get does not list"),
    ];
    for (quirks, cause) in cases {
        let result = output(start(quirks).await).await;
        assert!(result.as_ref().is_err_and(|text| text.contains(cause)), "{quirks:?}: {result:?}");
    }
}

#[tokio::test]
async fn each_defect_of_labels_fails_and_leaves_no_label() {
    let cases: [(&[Quirk], &str); 9] = [
        (&[AcceptsAnySignature, BuysTwice], "with no signature must get a 4xx status"),
        (&[QuotesNoName], "services[0].name is required"),
        (&[BuysRealLabels], "a test order got a real label"),
        (&[BuysTwice], "one key bought two labels"),
        (&[ValidatesFirst], "FAILED  Returns a key's label"),
        (&[KeepsFailures], "FAILED  Buys with a failed key"),
        (&[BuysVoidedKey], "must reply voided"),
        (&[LosesFirstLabel], "FAILED  Replies to label.buy"),
        (&[RefusesVoids], r#"void these labels at the provider: "0""#),
    ];
    for (quirks, cause) in cases {
        let (options, app) = start_shared(quirks).await;
        let result = output(Options { capabilities: vec![Capability::Labels], ..options }).await;
        assert!(result.as_ref().is_err_and(|text| text.contains(cause)), "{quirks:?}: {result:?}");
        let has_label = app.lock().unwrap().labels.iter().any(|(_, status)| *status == "bought");
        assert_eq!(has_label, quirks == [RefusesVoids], "{quirks:?}");
    }
}

#[tokio::test]
async fn panels_pass_unless_they_need_an_account_or_an_action_ignores_its_key() {
    let check = async |quirks: &'static [Quirk]| {
        output(Options { capabilities: vec![Capability::Panels], ..start(quirks).await }).await
    };
    assert!(check(&[HasPanels]).await.unwrap().ends_with("7 passed, 0 failed, 0 not checked\n"));
    assert!(check(&[HasPanels, NeedsAccount]).await.unwrap_err().contains("FAILED  Replies for a customer without"));
    assert!(check(&[HasPanels, IgnoresActionKeys]).await.unwrap_err().contains("one key got the messages"));
}

#[tokio::test]
async fn a_discount_must_keep_its_key() {
    let check =
        async |quirks| output(Options { capabilities: vec![Capability::Discounts], ..start(quirks).await }).await;
    let text = check(&[HasDiscounts]).await.unwrap();
    assert!(text.ends_with("6 passed, 0 failed, 0 not checked\n"), "{text}");
    let text = check(&[HasDiscounts, ChangesItsKey]).await.unwrap_err();
    assert!(text.contains("the same cart got other discounts"), "{text}");
}

#[tokio::test]
async fn refunds_of_an_unpaid_payment_do_not_count_as_passed() {
    let text = output(start(&[IsNeverPaid]).await).await.unwrap();
    assert!(text.contains("NOT CHECKED  Refunds once per key"), "{text}");

    let required = Options { capabilities: vec![Capability::Payment], wait_s: 1, ..start(&[IsNeverPaid]).await };
    assert!(output(required).await.unwrap_err().contains("FAILED  Refunds once per key"));
}

#[tokio::test]
async fn a_named_capability_is_required_and_the_others_are_left_out() {
    let text = output(Options { capabilities: vec![Capability::ShippingRates], ..start(&[]).await }).await.unwrap_err();
    assert!(text.contains("FAILED  Replies to shipping.rates") && !text.contains("PAYMENT"), "{text}");
}

#[tokio::test]
async fn a_malformed_secret_is_refused_without_being_printed() {
    let text = output(Options { secret: Some("hunter2".to_owned()), ..start(&[]).await }).await.unwrap_err();
    assert_eq!(text, "the secret must be whsec_ followed by Base64");
}
