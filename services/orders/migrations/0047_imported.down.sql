COMMENT ON COLUMN customers.email IS NULL;
DROP TRIGGER customer_users_erase_imported ON customer_users;
DROP TABLE imported_totals, imported_orders, imported_buyers;
DROP FUNCTION erase_imported, without_erased, sum_imported;
