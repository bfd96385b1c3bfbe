ALTER TABLE products DROP COLUMN details, DROP COLUMN details_version;
