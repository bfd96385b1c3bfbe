ALTER TABLE order_items DROP COLUMN written_off;
