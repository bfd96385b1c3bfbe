//! Tests with shortened responses from Stripe's documentation.

use super::super::api::{RawResponse, Reply};
use super::*;

fn intent(more: &str) -> Intent {
    let body = format!(
        r#"{{"id": "pi_1", "object": "payment_intent", "amount": 2000, "amount_received": 0, "currency": "eur",
             "capture_method": "automatic", "client_secret": "pi_1_secret", "livemode": false, {more}}}"#
    );
    match RawResponse::of(200, false, &body).read() {
        Ok(Reply::Object(intent)) => intent,
        other => panic!("{body}: {other:?}"),
    }
}

fn fault(status: u16, body: &str) -> Fault {
    match RawResponse::of(status, false, body).read::<Intent>() {
        Ok(Reply::Refused(fault)) => fault,
        other => panic!("{body}: {other:?}"),
    }
}

fn captured() -> ChargeOutcome {
    ChargeOutcome::Captured { reference: "pi_1".to_owned() }
}

fn code_of(outcome: &ChargeOutcome) -> &str {
    match outcome {
        ChargeOutcome::Declined { code, reason } => {
            assert!(reason.ends_with('.'), "a message for the shopper: {reason}");
            code
        }
        other => panic!("not declined: {other:?}"),
    }
}

#[test]
fn each_intent_status_maps_to_a_next_step() {
    let next_of = |more: &str| next(&intent(more));
    assert_eq!(next_of(r#""status": "succeeded", "last_payment_error": null"#), Next::Say(captured()));
    assert!(matches!(next_of(r#""status": "processing""#), Next::Wait(_)), "a webhook or the next poll decides");
    for untried in [r#""status": "requires_payment_method""#, r#""status": "requires_confirmation""#] {
        assert_eq!(next_of(untried), Next::Confirm);
    }
    for unexpected in [r#""status": "requires_capture""#, r#""status": "of_a_later_release""#] {
        assert!(matches!(next_of(unexpected), Next::Wait(_)));
    }
    assert_eq!(next_of(r#""status": "canceled", "cancellation_reason": null"#), Next::Say(ChargeOutcome::Voided));
    let unwanted = r#""status": "canceled", "cancellation_reason": "requested_by_customer""#;
    assert_eq!(next_of(unwanted), Next::Say(ChargeOutcome::Voided));
}

#[test]
fn a_declined_intent_is_cancelled_before_the_decline_is_reported() {
    let refused = r#""status": "requires_payment_method", "last_payment_error": {"type": "card_error",
        "code": "card_declined", "decline_code": "generic_decline", "message": "Your card was declined."}"#;
    let Next::Decline(outcome) = next(&intent(refused)) else { panic!("the intent could be retried") };
    assert_eq!(code_of(&outcome), "PAYMENT_DECLINED");
    let unauthenticated = r#""status": "requires_action", "next_action": {"type": "use_stripe_sdk"}"#;
    let Next::Decline(outcome) = next(&intent(unauthenticated)) else { panic!("the shopper could still confirm it") };
    assert_eq!(code_of(&outcome), "AUTHENTICATION_REQUIRED");
    // After a crash between the cancellation and the record.
    let Next::Say(outcome) = next(&intent(r#""status": "canceled", "cancellation_reason": "abandoned""#)) else {
        panic!("a cancelled intent is final")
    };
    assert_eq!(code_of(&outcome), "PAYMENT_DECLINED");
}

#[test]
fn a_failed_confirmation_is_classified_by_its_cause() {
    let declined = |status, body: &str| match not_confirmed(&fault(status, body)) {
        Ok(Next::Decline(outcome)) => code_of(&outcome).to_owned(),
        other => panic!("{body}: {other:?}"),
    };
    for (body, code) in [
        (
            r#"{"error": {"type": "card_error", "code": "card_declined", "decline_code": "insufficient_funds"}}"#,
            "PAYMENT_DECLINED",
        ),
        (r#"{"error": {"type": "card_error", "code": "expired_card"}}"#, "PAYMENT_DECLINED"),
        (
            r#"{"error": {"type": "card_error", "code": "authentication_required", "decline_code": "authentication_required"}}"#,
            "AUTHENTICATION_REQUIRED",
        ),
    ] {
        assert_eq!(declined(402, body), code);
    }
    let unknown = r#"{"error": {"type": "invalid_request_error", "code": "resource_missing", "param": "payment_method",
        "message": "No such PaymentMethod: 'pm_card_of_mars'"}}"#;
    let used = r#"{"error": {"type": "invalid_request_error", "message": "This PaymentMethod was previously used
        without being attached to a Customer or was detached from a Customer, and may not be used again."}}"#;
    for body in [unknown, &used.replace('\n', " ")] {
        assert_eq!(declined(400, body), "INVALID_PAYMENT_METHOD");
    }
    let changed = r#"{"error": {"type": "invalid_request_error", "code": "payment_intent_unexpected_state"}}"#;
    assert!(matches!(not_confirmed(&fault(400, changed)), Ok(Next::Wait(_))), "its state decides");
    let foreign = r#"{"error": {"type": "invalid_request_error", "code": "resource_missing", "param": "intent"}}"#;
    assert!(not_confirmed(&fault(404, foreign)).is_err(), "a key of another account is no decline");
}

#[test]
fn a_configuration_error_does_not_blame_the_card() {
    for (status, error) in [
        (400, r#""code": "testmode_charges_only""#),
        (400, r#""code": "livemode_mismatch", "param": "payment_method""#),
        (400, r#""code": "payment_method_unactivated""#),
        (400, r#""code": "parameter_unknown", "param": "error_on_requires_action""#),
        (400, r#""message": "Your account cannot currently make live charges.""#),
        (400, r#""param": "payment_method", "message": "No such PaymentMethod; a similar object exists in test mode""#),
        (402, r#""code": "card_declined", "decline_code": "test_mode_live_card""#),
    ] {
        let fault = fault(status, &format!(r#"{{"error": {{{error}}}}}"#));
        assert_eq!(not_confirmed(&fault), Ok(Next::Decline(ChargeOutcome::unavailable())), "{error}");
    }
    assert_eq!(
        not_made(&fault(400, r#"{"error": {"code": "testmode_charges_only"}}"#)),
        Ok(ChargeOutcome::unavailable())
    );
}

#[test]
fn decline_messages_do_not_reveal_sensitive_decline_codes() {
    let sentence = |decline: &str| {
        let fault = Fault { decline_code: Some(decline.to_owned()), ..Fault::default() };
        match declined(&fault) {
            ChargeOutcome::Declined { reason, .. } => reason,
            other => panic!("{other:?}"),
        }
    };
    for sensitive in ["stolen_card", "lost_card", "fraudulent", "pickup_card", "merchant_blacklist"] {
        assert_eq!(sentence(sensitive), sentence("generic_decline"));
    }
    assert_ne!(sentence("expired_card"), sentence("generic_decline"));
}

#[test]
fn an_error_of_the_shop_is_not_a_decline() {
    let small = r#"{"error": {"type": "invalid_request_error", "code": "amount_too_small", "param": "amount"}}"#;
    assert_eq!(not_made(&fault(400, small)).as_ref().map(code_of), Ok("AMOUNT_TOO_SMALL"));
    let currency =
        r#"{"error": {"type": "invalid_request_error", "param": "currency", "message": "Invalid currency"}}"#;
    assert!(not_made(&fault(400, currency)).is_err());
    for (status, body) in [
        (
            401,
            r#"{"error": {"type": "invalid_request_error", "message": "Invalid API Key provided: sk_test_****p7dc"}}"#,
        ),
        (
            403,
            r#"{"error": {"type": "invalid_request_error", "message": "The provided key 'rk_test_****p7dc' may not"}}"#,
        ),
        (409, r#"{"error": {"type": "idempotency_error", "code": "idempotency_key_in_use"}}"#),
        (429, r#"{"error": {"type": "invalid_request_error", "code": "lock_timeout"}}"#),
        (429, r#"{"error": {"type": "invalid_request_error", "code": "rate_limit"}}"#),
        (500, r#"{"error": {"type": "api_error"}}"#),
        (503, "<html>"),
        (200, "<html>"),
        (302, ""),
    ] {
        let Err(UnknownOutcome(reason)) = RawResponse::of(status, false, body).read::<Intent>() else {
            panic!("{status} decides nothing")
        };
        assert!(!reason.contains("p7dc"), "no part of the key: {reason}");
    }
}

#[test]
fn an_idempotency_key_is_spent_once_stripe_replays_an_error_for_it() {
    let fault = r#"{"error": {"type": "api_error"}}"#;
    assert!(RawResponse::of(500, true, fault).is_spent());
    assert!(
        !RawResponse::of(500, false, fault).is_spent(),
        "it may have taken effect, so the retry needs the same key"
    );
    assert!(!RawResponse::of(402, true, r#"{"error": {"type": "card_error"}}"#).is_spent(), "a decline is final");
    let other_fields = r#"{"error": {"type": "idempotency_error", "message": "Keys for idempotent requests can only be
        used with the same parameters they were first used with."}}"#;
    assert!(RawResponse::of(400, false, &other_fields.replace('\n', " ")).is_spent());
    let in_use = r#"{"error": {"type": "idempotency_error", "code": "idempotency_key_in_use"}}"#;
    assert!(!RawResponse::of(409, false, in_use).is_spent(), "another request is using the key");
}

#[test]
fn a_refund_is_complete_only_when_stripe_reports_success() {
    let result = |more: &str| {
        let body = format!(r#"{{"id": "re_1", "object": "refund", "amount": 1000, "metadata": {{}}, {more}}}"#);
        match RawResponse::of(200, false, &body).read() {
            Ok(Reply::Object(refund)) => reversal(&refund),
            other => panic!("{body}: {other:?}"),
        }
    };
    let reversed = ReversalOutcome::Reversed { reference: "re_1".to_owned() };
    assert_eq!(result(r#""status": "succeeded""#), reversed);
    for open in ["pending", "requires_action", "of_a_later_release"] {
        let outcome = result(&format!(r#""status": "{open}", "pending_reason": "insufficient_funds""#));
        assert!(matches!(outcome, ReversalOutcome::Accepted { .. }), "{open}");
    }
    for over in ["failed", "canceled"] {
        let ReversalOutcome::Refused { .. } = result(&format!(r#""status": "{over}""#)) else {
            panic!("{over} must count as refused")
        };
    }
}

#[test]
fn a_rejected_refund_returns_no_money() {
    let outcome = |status, body| not_refunded(&fault(status, body));
    let already = r#"{"error": {"type": "invalid_request_error", "code": "charge_already_refunded"}}"#;
    assert!(matches!(outcome(400, already), ReversalOutcome::Refused { .. }));
    let too_much = r#"{"error": {"type": "invalid_request_error", "param": "amount",
        "message": "Refund amount (€20.00) is greater than unrefunded amount on charge (€10.00)"}}"#;
    assert!(matches!(outcome(400, too_much), ReversalOutcome::Refused { .. }));
    let foreign =
        r#"{"error": {"type": "invalid_request_error", "code": "resource_missing", "param": "payment_intent"}}"#;
    assert!(matches!(outcome(404, foreign), ReversalOutcome::Refused { .. }));
}
