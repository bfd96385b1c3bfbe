use std::collections::HashSet;

use proptest::prelude::*;

use super::*;

/// Every state that can be reached from `Pending`, with how it was reached.
fn reachable() -> Vec<(State, Input, State, Vec<Command>)> {
    let mut seen = HashSet::from([State::Pending]);
    let mut todo = vec![State::Pending];
    let mut edges = Vec::new();
    while let Some(state) = todo.pop() {
        for input in Input::ALL {
            if let Ok(transition) = next(&state, input) {
                if seen.insert(transition.to.clone()) {
                    todo.push(transition.to.clone());
                }
                edges.push((state.clone(), input, transition.to, transition.commands));
            }
        }
    }
    edges
}

fn run(inputs: &[Input]) -> (State, Vec<Command>) {
    let mut state = State::Pending;
    let mut commands = Vec::new();
    for input in inputs {
        if let Ok(transition) = next(&state, *input) {
            state = transition.to;
            commands.extend(transition.commands);
        }
    }
    (state, commands)
}

#[test]
fn a_successful_order_passes_through_every_state() {
    let (state, commands) = run(&[Input::CheckoutInitiated, Input::StockReserved, Input::PaymentProcessed]);
    assert_eq!(state, State::Confirmed);
    assert_eq!(commands, [Command::Place, Command::RequestPayment, Command::Confirm]);
}

#[test]
fn a_declined_payment_is_compensated_in_reverse_order() {
    let (state, commands) = run(&[
        Input::CheckoutInitiated,
        Input::StockReserved,
        Input::PaymentFailed,
        Input::StockReleased,
        Input::CartReopened,
    ]);
    assert_eq!(state, State::Compensated);
    assert_eq!(
        commands[2..],
        [Command::Fail, Command::Ask(Compensation::Release), Command::Ask(Compensation::Reopen), Command::RollBack]
    );
}

#[test]
fn a_cancelled_sale_leaves_the_cart_ordered() {
    let (state, commands) = run(&[
        Input::CheckoutInitiated,
        Input::StockReserved,
        Input::PaymentProcessed,
        Input::Cancel,
        Input::Refunded,
        Input::StockReleased,
    ]);
    assert_eq!(state, State::Cancelled);
    assert!(!commands.contains(&Command::Ask(Compensation::Reopen)));
}

#[test]
fn a_payment_after_cancellation_is_refunded() {
    let (_, commands) =
        run(&[Input::CheckoutInitiated, Input::StockReserved, Input::Cancel, Input::Refunded, Input::PaymentProcessed]);
    assert_eq!(commands.iter().filter(|command| **command == Command::Ask(Compensation::Refund)).count(), 2);
}

#[test]
fn an_unacknowledged_compensation_gets_stuck_and_can_be_resumed() {
    let mut inputs = vec![Input::CheckoutInitiated, Input::StockRefused];
    inputs.extend([Input::Deadline; MAX_ASKED as usize]);
    let (state, _) = run(&inputs);
    assert!(matches!(state, State::Stuck(Ending::Failure, _)), "{state:?}");
    inputs.extend([Input::Retry, Input::CartReopened]);
    assert_eq!(run(&inputs).0, State::Compensated);
}

#[test]
fn shipped_orders_cannot_be_cancelled() {
    assert_eq!(next(&State::PartlyShipped, Input::Cancel), Err(Illegal));
    assert_eq!(next(&State::Shipped, Input::Cancel), Err(Illegal));
    assert_eq!(next(&State::Delivered, Input::Cancel), Err(Illegal));
}

#[test]
fn stock_and_payment_are_compensated_whenever_they_may_have_been_taken() {
    for (from, input, to, _) in reachable() {
        let fails =
            matches!(to, State::Compensating(..)) && !matches!(from, State::Compensating(..) | State::Stuck(..));
        if !fails {
            continue;
        }
        let stock_requested = !matches!(from, State::Pending);
        let stock_refused = input == Input::StockRefused;
        assert_eq!(
            to.pending().contains(&Compensation::Release),
            stock_requested && !stock_refused,
            "{from:?} + {input:?}"
        );
        let payment_requested = matches!(from, State::InventoryReserved | State::Confirmed);
        let money_refused = input == Input::PaymentFailed;
        assert_eq!(
            to.pending().contains(&Compensation::Refund),
            payment_requested && !money_refused,
            "{from:?} + {input:?}"
        );
        assert!(to.pending().is_sorted(), "compensations run in reverse order of the steps: {:?}", to.pending());
    }
}

#[test]
fn compensations_complete_in_order_and_none_is_skipped() {
    for (from, input, to, _) in reachable() {
        if let (State::Compensating(_, before), State::Compensating(_, after)) = (&from, &to) {
            assert!(before.pending.ends_with(&after.pending), "{from:?} + {input:?} -> {to:?}");
            assert!(before.pending.len() - after.pending.len() <= 1);
        }
    }
}

#[test]
fn every_waiting_state_can_reach_a_resting_state() {
    let edges = reachable();
    for state in edges.iter().map(|(state, ..)| state).collect::<HashSet<_>>() {
        let mut seen = HashSet::from([state.clone()]);
        let mut todo = vec![state.clone()];
        let mut rests = false;
        while let Some(at) = todo.pop() {
            rests |= at.is_at_rest();
            for (_, _, to, _) in edges.iter().filter(|(from, ..)| *from == at) {
                if seen.insert(to.clone()) {
                    todo.push(to.clone());
                }
            }
        }
        assert!(rests, "{state:?} cannot reach a resting state");
    }
}

/// The state diagram in the docs is generated from the code.
#[test]
fn the_state_diagram_matches_its_snapshot() {
    let mut lines: Vec<String> = reachable()
        .into_iter()
        .filter(|(from, _, to, commands)| from != to || !commands.is_empty())
        .filter(|(from, ..)| !matches!(from, State::Compensating(_, progress) if progress.asked > 1))
        .map(|(from, input, to, commands)| {
            format!("    {} --> {}: {input:?}{}", label(&from), label(&to), outcome(&commands))
        })
        .collect();
    lines.sort();
    lines.dedup();
    let diagram = format!("stateDiagram-v2\n{}\n", lines.join("\n"));
    insta::with_settings!({ snapshot_path => "../snapshots" }, { insta::assert_snapshot!("saga_diagram", diagram) });
}

fn label(state: &State) -> String {
    let compensations = state.pending().iter().map(|compensation| compensation.as_str()).collect::<Vec<_>>().join("_");
    match state {
        State::Stuck(..) => format!("STUCK_{compensations}"),
        State::Compensating(..) => format!("{}_{compensations}", state.order_status()),
        State::PartlyShipped => "PARTLY_SHIPPED".to_owned(),
        _ => state.order_status().to_string(),
    }
}

fn outcome(commands: &[Command]) -> String {
    if commands.is_empty() { String::new() } else { format!(" / {commands:?}") }
}

proptest! {
    #[test]
    fn a_duplicate_adds_no_commands(inputs in prop::collection::vec(prop::sample::select(Input::ALL.to_vec()), 0..20)) {
        let mut state = State::Pending;
        for input in inputs {
            let Ok(transition) = next(&state, input) else { continue };
            state = transition.to;
            // A deadline or a delay can come twice, and a late payment always triggers a refund request.
            if matches!(input, Input::Deadline | Input::PaymentDelayed | Input::PaymentProcessed | Input::Cancel | Input::Retry) {
                continue;
            }
            if let Ok(repeated) = next(&state, input) {
                prop_assert_eq!(&repeated.to, &state);
                prop_assert!(repeated.commands.is_empty());
            }
        }
    }
}
