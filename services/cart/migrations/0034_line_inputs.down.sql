DROP FUNCTION surcharge_of;
ALTER TABLE cart_items DROP COLUMN inputs;
