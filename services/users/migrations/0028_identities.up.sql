-- Login with an OpenID Connect provider (ADR 89).
ALTER TABLE connections
    DROP CONSTRAINT connections_name_check,
    ADD CONSTRAINT connections_name_check CHECK (name IN ('email', 'backups', 'login')) NOT VALID;

CREATE TABLE identities (
    issuer        text        NOT NULL,
    subject       text        NOT NULL,
    user_id       uuid        NOT NULL REFERENCES users (id),
    linked_at     timestamptz NOT NULL DEFAULT now(),
    last_login_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (issuer, subject)
);
COMMENT ON TABLE identities IS 'The users of OpenID Connect providers, and the accounts that they log in to';
CREATE INDEX identities_of_user ON identities (user_id);

CREATE FUNCTION erase_identities() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    DELETE FROM identities WHERE user_id = NEW.id;
    RETURN NULL;
END $$;
CREATE TRIGGER users_erase_identities AFTER UPDATE OF deleted_at ON users
    FOR EACH ROW WHEN (NEW.deleted_at IS NOT NULL AND NOT NEW.is_guest) EXECUTE FUNCTION erase_identities();
