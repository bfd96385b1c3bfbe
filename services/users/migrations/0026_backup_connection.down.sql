DELETE FROM connections WHERE name = 'backups';
ALTER TABLE connections
    DROP CONSTRAINT connections_name_check,
    ADD CONSTRAINT connections_name_check CHECK (name = 'email');
