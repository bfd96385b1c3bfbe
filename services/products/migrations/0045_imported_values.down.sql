DROP TABLE moved_sales, imported_values;
ALTER TABLE imports DROP COLUMN more_allowed_kinds;
