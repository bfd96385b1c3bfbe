ALTER TABLE products DROP COLUMN tax_class, DROP COLUMN requires_shipping;
