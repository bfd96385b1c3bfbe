ALTER TABLE return_items DROP COLUMN exchange_product_id, DROP COLUMN exchange_name;
