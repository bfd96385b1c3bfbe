DROP TRIGGER users_erase_addresses ON users;
DROP FUNCTION erase_addresses;
ALTER TABLE users DROP COLUMN addresses;
