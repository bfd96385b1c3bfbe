//! The error reference. Codes, statuses and messages are read from the sources.
//!
//! A code without a fixed message needs a meaning in one of the tables below. The test fails if one is missing or
//! obsolete.

use std::collections::{BTreeMap, BTreeSet};

use axum::http::StatusCode;

use super::markdown::cell;
use super::source;

/// The text of the page. Each `$NAME` is replaced by table rows or a list.
const TEMPLATE: &str = include_str!("errors.md");

/// The code that creates API errors.
const SOURCES: [&str; 8] = [
    "crates/service",
    "crates/admin-api",
    "crates/mail",
    "crates/apps",
    "crates/shop-settings",
    "gateway",
    "modules",
    "services",
];

/// The constructors of `service::Error` that take a code and a message, with their status.
const CONSTRUCTORS: [(&str, u16); 5] =
    [("bad_request", 400), ("unauthenticated", 401), ("not_found", 404), ("conflict", 409), ("unprocessable", 422)];

/// Status and meaning of the API codes whose message is built elsewhere, or depends on the case.
const API: &[(&str, u16, &str)] = &[
    ("app_failed", 409, "the app gave no valid reply, but may have acted; try again with the same idempotency key"),
    ("backup_connection_failed", 409, "the bucket is unreachable, has a private address, or rejects the access key"),
    ("bad_request", 400, "the request is malformed"),
    ("below_minimum_order", 409, "the cart's subtotal is below the shop's minimum order value"),
    ("checkout_refused", 409, "an app's checkout rule refuses the order; show the message to the shopper as text"),
    ("edit_amount_changed", 409, "the edit's difference is not the expected one"),
    ("forbidden", 403, "the caller lacks the required role"),
    ("fulfillment_not_cancellable", 409, "the order is delivered, or units of the parcel are in a return or refunded"),
    ("import_status_conflict", 409, "the import's status does not allow this step"),
    ("invalid_handshake", 400, "the request is not a valid WebSocket handshake"),
    ("invalid_header", 400, "`Prost-Country`, `Prost-Currency` or `Prost-Language` has an invalid value"),
    ("invalid_id_token", 422, "the login provider's ID token fails a check; the message says which"),
    ("invalid_idempotency_key", 400, "the idempotency key is malformed, sent twice, or not random enough"),
    ("invalid_path", 400, "a value in the path has the wrong format"),
    ("invalid_query", 400, "a query parameter is invalid"),
    ("invalid_signature", 400, "the payment webhook's signature is missing, wrong or too old"),
    ("invalid_tracking_file", 422, "the tracking file is unreadable, lacks a column, or has no rows or too many"),
    ("item_inputs_changed", 409, "a line's metadata no longer satisfies the inputs of its product"),
    ("label_mode_mismatch", 409, "a test order needs a label app in test mode, and a real order one that is not"),
    ("login_connection_failed", 409, "the login provider is unreachable, or rejects the client"),
    ("mail_connection_failed", 409, "the mail server is unreachable, or rejects the login or the sender"),
    ("method_not_allowed", 405, "this HTTP method is not allowed for this path"),
    (
        "order_address_erased",
        409,
        "the order's address was erased, so its parcels, notes and public metadata can no longer change",
    ),
    ("order_not_refundable", 409, "only the items of a confirmed, shipped or delivered order can be refunded"),
    ("payload_too_large", 413, "the request body is larger than `REQUEST_BODY_BYTES`; the message states the limit"),
    ("payment_not_captured", 409, "the payment was not captured, so it cannot be refunded"),
    ("payment_provider_missing", 409, "the payment's provider is not configured, or its app was deleted"),
    ("provider_email_unverified", 422, "the login provider has sent no verified email address"),
    ("provider_login_failed", 409, "the login provider is unreachable or rejects the code; the message says why"),
    ("quantity_unavailable", 409, "a line item has too few units for this step; the message says how many"),
    ("quantity_not_allowed", 409, "a product's quantity in the cart breaks its minimum, maximum or step"),
    ("refund_amount_changed", 409, "the refund's amount is not the expected one"),
    ("refund_exceeds_captured", 409, "the amount is more than is left to refund"),
    ("refund_not_booked", 409, "only a refund that was recorded as made elsewhere can be reversed"),
    ("refunds_changed", 409, "the amount refunded so far is not the expected one"),
    ("report_not_found", 404, "there is no report with this name"),
    ("return_step_not_allowed", 409, "the status of the return does not allow this step"),
    ("shopify_not_found", 409, "no Shopify storefront was found at the URL; the message says why"),
    ("shopify_unavailable", 409, "Shopify did not send a page in six attempts; try again to continue"),
    ("too_many_declined_payments", 429, "the network has reached `ORDERS_DECLINES_PER_NETWORK`"),
    ("too_many_gift_card_attempts", 429, "the network has sent too many wrong gift card codes"),
    ("too_many_gift_cards", 409, "the order would buy more than 20 gift cards"),
    ("too_many_guests", 429, "the network has reached `GUESTS_PER_NETWORK`"),
    ("too_many_refunds", 409, "the order has 500 refunds; refund the rest as a plain amount"),
    ("too_many_requests", 429, "a rate limit was exceeded; wait for the time in `Retry-After`"),
    ("validation_failed", 422, "a value is invalid; see [field codes](#field-codes)"),
    ("vat_id_invalid", 422, "the VAT ID is malformed, or is not registered in VIES"),
    ("woocommerce_not_found", 409, "WooCommerce's API was not found at the URL; the message says why"),
    ("woocommerce_unavailable", 409, "WooCommerce did not send a page in six attempts; try again to continue"),
];

