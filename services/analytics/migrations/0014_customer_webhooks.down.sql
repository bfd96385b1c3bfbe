DROP FUNCTION skip_customer_events CASCADE;
ALTER TABLE webhooks DROP COLUMN customers_read_at;
