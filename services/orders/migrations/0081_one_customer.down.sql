DROP TABLE retention_start;
ALTER TABLE customer_users DROP COLUMN account_id, DROP COLUMN consent_at, DROP COLUMN erasure_requested_at;