/// Meanings of the codes that only the gateway uses.
const GRAPHQL: &[(&str, &str)] = &[
    ("ALIAS_LIMIT_EXCEEDED", "The document has more aliases than `GRAPHQL_MAX_ALIASES`"),
    ("BAD_REQUEST", "The request is not a GraphQL request, for example because it has no `query`"),
    ("BAD_USER_INPUT", "An argument or variable has an invalid value"),
    (
        "COMPLEXITY_LIMIT_EXCEEDED",
        "The operation is too expensive, or its response too large; ask for fewer fields or smaller pages",
    ),
    ("DEPTH_LIMIT_EXCEEDED", "Fields, fragments or brackets are nested too deeply"),
    ("FORBIDDEN", "Any 403 error"),
    ("GRAPHQL_PARSE_FAILED", "The document has a syntax error"),
    ("GRAPHQL_VALIDATION_FAILED", "The document is not valid for the schema"),
    ("INTERNAL", "Any server error other than 503"),
    ("OPERATION_NOT_ALLOWED", "A mutation was sent by GET, or a subscription without a WebSocket"),
    ("PERSISTED_QUERY_NOT_FOUND", "The hash of a persisted query is unknown; repeat the request with its `query`"),
    ("PERSISTED_QUERY_NOT_SUPPORTED", "The version of a persisted query is not 1; send its `query`"),
    (
        "STOREFRONT_LOCKED",
        "The password page is on, and the caller has neither its cookie nor a staff token or API key",
    ),
    ("RATE_LIMITED", "The 429 error `too_many_requests`. `extensions.retryAfter` is the delay in seconds"),
    ("TOKEN_LIMIT_EXCEEDED", "The document has more tokens than `GRAPHQL_MAX_TOKENS`, or a name is too long"),
    ("TOO_MANY_OPERATIONS", "The WebSocket already runs `WEBSOCKET_MAX_OPERATIONS` operations"),
    ("UNAUTHENTICATED", "Any 401 error"),
    ("UNAVAILABLE", "Any 503 error. Retry with the same idempotency key"),
];

/// The code that gives orders and payments their failure codes, and the other capitalised literals in it.
const FAILURE_SOURCES: [&str; 8] = [
    "services/payments/client/src/hosted.rs",
    "services/payments/src/accounts.rs",
    "services/payments/src/page.rs",
    "services/payments/src/provider.rs",
    "services/orders/src/checkout/model.rs",
    "services/payments/src/model.rs",
    "services/payments/src/stripe/responses.rs",
    "services/payments/src/test_provider",
];
const SAGA_NAMES: [&str; 3] = ["CANCELLATION", "FAILURE", "STUCK"];

/// The capitalised literals of the MCP endpoint, which are mostly values of its tools' arguments.
const MCP_VALUES: [&str; 20] = [
    "INVALID_CURSOR",
    "APPROVED",
    "CANCELLED",
    "CARGO_PKG_VERSION",
    "CATEGORY",
    "CLOSED",
    "COUNTRY",
    "CUSTOMER_TYPE",
    "DECLINED",
    "DISCOUNT",
    "FAILED_CHECKOUTS",
    "PAYMENT_METHOD",
    "PRODUCT",
    "RECEIVED",
    "REQUESTED",
    "RETURNS",
    "SHIPPING_PROBLEMS",
    "TO_SHIP",
    "UNPAID",
    "VARIANT",
];

