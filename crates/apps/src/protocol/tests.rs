use std::collections::BTreeMap;

use domain::{Currency, Language, Money, PaymentId};
use serde_json::json;

use super::*;

fn five() -> Money {
    Money::parse("5", Currency::EUR).unwrap()
}

fn purchase() -> Purchase {
    let line = |id: &str| Line {
        id: id.to_owned(),
        product_id: None,
        sku: None,
        name: "Tea".to_owned(),
        quantity: 1,
        unit_price: five(),
        total: five(),
        weight_grams: 0,
        requires_shipping: true,
        tax_class: None,
        categories: None,
        metadata: BTreeMap::new(),
    };
    Purchase {
        source: Source::Cart,
        currency_code: Currency::EUR,
        language: Language::default(),
        prices_include_tax: false,
        lines: vec![line("1"), line("2")],
        subtotal: five(),
        discount_codes: Vec::new(),
        shipping_address: Address::default(),
        billing_address: None,
        customer: None,
        metadata: BTreeMap::new(),
    }
}

/// Puts each value at its path in a valid reply, and expects an error that names this path.
fn assert_refuses<R: Request>(request: &R, valid: &Value, cases: &[(&str, Value)]) {
    assert_eq!(request.read_reply(valid).err(), None);
    for (field, value) in cases {
        let mut reply = valid.clone();
        *reply.pointer_mut(&format!("/{}", field.replace(['.', '['], "/").replace(']', ""))).unwrap() = value.clone();
        let error = request.read_reply(&reply).err().unwrap_or_else(|| panic!("{field} may be {value}"));
        assert_eq!(error.field, *field, "{error}");
        assert!(!error.rule.contains("Ada"), "{error}");
    }
}

#[test]
fn only_an_empty_list_of_errors_allows_a_checkout() {
    let request = ValidateCheckout { purchase: purchase(), shipping: None, payment_method: None, total: five() };
    assert_eq!(request.read_reply(&json!({"errors": [], "extra": 1})), Ok(Validation { errors: Vec::new() }));
    for reply in [json!({}), json!([]), json!(null), json!("ok")] {
        assert_eq!(request.read_reply(&reply).unwrap_err().to_string(), "errors is required");
    }
    let cases = [json!(" "), json!(7)].map(|text| ("errors[0].message", text));
    assert_refuses(&request, &json!({"errors": [{"message": "No"}]}), &cases);
    let long = json!({"errors": vec![json!({"message": "Ada\0".repeat(200)}); 100]});
    assert_eq!(request.read_reply(&long).unwrap().errors, vec![RuleError { message: "Ada ".repeat(125) }; 20]);
}

#[test]
fn a_rate_needs_its_own_id_and_an_exact_price_in_the_carts_currency() {
    let price = json!({"amount": "4.9", "currencyCode": "EUR"});
    let option = |id: &str| json!({"id": id, "name": "Bike", "price": price, "minDays": 2, "maxDays": 3});
    let amounts = [json!(null), json!(4.9), json!("-1"), json!("4.999"), json!("Ada"), json!("999999999")];
    let mut cases = amounts.map(|amount| ("options[0].price.amount", amount)).to_vec();
    cases.extend([
        ("options[0].price.currencyCode", json!("USD")),
        ("options[1].id", json!("a")),
        ("options[1].maxDays", json!(1)),
        ("options", json!(vec![0; 51])),
        ("hiddenMethodIds[0]", json!("Express")),
    ]);
    let reply = json!({"options": [option("a"), option("b")], "hiddenMethodIds": [domain::ShippingMethodId::new()]});
    assert_refuses(&GetShippingRates { purchase: purchase(), methods: Vec::new() }, &reply, &cases);
}

#[test]
fn a_missing_tax_rate_is_never_read_as_zero() {
    let shipping = Some(Shipping { name: None, option_id: None, pickup: false, price: five() });
    let request = GetTaxRates { purchase: purchase(), shipping };
    let rate = json!({"name": "VAT", "percent": "60"});
    let valid = json!({"lines": [{"id": "2", "rates": [rate]}, {"id": "1", "rates": []}], "shipping": {"rates": []}});
    assert_eq!(request.read_reply(&valid).unwrap().lines[1].rates[0].percent.millionths(), 600_000);
    let cases = [
        ("lines", json!([{"id": "1", "rates": []}])),
        ("lines[1].id", json!("2")),
        ("lines[1].rates", json!(null)),
        ("lines[1].rates", json!([rate, rate])),
        ("lines[0].rates[0].percent", json!("-1")),
        ("shipping.rates", json!(null)),
    ];
    assert_refuses(&request, &valid, &cases);
}

