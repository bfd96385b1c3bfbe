ALTER TABLE locations DROP COLUMN address;
ALTER TABLE waiting_stock DROP COLUMN tariff_code, DROP COLUMN origin_country;
ALTER TABLE products DROP COLUMN tariff_code, DROP COLUMN origin_country;
