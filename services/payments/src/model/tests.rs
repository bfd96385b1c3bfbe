use proptest::prelude::*;

use super::*;

fn euro(minor: i64) -> Money {
    Money::from_minor(minor, Currency::EUR).unwrap()
}

fn payment(status: PaymentStatus, captured: i64) -> Payment {
    Payment {
        id: PaymentId::new(),
        order_id: OrderId::new(),
        user_id: UserId::new(),
        status,
        bill: Some(Bill {
            amount: euro(1000),
            method: "pm_card_visa".to_owned(),
            captured: euro(captured),
            promised: euro(0),
            refunded: euro(0),
        }),
        provider_ref: None,
        failure: None,
        correlation_id: CorrelationId::new(),
        requested_by: Some(EventId::new()),
        refund_request: None,
        attempts: 0,
        version: 0,
        is_overdue: false,
        test: false,
        processing: false,
        in_account: false,
        hold: None,
    }
}

fn refund_of(payment: &Payment, amount: Money) -> Refund {
    Refund::new(payment.id, amount, "returned".to_owned())
}

fn wants_refund(payment: &mut Payment) {
    payment.refund_request = Some(RefundRequest { requested_by: EventId::new(), reason: "cancelled".to_owned() });
}

fn captured() -> Result<ChargeOutcome, UnknownOutcome> {
    Ok(ChargeOutcome::Captured { reference: "ch_1".to_owned() })
}

fn declined() -> Result<ChargeOutcome, UnknownOutcome> {
    Ok(ChargeOutcome::Declined { code: "PAYMENT_DECLINED".to_owned(), reason: "Declined.".to_owned() })
}

fn voided() -> Result<ChargeOutcome, UnknownOutcome> {
    Ok(ChargeOutcome::Voided)
}

fn lost<T>() -> Result<T, UnknownOutcome> {
    Err(UnknownOutcome("timed out".to_owned()))
}

#[test]
fn an_unknown_outcome_is_never_a_failure() {
    for status in PaymentStatus::ALL {
        for request in [Request::Pay, Request::Refund] {
            let verdict = settle(status, request, &lost());
            assert!(matches!(verdict, Verdict::AskAgain | Verdict::Keep), "{status:?} {request:?}: {verdict:?}");
        }
    }
}

#[test]
fn a_settled_payment_never_changes_its_outcome() {
    for status in PaymentStatus::ALL {
        for outcome in [captured(), declined(), voided(), lost()] {
            let mut before = payment(status, 0);
            if !before.is_settled() {
                continue;
            }
            before.version = 1;
            let mut after = before.clone();
            let verdict = after.settle(&outcome);
            assert!(matches!(verdict, Verdict::Keep | Verdict::Contradiction));
            assert_eq!(before, after, "{status:?} {outcome:?}");
        }
    }
}

#[test]
fn a_capture_is_published_unless_the_order_requested_a_refund() {
    let mut wanted = payment(PaymentStatus::Pending, 0);
    assert_eq!(wanted.settle(&captured()), Verdict::Settle(PaymentStatus::Captured, SagaReply::Processed));
    assert_eq!((wanted.version, wanted.bill.unwrap().captured), (1, euro(1000)));

    let mut unwanted = payment(PaymentStatus::Pending, 0);
    wants_refund(&mut unwanted);
    assert_eq!(unwanted.settle(&captured()), Verdict::CaptureAndRefund);
    assert_eq!(unwanted.refund_all(), Ok(RefundPlan::Begin(euro(1000))));
    assert_eq!(unwanted.refund_all(), Ok(RefundPlan::Wait), "the amount is already being refunded");
}

#[test]
fn a_payment_cancelled_before_its_charge_has_nothing_to_refund() {
    let mut unwanted = payment(PaymentStatus::Pending, 0);
    wants_refund(&mut unwanted);
    assert_eq!(unwanted.refund_all(), Ok(RefundPlan::Wait), "the charge's outcome must be known first");
    assert_eq!(unwanted.settle(&voided()), Verdict::Settle(PaymentStatus::Failed, SagaReply::NothingCaptured));
    assert_eq!(unwanted.version, 2);
    assert_eq!(unwanted.repeated_reply(), None);
}

#[test]
fn a_settled_payment_repeats_the_same_reply() {
    let mut paid = payment(PaymentStatus::Pending, 0);
    assert_eq!(paid.repeated_reply(), None, "there is no reply until it is settled");
    paid.settle(&captured());
    assert_eq!(paid.repeated_reply(), Some(SagaReply::Processed));

    let mut refused = payment(PaymentStatus::Pending, 0);
    refused.settle(&declined());
    assert_eq!(refused.repeated_reply(), Some(SagaReply::Failed));
}

#[test]
fn only_captured_money_can_be_refunded() {
    use PaymentStatus as S;
    for status in [S::Pending, S::Authorized, S::Declined, S::Failed] {
        assert_eq!(payment(status, 0).refund_some(None), Err(RefundRefusal::NotCaptured), "{status:?}");
    }
    for amount in [0, -1] {
        let refusal = payment(S::Captured, 1000).refund_some(Some(euro(amount)));
        assert_eq!(refusal, Err(RefundRefusal::NotPositive));
    }
    let yen = Money::from_minor(5, "JPY".parse().unwrap()).unwrap();
    assert_eq!(payment(S::Captured, 1000).refund_some(Some(yen)), Err(RefundRefusal::OtherCurrency(Currency::EUR)));
}