/// The gateway's other capitalised literals: parts of permissions, the setup checklist's warnings, and a payment's failure code.
const NOT_GRAPHQL_ERRORS: [&str; 43] = [
    "ADMIN",
    "_READ",
    "_WRITE",
    "AMOUNT_TOO_SMALL",
    "BACKUPS",
    "COUNTRY_KEPT_APART",
    "CURRENCY_WITHOUT_EXCHANGE_RATE",
    "CURRENCY_WITHOUT_PRICES",
    "DEMO_ANNOUNCEMENT",
    "DEMO_API_KEYS",
    "DEMO_APPS",
    "DEMO_BANK_DETAILS",
    "DEMO_GIFT_CARDS",
    "DEMO_PRICE_LISTS",
    "DEMO_MENUS",
    "DEMO_NOTIFICATIONS",
    "DEMO_PRODUCTS",
    "DEMO_REDIRECTS",
    "DEMO_TRACKING",
    "DEMO_SECTIONS",
    "DEMO_STAFF",
    "DEMO_UNCHECKED",
    "DEMO_WEBHOOKS",
    "DEMO_WORDING",
    "EMAIL",
    "INCOMPLETE",
    "LEGAL_PAGES",
    "MOVE_DIFFERENCES",
    "NO_OWN_ADMIN",
    "NO_SHOP_URL",
    "NO_TAX_REASON",
    "NOTHING_DUE",
    "PAYMENTS",
    "PAYPAL_SANDBOX",
    "APP_TEST_MODE",
    "PRODUCTS",
    "REMOTE_IMAGES",
    "SHIPPING",
    "SHOP_DETAILS",
    "STRIPE_TEST_KEY",
    "TEST_ORDERS",
    "TIME_ZONE",
    "WITHDRAWAL_FORM",
];

/// Meanings of the failure codes.
const FAILURES: &[(&str, &str)] = &[
    ("AMOUNT_MISMATCH", "A payment page was paid with another amount or currency, and has been refunded"),
    ("AMOUNT_NOT_PAYABLE", "The amount cannot be sent to the provider exactly in this currency"),
    ("AMOUNT_TOO_LARGE", "The amount is above Stripe's limit"),
    ("AMOUNT_TOO_SMALL", "The amount is below Stripe's limit"),
    ("AUTHENTICATION_REQUIRED", "The bank requires 3-D Secure, which needs the payment method `hosted`"),
    ("BACK_TO_CART", "The shopper left the payment page to change the cart; the order is cancelled"),
    ("EXPIRED", "The stock was not reserved, or the order not paid, before its deadline"),
    ("GIFT_CARD_UNAVAILABLE", "A gift card was spent or disabled during the checkout"),
    ("INVALID_PAYMENT_METHOD", "The provider does not accept the payment method"),
    ("NOTHING_DUE", "A payment was closed because nothing was left to pay; its order does not fail"),
    ("ORDER_CALLED_OFF", "The order was cancelled before it was paid"),
    ("OUT_OF_STOCK", "A line has too little stock"),
    ("PAYMENT_DECLINED", "The bank or the provider declined the payment"),
    ("PAYMENT_MODES_MIXED", "A real gift card was combined with a test payment, or the reverse"),
    ("PAYMENT_UNAVAILABLE", "The shop's account at the provider cannot take payments, or a live shop has none"),
    ("PRICE_CHANGED", "A price is now higher than the one in the cart"),
    ("PRODUCT_UNAVAILABLE", "A product was deleted or is a draft"),
];

/// Returns the page.
pub fn page() -> String {
    let sources: Vec<String> = SOURCES.into_iter().flat_map(source::read).collect();
    TEMPLATE
        .replace("$API\n", &api_rows(&sources))
        .replace("$FIELDS", &field_codes(&sources))
        .replace("$GRAPHQL\n", &described_rows(&["gateway"], GRAPHQL, &[&NOT_GRAPHQL_ERRORS[..], &MCP_VALUES].concat()))
        .replace("$FAILURES\n", &described_rows(&FAILURE_SOURCES, FAILURES, &SAGA_NAMES))
        .replace("$IMPORT_FILES\n", &variant_rows("modules/import/files/src/error.rs"))
        .replace("$IMPORT_LINES\n", &variant_rows("modules/import/files/src/issue.rs"))
}

