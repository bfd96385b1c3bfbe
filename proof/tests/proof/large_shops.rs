//! Simulation tests: thousands of random shops keep the invariants, and every injected bug is detected.

use proof::setup::Mistake;
use proof::simulation::simulate;

/// A mistake counts as undetected if this many shops pass with it.
const MOST_SEEDS: u64 = 2_000;

/// Regression seeds, which exposed a bug in the model or in production code.
const ONCE_BROKEN: &[u64] = &[];

#[test]
fn thousands_of_random_shops_keep_the_invariants() {
    let (mut sagas, mut sold, mut faults) = (0, 0, 0);
    for seed in ONCE_BROKEN.iter().copied().chain(0..2_000) {
        match simulate(seed, None) {
            Ok(report) => {
                sagas += report.sagas;
                sold += report.sold;
                faults += report.faults;
            }
            Err(broken) => panic!(
                "seed {}: {}; `cargo run -p proof -- seed {}` prints every action",
                broken.seed, broken.violation, broken.seed
            ),
        }
    }
    println!("{sagas} sagas, {sold} of them sold, {faults} faults");
    assert!(sold * 10 > sagas && (sagas - sold) * 10 > sagas, "sold and unsold orders must both be frequent");
}

#[test]
fn a_seed_is_reproducible() {
    assert_eq!(simulate(7, None).expect("no violation"), simulate(7, None).expect("no violation"));
}

macro_rules! detected {
    ($($test:ident: $mistake:ident;)*) => {
        $(#[test]
        fn $test() {
            let detected = (0..MOST_SEEDS).find_map(|seed| simulate(seed, Some(Mistake::$mistake)).err());
            let broken = detected.expect("the mistake was not detected");
            println!("seed {}: {}", broken.seed, broken.violation);
        })*

        #[test]
        fn every_mistake_has_its_test() {
            assert_eq!(Mistake::ALL.as_slice(), [$(Mistake::$mistake),*]);
        }
    };
}

detected! {
    a_missing_idempotency_record_is_detected: NoIdempotencyRecord;
    acknowledging_before_the_commit_is_detected: AcknowledgeBeforeCommit;
    failures_recorded_as_processed_are_detected: FailureRecordedAsProcessed;
    dead_lettering_a_whole_batch_is_detected: PoisonTakesItsBatch;
    deleting_before_the_confirm_is_detected: DeleteBeforeConfirm;
    publishing_before_the_commit_is_detected: PublishBeforeCommit;
    events_in_a_second_transaction_are_detected: EventsInASecondTransaction;
    reserving_unavailable_stock_is_detected: NoStockCondition;
    reserving_stock_without_a_lock_is_detected: NoRowLock;
    a_release_without_a_tombstone_is_detected: NoStockTombstone;
    a_refund_without_a_tombstone_is_detected: NoPaymentTombstone;
    charges_without_a_key_are_detected: ChargeWithoutKey;
    refunds_without_a_key_are_detected: RefundWithoutKey;
    treating_a_timeout_as_a_decline_is_detected: SilenceIsADecline;
    compensations_in_forward_order_are_detected: CompensatedInForwardOrder;
    a_cancellation_without_refund_is_detected: CancelledWithoutRefund;
    a_cart_that_is_not_frozen_is_detected: CartNotFrozen;
    an_ignored_usage_limit_is_detected: NoUsageLimit;
    a_use_released_twice_is_detected: UseReleasedTwice;
    a_cancelled_order_that_keeps_its_use_is_detected: CancelledKeepsUse;
}
