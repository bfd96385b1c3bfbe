//! Checks of a paid payment, which is refunded in three parts. Each part is requested several times.

use std::time::{Duration, Instant};

use apps::protocol::{ListedRefund, PaymentState, RefundPayment, RefundState};
use domain::{Money, RefundId};

use super::{
    payments::{Page, status},
    report::{Checked, Report},
    samples::{PAYMENT_MINOR, Samples},
    target::Target,
};
use crate::terminal;

const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// The first two leave room for a duplicate. All differ, because some providers refuse two refunds of one amount.
const PARTS_MINOR: [u16; 3] = [500, 700, PAYMENT_MINOR - 1200];
/// The name of the check that needs a paid payment.
pub const ONCE: &str = "Refunds once per key";
const LISTED: &str = "Lists each refund once, with its key and amount";

/// Opens a page, waits for the user to pay, and runs the checks.
pub async fn check(app: &Target, samples: &Samples, wait: Duration, report: &mut Report) {
    let Some((page, state)) = report.record("Replies to payment.get", await_payment(app, samples, wait).await) else {
        return;
    };
    let parts = PARTS_MINOR.map(|minor| refund_of(&page, samples.money(minor)));
    if !matches!(state, PaymentState::Paid { .. }) {
        return check_unpaid(app, &page, &parts[0], report).await;
    }
    report.record(
        "Replies paid to a void that comes too late",
        page.void(app).await.and_then(|state| paid(&page, state)),
    );
    let Some(references) = report.record(ONCE, refund_all(app, &parts).await) else {
        return;
    };
    match app.ask(&page.get).await.and_then(|state| paid(&page, state)).transpose() {
        Some(listed) => {
            report.record(LISTED, listed.and_then(|listed| compare(&listed, &parts, &references)));
        }
        None => {
            report.not_checked(LISTED, "payment.get has no refunds, so the shop will miss those made at the provider")
        }
    }
}

async fn await_payment(app: &Target, samples: &Samples, wait: Duration) -> Checked<(Page, PaymentState)> {
    let page = Page::open(app, &samples.payment()).await?;
    if !wait.is_zero() {
        terminal::print_stderr(&format!(
            "To check refunds, pay this test payment within {} s: {}",
            wait.as_secs(),
            page.url
        ));
    }
    let deadline = Instant::now() + wait;
    loop {
        match app.ask(&page.get).await? {
            PaymentState::Open { .. } | PaymentState::Processing { .. } if Instant::now() < deadline => {
                tokio::time::sleep(POLL_INTERVAL).await;
            }
            state @ PaymentState::Paid { .. } => return paid(&page, state.clone()).map(|_| (page, state)),
            state => return Ok((page, state)),
        }
    }
}

/// An app may refuse to refund an unpaid payment in any way, but two refunds for one key are always wrong.
async fn check_unpaid(app: &Target, page: &Page, part: &RefundPayment, report: &mut Report) {
    match (refund(app, part).await, refund(app, part).await) {
        (Ok(first), Ok(second)) if first != second => {
            report.record(ONCE, same(&first, &second));
        }
        _ => report.not_checked(
            ONCE,
            "the test payment was not paid: run the check again, and pay on the page that it prints",
        ),
    }
    report.record("Replies to a void of the unpaid payment", page.void(app).await);
}

/// Returns the refunds' references.
async fn refund_all(app: &Target, [in_turn, at_once, rest]: &[RefundPayment; 3]) -> Checked<[String; 3]> {
    let first = refund(app, in_turn).await?;
    same(&first, &refund(app, in_turn).await?)?;

    // A call may fail while the other runs, because the shop then asks again. The reply `failed` would be final.
    let (one, other) = tokio::join!(app.send(at_once), app.send(at_once));
    let second = refund(app, at_once).await?;
    for state in [one, other].into_iter().flatten() {
        accepted(state)
            .and_then(|reference| same(&reference, &second))
            .map_err(|reason| format!("with two calls at once, {reason}"))?;
    }

    // The provider refuses this if a duplicate has taken some of it, whichever references the app replied with.
    let third = refund(app, rest).await.map_err(|reason| {
        format!("the remaining {} could not be refunded, so a part may have been refunded twice: {reason}", rest.amount)
    })?;
    same(
        &first,
        &refund(app, in_turn).await.map_err(|reason| format!("for a key that was already refunded, {reason}"))?,
    )?;
    if first == second || second == third {
        return Err(format!("two keys share the refund {second:?}"));
    }
    Ok([first, second, third])
}

fn refund_of(page: &Page, amount: Money) -> RefundPayment {
    let reference = page.get.reference.clone();
    RefundPayment { key: RefundId::new(), test: page.get.test, amount, payment_key: page.get.key, reference }
}

async fn refund(app: &Target, request: &RefundPayment) -> Checked<String> {
    accepted(app.ask(request).await?)
}

fn accepted(state: RefundState) -> Checked<String> {
    match state {
        RefundState::Succeeded { reference } | RefundState::Pending { reference } => Ok(reference),
        RefundState::Failed { message: Some(message) } => Err(format!("payment.refund replied failed: {message:?}")),
        RefundState::Failed { message: None } => Err("payment.refund replied failed".to_owned()),
    }
}

fn same(first: &str, second: &str) -> Checked {
    if first == second { Ok(()) } else { Err(format!("one key was refunded twice: {first:?} and {second:?}")) }
}

/// Requires `paid` with the requested amount, and returns the listed refunds.
fn paid(page: &Page, state: PaymentState) -> Checked<Option<Vec<ListedRefund>>> {
    match state {
        PaymentState::Paid { amount, refunds, .. } if amount == page.get.amount => Ok(refunds),
        PaymentState::Paid { amount, .. } => Err(format!("amount is {amount}, but {} was requested", page.get.amount)),
        state => Err(format!("a paid payment must stay paid, but the app replied {}", status(&state))),
    }
}

fn compare(listed: &[ListedRefund], parts: &[RefundPayment], references: &[String]) -> Checked {
    if listed.len() != parts.len() {
        return Err(format!("{} refunds were requested, but payment.get lists {}", parts.len(), listed.len()));
    }
    for (part, reference) in parts.iter().zip(references) {
        if !listed.iter().any(|it| it.reference == *reference && it.key == Some(part.key) && it.amount == part.amount) {
            return Err(format!(
                "payment.get does not list {reference:?} with the key {} and {}",
                part.key, part.amount
            ));
        }
    }
    Ok(())
}
