use chrono::{DateTime, TimeDelta, Utc};
use domain::{CorrelationId, Currency, OrderId, PaymentId, UserId};
use payments_client::PaymentStatus;
use proptest::prelude::*;

use super::*;
use crate::model::{Bill, RETURNED_ELSEWHERE};
use RefundStatus::{Failed, Pending, Succeeded};

fn euro(minor: i64) -> Money {
    Money::from_minor(minor, Currency::EUR).unwrap()
}

/// A captured payment of 50.00.
fn paid() -> Books {
    let (all, none) = (euro(5000), euro(0));
    let payment = Payment {
        id: PaymentId::new(),
        order_id: OrderId::new(),
        user_id: UserId::new(),
        status: PaymentStatus::Captured,
        bill: Some(Bill { amount: all, method: String::new(), captured: all, promised: none, refunded: none }),
        provider_ref: None,
        failure: None,
        correlation_id: CorrelationId::new(),
        requested_by: None,
        refund_request: None,
        attempts: 0,
        version: 1,
        is_overdue: false,
        test: false,
        processing: false,
        in_account: false,
        hold: None,
    };
    Books::new(payment, Vec::new())
}

/// Adds a refund of the shop, which has succeeded if it has a reference.
fn request(books: &mut Books, minor: i64, reference: Option<&str>) -> RefundId {
    let amount = books.payment.refund_some(Some(euro(minor))).unwrap();
    let mut refund = Refund::new(books.payment.id, amount, "goodwill".to_owned());
    if let Some(reference) = reference.map(str::to_owned) {
        settle_refund(&mut books.payment, &mut refund, &Ok(ReversalOutcome::Reversed { reference })).unwrap();
    }
    let id = refund.id;
    books.refunds.push(refund);
    id
}

fn listed(reference: &str, minor: i64, status: RefundStatus) -> ProviderRefund {
    let (reference, created_at) = (reference.to_owned(), DateTime::UNIX_EPOCH);
    ProviderRefund { reference, refund_id: None, amount: euro(minor), status, failure_reason: None, created_at }
}

fn dispute(status: DisputeStatus, minor: i64) -> Dispute {
    Dispute {
        reference: "dp_1".to_owned(),
        amount: euro(minor),
        status,
        reason: String::new(),
        created_at: DateTime::UNIX_EPOCH,
        updated_at: None,
        refund_references: Vec::new(),
    }
}

fn promised_and_refunded(books: &Books) -> (i64, i64) {
    let bill = books.payment.bill.as_ref().unwrap();
    (bill.promised.minor(), bill.refunded.minor())
}

#[test]
fn a_refund_that_the_provider_paid_twice_is_recorded_twice() {
    let mut books = paid();
    let refund_id = Some(request(&mut books, 1000, Some("re_1")));
    let both = ["re_1", "re_2"].map(|reference| ProviderRefund { refund_id, ..listed(reference, 1000, Succeeded) });
    books.reconcile(&both, &[]).unwrap();
    assert_eq!((promised_and_refunded(&books), books.events.len()), ((2000, 2000), 1));
}

#[test]
fn a_pending_refund_of_the_shop_is_left_to_the_worker() {
    let mut books = paid();
    let refund_id = Some(request(&mut books, 5000, None));
    books.reconcile(&[ProviderRefund { refund_id, ..listed("re_1", 5000, Succeeded) }], &[]).unwrap();
    assert_eq!((promised_and_refunded(&books), books.refunds.len()), ((5000, 0), 1));
}

#[test]
fn a_manual_record_stands_for_earlier_refunds_only() {
    let mut books = paid();
    request(&mut books, 1000, Some(RETURNED_ELSEWHERE));
    let later = ProviderRefund { created_at: Utc::now() + TimeDelta::hours(1), ..listed("re_3", 300, Succeeded) };
    books.reconcile(&[later, listed("re_1", 400, Succeeded), listed("re_2", 200, Succeeded)], &[]).unwrap();
    assert_eq!(promised_and_refunded(&books), (1300, 1300));
}

#[test]
fn any_manual_record_stands_for_what_happened_before_the_first_poll() {
    let in_hours = |hours| Utc::now() + TimeDelta::hours(hours);
    for (minor, made_at, expected) in [(1000, 1, 1000), (1500, -1, 1500), (400, 1, 1000), (1000, 3, 2000)] {
        let mut books = paid();
        books.first_polled_at = Some(in_hours(2));
        request(&mut books, 1000, Some(RETURNED_ELSEWHERE));
        let refunds = [ProviderRefund { created_at: in_hours(made_at), ..listed("re_1", minor, Succeeded) }];
        for _ in 0..2 {
            books.reconcile(&refunds, &[]).unwrap();
            assert_eq!(promised_and_refunded(&books), (expected, expected), "{minor} at {made_at}");
        }
    }
}

#[test]
fn several_manual_records_can_stand_for_one_refund() {
    let mut books = paid();
    request(&mut books, 500, Some(RETURNED_ELSEWHERE));
    request(&mut books, 500, Some(RETURNED_ELSEWHERE));
    books.reconcile(&[listed("re_1", 1000, Succeeded)], &[]).unwrap();
    assert_eq!(promised_and_refunded(&books), (1000, 1000));
}

