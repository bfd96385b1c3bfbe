-- Fails if an order has several payments.
ALTER TABLE payments
    ALTER COLUMN order_id SET NOT NULL,
    DROP COLUMN added_to, DROP COLUMN in_account, DROP COLUMN needs_review, DROP COLUMN processing, DROP COLUMN method_used;
COMMENT ON TABLE payments IS 'One row per order; id is the provider''s idempotency key of the charge';
COMMENT ON COLUMN payments.order_id IS NULL;
ALTER TABLE refunds DROP COLUMN part_of, DROP COLUMN overpayment;
DROP TABLE account_credits, accounts;
