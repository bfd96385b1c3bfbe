ALTER TABLE setup DROP COLUMN bcrypt_rounds, DROP COLUMN phpass_rounds;
DROP TABLE imported_users;
ALTER TABLE users DROP COLUMN is_imported, DROP COLUMN addresses_imported;
