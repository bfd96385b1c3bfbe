-- The struck-out price that the shopper saw at checkout.

ALTER TABLE order_items ADD COLUMN compare_at_price numeric(19, 4);