/// Finds the status, code and message of each API error that a file creates. The message is `None` if it is computed.
fn api_errors(text: &str) -> Vec<(u16, String, Option<String>)> {
    let mut found = Vec::new();
    let mut add = |status: u16, before: &str, code: &str, message: &str| {
        if let Some(code) = source::string(text, before, code) {
            found.push((status, code, source::string(text, before, message)));
        }
    };
    for receiver in ["Error", "Self"] {
        for (constructor, status) in CONSTRUCTORS {
            for (before, arguments) in source::calls(text, &format!("{receiver}::{constructor}(")) {
                add(status, before, arguments[0], arguments[1]);
            }
        }
        for (before, arguments) in source::calls(text, &format!("{receiver}::new(")) {
            if let Some((_, name)) = arguments[0].split_once("StatusCode::") {
                add(status_named(name), before, arguments[1], arguments[2]);
            }
        }
    }
    found
}

/// Returns the number of a `StatusCode` constant, such as `NOT_FOUND`.
fn status_named(name: &str) -> u16 {
    let reason = |status: u16| StatusCode::from_u16(status).ok()?.canonical_reason();
    let is_named = |status: &u16| reason(*status).is_some_and(|text| text.to_uppercase().replace(' ', "_") == name);
    (400..600).find(is_named).unwrap_or_else(|| panic!("no error status has the reason phrase {name}"))
}

fn api_rows(sources: &[String]) -> String {
    let mut errors: BTreeMap<(String, u16), BTreeSet<String>> = BTreeMap::new();
    for (status, code, message) in sources.iter().flat_map(|text| api_errors(text)) {
        errors.entry((code, status)).or_default().extend(message.as_deref().map(without_placeholders));
    }
    for (code, status, meaning) in API {
        let is_used = sources.iter().any(|text| text.contains(&format!("\"{code}\"")));
        assert!(is_used, "{code} is no longer used; remove it from API in {}", file!());
        errors.insert(((*code).to_owned(), *status), BTreeSet::from([(*meaning).to_owned()]));
    }
    let row = |((code, status), messages): ((String, u16), BTreeSet<String>)| {
        assert!(!messages.is_empty(), "{code} ({status}) has no fixed message; add it to API in {}", file!());
        let messages: Vec<String> = messages.iter().map(|message| cell(message)).collect();
        format!("| `{code}` | {status} | {} |\n", messages.join("<br>"))
    };
    errors.into_iter().map(row).collect()
}

/// Replaces each `{placeholder}` of a `format!` template with an ellipsis.
fn without_placeholders(template: &str) -> String {
    template.split(['{', '}']).step_by(2).collect::<Vec<_>>().join("…")
}

fn field_codes(sources: &[String]) -> String {
    let mut codes = BTreeSet::new();
    for text in sources {
        for opening in ["Error::invalid(", "FieldError::new("] {
            let calls = source::calls(text, opening);
            codes.extend(calls.iter().filter_map(|(before, arguments)| source::string(text, before, arguments[1])));
        }
    }
    codes.iter().map(|code| format!("`{code}`")).collect::<Vec<_>>().join(", ")
}

/// Returns a row per meaning, after checking that the meanings are those of the capitalised literals in `paths`.
fn described_rows(paths: &[&str], meanings: &[(&str, &str)], not_codes: &[&str]) -> String {
    let sources: Vec<String> = paths.iter().flat_map(|path| source::read(path)).collect();
    let literals = sources.iter().flat_map(|text| source::capital_literals(text));
    let used: BTreeSet<&str> = literals.filter(|literal| !not_codes.contains(literal)).collect();
    let described: BTreeSet<&str> = meanings.iter().map(|(code, _)| *code).collect();
    let different: Vec<_> = used.symmetric_difference(&described).collect();
    assert!(different.is_empty(), "{paths:?} and the meanings in {} differ in {different:?}", file!());
    meanings.iter().map(|(code, meaning)| format!("| `{code}` | {meaning} |\n")).collect()
}

fn variant_rows(path: &str) -> String {
    let variants = source::variants(&source::read(path)[0]);
    variants.iter().map(|(code, meaning)| format!("| `{code}` | {} |\n", cell(meaning.trim_end_matches('.')))).collect()
}