#[test]
fn a_refund_beyond_the_payment_is_reported() {
    let mut books = paid();
    request(&mut books, 2000, Some(RETURNED_ELSEWHERE));
    books.reconcile(&[listed("re_1", 5000, Succeeded)], &[]).unwrap();
    assert_eq!((promised_and_refunded(&books), books.excess), ((5000, 5000), vec!["re_1".to_owned()]));
}

#[test]
fn a_chargeback_takes_what_is_left_until_the_dispute_is_won() {
    use DisputeStatus::{Inquiry, Lost, Open, Won};
    let mut books = paid();
    for (status, expected) in [(Inquiry, 500), (Open, 5000), (Lost, 5000), (Won, 500), (Open, 5000), (Won, 500)] {
        books.reconcile(&[listed("re_1", 500, Succeeded)], &[dispute(status, 5000)]).unwrap();
        assert_eq!(promised_and_refunded(&books), (expected, expected), "{status:?}");
    }
    assert!(books.failed.is_empty() && books.excess.is_empty());
}

#[test]
fn a_dispute_and_the_refund_that_pays_it_out_count_once_in_any_order() {
    use DisputeStatus::{Inquiry, Lost, Open, Won};
    let payout = listed("re_1", 2000, Succeeded);
    // Each step has the dispute's status and amount, the number of listed payouts, and the total refunded.
    for steps in [
        [(Open, 5000, 0, 5000), (Lost, 2000, 0, 2000), (Lost, 2000, 1, 2000)],
        [(Open, 2000, 1, 2000), (Lost, 2000, 1, 2000), (Won, 2000, 1, 0)],
        [(Open, 2000, 0, 2000), (Open, 2000, 1, 2000), (Won, 2000, 1, 2000)],
        [(Inquiry, 5000, 1, 2000), (Lost, 2000, 1, 2000), (Lost, 3000, 1, 5000)],
    ] {
        let mut books = paid();
        let once_lost = Vec::from_iter((steps[1].0 == Lost).then(|| "dp_1".to_owned()));
        for (status, minor, payouts, expected) in steps {
            let mut disputes = [dispute(status, minor)];
            let mut refunds = vec![payout.clone(); payouts];
            books.count_chargebacks_once(&mut refunds, &mut disputes, &once_lost).unwrap();
            books.reconcile(&refunds, &disputes).unwrap();
            assert_eq!(promised_and_refunded(&books), (expected, expected), "{status:?} in {steps:?}");
        }
        assert!(books.failed.is_empty() && books.excess.is_empty());
    }
}

#[test]
fn several_refunds_can_pay_out_one_dispute() {
    let mut refunds = vec![listed("re_1", 2000, Succeeded), listed("re_2", 1000, Succeeded)];
    let mut disputes = [dispute(DisputeStatus::Lost, 3000)];
    paid().count_chargebacks_once(&mut refunds, &mut disputes, &[]).unwrap();
    let refunded: i64 = refunds.iter().map(|refund| refund.amount.minor()).sum();
    assert_eq!(refunded + disputes[0].amount.minor(), 3000);
}

#[test]
fn a_dispute_is_paid_out_by_the_refunds_that_it_names_and_by_no_other() {
    let late = ProviderRefund { created_at: Utc::now(), ..listed("re_2", 1500, Succeeded) };
    for (named, expected) in [("re_2", 4000), ("re_3", 5500), ("re_1", 3500)] {
        let (books, mut refunds) = (paid(), vec![listed("re_1", 2000, Succeeded), late.clone()]);
        let mut disputes =
            [Dispute { refund_references: vec![named.to_owned()], ..dispute(DisputeStatus::Lost, 2000) }];
        books.count_chargebacks_once(&mut refunds, &mut disputes, &[]).unwrap();
        let refunded: i64 = refunds.iter().map(|refund| refund.amount.minor()).sum();
        assert_eq!(refunded + disputes[0].amount.minor(), expected, "{named}");
    }
}

proptest! {
    /// Each refund passes through `STAGES` up to its last stage; a list may show any earlier one, or omit the refund.
    #[test]
    fn stale_and_repeated_lists_end_in_the_providers_totals(
        refunds in prop::collection::vec((1..1000i64, 0..3usize), 1..5),
        stale in prop::collection::vec(prop::collection::vec(0..4usize, 5), 0..6),
        newest_at in 0..6usize,
    ) {
        const STAGES: [RefundStatus; 3] = [Pending, Succeeded, Failed];
        let mut lags = stale;
        lags.insert(newest_at.min(lags.len()), vec![0; 5]);
        let mut books = paid();
        for lag in lags {
            let list = refunds.iter().zip(lag).enumerate().filter_map(|(number, ((minor, last), lag))| {
                Some(listed(&format!("re_{number}"), *minor, STAGES[last.checked_sub(lag)?]))
            });
            books.reconcile(&list.collect::<Vec<_>>(), &[]).unwrap();
        }
        let total = |stage| refunds.iter().filter(|(_, last)| *last == stage).map(|(minor, _)| minor).sum::<i64>();
        // A refund first seen as failed has no record, so a stale list can add it until the next check.
        let newest = refunds.iter().enumerate().filter(|(_, (_, last))| *last == 2);
        let failed: Vec<_> = newest.map(|(number, (minor, _))| listed(&format!("re_{number}"), *minor, Failed)).collect();
        books.reconcile(&failed, &[]).unwrap();
        prop_assert_eq!(promised_and_refunded(&books), (total(0) + total(1), total(1)));
    }
}
