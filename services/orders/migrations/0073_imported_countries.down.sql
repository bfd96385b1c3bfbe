ALTER TABLE imported_orders DROP COLUMN kept_country;
DROP FUNCTION imported_country;
