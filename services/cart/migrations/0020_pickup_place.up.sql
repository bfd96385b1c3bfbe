ALTER TABLE shipping_methods ADD COLUMN pickup_place jsonb;
COMMENT ON COLUMN shipping_methods.pickup_place IS 'Where a pickup is taxed; null for the seller''s address';
