ALTER TABLE users ADD COLUMN tokens_revoked_at timestamptz;
COMMENT ON COLUMN users.tokens_revoked_at IS 'Access tokens that were signed for an earlier updated_at are refused';

-- Accounts that were closed, or got another password or role, while their tokens may still be unexpired. These tokens
-- only tell the second of their issue, and the one that a password change returned must stay valid.
UPDATE users SET tokens_revoked_at = date_trunc('second', updated_at)
WHERE updated_at > now() - interval '24 hours' AND (deleted_at IS NOT NULL
    OR EXISTS (SELECT FROM refresh_tokens WHERE user_id = users.id AND revoked_at = users.updated_at)
    OR EXISTS (SELECT FROM operator_acts
               WHERE subject_id = users.id AND action = 'user.set_role' AND acted_at = users.updated_at));

CREATE INDEX users_revocations ON users (tokens_revoked_at) WHERE tokens_revoked_at IS NOT NULL;

-- A token carries its account's updated_at as a version. So updated_at never goes back, and a revocation advances it.
-- As a trigger, this also covers changes by an older release or by hand. A hash of another cost may be the same password
-- hashed again, and an empty one belongs to a guest.
CREATE FUNCTION revoke_tokens() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF (NEW.role, NEW.deleted_at, NEW.tokens_revoked_at) IS DISTINCT FROM (OLD.role, OLD.deleted_at, OLD.tokens_revoked_at)
        OR NEW.password_hash <> OLD.password_hash AND left(NEW.password_hash, 7) = left(OLD.password_hash, 7)
    THEN
        NEW.updated_at := greatest(clock_timestamp(), OLD.updated_at + interval '1 microsecond');
        NEW.tokens_revoked_at := NEW.updated_at;
    ELSE
        NEW.updated_at := greatest(NEW.updated_at, OLD.updated_at);
    END IF;
    RETURN NEW;
END $$;
CREATE TRIGGER revoke_tokens BEFORE UPDATE ON users FOR EACH ROW EXECUTE FUNCTION revoke_tokens();
