//! Providers' webhooks. An event is only a reason to read a payment or refund sooner.

use std::time::Duration;

use service::Error;

use crate::provider::webhooks_not_configured;
use crate::{Payments, checks, hosted};

database::statements! {
    /// Skips leased payments: the call in progress will get the current status.
    PAYMENT_IS_DUE = "UPDATE payments SET next_attempt_at = now()
         WHERE id = $1 AND provider = $2 AND status IN ('pending', 'authorized') AND lease IS NULL";
    REFUND_IS_DUE = "UPDATE refunds SET next_attempt_at = now() FROM payments
         WHERE refunds.id = $1 AND payments.id = refunds.payment_id AND payments.provider = $2
           AND refunds.status = 'pending' AND refunds.origin = 'shop' AND refunds.lease IS NULL";
}

impl Payments {
    /// Verifies an event of the provider `name`, and schedules a read of its subject.
    pub(crate) async fn hear(&self, name: &str, signature: &str, event: &[u8]) -> Result<(), Error> {
        let providers = self.worker.providers();
        let provider = providers.named(name).ok_or_else(|| webhooks_not_configured(name))?;
        let verified = self.worker.in_time(async { Ok(provider.verify_webhook(signature, event).await) });
        verified.await.map_err(Error::unavailable)??;
        let about = self.worker.in_time(provider.webhook_subject(event)).await.map_err(Error::unavailable)?;
        if let Some(payment_id) = about.reversed {
            checks::note_change(&self.database, payment_id, about.dispute).await?;
        }
        if let Some(payment_id) = about.payment {
            hosted::read_soon(&self.worker, payment_id, Duration::ZERO).await?;
            self.database.write_autocommit().await?.execute(PAYMENT_IS_DUE, &[&payment_id, &name]).await?;
        }
        if let Some(refund_id) = about.refund {
            self.database.write_autocommit().await?.execute(REFUND_IS_DUE, &[&refund_id, &name]).await?;
        }
        self.worker.nudge();
        Ok(())
    }
}
