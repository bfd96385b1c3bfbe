//! Built-in test payment provider, for shops without a Stripe account.
//!
//! It simulates an external provider. Its ledger has its own tables and transactions, so a charge can really succeed
//! while its response is lost, and tests can verify that each order is charged once.
//!
//! | method | what happens |
//! |---|---|
//! | `pm_card_visa` | succeeds |
//! | `pm_card_chargeDeclined` | is declined |
//! | `pm_test_slow` | succeeds after some seconds |
//! | `pm_test_timeout` | charges, then the first response is lost |
//! | `pm_test_error` | two transient faults, then succeeds |
//! | `hosted` | waits until the shopper pays on the page at `/test-payments/TOKEN` |
//! | any other | is declined as unknown |

mod repository;

use std::collections::HashMap;
use std::time::Duration;

use chrono::{TimeDelta, Utc};
use database::Database;
use domain::PaymentId;
use payments_client::hosted::test_page_path;
pub(crate) use repository::{ALL, find_page, pay_page};
use service::async_methods;
use tokio::sync::{mpsc, oneshot};

use crate::provider::{
    Charge, ChargeOutcome, HoldAction, HoldOutcome, PageRequest, PaymentProvider, Reversal, ReversalOutcome,
    UnknownOutcome,
};

/// Name stored in the `provider` column.
pub(crate) const NAME: &str = "test";
/// Maximum charges written to the ledger in one statement.
const BATCH: usize = 200;
/// The stated lifetime of a hold, as is usual at Stripe.
const HOLD_TIME: TimeDelta = TimeDelta::days(7);

/// Simulated payment provider: moves no money, but keeps a ledger like a real one.
pub struct TestProvider {
    database: Database,
    slow_delay: Duration,
    till: mpsc::Sender<Request>,
}

/// A queued charge and the channel for its result.
struct Request {
    charge: Charge,
    result: oneshot::Sender<Result<Entry, UnknownOutcome>>,
}

/// Behaviour selected by the payment method.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Method {
    Visa,
    ChargeDeclined,
    Slow,
    Timeout,
    Error,
    Unknown,
}

impl Method {
    fn of(name: &str) -> Method {
        match name {
            "pm_card_visa" => Method::Visa,
            "pm_card_chargeDeclined" => Method::ChargeDeclined,
            "pm_test_slow" => Method::Slow,
            "pm_test_timeout" => Method::Timeout,
            "pm_test_error" => Method::Error,
            _ => Method::Unknown,
        }
    }

    /// Returns the ledger status after the first call.
    fn first_status(self) -> Status {
        match self {
            Method::Visa | Method::Slow | Method::Timeout => Status::Captured,
            Method::ChargeDeclined | Method::Unknown => Status::Declined,
            Method::Error => Status::Faulty,
        }
    }
}

/// Status of a charge in the ledger.
#[derive(Debug, Clone, Copy, PartialEq, Eq, domain::Named)]
enum Status {
    Captured,
    Declined,
    /// Attempted, but hit a simulated transient error.
    Faulty,
    Voided,
    Held,
}

/// A ledger entry.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Entry {
    key: PaymentId,
    status: Status,
    method: Method,
    /// Calls with this key so far.
    calls: i32,
}

impl Entry {
    fn outcome(&self) -> Result<ChargeOutcome, UnknownOutcome> {
        match (self.status, self.method) {
            (Status::Captured, Method::Timeout) if self.calls == 1 => {
                Err(UnknownOutcome("the connection timed out".to_owned()))
            }
            (Status::Captured, _) => Ok(ChargeOutcome::Captured { reference: format!("test_{}", self.key) }),
            (Status::Held, _) => {
                Ok(ChargeOutcome::Held { reference: format!("test_{}", self.key), expires_at: Utc::now() + HOLD_TIME })
            }
            (Status::Declined, Method::Unknown) => Ok(ChargeOutcome::Declined {
                code: "INVALID_PAYMENT_METHOD".to_owned(),
                reason: "This payment method is not recognised. Please choose another one.".to_owned(),
            }),
            (Status::Declined, _) => Ok(ChargeOutcome::Declined {
                code: "PAYMENT_DECLINED".to_owned(),
                reason: "Your card was declined. Please use another card or payment method.".to_owned(),
            }),
            (Status::Faulty, _) => Err(UnknownOutcome("the provider returned 500".to_owned())),
            (Status::Voided, _) => Ok(ChargeOutcome::Voided),
        }
    }
}

impl TestProvider {
    /// Creates a provider whose ledger is in the `test_provider_*` tables of `database`. `slow_delay` is the delay of
    /// `pm_test_slow`. Must be called inside a tokio runtime.
    pub fn new(database: Database, slow_delay: Duration) -> TestProvider {
        let (till, requests) = mpsc::channel(BATCH);
        tokio::spawn(write_ledger(database.clone(), requests));
        TestProvider { database, slow_delay, till }
    }

    async fn enter(&self, charge: &Charge) -> Result<Entry, UnknownOutcome> {
        let closed = |_| UnknownOutcome("the provider has shut down".to_owned());
        let (result, entry) = oneshot::channel();
        self.till.send(Request { charge: charge.clone(), result }).await.map_err(|error| closed(error.to_string()))?;
        entry.await.map_err(|error| closed(error.to_string()))?
    }
}

