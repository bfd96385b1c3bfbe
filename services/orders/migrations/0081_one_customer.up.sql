ALTER TABLE customer_users
    ADD COLUMN account_id uuid,
    ADD COLUMN consent_at timestamptz,
    ADD COLUMN erasure_requested_at timestamptz;
COMMENT ON COLUMN customer_users.account_id IS 'the account that a guest has joined';
COMMENT ON COLUMN customer_users.consent_at IS 'the latest newsletter consent at checkout, which outlives its order';
COMMENT ON COLUMN customer_users.erasure_requested_at IS 'the user is closed, and their orders wait for erasure';

CREATE TABLE retention_start (upgraded_at timestamptz PRIMARY KEY);
COMMENT ON TABLE retention_start IS 'When a shop that already had customers got the retention period; empty in any other';
INSERT INTO retention_start SELECT now() FROM (SELECT FROM customers LIMIT 1) AS known;
INSERT INTO retention_start SELECT now() FROM (SELECT FROM orders LIMIT 1) AS known ON CONFLICT DO NOTHING;
