ALTER TABLE paypal_orders DROP COLUMN refusals, DROP COLUMN address_stamp, DROP COLUMN trackers;
ALTER TABLE disputes DROP COLUMN updated_at, DROP COLUMN was_lost;
ALTER TABLE refunds DROP COLUMN rounding;
ALTER TABLE payments DROP COLUMN ship_to, DROP COLUMN notices, DROP COLUMN provider_reason, DROP COLUMN rounding;
