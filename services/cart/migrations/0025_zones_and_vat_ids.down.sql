ALTER TABLE destinations DROP COLUMN zone_id, DROP COLUMN zone_name;
ALTER TABLE carts DROP COLUMN vat_id_check;
