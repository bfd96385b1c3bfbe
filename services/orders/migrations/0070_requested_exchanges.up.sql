ALTER TABLE return_items ADD COLUMN exchange_product_id uuid, ADD COLUMN exchange_name text;
COMMENT ON COLUMN return_items.exchange_product_id IS 'the variant that the shopper wants instead of a refund';