#[test]
fn a_payment_must_be_the_requested_one_in_the_requested_mode() {
    let request = GetPayment { key: PaymentId::new(), test: false, amount: five(), reference: "p1".to_owned() };
    let amount = json!({"amount": "5.00", "currencyCode": "EUR"});
    assert_eq!(json!(request)["amount"], amount);
    let refunds = ["r1", "r2"].map(|id| json!({"reference": id, "amount": amount, "status": "pending"}));
    let paid = json!({"status": "paid", "reference": "p1", "test": false, "amount": amount, "refunds": refunds});
    let cases = [
        ("status", json!("ok")),
        ("reference", json!("p2")),
        ("test", json!(true)),
        ("test", json!(null)),
        ("amount.amount", json!(null)),
        ("refunds[1].reference", json!("r1")),
    ];
    assert_refuses(&request, &paid, &cases);
    let open = json!({"status": "open", "reference": "p1", "test": false, "url": "https://pay.test/1"});
    assert_refuses(&request, &open, &[("url", json!("javascript:void(0)")), ("url", json!("/pay"))]);
}

#[test]
fn panels_and_actions_are_declared_once_and_only_staff_have_permissions() {
    let action = |id: &str| json!({"id": id, "place": "order", "label": "Send", "permission": "ORDERS_READ"});
    let valid = json!({
        "panels": [{"place": "order", "title": "ERP"}, {"place": "account", "title": "Points", "permission": null}],
        "actions": [action("a"), action("b")],
    });
    let cases = [
        ("panels[0].place", json!("Ada")),
        ("panels[0].title", json!("a".repeat(61))),
        ("panels[1].place", json!("order")),
        ("panels[1].permission", json!("ORDERS_READ")),
        ("actions", json!(vec![action("a"); 21])),
        ("actions[0].place", json!("account")),
        ("actions[0].permission", json!("Ada")),
        ("actions[1].id", json!("a")),
    ];
    assert_refuses(&ListPanels { language: Language::default() }, &valid, &cases);
}

#[test]
fn a_panel_and_an_action_link_only_to_web_pages() {
    let (language, id) = (Language::default(), domain::UserId::new());
    let subject = PanelSubject { place: Place::Account, order: None, product: None, customer: None };
    let panel = GetPanel { subject: subject.clone(), language, staff: None };
    let staff = Staff { id, name: "Grace".to_owned(), email: None };
    let action = RunAction { key: "1".to_owned(), action_id: "a".to_owned(), subject, language, staff };
    let row = json!({"label": "Balance", "value": 420, "url": "https:app.test"});
    let valid = json!({"rows": [row], "url": "https://app.test/"});
    for url in ["javascript:alert(1)", "data:text/html,Ada", "/console", "//app.test", "https://Ada:p@app.test"] {
        assert_refuses(&panel, &valid, &[("rows[0].url", json!(url))]);
        assert_refuses(&action, &valid, &[("url", json!(url))]);
    }
    assert_refuses(&panel, &valid, &[("rows", json!(vec![&row; 31])), ("rows[0].value", json!({}))]);
    let PanelRow { value, url, .. } = panel.read_reply(&valid).unwrap().rows.remove(0);
    assert_eq!((value.as_deref(), url.as_deref()), (Some("420"), Some("https://app.test/")));
    assert_eq!(action.read_reply(&json!({})).unwrap_err().to_string(), "message is required");
}

#[test]
fn a_discount_needs_its_own_id_and_key_and_the_requests_lines() {
    let Purchase { source, currency_code, language, lines, subtotal, discount_codes, customer, metadata, .. } =
        purchase();
    let request = ListDiscounts {
        source,
        currency_code,
        language,
        lines,
        subtotal,
        discount_codes,
        country_code: None,
        customer,
        metadata,
    };
    let amount = json!({"amount": "1", "currencyCode": "EUR"});
    let valid = json!({"discounts": [
        {"id": "a", "name": "Tea", "amount": amount, "target": "lines", "lineIds": ["2"], "key": "k:1"},
        {"id": "b", "name": "Club", "amount": amount, "target": "shipping", "lineIds": null, "key": null},
    ]});
    let cases = [
        ("discounts", json!(null)),
        ("discounts[0].name", json!(" ")),
        ("discounts[0].amount.amount", json!("-1")),
        ("discounts[0].amount.currencyCode", json!("USD")),
        ("discounts[0].target", json!("order")),
        ("discounts[0].lineIds", json!([])),
        ("discounts[0].lineIds[0]", json!("3")),
        ("discounts[0].key", json!("Ada@example.com")),
        ("discounts[1].id", json!("a")),
        ("discounts[1].key", json!("k:1")),
        ("discounts[1].lineIds", json!(["1"])),
    ];
    assert_refuses(&request, &valid, &cases);
}
