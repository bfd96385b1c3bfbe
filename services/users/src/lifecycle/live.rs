//! Going live: stores the shop's mode, and revokes the access of the demo logins.

use std::sync::Arc;
use std::time::Duration;

use service::Error;
use service::jobs::Jobs;

use crate::Users;
use crate::demo_admin::revoke_grants;
use crate::setup::{Mode, repository};

/// Interval between reads of this process's shop settings, which cost no I/O.
pub(crate) const FOLLOW_INTERVAL: Duration = Duration::from_millis(100);
/// Delay before the settings are stored again after a database error.
const RETRY_DELAY: Duration = Duration::from_secs(2);

impl Users {
    /// Stores the mode, and revokes the demo logins' access if it refuses them.
    async fn enter(&self, mode: Mode) -> Result<(), Error> {
        self.database.write(move |tx| Box::pin(async move { repository::store_mode(tx, mode).await })).await?;
        if !mode.is_past_demo() {
            return Ok(());
        }
        for id in self.demo_logins(None).await? {
            let revoked = self.database.write(move |tx| {
                Box::pin(async move {
                    revoke_grants(tx, id).await?;
                    crate::repository::end_sessions(tx, id).await
                })
            });
            revoked.await?;
        }
        Ok(())
    }

    async fn log_out_demo_logins(&self) -> Result<(), Error> {
        for id in self.demo_logins(None).await? {
            self.database
                .write(move |tx| Box::pin(async move { crate::repository::end_sessions(tx, id).await }))
                .await?;
        }
        Ok(())
    }
}

/// Applies changes of the shop's live mode until shutdown, and once more then. Logs the demo logins out when the
/// settings become outdated, because the shop may then go live unnoticed.
pub async fn follow_mode(users: Arc<Users>, jobs: Jobs) {
    let (mut applied, mut was_outdated) = (None, false);
    let mut job = jobs.every(FOLLOW_INTERVAL, "follow live mode").retry_after(RETRY_DELAY).with_final_run();
    while job.is_due().await {
        let follow = async {
            let entered = match users.current_mode().filter(|mode| applied != Some(*mode)) {
                Some(mode) => users.enter(mode).await.map(|()| applied = Some(mode)),
                None => Ok(()),
            };
            let is_outdated = users.config.shop.is_outdated();
            if is_outdated && !was_outdated {
                users.log_out_demo_logins().await?;
            }
            was_outdated = is_outdated;
            entered
        };
        job.attempt(follow).await;
    }
}