#[test]
fn a_rejected_refund_makes_its_amount_refundable_again() {
    let mut paid = payment(PaymentStatus::Captured, 1000);
    let amount = paid.refund_some(Some(euro(700))).unwrap();
    let mut refund = refund_of(&paid, amount);
    let refused = Ok(ReversalOutcome::Refused { reason: "closed account".to_owned() });
    assert_eq!(settle_refund(&mut paid, &mut refund, &refused), Ok(RefundVerdict::Failed));
    assert_eq!(paid.status, PaymentStatus::Captured);
    assert_eq!(paid.refund_some(None), Ok(euro(1000)));
}

#[test]
fn the_retry_delay_grows_with_each_attempt() {
    let waits: Vec<u128> = (1..=7).map(|attempts| ask_again_after(attempts).as_millis()).collect();
    assert_eq!(waits, [500, 1000, 2000, 4000, 5000, 5000, 5000]);
    assert_eq!(ask_again_after(100), Duration::from_secs(5));
    assert_eq!(ask_again_after(u32::MAX), Duration::from_secs(30));
}

#[derive(Debug, Clone)]
enum Step {
    ChargeResult(Result<ChargeOutcome, UnknownOutcome>),
    OrderWantsRefund,
    AdminRefunds(Option<i64>),
    RefundResult(usize, Result<ReversalOutcome, UnknownOutcome>),
}

fn step() -> impl Strategy<Value = Step> {
    let reversed = || Ok(ReversalOutcome::Reversed { reference: "re_1".to_owned() });
    let refused = || Ok(ReversalOutcome::Refused { reason: "closed account".to_owned() });
    prop_oneof![
        3 => prop::sample::select(vec![captured(), captured(), declined(), voided(), lost()])
            .prop_map(Step::ChargeResult),
        1 => Just(Step::OrderWantsRefund),
        4 => prop::option::of(-10i64..1200).prop_map(Step::AdminRefunds),
        6 => (0usize..8, prop::sample::select(vec![reversed(), refused(), lost()]))
            .prop_map(|(which, outcome)| Step::RefundResult(which, outcome)),
    ]
}

proptest! {
    /// For any sequence of inputs, the amounts stay consistent and a settled outcome never changes.
    #[test]
    fn amounts_stay_consistent_for_any_sequence_of_inputs(steps in prop::collection::vec(step(), 0..40)) {
        let mut payment = payment(PaymentStatus::Pending, 0);
        let mut refunds: Vec<Refund> = Vec::new();
        let mut processed = 0;
        for step in steps {
            let before = (payment.version, payment.is_settled());
            match step {
                Step::ChargeResult(outcome) => match payment.settle(&outcome) {
                    Verdict::Settle(_, SagaReply::Processed) => processed += 1,
                    Verdict::CaptureAndRefund => begin(&mut payment, &mut refunds),
                    _ => {}
                },
                Step::OrderWantsRefund => {
                    wants_refund(&mut payment);
                    begin(&mut payment, &mut refunds);
                }
                Step::AdminRefunds(amount) => {
                    if let Ok(amount) = payment.refund_some(amount.map(euro)) {
                        let refund = refund_of(&payment, amount);
                        refunds.push(refund);
                    }
                }
                Step::RefundResult(which, outcome) => {
                    if let Some(refund) = refunds.get_mut(which) {
                        let was = refund.status;
                        settle_refund(&mut payment, refund, &outcome).unwrap();
                        prop_assert!(was == RefundStatus::Pending || was == refund.status);
                    }
                }
            }
            prop_assert!(payment.version >= before.0, "versions never decrease");
            prop_assert!(!before.1 || payment.is_settled(), "a settled payment stays settled");
            check(&payment, &refunds)?;
        }
        prop_assert!(processed <= 1);
    }
}

fn begin(payment: &mut Payment, refunds: &mut Vec<Refund>) {
    if let RefundPlan::Begin(amount) = payment.refund_all().unwrap() {
        refunds.push(refund_of(payment, amount));
    }
}

fn check(payment: &Payment, refunds: &[Refund]) -> Result<(), TestCaseError> {
    let bill = payment.bill.as_ref().unwrap();
    let sum = |statuses: &[RefundStatus]| -> i64 {
        refunds.iter().filter(|refund| statuses.contains(&refund.status)).map(|refund| refund.amount.minor()).sum()
    };
    prop_assert!(bill.captured.is_zero() || bill.captured == bill.amount);
    prop_assert_eq!(bill.promised.minor(), sum(&[RefundStatus::Pending, RefundStatus::Succeeded]));
    prop_assert_eq!(bill.refunded.minor(), sum(&[RefundStatus::Succeeded]));
    prop_assert!(bill.promised.minor() <= bill.captured.minor());
    let expected = match (bill.captured.minor(), bill.refunded.minor()) {
        (0, _) => return Ok(()),
        (_, 0) => PaymentStatus::Captured,
        (captured, refunded) if captured == refunded => PaymentStatus::Refunded,
        (_, _) => PaymentStatus::PartiallyRefunded,
    };
    prop_assert_eq!(payment.status, expected);
    Ok(())
}