#[async_methods]
impl PaymentProvider for TestProvider {
    fn name(&self) -> &'static str {
        NAME
    }

    fn works_live(&self) -> bool {
        false
    }

    async fn charge(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        if Method::of(&charge.method) == Method::Slow {
            tokio::time::sleep(self.slow_delay).await;
        }
        self.enter(charge).await?.outcome()
    }

    async fn void(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        repository::void(&self.database, charge).await.map_err(unknown_outcome)?.outcome()
    }

    async fn hosted_page(&self, charge: &Charge, page: &PageRequest) -> Result<ChargeOutcome, UnknownOutcome> {
        match repository::open_page(&self.database, charge, page).await.map_err(unknown_outcome)? {
            (token, None) => Ok(ChargeOutcome::Open { url: test_page_path(&token) }),
            (_, Some(status)) => {
                Entry { key: charge.key, status, method: Method::of(&charge.method), calls: 1 }.outcome()
            }
        }
    }

    async fn follow_hold(&self, charge: &Charge, action: HoldAction) -> Result<HoldOutcome, UnknownOutcome> {
        repository::follow_hold(&self.database, charge, action).await.map_err(unknown_outcome)
    }

    async fn refund(&self, reversal: &Reversal) -> Result<ReversalOutcome, UnknownOutcome> {
        if repository::refund(&self.database, reversal).await.map_err(unknown_outcome)? {
            Ok(ReversalOutcome::Reversed { reference: format!("test_{}", reversal.key) })
        } else {
            Ok(ReversalOutcome::Refused {
                reason: "the refund exceeds the remaining amount of the charge, or reuses a key".to_owned(),
            })
        }
    }
}

/// Writes queued charges to the ledger, one statement and commit per batch.
async fn write_ledger(database: Database, mut requests: mpsc::Receiver<Request>) {
    let mut batch = Vec::with_capacity(BATCH);
    while requests.recv_many(&mut batch, BATCH).await > 0 {
        let mut waiting: HashMap<PaymentId, Vec<oneshot::Sender<_>>> = HashMap::with_capacity(batch.len());
        let mut charges: Vec<Charge> = Vec::with_capacity(batch.len());
        for Request { charge, result } in batch.drain(..) {
            let askers = waiting.entry(charge.key).or_default();
            askers.push(result);
            if askers.len() == 1 {
                charges.push(charge);
            }
        }
        let mut results: HashMap<PaymentId, Result<Entry, UnknownOutcome>> =
            match repository::charge(&database, &charges).await {
                Ok(entries) => entries.into_iter().map(|entry| (entry.key, Ok(entry))).collect(),
                Err(error) => charges.iter().map(|charge| (charge.key, Err(unknown_outcome(&error)))).collect(),
            };
        for (key, askers) in waiting {
            let result = results
                .remove(&key)
                .unwrap_or_else(|| Err(UnknownOutcome("this key was first used with other parameters".to_owned())));
            for asker in askers {
                if asker.send(result.clone()).is_err() {
                    tracing::debug!(%key, "the caller stopped waiting for this result and can retry");
                }
            }
        }
    }
}

fn unknown_outcome(error: impl std::fmt::Display) -> UnknownOutcome {
    UnknownOutcome(format!("cannot write the test provider's ledger: {error}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn outcome_of(method: &str, status: Status, calls: i32) -> Result<ChargeOutcome, UnknownOutcome> {
        Entry { key: PaymentId::new(), status, method: Method::of(method), calls }.outcome()
    }

    #[test]
    fn each_test_method_has_its_documented_outcome() {
        let captured = |outcome| matches!(outcome, Ok(ChargeOutcome::Captured { .. }));
        assert!(captured(outcome_of("pm_card_visa", Status::Captured, 1)));
        assert!(captured(outcome_of("pm_test_slow", Status::Captured, 1)));
        assert!(outcome_of("pm_test_timeout", Status::Captured, 1).is_err(), "the first response is lost");
        assert!(captured(outcome_of("pm_test_timeout", Status::Captured, 2)));
        assert!(outcome_of("pm_test_error", Status::Faulty, 1).is_err());
        assert!(captured(outcome_of("pm_test_error", Status::Captured, 3)));
        for (method, expected) in
            [("pm_card_chargeDeclined", "PAYMENT_DECLINED"), ("pm_card_of_mars", "INVALID_PAYMENT_METHOD")]
        {
            let Ok(ChargeOutcome::Declined { code, reason }) = outcome_of(method, Status::Declined, 1) else {
                panic!("{method} must be declined")
            };
            assert_eq!(code, expected);
            assert!(reason.ends_with('.'), "a message for the shopper: {reason}");
        }
    }

    #[test]
    fn a_voided_key_stays_voided_whatever_the_method() {
        for method in ["pm_card_visa", "pm_test_timeout", "pm_test_error", "pm_card_chargeDeclined", "x"] {
            assert_eq!(outcome_of(method, Status::Voided, 1), Ok(ChargeOutcome::Voided));
        }
    }
}
