DROP TRIGGER users_erase_identities ON users;
DROP FUNCTION erase_identities();
DROP TABLE identities;
DELETE FROM connections WHERE name = 'login';
ALTER TABLE connections
    DROP CONSTRAINT connections_name_check,
    ADD CONSTRAINT connections_name_check CHECK (name IN ('email', 'backups')) NOT VALID;
