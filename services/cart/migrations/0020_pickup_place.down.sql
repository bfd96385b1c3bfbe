ALTER TABLE shipping_methods DROP COLUMN pickup_place;
