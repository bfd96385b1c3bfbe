DROP TRIGGER keep_imported_country ON imported_orders;
ALTER TABLE imported_orders DROP COLUMN kept_country;
DROP FUNCTION keep_imported_country, imported_country;
