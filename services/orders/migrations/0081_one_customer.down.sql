DROP TABLE retention_start;
ALTER TABLE customer_users DROP COLUMN joined_account_id, DROP COLUMN checkout_consent_at, DROP COLUMN erasure_requested_at;
