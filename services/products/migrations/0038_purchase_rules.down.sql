ALTER TABLE products DROP COLUMN rules;
