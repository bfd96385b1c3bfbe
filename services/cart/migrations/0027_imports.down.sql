DROP TABLE imported_code_uses, imported_discounts;
ALTER TABLE discounts DROP COLUMN imported_uses;
