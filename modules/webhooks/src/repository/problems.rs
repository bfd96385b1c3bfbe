//! The webhooks' check for the list of problems.

use std::time::Duration;

use reqwest::Url;
use service::Error;

use crate::Webhooks;

database::statements! {
    /// Looks at the first pending and the first failed delivery since each webhook's last success, whatever the size
    /// of its backlog: a UUIDv7 starts with its time in milliseconds.
    FAILING_WEBHOOKS = concat!("SELECT w.url FROM webhooks w WHERE w.enabled AND ", of_shop!("$1"), " AND EXISTS (
            SELECT FROM (VALUES ('PENDING'), ('FAILED')) AS unsent (status) CROSS JOIN LATERAL (
                SELECT created_at FROM webhook_deliveries d WHERE d.webhook_id = w.id AND d.status = unsent.status
                    AND d.id >= rpad(lpad(to_hex(
                        (coalesce(extract(epoch FROM w.last_success_at), 0) * 1000)::bigint), 12, '0'), 32, '0')::uuid
                ORDER BY d.id LIMIT 1) AS oldest
            WHERE oldest.created_at < now() - make_interval(secs => $2))
        ORDER BY w.id");
}

/// How long a receiver may be away, for example to deploy, before that is a problem.
const GRACE: Duration = Duration::from_secs(15 * 60);

impl Webhooks {
    /// Describes the enabled webhooks whose receivers accept nothing, if there are any.
    pub async fn failing(&self) -> Result<Option<String>, Error> {
        let rows = self.database.read().await?.query(FAILING_WEBHOOKS, &[&self.shop(), &GRACE.as_secs_f64()]).await?;
        // The rest of a URL may be a secret.
        let host = |url: &str| Url::parse(url).ok()?.host_str().map(str::to_owned);
        let hosts: Vec<String> = rows.iter().filter_map(|row| host(row.get("url"))).collect();
        Ok((!rows.is_empty()).then(|| format!("Deliveries fail to {}", hosts.join(", "))))
    }
}
