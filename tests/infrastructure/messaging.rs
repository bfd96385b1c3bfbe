//! Integration tests of the messaging crate: one suite that runs on every transport, plus transport-specific tests.

mod backlog;
mod conformance;
mod crashes;
mod dead_letters;
mod faults;
mod harness;
mod killable;
mod linger;
mod logs;
mod postgres;
mod probe;
mod rabbit_probe;
mod rabbitmq;
mod relays;
mod releases;
mod traces;

/// Runs each case on each transport, as a test of its own.
macro_rules! on_every_transport {
    ($($module:ident::$case:ident,)*) => {
        mod direct {
            $(#[tokio::test] async fn $case() { super::$module::$case(crate::messaging::harness::Kind::Direct).await })*
        }
        mod relayed {
            $(#[tokio::test] async fn $case() { super::$module::$case(crate::messaging::harness::Kind::Relayed).await })*
        }
        mod rabbit {
            $(#[tokio::test] async fn $case() { super::$module::$case(crate::messaging::harness::Kind::Rabbit).await })*
        }
    };
}

on_every_transport! {
    conformance::events_are_consumed_once,
    conformance::an_event_arrives_without_waiting_for_a_sweep,
    conformance::duplicates_change_nothing,
    conformance::only_the_poison_message_of_a_batch_is_dead_lettered,
    conformance::ten_poison_messages_among_a_thousand_are_dead_lettered,
    conformance::unreadable_messages_are_dead_lettered_and_the_rest_applied,
    conformance::a_retry_is_delayed_and_blocks_no_other_message,
    conformance::a_message_is_dead_lettered_after_the_last_retry_tier,
    conformance::a_panic_counts_as_an_attempt,
    conformance::a_statement_timeout_counts_as_an_attempt,
    conformance::a_message_that_waits_for_a_lock_is_never_dead_lettered,
    conformance::an_unroutable_event_is_never_marked_as_sent,
    conformance::two_consumers_share_a_queue_without_double_effects,
    conformance::a_tap_reports_events_and_gaps,
    conformance::depths_count_the_waiting_messages_of_each_queue,
    dead_letters::listing_dead_letters_changes_nothing,
    dead_letters::a_replay_has_one_effect_and_only_in_its_own_queue,
    dead_letters::a_replay_resets_the_attempts,
    dead_letters::concurrent_operators_handle_each_dead_letter_once,
    dead_letters::discarding_removes_only_the_selected_dead_letters,
    crashes::only_the_message_that_aborts_its_process_is_dead_lettered,
    crashes::only_the_message_that_crashes_its_consumer_is_dead_lettered,
    faults::messages_of_a_crashed_consumer_go_to_the_next,
    faults::shutdown_finishes_the_current_message_and_releases_the_rest,
    faults::events_wait_during_a_broker_outage_and_then_drain,
    faults::the_after_commit_callback_runs_even_if_the_acknowledgement_fails,
    faults::a_stalled_consumer_duplicates_no_effect,
    faults::a_paused_relay_duplicates_no_effect,
    faults::an_event_that_commits_late_is_applied,
    faults::concurrent_duplicates_in_two_replicas_have_one_effect,
    faults::a_consumer_dead_letters_nothing_during_a_database_outage,
    traces::a_trace_propagates_to_caused_events,
    traces::only_failed_attempts_are_recorded,
}
