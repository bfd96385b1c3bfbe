-- An admin can also connect the bucket for backups (ADR 69).
ALTER TABLE connections
    DROP CONSTRAINT connections_name_check,
    ADD CONSTRAINT connections_name_check CHECK (name IN ('email', 'backups')) NOT VALID;
