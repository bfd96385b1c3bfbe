//! Fault injection: the provider fails to respond at critical moments.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use payments::{Charge, ChargeOutcome, PaymentProvider, PaymentsConfig, Reversal, ReversalOutcome, UnknownOutcome};
use payments_client::{PaymentStatus, RefundStatus};
use service::async_methods;
use testkit::eventually;
use tokio::sync::Semaphore;
use uuid::Uuid;

use crate::payments::support::{Order, SOON, Shop, euro, fast_polling};

const FAILURES: usize = 50;

/// Returns an unknown outcome for fifty refund calls, whether or not it makes the refund.
struct Silent {
    inner: Arc<dyn PaymentProvider>,
    calls: AtomicUsize,
}

#[async_methods]
impl PaymentProvider for Silent {
    fn name(&self) -> &str {
        self.inner.name()
    }
    async fn charge(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        self.inner.charge(charge).await
    }
    async fn void(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        self.inner.void(charge).await
    }
    async fn refund(&self, reversal: &Reversal) -> Result<ReversalOutcome, UnknownOutcome> {
        let before = self.calls.fetch_add(1, Ordering::SeqCst);
        if before >= FAILURES {
            return self.inner.refund(reversal).await;
        }
        if before % 2 == 1 {
            self.inner.refund(reversal).await?;
        }
        Err(UnknownOutcome("no response".to_owned()))
    }
}

#[tokio::test]
async fn a_refund_that_fails_fifty_times_is_paid_once() {
    let shop = Shop::open_with(fast_polling(), |inner| Arc::new(Silent { inner, calls: AtomicUsize::new(0) })).await;
    let order = Order::new("pm_card_visa", "20.00");
    shop.request(&order).await;
    shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    // Skips the minutes of backoff between the attempts.
    let hurry = "CREATE FUNCTION hurry() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.next_attempt_at := now(); RETURN NEW; END';
                 CREATE TRIGGER hurry BEFORE UPDATE ON payments.refunds
                 FOR EACH ROW WHEN (NEW.lease IS NULL) EXECUTE FUNCTION hurry()";
    shop.owner.batch_execute(hurry).await.unwrap();
    shop.request_refund(&order).await;
    // Meanwhile the order keeps repeating its request.
    for _ in 0..5 {
        shop.request_refund(&order).await;
    }
    let published = shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    assert_eq!((&published["amount"]["amount"], &published["complete"]), (&"20.00".into(), &true.into()));
    assert_eq!(shop.net(&order).await, "0.00");
    let shown = shop.shown(&order).await;
    assert_eq!((shown.status, shown.refunded), (PaymentStatus::Refunded, euro("20.00")));
    assert_eq!(shown.refunds.iter().map(|refund| refund.status).collect::<Vec<_>>(), [RefundStatus::Succeeded]);
    let attempts: i32 = shop.owner.query_one("SELECT attempts FROM payments.refunds", &[]).await.unwrap().get(0);
    assert_eq!(attempts.unsigned_abs() as usize, FAILURES);
    shop.close().await;
}

/// The amount of the charges that hang at the provider.
const HANGING: &str = "6.66";

/// Blocks the first two calls for such a charge until they are released. The first ends with an unknown outcome.
struct Hanging {
    inner: Arc<dyn PaymentProvider>,
    calls: AtomicUsize,
    gates: [Semaphore; 2],
}

#[async_methods]
impl PaymentProvider for Hanging {
    fn name(&self) -> &str {
        self.inner.name()
    }
    async fn charge(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        if charge.amount == euro(HANGING) {
            let number = self.calls.fetch_add(1, Ordering::SeqCst);
            if let Some(gate) = self.gates.get(number) {
                gate.acquire().await.unwrap().forget();
            }
            if number == 0 {
                return Err(UnknownOutcome("the connection timed out".to_owned()));
            }
        }
        self.inner.charge(charge).await
    }
    async fn void(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        self.inner.void(charge).await
    }
    async fn refund(&self, reversal: &Reversal) -> Result<ReversalOutcome, UnknownOutcome> {
        self.inner.refund(reversal).await
    }
}

async fn wait_for_calls(provider: &Hanging, times: usize) {
    eventually(SOON, || async {
        let calls = provider.calls.load(Ordering::SeqCst);
        if calls == times { Ok(()) } else { Err(format!("{calls} calls, not {times}")) }
    })
    .await;
}

async fn lease_of(shop: &Shop, order: &Order) -> (Option<Uuid>, i32) {
    let sql = "SELECT lease, attempts FROM payments.payments WHERE order_id = $1";
    let row = shop.owner.query_one(sql, &[&order.id]).await.unwrap();
    (row.get("lease"), row.get("attempts"))
}

#[tokio::test]
async fn a_response_after_its_lease_expired_is_not_recorded() {
    let config =
        PaymentsConfig { call_timeout: Duration::from_secs(3600), lease: Duration::from_secs(3600), ..fast_polling() };
    let mut hanging = None;
    let shop = Shop::open_with(config, |inner| {
        let gates = [Semaphore::new(0), Semaphore::new(0)];
        hanging.insert(Arc::new(Hanging { inner, calls: AtomicUsize::new(0), gates })).clone()
    })
    .await;
    let provider = hanging.unwrap();
    let order = Order::new("pm_card_visa", HANGING);
    shop.request(&order).await;
    wait_for_calls(&provider, 1).await;
    let expire = "UPDATE payments.payments SET next_attempt_at = now() WHERE order_id = $1";
    shop.owner.execute(expire, &[&order.id]).await.unwrap();
    wait_for_calls(&provider, 2).await;
    let of_the_successor = lease_of(&shop, &order).await;

    provider.gates[0].add_permits(1);
    // Results are recorded in order, so the late one has been handled once this payment is processed.
    let other = Order::new("pm_card_visa", "1.00");
    shop.request(&other).await;
    shop.wait_for_event(&other, "PaymentProcessed", 1).await;
    assert_eq!(lease_of(&shop, &order).await, of_the_successor, "the late response changes nothing");

    provider.gates[1].add_permits(1);
    shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    assert_eq!((shop.net(&order).await.as_str(), provider.calls.load(Ordering::SeqCst)), (HANGING, 2));
    shop.close().await;
}
