ALTER TABLE order_items DROP COLUMN compare_at_price;
