-- Repeats the changes to the backup's webhooks. They have no version, so the audit log shows which are later.

CREATE TEMP TABLE later_webhook_log AS
    SELECT * FROM former_webhook_log f WHERE NOT EXISTS (SELECT FROM operator_acts WHERE id = f.id);
INSERT INTO operator_acts (id, acted_at, actor, action, subject_id, reason, outcome)
    SELECT id, acted_at, actor, action, subject_id, reason, outcome FROM later_webhook_log;

DELETE FROM webhooks WHERE id IN (SELECT subject_id FROM later_webhook_log WHERE action = 'webhook.delete')
    RETURNING format('The webhook %s stays deleted', url);

UPDATE webhooks w SET url = f.url, description = f.description, events = f.events, former_events = f.former_events,
        enabled = f.enabled, disabled_reason = f.disabled_reason, secret = f.secret, secret_version = f.secret_version,
        previous_secret = f.previous_secret, previous_secret_expires_at = f.previous_secret_expires_at,
        older_secrets = to_jsonb(f) ->> 'older_secrets'
    FROM former_webhooks f
    WHERE f.id = w.id AND (f.url, f.events, f.enabled, f.secret_version) <> (w.url, w.events, w.enabled, w.secret_version)
      AND w.id IN (SELECT subject_id FROM later_webhook_log WHERE action IN ('webhook.update', 'webhook.rotate_secret'))
    RETURNING format('The webhook %s keeps its later settings and secret', w.url);

-- The shop disables a webhook without an audit entry.
UPDATE webhooks w SET enabled = false, disabled_reason = f.disabled_reason FROM former_webhooks f
    WHERE f.id = w.id AND w.enabled AND NOT f.enabled
    RETURNING format('The webhook %s stays disabled', w.url);

SELECT format('Create the webhook %s again if you need it: the backup lacks it', url) FROM former_webhooks f
    WHERE NOT EXISTS (SELECT FROM webhooks WHERE id = f.id) ORDER BY id;
