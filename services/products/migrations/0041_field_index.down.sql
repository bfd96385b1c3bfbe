DROP INDEX products_by_field;
