ALTER TABLE customer_users
    ADD COLUMN joined_account_id uuid,
    ADD COLUMN checkout_consent_at timestamptz,
    ADD COLUMN erasure_requested_at timestamptz;
COMMENT ON COLUMN customer_users.joined_account_id IS 'the account that a guest has joined';
COMMENT ON COLUMN customer_users.checkout_consent_at IS 'the latest newsletter consent at checkout, which outlives its order';
COMMENT ON COLUMN customer_users.erasure_requested_at IS 'the user is closed, and their orders wait for erasure';

CREATE TABLE retention_start (
    singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton),
    upgraded_at timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE retention_start IS 'When a shop that already had customers got the retention period; empty in any other';
